//! The teaching material: lessons, the built-in course, learners' progress, marking, the glossary
//! and the search.
//!
//! A [`lesson`] is a Markdown file with steps, each of which may have simulation runs and a task. A
//! [`curriculum`] puts lessons in order, and [`library`] holds the lessons of the built-in course.
//! A learner's [`progress`] is handed in as a result [`code`], which the [`gradebook`] marks.
//!
//! This crate is internal.

pub mod assignment;
pub mod chapters;
pub mod curriculum;
mod finding;
pub mod glossary;
pub mod labs;
pub mod lesson;
pub mod library;
mod marking;
pub mod prebuilt;
pub mod progress;
pub mod search;
pub mod variants;

pub use marking::{code, gradebook, intake, xapi};
