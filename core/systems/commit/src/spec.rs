//! The specification of atomic commit: roles, stages and the cost of a decision.

pub(super) mod metrics;
mod non_triviality;
pub(super) mod properties;
pub(crate) mod settings;
pub(crate) mod stages;

use super::{Node, rules};
use crate::kinds;
use crate::message::Phase;
use quorumscope_engine::model::decision::Decision;
use quorumscope_engine::model::spec::{Sentences, Spec, Words};
use quorumscope_engine::primitives::membership::{Place, Role};
use quorumscope_engine::t;

/// Two-phase and three-phase commit.
pub const SPEC: &Spec = &Spec::bare::<Node>("commit")
    .title("Atomic commit (2PC)")
    .description(
        "A coordinator collects the votes of all participants, so that a transaction commits at \
         all of them or at none.",
    )
    .question("Why does a crashed coordinator block the whole transaction?")
    .source(rules::GRAY)
    .roles(ROLES)
    .message_kinds(kinds::KINDS)
    .normal_path(&[
        kinds::PREPARE.name,
        kinds::VOTE_YES.name,
        kinds::COMMIT.name,
        kinds::ACK.name,
    ])
    .rules(rules::ALL)
    .timeouts(&[
        "vote",
        "prepare",
        "decision",
        "acknowledgement",
        "state report",
        "precommit",
    ])
    .stages(stages::STAGES)
    .terminology(Words {
        leads: Some("coordinator"),
        done: "decided",
        ..Words::NONE
    })
    .narration(Sentences {
        slot: "the transaction",
        ..Sentences::PLAIN
    })
    .parameters(settings::PARAMETERS)
    .validator(settings::check)
    .why_no_false_messages("atomic commit tolerates only crashes and network faults")
    .properties(properties::ALL)
    .workload(&[])
    .decision(Some(&DECISION))
    .with_votings()
    .forced_timeouts(true)
    .default_timeout(settings::default_timeout)
    .mark(|stage, _| Some(t(Phase::of_stage(stage).name()).into()));

const ROLES: &[Role] = &[
    Role {
        name: "coordinator",
        plural: "coordinators",
        title: "Coordinators",
        letter: 'C',
        place: Place::Tier(0),
        bounds: (1, 1),
        ..Role::SERVES.default_count(1)
    },
    Role {
        name: "participant",
        plural: "participants",
        title: "Participants",
        letter: 'P',
        place: Place::Tier(1),
        bounds: (1, 200),
        ..Role::SERVES.default_count(3)
    },
];

/// The run that measures the message cost of a decision: one transaction without acknowledgements.
/// The baseline run crashes the coordinator, so that nothing is sent.
const DECISION: Decision = Decision {
    run: |nodes, decides| {
        let script = if decides {
            ""
        } else {
            r#"{"do":"crash","node":0}"#
        };
        Some(format!(
            r#"{{"protocol":"commit","cast":{{"participants":{nodes}}},"settings":{{"acks":false}},
                "latency":{{"model":"constant","ms":10}},"script":[{script}]}}"#
        ))
    },
    messages: |nodes| 3.0 * f64::from(nodes),
    formula: "3n for n participants, without acknowledgements",
};
