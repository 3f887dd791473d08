//! How atomic commit compares with other systems.

use super::spec::settings;
use quorumscope_engine::declarations::comparable::{Comparable, Counterpart};
use quorumscope_engine::text;
use serde_json::json;

pub(super) const COMPARABLE: Comparable = Comparable {
    overhead: text!(
        "Atomic commit needs a yes vote from every participant, where consensus needs only a majority."
    ),
    pairings: &[("commit-beside-paxos", "paxos")],
    ..Comparable::NONE
};

/// Translates a scenario into its Paxos equivalent, with an acceptor for each participant and a
/// proposer for the coordinator. A second proposer begins when a participant in doubt would time
/// out.
pub(super) const COUNTERPARTS: &[Counterpart] = &[Counterpart::new(
    "paxos",
    |scenario| {
        let acceptors = scenario.membership.count(1);
        let doubt = settings::read(&scenario.settings).doubt.ms();
        json!({ "protocol": "paxos", "cast": { "acceptors": acceptors },
            "script": [{ "at_ms": doubt, "do": "propose", "node": acceptors + 1, "value": "B" }] })
    },
    &[],
)];
