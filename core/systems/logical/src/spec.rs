//! The specification of logical clocks: roles, message kinds, settings and properties.

mod metrics;
pub(crate) mod properties;
pub(crate) mod settings;
pub(crate) mod stages;

use super::{Process, kinds, rules};
pub(super) use metrics::{ALL as METRICS, pairs};
use quorumscope_engine::fault::behaviours::{DELAY, SILENT, WITHHOLD};
use quorumscope_engine::model::spec::{Sentences, Spec, Uses, Words};
use quorumscope_engine::primitives::membership::Role;
use quorumscope_engine::text;
pub use settings::Settings;
pub(super) use settings::read as settings;

/// The specification of logical clocks.
pub const SPEC: &Spec = &Spec::bare::<Process>("logical")
    .title("Logical clocks")
    .description(
        "Lamport timestamps and vector clocks order events by causality, without a shared physical \
         clock.",
    )
    .question("Which event happened first, if there is no shared clock?")
    .source("Lamport, Time, clocks, and the ordering of events in a distributed system, CACM 1978")
    .roles(ROLES)
    .message_kinds(kinds::KINDS)
    .normal_path(kinds::PATH)
    .rules(rules::ALL)
    .stages(stages::STAGES)
    .terminology(Words {
        round: Some(text!("clock")),
        done: "events",
        ..Words::NONE
    })
    .narration(Sentences {
        round: "Lamport time {round}",
        slot: "Lamport time {round}",
        ..Sentences::PLAIN
    })
    .parameters(settings::PARAMETERS)
    .validator(settings::check)
    .behaviours(&[&SILENT, &WITHHOLD, &DELAY])
    .why_no_false_messages(
        "nodes trust each other's timestamps, so nothing is guaranteed with a Byzantine node",
    )
    .properties(properties::ALL)
    .workload(&[])
    .features(Uses {
        events: true,
        ..Uses::MESSAGES
    })
    .labels(LABELS);

const ROLES: &[Role] = &[Role {
    name: "node",
    plural: "nodes",
    title: "Nodes",
    letter: 'N',
    bounds: (1, 20),
    ..Role::SERVES
}];

/// The display names of internal identifiers, here only the timer.
const LABELS: &[(&str, &str)] = &[("next", text!("next event"))];
