//! Which view the bottom panel shows when a glossary term's example opens.

/// Views by their names in lessons, each with the identifiers of its terms.
/// Any other term opens with the usual view of its system.
pub(super) const VIEWS: &[(&str, &[&str])] = &[
    (
        "spacetime",
        &[
            "distributed-system",
            "node",
            "client",
            "quorum",
            "read-write-quorums",
            "leaderless-replication",
            "site",
            "rpc",
            "idempotence",
            "at-least-once",
            "at-most-once",
            "duplicate-table",
            "round-trip-time",
            "cristians-algorithm",
            "asymmetric-delay",
            "readindex",
            "prevote",
            "exponential-backoff",
            "hedged-request",
            "load-balancer",
            "round-robin",
            "single-system-image",
            "resource-sharing",
            "server",
            "resource",
            "health-check",
            "circuit-breaker",
            "fallback",
            "heartbeat",
            "swim",
            "thundering-herd",
            "request-coalescing",
            "stale-while-revalidate",
            "cache-hit",
            "cache-miss",
            "invalidation",
            "lease",
            "abd",
            "synchronous-system",
            "block-report",
            "journalnode",
            "fencing",
            "failover",
            "standby-namenode",
            "synchronous-replication",
        ],
    ),
    (
        "ledger",
        &[
            "state-machine-replication",
            "agreement",
            "safety",
            "counterexample",
            "fault-threshold",
            "quorum-intersection",
            "checkpoint",
            "stale-state",
            "state-transfer",
        ],
    ),
    (
        "terms",
        &[
            "term",
            "election-timeout",
            "election-safety",
            "leadership-transfer",
            "jitter",
        ],
    ),
    ("votes", &["leader-election", "split-vote"]),
    (
        "queues",
        &[
            "utilization",
            "littles-law",
            "power-of-two-choices",
            "heterogeneous-computing",
            "vertical-scaling",
            "horizontal-scaling",
            "moores-law",
            "autoscaling",
        ],
    ),
    ("latencies", &["latency", "tail-latency", "pacelc"]),
    (
        "uptime",
        &[
            "high-availability",
            "mttf",
            "mttr",
            "availability",
            "uptime",
            "reliability",
            "redundancy",
        ],
    ),
    ("scaling", &["scalability", "universal-scalability-law"]),
    (
        "blocks",
        &[
            "hdfs",
            "hdfs-block",
            "datanode",
            "namenode",
            "replication-factor",
            "rack-awareness",
            "correlated-failure",
            "safe-mode",
        ],
    ),
    ("shuffle", &["shuffle"]),
    ("words", &["data-analysis"]),
    (
        "copies",
        &[
            "replica",
            "replication",
            "eventual-consistency",
            "anti-entropy",
            "read-repair",
            "last-write-wins",
            "siblings",
            "sloppy-quorum",
            "hinted-handoff",
            "primary-backup",
            "asynchronous-replication",
            "durability",
        ],
    ),
    ("answers", &["cap-theorem", "read-one-write-all"]),
    ("map", &["cdn", "edge-cache", "origin-server"]),
    (
        "tiles",
        &[
            "cache",
            "lru",
            "zipf",
            "ttl",
            "bounded-staleness",
            "cache-coherence",
        ],
    ),
    ("ring", &["consistent-hashing", "virtual-node", "sharding"]),
    (
        "told",
        &[
            "traitor",
            "signed-messages",
            "digital-signature",
            "phase-king",
            "interactive-consistency",
        ],
    ),
    ("phi", &["phi-accrual"]),
    ("stamps", &["concurrent-events"]),
];

#[cfg(test)]
mod tests {
    #[test]
    fn every_identifier_is_a_term_with_one_view() {
        for (view, ids) in super::VIEWS {
            for id in *ids {
                let term = crate::glossary::find(id).expect(id);
                assert_eq!(term.view(), Some(*view), "{id}");
            }
        }
    }
}
