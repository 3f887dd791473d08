//! The named rules of Chord, as traces and narration cite them, and the purpose of its messages.

use quorumscope_engine::declarations::lesson::Reason;
use quorumscope_engine::model::protocol::About::{Number, State};
use quorumscope_engine::shared::rules::rules;
use quorumscope_engine::{t, text};

pub(super) const PAPER: &str = "Stoica et al., Chord: a scalable peer-to-peer lookup service for Internet applications, SIGCOMM 2001";
pub(super) const ZAVE: &str =
    "Zave, Reasoning about identifier spaces: how to make Chord correct, IEEE TSE 2017";

rules! {
    CLOSEST_FINGER = text!("closest-finger"), "{Who} {who:chooses|choose} {value}, the closest finger before key {slot}.", PAPER, Number, told;
    NEXT_SUCCESSOR = text!("next-successor"), "{Who} {who:routes|route} the lookup of key {slot} to the successor, {value}.", PAPER, Number, told;
    SUCCESSOR_OWNS = text!("successor-owns"), "{Who} {who:finds|find} that key {slot} belongs to the successor, {value}.", PAPER, Number, told;
    DEAD_NODE = text!("dead-node"), "{Who} {who:gets|get} no answer from {value}, and {who:seeks|seek} another route to key {slot}.", PAPER, Number, told;
    LOOKUP_FAILED = text!("lookup-failed"), "{Who} {who:fails|fail} to find the owner of key {slot}.", PAPER, Number, told;
    JOIN = text!("join"), "{Who} {who:looks|look} up identifier {slot} in order to join, starting at {value}.", PAPER, Number, told;
    DROP_SUCCESSOR = text!("drop-successor"), "{Who} {who:drops|drop} {value} from the successor list: it did not answer.", ZAVE, State, told;
    CLOSER_SUCCESSOR = text!("closer-successor"), "{Who} {who:learns|learn} of a closer successor, {value}, and {who:queries|query} it first.", ZAVE, State, told;
    KEEP_SUCCESSOR = text!("keep-successor"), "{Who} {who:keeps|keep} {value} as successor: the closer node did not answer.", ZAVE, State, told;
    RECTIFY = text!("rectify"), "{Who} {who:checks|check} whether the predecessor, {value}, is alive.", ZAVE, State, told;
}

pub(super) const REASONS: &[Reason] = &[Reason {
    kind: "find",
    says: |_| {
        t!("No node knows all members, so a lookup approaches its key in several hops.").into()
    },
}];

/// The textbook term for each rule.
pub(super) const TERMS: &[(&str, &str)] = &[
    ("closest-finger", "Closest preceding finger"),
    ("next-successor", "Linear lookup"),
    ("successor-owns", "Successor of the key"),
    ("dead-node", "Routing around a failure"),
    ("lookup-failed", "Failed lookup"),
    ("join", "Node join"),
    ("drop-successor", "Successor failure"),
    ("closer-successor", "Stabilization"),
    ("keep-successor", "Unresponsive new successor"),
    ("rectify", "Predecessor check"),
];
