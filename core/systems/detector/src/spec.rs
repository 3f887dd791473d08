//! The specification of the failure detectors: roles, message kinds, settings and properties.

pub(super) mod metrics;
pub(crate) mod properties;
pub(crate) mod settings;

use super::{Monitor, kinds, rules};
pub(super) use metrics::{ALL as METRICS, false_positives_per_hour, suspicions};
pub(crate) use properties::{ACCURACY, allow_for_minimum_delay};
use quorumscope_engine::fault::behaviours::{DELAY, SILENT, WITHHOLD};
use quorumscope_engine::model::spec::{Sentences, Spec, Uses, Words};
use quorumscope_engine::primitives::membership::{Role, RoleName};
use quorumscope_engine::text;
pub(super) use settings::read as settings;
pub use settings::{Config, Mode, Settings};

/// Failure detectors.
pub const SPEC: &Spec = &Spec::bare::<Monitor>("detector")
    .title("Failure detection")
    .description(
        "A failure detector suspects a node whose heartbeats or acks time out, whether it has \
         crashed or is only slow.",
    )
    .question("Crashed, or only slow?")
    .source(
        "Chandra & Toueg, Unreliable failure detectors for reliable distributed systems, JACM 1996",
    )
    .roles(ROLES)
    .message_kinds(kinds::KINDS)
    .normal_path(kinds::PATH)
    .rules(rules::ALL)
    .terminology(Words {
        done: "beats",
        ..Words::NONE
    })
    .narration(Sentences {
        trusts: "{Who} {who:considers|consider} {node} alive.",
        round: "period {round}",
        ..Sentences::PLAIN
    })
    .parameters(settings::PARAMETERS)
    .validator(settings::check)
    .behaviours(&[&SILENT, &WITHHOLD, &DELAY])
    .why_no_false_messages(
        "failure detectors trust every message, so nothing is guaranteed if one is falsified",
    )
    .properties(properties::ALL)
    .workload(&[])
    .features(Uses {
        clock: true,
        ..Uses::MESSAGES
    })
    // An adaptive detector learns from false positives, so in a run without faults they are an
    // accepted trade-off. False positives after a fault count as the fault's effect.
    .trade_off(|run| {
        (run.settings.name(settings::MODE.name) == Some("adaptive") && run.script.is_empty())
            .then_some(properties::ACCURACY.name)
    })
    .summary_rows(|card| card.rows.len())
    .assumptions(|world, faults| {
        faults.count_silence_as_crash(world);
        crate::spec::allow_for_minimum_delay(world, faults);
    })
    .labels(LABELS);

const ROLES: &[Role] = &[Role {
    name: "monitor",
    plural: "monitors",
    title: "Nodes",
    letter: 'M',
    bounds: (2, 200),
    shown: Some(RoleName {
        one: text!("node"),
        many: text!("nodes"),
        prefix: "N",
    }),
    ..Role::SERVES
}];

/// Maps the identifiers of timers, kinds of work and facts to the standard terms that users see.
const LABELS: &[(&str, &str)] = &[
    ("beat", text!("heartbeat")),
    ("beats", text!("heartbeats")),
    ("silence", text!("suspicion")),
];
