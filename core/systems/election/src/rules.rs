//! The named rules of the election algorithms, as traces and narration cite them.

use quorumscope_engine::declarations::lesson::Reason;
use quorumscope_engine::model::protocol::About::Number;
use quorumscope_engine::shared::rules::rules;
use quorumscope_engine::{t, text};

pub(super) const CHANG_ROBERTS: &str = "Chang & Roberts, CACM, 1979";
pub(super) const COULOURIS: &str =
    "Coulouris et al., Distributed Systems: Concepts and Design, 2012";
pub(super) const TANENBAUM: &str = "van Steen & Tanenbaum, Distributed Systems, 2017";
const PROBES: &str = "A rule of this simulator's failure detector";

rules! {
    FORWARD = text!("forward-higher"), "{Who} {who:forwards|forward} the higher identifier {value}.", CHANG_ROBERTS, Number, told;
    DROP = text!("drop-lower"), "{Who} {who:drops|drop} the lower identifier {value}.", CHANG_ROBERTS, Number, told;
    RETURNED = text!("own-identifier"), "{Who} {who:receives|receive} {who:its|their} own identifier, which has passed every other node.", CHANG_ROBERTS, Number, told;
    APPEND = text!("append-identifier"), "{Who} {who:adds|add} {who:its|their} identifier to the list.", TANENBAUM, Number, told;
    LIST_COMPLETE = text!("list-complete"), "{Who} {who:gets|get} the list back. Its highest identifier is {value}.", TANENBAUM, Number, told;
    SKIP = text!("skip-successor"), "{Who} {who:gets|get} no acknowledgement from {value}, and {who:tries|try} the node after it.", TANENBAUM, Number, told;
    YIELD = text!("first-ok"), "{Who} {who:learns|learn} that a higher node is alive, and {who:waits|wait} for the winner.", TANENBAUM, Number, told;
    UNOPPOSED = text!("ok-timeout"), "{Who} {who:has|have} received no ok from a higher node in time.", TANENBAUM, Number, told;
    NO_WINNER = text!("coordinator-timeout"), "{Who} {who:has|have} heard of no winner in time.", COULOURIS, Number, told;
    SUSPECT = text!("pong-timeout"), "{Who} {who:gets|get} no reply from leader {value}.", PROBES, Number, told;
}

pub(super) const REASONS: &[Reason] = &[
    Reason {
        kind: "election",
        says: |_| {
            t!("No node knows which others are alive, so it takes messages to find the highest live identifier.").into()
        },
    },
    Reason {
        kind: "coordinator",
        says: |_| {
            t!("Only the node that completes an election knows its result, so it tells the others.")
                .into()
        },
    },
];

/// The textbook term for each rule.
pub(super) const TERMS: &[(&str, &str)] = &[
    ("forward-higher", "Higher identifier"),
    ("drop-lower", "Message extinction"),
    ("own-identifier", "Own identifier"),
    ("append-identifier", "Member list"),
    ("list-complete", "Complete member list"),
    ("skip-successor", "Skipping a crashed successor"),
    ("first-ok", "Reply from a higher node"),
    ("ok-timeout", "Reply timeout"),
    ("coordinator-timeout", "Coordinator timeout"),
    ("pong-timeout", "Suspected leader"),
];
