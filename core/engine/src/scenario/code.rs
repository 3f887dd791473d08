//! The field `code`, which holds the program that the servers of a programmable system run.
//!
//! Like `quorum`, the program is stored as a setting but written at the top level of the document.
//! The setting holds the field's JSON text, and is absent for the default program.

use super::Scenario;
use crate::base::json::{Field, clipped, quoted, unknown};
use crate::base::problem::Problem;
use crate::model::parameter;
use crate::{t, text};
use serde_json::{Map, Value, json};

/// The name of the field.
pub(crate) const FIELD: &str = "code";

/// The source files of a program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Code {
    main: String,
    files: Vec<(String, String)>,
}

impl Code {
    /// The name of a program's only file, if the scenario gives just its text.
    pub const MAIN: &str = "main.js";
    /// The maximum size of all files together, in bytes.
    pub const MAX_BYTES: usize = 200_000;
    /// The maximum number of files.
    pub const MAX_FILES: usize = 100;
    const MAX_NAME_BYTES: usize = 100;

    /// Creates a program with a single file, named [`Self::MAIN`].
    #[must_use]
    pub fn single(text: &str) -> Self {
        Self::new(Self::MAIN, vec![(Self::MAIN.into(), text.into())])
    }

    /// Creates a program that starts with the file `main`. The program is validated only in
    /// [`Scenario::with_code`].
    #[must_use]
    pub fn new(main: &str, mut files: Vec<(String, String)>) -> Self {
        if let Some(index) = files.iter().position(|(name, _)| name == main) {
            let file = files.remove(index);
            files.insert(0, file);
        }
        Self {
            main: main.into(),
            files,
        }
    }

    /// Returns the name of the file that a server starts with.
    #[must_use]
    pub fn main(&self) -> &str {
        &self.main
    }

    /// Returns the name and text of each file, with the main file first.
    #[must_use]
    pub fn files(&self) -> &[(String, String)] {
        &self.files
    }

    /// Returns the program as the value of the field `code`.
    #[must_use]
    pub fn to_json(&self) -> Value {
        // A program that consists only of the default main file is written as plain text.
        if let [(name, text)] = &self.files[..]
            && name == Self::MAIN
            && *name == self.main
        {
            return text.as_str().into();
        }
        let mut files = Map::new();
        for (name, text) in &self.files {
            files.insert(name.clone(), text.as_str().into());
        }
        json!({ "main": self.main, "files": files })
    }

    /// Reads the value of the field `code`.
    ///
    /// # Errors
    /// Rejects a program that is too large, lacks its main file, or has a file path that leads
    /// outside the program.
    pub(crate) fn from_json(value: &Value) -> Result<Self, Problem> {
        let field = Field::new(value, FIELD);
        let code = match value {
            Value::String(text) => Self::single(text),
            Value::Object(_) => Self::read_files(field.clone())?,
            _ => return Err(field.must_be(t!("a text, or an object with main and files"))),
        };
        let bytes: usize = code.files.iter().map(|(_, text)| text.len()).sum();
        if bytes > Self::MAX_BYTES {
            return Err(field.refuse(t!(
                "is larger than {most} kB",
                most = Self::MAX_BYTES / 1000
            )));
        }
        Ok(code)
    }

    /// Reads a program that is given as an object with `main` and `files`.
    fn read_files(field: Field<'_>) -> Result<Self, Problem> {
        let object = field.object()?;
        object.only(&["main", "files"])?;
        let files_field = object.need("files", "The text of each file, by its name.")?;
        let texts = files_field
            .value
            .as_object()
            .filter(|texts| (1..=Self::MAX_FILES).contains(&texts.len()));
        let texts = texts.ok_or_else(|| {
            files_field.refuse(t!(
                "must give the texts of 1 to {most} files, by name",
                most = Self::MAX_FILES
            ))
        })?;
        let mut files = Vec::new();
        for (name, text) in texts {
            let file = Field::new(text, format!("{}.{}", files_field.path, clipped(name)));
            // Reject a path with an empty, `.` or `..` part, a path that is too long, and
            // characters that are special in file systems.
            if name
                .split('/')
                .any(|part| part.trim_matches(['.', ' ']).is_empty())
                || name.len() > Self::MAX_NAME_BYTES
                || name.contains(|character: char| {
                    character.is_control() || matches!(character, '\\' | ':')
                })
            {
                return Err(file.refuse(t!("needs a short relative path, such as lib/log.js")));
            }
            files.push((name.clone(), file.text()?.into()));
        }
        let main = object.or("main", Self::MAIN, |field| field.text())?;
        if !texts.contains_key(main) {
            let names: Vec<&str> = texts.keys().map(String::as_str).collect();
            return Err(Problem::new(
                object.path_to("main"),
                unknown(text!("file"), main, &names),
            ));
        }
        Ok(Self::new(main, files))
    }

    /// Returns the program in a scenario's settings, or else a single file with the text `default`.
    #[must_use]
    pub fn of(settings: &parameter::Args, default: &str) -> Self {
        let given = settings
            .name(FIELD)
            .and_then(|text| Self::from_json(&text.parse().ok()?).ok());
        given.unwrap_or_else(|| Self::single(default))
    }
}

impl Scenario {
    /// Returns the program that the servers run, if the system is programmable. The program
    /// includes any default file that the script needs and the field `code` lacks.
    #[must_use]
    pub fn code(&self) -> Option<Code> {
        let system = self.spec.programmable?;
        let given = Code::of(&self.settings, system.default_code);
        Some((system.with_default_files)(self, given))
    }

    /// Returns a copy of the scenario with another program.
    ///
    /// # Errors
    /// Fails if the program is invalid, or the system is not programmable.
    pub fn with_code(&self, code: &Code) -> Result<Self, Problem> {
        let mut changed = self.clone();
        read(&mut changed, &code.to_json())?;
        Ok(changed)
    }
}

/// Sets a scenario's program from the field `code`. A `null` value keeps the current program.
pub(super) fn read(scenario: &mut Scenario, value: &Value) -> Result<(), Problem> {
    match scenario.spec.programmable {
        Some(system) => (system.read_code)(system, scenario, value),
        None if value.is_null() => Ok(()),
        None => {
            let system = quoted(scenario.spec.name);
            Err(Problem::new(
                FIELD,
                t!("does not apply to {system}", system),
            ))
        }
    }
}
