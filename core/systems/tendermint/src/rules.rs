//! Declares the named rules of Tendermint, which traces and narration cite.
//!
//! Whenever a node applies a rule, the protocol's code calls `out.record_rule` with one of these
//! constants. Each has a sentence for the reader, a short term and a source, which is usually a
//! range of lines in the paper's Algorithm 1. Some also have a `Cue`, which words the caption for
//! the moment when a failure is detected or repaired.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::model::protocol::About::{Number, Request, State};
use quorumscope_engine::model::protocol::Rule;
use quorumscope_engine::{declare, text};

/// Builds a citation of lines in the paper's Algorithm 1.
macro_rules! lines {
    ($lines:literal) => {
        concat!(
            "Buchman, Kwon & Milosevic 2018, Algorithm 1, lines ",
            $lines
        )
    };
}

pub(crate) use lines;

/// The source of the rules for clients. The Tendermint paper has no clients, so these rules come
/// from pBFT.
const CLIENTS: &str = "Castro & Liskov, OSDI 1999, section 4.1";
const GOSSIP_PROPERTY: &str =
    "Buchman, Kwon & Milosevic 2018 assume gossip communication; this form is ours";

declare!(
    /// All rules, in the order in which an operation encounters them.
    pub(crate) const ALL: &[&Rule];

    pub(crate) const SEND_REQUEST: &Rule = Rule::new(text!("ask"), Request)
        .description("{Who} sends its request to all validators.")
        .source(CLIENTS)
        .term("Request");

    pub(crate) const RESEND_REQUEST: &Rule = Rule::new(text!("ask-again"), Request)
        .description("{Who} times out and sends its request again.")
        .source(CLIENTS)
        .term("Request retransmission");

    pub(crate) const START_ROUND: &Rule = Rule::new(text!("start-round"), Number)
        .description("{Who} starts round {round} of height {slot}.")
        .source(lines!("11 to 21"))
        .term("Start of a round");

    pub(crate) const PROPOSE: &Rule = Rule::new(text!("propose"), Number)
        .description(
            "{Who}, the proposer, knows of no polka at this height, and proposes a new value.",
        )
        .source(lines!("14 to 19"))
        .term("New proposal");

    pub(crate) const REPROPOSE: &Rule = Rule::new(text!("repropose"), Number)
        .description(
            "{Who} {who:has|have} seen a polka for {value|a value} in round {round}, and \
             {who:proposes|propose} it again.",
        )
        .source(lines!("15 and 16"))
        .narrated(true)
        .term("Valid value");

    pub(crate) const PREVOTE: &Rule = Rule::new(text!("prevote"), Number)
        .description("{Who} is locked on no other value, and prevotes for the proposal.")
        .source(lines!("22 to 33"))
        .term("Prevote");

    pub(crate) const UNLOCK: &Rule = Rule::new(text!("unlock"), Number)
        .description(
            "{Who} {who:is|are} locked on another value, but {who:prevotes|prevote} for {value|the \
             proposal}: its polka of round {round} is no older than the lock.",
        )
        .source(lines!("28 to 30"))
        .narrated(true)
        .term("Unlocking rule");

    pub(crate) const REFUSE: &Rule = Rule::new(text!("refuse"), Number)
        .description(
            "{Who} {who:has|have} been locked on {value|another value} since round {round}, and \
             {who:prevotes|prevote} nil.",
        )
        .source(lines!("26 and 32"))
        .narrated(true)
        .term("Locking rule");

    pub(crate) const PROPOSE_TIMEOUT: &Rule = Rule::new(text!("propose-timeout"), Number)
        .description(
            "{Who} {who:has|have} no acceptable proposal for round {round} in time, and \
             {who:prevotes|prevote} nil.",
        )
        .source(lines!("57 to 60"))
        .narrated(true)
        .term("Propose timeout")
        .cue(
            Cue::detection(
                "{Who} {who:waits|wait} for a proposal.",
                "Timeout. {Who} {who:has|have} no proposal, and {who:prevotes|prevote} nil.",
            )
            .again("Timeout. Round {round} brings no proposal either."),
        );

    pub(crate) const LOCK: &Rule = Rule::new(text!("lock"), Number)
        .description(
            "{Who} has the proposal and a polka of {quorum:one PREVOTE|# PREVOTEs}: it locks the \
             value and precommits it.",
        )
        .source(lines!("36 to 41"))
        .term("Polka");

    pub(crate) const LATE_POLKA: &Rule = Rule::new(text!("late-polka"), Number)
        .description(
            "{Who} sees a polka after it has precommitted nil: it does not lock the value, but \
             will propose it.",
        )
        .source(lines!("42 and 43"))
        .term("Late polka");

    pub(crate) const NIL_POLKA: &Rule = Rule::new(text!("nil-polka"), Number)
        .description("{Who} has {quorum:one PREVOTE|# PREVOTEs} for nil, and precommits nil.")
        .source(lines!("44 to 46"))
        .term("Nil polka");

    pub(crate) const PREVOTE_TIMEOUT: &Rule = Rule::new(text!("prevote-timeout"), Number)
        .description(
            "{Who} {who:sees|see} no polka in round {round} in time, and \
             {who:precommits|precommit} nil.",
        )
        .source(lines!("61 to 64"))
        .narrated(true)
        .term("Prevote timeout")
        .cue(Cue::detection(
            "{Who} {who:waits|wait} for a quorum of matching prevotes.",
            "Timeout. {Who} {who:sees|see} no polka, and {who:precommits|precommit} nil.",
        ));

    pub(crate) const PRECOMMIT_TIMEOUT: &Rule = Rule::new(text!("precommit-timeout"), Number)
        .description(
            "{Who} has PRECOMMITs from a quorum but no decision, and gives up round {round}.",
        )
        .source(lines!("65 to 67"))
        .term("Precommit timeout")
        .cue(Cue::detection(
            "{Who} {who:waits|wait} for more precommits.",
            "Timeout. {Who} {who:gives|give} up round {round}.",
        ));

    pub(crate) const SKIP_ROUND: &Rule = Rule::new(text!("skip-round"), Number)
        .description(
            "{Who} {who:hears|hear} from {weak:one validator|# validators} in round {round}, and \
             {who:skips|skip} ahead to it.",
        )
        .source(lines!("55 and 56"))
        .narrated(true)
        .term("Round skipping");

    pub(crate) const DECIDE: &Rule = Rule::new(text!("decide"), Number)
        .description(
            "{Who} has the proposal and {quorum:one PRECOMMIT|# PRECOMMITs} for it: it decides, \
             executes and replies.",
        )
        .source(lines!("49 to 54"))
        .term("Precommit quorum");

    pub(crate) const ACCEPT_REPLY: &Rule = Rule::new(text!("accept-reply"), Request)
        .description(
            "{Who} has the same result from {weak:one validator|# validators}, so at least one \
             correct one gave it.",
        )
        .source(CLIENTS)
        .term("Reply certificate");

    pub(crate) const RESEND_REPLY: &Rule = Rule::new(text!("resend-reply"), Request)
        .description("{Who} executed the request before, and sends the stored reply again.")
        .source(CLIENTS)
        .term("Reply retransmission");

    pub(crate) const GOSSIP: &Rule = Rule::new(text!("gossip"), State)
        .description("{Who} has not decided height {slot} yet, and tells all what it holds of it.")
        .source(GOSSIP_PROPERTY)
        .term("Gossip");

    pub(crate) const SUPPLY: &Rule = Rule::new(text!("supply"), State)
        .description(
            "{Who} hears from a validator that is behind, and sends it the decisions from height \
             {slot} on.",
        )
        .source(GOSSIP_PROPERTY)
        .term("Catch-up")
        .cue(
            Cue::recovery(
                "{Who} {who:sends|send} another validator the decisions that it has missed.",
            )
            .minor(),
        );

    pub(crate) const OUT_OF_TURN: &Rule = Rule::new(text!("out-of-turn"), Number)
        .description(
            "{Who} {who:ignores|ignore} a proposal for round {round}: its signer is not the \
             proposer of that round.",
        )
        .source(lines!("22 and 28"))
        .narrated(true)
        .term("Proposer check");

    pub(crate) const INVALID: &Rule = Rule::new(text!("invalid"), Number)
        .description(
            "{Who} {who:finds|find} the proposal of round {round} invalid, and \
             {who:prevotes|prevote} nil at once.",
        )
        .source(lines!("23 to 26"))
        .narrated(true)
        .term("Validity check");

    pub(crate) const FALSE_POLKA: &Rule = Rule::new(text!("false-polka"), Number)
        .description(
            "{Who} {who:does|do} not act on the proposal of round {round}: the polka that it \
             claims has too few prevotes.",
        )
        .source(lines!("28 to 33"))
        .narrated(true)
        .term("Polka check");

    pub(crate) const RELAY: &Rule = Rule::new(text!("relay"), State)
        .description(
            "{Who} hears from a validator that lacks a proposal with a polka, and sends it that \
             proposal.",
        )
        .source(GOSSIP_PROPERTY)
        .term("Gossip");

    pub(crate) const PROBE: &Rule = Rule::new(text!("probe"), State)
        .description(
            "{Who} does not repeat an answer that may still be on its way, and sends an empty one.",
        )
        .source(GOSSIP_PROPERTY)
        .term("Gossip");
);
