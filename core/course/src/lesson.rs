//! A lesson: one Markdown file with steps, their runs and their tasks (see
//! `docs/guides/lessons.md`).
//!
//! [`Lesson::parse`] turns the file into a list of [`Step`]s. Each step has a question, any number
//! of simulation runs, a [`Task`] for the learner and an explanation. Numbers and answers are
//! written as queries over the runs.
//!
//! Parsing needs no system to be loaded. A step's scenarios are resolved when the step is opened,
//! and an [`Evaluation`] then computes the step's figures, answer and verdict from the runs.

mod accusation;
pub mod check;
pub(super) mod evaluation;
mod exhibit;
pub mod fingerprint;
pub mod formula;
mod given;
mod goal;
mod keywords;
pub(super) mod markdown;
mod outline;
pub(super) mod parse;
mod plot;
pub(super) mod precomputed;
mod prose;
mod query;
mod run;
mod screen;
mod secret;
mod segments;
mod shortage;
mod stored;
pub(super) mod withholding;

pub use accusation::{Accusation, Ruling};
pub use evaluation::lab::task as lab_task;
pub use evaluation::{Evaluation, MAX_EVENTS, Moment, Outcome, Verdict};
pub use exhibit::Exhibit;
pub use goal::{Goal, Score};
pub use plot::Plot;
pub use prose::unbroken;
pub use prose::{Figures, Node, Placeholder, Prose, Tag};
pub use query::Query;
pub use run::Run;
pub use screen::{Detail, Screen};
pub use secret::Secret;
pub use shortage::is_shortage;

use crate::glossary;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text::language::t;
use quorumscope_export::source::{Position, SourceError};
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// The version of the lesson format that this engine reads and writes.
pub(crate) const FORMAT: u32 = 1;
/// The maximum size of a lesson or course file, in bytes.
pub const MAX_BYTES: usize = 500_000;

/// A commented lesson with one step of each common type, to start from.
pub const TEMPLATE: &str = include_str!("lesson/template.md");

/// Makes the `id` in the text of a new lesson or course unique, by appending `random` to it.
/// Students' work is stored under that identifier. The core has no source of randomness, so the
/// caller supplies the number.
#[must_use]
pub fn with_own_id(text: &str, random: u32) -> String {
    let line = text.lines().find(|line| line.starts_with("id: "));
    line.map_or_else(
        || text.into(),
        |line| text.replacen(line, &format!("{line}-{random:08x}"), 1),
    )
}

/// A parsed lesson.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Lesson {
    /// The lesson's identifier in result codes and links.
    pub id: String,
    /// The title, as plain text.
    pub title: String,
    /// A summary of one or two sentences for lists, as plain text. May be empty.
    pub summary: String,
    /// The approximate duration in minutes, if the author gives one.
    pub minutes: Option<u32>,
    /// The syllabus topics that the lesson covers.
    pub topics: Vec<String>,
    /// The language of the text (BCP 47), if the author gives one.
    pub language: Option<String>,
    /// The text before the first step, such as definitions.
    pub introduction: Prose,
    /// The steps, in order. There is at least one.
    pub steps: Vec<Rc<Step>>,
    /// The key points, shown after the last step.
    pub key_points: Prose,
    /// Notes for instructors.
    pub instructor_notes: Prose,
    /// Warnings about text that the parser accepted, but that is probably not what the author
    /// meant.
    #[serde(skip)]
    pub warnings: Vec<SourceError>,
    formulas: Vec<(Position, String)>,
}

/// A step of a lesson: a question, the runs that it is about, a task and an explanation.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Step {
    /// The step's name in progress and result codes: the lesson's identifier, a dot, and the step's
    /// own identifier.
    pub name: String,
    /// The heading, as plain text.
    pub title: String,
    /// The heading with its formulas preserved for typesetting.
    pub heading: Prose,
    /// The position of the heading in the lesson file.
    pub at: Position,
    /// The text shown before the learner answers.
    pub question: Prose,
    /// The text shown afterwards: the explanation, or the model answer.
    pub explanation: Prose,
    /// The step's simulation runs, if any; the first is displayed.
    pub runs: Vec<Run>,
    /// What the learner does.
    pub task: Task,
    /// The view before the answer: `stage`, `spacetime`, `table`, `path` or the name of a chart.
    pub start_view: Option<View>,
    /// The view that shows the answer.
    pub view: Option<View>,
    /// The parameter sweep that is plotted with the answer.
    pub plot: Option<Plot>,
    /// The node to whose local knowledge the display is restricted until the learner answers.
    #[serde(with = "stored::node")]
    pub through: Option<NodeId>,
    /// Whether the step is valid only with the author's seeds, so that learners get no personal
    /// seed.
    pub fixed_seed: bool,
    /// Whether the step has `seeds: personal`, so that its answer may differ from learner to
    /// learner.
    pub varies: bool,
    /// Whether the answer key was removed, so that answers are recorded but not graded.
    pub withheld: bool,
    /// The identifiers of the glossary terms that the step introduces.
    #[serde(deserialize_with = "stored::terms")]
    pub terms: Vec<&'static str>,
    /// The title of the earlier step whose runs this step reuses, if it has none of its own.
    runs_from: Option<String>,
    secrets: Vec<Secret>,
    start: Option<Query>,
    stop: Option<Query>,
    evidence: Option<Query>,
    exhibits: Vec<exhibit::ExhibitQuery>,
    figures: Vec<(String, Query)>,
    claims: Vec<Query>,
    /// For each option of a question that varies with the seed, the condition under which the
    /// option is correct.
    conditions: Vec<Query>,
    screen: Option<Screen>,
    /// The results that were computed in advance for the prebuilt tour: first for the step itself,
    /// and then for each choice.
    precomputed: Vec<precomputed::Precomputed>,
}

/// The name of a view, and where the lesson gives it.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct View {
    /// `stage`, `spacetime`, `table` (or its former name, `ledger`), `path` or the name of a chart.
    pub name: String,
    /// The position in the lesson file.
    pub at: Position,
}

/// The types of task.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Task {
    /// Read the text and watch the run.
    Read,
    /// Multiple choice; exactly one option is correct.
    Choice(Vec<Choice>),
    /// Enter a number.
    Number(Number),
    /// Select an event.
    Point(Point),
    /// Change the run until it reaches a goal.
    Goal(Box<Goal>),
    /// Answer in one's own words; the explanation is the model answer.
    OwnWords,
    /// Accuse the nodes that some logs prove faulty, or nobody.
    Accusation(Accusation),
}

/// An option of a multiple-choice question.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Choice {
    /// The text of the option.
    pub text: Prose,
    /// The reply to a learner who chooses this option. May be empty.
    pub reply: Prose,
    /// Whether this is the correct option with the lesson's own seeds. See
    /// [`Step::correct_option`].
    pub correct: bool,
    /// The option's position in the lesson file.
    pub at: Position,
}

/// A question whose answer is a number, computed from the runs.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Number {
    /// The unit shown beside the field; may be empty.
    pub unit: String,
    /// How far an answer may be off.
    pub tolerance: Tolerance,
    answer: Query,
}

/// How far a numeric answer may differ from the computed one.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Tolerance {
    /// The answer may differ by this amount.
    Absolute(f64),
    /// The answer may differ by this percentage of the computed answer.
    Percent(f64),
}

/// A task in which the learner selects an event.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Point {
    /// Plain text shown after a wrong selection; may be empty.
    pub hint: String,
    pub(super) accepted: Query,
}

impl Lesson {
    /// Parses a lesson file.
    ///
    /// # Errors
    /// Describes the first thing that is invalid, and where.
    pub fn parse(text: &str) -> Result<Self, SourceError> {
        parse::lesson(text)
    }

    /// Returns whether the lesson's text contains a formula.
    #[must_use]
    pub const fn has_formulas(&self) -> bool {
        !self.formulas.is_empty()
    }

    /// Returns whether the lesson opens with its introduction, rather than with its first step.
    #[must_use]
    pub fn opens_with_introduction(&self) -> bool {
        !self.introduction.is_empty() && self.steps.iter().all(|step| step.terms.is_empty())
    }

    /// Returns a paragraph that defines each term of `step`. A definition in the lesson's
    /// introduction takes precedence over the glossary.
    #[must_use]
    pub fn definitions(&self, step: &Step) -> Prose {
        let paragraph = |id: &&'static str| {
            let content = self
                .introduction
                .definition(id)
                .map(<[Node]>::to_vec)
                .or_else(|| {
                    let term = glossary::find(id)?;
                    Some(vec![
                        Node::Element(Tag::Strong, vec![Node::Text(t(term.name).into())]),
                        Node::Text(format!(": {}", t(term.definition))),
                    ])
                });
            Some(Node::Element(Tag::Paragraph, content?))
        };
        Prose(step.terms.iter().filter_map(paragraph).collect())
    }

    /// Returns the step with this [name](Step::name).
    #[must_use]
    pub fn step(&self, name: &str) -> Option<&Rc<Step>> {
        self.steps.iter().find(|step| step.name == name)
    }
}

impl Step {
    /// Returns the scenarios of all the step's runs, in order.
    ///
    /// # Errors
    /// Describes an invalid scenario, or names a system that must be loaded first.
    pub fn scenarios(&self) -> Result<Vec<Scenario>, SourceError> {
        self.scenarios_with(None)
    }

    /// Returns the scenarios of the step's runs, with `seed` instead of their own seeds if it is
    /// given. That seed also chooses among an accusation's cases.
    ///
    /// # Errors
    /// Fails as [`Step::scenarios`] does.
    pub fn scenarios_with(&self, seed: Option<u64>) -> Result<Vec<Scenario>, SourceError> {
        self.with_seed(self.written_scenarios()?, seed)
    }

    /// Reads the scenarios of the step's runs as the lesson writes them.
    pub(crate) fn written_scenarios(&self) -> Result<Vec<Scenario>, SourceError> {
        self.runs.iter().map(Run::scenario).collect()
    }

    /// Applies `seed`, if given, to the written scenarios. For an accusation, the case that the
    /// seed selects replaces the first scenario.
    pub(crate) fn with_seed(
        &self,
        mut scenarios: Vec<Scenario>,
        seed: Option<u64>,
    ) -> Result<Vec<Scenario>, SourceError> {
        if let (Some(accusation), Some(first)) = (self.accusation(), scenarios.first_mut())
            && let Some(case) = accusation.scenario(seed)?
        {
            *first = case;
        }
        if let Some(seed) = seed {
            scenarios
                .iter_mut()
                .for_each(|scenario| scenario.seed = seed);
        }
        Ok(scenarios)
    }

    /// Returns the scenarios for a learner with this seed. The seed applies only if the step [has a
    /// personal seed](Step::has_personal_seed).
    ///
    /// # Errors
    /// Fails as [`Step::scenarios`] does.
    pub fn scenarios_of_learner(&self, seed: Option<u64>) -> Result<Vec<Scenario>, SourceError> {
        self.scenarios_with(seed.filter(|_| self.has_personal_seed()))
    }

    /// Returns the index of the run that is shown beside the first run, if any.
    #[must_use]
    pub fn beside(&self) -> Option<usize> {
        (1..self.runs.len()).find(|index| !self.runs[*index].hidden)
    }

    /// Returns the time in milliseconds at which the step's run opens, if the lesson gives that
    /// time as a plain number.
    #[must_use]
    pub fn literal_start_ms(&self) -> Option<u64> {
        self.start.as_ref()?.text().parse().ok()
    }

    /// Returns the step's goal, or `None` if the step has another type of task.
    #[must_use]
    pub fn goal(&self) -> Option<&Goal> {
        match &self.task {
            Task::Goal(goal) => Some(goal),
            _ => None,
        }
    }

    /// Returns whether the step's task is to write a program.
    #[must_use]
    pub fn is_lab(&self) -> bool {
        self.goal().is_some_and(Goal::is_lab)
    }

    /// Returns the author's solution to the step's goal, if the lesson has one.
    ///
    /// # Errors
    /// Fails as [`Step::scenarios`] does.
    pub fn solution(&self) -> Result<Option<Scenario>, SourceError> {
        let solution = self.goal().and_then(|goal| goal.solution.as_ref());
        solution.map(Run::scenario).transpose()
    }

    /// Returns whether a learner with a course keyword gets their own seed for this step.
    #[must_use]
    pub const fn has_personal_seed(&self) -> bool {
        self.varies || !self.fixed_seed && matches!(self.task, Task::Goal(_) | Task::Point(_))
    }

    /// Returns the index of the correct option of a multiple-choice question. If the answer depends
    /// on the learner's seed, the result is `None` unless `outcome` is given.
    #[must_use]
    pub fn correct_option(&self, outcome: Option<&Outcome>) -> Option<usize> {
        match &self.task {
            Task::Choice(_) if self.varies => outcome?.option,
            Task::Choice(options) => options.iter().position(|option| option.correct),
            _ => None,
        }
    }

    /// Returns all texts of the step: the question, the options with their replies, and the
    /// explanation.
    pub(super) fn prose(&self) -> Vec<&Prose> {
        let mut texts = vec![&self.question];
        if let Task::Choice(options) = &self.task {
            texts.extend(
                options
                    .iter()
                    .flat_map(|option| [&option.text, &option.reply]),
            );
        }
        texts.push(&self.explanation);
        texts
    }
}

impl Task {
    /// Returns the identifier of this type of task in files and tables.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Read => "read",
            Self::Choice(_) => "choice",
            Self::Number(_) => "number",
            Self::Point(_) => "point",
            Self::Goal(_) => "goal",
            Self::OwnWords => "own-words",
            Self::Accusation(_) => "accusation",
        }
    }

    /// Returns whether the task is answered before the run's result is shown, so that only the
    /// first answer counts.
    #[must_use]
    pub const fn is_question(&self) -> bool {
        matches!(
            self,
            Self::Choice(_) | Self::Number(_) | Self::Accusation(_)
        )
    }
}

impl Number {
    /// Reads what a learner typed: with a decimal point or comma, and with or without the unit.
    ///
    /// Where a separator may also group thousands, as in `1,500`, both readings are returned.
    #[must_use]
    pub fn readings(&self, typed: &str) -> Vec<f64> {
        let typed = typed.trim().trim_end_matches(self.unit.as_str());
        let characters = typed.chars().filter(|character| !character.is_whitespace());
        let typed: String = characters
            .map(|character| if character == '−' { '-' } else { character })
            .collect();
        // Digits count as grouped only if the first group has one to three digits without a leading
        // zero, and every later group has three.
        let read = |group_separator: char, decimal_separator: char| {
            let (whole, fraction) = typed.split_once(decimal_separator).unwrap_or((&typed, ""));
            let mut groups = whole.split(group_separator);
            let first_group = groups.next()?.trim_start_matches(['-', '+']);
            let can_start_grouping =
                (1..=3).contains(&first_group.len()) && !first_group.starts_with('0');
            let is_well_grouped = groups.all(|digits| can_start_grouping && digits.len() == 3);
            let normalised = match fraction {
                "" => whole.replace(group_separator, ""),
                _ => format!("{}.{fraction}", whole.replace(group_separator, "")),
            };
            let number: f64 = normalised.parse().ok()?;
            (is_well_grouped && number.is_finite()).then_some(number)
        };
        let mut readings: Vec<f64> = read(',', '.').into_iter().chain(read('.', ',')).collect();
        readings.dedup();
        readings
    }

    /// Returns whether any reading of what a learner typed is within the tolerance of `answer`.
    #[must_use]
    pub fn accepts(&self, typed: &str, answer: f64) -> bool {
        /// Absorbs the rounding errors of binary fractions, as in 0.1 + 0.2.
        const EPSILON: f64 = 1e-9;
        let margin = match self.tolerance {
            Tolerance::Absolute(margin) => margin,
            Tolerance::Percent(percent) => answer.abs() * percent / 100.0,
        };
        let within = |typed: &f64| (typed - answer).abs() <= margin + EPSILON;
        self.readings(typed).iter().any(within)
    }
}

/// Translates a file of the built-in course into the current language. Only the prose changes, and
/// the headings that the parser treats as keywords stay in English.
#[must_use]
pub fn translated(text: &str) -> String {
    segments::replaced(text, &|english| {
        let mut sections = keywords::SECTIONS.iter();
        if sections.any(|section| section.eq_ignore_ascii_case(english)) {
            english.into()
        } else {
            t(english).into()
        }
    })
}
