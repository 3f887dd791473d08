//! The account (a few captioned steps that explain a run) of a double spend that fails because the
//! attacker has too little power.

use crate::spec::metrics;
use crate::spec::settings::{Settings, percent};
use crate::{kinds, rules};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(crate) const ACCOUNTS: &[WrittenAccount] =
    &[
        WrittenAccount::new(&["nakamoto-attacker"], &[attacker_falls_behind])
            .given(|world| weak_attacker(world).is_some())
            .after(RACE)
            .concluding(),
    ];

const RACE: &[WrittenStep] = &[
    WrittenStep::showing(Trigger::Start, |moment| {
        let sentence = t!(
            "Nobody votes. Proof of work picks the miner of each block at random, in proportion to its computing power."
        );
        Some(AccountStep::new(moment.at, sentence))
    }),
    WrittenStep::showing(
        Trigger::Rule(rules::BEGIN.name),
        |StepContext { world, at, .. }| {
            let template = text!(
                "{Node} tries to spend a coin twice: it pays a merchant, and mines a secret branch without that payment."
            );
            Some(AccountStep::new(at, about_attacker(world, template)?))
        },
    ),
    WrittenStep::showing(Trigger::Send(kinds::BLOCK.name), |moment| {
        let sentence = t!(
            "Honest miners extend the longest chain that they know, whoever mined it. To win, the secret branch must grow longer."
        );
        Some(AccountStep::new(moment.at, sentence))
    }),
];

/// Returns the only attacker and its percentage of the power, if it has a minority and nothing else
/// is scripted.
fn weak_attacker(world: &dyn World) -> Option<(NodeId, u32)> {
    let scenario = world.scenario();
    let node = scenario.byzantine_by(scenario.until).next()?;
    let share = percent(Settings::of(scenario).share([node]));
    (scenario.script.len() == 1 && share < 50).then_some((node, share))
}

/// Fills in the template's `node` and `share` with the attacker and its percentage of the power.
fn about_attacker(world: &dyn World, template: &str) -> Option<String> {
    let (node, share) = weak_attacker(world)?;
    let fields = Fields::new(&world.scenario().membership)
        .node("node", node)
        .number("share", share);
    Some(say(template, &fields).text)
}

/// Returns the closing step, if no attempt succeeds. The step lies just before the block that ends
/// the first attempt, so that the secret branch is still visible.
fn attacker_falls_behind(world: &dyn World) -> Option<AccountStep> {
    let events = &world.event_log().events;
    let end = events
        .iter()
        .position(|event| Trigger::Rule(rules::GIVE_UP.name).is(event, world))?;
    let mut earlier = events[..end].iter();
    let last_block = earlier.rfind(|event| Trigger::Send(kinds::BLOCK.name).is(event, world))?;
    let at = Time(last_block.at.0.saturating_sub(1));
    let template = text!(
        "The longest chain wins, so power counts, not identities. With {share} % of the power, {node} falls behind, and its double spend fails."
    );
    let sentence = about_attacker(world, template)?;
    (metrics::double_spends(world) == 0).then(|| AccountStep::new(at, sentence))
}
