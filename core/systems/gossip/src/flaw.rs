//! Deliberate bugs of the replicated data types. The setting `broken` enables at most one.

use crate::rules::SHAPIRO;
use crate::spec::{properties, settings};
use quorumscope_engine::declare;
use quorumscope_engine::model::removable::RemovableRule;

declare!(
    /// The bugs that the setting `broken` offers, with their descriptions.
    pub const REMOVABLE: &[RemovableRule];

    /// All nodes add to entry 0 of a counter.
    pub(crate) const ONE_ENTRY: RemovableRule =
        RemovableRule::new("one-entry", properties::RIGHT_COUNT)
            .term("One entry per node")
            .counterexample(include_str!("../counterexamples/one-entry.json"))
            .title("Share one entry")
            .rule("A counter has an entry for each node, and a node adds only to its own.")
            .omission("{Who} adds {amount} to the first entry instead of its own.")
            .source(SHAPIRO)
            .hint("Increment at two nodes before either hears of the other.")
            .setup(r#"{ "nodes": 3 }"#)
            .needs(&[settings::DATA_TYPE.is(&["g-counter", "pn-counter"])]);

    /// A merge adds the entries of two counters.
    pub(crate) const SUM_MERGE: RemovableRule =
        RemovableRule::new("sum-merge", properties::RIGHT_COUNT)
            .term("Idempotent merge")
            .counterexample(include_str!("../counterexamples/sum-merge.json"))
            .title("Merge by adding")
            .rule("A merge of two counters takes the maximum of each entry.")
            .omission(
                "{Who} adds the received entry, {received}, to the one that it holds, {own}, \
                 instead of taking their maximum.",
            )
            .source(SHAPIRO)
            .hint("Let a node hear of the same increment twice.")
            .setup(r#"{ "nodes": 3 }"#)
            .needs(&[settings::DATA_TYPE.is(&["g-counter", "pn-counter"])]);

    /// A register keeps its own value if the counters of two timestamps are equal.
    pub const NO_TIE_BREAK: RemovableRule =
        RemovableRule::new("no-tie-break", properties::STRONG_CONVERGENCE)
            .term("Totally ordered timestamps")
            .counterexample(include_str!("../counterexamples/no-tie-break.json"))
            .title("Break no ties")
            .rule(
                "If the timestamps of two assignments have equal counters, that of the higher node \
                 wins.",
            )
            .omission(
                "{Who} keeps {own}, although {received} has the same counter, {counter}, and comes \
                 from a higher node.",
            )
            .source(SHAPIRO)
            .hint("Assign different values at two nodes before either hears of the other.")
            .setup(r#"{ "nodes": 3, "settings": { "data_type": "lww-register" } }"#)
            .needs(&[settings::DATA_TYPE.is(&["lww-register"])]);

    /// An observed-remove set deletes tags without leaving tombstones.
    pub(crate) const NO_TOMBSTONES: RemovableRule =
        RemovableRule::new("no-tombstones", properties::STRONG_CONVERGENCE)
            .term("Tombstones")
            .counterexample(include_str!("../counterexamples/no-tombstones.json"))
            .title("Keep no tombstones")
            .rule(
                "Removing an element from an observed-remove set leaves a tombstone for each of \
                 its tags.",
            )
            .omission("{Who} deletes the tags of {element}, and keeps no record of them.")
            .source(
                "Our state-based form of the operation-based set in Shapiro et al., Convergent and \
                 Commutative Replicated Data Types, 2011",
            )
            .hint("Remove an element that another node also has.")
            .setup(r#"{ "nodes": 3, "settings": { "data_type": "or-set" } }"#)
            .needs(&[settings::DATA_TYPE.is(&["or-set"])]);
);
