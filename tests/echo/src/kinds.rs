//! Declares Echo's kinds of message.
//!
//! This system uses only the public crate, which does not export `declare!`. The module `index`,
//! which that macro would generate, is therefore written by hand.

use quorumscope_core::engine::model::protocol::{About, Kind};

/// All kinds, in the order in which traces number them.
pub(crate) const ALL: &[Kind] = &[
    Kind::new("ping", 'P', About::Request, "requests an echo"),
    Kind::new("pong", 'E', About::Request, "returns the requested value"),
];

/// The position of each kind in [`ALL`].
pub(crate) mod index {
    pub(crate) const PING: usize = 0;
    pub(crate) const PONG: usize = 1;
}
