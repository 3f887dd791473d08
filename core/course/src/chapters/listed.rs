//! Generated from `course/*.md`: do not edit.
//!
//! `UPDATE_GOLDENS=1 cargo test --test it course::generate` rewrites this file.

use super::ChapterInfo;

/// All chapters, by number.
pub const LISTED: &[ChapterInfo] = &[
    ChapterInfo { name: "one-service", title: "What is a distributed system?", summary: "How do independent computers provide one service, and what does that cost?" },
    ChapterInfo { name: "nothing-shared", title: "No shared OS, memory or clock", summary: "What can a node know about the state, the health and the time of another?" },
    ChapterInfo { name: "out-or-up", title: "Scalability", summary: "When the load grows, should you add machines or buy a faster one?" },
    ChapterInfo { name: "always-breaking", title: "High availability and fault tolerance", summary: "How does a service keep running when some of its machines have crashed?" },
    ChapterInfo { name: "near-the-user", title: "Latency and caching", summary: "How does a cache near the user cut latency, and how stale can its responses be?" },
    ChapterInfo { name: "someone-elses", title: "Delegated infrastructure", summary: "What do you gain by running on a cloud provider, and what happens when it fails?" },
    ChapterInfo { name: "many-or-one", title: "Network and distributed operating systems", summary: "Do users see several machines, or one system?" },
    ChapterInfo { name: "it-stops", title: "System failures", summary: "What do the other nodes see when a node stops, and what can go wrong when it returns?" },
    ChapterInfo { name: "lost-late-cut", title: "Network failures", summary: "What happens when messages are lost or late, or the network splits in two?" },
    ChapterInfo { name: "we-guess", title: "Timeouts and failure detection", summary: "Has a silent node crashed, or is it only slow?" },
    ChapterInfo { name: "generals", title: "Byzantine failures", summary: "Can correct nodes agree when a faulty node may tell each of them something different?" },
    ChapterInfo { name: "pbft", title: "Byzantine consensus: pBFT", summary: "How do replicas agree on an order of requests when some of them, even the primary, are Byzantine?" },
    ChapterInfo { name: "available-or-reliable", title: "Availability and reliability", summary: "Is a service that is almost always up also one that rarely fails?" },
    ChapterInfo { name: "a-team", title: "Hadoop and MapReduce", summary: "How does a cluster of unreliable machines store and process a file that is too large for one?" },
    ChapterInfo { name: "challenges", title: "Challenges", summary: "What is the smallest number of faults that breaks each system?" },
    ChapterInfo { name: "logical-clocks", title: "Logical clocks", summary: "How can nodes tell which event could have caused which, without a common clock?" },
    ChapterInfo { name: "raft", title: "Raft consensus", summary: "How do servers agree on one log of commands despite crashes and partitions?" },
    ChapterInfo { name: "replication", title: "Replication and consistency", summary: "When data has several replicas, which value does a read return?" },
    ChapterInfo { name: "broadcast", title: "Broadcast order", summary: "How can a group of nodes deliver the same messages, and in an order that makes sense?" },
    ChapterInfo { name: "snapshots", title: "Global snapshots", summary: "How can nodes record the state of a whole system without stopping it, and without a common clock?" },
    ChapterInfo { name: "atomic-commit", title: "Atomic commit", summary: "How does a transaction commit at all of its nodes or at none, even if some of them crash?" },
    ChapterInfo { name: "paxos", title: "Paxos", summary: "How can nodes agree on one value when several propose at once and any of them may crash?" },
    ChapterInfo { name: "rpc", title: "Remote procedure calls", summary: "A call to another machine times out. Was it executed, and is it safe to try again?" },
    ChapterInfo { name: "mutex", title: "Mutual exclusion", summary: "How can nodes take turns at a shared resource when they have only messages?" },
    ChapterInfo { name: "election", title: "Leader election", summary: "How do nodes agree on a new leader, and when do they end up with two?" },
    ChapterInfo { name: "chord", title: "Distributed hash tables", summary: "How can any node find any key in a few hops, when none knows all the others?" },
    ChapterInfo { name: "gossip", title: "Gossip", summary: "How fast does an update spread if every node only calls random peers, and does it reach them all?" },
    ChapterInfo { name: "crdts", title: "Conflict-free replicated data types", summary: "How can replicas accept updates independently, and still end with the same value?" },
    ChapterInfo { name: "nakamoto", title: "Nakamoto consensus", summary: "How can nodes agree on a log when anyone may join, and what can an attacker do?" },
    ChapterInfo { name: "accountability", title: "Finding the traitor", summary: "A protocol can tolerate a traitor without knowing who it is. When do the logs prove it?" },
    ChapterInfo { name: "tendermint", title: "Tendermint", summary: "How can validators replace a faulty proposer without a view change, and still protect a decision?" },
    ChapterInfo { name: "hotstuff", title: "HotStuff", summary: "Can Byzantine consensus do with a linear number of messages, and what is the price?" },
    ChapterInfo { name: "consensus-costs", title: "What consensus costs", summary: "Where should the leader be, what does a lost region cost, and when do fewer messages pay off?" },
    ChapterInfo { name: "questions", title: "Questions about Byzantine faults", summary: "Why COMMIT, why 3f + 1, and who knows f? Fifteen common doubts, each answered by a run." },
];
