//! What is wrong with an input, and where.

use std::fmt;
use std::ops::{Deref, DerefMut};

/// A refusal: the field's path and what would be right.
///
/// It is one word wide, since every `?` of a reader moves it, in code that a link waits for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem(Box<Details>);

/// What a [`Problem`] says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Details {
    /// The field, such as `script[2].groups[0]`; empty for the whole document.
    pub path: String,
    /// What is wrong and what would be right, in words.
    pub message: String,
    /// What is listed but not here, if that is what is wrong: whoever fetches it may try again.
    pub absent: Option<Absent>,
}

/// What a program that fetches systems may have to fetch before it can read something.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Absent {
    /// The system of this name, to run it.
    System(&'static str),
    /// All of the system of this name, its prepared runs and lessons, too.
    Whole(&'static str),
}

impl Problem {
    /// A problem with the field at `path`.
    pub fn new(path: impl Into<String>, message: impl Into<String>) -> Self {
        Self(Box::new(Details {
            path: path.into(),
            message: message.into(),
            absent: None,
        }))
    }

    /// The same, which may go away once this is fetched.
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
