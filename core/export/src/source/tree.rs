//! The syntax tree that the YAML and JSON parsers share.
//!
//! Unlike a plain JSON value, every node has its position in the file, and a scalar keeps its
//! original text until its field's type is known. An error's path can therefore be traced back to a
//! line and column.

use super::{Position, SourceError, numbers, spelling};
pub(super) use crate::values::numbers::Quoting;
use quorumscope_engine::base::json::{clipped, quoted};
use quorumscope_engine::t;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The maximum nesting of lists and objects.
const MAX_DEPTH: usize = 64;

/// A value in the tree, with the position at which it begins.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Node {
    pub(super) at: Position,
    pub(super) content: Content,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) enum Content {
    /// A scalar as it was written; its type depends on its field.
    Scalar(String, Quoting),
    List(Vec<Node>),
    Object(Vec<Entry>),
    /// A scalar whose type has been decided. The parsers never produce this variant, and Serde
    /// needs it to be last.
    #[serde(skip)]
    Typed(Value),
}

/// A field of an object.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Entry {
    pub(super) key: String,
    /// The position of the key.
    pub(super) at: Position,
    pub(super) value: Node,
    /// If the key is unknown, the keys that its object accepts.
    #[serde(skip)]
    pub(super) expected: Option<Rc<[&'static str]>>,
}

impl Entry {
    pub(super) const fn new(key: String, at: Position, value: Node) -> Self {
        Self {
            key,
            at,
            value,
            expected: None,
        }
    }
}

impl Node {
    /// Converts a JSON value to a tree in which every node has the position `at`.
    pub(super) fn of(value: &Value, at: Position) -> Self {
        let entry = |(key, value): (&String, _)| Entry::new(key.clone(), at, Self::of(value, at));
        let content = match value {
            Value::Array(items) => {
                Content::List(items.iter().map(|item| Self::of(item, at)).collect())
            }
            Value::Object(fields) => Content::Object(fields.iter().map(entry).collect()),
            scalar => Content::Typed(scalar.clone()),
        };
        Self { at, content }
    }

    /// Returns whether the author wrote any part of this value. Before validation, everything else
    /// comes from a preset.
    pub(super) fn is_written(&self) -> bool {
        match &self.content {
            Content::Scalar(..) => true,
            Content::List(items) => items.iter().any(Self::is_written),
            Content::Object(entries) => entries.iter().any(|entry| entry.value.is_written()),
            Content::Typed(_) => false,
        }
    }

    pub(super) const fn entries_mut(&mut self) -> Option<&mut Vec<Entry>> {
        match &mut self.content {
            Content::Object(entries) => Some(entries),
            _ => None,
        }
    }

    /// Removes a field, however its key is spelt.
    pub(super) fn take(&mut self, key: &str) -> Option<Entry> {
        let entries = self.entries_mut()?;
        let index = entries
            .iter()
            .position(|entry| spelling::same(&entry.key, key))?;
        Some(entries.remove(index))
    }

    /// Returns the fields of an object, or an empty slice for any other value.
    pub(super) fn entries(&self) -> &[Entry] {
        match &self.content {
            Content::Object(entries) => entries,
            _ => &[],
        }
    }

    pub(super) const fn is_object(&self) -> bool {
        matches!(self.content, Content::Object(_))
    }

    pub(super) fn get_mut(&mut self, key: &str) -> Option<&mut Self> {
        let Content::Object(entries) = &mut self.content else {
            return None;
        };
        let entry = entries.iter_mut().find(|entry| entry.key == key);
        entry.map(|entry| &mut entry.value)
    }

    /// Returns the text of a scalar.
    pub(super) fn text(&self) -> Option<&str> {
        match &self.content {
            Content::Scalar(text, _) | Content::Typed(Value::String(text)) => Some(text),
            _ => None,
        }
    }

    pub(super) fn is_null(&self) -> bool {
        match &self.content {
            Content::Scalar(text, Quoting::Literal | Quoting::Plain) => {
                matches!(text.trim(), "" | "~" | "null" | "Null" | "NULL")
            }
            _ => false,
        }
    }

    /// Converts the tree to JSON. A scalar of undecided type gets the type that its spelling
    /// suggests.
    pub(super) fn to_value(&self) -> Value {
        match &self.content {
            _ if self.is_null() => Value::Null,
            Content::Typed(value) => value.clone(),
            Content::Scalar(text, Quoting::Quoted) => text.as_str().into(),
            Content::Scalar(text, _) => {
                let flag = text.parse().ok().map(Value::Bool);
                // A report's metrics must equal those of its replay to the last digit.
                let exact = |number: Value| {
                    if number.is_f64() {
                        text.parse::<f64>().map_or(number, Value::from)
                    } else {
                        number
                    }
                };
                let typed = flag.or_else(|| numbers::numeral(text).map(exact));
                typed.unwrap_or_else(|| text.as_str().into())
            }
            Content::List(items) => items.iter().map(Self::to_value).collect(),
            Content::Object(entries) => {
                let field = |entry: &Entry| (entry.key.clone(), entry.value.to_value());
                Value::Object(entries.iter().map(field).collect())
            }
        }
    }

    /// Follows a path such as `script[2].node` as far as it exists.
    ///
    /// Returns the position reached, and the field if the whole path leads to one.
    pub(super) fn locate(&self, path: &str) -> (Position, Option<&Entry>) {
        let mut node = self;
        let mut at = self.at;
        let mut rest = path;
        loop {
            if let Some((item, after)) = node.item(rest) {
                (node, at, rest) = (item, item.at, after);
            } else if let Some((entry, after)) = node.field(rest) {
                if after.is_empty() {
                    return (entry.at, Some(entry));
                }
                (node, at, rest) = (&entry.value, entry.at, after);
            } else {
                return (at, None);
            }
            rest = rest.strip_prefix('.').unwrap_or(rest);
        }
    }

    /// Returns the list item that a path begins with, and the rest of the path.
    pub(super) fn item<'a>(&self, path: &'a str) -> Option<(&Self, &'a str)> {
        let Content::List(items) = &self.content else {
            return None;
        };
        let (index, rest) = path.strip_prefix('[')?.split_once(']')?;
        Some((items.get(index.parse::<usize>().ok()?)?, rest))
    }

    /// Returns the field that a path begins with, and the rest of the path. A key may contain dots.
    fn field<'a>(&self, path: &'a str) -> Option<(&Entry, &'a str)> {
        let found = self.entries().iter().filter_map(|entry| {
            let rest = path.strip_prefix(&clipped(&entry.key))?;
            (rest.is_empty() || rest.starts_with(['.', '['])).then_some((entry, rest))
        });
        // The longest matching key wins.
        found.min_by_key(|(_, rest)| rest.len())
    }
}

/// Rejects a value whose nesting depth exceeds `MAX_DEPTH`.
pub(super) fn check_depth(depth: usize, at: Position) -> Result<(), SourceError> {
    if depth > MAX_DEPTH {
        Err(at.refuse(too_deep()))
    } else {
        Ok(())
    }
}

pub(super) fn too_deep() -> String {
    t!(
        "lists and objects are nested more than {most} levels deep",
        most = MAX_DEPTH
    )
}

/// Rejects the second of two fields with the same key.
pub(super) fn check_unique(entries: &[Entry]) -> Result<(), SourceError> {
    let mut lines = BTreeMap::new();
    for entry in entries {
        if let Some(line) = lines.insert(entry.key.as_str(), entry.at.line) {
            return Err(entry.at.refuse(t!(
                "field {name} is given twice, first on line {line}: remove one",
                name = quoted(&clipped(&entry.key)),
                line
            )));
        }
    }
    Ok(())
}
