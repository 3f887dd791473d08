//! Methods, associated constants and trait implementations of version 0.1, on the present types.

use crate::base::problem::Problem;
use crate::base::quorum::Quorums;
use crate::base::rng::Stream;
use crate::base::time::{Span, Time};
use crate::check::property::{Property, PropertyStatus};
use crate::fault::{FaultInjection, Scope};
use crate::model::knob::{NodeFilter, ParameterType};
use crate::model::protocol::{DiskState, NodeContext, NodeId, Rule, Voters};
use crate::network::Network;
use crate::scenario::Scenario;
use crate::trace::Event;
use crate::trace::event_log::EventLog;
use crate::world::World;
use std::collections::BTreeSet;
use std::ops::Deref;

impl Quorums {
    /// The Byzantine quorums of `n` replicas.
    #[deprecated(since = "0.5.0", note = "use `Quorums::byzantine`")]
    #[must_use]
    pub const fn of(n: u32) -> Self {
        Self::byzantine(n)
    }
}

impl Scenario {
    /// The nodes that the script makes Byzantine.
    #[deprecated(since = "0.5.0", note = "use `Scenario::byzantine_by`")]
    #[must_use]
    pub fn traitors(&self) -> BTreeSet<NodeId> {
        self.byzantine_by(Time::NEVER).collect()
    }
}

impl Scope<'_> {
    /// One bit for each of these message types.
    #[deprecated(since = "0.5.0", note = "use `Spec::mask_of`")]
    #[must_use]
    pub fn mask_of(&self, names: &[&str]) -> u64 {
        self.spec.mask_of(names)
    }
}

impl Network {
    /// Whether no fault affects any packet.
    #[deprecated(since = "0.5.0", note = "use `Network::is_fault_free`")]
    #[must_use]
    pub const fn calm(&self) -> bool {
        self.is_fault_free()
    }
}

impl<S> NodeContext<S> {
    /// Whether this node is a replica, not a client.
    #[deprecated(since = "0.5.0", note = "use `NodeContext::serves`")]
    #[must_use]
    pub const fn is_replica(&self) -> bool {
        self.serves()
    }
}

impl EventLog {
    /// The events at `node`, up to and including the event `until`.
    #[deprecated(since = "0.5.0", note = "filter `EventLog::events`")]
    pub fn seen_by(&self, node: NodeId, until: u64) -> impl Iterator<Item = &Event> + '_ {
        let past = self
            .events
            .iter()
            .take_while(move |event| event.id <= until);
        past.filter(move |event| event.node == node)
    }
}

impl Default for EventLog {
    fn default() -> Self {
        Self::new(0)
    }
}

impl PartialEq for Voters {
    fn eq(&self, other: &Self) -> bool {
        self.iter().eq(other.iter())
    }
}

impl Eq for Voters {}

impl PropertyStatus {
    /// Whether pBFT guarantees this property with so many Byzantine replicas.
    #[deprecated(since = "0.5.0", note = "use `Property::given`")]
    #[must_use]
    pub fn given_with(&self, quorums: Quorums, traitors: u32) -> bool {
        match self.promise.name {
            "validity" | "exactly-once" | "order" => true,
            "committed-local" => quorums.has_correct_weak_quorum_with(traitors),
            "answer" => quorums.weak_certificate_sound_with(traitors),
            _ => quorums.safe_with(traitors),
        }
    }
}

/// Provides the fields `name`, `says` and `source`, which a status had in version 0.1.
impl Deref for PropertyStatus {
    type Target = Property;

    fn deref(&self) -> &Property {
        self.promise
    }
}

impl Eq for PropertyStatus {}

impl dyn World {
    /// The protocol's rules.
    #[deprecated(since = "0.5.0", note = "use `Spec::rules`")]
    #[must_use]
    pub fn rules(&self) -> &'static [&'static Rule] {
        self.scenario().spec.rules
    }

    /// Appends an action to the script, one microsecond after the present.
    ///
    /// # Errors
    /// Changes nothing if the run or the action would be over by then, or if this run was not
    /// created by [`open`](crate::world::open).
    #[deprecated(since = "0.5.0", note = "use `fork`")]
    pub fn command(self: &mut Box<Self>, mut order: FaultInjection) -> Result<(), Problem> {
        order.at = self.now() + Span(1);
        if order.at > self.scenario().until {
            return Err(Problem::new("at_ms", "the run is over"));
        }
        if order.until.is_some_and(|until| until <= order.at) {
            return Err(Problem::new("until_ms", "must lie after the present"));
        }
        let fork = self.fork(vec![order]);
        *self = fork.ok_or_else(|| Problem::new("", "the run was not created by `open`"))?;
        Ok(())
    }
}

// Former variants. A constant serves as a value and as a pattern.

#[allow(non_upper_case_globals)]
impl DiskState {
    /// The state at the last stable checkpoint.
    #[deprecated(since = "0.5.0", note = "use `DiskState::Image(\"checkpoint\")`")]
    pub const Checkpoint: Self = Self::Image("checkpoint");
}

#[allow(non_upper_case_globals)]
impl Stream {
    /// The choices of Byzantine nodes.
    #[deprecated(since = "0.5.0", note = "use `Stream::Byzantine`")]
    pub const Treason: Self = Self::Byzantine;
}

#[allow(non_upper_case_globals)]
impl ParameterType {
    /// A replica.
    #[deprecated(since = "0.5.0", note = "use `ParameterType::Node`")]
    pub const Replica: Self = Self::Node(NodeFilter::Serving);
    /// A client.
    #[deprecated(since = "0.5.0", note = "use `ParameterType::Node`")]
    pub const Client: Self = Self::Node(NodeFilter::Asking);
}
