//! The form for a scenario's annotations: its title, description, notes and node names.
//!
//! The form has no rules of its own beyond reading numbers. It writes its texts into a scenario
//! document, lets the scenario parser check that document, and maps each error back to a field.

use crate::edit::number::parse_lenient;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use serde_json::{Value, json};

/// A text field of the form, ordered as its sections are.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum AnnotationField {
    /// The title.
    Title,
    /// The description.
    Description,
    /// The time of the note in this row.
    Time(usize),
    /// The text of the note in this row.
    Text(usize),
    /// The name of the node with this number.
    Name(usize),
}

/// A validation error from the scenario parser.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldError {
    /// The field; `None` if no single field is the cause.
    pub field: Option<AnnotationField>,
    /// What is wrong.
    pub message: String,
}

/// A note as typed into the form. A note without text is left out of the scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NoteRow {
    /// The note's time in milliseconds.
    pub time: String,
    /// The note's text.
    pub text: String,
    /// Whether playback pauses at the note.
    pub pause: bool,
}

/// The contents of the form.
#[derive(Clone, Debug, PartialEq)]
pub struct Form {
    /// The scenario without annotations.
    pub base: Scenario,
    /// The title.
    pub title: String,
    /// The description.
    pub description: String,
    /// The notes, in the order of their rows.
    pub notes: Vec<NoteRow>,
    /// A name for each node; empty if it has none.
    pub names: Vec<String>,
}

impl Form {
    /// The form with a scenario's annotations filled in.
    #[must_use]
    pub fn of(scenario: &Scenario) -> Self {
        let notes = scenario.notes().into_iter().map(|note| NoteRow {
            time: note.at.ms().to_string(),
            text: note.text,
            pause: note.pause,
        });
        let names =
            (0..scenario.total_nodes()).map(|node| scenario.membership.explicit_name(NodeId(node)));
        Self {
            base: scenario.unannotated(),
            title: scenario.title(),
            description: scenario.description(),
            notes: notes.collect(),
            names: names.map(|name| name.unwrap_or_default().into()).collect(),
        }
    }

    /// Replaces the text of a field.
    pub fn set(&mut self, field: AnnotationField, text: String) {
        let slot = match field {
            AnnotationField::Title => Some(&mut self.title),
            AnnotationField::Description => Some(&mut self.description),
            AnnotationField::Time(row) => self.notes.get_mut(row).map(|note| &mut note.time),
            AnnotationField::Text(row) => self.notes.get_mut(row).map(|note| &mut note.text),
            AnnotationField::Name(node) => self.names.get_mut(node),
        };
        if let Some(slot) = slot {
            *slot = text;
        }
    }

    /// Returns the scenario with the form's annotations.
    ///
    /// # Errors
    /// Lists every field that is invalid.
    pub fn scenario(&self) -> Result<Scenario, Vec<FieldError>> {
        let mut errors = Vec::new();
        let (mut document, rows) = self.document(&mut errors);
        // The parser stops at its first error, so each invalid value is replaced to find the next.
        loop {
            let problem = match Scenario::from_value(&document) {
                Ok(scenario) if errors.is_empty() => return Ok(scenario),
                Ok(_) => return Err(errors),
                Err(problem) => problem,
            };
            let field = replace_invalid_value(&mut document, &problem.path, &rows);
            // Stop if no field can be blamed, or if replacing the field's value did not help.
            if field.is_none() || errors.iter().any(|error| error.field == field) {
                let field = None;
                let message = problem.to_string();
                errors.push(FieldError { field, message });
                return Err(errors);
            }
            let message = problem.message.clone();
            errors.push(FieldError { field, message });
        }
    }

    /// Returns the scenario as JSON, and the form row of each note in it. Times that are not
    /// numbers are added to `errors`.
    fn document(&self, errors: &mut Vec<FieldError>) -> (Value, Vec<usize>) {
        let mut notes = Vec::new();
        let mut rows = Vec::new();
        for (row, note) in self.notes.iter().enumerate() {
            if note.text.trim().is_empty() {
                continue;
            }
            let at = parse_lenient(&note.time).unwrap_or_else(|message| {
                let field = Some(AnnotationField::Time(row));
                errors.push(FieldError { field, message });
                0.0
            });
            notes.push(json!({ "at_ms": at, "text": note.text, "pause": note.pause }));
            rows.push(row);
        }
        let mut document = self.base.canonical();
        document["title"] = self.title.as_str().into();
        document["description"] = self.description.as_str().into();
        document["notes"] = notes.into();
        document["names"] = self.names.iter().map(|name| name.trim()).collect();
        (document, rows)
    }
}

/// Puts a valid value at the parser's `path`, and returns the form's field for it.
fn replace_invalid_value(
    document: &mut Value,
    path: &str,
    rows: &[usize],
) -> Option<AnnotationField> {
    let segments: Vec<&str> = path
        .split(['[', ']', '.'])
        .filter(|part| !part.is_empty())
        .collect();
    let row = |index: &str| rows.get(index.parse::<usize>().ok()?).copied();
    let (field, valid_value) = match segments[..] {
        ["title"] => (AnnotationField::Title, json!("")),
        ["description"] => (AnnotationField::Description, json!("")),
        ["notes", index, "at_ms"] => (AnnotationField::Time(row(index)?), json!(0)),
        ["notes", index, "text"] => (AnnotationField::Text(row(index)?), json!("-")),
        ["names", node] => (AnnotationField::Name(node.parse().ok()?), Value::Null),
        _ => return None,
    };
    *document.pointer_mut(&format!("/{}", segments.join("/")))? = valid_value;
    Some(field)
}
