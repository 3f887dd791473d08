//! What the stage calls its nodes, on their boxes and in the texts around it.
//!
//! The core numbers every node, as scripts and reports need, and the event log and the inspector
//! show those names. The stage has a number only where it tells two drawn nodes apart:
//!
//! | Node | Box | Sentence |
//! |---|---|---|
//! | named by the scenario or the system | Alice | Alice |
//! | the only one of its role | Load balancer | the load balancer |
//! | a cache or its reader, alone in a region | Tokyo cache, Tokyo | the Tokyo cache, the client in Tokyo |
//! | a client in a box of several | Clients | a client |
//! | one of several clients of pBFT and its relatives | Client (node 4) | client 4 |
//! | any other | Replica 2 | replica 2 |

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

/// What tells a node from the others on the stage.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Identity {
    Given(&'static str),
    Role,
    Region(String),
    /// Nothing: it shares its box, which may have a region.
    Shared(Option<String>),
    Number,
}

impl Present {
    /// What the stage calls its nodes.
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
    /// The names on the stage of a scenario.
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

    /// The nodes that it names.
    pub const fn membership(&self) -> &'a Membership {
        self.membership
    }

    /// The title of the box that holds these nodes.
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

    /// A node's name in the least room: `R2`, or `LB` for the only load balancer.
    #[must_use]
    pub fn short(&self, node: NodeId) -> String {
        if self.is_sole(node) {
            self.membership.role(node).prefix()
        } else {
            self.membership.short(node)
        }
    }

    /// A node's name at the head of a note about it: `R2`, `Client` or `Tokyo`.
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
            let (first, second) = match row {
                Row::Line(first, second) | Row::Value(first, second) => (first, second),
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
            self.rename(first);
            self.rename(second);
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

    fn identity_without_name(&self, node: NodeId) -> Identity {
        let membership = self.membership;
        let mut slots = self.arrangement.slots();
        let in_box = slots
            .find(|slot| slot.nodes.contains(&node))
            .map_or(1, |slot| slot.nodes.len());
        let peers = membership.nodes_of(membership.role_index(node)).map(NodeId);
        // Only the picture of caches is about distance, and it never has a second origin.
        let is_placed = matches!(self.spec.schematic, Some(Schematic::Caches(_)))
            && membership.role(node).bounds.1 > 1;
        let regions = self.regions.filter(|_| is_placed);
        let region = regions.and_then(|regions| {
            let own = regions.region_of(node);
            let neighbours = peers.filter(|peer| regions.region_of(*peer) == own);
            regions::title_of(regions, node).filter(|_| neighbours.count() == in_box)
        });
        match region {
            region if in_box > 1 => Identity::Shared(region),
            Some(region) => Identity::Region(region),
            None if self.is_sole(node) => Identity::Role,
            None => Identity::Number,
        }
    }

    /// Whether a node has no name, and is the only one of its role.
    fn is_sole(&self, node: NodeId) -> bool {
        let membership = self.membership;
        membership.count(membership.role_index(node)) == 1 && membership.given_name(node).is_none()
    }

    /// The word for a node's role, which its system may shorten: `origin` for `origin server`.
    fn noun(&self, node: NodeId) -> &'static str {
        t(self.spec.word(self.membership.role(node).noun()))
    }

    fn nouns(&self, node: NodeId) -> &'static str {
        t(self.spec.word(self.membership.role(node).nouns()))
    }
}

#[cfg(test)]
mod tests;
