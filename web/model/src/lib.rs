//! The page's state without a browser: narration, edits, addresses, and [`state::update`]. The crate
//! `quorumscope-session` moves the runs, and `quorumscope-scene` draws them.
//!
//! 1. Components, keys and the address emit an `Action`. `update` applies it, and returns the
//!    effects for the browser to perform. Menus and Search share one list of commands.
//! 2. The `Session` alone moves the `World`. An edit makes a new scenario and opens it as a
//!    `Branch`; the old branch stays for undo and comparison. The new scenario is written to the
//!    address.
//!    The `Place` says where the visitor is, and so whose session is on the stage.
//! 3. The `View` is rebuilt at most ten times a second during playback. It holds values, and reads
//!    the run's events on request; the `Visibility` restricts both.
//! 4. In each frame, `Playback` converts wall time to simulated time, and the session advances
//!    within a time limit. An author's note counts as an event for playback
//!    (`Limits::note`), and `NoteCursor` chooses the one to show.
//! 5. A `Scene` is a function of the `Present`, and of the painters that have loaded. The
//!    canvas, the screen-reader text and image exports share the same cards (`Board`).
//!
//! The modules are listed in dependency order: each imports only from those before it.

pub(crate) mod gesture;
pub mod study;
pub mod ui;

pub mod place;
pub mod plain;

pub mod edit;

pub mod narration;

pub mod evidence;

pub mod failure_table;

pub mod bound_map;

pub mod view;

pub mod address;

pub mod embed;

pub mod action;

pub mod state;
