//! The logical layout of a system's cards: tiers, groups and links, which the page fits to size.

use crate::model::protocol::NodeId;
use crate::primitives::membership::{Membership, Place};
use std::ops::Range;

/// The maximum number of clients that get a card each. More clients share one card.
const SEPARATE_CLIENTS: usize = 2;

/// The layout of all cards. Every node is in exactly one [`Slot`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Arrangement {
    /// How the tiers follow each other.
    pub flow: Flow,
    /// The tiers, in the order in which a request passes through them. Each has one or more groups,
    /// such as racks.
    pub tiers: Vec<Vec<Group>>,
    /// The lines to draw. By default, lines join neighbouring tiers that form a tree.
    pub links: Option<Vec<Link>>,
}

/// The direction of the tiers. The page rotates them if the other direction shows more.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Flow {
    /// The last tier is a ring, and the others are beside it.
    #[default]
    Ring,
    /// From left to right.
    Across,
    /// From top to bottom.
    Down,
}

/// Cards that are placed together.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Group {
    /// The name on a frame around the cards, such as `rack 1`. A group without a title has no
    /// frame.
    pub title: String,
    /// The cards, in order.
    pub slots: Vec<Slot>,
}

/// The position of one card.
#[derive(Clone, Debug, PartialEq)]
pub struct Slot {
    /// The node that the card shows, or several nodes that share the card until it is opened.
    pub nodes: Vec<NodeId>,
    /// The width in pixels that fits all of the card's texts. Allow 16 for padding, and about 6.5
    /// per character.
    pub width: u16,
}

/// A line between two nodes.
#[derive(Clone, Debug, PartialEq)]
pub struct Link {
    /// The two nodes that the line joins.
    pub ends: (NodeId, NodeId),
    /// A label, such as the latency of the link. May be empty.
    pub label: String,
}

impl Group {
    /// Creates a group with a card of the given width for each node.
    #[must_use]
    pub fn each(nodes: impl IntoIterator<Item = u16>, width: u16) -> Self {
        let slot = |node| Slot {
            nodes: vec![NodeId(node)],
            width,
        };
        let slots = nodes.into_iter().map(slot).collect();
        Self {
            slots,
            ..Self::default()
        }
    }

    /// Creates a group in which all nodes share one card of the given width. Without nodes, the
    /// group is empty.
    #[must_use]
    pub fn shared(nodes: impl IntoIterator<Item = u16>, width: u16) -> Self {
        let nodes: Vec<NodeId> = nodes.into_iter().map(NodeId).collect();
        let slot = (!nodes.is_empty()).then_some(Slot { nodes, width });
        Self {
            slots: slot.into_iter().collect(),
            ..Self::default()
        }
    }

    /// Creates a group for clients: a card each for one or two clients, or a shared card for more.
    #[must_use]
    pub fn clients(nodes: Range<u16>, width: u16) -> Self {
        if nodes.len() > SEPARATE_CLIENTS {
            Self::shared(nodes, width)
        } else {
            Self::each(nodes, width)
        }
    }

    /// Puts a frame with this title around the group.
    #[must_use]
    pub fn framed(self, title: String) -> Self {
        Self { title, ..self }
    }
}

impl Arrangement {
    /// Creates a layout with the default links, leaving out groups and tiers that have no cards.
    #[must_use]
    pub fn new(flow: Flow, mut tiers: Vec<Vec<Group>>) -> Self {
        for tier in &mut tiers {
            tier.retain(|group| !group.slots.is_empty());
        }
        tiers.retain(|tier| !tier.is_empty());
        let links = None;
        Self { flow, tiers, links }
    }

    /// Derives a layout from each role's [`Place`]: a ring if any role uses one, and rows
    /// otherwise.
    #[must_use]
    pub fn of_roles(membership: &Membership) -> Self {
        const WIDTH: u16 = 150;
        let mut tiers: Vec<(u16, Vec<Group>)> = Vec::new();
        let mut flow = Flow::Down;
        for (role, nodes) in membership
            .role_ranges()
            .filter(|(_, nodes)| !nodes.is_empty())
        {
            // The rank orders the tiers: nodes at the side, the centre, the numbered tiers, and
            // finally the ring.
            let rank = match role.place {
                Place::Beside => 0,
                Place::Centre => 1,
                Place::Tier(tier) => 2 + u16::from(tier),
                Place::Ring => {
                    flow = Flow::Ring;
                    u16::MAX
                }
            };
            let group = if role.serves {
                Group::each(nodes, WIDTH)
            } else {
                Group::clients(nodes, WIDTH)
            };
            // Roles of the same rank share a tier.
            let position = tiers.partition_point(|tier| tier.0 < rank);
            match tiers.get_mut(position).filter(|tier| tier.0 == rank) {
                Some(tier) => tier.1.push(group),
                None => tiers.insert(position, (rank, vec![group])),
            }
        }
        Self::new(flow, tiers.into_iter().map(|tier| tier.1).collect())
    }

    /// Iterates over all slots, tier by tier.
    pub fn slots(&self) -> impl Iterator<Item = &Slot> {
        self.tiers.iter().flatten().flat_map(|group| &group.slots)
    }

    /// Splits every shared card, so that each node has its own.
    pub fn ungroup(&mut self) {
        for group in self.tiers.iter_mut().flatten() {
            for slot in std::mem::take(&mut group.slots) {
                let nodes = slot.nodes.iter().map(|node| node.0);
                group.slots.extend(Group::each(nodes, slot.width).slots);
            }
        }
    }
}
