//! The specification of Nakamoto consensus: miners, the action `mine`, attacks and reported steps.

pub(crate) mod closed_forms;
pub(crate) mod comparable;
pub(crate) mod metrics;
mod properties;
pub(crate) mod settings;

use crate::attacker::Strategy;
use crate::block::name_in;
use crate::node::Node;
use crate::stage::illustration::illustrate;
use crate::{message, rules};
use quorumscope_engine::fault::{Behaviour, Fault};
use quorumscope_engine::model::extensions::{ACTION, Extensions};
use quorumscope_engine::model::knob::{Args, NodeFilter, Parameter, ParameterType};
use quorumscope_engine::model::membership::Role;
use quorumscope_engine::model::spec::{Sentences, Spec, Stage, Words};
use quorumscope_engine::shared::stages::stage;
use quorumscope_engine::{t, text};

/// Proof of work and the longest chain.
pub const SPEC: &Spec = &Spec {
    title: "Nakamoto consensus",
    says: "Miners find blocks at random, in proportion to their power, and each extends the longest chain that it knows.",
    asks: "How can nodes agree without knowing who takes part?",
    source: rules::NAKAMOTO,
    roles: &[Role {
        name: text!("miner"),
        title: "Miners",
        plural: text!("miners"),
        letter: 'M',
        bounds: (2, settings::MAX_MINERS),
        usual: 5,
        ..Role::SERVES
    }],
    kinds: message::KINDS,
    path: &["block"],
    rules: rules::ALL,
    stages: STAGES,
    words: Words {
        slot: Some(text!("height")),
        done: "blocks in the chain",
        ..Words::NONE
    },
    sentences: Sentences {
        slot: "[{value} at ]height {slot}",
        ..Sentences::PLAIN
    },
    knobs: settings::PARAMETERS,
    meant: settings::derived_default,
    check: settings::check,
    behaviours: &[&DOUBLE_SPEND, &SELFISH],
    no_lies: "every miner can verify a block and its proof of work",
    promises: properties::ALL,
    workload: &[],
    ..Spec::bare::<Node>("nakamoto")
};

pub(super) const EXTENSIONS: &Extensions = &Extensions::NONE
    // Selfish mining is about the share of the blocks. Reorganizations are its means.
    .trade_off(|run| {
        matches!(&run.script[..], [only] if only.args.name("behaviour") == Some("selfish"))
            .then_some("finality")
    })
    .value_hue(|_, _, it| {
        Some(crate::stage::block_hue(crate::block::BlockId::in_label(
            it.label,
        )))
    })
    .actions(&[&MINE])
    .node_settings(settings::with_attackers_miner)
    .illustration(Some(illustrate))
    .value_name(name_in)
    .mark(|stage, label| match stage {
        FOUND => name_in(label.digest),
        REORGANIZED => Some(t!("drops {block}", block = name_in(label.digest)?)),
        _ => None,
    });

const MINE: Fault = Fault {
    name: "mine",
    title: "Find a block",
    noun: "the block",
    says: "The miner finds a block on its tip now, whatever its power.",
    tells: |_| "{Node} completes a proof of work.",
    knobs: &[Parameter::required(
        "node",
        ParameterType::Node(NodeFilter::Any),
        "The miner that finds it.",
    )],
    fits: |spec| spec.name == "nakamoto",
    ..ACTION
};

const DOUBLE_SPEND: Behaviour = Behaviour::strategy("double-spend")
    .title("Double spend")
    .description("Mines a secret branch to undo a confirmed payment.")
    .parameters(&[Parameter::optional(
        "give_up",
        ParameterType::Number { min: 1, max: 1000 },
        "It abandons its branch when it is this many blocks behind. Default: 10.",
    )
    .titled("Give up when behind by")]);

const SELFISH: Behaviour = Behaviour::strategy("selfish")
    .title("Selfish mining")
    .description("Withholds its blocks until they make honest blocks stale.");

/// The strategy that a `corrupt` action selects.
pub(crate) fn strategy(behaviour: &str, args: &Args) -> Strategy {
    match behaviour == SELFISH.name {
        true => Strategy::Selfish,
        false => Strategy::DoubleSpend {
            give_up: args.number("give_up").unwrap_or(10) as u32,
        },
    }
}

/// The steps that miners report, as indices into [`STAGES`]. These two name the new tip.
pub(super) const FOUND: u8 = 0;
pub(super) const EXTENDED: u8 = 1;
/// Its label names the lowest dropped block, and its `votes` are the number of dropped blocks.
pub(super) const REORGANIZED: u8 = 2;

const STAGES: &[Stage] = &[
    stage(
        text!("found"),
        "{Who} {who:finds|find} block {value} at height {slot}.",
        false,
    ),
    stage(
        text!("extended"),
        "{Who} {who:mines|mine} on top of block {value}.",
        false,
    ),
    stage(
        text!("reorganized"),
        "{Who} {who:switches|switch} branches and {who:drops|drop} {votes:block|# blocks, starting with} {value}.",
        false,
    ),
];
