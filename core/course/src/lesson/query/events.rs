//! Selects the events of a run for a query, by their types and fields.
//!
//! In a query, the name of a type selects all events of that type, and the arguments filter them,
//! as in `delivered(to = 0)`. This module maps the engine's events to those type names and field
//! names. A field that an event does not have is missing, so every comparison with it is false.

use super::Value;
use super::scope::{Context, among};
use super::syntax::{Comparison, Expression, Operator};
use crate::finding;
use quorumscope_engine::fault::actions;
use quorumscope_engine::model::protocol::{Claim, Label, NodeId, Op};
use quorumscope_engine::trace::{DropReason, Event, EventKind};
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

/// The names of the types of event. `event` matches any event, and `elected` matches a node that
/// enters a round as its leader.
pub(super) const TYPES: [&str; 27] = [
    "event",
    "sent",
    "delivered",
    "lost",
    "timer",
    "work",
    "local",
    "rule",
    "fault",
    "healed",
    "random_crash",
    "repaired",
    "request",
    "response",
    "failure",
    "reached",
    "executed",
    "entered",
    "elected",
    "voted",
    "gave_up",
    "suspected",
    "trusted",
    "clock_set",
    "state_transfer",
    "rolled_back",
    "erased",
];

/// The names of the fields that events can have.
const FIELDS: [&str; 24] = [
    "time_ms",
    "id",
    "node",
    "role",
    "name",
    "from",
    "to",
    "kind",
    "reason",
    "lie",
    "copies",
    "round",
    "sequence",
    "votes",
    "leader",
    "peer",
    "read",
    "key",
    "number",
    "result",
    "replies",
    "latency_ms",
    "degraded",
    "error_ms",
];

/// Returns whether an event has the type with this name in [`TYPES`].
fn is_of_type(event: &Event, name: &str) -> bool {
    let type_name = match &event.kind {
        EventKind::Sent { .. } => "sent",
        EventKind::Delivered(_) => "delivered",
        EventKind::Dropped(..) => "lost",
        EventKind::TimerFired { .. } => "timer",
        EventKind::WorkDone { .. } => "work",
        EventKind::Scripted => "local",
        EventKind::RuleApplied(..) => "rule",
        EventKind::ActionStarted(_) => "fault",
        EventKind::ActionEnded(_) => "healed",
        EventKind::RandomCrash => "random_crash",
        EventKind::Repaired => "repaired",
        EventKind::Requested { .. } => "request",
        EventKind::Claimed(claim) => match claim {
            Claim::Answered { .. } => "response",
            Claim::Failed { .. } => "failure",
            Claim::Reached { .. } => "reached",
            Claim::Applied { .. } => "executed",
            Claim::Entered { leader, .. } if name == "elected" && *leader == Some(event.node) => {
                name
            }
            Claim::Entered { .. } => "entered",
            Claim::Voted { .. } => "voted",
            Claim::RoundChangeRequested { .. } => "gave_up",
            Claim::Suspects { on: true, .. } => "suspected",
            Claim::Suspects { on: false, .. } => "trusted",
            Claim::SetClock { .. } => "clock_set",
            Claim::StateTransferred { .. } => "state_transfer",
            Claim::RolledBack { .. } => "rolled_back",
            Claim::Truncated { .. } => "erased",
            Claim::Worked { .. } => "",
        },
        _ => "",
    };
    name == type_name || name == "event"
}

/// Returns the events of the called type that meet all conditions in the call's arguments.
pub(super) fn select<'a>(call: &Context<'_, 'a>) -> Result<Value<'a>, String> {
    let world = call.world()?;
    let all_events = finding::events(world).iter();
    let mut events: Vec<&Event> = all_events
        .filter(|event| is_of_type(event, &call.call.name))
        .collect();
    for argument in &call.call.arguments {
        let (name, comparison, wanted) = condition(call, argument)?;
        let mut kept = Vec::new();
        for event in events {
            if field(world, event, name).compare(comparison, &wanted)? {
                kept.push(event);
            }
        }
        events = kept;
    }
    Ok(Value::Events(call.run, events.into()))
}

/// Reads an argument of the form `field = value`, or with another comparison. If the field holds
/// names, the value is one of those names and needs no quotes.
fn condition<'a>(
    call: &Context<'_, 'a>,
    argument: &Expression,
) -> Result<(&'static str, Comparison, Value<'a>), String> {
    let malformed = || t!("select events by their fields, as in \"node = 0\"").to_owned();
    let Expression::Binary(Operator::Compare(comparison), operands) = argument else {
        return Err(malformed());
    };
    let [name, value] = &**operands;
    let name = field_named(name.word().ok_or_else(malformed)?)?;
    let spec = call.world()?.scenario().spec;
    // A user's program makes up its own kinds of message, so those cannot be checked against a
    // list.
    let known: Option<Vec<&'static str>> = match (name, call.call.name.as_str()) {
        ("kind", _) if spec.is_programmable() => None,
        ("kind", _) => Some(spec.kinds.iter().map(|kind| kind.name).collect()),
        ("reason", _) => Some(DropReason::ALL.map(DropReason::name).into()),
        ("role", _) => Some(spec.roles.iter().map(|role| role.name).collect()),
        ("name", "rule") => Some(spec.rules.iter().map(|rule| rule.name).collect()),
        ("name", "reached") => Some(spec.stages.iter().map(|stage| stage.name).collect()),
        ("name", "fault" | "healed") => Some(actions::names().collect()),
        _ => None,
    };
    let wanted = match (value.word(), known) {
        (Some(word), Some(known)) => among(word, text!("value"), &known)?.into(),
        (Some(word), None) if matches!(name, "name" | "kind") => word.into(),
        _ => call.scope.evaluate(value, call.run)?,
    };
    Ok((name, *comparison, wanted))
}

pub(super) fn field_named(name: &str) -> Result<&'static str, String> {
    among(name, text!("field"), &FIELDS)
}

/// Describes an event in the form of a query that selects it.
pub(super) fn described(world: &dyn World, event: &Event) -> String {
    // Searching from the end finds the most specific type: `elected` rather than `entered`, and
    // `event` only as a last resort.
    let name = TYPES.iter().rfind(|name| is_of_type(event, name));
    let fields = FIELDS
        .iter()
        .filter_map(|name| match field(world, event, name) {
            Value::Missing => None,
            Value::Number(number) => Some(format!("{name} = {number}")),
            value => Some(format!("{name} = {}", value.shown())),
        });
    format!(
        "{}({})",
        name.unwrap_or(&""),
        fields.collect::<Vec<_>>().join(", ")
    )
}

/// Returns a list with the value of the field `name` for each of the events.
pub(super) fn values<'a>(
    world: &dyn World,
    events: &[&Event],
    name: &str,
) -> Result<Value<'a>, String> {
    let name = field_named(name)?;
    Ok(Value::List(
        events
            .iter()
            .map(|event| field(world, event, name))
            .collect(),
    ))
}

/// Returns the field `name` of an event, or a missing value if events of its type have no such
/// field.
pub(super) fn field<'a>(world: &dyn World, event: &Event, name: &str) -> Value<'a> {
    let scenario = world.scenario();
    let kind = |kind: &u8| {
        world
            .kinds()
            .get(usize::from(*kind))
            .map(|kind| kind.name)
            .into()
    };
    match (name, &event.kind) {
        ("time_ms", _) => event.at.ms().into(),
        ("id", _) => (event.id as f64).into(),
        ("node", _) | ("from", EventKind::Sent { .. }) => node(event.node),
        ("role", _) if event.node.0 < scenario.membership.services().end => {
            scenario.membership.role(event.node).name.into()
        }
        ("name", EventKind::TimerFired { timer: name } | EventKind::WorkDone { piece: name }) => {
            (*name).into()
        }
        ("name", EventKind::RuleApplied(rule, _)) => rule.name.into(),
        ("name", EventKind::ActionStarted(index) | EventKind::ActionEnded(index)) => scenario
            .script
            .get(*index as usize)
            .map(|action| action.fault.name)
            .into(),
        ("to", EventKind::Sent { .. }) => finding::recipient(event).map(node).into(),
        ("kind", EventKind::Sent { kind: index, .. }) => kind(index),
        ("copies", EventKind::Sent { to, .. }) => (to.copies() as f64).into(),
        ("reason", EventKind::Dropped(_, reason)) => reason.name().into(),
        ("number", EventKind::Requested { number }) => f64::from(*number).into(),
        (_, EventKind::Delivered(transit) | EventKind::Dropped(transit, _)) => match name {
            "from" => node(transit.from),
            "to" => node(transit.to),
            "kind" => kind(&transit.kind),
            "lie" => Value::Flag(transit.forged),
            "latency_ms" => event.at.since(transit.sent).ms().into(),
            _ => of_label(&transit.label, name),
        },
        (_, EventKind::Sent { label, .. } | EventKind::RuleApplied(_, label)) => {
            of_label(label, name)
        }
        (_, EventKind::Claimed(claim)) => of_claim(world, event, claim, name),
        _ => Value::Missing,
    }
}

/// Returns a field of an event in which a node reports its progress, such as a vote or an answer.
fn of_claim<'a>(world: &dyn World, event: &Event, claim: &Claim, name: &str) -> Value<'a> {
    match (name, claim) {
        ("name", Claim::Reached { stage, .. }) => {
            let stages = world.scenario().spec.stages;
            stages
                .get(usize::from(*stage))
                .map(|stage| stage.name)
                .into()
        }
        ("votes", Claim::Reached { votes: count, .. })
        | ("replies", Claim::Answered { by: count, .. })
        | (
            "round",
            Claim::RoundChangeRequested { round: count, .. }
            | Claim::Entered { round: count, .. }
            | Claim::Voted { round: count, .. },
        ) => f64::from(*count).into(),
        ("leader", Claim::Entered { leader, .. }) => leader.map(node).into(),
        (
            "peer",
            Claim::Suspects { node: peer, .. }
            | Claim::Voted {
                candidate: peer, ..
            },
        ) => node(*peer),
        ("result", Claim::Answered { result, .. }) => format!("{result:016x}").as_str().into(),
        ("degraded", Claim::Failed { degraded, .. }) => Value::Flag(*degraded),
        ("error_ms", Claim::SetClock { after, .. }) => {
            // The clock's new reading is in microseconds, and its error is the difference from the
            // true time.
            (*after as f64 / 1000.0 - event.at.ms()).into()
        }
        (_, Claim::Answered { op, .. } | Claim::Failed { op, .. }) => {
            of_operation(world, event, op, name)
        }
        (
            _,
            Claim::Reached { label, .. }
            | Claim::Applied { label, .. }
            | Claim::StateTransferred { label }
            | Claim::Truncated { label },
        ) => of_label(label, name),
        _ => Value::Missing,
    }
}

/// Returns a field of a client's operation. The latency is measured from the request to `event`.
fn of_operation<'a>(world: &dyn World, event: &Event, op: &Op, name: &str) -> Value<'a> {
    match name {
        "read" => Value::Flag(op.read),
        "key" => f64::from(op.key).into(),
        "number" => f64::from(op.number).into(),
        "latency_ms" => {
            let requests = world.event_log().requests.get(usize::from(op.client.0));
            let request = requests.and_then(|requests| {
                let index = requests.binary_search_by_key(&op.number, |request| request.op.number);
                requests.get(index.ok()?)
            });
            request
                .map(|request| event.at.since(request.at).ms())
                .into()
        }
        _ => Value::Missing,
    }
}

fn of_label<'a>(label: &Label, name: &str) -> Value<'a> {
    match name {
        "round" => f64::from(label.view).into(),
        "sequence" => (label.sequence as f64).into(),
        _ => Value::Missing,
    }
}

fn node<'a>(node: NodeId) -> Value<'a> {
    f64::from(node.0).into()
}
