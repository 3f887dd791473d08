//! Input validation errors: the path of the invalid field and a message.

use std::fmt;
use std::ops::{Deref, DerefMut};

/// An error in some input, which names the invalid field and says what was expected there.
///
/// The contents are boxed so that the error is one word in size. Every `?` in a parser moves the
/// error, and that code must be downloaded before a link can open.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem(Box<Details>);

/// The contents of a [`Problem`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Details {
    /// The path of the field, such as `script[2].groups[0]`. The path is empty for the whole
    /// document.
    pub path: String,
    /// What is wrong and what was expected.
    pub message: String,
    /// The system that the input needs, if the cause is that this system has not been loaded yet.
    /// The caller can load it and try again.
    pub absent: Option<Absent>,
}

/// What a program that loads systems lazily must fetch before it can parse an input.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Absent {
    /// The code that runs the named system.
    System(&'static str),
    /// All of the named system, including its presets.
    Whole(&'static str),
}

impl Problem {
    /// Creates a problem with the field at `path`.
    pub fn new(path: impl Into<String>, message: impl Into<String>) -> Self {
        Self(Box::new(Details {
            path: path.into(),
            message: message.into(),
            absent: None,
        }))
    }

    /// Marks the problem as one that may be resolved by fetching `absent`.
    #[must_use]
    pub fn lacking(mut self, absent: Option<Absent>) -> Self {
        self.absent = absent;
        self
    }
}

impl Deref for Problem {
    type Target = Details;

    fn deref(&self) -> &Details {
        &self.0
    }
}

impl DerefMut for Problem {
    fn deref_mut(&mut self) -> &mut Details {
        &mut self.0
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.path.is_empty() {
            return f.write_str(&self.message);
        }
        write!(f, "{}: {}", self.path, self.message)
    }
}

impl std::error::Error for Problem {}
