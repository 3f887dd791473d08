//! The account (a few captioned steps that explain a run) of how anti-entropy spreads one update to
//! all nodes.
//!
//! The steps follow the phases of an epidemic: the update, the first calls, exponential growth, and
//! the last few nodes.

use crate::rules;
use crate::spec::delivery::Delivery;
use crate::spec::settings::{Settings, Spread};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

/// The smallest cluster that gets this account. With fewer nodes, an epidemic has no distinct
/// phases.
const MIN_NODES: u16 = 16;

pub(crate) const ACCOUNTS: &[WrittenAccount] =
    &[WrittenAccount::new(&["gossip-push"], &[all_converge])
        .given(spreads_one_update)
        .after(EPIDEMIC)
        .concluding()];

const EPIDEMIC: &[WrittenStep] = &[
    WrittenStep::at(Trigger::Where(|event, _| is_news(event)), |moment| {
        let fields =
            Fields::new(&moment.world.scenario().membership).node("node", moment.event.node);
        let template = text!("{Node} accepts an update at once, without asking any other node.");
        Some(say(template, &fields).text)
    }),
    WrittenStep::showing(Trigger::Rule(rules::CALL.name), |moment| {
        let sentence = t!(
            "In each round, every node calls one random peer. A node that receives a state merges it into its own."
        );
        Some(AccountStep::new(moment.at, sentence))
    }),
    WrittenStep::showing(
        Trigger::Where(|event, world| has_reached(event, world, 1)),
        |moment| {
            let sentence = t!(
                "Every node that has the update passes it on, so at first it spreads exponentially."
            );
            Some(AccountStep::new(moment.at, sentence))
        },
    ),
    WrittenStep::showing(
        Trigger::Where(|event, world| has_reached(event, world, 6)),
        last_phase,
    ),
];

/// Returns whether the account fits the run: anti-entropy spreads a single update through a large
/// enough cluster, with no scripted actions.
fn spreads_one_update(world: &dyn World) -> bool {
    let scenario = world.scenario();
    let settings = Settings::read(&scenario.settings, &scenario.membership);
    scenario.script.is_empty()
        && settings.spread != Spread::Rumour
        && settings.updates == 1
        && settings.nodes >= MIN_NODES
}

/// Returns whether the event changes a node's state.
const fn is_news(event: &Event) -> bool {
    matches!(event.kind, EventKind::Claimed(_))
}

/// Returns the times at which nodes received the update, leaving out the nodes that never did.
fn infections(delivery: &Delivery) -> impl Iterator<Item = Time> {
    let infected = delivery.infections.iter().flatten();
    infected.map(|infection| infection.at)
}

/// Returns whether this event changes a state, and at least `eighths`/8 of the nodes have the
/// update by then.
fn has_reached(event: &Event, world: &dyn World, eighths: usize) -> bool {
    is_news(event)
        && world.checker::<Delivery>().is_some_and(|delivery| {
            let infected = infections(delivery).filter(|at| *at <= event.at);
            8 * infected.count() >= eighths * delivery.infections.len()
        })
}

/// Returns the step that explains how the update reaches the last nodes.
fn last_phase(StepContext { world, at, .. }: StepContext<'_>) -> Option<AccountStep> {
    let sentence = match world.checker::<Delivery>()?.settings.spread {
        Spread::Push => t!(
            "Most pushes now reach a node that already has the update, so the spread slows down."
        ),
        _ => t!("Most peers now have the update, so a node that lacks it soon pulls it from one."),
    };
    Some(AccountStep::new(at, sentence))
}

/// Returns the closing step, if all nodes have the update and hence the same state.
fn all_converge(world: &dyn World) -> Option<AccountStep> {
    let delivery = world.checker::<Delivery>()?;
    let mut states = delivery.live_states();
    let first = states.next()?;
    let is_converged = states.all(|state| state.digest == first.digest);
    let sentence = t!(
        "After {rounds:# round|# rounds}, all {count} nodes have the same state. Random calls and merges were enough: no leader, no quorum.",
        rounds = delivery.rounds().filter(|_| is_converged)?,
        count = delivery.settings.nodes
    );
    Some(AccountStep::new(infections(delivery).max()?, sentence))
}
