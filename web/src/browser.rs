//! Wraps the browser's APIs: canvas, theme, icons, files, languages, lazy loading and the window.
//!
//! These modules may import `quorumscope_scene`, but no component.

pub(crate) mod app;
pub(crate) mod archive;
pub mod canvas;
pub(crate) mod chapters;
pub(crate) mod database;
pub(crate) mod download;
pub(crate) mod drafts;
pub(crate) mod environment;
pub(crate) mod film;
pub(crate) mod folders;
pub(crate) mod gzip;
pub mod icons;
pub mod image;
pub(crate) mod js;
pub(crate) mod lab_tests;
pub mod language;
pub(crate) mod lms;
pub(crate) mod loader;
pub mod offline;
pub(crate) mod parts;
pub(crate) mod picture;
pub mod pool;
pub(crate) mod primer;
pub(crate) mod print;
pub(crate) mod repair;
pub(crate) mod sandbox;
pub(crate) mod saving;
pub(crate) mod sight;
pub(crate) mod site;
pub mod source;
pub(crate) mod stage_painter;
pub(crate) mod surface;
pub(crate) mod tasks;
pub mod theme;
pub(crate) mod transfer;
pub(crate) mod typeface;
pub mod window;
pub mod worker;
pub(crate) mod worksheet;
