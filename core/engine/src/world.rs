//! The protocol-independent interface to a running simulation.
//!
//! The web page, the command line and tests hold a `Box<dyn World>` and need not know which
//! protocol is behind it.

use crate::base::time::{Span, Time};
use crate::check::property::PropertyStatus;
use crate::fault::FaultInjection;
use crate::model::omission::Probe;
use crate::model::protocol::{Kind, NodeDetails, NodeId, NodeSummary, StateFields};
use crate::network::Impairment;
use crate::scenario::Scenario;
use crate::trace::annotation::TimedAnnotation;
use crate::trace::event_log::{EventLog, Executed, RequestRecord};
use crate::trace::stats::Stats;
use crate::trace::{DropReason, EventId, MessageId, Transit};
use std::any::Any;
use std::rc::Rc;

/// Starts a run whose nodes report to a probe, if one is given.
type OpenRun = fn(&Scenario, Option<&Rc<dyn Probe>>) -> Box<dyn World>;

/// The factory for runs of a system; all code instantiated for its protocol is behind it.
#[derive(Clone, Copy)]
pub struct Start {
    pub(crate) open: OpenRun,
}

impl Start {
    /// Opens a run whose nodes notify `probe` when they skip a disabled protocol rule.
    pub fn probed(self, scenario: &Scenario, probe: &Rc<dyn Probe>) -> Box<dyn World> {
        (self.open)(scenario, Some(probe))
    }
}

/// What has become of a script action that has begun.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct BegunAction<'a> {
    /// Its index in the script.
    pub index: usize,
    /// The action, with its nodes resolved.
    pub action: &'a FaultInjection,
    /// When it ended, by its own time limit or by `heal`.
    pub ended: Option<Time>,
    /// Whether it has affected a message or a node so far.
    pub has_acted: bool,
    /// Whether its two-faced node has withheld messages, but sent none that conflict.
    pub has_only_withheld: bool,
}

/// A message in flight to one recipient, for drawing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InFlight {
    /// The message's ID, sender, recipient and send time.
    pub transit: Transit,
    /// When it will arrive; [`Time::NEVER`] while something holds it back.
    pub arrives_at: Time,
    /// Why it will be lost at that time instead of delivered, if it will.
    pub lost: Option<DropReason>,
    /// Whether it has arrived and is queued in the recipient's receive buffer, or waits for the
    /// end of its pause.
    pub waits: bool,
}

/// A message that a manually controlled Byzantine node holds until it is told what to send.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Awaited {
    /// The message as the protocol would send it.
    pub transit: Transit,
    /// What its recipient could get, by the names that a `dictate` action takes.
    pub choices: Vec<&'static str>,
}

/// A node's protocol-independent status: its faults, queues, load and clock.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct NodeStatus {
    /// Whether it is up.
    pub up: bool,
    /// The event of its crash, while it is down.
    pub crashed: Option<EventId>,
    /// How many times it has crashed.
    pub crashes: u32,
    /// Its total downtime.
    pub down: Span,
    /// Whether it has never been Byzantine.
    pub honest: bool,
    /// Whether it is silenced: all that it sends is dropped.
    pub silent: bool,
    /// Whether it lost state in a restart.
    pub stale: bool,
    /// The extra delay that injected faults add to its messages, in microseconds.
    pub slow: u64,
    /// The length and capacity of its router queue; `None` if it is unbounded.
    pub leaving: Option<(u64, u64)>,
    /// The length and capacity of its receive buffer; `None` if it is unbounded.
    pub arriving: Option<(u64, u64)>,
    /// How many pieces of work its machine is running, and how many are queued.
    pub load: (u32, u32),
    /// Its side of the newest partition that names it, if any.
    pub side: Option<u8>,
    /// How far its clock is ahead of true time, in microseconds.
    pub ahead: i64,
    /// The part of `ahead` that comes from setting the clock rather than from drift.
    pub set_ahead: i64,
    /// How many copies of it run: 1, or one for each group that it equivocates to.
    pub twins: u8,
    /// The start and the deadline of its pending timeout, if any.
    pub pending_timeout: Option<(Time, Time)>,
}

/// A part of a server that handles one message at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Device {
    /// Handles received messages, each for the scenario's `processing_ms`.
    Processor,
    /// Sends copies of messages, at the scenario's `bandwidth_mbit`.
    Uplink,
}

impl Device {
    /// Both devices.
    pub const ALL: [Self; 2] = [Self::Processor, Self::Uplink];
}

/// The load of one server's [`Device`].
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub struct Usage {
    /// The messages that wait for it, and the one in service.
    pub queued: u32,
    /// How long they keep it busy.
    pub backlog: Span,
    /// The share of the time in which it was busy, over the same period as the throughput.
    pub utilization: f64,
}

/// The complete state of a run at an instant; small enough to keep many, and cheap to clone.
#[derive(Clone)]
pub struct Snapshot {
    /// When it was taken.
    pub at: Time,
    /// How many events had happened.
    pub events: u64,
    /// About how much memory it takes, in bytes.
    pub bytes: usize,
    pub(crate) state: Rc<dyn Any>,
}

/// Starts a run of a scenario at time zero.
#[must_use]
pub fn open(scenario: &Scenario) -> Box<dyn World> {
    (scenario.spec.start.open)(scenario, None)
}

/// All requests issued so far, grouped by node.
pub fn issued_requests(world: &dyn World) -> impl Iterator<Item = &RequestRecord> {
    let nodes = (0..world.nodes()).map(|index| NodeId(index as u16));
    nodes.flat_map(|node| &world.event_log().requests[node.index()][..world.request_count(node)])
}

/// A running simulation.
pub trait World: Any {
    /// The scenario; its script includes all actions injected so far.
    fn scenario(&self) -> &Scenario;

    /// The current virtual time.
    fn now(&self) -> Time;

    /// The time of the next step; `None` when nothing is left or the run is over.
    fn due(&self) -> Option<Time>;

    /// Executes the next step; false when nothing is left before the end.
    fn step(&mut self) -> bool;

    /// Runs up to and including `until`, for at most `max` steps.
    ///
    /// True when `until` was reached; the current time is then `until`, or the end of the run.
    fn run_until(&mut self, until: Time, max: u64) -> bool;

    /// Whether nothing is left to happen before the scenario's end.
    fn ended(&self) -> bool {
        self.due().is_none()
    }

    /// The protocol's message kinds.
    fn kinds(&self) -> &'static [Kind];

    /// How many nodes there are, clients included.
    fn nodes(&self) -> usize;

    /// A node's summary. An equivocating node runs several instances; this describes the first.
    fn summary(&self, node: NodeId) -> NodeSummary;

    /// A node's full observable state; for an equivocating node, that of its first instance.
    fn details(&self, node: NodeId) -> NodeDetails;

    /// Only the `StateFields` part of a node's observable state, which can be much cheaper to compute.
    fn facts(&self, node: NodeId) -> StateFields;

    /// A node's current status: its faults, queues, load and clock.
    fn node_status(&self, node: NodeId) -> NodeStatus;

    /// The largest difference so far between true time and a node's clock, if it synchronizes one.
    fn worst_clock_error(&self, _node: NodeId) -> Option<Span> {
        None
    }

    /// Whether a partition or link failure currently blocks messages from `from` to `to`, even if
    /// only those of some kinds.
    fn severed(&self, from: NodeId, to: NodeId) -> bool;

    /// Whether messages of every kind are currently blocked from `from` to `to`.
    fn is_link_down(&self, from: NodeId, to: NodeId) -> bool {
        self.severed(from, to)
    }

    /// Whether a message may have been lost as it was sent, other than in its sender's last step
    /// before a crash.
    fn has_sender_survived_loss(&self) -> bool {
        true
    }

    /// The script actions that have begun, in that order.
    fn begun_actions(&self) -> Vec<BegunAction<'_>> {
        Vec::new()
    }

    /// The lasting faults that have begun and not ended, each with its index in the script. Unlike
    /// [`Self::begun_actions`], it costs nothing for those that are over.
    fn ongoing_faults(&self) -> Vec<(usize, &FaultInjection)> {
        Vec::new()
    }

    /// Whether a node is up, and takes no step because of the action `pause`.
    fn is_paused(&self, _node: NodeId) -> bool {
        false
    }

    /// The active link faults, in the order in which they were injected.
    fn impairments(&self) -> Vec<Impairment>;

    /// Visits every message in flight, in unspecified order.
    fn in_flight(&self, visit: &mut dyn FnMut(InFlight)) {
        self.some_in_flight(0, visit);
    }

    /// Visits a sample of about one in 2^`thin` messages in flight. A sampled message stays in the
    /// sample until it arrives.
    fn some_in_flight(&self, thin: u32, visit: &mut dyn FnMut(InFlight));

    /// How many messages are in flight.
    fn in_flight_count(&self) -> usize;

    /// How many messages are in flight, by kind index.
    fn in_flight_by_kind(&self) -> Vec<usize>;

    /// The messages that manually controlled Byzantine nodes are holding, oldest first.
    fn awaited(&self) -> Vec<Awaited>;

    /// Sends `choice` in place of the first held message without adding a script action, to explore
    /// its consequences.
    fn answer(&mut self, choice: &str);

    /// The contents of a message in flight; `None` once it has reached all its recipients.
    fn contents(&self, message: MessageId) -> Option<serde_json::Value>;

    /// The history so far: events (if recorded), executions, requests and their results.
    fn event_log(&self) -> &EventLog;

    /// Starts or stops the recording of events; executions are always kept.
    fn record(&mut self, on: bool);

    /// Limits the event log to `max` events; on overflow the older half is evicted. Evicted events
    /// are recorded again when that part of the run is replayed.
    fn set_event_limit(&mut self, max: usize);

    /// How many events have happened.
    fn events(&self) -> u64;

    /// The hash over all events so far.
    fn trace_hash(&self) -> u64;

    /// Counts of messages, drops and events.
    fn stats(&self) -> &Stats;

    /// The properties, with their violations so far.
    fn properties(&self) -> &[PropertyStatus];

    /// Why the property at this index is not currently checked, if its checker gives a reason.
    fn why_unchecked(&self, _property: usize) -> Option<String> {
        None
    }

    /// What replica `node` has executed so far and not rolled back, in order.
    fn executed(&self, node: NodeId) -> Vec<&Executed>;

    /// How many requests client `node` has made so far.
    fn request_count(&self, node: NodeId) -> usize;

    /// How many requests of the workload client `node` has yet to make.
    fn requests_left(&self, _node: NodeId) -> usize {
        0
    }

    /// The times at which operations were processed so far, in order.
    fn worked(&self) -> &[Time];

    /// The annotations recorded so far for whole-run charts, in order.
    fn history(&self) -> &[TimedAnnotation];

    /// Takes a snapshot of the current state.
    fn save(&self) -> Snapshot;

    /// Restores a snapshot of this run or of one that it was forked from. The event log keeps its
    /// later entries.
    fn load(&mut self, snapshot: &Snapshot);
}
