//! What a learner hands in: their progress as a code, and what of it can be reproduced.
//!
//! A code proves that its runs reach their goals, and nothing more: not who made them, when, or how
//! often it was tried. Predictions are claims.

use super::chapters;
use super::progress::{Progress, Record};
use super::trial::reaches;
use crate::engine::base::problem::Problem;
use crate::export::link::{self, ENGINE};
use crate::text;
use serde_json::Value;

/// What stands before a code in an address.
pub const MARK: &str = "#r=";

/// What came of holding a step against its run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Finding {
    /// The run reaches the goal, with so many stars where those are given.
    Reproduced(Option<u8>),
    /// It does, but with another seed than this learner has: the run is somebody else's.
    OtherSeed,
    /// It does not.
    NotReproduced,
    /// It does not, and another version of the engine made it.
    OtherVersion,
    /// A prediction, or a goal without its run: nothing can be held against it.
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

/// The code of what was done, without what was written in own words.
#[must_use]
pub fn encode(progress: &Progress) -> String {
    let mut document = progress.to_value();
    if let Some(fields) = document.as_object_mut() {
        fields.remove("words");
        fields.insert("engine".into(), ENGINE.into());
    }
    link::pack(&document)
}

/// Reads a code, or an address that ends with one; also says which version of the engine made it.
///
/// # Errors
/// Says in words what is wrong with it.
pub fn decode(text: &str) -> Result<(Progress, String), Problem> {
    let code = text.split_once(MARK).map_or(text, |(_, code)| code);
    let document = link::read_packed(code)?;
    let engine = document.get("engine").and_then(Value::as_str);
    let engine = engine.unwrap_or_default().into();
    Ok((Progress::from_value(&document)?, engine))
}

/// Runs again what a learner says of a step, and holds it against its goal.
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
