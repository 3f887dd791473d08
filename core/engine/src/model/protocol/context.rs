//! A node's identity and configuration, and the types that model authentication and signatures.
//!
//! The simulation gives each node a [`NodeContext`] when it creates the node. The context holds
//! what the node knows from the start, and also acts as the node's private key, since it can sign
//! only in that node's name. The fields of [`AuthenticatedSender`] and [`Signed`] are private, so
//! the compiler ensures that one node cannot impersonate another.

use super::NodeId;
use crate::base::quorum::Quorums;
use crate::base::time::Span;
use crate::model::omission::{OmissionDetail, Probe};
use crate::model::removable;
use crate::model::workload::ServiceTime;
use crate::network::latency::{Latency, Regions};
use crate::primitives::membership::Membership;
use crate::scenario::Scenario;
use std::rc::Rc;

/// Proof of which node sent a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AuthenticatedSender(NodeId);

impl AuthenticatedSender {
    /// Vouches for a sender. This is private to the crate, so that a protocol cannot forge another
    /// node's identity.
    pub(crate) const fn new(sender: NodeId) -> Self {
        Self(sender)
    }

    /// Forges any node's identity, for unit tests of a single node.
    #[cfg(feature = "test-support")]
    pub const fn forged(sender: NodeId) -> Self {
        Self(sender)
    }

    /// Returns the node that sent the message.
    #[must_use]
    pub const fn sender(self) -> NodeId {
        self.0
    }
}

/// A body with its author's signature. Any node may forward the body, but no node can alter it.
#[derive(Clone, Debug)]
pub struct Signed<T> {
    by: NodeId,
    body: Rc<T>,
}

impl<T> Signed<T> {
    /// Returns the node that signed the body.
    #[must_use]
    pub const fn by(&self) -> NodeId {
        self.by
    }

    /// Returns the body that was signed.
    #[must_use]
    pub fn body(&self) -> &T {
        &self.body
    }
}

/// A node's identity and its static knowledge of the cluster.
#[derive(Clone, Debug)]
pub struct NodeContext<S> {
    id: NodeId,
    /// The cluster's membership.
    pub membership: Membership,
    /// The quorum sizes.
    pub quorums: Quorums,
    /// The system's settings from the scenario.
    pub settings: S,
    /// The service time distribution, for subtasks whose times are sampled separately.
    pub service_time: ServiceTime,
    /// Whether the operations of the run are reads and writes of keys.
    pub stores_keys: bool,
    concurrency: u16,
    /// The nodes' regions, if the latency model has any. A node is told its distance to the others,
    /// and does not measure it.
    regions: Option<Rc<Regions>>,
    /// The rule that is removed from the protocol, if any.
    flaw: Option<&'static str>,
    /// Observes the steps at which the removed rule would have acted.
    pub(crate) probe: Option<Rc<dyn Probe>>,
}

/// Compares rule names in a `const fn`, where `==` is unavailable; ignores ASCII case.
#[cold]
#[inline(never)]
const fn is_same(one: &str, other: &str) -> bool {
    one.eq_ignore_ascii_case(other)
}

impl<S> NodeContext<S> {
    /// Creates the context of node `id` in a run of `scenario`.
    pub(crate) fn new(id: NodeId, scenario: &Scenario, settings: S) -> Self {
        Self {
            id,
            membership: scenario.membership,
            quorums: scenario.votes(),
            settings,
            service_time: ServiceTime::new(&scenario.workload),
            stores_keys: scenario.stores_keys(),
            concurrency: scenario.concurrency(),
            regions: match &scenario.latency {
                Latency::Regions(regions) => Some(Rc::clone(regions)),
                _ => None,
            },
            #[cfg(feature = "flaws")]
            flaw: scenario.flaw.or(removable::removed(&scenario.settings)),
            #[cfg(not(feature = "flaws"))]
            flaw: removable::removed(&scenario.settings),
            probe: None,
        }
    }

    /// Creates the context of node `id` among `nodes` nodes of the first role, for tests of a
    /// single node.
    #[cfg(feature = "test-support")]
    pub fn among(id: u16, nodes: u16, settings: S) -> Self {
        let default = Scenario::default();
        let scenario = Scenario {
            membership: default.membership.with(0, nodes),
            ..default
        };
        Self::new(NodeId(id), &scenario, settings)
    }

    /// Returns how many identities each client has, which is how many requests it may have
    /// outstanding.
    #[must_use]
    pub const fn concurrency(&self) -> u16 {
        self.concurrency
    }

    /// Returns how long this many bytes occupy a server's uplink, rounded down. The time is zero if
    /// bandwidth is unlimited.
    #[must_use]
    pub fn transmission_time(&self, bytes: u64) -> Span {
        // The bandwidth is in kbit/s, so the factor 8000 gives microseconds. A bandwidth of 0
        // stands for unlimited.
        Span(
            (bytes * 8000)
                .checked_div(self.membership.bandwidth.into())
                .unwrap_or(0),
        )
    }

    /// Returns this node's ID.
    #[must_use]
    pub const fn id(&self) -> NodeId {
        self.id
    }

    /// Returns the minimum latency to another node, which is zero unless the latency model has
    /// regions.
    #[must_use]
    pub fn latency_to(&self, to: NodeId) -> Span {
        let regions = self.regions.as_ref();
        regions.map_or(Span::ZERO, |regions| regions.one_way_latency(self.id, to))
    }

    /// Returns this node as an authenticated sender, so that it can count its own votes.
    #[must_use]
    pub const fn sender(&self) -> AuthenticatedSender {
        AuthenticatedSender(self.id)
    }

    /// Signs a body in this node's name.
    #[must_use]
    pub fn sign<T>(&self, body: T) -> Signed<T> {
        Signed {
            by: self.id,
            body: Rc::new(body),
        }
    }

    /// Returns whether the named rule has been removed, either by the setting `broken` or by a
    /// test.
    #[must_use]
    #[inline]
    pub const fn flawed(&self, name: &str) -> bool {
        match self.flaw {
            None => false,
            Some(flaw) => is_same(flaw, name),
        }
    }

    /// Returns whether a `Probe` observes the steps that skip a removed rule. This exists for
    /// [`skips!`](crate::skips).
    pub const fn is_probed(&self) -> bool {
        self.probe.is_some()
    }

    /// Asks the `Probe` whether this node may skip the removed rule now. This exists for
    /// [`skips!`](crate::skips).
    #[cold]
    #[inline(never)]
    pub fn ask_probe(&self, names: &'static str, facts: &[OmissionDetail<'_>]) -> bool {
        let probe = self.probe.as_ref();
        probe.is_none_or(|probe| probe.skips(self.id, names, facts))
    }

    /// Returns whether this node is a server, rather than a pure client.
    #[must_use]
    pub const fn serves(&self) -> bool {
        !self.membership.is_client(self.id)
    }
}
