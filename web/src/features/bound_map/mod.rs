//! The view "Which n and f work?", a map that appears below the stage.
//!
//! For each number of servers (n) and of traitors (f), the map shows the worst outcome of several
//! simulated attacks, with the theoretical bound drawn over the results. Clicking a cell plays its
//! run, while the map stays open. The runs and their results are called a *survey*, and are
//! computed on workers.
//!
//! In an embedded figure, the map is a picture instead, and its rows are the figure's steps.

mod grid;
mod mark;
mod reading;
mod settings;
mod survey;

use crate::browser::download::save_or_explain;
use crate::browser::theme::Theme;
use crate::features::{Feature, Slot};
use crate::widgets::{PageContext, table_figure};
use quorumscope_engine::t;
use quorumscope_export::Size;
use quorumscope_model::action::{Change, Navigation, UiAction};
use quorumscope_model::bound_map::{Survey, cell_of};
use quorumscope_model::state::features::Tabulating;
use quorumscope_model::state::{Controller, State};
use quorumscope_model::ui::{BottomPanel, PageRegion};
use quorumscope_model::view::table_figure::BoundFigure;
use quorumscope_systems::bound_map::{Cell, Cost, traitor_bound};
use std::rc::Rc;
use survey::use_survey;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&Tabulating(&BoundFigure))
    }

    fn paint(&self, state: &mut State, theme: &Rc<Theme>) {
        table_figure::paint(state, theme, &BoundFigure);
    }

    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        let view = &context.view;
        if slot != Slot::Bottom || view.ui.bottom.panel != BottomPanel::Bound {
            return None;
        }
        let refusal = if table_figure::is_shown(view, &BoundFigure) {
            return Some(table_figure::canvas(view, &BoundFigure));
        } else if !view.ui.allows_other_runs() {
            t!("The map is not shown in an exercise, during a question, or on a read-only page.")
        } else if traitor_bound(&view.scenario).is_none() {
            t!("This system has no bound on the number of traitors, so it has no such map.")
        } else {
            return Some(html! { <Panel ..context.clone() /> });
        };
        Some(html! { <div class="bound-map withheld"><p>{ refusal }</p></div> })
    }
}

/// The interactive map, with its settings, progress bar and export buttons.
#[component]
fn Panel(context: &PageContext) -> Html {
    let view = &context.view;
    let survey = use_survey(&view.scenario);
    let cost = view.ui.bottom.cost;
    let cost = cost.filter(|cost| survey.metric(*cost).is_some());
    let play = use_play(context, &survey);
    // On a phone, the map lies below the first screen, so scroll to it when it opens.
    let scroll = context.on(UiAction::ScrollTo(PageRegion::Bottom));
    use_effect_with(view.ui.is_column(), move |is_below| {
        if *is_below {
            scroll.emit(());
        }
    });
    html! {
        <div class="bound-map">
            <div class="map-settings">
                { settings::cost_switch(context, &survey, cost) }
                { settings::fields(context) }
            </div>
            <grid::Grid survey={survey.clone()} current={cell_of(&view.scenario)} {cost} upright={view.ui.viewport.narrow} {play} />
            { progress(&survey) }
            <p class="map-conditions">{ t!("Choose a cell to play its run.") }{ " " }{ survey.conditions() }</p>
            { exports(&survey, cost) }
        </div>
    }
}

/// Returns a callback that plays a cell's worst run, as one change that can be undone.
///
/// The callback stays the same during playback, so that the grid is not rendered again for every
/// frame.
#[hook]
fn use_play(context: &PageContext, survey: &Survey) -> Callback<Cell> {
    let act = context.act.clone();
    let view = &context.view;
    let inputs = (
        survey.clone(),
        Rc::clone(&view.scenario),
        view.ui.is_column(),
    );
    use_callback(inputs, move |cell, (survey, on_stage, is_column)| {
        let worst = survey.worst(cell);
        let Some(Ok(scenario)) = worst.map(|run| survey.map.scenario_of(run.attempt)) else {
            return;
        };
        // A cell whose run is already on the stage plays again from the start.
        if scenario == **on_stage {
            act.emit(Navigation::Restart.into());
        }
        act.emit(Change::Watch(Rc::new(scenario)).into());
        // In one column, the stage may have scrolled out of view.
        if *is_column {
            act.emit(UiAction::ScrollTo(PageRegion::Stage).into());
        }
    })
}

/// Renders the buttons that save the map, like those of a sweep. They are disabled until the last
/// run is done.
fn exports(survey: &Survey, cost: Option<Cost>) -> Html {
    let button = |label: &'static str, size: Option<Size>| {
        let disabled = !survey.is_complete();
        let survey = survey.clone();
        let onclick = move |_| {
            let name = format!("{}-bound", survey.map.scenario().spec.name);
            match size {
                Some(size) => {
                    let name = format!("{name}-{}.svg", size.name());
                    save_or_explain(&name, &survey.svg(cost, size));
                }
                None => save_or_explain(&format!("{name}.csv"), &survey.csv()),
            }
        };
        html! { <button type="button" class="button bare" {disabled} {onclick}>{ label }</button> }
    };
    html! {
        <div class="map-exports">
            { button(t!("Save as CSV"), None) }
            { button(t!("Save for a slide"), Some(Size::Slide)) }
            { button(t!("Save for an A4 column"), Some(Size::Column)) }
        </div>
    }
}

/// Renders a progress bar for the survey's runs.
fn progress(survey: &Survey) -> Html {
    let total = survey.map.attempts().len();
    let (state, status) = if survey.is_complete() {
        ("done", t!("The map is complete."))
    } else {
        ("running", "")
    };
    html! {
        <div class="map-progress" data-state={state}>
            <progress max={total.to_string()} value={survey.done().to_string()} aria-label={t!("Progress of the map")} />
            <span class="visually-hidden" role="status">{ status }</span>
        </div>
    }
}
