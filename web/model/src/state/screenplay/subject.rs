//! Finds the nodes and the messages that a sentence is about, from the events that it tells.

use crate::narration::narrator::passages::PASSAGE;
use crate::narration::narrator::steps::{LULL, SKIP};
use crate::run::spotlight::Spotlight;
use crate::state::State;
use quorumscope_engine::declarations::account::Step;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::{Event, EventKind, Recipients, event_index};

/// A sentence about more messages is about the whole system.
const MAX_MESSAGES: usize = 200;

pub(super) fn of_nodes(nodes: &[NodeId]) -> Spotlight {
    Spotlight {
        nodes: nodes.to_vec(),
        messages: Vec::new(),
    }
}

/// Adds nodes, unless it is about the whole system already.
pub(super) fn widen(spotlight: &mut Spotlight, nodes: &[NodeId]) {
    if *spotlight != Spotlight::default() {
        add(spotlight, nodes.iter().copied());
    }
}

fn add(spotlight: &mut Spotlight, nodes: impl IntoIterator<Item = NodeId>) {
    for node in nodes {
        if !spotlight.nodes.contains(&node) {
            spotlight.nodes.push(node);
        }
    }
}

/// The nodes of some events, and their messages with both ends.
pub(super) fn of_events<'a>(
    events: impl IntoIterator<Item = &'a Event>,
    scenario: &Scenario,
) -> Spotlight {
    let mut spotlight = Spotlight::default();
    for event in events {
        let step = Step::about(event, scenario, String::new());
        add(&mut spotlight, step.nodes);
        spotlight.messages.extend(step.messages);
        add(&mut spotlight, recipients(event, scenario));
        if spotlight.messages.len() > MAX_MESSAGES {
            return Spotlight::default();
        }
    }
    spotlight
}

/// The nodes to which an event sends a message.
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

/// What a written step names.
pub(super) fn of_step(state: &State, step: &Step) -> Spotlight {
    let view = &state.view;
    view.reader
        .event_log(|log| of_step_among(&log.events, step, &view.scenario))
}

/// A step about one sending is about all of its copies. So is one that names only the senders of a
/// message; one that names some of its recipients is about their copies.
fn of_step_among(events: &[Event], step: &Step, scenario: &Scenario) -> Spotlight {
    let sent = Vec::from_iter(events.iter().filter_map(|event| match event.kind {
        EventKind::Sent { message, kind, .. } if step.messages.contains(&message) => {
            Some((event, kind))
        }
        _ => None,
    }));
    if let ([_], [(first, _)]) = (&step.nodes[..], &sent[..]) {
        let sending = |event: &Event| match event.kind {
            EventKind::Sent { kind, label, .. } => Some((event.at, event.node, kind, label)),
            _ => None,
        };
        let is_copy = |event: &&Event| sending(event) == sending(first);
        return of_events(events.iter().filter(is_copy), scenario);
    }
    let mut named = Spotlight {
        nodes: step.nodes.clone(),
        messages: step.messages.clone(),
    };
    for (event, kind) in &sent {
        let only_receives = |node: &NodeId| {
            let mut all = sent.iter();
            step.nodes.contains(node) && all.all(|(other, own)| (other.node, own) != (*node, kind))
        };
        let all = recipients(event, scenario);
        if !step.nodes.is_empty() && !all.iter().any(only_receives) {
            add(&mut named, all);
        }
    }
    named
}

/// What the caption of a playing run tells.
pub(super) fn of_caption(state: &State) -> Spotlight {
    let Some(caption) = state.track.features.captions.playing() else {
        return Spotlight::default();
    };
    let (line, view) = (&caption.line, &state.view);
    if line.beat.is_some() {
        return of_nodes(&line.nodes);
    } else if caption.topic.0 == PASSAGE || [LULL, SKIP].contains(&caption.topic) {
        return Spotlight::default();
    }
    let spec = view.scenario.spec;
    view.reader.event_log(|log| {
        let from = |id| log.events[event_index(&log.events, id)..].iter();
        if caption.topic.0 == spec.name {
            let Some(stretch) = state.track.marks.phases.current(&view.present) else {
                return Spotlight::default();
            };
            let kinds = spec.mask_of(stretch.brief.names);
            let during = from(stretch.event).take_while(|event| event.at < stretch.to);
            let sent = during.filter(|event| stretch.shares_slot(event, kinds));
            return of_events(sent, &view.scenario);
        }
        if line.members.is_empty() {
            // Only a lie has no line of the event log. It is all that the traitor sends at once.
            let traitor = log.event(line.id).map(|event| event.node);
            let moment = from(line.id).take_while(|event| event.at == line.at);
            let own = moment.filter(|event| Some(event.node) == traitor);
            return of_events(own, &view.scenario);
        }
        let members = line
            .members
            .iter()
            .filter_map(|member| log.event(member.id));
        of_events(members, &view.scenario)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::run::session::beginning;
    use quorumscope_engine::base::time::Time;
    use quorumscope_systems as systems;

    #[test]
    fn in_every_system_only_the_copies_to_lit_nodes_are_drawn_in_full() {
        let mut multicasts = 0;
        for spec in systems::known() {
            let scenario = Scenario::of(spec);
            let world = beginning(&scenario, 300);
            let events = &world.event_log().events;
            let arrived = Vec::from_iter(events.iter().filter_map(|event| match event.kind {
                EventKind::Delivered(transit) if transit.from != transit.to => Some(transit),
                _ => None,
            }));
            let pair = arrived.iter().find_map(|one| {
                let mut copies = arrived.iter().filter(|own| own.message == one.message);
                Some([one, copies.find(|own| own.to != one.to)?])
            });
            let (Some([one, other]), Some(last)) = (pair, arrived.last()) else {
                continue;
            };
            let faint = |nodes: &[NodeId], messages: &[_]| {
                let mut step = Step::new(Time::ZERO, "");
                (step.nodes, step.messages) = (nodes.to_vec(), messages.to_vec());
                let named = of_step_among(events, &step, &scenario);
                [one, other].map(|copy| named.is_faint(copy, false))
            };
            let of_one_copy = faint(&[one.from, one.to], &[one.message]);
            assert_eq!(of_one_copy, [false, true], "{}", spec.name);
            let of_sender = faint(&[one.from], &[one.message, last.message]);
            assert_eq!(of_sender, [false, false], "{}", spec.name);
            multicasts += 1;
        }
        assert!(multicasts > 2, "{multicasts}");
    }
}
