//! The specification of Paxos, which tells the engine how to run it: its three roles, messages,
//! settings and properties, and the message cost of a decision.

pub(super) mod action;
pub(super) mod metrics;
pub(super) mod properties;
pub(crate) mod settings;
pub(crate) mod stages;

use super::{Node, Proposal, Value, rules};
use crate::kinds;
use crate::spec::stages::index::{ACCEPTED, DECIDED, LEARNED, PROMISED};
use quorumscope_engine::model::decision::Decision;
use quorumscope_engine::model::spec::{Sentences, Spec, Words};
use quorumscope_engine::primitives::membership::{Place, Role};
use quorumscope_engine::{t, text};

/// Single-decree Paxos and Multi-Paxos.
pub const SPEC: &Spec = &Spec::bare::<Node>("paxos")
    .title("Paxos")
    .description(
        "Proposers compete in numbered ballots, and a value is chosen once a majority of the \
         acceptors has accepted it.",
    )
    .question("How can a value be chosen before any node knows it?")
    .source(rules::PAPER)
    .roles(ROLES)
    .message_kinds(kinds::KINDS)
    .normal_path(&[
        kinds::PREPARE.name,
        kinds::PROMISE.name,
        kinds::ACCEPT.name,
        kinds::ACCEPTED.name,
        kinds::DECIDED.name,
    ])
    .rules(rules::ALL)
    .timeouts(&["retry"])
    .stages(stages::STAGES)
    .terminology(Words {
        round: Some("ballot"),
        slot: Some("slot"),
        leads: Some("leader"),
        done: "decided",
        ..Words::NONE
    })
    .narration(Sentences {
        slot: "{value} for slot {slot} in ballot {round}",
        round: "ballot {round}",
        ..Sentences::PLAIN
    })
    .parameters(settings::PARAMETERS)
    .derived_default(settings::meant)
    .validator(settings::check)
    .why_no_false_messages("Paxos tolerates only crashes and network faults")
    .properties(properties::ALL)
    .workload(&[])
    .decision(Some(&DECISION))
    .with_votings()
    // A value is chosen before any node knows it, which "No decision" would seem to deny.
    .labels(&[("No decision", text!("No value learned"))])
    .actions(&[&action::PROPOSE])
    .check_action(action::check)
    .forced_timeouts(true)
    .value_hue(|_, _, message| {
        (message.label.sequence > 0).then(|| crate::Proposal::of(message.label).value.hue())
    })
    .assumptions(properties::note_reach)
    .default_timeout(settings::default_timeout)
    .value_name(|digest| Some(Value::in_digest(digest).name().into()))
    .mark(|stage, label| {
        let Proposal { ballot, value, .. } = Proposal::of(label);
        let number = ballot.number;
        let some = value.shown();
        match stage {
            PROMISED => Some(t!("promised {number}", number)),
            ACCEPTED => Some(t!("accepted {some}, ballot {number}", number, some)),
            DECIDED | LEARNED => Some(t!("decided {some}", some)),
            _ => None,
        }
    });

/// The indices of [`ROLES`].
pub(super) const ACCEPTORS: usize = 0;
pub(super) const PROPOSERS: usize = 1;
pub(super) const LEARNERS: usize = 2;

const ROLES: &[Role] = &[
    Role {
        name: "acceptor",
        plural: "acceptors",
        title: "Acceptors",
        letter: 'A',
        place: Place::Tier(1),
        bounds: (1, 200),
        ..Role::SERVES.default_count(3)
    },
    Role {
        name: "proposer",
        plural: "proposers",
        title: "Proposers",
        letter: 'P',
        place: Place::Tier(0),
        bounds: (1, 26),
        ..Role::SERVES.default_count(2)
    },
    Role {
        name: "learner",
        plural: "learners",
        title: "Learners",
        letter: 'L',
        place: Place::Tier(2),
        bounds: (0, 64),
        ..Role::SERVES.default_count(1)
    },
];

/// The run that measures the message cost of a decision: one ballot with one learner.
const DECISION: Decision = Decision {
    run: |nodes, decides| {
        let starters = u8::from(decides);
        Some(format!(
            r#"{{"protocol":"paxos","cast":{{"acceptors":{nodes}}},"settings":{{"starters":{starters}}},
                "latency":{{"model":"constant","ms":10}}}}"#
        ))
    },
    messages: |nodes| 4.0 * f64::from(nodes) + 1.0,
    formula: "4n + 1 for n acceptors and one learner",
};
