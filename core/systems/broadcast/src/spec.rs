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
use quorumscope_engine::shared::stages::stage;
use quorumscope_engine::{t, text};
use settings::Algorithm;

/// Broadcast with a choice of delivery orders.
pub const SPEC: &Spec = &Spec {
    title: "Broadcast order",
    says: "Nodes broadcast messages, and hold received ones back to deliver them in FIFO, causal or total order.",
    asks: "Can an answer be delivered before its question?",
    source: rules::NOTES,
    roles: &[Role {
        bounds: (2, 20),
        usual: 3,
        ..Role::SERVES
    }],
    kinds: KINDS,
    path: &["data"],
    rules: rules::ALL,
    stages: STAGES,
    words: Words {
        done: "delivered",
        ..Words::NONE
    },
    sentences: Sentences {
        slot: "message {slot}",
        round: "Lamport time {round}",
        ..Sentences::PLAIN
    },
    knobs: settings::PARAMETERS,
    no_lies: "the algorithm assumes that every node follows it",
    promises: properties::ALL,
    workload: &[],
    names_slot: |sequence| Some(Id(sequence).name()),
    ..Spec::bare::<Node>("broadcast")
};

pub(super) const EXTENSIONS: &Extensions = &Extensions::NONE
    .assumptions(properties::excuse_silence)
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
    stage(
        text!("broadcast"),
        "{Who} {who:broadcasts|broadcast} {slot}.",
        false,
    ),
    stage(text!("held"), "{Who} {who:holds|hold} {slot} back.", false),
    stage(
        text!("delivered"),
        "{Who} {who:delivers|deliver} {slot}.",
        true,
    ),
];
