//! The message kinds of pBFT, as the page, reports and narration name them.

use quorumscope_bft::spec::kind;
use quorumscope_engine::model::protocol::About::{Number, Request, State, View};
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::text;

/// The message kinds of a request in the normal case (§4.2).
pub(super) const PATH: &[&str] = &["request", "pre-prepare", "prepare", "commit", "reply"];

/// All kinds, in the order of [`Message::kind`].
pub(super) const KINDS: &[Kind] = &[
    kind(
        text!("request"),
        'R',
        Request,
        ("REQUEST", "a REQUEST"),
        "asks the service to execute an operation",
        "",
    ),
    kind(
        text!("pre-prepare"),
        'P',
        Number,
        ("PRE-PREPARE", "a PRE-PREPARE"),
        "proposes a request at a sequence number",
        "{Who}, the primary, {who:proposes|propose} {value|a request} as number {slot} and \
         {who:tells|tell} {to|all others}: PRE-PREPARE.",
    ),
    kind(
        text!("prepare"),
        'p',
        Number,
        ("PREPARE", "a PREPARE"),
        "says that it accepted the proposal, which is itself the primary's vote",
        "{Who} {who:accepts|accept} {value|a request} as number {slot} and {who:tells|tell} \
         {to|all others}: PREPARE.",
    ),
    kind(
        text!("commit"),
        'C',
        Number,
        ("COMMIT", "a COMMIT"),
        "says that it holds a prepared certificate",
        "{Who} {who:tells|tell} {to|all others} that {who:it is|they are} prepared for number {slot}: COMMIT.",
    ),
    kind(
        text!("reply"),
        'A',
        Request,
        ("REPLY", "a REPLY"),
        "tells the client the result",
        "",
    ),
    kind(
        text!("checkpoint"),
        'K',
        State,
        ("CHECKPOINT", "a CHECKPOINT"),
        "states the digest of its state",
        "",
    ),
    kind(
        text!("view-change"),
        'V',
        View,
        ("VIEW-CHANGE", "a VIEW-CHANGE"),
        "asks for a new view and carries the sender's prepared certificates",
        "{Who} {who:gives|give} up on the primary and {who:calls|call} for the next one, in view \
         {round}: VIEW-CHANGE.",
    ),
    kind(
        text!("new-view"),
        'N',
        View,
        ("NEW-VIEW", "a NEW-VIEW"),
        "opens a new view with proof of what must carry over",
        "{Who}, the new primary, {who:opens|open} view {round} and {who:proves|prove}[ to {to}] \
         what carries over: NEW-VIEW.",
    ),
    kind(
        text!("state-request"),
        'S',
        State,
        ("STATE-REQUEST", "a STATE-REQUEST"),
        "asks for the state and log entries that it missed",
        "{Who} {who:asks|ask} {to|all others} whether {who:it|they} missed anything[ after number \
         {slot}]: STATE-REQUEST.",
    ),
    kind(
        text!("state-reply"),
        's',
        State,
        ("STATE-REPLY", "a STATE-REPLY"),
        "carries the missing state or log entries, with certificates",
        "",
    ),
    kind(
        text!("relay"),
        'r',
        Request,
        ("RELAY", "a RELAY"),
        "forwards a client's request to the primary",
        "",
    ),
    kind(
        text!("status"),
        'T',
        State,
        ("STATUS", "a STATUS"),
        "reports the sender's progress",
        "",
    ),
];
