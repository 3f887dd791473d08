//! Opens a step's runs and views, and plays to the instant that shows the answer.

use crate::action::Navigation;
use crate::playback::{Command, Pause};
use crate::run::exercise::Concealment;
use crate::state::follow::Cue;
use crate::state::startup::default_speed;
use crate::state::{Effect, State};
use crate::study::{Phase, Shared, Study};
use crate::ui::{BottomPanel, Level, PageRegion, Target};
use crate::visibility::Fact;
use quorumscope_core::course::lesson::{Evaluation, Moment, Outcome, Secret, Step, Task, View};
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::systems::comparison::short_title;
use quorumscope_core::t;
use std::rc::Rc;

/// The milliseconds that a step's runs may take before it is first shown.
const OPENING_MS: f64 = 60.0;
/// The maximum playback time between an answer and its result, in seconds.
const MAX_LEAD_IN_SECONDS: f64 = 6.0;

/// The bottom panel for a lesson's view, if the scenario's system has it.
fn bottom_panel_of(view: &View, scenario: &Scenario) -> Option<BottomPanel> {
    BottomPanel::named(&view.name, scenario.spec.name)
}

/// The captions of the first run and of the run at `second`.
fn labels(step: &Step, scenarios: &[Scenario], second: usize) -> [Rc<str>; 2] {
    let same_system = scenarios[0].spec == scenarios[second].spec;
    [(0, t!("First run")), (second, t!("Second run"))].map(|(index, unnamed)| {
        match step.runs[index].label.as_str() {
            "" if same_system => unnamed.into(),
            "" => short_title(scenarios[index].spec).into(),
            label => label.into(),
        }
    })
}

impl State {
    /// Shows the learner's runs of the step that was just opened, and starts to evaluate them.
    pub fn stage_step(&mut self, step: &Rc<Step>, scenarios: &[Scenario]) {
        self.stage_runs(step, scenarios, step.has_cards());
        let evaluation = Evaluation::new(step, scenarios).without_unread_runs();
        self.lesson.evaluation = Some(Box::new(evaluation));
        let stop = self.deadline(OPENING_MS);
        self.evaluate(step, &mut || !stop.passed());
    }

    /// Shows those runs.
    pub(crate) fn stage_runs(&mut self, step: &Step, scenarios: &[Scenario], has_cards: bool) {
        let Some(study) = &mut self.ui.place.study else {
            return;
        };
        study.runs.screen.has_cards = has_cards;
        if let Some(second) = step.beside() {
            let run = Some(Shared::new(scenarios[second].clone()));
            match step.screen() {
                Some(_) => study.runs.screen.second = run,
                None => study.runs.second = run,
            }
            study.runs.labels = labels(step, scenarios, second);
        }
        if let Some(first) = scenarios.first() {
            let before = step.start_view.as_ref();
            let view = match step.task {
                _ if step.task.is_question() => before,
                Task::OwnWords => before.or(step.view.as_ref()),
                _ => step.view.as_ref().or(before),
            };
            let (panel, predicts) = (
                view.and_then(|view| bottom_panel_of(view, first)),
                study.predicts,
            );
            study.runs.start_view = panel;
            study.runs.given = Some(Shared::new(first.clone()));
            // The summary level merges events of several nodes, so a single one could not be selected.
            study.runs.min_level = matches!(step.task, Task::Point(_)).then_some(Level::Steps);
            self.open_run(step, first);
            // A chart could give the answer away, and events are selected in the diagram.
            let no_chart =
                predicts || !self.ui.allows(Fact::Faults) || matches!(step.task, Task::Point(_));
            let fallback = BottomPanel::default_visible(first, &self.ui.mode.hidden, no_chart);
            self.show_bottom_panel(panel.unwrap_or(fallback));
        }
    }

    /// Takes the outcome of the step's own runs, and goes to its start.
    pub(crate) fn begin_step(&mut self, step: &Step, outcome: Outcome) {
        let Some(study) = &mut self.ui.place.study else {
            return;
        };
        // A second run is shown after its events at time zero, so the first must be too.
        let earliest = Time(step.beside().is_some().into());
        let (start, stop) = (outcome.start.max(earliest), outcome.stop);
        study.runs.outcome = Some(Shared::new(outcome));
        if study.runs.given.is_none() {
            return;
        }
        if matches!(step.task, Task::Read) {
            study.runs.stop_at = Some(stop);
        }
        self.load_notes();
        if self.track.session.now() < start {
            self.navigate(&Navigation::Seek(start));
        }
    }

    /// Opens a run without an undo history.
    pub fn open_run(&mut self, step: &Step, scenario: &Scenario) {
        let secret = self.inherited_secret(step);
        let viewpoint = step.through.or(secret.and_then(|it| it.through));
        let viewpoint = viewpoint.filter(|node| node.0 < scenario.total_nodes());
        let is_secret = viewpoint.is_some() || secret.is_some() || step.accusation().is_some();
        self.start_session(scenario, Concealment::secret_if(is_secret));
        self.ui.selection.viewpoint = viewpoint;
        self.lesson.last_checked = None;
        self.track.has_goal = step.goal().is_some();
        self.playback
            .apply(Command::OverrideSpeed(default_speed(scenario)));
    }

    fn inherited_secret<'a>(&self, step: &'a Step) -> Option<&'a Secret> {
        step.inherited_secret(&self.ui.place.study.as_ref()?.answers())
    }

    /// Shows the faults of the open step's run, unless an earlier step still hides them.
    pub(super) fn reveal_step(&mut self) {
        let step = self.ui.place.study.as_ref().and_then(Study::step);
        if step.is_none_or(|it| self.inherited_secret(it).is_none()) {
            self.reveal_faults();
        }
    }

    /// Opens the view that shows the step's answer.
    pub(crate) fn show_answer_view(&mut self, step: &Step) {
        let view = step.view.as_ref();
        if let Some(panel) = view.and_then(|view| bottom_panel_of(view, &self.track.scenario)) {
            self.show_bottom_panel(panel);
        }
    }

    /// Plays to the step's stop time. For a question, it speeds up or skips so as to arrive within
    /// a few seconds.
    pub(crate) fn play_to_stop(&mut self, step: &Step, outcome: &Outcome) {
        let (stop, now) = (outcome.stop, self.track.session.now());
        let mut from = if now < stop { now } else { outcome.start };
        if !matches!(step.task, Task::Read) {
            // The numbers in the explanation include the final steady state, so do not stop before
            // it.
            self.track.has_goal = true;
            let mut speed = default_speed(&self.track.scenario);
            if outcome.evidence.is_none() {
                speed = speed.max(stop.since(from).ms() / MAX_LEAD_IN_SECONDS);
            }
            self.playback.apply(Command::OverrideSpeed(speed));
            let lead = self.playback.speed() * 1000.0 * MAX_LEAD_IN_SECONDS;
            from = from.max(Time(stop.0.saturating_sub(lead as u64)));
        }
        match step.task {
            Task::OwnWords | Task::Accusation(_) => self.navigate(&Navigation::PauseAt(stop)),
            _ => self.follow(Cue::Passage(from, stop)),
        }
        if matches!(step.task, Task::Read) {
            // No reply follows, so the captions tell the run.
            self.narration.announcer.unpin();
        }
        self.update_study(|study| study.runs.stop_at = Some(stop));
    }

    /// Seeks to the instant that shows the answer.
    pub fn skip_to_result(&mut self) {
        if let Some(stop) = self.ui.place.study.as_ref().and_then(Study::stop_at) {
            self.navigate(&Navigation::Seek(stop));
        }
    }

    /// Stops, reveals what the step had hidden, and highlights the evidence.
    pub(crate) fn show_result(&mut self, phase: Phase, evidence: Option<Moment>) {
        self.update_study(|study| (study.phase, study.runs.stop_at) = (phase, None));
        self.playback.apply(Command::Pause(Pause::Moment));
        self.reveal_step();
        self.set_baseline(self.track.baseline);

        let step = self.ui.place.study.as_ref().and_then(Study::step);
        let marks_events = self
            .ui
            .exhibits()
            .concat()
            .iter()
            .any(|it| !it.events.is_empty());
        if marks_events && step.is_some_and(|it| it.view.is_none()) {
            self.show_bottom_panel(BottomPanel::SpaceTime);
        }
        let now = self.track.session.now();
        self.update_study(|study| study.runs.shown_at = now);
        if let Some(evidence) = evidence.filter(|evidence| evidence.at <= now) {
            self.highlight(evidence);
        }
    }

    /// Goes to the event that proves the answer, and highlights it.
    pub fn go_to_evidence(&mut self) {
        let study = self.ui.place.study.as_ref();
        let Some(evidence) = study.and_then(|study| study.shown_outcome()?.evidence) else {
            return;
        };
        self.navigate(&match evidence.run {
            0 => Navigation::GoTo(evidence.event),
            _ => Navigation::PauseAt(evidence.at),
        });
        self.highlight(evidence);
        self.emit(Effect::ScrollTo(PageRegion::Stage));
    }

    fn highlight(&mut self, evidence: Moment) {
        match evidence.run {
            0 => self.ui.selection.current = Some(Target::Event(evidence.event)),
            run => self.update_study(|study| {
                let is_shown = study.step().and_then(|step| step.beside()) == Some(run);
                study.runs.highlighted = is_shown.then_some(evidence.event);
            }),
        }
    }
}
