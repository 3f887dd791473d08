//! The protocol-independent interface to a running simulation.
//!
//! [`open`] starts a run of a scenario, and returns it as a `Box<dyn World>`. The web page, the
//! command line and the tests all work with that box, and need not know which protocol is behind
//! it.
//!
//! A run moves only forwards, with [`World::step`] or [`World::run_until`], and can be inspected
//! between steps. To go back in time, a caller loads a [`Snapshot`] and runs forwards from there,
//! which produces the same events again.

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

/// The factory for the runs of a system. All code that is instantiated for the system's protocol is
/// reached through this factory.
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
    /// The action's index in the script.
    pub index: usize,
    /// The action, with its nodes resolved.
    pub action: &'a FaultInjection,
    /// When the action ended, by its own time limit or by `heal`.
    pub ended: Option<Time>,
    /// Whether the action has affected a message or a node so far.
    pub has_acted: bool,
    /// Whether the action's two-faced node has withheld messages, but has sent none that conflict.
    pub has_only_withheld: bool,
}

/// A message in flight to one recipient, for drawing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InFlight {
    /// The message's ID, sender, recipient and send time.
    pub transit: Transit,
    /// When the message will arrive, or [`Time::NEVER`] while something holds it back.
    pub arrives_at: Time,
    /// The reason why the message will be lost at that time, or `None` if it will be delivered.
    pub lost: Option<DropReason>,
    /// Whether the message has arrived and is waiting, either in the recipient's receive buffer or
    /// for the end of the recipient's pause.
    pub waits: bool,
}

/// A message that a manually controlled Byzantine node holds until it is told what to send.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Awaited {
    /// The message as the protocol would send it.
    pub transit: Transit,
    /// What the recipient could get, by the names that a `dictate` action takes.
    pub choices: Vec<&'static str>,
}

/// A node's protocol-independent status: its faults, queues, load and clock.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct NodeStatus {
    /// Whether the node is up.
    pub up: bool,
    /// The event of the node's crash, while the node is down.
    pub crashed: Option<EventId>,
    /// How many times the node has crashed.
    pub crashes: u32,
    /// The node's total downtime.
    pub down: Span,
    /// Whether the node has never been Byzantine.
    pub honest: bool,
    /// Whether the node is silenced, so that everything it sends is dropped.
    pub silent: bool,
    /// Whether the node has lost state in a restart.
    pub stale: bool,
    /// The extra delay that faults add to the node's messages, in microseconds.
    pub slow: u64,
    /// The length and capacity of the node's router queue, or `None` if the queue is unbounded.
    pub leaving: Option<(u64, u64)>,
    /// The length and capacity of the node's receive buffer, or `None` if the buffer is unbounded.
    pub arriving: Option<(u64, u64)>,
    /// How many pieces of work the node's machine is running, and how many are queued.
    pub load: (u32, u32),
    /// The node's group in the newest partition that names it, if any.
    pub side: Option<u8>,
    /// How far the node's clock is ahead of true time, in microseconds.
    pub ahead: i64,
    /// The part of `ahead` that comes from setting the clock rather than from drift.
    pub set_ahead: i64,
    /// How many copies of the node run: 1, or one for each group to which it equivocates.
    pub twins: u8,
    /// The start and the deadline of the node's pending timeout, if any.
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
    /// The number of messages that wait for the device, including the message in service.
    pub queued: u32,
    /// How long those messages will keep the device busy.
    pub backlog: Span,
    /// The fraction of the time in which the device was busy, over the same period as the
    /// throughput.
    pub utilization: f64,
}

/// The complete state of a run at an instant. A snapshot is cheap to clone, and small enough that
/// many can be kept.
#[derive(Clone)]
pub struct Snapshot {
    /// The time at which the snapshot was taken.
    pub at: Time,
    /// How many events had happened.
    pub events: u64,
    /// The approximate memory use of the snapshot, in bytes.
    pub bytes: usize,
    pub(crate) state: Rc<dyn Any>,
}

/// Starts a run of a scenario at time zero.
#[must_use]
pub fn open(scenario: &Scenario) -> Box<dyn World> {
    (scenario.spec.start.open)(scenario, None)
}

/// Returns all requests that have been issued so far, grouped by node.
pub fn issued_requests(world: &dyn World) -> impl Iterator<Item = &RequestRecord> {
    let nodes = (0..world.nodes()).map(|index| NodeId(index as u16));
    nodes.flat_map(|node| &world.event_log().requests[node.index()][..world.request_count(node)])
}

/// A running simulation.
pub trait World: Any {
    /// Returns the scenario, whose script includes all actions injected so far.
    fn scenario(&self) -> &Scenario;

    /// Returns the current virtual time.
    fn now(&self) -> Time;

    /// Returns the time of the next step, or `None` if nothing is left or the run is over.
    fn due(&self) -> Option<Time>;

    /// Executes the next step. Returns `false` if nothing is left before the end.
    fn step(&mut self) -> bool;

    /// Runs up to and including `until`, for at most `max` steps.
    ///
    /// Returns `true` if `until` was reached. The current time is then `until`, or the end of the
    /// run. Call this again after `false` to continue.
    fn run_until(&mut self, until: Time, max: u64) -> bool;

    /// Returns whether nothing is left to happen before the scenario's end.
    fn ended(&self) -> bool {
        self.due().is_none()
    }

    /// Returns the protocol's message kinds.
    fn kinds(&self) -> &'static [Kind];

    /// Returns the number of nodes, including clients.
    fn nodes(&self) -> usize;

    /// Returns a node's summary. An equivocating node runs as several copies, and this describes
    /// the first.
    fn summary(&self, node: NodeId) -> NodeSummary;

    /// Returns a node's full observable state. For an equivocating node, this describes the first
    /// copy.
    fn details(&self, node: NodeId) -> NodeDetails;

    /// Returns only the `StateFields` part of a node's observable state, which can be much cheaper
    /// to compute.
    fn facts(&self, node: NodeId) -> StateFields;

    /// Returns a node's current status: its faults, queues, load and clock.
    fn node_status(&self, node: NodeId) -> NodeStatus;

    /// Returns the largest difference so far between true time and a node's clock, if the node
    /// synchronises its clock.
    fn worst_clock_error(&self, _node: NodeId) -> Option<Span> {
        None
    }

    /// Returns whether a partition or a link failure currently blocks messages from `from` to `to`,
    /// even if it blocks only some kinds.
    fn severed(&self, from: NodeId, to: NodeId) -> bool;

    /// Returns whether messages of every kind are currently blocked from `from` to `to`.
    fn is_link_down(&self, from: NodeId, to: NodeId) -> bool {
        self.severed(from, to)
    }

    /// Returns whether a message may have been lost as it was sent, other than in its sender's last
    /// step before a crash.
    fn has_sender_survived_loss(&self) -> bool {
        true
    }

    /// Returns the script actions that have begun, in the order in which they began.
    fn begun_actions(&self) -> Vec<BegunAction<'_>> {
        Vec::new()
    }

    /// Returns the lasting faults that have begun and not ended, each with its index in the script.
    /// Unlike [`Self::begun_actions`], this spends no time on faults that are over.
    fn ongoing_faults(&self) -> Vec<(usize, &FaultInjection)> {
        Vec::new()
    }

    /// Returns whether a node is up, but takes no steps because of the action `pause`.
    fn is_paused(&self, _node: NodeId) -> bool {
        false
    }

    /// Returns the active link faults, in the order in which they were injected.
    fn impairments(&self) -> Vec<Impairment>;

    /// Visits every message in flight, in unspecified order.
    fn in_flight(&self, visit: &mut dyn FnMut(InFlight)) {
        self.some_in_flight(0, visit);
    }

    /// Visits a sample of about one in 2^`thin` messages in flight. A sampled message stays in the
    /// sample until it arrives.
    fn some_in_flight(&self, thin: u32, visit: &mut dyn FnMut(InFlight));

    /// Returns how many messages are in flight.
    fn in_flight_count(&self) -> usize;

    /// Returns how many messages of each kind are in flight, by the index of the kind.
    fn in_flight_by_kind(&self) -> Vec<usize>;

    /// Returns the messages that manually controlled Byzantine nodes are holding, oldest first.
    fn awaited(&self) -> Vec<Awaited>;

    /// Sends `choice` in place of the first held message, without adding a script action. This
    /// serves to explore the consequences of a choice.
    fn answer(&mut self, choice: &str);

    /// Returns the contents of a message in flight, or `None` once it has reached all its
    /// recipients.
    fn contents(&self, message: MessageId) -> Option<serde_json::Value>;

    /// Returns the history of the run: events (if recorded), executions, requests and their
    /// results.
    fn event_log(&self) -> &EventLog;

    /// Starts or stops the recording of events. Executions are always kept.
    ///
    /// Starting to record replays the run so far, in order to record its earlier events.
    fn record(&mut self, on: bool);

    /// Limits the event log to `max` events; on overflow the older half is evicted. Evicted events
    /// are recorded again when that part of the run is replayed.
    fn set_event_limit(&mut self, max: usize);

    /// Returns how many events have happened.
    fn events(&self) -> u64;

    /// Returns the hash of all events so far.
    fn trace_hash(&self) -> u64;

    /// Returns the counts of messages, drops and events.
    fn stats(&self) -> &Stats;

    /// Returns the properties, with their violations so far.
    fn properties(&self) -> &[PropertyStatus];

    /// Returns why the property at this index is not currently checked, if its checker gives a
    /// reason.
    fn why_unchecked(&self, _property: usize) -> Option<String> {
        None
    }

    /// Returns what replica `node` has executed so far and has not rolled back, in order.
    fn executed(&self, node: NodeId) -> Vec<&Executed>;

    /// Returns how many requests client `node` has made so far.
    fn request_count(&self, node: NodeId) -> usize;

    /// Returns how many requests of the workload client `node` has yet to make.
    fn requests_left(&self, _node: NodeId) -> usize {
        0
    }

    /// Returns the times at which operations have been processed, in order.
    fn worked(&self) -> &[Time];

    /// Returns the annotations that have been recorded for charts of the whole run, in order.
    fn history(&self) -> &[TimedAnnotation];

    /// Takes a snapshot of the current state.
    fn save(&self) -> Snapshot;

    /// Restores a snapshot of this run or of one that it was forked from. The event log keeps its
    /// later entries.
    fn load(&mut self, snapshot: &Snapshot);
}
