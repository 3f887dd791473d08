//! Holds the web page's state and makes its decisions, without depending on a browser.
//!
//! This crate covers narration, scenario edits, page addresses and [`state::update`]. The crate
//! `quorumscope-session` moves the runs, and `quorumscope-scene` draws them. Data flows through the
//! page as follows:
//!
//! 1. Components, keys and the address emit an `Action`. `update` applies the action, and returns
//!    the effects for the browser to perform. Menus and Search share one list of commands.
//! 2. Only the `Session` moves the `World`. An edit makes a new scenario, opens it as a `Branch`
//!    and writes it to the address. The old branch stays for undo and comparison. The `Place` says
//!    where the visitor is, and so which session is on the stage.
//! 3. Components read the `View`, which is rebuilt at most ten times a second during playback. The
//!    `View` holds plain values, and reads the run's events on request. The `Visibility` restricts
//!    both.
//! 4. In each frame, `Playback` converts wall time to simulated time, and the session advances
//!    within a time limit. Playback treats an author's note as an event (`Limits::note`), and
//!    `NoteCursor` chooses the note to show.
//! 5. A `Scene` is a function of the `Present`, and of the painters that have loaded. The canvas,
//!    the screen-reader text and image exports share the same cards (`Board`).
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
