//! Finds the scenario in a text, and distinguishes JSON, YAML and Markdown from other files.
//!
//! Users may supply any file, and almost any text is valid YAML. A text is therefore treated as a
//! scenario only if its top-level keys resemble a scenario's. Other files get one plain error
//! instead of a confusing syntax error.

use super::tree::Node;
use super::{Position, SourceError, fields, jsonc, spelling, yaml};
use crate::link;
use quorumscope_engine::base::json::closest;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::top_level::{self, FieldType, Purpose, TOP_LEVEL_FIELDS};
use quorumscope_engine::t;

/// Only this many top-level fields decide whether a document is a scenario.
const MAX_EXAMINED: usize = 32;
/// Only this many code blocks are searched for a scenario.
const MAX_BLOCKS: usize = 1000;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Syntax {
    Json,
    Yaml,
}

/// Parses a scenario or a report, which may stand in a Markdown code block.
pub(super) fn parse(text: &str) -> Result<Node, SourceError> {
    let is_object = jsonc::after_comments(text).starts_with('{');
    // A YAML text, such as a description, may contain an indented code block.
    let is_fenced = text.lines().any(|line| fence(line).is_some());
    if !is_object && (is_fenced || syntax(text) != Some(Syntax::Yaml)) {
        let blocks = code_blocks(text).into_iter().take(MAX_BLOCKS);
        let mut scenario_blocks = blocks.filter(|(_, block)| !matches!(whole(block), Ok(None)));
        match (scenario_blocks.next(), scenario_blocks.next()) {
            (Some((first_line, _)), Some((line, _))) => {
                return Err(Position { line, column: 1 }.refuse(t!(
                    "a second code block with a scenario begins here, after that on line {first}: keep one",
                    first = first_line
                )));
            }
            (Some((line, block)), None) => {
                // Leading line feeds keep the line numbers of errors equal to those in the file.
                let in_place = "\n".repeat(line) + block;
                return whole(&in_place)?.ok_or_else(|| refusal(text).into());
            }
            (None, _) => {}
        }
    }
    whole(text)?.ok_or_else(|| refusal(text).into())
}

/// Returns the error for a file that holds no scenario.
pub(super) fn refusal(text: &str) -> Problem {
    let message = match text.trim() {
        "" => t!("it is empty"),
        _ => t!("it holds no scenario (YAML or JSON), report, recorded trace or link"),
    };
    Problem::new("", message)
}

/// Whether a text may be a single JSON document, as opposed to JSON Lines.
fn may_be_document(text: &str) -> bool {
    let text = text.trim_start();
    let is_object = |line: &str| line.starts_with('{') && line.trim_end().ends_with('}');
    let mut lines = text.lines().filter(|line| !line.trim().is_empty());
    let is_json_lines = lines.next().is_some_and(is_object) && lines.next().is_some_and(is_object);
    let list = text.strip_prefix('[');
    let list = list.is_some_and(|rest| !rest.starts_with(char::is_alphabetic));
    (text.starts_with('{') || list) && !is_json_lines
}

/// Parses a whole text; `None` if it is some other kind of file.
fn whole(text: &str) -> Result<Option<Node>, SourceError> {
    let root = match syntax(text) {
        Some(Syntax::Json) => jsonc::parse(text)?,
        Some(Syntax::Yaml) => yaml::parse(text)?,
        None => return Ok(None),
    };
    let entries = root.entries().iter();
    let fields = entries.map(|entry| (entry.key.as_str(), entry.value.text().unwrap_or_default()));
    Ok((root.is_object() && resembles(fields)).then_some(root))
}

/// Returns the syntax in which a text may be a scenario, if any.
///
/// Nearly any text is valid YAML, so YAML is assumed only if lines start with scenario fields.
pub(super) fn syntax(text: &str) -> Option<Syntax> {
    if may_be_document(jsonc::after_comments(text)) {
        return Some(Syntax::Json);
    }
    let skipped = |line: &str| {
        let marks = ["#", "//", "/*", "-", "%YAML", "..."];
        line.is_empty() || marks.iter().any(|mark| line.starts_with(mark))
    };
    let lines = text
        .lines()
        .map(|line| line.strip_prefix("--- ").unwrap_or(line));
    let mut lines = lines.filter(|line| !skipped(line.trim())).peekable();
    let first_line = *lines.peek()?;
    if first_line.trim_start().starts_with('{') {
        // An object in flow style, after YAML's comments or document marker.
        let is_yaml = text.trim_start().starts_with(['#', '-', '%']);
        return is_yaml.then_some(Syntax::Yaml);
    }
    let indent = |line: &str| {
        line.chars()
            .take_while(|character| character.is_whitespace())
            .count()
    };
    let top_level_lines = lines.filter(|line| indent(line) <= indent(first_line));
    let fields = top_level_lines.map(|line| line.split_once(':').unwrap_or_default());
    let fields = fields.map(|(key, value)| (key.trim().trim_matches(['"', '\'']), value));
    (resembles(fields) && !text.contains('\0')).then_some(Syntax::Yaml)
}

/// Returns whether these top-level keys, each with its value's text, are those of a scenario or a
/// report.
///
/// A scenario field scores 2, and a common, misspelt or misplaced field scores 1. The mean must
/// reach 1.
fn resembles<'a>(fields: impl Iterator<Item = (&'a str, &'a str)>) -> bool {
    let mut score = 0;
    let mut count = 0;
    for (key, value) in fields.take(MAX_EXAMINED) {
        let is_misplaced = || {
            let mut systems = registry::known().into_iter();
            let field = key.split('.').next().unwrap_or(key);
            systems.any(|spec| !fields::paths_of(field, spec).is_empty()) || link::is_parameter(key)
        };
        score += match spelling::find(key, TOP_LEVEL_FIELDS) {
            Some("protocol") if spelling::find(value, &registry::names()).is_some() => return true,
            Some(field) if is_common(field) => 1,
            Some(_) => 2,
            None if key == "scenario" => return true,
            None if matches!(key, "network" | "latency_ms") => 1,
            None if key.is_empty() => 0,
            None if matches!(key, "n" | "f" | "preset" | "faults") => 2,
            None if key == "system" && spelling::find(value, &registry::names()).is_some() => {
                return true;
            }
            None => usize::from(closest(key, TOP_LEVEL_FIELDS).is_some() || is_misplaced()),
        };
        count += 1;
    }
    score >= count
}

/// Whether many other documents have this scenario field too.
fn is_common(name: &str) -> bool {
    top_level::find(name).is_some_and(|field| {
        field.value_type == FieldType::Text || field.purpose == Purpose::Annotation
    })
}

/// Returns the run of backticks or tildes with which a line begins, if it has at least three.
fn fence(line: &str) -> Option<&str> {
    let mark = line
        .chars()
        .next()
        .filter(|mark| matches!(mark, '`' | '~'))?;
    let length = line.len() - line.trim_start_matches(mark).len();
    (length >= 3).then(|| &line[..length])
}

/// Returns the contents of Markdown's fenced code blocks, each with the line of its opening fence.
fn code_blocks(text: &str) -> Vec<(usize, &str)> {
    let mut blocks = Vec::new();
    let mut offset = 0;
    // An open block is recorded as the line of its fence, the offset of its content, and the fence
    // itself.
    let mut open_block: Option<(usize, usize, &str)> = None;
    for (number, line) in (1..).zip(text.split_inclusive('\n')) {
        let end = offset + line.len();
        match (open_block, fence(line.trim_start())) {
            (None, Some(mark)) => open_block = Some((number, end, mark)),
            (Some((fence_line, start, opening)), Some(mark)) if mark.starts_with(opening) => {
                blocks.push((fence_line, &text[start..offset]));
                open_block = None;
            }
            _ => {}
        }
        offset = end;
    }
    // A block that is never closed extends to the end of the text.
    blocks.extend(open_block.map(|(fence_line, start, _)| (fence_line, &text[start..])));
    blocks
}
