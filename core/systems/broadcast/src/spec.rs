//! The specification of broadcast: its role, its stages and what it adds to the engine.

pub(super) mod action;
pub(super) mod metrics;
pub(super) mod properties;
pub(crate) mod settings;

use super::message::{Id, KINDS};
use super::{Node, rules};
use quorumscope_engine::model::extensions::Extensions;
use quorumscope_engine::model::membership::Role;
use quorumscope_engine::model::spec::{Sentences, Spec, Stage, Words};
use quorumscope_engine::{t, text};
use settings::Algorithm;

/// Broadcast with a choice of delivery orders.
pub const SPEC: &Spec = &Spec::bare::<Node>("broadcast")
    .title("Broadcast order")
    .description(
        "Nodes broadcast messages, and hold received ones back to deliver them in FIFO, causal or \
         total order.",
    )
    .question("Can an answer be delivered before its question?")
    .source(rules::NOTES)
    .roles(&[Role {
        bounds: (2, 20),
        ..Role::SERVES.default_count(3)
    }])
    .message_kinds(KINDS)
    .normal_path(&["data"])
    .rules(rules::ALL)
    .stages(STAGES)
    .terminology(Words {
        done: "delivered",
        ..Words::NONE
    })
    .narration(Sentences {
        slot: "message {slot}",
        round: "Lamport time {round}",
        ..Sentences::PLAIN
    })
    .parameters(settings::PARAMETERS)
    .why_no_false_messages("the algorithm assumes that every node follows it")
    .properties(properties::ALL)
    .workload(&[])
    .slot_name(|sequence| Some(Id(sequence).name()));

pub(super) const EXTENSIONS: &Extensions = &Extensions::NONE
    .assumptions(properties::excuse_silence)
    .focus(properties::strongest_promise)
    .actions(&[&action::BROADCAST])
    .check_action(action::check)
    .fifo(|args| settings::read(args).algorithm == Algorithm::Lamport)
    .mark(|stage, label| {
        let some = Id::in_label(label).name();
        match stage {
            BROADCAST => None,
            HELD => Some(t!("hold {some}", some)),
            _ => Some(t!("deliver {some}", some)),
        }
    });

/// The indices of [`STAGES`].
pub(super) const BROADCAST: u8 = 0;
pub(super) const HELD: u8 = 1;
pub(super) const DELIVERED: u8 = 2;

const STAGES: &[Stage] = &[
    Stage::new(text!("broadcast")).description("{Who} {who:broadcasts|broadcast} {slot}."),
    Stage::new(text!("held")).description("{Who} {who:holds|hold} {slot} back."),
    Stage::new(text!("delivered"))
        .description("{Who} {who:delivers|deliver} {slot}.")
        .is_final(true),
];
