//! The scenario editor's draft: a form and a source text that describe the same scenario.
//!
//! Only one of the two is edited at a time. The other follows once the edited one is valid, so
//! neither ever overwrites what was typed into the other.

use crate::edit::annotations::{FieldError, Form};
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::yaml::may_have_comments;

/// An error in the source text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SourceProblem {
    /// What is wrong.
    pub message: String,
    /// The error's line and column, both counted from 1. Columns count characters.
    pub position: Option<(usize, usize)>,
    /// The later errors in the text, each with its position.
    pub further: Vec<String>,
}

/// How the source text relates to the form.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SourceState {
    /// The form is newer, so the source text must be regenerated.
    Outdated,
    /// The source is newer, and must be checked.
    Unchecked,
    /// The source is newer, and has an error.
    Invalid,
    /// The source and the form describe the same scenario.
    Current,
}

/// What has been entered in the editor.
#[derive(Clone, Debug)]
pub struct EditorDraft {
    /// The form.
    pub form: Form,
    /// The scenario that the form describes, or its errors.
    pub scenario: Result<Scenario, Vec<FieldError>>,
    /// The source text.
    pub source: String,
    /// Whether the source is newer or older than the form.
    pub state: SourceState,
    /// The error from the last check. The error stays until the next check, so that it does not
    /// flicker.
    pub problem: Option<SourceProblem>,
    /// Whether anything was entered that has not been applied.
    pub modified: bool,
    /// Whether the user has ever edited the source, as opposed to having it generated from the
    /// form.
    is_typed: bool,
}

impl EditorDraft {
    /// An unmodified draft of a scenario.
    #[must_use]
    pub fn of(scenario: &Scenario) -> Self {
        Self {
            form: Form::of(scenario),
            scenario: Ok(scenario.clone()),
            source: String::new(),
            state: SourceState::Outdated,
            problem: None,
            modified: false,
            is_typed: false,
        }
    }

    /// Changes the form.
    pub fn edit_form(&mut self, change: impl FnOnce(&mut Form)) {
        change(&mut self.form);
        self.scenario = self.form.scenario();
        (self.state, self.modified) = (SourceState::Outdated, true);
    }

    /// Replaces the source text, normalizing line endings to LF as a text area does.
    pub fn edit_source(&mut self, text: &str) {
        self.source = text.replace("\r\n", "\n").replace('\r', "\n");
        (self.state, self.modified, self.is_typed) = (SourceState::Unchecked, true, true);
    }

    /// Stores the source text that was generated from the form.
    pub fn written(&mut self, text: String) {
        (self.source, self.state) = (text, SourceState::Current);
    }

    /// Records the result of checking the source. A valid scenario also replaces the form.
    pub fn checked(&mut self, result: Result<Scenario, SourceProblem>) {
        (self.state, self.problem) = match result {
            Ok(scenario) => {
                self.form = Form::of(&scenario);
                self.scenario = Ok(scenario);
                (SourceState::Current, None)
            }
            Err(problem) => (SourceState::Invalid, Some(problem)),
        };
    }

    /// Returns whether the draft has text that a run would not keep: unapplied changes, or possibly
    /// comments.
    #[must_use]
    pub fn has_own_text(&self) -> bool {
        self.modified || self.is_typed && may_have_comments(&self.source)
    }

    /// The errors in the form.
    #[must_use]
    pub fn errors(&self) -> &[FieldError] {
        self.scenario.as_ref().err().map_or(&[], Vec::as_slice)
    }
}

/// Converts a line and column in a text to an offset, in the UTF-16 units that a text area counts.
#[must_use]
pub fn caret(text: &str, position: (usize, usize)) -> usize {
    let (line, column) = position;
    let mut lines = text.split_inclusive('\n');
    // Summing the lines above consumes them, so the iterator's next line is the caret's.
    let above = lines.by_ref().take(line.saturating_sub(1));
    let above: usize = above.flat_map(str::chars).map(char::len_utf16).sum();
    let caret_line = lines.next().unwrap_or_default().trim_end_matches('\n');
    let chars_before = caret_line.chars().take(column.saturating_sub(1));
    above + chars_before.map(char::len_utf16).sum::<usize>()
}
