//! The fingerprint of what a step asks: its question, its runs, its options and its witnesses.
//!
//! A record of an instructor's own step holds the fingerprint that the step had when it was
//! answered, so that an edit of the lesson is noticed. The built-in course needs none: a changed
//! question gets a new identifier there, and its options are translated.
//!
//! Two lessons may use one name for different questions. So an answer that does not [`fit`] is
//! kept under the name `STEP@FINGERPRINT`, where no other answer replaces it.

use super::{Figures, Node, Run, Step, Tag, Task};
use crate::progress::{Progress, Record};
use quorumscope_engine::base::fnv;
use quorumscope_export::link;
use quorumscope_export::source::SourceError;
use serde_json::{Value, json};

/// What a fingerprint begins with. No link code does, so earlier versions ignore it in [`Record::run`].
const PREFIX: &str = "q2.";
/// What one begins with that does not cover the question's text.
const SETUP_PREFIX: &str = "q1.";
/// What joins a step's name and a fingerprint. No name has it.
const JOINT: char = '@';
/// The key of the fingerprint in the view of a goal's run.
pub const KEY: &str = "asked";

/// The fingerprint of a step as this learner is given it. The students' copy has the same, unless
/// it lacks a run of the explanation.
///
/// # Errors
/// Fails as [`Step::scenarios`] does.
pub fn step_fingerprint(step: &Step, progress: &Progress) -> Result<String, SourceError> {
    Ok(with_question(step, of_setup(step, progress)?))
}

/// Adds the question's text to the fingerprint of a step's setup.
fn with_question(step: &Step, mut asked: String) -> String {
    if step.question.is_empty() || step.title.contains('?') {
        write_words(&step.heading.0, &mut asked);
    }
    write_words(&step.question.0, &mut asked);
    digest(PREFIX, &asked)
}

/// Appends a text without its formatting, white space and footnotes, which a copy may change.
fn write_words(nodes: &[Node], words: &mut String) {
    for node in nodes {
        match node {
            Node::Text(text) => words.extend(text.split_whitespace()),
            Node::Placeholder(it) => words.extend(it.query.text().split_whitespace()),
            Node::Element(Tag::Footnote(_) | Tag::FootnoteMark(_), _) => {}
            Node::Element(_, content) => write_words(content, words),
        }
    }
}

fn digest(prefix: &str, text: &str) -> String {
    let hash = fnv::hash64(text.bytes());
    format!("{prefix}{:08x}", (hash ^ hash >> 32) as u32)
}

/// The fingerprint without the question's text, which saved attempts and codes of version 0.14 hold.
///
/// # Errors
/// Fails as [`Step::scenarios`] does.
pub fn of_setup(step: &Step, progress: &Progress) -> Result<String, SourceError> {
    of_runs(step, progress, |_| true)
}

/// The fingerprint of a setup with only those runs that `is_given` accepts.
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
    let offered: Value = match &step.task {
        Task::Choice(options) => {
            let texts = options.iter().map(|option| {
                let queries = option
                    .text
                    .placeholders()
                    .map(|placeholder| placeholder.query.text());
                queries.fold(option.text.plain(&Figures::default()), |all, it| all + it)
            });
            texts.collect()
        }
        Task::Number(number) => number.unit.as_str().into(),
        Task::Accusation(accusation) => accusation.witnesses(seed)?.into(),
        _ => Value::Null,
    };
    let setup = json!([step.task.name(), runs, offered]);
    Ok(digest(SETUP_PREFIX, &setup.to_string()))
}

/// Whether the contents of [`Record::run`] are a fingerprint, and not a run.
#[must_use]
pub fn is_one(run: &str) -> bool {
    run.starts_with(PREFIX) || run.starts_with(SETUP_PREFIX)
}

/// The fingerprint in a record; older records have none.
#[must_use]
pub fn recorded(record: &Record) -> Option<String> {
    let run = record.run.as_ref()?;
    if is_one(run) {
        Some(run.clone())
    } else {
        Some(link::read_packed(run).ok()?["view"][KEY].as_str()?.into())
    }
}

/// Whether the learner answered something else than the step asks now, as far as the record tells.
///
/// # Errors
/// Fails as [`Step::scenarios`] does.
pub(crate) fn has_changed(step: &Step, progress: &Progress) -> Result<bool, SourceError> {
    let then = progress.steps.get(&step.name).and_then(recorded);
    then.map_or(Ok(false), |then| Ok(!matches(step, progress, &then)?))
}

/// Whether a fingerprint is that of the step, or of the step in the students' copy.
fn matches(step: &Step, progress: &Progress, fingerprint: &str) -> Result<bool, SourceError> {
    let fits = |setup: String| setup == fingerprint || with_question(step, setup) == fingerprint;
    if fits(of_setup(step, progress)?) {
        return Ok(true);
    }
    let copy_differs = step.runs.iter().any(|run| run.is_in_explanation);
    Ok(copy_differs && fits(of_runs(step, progress, |run| !run.is_in_explanation)?))
}

/// The step of an answer that is kept apart under this name.
#[must_use]
pub fn step_of(name: &str) -> Option<&str> {
    Some(name.split_once(JOINT)?.0)
}

/// The names of the answers to other questions that a step's name has stood for.
#[must_use]
pub fn kept_apart(progress: &Progress, step: &str) -> Vec<String> {
    let names = progress.steps.iter().map(|(name, _)| name);
    names
        .filter(|name| step_of(name) == Some(step))
        .cloned()
        .collect()
}

/// Keeps a step's answer apart, if it has a fingerprint.
pub fn set_apart(progress: &mut Progress, step: &str) {
    if let Some(asked) = progress.steps.get(step).and_then(recorded) {
        progress.move_answer(step, &format!("{step}{JOINT}{asked}"));
    }
}

/// Leaves under a step's name only an answer to what it asks now, and keeps any other apart.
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
