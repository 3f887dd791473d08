//! Deliberate bugs of the broadcast algorithms, each of which is switched on alone by the setting `broken`.

use crate::rules::NOTES;
use crate::spec::{properties, settings};
use quorumscope_engine::declare;
use quorumscope_engine::model::removable::RemovableRule;

declare!(
    /// The bugs with their descriptions.
    pub const REMOVABLE: &[RemovableRule];

    /// Duplicates are delivered.
    pub(crate) const NO_DEDUP: RemovableRule =
        RemovableRule::new("no-dedup", properties::INTEGRITY)
            .term("Deduplication")
            .counterexample(include_str!("../counterexamples/no-dedup.json"))
            .title("Deliver duplicates")
            .rule("A node discards a message that it has received before.")
            .omission(
                "{Who} receives another copy of {some}, and delivers it instead of discarding it.",
            )
            .source(NOTES)
            .hint("Duplicate a message, or choose reliable broadcast, whose relays are duplicates.")
            .needs(&[settings::ALGORITHM.is(&[
                "best-effort",
                "reliable",
                "uniform",
                "fifo",
                "causal",
                "lamport",
            ])]);

    /// Every message is delivered on receipt.
    pub(crate) const NO_HOLD_BACK: RemovableRule =
        RemovableRule::new("no-hold-back", properties::FIFO)
            .term("Hold-back queue")
            .counterexample(include_str!("../counterexamples/no-hold-back.json"))
            .title("Deliver on receipt")
            .rule("A node holds a message back until it has delivered those that must precede it.")
            .omission(
                "{Who} delivers {some} without waiting for its turn. It is broadcast {number} of \
                 {origin}, from which it has delivered {count:# message|# messages}.",
            )
            .source(NOTES)
            .hint("Let a node broadcast twice, and delay the first message to one recipient.")
            .needs(&[settings::ALGORITHM.is(&[
                "uniform",
                "fifo",
                "causal",
                "sequencer",
                "lamport",
            ])]);

    /// A sender delivers its own message immediately.
    pub(crate) const OWN_AT_ONCE: RemovableRule =
        RemovableRule::new("own-at-once", properties::TOTAL)
            .term("Ordered self-delivery")
            .counterexample(include_str!("../counterexamples/own-at-once.json"))
            .title("Deliver one's own message at once")
            .rule(
                "In total order broadcast, a sender delivers its own message only when its turn \
                 has come.",
            )
            .omission(
                "{Who} delivers its own message {some} in position {position}, before the nodes \
                 have agreed on its position.",
            )
            .source(NOTES)
            .hint("With a sequencer, let two other nodes broadcast at about the same time.")
            .setup(r#"{ "settings": { "algorithm": "sequencer" } }"#);

    /// Lamport's algorithm sends no acknowledgements.
    pub(crate) const NO_ACKS: RemovableRule = RemovableRule::new("no-acks", properties::VALIDITY)
        .term("Timestamped acknowledgements")
        .counterexample(include_str!("../counterexamples/no-acks.json"))
        .title("Send no acknowledgements")
        .rule(
            "With Lamport timestamps, every receiver sends its clock to all nodes, so that an idle \
             node blocks no delivery.",
        )
        .omission(
            "{Who} receives {some}, and does not tell the others that its clock has reached \
             {clock}.",
        )
        .source(
            "Lamport, Time, clocks, and the ordering of events in a distributed system, CACM 1978",
        )
        .hint("With Lamport timestamps, let one node broadcast while another stays idle.")
        .setup(r#"{ "settings": { "algorithm": "lamport" } }"#)
        .needs(&[settings::ALGORITHM.is(&["lamport"])]);
);
