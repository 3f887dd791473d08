//! The course: chapters in which a learner predicts, breaks and points at what decided, as data.
//!
//! Each chapter is a file in `course/chapters/`. What is right is never written down: it is read
//! off the runs of a step, and so is the event that decides it.

pub mod chapters;
pub mod code;
pub mod finding;
pub mod glossary;
pub mod progress;
pub mod search;
pub mod trial;
pub mod xapi;

use crate::engine::base::problem::Problem;
use crate::engine::model::protocol::NodeId;
use crate::engine::scenario::Scenario;
use crate::engine::trace::Event;
use crate::engine::world::World;
use crate::systems::presets;
use crate::systems::{self, Absent, LISTED};
use crate::t;
use std::fmt::{self, Debug};

/// A chapter of the course.
#[derive(Clone, Copy, Debug)]
pub struct Chapter {
    /// Its name in addresses.
    pub name: &'static str,
    /// Its title.
    pub title: &'static str,
    /// How many minutes it takes.
    pub minutes: u8,
    /// What of a course on distributed operating systems it is about.
    pub covers: &'static [&'static str],
    /// What it is about, in a sentence or two.
    pub story: &'static str,
    /// Its steps, in order.
    pub steps: &'static [Step],
    /// What is to be answered in one's own words at its end.
    pub explain: &'static str,
    /// What is to be kept of it.
    pub recap: [&'static str; 3],
    /// What a teacher should know: which mistake to listen for, when to vote, what is simplified.
    pub teacher: &'static str,
}

/// One thing to do.
#[derive(Clone, Copy)]
pub struct Step {
    /// The runs that it is about: the first is on stage, the others are made beside it.
    pub runs: &'static [Run],
    /// Where the run on stage stands while the step is open, in milliseconds.
    pub from_ms: u32,
    /// What is asked, or is to be done.
    pub asks: &'static str,
    /// The reason, told afterwards.
    pub why: &'static str,
    /// What sort of step it is.
    pub task: Task,
    /// What the runs have shown, in numbers: told with the answer, where the run on stage does not show it.
    pub shows: fn(&[&dyn World]) -> String,
    /// Whether it is so with the seed of its runs only, and may be otherwise with another.
    pub own_seed: bool,
    /// The node through whose eyes the run is seen until the answer: nothing is shown that it cannot know.
    pub through: Option<NodeId>,
}

/// A scenario of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Run {
    /// A prepared run, by its name.
    Named(&'static str),
    /// A document.
    Written(&'static str),
}

/// An answer that can be given, and the idea behind it if it is wrong.
pub type Answer = (&'static str, &'static str);

/// The event that decided something, in one of these runs.
pub type Decided = for<'a> fn(&[&'a dyn World]) -> Option<&'a Event>;

/// The sorts of step.
#[derive(Clone, Copy)]
pub enum Task {
    /// One of three answers is chosen before the run shows which is right.
    Predict {
        /// The answers, in the order in which they are shown.
        answers: [Answer; 3],
        /// Which of them the runs confirm, by its place.
        right: fn(&[&dyn World]) -> Option<usize>,
        /// The event of the run on stage that decides it.
        decides: Decided,
    },
    /// The run is changed until it reaches a goal.
    Do {
        /// The event with which the learner's run has reached it.
        reached: Decided,
        /// A document that reaches it.
        solved: &'static str,
        /// What it takes.
        by: Means,
        /// How good a run is that reached it, if some are better than others.
        score: Option<Score>,
    },
    /// A set-up is made that must hold in many runs.
    Build {
        /// The runs in which a set-up is tried.
        trials: fn(&Scenario) -> Vec<Scenario>,
        /// Whether one of them went well.
        holds: fn(&dyn World) -> bool,
        /// A document that holds.
        solved: &'static str,
        /// How good it is.
        score: Option<Score>,
    },
    /// The event is selected that decided it.
    Point {
        /// What helps who has selected another.
        hint: &'static str,
        /// Whether it is one of those that are meant.
        fits: fn(&dyn World, &Event) -> bool,
    },
}

/// What it takes to reach a goal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Means {
    /// The run has to be played.
    Play,
    /// Something is done to the run; its set-up stays.
    Faults,
    /// The set-up may be changed, too.
    SetUp,
}

/// What the stars of a goal are counted from.
#[derive(Clone, Copy, Debug)]
pub struct Score {
    /// What is counted, such as `crashes`: the fewer, the better.
    pub counts: &'static str,
    /// Counts it in a scenario.
    pub of: fn(&Scenario) -> u32,
    /// At most this much for three stars, and for two.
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
    /// Its name in codes and files.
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
    /// Says which system has to be fetched first, if one has.
    pub fn scenario(self) -> Result<Scenario, Problem> {
        let document = match self {
            Self::Written(document) => document,
            Self::Named(name) => match presets::find(name) {
                Some(preset) => preset.document,
                None => return Err(not_here(name)),
            },
        };
        let scenario = Scenario::parse(document)?;
        // What is measured of a run comes with all that there is to see of its system.
        match systems::unseen(scenario.spec.name) {
            Some(absent) => Err(missing(scenario.spec.name, Some(absent))),
            None => Ok(scenario),
        }
    }
}

impl Step {
    /// The scenarios of all its runs, the one on stage first.
    ///
    /// # Errors
    /// Says which system has to be fetched first, if one has.
    pub fn scenarios(&self) -> Result<Vec<Scenario>, Problem> {
        self.runs.iter().map(|run| run.scenario()).collect()
    }

    /// Whether a run is one of this step: where the set-up is given, another one has another goal.
    #[must_use]
    pub fn admits(&self, scenario: &Scenario) -> bool {
        let fixed = matches!(self.task, Task::Do { by, .. } if by != Means::SetUp);
        let plain = |scenario: &Scenario| Scenario {
            script: Vec::new(),
            seed: 0,
            ..scenario.clone()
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
