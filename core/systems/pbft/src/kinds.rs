//! Declares the kinds of pBFT message, with the names, letters and sentences that the page, reports
//! and narration use for them. The messages themselves are in `message.rs`.

use quorumscope_engine::declarations::overview::{Brief, Speech};
use quorumscope_engine::model::protocol::About::{Number, Request, State, View};
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::{declare, t, text};

/// The kinds of message that a request passes through in the normal case, in order (section 4.2).
pub(super) const PATH: &[&str] = &[
    REQUEST.name,
    PRE_PREPARE.name,
    PREPARE.name,
    COMMIT.name,
    REPLY.name,
];

declare!(
    /// All kinds of message, in the order of the indices that `Msg::kind` returns.
    pub(crate) const KINDS: &[Kind];
    type Index = u8;

    pub(crate) const REQUEST: Kind = Kind::new(
        text!("request"),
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

    pub(crate) const PRE_PREPARE: Kind = Kind::new(
        text!("pre-prepare"),
        'P',
        Number,
        "proposes a request at a sequence number",
    )
    .titled("PRE-PREPARE")
    .with_article("a PRE-PREPARE")
    .narration(
        "{Who}, the primary, {who:proposes|propose} {value|a request} at sequence number {slot} and \
         {who:tells|tell} {to|all others}: PRE-PREPARE.",
    )
    .speech(Speech::Proposal, text!("the primary proposes sequence number {slot} for {first}."))
.reason(text!("One replica must choose its position in the order."))
    .purpose(|_| {
        t!(
            "The primary assigns the request a sequence number and proposes it to all backups. Why \
             does nobody execute it yet? A Byzantine primary could send each backup a different \
             proposal."
        )
        .into()
    });

    pub(crate) const PREPARE: Kind = Kind::new(
        text!("prepare"),
        'p',
        Number,
        "says that it accepted the proposal, which is itself the primary's vote",
    )
    .titled("PREPARE")
    .with_article("a PREPARE")
    .narration(
        "{Who} {who:accepts|accept} {value|a request} at sequence number {slot} and {who:tells|tell} \
         {to|all others}: PREPARE.",
    )
    .speech(
        Speech::Vote,
        text!("{who:a backup votes|backups vote} for {first}."),
    )
.reason(text!("They tell each other, because the primary might be lying."))
    .purpose(|run| {
        let votes = run.votes();
        t!(
            "First round of votes: each backup tells the others which proposal it got; the \
             proposal is the primary's own vote. Once {some} of {all} match, no other request can \
             get this sequence number in this view.",
            some = votes.quorum,
            all = votes.n
        )
    });

    pub(crate) const COMMIT: Kind = Kind::new(
        text!("commit"),
        'C',
        Number,
        "says that it holds a prepared certificate",
    )
    .titled("COMMIT")
    .with_article("a COMMIT")
    .narration(
        "{Who} {who:tells|tell} {to|all others} that {who:it is|they are} prepared for sequence number \
         {slot}: COMMIT.",
    )
    .speech(
        Speech::Confirmation,
        text!("replicas confirm that {first|a request} got a quorum of {quorum} votes."),
    )
.reason(text!("Then no later primary can move it."))
    .purpose(|run| {
        t!(
            "Why a second round? A prepared replica does not know whether the others are prepared \
             too. Only after {quorum} COMMITs is the request sure to survive a view change.",
            quorum = run.votes().quorum
        )
    });

    pub(crate) const REPLY: Kind =
        Kind::new(text!("reply"), 'A', Request, "tells the client the result")
            .titled("REPLY")
            .with_article("a REPLY")
            .caption(text!("{who:a replica has executed the operation, and sends|replicas have executed the operation, and send} the result."))
.reason(text!("The client compares the results, in case one is false."))
            .purpose(|run| {
                t!(
                    "Each replica executes the request and replies. The client accepts a result \
                     once {some} of them report it: at least one of those is honest.",
                    some = run.votes().weak()
                )
            });

    pub(crate) const CHECKPOINT: Kind = Kind::new(
        text!("checkpoint"),
        'K',
        State,
        "states the digest of its state",
    )
    .titled("CHECKPOINT")
    .with_article("a CHECKPOINT");

    pub(crate) const VIEW_CHANGE: Kind = Kind::new(
        text!("view-change"),
        'V',
        View,
        "asks for a new view and carries the sender's prepared certificates",
    )
    .titled("VIEW-CHANGE")
    .with_article("a VIEW-CHANGE")
    .narration(
        "{Who} {who:gives|give} up on the primary and {who:calls|call} for the next one, in view \
         {round}: VIEW-CHANGE.",
    )
    .caption(text!(
        "{who:a replica calls|replicas call} for a new primary."
    ))
    .reason(text!(
        "Otherwise a faulty primary could block all progress."
    ));

    pub(crate) const NEW_VIEW: Kind = Kind::new(
        text!("new-view"),
        'N',
        View,
        "opens a new view with proof of what must carry over",
    )
    .titled("NEW-VIEW")
    .with_article("a NEW-VIEW")
    .narration(
        "{Who}, the new primary, {who:opens|open} view {round} and {who:proves|prove}[ to {to}] \
         what carries over: NEW-VIEW.",
    )
    .caption(text!("{who} takes over."))
    .reason(text!(
        "It shows which requests are prepared, so that none loses its position."
    ));

    pub(crate) const STATE_REQUEST: Kind = Kind::new(
        text!("state-request"),
        'S',
        State,
        "asks for the state and log entries that it missed",
    )
    .titled("STATE-REQUEST")
    .with_article("a STATE-REQUEST")
    .narration(
        "{Who} {who:asks|ask} {to|all others} whether {who:it|they} missed anything[ after sequence number \
         {slot}]: STATE-REQUEST.",
    );

    pub(crate) const STATE_REPLY: Kind = Kind::new(
        text!("state-reply"),
        's',
        State,
        "carries the missing state or log entries, with certificates",
    )
    .titled("STATE-REPLY")
    .with_article("a STATE-REPLY");

    pub(crate) const RELAY: Kind = Kind::new(
        text!("relay"),
        'r',
        Request,
        "forwards a client's request to the primary",
    )
    .titled(text!("forwarded REQUEST"))
    .with_article("a forwarded REQUEST");

    pub(crate) const STATUS: Kind =
        Kind::new(text!("status"), 'T', State, "reports the sender's progress")
            .titled("STATUS")
            .with_article("a STATUS");
);
