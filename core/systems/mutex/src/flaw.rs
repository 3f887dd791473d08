//! Deliberate bugs of the mutual exclusion algorithms. The setting `broken` enables at most one.

use crate::rules::{KLEPPMANN, LAMPORT, MAEKAWA, RICART_AGRAWALA};
use crate::spec::{properties, settings};
use quorumscope_engine::declare;
use quorumscope_engine::model::removable::RemovableRule;

declare!(
    /// The bugs that the setting `broken` offers, with their descriptions.
    pub const REMOVABLE: &[RemovableRule];

    /// In Lamport's algorithm, a node enters as soon as it is first in its own queue.
    pub(crate) const NO_WAIT: RemovableRule =
        RemovableRule::new("no-wait", properties::MUTUAL_EXCLUSION)
            .term("Later-message condition")
            .counterexample(include_str!("../counterexamples/no-wait.json"))
            .title("Enter as soon as first in the queue")
            .rule(
                "In Lamport's algorithm, a node enters only when it has a message with a later \
                 timestamp from every other node.",
            )
            .omission(
                "{Who} is first in its own queue and enters, with later messages from only {some} \
                 of the {all} other nodes.",
            )
            .source(LAMPORT)
            .hint("Let two nodes request before either hears of the other.")
            .setup(r#"{ "settings": { "algorithm": "lamport" } }"#)
            .needs(&[settings::ALGORITHM.is(&["lamport"])]);

    /// In Ricart-Agrawala, two nodes with equal timestamps both reply.
    pub const NO_TIE_BREAK: RemovableRule =
        RemovableRule::new("no-tie-break", properties::MUTUAL_EXCLUSION)
            .term("Tie-breaking rule")
            .counterexample(include_str!("../counterexamples/no-tie-break.json"))
            .title("Reply on equal timestamps")
            .rule(
                "In Ricart-Agrawala, the lower node number decides between requests with equal \
                 timestamps.",
            )
            .omission(
                "{Who} and {from} both have timestamp {number}. {Who} has the lower node number, \
                 but replies anyway.",
            )
            .source(RICART_AGRAWALA)
            .hint("Let two nodes make their first requests at the same moment.")
            .needs(&[settings::ALGORITHM.is(&["ricart-agrawala"])]);

    /// In Maekawa's algorithm, a voter never asks for its vote back.
    pub(crate) const NO_INQUIRE: RemovableRule =
        RemovableRule::new("no-inquire", properties::PROGRESS)
            .term("Deadlock resolution")
            .counterexample(include_str!("../counterexamples/no-inquire.json"))
            .title("Never take a vote back")
            .rule(
                "In Maekawa's algorithm, a voter asks for its vote back when an earlier request \
                 arrives, and a node that has failed elsewhere returns it.",
            )
            .omission(
                "{Who} has voted for {holder}, and queues the request of {from} without telling \
                 either that it must give way.",
            )
            .source(MAEKAWA)
            .hint("Let two nodes in one row request at the same moment: each votes for itself.")
            .setup(r#"{ "settings": { "algorithm": "maekawa" } }"#)
            .needs(&[settings::ALGORITHM.is(&["maekawa"])]);

    /// The storage accepts a write with any fencing token.
    pub(crate) const NO_FENCING: RemovableRule =
        RemovableRule::new("no-fencing", properties::FENCED_WRITES)
            .term("Fencing check")
            .counterexample(include_str!("../counterexamples/no-fencing.json"))
            .title("Accept writes with old tokens")
            .rule(
                "The storage rejects a write whose fencing token is below one that it has \
                 accepted.",
            )
            .omission(
                "{Who} accepts a write from {from} with token {token}, although it has already \
                 accepted token {highest}.",
            )
            .source(KLEPPMANN)
            .hint("Delay one node's write until the next holder has written.")
            .setup(r#"{ "settings": { "algorithm": "lease" } }"#)
            .needs(&[settings::ALGORITHM.is(&["lease"])]);
);
