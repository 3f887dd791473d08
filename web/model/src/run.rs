//! One run: its session, playback, snapshots, and indexes over its events.
//!
//! Only `Session` moves the run; the rest reads it. Nothing here draws, narrates or edits.

pub mod board;
pub mod card_sizes;
pub mod challenge;
pub mod colours;
pub mod conflict;
pub mod exercise;
pub mod focus;
mod idle;
pub mod intercepted;
pub mod key_moment;
pub mod knowledge;
pub(crate) mod link_faults;
pub mod marks;
pub mod memory;
pub mod message_details;
pub mod names;
pub mod node_panel;
pub mod notes;
pub mod phases;
pub mod plain;
pub mod present;
pub mod regions;
pub mod repeats;
pub mod request;
pub mod schematic;
pub mod session;
mod sides;
pub mod snapshots;
pub mod sorting;
pub mod spotlight;

pub mod staging;
pub mod tally;
pub mod time_scale;
pub mod timeline;
pub mod trail;
pub(crate) mod votes;
