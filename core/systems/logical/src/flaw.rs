//! Deliberate bugs of logical clocks, each of which is switched on alone.
//!
//! Tests inject any of them (feature `flaws`); the setting `broken` offers those in `REMOVABLE`.

use crate::spec::properties;
use quorumscope_engine::declare;
use quorumscope_engine::model::removable::RemovableRule;

/// The names of all these bugs.
pub const ALL: &[&str] = &[WITHOUT_ONE, OWN_ONLY];

declare!(
    /// The bugs that users can choose, with their descriptions.
    pub const REMOVABLE: &[RemovableRule];

    /// A receive event can get the same Lamport timestamp as its send event.
    pub const WITHOUT_ONE: RemovableRule = RemovableRule::new("without-one", properties::CONDITION)
        .term("Lamport receive rule")
        .counterexample(include_str!("../counterexamples/without-one.json"))
        .title("Give a receive event the sender's timestamp")
        .rule("A receive event gets a Lamport timestamp greater than that of the message.")
        .omission(
            "{Who}, with its clock at {own}, receives a message with timestamp {sent} from {from}, \
             and gives the receive event timestamp {sent} too.",
        )
        .source(
            "Lamport, Time, clocks, and the ordering of events in a distributed system, CACM 1978, \
             rule IR2",
        )
        .hint("Send a message to a node whose Lamport clock is behind the sender's.");

    /// A receiver does not merge the message's vector clock into its own.
    pub const OWN_ONLY: RemovableRule = RemovableRule::new("own-only", properties::EXACT)
        .term("Vector clock merge")
        .counterexample(include_str!("../counterexamples/own-only.json"))
        .title("Never merge vector clocks")
        .rule(
            "A receiver takes the entry-wise maximum of its own vector clock and that of the \
             message.",
        )
        .omission(
            "{Who} receives the vector {sent} from {from}, and does not merge it into its own, \
             {own}.",
        )
        .source("Mattern, Virtual time and global states of distributed systems, 1989")
        .hint(
            "No fault is needed. Send any message, and look at the vector clock of its receive \
             event.",
        );
);
