//! The specification of the FLP vote: roles, message kinds, settings and properties.

mod metrics;
pub(crate) mod properties;
pub(crate) mod settings;
pub(crate) mod stages;

use super::{Voter, kinds, rules};
pub(super) use metrics::ALL as METRICS;
use quorumscope_engine::fault::behaviours::{DELAY, SILENT, WITHHOLD};
use quorumscope_engine::model::spec::{Sentences, Spec, Uses, Words};
use quorumscope_engine::primitives::membership::{Role, RoleName};
use quorumscope_engine::text;
pub use settings::Settings;
pub(super) use settings::read as settings;

/// Asynchronous binary consensus, which may never terminate.
pub const SPEC: &Spec = &Spec::bare::<Voter>("vote")
    .title("Asynchronous consensus (FLP)")
    .description(
        "Processes must agree on 0 or 1, although a minority may crash and message delays have no \
         bound.",
    )
    .question("Why may voting never terminate, even with no crash and no loss?")
    .source(
        "Fischer, Lynch & Paterson, Impossibility of distributed consensus with one faulty \
         process, JACM 1985",
    )
    .roles(ROLES)
    .message_kinds(kinds::KINDS)
    .normal_path(kinds::PATH)
    .rules(rules::ALL)
    .stages(stages::STAGES)
    .terminology(Words {
        round: Some(text!("round")),
        done: "decided",
        ..Words::NONE
    })
    .narration(Sentences {
        slot: "round {round}",
        ..Sentences::PLAIN
    })
    .parameters(settings::PARAMETERS)
    .validator(settings::check)
    .derived_default(settings::effective_value)
    .behaviours(&[&SILENT, &WITHHOLD, &DELAY])
    .why_no_false_messages(
        "this algorithm tolerates only crash faults, so nothing is guaranteed with a Byzantine \
         process",
    )
    .properties(properties::ALL)
    .workload(&[])
    .features(Uses {
        untimed: true,
        ..Uses::MESSAGES
    })
    .with_votings();

const ROLES: &[Role] = &[Role {
    name: "voter",
    plural: "voters",
    title: "Processes",
    letter: 'V',
    bounds: (3, 31),
    shown: Some(RoleName {
        one: text!("process"),
        many: text!("processes"),
        prefix: "P",
    }),
    ..Role::SERVES.default_count(3)
}];
