//! Offers the faults that apply to a single message.
//!
//! The network can drop, delay or duplicate a message, and the sender can lie in it. The message
//! may already have arrived, in which case the fault is placed in the past. The module also lists a
//! node's recent messages, from which the visitor picks one.

use super::by_hand::{Intervention, Offer};
use super::faults::delays;
use super::setup::{add_message_signature, parse_actions};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::Choice;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::trace::{EventKind, Transit};
use quorumscope_engine::world::World;
use quorumscope_session::session::sending::Sending;
use serde_json::json;

/// How many of a node's messages its menu lists.
const LISTED: usize = 24;
/// How many past events are searched for those messages.
const SCANNED: usize = 40_000;

/// Returns the offers to drop, delay or duplicate a message.
///
/// `in_flight` is the present time if the message is still in flight. If it is `None`, the run goes
/// back to just after the message was sent.
#[must_use]
pub fn of_network(transit: Transit, in_flight: Option<Time>, scenario: &Scenario) -> Vec<Offer> {
    if scenario.membership.services().contains(&transit.to.0) {
        return Vec::new();
    }
    let at = in_flight.unwrap_or(transit.sent) + Span(1);
    let delay = delays(scenario, 5);
    let delay_description = t!("It arrives {delay} later.", delay = duration(delay));
    let offer = |(how, title, description): (&str, &'static str, &str)| {
        let mut entry = json!({ "do": names::TAMPER, "message": transit.message, "to": transit.to, "how": how });
        if how == "delay" {
            entry["extra_ms"] = delay.ms().into();
        }
        Offer {
            fault: names::TAMPER,
            title,
            description: description.into(),
            is_repair: false,
            intervention: Intervention::OfMessage(entry, transit, at),
        }
    };
    let ways = [
        ("drop", t!("Drop it"), t!("It never arrives.")),
        ("delay", t!("Delay it"), &delay_description),
        ("duplicate", t!("Duplicate it"), t!("It arrives twice.")),
    ];
    ways.map(offer).into()
}

/// Returns the lies that the sender could have told in a message, leaving out lies with the same
/// result.
///
/// What a node can sign depends on its state when it sends the message, so each lie is tried in a
/// replay.
#[must_use]
pub fn lies(transit: Transit, scenario: &Scenario) -> Vec<Offer> {
    let is_lie = |choice: &&Choice| !matches!(choice.name, "genuine" | "withhold");
    let choices = Vec::from_iter(scenario.spec.choices.iter().filter(is_lie));
    if choices.is_empty() {
        return Vec::new();
    }
    let sending = Sending::of(transit, scenario);
    let mut distinct_lies = Vec::new();
    let offer = |choice: &Choice| {
        let mut entry = json!({ "do": names::DICTATE, "message": transit.message,
            "to": transit.to, "choice": choice.name });
        add_message_signature(&mut entry, [transit], scenario.spec.kinds);
        // The message has no number before it is sent.
        entry.as_object_mut()?.remove("message");
        let mut actions = parse_actions(std::slice::from_ref(&entry), scenario).ok()?;
        let contents = sending.lie(actions.pop()?)?;
        // A message without latency has arrived already, so that its contents are gone.
        if !contents.is_empty() && distinct_lies.contains(&contents) {
            return None;
        }
        distinct_lies.push(contents);
        Some(Offer {
            fault: names::DICTATE,
            title: t(choice.title),
            description: String::new(),
            is_repair: false,
            intervention: Intervention::OfMessage(entry, transit, transit.sent),
        })
    };
    choices.into_iter().filter_map(offer).collect()
}

/// Returns the latest messages that a node has sent, newest first.
#[must_use]
pub fn sent_by(node: NodeId, world: &dyn World) -> Vec<Transit> {
    let events = &world.event_log().events;
    let past = &events[..events.partition_point(|event| event.id < world.events())];
    let recent_events = past.iter().rev().take(SCANNED);
    let mut messages = Vec::from_iter(recent_events.filter_map(|event| match event.kind {
        EventKind::Delivered(transit) if transit.from == node => Some(transit),
        _ => None,
    }));
    world.in_flight(&mut |flight| messages.push(flight.transit));
    messages.retain(|transit| transit.from == node);
    // Subtracting from the maximum sorts the newest message first.
    messages.sort_by_key(|transit| (u64::MAX - transit.sent.0, transit.message.0, transit.to));
    messages.dedup();
    messages.truncate(LISTED);
    messages
}
