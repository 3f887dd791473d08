//! User-facing text: translation, sentence templates and display names.

mod display_names;
pub mod language;
pub mod lines;
pub mod template;
pub mod times;
