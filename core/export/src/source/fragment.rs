//! Parses YAML or JSON that is embedded in another file, such as a lesson. Positions and errors
//! refer to the lines of that file.

use super::tree::{Content, Entry, Node};
use super::{Position, SourceError, jsonc, overlay, spelling, validated, yaml};
use quorumscope_engine::base::json::unknown;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::{t, text};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::rc::Rc;

/// A value with its position. Keys match regardless of letter case and separators.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Fragment(Node);

impl Fragment {
    /// Parses the fields of a block whose first line is line `line` of its file; it may be empty.
    pub fn fields(text: &str, line: usize) -> Result<Self, SourceError> {
        let at = Position { line, column: 1 };
        let mut lines = text.lines().map(str::trim);
        if lines.all(|line| line.is_empty() || line.starts_with('#')) {
            return Ok(Self(Node::of(&Value::Object(serde_json::Map::new()), at)));
        }
        // Leading line feeds make the parser count lines as the enclosing file does.
        let in_place = "\n".repeat(line - 1) + text;
        let root = if jsonc::after_comments(text).starts_with('{') {
            jsonc::parse(&in_place).or_else(|_| yaml::parse(&in_place))?
        } else {
            yaml::parse(&in_place)?
        };
        Self(root).object()
    }

    /// Returns `self` if it is an object, and an error otherwise.
    pub fn object(self) -> Result<Self, SourceError> {
        if self.0.is_object() {
            Ok(self)
        } else {
            Err(self.refuse(t!("expected fields such as \"name: value\"")))
        }
    }

    /// Returns the position at which the value begins.
    pub const fn at(&self) -> Position {
        self.0.at
    }

    /// Creates an error at this value's position.
    pub fn refuse(&self, message: impl Into<String>) -> SourceError {
        self.at().refuse(message)
    }

    /// Removes a field and returns its value, unless that is empty.
    pub fn take(&mut self, key: &str) -> Option<Self> {
        let value = self.0.take(key)?.value;
        (!value.is_null()).then_some(Self(value))
    }

    /// Rejects a field that is not among `keys`.
    pub fn only(&self, keys: &[&'static str]) -> Result<(), SourceError> {
        let mut entries = self.0.entries().iter();
        match entries.find(|entry| spelling::find(&entry.key, keys).is_none()) {
            Some(entry) => Err(entry.at.refuse(unknown(text!("field"), &entry.key, keys))),
            None => Ok(()),
        }
    }

    /// Returns the fields that `take` has not removed, in order.
    pub fn into_fields(mut self) -> Vec<(String, Self)> {
        let entries = self.0.entries_mut().map(std::mem::take).unwrap_or_default();
        let field = |entry: Entry| (entry.key, Self(entry.value));
        entries.into_iter().map(field).collect()
    }

    /// Returns whether the value is written as a list.
    pub const fn is_list(&self) -> bool {
        matches!(self.0.content, Content::List(_))
    }

    /// Returns the items of a list. Any other value counts as a list of one item.
    pub fn into_items(self) -> Vec<Self> {
        match self.0.content {
            Content::List(items) => items.into_iter().map(Self).collect(),
            _ => vec![self],
        }
    }

    /// Returns the text of a scalar, without surrounding white space.
    pub fn text(&self) -> Result<&str, SourceError> {
        let refusal =
            || t!("expected a text: put it in quotes if it contains a colon or a bracket");
        let text = self.0.text().map(str::trim);
        text.ok_or_else(|| self.refuse(refusal()))
    }

    /// Returns the entry of `names` that this scalar matches, ignoring case and separators.
    pub fn name(&self, names: &[&'static str]) -> Result<&'static str, SourceError> {
        let text = self.text()?;
        spelling::find(text, names).ok_or_else(|| self.refuse(unknown(text!("value"), text, names)))
    }

    /// Parses the value as a whole number from 0 to `most`.
    pub fn whole(&self, most: u32) -> Result<u32, SourceError> {
        let number = self.0.text().and_then(|text| text.trim().parse().ok());
        let refusal = || self.refuse(t!("must be a whole number from 0 to {most}", most));
        number.filter(|number| *number <= most).ok_or_else(refusal)
    }

    /// Lays `overlays` over a document, one after the other, and returns the resulting scenario.
    ///
    /// An error within the document itself is reported at `at`.
    pub fn scenario(
        document: &Value,
        at: Position,
        overlays: &[Rc<Self>],
    ) -> Result<Scenario, SourceError> {
        let overlay_entries = Vec::from_iter(
            overlays
                .iter()
                .flat_map(|overlay| overlay.0.entries())
                .cloned(),
        );
        let read = |is_retry| {
            let mut document = document.clone();
            overlay::resize(&mut document, &overlay_entries, is_retry);
            let mut root = Node::of(&document, at);
            for fields in overlays {
                overlay::lay(&mut root, fields.0.entries())?;
            }
            validated(&mut root)
        };
        read(false).or_else(|_| read(true))
    }
}
