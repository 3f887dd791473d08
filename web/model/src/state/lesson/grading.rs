//! Grades answers, selected events and goals against the runs of a lesson's step.
//!
//! The step's runs are evaluated to their end in the background, apart from the run on the stage.
//! Playback only decides when the result is revealed.
//!
//! `advance_step` moves the step through its `Phase`s, once per frame. A question goes from `Open`
//! to `Evaluating` when it is answered, to `Running` while the run plays up to the result, and then
//! to `Explained`. A goal is evaluated again after each edit of the scenario, and ends as `Reached`
//! or `Missed`.

use super::lab::{self, TestRequest};
use super::screen;
use super::staging;
use crate::action::Navigation;
use crate::state::State;
use crate::state::course::Evaluated;
use crate::state::course::attempts;
use crate::state::course::edited;
use crate::study::{Answer, Phase, Shared, Study};
use crate::ui::Panel;
use quorumscope_course::lesson::{
    Accusation, Evaluation, Outcome, Step, Task, Verdict, fingerprint,
};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::trace::event_log::{EventLog, NoEffectActions};
use quorumscope_engine::trace::{EventId, EventKind};
use quorumscope_explain::narrator::Narrator;
use quorumscope_export::link::{ENGINE, LinkExtras, decode, encode};
use quorumscope_session::target::Target;
use serde_json::json;
use std::rc::Rc;

/// Returns whether the step's unmodified runs have finished, with an outcome or an error.
const fn is_evaluated(study: &Study) -> bool {
    study.runs.outcome.is_some() || study.runs.problem.is_some()
}

/// Returns the sentence that names the faults of a failed test run.
fn describe_failed_test(scenario: &Scenario) -> String {
    let narrator = Narrator {
        scenario,
        properties: &[],
        event_log: None,
        no_effect_actions: &NoEffectActions::default(),
        repeats: &[],
    };
    let faults: Vec<_> = scenario
        .script
        .iter()
        .map(|action| narrator.describe_action(action))
        .collect();
    t!(
        "The test fails in this run: {fails}",
        fails = faults.join(" ")
    )
}

/// Returns the solution of a step that is recorded in the learner's progress.
pub(super) fn recorded_run(study: &Study, step: &Step) -> Option<Scenario> {
    let run = study.progress.steps.get(&step.name)?.run.as_ref()?;
    Some(decode(run).ok()?.0)
}

/// Returns the star rating of a step's recorded solution, if that solution still reaches the goal.
fn recorded_stars(study: &Study, step: &Rc<Step>) -> Option<u8> {
    if step.is_lab() {
        return study.runs.recorded_stars;
    }
    let progress = &study.progress;
    let run = recorded_run(study, step)?;
    let is_personal = step.has_personal_seed() && progress.seed(&step.name).is_some();
    let outcome = Evaluation::of_changed_run(step, &run).ok()?.finish().ok()?;
    match outcome.verdict? {
        Verdict::Reached(stars) if !is_personal || progress.owns_seed(&step.name, run.seed) => {
            stars
        }
        _ => None,
    }
}

/// Returns the open step, with a copy of the course's state.
pub(super) fn current_step(state: &State) -> Option<(Rc<Step>, Study)> {
    let study = state.ui.place.study.as_ref()?;
    Some((Rc::clone(study.step()?), study.clone()))
}

pub(super) fn set_phase(state: &mut State, phase: Phase) {
    state.update_study(|study| study.phase = phase);
}

/// Does one frame's work for the open step, and moves the step to its next phase when that is due.
pub fn advance_step(state: &mut State) {
    let Some((step, _)) = current_step(state).filter(|(_, study)| !study.is_tour()) else {
        return;
    };
    if state.ui.screen().is_some() {
        return screen::advance_screen(state, &Evaluated);
    }
    on_scenario_change(state, &step);
    let stop = state.background_deadline();
    evaluate(state, &step, &mut || !stop.passed());
    let Some((_, study)) = current_step(state).filter(|(_, study)| is_evaluated(study)) else {
        return;
    };
    let outcome = study.runs.outcome.as_deref();
    let stop = outcome.map_or(Time::ZERO, |outcome| outcome.stop);
    let evidence = match outcome {
        Some(outcome) if !study.runs.changed => outcome.evidence,
        _ => None,
    };
    let has_reached_stop = study.runs.given.is_none() || state.has_reached(stop);
    match (study.phase, &step.task) {
        (Phase::Evaluating(answer), _) => grade(state, &step, &study, answer),
        (Phase::Open | Phase::Running(_), Task::Read) if has_reached_stop => {
            if !study.progress.is_done(&step.name) {
                edited::record_answer(state, &step, &|progress| {
                    progress.record_attempt(&step.name, true, None);
                });
            }
            staging::show_result(state, Phase::Explained(Answer::Ungraded), evidence);
        }
        (Phase::Running(answer), _) if has_reached_stop => {
            staging::show_result(state, Phase::Explained(answer), evidence);
        }
        (Phase::Open | Phase::Missed, Task::Goal(goal)) if !goal.is_tested() => {
            await_goal(state, &step, &study);
        }
        (Phase::Reached(_), _)
            if study
                .stop_at()
                .is_some_and(|stop_at| state.has_reached(stop_at)) =>
        {
            staging::show_result(state, study.phase, None);
        }
        (Phase::Testing, _) if state.lesson.evaluation.is_none() => {
            report_test_result(state, &step, &study);
        }
        _ => {}
    }
}

/// Continues the background runs, and takes their result once they have finished.
pub fn evaluate(state: &mut State, step: &Rc<Step>, has_time: &mut dyn FnMut() -> bool) {
    let running = state
        .lesson
        .evaluation
        .as_mut()
        .and_then(|running| running.downcast_mut::<Evaluation>());
    let (Some(evaluation), Some(study)) = (running, &mut state.ui.place.study) else {
        return;
    };
    evaluation.go_on(has_time);
    let Some(result) = evaluation.result().cloned() else {
        return;
    };
    let end_times: Vec<Time> = evaluation
        .worlds()
        .iter()
        .map(|world| world.now())
        .collect();
    state.lesson.evaluation = None;
    match result {
        Err(error) => study.runs.problem = Some(error.to_string().into()),
        // Once the step's own runs have been evaluated, a result belongs to the learner's attempt.
        Ok(outcome) if is_evaluated(study) => study.runs.attempt = Some(Shared::new(outcome)),
        Ok(outcome) => {
            study.runs.end = step.beside().map_or(Time::ZERO, |second| end_times[second]);
            if study.runs.given.is_some() && matches!(step.task, Task::Read) {
                state.track.has_goal = end_times.iter().any(|end| outcome.stop < *end);
            }
            staging::begin_step(state, step, outcome);
            on_scenario_change(state, step);
        }
    }
}

/// After each edit, compares the scenario with the step's original and re-evaluates the goal.
fn on_scenario_change(state: &mut State, step: &Rc<Step>) {
    let scenario = Rc::clone(&state.track.scenario);
    let Some(study) = state
        .ui
        .place
        .study
        .as_mut()
        .filter(|study| is_evaluated(study))
    else {
        return;
    };
    let Some(given) = study.runs.given.clone() else {
        return;
    };
    let last_checked = state.lesson.last_checked.replace(Rc::clone(&scenario));
    if last_checked.as_ref().is_some_and(|last_checked| {
        Rc::ptr_eq(last_checked, &scenario) || *last_checked == scenario
    }) {
        return;
    }
    study.runs.changed = given.unannotated() != scenario.unannotated();
    let Some(goal) = step.goal() else {
        return;
    };
    // A lab's verdict depends on the program alone.
    if goal.is_lab()
        && last_checked.is_some_and(|last_checked| last_checked.code() == scenario.code())
    {
        return;
    }
    (study.phase, study.runs.stop_at, study.runs.attempt) = (Phase::Open, None, None);
    study.runs.rejection = goal.objection(&given, &scenario).map(Rc::from);
    state.lesson.evaluation = None;
    if study.runs.rejection.is_none() && !goal.is_tested() {
        evaluate_attempt(state, step);
    }
    attempts::save_attempt(state, step);
}

fn evaluate_attempt(state: &mut State, step: &Rc<Step>) {
    match Evaluation::of_changed_run(step, &state.track.scenario) {
        Ok(evaluation) => state.lesson.evaluation = Some(Box::new(evaluation)),
        Err(error) => {
            state.update_study(|study| study.runs.problem = Some(error.to_string().into()));
        }
    }
}

/// Accepts the learner's answer, which is graded once the step's runs have finished.
pub fn answer(state: &mut State, answer: Answer) {
    state.update_study(|study| {
        if study.phase == Phase::Open {
            (study.phase, study.runs.rejection) = (Phase::Evaluating(answer), None);
        }
    });
    advance_step(state);
}

/// Submits a typed number. Invalid input does not count as an attempt.
pub(crate) fn enter_number(state: &mut State, typed: &Rc<str>) {
    let Some((step, _)) = current_step(state) else {
        return;
    };
    if matches!(&step.task, Task::Number(number) if !number.readings(typed).is_empty()) {
        state.update_study(|study| study.runs.typed = Rc::clone(typed));
        return answer(state, Answer::Number);
    }
    let rejection = t!("Enter a number, such as 12 or 0.5. This entry was not counted.");
    state.update_study(|study| study.runs.rejection = Some(rejection.into()));
}

/// Saves the answer in the learner's own words.
pub fn write(state: &mut State, words: &str) {
    let step = current_step(state).filter(|(step, _)| matches!(step.task, Task::OwnWords));
    if let Some((step, _)) = step {
        edited::record_answer(state, &step, &|progress| {
            progress.record_words(&step.name, words);
        });
    }
}

/// Shows the answer that counts in a step whose result is withheld, which is the learner's first
/// answer.
fn show_saved_answer(state: &mut State, step: &Step, answer: Answer) {
    state.update_study(|study| {
        let first_answer = study
            .progress
            .steps
            .get(&step.name)
            .and_then(|record| record.first);
        study.runs.typed = study.progress.typed(&step.name).unwrap_or_default().into();
        study.phase = Phase::Explained(match (answer, first_answer) {
            (Answer::Option(_), Some(first_answer)) => Answer::Option(first_answer.into()),
            _ => answer,
        });
    });
}

/// Submits an accusation.
pub(crate) fn accuse(state: &mut State, written: &Rc<str>) {
    state.update_study(|study| {
        if study.phase == Phase::Open {
            study.runs.typed = Rc::clone(written);
        }
    });
    answer(state, Answer::Accusation);
}

/// Records an answer, then plays the step's original scenario up to the moment that shows the
/// result.
fn grade(state: &mut State, step: &Step, study: &Study, answer: Answer) {
    let runs = &study.runs;
    let name = &step.name;
    let accused = Accusation::read(&runs.typed).unwrap_or_default();
    // In a step whose result is withheld, the answer is only recorded, and is neither graded nor
    // revealed.
    if step.withheld && answer == Answer::Ungraded {
        return set_phase(state, Phase::Open);
    }
    if step.withheld {
        edited::record_answer(state, step, &|progress| match answer {
            Answer::Option(index) => progress.record_answer(name, index, false),
            Answer::Number => progress.record_number(name, &runs.typed, false),
            Answer::Accusation => progress.record_accusation(name, &accused, false),
            Answer::Ungraded => {}
        });
        return show_saved_answer(state, step, answer);
    }
    // Grade the answer against the outcome of the step's runs.
    let outcome = runs.outcome.as_deref();
    match (
        answer,
        &step.task,
        outcome.and_then(|outcome| outcome.number),
    ) {
        (Answer::Option(index), Task::Choice(_), _) => {
            if let Some(correct) = step.correct_option(outcome) {
                edited::record_answer(state, step, &|progress| {
                    progress.record_answer(name, index, index == correct);
                });
            }
        }
        (Answer::Number, Task::Number(number), Some(value)) => {
            let is_correct = number.accepts(&runs.typed, value);
            edited::record_answer(state, step, &|progress| {
                progress.record_number(name, &runs.typed, is_correct);
            });
        }
        (Answer::Accusation, ..) => {
            if let Some(ruling) = outcome.and_then(|outcome| outcome.ruling.as_ref()) {
                let is_correct = ruling.accepts(&runs.typed);
                edited::record_answer(state, step, &|progress| {
                    progress.record_accusation(name, &accused, is_correct);
                });
            }
        }
        _ => {}
    }
    set_phase(state, Phase::Running(answer));
    if let (Some(given), Some(outcome)) = (&runs.given, outcome) {
        if runs.changed {
            staging::open_run(state, step, given);
            state.navigate(&Navigation::Seek(outcome.start));
        }
        // Leave the viewpoint of a single node, because it hides the charts.
        if study.predicts {
            staging::reveal_step(state);
        }
        staging::show_answer_view(state, step);
        staging::play_to_stop(state, step, outcome);
    }
}

/// Shows a goal's verdict once playback reaches the deciding instant.
fn await_goal(state: &mut State, step: &Rc<Step>, study: &Study) {
    let Some(attempt) = study.runs.attempt.as_deref() else {
        return;
    };
    match attempt.verdict {
        Some(Verdict::Reached(stars)) if state.has_reached(attempt.stop) => {
            record_solution(state, step, attempt, stars);
        }
        Some(Verdict::Reached(_)) => {
            state.update_study(|study| study.runs.stop_at = Some(attempt.stop));
        }
        _ => {
            // Defer failure to the end of the run while the learner may still inject a fault or
            // choose for a Byzantine node.
            let may_fail_early = study.runs.changed && state.track.present.awaited.is_empty();
            let has_begun = study.runs.changed
                || study
                    .runs
                    .outcome
                    .as_ref()
                    .is_none_or(|outcome| outcome.start < state.track.session.now());
            let is_missed = has_begun
                && state.has_reached(if may_fail_early {
                    attempt.stop
                } else {
                    Time::NEVER
                });
            set_phase(
                state,
                if is_missed {
                    Phase::Missed
                } else {
                    Phase::Open
                },
            );
        }
    }
}

/// Records the run on stage as the learner's solution, unless a better one is recorded.
fn record_solution(state: &mut State, step: &Rc<Step>, attempt: &Outcome, stars: Option<u8>) {
    let extras = LinkExtras {
        engine: Some(ENGINE.into()),
        view: edited::fingerprint(state, step)
            .map(|step_fingerprint| json!({ fingerprint::KEY: step_fingerprint })),
        ..LinkExtras::default()
    };
    // No solution beats three stars, so the recorded solution need not be replayed in that case.
    let best_stars = match (&state.ui.place.study, stars) {
        (Some(study), Some(..3)) => recorded_stars(study, step),
        _ => None,
    };
    let program = lab::submitted_program(state, step);
    let solution = program.as_ref().unwrap_or(&state.track.scenario);
    let run = (stars >= best_stars).then(|| encode(solution, &extras));
    if step.is_lab() && lab::refuse_if_too_large(state, step, run.clone()) {
        return;
    }
    edited::record_answer(state, step, &|progress| {
        progress.record_attempt(&step.name, true, run.clone());
    });
    staging::show_result(
        state,
        Phase::Reached(stars),
        if step.is_lab() {
            None
        } else {
            attempt.evidence
        },
    );
    attempts::save_attempt(state, step);
    state.ui.side.panel = Panel::Lesson;
}

/// Starts the test runs for the learner's settings.
pub(crate) fn test_setup(state: &mut State) {
    let Some((step, _)) = current_step(state).filter(|(_, study)| is_evaluated(study)) else {
        return;
    };
    on_scenario_change(state, &step);
    state.update_study(|study| {
        (study.phase, study.runs.attempt, study.runs.rejection) = (Phase::Testing, None, None);
        study.runs.tested = 0;
    });
    if step.is_lab() {
        state.lesson.evaluation = Some(Box::new(TestRequest));
    } else {
        evaluate_attempt(state, &step);
    }
}

/// Acts on the verdict of the finished tests: records a solution, or shows the run that failed.
fn report_test_result(state: &mut State, step: &Rc<Step>, study: &Study) {
    let attempt = study.runs.attempt.as_deref();
    let (phase, rejection) = match attempt
        .and_then(|attempt| Some((attempt, attempt.verdict.as_ref()?)))
    {
        Some((attempt, Verdict::Reached(stars))) => {
            record_solution(state, step, attempt, *stars);
            if !step.is_lab() {
                staging::play_tested_run(state, step, attempt);
            }
            return;
        }
        Some((attempt, Verdict::FailedTest(scenario))) => {
            edited::record_answer(state, step, &|progress| {
                progress.record_attempt(&step.name, false, None);
            });
            if step.is_lab() {
                lab::show_failed_run(state, scenario, attempt.stop);
            } else {
                staging::play_failed_test(state, scenario);
            }
            let failure = attempt
                .failure
                .clone()
                .unwrap_or_else(|| describe_failed_test(scenario));
            (Phase::Missed, Some(failure.into()))
        }
        Some((_, Verdict::NotAllowed(rejection))) => (Phase::Open, Some(rejection.as_str().into())),
        _ => (Phase::Open, study.runs.rejection.clone()),
    };
    state.update_study(|study| (study.phase, study.runs.rejection) = (phase, rejection));
}

/// Grades the selected event as the learner's answer.
pub(crate) fn submit_event(state: &mut State) {
    let Some((step, study)) = current_step(state).filter(|(_, study)| !study.runs.changed) else {
        return;
    };
    let Some(outcome) = &study.runs.outcome else {
        return;
    };
    let selected = state.ui.selection.current;
    let event = state.track.selection(selected).event.map(|(id, _)| id);
    // A message in the diagram stands for its sending as well as its arrival.
    let is_selected = |run: &EventLog, id: EventId| {
        let sends_selected = matches!((selected, run.event(id).map(|event| &event.kind)),
            (Some(Target::Message(chosen, _)), Some(EventKind::Sent { message, .. })) if chosen == *message);
        sends_selected || event == Some(id)
    };
    let reader = state.track.session.reader();
    let event_ids: Vec<String> = reader.event_log(|run| {
        let matching = run.events.iter().filter(|event| is_selected(run, event.id));
        matching.map(|event| event.id.to_string()).collect()
    });
    if step.withheld {
        edited::record_answer(state, &step, &|progress| {
            progress.record_number(&step.name, &event_ids.join(" "), false);
        });
        if study.progress.is_done(&step.name) {
            state.ui.selection.current = None;
        }
        return show_saved_answer(state, &step, Answer::Ungraded);
    }
    let is_correct =
        reader.event_log(|run| outcome.right_selections().any(|id| is_selected(run, id)));
    edited::record_answer(state, &step, &|progress| {
        progress.record_selection(&step.name, &event_ids.join(" "), is_correct);
    });
    if is_correct {
        staging::show_result(state, Phase::Reached(None), None);
    } else {
        set_phase(state, Phase::Missed);
    }
}
