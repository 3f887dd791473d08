//! The modal dialogs.

pub mod counterexample;
pub mod editor;
pub mod files;
pub mod help;
pub mod search;
pub mod share;
pub mod systems;
