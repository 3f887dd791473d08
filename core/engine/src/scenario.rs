//! The scenario document: the JSON input that fully determines a run.
//!
//! | field | means | left out |
//! |---|---|---|
//! | `version` | of the document: 1 | 1 |
//! | `protocol` | the system's name | `pbft` |
//! | `cast` | how many nodes play each role, by the role's plural; numbered in the order of the roles | as the system says |
//! | `nodes` | short for the main role, such as pBFT's replicas, 1 to 1024 | 4 |
//! | `clients` | short for the clients, 0 to 64; they come after all others | 1 |
//! | `seed` | the random seed, 0 to 2^53-1 | 1 |
//! | `quorum` | the votes that decide, 1 to n, in place of those of theory; a setting, for systems that have it | `null` |
//! | `latency` | how long messages take: see `network/latency/document.rs` | uniform, 20 to 60 ms |
//! | `fifo` | whether each channel delivers in the order of sending | as the system says; mostly `false` |
//! | `processing_ms` | how long a server takes to handle one received message | 0 |
//! | `bandwidth_mbit` | the bandwidth of a server's uplink, in systems whose messages have sizes | unlimited |
//! | `workload` | what is asked: those parameters of `model/workload.rs` that the system takes | as the parameters say |
//! | `settings` | what may be set about the system: its parameters, which `quorumscope describe` prints | as the parameters say |
//! | `code` | the program of the system `own`: see [`code`] | an echo server |
//! | `script` | what is done to the run: see `fault/actions/` | nothing |
//! | `script[].at_ms` | when it is done | 0 |
//! | `script[].do` | what is done; its own fields stand beside it | |
//! | `script[].until_ms` | when it ends, if it is something that lasts | never |
//! | `until_ms` | when the run ends at the latest | 20000 |
//! | `title`, `description`, `notes` | the author's [`Commentary`], which does not affect the run | none |
//! | `names` | display names of nodes, which do not affect the run either | none |
//! | `request_names` | display names of the requests m1, m2 and so on | none |
//!
//! Times are milliseconds with up to three decimals. Anything else is rejected. Every later version
//! of the parser must accept this version.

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

/// The version of the document that is written.
pub const VERSION: i64 = 1;

/// The setting that names a scenario's demo.
pub(crate) const DEMO: &str = "demo";

/// A validated scenario, with defaults filled in.
#[derive(Clone, Debug, PartialEq)]
pub struct Scenario {
    /// The system that runs.
    pub spec: &'static Spec,
    /// How many nodes play each of its roles.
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
    /// Whether channels are FIFO, if that is not the system's default: see [`Self::is_fifo`].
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
    /// The default scenario of a system.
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

    /// Reads a document.
    ///
    /// # Errors
    /// Rejects invalid JSON or an invalid scenario, and names the field.
    pub fn parse(text: &str) -> Result<Self, Problem> {
        Self::from_value(&json::parse(text)?)
    }

    /// Reads a document that is JSON already.
    ///
    /// # Errors
    /// Rejects an invalid scenario, and names the field.
    pub fn from_value(document: &Value) -> Result<Self, Problem> {
        read::scenario(document)
    }

    /// The document with its defaults filled in, as reports print it.
    #[must_use]
    pub fn to_value(&self) -> Value {
        write::scenario(self, false)
    }

    /// The canonical document, without defaults: equal scenarios give equal text.
    #[must_use]
    pub fn canonical(&self) -> Value {
        write::scenario(self, true)
    }

    /// The properties that its run checks, in the order of `World::properties`: those of its
    /// system, and then those of the audit.
    pub fn properties(&self) -> impl DoubleEndedIterator<Item = &'static Property> + Clone + use<> {
        let audited = registry::accountability_of(self).map_or(&[][..], |it| it.properties);
        self.spec.properties.iter().chain(audited).copied()
    }

    /// The quorum sizes in force, if the system uses quorums.
    #[must_use]
    pub fn quorums(&self) -> Option<Quorums> {
        self.spec
            .quorums
            .map(|count| count(&self.settings, &self.membership))
    }

    /// The quorum sizes given to the nodes; unanimity if the system uses no quorums.
    #[must_use]
    pub fn votes(&self) -> Quorums {
        let all = || Quorums::unanimous(self.servers().into());
        self.quorums().unwrap_or_else(all)
    }

    /// A node's Byzantine behaviour, if the script has given it one by an instant.
    ///
    /// Of several behaviours, one other than `silent` is preferred. A node that only lies in single
    /// messages has the behaviour `dictate`.
    #[must_use]
    pub fn behaviour_of(&self, node: NodeId, by: Time) -> Option<&'static str> {
        let mut actions = self.script.iter().filter(|action| action.at <= by);
        let mut behaviours = actions.clone().filter_map(|action| action.corrupts(node));
        let Some(first) = behaviours.next() else {
            let lie = actions.find(|action| action.liar() == Some(node))?;
            let can_lie = self.membership.allows(node, NodeFilter::Corruptible);
            return can_lie.then_some(lie.fault.name);
        };
        Some(behaviours.find(|name| *name != "silent").unwrap_or(first))
    }

    /// The nodes that the script has made Byzantine by an instant, in ascending order.
    pub fn byzantine_by(&self, by: Time) -> impl Iterator<Item = NodeId> + '_ {
        let nodes = (0..self.total_nodes()).map(NodeId);
        let traitors = Traitors::of(self);
        nodes.filter(move |node| traitors.includes(*node, by))
    }

    /// The number of servers, that is, of nodes other than clients; they are numbered first.
    #[must_use]
    pub const fn servers(&self) -> u16 {
        self.membership.servers()
    }

    /// The number of clients.
    #[must_use]
    pub const fn clients(&self) -> u16 {
        self.membership.clients()
    }

    /// The total number of nodes.
    #[must_use]
    pub const fn total_nodes(&self) -> u16 {
        self.membership.total()
    }
}
