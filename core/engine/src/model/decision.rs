//! Measures the cost of one consensus decision, in messages and in message delays.
//!
//! A consensus system supplies a fault-free scenario for each cluster size, and the message count
//! that theory predicts. The scenario is run twice, with and without a decision. The measured count
//! is the difference between the two runs, so messages that would be sent anyway do not count.

use crate::base::time::{Span, Time};
use crate::scenario::Scenario;
use crate::world::{World, open};

/// The constant message latency in these runs.
pub const DELAY: Span = Span::from_ms(10);

/// How to measure one decision of a system.
#[derive(Debug)]
pub struct Decision {
    /// Returns the JSON of a fault-free scenario, given the number of nodes and whether a decision
    /// is made. Returns `None` if no such run exists or it would be too long.
    pub run: fn(u16, bool) -> Option<String>,
    /// Returns the theoretical message count for a number of nodes.
    pub messages: fn(u16) -> f64,
    /// The same count as a formula, for display.
    pub formula: &'static str,
}

/// The measured cost of a decision.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct DecisionCost {
    /// The number of messages that the decision took.
    pub messages: f64,
    /// The latency of the decision, in message delays.
    pub delays: f64,
}

impl Decision {
    /// Returns the two scenarios to compare, first with the decision and then without, if they
    /// exist.
    #[must_use]
    pub fn runs(&self, nodes: u16) -> Option<[Scenario; 2]> {
        let run = |decides| Scenario::parse(&(self.run)(nodes, decides)?).ok();
        Some([run(true)?, run(false)?])
    }

    /// Measures the decision with this many nodes, if the system supports that size.
    #[must_use]
    pub fn cost(&self, nodes: u16) -> Option<DecisionCost> {
        let [with_decision, baseline] = self.runs(nodes)?.map(|scenario| {
            let mut world = open(&scenario);
            world.record(false);
            while !world.run_until(Time::NEVER, u64::MAX) {}
            world
        });
        Some(DecisionCost::between(&*with_decision, &*baseline))
    }
}

impl DecisionCost {
    /// Compares the finished runs of the scenarios of [`Decision::runs`].
    #[must_use]
    pub fn between(with: &dyn World, without: &dyn World) -> Self {
        let sent = |world: &dyn World| world.stats().total_sent() as f64;
        Self {
            messages: sent(with) - sent(without),
            delays: latency(with).ms() / DELAY.ms(),
        }
    }
}

/// Returns the latency of the decision: the time until the client had its response, or else until
/// the run ended.
fn latency(world: &dyn World) -> Span {
    let request = &mut world.event_log().requests.iter().flatten();
    let answered = request.find_map(|request| Some(request.response?.0.since(request.at)));
    answered.unwrap_or_else(|| world.now().since(Time::ZERO))
}
