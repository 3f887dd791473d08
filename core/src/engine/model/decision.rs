//! What it costs to agree on one thing: messages and delays, by how many take part.
//!
//! A system that decides says how to make a calm run with one decision in it, and what theory
//! expects of it. What is measured is the difference that the decision makes to such a run.

use crate::engine::base::time::{Span, Time};
use crate::engine::scenario::Scenario;
use crate::engine::world::{World, open};

/// Each message takes so long in these runs.
pub const DELAY: Span = Span::from_ms(10);

/// One decision of a system.
#[derive(Debug)]
pub struct Decision {
    /// The document of a calm run among so many nodes, with a decision in it or without; nothing where
    /// there can be no such run, or it would be too long.
    pub run: fn(u16, bool) -> Option<String>,
    /// How many messages theory expects.
    pub messages: fn(u16) -> f64,
    /// The same as a formula.
    pub formula: &'static str,
}

/// What a decision came to in a run.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Cost {
    /// How many messages it took.
    pub messages: f64,
    /// How many delays lie between its beginning and its end.
    pub delays: f64,
}

impl Decision {
    /// The two runs that are held against each other, if there are any: with the decision, and without.
    #[must_use]
    pub fn runs(&self, nodes: u16) -> Option<[Scenario; 2]> {
        let run = |decides| Scenario::parse(&(self.run)(nodes, decides)?).ok();
        Some([run(true)?, run(false)?])
    }

    /// What the decision costs among so many nodes, if there can be so many.
    #[must_use]
    pub fn cost(&self, nodes: u16) -> Option<Cost> {
        let [with, without] = self.runs(nodes)?.map(|scenario| {
            let mut world = open(&scenario);
            world.record(false);
            while !world.run_until(Time::NEVER, u64::MAX) {}
            world
        });
        let sent = |world: &dyn World| world.stats().total_sent() as f64;
        Some(Cost {
            messages: sent(&*with) - sent(&*without),
            delays: took(&*with).ms() / DELAY.ms(),
        })
    }
}

/// How long the decision took: until its client had the answer, or until nobody had more to say.
fn took(world: &dyn World) -> Span {
    let asked = &mut world.event_log().asked.iter().flatten();
    let answered = asked.find_map(|asked| Some(asked.answered?.0.since(asked.at)));
    answered.unwrap_or_else(|| world.now().since(Time::ZERO))
}
