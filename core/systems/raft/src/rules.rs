//! Declares the named rules of Raft, which traces and narration cite.
//!
//! Whenever a node applies a rule, the protocol's code calls `out.record_rule` with one of these
//! constants. Each has a sentence for the reader, a source and a short term. Some also have a
//! `Cue`, which words the caption for the moment when a failure is detected or repaired. The
//! bracketed numbers in this crate's comments refer to a different list, the rules in
//! `docs/systems/raft.md`.
//!
//! In the sources, "Raft" is Ongaro & Ousterhout, *In Search of an Understandable Consensus
//! Algorithm* (2014), whose §7 and §8 on compaction and clients are only in the extended version.
//! "Raft thesis" is Ongaro, *Consensus: Bridging Theory and Practice* (2014).

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::model::protocol::About::{Number, Request, View};
use quorumscope_engine::model::protocol::Rule;
use quorumscope_engine::{declare, text};

declare!(
    /// All rules, in the order in which an operation encounters them.
    pub(crate) const ALL: &[&Rule];

    pub(crate) const SEND_REQUEST: &Rule = Rule::new(text!("ask"), Request)
        .description("{Who} sends its request to the presumed leader.")
        .source("Raft (extended version) §8")
        .term("Request");

    pub(crate) const RETRY_REQUEST: &Rule = Rule::new(text!("ask-next"), Request)
        .description(
            "{Who} has no reply yet and retries with the next server (the paper picks one at \
             random).",
        )
        .source("Raft (extended version) §8")
        .term("Client retry")
        .cue(
            Cue::detection(
                "{Who} {who:has|have} no reply yet.",
                "Timeout. {Who} {who:tries|try} the next server.",
            )
            .minor(),
        );

    pub(crate) const REDIRECT: &Rule = Rule::new(text!("refer"), Request)
        .description(
            "{Who} {who:does|do} not accept the request and {who:redirects|redirect} the client to \
             the leader, if one is known.",
        )
        .source("Raft (extended version) §8")
        .term("Client redirection");

    pub(crate) const DUPLICATE_REQUEST: &Rule = Rule::new(text!("known"), Request)
        .description("{Who} detects a duplicate request and resends the stored reply.")
        .source("Raft (extended version) §8")
        .term("Client sessions");

    pub(crate) const HIGHER_TERM: &Rule = Rule::new(text!("newer-term"), View)
        .description(
            "{Who} {who:sees|see} the higher term {round} and {who:adopts|adopt} it as {who:a \
             follower|followers}.",
        )
        .source("Raft §5.1")
        .term("Term update");

    pub(crate) const BECOME_CANDIDATE: &Rule = Rule::new(text!("stand"), View)
        .description(
            "{Who} {who:becomes a candidate|become candidates} and {who:sends|send} RequestVote.",
        )
        .source("Raft §5.2")
        .term("Candidacy")
        .cue(
            Cue::detection(
                "{Who} {who:hears|hear} from no leader, and {who:its election timer is|their \
                 election timers are} running.",
                "Timeout. {Who} {who:starts|start} an election.",
            )
            .again("Timeout. {Who} {who:starts|start} another election."),
        );

    pub(crate) const VOTE: &Rule = Rule::new(text!("vote"), View)
        .description(
            "{Who} {who:grants its vote|grant their votes}: {who:it has|they have} voted for no \
             other candidate in this term, and the candidate's log is at least as up to date.",
        )
        .source("Raft §5.2, §5.4.1")
        .term("Vote granting");

    pub(crate) const OLD_TERM: &Rule = Rule::new(text!("old-term"), View)
        .description("{Who} {who:denies its vote|deny their votes}: the candidate's term is stale.")
        .source("Raft §5.1")
        .narrated(true)
        .term("Stale term check");

    pub(crate) const VOTED: &Rule = Rule::new(text!("voted"), View)
        .description(
            "{Who} {who:denies|deny} a second vote in term {round}: {who:it has|they have} already \
             voted for another candidate.",
        )
        .source("Raft §5.2")
        .narrated(true)
        .term("One vote per term")
        .cue(Cue::setback(
            "Split vote. No candidate gets a majority in term {round}.",
        ));

    pub(crate) const STALE_LOG: &Rule = Rule::new(text!("worse-log"), View)
        .description(
            "{Who} {who:denies its vote|deny their votes} in term {round}: the candidate's log is \
             less up to date (election restriction).",
        )
        .source("Raft §5.4.1")
        .narrated(true)
        .term("Election restriction");

    pub(crate) const LEADER_ALIVE: &Rule = Rule::new(text!("led"), View)
        .description(
            "{Who} {who:ignores|ignore} the RequestVote: the current leader was alive within the \
             minimum election timeout.",
        )
        .source("Raft §6")
        .narrated(true)
        .term("Leader stickiness");

    pub(crate) const PRE_VOTE: &Rule = Rule::new(text!("would-vote"), View)
        .description(
            "{Who} {who:sends|send} PreVote without incrementing {who:its term|their terms}.",
        )
        .source("Raft thesis §9.6")
        .term("PreVote")
        .cue(Cue::detection(
            "{Who} {who:hears|hear} from no leader, and {who:its election timer is|their election \
             timers are} running.",
            "Timeout. {Who} {who:asks|ask} whether {who:it|they} could win an election.",
        ));

    pub(crate) const BECOME_LEADER: &Rule = Rule::new(text!("lead"), View)
        .description(
            "{Who} {who:wins|win} a majority of votes and {who:becomes|become} leader of term \
             {round}.",
        )
        .source("Raft §5.2")
        .term("Majority vote");

    pub(crate) const APPEND_NO_OP: &Rule = Rule::new(text!("mark"), Number)
        .description(
            "{Who} {who:appends|append} a no-op entry, so that entries of earlier terms commit \
             with it.",
        )
        .source("Raft (extended version) §8")
        .term("No-op entry");

    pub(crate) const APPEND: &Rule = Rule::new(text!("write"), Number)
        .description("{Who}, the leader, appends the command to its log.")
        .source("Raft §5.3")
        .term("Log append");

    pub(crate) const LOG_MISMATCH: &Rule = Rule::new(text!("gap"), Number)
        .description(
            "{Who} {who:rejects|reject} AppendEntries: the consistency check finds no match for \
             the preceding entry.",
        )
        .source("Raft §5.3")
        .narrated(true)
        .term("Consistency check");

    pub(crate) const OVERWRITE: &Rule = Rule::new(text!("overwrite"), Number)
        .description(
            "{Who} {who:has|have} entries that conflict with the leader's, and \
             {who:deletes|delete} them from index {slot} on.",
        )
        .source("Raft §5.3")
        .term("Log truncation");

    pub(crate) const LOWER_NEXT_INDEX: &Rule = Rule::new(text!("back"), Number)
        .description("{Who} lowers the follower's nextIndex and retries AppendEntries.")
        .source("Raft §5.3")
        .term("Log backtracking");

    pub(crate) const COMMIT: &Rule = Rule::new(text!("commit"), Number)
        .description(
            "{Who} advances its commit index: a majority stores an entry of its current term, \
             which also commits all earlier entries.",
        )
        .source("Raft §5.3, §5.4.2")
        .term("Majority commit");

    pub(crate) const COMPACT: &Rule = Rule::new(text!("compact"), Number)
        .description(
            "{Who} {who:takes|take} a snapshot at index {slot} and {who:discards|discard} the log \
             up to it.",
        )
        .source("Raft (extended version) §7")
        .term("Log compaction");

    pub(crate) const SEND_SNAPSHOT: &Rule = Rule::new(text!("catch-up"), Number)
        .description(
            "{Who} sends its snapshot, here in one piece: the entries that a follower needs are \
             already compacted.",
        )
        .source("Raft (extended version) §7")
        .term("Snapshot transfer")
        .cue(Cue::recovery(
            "{Who} {who:sends its|send their} snapshot to a follower that is far behind.",
        ));

    pub(crate) const READ_INDEX: &Rule = Rule::new(text!("confirm"), Request)
        .description(
            "{Who} asks a majority to confirm its leadership before serving a read (ReadIndex).",
        )
        .source("Raft (extended version) §8")
        .term("Read index");

    pub(crate) const CHECK_QUORUM: &Rule = Rule::new(text!("alone"), View)
        .description(
            "{Who} {who:has|have} lost contact with a majority and {who:steps|step} down \
             (CheckQuorum).",
        )
        .source("Raft thesis §6.2")
        .narrated(true)
        .term("CheckQuorum")
        .cue(Cue::detection(
            "{Who} {who:waits|wait} to hear from a majority.",
            "Timeout. {Who} {who:hears|hear} from no majority, and {who:steps|step} down.",
        ));

    pub(crate) const TRANSFER_LEADERSHIP: &Rule = Rule::new(text!("hand-over"), View)
        .description("{Who} sends TimeoutNow to transfer leadership.")
        .source("Raft thesis §3.10")
        .term("Leadership transfer");

    pub(crate) const CHANGE: &Rule = Rule::new(text!("change"), Number)
        .description("{Who} {who:appends|append} a new cluster configuration.")
        .source("Raft §6")
        .narrated(true)
        .term("Membership change");

    pub(crate) const NO_CHANGE: &Rule = Rule::new(text!("no-change"), View)
        .description(
            "{Who} {who:rejects|reject} the membership change: the previous change, or an entry of \
             the current term, must commit first.",
        )
        .source("Raft thesis §4.1, as its author corrected it on raft-dev")
        .narrated(true)
        .term("Commit before reconfiguration");

    pub(crate) const ONE_BY_ONE: &Rule = Rule::new(text!("one-by-one"), View)
        .description(
            "{Who} {who:rejects|reject} the membership change: it must add or remove exactly one \
             server.",
        )
        .source("Raft thesis §4.1")
        .narrated(true)
        .term("Single-server change");

    pub(crate) const STILL_NEEDED: &Rule = Rule::new(text!("still-needed"), View)
        .description(
            "{Who} {who:campaigns|campaign} without counting {who:its own vote|their own votes}: \
             the configuration that removes {who:it|them} may not be committed yet.",
        )
        .source("Raft thesis §4.2.2")
        .narrated(true)
        .term("Candidacy of a removed server");

    pub(crate) const LEAVE: &Rule = Rule::new(text!("leave"), View)
        .description("{Who} {who:is|are} not in the new configuration and {who:steps|step} down.")
        .source("Raft §6")
        .narrated(true)
        .term("Leader removal");
);
