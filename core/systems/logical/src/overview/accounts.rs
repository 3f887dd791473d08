//! The account (a few captioned steps that explain a run) of how vector clocks order events when
//! there are no faults.
//!
//! The steps show two concurrent events, a send, its receipt and a chain of messages. The closing
//! step compares the nodes' final vectors.

use crate::kinds;
use crate::labels::StampedEvent;
use crate::message::format_vector;
use crate::stage::SHORT_VECTOR;
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::model::protocol::{LogSlot, NodeId};
use quorumscope_engine::model::removable::removed;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(crate) const ACCOUNTS: &[WrittenAccount] =
    &[WrittenAccount::new(&["vector-tells"], &[last_events])
        .given(|world| {
            let scenario = world.scenario();
            let mut script = scenario.script.iter();
            script.all(|action| action.fault.name == "event")
                && removed(&scenario.settings).is_none()
                && scenario.membership.total() <= SHORT_VECTOR
        })
        .after(STEPS)
        .concluding()];

const STEPS: &[WrittenStep] = &[
    WrittenStep::at(Trigger::Where(|event, _| stamp(event).is_some()), first),
    WrittenStep::showing(Trigger::Where(|event, _| stamp(event).is_some()), second),
    WrittenStep::showing(Trigger::Send(kinds::MESSAGE.name), send),
    WrittenStep::showing(Trigger::Where(|event, _| is_receipt(event)), receipt),
    WrittenStep::showing(Trigger::Send(kinds::MESSAGE.name), chain).optional(),
];

/// Returns the timestamps that a trace event reports, if it is an event of a node's clocks.
fn stamp(event: &Event) -> Option<StampedEvent> {
    match &event.kind {
        EventKind::Claimed(claim) => StampedEvent::in_claim(claim),
        _ => None,
    }
}

fn is_receipt(event: &Event) -> bool {
    stamp(event).is_some_and(|stamp| stamp.send.is_some())
}

/// Reads the vector clock from an entry of a node's log.
fn entries(cell: &LogSlot) -> Vec<u32> {
    let (_, vector) = &cell.votes[0];
    Vec::from_iter(vector.iter().map(|(_, count)| *count as u32))
}

/// Returns the vector clock of the node's event with this `number`, counted from 1.
fn vector(world: &dyn World, node: NodeId, number: u64) -> Option<Vec<u32>> {
    let log = world.details(node).log;
    log.iter().find(|cell| cell.slot == number).map(entries)
}

/// Returns the template fields `node` and `vector` for the node's event with this `number`.
fn fields(world: &dyn World, node: NodeId, number: u64) -> Option<Fields<'_>> {
    let fields = Fields::new(&world.scenario().membership).node("node", node);
    Some(fields.text("vector", format_vector(&vector(world, node, number)?)))
}

/// Returns the caption of the run's first event.
fn first(StepContext { world, event, .. }: StepContext<'_>) -> Option<String> {
    let template = text!(
        "{Node} has an event, and counts it in its vector clock: {vector}, with one entry for each node."
    );
    Some(say(template, &fields(world, event.node, 1)?).text)
}

/// Returns the step that shows the first two events to be concurrent. Returns `None` if the second
/// event is at the same node as the first, or is a receipt.
fn second(
    StepContext {
        world, event, at, ..
    }: StepContext<'_>,
) -> Option<AccountStep> {
    let mut events = world.event_log().events.iter();
    let first = events.find(|earlier| stamp(earlier).is_some())?;
    let template = text!(
        "{Node} has an event too: {vector}. No message links the two, so no node can tell which came first."
    );
    let mut step = AccountStep::naming(at, say(template, &fields(world, event.node, 1)?));
    step.nodes.push(first.node);
    (first.node != event.node && !is_receipt(event)).then_some(step)
}

/// Returns the step in which a message carries its sender's vector clock.
fn send(StepContext { world, event, .. }: StepContext<'_>) -> Option<AccountStep> {
    let EventKind::Sent { label, .. } = event.kind else {
        return None;
    };
    let template = text!("{Node} sends a message, which carries its vector clock: {vector}.");
    let sentence = say(template, &fields(world, event.node, label.sequence)?);
    Some(AccountStep::about(event, world.scenario(), sentence.text))
}

/// Returns the step in which a receiver merges a message's vector into its own.
fn receipt(
    StepContext {
        world, event, at, ..
    }: StepContext<'_>,
) -> Option<AccountStep> {
    let stamp = stamp(event)?;
    let (sender, number) = stamp.send?;
    let sent = format_vector(&vector(world, sender, number.into())?);
    let fields = fields(world, event.node, stamp.number)?.text("sent", sent);
    let template = text!(
        "{Node} takes the maximum of each entry, and counts the receipt. Its {vector} now shows that {sent} came first."
    );
    let mut step = AccountStep::naming(at, say(template, &fields));
    step.nodes.push(sender);
    Some(step)
}

/// Returns the step that highlights a message together with the messages sent in its causal past.
fn chain(StepContext { world, event, .. }: StepContext<'_>) -> Option<AccountStep> {
    let EventKind::Sent { label, .. } = event.kind else {
        return None;
    };
    let sent = vector(world, event.node, label.sequence)?;
    let sentence = t!(
        "Each message passes on all that its sender knows, so a chain of messages orders events too."
    );
    let step = AccountStep::new(event.at, sentence);
    Some(step.with_messages(world, &|transit| {
        transit.label.sequence <= u64::from(sent[transit.from.index()])
    }))
}

/// Returns the closing step, which compares the last events of three nodes.
///
/// The first event must precede the second and be concurrent with the third. The cards show these
/// three vectors at the end of the run.
fn last_events(world: &dyn World) -> Option<AccountStep> {
    let nodes = (0..world.scenario().membership.total()).map(NodeId);
    let last_of = |node| world.details(node).log.last().map(entries);
    let last_vectors = Vec::from_iter(nodes.clone().filter_map(last_of));
    let precedes = |one: &[u32], other: &[u32]| {
        let mut pairs = one.iter().zip(other);
        pairs.all(|(own, theirs)| own <= theirs)
    };
    last_vectors.iter().find_map(|one| {
        // Among the vectors that do not precede this one, find one that follows it and one that is
        // concurrent with it.
        let mut others = last_vectors.iter().filter(|other| !precedes(other, one));
        let later = others.clone().find(|other| precedes(one, other))?;
        let concurrent = others.find(|other| !precedes(one, other))?;
        let sentence = t!(
            "{one} happened before {later}: none of its entries is greater. But {one} and {concurrent} each lead in some entry: they are concurrent, and neither came first.",
            one = format_vector(one),
            later = format_vector(later),
            concurrent = format_vector(concurrent)
        );
        // A node's last event can precede another node's event only by sending a message, so
        // highlight that message.
        let sender = nodes.clone().find(|node| last_of(*node).as_ref() == Some(one))?;
        let mut step = AccountStep::new(world.now(), sentence).with_messages(world, &|transit| {
            transit.from == sender && transit.label.sequence == u64::from(one[sender.index()])
        });
        // The concurrent event is at a third node, which must not fade.
        step.nodes.clear();
        Some(step)
    })
}
