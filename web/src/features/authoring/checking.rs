//! Runs the steps of a lesson draft in the background, to find the author's mistakes.
//!
//! There are two kinds of job. The preview evaluates only the step at the caret, with the step's
//! own seeds. The Check tab runs every step, with further seeds too.
//!
//! Simulations run on the page's own thread, in short time slices so that typing stays responsive.
//! Dropping a job cancels it.

use super::parsed::{Finding, Parsed};
use super::source::findings;
use super::{LessonEditor, Message};
use crate::browser::icons::icon;
use crate::browser::lab_tests::LabTests;
use crate::browser::parts;
use crate::browser::window::deadline;
use quorumscope_course::lesson::check::{self, SEEDS};
use quorumscope_course::lesson::{Evaluation, Outcome, Step, formula};
use quorumscope_engine::t;
use std::future::poll_fn;
use std::pin::pin;
use std::rc::Rc;
use std::task::Poll;
use std::time::Duration;
use wasm_bindgen_futures::spawn_local;
use yew::html::Scope;
use yew::platform::time::sleep;
use yew::prelude::*;

/// The milliseconds of simulation between two pauses, in which the browser handles input.
const SLICE_MS: f64 = 12.0;

/// Background work, which is cancelled when this is dropped.
pub(super) struct CheckJob {
    _alive: Rc<()>,
}

/// The results of a step's runs.
#[derive(Clone, Default)]
pub(super) struct StepResult {
    /// The outcome of the step's unmodified scenarios.
    pub(super) given: Option<Outcome>,
    /// The outcome that the step's explanation quotes. For a goal step, it comes from the author's
    /// solution.
    pub(super) solved: Option<Outcome>,
    pub(super) findings: Vec<Finding>,
}

/// A check of all steps.
#[derive(Default)]
pub(super) struct Check {
    job: Option<CheckJob>,
    done: usize,
    total: usize,
    findings: Vec<Finding>,
    /// Whether this check, running or complete, applies to the draft's current text.
    pub(super) is_current: bool,
}

impl CheckJob {
    /// Starts `work`, which runs until it finishes or the returned job is dropped.
    fn spawn(work: impl Future<Output = ()> + 'static) -> Self {
        let alive = Rc::new(());
        let owner = Rc::downgrade(&alive);
        spawn_local(async move {
            let mut work = pin!(work);
            // The work is abandoned at its next wake-up after the job, the only strong reference,
            // is dropped.
            let poll = poll_fn(|context| match owner.strong_count() {
                0 => Poll::Ready(()),
                _ => work.as_mut().poll(context),
            });
            poll.await;
        });
        Self { _alive: alive }
    }
}

/// Checks a step with one seed, in time slices. A `seed` of `None` means the step's own seeds.
///
/// The programs of a lab are tested in a worker. A system that fails to load is reported as a
/// finding.
async fn run(step: &Rc<Step>, file: &str, seed: Option<u64>) -> StepResult {
    parts::fetch_for(step).await;
    parts::fetch_while(&|| step.plot.as_ref()?.sweep().err()?.problem.absent).await;
    let mut outcomes = Vec::new();
    let advance = async |evaluation: &mut Evaluation| {
        // Adopt only a successful report. The worker's report does not give the position of an
        // error in the lesson, so the loop below finds the error again.
        if let Some(program) = evaluation.program()
            && let Some(report) = LabTests::verdict(program).await
            && matches!(report.result, Some(Ok(_)))
        {
            evaluation.adopt(&report);
        }
        // Simulate in slices, and yield to the browser before each.
        while evaluation.result().is_none() {
            sleep(Duration::ZERO).await;
            let stop = deadline(SLICE_MS);
            evaluation.go_on(&mut || !stop.passed());
        }
        outcomes.extend(evaluation.finish());
    };
    let diagnostics = check::in_background(step, seed, advance).await;
    StepResult {
        given: outcomes.first().cloned(),
        solved: outcomes.pop(),
        findings: diagnostics
            .iter()
            .map(|diagnostic| Finding::of(file, diagnostic))
            .collect(),
    }
}

/// Evaluates a step with its own seeds.
pub(super) fn evaluate(step: &Rc<Step>, file: &str, link: &Scope<LessonEditor>) -> CheckJob {
    let step = Rc::clone(step);
    let file = file.to_owned();
    let link = link.clone();
    CheckJob::spawn(async move {
        let result = run(&step, &file, None).await;
        link.send_message(Message::Evaluated(Box::new(result)));
    })
}

/// Returns the seeds with which the full check runs a step. The first is `None`, for the step's own
/// seeds.
fn seeds(step: &Step) -> Vec<Option<u64>> {
    let others = check::other_seeds(step, SEEDS).map(Some);
    std::iter::once(None).chain(others).collect()
}

impl Check {
    /// Starts to check the draft's own lessons. Each step is checked until a seed gives an error.
    pub(super) fn start(parsed: &Parsed, link: &Scope<LessonEditor>) -> Self {
        // Built-in lessons have no file in the draft, and are left out.
        let mut steps = Vec::new();
        let mut lessons = Vec::new();
        for entry in parsed.course.iter().flat_map(|course| &course.lessons) {
            lessons.extend(
                entry
                    .file
                    .clone()
                    .map(|file| (file, Rc::clone(&entry.lesson))),
            );
            let lesson_steps = entry.lesson.steps.iter();
            steps.extend(
                lesson_steps.filter_map(|step| Some((entry.file.clone()?, Rc::clone(step)))),
            );
        }
        let total = steps.iter().map(|(_, step)| seeds(step).len()).sum();
        let link = link.clone();
        let job = CheckJob::spawn(async move {
            // Check the formulas first, which takes no run.
            for (file, lesson) in lessons {
                if lesson.has_formulas() {
                    let finding =
                        |warning| Finding::of(&file, &check::Diagnostic::warning(warning));
                    let new_findings = formula::warnings(&lesson).into_iter().map(finding);
                    link.send_message(Message::Checked(0, new_findings.collect()));
                }
            }
            // Run each step with each of its seeds.
            for (file, step) in steps {
                let mut seeds = seeds(&step).into_iter();
                let mut outcomes = Vec::new();
                while let Some(seed) = seeds.next() {
                    let result = run(&step, &file, seed).await;
                    let mut new_findings = result.findings;
                    outcomes.extend(result.given);
                    // After the last seed, compare the outcomes of all seeds.
                    if seeds.len() == 0 {
                        let warning = check::variety(&step, &outcomes);
                        new_findings.extend(warning.map(|warning| Finding::of(&file, &warning)));
                    }
                    let has_error = new_findings.iter().any(|finding| finding.is_error);
                    // An error uses up the remaining seeds, which ends the loop. The progress bar
                    // counts them as done.
                    let skipped = if has_error { seeds.by_ref().count() } else { 0 };
                    link.send_message(Message::Checked(1 + skipped, new_findings));
                }
            }
        });
        let parse_error = parsed.course.as_ref().err().into_iter();
        Self {
            job: Some(job),
            done: 0,
            total,
            findings: parse_error.chain(&parsed.warnings).cloned().collect(),
            is_current: true,
        }
    }

    /// Records that `runs` more runs have finished or were skipped, with the findings that they
    /// produced.
    pub(super) fn advance(&mut self, runs: usize, findings: Vec<Finding>) {
        self.done += runs;
        self.findings.extend(findings);
    }

    pub(super) const fn is_running(&self) -> bool {
        self.job.is_some() && self.done < self.total
    }

    /// Returns whether the current text was checked to the end without an error.
    pub(super) fn has_passed(&self) -> bool {
        self.is_current
            && !self.is_running()
            && self.findings.iter().all(|finding| !finding.is_error)
    }

    pub(super) fn stop(&mut self) {
        if self.is_running() {
            self.outdate();
        }
    }

    /// Cancels the check, and marks its findings as no longer applying to the draft.
    pub(super) fn outdate(&mut self) {
        (self.job, self.is_current) = (None, false);
    }

    fn summary(&self) -> String {
        let errors = self
            .findings
            .iter()
            .filter(|finding| finding.is_error)
            .count();
        let warnings = self.findings.len() - errors;
        if self.is_running() {
            t!("Checking…").into()
        } else if self.done < self.total {
            t!("The check was stopped before its end.").into()
        } else if !self.is_current {
            t!("The draft has changed since this check.").into()
        } else if self.findings.is_empty() {
            t!("The check found no problems.").into()
        } else {
            t!(
                "The check found {errors:# error|# errors} and {warnings:# warning|# warnings}.",
                errors,
                warnings
            )
        }
    }
}

/// Renders the Check tab, with the check's progress and findings.
pub(super) fn panel(editor: &LessonEditor, link: &Scope<LessonEditor>) -> Html {
    let check = &editor.check;
    let label = if check.is_running() {
        t!("Cancel")
    } else {
        t!("Check again")
    };
    html! {
        <div class="draft-check">
            <p class="hint">{ t!("Each step runs with its own seed and {seeds} others, to confirm its claims, figures and solution.", seeds = SEEDS) }</p>
            <div class="draft-row">
                <p role="status" class={classes!(check.has_passed().then_some("valid"))}>
                    if check.has_passed() { { icon("check") } }
                    { check.summary() }
                </p>
                <button type="button" class="button" onclick={link.callback(|_| Message::ToggleCheck)}>{ label }</button>
            </div>
            <progress hidden={!check.is_running()} aria-label={t!("Progress of the check")} max={check.total.max(1).to_string()} value={check.done.to_string()} />
            { findings(&check.findings, &editor.store.draft.file, link) }
        </div>
    }
}
