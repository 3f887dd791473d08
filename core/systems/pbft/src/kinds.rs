//! The message kinds of pBFT, as the page, reports and narration name them.

use quorumscope_engine::model::protocol::About::{Number, Request, State, View};
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::text;

/// The message kinds of a request in the normal case (§4.2).
pub(super) const PATH: &[&str] = &["request", "pre-prepare", "prepare", "commit", "reply"];

/// All kinds, in the order of [`Message::kind`].
pub(super) const KINDS: &[Kind] = &[
    Kind::new(
        text!("request"),
        'R',
        Request,
        "asks the service to execute an operation",
    )
    .titled("REQUEST")
    .with_article("a REQUEST"),
    Kind::new(
        text!("pre-prepare"),
        'P',
        Number,
        "proposes a request at a sequence number",
    )
    .titled("PRE-PREPARE")
    .with_article("a PRE-PREPARE")
    .narration(
        "{Who}, the primary, {who:proposes|propose} {value|a request} as number {slot} and \
         {who:tells|tell} {to|all others}: PRE-PREPARE.",
    ),
    Kind::new(
        text!("prepare"),
        'p',
        Number,
        "says that it accepted the proposal, which is itself the primary's vote",
    )
    .titled("PREPARE")
    .with_article("a PREPARE")
    .narration(
        "{Who} {who:accepts|accept} {value|a request} as number {slot} and {who:tells|tell} \
         {to|all others}: PREPARE.",
    ),
    Kind::new(
        text!("commit"),
        'C',
        Number,
        "says that it holds a prepared certificate",
    )
    .titled("COMMIT")
    .with_article("a COMMIT")
    .narration(
        "{Who} {who:tells|tell} {to|all others} that {who:it is|they are} prepared for number \
         {slot}: COMMIT.",
    ),
    Kind::new(text!("reply"), 'A', Request, "tells the client the result")
        .titled("REPLY")
        .with_article("a REPLY"),
    Kind::new(
        text!("checkpoint"),
        'K',
        State,
        "states the digest of its state",
    )
    .titled("CHECKPOINT")
    .with_article("a CHECKPOINT"),
    Kind::new(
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
    ),
    Kind::new(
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
    ),
    Kind::new(
        text!("state-request"),
        'S',
        State,
        "asks for the state and log entries that it missed",
    )
    .titled("STATE-REQUEST")
    .with_article("a STATE-REQUEST")
    .narration(
        "{Who} {who:asks|ask} {to|all others} whether {who:it|they} missed anything[ after number \
         {slot}]: STATE-REQUEST.",
    ),
    Kind::new(
        text!("state-reply"),
        's',
        State,
        "carries the missing state or log entries, with certificates",
    )
    .titled("STATE-REPLY")
    .with_article("a STATE-REPLY"),
    Kind::new(
        text!("relay"),
        'r',
        Request,
        "forwards a client's request to the primary",
    )
    .titled("RELAY")
    .with_article("a RELAY"),
    Kind::new(text!("status"), 'T', State, "reports the sender's progress")
        .titled("STATUS")
        .with_article("a STATUS"),
];
