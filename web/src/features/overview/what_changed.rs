//! The line that says what effect the change of a main setting has had, shown once playback has
//! paused.
//!
//! A `Baseline` notices which setting has moved. The sentence comes from replays of the run, which
//! are done in time slices in the background.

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
    let baseline_cell = use_mut_ref(|| None);
    let mut baseline = baseline_cell
        .take()
        .unwrap_or_else(|| Baseline::new(&context.view));
    let moved = baseline.follow(&context.view);
    // After a failure, the closing caption of the run's account already states the cost. A second
    // number would compete with it, so show none.
    let explanation = context.view.explanation.as_deref();
    let is_normal = explanation.is_some_and(|found| found.outcome.kind() == OutcomeKind::Normal);
    let moved = moved.filter(|_| is_normal || !context.view.shows_written_point);
    baseline_cell.replace(Some(baseline));
    let found = use_state(|| None::<(Moved, String)>);
    let setter = found.setter();
    use_effect_with(moved.clone(), move |moved| {
        // The effect's clean-up drops this token, which cancels the replays.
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
    let found = found
        .as_ref()
        .filter(|described| Some(&described.0) == moved.as_ref());
    // In a run without a fault, this line's number says more than the reason for the outcome, and
    // replaces it in the caption.
    let reason = context.view.outcome_in_caption();
    // A frame has room only for this line or for the caption.
    let is_framed_result = context.view.ui.mode.has_sliders && !context.view.clock.playing;
    let alone = reason
        .map_or(
            is_framed_result && Presentation::of(&context.view.scenario).plays_whole(),
            |outcome| outcome.kind() == OutcomeKind::Normal,
        )
        .then_some("alone");
    let pair = moved.as_ref().is_some_and(Moved::is_pair).then_some("pair");
    let text = found.map(|described| described.1.clone());
    // A live region is announced only if it exists before its text, so it is always rendered.
    html! {
        <>
            <p class="visually-hidden" aria-live="polite" aria-atomic="true">{ text.clone() }</p>
            if let Some(text) = text { <p class={classes!("what-changed", alone, pair)} aria-hidden="true">{ unbroken_percent(&text) }</p> }
        </>
    }
}

/// Computes the sentence by running the replays in time slices. Returns `None` once `interest` has
/// been dropped.
async fn describe(moved: &Moved, interest: Weak<()>) -> Option<String> {
    let mut work = moved.describe();
    loop {
        tasks::pause().await;
        interest.upgrade()?;
        let slice_end = Window.now_ms() + SLICE_MS;
        while Window.now_ms() < slice_end {
            if let Poll::Ready(text) = advance(&mut work) {
                return text;
            }
        }
    }
}
