//! Puts a lesson's step on the stage: opens its runs and views, and plays to the instant that shows
//! the answer.
//!
//! Until the learner has answered, the step must not give the answer away. It may therefore hide
//! the faults, show only one node's viewpoint, or avoid the charts. `show_result` reveals what was
//! hidden, and highlights the event that proves the answer.

use super::grading;
use crate::action::Navigation;
use crate::state::editing;
use crate::state::follow::{Cue, follow};
use crate::state::narration::notes;
use crate::state::panels;
use crate::state::speed;
use crate::state::workspace;
use crate::state::{Effect, State};
use crate::study::{Phase, Shared, Study};
use crate::ui::{BottomPanel, PageRegion};
use quorumscope_course::lesson::{Evaluation, Moment, Outcome, Secret, Step, Task, View};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_explain::narrator::Level;
use quorumscope_session::exercise::Concealment;
use quorumscope_session::playback::default_speed;
use quorumscope_session::playback::{Pause, PlaybackCommand};
use quorumscope_session::target::Target;
use quorumscope_session::visibility::Fact;
use quorumscope_systems::comparison::short_title;
use std::rc::Rc;

/// The time for which a step's runs are evaluated before the step is first shown, in milliseconds.
const OPENING_MS: f64 = 60.0;
/// The maximum playback time between an answer and its result, in seconds.
const MAX_LEAD_IN_SECONDS: f64 = 6.0;

/// Returns the bottom panel for a lesson's view, if the scenario's system has that panel.
fn bottom_panel_of(view: &View, scenario: &Scenario) -> Option<BottomPanel> {
    BottomPanel::named(&view.name, scenario.spec.name)
}

/// Returns the labels of the first run and of the run at the index `second`.
fn labels(step: &Step, scenarios: &[Scenario], second: usize) -> [Rc<str>; 2] {
    let same_system = scenarios[0].spec == scenarios[second].spec;
    [(0, t!("First run")), (second, t!("Second run"))].map(|(index, default_label)| {
        match step.runs[index].label.as_str() {
            "" if same_system => default_label.into(),
            "" => short_title(scenarios[index].spec).into(),
            label => label.into(),
        }
    })
}

/// Shows the learner's runs of the step that was just opened, and starts evaluating them.
pub(crate) fn stage_step(state: &mut State, step: &Rc<Step>, scenarios: &[Scenario]) {
    stage_runs(state, step, scenarios, step.has_cards());
    let evaluation = Evaluation::new(step, scenarios).without_unread_runs();
    state.lesson.evaluation = Some(Box::new(evaluation));
    let deadline = state.deadline(OPENING_MS);
    grading::evaluate(state, step, &mut || !deadline.passed());
}

/// Shows the runs of a step, and opens the view with which the step begins.
pub(crate) fn stage_runs(state: &mut State, step: &Step, scenarios: &[Scenario], has_cards: bool) {
    let Some(study) = &mut state.ui.place.study else {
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
    if let Some(first_run) = scenarios.first() {
        let start_view = step.start_view.as_ref();
        let view = match step.task {
            _ if step.task.is_question() => start_view,
            Task::OwnWords => start_view.or(step.view.as_ref()),
            _ => step.view.as_ref().or(start_view),
        };
        let panel = view.and_then(|view| bottom_panel_of(view, first_run));
        let predicts = study.predicts;
        study.runs.start_view = panel;
        study.runs.given = Some(Shared::new(first_run.clone()));
        // The summary level merges the events of several nodes, so the learner could not select a
        // single event there.
        study.runs.min_level = matches!(step.task, Task::Point(_)).then_some(Level::Steps);
        open_run(state, step, first_run);
        // Avoid a chart if it could give the answer away, or if the learner must select an event in
        // the diagram.
        let avoids_chart =
            predicts || !state.ui.allows(Fact::Faults) || matches!(step.task, Task::Point(_));
        let fallback = BottomPanel::default_visible(first_run, &state.ui.mode.hidden, avoids_chart);
        panels::show_bottom_panel(state, panel.unwrap_or(fallback));
    }
}

/// Stores the outcome of the step's own runs, and seeks to the instant at which the step starts.
pub(crate) fn begin_step(state: &mut State, step: &Step, outcome: Outcome) {
    let Some(study) = &mut state.ui.place.study else {
        return;
    };
    // A second run is shown after its events at time zero, so the first run must be too. With a
    // second run, the earliest start is therefore one microsecond.
    let earliest = Time(step.beside().is_some().into());
    let start = outcome.start.max(earliest);
    let stop = outcome.stop;
    study.runs.outcome = Some(Shared::new(outcome));
    if study.runs.given.is_none() {
        return;
    }
    if matches!(step.task, Task::Read) {
        study.runs.stop_at = Some(stop);
    }
    notes::load_notes(state);
    if state.track.session.now() < start {
        state.navigate(&Navigation::Seek(start));
    }
}

/// Opens a run without an undo history, and hides whatever the step keeps secret.
pub(crate) fn open_run(state: &mut State, step: &Step, scenario: &Scenario) {
    let secret = inherited_secret(state, step);
    let viewpoint = step.through.or(secret.and_then(|secret| secret.through));
    let viewpoint = viewpoint.filter(|node| node.0 < scenario.total_nodes());
    let is_secret = viewpoint.is_some() || secret.is_some() || step.accusation().is_some();
    workspace::start_session(state, scenario, Concealment::secret_if(is_secret));
    state.ui.selection.viewpoint = viewpoint;
    state.lesson.last_checked = None;
    state.track.has_goal = step.goal().is_some();
    state
        .playback
        .apply(PlaybackCommand::OverrideSpeed(default_speed(scenario)));
}

fn inherited_secret<'a>(state: &State, step: &'a Step) -> Option<&'a Secret> {
    step.inherited_secret(&state.ui.place.study.as_ref()?.progress)
}

/// Shows the faults of the open step's run, unless an earlier step still hides them.
pub(super) fn reveal_step(state: &mut State) {
    let step = state.ui.place.study.as_ref().and_then(Study::step);
    if step.is_none_or(|step| inherited_secret(state, step).is_none()) {
        editing::reveal_faults(state);
    }
}

/// Opens the view that shows the step's answer.
pub(crate) fn show_answer_view(state: &mut State, step: &Step) {
    let view = step.view.as_ref();
    if let Some(panel) = view.and_then(|view| bottom_panel_of(view, &state.track.scenario)) {
        panels::show_bottom_panel(state, panel);
    }
}

/// Plays to the step's stop time. For a question, playback speeds up or skips ahead so that it
/// arrives within a few seconds.
pub(crate) fn play_to_stop(state: &mut State, step: &Step, outcome: &Outcome) {
    let stop = outcome.stop;
    let now = state.track.session.now();
    let mut from = if now < stop { now } else { outcome.start };
    if !matches!(step.task, Task::Read) {
        // The numbers in the explanation include the final steady state, so do not stop before
        // it.
        state.track.has_goal = true;
        let mut speed = default_speed(&state.track.scenario);
        if outcome.evidence.is_none() {
            speed = speed.max(stop.since(from).ms() / MAX_LEAD_IN_SECONDS);
        }
        state.playback.apply(PlaybackCommand::OverrideSpeed(speed));
        let lead_micros = state.playback.speed() * 1000.0 * MAX_LEAD_IN_SECONDS;
        from = from.max(Time(stop.0.saturating_sub(lead_micros as u64)));
    }
    match step.task {
        Task::OwnWords | Task::Accusation(_) => state.navigate(&Navigation::PauseAt(stop)),
        _ => follow(state, Cue::Passage(from, stop)),
    }
    if matches!(step.task, Task::Read) {
        // No reply follows a reading step, so let the screen reader hear the captions.
        state.narration.announcer.unpin();
    }
    state.update_study(|study| study.runs.stop_at = Some(stop));
}

/// Plays the run of a setup that has passed its tests. The step's explanation is about this run.
pub(super) fn play_tested_run(state: &mut State, step: &Step, attempt: &Outcome) {
    show_answer_view(state, step);
    play_to_stop(state, step, attempt);
}

/// Plays the test run that a setup has failed. The verdict stays valid, because only the faults
/// change.
pub(super) fn play_failed_test(state: &mut State, scenario: &Scenario) {
    editing::apply_revision(state, scenario);
    state.lesson.last_checked = Some(Rc::clone(&state.track.scenario));
    state.update_study(|study| study.runs.changed = study.runs.given.as_deref() != Some(scenario));
    let first_action_at = scenario
        .script
        .iter()
        .map(|action| action.at)
        .min()
        .unwrap_or_default();
    follow(state, Cue::Passage(first_action_at, Time::NEVER));
}

/// Seeks to the instant that shows the answer.
pub(crate) fn skip_to_result(state: &mut State) {
    if let Some(stop) = state.ui.place.study.as_ref().and_then(Study::stop_at) {
        state.navigate(&Navigation::Seek(stop));
    }
}

/// Pauses, enters `phase`, reveals what the step had hidden, and highlights the evidence.
pub(crate) fn show_result(state: &mut State, phase: Phase, evidence: Option<Moment>) {
    state.update_study(|study| (study.phase, study.runs.stop_at) = (phase, None));
    state.playback.apply(PlaybackCommand::Pause(Pause::Moment));
    reveal_step(state);
    speed::set_baseline(state, state.track.baseline);

    // If the result marks events and the step names no view, open the diagram, which shows those
    // marks.
    let step = state.ui.place.study.as_ref().and_then(Study::step);
    let marks_events = state
        .ui
        .exhibits()
        .concat()
        .iter()
        .any(|exhibit| !exhibit.events.is_empty());
    if marks_events && step.is_some_and(|step| step.view.is_none()) {
        panels::show_bottom_panel(state, BottomPanel::SpaceTime);
    }
    let now = state.track.session.now();
    state.update_study(|study| study.runs.shown_at = now);
    if let Some(evidence) = evidence.filter(|evidence| evidence.at <= now) {
        highlight(state, evidence);
    }
}

/// Goes to the event that proves the answer, and highlights it.
pub(crate) fn go_to_evidence(state: &mut State) {
    let study = state.ui.place.study.as_ref();
    let Some(evidence) = study.and_then(|study| study.shown_outcome()?.evidence) else {
        return;
    };
    state.navigate(&match evidence.run {
        0 => Navigation::GoTo(evidence.event),
        _ => Navigation::PauseAt(evidence.at),
    });
    highlight(state, evidence);
    state.emit(Effect::ScrollTo(PageRegion::Stage));
}

/// Selects the evidence in the main run, or highlights it in the second run if that run is shown.
fn highlight(state: &mut State, evidence: Moment) {
    match evidence.run {
        0 => state.ui.selection.current = Some(Target::Event(evidence.event)),
        run => state.update_study(|study| {
            let is_shown = study.step().and_then(|step| step.beside()) == Some(run);
            study.runs.highlighted = is_shown.then_some(evidence.event);
        }),
    }
}
