//! Tests a learner's program for a lab.
//!
//! The tests have two phases. First the program runs in each of the step's fixed runs, which the
//! lesson lists. If all of them pass, a search makes further runs to look for a counterexample. The
//! tests end at the first run that fails. A program also fails if no run could check one of the
//! properties, because it would then pass without proving anything.
//!
//! Seeds, faults, settings and given files all come from the lesson, so the verdict depends on the
//! learner's files alone.

mod judge;
mod report;
pub mod task;

use super::{Evaluation, MAX_EVENTS, Outcome, ProgramTests, Verdict, is_read, outcome, run_slice};
use crate::lesson::shortage::unless_short;
use crate::lesson::{Goal, Query, Run, Step};
use judge::{Cause, Exercised, first_violation, judge};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::check::property::Property;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::code::Code;
use quorumscope_engine::t;
use quorumscope_engine::world::{World, open};
use quorumscope_exploration::search::{FaultClass, Finding, RUNS_PER_TRIAL, Search, Trial};
use quorumscope_export::source::SourceError;
use std::rc::Rc;
use std::task::Poll;

/// The state of a lab's tests.
struct Tests {
    step: Rc<Step>,
    /// The step's runs with the learner's program.
    fixed: Vec<Scenario>,
    worlds: Vec<Box<dyn World>>,
    /// The number of fixed runs that have ended. `passed` counts the runs that have also been
    /// judged and passed.
    ended: usize,
    passed: usize,
    /// Whether the goal compares runs, so that all runs must end before any is judged.
    compares_runs: bool,
    search: Search,
    trial: Trial,
    /// The number of runs that the search has made.
    searched: u64,
    exercised: Exercised,
    /// The counterexample that the search has found, and the replay that locates its violation.
    found: Option<(Finding, Box<dyn World>)>,
}

/// A run that a program fails.
struct Failure {
    scenario: Scenario,
    /// The sentence that names the test.
    heading: String,
    cause: Cause,
}

impl Evaluation {
    /// Prepares the tests of the program in `attempt`.
    pub(super) fn of_program(step: &Rc<Step>, attempt: &Scenario) -> Result<Self, SourceError> {
        let mut evaluation = Self::new(step, &[]);
        evaluation.lab = Some(Box::new(Tests::new(step, attempt)?));
        Ok(evaluation)
    }
}

impl ProgramTests for Tests {
    fn advance(&mut self) -> Result<Option<Outcome>, SourceError> {
        if self.have_passed() {
            return match self.vacuous_outcome() {
                Some(failed) => Ok(Some(failed)),
                None => outcome(&self.step, &self.worlds(), true).map(Some),
            };
        }
        Ok(self.find_failure()?.map(|failure| failure.outcome()))
    }

    fn worlds(&self) -> Vec<&dyn World> {
        self.worlds.iter().map(|world| &**world).collect()
    }

    fn finished_runs(&self) -> usize {
        self.ended + self.searched as usize
    }

    fn program(&self) -> (&Rc<Step>, &Scenario) {
        (&self.step, &self.fixed[0])
    }
}

impl Tests {
    fn new(step: &Rc<Step>, attempt: &Scenario) -> Result<Self, SourceError> {
        let code = tested_program(step, attempt)?;
        let with_code = |run: &Run| {
            run.scenario()?
                .with_code(&code)
                .map_err(|problem| run.at.with(problem))
        };
        let fixed: Vec<_> = step.runs.iter().map(with_code).collect::<Result<_, _>>()?;
        let reads_events = goal_queries(step).any(Query::reads_events);
        // Events are recorded only for the runs that need them.
        let start = |(index, scenario)| {
            let mut world = open(scenario);
            world.record(reads_events || is_read(step, index));
            world
        };
        let is_read_by_goal =
            |run: &Run| goal_queries(step).any(|query| query.reads_run(&run.name));
        let mut search = Search::new(&fixed[0]);
        let pauses = step.goal().is_some_and(|goal| goal.searches_pauses);
        search.faults.set(FaultClass::Pauses, pauses.into());
        Ok(Self {
            step: Rc::clone(step),
            worlds: fixed.iter().enumerate().map(start).collect(),
            fixed,
            ended: 0,
            passed: 0,
            compares_runs: step.runs[1..].iter().any(is_read_by_goal),
            trial: Trial::new(&search, 0),
            search,
            searched: 0,
            exercised: Exercised::default(),
            found: None,
        })
    }

    /// Returns whether all fixed runs have passed, and the search has finished without a
    /// counterexample.
    fn have_passed(&self) -> bool {
        let search_runs = self.step.goal().map_or(0, Goal::search_runs);
        self.passed == self.fixed.len()
            && self.found.is_none()
            && self.searched >= search_runs.into()
    }

    /// Returns a failing outcome if the program violated nothing only because some property was
    /// never checked.
    fn vacuous_outcome(&self) -> Option<Outcome> {
        if self.step.goal().is_some_and(Goal::needs_violation) {
            return None;
        }
        let (_, description) = self.exercised.unchecked().next()?;
        let failure = Failure {
            scenario: self.fixed[0].clone(),
            heading: t!("The tests prove nothing.").into(),
            cause: Cause::new(self.fixed[0].until, description.into()),
        };
        Some(Outcome {
            unchecked: self
                .exercised
                .unchecked()
                .map(|property| property.0.into())
                .collect(),
            ..failure.outcome()
        })
    }

    /// Does one slice of work, and returns the failure if a run has failed. Called until the tests
    /// [have passed](Self::have_passed).
    fn find_failure(&mut self) -> Result<Option<Failure>, SourceError> {
        unless_short(|| self.continue_tests())
    }

    /// Does the next piece of work: judges a run that has ended, continues a fixed run, or
    /// continues the search.
    fn continue_tests(&mut self) -> Result<Option<Failure>, SourceError> {
        let may_judge = !self.compares_runs || self.ended == self.fixed.len();
        if self.passed < self.ended && may_judge {
            self.judge_next()
        } else if self.ended < self.fixed.len() {
            Ok(self.continue_fixed())
        } else {
            Ok(self.continue_search())
        }
    }

    /// Continues the current fixed run, which ends early at a violation that decides it. Returns a
    /// failure if the run has too many events.
    fn continue_fixed(&mut self) -> Option<Failure> {
        let world = &mut *self.worlds[self.ended];
        if run_slice(world) || !self.compares_runs && fatal_violation(&self.step, world).is_some() {
            self.ended += 1;
        } else if world.events() > MAX_EVENTS {
            let description = t!("The run has more than {most} events.", most = MAX_EVENTS);
            let cause = Cause::new(world.now(), description);
            return Some(self.failure_of(self.ended, cause));
        }
        None
    }

    /// Judges the first fixed run that has not passed yet, and returns the failure if it fails.
    fn judge_next(&mut self) -> Result<Option<Failure>, SourceError> {
        let index = self.passed;
        if let Some(goal) = self.step.goal()
            && let Some(cause) = judge(&self.step, goal, &self.worlds(), index)?
        {
            return Ok(Some(self.failure_of(index, cause)));
        }
        self.exercised.note(&*self.worlds[index]);
        if !is_read(&self.step, index) {
            // A finished run holds an instance of the JavaScript engine for each server, so reset
            // the run to free them.
            self.worlds[index] = open(&self.fixed[index]);
        }
        self.passed += 1;
        Ok(None)
    }

    fn failure_of(&self, index: usize, cause: Cause) -> Failure {
        Failure {
            scenario: self.fixed[index].clone(),
            heading: match self.step.runs[index].label.as_str() {
                "" => t!("Test {number} fails.", number = index + 1),
                label => t!("The test \"{label}\" fails.", label),
            },
            cause,
        }
    }

    /// Continues a run of the search, or the replay of its counterexample. Returns the failure once
    /// the replay has reached the violation or its end.
    fn continue_search(&mut self) -> Option<Failure> {
        if let Some((finding, world)) = &mut self.found {
            let is_over = run_slice(&mut **world);
            let at_end = || Cause::new(world.now(), String::new());
            return Some(Failure {
                cause: first_violation(&**world).or_else(|| is_over.then(at_end))?,
                scenario: finding.scenario.clone(),
                heading: t!("The fixed tests pass, but the search has found a counterexample.")
                    .into(),
            });
        }
        let Poll::Ready(finding) = self.trial.advance(&mut self.exercised.searched) else {
            return None;
        };
        self.found = finding.map(|finding| {
            let replay = open(&finding.scenario);
            (finding, replay)
        });
        // A trial holds a fixed number of runs, after which the next trial begins.
        self.searched += 1;
        if self.searched.is_multiple_of(RUNS_PER_TRIAL) {
            self.trial = Trial::new(&self.search, self.searched / RUNS_PER_TRIAL);
        }
        None
    }
}

impl Failure {
    fn outcome(&self) -> Outcome {
        let cause = self.cause.description.trim_end_matches('.');
        Outcome {
            verdict: Some(Verdict::FailedTest(Box::new(self.scenario.clone()))),
            failure: Some(format!("{} {cause}.", self.heading)),
            stop: self.cause.diagnosis.at,
            clues: self.cause.diagnosis.clues.clone(),
            ..Outcome::default()
        }
    }
}

/// Returns the program of `attempt`, combined with the lab's given files.
fn tested_program(step: &Step, attempt: &Scenario) -> Result<Code, SourceError> {
    let first = step.runs.first().map(Run::scenario).transpose()?;
    let (Some(goal), Some(starter), Some(code)) = (
        step.goal(),
        first.and_then(|scenario| scenario.code()),
        attempt.code(),
    ) else {
        return Err(step
            .at
            .refuse(t!("a lab needs runs with \"protocol: own\"")));
    };
    goal.learners_file(&starter)
        .map_err(|why| step.at.with(Problem::new("given", why)))?;
    Ok(goal.program(&starter, &code))
}

/// Returns the queries that are evaluated to judge a run: the goal's conditions and the step's
/// figures.
fn goal_queries(step: &Step) -> impl Iterator<Item = &Query> {
    let conditions = step.goal().into_iter().flat_map(|goal| &goal.conditions);
    conditions.chain(step.figures.iter().map(|(_, query)| query))
}

/// Returns the property that was violated first among those that the goal requires. Returns `None`
/// if the step redefines `holds` as a figure of its own.
fn fatal_violation(step: &Step, world: &dyn World) -> Option<&'static Property> {
    let is_redefined = step.figures.iter().any(|(name, _)| name == "holds");
    let conditions = &step.goal().filter(|_| !is_redefined)?.conditions;
    let violated = world.properties().iter().filter(|status| !status.holds());
    let fatal = violated.filter(|status| {
        conditions
            .iter()
            .any(|condition| condition.requires(status.promise.name))
    });
    Some(fatal.min_by_key(|status| status.witnesses[0].at)?.promise)
}
