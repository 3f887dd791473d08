//! Deliberate bugs of the election algorithms. The setting `broken` enables at most one.

use crate::rules::{CHANG_ROBERTS, COULOURIS, TANENBAUM};
use crate::spec::{properties, settings};
use quorumscope_engine::declare;
use quorumscope_engine::model::removable::RemovableRule;

declare!(
    /// The bugs with their descriptions.
    pub const REMOVABLE: &[RemovableRule];

    /// In Chang-Roberts, a node also forwards identifiers lower than its own.
    pub(crate) const FORWARD_ALL: RemovableRule =
        RemovableRule::new("forward-all", properties::AGREEMENT)
            .term("Message extinction")
            .counterexample(include_str!("../counterexamples/forward-all.json"))
            .title("Forward lower identifiers too")
            .rule("In Chang-Roberts, a node drops an identifier that is lower than its own.")
            .omission("{Who} forwards the identifier {lower}, although its own, {own}, is higher.")
            .source(CHANG_ROBERTS)
            .hint("Start an election at any node but the highest.")
            .setup(r#"{ "settings": { "algorithm": "chang-roberts", "probe_ms": 0 } }"#)
            .needs(&[settings::ALGORITHM.is(&["chang-roberts"])]);

    /// In the ring with a list, a node does not skip a successor that fails to acknowledge.
    pub(crate) const NO_SKIP: RemovableRule = RemovableRule::new("no-skip", properties::AGREEMENT)
        .term("Skipping a crashed successor")
        .counterexample(include_str!("../counterexamples/no-skip.json"))
        .title("Never skip a successor")
        .rule(
            "In the ring with a list, a node that gets no acknowledgement sends the message to the \
             node after.",
        )
        .omission("{Who} gets no acknowledgement from {to}, and tries no other node.")
        .source(TANENBAUM)
        .hint("Crash a node before the election starts.")
        .setup(r#"{ "settings": { "algorithm": "ring-list" } }"#)
        .needs(&[settings::ALGORITHM.is(&["ring-list"])]);

    /// In the bully algorithm, no node sends `ok`.
    pub(crate) const NO_OK: RemovableRule = RemovableRule::new("no-ok", properties::ONE_LEADER)
        .term("Reply to a lower node")
        .counterexample(include_str!("../counterexamples/no-ok.json"))
        .title("Send no ok")
        .rule(
            "In the bully algorithm, a node replies ok to every election message, which stops its \
             sender from winning.",
        )
        .omission("{Who} receives an election message from {from}, and does not reply.")
        .source(TANENBAUM)
        .hint("Start an election at any node but the highest.")
        .needs(&[settings::ALGORITHM.is(&["bully"])]);

    /// In the bully algorithm, a node waits for `coordinator` without a timeout.
    pub(crate) const WAIT_FOREVER: RemovableRule =
        RemovableRule::new("wait-forever", properties::AGREEMENT)
            .term("Coordinator timeout")
            .counterexample(include_str!("../counterexamples/wait-forever.json"))
            .title("Wait forever for the winner")
            .rule(
                "In the bully algorithm, a node that has received ok starts again if no winner is \
                 announced in time.",
            )
            .omission("{Who} receives ok from {from}, and waits for the winner without a timeout.")
            .source(COULOURIS)
            .setup(r#"{ "nodes": 2 }"#)
            .hint("Crash the highest node after it has sent ok, and before it wins.")
            .needs(&[settings::ALGORITHM.is(&["bully"])]);
);
