//! The specification of Nakamoto consensus: miners, the action `mine`, attacks and reported steps.

pub(crate) mod closed_forms;
pub(crate) mod comparable;
pub(crate) mod metrics;
pub(crate) mod properties;
pub(crate) mod settings;
pub(crate) mod stages;

use crate::attacker::Strategy;
use crate::block::name_in;
use crate::node::Node;
use crate::spec::stages::index::{FOUND, REORGANIZED};
use crate::stage::illustration::illustrate;
use crate::{kinds, rules};
use quorumscope_engine::fault::{Behaviour, Fault};
use quorumscope_engine::model::parameter::{Args, DefaultValue, Parameter, ParameterType};
use quorumscope_engine::model::spec::{ACTION, Sentences, Spec, Words};
use quorumscope_engine::primitives::membership::{NodeFilter, Role};
use quorumscope_engine::{t, text};

/// Proof of work and the longest chain.
pub const SPEC: &Spec = &Spec::bare::<Node>("nakamoto")
    .title("Nakamoto consensus")
    .description(
        "Miners find blocks at random, in proportion to their power, and each extends the longest \
         chain that it knows.",
    )
    .question("How can nodes agree without knowing who takes part?")
    .source(rules::NAKAMOTO)
    .roles(&[Role {
        name: text!("miner"),
        title: "Miners",
        plural: text!("miners"),
        letter: 'M',
        bounds: (2, settings::MAX_MINERS),
        ..Role::SERVES.default_count(5)
    }])
    .message_kinds(kinds::KINDS)
    .normal_path(&[kinds::BLOCK.name])
    .rules(rules::ALL)
    .stages(stages::STAGES)
    .terminology(Words {
        slot: Some(text!("height")),
        done: "blocks in the chain",
        ..Words::NONE
    })
    .narration(Sentences {
        slot: "[{value} at ]height {slot}",
        ..Sentences::PLAIN
    })
    .parameters(settings::PARAMETERS)
    .derived_default(settings::derived_default)
    .validator(settings::check)
    .behaviours(&[&DOUBLE_SPEND, &SELFISH])
    .why_no_false_messages("every miner can verify a block and its proof of work")
    .properties(properties::ALL)
    .workload(&[])
    // Selfish mining aims at a larger share of the blocks. Reorganizations are only its means, so
    // finality is the trade-off.
    .trade_off(|run| {
        matches!(&run.script[..], [only] if only.args.name("behaviour") == Some("selfish"))
            .then_some(properties::FINALITY.name)
    })
    .value_hue(|_, _, message| {
        Some(crate::stage::block_hue(crate::block::BlockId::in_label(
            message.label,
        )))
    })
    .actions(&[&MINE])
    .phrases(&[("give_up", text!("giving up at a lag of {value}"))])
    .node_settings(settings::with_attackers_miner)
    .illustration(Some(illustrate))
    .value_name(name_in)
    .mark(|stage, label| match stage {
        FOUND => name_in(label.digest),
        REORGANIZED => Some(t!("drops {block}", block = name_in(label.digest)?)),
        _ => None,
    });

const MINE: Fault = ACTION
    .name("mine")
    .title("Find a block")
    .noun("the block")
    .description("The miner finds a block on its tip now, whatever its power.")
    .start_template(|_| "{Node} completes a proof of work.")
    .parameters(
        &[Parameter::new("node", ParameterType::Node(NodeFilter::Any))
            .description("The miner that finds it.")],
    )
    .applies_to(|spec| spec.name == "nakamoto");

const DOUBLE_SPEND: Behaviour = Behaviour::strategy("double-spend")
    .title("Double spend")
    .misdeed("{Who} {who:was a traitor|were traitors} and tried to spend a coin twice.")
    .description("Mines a secret branch to undo a confirmed payment.")
    .parameters(&[
        Parameter::new("give_up", ParameterType::Number { min: 1, max: 1000 })
            .title("Give up when behind by")
            .description("It abandons its branch when it is this many blocks behind. Default: 10.")
            .default_value(DefaultValue::Nothing),
    ]);

const SELFISH: Behaviour = Behaviour::strategy("selfish")
    .title("Selfish mining")
    .misdeed("{Who} {who:was a traitor|were traitors} and kept new blocks secret.")
    .description("Withholds its blocks until they make honest blocks stale.");

/// Returns the strategy that a `corrupt` action selects.
pub(crate) fn strategy(behaviour: &str, args: &Args) -> Strategy {
    if behaviour == SELFISH.name {
        Strategy::Selfish
    } else {
        Strategy::DoubleSpend {
            give_up: args.number("give_up").unwrap_or(10) as u32,
        }
    }
}
