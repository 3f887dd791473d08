//! The panel below the stage that explains why a run had its outcome.
//!
//! The panel has a picture, a few sentences, and buttons for what to try next. The picture depends
//! on the reason: a table of votes, a row of voters with the quorum marked, or bars that overrun a
//! deadline.

mod roll;
mod timeline;
mod votes;

use crate::browser::icons::icon;
use crate::features::{Feature, Slot};
use crate::widgets::PageContext;
use crate::widgets::annotated::annotated;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_explain::outcome::figure::Figure;
use quorumscope_explain::outcome::{Outcome, OutcomeKind};
use quorumscope_model::action::{Action, Change, Edit, Navigation, UiAction, commands};
use quorumscope_model::edit::next_step::{NextStep, Promise};
use quorumscope_model::edit::variation::Variation;
use quorumscope_model::state::Controller;
use quorumscope_model::state::features::outcome::Explaining;
use quorumscope_model::ui::{PageRegion, Panel, Part};
use quorumscope_model::view::Explanation;
use quorumscope_scene::look::Look;
use std::rc::Rc;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&Explaining)
    }

    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        let explanation = context.view.shown_explanation();
        let explanation = explanation.filter(|_| slot == Slot::Bottom)?;
        Some(panel(context, explanation))
    }
}

fn panel(context: &PageContext, Explanation { outcome, next }: &Explanation) -> Html {
    let view = &context.view;
    let paragraphs = outcome.paragraphs().into_iter().map(|text| {
        let text = view.present.names().sentence(&text);
        html! { <span>{ annotated(view, &text) }{ " " }</span> }
    });
    let figure = outcome.figure().map(|figure| match figure {
        Figure::Votes(table) => votes::table(view, table),
        Figure::Roll(roll) => roll::roll(view, roll, outcome.kind()),
        Figure::Timeline(timeline) => timeline::timeline(timeline),
    });
    let tone = Look::of(outcome.grade()).class;
    // A lesson's run was chosen by its author, so a lesson offers no changes.
    let mode = &view.ui.mode;
    let can_change = !mode.locked
        && !mode.has_sliders
        && view.ui.place.study.is_none()
        && !mode.hidden.contains(&Part::SideTab(Panel::Settings));
    let next = next.as_ref().filter(|_| can_change);
    let is_violated = outcome.kind() == OutcomeKind::Violated;
    let offers_audit = is_violated && can_change && commands::audit(view).enabled;
    let close = context.on_all(vec![
        UiAction::ShowReason(false).into(),
        UiAction::ScrollTo(PageRegion::Verdict).into(),
    ]);
    html! {
        <section class={classes!("explanation", tone)} data-outcome={outcome.kind().name()} tabindex="0" aria-labelledby="why-title" aria-describedby="why-says">
            <h2 id="why-title">{ outcome.heading(view.present.spec) }</h2>
            { figure }
            <div class="words">
                <p id="why-says">{ for paragraphs }</p>
                <div class="steps">
                    if can_change && !outcome.remedy().is_empty() { { without_button(context, outcome) } }
                    if offers_audit { <button type="button" class="button" onclick={context.on(Change::Audit(true))}>{ t!("Who can prove it?") }</button> }
                    // This button arrives last, and must not move the others.
                    { next.map(|next| next_button(context, next)).unwrap_or_default() }
                </div>
            </div>
            <button type="button" class="button icon bare close" aria-label={t!("Close the reason")} onclick={close}>{ icon("cross") }</button>
        </section>
    }
}

/// Renders a button that plays the run without the outcome's causes beside this run, from the
/// instant at which the two diverge.
fn without_button(context: &PageContext, outcome: &Outcome) -> Html {
    let causes = outcome.remedy();
    let scenario = &context.view.scenario;
    let first_cause_at = causes
        .iter()
        .map(|cause| cause.action(scenario).map(|action| action.at))
        .min();
    let actions: Vec<Action> = vec![
        UiAction::Compare(Some(Variation::without(causes))).into(),
        Navigation::PauseAt(first_cause_at.flatten().unwrap_or_default()).into(),
        Change::Watch(Rc::clone(scenario)).into(),
        UiAction::ScrollTo(PageRegion::Playback).into(),
        UiAction::ScrollTo(PageRegion::Stage).into(),
    ];
    html! { <button type="button" class="button" title={t!("Play the run without the cause beside this one")} onclick={context.on_all(actions)}>{ t!("Compare without the cause") }</button> }
}

/// Renders the button for the suggested next step, which runs an experiment, extends the run or
/// opens another scenario.
fn next_button(context: &PageContext, next: &NextStep) -> Html {
    let until = next.scenario.until;
    let mut actions: Vec<Action> = match (next.experiment, next.promise) {
        (Some(experiment), _) => vec![Change::Experiment(experiment).into()],
        (None, Promise::Finishes) => vec![
            Action::Edit(Edit::standalone(move |scenario| Scenario {
                until,
                ..scenario.clone()
            })),
            Navigation::End.into(),
        ],
        _ => vec![Change::Watch(Rc::clone(&next.scenario)).into()],
    };
    // The button disappears with the old run, so the focus must not stay on it.
    actions.push(UiAction::ScrollTo(PageRegion::Verdict).into());
    html! { <button type="button" class="button" onclick={context.on_all(actions)}>{ &next.title }</button> }
}
