//! The door to a running simulation, the same for every protocol.
//!
//! A page, a command line and a test hold a `Box<dyn World>` and need not know
//! which protocol is behind it.

use crate::engine::base::time::{Span, Time};
use crate::engine::check::property::PropertyStatus;
use crate::engine::model::protocol::{Facts, Kind, NodeDetails, NodeId, NodeSummary};
use crate::engine::network::Impairment;
use crate::engine::scenario::Scenario;
use crate::engine::trace::annotation::TimedAnnotation;
use crate::engine::trace::event_log::{Asked, EventLog, Executed};
use crate::engine::trace::stats::Stats;
use crate::engine::trace::{DropReason, EventId, MessageId, Transit};
use std::any::Any;
use std::rc::Rc;

pub use crate::engine::simulation::{Start, start};

/// A copy of a message under way, for drawing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InFlight {
    /// Which message, from whom, to whom, sent when.
    pub transit: Transit,
    /// When it will arrive; [`Time::NEVER`] while something holds it back.
    pub lands: Time,
    /// Why it will not arrive, but be lost by then.
    pub lost: Option<DropReason>,
    /// Whether it has come, and waits in its recipient's buffer to be taken.
    pub waits: bool,
}

/// A message that a traitor holds back until it is told what to send.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Awaited {
    /// The message as the protocol would send it.
    pub transit: Transit,
    /// What its recipient could get, by the names that an order of `dictate` takes.
    pub choices: Vec<&'static str>,
}

/// A node as an observer sees it from outside, whatever the protocol.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct NodeStatus {
    /// Whether it runs.
    pub up: bool,
    /// The event with which it went down, while it is.
    pub crashed: Option<EventId>,
    /// How often it went down so far.
    pub crashes: u32,
    /// How long it was down in all.
    pub down: Span,
    /// Whether it never was a traitor.
    pub honest: bool,
    /// Whether it is kept from sending.
    pub silent: bool,
    /// Whether it was restarted with less than it had.
    pub stale: bool,
    /// How much its messages are delayed by orders, in microseconds.
    pub slow: u64,
    /// How many messages its router's queue holds, and how many find room there; none if it has no bounds.
    pub leaving: Option<(u64, u64)>,
    /// The same for its receive buffer.
    pub arriving: Option<(u64, u64)>,
    /// How many pieces of work its machine does at present, and how many wait.
    pub load: (u32, u32),
    /// Its side of the newest partition, if there is one and it is named there.
    pub side: Option<u8>,
    /// How far its clock is ahead of true time, in microseconds.
    pub ahead: i64,
    /// How much of that comes from setting it.
    pub set_ahead: i64,
    /// How many faces it has: 1, or one for each camp that it deceives.
    pub faces: u8,
    /// Since when it waits for something, and when it will have waited too long, if it does wait.
    pub waits: Option<(Time, Time)>,
}

/// The whole state of a run at an instant; cheap enough to keep many, and a copy costs nothing.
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

/// Opens a run of a scenario, at its very beginning.
#[must_use]
pub fn open(scenario: &Scenario) -> Box<dyn World> {
    scenario.spec.start.run(scenario)
}

/// The operations that were asked for so far.
pub fn asked(world: &dyn World) -> impl Iterator<Item = &Asked> {
    let nodes = (0..world.nodes()).map(|index| NodeId(index as u16));
    nodes.flat_map(|node| &world.event_log().asked[node.index()][..world.asked(node)])
}

/// A running simulation.
pub trait World: Any {
    /// The scenario, with all that was ordered so far in its script.
    fn scenario(&self) -> &Scenario;

    /// The present instant.
    fn now(&self) -> Time;

    /// When the next thing happens; `None` when nothing is left or the run is over.
    fn due(&self) -> Option<Time>;

    /// Lets the next thing happen; false when nothing is left before the end.
    fn step(&mut self) -> bool;

    /// Lets everything up to and including `until` happen, at most `most` steps.
    ///
    /// True when `until` was reached; the present is then `until`, or the end.
    fn run_until(&mut self, until: Time, most: u64) -> bool;

    /// Whether nothing is left to happen before the scenario's end.
    fn ended(&self) -> bool {
        self.due().is_none()
    }

    /// The protocol's kinds of message.
    fn kinds(&self) -> &'static [Kind];

    /// How many nodes there are, clients included.
    fn nodes(&self) -> usize;

    /// The short form of a node's state; of face 0 where it has several.
    fn sketch(&self, node: NodeId) -> NodeSummary;

    /// All that can be seen of a node's state; of face 0 where it has several.
    fn portrait(&self, node: NodeId) -> NodeDetails;

    /// The facts of that alone, which may be had much sooner.
    fn facts(&self, node: NodeId) -> Facts;

    /// What the world does to a node at present.
    fn node_status(&self, node: NodeId) -> NodeStatus {
        #[expect(deprecated)]
        self.condition(node)
    }

    /// The former name of [`World::node_status`], and the method to implement.
    #[deprecated(since = "0.4.0", note = "call `node_status`")]
    fn condition(&self, node: NodeId) -> NodeStatus;

    /// The largest difference so far between true time and a node's clock, if it synchronizes one.
    fn worst_clock_error(&self, _node: NodeId) -> Option<Span> {
        None
    }

    /// Whether a message from one node to another would be cut off at present.
    fn severed(&self, from: NodeId, to: NodeId) -> bool;

    /// What lies over links at present, in the order in which it was ordered.
    fn impairments(&self) -> Vec<Impairment>;

    /// Visits every message under way, in no order that means anything.
    fn in_flight(&self, visit: &mut dyn FnMut(InFlight)) {
        self.some_in_flight(0, visit);
    }

    /// Visits about one of 2 to the power of `thin` messages under way; whichever is one of them
    /// stays so until it lands.
    fn some_in_flight(&self, thin: u32, visit: &mut dyn FnMut(InFlight));

    /// How many messages are under way.
    fn in_flight_count(&self) -> usize;

    /// How many messages of each kind are under way, by its index.
    fn in_flight_by_kind(&self) -> Vec<usize>;

    /// The messages that traitors hold back until they are told what to send, oldest first.
    fn awaited(&self) -> Vec<Awaited>;

    /// Has a traitor send this choice in place of the first message that it holds back, without an
    /// order: for who looks what would come of it.
    fn answer(&mut self, choice: &str);

    /// What a message that is under way says; `None` once all its copies arrived.
    fn contents(&self, message: MessageId) -> Option<serde_json::Value>;

    /// What happened so far: events (if recorded), executions, answers.
    fn event_log(&self) -> &EventLog {
        #[expect(deprecated)]
        self.chronicle()
    }

    /// The former name of [`World::event_log`], and the method to implement.
    #[deprecated(since = "0.4.0", note = "call `event_log`")]
    fn chronicle(&self) -> &EventLog;

    /// Starts or stops the recording of events; executions are always kept.
    fn record(&mut self, on: bool);

    /// Holds no more events than this in the chronicle from now on: when there are more, the
    /// older half goes. They are recorded anew when the run comes by again.
    fn remember(&mut self, most: usize);

    /// How many events have happened.
    fn events(&self) -> u64;

    /// The hash over all events so far.
    fn trace_hash(&self) -> u64;

    /// Counts of messages, drops and events.
    fn stats(&self) -> &Stats;

    /// The promises, and what broke them so far.
    fn properties(&self) -> &[PropertyStatus] {
        #[expect(deprecated)]
        self.promises()
    }

    /// The former name of [`World::properties`], and the method to implement.
    #[deprecated(since = "0.4.0", note = "call `properties`")]
    fn promises(&self) -> &[PropertyStatus];

    /// Why the property at this index is not checked at present, if its judge says.
    fn why_unchecked(&self, _promise: usize) -> Option<String> {
        None
    }

    /// What replica `node` has executed so far and not lost again, in order.
    fn executed(&self, node: NodeId) -> Vec<&Executed>;

    /// How many requests client `node` has made so far.
    fn asked(&self, node: NodeId) -> usize;

    /// When work of an operation was done so far, in order.
    fn worked(&self) -> &[Time];

    /// What nodes have noted so far for pictures of the run, in order.
    fn history(&self) -> &[TimedAnnotation];

    /// Keeps the present.
    fn save(&self) -> Snapshot;

    /// Goes to a kept instant of this run, or of one that it was forked from. The chronicle keeps what came after.
    fn load(&mut self, snapshot: &Snapshot);
}
