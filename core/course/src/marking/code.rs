//! Submission codes: a learner's progress encoded as text, and its verification by replay.
//!
//! A learner's own record of right answers could be forged, so a [`Marker`] does not rely on it.
//! For a goal, the code holds the learner's run, which the marker replays and judges again. For a
//! question, the marker compares the stored answer with the key. Codes from earlier versions are
//! judged leniently where the engine has changed since.
//!
//! A code proves only that its runs reach their goals: not who made them, when, or in how many
//! attempts.

use crate::curriculum::Curriculum;
use crate::labs::as_handed_out;
use crate::lesson::{Evaluation, Outcome, Step, Task, Verdict};
use crate::library;
use crate::progress::{Progress, Record};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
use quorumscope_export::link::{self, ENGINE};
use quorumscope_export::source::SourceError;
use serde_json::Value;
use std::collections::btree_map::{BTreeMap, Entry};
use std::rc::Rc;

/// The prefix of a code in a URL.
pub const MARK: &str = "#r=";
/// The prefix of a code that is copied as text. There is no `#`, because editors would take it for
/// a heading.
pub const TEXT_MARK: &str = "r=";

/// The result of verifying a step by replaying its run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Finding {
    /// The run reaches the goal, or confirms the answer. Holds the stars if the step is scored.
    Reproduced(Option<u8>),
    /// The run reaches the goal, but with a seed that does not belong to this learner.
    OtherSeed,
    /// The run does not reach the goal, or refutes an answer that is claimed to be right.
    NotReproduced,
    /// The run does not reach the goal, and was made by another version of the engine.
    OtherVersion,
    /// The result cannot be verified, because the step is a prediction or a goal without its run.
    Claimed,
    /// This course has no such step, or this machine cannot test its program.
    Unknown,
}

impl Finding {
    /// Returns the finding's name in tables.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Reproduced(_) => text!("reproduced"),
            Self::OtherSeed => "somebody else's seed",
            Self::NotReproduced => "not reproduced",
            Self::OtherVersion => "made by another version",
            Self::Claimed => text!("claimed"),
            Self::Unknown => text!("unknown"),
        }
    }
}

/// Encodes progress as a code, without the free-text answers.
#[must_use]
pub fn encode(progress: &Progress) -> String {
    let mut document = progress.to_value();
    if let Some(fields) = document.as_object_mut() {
        fields.remove("words");
        fields.insert("engine".into(), ENGINE.into());
    }
    link::pack(&document)
}

/// Encodes progress as a code with the typed answers, unless they make it too long to be read.
#[must_use]
pub fn encode_with_answers(progress: &Progress) -> String {
    let mut document = progress.to_value();
    document["engine"] = ENGINE.into();
    let code = link::pack(&document);
    match link::read_packed(&code) {
        Ok(_) => code,
        Err(_) => encode(progress),
    }
}

/// Decodes a code, or a URL that ends with one. Returns the progress, and the version of the engine
/// that made the code.
///
/// # Errors
/// Describes why the code is invalid.
pub fn decode(text: &str) -> Result<(Progress, String), Problem> {
    let code = text.split_once(MARK).map_or(text, |(_, code)| code);
    let document = link::read_packed(code.strip_prefix(TEXT_MARK).unwrap_or(code))?;
    let engine = document.get("engine").and_then(Value::as_str);
    let engine = engine.unwrap_or_default().into();
    Ok((Progress::from_value(&document)?, engine))
}

/// Replays the run that a learner submitted for a step of the built-in course, and checks it
/// against the step's goal.
#[must_use]
pub fn check(progress: &Progress, name: &str, record: &Record, engine: &str) -> Finding {
    Marker::default().check(progress, name, record, engine)
}

/// The key under which a replay's result is cached: the step's name, its number of runs, and the
/// learner's run or program.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ReplayKey(String, usize, String);

impl ReplayKey {
    pub(crate) fn of(step: &Step, run: &Scenario) -> Self {
        let program = run.code().filter(|_| step.is_lab());
        let document = program.map_or_else(|| run.canonical(), |program| program.to_json());
        Self(step.name.clone(), step.runs.len(), document.to_string())
    }
}

/// Verifies students' submitted progress. Steps are looked up in the instructor's lessons first,
/// then in the built-in course.
#[derive(Clone, Debug, Default)]
pub struct Marker {
    /// Steps by name: all of the instructor's, plus cached lookups in the built-in course.
    steps: BTreeMap<String, Option<Rc<Step>>>,
    /// The results of replays so far, so that equal runs and programs are replayed once.
    replays: BTreeMap<ReplayKey, Finding>,
    /// The answer keys that have been computed so far, by the step's name and the personal seed.
    keys: BTreeMap<(String, Option<u64>), Option<Outcome>>,
}

impl Marker {
    /// Adds the lessons of a curriculum.
    pub fn add(&mut self, curriculum: &Curriculum) {
        self.replays.clear();
        self.keys.clear();
        for step in curriculum
            .lessons
            .iter()
            .flat_map(|entry| &entry.lesson.steps)
        {
            self.steps.insert(step.name.clone(), Some(Rc::clone(step)));
        }
    }

    /// Returns the step that result codes call `name`.
    pub fn step(&mut self, name: &str) -> Option<Rc<Step>> {
        let known = self.steps.entry(name.into());
        known.or_insert_with(|| library::step(name)).clone()
    }

    /// Replays the run that a learner submitted for a step, and checks it against the step's goal.
    pub fn check(
        &mut self,
        progress: &Progress,
        name: &str,
        record: &Record,
        engine: &str,
    ) -> Finding {
        let Some(step) = self.step(name) else {
            return if library::was_numbered(name) {
                Finding::Claimed
            } else {
                Finding::Unknown
            };
        };
        self.check_step(&step, progress, name, record, engine)
    }

    /// Does the same as [`Self::check`], for a caller that already has the step. Unlike the lookup
    /// by name, this links neither the built-in chapters nor the parsers into the program.
    pub(crate) fn check_step(
        &mut self,
        step: &Rc<Step>,
        progress: &Progress,
        name: &str,
        record: &Record,
        engine: &str,
    ) -> Finding {
        // A build without the JavaScript engine cannot judge a program.
        if step.withheld || step.is_lab() && step.scenarios().is_err() {
            return Finding::Unknown;
        }
        if step.varies && step.task.is_question() {
            return check_answer(step, progress, record, engine);
        }
        let Some(run) = record.run.as_ref().filter(|_| step.goal().is_some()) else {
            return Finding::Claimed;
        };
        let (scenario, extras) = link::decode(run).ok().unzip();
        // A new code may hold a run that an earlier version saved.
        let saved_by = extras.and_then(|link_extras| link_extras.engine);
        let is_older = saved_by.as_ref().is_some_and(|version| version != ENGINE);
        let step = &as_handed_out(step, saved_by.as_deref());
        let mut replayed = scenario
            .as_ref()
            .and_then(|scenario| self.replay(step, scenario));
        // A run from before version 0.17 gets a second chance under the fault model of that time.
        if replayed == Some(Finding::NotReproduced)
            && !step.is_lab()
            && is_before(saved_by.as_deref().unwrap_or(engine), [0, 17])
        {
            replayed = scenario
                .as_ref()
                .and_then(|scenario| by_former_fault_model(step, scenario));
        }
        let seed = progress.seed(name).filter(|_| step.has_personal_seed());
        let is_own_seed = seed.is_none()
            || scenario.is_some_and(|scenario| progress.owns_seed(name, scenario.seed));
        match replayed {
            Some(Finding::Reproduced(_)) if !is_own_seed => Finding::OtherSeed,
            Some(Finding::Reproduced(stars)) => Finding::Reproduced(stars),
            Some(Finding::Unknown) => Finding::Unknown,
            _ if is_older || engine != ENGINE => Finding::OtherVersion,
            _ => Finding::NotReproduced,
        }
    }

    /// Grades an answer against the answer key, ignoring the result that the learner's record
    /// claims. Returns `None` if `progress` lacks the answer, or if [`Self::check`] grades this
    /// step.
    pub(crate) fn regrade(&mut self, progress: &Progress, name: &str) -> Option<bool> {
        let step = self.step(name).filter(|step| !step.withheld)?;
        let first_choice = progress.steps.get(name)?.first.map(usize::from);
        let typed = match &step.task {
            Task::Choice(_) => return Some(Some(step.correct_option(None)?) == first_choice),
            Task::Number(_) | Task::Accusation(_) if step.varies => return None,
            Task::Number(_) | Task::Point(_) => progress.typed(name)?,
            // If the record does not say who was accused, its claim to be right counts for nothing.
            Task::Accusation(_) => progress.typed(name).unwrap_or_default(),
            _ => return None,
        };
        let seed = progress.seed(name).filter(|_| step.has_personal_seed());
        let key = self.keys.entry((name.into(), seed));
        let key = key.or_insert_with(|| outcome(&step, seed)).as_ref()?;
        if let Task::Number(number) = &step.task {
            return Some(number.accepts(typed, key.number?));
        }
        if let Some(ruling) = &key.ruling {
            return Some(ruling.accepts(typed));
        }
        // A selected message is stored as two events, and either may be the right one.
        let mut events = typed
            .splitn(2, ' ')
            .filter_map(|word| word.parse::<u64>().ok());
        Some(events.any(|event| key.right_selections().any(|selection| selection == event)))
    }

    /// Replays a run to find out whether it reaches a step's goal, or takes the result from the
    /// cache. Returns `None` if the run cannot be judged.
    fn replay(&mut self, step: &Rc<Step>, run: &Scenario) -> Option<Finding> {
        let key = ReplayKey::of(step, run);
        if let Some(finding) = self.replays.get(&key) {
            return Some(*finding);
        }
        let finding = finding_of(&Evaluation::of_attempt(step, run).ok()?.finish());
        self.replays.insert(key, finding);
        Some(finding)
    }

    /// Caches the result of a replay that was made elsewhere, for use by [`Self::check`].
    pub(crate) fn record(&mut self, key: ReplayKey, finding: Finding) {
        self.replays.insert(key, finding);
    }

    /// Tests the program in a lab's record, and caches the result for [`Self::check`]. `drive` runs
    /// the evaluation, and may yield.
    pub(crate) async fn test_program(
        &mut self,
        name: &str,
        record: &Record,
        drive: &mut impl AsyncFnMut(&mut Evaluation),
    ) -> Option<()> {
        let step = self.step(name).filter(|step| step.is_lab())?;
        let (run, extras) = link::decode(record.run.as_ref()?).ok()?;
        let step = as_handed_out(&step, extras.engine.as_deref());
        if let Entry::Vacant(entry) = self.replays.entry(ReplayKey::of(&step, &run)) {
            let mut evaluation = Evaluation::of_attempt(&step, &run).ok()?;
            drive(&mut evaluation).await;
            entry.insert(finding_of(evaluation.result()?));
        }
        Some(())
    }
}

/// Returns whether `version` is earlier than `release`, which is a major and a minor number.
pub(crate) fn is_before(version: &str, release: [u32; 2]) -> bool {
    // A part that is not a number counts as later than any release.
    let numbers = version
        .split('.')
        .map(|part| part.parse().unwrap_or(u32::MAX));
    numbers.lt(release)
}

/// Replays a run under the fault model of earlier versions, in which a silent node counted as
/// correct. A goal that was reached under that model keeps its mark.
fn by_former_fault_model(step: &Rc<Step>, run: &Scenario) -> Option<Finding> {
    let former = run.clone().with_former_fault_model();
    Some(finding_of(
        &Evaluation::of_attempt(step, &former).ok()?.finish(),
    ))
}

/// Converts the result of an evaluation to a finding. A lack of memory gives `Unknown` instead of a
/// failure.
pub(crate) fn finding_of(result: &Result<Outcome, SourceError>) -> Finding {
    match result {
        Ok(Outcome {
            verdict: Some(Verdict::Reached(stars)),
            ..
        }) => Finding::Reproduced(*stars),
        Err(error) if crate::lesson::is_shortage(error) => Finding::Unknown,
        _ => Finding::NotReproduced,
    }
}

fn outcome(step: &Rc<Step>, seed: Option<u64>) -> Option<Outcome> {
    Evaluation::of_learner(step, seed).ok()?.finish().ok()
}

/// Grades a question whose answer depends on the learner's personal seed.
fn check_answer(step: &Rc<Step>, progress: &Progress, record: &Record, engine: &str) -> Finding {
    let typed = progress.typed(&step.name);
    if typed.is_none() && matches!(step.task, Task::Number(_)) {
        return Finding::Claimed;
    }
    let grade = |seed| {
        let outcome = outcome(step, seed)?;
        Some(match (&step.task, typed) {
            (Task::Number(number), Some(typed)) => outcome
                .number
                .is_some_and(|answer| number.accepts(typed, answer)),
            (Task::Accusation(_), typed) => outcome.ruling?.accepts(typed.unwrap_or_default()),
            _ => outcome.option.is_some() && outcome.option == record.first.map(usize::from),
        })
    };
    let seed_by_name = progress.seed_by_name(&step.name);
    // Versions 0.4.0 to 0.6.0 derived the seed from the exact spelling of the name.
    let seed = match engine {
        "0.4.0" | "0.5.0" | "0.6.0" => seed_by_name,
        _ => progress.seed(&step.name),
    };
    let Some(is_right) = grade(seed) else {
        return Finding::Unknown;
    };
    // A new code may hold an answer that an earlier version saved.
    let may_be_older = record.right && step.accusation().is_none();
    let is_right = is_right || may_be_older && grade(seed_by_name) == Some(true);
    match (is_right, record.right) {
        (true, _) => Finding::Reproduced(None),
        (false, false) => Finding::Claimed,
        (false, true) if engine != ENGINE => Finding::OtherVersion,
        (false, true) => Finding::NotReproduced,
    }
}
