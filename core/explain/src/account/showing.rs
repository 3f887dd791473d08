//! Completes the steps of an account with what a picture needs: the nodes and the messages that a
//! step is about, and the instant that shows the step best.

use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::account::{Account, AccountStep};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text::times::with_rounded_times;
use quorumscope_engine::trace::{Event, EventKind, Recipients};
use quorumscope_engine::world::World;

/// A step about more messages than this counts as being about the whole system.
const MAX_MESSAGES: usize = 200;

/// Completes the steps before the point. A passage lasts until the next step.
pub(super) fn complete_lead(account: &mut Account, world: &dyn World) {
    // Go backwards, so that the start of the following step is known.
    let mut next = account.point.at;
    for step in account.lead.iter_mut().rev() {
        if step.speed.is_some() {
            step.clearest
                .get_or_insert(Time(step.at.0.midpoint(next.0)));
            step.end.get_or_insert(next);
        } else if step.clearest.is_none() {
            step.clearest = Some(clearest(step, world));
        }
        complete(step, world);
        next = step.at;
    }
}

/// Completes the account of two runs that share a figure. The steps keep only their nodes, since
/// the messages of the two runs differ.
pub(super) fn complete_twins(account: &mut Account, worlds: [&dyn World; 2]) {
    for step in &mut account.lead {
        step.clearest = worlds.into_iter().map(|world| clearest(step, world)).max();
    }
    for step in account.lead.iter_mut().chain([&mut account.point]) {
        step.sentence = with_rounded_times(&step.sentence);
        step.messages.clear();
    }
}

/// Resolves the names of operations in a step's sentence, and adds the recipients of the step's
/// messages.
pub(super) fn complete(step: &mut AccountStep, world: &dyn World) {
    step.sentence = Operations::of(world).resolve(&step.sentence);
    add_recipients(step, &world.event_log().events, world.scenario());
}

fn add(step: &mut AccountStep, nodes: impl IntoIterator<Item = NodeId>) {
    for node in nodes {
        if !step.nodes.contains(&node) {
            step.nodes.push(node);
        }
    }
}

/// Adds the nodes of `events` to a step, together with their messages and the recipients of those
/// messages.
pub(super) fn about_events<'a>(
    mut step: AccountStep,
    events: impl IntoIterator<Item = &'a Event>,
    scenario: &Scenario,
) -> AccountStep {
    for event in events {
        let event_step = AccountStep::about(event, scenario, String::new());
        add(&mut step, event_step.nodes);
        add(&mut step, recipients(event, scenario));
        step.messages.extend(event_step.messages);
        // A step without nodes and messages is about the whole system.
        if step.messages.len() > MAX_MESSAGES {
            (step.nodes, step.messages) = Default::default();
            break;
        }
    }
    step
}

/// Returns the nodes to which an event sends a message.
fn recipients(event: &Event, scenario: &Scenario) -> Vec<NodeId> {
    let EventKind::Sent { to, .. } = &event.kind else {
        return Vec::new();
    };
    match to {
        Recipients::One(node) => vec![*node],
        Recipients::These(nodes) => nodes.to_vec(),
        Recipients::Role { role, .. } => {
            Vec::from_iter(scenario.membership.nodes_of(usize::from(*role)).map(NodeId))
        }
    }
}

/// Adds the recipients of a step's messages to its nodes.
///
/// A step about one sending covers all copies of the message, and so does a step that names only
/// the senders. A step that names some of the recipients covers only their copies.
fn add_recipients(step: &mut AccountStep, events: &[Event], scenario: &Scenario) {
    if step.messages.is_empty() || step.nodes.is_empty() {
        return;
    }
    let sent = Vec::from_iter(events.iter().filter_map(|event| match event.kind {
        EventKind::Sent { message, kind, .. } if step.messages.contains(&message) => {
            Some((event, kind))
        }
        _ => None,
    }));
    // A step with one node and one message is extended to all copies of that message.
    if let ([_], [(first, _)]) = (&step.nodes[..], &sent[..]) {
        let sending = |event: &Event| match event.kind {
            EventKind::Sent { kind, label, .. } => Some((event.at, event.node, kind, label)),
            _ => None,
        };
        let copies = events
            .iter()
            .filter(|event| sending(event) == sending(first));
        let all = about_events(AccountStep::new(step.at, ""), copies, scenario);
        (step.nodes, step.messages) = (all.nodes, all.messages);
        return;
    }
    // Otherwise, add all recipients of each message, unless the step already names a node that only
    // receives it.
    let original_nodes = step.nodes.clone();
    for (event, kind) in &sent {
        let only_receives = |node: &NodeId| {
            let mut all = sent.iter();
            original_nodes.contains(node)
                && all.all(|(other, other_kind)| (other.node, other_kind) != (*node, kind))
        };
        let all = recipients(event, scenario);
        if !all.iter().any(only_receives) {
            add(step, all);
        }
    }
}

/// Returns the instant that shows a step best. A message cannot be seen at the moment when it is
/// sent, so a step that sends messages is shown when the first to arrive is halfway.
fn clearest(step: &AccountStep, world: &dyn World) -> Time {
    let events = &world.event_log().events;
    let later_events = &events[events.partition_point(|event| event.at < step.at)..];
    let mut sent = Vec::new();
    // Assume the mean delay, in case the log ends before any of the messages arrives.
    let mut arrival = step.at + world.scenario().latency.sampled_mean();
    for event in later_events {
        match event.kind {
            _ if event.at > step.at && sent.is_empty() => break,
            EventKind::Sent { message, .. } if event.at == step.at => {
                let belongs_to_step = if step.messages.is_empty() {
                    step.nodes.is_empty() || step.nodes.contains(&event.node)
                } else {
                    step.messages.contains(&message)
                };
                sent.extend(belongs_to_step.then_some(message));
            }
            EventKind::Delivered(transit) | EventKind::Dropped(transit, _)
                if event.at > step.at && sent.contains(&transit.message) =>
            {
                arrival = event.at;
                break;
            }
            _ => {}
        }
    }
    if sent.is_empty() {
        step.at
    } else {
        Time(step.at.0.midpoint(arrival.0))
    }
}
