//! Reads typed values from a YAML file, and reports each mistake at its line.
//!
//! A [`Field`] pairs a YAML node with its name and location, so that a failed conversion can say
//! which field is wrong. [`Fields`] holds the entries of a mapping. Reading an entry removes it,
//! which lets the caller convert the remaining entries to JSON.

use crate::Mistake;
use saphyr::{MarkedYaml, Scalar, YamlData};
use serde_json::Value;
use std::path::Path;

/// A YAML value, with the name and the location that error messages give for it.
#[derive(Clone, Copy)]
pub(crate) struct Field<'a> {
    pub(crate) file: &'a Path,
    pub(crate) name: &'a str,
    pub(crate) line: usize,
    pub(crate) node: &'a MarkedYaml<'a>,
}

/// The fields of a mapping that have not been taken yet.
pub(crate) struct Fields<'a> {
    parent: Field<'a>,
    all: Vec<Field<'a>>,
}

impl<'a> Field<'a> {
    /// Creates a mistake at this field. `message` continues a sentence that begins with the field's
    /// name.
    pub(crate) fn refuse(self, message: &str) -> Mistake {
        Mistake::new(self.file, self.line, format!("{} {message}", self.name))
    }

    /// Reads a string that is not empty, without its trailing white space.
    pub(crate) fn text(self) -> Result<&'a str, Mistake> {
        let text = self.node.data.as_str().filter(|text| !text.is_empty());
        let text = text.ok_or_else(|| self.refuse("must be a text"))?;
        // A block that begins with `>` ends with a line break.
        Ok(text.trim_end())
    }

    /// Reads an integer that is not negative and fits into `T`.
    pub(crate) fn number<T: TryFrom<i64>>(self) -> Result<T, Mistake> {
        let number = self.node.data.as_integer().filter(|number| *number >= 0);
        let number = number.and_then(|number| number.try_into().ok());
        number.ok_or_else(|| self.refuse("must be a whole number"))
    }

    pub(crate) fn flag(self) -> Result<bool, Mistake> {
        (self.node.data.as_bool()).ok_or_else(|| self.refuse("must be true or false"))
    }

    /// Reads one of the names in `choices`, and returns the value that is paired with that name.
    pub(crate) fn choice<T: Copy>(self, choices: &[(&str, T)]) -> Result<T, Mistake> {
        let given = self.node.data.as_str();
        let found = choices.iter().find(|(name, _)| Some(*name) == given);
        let names = Vec::from_iter(choices.iter().map(|(name, _)| *name));
        let unknown = || self.refuse(&format!("must be one of: {}", names.join(", ")));
        found.map(|(_, value)| *value).ok_or_else(unknown)
    }

    /// Reads a list, and converts each item with `read`.
    pub(crate) fn list<T>(
        self,
        read: impl Fn(Self) -> Result<T, Mistake>,
    ) -> Result<Vec<T>, Mistake> {
        let YamlData::Sequence(items) = &self.node.data else {
            return Err(self.refuse("must be a list"));
        };
        let item = |node: &'a MarkedYaml<'a>| Self {
            line: node.span.start.line(),
            node,
            ..self
        };
        items.iter().map(item).map(read).collect()
    }

    /// Reads a mapping whose keys are all strings.
    pub(crate) fn fields(self) -> Result<Fields<'a>, Mistake> {
        let YamlData::Mapping(entries) = &self.node.data else {
            return Err(self.refuse("must have fields"));
        };
        let mut fields = Vec::new();
        for (key, node) in entries {
            let file = self.file;
            let line = key.span.start.line();
            let invalid_name =
                || Mistake::new(file, line, "a field's name must be a text in quotes");
            let name = key.data.as_str().ok_or_else(invalid_name)?;
            fields.push(Self {
                file,
                name,
                line,
                node,
            });
        }
        Ok(Fields {
            parent: self,
            all: fields,
        })
    }

    /// Converts the value and everything inside it to JSON.
    pub(crate) fn json(self) -> Result<Value, Mistake> {
        Ok(match &self.node.data {
            YamlData::Value(Scalar::Null) => Value::Null,
            YamlData::Value(Scalar::Boolean(flag)) => (*flag).into(),
            YamlData::Value(Scalar::Integer(number)) => (*number).into(),
            YamlData::Value(Scalar::FloatingPoint(number)) => number.0.into(),
            YamlData::Value(Scalar::String(text)) => text.as_ref().into(),
            YamlData::Sequence(_) => self.list(Self::json)?.into(),
            _ => self.fields()?.json()?,
        })
    }

    /// Returns the line of the value at a path such as `script[2].node`. If that value does not
    /// exist, returns the line of the nearest enclosing value.
    pub(crate) fn line_of(self, path: &str) -> usize {
        let mut field = self;
        for segment in path
            .split(['.', '[', ']'])
            .filter(|segment| !segment.is_empty())
        {
            let inner = match (field.list(Ok), segment.parse::<usize>()) {
                (Ok(items), Ok(index)) => items.get(index).copied(),
                _ => field
                    .fields()
                    .ok()
                    .and_then(|mut fields| fields.take(segment)),
            };
            let Some(inner) = inner else { break };
            field = inner;
        }
        field.line
    }
}

impl<'a> Fields<'a> {
    /// Fails if the mapping has a field that is not in `names`.
    pub(crate) fn only(self, names: &[&str]) -> Result<Self, Mistake> {
        match self.all.iter().find(|field| !names.contains(&field.name)) {
            Some(field) => Err(field.refuse(&format!("is not one of: {}", names.join(", ")))),
            None => Ok(self),
        }
    }

    /// Removes and returns the field with this name, if there is one.
    pub(crate) fn take(&mut self, name: &str) -> Option<Field<'a>> {
        let place = self.all.iter().position(|field| field.name == name)?;
        Some(self.all.remove(place))
    }

    /// Removes and returns the field with this name, or fails if it is missing.
    pub(crate) fn required(&mut self, name: &str) -> Result<Field<'a>, Mistake> {
        let parent = self.parent;
        (self.take(name)).ok_or_else(|| parent.refuse(&format!("lacks the field {name}")))
    }

    /// Removes the field with this name and converts it with `read`. Returns `None` if the field is
    /// missing.
    pub(crate) fn optional<T>(
        &mut self,
        name: &str,
        read: impl Fn(Field<'a>) -> Result<T, Mistake>,
    ) -> Result<Option<T>, Mistake> {
        self.take(name).map(read).transpose()
    }

    /// Converts the fields that have not been taken to a JSON object.
    pub(crate) fn json(&self) -> Result<Value, Mistake> {
        let entry = |field: &Field<'a>| Ok((field.name, field.json()?));
        self.all.iter().map(entry).collect()
    }
}
