//! The fingerprint of what a step asks: its runs, its options and its witnesses.
//!
//! A record of an instructor's own step holds the fingerprint that the step had when it was
//! answered, so that an edit of the lesson is noticed. The built-in course needs none: a changed
//! question gets a new identifier there, and its options are translated.

use super::{Figures, Step, Task};
use crate::progress::{Progress, Record, hash};
use quorumscope_export::link;
use quorumscope_export::source::SourceError;
use serde_json::{Value, json};

/// What a fingerprint begins with. No link code does, so earlier versions ignore it in [`Record::run`].
const PREFIX: &str = "q1.";
/// The key of the fingerprint in the view of a goal's run.
pub const KEY: &str = "asked";

/// The fingerprint of a step as this learner is given it. The students' copy has the same.
///
/// # Errors
/// Fails as [`Step::scenarios`] does.
pub fn of(step: &Step, progress: &Progress) -> Result<String, SourceError> {
    let seed = progress.seed(&step.name).filter(|_| step.varies);
    let scenarios = step.scenarios_with(seed)?;
    let runs: Value = scenarios
        .iter()
        .map(|it| it.unannotated().canonical())
        .collect();
    let offered: Value = match &step.task {
        Task::Choice(options) => {
            let texts = options.iter().map(|option| {
                let queries = option.text.placeholders().map(|it| it.query.text());
                queries.fold(option.text.plain(&Figures::default()), |all, it| all + it)
            });
            texts.collect()
        }
        Task::Number(number) => number.unit.as_str().into(),
        Task::Accusation(accusation) => accusation.witnesses(seed)?.into(),
        _ => Value::Null,
    };
    let hash = hash(&json!([step.task.name(), runs, offered]).to_string());
    Ok(format!("{PREFIX}{:08x}", (hash ^ hash >> 32) as u32))
}

/// Whether the contents of [`Record::run`] are a fingerprint, and not a run.
#[must_use]
pub fn is_one(run: &str) -> bool {
    run.starts_with(PREFIX)
}

/// The fingerprint in a record; older records have none.
fn recorded(record: &Record) -> Option<String> {
    let run = record.run.as_ref()?;
    match is_one(run) {
        true => Some(run.clone()),
        false => Some(link::read_packed(run).ok()?["view"][KEY].as_str()?.into()),
    }
}

/// Whether the learner answered another run or other options than the step has now.
///
/// # Errors
/// Fails as [`Step::scenarios`] does.
pub fn has_changed(step: &Step, progress: &Progress) -> Result<bool, SourceError> {
    match progress.steps.get(&step.name).and_then(recorded) {
        Some(then) => Ok(then != of(step, progress)?),
        None => Ok(false),
    }
}
