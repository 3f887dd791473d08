//! Deliberate bugs of the Chandy-Lamport algorithm. The setting `broken` enables at most one.

use crate::rules::PAPER;
use crate::spec::{properties, settings};
use quorumscope_engine::declare;
use quorumscope_engine::model::removable::RemovableRule;

declare!(
    /// The bugs that the setting `broken` offers, with their descriptions.
    pub const REMOVABLE: &[RemovableRule];

    /// No channel state is recorded.
    pub(crate) const NO_CHANNEL_STATE: RemovableRule =
        RemovableRule::new("no-channel-state", properties::CONSERVATION)
            .term("Marker-receiving rule")
            .counterexample(include_str!("../counterexamples/no-channel-state.json"))
            .title("Record no channel state")
            .rule(
                "A node records the transfers that arrive on a channel after its own recording and \
                 before that channel's marker.",
            )
            .omission(
                "{Who} has recorded its balance, and receives ${amount} from {from} before that \
                 channel's marker. It leaves the transfer out of the snapshot.",
            )
            .source(PAPER)
            .hint("Start a snapshot at a node while a transfer is on its way there.")
            .needs(&[settings::ALGORITHM.is(&["chandy-lamport"])]);

    /// A node sends its markers 20 ms after recording its state, instead of at once.
    pub(crate) const LATE_MARKER: RemovableRule =
        RemovableRule::new("late-marker", properties::CONSISTENT_CUT)
            .term("Marker-sending rule")
            .counterexample(include_str!("../counterexamples/late-marker.json"))
            .title("Send markers late")
            .rule(
                "After recording, a node sends a marker on each outgoing channel before any other \
                 message.",
            )
            .omission(
                "{Who} records a balance of ${balance}, but holds its markers back for {delay}, so \
                 later transfers can get ahead of them.",
            )
            .source(PAPER)
            .hint("Start a snapshot, and let the initiator make a transfer within the next 20 ms.")
            .needs(&[settings::ALGORITHM.is(&["chandy-lamport"])]);
);
