//! Declares what comparisons with other systems need to know about Raft: the general attack that
//! each Byzantine behaviour stands for, and how to measure a failover.

use crate::spec::settings;
use quorumscope_engine::declarations::comparable::{Attack, ClassifiedBehaviour, Comparable};
use quorumscope_engine::declarations::failover::Failover;
use quorumscope_engine::text;

pub(crate) const COMPARABLE: Comparable = Comparable {
    behaviours: &[
        ClassifiedBehaviour::by_leader("two-stories", Attack::Equivocation),
        ClassifiedBehaviour::by_any("votes-for-all", Attack::DoubleVoting),
        ClassifiedBehaviour::by_any("yes-to-all", Attack::DoubleVoting),
        ClassifiedBehaviour::by_leader("false-answer", Attack::WrongReplies),
        ClassifiedBehaviour::by_any("huge-terms", Attack::Disruption),
        ClassifiedBehaviour::by_any("usurp", Attack::Disruption),
        ClassifiedBehaviour::by_any("false-log", Attack::FalseLog),
    ],
    overhead: text!(
        "Raft's count includes its first election, and heartbeats with their replies, which are \
        sent even without requests. A request that comes before the first leader waits for it."
    ),
    pairings: &[("same-liar-raft-and-pbft", "pbft")],
};

/// The timeouts that determine how long a failover takes. The servers elect a new leader while the
/// client is still waiting for the crashed leader.
pub(crate) const FAILOVER: Failover = Failover::new(&[
    settings::CLIENT_TIMEOUT_MS.name,
    settings::ELECTION_MIN_MS.name,
    settings::ELECTION_MAX_MS.name,
    settings::HEARTBEAT_MS.name,
])
.after_election(elected, REQUEST_MS);

/// The time of the client's request. The first election takes two message delays, and is over by
/// then.
const REQUEST_MS: u64 = 30;

/// Returns a scenario, as JSON, in which server 0 is elected at once and then gets one request.
fn elected(nodes: u16) -> String {
    format!(
        r#"{{"protocol":"raft","nodes":{nodes},"until_ms":3000,
            "latency":{{"model":"constant","ms":10}},"workload":{{"requests":0}},
            "script":[{{"at_ms":1,"do":"time-out","node":0}},{{"at_ms":{REQUEST_MS},"do":"request"}}]}}"#
    )
}
