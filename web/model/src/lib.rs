//! The page without a browser: runs, scenes, narration, edits, addresses, and [`state::update`],
//! which applies an action and returns the effects for the browser to perform.
//!
//! The modules are listed in dependency order: each imports only from those before it.

pub mod geometry;
pub mod gesture;
pub mod study;
pub mod text;
pub mod ui;

pub mod run;

pub mod scene;

pub mod edit;

pub mod narration;

pub mod view;

pub mod address;

pub mod embed;

pub mod action;

pub mod state;
