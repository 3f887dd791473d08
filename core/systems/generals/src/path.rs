//! The relay path of an order: the generals that it passed through, from the commander to the
//! latest sender.
//!
//! A path is packed into one integer, so that it fits the sequence number of a trace label. Each
//! general takes six bits, with the commander in the highest. IDs are stored plus one, so that zero
//! can mean "no general".

use quorumscope_engine::model::protocol::NodeId;
use std::fmt;

/// Bits per general ID.
const BITS: u32 = 6;
/// The maximum length of a path.
pub(crate) const MAX_NAMES: usize = 10;

/// The maximum number of generals.
pub(crate) const MAX_GENERALS: u16 = 40;

/// A relay path, packed into one integer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Path(u64);

impl Path {
    /// Returns the path of an order that comes directly from the commander.
    #[must_use]
    pub const fn of(commander: NodeId) -> Self {
        Self(0).then(commander)
    }

    /// Decodes a path from its number in a trace label.
    #[must_use]
    pub const fn from_number(number: u64) -> Self {
        Self(number)
    }

    /// Returns the path as a number, for a trace label.
    #[must_use]
    pub const fn number(self) -> u64 {
        self.0
    }

    /// Returns this path extended by one general.
    #[must_use]
    pub const fn then(self, next: NodeId) -> Self {
        Self(self.0 << BITS | (next.0 as u64 + 1))
    }

    /// Returns the number of generals on the path.
    #[must_use]
    pub const fn len(self) -> usize {
        (u64::BITS - self.0.leading_zeros()).div_ceil(BITS) as usize
    }

    /// Returns whether the path has no generals.
    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Returns the generals on the path, the commander first.
    pub fn names(self) -> impl Iterator<Item = NodeId> + Clone {
        let name =
            move |position: usize| (self.0 >> (position as u32 * BITS) & ((1 << BITS) - 1)) as u16;
        (0..self.len())
            .rev()
            .map(move |position| NodeId(name(position).saturating_sub(1)))
    }

    /// Returns the commander, or `None` for an empty path.
    #[must_use]
    pub fn first(self) -> Option<NodeId> {
        self.names().next()
    }

    /// Returns the latest sender, or `None` for an empty path.
    #[must_use]
    pub fn last(self) -> Option<NodeId> {
        self.names().last()
    }

    /// Returns whether this general is on the path.
    #[must_use]
    pub fn has(self, node: NodeId) -> bool {
        self.names().any(|name| name == node)
    }
}

impl fmt::Display for Path {
    /// Formats the path in the paper's notation: `0:3:2`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (place, name) in self.names().enumerate() {
            let colon = if place > 0 { ":" } else { "" };
            write!(f, "{colon}{name}")?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_has_its_names_in_order() {
        let names = [0, 39, 12, 0].map(NodeId);
        let path = names[1..]
            .iter()
            .fold(Path::of(names[0]), |path, name| path.then(*name));
        assert!(path.names().eq(names) && path.len() == 4);
        assert_eq!(path.to_string(), "0:39:12:0");
        assert!(path.has(NodeId(12)) && !path.has(NodeId(13)));
        assert_eq!(Path::from_number(path.number()), path);
        assert!(Path::default().is_empty() && Path::default().names().next().is_none());
        let longest = (1..MAX_NAMES as u16).fold(Path::of(NodeId(39)), |path, _| {
            path.then(NodeId(MAX_GENERALS - 1))
        });
        assert_eq!(longest.len(), MAX_NAMES);
    }
}
