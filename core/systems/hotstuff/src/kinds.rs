//! The message kinds of HotStuff, as the page, reports and narration name them.

use crate::block::Phase;
use quorumscope_bft::spec::kind;
use quorumscope_engine::model::protocol::About::{Number, Request, View};
use quorumscope_engine::model::protocol::Kind;

pub(crate) const REQUEST: usize = 0;
pub(crate) const DECIDE: usize = 3;
pub(crate) const REPLY: usize = 4;
pub(crate) const NEW_VIEW: usize = 5;
pub(crate) const TIMEOUT: usize = 6;

/// The kind of the leader's message that asks for votes of this type.
#[inline]
pub(crate) const fn asking_for(phase: Phase) -> usize {
    match phase {
        Phase::Generic => 1,
        Phase::Prepare => 7,
        Phase::PreCommit => 9,
        Phase::Commit => 11,
    }
}

/// The kind of a vote of this type.
#[inline]
pub(crate) const fn vote(phase: Phase) -> usize {
    asking_for(phase) + 1
}

/// The message kinds of a request in chained HotStuff without faults.
pub(crate) const PATH: &[&str] = &["request", "proposal", "vote", "reply"];

/// All kinds, in the order of `Message::kind`.
pub(crate) const KINDS: &[Kind] = &[
    kind(
        "request",
        'R',
        Request,
        ("REQUEST", "a REQUEST"),
        "asks the service to execute an operation",
        "",
    ),
    kind(
        "proposal",
        'B',
        Number,
        ("PROPOSAL", "a PROPOSAL"),
        "proposes a block in chained HotStuff, and carries the QC of its parent",
        "{Who} {who:leads|lead} view {round} and {who:proposes|propose} a block with \
         {value|a request}, together with the QC of its parent: PROPOSAL.",
    ),
    kind(
        "vote",
        'V',
        Number,
        ("VOTE", "a VOTE"),
        "tells the leader of the next view that the block is safe",
        "{Who} {who:votes|vote} for the block of view {round}, and {who:tells|tell} only \
         {to|the next leader}: VOTE.",
    ),
    kind(
        "decide",
        'D',
        Number,
        ("DECIDE", "a DECIDE"),
        "carries the QC that commits a block",
        "{Who} {who:sends|send} {to|all others} the QC of view {round}, which commits a block: \
         DECIDE.",
    ),
    kind(
        "reply",
        'A',
        Request,
        ("REPLY", "a REPLY"),
        "tells the client the result",
        "",
    ),
    kind(
        "new-view",
        'N',
        View,
        ("NEW-VIEW", "a NEW-VIEW"),
        "gives the leader of a view the sender's high QC",
        "{Who} {who:sends|send} {who:its|their} high QC to the leader of view {round}: NEW-VIEW.",
    ),
    kind(
        "timeout",
        'T',
        View,
        ("TIMEOUT", "a TIMEOUT"),
        "asks all replicas to move on to the next leader, and carries the sender's high QC and requests",
        "{Who} {who:asks|ask} {to|all others} for view {round}, under another leader: TIMEOUT.",
    ),
    kind(
        "prepare",
        'P',
        Number,
        ("PREPARE", "a PREPARE"),
        "proposes a block in basic HotStuff, and carries the QC of its parent",
        "{Who} {who:leads|lead} view {round} and {who:proposes|propose} a block with \
         {value|a request}: PREPARE.",
    ),
    kind(
        "prepare-vote",
        'p',
        Number,
        ("PREPARE vote", "a PREPARE vote"),
        "tells the leader that the block is safe",
        "{Who} {who:finds|find} the block of view {round} safe, and {who:tells|tell} only the \
         leader: PREPARE vote.",
    ),
    kind(
        "pre-commit",
        'Q',
        Number,
        ("PRE-COMMIT", "a PRE-COMMIT"),
        "carries the block's first QC, which becomes the high QC",
        "{Who} {who:sends|send} {to|all others} the first QC of view {round}: PRE-COMMIT.",
    ),
    kind(
        "pre-commit-vote",
        'q',
        Number,
        ("PRE-COMMIT vote", "a PRE-COMMIT vote"),
        "tells the leader that the sender holds the block's first QC",
        "{Who} {who:holds|hold} the first QC of view {round}, and {who:tells|tell} the leader: \
         PRE-COMMIT vote.",
    ),
    kind(
        "commit",
        'C',
        Number,
        ("COMMIT", "a COMMIT"),
        "carries the QC on which replicas lock",
        "{Who} {who:sends|send} {to|all others} the QC of view {round} to lock on: COMMIT.",
    ),
    kind(
        "commit-vote",
        'c',
        Number,
        ("COMMIT vote", "a COMMIT vote"),
        "tells the leader that the sender is locked on the block",
        "{Who} {who:is|are} locked on the block of view {round}, and {who:tells|tell} the \
         leader: COMMIT vote.",
    ),
];
