//! Grades answers, selected events and goals against a step's runs, which execute in the
//! background.

use super::lab::TestRequest;
use crate::action::Navigation;
use crate::narration::narrator::Narrator;
use crate::state::State;
use crate::state::course::Evaluated;
use crate::study::{Answer, Phase, Shared, Study};
use crate::ui::{Panel, Target};
use quorumscope_core::course::lesson::{
    Accusation, Evaluation, Outcome, Step, Task, Verdict, fingerprint,
};
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::engine::trace::event_log::{EventLog, NoEffectActions};
use quorumscope_core::engine::trace::{EventId, EventKind};
use quorumscope_core::export::link::{ENGINE, LinkExtras, decode, encode};
use quorumscope_core::t;
use serde_json::json;
use std::rc::Rc;

/// Whether the step's unmodified runs have finished, with an outcome or an error.
const fn is_evaluated(study: &Study) -> bool {
    study.runs.outcome.is_some() || study.runs.problem.is_some()
}

/// The sentence that names the faults of a failed test run.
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
        .map(|it| narrator.describe_action(it))
        .collect();
    t!(
        "The test fails in this run: {fails}",
        fails = faults.join(" ")
    )
}

/// The solution of a step that the learner's progress holds.
pub(super) fn recorded_run(study: &Study, step: &Step) -> Option<Scenario> {
    let run = study.progress.steps.get(&step.name)?.run.as_ref()?;
    Some(decode(run).ok()?.0)
}

/// The star rating of a step's recorded solution, if it still reproduces.
fn recorded_stars(study: &Study, step: &Rc<Step>) -> Option<u8> {
    if step.is_lab() {
        return study.runs.recorded_stars;
    }
    let (progress, run) = (&study.progress, recorded_run(study, step)?);
    let is_personal = step.has_personal_seed() && progress.seed(&step.name).is_some();
    let outcome = Evaluation::of_changed_run(step, &run).ok()?.finish().ok()?;
    match outcome.verdict? {
        Verdict::Reached(stars) if !is_personal || progress.owns_seed(&step.name, run.seed) => {
            stars
        }
        _ => None,
    }
}

impl State {
    /// The open step, with a copy of the course's state.
    pub(super) fn current_step(&self) -> Option<(Rc<Step>, Study)> {
        let study = self.ui.place.study.as_ref()?;
        Some((Rc::clone(study.step()?), study.clone()))
    }

    pub(super) fn set_phase(&mut self, phase: Phase) {
        self.update_study(|study| study.phase = phase);
    }

    /// Does one frame's work for the open step.
    pub fn advance_step(&mut self) {
        let Some((step, _)) = self.current_step().filter(|(_, it)| !it.is_tour()) else {
            return;
        };
        if self.ui.screen().is_some() {
            return self.advance_screen(&Evaluated);
        }
        self.on_scenario_change(&step);
        let stop = self.background_deadline();
        self.evaluate(&step, &mut || !stop.passed());
        let Some((_, study)) = self.current_step().filter(|(_, it)| is_evaluated(it)) else {
            return;
        };
        let outcome = study.runs.outcome.as_deref();
        let stop = outcome.map_or(Time::ZERO, |outcome| outcome.stop);
        let evidence = match outcome {
            Some(outcome) if !study.runs.changed => outcome.evidence,
            _ => None,
        };
        let arrived = study.runs.given.is_none() || self.has_reached(stop);
        match (study.phase, &step.task) {
            (Phase::Evaluating(answer), _) => self.grade(&step, &study, answer),
            (Phase::Open | Phase::Running(_), Task::Read) if arrived => {
                if !study.progress.is_done(&step.name) {
                    self.record(|progress| progress.record_attempt(&step.name, true, None));
                }
                self.show_result(Phase::Explained(Answer::Ungraded), evidence);
            }
            (Phase::Running(answer), _) if arrived => {
                self.show_result(Phase::Explained(answer), evidence);
            }
            (Phase::Open | Phase::Missed, Task::Goal(goal)) if !goal.is_tested() => {
                self.await_goal(&step, &study);
            }
            (Phase::Testing, _) if self.lesson.evaluation.is_none() => {
                self.report_test_result(&step, &study);
            }
            _ => {}
        }
    }

    /// Continues the background runs, and takes their result once they have finished.
    pub fn evaluate(&mut self, step: &Rc<Step>, more: &mut dyn FnMut() -> bool) {
        let running = self
            .lesson
            .evaluation
            .as_mut()
            .and_then(|running| running.downcast_mut::<Evaluation>());
        let (Some(evaluation), Some(study)) = (running, &mut self.ui.place.study) else {
            return;
        };
        evaluation.go_on(more);
        let Some(result) = evaluation.result().cloned() else {
            return;
        };
        let ends: Vec<Time> = evaluation.worlds().iter().map(|it| it.now()).collect();
        self.lesson.evaluation = None;
        match result {
            Err(error) => study.runs.problem = Some(error.to_string().into()),
            Ok(outcome) if is_evaluated(study) => study.runs.attempt = Some(Shared::new(outcome)),
            Ok(outcome) => {
                study.runs.end = step.beside().map_or(Time::ZERO, |second| ends[second]);
                if study.runs.given.is_some() && matches!(step.task, Task::Read) {
                    self.track.has_goal = ends.iter().any(|end| outcome.stop < *end);
                }
                self.begin_step(step, outcome);
                self.on_scenario_change(step);
            }
        }
    }

    /// After each edit, compares the scenario with the step's original and re-evaluates the goal.
    fn on_scenario_change(&mut self, step: &Rc<Step>) {
        let scenario = Rc::clone(&self.track.scenario);
        let Some(study) = self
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
        let last = self.lesson.last_checked.replace(Rc::clone(&scenario));
        if last
            .as_ref()
            .is_some_and(|last| Rc::ptr_eq(last, &scenario) || *last == scenario)
        {
            return;
        }
        study.runs.changed = given.unannotated() != scenario.unannotated();
        let Some(goal) = step.goal() else {
            return;
        };
        // A lab's verdict depends on the program alone.
        if goal.is_lab() && last.is_some_and(|last| last.code() == scenario.code()) {
            return;
        }
        (study.phase, study.runs.stop_at, study.runs.attempt) = (Phase::Open, None, None);
        study.runs.rejection = goal.objection(&given, &scenario).map(Rc::from);
        self.lesson.evaluation = None;
        if study.runs.rejection.is_none() && !goal.is_tested() {
            self.evaluate_attempt(step);
        }
        self.save_attempt(step);
    }

    fn evaluate_attempt(&mut self, step: &Rc<Step>) {
        match Evaluation::of_changed_run(step, &self.track.scenario) {
            Ok(evaluation) => self.lesson.evaluation = Some(Box::new(evaluation)),
            Err(error) => self.update_study(|it| it.runs.problem = Some(error.to_string().into())),
        }
    }

    /// Takes the learner's answer; it is graded once the runs have finished.
    pub fn answer(&mut self, answer: Answer) {
        self.update_study(|study| {
            if study.phase == Phase::Open {
                (study.phase, study.runs.rejection) = (Phase::Evaluating(answer), None);
            }
        });
        self.advance_step();
    }

    /// Submits a typed number. Invalid input does not count as an attempt.
    pub fn enter_number(&mut self, typed: &Rc<str>) {
        let Some((step, _)) = self.current_step() else {
            return;
        };
        if matches!(&step.task, Task::Number(number) if !number.readings(typed).is_empty()) {
            self.update_study(|study| study.runs.typed = Rc::clone(typed));
            return self.answer(Answer::Number);
        }
        let rejection = t!("Enter a number, such as 12 or 0.5. This entry was not counted.");
        self.update_study(|study| study.runs.rejection = Some(rejection.into()));
    }

    /// Submits an accusation.
    pub fn accuse(&mut self, written: &Rc<str>) {
        self.update_study(|study| {
            if study.phase == Phase::Open {
                study.runs.typed = Rc::clone(written);
            }
        });
        self.answer(Answer::Accusation);
    }

    /// Records an answer, then plays the step's original scenario up to the moment that shows the
    /// result.
    fn grade(&mut self, step: &Step, study: &Study, answer: Answer) {
        let (runs, name) = (&study.runs, &step.name);
        let accused = Accusation::read(&runs.typed).unwrap_or_default();
        if step.withheld && answer == Answer::Ungraded {
            return self.set_phase(Phase::Open);
        }
        if step.withheld {
            self.record_answer(step, &|progress| match answer {
                Answer::Option(index) => progress.record_answer(name, index, false),
                Answer::Number => progress.record_number(name, &runs.typed, false),
                Answer::Accusation => progress.record_accusation(name, &accused, false),
                Answer::Ungraded => {}
            });
            return self.set_phase(Phase::Explained(answer));
        }
        let outcome = runs.outcome.as_deref();
        match (answer, &step.task, outcome.and_then(|it| it.number)) {
            (Answer::Option(index), Task::Choice(_), _) => {
                if let Some(correct) = step.correct_option(outcome) {
                    self.record_answer(step, &|progress| {
                        progress.record_answer(name, index, index == correct);
                    });
                }
            }
            (Answer::Number, Task::Number(number), Some(value)) => {
                let right = number.accepts(&runs.typed, value);
                self.record_answer(step, &|progress| {
                    progress.record_number(name, &runs.typed, right);
                });
            }
            (Answer::Accusation, ..) => {
                if let Some(ruling) = outcome.and_then(|it| it.ruling.as_ref()) {
                    let right = ruling.accepts(&runs.typed);
                    self.record_answer(step, &|progress| {
                        progress.record_accusation(name, &accused, right);
                    });
                }
            }
            _ => {}
        }
        self.set_phase(Phase::Running(answer));
        if let (Some(given), Some(outcome)) = (&runs.given, outcome) {
            if runs.changed {
                self.open_run(step, given);
                self.navigate(&Navigation::Seek(outcome.start));
            }
            // Leave the single-node viewpoint, which hides the charts.
            if study.predicts {
                self.reveal_step();
            }
            self.show_answer_view(step);
            self.play_to_stop(step, outcome);
        }
    }

    /// Shows a goal's verdict once playback reaches the deciding instant.
    fn await_goal(&mut self, step: &Rc<Step>, study: &Study) {
        let Some(attempt) = study.runs.attempt.as_deref() else {
            return;
        };
        match attempt.verdict {
            Some(Verdict::Reached(stars)) if self.has_reached(attempt.stop) => {
                self.record_solution(step, attempt, stars);
            }
            Some(Verdict::Reached(_)) => {
                self.update_study(|study| study.runs.stop_at = Some(attempt.stop));
            }
            _ => {
                // Defer failure to the end of the run while the learner may still inject a fault or
                // choose for a Byzantine node.
                let is_due = study.runs.changed && self.track.present.awaited.is_empty();
                let has_begun = study.runs.changed
                    || study
                        .runs
                        .outcome
                        .as_ref()
                        .is_none_or(|it| it.start < self.track.session.now());
                let missed =
                    has_begun && self.has_reached(if is_due { attempt.stop } else { Time::NEVER });
                self.set_phase(if missed { Phase::Missed } else { Phase::Open });
            }
        }
    }

    /// Records the run on stage as the learner's solution, unless a better one is recorded.
    fn record_solution(&mut self, step: &Rc<Step>, attempt: &Outcome, stars: Option<u8>) {
        let extras = LinkExtras {
            engine: Some(ENGINE.into()),
            view: self
                .fingerprint(step)
                .map(|it| json!({ fingerprint::KEY: it })),
            ..LinkExtras::default()
        };
        // Nothing is better than three stars, which saves the replay of the recorded solution.
        let best = match (&self.ui.place.study, stars) {
            (Some(study), Some(..3)) => recorded_stars(study, step),
            _ => None,
        };
        let program = self.submitted_program(step);
        let solution = program.as_ref().unwrap_or(&self.track.scenario);
        let run = (stars >= best).then(|| encode(solution, &extras));
        if step.is_lab() && self.refuse_if_too_large(step, run.clone()) {
            return;
        }
        self.record_answer(step, &|progress| {
            progress.record_attempt(&step.name, true, run.clone());
        });
        self.show_result(
            Phase::Reached(stars),
            if step.is_lab() {
                None
            } else {
                attempt.evidence
            },
        );
        self.save_attempt(step);
        self.ui.side.panel = Panel::Lesson;
    }

    /// Starts the test runs for the learner's settings.
    pub fn test_setup(&mut self) {
        let Some((step, _)) = self.current_step().filter(|(_, it)| is_evaluated(it)) else {
            return;
        };
        self.on_scenario_change(&step);
        self.update_study(|study| {
            (study.phase, study.runs.attempt, study.runs.rejection) = (Phase::Testing, None, None);
            study.runs.tested = 0;
        });
        if step.is_lab() {
            self.lesson.evaluation = Some(Box::new(TestRequest))
        } else {
            self.evaluate_attempt(&step)
        }
    }

    fn report_test_result(&mut self, step: &Rc<Step>, study: &Study) {
        let attempt = study.runs.attempt.as_deref();
        let (phase, rejection) = match attempt.and_then(|it| Some((it, it.verdict.as_ref()?))) {
            Some((attempt, Verdict::Reached(stars))) => {
                return self.record_solution(step, attempt, *stars);
            }
            Some((attempt, Verdict::FailedTest(scenario))) => {
                self.record_answer(step, &|progress| {
                    progress.record_attempt(&step.name, false, None);
                });
                if step.is_lab() {
                    self.show_failed_run(scenario, attempt.stop);
                }
                let failure = attempt
                    .failure
                    .clone()
                    .unwrap_or_else(|| describe_failed_test(scenario));
                (Phase::Missed, Some(failure.into()))
            }
            Some((_, Verdict::NotAllowed(rejection))) => {
                (Phase::Open, Some(rejection.as_str().into()))
            }
            _ => (Phase::Open, study.runs.rejection.clone()),
        };
        self.update_study(|study| (study.phase, study.runs.rejection) = (phase, rejection));
    }

    /// Grades the selected event as the learner's answer.
    pub fn submit_event(&mut self) {
        let Some((step, study)) = self.current_step().filter(|(_, it)| !it.runs.changed) else {
            return;
        };
        let Some(outcome) = &study.runs.outcome else {
            return;
        };
        let selected = self.ui.selection.current;
        let event = self.track.selection(selected).event.map(|(id, _)| id);
        // A message in the diagram stands for its sending as well as its arrival.
        let is_selected = |run: &EventLog, id: EventId| {
            let sends = matches!((selected, run.event(id).map(|it| &it.what)),
                (Some(Target::Message(chosen, _)), Some(EventKind::Sent { message, .. })) if chosen == *message);
            sends || event == Some(id)
        };
        let reader = self.track.session.reader();
        if step.withheld {
            let events: Vec<String> = reader.event_log(|run| {
                let matching = run.events.iter().filter(|it| is_selected(run, it.id));
                matching.map(|it| it.id.to_string()).collect()
            });
            self.record_answer(&step, &|progress| {
                progress.record_number(&step.name, &events.join(" "), false);
            });
            return self.set_phase(Phase::Explained(Answer::Ungraded));
        }
        let right = reader.event_log(|run| outcome.accepted.iter().any(|id| is_selected(run, *id)));
        self.record_answer(&step, &|progress| {
            progress.record_attempt(&step.name, right, None);
        });
        if right {
            self.show_result(Phase::Reached(None), None)
        } else {
            self.set_phase(Phase::Missed)
        }
    }
}
