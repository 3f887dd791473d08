//! Lessons, the built-in course, learners' progress, the glossary and the search.
//!
//! A [`lesson`] is a Markdown file, and [`library`] has those of the built-in course. The types of
//! this module describe the same course as the constant tables of [`chapters`].
//!
//! This crate is internal: programs use it as `quorumscope_core::course`.

pub mod assignment;
pub mod chapters;
pub mod curriculum;
pub mod finding;
pub mod glossary;
pub mod labs;
pub mod lesson;
pub mod library;
mod marking;
#[doc(hidden)]
pub mod prebuilt;
pub mod progress;
pub mod search;
pub mod trial;
pub mod variants;

pub use marking::{code, gradebook, intake, xapi};

use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::trace::Event;
use quorumscope_engine::world::World;
use quorumscope_systems::presets;
use quorumscope_systems::{self as systems, Absent, LISTED};
use std::fmt::{self, Debug};

/// A chapter of the course.
#[derive(Clone, Copy, Debug)]
pub struct Chapter {
    /// Its identifier in URLs.
    pub name: &'static str,
    /// Its title.
    pub title: &'static str,
    /// How many minutes it takes.
    pub minutes: u8,
    /// The topics of a distributed operating systems syllabus that it covers.
    pub covers: &'static [&'static str],
    /// A summary of one or two sentences.
    pub story: &'static str,
    /// Its steps, in order.
    pub steps: &'static [Step],
    /// The free-text question at its end.
    pub explain: &'static str,
    /// The key points to remember.
    pub recap: [&'static str; 3],
    /// Notes for teachers: which misconception to listen for, when to vote, what is simplified.
    pub teacher: &'static str,
}

/// One exercise of a chapter.
#[derive(Clone, Copy)]
pub struct Step {
    /// Its runs: the first is displayed, and the others run in the background.
    pub runs: &'static [Run],
    /// The time at which the displayed run is paused while the step is open, in milliseconds.
    pub from_ms: u32,
    /// The question or instruction.
    pub asks: &'static str,
    /// The explanation, shown afterwards.
    pub why: &'static str,
    /// The type of exercise.
    pub task: Task,
    /// Measured results to show with the answer, if the displayed run does not show them.
    pub shows: fn(&[&dyn World]) -> String,
    /// Whether the outcome depends on the seed of its runs, and may differ with another.
    pub own_seed: bool,
    /// The node to whose local knowledge the display is restricted until the learner answers.
    pub through: Option<NodeId>,
}

/// A scenario of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Run {
    /// A preset, by name.
    Named(&'static str),
    /// An inline scenario document.
    Written(&'static str),
}

/// A multiple-choice answer and, if it is wrong, the misconception behind it.
pub type Answer = (&'static str, &'static str);

/// Finds the deciding event in one of these runs.
pub type Decided = for<'a> fn(&[&'a dyn World]) -> Option<&'a Event>;

/// The types of exercise.
#[derive(Clone, Copy)]
pub enum Task {
    /// The learner picks one of three answers before the run shows which is correct.
    Predict {
        /// The answers, in the order in which they are shown.
        answers: [Answer; 3],
        /// The index of the answer that the runs confirm.
        right: fn(&[&dyn World]) -> Option<usize>,
        /// The deciding event of the displayed run.
        decides: Decided,
    },
    /// The learner changes the run until it reaches a goal.
    Do {
        /// The event at which the learner's run reaches the goal.
        reached: Decided,
        /// A scenario document that reaches it.
        solved: &'static str,
        /// What the learner may change.
        by: Means,
        /// How a solution is scored, if solutions differ in quality.
        score: Option<Score>,
    },
    /// The learner builds a configuration that must pass many runs.
    Build {
        /// The runs in which a configuration is tested.
        trials: fn(&Scenario) -> Vec<Scenario>,
        /// Whether one of those runs passed.
        holds: fn(&dyn World) -> bool,
        /// A scenario document that passes.
        solved: &'static str,
        /// How a solution is scored.
        score: Option<Score>,
    },
    /// The learner selects the deciding event.
    Point {
        /// The hint shown after a wrong selection.
        hint: &'static str,
        /// Whether an event is a correct selection.
        fits: fn(&dyn World, &Event) -> bool,
    },
}

/// What a learner may change to reach a goal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Means {
    /// Nothing: the run only has to be played.
    Play,
    /// Faults may be injected; the configuration is fixed.
    Faults,
    /// The configuration may be changed too.
    SetUp,
}

/// The scoring rule of a goal.
#[derive(Clone, Copy, Debug)]
pub struct Score {
    /// What is counted, such as `crashes`: the fewer, the better.
    pub counts: &'static str,
    /// Computes the count for a scenario.
    pub of: fn(&Scenario) -> u32,
    /// The highest count that earns three stars, and the highest that earns two.
    pub stars: [u32; 2],
}

impl Score {
    /// The stars of a scenario that reached the goal: one to three.
    #[must_use]
    pub fn of(&self, scenario: &Scenario) -> u8 {
        let count = (self.of)(scenario);
        let [three, two] = self.stars;
        1 + u8::from(count <= two) + u8::from(count <= three)
    }
}

impl Debug for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Step({})", self.asks)
    }
}

impl Debug for Task {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl Task {
    /// Its identifier in submission codes and files.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Predict { .. } => "predict",
            Self::Do { .. } => "do",
            Self::Build { .. } => "build",
            Self::Point { .. } => "point",
        }
    }
}

impl Run {
    /// The scenario.
    ///
    /// # Errors
    /// Names the system that must be loaded first, if there is one.
    pub fn scenario(self) -> Result<Scenario, Problem> {
        let document = match self {
            Self::Written(document) => document,
            Self::Named(name) => match presets::find(name) {
                Some(preset) => preset.document,
                None => return Err(not_here(name)),
            },
        };
        let scenario = Scenario::parse(document)?;
        // A system's metrics are loaded together with its presets and charts.
        match systems::unseen(scenario.spec.name) {
            Some(absent) => Err(missing(scenario.spec.name, Some(absent))),
            None => Ok(scenario),
        }
    }
}

impl Step {
    /// The scenarios of all its runs, the displayed one first.
    ///
    /// # Errors
    /// Names the system that must be loaded first, if there is one.
    pub fn scenarios(&self) -> Result<Vec<Scenario>, Problem> {
        self.runs.iter().map(|run| run.scenario()).collect()
    }

    /// Whether a scenario is valid for this step: if the configuration is fixed, only the script,
    /// the seed and the author's texts may differ.
    #[must_use]
    pub fn admits(&self, scenario: &Scenario) -> bool {
        let fixed = matches!(self.task, Task::Do { by, .. } if by != Means::SetUp);
        let plain = |scenario: &Scenario| Scenario {
            script: Vec::new(),
            seed: 0,
            ..scenario.unannotated()
        };
        let given = self.runs.first().map(|run| run.scenario());
        let same = |given: Scenario| plain(&given) == plain(scenario);
        !fixed || given.is_some_and(|given| given.is_ok_and(same))
    }
}

fn not_here(preset: &str) -> Problem {
    let mut listed = LISTED.iter();
    let found = listed.find(|listed| listed.presets.contains(&preset));
    missing(preset, found.map(|listed| Absent::Whole(listed.name)))
}

fn missing(what: &str, absent: Option<Absent>) -> Problem {
    Problem::new("", t!("{what} is not here", what)).lacking(absent)
}
