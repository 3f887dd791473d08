//! Applies changes to the run: a new scenario, script actions, and the choice of a system.

mod experiments;
pub(crate) mod form;
pub(crate) mod injection;
pub(crate) mod no_effect;
pub(crate) mod switch_system;

use super::follow::Cue;
use super::settings::Settings;
use super::{Controller, Signal, State};
use crate::action::{Action, Change, Navigation};
use crate::edit::setup::{add_message_signature, check, parse_actions};
use crate::edit::variation::Variation;
use crate::playback::{Command, Pause};
use crate::run::exercise::Concealment;
use crate::scene::cut;
use crate::ui::Notice;
use crate::visibility::Fact;
use no_effect::NoEffectReason;
use quorumscope_core::engine::base::problem::Problem;
use quorumscope_core::engine::base::time::{Span, Time};
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::systems::polyfills;
use quorumscope_core::t;
use serde_json::Value;
use std::rc::Rc;

/// The last change of the run.
#[derive(Default)]
pub struct EditState {
    /// The field that is being edited, and the instant at which that began.
    pub(crate) field: Option<(Rc<str>, Time)>,
    /// What the main settings remember.
    pub(crate) settings: Settings,
    /// Why the last script action was refused.
    pub action_error: Option<Problem>,
    /// When the user injected a fault, if that was the last change.
    pub(crate) injected_at: Option<Time>,
    /// Why the last injected fault had no effect, if it had none.
    no_effect: Option<NoEffectReason>,
}

/// Applies changes of the run, and announces undo and redo.
pub struct Editing;

impl Controller for Editing {
    fn apply(&self, state: &mut State, action: &Action) -> bool {
        matches!(action, Action::Change(change) if state.change(change.clone()))
    }

    fn on(&self, state: &mut State, signal: Signal<'_>) {
        if let Signal::HistoryMoved(previous, is_undo) = signal {
            state.announce_undo(previous, is_undo);
        }
    }
}

impl State {
    /// Applies a change; false if it is the audit's or the course's.
    fn change(&mut self, change: Change) -> bool {
        match change {
            Change::Propose(scenario) => self.open_scenario(&scenario),
            Change::Watch(scenario) => self.watch(&scenario),
            Change::OpenAt(scenario, moment) => self.open_at(&scenario, moment),
            Change::Revise(scenario) => match polyfills::absent_for(&scenario) {
                Some(absent) => self.load_then(absent, Change::Revise(scenario).into()),
                None => self.apply_revision(&scenario),
            },
            Change::System(name) => self.change_system(&name),
            Change::Inject(entry) => {
                self.ui.tools.partitioning = false;
                self.inject(&[entry]);
            }
            Change::InjectAll(entries) => self.inject(&entries),
            Change::Experiment(experiment) => self.run_experiment(experiment),
            Change::DropFault(fault, position) => self.drop_fault(fault, position),
            Change::Partition(sides) => self.inject(&[cut::partition_action(&sides)]),
            Change::Dictate(entries) => self.inject_byzantine_choice(&entries),
            Change::ApplyFault(hits) => self.apply_fault(&hits),
            Change::Audit(_) | Change::Study(_) => return false,
        }
        true
    }

    /// Plays a scenario from its start. Beside the run without its causes, the open one plays on from
    /// the present instant.
    fn watch(&mut self, scenario: &Scenario) {
        let is_contrasted = matches!(
            self.ui.comparison,
            Some(Variation::Without(_) | Variation::WithoutCauses(_))
        );
        if is_contrasted && *scenario == *self.track.scenario {
            let from = self.track.session.destination();
            return self.follow(Cue::Passage(from, self.timeline().end()));
        }
        // A run with notes has no deciding event, so the instant at which it is open is its point.
        if *scenario == *self.track.scenario && scenario.note_times().next().is_some() {
            return self.follow(Cue::Passage(Time::ZERO, self.track.session.destination()));
        }
        self.open_chosen(scenario);
        self.follow(self.track.preset.map_or(Cue::Run, |_| Cue::Story));
    }

    /// Opens a scenario that the user has chosen.
    fn open_chosen(&mut self, scenario: &Scenario) {
        // A speed that was chosen for one system means nothing in another.
        if scenario.spec != self.track.scenario.spec {
            self.playback.apply(Command::ForgetSpeed);
        }
        self.ui.side.scenario_chosen = true;
        self.open_scenario(scenario);
    }

    /// Opens another scenario, paused at a moment.
    fn open_at(&mut self, scenario: &Scenario, moment: Time) {
        self.explore();
        self.open_scenario(scenario);
        self.navigate(&Navigation::PauseAt(moment));
    }

    /// Applies the editor's scenario as one undo step. If only annotations changed, the playback
    /// position is kept.
    pub(super) fn apply_revision(&mut self, scenario: &Scenario) {
        if *scenario == *self.track.scenario {
            return;
        }
        if scenario.spec != self.track.scenario.spec {
            self.leave_system();
        }
        if scenario.unannotated() != self.track.scenario.unannotated() {
            self.open_chosen(scenario);
            return self.follow(Cue::Story);
        }
        let now = self.track.session.now();
        self.track.session.replace(scenario);
        self.track.session.seek(now);
        self.notice = None;
        self.continue_seek();
        self.on_run_changed();
    }

    /// Reveals the faults that an exercise had hidden.
    pub(crate) fn reveal_faults(&mut self) {
        if !self.ui.allows(Fact::Faults) {
            self.ui.selection.viewpoint = None;
            self.conceal(Concealment::None);
            self.on_run_changed();
        }
    }

    /// Opens another scenario at its start, if it is valid.
    pub(crate) fn open_scenario(&mut self, scenario: &Scenario) {
        let preset = self.track.preset;
        self.ui.side.original = None;
        if *scenario == *self.track.scenario {
            return self.apply_preset_comparison(preset);
        }
        if let Err(problem) = check(scenario) {
            return self.show_problem(&problem);
        }
        // A variant of a run keeps the look of the latency that the user has set.
        let before = &self.track.scenario;
        let keeps_speed = scenario.spec == before.spec
            && scenario.latency == before.latency
            && !self.track.baseline.fits(before);
        self.track.session.replace(scenario);
        self.notice = None;
        self.ui.selection.current = None;
        self.ui.selection.viewpoint = None;
        self.ui.side.latencies.clear();
        self.on_run_changed();
        if !keeps_speed || self.track.preset.is_some() {
            self.fit_speed();
        }
        self.apply_opening_speed();
        self.apply_preset_comparison(preset);
        if self.track.preset.is_some() {
            self.follow(Cue::Passage(Time::ZERO, Time::ZERO));
        }
    }

    /// Sets what a Byzantine node sends, and resumes if the run had paused for that.
    fn inject_byzantine_choice(&mut self, entries: &[Value]) {
        self.inject(entries);
        let answered = self.track.session.present(Span::ZERO).awaited.is_empty();
        if answered {
            self.playback.apply(Command::Resume(Pause::Choice));
        }
    }

    /// Adds actions to the script at the current instant.
    pub(crate) fn inject(&mut self, entries: &[Value]) {
        let entries = self.with_message_signatures(entries);
        match parse_actions(&entries, &self.track.scenario) {
            Ok(actions) => {
                let before = Rc::clone(&self.track.scenario);
                self.track.session.inject(actions);
                self.edits.action_error = None;
                self.continue_seek();
                self.on_run_changed();
                self.confirm_injection(&before, &entries);
            }
            Err(problem) => self.edits.action_error = Some(problem),
        }
    }

    /// Adds the sender, kind and label to each script entry that refers to a message by id.
    fn with_message_signatures(&self, entries: &[Value]) -> Vec<Value> {
        let present = self.track.session.present(Span::ZERO);
        let mut entries = entries.to_vec();
        for entry in &mut entries {
            let flights = present.flights.iter().map(|flight| flight.transit);
            let awaited = present.awaited.iter().map(|held| held.transit);
            add_message_signature(entry, flights.chain(awaited), present.kinds);
        }
        entries
    }

    /// Shows why a scenario cannot be run.
    pub(crate) fn show_problem(&mut self, problem: &Problem) {
        self.notice = Some(Notice::error(t!(
            "That cannot be run: {problem}. The run below is unchanged.",
            problem
        )));
    }
}
