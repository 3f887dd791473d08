//! Deliberate bugs of atomic commit, each of which is switched on alone by the setting `broken`.

use crate::rules::GRAY;
use crate::spec::properties;
use quorumscope_engine::declare;
use quorumscope_engine::model::removable::RemovableRule;

declare!(
    /// The bugs with their descriptions.
    pub const REMOVABLE: &[RemovableRule];

    /// A participant in doubt aborts when its timer expires.
    pub(crate) const ABORT_IN_DOUBT: RemovableRule =
        RemovableRule::new("abort-in-doubt", properties::AGREEMENT)
            .term("Blocking in doubt")
            .counterexample(include_str!("../counterexamples/abort-in-doubt.json"))
            .title("Abort on a timeout while in doubt")
            .rule(
                "A participant that has voted yes never decides alone, because the coordinator may \
                 have committed.",
            )
            .omission(
                "{Who} has voted yes and does not know the decision. It times out and aborts \
                 instead of asking for it.",
            )
            .source(GRAY)
            .hint(
                "Let the decision to commit reach only one participant, then crash the \
                 coordinator.",
            );

    /// The coordinator does not log its decision.
    pub(crate) const DECISION_UNLOGGED: RemovableRule =
        RemovableRule::new("decision-unlogged", properties::AGREEMENT)
            .term("Decision record")
            .counterexample(include_str!("../counterexamples/decision-unlogged.json"))
            .title("Do not log the coordinator's decision")
            .rule("The coordinator writes its decision to stable storage before it sends it.")
            .omission(
                "{Who} decides to commit and announces it, but its log has no record of the \
                 decision.",
            )
            .source(GRAY)
            .hint("Restart the coordinator after it has sent the decision to commit.");

    /// A participant does not log that it is prepared.
    pub(crate) const VOTE_UNLOGGED: RemovableRule =
        RemovableRule::new("vote-unlogged", properties::AGREEMENT)
            .term("Prepare record")
            .counterexample(include_str!("../counterexamples/vote-unlogged.json"))
            .title("Do not log a yes vote")
            .rule("A participant writes to stable storage that it is prepared before it votes yes.")
            .omission("{Who} votes yes, but its log has no record that it is prepared.")
            .source(GRAY)
            .hint("Restart a participant after its yes vote, before the decision reaches it.");
);
