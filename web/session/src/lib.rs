//! Moves a run, and describes one instant of it. Nothing here draws, or knows of a page.
//!
//! - A [`Session`](session::Session) alone moves a `World`: forwards by simulating, and backwards
//!   from snapshots. An edit opens a new branch, and the old one stays for undo and comparison.
//! - [`Playback`](playback::Playback) converts wall time to simulated time, and advances a session
//!   once in each frame.
//! - A [`Present`](present::Present) is the run at one instant: its nodes, its messages in flight,
//!   and the [`Board`](board::Board) with the contents of the stage. Pictures are drawn from it.
//! - [`Marks`](marks::Marks) indexes the events of the whole run, for the timeline and the diagram.
//! - A [`Visibility`](visibility::Visibility) decides how much of all this may be shown.
//! - An [`Instant`](instant::Instant) gathers it for a single picture, straight from a scenario.
//!
//! The code that fills the optional parts of a board is downloaded late, and called through
//! [`hooks`].

pub mod board;
pub mod card_sizes;
pub mod challenge;
pub mod colours;
pub mod conflict;
pub mod exercise;
pub mod focus;
pub mod hooks;
mod idle;
pub mod instant;
pub mod intercepted;
pub mod key_moment;
pub mod knowledge;
pub mod link_faults;
pub mod marks;
pub mod memory;
pub mod message_details;
pub mod names;
pub mod node_panel;
pub mod notes;
pub mod playback;
pub mod present;
pub mod regions;
pub mod request;
pub mod rings;
pub mod schematic;
pub mod session;
mod sides;
pub mod snapshots;
pub mod spotlight;
pub mod staging;
pub mod step;
pub mod tally;
pub mod target;
#[cfg(any(test, feature = "testing"))]
pub mod testing;
pub mod time_scale;
pub mod timeline;
pub mod trail;
pub mod verdict;
pub mod visibility;
