//! The line that says at rest what a main setting has changed.

use crate::browser::environment::Window;
use crate::browser::tasks;
use crate::widgets::PageContext;
use crate::widgets::annotated::unbroken_percent;
use quorumscope_engine::replay::slices::advance;
use quorumscope_explain::outcome::OutcomeKind;
use quorumscope_model::state::Environment;
use quorumscope_model::view::slider::{Baseline, Moved};
use quorumscope_systems::Presentation;
use std::rc::{Rc, Weak};
use std::task::Poll;
use yew::prelude::*;

/// How long the replays may keep the browser busy at a time, in milliseconds.
const SLICE_MS: f64 = 8.0;

#[component]
pub(super) fn WhatChanged(context: &PageContext) -> Html {
    let kept = use_mut_ref(|| None);
    let mut baseline = kept.take().unwrap_or_else(|| Baseline::new(&context.view));
    let moved = baseline.follow(&context.view);
    // After a failure, the point of an account states the cost, and a second number would rival it.
    let explanation = context.view.explanation.as_deref();
    let is_normal = explanation.is_some_and(|found| found.outcome.kind() == OutcomeKind::Normal);
    let moved = moved.filter(|_| is_normal || !context.view.shows_written_point);
    kept.replace(Some(baseline));
    let found = use_state(|| None::<(Moved, String)>);
    let setter = found.setter();
    use_effect_with(moved.clone(), move |moved| {
        let interest = Rc::new(());
        if let Some(moved) = moved.clone() {
            let interest = Rc::downgrade(&interest);
            tasks::spawn(async move {
                if let Some(text) = describe(&moved, interest).await {
                    setter.set(Some((moved, text)));
                }
            });
        }
        move || drop(interest)
    });
    let found = found.as_ref().filter(|it| Some(&it.0) == moved.as_ref());
    // Without a fault, the figure says more than the reason, and takes its place in the caption.
    let reason = context.view.outcome_in_caption();
    // A frame has room for only one of the two.
    let is_framed_result = context.view.ui.mode.has_sliders && !context.view.clock.playing;
    let alone = reason
        .map_or(
            is_framed_result && Presentation::of(&context.view.scenario).plays_whole(),
            |it| it.kind() == OutcomeKind::Normal,
        )
        .then_some("alone");
    let pair = moved.as_ref().is_some_and(Moved::is_pair).then_some("pair");
    let text = found.map(|it| it.1.clone());
    // A live region must be there before its text.
    html! {
        <>
            <p class="visually-hidden" aria-live="polite" aria-atomic="true">{ text.clone() }</p>
            if let Some(text) = text { <p class={classes!("what-changed", alone, pair)} aria-hidden="true">{ unbroken_percent(&text) }</p> }
        </>
    }
}

/// Does the replays in slices, as long as the `interest` lasts.
async fn describe(moved: &Moved, interest: Weak<()>) -> Option<String> {
    let mut work = moved.describe();
    loop {
        tasks::pause().await;
        interest.upgrade()?;
        let stop = Window.now_ms() + SLICE_MS;
        while Window.now_ms() < stop {
            if let Poll::Ready(text) = advance(&mut work) {
                return text;
            }
        }
    }
}
