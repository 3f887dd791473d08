//! Handles a *screen*, which is a lesson's step in the plain layout.
//!
//! A screen offers a few choices instead of the full controls. When the learner tries a choice, its
//! runs are evaluated first, and the run then plays up to the event that decides it. The course and
//! the tour share this code, each with its own `Runner`.

use super::Runner;
use super::grading;
use super::staging;
use crate::action::{Change, Navigation};
use crate::state::State;
use crate::state::follow::{Cue, follow};
use crate::state::history;
use crate::state::workspace;
use crate::study::{Answer, CourseAction, Phase, Section, Shared};
use crate::ui::Panel;
use quorumscope_course::lesson::{Evaluation, Figures, Outcome, Step};
use quorumscope_engine::scenario::{Commentary, Scenario};
use quorumscope_session::playback::PlaybackCommand;
use quorumscope_session::playback::default_speed;
use std::rc::Rc;

/// The maximum time that the playback of a choice takes, in seconds.
const MAX_SECONDS: f64 = 9.0;

const EVALUATING: Phase = Phase::Evaluating(Answer::Ungraded);
const RUNNING: Phase = Phase::Running(Answer::Ungraded);

/// Applies a press on one of a screen's choices, or on a button that leaves the screen.
pub(crate) fn apply_in_screen(state: &mut State, action: &CourseAction, runner: &dyn Runner) {
    match action {
        CourseAction::Prepare(choice) => prepare_choice(state, *choice, runner),
        CourseAction::Try(choice) => try_choice(state, *choice, runner),
        CourseAction::OpenFullPage => leave_screen(state, runner),
        CourseAction::GoTo(Section::Explore) => workspace::explore(state),
        _ => {}
    }
}

/// Records a choice, and puts the stage back to the step's start.
fn prepare_choice(state: &mut State, choice: usize, runner: &dyn Runner) {
    let Some((step, study)) = grading::current_step(state) else {
        return;
    };
    let (Some(screen), Some(given)) = (step.screen(), &study.runs.given) else {
        return;
    };
    let choice = choice % screen.choice_count(given);
    state.update_study(|study| (study.phase, study.runs.choice) = (Phase::Open, choice));
    // Until the step's own runs have finished, they are the background work, which must not be
    // cancelled.
    if let Some(outcome) = study.runs.outcome
        && study.phase != Phase::Open
    {
        state.lesson.evaluation = None;
        state.update_study(|study| study.runs.attempt = None);
        match step
            .beside()
            .and_then(|_| runner.scenarios(&step, choice).ok())
        {
            Some(scenarios) => open_choice(state, &step, &scenarios, 0),
            None => staging::open_run(state, &step, given),
        }
        state.navigate(&Navigation::Seek(outcome.start));
    }
}

/// Plays a choice, as soon as its result is known.
fn try_choice(state: &mut State, choice: usize, runner: &dyn Runner) {
    if state.ui.screen().is_some() {
        prepare_choice(state, choice, runner);
        grading::set_phase(state, EVALUATING);
        advance_screen(state, runner);
    }
}

/// Does one frame's work for the open screen.
pub(crate) fn advance_screen(state: &mut State, runner: &dyn Runner) {
    let Some((step, _)) = &grading::current_step(state) else {
        return;
    };
    runner.evaluate(state, step);
    let Some((_, study)) = grading::current_step(state) else {
        return;
    };
    let runs = study.runs;
    if runs.problem.is_some() || state.lesson.evaluation.is_some() {
        return;
    }
    match (study.phase, runs.attempt) {
        // Start evaluating the choice, or play the choice once its outcome is known.
        (EVALUATING, attempt) => match (runner.scenarios(step, runs.choice), attempt) {
            (Err(error), _) => {
                state.update_study(|study| study.runs.problem = Some(error.to_string().into()));
            }
            (Ok(scenarios), None) => {
                state.lesson.evaluation = Some(Box::new(Evaluation::new(step, &scenarios)));
            }
            (Ok(scenarios), Some(outcome)) => play_choice(state, step, &scenarios, &outcome),
        },
        (RUNNING, Some(outcome)) if state.has_reached(outcome.stop) => {
            let is_solved = outcome.result.is_none_or(|index| index == 0);
            state.update_study(|study| study.runs.screen.is_solved |= is_solved);
            if is_solved || step.screen().is_some_and(|screen| !screen.is_required) {
                record_screen(state, step);
            }
            staging::show_result(state, Phase::Explained(Answer::Ungraded), None);
        }
        // The screen has no play button, so resume if anything else has paused the run.
        (RUNNING, _) if !state.track.session.busy() => state.playback.apply(PlaybackCommand::Play),
        _ => {}
    }
}

/// Opens both runs of a step that shows two. Otherwise opens the run at the index `deciding`, which
/// has the deciding event.
fn open_choice(state: &mut State, step: &Step, scenarios: &[Scenario], deciding: usize) {
    let second = step
        .beside()
        .map(|index| Shared::new(scenarios[index].clone()));
    staging::open_run(
        state,
        step,
        &scenarios[if second.is_some() { 0 } else { deciding }],
    );
    state.update_study(|study| study.runs.screen.second = second);
}

/// Plays a choice up to its result. All choices of a step play at the same speed, so that they can
/// be compared.
fn play_choice(state: &mut State, step: &Step, scenarios: &[Scenario], outcome: &Outcome) {
    let usual_speed = default_speed(&state.track.scenario);
    open_choice(
        state,
        step,
        scenarios,
        outcome.evidence.map_or(0, |evidence| evidence.run),
    );
    state.track.has_goal = true;
    let length_ms = outcome.stop.since(outcome.start).ms();
    state.playback.apply(PlaybackCommand::OverrideSpeed(
        usual_speed.max(length_ms / MAX_SECONDS),
    ));
    follow(state, Cue::Passage(outcome.start, outcome.stop));
    state.update_study(|study| (study.phase, study.runs.stop_at) = (RUNNING, Some(outcome.stop)));
}

/// Marks the step as done in the learner's progress. The tour keeps no progress.
fn record_screen(state: &mut State, step: &Step) {
    let study = state
        .ui
        .place
        .study
        .as_ref()
        .filter(|study| !study.is_tour());
    let study = study.filter(|study| study.curriculum.step(&step.name).is_some());
    if study.is_some_and(|study| !study.progress.is_done(&step.name)) {
        state.record(|progress| progress.record_attempt(&step.name, true, None));
    }
}

/// Leaves the lesson, and opens the last run of the open step in the full page.
fn leave_screen(state: &mut State, runner: &dyn Runner) {
    if let Some((step, study)) = grading::current_step(state)
        && let Ok([.., run]) = runner.scenarios(&step, study.runs.choice).as_deref()
    {
        open_in_full_page(state, &step, run);
    }
}

/// Leaves the lesson, and opens a step's run in the full page. The run gets the step's title, and
/// also the step's text unless the run has its own description.
pub(crate) fn open_in_full_page(state: &mut State, step: &Step, run: &Scenario) {
    let clipped = |text: &str, max_chars| text.chars().take(max_chars).collect::<String>();
    let title = clipped(&step.title, Commentary::MAX_TITLE_CHARACTERS);
    let text = match run.description().as_str() {
        "" => step.question.plain(&Figures::default()),
        existing => existing.into(),
    };
    let description = clipped(&text, Commentary::MAX_DESCRIPTION_CHARACTERS);
    let mut run = run.clone();
    run.commentary = Commentary {
        title,
        description,
        notes: Vec::new(),
    };
    record_screen(state, step);
    history::arrive(state);
    workspace::explore(state);
    state.ui.side.panel = Panel::Overview;
    state.delegate(Change::Watch(Rc::new(run)).into());
}
