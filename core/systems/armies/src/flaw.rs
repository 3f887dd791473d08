//! Deliberate bugs. The setting `broken` enables at most one.

use crate::rules::GRAY;
use crate::spec::properties;
use quorumscope_engine::declare;
use quorumscope_engine::model::removable::RemovableRule;

declare!(
    /// The bugs that users can choose.
    pub const REMOVABLE: &[RemovableRule];

    /// The last sender attacks only if his last message is acknowledged, which it never is.
    pub(crate) const AWAITS_PROOF: RemovableRule =
        RemovableRule::new("awaits-proof", properties::AGREEMENT)
            .term("Unacknowledged last message")
            .counterexample(include_str!("../counterexamples/awaits-proof.json"))
            .title("Attack only when sure")
            .rule("The sender of the last message attacks without knowing that it has arrived.")
            .omission("{Who} stays in camp, since nothing has confirmed his last message.")
            .source(GRAY)
            .hint("Let every messenger arrive.");
);
