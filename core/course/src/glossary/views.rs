//! What a glossary term's example opens: a step of its chapter, or its preset with a certain view.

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
    (
        "layers",
        &[
            "network-operating-system",
            "distributed-operating-system",
            "transparency",
        ],
    ),
    ("phi", &["phi-accrual"]),
    ("stamps", &["concurrent-events"]),
];

/// The terms that a step shows better than their presets do, each with the step's chapter and
/// number. Such a preset does not draw the term, or ends on the violation of an unrelated property.
pub(super) const STEPS: &[(&str, &str, usize)] = &[
    ("loosely-coupled", "one-service", 2),
    ("communication-network", "one-service", 6),
    ("shared-memory", "nothing-shared", 1),
    ("moores-law", "out-or-up", 3),
    ("heterogeneous-computing", "out-or-up", 4),
    ("high-availability", "always-breaking", 1),
    ("cdn", "near-the-user", 4),
    ("middleware", "many-or-one", 7),
    ("heartbeat", "we-guess", 1),
    ("idempotence", "rpc", 3),
    ("anti-entropy", "gossip", 1),
];

#[cfg(test)]
mod tests {
    #[test]
    fn the_step_of_an_example_has_a_run_and_defines_its_term() {
        for (id, chapter, number) in super::STEPS {
            let step = &crate::library::chapter(chapter).unwrap().steps[number - 1];
            assert!(step.terms.contains(id) && !step.runs.is_empty(), "{id}");
        }
    }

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
