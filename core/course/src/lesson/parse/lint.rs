//! Warns about headings and blocks that would show students more or less than the author meant.
//!
//! A lesson's headings decide what is hidden until the answer, and what only instructors see. A
//! small slip, such as a missing number sign or a misspelt `task`, is still valid Markdown but may
//! reveal the answer. The checks here are heuristics, so they only give warnings.

use super::{BlockKind, STEP_LEVEL, Section, Step, kind_of};
use crate::lesson::keywords::{EXPLANATIONS, PRIVATE, QUESTIONS};
use crate::lesson::markdown::{Block, Heading};
use quorumscope_engine::t;
use quorumscope_export::source::{self, Position, SourceError};

/// The fields of a run block that a scenario file does not have.
const RUN_FIELDS: [&str; 7] = [
    "preset", "link", "like", "faults", "label", "before", "hidden",
];

/// Returns a warning if a block is valid Markdown, but was probably meant as something else.
pub(super) fn likely_slip(at: Position, block: &Block) -> Option<SourceError> {
    let warning = match block {
        Block::Heading(heading) if heading.level == STEP_LEVEL && heading.is("", &EXPLANATIONS) => {
            t!("this heading begins a new step: an explanation begins with three number signs")
        }
        Block::Fenced(info, text) if kind_of(info).is_some() => {
            let warnings = match kind_of(info) {
                Some(BlockKind::Run(_)) if is_whole_scenario(text) => source::warnings(text),
                _ => source::yaml_warnings(text),
            };
            let warning = warnings.into_iter().next()?;
            let position_in_block = warning.position?;
            return Some(
                Position::new(at.line + position_in_block.line, position_in_block.column)
                    .with(warning.problem),
            );
        }
        Block::Fenced(info, text) if is_misspelled(info) || is_data(info, text) => {
            t!("this block is shown as code: a block with data begins with \"run\" or \"task\"")
        }
        _ => return None,
    };
    Some(at.refuse(warning))
}

/// Returns whether a run block can be read as a scenario file, because it has no field that only
/// lessons use.
fn is_whole_scenario(text: &str) -> bool {
    let mut keys = text.lines().filter_map(|line| line.split_once(':'));
    !keys.any(|(key, _)| RUN_FIELDS.contains(&key))
}

/// Returns a warning if a step's first subheading, which begins the explanation, seems to hide a
/// part of the question.
pub(super) fn hidden_question(blocks: &[(Position, Block)]) -> Option<SourceError> {
    let mut blocks = blocks.iter();
    let (at, heading) = blocks.find_map(|(at, block)| match block {
        Block::Heading(heading) if heading.level > STEP_LEVEL => Some((at, heading)),
        _ => None,
    })?;
    let task_follows = blocks.any(|(_, block)| match block {
        Block::Fenced(info, _) => matches!(kind_of(info), Some(BlockKind::Task)),
        block => matches!(block, Block::Options(_)),
    });
    let hides = task_follows && !heading.is("", &EXPLANATIONS) || heading.is("", &QUESTIONS);
    hides.then(|| at.refuse(t!("the text after this heading is hidden until the answer: within a question, use bold text as a heading")))
}

/// Returns a warning for each heading of a section for students that seems to address instructors.
pub(super) fn exposed_notes(section: &Section) -> impl Iterator<Item = SourceError> {
    let subheadings = section.blocks.iter().filter_map(|(at, block)| match block {
        Block::Heading(heading) => Some((*at, heading)),
        _ => None,
    });
    let headings = section
        .heading
        .iter()
        .map(|heading| (section.at, heading))
        .chain(subheadings);
    headings.filter(|(_, heading)| is_private(heading)).map(|(at, _)| at.refuse(t!("students see this section: notes for instructors belong under \"## For instructors\"")))
}

/// Returns a warning if a step inherits a run with hidden faults, but has a layout that shows
/// everything.
pub(super) fn exposed_secret(step: &Step) -> Option<SourceError> {
    let is_exposed = step.screen.is_some() && step.hides_faults();
    is_exposed.then(|| step.at.refuse(t!("this layout cannot hide the faults that an earlier step hides: give this step a run of its own")))
}

/// Returns whether a heading seems to address instructors or to announce the answers.
fn is_private(heading: &Heading) -> bool {
    let title = heading.title().to_lowercase();
    heading.is("instructor", &["answers", "solutions"])
        || heading.id.is_none() && PRIVATE.iter().any(|part| title.contains(part))
}

/// Returns whether the first word after a fence is one typing error away from `run` or `task`.
fn is_misspelled(info: &str) -> bool {
    let word = info.split_whitespace().next().unwrap_or_default();
    ["run", "task"]
        .iter()
        .any(|meant| strsim::osa_distance(word, meant) == 1)
}

/// Returns whether a block of code has the fields of a task or a run. A block that is marked `text`
/// is always taken as code.
fn is_data(info: &str, text: &str) -> bool {
    const OF_TASK: [&str; 5] = ["answer", "claims", "goal", "point", "witnesses"];
    const OF_RUN: [&str; 6] = [
        "protocol",
        "preset",
        "nodes",
        "behaviour",
        "workload",
        "until_ms",
    ];
    let has = |fields: &[&str], may_be_nested: bool| {
        let mut lines = text.lines().filter_map(|line| line.split_once(':'));
        lines.any(|(key, _)| {
            let name = key.trim_matches([' ', '{', '"']).to_lowercase();
            (may_be_nested || !key.starts_with(' ')) && fields.contains(&name.as_str())
        })
    };
    match info.to_lowercase().split_whitespace().next() {
        Some("text") => false,
        Some("quorumscope" | "scenario") => true,
        None | Some("yaml" | "yml" | "json") => has(&OF_TASK, true) || has(&OF_RUN, true),
        // A program may have such fields within its own objects.
        Some(_) => has(&OF_RUN, text.starts_with('{')),
    }
}
