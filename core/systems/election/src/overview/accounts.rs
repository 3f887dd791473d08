//! The account of a crashed leader that the bully algorithm replaces.
//!
//! An account explains a run in a few captioned steps. These steps cover the first election, the
//! leader's crash, the probe that times out, the challenges, and the win of the next highest node.
//! The account applies only if the run really goes that way.

use crate::node::Node;
use crate::spec::settings::{Algorithm, Settings};
use crate::spec::stages::index::{ADOPTED, ELECTED};
use crate::{kinds, rules};
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::shared::stages::claimed;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(crate) const ACCOUNTS: &[WrittenAccount] =
    &[
        WrittenAccount::new(&["election-failover"], &[next_highest_leads])
            .given(has_only_one_crash)
            .after(FAILOVER)
            .concluding(),
    ];

const FAILOVER: &[WrittenStep] = &[
    WrittenStep::showing(
        Trigger::Send(kinds::ELECTION.name),
        |StepContext { world, at, .. }| {
            let template = text!(
                "The nodes elect the one with the highest identifier, {node}, as their leader."
            );
            Some(AccountStep::new(
                at,
                about(world, crashed_highest(world)?, template),
            ))
        },
    ),
    WrittenStep::showing(
        Trigger::Action(names::CRASH),
        |StepContext { world, at, .. }| {
            let leader = reaching(world, ELECTED)
                .next()
                .filter(|win| win.at < at)?
                .node;
            let template =
                text!("The leader, {node}, crashes. The others can only find out by probing it.");
            Some(AccountStep::new(at, about(world, leader, template)))
        },
    ),
    WrittenStep::showing(Trigger::Rule(rules::SUSPECT.name), |moment| {
        let sentence = t!(
            "A probe times out. Each node that notices starts an election: it challenges all higher nodes."
        );
        Some(AccountStep::new(moment.at, sentence))
    }),
    WrittenStep::showing(Trigger::Send(kinds::OK.name), |moment| {
        let sentence =
            t!("A live node replies ok to every lower challenger, which then gives up and waits.");
        Some(AccountStep::new(moment.at, sentence))
    }),
    WrittenStep::at(Trigger::Rule(rules::UNOPPOSED.name), |moment| {
        let template = text!("No higher node replies to {node}, so it announces that it has won.");
        Some(about(moment.world, moment.event.node, template))
    }),
];

/// Fills in a sentence template, with this node as `{node}`.
fn about(world: &dyn World, node: NodeId, template: &str) -> String {
    let fields = Fields::new(&world.scenario().membership).node("node", node);
    say(template, &fields).text
}

/// Returns the events in which any node reaches this stage.
fn reaching(world: &dyn World, stage: u8) -> impl Iterator<Item = &Event> {
    let events = world.event_log().events.iter();
    events.filter(move |event| match &event.kind {
        EventKind::Claimed(claim) => claimed(claim).is_some_and(|(reached, _)| reached == stage),
        _ => false,
    })
}

/// Returns whether the run uses the bully algorithm, and a crash is the only action of its script.
fn has_only_one_crash(world: &dyn World) -> bool {
    let scenario = world.scenario();
    let actions = scenario.script.iter().map(|action| action.fault.name);
    actions.eq([names::CRASH])
        && Settings::read(&scenario.settings, &scenario.membership).algorithm == Algorithm::Bully
}

/// Returns the node with the highest identifier, if it is down at the end of the run.
fn crashed_highest(world: &dyn World) -> Option<NodeId> {
    let nodes = world.node_states::<Node>()?.iter();
    let highest = nodes.max_by_key(|node| node.identifier)?.context.id();
    (!world.node_status(highest).up).then_some(highest)
}

/// Returns the closing step, if exactly the highest node and then the next highest have won, and
/// all live nodes follow the second winner.
fn next_highest_leads(world: &dyn World) -> Option<AccountStep> {
    let crashed = crashed_highest(world)?;
    let nodes = world.node_states::<Node>()?.iter();
    let mut live = nodes.filter(|node| node.context.id() != crashed);
    let highest = live.clone().max_by_key(|node| node.identifier)?;
    let winner = highest.context.id();
    let winners = reaching(world, ELECTED).map(|win| win.node);
    if !winners.eq([crashed, winner]) || !live.all(|node| node.leader == Some(winner)) {
        return None;
    }
    let at = reaching(world, ADOPTED).last()?.at;
    let template = text!(
        "{Node} replaces the crashed leader. Only the highest live node gets no reply to its challenge, so only it wins."
    );
    Some(AccountStep::new(at, about(world, winner, template)))
}
