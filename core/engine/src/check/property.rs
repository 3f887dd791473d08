//! Defines safety and liveness properties, and the checkers that test them.
//!
//! A [`Property`] is plain data: a statement, a source, a guarantee and a way to create a checker.
//! Shared properties are in [`common_properties`](super::common_properties), and each system
//! defines its own beside its protocol. A [`Spec`](crate::model::spec::Spec) lists the properties
//! that apply to a system.
//!
//! A [`Checker`] observes the *claims* of correct nodes during a run. A claim is a node's report
//! about itself, such as having executed a request. A checker sees more than any node can, and has
//! no influence on the nodes.

use crate::base::setters::setters;
use crate::base::time::{Span, Time};
use crate::check::assumptions::FaultAssumptions;
use crate::model::protocol::{AuthenticatedSender, Claim, NodeId, Op};
use crate::primitives::membership::Membership;
use crate::scenario::Scenario;
use crate::trace::event_log::{EventLog, Executed};
use std::any::Any;
use std::fmt::{self, Debug};
use std::ops::Range;

mod builder;
mod closure;

pub use builder::PropertyBuilder;
pub use closure::checker_fn;

/// A safety or liveness property that a system should satisfy.
#[derive(Clone, Copy)]
pub struct Property {
    /// The identifier of the property, such as `agreement`.
    pub name: &'static str,
    /// The standard term for the property, such as `Liveness` for `progress`. Empty if the name is
    /// the standard term.
    pub title: &'static str,
    /// The statement of the property, in one sentence.
    pub description: &'static str,
    /// The paper and section that state the property.
    pub source: &'static str,
    /// The rank among simultaneous violations. The highest severity is reported first.
    pub severity: u8,
    /// Returns whether theory guarantees the property under the given fault assumptions.
    pub guarantee: fn(&FaultAssumptions) -> Guarantee,
    /// The kinds of `Claim` that the property's checker receives.
    pub claims: &'static [ClaimFilter],
    /// Creates the property's checker for a run.
    pub checker: fn(&Scenario) -> Box<dyn Checker>,
}

impl Property {
    // The setters adapt a common property to one system. To define a new property, use
    // `Property::builder`.
    setters! {
        title: &'static str,
        description: &'static str,
        source: &'static str,
        severity: u8,
        guarantee: fn(&FaultAssumptions) -> Guarantee,
        claims: &'static [ClaimFilter],
        checker: fn(&Scenario) -> Box<dyn Checker>,
    }

    /// Sets the name, and clears the title, which belonged to the old name.
    #[must_use]
    pub const fn name(mut self, name: &'static str) -> Self {
        (self.name, self.title) = (name, "");
        self
    }

    /// Returns whether the property is evaluated only against the current state, and subscribes to
    /// no `Claim`.
    #[must_use]
    pub const fn is_state_based(&self) -> bool {
        self.claims.is_empty()
    }
}

impl Debug for Property {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Property({})", self.name)
    }
}

/// Whether theory guarantees a property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Guarantee {
    /// The property is guaranteed.
    Promised,
    /// The property is not guaranteed under the faults of this run, for the given reason.
    NotNow(String),
    /// The property is not guaranteed with these settings even without faults, for the given
    /// reason.
    Never(String),
}

impl Guarantee {
    /// Returns whether the property is guaranteed.
    #[must_use]
    pub const fn is_guaranteed(&self) -> bool {
        matches!(self, Self::Promised)
    }

    /// Returns why the property is not guaranteed, or `None` if it is.
    #[must_use]
    pub fn why_not(&self) -> Option<&str> {
        match self {
            Self::Promised => None,
            Self::NotNow(why) | Self::Never(why) => Some(why),
        }
    }
}

/// Something that a checker can subscribe to: a variant of `Claim`, or client requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClaimFilter {
    /// [`Claim::Reached`].
    Reached,
    /// [`Claim::Applied`].
    Applied,
    /// [`Claim::StateTransferred`].
    StateTransferred,
    /// [`Claim::RolledBack`].
    RolledBack,
    /// [`Claim::RoundChangeRequested`].
    RoundChangeRequested,
    /// [`Claim::Entered`].
    Entered,
    /// [`Claim::Answered`].
    Answered,
    /// [`Claim::Suspects`].
    Suspects,
    /// [`Claim::Failed`].
    Failed,
    /// [`Claim::Worked`].
    Worked,
    /// [`Claim::SetClock`].
    SetClock,
    /// [`Claim::Voted`].
    Voted,
    /// [`Claim::Truncated`].
    Truncated,
    /// A client request rather than a `Claim`; passed to [`Checker::on_request`].
    Requested,
}

impl ClaimFilter {
    /// The number of variants.
    pub(crate) const COUNT: usize = Self::Requested as usize + 1;

    /// Returns the filter that matches `claim`.
    #[must_use]
    pub const fn of(claim: &Claim) -> Self {
        match claim {
            Claim::Reached { .. } => Self::Reached,
            Claim::Applied { .. } => Self::Applied,
            Claim::StateTransferred { .. } => Self::StateTransferred,
            Claim::RolledBack { .. } => Self::RolledBack,
            Claim::RoundChangeRequested { .. } => Self::RoundChangeRequested,
            Claim::Entered { .. } => Self::Entered,
            Claim::Answered { .. } => Self::Answered,
            Claim::Suspects { .. } => Self::Suspects,
            Claim::Failed { .. } => Self::Failed,
            Claim::Worked { .. } => Self::Worked,
            Claim::SetClock { .. } => Self::SetClock,
            Claim::Voted { .. } => Self::Voted,
            Claim::Truncated { .. } => Self::Truncated,
        }
    }
}

/// What a checker can access while it checks a `Claim` that a node reported.
#[derive(Debug)]
pub struct CheckContext<'a> {
    /// The current time.
    pub now: Time,
    /// The node that reported the `Claim`.
    pub node: NodeId,
    /// The nodes, their roles and their names.
    pub membership: Membership,
    /// For each node, whether it has not been Byzantine so far.
    pub honest: &'a [bool],
    /// The node's executions that survive the rollback, in order; set only for
    /// [`Claim::RolledBack`].
    pub executed: &'a [Executed],
    /// The event log of the run.
    pub event_log: &'a mut EventLog,
    /// The list to which the checker adds the violations that it finds.
    pub breaks: Vec<Witness>,
}

impl CheckContext<'_> {
    /// Returns the reporting node as an authenticated sender, so that checkers can count votes as
    /// nodes do.
    #[must_use]
    pub const fn sender(&self) -> AuthenticatedSender {
        AuthenticatedSender::new(self.node)
    }
}

/// The faults and the load that are in effect from a certain instant onwards.
#[derive(Clone, Copy, Debug)]
pub struct EnvironmentChange<'a> {
    /// The time of the change.
    pub now: Time,
    /// Whether no network, clock, machine or load fault is active, and no node is Byzantine.
    /// The checkers of a programmable system count its Byzantine nodes themselves.
    pub fault_free: bool,
    /// The servers that are down.
    pub down: &'a [NodeId],
    /// The total work queued or in progress at nodes, in systems that model work.
    pub work: Span,
}

/// What a checker can access when it evaluates its property against the current state.
#[derive(Debug)]
pub struct EvaluationContext<'a> {
    /// The current time.
    pub now: Time,
    /// The nodes, their roles and their names.
    pub membership: Membership,
    /// The time of the last [`EnvironmentChange`].
    pub last_change: Time,
    /// The bound on response time from the last change on, if theory guarantees one.
    pub bound: Option<Span>,
    /// Each node's number of requests, or 0 for a node that is down or Byzantine.
    pub request_counts: &'a [u32],
    /// Each node's queue length according to its summary, in systems that model work.
    pub waiting: &'a [u32],
    /// The event log of the run.
    pub event_log: &'a EventLog,
}

/// Tells how long a node has been able to work with a quorum, whatever happens to the other nodes.
pub trait Reachability {
    /// Returns since when `node` has been able to work with `count` of its `peers`.
    ///
    /// Throughout that time, these nodes have been up, no fault has affected the links from `node`
    /// to them, and the only script actions have been crashes and restarts of other nodes.
    ///
    /// Returns `None` if that is not the case now, if any node is Byzantine, or if a fault affects
    /// clocks, machines, queues or the load.
    fn quorum_since(&self, node: NodeId, peers: Range<u16>, count: usize) -> Option<Time>;
}

/// How far a run has come, for properties that are checked at its end.
#[derive(Clone, Copy, Debug, Default)]
#[non_exhaustive]
pub struct RunStatus {
    /// Whether no event is left before the time limit.
    pub is_over: bool,
    /// Whether the run is over, and no message or timer is pending beyond the time limit either.
    pub is_drained: bool,
    /// Whether the run is over, and ended during a partition or a link failure.
    pub is_partitioned: bool,
    /// How many messages are in flight or held back.
    pub in_flight: usize,
    /// A bit for each kind of message that is in flight at the end. Kinds from 63 onwards share the
    /// last bit.
    pub(crate) kinds_cut_off: u64,
    /// Since when a quorum has been up and connected, if responses have a time bound.
    pub(crate) quorate_since: Option<Time>,
    /// Whether a fault affects a link between a client and that quorum.
    pub(crate) is_client_cut_off: bool,
}

impl RunStatus {
    /// Returns whether the run is over while a message of the kind with this index may still be in
    /// flight.
    #[must_use]
    pub fn has_cut_off(&self, kind: usize) -> bool {
        self.kinds_cut_off >> kind.min(63) & 1 == 1
    }

    /// Returns whether the run is over, and its time limit has cut off no message.
    #[must_use]
    pub const fn is_quiescent(&self) -> bool {
        self.is_over && self.in_flight == 0
    }
}

/// Something that a Byzantine node did. Such an event is never checked, but can justify what a
/// correct node does.
#[derive(Clone, Copy, Debug)]
pub enum ByzantineEvent<'a> {
    /// The node's protocol code reported this claim at this time, whatever the node then told the
    /// others.
    Claim(&'a Claim, Time),
    /// The node began to falsify, withhold, delay or repeat messages.
    Tampering,
    /// The node's twins, the copies of it that talk to different peers, began to contradict each
    /// other.
    Equivocation,
    /// The node fired a timer before it was due.
    EarlyTimer,
}

/// Checks one property in one run.
///
/// Every method but [`Self::boxed`] has a default, so a checker implements only the callbacks that
/// it needs. A checker is cloned with every snapshot, so its state should be small.
pub trait Checker {
    /// Returns a boxed clone of the checker.
    fn boxed(&self) -> Box<dyn Checker>;

    /// Called for each client request, if the property subscribes to [`ClaimFilter::Requested`].
    fn on_request(&mut self, _op: Op, _now: Time) {}

    /// Called when a script action begins or ends, and on a random crash or repair.
    fn changed(&mut self, _change: &EnvironmentChange<'_>) {}

    /// Returns whether the property constrains only correct nodes.
    ///
    /// A silent server is faulty. If this returns `true`, [`Self::changed`] therefore lists such a
    /// server as down, and does not count its silence as a network fault. The server's claims still
    /// arrive. A uniform property, such as mutual exclusion, constrains every running node and
    /// keeps the default.
    fn excuses_silence(&self) -> bool {
        false
    }

    /// Called after [`Self::changed`], with the connections that remain after the change.
    fn reconnected(&mut self, _reach: &dyn Reachability) {}

    /// Called when a script action begins. This includes actions that were added to a running
    /// simulation, which are not in the scenario from which the checker was created.
    fn began(&mut self, _action: &crate::fault::FaultInjection) {}

    /// Called for each script action that has had an effect. For a link fault, the call comes after
    /// the fault first affects a message, and before the next claim is checked.
    fn took_effect(&mut self, _action: &crate::fault::FaultInjection) {}

    /// Called when a node restarts from the state on its disk.
    fn restarted(&mut self, _node: NodeId) {}

    /// Called when a node becomes Byzantine. A checker cannot read this from the script in advance,
    /// because a target such as `"leader"` is resolved only when its action begins.
    fn corrupted(&mut self, _node: NodeId) {}

    /// Called for each `Claim` that a correct node reports, if the property subscribes to its kind.
    fn claim(&mut self, _claim: &Claim, _context: &mut CheckContext<'_>) {}

    /// Called for each thing that a Byzantine node does. A `Claim` is passed only if the property
    /// subscribes to its kind.
    fn overheard(&mut self, _traitor: AuthenticatedSender, _event: ByzantineEvent<'_>) {}

    /// Called for each fact that a correct node reports with `Effects::inform`.
    /// Select the facts of a type with `downcast_ref`.
    fn informed(&mut self, _now: Time, _node: NodeId, _fact: &dyn Any) {}

    /// Called before each [`Self::evaluate`].
    fn observe(&mut self, _status: &RunStatus) {}

    /// Evaluates the property against the current state, and returns the current violations.
    ///
    /// A property that is checked only in [`Self::claim`] returns `None`. Violations found there
    /// are always kept.
    fn evaluate(&mut self, _context: &EvaluationContext<'_>) -> Option<Evaluation> {
        None
    }

    /// Returns a translated sentence that says why the property is not checked at present.
    ///
    /// This is called only if the checker has received no `Claim`, or its last [`Evaluation`]
    /// checked nothing.
    fn why_unchecked(&self) -> Option<String> {
        None
    }

    /// Returns the checker as `Any`. Implement this if metrics or the UI need to read the checker's
    /// state through `World::checker`.
    fn as_any(&self) -> Option<&dyn Any> {
        None
    }
}

impl Debug for dyn Checker {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Checker")
    }
}

impl Clone for Box<dyn Checker> {
    fn clone(&self) -> Self {
        self.boxed()
    }
}

/// The result of evaluating a property against the current state.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Evaluation {
    /// Whether there was anything to check.
    pub checked: bool,
    /// The violations that exist in the current state.
    pub violations: Vec<Witness>,
}

/// Evidence of one violation of a property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Witness {
    /// The time of the violation.
    pub at: Time,
    /// The nodes involved.
    pub nodes: Vec<NodeId>,
    /// The sequence number concerned; 0 where there is none.
    pub sequence: u64,
    /// The names of the conflicting values.
    pub values: Vec<String>,
    /// What happened, as a clause without initial capital or full stop.
    pub says: String,
}

/// A property and its status in a run.
#[derive(Clone, Debug)]
pub struct PropertyStatus {
    /// The property.
    pub promise: &'static Property,
    /// Whether the property was checked. An unchecked property is neither satisfied nor violated.
    pub checked: bool,
    /// The violations, earliest first. Only the first few are stored.
    pub witnesses: Vec<Witness>,
}

impl PropertyStatus {
    /// Returns whether the property has no violation so far. This is also true if it was not
    /// checked.
    #[must_use]
    pub fn holds(&self) -> bool {
        self.witnesses.is_empty()
    }

    /// Returns whether the property was checked and has no violation.
    #[must_use]
    pub fn is_satisfied(&self) -> bool {
        self.checked && self.holds()
    }
}

impl PartialEq for PropertyStatus {
    fn eq(&self, other: &Self) -> bool {
        self.promise.name == other.promise.name
            && self.checked == other.checked
            && self.witnesses == other.witnesses
    }
}
