//! The account (a few captioned steps that explain a run) of Ricart-Agrawala under contention.
//!
//! The steps follow the first node to enter: its request, its entry, the replies that it defers,
//! and the handover when it leaves.

use super::is_faultless;
use crate::spec::metrics::record;
use crate::spec::settings::Algorithm;
use crate::spec::stages::index::{ENTERED, EXITED};
use crate::{kinds, rules};
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::model::removable::removed;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::{Event, EventKind, Recipients, event_index};
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(super) const ACCOUNT: WrittenAccount =
    WrittenAccount::new(&["mutex-contention"], &[one_at_a_time])
        .given(|world| {
            let settings = &world.scenario().settings;
            Algorithm::of(settings) == Algorithm::RicartAgrawala
                && removed(settings).is_none()
                && is_faultless(world)
        })
        .after(STEPS)
        .concluding();

const STEPS: &[WrittenStep] = &[
    WrittenStep::at(Trigger::Where(is_winning_request), |moment| {
        let template = text!(
            "{Node} wants the lock. It sends a timestamped request to every other node, and waits for their replies."
        );
        Some(say(template, &fields(moment)).text)
    }),
    WrittenStep::at(
        Trigger::Where(|event, _| reaches(event, ENTERED)),
        |moment| {
            let template = text!("All others have replied, so {node} enters the critical section.");
            Some(say(template, &fields(moment)).text)
        },
    ),
    WrittenStep::showing(Trigger::Rule(rules::DEFER_INSIDE.name), |moment| {
        let fields = fields(moment).node("from", requester(moment)?);
        let template = text!(
            "{From} wants the lock too, but must wait: {node} defers its reply while it is inside."
        );
        Some(AccountStep::naming(moment.at, say(template, &fields)))
    }),
    WrittenStep::showing(Trigger::Rule(rules::DEFER.name), |moment| {
        let fields = fields(moment).node("from", requester(moment)?);
        let template = text!(
            "The earlier request wins: {node} is ahead of {from} in timestamp order, so it defers its reply too."
        );
        Some(AccountStep::naming(moment.at, say(template, &fields)))
    })
    .optional(),
    WrittenStep::showing(Trigger::Where(|event, _| reaches(event, EXITED)), handover),
];

fn fields(moment: StepContext<'_>) -> Fields<'_> {
    Fields::new(&moment.world.scenario().membership).node("node", moment.event.node)
}

/// Returns whether the event reports the stage `wanted`.
fn reaches(event: &Event, wanted: u8) -> bool {
    matches!(event.kind, EventKind::Claimed(Claim::Reached { stage, .. }) if stage == wanted)
}

fn entries(world: &dyn World) -> impl Iterator<Item = &Event> {
    let events = world.event_log().events.iter();
    events.filter(|event| reaches(event, ENTERED))
}

/// Returns whether the event sends a request of the node that enters first. That node need not have
/// asked first.
fn is_winning_request(event: &Event, world: &dyn World) -> bool {
    Trigger::Send(kinds::REQUEST.name).is(event, world)
        && entries(world).next().map(|entry| entry.node) == Some(event.node)
}

/// Returns the sender of the request that the step's event defers.
fn requester(StepContext { world, event, .. }: StepContext<'_>) -> Option<NodeId> {
    let events = &world.event_log().events;
    match &events.get(event_index(events, event.cause))?.kind {
        EventKind::Delivered(request) => Some(request.from),
        _ => None,
    }
}

/// Returns the step in which the leaving node sends its deferred replies, or `None` if it has
/// deferred none.
fn handover(moment: StepContext<'_>) -> Option<AccountStep> {
    let events = moment.world.event_log().events.iter();
    let effects = events.filter(|effect| effect.cause == moment.event.cause);
    let template =
        text!("{Node} leaves the critical section, and sends the replies that it has deferred.");
    let mut step = AccountStep::naming(moment.at, say(template, &fields(moment)));
    for effect in effects {
        if let EventKind::Sent {
            message,
            to: Recipients::One(to),
            ..
        } = effect.kind
        {
            step.messages.push(message);
            step.nodes.push(to);
        }
    }
    (!step.messages.is_empty()).then_some(step)
}

/// Returns the closing step, if every request was served and only one node was inside at a time.
/// The step shows the second entry, because the critical section is empty at the end of the run.
fn one_at_a_time(world: &dyn World) -> Option<AccountStep> {
    let record = record(world)?;
    let are_all_served = record.occupancy.waiting().next().is_none();
    let second_entry = entries(world).nth(1)?;
    let sentence = t!(
        "Replies take the place of shared memory: a node enters only when all others have replied, so two are never inside at once."
    );
    (are_all_served && record.most_inside == 1).then(|| AccountStep::new(second_entry.at, sentence))
}
