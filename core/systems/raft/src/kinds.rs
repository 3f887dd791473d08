//! Declares the kinds of Raft message, with the names, letters and sentences that the page, reports
//! and narration use for them. The messages themselves are in `message.rs`.

use quorumscope_engine::declarations::overview::Brief;
use quorumscope_engine::model::protocol::About::{Number, Request, View};
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::{declare, t, text};

/// The kinds of message that a request passes through in the normal case, in order.
pub(super) const PATH: &[&str] = &[REQUEST.name, APPEND.name, APPENDED.name, REPLY.name];

declare!(
    /// All kinds of message, in the order of the indices that `Msg::kind` returns.
    pub(crate) const KINDS: &[Kind];
    type Index = usize;

    pub(crate) const REQUEST: Kind = Kind::new(
        text!("request"),
        'R',
        Request,
        "asks the leader to execute a command",
    )
    .with_article("a request")
    .caption(Brief::REQUEST)
    .reason(text!(
        "The servers must agree on the order of all operations."
    ));

    pub(crate) const APPEND: Kind = Kind::new(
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
    )
    .caption(text!("the leader sends {value|its entries}."))
    .reason(text!(
        "An entry must be on several servers to survive a crash."
    ))
    .purpose(|_| {
        t!(
            "Only the leader orders commands, so all logs get the same order. It replicates an \
             entry before committing it, so the entry survives if the leader crashes."
        )
        .into()
    });

    pub(crate) const APPENDED: Kind = Kind::new(
        text!("appended"),
        'a',
        Number,
        "reports how far the follower's log matches the leader's, or rejects the entries",
    )
    .titled(text!("AppendEntries reply"))
    .with_article("an AppendEntries reply")
    .caption(text!(
        "{who:a follower answers|followers answer} the leader."
    ))
    .reason(text!(
        "An entry is committed only once a majority has stored it."
    ))
    .purpose(|scenario| {
        let votes = scenario.votes();
        t!(
            "The entry is committed once {some} of {all} servers store it, including the leader. A \
             later leader needs as many votes, and any two majorities overlap, so one of its \
             voters has the entry.",
            some = votes.quorum,
            all = votes.n
        )
    });

    pub(crate) const REPLY: Kind = Kind::new(
        text!("reply"),
        'A',
        Request,
        "returns the result to the client",
    )
    .with_article("a reply")
    .caption(text!("the leader sends the result."))
    .reason(text!(
        "One answer is enough, because servers may crash but never lie."
    ))
    .purpose(|_| {
        t!(
            "The client trusts a single reply, because Raft assumes that servers fail only by \
             crashing."
        )
        .into()
    });

    pub(crate) const HEARTBEAT: Kind = Kind::new(
        text!("heartbeat"),
        'H',
        View,
        "is an AppendEntries without entries: it resets the follower's election timer",
    )
    .with_article("a heartbeat");

    pub(crate) const REQUEST_VOTE: Kind = Kind::new(
        text!("request-vote"),
        'V',
        View,
        "asks a server to vote for the candidate in its term",
    )
    .titled("RequestVote")
    .with_article("a RequestVote")
    .caption(text!("{who} {who:asks|ask} for votes."))
    .reason(text!(
        "Only a server with the votes of a majority may lead."
    ));

    pub(crate) const VOTE: Kind = Kind::new(text!("vote"), 'v', View, "grants or denies the vote")
        .titled(text!("RequestVote reply"))
        .with_article("a RequestVote reply")
        .caption(text!("{who:a server answers|servers answer} {to}."))
        .reason(text!(
            "Each has one vote per term, so two candidates cannot both win."
        ));

    pub(crate) const ELSEWHERE: Kind = Kind::new(
        text!("elsewhere"),
        'W',
        Request,
        "refers the client to the leader, if one is known",
    )
    .titled(text!("redirect"))
    .with_article("a redirect");

    pub(crate) const PRE_VOTE_REQUEST: Kind = Kind::new(
        text!("ask-first"),
        'P',
        View,
        "asks whether the sender would get a vote, without starting a new term",
    )
    .titled(text!("PreVote"))
    .with_article("a PreVote");

    pub(crate) const PRE_VOTE_REPLY: Kind = Kind::new(
        text!("would-vote"),
        'p',
        View,
        "says whether the server would grant its vote",
    )
    .titled(text!("PreVote reply"))
    .with_article("a PreVote reply");

    pub(crate) const INSTALL: Kind = Kind::new(
        text!("install-snapshot"),
        'S',
        Number,
        "sends the leader's snapshot to a follower that needs entries already compacted",
    )
    .titled("InstallSnapshot")
    .with_article("an InstallSnapshot");

    pub(crate) const TIMEOUT_NOW: Kind = Kind::new(
        text!("timeout-now"),
        'T',
        View,
        "tells the target of a leadership transfer to start an election at once",
    )
    .titled("TimeoutNow")
    .with_article("a TimeoutNow");
);
