//! The specification of the snapshot system: its node role, reported steps and engine extensions.

pub(super) mod actions;
pub(super) mod metrics;
pub(super) mod properties;
pub(crate) mod settings;

use super::message::amount_in;
use super::{Node, message, rules};
use quorumscope_engine::model::extensions::{Cuts, Extensions};
use quorumscope_engine::model::membership::Role;
use quorumscope_engine::model::spec::{Sentences, Spec, Stage, Words};
use quorumscope_engine::shared::stages::stage;
use quorumscope_engine::{t, text};

/// The Chandy-Lamport algorithm over money transfers.
pub const SPEC: &Spec = &Spec {
    title: "Global snapshots (Chandy-Lamport)",
    says: "Nodes transfer money while markers record a consistent global state: every balance, and all money in flight.",
    asks: "How do you count a bank's money while transfers are in flight?",
    source: rules::PAPER,
    roles: &[Role {
        bounds: (2, 20),
        usual: 3,
        ..Role::SERVES
    }],
    kinds: message::KINDS,
    path: &["transfer", "marker"],
    rules: rules::ALL,
    stages: STAGES,
    words: Words {
        done: "snapshots complete",
        ..Words::NONE
    },
    sentences: Sentences {
        slot: "an amount of {value}",
        round: "snapshot {round}",
        ..Sentences::PLAIN
    },
    knobs: settings::PARAMETERS,
    check: settings::check,
    no_lies: "the algorithm assumes that every node follows it",
    promises: properties::ALL,
    workload: &[],
    ..Spec::bare::<Node>("snapshot")
};

pub(super) const EXTENSIONS: &Extensions = &Extensions::NONE
    .actions(&[&actions::TRANSFER, &actions::SNAPSHOT])
    .fifo(|_| true)
    .value_name(|amount| Some(money(amount)))
    .mark(|stage, label| match stage {
        RECORDED => Some(t!("records {some}", some = money(amount_in(label)))),
        IN_CHANNEL => Some(t!("in channel: {some}", some = money(amount_in(label)))),
        _ => None,
    })
    .cuts(Some(Cuts {
        stage: RECORDED,
        kind: 0,
    }));

pub(super) fn money(amount: u64) -> String {
    format!("${amount}")
}

/// The steps that nodes report to the checkers, as indices into [`STAGES`]. For `RECEIVED`, the
/// `Label` holds the sender's ID in place of a snapshot ID.
pub(super) const RECEIVED: u8 = 0;
pub(super) const RECORDED: u8 = 1;
pub(super) const IN_CHANNEL: u8 = 2;
pub(super) const COMPLETE: u8 = 3;

const STAGES: &[Stage] = &[
    stage(
        text!("received"),
        "{Who} {who:receives|receive} {value}.",
        false,
    ),
    stage(
        text!("recorded"),
        "{Who} {who:records|record} a balance of {value} for snapshot {round}.",
        true,
    ),
    stage(
        text!("in-channel"),
        "{Who} {who:records|record} {value} as channel state: it arrived before that channel's marker.",
        false,
    ),
    stage(
        text!("complete"),
        "{Who} {who:has|have} finished recording for snapshot {round}.",
        true,
    ),
];
