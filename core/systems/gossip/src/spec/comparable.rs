//! Sets gossip beside Raft: translates a gossip scenario into a Raft scenario, and provides the
//! preset that compares the two under a partition.

use crate::spec::settings;
use quorumscope_engine::declarations::comparable::{Comparable, Counterpart};
use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
use serde_json::{Value, json};

pub(crate) const COMPARABLE: Comparable = Comparable {
    overhead: text!(
        "A replica applies an update at once, without a message, so it may lack the updates of others."
    ),
    pairings: &[(BESIDE.name, "raft")],
    ..Comparable::NONE
};

pub(crate) const COUNTERPARTS: &[Counterpart] =
    &[Counterpart::new("raft", raft, &[("update", "write")])];

/// Builds the equivalent Raft scenario: a server and a client for each node, a write for each
/// update, and a heartbeat for each round.
fn raft(scenario: &Scenario) -> Value {
    let nodes = i64::from(scenario.servers());
    let settings = &scenario.settings;
    let writes: Value = (0..settings
        .number(settings::UPDATES.name)
        .unwrap_or(0)
        .min(nodes))
        .map(|node| json!({ "do": "write", "client": nodes + node }))
        .collect();
    let mut document = json!({ "protocol": "raft", "nodes": nodes, "clients": nodes,
        "workload": { "requests": 0 }, "script": writes });
    if let Some(ms @ 1..) = settings
        .span(settings::PERIOD_MS.name)
        .map(|span| span.0 / 1000)
    {
        document["settings"] = json!({ "heartbeat_ms": ms, "election_min_ms": 3 * ms,
            "election_max_ms": 6 * ms, "client_timeout_ms": 4 * ms });
    }
    document
}

pub(crate) const BESIDE: Preset = Preset {
    name: "gossip-beside-raft",
    title: "Side by side: a CRDT and Raft",
    chapter: Chapter::Partitions,
    story: "A partition cuts off one of three nodes until 800 ms, and each side gets one update. \
        The CRDT counter stays available: both sides apply theirs at once, and each misses the \
        other's. Raft stays linearizable: the client on the minority side must wait.",
    watch: "Node 2 applies its update at 450 ms. Raft answers that write only after the partition.",
    document: r#"
{
  "protocol": "gossip",
  "nodes": 3,
  "latency": {"model": "constant", "ms": 20},
  "until_ms": 2400,
  "settings": {"period_ms": 50, "updates": 0},
  "script": [
    {"do": "partition", "groups": [[0, 1], [2]], "until_ms": 800},
    {"at_ms": 400, "do": "update", "node": 0},
    {"at_ms": 450, "do": "update", "node": 2, "amount": 2}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (0, 0),
        view: (0, u32::MAX),
        drops: &[],
    },
};
