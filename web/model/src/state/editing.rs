//! Applies changes to the run: a new scenario, added script actions, or another system.
//!
//! The `Editing` controller receives each `Change` and passes it on. `by_hand` handles the
//! visitor's faults and repairs, `experiments` the one-click experiments, `injection` the fault
//! forms, and `switch_system` the choice of a system. Edits of form fields go directly to `form`.
//!
//! A change updates the session, and then calls `State::on_run_changed`. Most changes finish by
//! giving `follow` a `Cue`, which says what playback should show next.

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

/// What the page remembers about the last change of the run.
#[derive(Default)]
pub struct EditState {
    /// The field that is being edited, and the playback position at which the editing began.
    pub(crate) field: Option<(Rc<str>, Time)>,
    /// The remembered values of the main settings.
    pub(crate) settings: Settings,
    /// The index of the presentation's slider that moved last.
    pub(crate) last_slider: usize,
    /// Why the last script action was refused.
    pub action_error: Option<Problem>,
    /// When the user injected a fault, if that was the last change.
    pub(crate) injected_at: Option<Time>,
}

/// The controller that applies changes of the run, and announces undo and redo.
pub struct Editing;

impl Controller for Editing {
    fn apply(&self, state: &mut State, action: &Action) -> bool {
        matches!(action, Action::Change(change) if apply_change(state, change.clone()))
    }

    fn on(&self, state: &mut State, signal: Signal<'_>) {
        if let Signal::HistoryMoved(previous, is_undo) = signal {
            // Remove the notice about the change that was just undone or redone.
            state.notice.take_if(|notice| !notice.is_error);
            injection::announce_undo(state, previous, is_undo);
        }
    }
}

/// Applies a change. Returns false if the change belongs to the audit or the course.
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

/// Plays a scenario from its start.
///
/// If the scenario is already open and is being compared with the same run without its causes,
/// playback continues from the current instant instead.
fn watch(state: &mut State, scenario: &Scenario) {
    let is_compared_without_causes = matches!(
        state.ui.comparison,
        Some(Variation::Without(_) | Variation::WithoutCauses(_))
    );
    if is_compared_without_causes && *scenario == *state.track.scenario {
        let from = state.track.session.destination();
        return follow(state, Cue::Passage(from, state.timeline().end()));
    }
    // A run with notes has no deciding event, so play up to the instant at which the run is open.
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

/// Applies the editor's scenario as one undo step. If only the annotations changed, the playback
/// position is kept.
pub(super) fn apply_revision(state: &mut State, scenario: &Scenario) {
    let were_notes_outdated = notes::are_outdated(&state.track);
    state.track.annotated = Rc::new(scenario.clone());
    if *scenario == *state.track.scenario {
        if were_notes_outdated {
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
    // Only the annotations differ, so replace the scenario and return to the same position.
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

/// Saves a frame's first scenario for its *Reset* button. Call this before changing the scenario.
fn remember_original(state: &mut State) {
    if state.ui.mode.has_sliders && state.ui.side.original.is_none() {
        state.ui.side.original = Some(Rc::clone(&state.track.scenario));
    }
}

/// Opens another scenario at its start. If the scenario is invalid, shows the problem instead.
pub(crate) fn open_scenario(state: &mut State, scenario: &Scenario) {
    let preset = state.track.preset;
    (state.ui.side.original, state.ui.side.term) = (None, None);
    if *scenario == *state.track.scenario {
        return comparison::apply_preset_comparison(state, preset);
    }
    if let Err(problem) = check(scenario) {
        return show_problem(state, &problem);
    }
    // If the user has changed the latency, a variant of the run keeps the speed, so that the
    // latency still looks the same.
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

/// Sets what a Byzantine node sends, and resumes playback if the run had paused for this choice.
fn inject_byzantine_choice(state: &mut State, entries: &[Value]) {
    inject(state, entries);
    let is_all_answered = state.track.session.present(Span::ZERO).awaited.is_empty();
    if is_all_answered {
        state.playback.apply(PlaybackCommand::Resume(Pause::Choice));
    }
}

/// Adds actions to the script at the current instant. If an entry is invalid, stores the problem
/// for the form to show.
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
