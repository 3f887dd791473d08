//! The tour for first-time visitors: an explanation of each phase.

use crate::widgets::{PageContext, glossed};
use quorumscope_core::{systems, t};
use quorumscope_model::action::{Action, Navigation, UiAction};
use quorumscope_model::ui::PageRegion;
use yew::prelude::*;

/// Explains the phase that begins now, while the tour is stopped at it.
pub(crate) fn reason(context: &PageContext) -> Html {
    let view = &context.view;

    let reasons = systems::reasons_of(view.scenario.spec.name);
    let reason = view.ui.tour.and_then(|tour| reasons.get(tour.stop?));
    let Some(reason) = reason else {
        return html! { <section class="reason" hidden=true></section> };
    };
    let kinds = view.present.kinds.iter();
    let title = kinds.clone().find(|kind| kind.name == reason.kind);
    html! {
        <section class="reason" aria-label={t!("Why this step is there")}>
            <p role="status"><b>{ title.map_or("", |kind| t(kind.title)) }</b>{ " " }{ glossed((reason.says)(&view.scenario)) }</p>
            <button type="button" class="button" onclick={resume(context, false)}>{ t!("Continue") }</button>
            <button type="button" class="button bare" onclick={resume(context, true)}>{ t!("No more stops") }</button>
        </section>
    }
}

/// Resumes playback, optionally ending the tour.
fn resume(context: &PageContext, end_tour: bool) -> Callback<MouseEvent> {
    let (act, is_paused) = (context.act.clone(), !context.view.clock.playing);
    Callback::from(move |_| {
        // The button is about to disappear.
        act.emit(UiAction::ScrollTo(PageRegion::Playback).into());
        if end_tour {
            act.emit(Action::Ui(UiAction::EndTour));
        }
        if is_paused {
            act.emit(Action::Navigation(Navigation::Toggle));
        }
    })
}
