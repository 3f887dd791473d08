//! Draws a still picture of a figure that the reader has changed, for `embed.js` to print.
//!
//! The live figure's frame does not print well, because it has the theme and layout of the screen.
//! The host page therefore prints a still, which this module replaces once the reader's changes
//! have settled.

use crate::browser::loader::post_event;
use crate::browser::window;
use crate::features::{Id, Inset, loader};
use crate::widgets::PageContext;
use gloo_timers::callback::Timeout;
use js_sys::{Object, Reflect};
use quorumscope_export::link::query_of;
use quorumscope_model::address::share::encoded;
use quorumscope_model::state::snippet::Drawn;
use quorumscope_model::view::figure::FigureView;
use std::rc::Rc;
use yew::prelude::*;

/// How long a setting must stay unchanged before its still is drawn, in milliseconds.
const REST_MS: u32 = 1000;

/// Returns an invisible component that draws and posts the still. Returns `None` while the still in
/// the host page is correct, or if the host page has none.
pub(super) fn still(context: &PageContext, figure: &FigureView) -> Option<Html> {
    // A figure has an original only after its run has been changed.
    figure.original.as_ref()?;
    window::document()?.query_selector(".in-element").ok()??;
    let sentence = figure
        .instant
        .as_ref()
        .filter(|_| figure.is_current)?
        .sentence
        .to_string();
    // The key changes with the scenario, so each change remounts the component and restarts its
    // timer.
    let key = format!("{:p}", Rc::as_ptr(&context.view.scenario));
    Some(html! { <AfterRest {key} context={context.clone()} {sentence} /> })
}

#[derive(Clone, PartialEq, Properties)]
struct Props {
    context: PageContext,
    /// The sentence that the live figure shows when its playback pauses.
    sentence: String,
}

/// Posts a still's picture to the host page. `None` restores the author's picture.
fn post(picture: Option<&str>) {
    let data = Object::new();
    let _ = Reflect::set(&data, &"picture".into(), &picture.into());
    post_event("still", &data);
}

/// Starts the drawing after `REST_MS`, and restores the author's picture when it is removed.
#[component]
fn AfterRest(props: &Props) -> Html {
    let has_rested = use_state(|| false);
    let setter = has_rested.setter();
    use_effect_with((), move |()| {
        let timer = Timeout::new(REST_MS, move || setter.set(true));
        move || {
            drop(timer);
            post(None);
        }
    });
    html! { if *has_rested { <Drawing ..props.clone() /> } }
}

/// Has the export feature draw the still, and posts the result if its sentence matches the live
/// figure's.
#[component]
fn Drawing(props: &Props) -> Html {
    loader::use_feature(Id::Export);
    let on_written = use_callback(
        props.sentence.clone(),
        |(_, drawn): (String, Result<Drawn, String>), sentence| {
            let drawn = drawn.ok().filter(|drawn| drawn.sentence == *sentence);
            post(drawn.as_ref().map(|drawn| &*drawn.svg));
        },
    );
    // Copy only the parameters that choose the picture. The author's instant and sentence apply
    // only to the author's run.
    let mut link = String::from("?theme=light");
    for (name, value) in query_of(&window::address()) {
        if ["figure", "view", "chart", "cost", "twin"].contains(&&*name.to_ascii_lowercase()) {
            link.extend(["&", &name, "=", &encoded(&value)]);
        }
    }
    loader::inset(Inset::Printout(&props.context, &link, &on_written)).unwrap_or_default()
}
