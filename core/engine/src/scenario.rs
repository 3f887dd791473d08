//! The scenario: the JSON document that fully determines a run.
//!
//! [`Scenario::parse`] validates a document and fills in its defaults, so a [`Scenario`] can always
//! be run. [`Scenario::to_value`] and [`Scenario::canonical`] write a scenario back as JSON. A
//! document has these fields:
//!
//! | Field | Meaning | Default |
//! |---|---|---|
//! | `version` | The version of the document format. | 1 |
//! | `protocol` | The name of the system. | `pbft` |
//! | `cast` | The number of nodes in each role, by the role's plural. Nodes are numbered in the order of the roles. | set by the system |
//! | `nodes` | Shorthand for the size of the main role, such as pBFT's replicas, from 1 to 1024. | 4 |
//! | `clients` | Shorthand for the number of clients, from 0 to 64. Clients are numbered last. | 1 |
//! | `seed` | The random seed, from 0 to 2^53 - 1. | 1 |
//! | `quorum` | A quorum size from 1 to n, in place of the theoretical one. Only some systems have this setting. | `null` |
//! | `latency` | How long messages take. See `network/latency/document.rs`. | uniform, 20 to 60 ms |
//! | `fifo` | Whether each channel delivers in the order of sending. | set by the system, mostly `false` |
//! | `processing_ms` | How long a server takes to handle one received message. | 0 |
//! | `bandwidth_mbit` | The bandwidth of a server's uplink, in systems whose messages have sizes. | unlimited |
//! | `workload` | What the clients request, using the parameters of `model/workload.rs` that the system accepts. | set by each parameter |
//! | `settings` | The system's own parameters, which `quorumscope describe` prints. | set by each parameter |
//! | `code` | The program of the system `own`. See [`code`]. | an echo server |
//! | `script` | The timed actions, such as faults. See `fault/actions/`. | empty |
//! | `script[].at_ms` | When the action begins. | 0 |
//! | `script[].do` | The name of the action. Its arguments are further fields of the same object. | required |
//! | `script[].until_ms` | When the action ends, if it has a duration. | never |
//! | `until_ms` | The time limit of the run. | 20000 |
//! | `title`, `description`, `notes` | The author's [`Commentary`], which does not affect the run. | none |
//! | `names` | The display names of nodes, which do not affect the run either. | none |
//! | `request_names` | The display names of the requests m1, m2 and so on. | none |
//!
//! Times are in milliseconds, with up to three decimals. Anything else is rejected. Every later
//! version of the parser must accept documents of this version.

use crate::base::json;
use crate::base::problem::Problem;
use crate::base::quorum::Quorums;
use crate::base::time::{Span, Time};
use crate::check::property::Property;
use crate::fault::FaultInjection;
use crate::model::parameter::{Args, defaults};
use crate::model::protocol::NodeId;
use crate::model::spec::Spec;
use crate::network::latency::{self, Latency};
use crate::primitives::membership::{Membership, NodeFilter};
use crate::registry;
use serde_json::Value;

mod action;
pub mod code;
mod commentary;
pub mod costs;
mod fifo;
pub mod groups;
mod key_value;
mod names;
mod node;
mod parameter;
mod read;
mod removed_rule;
pub mod resize;
mod seed;
mod timeouts;
pub mod tolerance;
pub mod top_level;
mod traitors;
mod workload_defaults;
mod write;

pub use action::{action_from_value, action_to_value};
pub use commentary::{Commentary, Note};
pub use names::MAX_NAME_CHARACTERS;
pub use parameter::write_value;
pub use seed::{parse_seed, seed_of_text};
pub use top_level::TOP_LEVEL_FIELDS;
pub use traitors::Traitors;

/// The version of the document format that this code writes.
pub const VERSION: i64 = 1;

/// The setting that names a scenario's demo.
pub(crate) const DEMO: &str = "demo";

/// A validated scenario, with defaults filled in.
#[derive(Clone, Debug, PartialEq)]
pub struct Scenario {
    /// The system that runs.
    pub spec: &'static Spec,
    /// How many nodes play each of the system's roles.
    pub membership: Membership,
    /// The random seed; at most 2^53 - 1, so that every JSON parser represents it exactly.
    pub seed: u64,
    /// The latency model.
    pub latency: Latency,
    /// The workload, with defaults filled in.
    pub workload: Args,
    /// The system's settings, with defaults filled in.
    pub settings: Args,
    /// The script actions, in document order.
    pub script: Vec<FaultInjection>,
    /// When the run ends at the latest.
    pub until: Time,
    /// Whether channels are FIFO, if that differs from the system's default. See [`Self::is_fifo`].
    pub fifo: Option<bool>,
    /// What the author says about the run.
    pub commentary: Commentary,
    /// The name of a deliberately injected bug, which tests must detect.
    #[cfg(feature = "flaws")]
    pub flaw: Option<&'static str>,
}

impl Default for Scenario {
    fn default() -> Self {
        Self::of(registry::first())
    }
}

impl Scenario {
    /// Returns the default scenario of a system.
    #[must_use]
    pub fn of(spec: &'static Spec) -> Self {
        Self {
            spec,
            membership: Membership::with_default_counts(spec.roles),
            seed: 1,
            latency: Latency::default(),
            workload: defaults(spec.workload),
            settings: spec.defaults(),
            script: Vec::new(),
            until: Time::ZERO + Span::from_ms(20_000),
            fifo: None,
            commentary: Commentary::default(),
            #[cfg(feature = "flaws")]
            flaw: None,
        }
        .with_node_names()
    }

    /// Parses a scenario from the text of a JSON document.
    ///
    /// # Errors
    /// Returns a [`Problem`] that names the field if the JSON or the scenario is invalid.
    pub fn parse(text: &str) -> Result<Self, Problem> {
        Self::from_value(&json::parse(text)?)
    }

    /// Reads a scenario from a JSON value.
    ///
    /// # Errors
    /// Returns a [`Problem`] that names the field if the scenario is invalid.
    pub fn from_value(document: &Value) -> Result<Self, Problem> {
        read::scenario(document)
    }

    /// Returns the scenario as a document with its defaults filled in, as reports print it.
    #[must_use]
    pub fn to_value(&self) -> Value {
        write::scenario(self, false)
    }

    /// Returns the canonical document, which omits defaults. Equal scenarios give equal text.
    #[must_use]
    pub fn canonical(&self) -> Value {
        write::scenario(self, true)
    }

    /// Returns the properties that a run of this scenario checks, in the order of
    /// `World::properties`: the system's own, followed by those of the audit.
    pub fn properties(&self) -> impl DoubleEndedIterator<Item = &'static Property> + Clone + use<> {
        let audited = registry::accountability_of(self).map_or(&[][..], |audit| audit.properties);
        self.spec.properties.iter().chain(audited).copied()
    }

    /// Returns the quorum sizes in force, or `None` if the system uses no quorums.
    #[must_use]
    pub fn quorums(&self) -> Option<Quorums> {
        self.spec
            .quorums
            .map(|count| count(&self.settings, &self.membership))
    }

    /// Returns the quorum sizes that the nodes are given. In a system without quorums, a quorum is
    /// all servers.
    #[must_use]
    pub fn votes(&self) -> Quorums {
        let all_servers = || Quorums::unanimous(self.servers().into());
        self.quorums().unwrap_or_else(all_servers)
    }

    /// Returns the name of a node's Byzantine behaviour, if the script has given it one by the
    /// instant `by`.
    ///
    /// If the node has several behaviours, one other than `silent` is preferred. A node that only
    /// lies in single messages has the behaviour `dictate`.
    #[must_use]
    pub fn behaviour_of(&self, node: NodeId, by: Time) -> Option<&'static str> {
        let mut actions = self.script.iter().filter(|action| action.at <= by);
        let mut behaviours = actions.clone().filter_map(|action| action.corrupts(node));
        // Without a `corrupt` action, the node is Byzantine only if the script dictates one of its
        // messages.
        let Some(first_behaviour) = behaviours.next() else {
            let lie = actions.find(|action| action.liar() == Some(node))?;
            let can_lie = self.membership.allows(node, NodeFilter::Corruptible);
            return can_lie.then_some(lie.fault.name);
        };
        Some(
            behaviours
                .find(|name| *name != "silent")
                .unwrap_or(first_behaviour),
        )
    }

    /// Returns the nodes that the script has made Byzantine by the instant `by`, in ascending
    /// order.
    pub fn byzantine_by(&self, by: Time) -> impl Iterator<Item = NodeId> + '_ {
        let nodes = (0..self.total_nodes()).map(NodeId);
        let traitors = Traitors::of(self);
        nodes.filter(move |node| traitors.includes(*node, by))
    }

    /// Returns the number of servers. All nodes other than clients are servers, and they are
    /// numbered first.
    #[must_use]
    pub const fn servers(&self) -> u16 {
        self.membership.servers()
    }

    /// Returns the number of clients.
    #[must_use]
    pub const fn clients(&self) -> u16 {
        self.membership.clients()
    }

    /// Returns the total number of nodes.
    #[must_use]
    pub const fn total_nodes(&self) -> u16 {
        self.membership.total()
    }
}
