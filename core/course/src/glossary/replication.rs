//! Terms of replication, consistency models and transactions.

use super::Term;
use quorumscope_engine::text;

pub(super) const TERMS: &[Term] = &[
    Term {
        id: "replica",
        name: text!("Replica"),
        synonyms: "",
        definition: "One of several nodes that hold the same data or run the same service.",
        source: "Coulouris et al., Distributed Systems: Concepts and Design, 2012",
        preset: Some("write-then-read"),
        chapter: Some("one-service"),
    },
    Term {
        id: "replication",
        name: text!("Replication"),
        synonyms: "",
        definition: "Keeping the same data on several nodes, for fault tolerance, lower latency \
                     or more throughput. The difficulty is to keep the replicas consistent.",
        source: "Kleppmann, Designing Data-Intensive Applications, 2017",
        preset: Some("write-then-read"),
        chapter: Some("one-service"),
    },
    Term {
        id: "primary-backup",
        name: text!("Primary-backup"),
        synonyms: text!("passive replication, single-leader replication"),
        definition: "One replica, the primary, orders all writes and forwards them to the \
                     backups. If it fails, a backup takes over.",
        source: "Budhiraja et al., The Primary-Backup Approach, 1993",
        preset: Some("dies-with-the-primary"),
        chapter: Some("replication"),
    },
    Term {
        id: "asynchronous-replication",
        name: text!("Asynchronous replication"),
        synonyms: "",
        definition: "The primary acknowledges a write before the backups have it. This is fast, \
                     but a failover can lose acknowledged writes.",
        source: "Kleppmann, Designing Data-Intensive Applications, 2017",
        preset: Some("dies-with-the-primary"),
        chapter: Some("replication"),
    },
    Term {
        id: "synchronous-replication",
        name: text!("Synchronous replication"),
        synonyms: "",
        definition: "The primary acknowledges a write only after the required backups have \
                     confirmed it. This costs a round trip, and the write survives the loss of \
                     the primary.",
        source: "Kleppmann, Designing Data-Intensive Applications, 2017",
        preset: Some("outlives-the-primary"),
        chapter: Some("replication"),
    },
    Term {
        id: "leaderless-replication",
        name: text!("Leaderless replication"),
        synonyms: "",
        definition: "Reads and writes go to several replicas directly, with no primary to order \
                     them. Version numbers decide which value is the newest.",
        source: "Kleppmann, Designing Data-Intensive Applications, 2017",
        preset: Some("write-then-read"),
        chapter: None,
    },
    Term {
        id: "read-write-quorums",
        name: text!("Read and write quorums"),
        synonyms: text!("R + W > N"),
        definition: "A write waits for W of N replicas, and a read for R. If R + W > N, every \
                     read reaches a replica that has the latest completed write.",
        source: "Gifford, Weighted Voting for Replicated Data, SOSP, 1979",
        preset: Some("write-then-read"),
        chapter: Some("replication"),
    },
    Term {
        id: "read-one-write-all",
        name: text!("Read one write all"),
        synonyms: text!("ROWA"),
        definition: "The quorum choice R = 1 and W = N. Reads are cheap, but one crashed replica \
                     blocks every write.",
        source: "van Steen & Tanenbaum, Distributed Systems, 2017",
        preset: Some("every-copy-must-have-it"),
        chapter: None,
    },
    Term {
        id: "consistency",
        name: text!("Consistency"),
        synonyms: text!("consistency model"),
        definition: "The guarantee that a replicated store gives about which values reads may \
                     return. Stronger models behave more like a single copy, and need more \
                     coordination.",
        source: "van Steen & Tanenbaum, Distributed Systems, 2017",
        preset: Some("now-you-see-it"),
        chapter: Some("available-or-reliable"),
    },
    Term {
        id: "linearizability",
        name: text!("Linearizability"),
        synonyms: text!("linearizable, atomic consistency"),
        definition: "Every operation appears to take effect at one instant between its call and \
                     its return. Once a read has returned a new value, no later read returns an \
                     older one.",
        source: "Herlihy & Wing, TOPLAS, 1990",
        preset: Some("now-you-see-it"),
        chapter: Some("replication"),
    },
    Term {
        id: "sequential-consistency",
        name: text!("Sequential consistency"),
        synonyms: text!("sequentially consistent"),
        definition: "All operations appear to run in one order that respects the order of each \
                     client's own operations. Unlike linearizability, it need not respect real \
                     time between clients.",
        source: "Lamport, IEEE Transactions on Computers, 1979",
        preset: Some("now-you-see-it"),
        chapter: None,
    },
    Term {
        id: "regular-register",
        name: text!("Regular register"),
        synonyms: "",
        definition: "A read returns the latest completed write or a concurrent one. During a \
                     write, one read may see the new value and a later read the old one.",
        source: "Lamport, On Interprocess Communication, 1986",
        preset: Some("now-you-see-it"),
        chapter: None,
    },
    Term {
        id: "eventual-consistency",
        name: text!("Eventual consistency"),
        synonyms: text!("eventually consistent"),
        definition: "If writes stop, all replicas eventually hold the same value. Until then, \
                     reads may be stale.",
        source: "Vogels, Eventually Consistent, CACM, 2009",
        preset: Some("it-will-be-there-soon"),
        chapter: Some("replication"),
    },
    Term {
        id: "stale-read",
        name: text!("Stale read"),
        synonyms: "",
        definition: "A read returns a value that a completed write had already replaced before \
                     the read began.",
        source: "Kleppmann, Designing Data-Intensive Applications, 2017",
        preset: Some("one-copy-is-enough"),
        chapter: Some("replication"),
    },
    Term {
        id: "durability",
        name: text!("Durability"),
        synonyms: "",
        definition: "Once a write has been acknowledged, it is not lost, even if nodes crash.",
        source: "Haerder & Reuter, ACM Computing Surveys, 1983",
        preset: Some("outlives-the-primary"),
        chapter: Some("replication"),
    },
    Term {
        id: "cap-theorem",
        name: text!("CAP theorem"),
        synonyms: text!("CAP, Brewer's theorem"),
        definition: "During a network partition, a replicated store must give up either \
                     consistency (linearizability) or availability (a response from every live \
                     node).",
        source: "Gilbert & Lynch, SIGACT News, 2002",
        preset: Some("cut-one-of-five"),
        chapter: Some("available-or-reliable"),
    },
    Term {
        id: "pacelc",
        name: text!("PACELC"),
        synonyms: "",
        definition: "An extension of the CAP theorem: during a partition a store trades \
                     availability against consistency, and otherwise latency against consistency.",
        source: "Abadi, IEEE Computer, 2012",
        preset: Some("near-and-far"),
        chapter: None,
    },
    Term {
        id: "abd",
        name: text!("ABD algorithm"),
        synonyms: text!("ABD"),
        definition: "A linearizable register built from majority quorums. A reader writes the \
                     newest value back to a majority before it returns that value.",
        source: "Attiya, Bar-Noy & Dolev, JACM, 1995",
        preset: Some("written-back"),
        chapter: Some("replication"),
    },
    Term {
        id: "read-repair",
        name: text!("Read repair"),
        synonyms: "",
        definition: "A reader that sees different versions sends the newest to the stale \
                     replicas. If it waits for them before it returns, this is the write-back of \
                     the ABD algorithm.",
        source: "DeCandia et al., Dynamo, SOSP, 2007",
        preset: Some("written-back"),
        chapter: Some("replication"),
    },
    Term {
        id: "anti-entropy",
        name: text!("Anti-entropy"),
        synonyms: "",
        definition: "Replicas periodically compare their data in the background and exchange what \
                     is missing or newer.",
        source: "Demers et al., Epidemic Algorithms, PODC, 1987",
        preset: Some("it-will-be-there-soon"),
        chapter: Some("replication"),
    },
    Term {
        id: "last-write-wins",
        name: text!("Last write wins"),
        synonyms: text!("LWW, last writer wins"),
        definition: "Of conflicting writes, replicas keep the one with the highest timestamp. The \
                     others are silently lost, even if they were acknowledged or came later in \
                     real time.",
        source: "Kleppmann, Designing Data-Intensive Applications, 2017",
        preset: Some("skewed-timestamps"),
        chapter: Some("replication"),
    },
    Term {
        id: "siblings",
        name: text!("Siblings"),
        synonyms: text!("concurrent versions"),
        definition: "Versions of a key whose vector clocks are concurrent, so that neither supersedes \
                     the other. Replicas keep them all, a read returns them all, and the reader's \
                     next write replaces them.",
        source: "DeCandia et al., Dynamo, SOSP, 2007; the name is Riak's",
        preset: Some("siblings"),
        chapter: None,
    },
    Term {
        id: "sloppy-quorum",
        name: text!("Sloppy quorum"),
        synonyms: "",
        definition: "If the usual replicas of a key are unreachable, other nodes accept the write \
                     instead. Writes stay available, but R + W > N no longer prevents stale \
                     reads.",
        source: "DeCandia et al., Dynamo, SOSP, 2007",
        preset: Some("stand-ins"),
        chapter: None,
    },
    Term {
        id: "hinted-handoff",
        name: text!("Hinted handoff"),
        synonyms: "",
        definition: "A node that accepted a write for an unreachable replica keeps it with a \
                     hint, and delivers it when that replica is back.",
        source: "DeCandia et al., Dynamo, SOSP, 2007",
        preset: Some("stand-ins"),
        chapter: None,
    },
    Term {
        id: "idempotence",
        name: text!("Idempotence"),
        synonyms: text!("idempotent, idempotency"),
        definition: "An operation is idempotent if doing it twice has the same effect as doing it once. A retry \
            is then harmless, unless another write came in between.",
        source: "Coulouris et al., Distributed Systems: Concepts and Design, 2012",
        preset: Some("rpc-idempotent"),
        chapter: Some("rpc"),
    },
    Term {
        id: "at-most-once",
        name: text!("At-most-once execution"),
        synonyms: text!("at-most-once semantics"),
        definition: "A request is never executed twice, however often it is sent. The server \
                     recognizes duplicates by their identifier and resends the stored reply.",
        source: "Coulouris et al., Distributed Systems: Concepts and Design, 2012",
        preset: Some("rpc-at-most-once"),
        chapter: Some("rpc"),
    },
    Term {
        id: "at-least-once",
        name: text!("At-least-once execution"),
        synonyms: text!("at-least-once semantics"),
        definition: "The client retries until it gets a reply, and the server executes every \
                     request that arrives. A call that returns was executed once or more.",
        source: "Coulouris et al., Distributed Systems: Concepts and Design, 2012",
        preset: Some("rpc-at-least-once"),
        chapter: Some("rpc"),
    },
    Term {
        id: "duplicate-table",
        name: text!("Duplicate table"),
        synonyms: text!("duplicate request cache, reply cache"),
        definition: "A server's record of the calls that it has executed, by client and call \
                     number, with their replies. It lets the server answer a retry without \
                     executing it again.",
        source: "Birrell & Nelson, Implementing Remote Procedure Calls, TOCS, 1984",
        preset: Some("rpc-table-on-disk"),
        chapter: Some("rpc"),
    },
    Term {
        id: "causal-consistency",
        name: text!("Causal consistency"),
        synonyms: "",
        definition: "All nodes see causally related writes in the same order, cause before \
                     effect. Concurrent writes may be seen in different orders.",
        source: "Ahamad et al., Causal Memory, 1995",
        preset: None,
        chapter: None,
    },
    Term {
        id: "read-your-writes",
        name: text!("Read-your-writes"),
        synonyms: text!("read-after-write consistency"),
        definition: "A session guarantee: the reads of a client always reflect its own earlier \
                     writes.",
        source: "Terry et al., Session Guarantees, PDIS, 1994",
        preset: Some("one-copy-is-enough"),
        chapter: None,
    },
    Term {
        id: "monotonic-reads",
        name: text!("Monotonic reads"),
        synonyms: "",
        definition: "A session guarantee: once a client has read a value, its later reads never \
                     return an older one.",
        source: "Terry et al., Session Guarantees, PDIS, 1994",
        preset: Some("one-copy-is-enough"),
        chapter: None,
    },
    Term {
        id: "convergence",
        name: text!("Convergence"),
        synonyms: "",
        definition: "Once updates stop and messages get through, all replicas reach the same \
                     state, which reflects every acknowledged update.",
        source: "Shapiro et al., SSS, 2011",
        preset: Some("gossip-counter"),
        chapter: Some("crdts"),
    },
    Term {
        id: "crdt",
        name: text!("Conflict-free replicated data type"),
        synonyms: text!("CRDT"),
        definition: "A data type whose replicas accept updates without coordination. Replicas \
                     that have received the same updates have the same state, in whatever order \
                     these arrived.",
        source: "Shapiro et al., SSS, 2011",
        preset: Some("gossip-counter"),
        chapter: Some("crdts"),
    },
    Term {
        id: "chain-replication",
        name: text!("Chain replication"),
        synonyms: "",
        definition: "Replicas form a chain. Writes enter at the head and pass to the tail, which \
                     acknowledges them and serves all reads.",
        source: "van Renesse & Schneider, OSDI, 2004",
        preset: None,
        chapter: None,
    },
    Term {
        id: "acid",
        name: text!("ACID"),
        synonyms: "",
        definition: "The guarantees of a transaction: atomicity (all or nothing), consistency \
                     (invariants hold), isolation (no interference) and durability.",
        source: "Haerder & Reuter, ACM Computing Surveys, 1983",
        preset: None,
        chapter: None,
    },
    Term {
        id: "serializability",
        name: text!("Serializability"),
        synonyms: text!("serializable"),
        definition: "Concurrent transactions have the same effect as if they had run one after \
                     another in some order.",
        source: "Bernstein, Hadzilacos & Goodman, Concurrency Control and Recovery, 1987",
        preset: None,
        chapter: None,
    },
    Term {
        id: "two-phase-locking",
        name: text!("Two-phase locking"),
        synonyms: text!("2PL"),
        definition: "A transaction acquires all its locks before it releases any. This ensures \
                     serializability, but can cause deadlocks.",
        source: "Bernstein, Hadzilacos & Goodman, Concurrency Control and Recovery, 1987",
        preset: None,
        chapter: None,
    },
    Term {
        id: "atomic-commit",
        name: text!("Atomic commit"),
        synonyms: text!("atomic commitment, distributed commit"),
        definition: "All nodes that take part in a transaction must reach the same decision, \
                     commit or abort. Unlike in consensus, each has a veto: the transaction \
                     commits only if all vote yes.",
        source: "Bernstein, Hadzilacos & Goodman, Concurrency Control and Recovery, 1987",
        preset: Some("commit-vote-no"),
        chapter: Some("atomic-commit"),
    },
    Term {
        id: "two-phase-commit",
        name: text!("Two-phase commit"),
        synonyms: text!("2PC"),
        definition: "A coordinator asks all participants of a transaction to vote, and commits \
                     only if all vote yes. If it crashes, participants that voted yes may be \
                     blocked until it recovers.",
        source: "Bernstein, Hadzilacos & Goodman, Concurrency Control and Recovery, 1987",
        preset: Some("commit-normal"),
        chapter: Some("atomic-commit"),
    },
    Term {
        id: "in-doubt",
        name: text!("In doubt"),
        synonyms: text!("uncertainty period"),
        definition: "The state of a participant that has voted yes and does not know the decision \
                     yet. It may neither commit nor abort on its own, and keeps its locks.",
        source: "Bernstein, Hadzilacos & Goodman, Concurrency Control and Recovery, 1987",
        preset: Some("commit-blocked"),
        chapter: Some("atomic-commit"),
    },
    Term {
        id: "cooperative-termination",
        name: text!("Cooperative termination"),
        synonyms: "",
        definition: "A participant in doubt asks the other participants for the decision, not \
                     only the coordinator. It still blocks if all that it can reach are in doubt \
                     too.",
        source: "Bernstein, Hadzilacos & Goodman, Concurrency Control and Recovery, 1987",
        preset: Some("commit-cooperative"),
        chapter: Some("atomic-commit"),
    },
    Term {
        id: "write-ahead-log",
        name: text!("Write-ahead log"),
        synonyms: text!("WAL, write-ahead logging"),
        definition: "A log on stable storage to which a node appends a record before it acts on \
                     it, for example before it sends its vote or its decision. After a crash, the \
                     node recovers its state from the log.",
        source: "Gray, Notes on Data Base Operating Systems, 1978",
        preset: Some("commit-coordinator-log"),
        chapter: Some("atomic-commit"),
    },
    Term {
        id: "three-phase-commit",
        name: text!("Three-phase commit"),
        synonyms: text!("3PC"),
        definition: "Two-phase commit with an additional pre-commit phase, so that a crash of the \
                     coordinator does not block the participants. It assumes bounded delays and \
                     no network partition.",
        source: "Skeen, Nonblocking Commit Protocols, SIGMOD, 1981",
        preset: Some("commit-3pc"),
        chapter: Some("atomic-commit"),
    },
    Term {
        id: "saga",
        name: text!("Saga"),
        synonyms: "",
        definition: "A long transaction split into local transactions, each with a compensating \
                     action. If a step fails, the completed steps are compensated.",
        source: "Garcia-Molina & Salem, Sagas, SIGMOD, 1987",
        preset: None,
        chapter: None,
    },
];
