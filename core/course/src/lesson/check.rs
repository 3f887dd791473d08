//! Checks a lesson against its runs, so that the author finds mistakes before the learners do.
//!
//! The parser only checks a lesson's form. This module executes each step's runs, and checks that
//! the claims hold, that every figure has a value, that the question has an answer, and that the
//! author's solution reaches the goal. Unless a step fixes its seed, the check is repeated with
//! other seeds, because learners may get personal seeds.
//!
//! The check itself is asynchronous, so that a caller can execute the runs in slices (see
//! [`in_background`]). The other entry points block until they have finished.

mod exhibits;
mod idle;
mod screen;

use super::goal::Allowed;
use super::{Accusation, Evaluation, Goal, Lesson, Outcome, Step, Task, Tolerance, Verdict};
use quorumscope_engine::analysis::no_effect;
use quorumscope_engine::base::json::{clipped, quoted, unknown};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::names;
use quorumscope_engine::registry;
use quorumscope_engine::replay::ignored;
use quorumscope_engine::scenario::{Scenario, top_level};
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};
use quorumscope_export::source::{Position, SourceError};
use std::ops::RangeInclusive;
use std::pin::pin;
use std::rc::Rc;
use std::task::{Context, Poll, Waker};

/// The number of extra seeds with which a step is checked, unless its seed is fixed.
pub const SEEDS: u32 = 20;
/// The first of the extra seeds, chosen above those that authors typically use.
const FIRST_SEED: u64 = 101;
/// The views that every system has. `ledger` is the former name of `table`.
pub(crate) const VIEWS: [&str; 3] = ["stage", "spacetime", "ledger"];

/// An error or a warning about a lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Diagnostic {
    /// Whether learners would see something wrong. If not, the diagnostic is only a warning.
    pub is_error: bool,
    /// The message and its position in the lesson file.
    pub error: SourceError,
    /// The first extra seed that triggers the problem, or `None` if the lesson's own seeds trigger
    /// it.
    pub seed: Option<u64>,
}

impl Diagnostic {
    /// Creates an error that occurs with the lesson's own seeds.
    #[must_use]
    pub const fn error(error: SourceError) -> Self {
        Self {
            is_error: true,
            error,
            seed: None,
        }
    }

    /// Creates a warning.
    #[must_use]
    pub const fn warning(error: SourceError) -> Self {
        Self {
            is_error: false,
            error,
            seed: None,
        }
    }

    /// Returns the message for the author, which names the seed but not the position.
    #[must_use]
    pub fn message(&self) -> String {
        let problem = self.error.problem.to_string();
        match self.seed {
            Some(seed) => t!(
                "with seed {seed}: {problem} (if the step needs its own seed, add \"seeds: fixed\")",
                seed,
                problem
            ),
            None => problem,
        }
    }
}

/// Returns `count` extra seeds with which to check a step. The range is empty if the step has a
/// fixed seed or no runs.
#[must_use]
pub fn other_seeds(step: &Step, count: u32) -> RangeInclusive<u64> {
    let count = if step.fixed_seed || step.runs.is_empty() {
        0
    } else {
        count
    };
    FIRST_SEED..=FIRST_SEED + u64::from(count) - 1
}

/// Checks all steps of a lesson, each with its own seeds and with `seeds` extra seeds. The result
/// includes the parser's warnings.
#[must_use]
pub fn lesson(lesson: &Lesson, seeds: u32) -> Vec<Diagnostic> {
    let warnings = lesson
        .warnings
        .iter()
        .cloned()
        .chain(super::formula::warnings(lesson))
        .map(Diagnostic::warning);
    let steps = lesson
        .steps
        .iter()
        .flat_map(|lesson_step| step(lesson_step, seeds));
    warnings.chain(steps).collect()
}

/// Checks a step with its own seeds, and then with up to `seeds` extra seeds. Stops at the first
/// seed that gives an error.
#[must_use]
pub fn step(step: &Rc<Step>, seeds: u32) -> Vec<Diagnostic> {
    let mut outcomes = Vec::new();
    let mut check = |seed| {
        // The outcomes of a step that varies are collected, so that `variety` can compare the
        // answers.
        let keep_outcome = async |evaluation: &mut Evaluation| {
            outcomes.extend(step.varies.then(|| evaluation.finish().ok()).flatten());
        };
        at_once(in_background(step, seed, keep_outcome))
    };
    let mut diagnostics = check(None);
    for seed in other_seeds(step, seeds) {
        if diagnostics.iter().any(|diagnostic| diagnostic.is_error) {
            return diagnostics;
        }
        diagnostics.extend(check(Some(seed)));
    }
    diagnostics.extend(variety(step, &outcomes));
    diagnostics
}

/// Returns whether the script's action at `index` is `wear`, the fault that causes random crashes.
fn is_wear(world: &dyn World, index: u32) -> bool {
    world.scenario().script[index as usize].fault.name == names::WEAR
}

/// Returns whether a `wear` action has had an effect in this run.
fn crashes_at_random(world: &dyn World) -> bool {
    let mut indices = 0..world.scenario().script.len() as u32;
    indices.any(|index| is_wear(world, index) && no_effect::warning(world, index).is_none())
}

/// Returns a warning if a step is meant to [vary](Step::varies) with the seed, but one answer is
/// right in more than three quarters of these outcomes.
#[must_use]
pub fn variety(step: &Step, outcomes: &[Outcome]) -> Option<Diagnostic> {
    /// The minimum sample size; in smaller samples, answers too often agree by chance.
    const FEWEST: usize = 10;
    /// How many outcomes supply candidate answers, each of which is tested against all outcomes.
    const TRIED: usize = 100;
    // Whether the right answer for the first outcome would also be accepted for the second.
    let serves = |first: &Outcome, second: &Outcome| match (&step.task, first.number, second.number)
    {
        (Task::Number(number), Some(first), Some(second)) => {
            number.accepts(&first.to_string(), second)
        }
        (Task::Choice(_), ..) => first.option == second.option,
        (Task::Point(_), ..) => first.accepted_at == second.accepted_at,
        (Task::Accusation(_), ..) => {
            let [first, second] = [first, second]
                .map(|outcome| outcome.ruling.as_ref().map(|ruling| &ruling.culprits));
            first == second
        }
        _ => false,
    };
    let served = |first| {
        outcomes
            .iter()
            .filter(|second| serves(first, second))
            .count()
    };
    let most_served = outcomes.iter().take(TRIED).map(served).max()?;
    let seed_count = outcomes.len();
    (step.varies && seed_count >= FEWEST && most_served * 4 > seed_count * 3).then(|| {
        Diagnostic::warning(step.at.refuse(t!(
            "the answer hardly varies: the same one is right with {count} of {all} seeds",
            count = most_served,
            all = seed_count
        )))
    })
}

/// Polls a check until it has finished, without an executor.
fn at_once(check: impl Future<Output = Vec<Diagnostic>>) -> Vec<Diagnostic> {
    let mut check = pin!(check);
    loop {
        if let Poll::Ready(diagnostics) =
            check.as_mut().poll(&mut Context::from_waker(Waker::noop()))
        {
            return diagnostics;
        }
    }
}

/// Checks a step once, either with its own seeds or with `seed` in all of its runs.
///
/// `run` drives each `Evaluation`, and may yield. The first evaluation is of the step's runs. For a
/// goal, the evaluations of attempts follow, with the author's solution last.
///
/// If a system must be loaded first, the problem of an error names that system.
pub async fn in_background(
    step: &Rc<Step>,
    seed: Option<u64>,
    run: impl AsyncFnMut(&mut Evaluation),
) -> Vec<Diagnostic> {
    let mut checker = Checker {
        step,
        seed,
        run,
        found: Vec::new(),
    };
    if let Err(error) = checker.check().await {
        checker.fail(error);
    }
    checker.found
}

/// Collects the diagnostics of one step with one seed. `run` drives each evaluation.
struct Checker<'a, R> {
    step: &'a Rc<Step>,
    seed: Option<u64>,
    run: R,
    found: Vec<Diagnostic>,
}

impl<R: AsyncFnMut(&mut Evaluation)> Checker<'_, R> {
    /// Records an error. If the step reuses the runs of an earlier step, the message names that
    /// step.
    fn fail(&mut self, mut error: SourceError) {
        if let (Some(title), Some(run)) = (&self.step.runs_from, self.step.runs.first()) {
            error.problem.message = t!(
                "{problem} (this step uses the run of \"{some}\", on line {line})",
                problem = error.problem.message,
                some = title,
                line = run.at.line
            );
        }
        let seed = self.seed;
        self.found.push(Diagnostic {
            is_error: true,
            error,
            seed,
        });
    }

    /// Records a warning. Warnings are about the lesson as it is written, so they are ignored for
    /// extra seeds.
    fn warn(&mut self, at: Position, message: impl Into<String>) {
        if self.seed.is_none() {
            self.found.push(Diagnostic::warning(at.refuse(message)));
        }
    }

    fn reseeded(&self, scenario: Scenario) -> Scenario {
        let seed = self.seed.unwrap_or(scenario.seed);
        Scenario { seed, ..scenario }
    }

    /// Evaluates `scenario` as a learner's attempt at the step's goal.
    async fn attempt(&mut self, scenario: &Scenario) -> Result<Outcome, SourceError> {
        let mut evaluation = Evaluation::of_attempt(self.step, scenario)?;
        (self.run)(&mut evaluation).await;
        evaluation.finish()
    }

    /// Executes the step's runs, and applies the checks that suit its type of task.
    async fn check(&mut self) -> Result<(), SourceError> {
        let step = self.step;
        let scenarios = step.scenarios_with(self.seed)?;
        if let Some(first) = scenarios.first() {
            self.check_display(first);
        }
        let mut evaluation = Evaluation::new(step, &scenarios);
        (self.run)(&mut evaluation).await;
        let outcome = evaluation.finish()?;
        // If one run has random crashes, then another run in which they never strike is a
        // deliberate comparison, and needs no warning.
        let compares_crashes = evaluation.worlds().into_iter().any(crashes_at_random);
        for (run, world) in step.runs.iter().zip(evaluation.worlds()) {
            for (index, warning) in no_effect::warnings(world) {
                if !(compares_crashes && is_wear(world, index)) {
                    self.warn(run.at, warning);
                }
            }
            for ignored in ignored::inputs(world.scenario()) {
                self.warn(run.at, format!("{}: {}", ignored.path, ignored.reason));
            }
        }
        if let Some(screen) = step.screen() {
            return self.check_screen(screen, &scenarios[0]).await;
        }
        outcome
            .refuted
            .iter()
            .for_each(|claim| self.fail(claim.clone()));
        if let Some(accusation) = step.accusation() {
            self.check_accusation(accusation, &scenarios[0], &outcome);
        }
        match step.goal() {
            Some(goal) => self.check_goal(goal, &scenarios[0], &outcome).await,
            None => {
                outcome
                    .missing
                    .iter()
                    .for_each(|error| self.fail(error.clone()));
                self.check_question(&outcome);
                self.check_exhibits(&outcome, &evaluation.worlds());
                Ok(())
            }
        }
    }

    /// Checks that the views, the plot and the node in `through` exist for this scenario.
    fn check_display(&mut self, scenario: &Scenario) {
        let step = self.step;
        let charts = registry::system(scenario.spec.name)
            .charts()
            .iter()
            .map(|chart| chart.name);
        let common_views = ["stage", "spacetime", "table", "failures"];
        let path_view = (scenario.membership.clients() > 0).then_some("path");
        let known_views: Vec<&str> = common_views
            .into_iter()
            .chain(path_view)
            .chain(charts)
            .collect();
        for view in step.start_view.iter().chain(&step.view) {
            if !known_views
                .iter()
                .chain(&VIEWS)
                .any(|name| *name == view.name)
            {
                self.fail(
                    view.at
                        .refuse(unknown(text!("view"), &view.name, &known_views)),
                );
            }
        }
        // The plot is checked only once, with the lesson's own seeds.
        let plot = step.plot.as_ref().filter(|_| self.seed.is_none());
        if let Some(error) = plot.and_then(|plot| plot.sweep().err()) {
            self.fail(error);
        }
        if let Some(node) = step.through.filter(|node| node.0 >= scenario.total_nodes()) {
            self.fail(step.at.refuse(t!(
                "\"through\" names node {node}, which the run does not have",
                node = node.0
            )));
        }
    }

    /// Checks that an accusation's cases are valid, and that the list of witnesses does not give
    /// the answer away.
    fn check_accusation(&mut self, accusation: &Accusation, given: &Scenario, outcome: &Outcome) {
        if self.seed.is_none() {
            accusation
                .invalid_cases()
                .for_each(|error| self.fail(error));
        }
        // The first few extra seeds select each further case once, so each case gets at most one
        // warning.
        let first_seeds = FIRST_SEED..FIRST_SEED + accusation.case_count() as u64;
        let is_new = |case| {
            self.seed
                .is_none_or(|seed| case > 0 && first_seeds.contains(&seed))
        };
        let ruling = outcome.ruling.as_ref();
        let giveaway = ruling.and_then(|ruling| accusation.giveaway(given, ruling));
        if let Some((_, warning)) = giveaway.filter(|(case, _)| is_new(*case)) {
            self.found.push(Diagnostic::warning(warning));
        }
    }

    /// Checks a step that has no goal: its start, stop and evidence must be visible, and its
    /// question must have a usable answer.
    fn check_question(&mut self, outcome: &Outcome) {
        let step = self.step;
        if outcome.start > Time::ZERO && outcome.stop <= outcome.start && outcome.missing.is_empty()
        {
            self.fail(
                step.at
                    .refuse(t!("the step starts at or after the moment where it stops")),
            );
        }
        if outcome
            .evidence
            .is_some_and(|event| step.runs[event.run].hidden)
        {
            self.fail(step.at.refuse(t!(
                "the step's evidence is in a hidden run, where learners cannot see it"
            )));
        }
        match &step.task {
            _ if step.withheld => {}
            Task::Choice(options) if step.varies => {
                let right_option = outcome.option.filter(|_| self.seed.is_none());
                if let Some(option) = right_option
                    .map(|index| &options[index])
                    .filter(|option| !option.correct)
                {
                    self.fail(option.at.refuse(t!(
                        "this option is correct with the lesson's own seed, but another is marked"
                    )));
                }
            }
            Task::Choice(options) => {
                if step.claims.is_empty() && !step.runs.is_empty() {
                    self.warn(step.at, t!("no claim ties the correct option to the run: add \"claims\" to a task block"));
                }
                for option in options
                    .iter()
                    .filter(|option| !option.correct && option.reply.is_empty())
                {
                    self.warn(option.at, t!("this wrong option has no reply: add one below it, indented and after \">\""));
                }
            }
            Task::Number(number) => {
                // An answer with more than three decimal places needs a tolerance.
                let has_many_decimals = outcome.number.is_some_and(|answer| {
                    (answer * 1000.0 - libm::round(answer * 1000.0)).abs() > 1e-6
                });
                if has_many_decimals && number.tolerance == Tolerance::Absolute(0.0) {
                    self.fail(
                        number
                            .answer
                            .refuse(t!("nobody can type this answer exactly: add a tolerance")),
                    );
                }
            }
            Task::Point(point) if outcome.accepted.is_empty() => {
                self.fail(
                    point
                        .accepted
                        .refuse(t!("the run has no such event or value")),
                );
            }
            Task::OwnWords if step.explanation.is_empty() => {
                self.warn(
                    step.at,
                    t!("this question has no model answer: add one under \"### Model answer\""),
                );
            }
            _ => {}
        }
    }

    /// Checks that the given run misses the goal, and that the author's solution reaches it.
    /// `before` is the outcome of the runs as they are written.
    async fn check_goal(
        &mut self,
        goal: &Goal,
        given: &Scenario,
        before: &Outcome,
    ) -> Result<(), SourceError> {
        let step = self.step;
        let at = goal.conditions[0].at();
        let document = given.to_value();
        for allowed in &goal.allowed {
            if let Allowed::Field(path) = allowed
                && !top_level::find(path).is_some_and(|field| field.applies_to(given.spec))
                && document
                    .pointer(&format!("/{}", path.replace('.', "/")))
                    .is_none()
            {
                self.fail(at.refuse(t!(
                    "\"allow\" names \"{path}\", which the scenario does not have",
                    path
                )));
            }
        }
        // The question is shown with the given run, and the explanation with the solution. So only
        // the question's placeholders need values here.
        let is_in_question = |error: &&SourceError| {
            step.question
                .placeholders()
                .any(|placeholder| Some(placeholder.query.at()) == error.position)
        };
        before
            .missing
            .iter()
            .filter(is_in_question)
            .for_each(|error| self.fail(error.clone()));
        let unchanged = self.attempt(given).await?;
        // If the goal allows no change, the learner only has to play the run.
        let is_play_only = !goal.is_lab() && !goal.allows_faults() && !goal.allows_settings();
        if matches!(unchanged.verdict, Some(Verdict::Reached(_))) && !is_play_only {
            self.fail(at.refuse(t!("the run reaches this goal without any change")));
        }
        if goal.is_lab() && self.seed.is_none() {
            self.check_idle_programs(at, goal, given).await?;
        }
        // Evaluate the author's solution. A goal that only needs playing is solved by the unchanged
        // run.
        let (at, solved) = match (&goal.solution, step.solution()?) {
            (Some(run), Some(solution)) => {
                if let Some(file) = goal.changed_given_file(given, &solution) {
                    let file = quoted(&clipped(&file));
                    let warning = t!(
                        "{file} is given, so the solution's version of it is ignored",
                        file
                    );
                    self.warn(run.at, warning);
                }
                (run.at, self.attempt(&self.reseeded(solution)).await?)
            }
            _ if is_play_only => (at, unchanged),
            _ => {
                self.warn(
                    at,
                    t!("this goal has no solution, so nothing shows that it can be reached"),
                );
                return Ok(());
            }
        };
        self.check_solution(at, solved);
        Ok(())
    }

    /// Reports an error if the solution misses the goal, and a warning if it earns fewer than three
    /// stars.
    fn check_solution(&mut self, at: Position, solved: Outcome) {
        let reason = match solved.verdict {
            Some(Verdict::Missed(condition)) => condition.problem.to_string(),
            Some(Verdict::NotAllowed(objection)) => objection,
            Some(Verdict::FailedTest(trial)) => solved.failure.unwrap_or_else(|| {
                t!(
                    "it fails the test run {script}",
                    script = trial.canonical()["script"]
                )
            }),
            Some(Verdict::Reached(Some(stars @ ..3))) => {
                return self.warn(
                    at,
                    t!("the solution earns only {stars:one star|# stars}", stars),
                );
            }
            _ => {
                return solved
                    .missing
                    .into_iter()
                    .for_each(|error| self.fail(error));
            }
        };
        self.fail(at.refuse(t!("the solution does not reach the goal: {reason}", reason)));
    }
}
