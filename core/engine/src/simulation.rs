//! The discrete-event simulator: one event queue, one step at a time, no state shared by nodes.
//!
//! Events at the same instant run in this order: script actions that end, script actions that begin
//! (both in script order), and then queue entries in the order in which they were scheduled.
//! Traces, hashes and links depend on it.
//!
//! The engine is compiled once; only `nodes::typed`, `nodes::effect_sink`, `visuals` and half of
//! `messages::absorb` are instantiated for each protocol.

mod arrivals;
mod counters;
mod item;
mod liveness;
mod messages;
mod nodes;
mod observe;
pub mod plain;
pub(crate) mod queue;
mod run;
mod script;
mod visuals;

use crate::model::omission::Probe;
use crate::model::protocol::Protocol;
use crate::scenario::Scenario;
use crate::world::World;
use nodes::Nodes;
use nodes::typed::TypedNodes;
use run::Run;
use std::rc::Rc;

/// Creates the nodes in their initial state.
type OpenNodes = fn(&Scenario, Option<&Rc<dyn Probe>>) -> Box<dyn Nodes>;

/// A run of one scenario, with the nodes of some protocol in it.
struct Simulation {
    run: Run,
    nodes: Box<dyn Nodes>,
    open: OpenNodes,
}

/// The factory for runs of a system; all code instantiated for its protocol is behind it.
#[derive(Clone, Copy)]
pub struct Start {
    open: OpenNodes,
}

/// The factory for protocol `P`: the value of a system's
/// [`Spec::start`](crate::model::spec::Spec::start).
#[must_use]
pub const fn start<P: Protocol>() -> Start {
    Start {
        open: TypedNodes::<P>::open,
    }
}

impl Start {
    /// Opens a run of a scenario.
    pub fn run(self, scenario: &Scenario) -> Box<dyn World> {
        Box::new(Simulation::new(
            &scenario.clone().with_node_names(),
            self.open,
        ))
    }

    /// Opens a run whose nodes notify `probe` when they skip a disabled protocol rule.
    pub fn probed(self, scenario: &Scenario, probe: &Rc<dyn Probe>) -> Box<dyn World> {
        let scenario = &scenario.clone().with_node_names();
        Box::new(Simulation {
            run: Run::new(scenario),
            nodes: (self.open)(scenario, Some(probe)),
            open: self.open,
        })
    }
}

impl Simulation {
    /// A run that has not begun.
    fn new(scenario: &Scenario, open: OpenNodes) -> Self {
        Self {
            run: Run::new(scenario),
            nodes: open(scenario, None),
            open,
        }
    }
}

/// The context of one node of a scenario, and a moment at its start, for tests of a single node.
#[cfg(feature = "test-support")]
pub fn single_node<P: crate::model::protocol::Protocol>(
    scenario: &Scenario,
    id: crate::model::protocol::NodeId,
) -> (
    crate::model::protocol::NodeContext<P::Settings>,
    crate::model::protocol::Moment,
) {
    use crate::base::rng::{Rng, Stream};
    use crate::model::protocol::{Moment, NodeContext};
    let context = NodeContext::new(id, scenario, nodes::typed::settings::<P>(scenario));
    (
        context,
        Moment::new((0, 0), Rng::new(scenario.seed, Stream::Nodes), id, 0),
    )
}

/// The most timer slots that a run has in use until an instant.
#[cfg(feature = "test-support")]
pub fn peak_timer_slots(scenario: &Scenario, until: crate::base::time::Time) -> usize {
    let mut world = Simulation::new(scenario, scenario.spec.start.open);
    world.run_until(until, u64::MAX);
    world.run.state.timers.peak_len()
}

/// The most bytes that the event queue takes in a run, and the most messages that are in flight.
#[cfg(feature = "test-support")]
pub fn peak_queue_size(scenario: &Scenario) -> (usize, usize) {
    let mut world = Simulation::new(scenario, scenario.spec.start.open);
    let mut bytes = 0;
    let mut in_flight = 0;
    while !world.run_until(crate::base::time::Time::NEVER, 100) {
        bytes = bytes.max(world.run.state.queue.bytes());
        in_flight = in_flight.max(world.in_flight_count());
    }
    (bytes, in_flight)
}
