//! Decides what the stage calls its nodes, on their boxes and in the texts around the stage.
//!
//! The core numbers every node, as scripts and reports need, and the event log and the inspector
//! show those names. The stage uses a number only where the number tells two drawn nodes apart:
//!
//! - A node that the scenario or the system has named keeps its name, such as "Alice".
//! - The only node of its role is "Load balancer" on its box, and "the load balancer" in a
//!   sentence.
//! - A cache or its reader that is alone in a region is "Tokyo cache" or "Tokyo" on its box, and
//!   "the Tokyo cache" or "the client in Tokyo" in a sentence.
//! - A client that shares a box with others is "Clients" on the box, and "a client" in a sentence.
//! - One of several clients of pBFT and its relatives is "Client (node 4)" on its box, and "client
//!   4" in a sentence.
//! - Any other node is "Replica 2" on its box, and "replica 2" in a sentence.

mod mentions;

use crate::present::Present;
use crate::regions;
use quorumscope_engine::drawing::schematic::Schematic;
use quorumscope_engine::drawing::stage::{Arrangement, Card, Headline, Row, Text};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::network::latency::{Latency, Regions};
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::text::template::capital;

/// The names of the nodes of one stage.
#[derive(Clone, Copy, Debug)]
pub struct Names<'a> {
    spec: &'static Spec,
    membership: &'a Membership,
    arrangement: &'a Arrangement,
    regions: Option<&'a Regions>,
}

/// What distinguishes a node from the others on the stage.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Identity {
    /// A name from the scenario or the system.
    Given(&'static str),
    /// The node's role, which no other node has.
    Role,
    /// The node's region, in which it is the only node of its role.
    Region(String),
    /// Nothing does, because the node shares its box with others. The box may have a region.
    Shared(Option<String>),
    /// Only the node's number.
    Number,
}

impl Present {
    /// Returns the names that the stage gives to its nodes.
    #[must_use]
    pub fn names(&self) -> Names<'_> {
        Names {
            spec: self.spec,
            membership: &self.membership,
            arrangement: &self.board.arrangement,
            regions: self.board.regions.as_deref(),
        }
    }
}

impl<'a> Names<'a> {
    /// Returns the names on the stage of a scenario.
    #[must_use]
    pub fn of(scenario: &'a Scenario, arrangement: &'a Arrangement) -> Self {
        Self {
            spec: scenario.spec,
            membership: &scenario.membership,
            arrangement,
            regions: match &scenario.latency {
                Latency::Regions(regions) => Some(regions),
                _ => None,
            },
        }
    }

    /// Returns the nodes that are being named.
    pub const fn membership(&self) -> &'a Membership {
        self.membership
    }

    /// Returns the title of the box that holds `nodes`.
    #[must_use]
    pub fn title(&self, nodes: &[NodeId]) -> Text {
        let node = nodes.first().copied().unwrap_or_default();
        let noun = capital(self.noun(node));
        match self.identity(node) {
            Identity::Shared(Some(region)) if nodes.len() > 1 => Text::from(&*region).or(region),
            _ if nodes.len() > 1 => capital(self.nouns(node)).into(),
            Identity::Given(name) => Text::from(name).or(name),
            Identity::Role => Text::from(noun).or(self.short(node)),
            Identity::Region(region) if self.membership.is_client(node) => {
                Text::from(&*region).or(region)
            }
            Identity::Region(region) => Text::from(t!("{region} cache", region)).or(noun),
            // Beside replicas 0 to 3, "Client 4" would seem to be the fourth client.
            Identity::Number if self.spec.numbers_requests && self.membership.is_client(node) => {
                Text::from(t!("{noun} (node {id})", noun, id = node.0)).or(self.short(node))
            }
            Identity::Shared(_) | Identity::Number => {
                Text::from(format!("{noun} {node}")).or(self.short(node))
            }
        }
    }

    /// Returns a node's shortest name: `R2`, or `LB` for the only load balancer.
    #[must_use]
    pub fn short(&self, node: NodeId) -> String {
        if self.is_sole(node) {
            self.membership.role(node).prefix()
        } else {
            self.membership.short(node)
        }
    }

    /// Returns the name that introduces a note about a node: `R2`, `Client` or `Tokyo`.
    #[must_use]
    pub fn tag(&self, node: NodeId) -> String {
        match self.identity(node) {
            Identity::Given(_) | Identity::Number => self.short(node),
            Identity::Role | Identity::Region(_) => self.title(&[node]).full,
            Identity::Shared(region) => region.unwrap_or_else(|| capital(self.noun(node))),
        }
    }

    /// Gives the card of these nodes its title, and renames the nodes that its texts mention.
    pub(super) fn rename_card(&self, card: &mut Card, nodes: &[NodeId]) {
        let role = self.membership.role(nodes[0]);
        let has_own_title = match self.identity(nodes[0]) {
            Identity::Role | Identity::Region(_) => true,
            Identity::Shared(region) => region.is_some(),
            Identity::Number => self.spec.word(role.noun()) != role.noun(),
            Identity::Given(_) => false,
        };
        if has_own_title {
            card.title = self.title(nodes);
        }
        self.rename(&mut card.tag);
        for row in &mut card.rows {
            let (text, note_text) = match row {
                Row::Line(text, note_text) | Row::Value(text, note_text) => (text, note_text),
                Row::Meter { label, note, .. } => (label, note),
                Row::Dial(dial) => (&mut dial.reading, &mut dial.note),
                Row::Arc { .. } => continue,
                Row::Cells(row) => {
                    for cell in &mut row.cells {
                        self.rename(&mut cell.text);
                        self.rename(&mut cell.heading);
                        cell.description = self.sentence_with_exact_times(&cell.description);
                    }
                    (&mut row.label, &mut row.note)
                }
            };
            self.rename(text);
            self.rename(note_text);
        }
    }

    /// Renames the nodes that a headline mentions.
    pub fn rename_headline(&self, headline: &mut Headline) {
        for figure in &mut headline.figures {
            self.rename(&mut figure.value);
        }
        if let Some(alert) = &mut headline.alert {
            let sentence = self.sentence(&alert.full);
            self.rename(alert);
            alert.full = sentence;
        }
    }

    fn identity(&self, node: NodeId) -> Identity {
        let given = self.membership.given_name(node).map(Identity::Given);
        given.unwrap_or_else(|| self.identity_without_name(node))
    }

    /// Returns what distinguishes a node if its given name is ignored.
    fn identity_without_name(&self, node: NodeId) -> Identity {
        let membership = self.membership;
        let mut slots = self.arrangement.slots();
        let box_size = slots
            .find(|slot| slot.nodes.contains(&node))
            .map_or(1, |slot| slot.nodes.len());
        let peers = membership.nodes_of(membership.role_index(node)).map(NodeId);
        // Nodes are named after regions only in the picture of caches, which alone is about
        // distance. That picture never has a second origin, so the origin needs no region.
        let uses_regions = matches!(self.spec.schematic, Some(Schematic::Caches(_)))
            && membership.role(node).bounds.1 > 1;
        let regions = self.regions.filter(|_| uses_regions);
        // A region identifies the box only if no other node of the role is in that region.
        let region = regions.and_then(|regions| {
            let own_region = regions.region_of(node);
            let neighbours = peers.filter(|peer| regions.region_of(*peer) == own_region);
            regions::title_of(regions, node).filter(|_| neighbours.count() == box_size)
        });
        match region {
            region if box_size > 1 => Identity::Shared(region),
            Some(region) => Identity::Region(region),
            None if self.is_sole(node) => Identity::Role,
            None => Identity::Number,
        }
    }

    /// Returns whether a node has no given name, and is the only node of its role.
    fn is_sole(&self, node: NodeId) -> bool {
        let membership = self.membership;
        membership.count(membership.role_index(node)) == 1 && membership.given_name(node).is_none()
    }

    /// Returns the word for a node's role, which its system may shorten: `origin` for
    /// `origin server`.
    fn noun(&self, node: NodeId) -> &'static str {
        t(self.spec.word(self.membership.role(node).noun()))
    }

    fn nouns(&self, node: NodeId) -> &'static str {
        t(self.spec.word(self.membership.role(node).nouns()))
    }
}

#[cfg(test)]
mod tests;
