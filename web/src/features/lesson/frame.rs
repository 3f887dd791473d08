//! Protects a student's work when a lesson is shown in a frame on another site.
//!
//! Browsers keep the storage of such a frame apart from that of the full page, and Safari keeps it
//! only until the browser closes. The lesson therefore shows a warning, and its link to the full
//! page carries the work along as a result code.

use super::code::Code;
use super::unsaved::shows_code;
use crate::browser::lms::Package;
use crate::browser::saving;
use crate::widgets::{PageContext, home_link};
use js_sys::Reflect;
use quorumscope_course::code;
use quorumscope_course::progress::Progress;
use quorumscope_engine::t;
use quorumscope_model::study::Study;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use yew::prelude::*;

thread_local! {
    /// Whether the top page has another origin. The browser hides the address of such a page.
    static IS_FOREIGN: bool = {
        let get = |object: JsValue, name: &&str| Reflect::get(&object, &(*name).into());
        ["top", "location", "href"].iter().try_fold(js_sys::global().into(), get).is_err()
    };
    /// The progress that was last encoded, and its code.
    static ENCODED: RefCell<Option<(Rc<Progress>, String)>> = const { RefCell::new(None) };
}

/// Returns whether the work is kept only in the storage of a frame on another site.
fn is_at_risk() -> bool {
    IS_FOREIGN.with(|is_foreign| *is_foreign) && Package::launched().is_none()
}

/// Renders the link that opens the lesson as a full page. The link includes the work if that page
/// would not find it in storage.
pub(super) fn link(place: &str, study: &Study) -> Html {
    let mut address = place.to_owned();
    if is_at_risk() && !study.progress.steps.is_empty() && !study.shows_name_form {
        ENCODED.with_borrow_mut(|cached| {
            // Encode the progress again only if it has changed.
            cached.take_if(|(known, _)| !Rc::ptr_eq(known, &study.progress));
            let encode = || {
                (
                    Rc::clone(&study.progress),
                    code::encode_with_answers(&study.progress),
                )
            };
            address += code::MARK;
            address += &cached.get_or_insert_with(encode).1;
        });
    }
    home_link(&address)
}

/// Says that the work may not be kept, and offers the result code.
pub(super) fn warning(context: &PageContext, study: &Study) -> Option<Html> {
    (is_at_risk() && !saving::PROGRESS_IS_UNSAVED.get()).then(|| html! {
        <div class="frame-note">
            <p class="warning">{ t!("In this frame, your browser may not keep your work. Copy your result code before you leave.") }</p>
            if !shows_code(study) && !study.progress.steps.is_empty() {
                <Code context={context.clone()} open=false />
            }
        </div>
    })
}
