//! The section "Try this" below the main settings, whose buttons each change the run in one click
//! to show something of interest.

use crate::browser::icons::icon;
use crate::features::{Feature, Slot};
use crate::widgets::PageContext;
use crate::widgets::fields::forecast::size_warning;
use quorumscope_engine::declarations::experiment::Experiment;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::registry;
use quorumscope_engine::t;
use quorumscope_model::action::{Change, History, Navigation, UiAction, commands};
use quorumscope_model::edit::experiments::fitting;
use quorumscope_model::edit::setup::{latency, with_traitors};
use quorumscope_model::edit::variation::Variation;
use quorumscope_model::ui::{BottomPanel, Panel};
use std::rc::Rc;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        matches!(slot, Slot::Panel(Panel::Overview)).then(|| {
            html! {
                <>
                    { size_warning(context) }
                    if context.view.shows_experiments() { <Experiments ..context.clone() /> }
                </>
            }
        })
    }
}

#[component]
fn Experiments(context: &PageContext) -> Html {
    let view = &context.view;
    let experiments = use_memo(Rc::clone(&view.scenario), |scenario| fitting(scenario));
    let button = |experiment: &'static Experiment| {
        let act = context.act.clone();
        // A double click runs it once.
        let onclick = move |event: MouseEvent| {
            if event.detail() <= 1 {
                act.emit(Change::Experiment(experiment).into());
            }
        };
        html! { <button key={experiment.title} type="button" class="button" {onclick}>{ t(experiment.title) }</button> }
    };
    // The game is offered only once there is a change to undo, so that the first screen does not
    // grow.
    let game = Some(commands::game(view));
    let game = game.filter(|game| {
        game.enabled && view.can_undo && registry::system(view.scenario.spec.name).has_cases()
    });
    let game = game.map(|game| html! { <button key="game" type="button" class="button" onclick={context.on_all(game.actions)}>{ t(game.title) }</button> });
    html! {
        <section class="experiments" aria-labelledby="experiments" hidden={experiments.is_empty() && !view.can_undo_experiment()}>
            <h2 id="experiments">{ t!("Try this") }</h2>
            <button type="button" class="button bare" hidden={!view.can_undo_experiment()} onclick={context.on(History::Undo)}>{ icon("undo") }{ t!("Undo") }</button>
            <div>{ for experiments.iter().copied().map(button).chain(game) }</div>
            { compare_costs(context) }
            <p role="status">{ view.experiment_line().unwrap_or_default().to_owned() }</p>
        </section>
    }
}

/// Renders the button that plays the run, without its faults, beside the related systems. Like the
/// game, the button is left off the first screen.
fn compare_costs(context: &PageContext) -> Option<Html> {
    let view = &context.view;
    let is_offered = view.can_undo_experiment() || view.comparison.is_some();
    let relatives = Variation::relatives(&view.scenario).filter(|_| is_offered)?;
    let context = context.clone();
    let onclick = move |_: MouseEvent| {
        let mut fault_free = with_traitors(&context.view.scenario.unannotated(), 0, "");
        fault_free.script.clear();
        // With equal delays, the phases can be counted in the diagrams.
        if fault_free.latency == Latency::default() {
            fault_free.latency = Latency::Constant(latency::mean(&fault_free.latency));
        }
        let actions = [
            Change::Watch(Rc::new(fault_free)).into(),
            Navigation::Restart.into(),
            UiAction::Compare(Some(relatives.clone())).into(),
            UiAction::SuggestBottomPanel(BottomPanel::SpaceTime).into(),
        ];
        let panel = commands::Command::panel(&context.view, Panel::Comparison);
        for action in actions.into_iter().chain(panel.actions) {
            context.act.emit(action);
        }
    };
    Some(
        html! { <div><button type="button" class="button" {onclick}>{ t!("Compare three protocols") }</button></div> },
    )
}
