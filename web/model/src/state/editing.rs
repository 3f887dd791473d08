//! Applies changes to the run: a new scenario, script actions, and the choice of a system.

mod by_hand;
mod experiments;
pub(crate) mod form;
pub(crate) mod injection;
pub(crate) mod switch_system;

use super::features::comparison;
use super::follow::{Cue, follow};
use super::narration::notes;
use super::settings::Settings;
use super::speed;
use super::workspace;
use super::{Controller, Signal, State};
use crate::action::{Action, Change, Navigation};
use crate::edit::by_hand::Intervention;
use crate::edit::setup::{add_message_signature, check, parse_actions};
use crate::edit::variation::Variation;
use crate::ui::Notice;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_scene::cut;
use quorumscope_session::exercise::Concealment;
use quorumscope_session::playback::{Pause, PlaybackCommand};
use quorumscope_session::visibility::Fact;
use quorumscope_systems::polyfills;
use serde_json::Value;
use std::rc::Rc;

/// The last change of the run.
#[derive(Default)]
pub struct EditState {
    /// The field that is being edited, and the instant at which that began.
    pub(crate) field: Option<(Rc<str>, Time)>,
    /// What the main settings remember.
    pub(crate) settings: Settings,
    /// Which of the presentation's sliders has moved last.
    pub(crate) last_slider: usize,
    /// Why the last script action was refused.
    pub action_error: Option<Problem>,
    /// When the user injected a fault, if that was the last change.
    pub(crate) injected_at: Option<Time>,
}

/// Applies changes of the run, and announces undo and redo.
pub struct Editing;

impl Controller for Editing {
    fn apply(&self, state: &mut State, action: &Action) -> bool {
        matches!(action, Action::Change(change) if apply_change(state, change.clone()))
    }

    fn on(&self, state: &mut State, signal: Signal<'_>) {
        if let Signal::HistoryMoved(previous, is_undo) = signal {
            // The line about a change goes with it.
            state.notice.take_if(|notice| !notice.is_error);
            injection::announce_undo(state, previous, is_undo);
        }
    }
}

/// Applies a change; false if it is the audit's or the course's.
fn apply_change(state: &mut State, change: Change) -> bool {
    match change {
        Change::Propose(scenario) => open_scenario(state, &scenario),
        Change::Watch(scenario) => watch(state, &scenario),
        Change::OpenAt(scenario, moment) => open_at(state, &scenario, moment),
        Change::Revise(scenario) => match polyfills::absent_for(&scenario) {
            Some(absent) => state.load_then(absent, Change::Revise(scenario).into()),
            None => apply_revision(state, &scenario),
        },
        Change::System(name) => switch_system::change_system(state, &name),
        Change::Inject(entry) => {
            state.ui.tools.partitioning = false;
            inject(state, &[entry]);
        }
        Change::ByHand(intervention) => by_hand::apply(state, intervention),
        Change::Experiment(experiment) => experiments::run_experiment(state, experiment),
        Change::DropFault(fault, position) => injection::drop_fault(state, fault, position),
        Change::Partition(sides) => {
            by_hand::apply(
                state,
                Intervention::Inject(vec![cut::partition_action(&sides)]),
            );
        }
        Change::Dictate(entries) => inject_byzantine_choice(state, &entries),
        Change::ApplyFault(hits) => injection::apply_fault(state, &hits),
        Change::Audit(_) | Change::Study(_) => return false,
    }
    true
}

/// Plays a scenario from its start. Beside the run without its causes, the open one plays on from
/// the present instant.
fn watch(state: &mut State, scenario: &Scenario) {
    let is_contrasted = matches!(
        state.ui.comparison,
        Some(Variation::Without(_) | Variation::WithoutCauses(_))
    );
    if is_contrasted && *scenario == *state.track.scenario {
        let from = state.track.session.destination();
        return follow(state, Cue::Passage(from, state.timeline().end()));
    }
    // A run with notes has no deciding event, so the instant at which it is open is its point.
    if *scenario == *state.track.scenario && scenario.note_times().next().is_some() {
        return follow(
            state,
            Cue::Passage(Time::ZERO, state.track.session.destination()),
        );
    }
    open_chosen(state, scenario);
    follow(state, state.track.preset.map_or(Cue::Run, |_| Cue::Story));
}

/// Opens a scenario that the user has chosen.
fn open_chosen(state: &mut State, scenario: &Scenario) {
    // A speed that was chosen for one system means nothing in another.
    if scenario.spec != state.track.scenario.spec {
        state.playback.apply(PlaybackCommand::ForgetSpeed);
    }
    state.ui.side.scenario_chosen = true;
    open_scenario(state, scenario);
}

/// Opens another scenario, paused at a moment.
fn open_at(state: &mut State, scenario: &Scenario, moment: Time) {
    workspace::explore(state);
    open_scenario(state, scenario);
    state.navigate(&Navigation::PauseAt(moment));
}

/// Applies the editor's scenario as one undo step. If only annotations changed, the playback
/// position is kept.
pub(super) fn apply_revision(state: &mut State, scenario: &Scenario) {
    let were_outdated = notes::are_outdated(&state.track);
    state.track.annotated = Rc::new(scenario.clone());
    if *scenario == *state.track.scenario {
        if were_outdated {
            state.on_run_changed();
        }
        return;
    }
    if scenario.spec != state.track.scenario.spec {
        switch_system::leave_system(state);
    }
    if scenario.unannotated() != state.track.scenario.unannotated() {
        open_chosen(state, scenario);
        return follow(state, Cue::Story);
    }
    let now = state.track.session.now();
    let within = state.track.session.position_within();
    state.track.session.replace(scenario);
    state.track.session.seek_to(now, within);
    state.notice = None;
    state.continue_seek();
    state.on_run_changed();
}

/// Reveals the faults that an exercise had hidden.
pub(crate) fn reveal_faults(state: &mut State) {
    if !state.ui.allows(Fact::Faults) {
        state.ui.selection.viewpoint = None;
        workspace::conceal(state, Concealment::None);
        state.on_run_changed();
    }
}

/// Keeps a frame's first scenario for its Reset button. Call it before a change.
fn remember_original(state: &mut State) {
    if state.ui.mode.has_sliders && state.ui.side.original.is_none() {
        state.ui.side.original = Some(Rc::clone(&state.track.scenario));
    }
}

/// Opens another scenario at its start, if it is valid.
pub(crate) fn open_scenario(state: &mut State, scenario: &Scenario) {
    let preset = state.track.preset;
    (state.ui.side.original, state.ui.side.term) = (None, None);
    if *scenario == *state.track.scenario {
        return comparison::apply_preset_comparison(state, preset);
    }
    if let Err(problem) = check(scenario) {
        return show_problem(state, &problem);
    }
    // A variant of a run keeps the look of the latency that the user has set.
    let before = &state.track.scenario;
    let keeps_speed = scenario.spec == before.spec
        && scenario.latency == before.latency
        && !state.track.baseline.fits(before);
    state.track.session.replace(scenario);
    state.track.annotated = Rc::new(scenario.clone());
    (state.notice, state.edits.last_slider) = (None, 0);
    state.ui.selection.current = None;
    state.ui.selection.viewpoint = None;
    state.ui.side.latencies.clear();
    state.on_run_changed();
    if !keeps_speed || state.track.preset.is_some() {
        speed::fit_speed(state);
    }
    speed::apply_opening_speed(state);
    comparison::apply_preset_comparison(state, preset);
    if state.track.preset.is_some() {
        follow(state, Cue::Passage(Time::ZERO, Time::ZERO));
    }
}

/// Sets what a Byzantine node sends, and resumes if the run had paused for that.
fn inject_byzantine_choice(state: &mut State, entries: &[Value]) {
    inject(state, entries);
    let answered = state.track.session.present(Span::ZERO).awaited.is_empty();
    if answered {
        state.playback.apply(PlaybackCommand::Resume(Pause::Choice));
    }
}

/// Adds actions to the script at the current instant.
pub(crate) fn inject(state: &mut State, entries: &[Value]) {
    let entries = with_message_signatures(state, entries);
    match parse_actions(&entries, &state.track.scenario) {
        Ok(actions) => {
            let before = Rc::clone(&state.track.scenario);
            state.track.session.inject(actions);
            state.edits.action_error = None;
            state.continue_seek();
            state.on_run_changed();
            injection::confirm_injection(state, &before, &entries);
        }
        Err(problem) => state.edits.action_error = Some(problem),
    }
}

/// Adds the sender, kind and label to each script entry that refers to a message by id.
fn with_message_signatures(state: &State, entries: &[Value]) -> Vec<Value> {
    let present = state.track.session.present(Span::ZERO);
    let mut entries = entries.to_vec();
    for entry in &mut entries {
        let flights = present.flights.iter().map(|flight| flight.transit);
        let awaited = present.awaited.iter().map(|held| held.transit);
        add_message_signature(entry, flights.chain(awaited), present.kinds);
    }
    entries
}

/// Shows why a scenario cannot be run.
pub(crate) fn show_problem(state: &mut State, problem: &Problem) {
    state.notice = Some(Notice::error(t!(
        "That cannot be run: {problem}. The run below is unchanged.",
        problem
    )));
}
