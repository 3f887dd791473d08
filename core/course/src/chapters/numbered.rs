//! Maps the step numbers in stored progress and result codes to the identifiers of the steps.
//!
//! Never edit this table, because stored data relies on its numbering.

/// Each chapter's identifier, paired with the identifiers of its steps in order, separated by
/// spaces.
pub(super) const STEPS: &[(&str, &str)] = &[
    ("one-service", "1 messages waiting links 5 first-request differ crash"),
    ("nothing-shared", "memory os timestamps 4 influence"),
    ("out-or-up", "utilization policy 3 4 5"),
    ("always-breaking", "1 2 3 4 even stall"),
    ("near-the-user", "1 nearer lost-invalidation no-stale-reads 5 6"),
    ("someone-elses", "spike breaker survive 4 5"),
    ("many-or-one", "middleware 2 3 4 5 6"),
    ("it-stops", "crashed-or-silent 2 3 stale-read forgotten-vote"),
    ("lost-late-cut", "receive-buffer corruption timing 4 split-brain prevent"),
    ("we-guess", "crashed-or-slow flp 3 4 election-timeout 6"),
    ("generals", "tie-break 2 four traitor 5 6"),
    ("pbft", "partial-synchrony 2 3 4 5 6"),
    ("available-or-reliable", "1 2 3 4 5"),
    ("a-team", "1 2 3 4 locality stop-the-job"),
    ("challenges", "1 2 3 4 5 6 7 8 9 10 11 12 13 14 traitor"),
    ("logical-clocks", "vector compare total-order causal-order concurrent"),
    ("raft", "split-vote restriction minority earlier-term repair"),
    ("replication", "failover two-reads partition convergence last-write-wins read-quorum"),
    ("broadcast", "relay vectors sequencer overtake"),
    ("snapshots", "naive fifo meaning inconsistent"),
    ("atomic-commit", "missing-vote recovery cooperative three-phases block"),
    ("paxos", "adopt promise duel not-chosen"),
    ("rpc", "timeout idempotent table durable restart"),
    ("mutex", "ring timestamps crash fencing deadlock"),
    ("election", "ring two-starters ok slow partition"),
    ("chord", "owner fingers join stale crashes"),
    ("gossip", "growth push-or-pull rumour persistence crash"),
    ("crdts", "counter register naive-set or-set overdraft beside-raft"),
    ("nakamoto", "lottery fork faster beside-pbft double-spend confirmations selfish"),
    ("accountability", "macs disks"),
    ("tendermint", "rotation nil no-quorum polka lock unlock amnesia"),
    ("hotstuff", "linear latency lone-qc third-phase never-four pacemaker hasty"),
    ("consensus-costs", "phases failover leader processing crossover uplink"),
    ("questions", "commit majority absent signatures half rounds missed raft"),
];
