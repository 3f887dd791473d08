//! The accounts of the two generals, which explain a whole run in a few captioned steps.
//!
//! One account follows the exchange until dawn, with or without a lost messenger. The other
//! compares twin runs that the last sender cannot tell apart: his message arrives in one run, and
//! is lost in the other.

use crate::kinds::{self, index};
use crate::node::{FIRST, General, other};
use crate::presets::{ARMIES_ACK_LOST, ARMIES_ALL_ARRIVE, ARMIES_LAST_LOST};
use crate::spec::settings::Settings;
use quorumscope_engine::analysis::space_time::MessageArrow;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::account::{
    AccountStep, Side, StepContext, Trigger, Twins, WrittenAccount, WrittenStep,
};
use quorumscope_engine::fault::{self, Family, FaultInjection, names};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(crate) const ACCOUNTS: &[WrittenAccount] = &[
    EXCHANGE,
    WrittenAccount::of_twins(
        [ARMIES_ALL_ARRIVE.name, ARMIES_LAST_LOST.name],
        last_sender_cannot_tell,
    ),
];

/// The account of the exchange, with or without a loss. One account covers both cases, because the
/// page shows the steps before a violation only if they match those of the opening run.
const EXCHANGE: WrittenAccount = WrittenAccount::new(
    &[
        ARMIES_ALL_ARRIVE.name,
        ARMIES_LAST_LOST.name,
        ARMIES_ACK_LOST.name,
    ],
    &[at_dawn],
)
.given(loses_only_messages)
.after(STEPS)
.concluding();

const STEPS: &[WrittenStep] = &[
    WrittenStep::at(Trigger::Where(|event, world| added_fault(event, world).is_some()), |StepContext { world, event, .. }| {
        let action = added_fault(event, world)?;
        Some(match action.fault.name {
            names::CUT => t!("The enemy lies in wait for a messenger. Neither general is told.").into(),
            _ => fault::brief(action, world.scenario(), false, None),
        })
    })
    .optional(),
    WrittenStep::at(Trigger::Send(kinds::ORDER.name), |StepContext { world, .. }| {
        let mut script = world.scenario().script.iter();
        let template = if script.any(is_ambush) {
            text!("The enemy lies in wait for a messenger. {Who} sends the order to attack at dawn.")
        } else {
            text!("{Who} sends the order to attack at dawn. He cannot see whether it arrives.")
        };
        Some(about(world, FIRST, template))
    }),
    WrittenStep::at(Trigger::Send(kinds::ACK.name), |StepContext { world, event, .. }| {
        let template = text!("{Who} acknowledges the order. Now he is the one who cannot see, so he awaits an acknowledgement too.");
        Some(about(world, event.node, template))
    })
    .optional(),
    WrittenStep::at(Trigger::Send(kinds::LAST_ACK.name), |StepContext { world, event, .. }| {
        let template = text!("{Who} sends the last acknowledgement. Nothing will tell him whether it arrives.");
        Some(about(world, event.node, template))
    })
    .optional(),
    WrittenStep::at(
        Trigger::Where(|event, _| matches!(event.kind, EventKind::Dropped(..))),
        |StepContext { world, event, .. }| {
            let template = text!("The messenger of {who} is captured, which {who} cannot see.");
            Some(about(world, MessageArrow::of(event)?.transit.from, template))
        },
    )
    .optional(),
];

/// Returns whether the action is an ambush: a cut that holds from the start. The step about the
/// order mentions the ambush.
fn is_ambush(action: &FaultInjection) -> bool {
    action.fault.name == names::CUT && action.at == Time::ZERO
}

/// Returns the fault that begins with this event, if the fault needs a step of its own.
fn added_fault<'a>(event: &Event, world: &'a dyn World) -> Option<&'a FaultInjection> {
    let EventKind::ActionStarted(index) = event.kind else {
        return None;
    };
    let action = world.scenario().script.get(index as usize)?;
    // The capture of a dropped messenger has its own step, at the same instant.
    let is_capture = action.args.name("how") == Some("drop")
        && !world.event_log().no_effect.contains_key(&index);
    (!is_ambush(action) && !is_capture).then_some(action)
}

/// Returns whether the script only loses messages, with at most one fault besides ambushes. The
/// steps can describe only one such fault, and no fault may go unmentioned.
fn loses_only_messages(world: &dyn World) -> bool {
    let script = &world.scenario().script;
    let mut faults = script.iter().map(|action| action.fault);
    faults.all(|fault| fault.family == Family::Omission || fault.name == names::CUT)
        && script.iter().filter(|action| !is_ambush(action)).count() <= 1
}

/// Returns the closing step, which explains the decisions at dawn, or `None` if no sentence fits
/// the run.
fn at_dawn(world: &dyn World) -> Option<AccountStep> {
    let sender = settings(world).last_sender();
    let is_only_late = world.scenario().script.is_empty();
    let template = match (
        attacks(world, sender)?,
        attacks(world, other(sender))?,
        lost(world),
    ) {
        (true, true, None) => {
            text!(
                "Every messenger has arrived, so both attack. Yet {who} does not know that his last one did."
            )
        }
        (true, false, Some(_)) if settings(world).messages == 1 => {
            text!(
                "{Who} awaits no acknowledgement, so he attacks in any case. His order was lost, so he attacks alone."
            )
        }
        (true, false, Some(_)) => {
            text!(
                "{Who} has every message that he awaited, and attacks. His last messenger was lost, so he attacks alone."
            )
        }
        (false, false, Some(_)) => {
            text!(
                "A lost messenger has ended the exchange. Each general still awaits a message, so both stay in camp."
            )
        }
        (true, false, None) if is_only_late => {
            text!(
                "{Who} has every message that he awaited, and attacks. His last messenger has not arrived by dawn, so he attacks alone."
            )
        }
        (false, false, None) if is_only_late => {
            text!(
                "The exchange takes longer than the night. At dawn each general still awaits a message, so both stay in camp."
            )
        }
        _ => return None,
    };
    Some(AccountStep::new(
        dawn(world),
        about(world, sender, template),
    ))
}

/// Compares the run without loss (`whole`) with the run that loses the last acknowledgement
/// (`cut`). Returns `None` unless the last sender sees the same in both.
fn last_sender_cannot_tell([whole, cut]: [&dyn World; 2]) -> Option<Twins> {
    let sender = settings(whole).last_sender();
    let lost_ack = lost(cut).filter(|arrow| usize::from(arrow.transit.kind) == index::LAST_ACK)?;
    let mut lead = EXCHANGE.prove(whole)?.lead;
    let are_alike = settings(whole) == settings(cut)
        && whole.scenario().script.is_empty()
        && loses_only_messages(cut)
        && arrivals(whole, sender) == arrivals(cut, sender)
        && [attacks(whole, other(sender))?, attacks(cut, sender)?] == [true; 2];
    // Keep only the first and the last step, which are enough when two runs are shown side by side.
    lead.drain(1..lead.len().max(2) - 1);
    let step = |at, template| AccountStep::new(at, about(cut, sender, template));
    lead.push(step(
        lost_ack.ended,
        text!("In one run that messenger is lost. {Who} has seen exactly the same in both."),
    ));
    let conclusion = step(
        dawn(cut),
        text!(
            "{Who} cannot tell the runs apart, so he attacks in both, and once alone. More acknowledgements only move the doubt to a new last message."
        ),
    );
    let sides = [
        Side::new(t!("All arrive"), true, t!("Both generals attack")),
        Side::new(
            t!("The last is lost"),
            false,
            about(cut, sender, text!("{Who} attacks alone")),
        ),
    ];
    are_alike.then(|| Twins::new(lead, conclusion, sides))
}

fn about(world: &dyn World, general: NodeId, template: &str) -> String {
    let fields = Fields::new(&world.scenario().membership).node("who", general);
    say(template, &fields).text
}

fn settings(world: &dyn World) -> Settings {
    Settings::of(&world.scenario().settings)
}

fn dawn(world: &dyn World) -> Time {
    Time::ZERO + settings(world).dawn
}

fn attacks(world: &dyn World, general: NodeId) -> Option<bool> {
    world.node_states::<General>()?[general.index()].attacks
}

fn arrows(world: &dyn World) -> impl Iterator<Item = MessageArrow> {
    world.event_log().events.iter().filter_map(MessageArrow::of)
}

/// Returns the message that was lost by dawn, if any. A loss ends the exchange, so there is at most
/// one.
fn lost(world: &dyn World) -> Option<MessageArrow> {
    arrows(world).find(|arrow| arrow.lost.is_some() && arrow.ended <= dawn(world))
}

/// Returns the times at which messages reach a general. These arrivals are all that he can observe.
fn arrivals(world: &dyn World, general: NodeId) -> Vec<Time> {
    let delivered =
        arrows(world).filter(|arrow| arrow.lost.is_none() && arrow.transit.to == general);
    delivered.map(|arrow| arrow.ended).collect()
}
