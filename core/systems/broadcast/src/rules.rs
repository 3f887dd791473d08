//! The named rules of broadcast, which traces and narration cite.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::model::protocol::About::Number;
use quorumscope_engine::model::protocol::Rule;
use quorumscope_engine::{declare, text};

pub(super) const NOTES: &str = "Kleppmann, Distributed Systems, lecture notes, University of Cambridge, 2025/26, sections 4.1 and 4.2";

declare!(
    /// All rules, in the order in which an operation encounters them.
    pub(crate) const ALL: &[&Rule];

    pub(crate) const RELAY: &Rule = Rule::new(text!("relay"), Number)
        .description("{Who} {who:relays|relay} {slot} to all other nodes.")
        .source(NOTES)
        .narrated(true)
        .term("Eager relaying")
        .cue(Cue::recovery(
            "{Who} {who:relays|relay} the message to all others.",
        ));

    pub(crate) const DUPLICATE: &Rule = Rule::new(text!("duplicate"), Number)
        .description("{Who} {who:discards|discard} a duplicate of {slot}.")
        .source(NOTES)
        .term("Deduplication");

    pub(crate) const SEQUENCE: &Rule = Rule::new(text!("sequence"), Number)
        .description("{Who} {who:gives|give} {slot} the sequence number {round}.")
        .source(NOTES)
        .narrated(true)
        .term("Sequencing");
);
