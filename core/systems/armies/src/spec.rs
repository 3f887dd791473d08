//! The specification of the two generals.

pub(crate) mod metrics;
pub(crate) mod properties;
pub(crate) mod settings;
pub(crate) mod stages;

use crate::node::General;
use crate::{kinds, rules};
use quorumscope_engine::model::spec::{Sentences, Spec, Uses, Words};
use quorumscope_engine::primitives::membership::Role;
use quorumscope_engine::t;

/// Two generals who must attack together.
pub const SPEC: &Spec = &Spec::bare::<General>("armies")
    .title("Two generals")
    .description(
        "Two generals must attack together or not at all, and any messenger between them can be \
         lost.",
    )
    .question("Can acknowledgements make two nodes sure that they agree?")
    .source(rules::GRAY)
    .roles(&[Role {
        name: "general",
        plural: "generals",
        title: "Generals",
        letter: 'G',
        bounds: (2, 2),
        corruptible: false,
        ..Role::SERVES.default_count(2)
    }])
    .message_kinds(kinds::KINDS)
    .normal_path(&[kinds::ORDER.name, kinds::ACK.name, kinds::LAST_ACK.name])
    .rules(rules::ALL)
    .timeouts(&["dawn"])
    .features(Uses {
        one_exchange: true,
        ..Uses::MESSAGES
    })
    .stages(stages::STAGES)
    .mark(|stage, _| Some(t(stages::STAGES.get(usize::from(stage))?.title).into()))
    .terminology(Words {
        done: "decided",
        ..Words::NONE
    })
    .narration(Sentences {
        slot: "message {slot}",
        ..Sentences::PLAIN
    })
    .parameters(settings::ALL)
    .why_no_false_messages("both generals are loyal, and only their messengers can fail")
    .properties(properties::ALL)
    .assumptions(properties::allow_for_slow_links)
    .workload(&[]);
