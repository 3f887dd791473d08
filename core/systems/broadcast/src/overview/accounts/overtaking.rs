//! The account of an answer that overtakes its question.
//!
//! One node broadcasts a question, and another node answers it. A slow link makes the answer reach
//! a third node, the recipient, first. The captioned steps show whether the recipient holds the
//! answer back or delivers it too early.

use crate::kinds;
use crate::message::Id;
use crate::spec::settings::{self, Algorithm};
use crate::spec::stages::index::{BROADCAST, DELIVERED, HELD};
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::shared::stages::claimed;
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, Rendered, say};
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;

pub(super) const ACCOUNT: WrittenAccount =
    WrittenAccount::new(&["broadcast-question"], &[order_of_delivery])
        .given(is_dialogue)
        .after(STEPS)
        .concluding();

const STEPS: &[WrittenStep] = &[
    WrittenStep::showing(Trigger::Send(kinds::DATA.name), |moment| {
        let template = text!("{Sender} broadcasts a question. Its link to {node} is slow.");
        broadcast(moment, template)
    }),
    WrittenStep::showing(Trigger::Send(kinds::DATA.name), |moment| {
        let template = text!("{Sender} has delivered the question, and broadcasts the answer.");
        let [question, answer] = broadcasts(moment.world)?;
        let delivered = ids(moment.world, answer.origin(), DELIVERED);
        broadcast(moment, template).filter(|_| delivered == [question, answer])
    }),
    WrittenStep::showing(
        Trigger::Where(|event, _| id_at(event, HELD).is_some()),
        |StepContext { world, event, at, .. }| {
            let template = text!(
                "The answer reaches {node} first. Its vector shows that the question is missing, so {node} holds it back."
            );
            let mut step = AccountStep::naming(at, about_recipient(world, template)?);
            // The question is still on its way, and must not fade.
            let [question, _] = broadcasts(world)?;
            step.nodes.push(question.origin());
            (event.node == recipient(world)?).then_some(step)
        },
    )
    .optional(),
];

/// Returns whether the script consists of a slow link, a question and an answer, under an algorithm
/// that sends them straight to each node.
fn is_dialogue(world: &dyn World) -> bool {
    let scenario = world.scenario();
    let [slow, question, answer] = &scenario.script[..] else {
        return false;
    };
    let algorithm = settings::read(&scenario.settings).algorithm;
    [Algorithm::BestEffort, Algorithm::Fifo, Algorithm::Causal].contains(&algorithm)
        && slow.fault.name == "slow"
        && slow.args.node("from") == question.args.node("node")
        && question.args.name("content") == Some("question")
        && answer.args.name("content") == Some("answer")
        && question.at < answer.at
}

/// Returns the node at the receiving end of the slow link.
fn recipient(world: &dyn World) -> Option<NodeId> {
    world.scenario().script.first()?.args.node("to")
}

fn about_recipient(world: &dyn World, template: &str) -> Option<Rendered> {
    let fields = Fields::new(&world.scenario().membership).node("node", recipient(world)?);
    Some(say(template, &fields))
}

/// Builds the step about a broadcast, which points at the recipient as well as the sender.
fn broadcast(
    StepContext { world, event, .. }: StepContext<'_>,
    template: &str,
) -> Option<AccountStep> {
    let fields = Fields::new(&world.scenario().membership)
        .node("sender", event.node)
        .node("node", recipient(world)?);
    let mut step = AccountStep::about(event, world.scenario(), say(template, &fields).text);
    step.nodes.extend(recipient(world));
    Some(step)
}

/// Returns the broadcast that reaches the stage `wanted` in this event, if any.
fn id_at(event: &Event, wanted: u8) -> Option<Id> {
    let EventKind::Claimed(claim) = &event.kind else {
        return None;
    };
    let (stage, label) = claimed(claim)?;
    (stage == wanted).then(|| Id::in_label(label))
}

/// Returns the broadcasts that reach a stage at a node, in order.
fn ids(world: &dyn World, node: NodeId, stage: u8) -> Vec<Id> {
    let events = world.event_log().events.iter();
    let node_events = events.filter(|event| event.node == node);
    Vec::from_iter(node_events.filter_map(|event| id_at(event, stage)))
}

/// Returns the question and the answer, or `None` unless the run has exactly two broadcasts.
fn broadcasts(world: &dyn World) -> Option<[Id; 2]> {
    let events = world.event_log().events.iter();
    let ids = Vec::from_iter(events.filter_map(|event| id_at(event, BROADCAST)));
    ids.try_into().ok()
}

/// Returns the closing step, which says which message the recipient delivered first. Returns `None`
/// unless the run shows that the answer arrived first.
fn order_of_delivery(world: &dyn World) -> Option<AccountStep> {
    let [question, answer] = broadcasts(world)?;
    let node = recipient(world)?;
    let delivered = ids(world, node, DELIVERED);
    let template = if delivered == [answer, question] {
        text!("{Node} delivers the answer before the question, because nothing holds it back.")
    } else if delivered == [question, answer] && ids(world, node, HELD) == [answer] {
        text!(
            "{Node} held the answer until the question arrived. With causal broadcast, an answer may arrive first, but is never delivered first."
        )
    } else {
        return None;
    };
    Some(AccountStep::naming(
        world.now(),
        about_recipient(world, template)?,
    ))
}
