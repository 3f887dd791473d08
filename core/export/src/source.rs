//! Reads scenario files as people write them, in YAML or relaxed JSON, and reports errors with
//! their line.
//!
//! The engine accepts only a strict JSON document, so a file passes through three stages. First,
//! the text is parsed into a tree that remembers positions. Then its names and values are rewritten
//! to their standard spelling, and shorthands are expanded. Finally, [`Scenario::from_value`]
//! validates the result, and the path of any error leads back to a position in the tree.
//!
//! Files and links share the syntax of their values and parameters.

use crate::link;
use crate::values::{numbers, protocols, spelling};
use quorumscope_engine::base::json::{self, MAX_TEXT};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::borrow::Cow;
use std::fmt;
use tree::Node;

mod detect;
mod encoding;
mod fields;
mod fragment;
mod hints;
mod jsonc;
mod link_words;
mod node_lists;
mod node_numbers;
mod normalize;
mod outages;
mod overlay;
mod recovery;
mod regions;
mod shorthands;
mod tree;
mod warnings;
mod yaml;

pub use encoding::decode;
pub use encoding::{NamedEncoding, is_binary, with_encoding};
pub use fragment::Fragment;
pub(crate) use node_numbers::name_confusable_nodes;
pub use warnings::{warnings, yaml_warnings};

/// A position in a text; both numbers start at 1, and columns count characters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Position {
    /// The line.
    pub line: usize,
    /// The column.
    pub column: usize,
}

impl Position {
    /// Creates the position at this line and column.
    pub const fn new(line: usize, column: usize) -> Self {
        Self { line, column }
    }

    /// The beginning of a text.
    pub const START: Self = Self { line: 1, column: 1 };

    /// Returns the line of `text` at this position, without its line end.
    #[must_use]
    pub fn line_in(self, text: &str) -> Option<String> {
        let text = with_line_feeds(text);
        let line = text.lines().nth(self.line.checked_sub(1)?);
        line.map(String::from)
    }

    /// Returns the position just after `text`, given that `text` starts at `self`.
    pub fn after(self, text: &str) -> Self {
        match text.rsplit_once('\n') {
            Some((before, last)) => Self {
                line: self.line + 1 + before.matches('\n').count(),
                column: 1 + last.chars().count(),
            },
            None => Self {
                line: self.line,
                column: self.column + text.chars().count(),
            },
        }
    }

    /// Creates an error with this message at this position.
    pub fn refuse(self, message: impl Into<String>) -> SourceError {
        self.with(Problem::new("", message))
    }

    /// Attaches this position to a problem.
    pub fn with(self, problem: Problem) -> SourceError {
        SourceError {
            problem,
            position: Some(self),
        }
    }
}

/// An error in a scenario file, with its position if it has one.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct SourceError {
    /// What is wrong, and in which field.
    pub problem: Problem,
    /// The position of the error, or `None` if it concerns the whole file.
    pub position: Option<Position>,
}

impl From<Problem> for SourceError {
    fn from(problem: Problem) -> Self {
        Self {
            problem,
            position: None,
        }
    }
}

/// Converts the error to a problem whose message ends with the position.
impl From<SourceError> for Problem {
    fn from(error: SourceError) -> Self {
        let mut problem = error.problem;
        if let Some(Position { line, column }) = error.position {
            let message = &problem.message;
            problem.message = t!(
                "{message} (line {line} column {column})",
                message,
                line,
                column
            );
        }
        problem
    }
}

impl fmt::Display for SourceError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Problem::from(self.clone()).fmt(f)
    }
}

impl std::error::Error for SourceError {}

/// Reads the scenario in a text: a scenario file, a report or a recorded trace.
///
/// A scenario file is YAML or JSON, possibly in a Markdown code block. It has at most 1 MB and 64
/// levels of nesting.
///
/// # Errors
/// Describes what is invalid, and where.
pub fn scenario(text: &str) -> Result<Scenario, SourceError> {
    let text = with_line_feeds(text);
    let text = trace_header(&text).unwrap_or(&text);
    document(text).map(|(scenario, _)| scenario)
}

/// Returns up to 20 errors of a text that [`scenario`] rejects, in the order of their lines.
///
/// An error in the syntax or in the name of the system hides the others.
#[must_use]
pub fn errors(text: &str) -> Vec<SourceError> {
    let Err(first_error) = scenario(text) else {
        return Vec::new();
    };
    let is_field_error =
        first_error.position.is_some() && !first_error.problem.path.starts_with("scenario");
    match is_field_error.then(|| detect::parse(&with_line_feeds(text))) {
        Some(Ok(root)) => recovery::errors(root),
        _ => vec![first_error],
    }
}

/// Returns the link in a text that is not a scenario file, such as an email. See [`link::repair`].
///
/// # Errors
/// Fails if the text holds several links, or one whose end is uncertain.
pub fn link_in(text: &str) -> Result<Option<String>, Problem> {
    let text = with_line_feeds(text);
    let is_image = ["<svg", "<?xml"]
        .iter()
        .any(|start| text.trim_start().starts_with(start));
    let is_prose = || {
        // The lines of a log often begin with a bracket.
        !text.starts_with('[')
            && detect::syntax(&text).is_none()
            && detect::parse(&text).is_err_and(|error| error.position.is_none())
    };
    if text.len() <= MAX_TEXT && !is_image && (is_markdown_link(&text) || is_prose()) {
        link::repair(&text)
    } else {
        Ok(None)
    }
}

/// Whether a text begins as `[label](address)` does, and so only looks like a JSON list.
fn is_markdown_link(text: &str) -> bool {
    let label = text
        .trim_start()
        .strip_prefix('[')
        .and_then(|rest| rest.split_once(']'));
    label.is_some_and(|(_, rest)| rest.starts_with('('))
}

/// Returns the text without a byte order mark, and with LF for every line end.
pub fn with_line_feeds(text: &str) -> Cow<'_, str> {
    let text = text.trim_start_matches('\u{feff}');
    if text.contains('\r') {
        text.replace("\r\n", "\n").replace('\r', "\n").into()
    } else {
        text.into()
    }
}

/// Returns the text up to the end of its first line, if that line is a recording's header.
fn trace_header(text: &str) -> Option<&str> {
    let rest = text.trim_start();
    let first = rest.lines().next()?;
    json::parse(first).ok()?.get("scenario")?;
    Some(&text[..text.len() - rest.len() + first.len()])
}

/// Reads a text with LF line ends: its scenario, and the report around it if there is one.
pub(super) fn document(text: &str) -> Result<(Scenario, Option<Value>), SourceError> {
    if text.len() > MAX_TEXT {
        return Err(match detect::syntax(text) {
            Some(_) => Problem::new("", t!("is longer than {most} bytes", most = MAX_TEXT)),
            None => detect::refusal(text),
        }
        .into());
    }
    let mut root = detect::parse(text)?;
    let Some(embedded) = root.get_mut("scenario") else {
        return Ok((validated(&mut root)?, None));
    };
    let scenario = validated(embedded).map_err(|mut error| {
        let path = format!("scenario.{}", error.problem.path);
        error.problem.path = path.trim_end_matches('.').into();
        error
    })?;
    let recording = root.to_value();
    Ok((as_recorded(scenario, &recording), Some(recording)))
}

/// Gives the scenario of a report or of a trace's header the defaults of the version that recorded
/// it.
///
/// A report names no version, but it lists every parameter that its version had.
pub(super) fn as_recorded(scenario: Scenario, recording: &Value) -> Scenario {
    // A recording that names no version is treated as coming from the first.
    let oldest = recording.get("trace_hash").map(|_| "0.1.0");
    let version = recording["engine"].as_str().or(oldest);
    scenario.with_defaults_of(version.unwrap_or(link::ENGINE), &recording["scenario"])
}

/// Normalises and validates a parsed file. If a file with a preset fails, it is tried again with
/// the preset adapted to the file's sizes.
fn validated(root: &mut Node) -> Result<Scenario, SourceError> {
    overlay::drop_description(root);
    let has_preset = root
        .entries()
        .iter()
        .any(|entry| spelling::same(&entry.key, "preset"));
    let original = has_preset.then(|| root.clone());
    validated_once(root, false).or_else(|error| {
        *root = original.ok_or(error)?;
        validated_once(root, true)
    })
}

/// Makes one attempt to normalise and validate a file, and gives any error its position and a hint.
/// `is_retry` adapts the preset to the file's sizes.
fn validated_once(root: &mut Node, is_retry: bool) -> Result<Scenario, SourceError> {
    let (spec, faults) = normalize::scenario(root, is_retry)?;
    let origins = spec.map_or(Ok(Vec::new()), |spec| node_lists::expand(root, spec))?;
    let document = root.to_value();
    let scenario = Scenario::from_value(&document).map_err(|mut problem| {
        let (position, entry) = root.locate(&problem.path);
        let hint = entry.and_then(|entry| match spec {
            Some(spec) => hints::message(root, spec, &problem.path, entry),
            None if problem.path == "protocol" && problem.absent.is_none() => {
                protocols::misspelt(entry.value.text()?)
            }
            None => None,
        });
        if let Some(hint) = hint.or_else(|| hints::missing(root, spec?, &problem.path, entry)) {
            problem.message = hint;
        }
        if let Some(path) = node_lists::path_in_text(&problem.path, &origins) {
            problem.path = path;
        }
        position.with(problem)
    })?;
    faults.add_to(scenario, document)
}
