//! The map of the bound: for each number of servers and of traitors, the worst outcome of several
//! real runs, with the bound of the theory drawn over them.

mod grid;
mod mark;
mod reading;
mod settings;
mod survey;

use crate::features::{Feature, Slot};
use crate::widgets::dialog::{dismissed, use_dialog};
use crate::widgets::{PageContext, icon_button};
use quorumscope_engine::declarations::overview::byzantine_count;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_model::action::{Change, Navigation, UiAction};
use quorumscope_model::ui::{Dialog, PageRegion};
use quorumscope_systems::bound_map::{Cell, traitor_bound};
use std::rc::Rc;
use survey::{Survey, use_survey};
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        (slot == Slot::Dialogs).then(|| html! { <MapDialog ..context.clone() /> })
    }
}

/// The dialog. It stays mounted while it is closed, to keep its results.
#[component]
fn MapDialog(context: &PageContext) -> Html {
    let view = &context.view;
    let is_open = view.ui.place.dialog == Some(Dialog::BoundMap);
    let dialog = use_dialog(is_open);
    let scenario = Some(&view.scenario).filter(|it| is_open && traitor_bound(it).is_some());
    let survey = use_survey(scenario.cloned());
    html! {
        <dialog ref={dialog} class="bound-map" aria-labelledby="bound-map-heading" oncancel={dismissed(context)} onclose={dismissed(context)}>
            <div class="map-top">
                <h2 id="bound-map-heading" tabindex="-1">{ t!("The bound, found by experiment") }</h2>
                { icon_button("cross", t!("Close"), false, context.on(UiAction::ShowDialog(None))) }
            </div>
            if let Some(survey) = survey {
                <p class="map-lead">{ t!("Each cell shows the worst of several attacks, each a real run. Choose a cell to play it.") }</p>
                { settings::fields(context) }
                <grid::Grid survey={survey.clone()} current={cell_of(&view.scenario)} upright={view.ui.viewport.narrow} play={play(context, &survey)} />
                { settings::conditions(&survey) }
                { progress(&survey) }
            }
        </dialog>
    }
}

/// The place of a scenario, which may be off the map.
fn cell_of(scenario: &Scenario) -> Cell {
    Cell {
        n: scenario.servers(),
        f: byzantine_count(scenario) as u16,
    }
}

/// Closes the dialog and plays a cell's worst run, as one change that can be undone.
fn play(context: &PageContext, survey: &Survey) -> Callback<Cell> {
    let (context, survey) = (context.clone(), survey.clone());
    Callback::from(move |cell| {
        let worst = survey.worst(cell);
        let Some(Ok(scenario)) = worst.map(|(attempt, _)| survey.map.scenario_of(attempt)) else {
            return;
        };
        let act = &context.act;
        act.emit(UiAction::ShowDialog(None).into());
        if scenario == *context.view.scenario {
            act.emit(Navigation::Restart.into());
        }
        act.emit(Change::Watch(Rc::new(scenario)).into());
        act.emit(UiAction::ScrollTo(PageRegion::Stage).into());
    })
}

/// How many of the runs are done.
fn progress(survey: &Survey) -> Html {
    let (done, all) = (survey.results.len(), survey.map.attempts().len());
    let (state, status) = match survey.is_complete() {
        true => ("done", t!("The map is complete.")),
        false => ("running", ""),
    };
    html! {
        <div class="map-progress" data-state={state}>
            <progress max={all.to_string()} value={done.to_string()} aria-label={t!("Progress of the map")} />
            <span role="status">{ status }</span>
        </div>
    }
}
