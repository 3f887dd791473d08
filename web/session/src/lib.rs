//! One run: its session, playback, snapshots, and indexes over its events.
//!
//! Only `Session` moves the run; the rest reads it. Nothing here draws, narrates or edits.

pub mod board;
pub(crate) mod card_sizes;
pub mod challenge;
pub mod colours;
pub(crate) mod conflict;
pub(crate) mod exercise;
pub mod focus;
mod idle;
pub mod intercepted;
pub mod key_moment;
pub(crate) mod knowledge;
pub(crate) mod link_faults;
pub mod marks;
pub mod memory;
pub mod message_details;
pub mod names;
pub mod node_panel;
pub mod notes;
pub mod plain;
pub mod present;
pub mod regions;
pub mod request;
pub mod rings;
pub mod schematic;
pub mod session;
mod sides;
pub mod snapshots;
pub(crate) mod spotlight;

pub(crate) mod staging;
pub mod tally;
pub(crate) mod time_scale;
pub mod timeline;
pub(crate) mod trail;
