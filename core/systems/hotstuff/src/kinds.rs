//! The message kinds of HotStuff, as the page, reports and narration name them.

use crate::block::Phase;
use quorumscope_engine::declarations::overview::{Brief, Speech};
use quorumscope_engine::model::protocol::About::{Number, Request, View};
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::{declare, t, text};

/// Returns the kind of the leader's message that asks for votes of this phase.
#[inline]
pub(crate) const fn asking_for(phase: Phase) -> usize {
    match phase {
        Phase::Generic => index::PROPOSAL,
        Phase::Prepare => index::PREPARE,
        Phase::PreCommit => index::PRE_COMMIT,
        Phase::Commit => index::COMMIT,
    }
}

/// Returns the kind of a vote of this phase.
#[inline]
pub(crate) const fn vote(phase: Phase) -> usize {
    match phase {
        Phase::Generic => index::VOTE,
        Phase::Prepare => index::PREPARE_VOTE,
        Phase::PreCommit => index::PRE_COMMIT_VOTE,
        Phase::Commit => index::COMMIT_VOTE,
    }
}

/// The message kinds of a request in chained HotStuff without faults.
pub(crate) const PATH: &[&str] = &[REQUEST.name, PROPOSAL.name, VOTE.name, REPLY.name];

declare!(
    /// All kinds.
    pub(crate) const KINDS: &[Kind];
    type Index = usize;

    pub(crate) const REQUEST: Kind = Kind::new(
        "request",
        'R',
        Request,
        "asks the service to execute an operation",
    )
    .titled("REQUEST")
    .with_article("a REQUEST")
    .caption(Brief::REQUEST)
    .reason(text!(
        "The replicas must agree on the order of all operations."
    ));

    pub(crate) const PROPOSAL: Kind = Kind::new(
        "proposal",
        'B',
        Number,
        "proposes a block in chained HotStuff, and carries the QC of its parent",
    )
    .titled("PROPOSAL")
    .with_article("a PROPOSAL")
    .narration(
        "{Who} {who:leads|lead} view {round} and {who:proposes|propose} {value|a request} as the next \
         block, together with the QC of its parent: PROPOSAL.",
    )
    .speech(Speech::Proposal, PREPARE_CAPTION)
.reason(PREPARE_REASON)
    .caption(PRE_COMMIT_CAPTION)
    .reason(PRE_COMMIT_REASON)
    .caption(COMMIT_CAPTION)
    .reason(COMMIT_REASON)
    .caption(DECIDE_CAPTION)
    .reason(DECIDE_REASON)
    .purpose(|_| {
        t!(
            "Each proposal carries the QC of the block before it. So one round of votes is the \
             first phase of one block, and a later phase of its ancestors."
        )
        .into()
    });

    pub(crate) const VOTE: Kind = Kind::new(
        "vote",
        'V',
        Number,
        "tells the leader of the next view that the block is safe",
    )
    .titled("VOTE")
    .with_article("a VOTE")
    .narration(
        "{Who} {who:votes|vote} for the block of view {round}, and {who:tells|tell} only {to|the \
         next leader}: VOTE.",
    )
    .speech(Speech::Vote, VOTE_CAPTION)
    .reason(VOTE_REASON)
    .purpose(|run| {
        t!(
            "Votes go to one collector, not to everybody. It combines {quorum} of them into a \
             quorum certificate (QC), which proves to the others that a quorum has voted.",
            quorum = run.votes().quorum
        )
    });

    pub(crate) const DECIDE: Kind =
        Kind::new("decide", 'D', Number, "carries the QC that commits a block")
            .titled("DECIDE")
            .with_article("a DECIDE")
            .narration(
                "{Who} {who:sends|send} {to|all others} the QC of view {round}, which commits a \
                 block: DECIDE.",
            )
            .caption(DECIDE_CAPTION)
            .reason(DECIDE_REASON);

    pub(crate) const REPLY: Kind = Kind::new("reply", 'A', Request, "tells the client the result")
        .titled("REPLY")
        .with_article("a REPLY")
        .caption(text!("{who:a replica sends|replicas send} the result."))
        .reason(text!(
            "The client compares the results, in case one is false."
        ));

    pub(crate) const NEW_VIEW: Kind = Kind::new(
        "new-view",
        'N',
        View,
        "gives the leader of a view the sender's high QC",
    )
    .titled("NEW-VIEW")
    .with_article("a NEW-VIEW")
    .narration(
        "{Who} {who:sends|send} {who:its|their} high QC to the leader of view {round}: NEW-VIEW.",
    );

    pub(crate) const TIMEOUT: Kind = Kind::new(
        "timeout",
        'T',
        View,
        "asks all replicas to move on to the next leader, and carries the sender's high QC and \
         requests",
    )
    .titled("TIMEOUT")
    .with_article("a TIMEOUT")
    .narration(
        "{Who} {who:asks|ask} {to|all others} for view {round}, under another leader: TIMEOUT.",
    )
    .caption(text!(
        "{who:a replica calls|replicas call} for a new leader."
    ))
    .reason(text!("Otherwise a faulty leader could block all progress."));

    pub(crate) const PREPARE: Kind = Kind::new(
        "prepare",
        'P',
        Number,
        "proposes a block in basic HotStuff, and carries the QC of its parent",
    )
    .titled("PREPARE")
    .with_article("a PREPARE")
    .narration(
        "{Who} {who:leads|lead} view {round} and {who:proposes|propose} {value|a request} as the next \
         block: PREPARE.",
    )
    .speech(Speech::Proposal, PREPARE_CAPTION)
.reason(PREPARE_REASON);

    pub(crate) const PREPARE_VOTE: Kind = Kind::new(
        "prepare-vote",
        'p',
        Number,
        "tells the leader that the block is safe",
    )
    .titled("PREPARE vote")
    .with_article("a PREPARE vote")
    .narration(
        "{Who} {who:finds|find} the block of view {round} safe, and {who:tells|tell} only the \
         leader: PREPARE vote.",
    )
    .speech(Speech::Vote, VOTE_CAPTION)
    .reason(VOTE_REASON);

    pub(crate) const PRE_COMMIT: Kind = Kind::new(
        "pre-commit",
        'Q',
        Number,
        "carries the block's first QC, which becomes the high QC",
    )
    .titled("PRE-COMMIT")
    .with_article("a PRE-COMMIT")
    .narration("{Who} {who:sends|send} {to|all others} the first QC of view {round}: PRE-COMMIT.")
    .caption(PRE_COMMIT_CAPTION)
    .reason(PRE_COMMIT_REASON);

    pub(crate) const PRE_COMMIT_VOTE: Kind = Kind::new(
        "pre-commit-vote",
        'q',
        Number,
        "tells the leader that the sender holds the block's first QC",
    )
    .titled("PRE-COMMIT vote")
    .with_article("a PRE-COMMIT vote")
    .narration(
        "{Who} {who:holds|hold} the first QC of view {round}, and {who:tells|tell} the leader: \
         PRE-COMMIT vote.",
    )
    .speech(Speech::Confirmation, VOTE_CAPTION)
    .reason(VOTE_REASON);

    pub(crate) const COMMIT: Kind = Kind::new(
        "commit",
        'C',
        Number,
        "carries the QC on which replicas lock",
    )
    .titled("COMMIT")
    .with_article("a COMMIT")
    .narration("{Who} {who:sends|send} {to|all others} the QC of view {round} to lock on: COMMIT.")
    .caption(COMMIT_CAPTION)
    .reason(COMMIT_REASON);

    pub(crate) const COMMIT_VOTE: Kind = Kind::new(
        "commit-vote",
        'c',
        Number,
        "tells the leader that the sender is locked on the block",
    )
    .titled("COMMIT vote")
    .with_article("a COMMIT vote")
    .narration(
        "{Who} {who:is|are} locked on the block of view {round}, and {who:tells|tell} the leader: \
         COMMIT vote.",
    )
    .speech(Speech::Confirmation, VOTE_CAPTION)
    .reason(VOTE_REASON);
);

const PREPARE_CAPTION: &str = text!("the leader proposes {first}.");
const PREPARE_REASON: &str = text!("One replica must choose the order of the blocks.");
const PRE_COMMIT_CAPTION: &str = text!("the leader sends the first quorum certificate.");
const PRE_COMMIT_REASON: &str = text!("It proves that a quorum has voted for the block.");
const COMMIT_CAPTION: &str = text!("the leader sends the next certificate.");
const COMMIT_REASON: &str = text!("It locks the replicas on the block, against rival proposals.");
const DECIDE_CAPTION: &str = text!("the last certificate commits the block.");
const DECIDE_REASON: &str = text!("It proves that a quorum is locked, so no rival can win.");
const VOTE_CAPTION: &str = text!("{who:a vote goes|votes go} to the leader alone.");
const VOTE_REASON: &str = text!("That takes far fewer messages than telling everyone.");
