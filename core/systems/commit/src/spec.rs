//! The specification of atomic commit: roles, stages and the cost of a decision.

pub(super) mod metrics;
mod non_triviality;
pub(super) mod properties;
pub(crate) mod settings;

use super::{Node, message, rules};
use quorumscope_engine::model::decision::Decision;
use quorumscope_engine::model::membership::{Place, Role};
use quorumscope_engine::model::spec::{Sentences, Spec, Stage, Words};
use quorumscope_engine::shared::stages::stage;
use quorumscope_engine::text;

/// Two-phase and three-phase commit.
pub const SPEC: &Spec = &Spec {
    title: "Atomic commit (2PC)",
    says: "A coordinator collects the votes of all participants, so that a transaction commits at all of them or at none.",
    asks: "Why does a crashed coordinator block the whole transaction?",
    source: rules::GRAY,
    roles: ROLES,
    kinds: message::KINDS,
    path: &["prepare", "vote-yes", "commit", "ack"],
    rules: rules::ALL,
    alarms: &[
        "vote",
        "prepare",
        "decision",
        "acknowledgement",
        "state report",
        "precommit",
    ],
    stages: STAGES,
    words: Words {
        leads: Some("coordinator"),
        done: "decided",
        ..Words::NONE
    },
    sentences: Sentences {
        slot: "the transaction",
        ..Sentences::PLAIN
    },
    knobs: settings::PARAMETERS,
    check: settings::check,
    no_lies: "atomic commit tolerates only crashes and network faults",
    promises: properties::ALL,
    workload: &[],
    decision: Some(&DECISION),
    ..Spec::bare::<Node>("commit")
};

const ROLES: &[Role] = &[
    Role {
        name: "coordinator",
        plural: "coordinators",
        title: "Coordinators",
        letter: 'C',
        place: Place::Tier(0),
        bounds: (1, 1),
        usual: 1,
        ..Role::SERVES
    },
    Role {
        name: "participant",
        plural: "participants",
        title: "Participants",
        letter: 'P',
        place: Place::Tier(1),
        bounds: (1, 200),
        usual: 3,
        ..Role::SERVES
    },
];

/// In the order of [`Phase::stage`](super::Phase).
const STAGES: &[Stage] = &[
    stage(
        text!("prepared"),
        "{Who} {who:is|are} prepared: in doubt, with locks held, until the decision arrives.",
        false,
    ),
    stage(
        text!("precommitted"),
        "{Who} {who:is|are} precommitted, and still in doubt.",
        false,
    ),
    stage(text!("committed"), "{Who} {who:commits|commit}.", true),
    stage(text!("aborted"), "{Who} {who:aborts|abort}.", true),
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
