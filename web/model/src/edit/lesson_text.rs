//! Computes the edits that the lesson editor's buttons make to a lesson's Markdown.
//!
//! Each command, such as adding a step or capturing the current run, returns a single [`TextEdit`].
//! The commands find their place with an [`Outline`], which scans the text line by line. Unlike the
//! lesson parser, the outline accepts any text, because a draft is invalid much of the time.

mod outline;
mod skeleton;
#[cfg(test)]
mod tests;

pub use outline::{LessonSection, LineKind, Outline};
pub use skeleton::StepKind;

use outline::Block;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::trace::EventId;
use quorumscope_export::yaml;
use std::ops::Range;

/// A single replacement in a text, which one undo reverts. Offsets count bytes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TextEdit {
    /// The replaced range.
    pub range: Range<usize>,
    /// The replacement text.
    pub text: String,
    /// The selection after the edit, as a range of the new text.
    pub selection: Range<usize>,
}

/// The current run, playback position and view, as the fields of a lesson step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Capture {
    run: String,
    stop: Option<String>,
    view: String,
}

impl Capture {
    /// Captures a run at a selected event, or else at `now`. At time zero the step stops at the end.
    #[must_use]
    pub fn new(
        scenario: &Scenario,
        preset: Option<&Preset>,
        now: Time,
        event: Option<(EventId, Time)>,
        view: &str,
    ) -> Self {
        let run_block = match preset.filter(|preset| preset.scenario() == *scenario) {
            Some(preset) => format!("preset: {}\n", preset.name),
            None => yaml::write(scenario)
                .split_inclusive('\n')
                .filter(|line| !line.starts_with('#'))
                .collect(),
        };
        let stop = match event {
            Some((id, at)) => Some(format!("event(id = {id}) # {} ms", at.ms())),
            None => (now > Time::ZERO).then(|| now.ms().to_string()),
        };
        let view = view.into();
        Self {
            run: run_block,
            stop,
            view,
        }
    }
}

impl TextEdit {
    /// Returns `text` with the edit applied.
    #[must_use]
    pub fn applied(&self, text: &str) -> String {
        let before = &text[..self.range.start];
        let after = &text[self.range.end..];
        format!("{before}{}{after}", self.text)
    }

    /// Inserts a block between empty lines, and selects the first occurrence of `selected` in it.
    fn block(text: &str, at: usize, block: &str, selected: &str) -> Self {
        let (before, after) = text.split_at(at);
        let newlines_before = before
            .bytes()
            .rev()
            .take_while(|byte| *byte == b'\n')
            .count();
        // Add only as many line feeds as are missing for one empty line.
        let leading_newlines = if before.is_empty() {
            ""
        } else {
            &"\n\n"[newlines_before.min(2)..]
        };
        let trailing_newline = if after.is_empty() || after.starts_with('\n') {
            ""
        } else {
            "\n"
        };
        let start = at + leading_newlines.len() + block.find(selected).unwrap_or(0);
        Self {
            range: at..at,
            text: format!("{leading_newlines}{block}{trailing_newline}"),
            selection: start..start + selected.len(),
        }
    }
}

/// Writes the captured run, moment and view into the step at the caret. If the caret is outside any
/// step, adds a new step.
#[must_use]
pub fn use_capture(text: &str, caret: usize, capture: &Capture) -> TextEdit {
    let outline = Outline::of(text);
    let part = outline.part_at(caret);
    if !matches!(part.section, LessonSection::Step(_)) {
        let title = t!("New step");
        let step = format!("## {title} {{#{}}}\n", unused_id(text));
        let step = with_task(&with_run(&step, capture), capture);
        return TextEdit::block(text, outline.next_step_at(caret, true), &step, title);
    }
    let step = with_task(&with_run(&text[part.range.clone()], capture), capture);
    let run_start = Outline::of(&step)
        .blocks()
        .find_map(Block::as_run)
        .map(|block| block.range.start);
    let caret = part.range.start + run_start.unwrap_or(0);
    TextEdit {
        range: part.range.clone(),
        text: step,
        selection: caret..caret,
    }
}

/// Adds a working step after the one at the caret, and selects its title.
#[must_use]
pub fn add_step(text: &str, caret: usize, kind: StepKind) -> TextEdit {
    let outline = Outline::of(text);
    let insertion_point = outline.next_step_at(caret, false);
    let mut runs = outline.blocks().filter_map(Block::as_run);
    let needs_own_run = kind.needs_own_run(runs.any(|run| run.range.start < insertion_point));
    let step = kind.skeleton(&unused_id(text), needs_own_run);
    TextEdit::block(
        text,
        outline.next_step_at(caret, needs_own_run),
        &step,
        kind.title(),
    )
}

/// Adds a paragraph after the caret's line or block, and selects a part of it.
#[must_use]
pub fn add_paragraph(text: &str, caret: usize, paragraph: &str, selected: &str) -> TextEdit {
    let at = Outline::of(text).break_after(caret);
    TextEdit::block(text, at, &format!("{paragraph}\n"), selected)
}

/// The length of a text in the UTF-16 units that a text area counts.
#[must_use]
pub fn utf16_len(text: &str) -> u32 {
    text.encode_utf16().count() as u32
}

/// Converts a UTF-16 offset to a byte offset.
#[must_use]
pub fn byte_offset(text: &str, units: u32) -> usize {
    let mut units_so_far = 0;
    let mut remaining = text.char_indices().skip_while(|(_, character)| {
        units_so_far += character.len_utf16();
        units_so_far <= units as usize
    });
    remaining.next().map_or(text.len(), |(offset, _)| offset)
}

/// Returns the first identifier of the form `step-N` that the text does not use.
fn unused_id(text: &str) -> String {
    let mut ids = (1..=usize::MAX).map(|number| format!("step-{number}"));
    ids.find(|id| !text.contains(&format!("#{id}}}")))
        .unwrap_or_default()
}

/// Wraps `content` in a fenced block whose fence is longer than any in the content.
fn fenced(info: &str, content: &str) -> String {
    let longest_backtick_run = content
        .split(|character| character != '`')
        .map(str::len)
        .max();
    let fence = "`".repeat(longest_backtick_run.unwrap_or(0).max(2) + 1);
    format!("{fence}{info}\n{content}{fence}\n")
}

/// Replaces a step's first `run` block, keeping the block's name and label.
fn with_run(step: &str, capture: &Capture) -> String {
    let outline = Outline::of(step);
    let Some(old_run) = outline.blocks().find_map(Block::as_run) else {
        // The step has no `run` block yet, so insert one before its task and its explanation.
        let task = outline.blocks().find_map(Block::as_task);
        let at = task.map_or(usize::MAX, |task| task.range.start);
        let at = at.min(outline.question_end());
        return TextEdit::block(step, at, &fenced("run", &capture.run), "").applied(step);
    };
    let mut lines = step[old_run.content.clone()].split_inclusive('\n');
    let label = lines.find(|line| line.starts_with("label:"));
    let content = format!("{}{}", label.unwrap_or_default(), capture.run);
    let mut step = step.to_owned();
    step.replace_range(old_run.range.clone(), &fenced(old_run.info, &content));
    step
}

/// Returns a step with the captured `stop` and `view` in its task block, which is added if missing.
fn with_task(step: &str, capture: &Capture) -> String {
    let set = |fields: &str| {
        let fields = with_field(fields, "stop", capture.stop.as_deref());
        with_field(&fields, "view", Some(&capture.view))
    };
    let outline = Outline::of(step);
    let Some(old_task) = outline.blocks().find_map(Block::as_task) else {
        let task = fenced("task", &set(""));
        return TextEdit::block(step, outline.question_end(), &task, "").applied(step);
    };
    let task = fenced(old_task.info, &set(&step[old_task.content.clone()]));
    let mut step = step.to_owned();
    step.replace_range(old_task.range.clone(), &task);
    step
}

/// Sets or removes a top-level field of a YAML block, with its continuation lines.
fn with_field(fields: &str, name: &str, value: Option<&str>) -> String {
    let mut new_line = value.map(|value| format!("{name}: {value}\n"));
    let mut result = String::new();
    let mut is_in_field = false;
    for line in fields.lines() {
        let key = line.split_once(':').map(|(key, _)| key.trim_end());
        // The field spans the line with its key and the indented lines that follow.
        is_in_field = is_in_field && line.starts_with(' ')
            || key.is_some_and(|key| key.eq_ignore_ascii_case(name));
        if is_in_field {
            result.extend(new_line.take());
        } else {
            result.extend([line, "\n"]);
        }
    }
    // If the field was not found, its line is still pending and goes at the end.
    result.extend(new_line);
    result
}
