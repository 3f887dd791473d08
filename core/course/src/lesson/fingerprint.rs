//! Computes the fingerprint of what a step asks: a hash of its question, its runs, its options and
//! its witnesses.
//!
//! When a learner answers a step of an instructor's own lesson, the record holds the fingerprint
//! that the step had at that time. A later edit of the lesson can then be noticed. The built-in
//! course needs no fingerprints: a changed question gets a new identifier there, and its options
//! are translated.
//!
//! Two lessons may use the same step name for different questions. An answer that does not [`fit`]
//! the current question is therefore kept apart under the name `STEP@FINGERPRINT`, where no other
//! answer replaces it.

use super::{Figures, Node, Run, Step, Tag, Task};
use crate::progress::{Progress, Record};
use quorumscope_engine::base::fnv;
use quorumscope_export::link;
use quorumscope_export::source::SourceError;
use serde_json::{Value, json};

/// The prefix of a fingerprint. No link code has this prefix, so earlier versions ignore a
/// fingerprint in [`Record::run`].
const PREFIX: &str = "q2.";
/// The prefix of a fingerprint that covers only the step's setup, without the question's text.
const SETUP_PREFIX: &str = "q1.";
/// The separator between a step's name and a fingerprint. No step name contains this character.
const JOINT: char = '@';
/// The key of the fingerprint in the view of a goal's run.
pub const KEY: &str = "asked";

/// Returns the fingerprint of a step as it is given to this learner. The students' copy of the
/// lesson has the same fingerprint, unless that copy lacks a run of the explanation.
///
/// # Errors
/// Fails as [`Step::scenarios`] does.
pub fn step_fingerprint(step: &Step, progress: &Progress) -> Result<String, SourceError> {
    Ok(with_question(step, of_setup(step, progress)?))
}

/// Extends the fingerprint of a step's setup with the question's text. The heading counts too if it
/// is the only text or is itself a question.
fn with_question(step: &Step, mut hashed_text: String) -> String {
    if step.question.is_empty() || step.title.contains('?') {
        write_words(&step.heading.0, &mut hashed_text);
    }
    write_words(&step.question.0, &mut hashed_text);
    digest(PREFIX, &hashed_text)
}

/// Appends the text of `nodes` to `words`, without formatting, white space and footnotes, which may
/// differ in a copy.
fn write_words(nodes: &[Node], words: &mut String) {
    for node in nodes {
        match node {
            Node::Text(text) => words.extend(text.split_whitespace()),
            Node::Placeholder(placeholder) => {
                words.extend(placeholder.query.text().split_whitespace());
            }
            Node::Element(Tag::Footnote(_) | Tag::FootnoteMark(_), _) => {}
            Node::Element(_, content) => write_words(content, words),
        }
    }
}

/// Hashes a text into a fingerprint: the prefix and eight hexadecimal digits.
fn digest(prefix: &str, text: &str) -> String {
    let hash = fnv::hash64(text.bytes());
    format!("{prefix}{:08x}", (hash ^ hash >> 32) as u32)
}

/// Returns the fingerprint without the question's text. Saved attempts and the result codes of
/// version 0.14 hold this form.
///
/// # Errors
/// Fails as [`Step::scenarios`] does.
pub fn of_setup(step: &Step, progress: &Progress) -> Result<String, SourceError> {
    of_runs(step, progress, |_| true)
}

/// Returns the fingerprint of a step's setup, counting only the runs that `is_given` accepts.
fn of_runs(
    step: &Step,
    progress: &Progress,
    is_given: fn(&Run) -> bool,
) -> Result<String, SourceError> {
    let seed = progress.seed(&step.name).filter(|_| step.varies);
    let scenarios = step.scenarios_with(seed)?;
    let runs: Value = scenarios
        .iter()
        .zip(&step.runs)
        .filter(|(_, run)| is_given(run))
        .map(|(scenario, _)| scenario.unannotated().canonical())
        .collect();
    let answer_options: Value = match &step.task {
        Task::Choice(options) => {
            let texts = options.iter().map(|option| {
                // The queries are appended, because the text is written without the values of its
                // placeholders.
                let queries = option
                    .text
                    .placeholders()
                    .map(|placeholder| placeholder.query.text());
                queries.fold(option.text.plain(&Figures::default()), |text, query| {
                    text + query
                })
            });
            texts.collect()
        }
        Task::Number(number) => number.unit.as_str().into(),
        Task::Accusation(accusation) => accusation.witnesses(seed)?.into(),
        _ => Value::Null,
    };
    let setup = json!([step.task.name(), runs, answer_options]);
    Ok(digest(SETUP_PREFIX, &setup.to_string()))
}

/// Returns whether the contents of [`Record::run`] are a fingerprint rather than a run.
#[must_use]
pub fn is_one(run: &str) -> bool {
    run.starts_with(PREFIX) || run.starts_with(SETUP_PREFIX)
}

/// Returns the fingerprint that is stored in a record. Older records have none.
#[must_use]
pub fn recorded(record: &Record) -> Option<String> {
    let run = record.run.as_ref()?;
    if is_one(run) {
        Some(run.clone())
    } else {
        Some(link::read_packed(run).ok()?["view"][KEY].as_str()?.into())
    }
}

/// Returns whether the learner answered a different question from the one that the step asks now. A
/// record without a fingerprint counts as unchanged.
///
/// # Errors
/// Fails as [`Step::scenarios`] does.
pub(crate) fn has_changed(step: &Step, progress: &Progress) -> Result<bool, SourceError> {
    let recorded_fingerprint = progress.steps.get(&step.name).and_then(recorded);
    recorded_fingerprint.map_or(Ok(false), |recorded_fingerprint| {
        Ok(!matches(step, progress, &recorded_fingerprint)?)
    })
}

/// Returns whether a fingerprint, in either form, belongs to the step or to the step in the
/// students' copy.
fn matches(step: &Step, progress: &Progress, fingerprint: &str) -> Result<bool, SourceError> {
    let fits = |setup: String| setup == fingerprint || with_question(step, setup) == fingerprint;
    if fits(of_setup(step, progress)?) {
        return Ok(true);
    }
    let copy_differs = step.runs.iter().any(|run| run.is_in_explanation);
    Ok(copy_differs && fits(of_runs(step, progress, |run| !run.is_in_explanation)?))
}

/// Returns the step's name within `STEP@FINGERPRINT`, or `None` if `name` does not belong to an
/// answer that is kept apart.
#[must_use]
pub fn step_of(name: &str) -> Option<&str> {
    Some(name.split_once(JOINT)?.0)
}

/// Returns the names of the answers that are kept apart for `step`, because they answer other
/// questions with the same name.
#[must_use]
pub fn kept_apart(progress: &Progress, step: &str) -> Vec<String> {
    let names = progress.steps.iter().map(|(name, _)| name);
    names
        .filter(|name| step_of(name) == Some(step))
        .cloned()
        .collect()
}

/// Moves a step's answer to the name `STEP@FINGERPRINT`, if the answer has a fingerprint.
pub fn set_apart(progress: &mut Progress, step: &str) {
    if let Some(fingerprint) = progress.steps.get(step).and_then(recorded) {
        progress.move_answer(step, &format!("{step}{JOINT}{fingerprint}"));
    }
}

/// Ensures that the answer under a step's name belongs to the question that the step asks now. Sets
/// any other answer apart, and brings back a matching answer that was set apart earlier.
///
/// # Errors
/// Fails as [`Step::scenarios`] does.
pub fn fit(step: &Step, progress: &mut Progress) -> Result<(), SourceError> {
    if has_changed(step, progress)? {
        set_apart(progress, &step.name);
    }
    for name in kept_apart(progress, &step.name) {
        if !progress.is_done(&step.name) && matches(step, progress, &name[step.name.len() + 1..])? {
            progress.move_answer(&name, &step.name);
        }
    }
    Ok(())
}
