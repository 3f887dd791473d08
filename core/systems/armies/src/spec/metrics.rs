//! What reports and sweeps measure.

use crate::node::General;
use quorumscope_engine::declarations::metric::{DROPPED, Metric, Unit};

pub(crate) const ALL: &[&Metric] = &[&ATTACKERS, &MESSAGES, &DROPPED];

const ATTACKERS: Metric = Metric::new("attackers", Unit::Count, |world| {
    let generals = world.node_states::<General>()?.iter();
    Some(
        generals
            .filter(|general| general.attacks == Some(true))
            .count() as f64,
    )
})
.title("Attackers")
.description("Generals who attack. One alone is the worst outcome.");

const MESSAGES: Metric = Metric::new("messages", Unit::Count, |world| {
    Some(world.stats().total_sent() as f64)
})
.title("Messages")
.description("Messages that were sent.");
