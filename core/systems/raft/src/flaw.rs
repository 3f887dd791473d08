//! Declares deliberate bugs, each of which removes one rule from Raft to show why the rule is
//! needed.
//!
//! At most one bug is enabled in a run. Users choose among those in `REMOVABLE` with the setting
//! `broken`. Each of these names the property that it breaks, and comes with a counterexample and a
//! hint for finding one. Many also link to the same bug in a real implementation. Tests can inject
//! any bug in `ALL`, with the Cargo feature `flaws`.
//!
//! The bugs themselves stand in the server's code, behind `skips!` and `flawed`.

use crate::spec::{properties, settings};
use quorumscope_engine::declare;
use quorumscope_engine::model::removable::RemovableRule;

/// A candidate's log must be at least as long as the voter's, even if its last term is later.
pub const LENGTH_TOO: &str = "length-too";
/// A membership change waits neither for the previous change nor for an entry of the leader's
/// term to commit.
pub const CHANGES_EARLY: &str = "changes-early";

/// The names of all these bugs.
pub const ALL: &[&str] = &[
    OLD_BY_COUNT,
    STOPS_AT_OLD,
    CLEARS_VOTE,
    STALE_VOTES,
    COUNTS_TWICE,
    LONGER_WINS,
    LENGTH_TOO,
    HALF_IS_ENOUGH,
    BEAT_TRUNCATES,
    LEAVES_TAIL,
    COMMITS_BEYOND,
    REPORTS_LENGTH,
    READS_AT_ONCE,
    OLD_SNAPSHOT,
    CHANGES_EARLY,
    RUNS_AGAIN,
    CHANGES_AT_ONCE,
];

declare!(
    /// The bugs that users can choose, with their descriptions.
    pub const REMOVABLE: &[RemovableRule];

    /// A server forgets its vote when it hears from the leader of that term.
    pub const CLEARS_VOTE: RemovableRule = RemovableRule::new("clears-vote", properties::ONE_VOTE)
        .term("One vote per term")
        .counterexample(include_str!("../counterexamples/clears-vote.json"))
        .title("Forget the vote on hearing from a leader")
        .rule("A server keeps its vote until its term changes.")
        .omission(
            "{Who} hears from the leader, {from}, and forgets that it has voted for {candidate} in \
             term {term}.",
        )
        .source("Raft §5.2 and Figure 2")
        .bug("https://github.com/ktoso/akka-raft/issues/56")
        .hint(
            "Force two timeouts at the same instant, and delay one RequestVote until its recipient \
             has heard from the winner.",
        );

    /// A candidate counts votes that were cast in an earlier term.
    pub const STALE_VOTES: RemovableRule =
        RemovableRule::new("stale-votes", properties::ONE_LEADER)
            .term("Stale term check")
            .counterexample(include_str!("../counterexamples/stale-votes.json"))
            .title("Count votes from earlier terms")
            .rule("A candidate counts only votes that were cast in its current term.")
            .omission(
                "{Who}, a candidate in term {term}, counts a vote that {from} cast in term {old}, \
                 and so has {count} votes.",
            )
            .source("Raft §5.1 and §5.2")
            .bug("https://github.com/ktoso/akka-raft/issues/46")
            .hint(
                "Delay the votes for a candidate until it starts its next election, and let \
                 another server that it cannot hear win that term.",
            );

    /// A duplicated vote counts twice.
    pub const COUNTS_TWICE: RemovableRule =
        RemovableRule::new("counts-twice", properties::ONE_LEADER)
            .term("Majority vote")
            .counterexample(include_str!("../counterexamples/counts-twice.json"))
            .title("Let a duplicated vote complete a majority")
            .rule("A candidate needs votes from a majority of distinct servers.")
            .omission(
                "{Who} counts the vote of {from} again, and becomes leader of term {term} with \
                 votes from only {count} of {all} servers.",
            )
            .source("Raft §5.2")
            .bug("https://github.com/ktoso/akka-raft/issues/45")
            .hint(
                "Force two timeouts at the same instant, so that the vote is split, and duplicate \
                 a vote for the candidate that would lose.",
            );

    /// A voter compares logs by their length alone.
    pub const LONGER_WINS: RemovableRule =
        RemovableRule::new("longer-wins", properties::COMPLETENESS)
            .term("Election restriction")
            .counterexample(include_str!("../counterexamples/longer-wins.json"))
            .title("Compare logs by length alone")
            .rule(
                "A voter compares logs by the term of their last entry first, and only then by \
                 length.",
            )
            .omission(
                "{Who} votes for {from}, whose log ends at index {index} in term {term}. Its own \
                 log ends at index {own_index} in the later term {own_term}.",
            )
            .source("Raft §5.4.1")
            .bug("https://github.com/sile/noraft/pull/22")
            .hint(
                "Let an isolated leader append more entries than the others commit under a new \
                 leader. Then heal the network and force its timeout before its log is repaired.",
            );

    /// Every AppendEntries, even a heartbeat, deletes the entries after the last one that it covers.
    pub const BEAT_TRUNCATES: RemovableRule =
        RemovableRule::new("beat-truncates", properties::COMMITTED_STAYS)
            .term("Truncation only on conflict")
            .counterexample(include_str!("../counterexamples/beat-truncates.json"))
            .title("Truncate the log on every AppendEntries")
            .rule(
                "A follower deletes entries only from the first one that conflicts with a new \
                 entry.",
            )
            .omission(
                "{Who} has {length:# entry|# entries}, and receives an AppendEntries that ends at \
                 index {covered}. It deletes all later entries, although none conflicts.",
            )
            .source("Raft §5.3 and Figure 2")
            .bug("https://github.com/willemt/raft/issues/37")
            .hint(
                "Delay one AppendEntries until a later one has overtaken it and the leader has \
                 committed the later entry.",
            );

    /// A follower replaces a conflicting entry, but keeps those after it.
    pub const LEAVES_TAIL: RemovableRule = RemovableRule::new("leaves-tail", properties::MATCHING)
        .term("Log truncation")
        .counterexample(include_str!("../counterexamples/leaves-tail.json"))
        .title("Keep the entries after a conflict")
        .rule("A follower deletes a conflicting entry and all entries that follow it.")
        .omission(
            "{Who} replaces entry {first} with the leader's, of term {term}, but keeps its old \
             entry {next}, of term {old}.",
        )
        .source("Raft §5.3 and Figure 2")
        .bug("https://github.com/mofa-org/mofa/issues/1150")
        .hint(
            "Let an isolated leader append several entries, and reconnect it when the new leader \
             has appended fewer.",
        );

    /// A follower adopts the leader's commitIndex beyond the entries that the AppendEntries covers.
    pub const COMMITS_BEYOND: RemovableRule =
        RemovableRule::new("commits-beyond", properties::SAFETY)
            .term("Follower commit rule")
            .counterexample(include_str!("../counterexamples/commits-beyond.json"))
            .title("Commit entries that the leader has not confirmed")
            .rule(
                "A follower raises its commitIndex no further than the last entry that the \
                 AppendEntries covers.",
            )
            .omission(
                "{Who} commits its log up to index {commit}, although the AppendEntries from \
                 {from} confirms it only up to index {covered}.",
            )
            .source("Raft §5.3 and Figure 2")
            .bug("https://github.com/atomix/copycat/issues/265")
            .hint(
                "Leave an uncommitted entry on an old leader, and commit another at that index. \
                 Let a heartbeat reach the old leader before the new entry does.",
            );

    /// A follower reports the length of its log, not how much of it matches the leader's.
    pub const REPORTS_LENGTH: RemovableRule =
        RemovableRule::new("reports-length", properties::COMPLETENESS)
            .term("Match index")
            .counterexample(include_str!("../counterexamples/reports-length.json"))
            .title("Take the length of a log for its matchIndex")
            .rule(
                "A successful AppendEntries confirms only the entries that it covers, not the rest \
                 of the follower's log.",
            )
            .omission(
                "{Who} tells {from} that their logs match up to index {length}, although they were \
                 compared only up to index {covered}.",
            )
            .source("Raft §5.3 and Figure 2")
            .bug("https://github.com/ravendb/ravendb/pull/9325")
            .hint(
                "Let a follower with leftover entries of an old term receive only heartbeats, and \
                 make the leader depend on it for a majority. Then elect that follower.",
            );

    /// A leader commits an entry that half of the servers store, rounded down.
    pub const HALF_IS_ENOUGH: RemovableRule =
        RemovableRule::new("half-is-enough", properties::COMPLETENESS)
            .term("Majority commit")
            .counterexample(include_str!("../counterexamples/half-is-enough.json"))
            .title("Commit without a majority")
            .rule("A leader commits an entry only when more than half of the servers store it.")
            .omission(
                "{Who} commits entry {index} with copies on only {holders:#} of {all} servers: \
                 {holders}.",
            )
            .source("Raft §5.3")
            .hint(
                "Partition the leader into the largest minority, together with a client. Let it \
                 commit a request, and let the majority elect a new leader.",
            );

    /// A leader commits entries of earlier terms as soon as a majority stores them.
    pub const OLD_BY_COUNT: RemovableRule =
        RemovableRule::new("old-by-count", properties::COMPLETENESS)
            .term("Current-term commit rule")
            .counterexample(include_str!("../counterexamples/old-by-count.json"))
            .title("Commit entries of earlier terms by counting replicas")
            .rule("A leader commits by counting replicas only for entries of its current term.")
            .omission(
                "{Who}, the leader of term {current}, commits entry {index} of the earlier term \
                 {term}, only because it is stored on {holders}.",
            )
            .source("Raft §5.4.2 and Figure 8")
            .bug("https://github.com/async-raft/async-raft/issues/108")
            .hint(
                "Let two leaders in turn each append an entry at the same index and crash. \
                 Re-elect the first, let it copy its entry to a majority, and then elect the \
                 second.",
            )
            .setup(r#"{ "settings": { "no_op": false } }"#);

    /// A leader never commits past an uncommitted entry of an earlier term.
    pub const STOPS_AT_OLD: RemovableRule =
        RemovableRule::new("stops-at-old", properties::LIVENESS)
            .term("Indirect commit")
            .counterexample(include_str!("../counterexamples/stops-at-old.json"))
            .title("Never commit past an entry of an earlier term")
            .rule("Committing an entry of the current term also commits all entries before it.")
            .omission(
                "{Who} does not commit entry {index} of its own term {current}, which is stored on \
                 {holders}, because entry {first} is from an earlier term.",
            )
            .source("Raft §5.4.2")
            .hint(
                "Crash the leader after its followers have stored an entry, but before they learn \
                 that it is committed.",
            );

    /// A command that is in the log twice is executed twice.
    pub const RUNS_AGAIN: RemovableRule =
        RemovableRule::new("runs-again", properties::EXACTLY_ONCE)
            .term("Client sessions")
            .counterexample(include_str!("../counterexamples/runs-again.json"))
            .title("Execute a retried command again")
            .rule(
                "The state machine remembers each client's last command, and does not execute a \
                 duplicate.",
            )
            .omission(
                "{Who} executes {op} from entry {index}, although it has executed that command \
                 before.",
            )
            .source("Raft (extended version) §8")
            .hint(
                "Crash the leader after it has replicated a command but before it replies, so that \
                 the client retries with the next leader.",
            );

    /// A leader answers reads without confirming that it is still the leader.
    pub const READS_AT_ONCE: RemovableRule = RemovableRule::new("reads-at-once", properties::LINEARIZABLE)
        .term("Read index")
        .counterexample(include_str!("../counterexamples/reads-at-once.json"))
        .title("Serve reads without confirming leadership")
        .rule("Before it answers a read, a leader confirms with a majority that it is still the \
               leader.")
        .omission(
            "{Who} answers {op} from its state at commitIndex {commit}, without confirming that \
             this state and its term {term} are current.",
        )
        .source("Raft (extended version) §8")
        .bug("https://github.com/etcd-io/etcd/issues/741")
        .hint("Partition the leader and one client from the rest. Let the other client write \
               through the new leader, and then let the first client read.")
        .setup(r#"{ "clients": 2, "settings": { "reads": "index" }, "workload": { "reads_per_mille": 500 } }"#)
        .needs(&[settings::READS.is(&["index"])]);

    /// A snapshot replaces a newer state.
    pub const OLD_SNAPSHOT: RemovableRule =
        RemovableRule::new("old-snapshot", properties::EXACTLY_ONCE)
            .term("Stale snapshot check")
            .counterexample(include_str!("../counterexamples/old-snapshot.json"))
            .title("Install an outdated snapshot")
            .rule(
                "A follower ignores a snapshot that covers only entries that it has already \
                 applied.",
            )
            .omission(
                "{Who} has applied its log up to index {commit}, but installs a snapshot from \
                 {from} that takes it back to index {index}.",
            )
            .source("Raft (extended version) §7")
            .hint(
                "Keep a follower down until it needs a snapshot, and duplicate InstallSnapshot so \
                 that the copy arrives after later entries.",
            )
            .setup(r#"{ "settings": { "snapshot_every": 3 } }"#)
            .needs(&[settings::SNAPSHOT_EVERY.is_on()]);

    /// A new leader starts a membership change before it has committed an entry of its term.
    pub const CHANGES_AT_ONCE: RemovableRule =
        RemovableRule::new("changes-at-once", properties::COMPLETENESS)
            .term("Commit before reconfiguration")
            .counterexample(include_str!("../counterexamples/changes-at-once.json"))
            .title("Change membership before committing in the new term")
            .rule(
                "A leader starts a membership change only after it has committed an entry of its \
                 own term.",
            )
            .omission(
                "{Who} starts to change the membership from {old} to {new}, although it has \
                 committed no entry of its term {term}.",
            )
            .source("Ongaro, Bug in single-server membership changes, raft-dev, July 2015")
            .bug("https://github.com/atomix/copycat/issues/23")
            .hint(
                "Let the leader add a server while it is cut off from the other members. Elect a \
                 second leader, and have it commit a different change at once. Then re-elect the \
                 first with the servers that missed that change.",
            )
            .setup(r#"{ "nodes": 6, "settings": { "voters": 4, "change": "single" } }"#)
            .needs(&[settings::CHANGE.is(&["single"])]);
);
