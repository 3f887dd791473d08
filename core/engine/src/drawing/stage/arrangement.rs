//! The logical layout of a system's cards: tiers, groups and links, which the page fits to size.

use crate::model::protocol::NodeId;
use crate::primitives::membership::{Membership, Place};
use std::ops::Range;

/// More clients than this share one card.
const SEPARATE_CLIENTS: usize = 2;

/// The layout of all cards. Every node is in exactly one [`Slot`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Arrangement {
    /// How the tiers follow each other.
    pub flow: Flow,
    /// The tiers, in the direction of a request; each has one group or several, such as racks.
    pub tiers: Vec<Vec<Group>>,
    /// The lines to draw. By default they join neighbouring tiers that form a tree.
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
    /// The name on a frame around them, such as `rack 1`; without one there is no frame.
    pub title: String,
    /// The cards, in order.
    pub slots: Vec<Slot>,
}

/// The position of one card.
#[derive(Clone, Debug, PartialEq)]
pub struct Slot {
    /// One node, or several that share the card until it is opened.
    pub nodes: Vec<NodeId>,
    /// The width in pixels that fits all its texts: 16 of padding, and about 6.5 per character.
    pub width: u16,
}

/// A line between two nodes.
#[derive(Clone, Debug, PartialEq)]
pub struct Link {
    /// Its ends.
    pub ends: (NodeId, NodeId),
    /// Its label, such as its latency; may be empty.
    pub label: String,
}

impl Group {
    /// A card of this width for each node.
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

    /// One card of this width for all nodes; none if there are no nodes.
    #[must_use]
    pub fn shared(nodes: impl IntoIterator<Item = u16>, width: u16) -> Self {
        let nodes: Vec<NodeId> = nodes.into_iter().map(NodeId).collect();
        let slot = (!nodes.is_empty()).then_some(Slot { nodes, width });
        Self {
            slots: slot.into_iter().collect(),
            ..Self::default()
        }
    }

    /// A card for each of one or two clients, and one card for more.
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
    /// Tiers with the default links; groups and tiers without cards are left out.
    #[must_use]
    pub fn new(flow: Flow, mut tiers: Vec<Vec<Group>>) -> Self {
        for tier in &mut tiers {
            tier.retain(|group| !group.slots.is_empty());
        }
        tiers.retain(|tier| !tier.is_empty());
        let links = None;
        Self { flow, tiers, links }
    }

    /// The layout given by each role's [`Place`]: a ring if any role uses one, and rows otherwise.
    #[must_use]
    pub fn of_roles(membership: &Membership) -> Self {
        const WIDTH: u16 = 150;
        let mut tiers: Vec<(u16, Vec<Group>)> = Vec::new();
        let mut flow = Flow::Down;
        for (role, nodes) in membership
            .role_ranges()
            .filter(|(_, nodes)| !nodes.is_empty())
        {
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
            let at = tiers.partition_point(|tier| tier.0 < rank);
            match tiers.get_mut(at).filter(|tier| tier.0 == rank) {
                Some(tier) => tier.1.push(group),
                None => tiers.insert(at, (rank, vec![group])),
            }
        }
        Self::new(flow, tiers.into_iter().map(|tier| tier.1).collect())
    }

    /// All slots, tier by tier.
    pub fn slots(&self) -> impl Iterator<Item = &Slot> {
        self.tiers.iter().flatten().flat_map(|group| &group.slots)
    }

    /// Gives each node that shares a card one of its own.
    pub fn ungroup(&mut self) {
        for group in self.tiers.iter_mut().flatten() {
            for slot in std::mem::take(&mut group.slots) {
                let nodes = slot.nodes.iter().map(|node| node.0);
                group.slots.extend(Group::each(nodes, slot.width).slots);
            }
        }
    }
}
