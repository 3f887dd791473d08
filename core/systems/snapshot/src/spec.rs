//! The specification of the snapshot system, which tells the engine how to run it: its one node
//! role, messages, settings, script actions and properties.

pub(super) mod actions;
pub(super) mod metrics;
pub(super) mod properties;
pub(crate) mod settings;
pub(crate) mod stages;

use super::message::amount_in;
use super::{Node, rules};
use crate::kinds;
use crate::spec::stages::index::{IN_CHANNEL, RECORDED};
use quorumscope_engine::model::spec::{CutDefinition, Sentences, Spec, Words};
use quorumscope_engine::primitives::membership::Role;
use quorumscope_engine::t;

/// The Chandy-Lamport algorithm over money transfers.
pub const SPEC: &Spec = &Spec::bare::<Node>("snapshot")
    .title("Global snapshots (Chandy-Lamport)")
    .description(
        "Nodes transfer money while markers record a consistent global state: every balance, and \
         all money in flight.",
    )
    .question("How do you count a bank's money while transfers are in flight?")
    .source(rules::PAPER)
    .roles(&[Role {
        bounds: (2, 20),
        ..Role::SERVES.default_count(3)
    }])
    .message_kinds(kinds::KINDS)
    .normal_path(&[kinds::TRANSFER.name, kinds::MARKER.name])
    .rules(rules::ALL)
    .stages(stages::STAGES)
    .terminology(Words {
        done: "snapshots complete",
        ..Words::NONE
    })
    .narration(Sentences {
        slot: "an amount of {value}",
        round: "snapshot {round}",
        ..Sentences::PLAIN
    })
    .parameters(settings::PARAMETERS)
    .validator(settings::check)
    .why_no_false_messages("the algorithm assumes that every node follows it")
    .properties(properties::ALL)
    .workload(&[])
    .actions(&[&actions::TRANSFER, &actions::SNAPSHOT])
    .fifo(|_| true)
    .value_name(|amount| Some(money(amount)))
    .mark(|stage, label| match stage {
        RECORDED => Some(t!("records {some}", some = money(amount_in(label)))),
        IN_CHANNEL => Some(t!("in channel: {some}", some = money(amount_in(label)))),
        _ => None,
    })
    .cuts(Some(CutDefinition {
        stage: RECORDED,
        kind: crate::kinds::index::TRANSFER,
    }));

pub(super) fn money(amount: u64) -> String {
    format!("${amount}")
}
