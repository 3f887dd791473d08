//! The named rules of broadcast, as traces and narration cite them, and why nodes hold messages back.

use quorumscope_engine::declarations::lesson::Reason;
use quorumscope_engine::model::protocol::About::Number;
use quorumscope_engine::shared::rules::rules;
use quorumscope_engine::{t, text};

pub(super) const NOTES: &str = "Kleppmann, Distributed Systems, lecture notes, University of Cambridge, 2025/26, sections 4.1 and 4.2";

rules! {
    RELAY = text!("relay"), "{Who} {who:relays|relay} {slot} to all other nodes.", NOTES, Number, told;
    DUPLICATE = text!("duplicate"), "{Who} {who:discards|discard} a duplicate of {slot}.", NOTES, Number;
    SEQUENCE = text!("sequence"), "{Who} {who:gives|give} {slot} the sequence number {round}.", NOTES, Number, told;
}

pub(super) const REASONS: &[Reason] = &[Reason {
    kind: "data",
    says: |_| {
        t!("Receiving a message is not delivering it: the algorithm may hold it back until the messages that must precede it are delivered.").into()
    },
}];

/// The textbook term for each rule.
pub(super) const TERMS: &[(&str, &str)] = &[
    ("relay", "Eager relaying"),
    ("duplicate", "Deduplication"),
    ("sequence", "Sequencing"),
];
