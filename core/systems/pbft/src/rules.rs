//! Declares the named rules of pBFT, which traces and narration cite.
//!
//! Whenever a node applies a rule, the protocol's code calls `out.record_rule` with one of these
//! constants. Each has a sentence for the reader, its source in the paper and a short term. Some
//! also have a `Cue`, which words the caption for the moment when a failure is detected or
//! repaired. Rules only describe steps, and do not affect the protocol.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::model::protocol::About::{Number, Request, State, View};
use quorumscope_engine::model::protocol::Rule;
use quorumscope_engine::{declare, text};

declare!(
    /// All rules, in the order in which an operation encounters them.
    pub(crate) const ALL: &[&Rule];

    pub(crate) const SEND_REQUEST: &Rule = Rule::new(text!("ask"), Request)
        .description("{Who} sends its request to the last primary it knows of.")
        .source("OSDI'99 §4.1")
        .term("Request");

    pub(crate) const BROADCAST_REQUEST: &Rule = Rule::new(text!("ask-all"), Request)
        .description("{Who} times out and sends its request to all replicas.")
        .source("OSDI'99 §4.1")
        .term("Request broadcast")
        .cue(
            Cue::detection(
                "{Who} {who:has|have} no reply yet.",
                "Timeout. {Who} {who:sends its|send their} request to all replicas.",
            )
            .needing_equal_replies(),
        );

    pub(crate) const READ: &Rule = Rule::new(text!("read"), Request)
        .description(
            "{Who} answers a read from its state once that is committed: it needs no ordering.",
        )
        .source("OSDI'99 §5.1")
        .term("Read-only optimization");

    pub(crate) const ACCEPT_REPLY: &Rule = Rule::new(text!("accept-reply"), Request)
        .description(
            "{Who} has the same result from enough replicas, so at least one honest one gave it.",
        )
        .source("OSDI'99 §4.1")
        .term("Reply certificate");

    pub(crate) const RESEND_REPLY: &Rule = Rule::new(text!("resend-reply"), Request)
        .description("{Who} executed the request before, and sends the stored reply again.")
        .source("OSDI'99 §4.1")
        .term("Reply retransmission");

    pub(crate) const RELAY: &Rule = Rule::new(text!("relay"), Request)
        .description(
            "{Who}, a backup, forwards a request to the primary, which may not have received it.",
        )
        .source("OSDI'99 §4.1")
        .term("Request forwarding");

    pub(crate) const UNVERIFIED: &Rule = Rule::new(text!("unverified"), Request)
        .description("{Who} ignores a request: it cannot verify that the client signed it.")
        .source("OSDI'99 §5.2")
        .term("Unauthenticated request");

    pub(crate) const PROPOSE: &Rule = Rule::new(text!("propose"), Number)
        .description(
            "{Who}, as primary, assigns the next sequence number and proposes the request.",
        )
        .source("OSDI'99 §4.2")
        .term("Sequencing");

    pub(crate) const PRE_PREPARED: &Rule = Rule::new(text!("pre-prepared"), Number)
        .description(
            "{Who}, a backup, has accepted no other request for this number in this view: it \
             accepts the proposal and says so.",
        )
        .source("OSDI'99 §4.2")
        .term("Proposal acceptance");

    pub(crate) const CONFLICT: &Rule = Rule::new(text!("conflict"), Number)
        .description(
            "{Who} {who:refuses|refuse} a second proposal for sequence number {slot} in view {round}: \
             {who:it|they} accepted another.",
        )
        .source("OSDI'99 §4.2")
        .narrated(true)
        .term("One digest per sequence number");

    pub(crate) const UNPROVED: &Rule = Rule::new(text!("unproved"), Number)
        .description(
            "{Who} {who:refuses|refuse} the proposal for sequence number {slot} in view {round}: \
             {who:it|they} cannot verify that the client signed the request in it.",
        )
        .source("OSDI'99 §4.2")
        .narrated(true)
        .term("Unauthenticated proposal");

    pub(crate) const PREPARED: &Rule = Rule::new(text!("prepared"), Number)
        .description(
            "{Who} has the proposal and {prepares:one matching PREPARE|# matching PREPAREs}: no \
             other request can get this number in this view.",
        )
        .source("OSDI'99 §4.2")
        .term("Prepared certificate");

    pub(crate) const COMMITTED: &Rule = Rule::new(text!("committed"), Number)
        .description(
            "{Who} has {quorum:one matching COMMIT|# matching COMMITs}: this number keeps its \
             request in every later view.",
        )
        .source("OSDI'99 §4.2")
        .term("Commit certificate");

    pub(crate) const TENTATIVE: &Rule = Rule::new(text!("tentative"), Number)
        .description(
            "{Who} is prepared, and everything before is committed: it executes tentatively, and \
             the client needs a quorum of equal replies.",
        )
        .source("OSDI'99 §5.1")
        .term("Tentative execution");

    pub(crate) const EXECUTED: &Rule = Rule::new(text!("executed"), Number)
        .description(
            "{Who} has committed this and executed everything before it: it executes and replies.",
        )
        .source("OSDI'99 §4.2")
        .term("In-order execution");

    pub(crate) const CHECKPOINT: &Rule = Rule::new(text!("checkpoint"), State)
        .description("{Who} takes a checkpoint and broadcasts the digest of its state.")
        .source("OSDI'99 §4.3")
        .term("Checkpoint");

    pub(crate) const STABLE: &Rule = Rule::new(text!("stable"), State)
        .description(
            "{Who} has {quorum:one matching CHECKPOINT|# matching CHECKPOINTs}: the checkpoint is \
             stable, so it truncates its log and advances the watermarks.",
        )
        .source("OSDI'99 §4.3")
        .term("Stable checkpoint");

    pub(crate) const SUSPECT: &Rule = Rule::new(text!("suspect"), View)
        .description(
            "{Who} times out waiting for a request to execute: it suspects the primary and starts \
             a view change.",
        )
        .source("OSDI'99 §4.4")
        .term("View-change timeout")
        .cue(
            Cue::detection(
                "{Who} {who:waits|wait} for the request to execute.",
                "Timeout. {Who} {who:suspects|suspect} the primary, and {who:sends|send} \
                 VIEW-CHANGE to call for a new one.",
            )
            .again("Timeout. {Who} {who:sends|send} VIEW-CHANGE too."),
        )
        .cue(Cue::outvoted(
            "{count:One complaint replaces|# complaints replace} nobody: a new view needs \
             {quorum}, so the traitor stays primary.",
        ));

    pub(crate) const EXTEND_TIMER: &Rule = Rule::new(text!("in-line"), View)
        .description(
            "{Who} gives the request one more timeout, which the paper does not: another waiting \
             request was executed meanwhile.",
        )
        .source("OSDI'99 §4.4, with our extension")
        .term("Timer extension");

    pub(crate) const NEW_VIEW_TIMEOUT: &Rule = Rule::new(text!("outwaited"), View)
        .description(
            "{Who} times out waiting for the NEW-VIEW, and asks for the next view with twice the \
             timeout.",
        )
        .source("OSDI'99 §4.5.2")
        .term("Timeout doubling")
        .cue(Cue::detection(
            "{Who} {who:waits|wait} for the next primary's NEW-VIEW.",
            "Timeout. {Who} {who:gives|give} up on the next primary too.",
        ));

    pub(crate) const JOIN: &Rule = Rule::new(text!("join"), View)
        .description(
            "{Who} hears of higher views from {weak:one replica|# replicas}, at least one of them \
             honest: it joins the smallest of these views.",
        )
        .source("OSDI'99 §4.5.2")
        .term("View-change threshold")
        .cue(Cue::detection(
            "",
            "{Who} {who:joins|join} the view change: more replicas complain than can be traitors.",
        ));

    pub(crate) const REPEAT: &Rule = Rule::new(text!("repeat"), View)
        .description(
            "{Who} has no new view yet, and sends its VIEW-CHANGE again: the first may be lost.",
        )
        .source("OSDI'99 §6.1 calls for retransmission; this form is ours")
        .term("View-change retransmission");

    pub(crate) const WAIT_VIEW: &Rule = Rule::new(text!("wait-view"), View)
        .description(
            "{Who} hears that {quorum:one replica wants|# replicas want} this view, and starts the \
             new primary's timeout.",
        )
        .source("OSDI'99 §4.5.2")
        .term("New-view timer");

    pub(crate) const NEW_VIEW: &Rule = Rule::new(text!("new-view"), View)
        .description(
            "{Who}, the new primary, has {quorum:one VIEW-CHANGE|# VIEW-CHANGEs} and opens the \
             view with what must carry over.",
        )
        .source("OSDI'99 §4.4")
        .term("New-view certificate");

    pub(crate) const ENTER: &Rule = Rule::new(text!("enter"), View)
        .description(
            "{Who} has verified the NEW-VIEW against its VIEW-CHANGEs, and enters the view.",
        )
        .source("OSDI'99 §4.4")
        .term("New-view acceptance");

    pub(crate) const REJECT_VIEW: &Rule = Rule::new(text!("reject-view"), View)
        .description(
            "{Who} {who:refuses|refuse} the NEW-VIEW for view {round}: it does not follow from its \
             own VIEW-CHANGEs.",
        )
        .source("OSDI'99 §4.4")
        .narrated(true)
        .term("New-view rejection");

    pub(crate) const REJECT_CHANGE: &Rule = Rule::new(text!("reject-change"), Number)
        .description(
            "{Who} {who:ignores|ignore} a VIEW-CHANGE: its prepared certificate for sequence number {slot} \
             has too few PREPAREs.",
        )
        .source("OSDI'99 §4.4")
        .narrated(true)
        .term("View-change validation");

    pub(crate) const RESEND_VIEW: &Rule = Rule::new(text!("resend-view"), View)
        .description(
            "{Who}, the primary, hears from a replica that missed the NEW-VIEW and sends it again.",
        )
        .source("OSDI'99 §6.1 calls for retransmission; this form is ours")
        .term("New-view retransmission");

    pub(crate) const BEHIND: &Rule = Rule::new(text!("behind"), State)
        .description("{Who} asks whether it missed anything.")
        .source("OSDI'99 §4.3, §4.4")
        .term("Catch-up request");

    pub(crate) const STATUS: &Rule = Rule::new(text!("status"), State)
        .description("{Who} reports its progress, so that others can send what it missed.")
        .source("Castro's thesis")
        .term("Status message");

    pub(crate) const RETRANSMIT: &Rule = Rule::new(text!("supply"), State)
        .description("{Who} sends another replica what it may have missed, with proof.")
        .source("OSDI'99 §4.4")
        .term("Catch-up reply")
        .cue(
            Cue::recovery(
                "{Who} {who:sends|send} another replica what it may have missed, with proof.",
            )
            .minor(),
        );

    pub(crate) const REFUSE_STATE: &Rule = Rule::new(text!("refuse-state"), State)
        .description(
            "{Who} {who:refuses|refuse} the state up to sequence number {slot}: its digest is not the one \
             that {quorum:one replica confirmed|# replicas confirmed}.",
        )
        .source("OSDI'99 §4.4, §6.3")
        .narrated(true)
        .term("State digest check");

    pub(crate) const TRANSFERRED: &Rule = Rule::new(text!("transferred"), State)
        .description(
            "{Who} completes a state transfer: {quorum:one replica confirmed|# replicas confirmed} \
             the digest.",
        )
        .source("OSDI'99 §4.4, §6.3")
        .term("State transfer")
        .cue(Cue::recovery(
            "{Who} {who:gets|get} the state of a checkpoint: a state transfer.",
        ));
);
