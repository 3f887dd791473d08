//! The accounts of broadcast, which explain a whole run in a few captioned steps.
//!
//! This file has the account of a burst of messages that fills a router's queue. The module
//! `overtaking` has the account of an answer that overtakes its question.

mod overtaking;

use quorumscope_engine::analysis::space_time::MessageArrow;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::t;
use quorumscope_engine::trace::{DropReason, EventKind};
use quorumscope_engine::world::World;

pub(crate) const ACCOUNTS: &[WrittenAccount] = &[
    WrittenAccount::new(&["full-queue"], &[full_queue])
        .after(BURST)
        .concluding(),
    overtaking::ACCOUNT,
];

/// The speed at which a burst is watched, in simulated milliseconds per second.
const SPEED: u32 = 15;

const BURST: &[WrittenStep] = &[
    WrittenStep::showing(Trigger::Action("broadcast"), |StepContext { world, at, .. }| {
        let mut script = world.scenario().script.iter();
        let sentence = t!(
            "A burst of {count} messages begins. The router needs {time} for each, and the others wait in its queue.",
            count = world.stats().total_sent(),
            time = duration(script.find_map(|action| action.args.span("service_ms"))?)
        );
        (world.stats().total_sent() > 1).then(|| AccountStep::new(at, sentence))
    })
    .passage(SPEED),
    WrittenStep::showing(
        Trigger::Where(|event, _| matches!(event.kind, EventKind::Dropped(..))),
        |StepContext { at, .. }| {
            let sentence = t!("The queue is full, so the router drops a message, and tells nobody.");
            Some(AccountStep::new(at, sentence))
        },
    )
    .passage(SPEED),
    WrittenStep::showing(Trigger::Start, |StepContext { world, .. }| {
        let script = world.scenario().script.iter();
        let sentence = t!("The burst is over, and the router forwards what is left in its queue.");
        let last = script.map(|action| action.at).max()?;
        Some(AccountStep::new(last + Span(1), sentence))
    })
    .passage(SPEED),
];

/// Returns the closing step of a burst, which gives the losses and the longest delay. Returns
/// `None` unless the router's queue is the only fault.
fn full_queue(world: &dyn World) -> Option<AccountStep> {
    let script = &world.scenario().script;
    let mut fault_actions = script
        .iter()
        .filter(|action| action.fault.name != "broadcast");
    let capacity = fault_actions.next()?.args.number("capacity")?;
    let stats = world.stats();
    let lost = stats.dropped[DropReason::RouterQueueOverflow as usize];
    if fault_actions.next().is_some() || stats.dropped.iter().sum::<u64>() != lost {
        return None;
    }
    let arrows = world.event_log().events.iter().filter_map(MessageArrow::of);
    let delivered = arrows.filter(|arrow| arrow.lost.is_none());
    let delays = Vec::from_iter(delivered.map(|arrow| arrow.ended.since(arrow.transit.sent)));
    let sent = stats.total_sent();
    // A message that is still in flight would be slower than every delivered one, so the longest
    // delay is not known yet.
    if delays.len() as u64 + lost != sent {
        return None;
    }
    let time = duration(delays.into_iter().max()?);
    let sentence = match lost {
        0 => t!(
            "With room for {capacity} in the queue, no message is lost, but the slowest takes {time}.",
            capacity,
            time
        ),
        _ => t!(
            "With room for {capacity} in the queue, {lost} of {sent} messages {lost:is|are} lost, and the slowest takes {time}.",
            capacity,
            lost,
            sent,
            time
        ),
    };
    Some(AccountStep::new(world.now(), sentence))
}
