//! Sets Paxos beside Raft, by translating a Paxos scenario into a Raft scenario for side-by-side
//! comparison.

use super::spec::ACCEPTORS;
use super::spec::settings;
use quorumscope_engine::declarations::comparable::{Comparable, Counterpart};
use quorumscope_engine::text;
use serde_json::json;

pub(super) const COMPARABLE: Comparable = Comparable {
    overhead: text!(
        "Paxos has proposers and learners besides its acceptors, and sends no heartbeats: a new leader arises only when another proposer has a value."
    ),
    pairings: &[("paxos-beside-raft", "raft")],
    ..Comparable::NONE
};

/// The equivalent Raft scenario: a server per acceptor, and a client request per proposal.
pub(super) const COUNTERPARTS: &[Counterpart] = &[Counterpart::new(
    "raft",
    |scenario| {
        let requests = vec![
            json!({ "do": "request" });
            settings::read(&scenario.settings, &scenario.membership)
                .starters
                .into()
        ];
        json!({ "protocol": "raft", "nodes": scenario.membership.count(ACCEPTORS),
            "workload": { "requests": 0 }, "script": requests })
    },
    &[("propose", "request")],
)];
