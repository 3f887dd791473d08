//! The specification of broadcast: its role, its stages and what it adds to the engine.

pub(super) mod action;
pub(super) mod metrics;
pub(super) mod properties;
pub(crate) mod settings;
pub(crate) mod stages;

use super::message::Id;
use super::{Node, rules};
use crate::kinds::{self, KINDS};
use crate::spec::stages::index::{BROADCAST, HELD};
use quorumscope_engine::model::spec::{Sentences, Spec, Words};
use quorumscope_engine::primitives::membership::Role;
use quorumscope_engine::t;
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
    .normal_path(&[kinds::DATA.name])
    .rules(rules::ALL)
    .stages(stages::STAGES)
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
    .slot_name(|sequence| Some(Id(sequence).name()))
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
