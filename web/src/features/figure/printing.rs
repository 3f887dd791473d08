//! Draws the still of a figure that the reader has changed, for `embed.js` to print. A frame
//! cannot be printed well: it has the theme and the layout of the screen.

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

/// How long a setting must rest before its still is drawn, in milliseconds.
const REST_MS: u32 = 1000;

/// Shows nothing. `None` while the still in the host page is right, or there is none.
pub(super) fn still(context: &PageContext, figure: &FigureView) -> Option<Html> {
    figure.original.as_ref()?;
    window::document()?.query_selector(".in-element").ok()??;
    let sentence = figure
        .instant
        .as_ref()
        .filter(|_| figure.is_current)?
        .sentence
        .to_string();
    let key = format!("{:p}", Rc::as_ptr(&context.view.scenario));
    Some(html! { <AfterRest {key} context={context.clone()} {sentence} /> })
}

#[derive(Clone, PartialEq, Properties)]
struct Props {
    context: PageContext,
    /// The sentence at which the live figure rests.
    sentence: String,
}

/// Posts the picture of a still; none stands for the author's.
fn post(picture: Option<&str>) {
    let data = Object::new();
    let _ = Reflect::set(&data, &"picture".into(), &picture.into());
    post_event("still", &data);
}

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
    // The author's instant and sentence belong to the author's run.
    let mut link = String::from("?theme=light");
    for (name, value) in query_of(&window::address()) {
        if ["figure", "view", "chart", "cost", "twin"].contains(&&*name.to_ascii_lowercase()) {
            link.extend(["&", &name, "=", &encoded(&value)]);
        }
    }
    loader::inset(Inset::Printout(&props.context, &link, &on_written)).unwrap_or_default()
}
