//! The run itself: one queue, one step, every node on its own.
//!
//! What happens at one instant happens in this order: orders of the script that
//! end, orders that begin (both in script order), and then queue entries in the
//! order in which they were scheduled. Traces, hashes and links depend on it.
//!
//! All of it is compiled once; only [`nodes_of`], [`outlet`] and half of [`absorb`] are for each protocol.

mod counters;
mod item;
mod messages;
mod nodes;
mod observe;
pub mod plain;
pub(crate) mod queue;
mod run;
mod script;
mod visuals;

use crate::engine::model::protocol::Protocol;
use crate::engine::scenario::Scenario;
use crate::engine::world::World;
use nodes::Nodes;
use nodes::typed::TypedNodes;
use run::Run;

/// A run of one scenario, with the nodes of some protocol in it.
struct Simulation {
    run: Run,
    nodes: Box<dyn Nodes>,
    /// Makes the nodes as they are at the beginning.
    open: fn(&Scenario) -> Box<dyn Nodes>,
}

/// Starts runs of a system: all that is compiled for it lies behind this.
#[derive(Clone, Copy)]
pub struct Start(fn(&Scenario) -> Box<dyn Nodes>);

/// Starts runs under one protocol; what [`Spec::start`](crate::engine::model::spec::Spec) of each system is.
#[must_use]
pub const fn start<P: Protocol>() -> Start {
    Start(TypedNodes::<P>::open)
}

impl Start {
    pub(crate) fn run(self, scenario: &Scenario) -> Box<dyn World> {
        Box::new(Simulation::new(scenario, self.0))
    }
}

impl Simulation {
    /// A run that has not begun.
    fn new(scenario: &Scenario, open: fn(&Scenario) -> Box<dyn Nodes>) -> Self {
        Self {
            run: Run::new(scenario),
            nodes: open(scenario),
            open,
        }
    }
}

#[cfg(test)]
mod tests;
