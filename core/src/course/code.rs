//! Submission codes: a learner's progress encoded as text, and its verification by replay.
//!
//! A code proves only that its runs reach their goals: not who made them, when, or in how many
//! attempts. Predictions cannot be verified.

use super::chapters;
use super::progress::{Progress, Record};
use super::trial::reaches;
use crate::engine::base::problem::Problem;
use crate::export::link::{self, ENGINE};
use crate::text;
use serde_json::Value;

/// The prefix of a code in a URL.
pub const MARK: &str = "#r=";

/// The result of verifying a step by replaying its run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Finding {
    /// The run reaches the goal, with its stars if the step is scored.
    Reproduced(Option<u8>),
    /// The run reaches the goal, but not with this learner's seed: it is somebody else's.
    OtherSeed,
    /// The run does not reach the goal.
    NotReproduced,
    /// The run does not reach the goal, and was made by another version of the engine.
    OtherVersion,
    /// A prediction, or a goal without its run: it cannot be verified.
    Claimed,
    /// This course has no such step.
    Unknown,
}

impl Finding {
    /// Its name in tables.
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

/// Decodes a code, or a URL that ends with one; also returns the engine version that made it.
///
/// # Errors
/// Describes why the code is invalid.
pub fn decode(text: &str) -> Result<(Progress, String), Problem> {
    let code = text.split_once(MARK).map_or(text, |(_, code)| code);
    let document = link::read_packed(code)?;
    let engine = document.get("engine").and_then(Value::as_str);
    let engine = engine.unwrap_or_default().into();
    Ok((Progress::from_value(&document)?, engine))
}

/// Replays the run that a learner submitted for a step, and checks it against the step's goal.
#[must_use]
pub fn check(progress: &Progress, name: &str, record: &Record, engine: &str) -> Finding {
    let Some(step) = chapters::step(name) else {
        return Finding::Unknown;
    };
    let run = record.run.as_ref().filter(|_| record.is_checked(name));
    let Some(run) = run else {
        return Finding::Claimed;
    };
    let scenario = link::decode(run).ok().map(|(scenario, _)| scenario);
    let reached = scenario
        .as_ref()
        .and_then(|scenario| reaches(step, scenario));
    let seed = progress.seed(name).filter(|_| !step.own_seed);
    let theirs = seed.is_none() || seed == scenario.map(|scenario| scenario.seed);
    match reached {
        Some(_) if !theirs => Finding::OtherSeed,
        Some(stars) => Finding::Reproduced(stars),
        None if engine != ENGINE => Finding::OtherVersion,
        None => Finding::NotReproduced,
    }
}
