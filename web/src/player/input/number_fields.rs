//! Selects the whole text of a number field when it is tapped, so that typing replaces it.

use gloo_events::EventListener;
use quorumscope_model::edit::number::parse_lenient;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Document, HtmlInputElement};

/// Installs the listeners, which last until they are dropped.
pub(crate) fn listen(document: &Document) -> [EventListener; 2] {
    // The field that the current click has focused. In a field that already had the focus, a click
    // only sets the caret.
    let just_focused = Rc::new(RefCell::new(None::<HtmlInputElement>));
    let on_focus = Rc::clone(&just_focused);
    let field = |event: &web_sys::Event| event.target()?.dyn_into::<HtmlInputElement>().ok();
    [
        EventListener::new(document, "focusin", move |event| {
            on_focus.replace(field(event));
        }),
        EventListener::new(document, "click", move |event| {
            let tapped = field(event).filter(|field| just_focused.take().as_ref() == Some(field));
            if let Some(field) = tapped.filter(holds_a_number) {
                field.select();
            }
        }),
    ]
}

/// Returns whether a field is a text field that holds a number, and has no selection made by the
/// user.
fn holds_a_number(field: &HtmlInputElement) -> bool {
    let is_number = parse_lenient(&field.value()).is_ok();
    let has_selection =
        field.selection_start().ok().flatten() != field.selection_end().ok().flatten();
    field.type_() == "text" && is_number && !has_selection
}
