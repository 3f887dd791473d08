//! Lessons, the built-in course, learners' progress, the glossary and the search.
//!
//! A [`lesson`] is a Markdown file, and [`library`] has those of the built-in course.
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
