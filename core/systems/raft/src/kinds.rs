//! The message kinds of Raft, as the page, reports and narration name them.

use quorumscope_engine::model::protocol::About::{Number, Request, View};
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::text;

pub(super) const REQUEST: usize = 0;
pub(super) const APPEND: usize = 1;
pub(super) const APPENDED: usize = 2;
pub(super) const REPLY: usize = 3;
pub(super) const HEARTBEAT: usize = 4;
pub(super) const REQUEST_VOTE: usize = 5;
pub(super) const VOTE: usize = 6;
pub(super) const ELSEWHERE: usize = 7;
pub(super) const PRE_VOTE_REQUEST: usize = 8;
pub(super) const PRE_VOTE_REPLY: usize = 9;
pub(super) const INSTALL: usize = 10;
pub(super) const TIMEOUT_NOW: usize = 11;

/// The message kinds of a request in the normal case.
pub(super) const PATH: &[&str] = &["request", "append", "appended", "reply"];

/// All kinds, in the order of the constants above.
pub(super) const KINDS: &[Kind] = &[
    Kind::new(
        text!("request"),
        'R',
        Request,
        "asks the leader to execute a command",
    )
    .with_article("a request"),
    Kind::new(
        text!("append"),
        'E',
        Number,
        "replicates the leader's log entries to a follower",
    )
    .titled("AppendEntries")
    .with_article("an AppendEntries")
    .narration(
        "{Who}, the leader, {who:appends|append} {value|an entry} at index {slot} and \
         {who:replicates|replicate} it to {to|all followers}.",
    ),
    Kind::new(
        text!("appended"),
        'a',
        Number,
        "reports how far the follower's log matches the leader's, or rejects the entries",
    )
    .titled(text!("AppendEntries reply"))
    .with_article("an AppendEntries reply"),
    Kind::new(
        text!("reply"),
        'A',
        Request,
        "returns the result to the client",
    )
    .with_article("a reply"),
    Kind::new(
        text!("heartbeat"),
        'H',
        View,
        "is an AppendEntries without entries: it resets the follower's election timer",
    )
    .with_article("a heartbeat"),
    Kind::new(
        text!("request-vote"),
        'V',
        View,
        "asks a server to vote for the candidate in its term",
    )
    .titled("RequestVote")
    .with_article("a RequestVote"),
    Kind::new(text!("vote"), 'v', View, "grants or denies the vote")
        .titled(text!("RequestVote reply"))
        .with_article("a RequestVote reply"),
    Kind::new(
        text!("elsewhere"),
        'W',
        Request,
        "refers the client to the leader, if one is known",
    )
    .titled(text!("redirect"))
    .with_article("a redirect"),
    Kind::new(
        text!("ask-first"),
        'P',
        View,
        "asks whether the sender would get a vote, without starting a new term",
    )
    .titled(text!("PreVote"))
    .with_article("a PreVote"),
    Kind::new(
        text!("would-vote"),
        'p',
        View,
        "says whether the server would grant its vote",
    )
    .titled(text!("PreVote reply"))
    .with_article("a PreVote reply"),
    Kind::new(
        text!("install-snapshot"),
        'S',
        Number,
        "sends the leader's snapshot to a follower that needs entries already compacted",
    )
    .titled("InstallSnapshot")
    .with_article("an InstallSnapshot"),
    Kind::new(
        text!("timeout-now"),
        'T',
        View,
        "tells the target of a leadership transfer to start an election at once",
    )
    .titled("TimeoutNow")
    .with_article("a TimeoutNow"),
];
