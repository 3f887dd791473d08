//! The discrete-event simulator, which is the implementation behind every [`World`].
//!
//! A simulation has two halves. `Nodes` holds the protocol's state machines, which share no state.
//! `Run` holds everything else, including the virtual clock, the event queue and the network. Each
//! step takes the earliest event, moves the clock to its time, and gives the node an input. The
//! node's effects then add new events to the queue.
//!
//! Events at the same instant run in this order: script actions that end, script actions that begin
//! (both in script order), and then queue entries in the order in which they were scheduled.
//! Traces, hashes and links depend on this order.
//!
//! The modules below this one in the engine's layers know a run only as a [`World`]. [`Spec::bare`]
//! connects a protocol to the simulation. This module also implements those methods of `dyn World`
//! that are generic, or that only some downloads need.
//!
//! The engine is compiled once for all protocols. Only `nodes::typed`, `nodes::effect_sink`,
//! `visuals` and half of `messages::absorb` are instantiated for each protocol.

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
use crate::model::spec::Spec;
use crate::scenario::Scenario;
use crate::world::{Start, World};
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

impl Spec {
    /// Creates a minimal `Spec` from a name and a state machine, with defaults for everything else.
    ///
    /// Chain the builder methods to the result: `Spec::bare::<P>("…").title("…").roles(…)`.
    #[must_use]
    pub const fn bare<P: Protocol>(name: &'static str) -> Self {
        let start = Start {
            open: |scenario, probe| Simulation::start(scenario, probe, TypedNodes::<P>::open),
        };
        Self::with_defaults(name, start)
    }
}

impl Simulation {
    /// Starts a run. Inlining would copy this function into the download of every system.
    #[inline(never)]
    fn start(
        scenario: &Scenario,
        probe: Option<&Rc<dyn Probe>>,
        open: OpenNodes,
    ) -> Box<dyn World> {
        let scenario = &scenario.clone().with_node_names();
        Box::new(Self {
            run: Run::new(scenario),
            nodes: open(scenario, probe),
            open,
        })
    }

    /// Starts a run whose internals a test can read.
    #[cfg(feature = "test-support")]
    fn for_test(scenario: &Scenario) -> Box<Self> {
        let world: Box<dyn std::any::Any> = crate::world::open(scenario);
        world.downcast().expect("every system starts a simulation")
    }
}

/// Returns the context of one node of a scenario, and a moment at the start of the run, for tests
/// of a single node.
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
        Moment::new(0, 0, Rng::new(scenario.seed, Stream::Nodes), id, 0),
    )
}

/// Returns the largest number of timer slots that a run uses at once, up to an instant.
#[cfg(feature = "test-support")]
pub fn peak_timer_slots(scenario: &Scenario, until: crate::base::time::Time) -> usize {
    let mut world = Simulation::for_test(scenario);
    world.run_until(until, u64::MAX);
    world.run.state.timers.peak_len()
}

/// Returns the peak size of a run's event queue in bytes, and the peak number of messages in
/// flight.
#[cfg(feature = "test-support")]
pub fn peak_queue_size(scenario: &Scenario) -> (usize, usize) {
    let mut world = Simulation::for_test(scenario);
    let mut bytes = 0;
    let mut in_flight = 0;
    while !world.run_until(crate::base::time::Time::NEVER, 100) {
        bytes = bytes.max(world.run.state.queue.bytes());
        in_flight = in_flight.max(world.in_flight_count());
    }
    (bytes, in_flight)
}
