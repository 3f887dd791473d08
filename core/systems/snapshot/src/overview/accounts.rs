//! The account (a few captioned steps that explain a run) of a snapshot that begins while one
//! transfer is in flight.
//!
//! The steps show the transfer leaving, the first markers, the transfer being recorded as channel
//! state, and the remaining markers.

use crate::kinds;
use crate::message::amount_in;
use crate::spec::properties::Conservation;
use crate::spec::stages::index::{IN_CHANNEL, RECORDED};
use crate::spec::{money, settings};
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::model::removable::removed;
use quorumscope_engine::shared::stages::claimed;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::{Event, EventKind, MessageId, event_index};
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(crate) const ACCOUNTS: &[WrittenAccount] =
    &[WrittenAccount::new(&["snapshot-in-flight"], &[whole_total])
        .given(has_one_transfer)
        .after(STEPS)
        .concluding()];

const STEPS: &[WrittenStep] = &[
    WrittenStep::showing(Trigger::Send(kinds::TRANSFER.name), departure),
    WrittenStep::at(
        Trigger::Send(kinds::MARKER.name),
        |StepContext { world, event, .. }| {
            let mut events = world.event_log().events.iter();
            let balance = events.find_map(|recording| amount_at(recording, RECORDED))?;
            let fields = Fields::new(&world.scenario().membership)
                .node("node", event.node)
                .text("balance", money(balance));
            let template = text!(
                "{Node} starts the snapshot: it records its {balance}, and sends a marker on each outgoing channel."
            );
            Some(say(template, &fields).text)
        },
    ),
    WrittenStep::showing(
        Trigger::Where(|event, _| amount_at(event, IN_CHANNEL).is_some()),
        |StepContext { world, at, .. }| {
            let template = text!(
                "The {amount} arrives after {to} has recorded, but before the marker from {from}. So it counts as channel state."
            );
            Some(AccountStep::naming(at, say(template, &transfer(world)?)))
        },
    ),
    WrittenStep::showing(Trigger::Send(kinds::MARKER.name), other_markers),
];

/// Returns whether the run has one transfer, then one Chandy-Lamport snapshot, and no fault.
fn has_one_transfer(world: &dyn World) -> bool {
    let scenario = world.scenario();
    let settings = settings::read(&scenario.settings, &scenario.membership);
    let actions = scenario.script.iter().map(|action| action.fault.name);
    actions.eq(["transfer", "snapshot"])
        && settings.transfers == 0
        && settings.snapshot_at.is_none()
        && !settings.is_naive
        && removed(&scenario.settings).is_none()
}

/// Returns the template fields `from`, `to` and `amount` of the scripted transfer.
fn transfer(world: &dyn World) -> Option<Fields<'_>> {
    let args = &world.scenario().script.first()?.args;
    let fields = Fields::new(&world.scenario().membership)
        .node("from", args.node("node")?)
        .node("to", args.node("to")?)
        .text("amount", money(args.number("amount")?.unsigned_abs()));
    Some(fields)
}

fn departure(StepContext { world, event, .. }: StepContext<'_>) -> Option<AccountStep> {
    let template =
        text!("{From} sends {amount} to {to}. In flight, the money is in neither balance.");
    let mut step = AccountStep::naming(event.at, say(template, &transfer(world)?));
    step.messages.extend(message(event));
    Some(step)
}

/// Returns the step in which the other nodes send their markers. The step highlights all messages
/// from this event on, since only markers remain.
fn other_markers(StepContext { world, event, .. }: StepContext<'_>) -> Option<AccountStep> {
    let sentence = t!(
        "On its first marker, each other node records its balance and sends markers too. A marker ends the recording of its channel."
    );
    let mut step = AccountStep::new(event.at, sentence);
    let events = &world.event_log().events;
    let later = events.get(event_index(events, event.id)..)?;
    step.messages.extend(later.iter().filter_map(message));
    Some(step)
}

const fn message(event: &Event) -> Option<MessageId> {
    match event.kind {
        EventKind::Sent { message, .. } => Some(message),
        _ => None,
    }
}

/// Returns the amount that the event reports, if the event reaches the stage `wanted`.
fn amount_at(event: &Event, wanted: u8) -> Option<u64> {
    let EventKind::Claimed(claim) = &event.kind else {
        return None;
    };
    let (stage, label) = claimed(claim)?;
    (stage == wanted).then(|| amount_in(label))
}

/// Returns the closing step, if the snapshot's total is correct and includes money in channels.
fn whole_total(world: &dyn World) -> Option<AccountStep> {
    let observer = world.checker::<Conservation>()?;
    let snapshot = observer.complete().next()?;
    let is_whole = snapshot.in_balances + snapshot.in_channels == observer.total;
    let sentence = t!(
        "The recorded balances add up to only {balances}. The markers caught the {amount} in flight, so the snapshot counts all {total}.",
        balances = money(snapshot.in_balances),
        amount = money(snapshot.in_channels),
        total = money(observer.total)
    );
    (is_whole && snapshot.in_channels > 0).then(|| AccountStep::new(world.now(), sentence))
}
