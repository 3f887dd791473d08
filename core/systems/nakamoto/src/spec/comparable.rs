//! Sets Nakamoto consensus beside pBFT: translates a mining scenario into a pBFT scenario, and
//! provides the preset that compares the two under a partition.

use crate::spec::settings;
use quorumscope_engine::declarations::comparable::{Comparable, Counterpart};
use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
use serde_json::{Value, json};

pub(crate) const COMPARABLE: Comparable = Comparable {
    overhead: text!(
        "A miner sends each block once and waits for no vote, so a block may be undone later."
    ),
    pairings: &[(BESIDE.name, "pbft")],
    ..Comparable::NONE
};

pub(crate) const COUNTERPARTS: &[Counterpart] =
    &[Counterpart::new("pbft", pbft, &[("mine", "request")])];

/// Builds the equivalent pBFT scenario: a replica and a client for each miner, and a request for
/// each scripted block. Random mining corresponds to pBFT's default workload.
fn pbft(scenario: &Scenario) -> Value {
    let miners = scenario.servers();
    let mut document = json!({ "protocol": "pbft", "nodes": miners, "clients": miners });
    if scenario
        .settings
        .span(settings::BLOCK_MS.name)
        .is_none_or(|span| span.0 == 0)
    {
        document["workload"] = json!({ "requests": 0 });
    }
    document
}

pub(crate) const BESIDE: Preset = Preset {
    name: "nakamoto-beside-pbft",
    title: "Side by side: Nakamoto and pBFT",
    chapter: Chapter::Partitions,
    story: "A partition splits four nodes into two pairs from 80 to 480 ms. Where a miner finds a \
        block, a pBFT client sends a request. pBFT stops, because neither pair is a quorum. The \
        miners go on and fork; afterwards, the longer branch undoes the other.",
    watch: "pBFT answers nothing during the partition. The miners undo three blocks after it.",
    document: r#"
{
  "protocol": "nakamoto",
  "nodes": 4,
  "latency": {"model": "constant", "ms": 10},
  "until_ms": 5000,
  "settings": {"block_ms": 0},
  "script": [
    {"at_ms": 10, "do": "mine", "node": 0},
    {"at_ms": 80, "do": "partition", "groups": [[0, 1], [2, 3]], "until_ms": 480},
    {"at_ms": 100, "do": "mine", "node": 0},
    {"at_ms": 150, "do": "mine", "node": 2},
    {"at_ms": 200, "do": "mine", "node": 1},
    {"at_ms": 250, "do": "mine", "node": 3},
    {"at_ms": 300, "do": "mine", "node": 0},
    {"at_ms": 350, "do": "mine", "node": 2},
    {"at_ms": 500, "do": "mine", "node": 3},
    {"at_ms": 1800, "do": "mine", "node": 1}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &["finality"],
        answered: (0, 0),
        view: (0, u32::MAX),
        drops: &[],
    },
};
