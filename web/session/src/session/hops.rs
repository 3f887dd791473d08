//! Counts how many message delays a request takes while nothing fails.
//!
//! A run with random delays cannot answer this. A quorum waits only for its fastest messages, and
//! these may overtake the messages of an earlier phase. The count therefore comes from a separate
//! short run with equal delays.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::Claim;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::open;
use serde_json::json;

/// The largest cluster that is simulated at its own size. Further servers add messages, but no
/// phase.
const MAX_SERVERS: u16 = 7;
/// The steps that are simulated: enough for an election and a few requests.
const STEPS: u64 = 1_000;

/// Returns the length of the shortest chain of messages from a request to its response, with the
/// settings of this scenario. Returns `None` for a system that decides nothing for clients.
pub fn message_delays(scenario: &Scenario) -> Option<usize> {
    scenario.spec.decision.filter(|_| scenario.clients() > 0)?;
    // Build a scenario without faults and with a constant latency, which keeps the settings and,
    // for a small cluster, the size.
    let original = scenario.canonical();
    let mut document =
        json!({ "protocol": scenario.spec.name, "latency": { "model": "constant", "ms": 1 } });
    let is_small = scenario.servers() <= MAX_SERVERS;
    let size_fields = ["nodes", "cast", "quorum"].into_iter().filter(|_| is_small);
    for field in size_fields
        .chain(["settings"])
        .filter(|field| !original[field].is_null())
    {
        document[field] = original[field].clone();
    }
    let mut world = open(&Scenario::from_value(&document).ok()?);
    world.record(true);
    world.run_until(Time::NEVER, STEPS);
    let log = world.event_log();
    let hops = |response: &Event| {
        let chain = log.causal_chain(response.id);
        let since_request =
            chain.take_while(|event| !matches!(event.kind, EventKind::Requested { .. }));
        since_request
            .filter(|event| matches!(event.kind, EventKind::Delivered(_)))
            .count()
    };
    let is_response =
        |event: &&Event| matches!(event.kind, EventKind::Claimed(Claim::Answered { .. }));
    log.events.iter().filter(is_response).map(hops).min()
}
