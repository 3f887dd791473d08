//! The messages of a diagram, with the labels that they have on the stage.
//!
//! A system labels a message by its body, which the event log does not keep. So the time range is
//! replayed, and each message is labelled while it is in flight.

use crate::Stretch;
use crate::formats::logical;
use crate::writing::arrows::{self, MessageArrow};
use crate::writing::text::one_line;
use quorumscope_engine::analysis::logical_time::timeline::LogicalTimeline;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::drawing::stage::MessageLabel;
use quorumscope_engine::t;
use quorumscope_engine::trace::{EventId, EventKind, MessageId, event_index};
use quorumscope_engine::world::{Snapshot, World, open};
use std::collections::{BTreeMap, BTreeSet};

/// The most events that a replay keeps.
const MAX_KEPT: usize = 1 << 18;

/// A message to one recipient.
pub(crate) struct Message {
    /// The message's arrow. For a message still in flight at the end of the range, the arrow ends
    /// at its due time.
    pub(crate) arrow: MessageArrow,
    /// The event that sends the message, if it is in the time range. `end` is likewise the event
    /// that ends it.
    pub(crate) start: Option<EventId>,
    pub(crate) end: Option<EventId>,
    /// The name of the message's kind.
    pub(crate) kind: &'static str,
    /// The message's contents, in full and in short. Both are empty if the kind says everything.
    pub(crate) label: [String; 2],
    /// Whether the message is routine, such as a heartbeat.
    pub(crate) is_routine: bool,
    /// Whether the message is a copy, made by the network, of a message that has already ended.
    pub(crate) is_duplicate: bool,
}

impl Message {
    /// Returns the message's label, prefixed with its kind unless the label already names it.
    pub(crate) fn description(&self) -> String {
        let [label, _] = &self.label;
        let first_word = label.split(' ').next().unwrap_or_default();
        let last_of_kind = self.kind.rsplit(' ').next().unwrap_or_default();
        let text = if label.to_lowercase().contains(&self.kind.to_lowercase()) {
            label.clone()
        } else if label.is_empty() || first_word.eq_ignore_ascii_case(last_of_kind) {
            // The kind "last ack" and the label "ack 3" share a word.
            format!("{}{}", self.kind, &label[first_word.len()..])
        } else {
            format!("{} {label}", self.kind)
        };
        if self.is_duplicate {
            format!("{text} ({})", t!("duplicate"))
        } else {
            text
        }
    }

    fn set_label(&mut self, MessageLabel { text, faint, .. }: &MessageLabel) {
        let full = one_line(&text.full);
        let short = one_line(&text.short);
        self.is_routine = *faint;
        if !full.eq_ignore_ascii_case(self.kind) {
            let short = if short.is_empty() {
                full.clone()
            } else {
                short
            };
            self.label = [full, short];
        }
    }
}

/// A second copy of a run, which can return to the start of a time range.
pub(crate) struct Replay {
    world: Box<dyn World>,
    start: Snapshot,
}

impl Replay {
    pub(crate) fn new(run: &dyn World, from: Time) -> Self {
        let mut world = open(run.scenario());
        world.record(true);
        world.set_event_limit(MAX_KEPT);
        // Advance to just before the start of the range.
        while world.due().is_some_and(|due| due < from) && world.step() {}
        let start = world.save();
        Self { world, start }
    }

    /// Runs from the start to `to`, and labels each message right after the step that sends it.
    fn label(&mut self, messages: &mut [Message], to: Time) {
        let world = self.world.as_mut();
        world.load(&self.start);
        let mut waiting = Vec::from_iter(messages);
        waiting.sort_by_key(|message| (message.arrow.transit.sent, message.arrow.transit.message));
        let mut waiting = waiting.into_iter().peekable();
        let mut newest_sent = None;
        loop {
            let due = world.due().filter(|due| *due <= to);
            // A message has been sent if its time lies before the next step, or if the replay has
            // already seen its number.
            let is_sent = |message: &&mut Message| {
                let transit = &message.arrow.transit;
                due.is_none_or(|due| transit.sent < due) || Some(transit.message) <= newest_sent
            };
            while let Some(message) = waiting.next_if(is_sent) {
                message.set_label(&world.visuals().label(&message.arrow.transit));
            }
            let first_event = world.events();
            if due.is_none() || !world.step() {
                return;
            }
            let events = &world.event_log().events;
            let step_events = event_index(events, first_event)..event_index(events, world.events());
            for event in &events[step_events] {
                if let EventKind::Sent { message, .. } = event.kind {
                    newest_sent = newest_sent.max(Some(message));
                }
            }
        }
    }
}

/// Marks each message of which another copy has ended first, even before the time range.
fn mark_duplicates(messages: &mut [Message], world: &dyn World) {
    let key = |arrow: &MessageArrow| (arrow.transit.message, arrow.transit.to);
    let earliest = messages
        .iter()
        .map(|message| message.arrow.transit.sent)
        .min();
    let first_end = messages.first().and_then(|message| message.end);
    let events = &world.event_log().events;
    let since_earliest = &events[events.partition_point(|event| Some(event.at) < earliest)..];
    let earlier_events = since_earliest
        .iter()
        .take_while(|event| Some(event.id) < first_end);
    let mut ended_copies = BTreeSet::from_iter(
        earlier_events
            .filter_map(MessageArrow::of)
            .map(|arrow| key(&arrow)),
    );
    for message in messages {
        message.is_duplicate = !ended_copies.insert(key(&message.arrow));
    }
}

/// Returns the messages that are in flight at some instant of a time range.
pub(super) fn messages_in(
    world: &dyn World,
    timeline: Option<&LogicalTimeline>,
    stretch: Stretch,
    replay: &mut Replay,
) -> Vec<Message> {
    let events = arrows::events(world, stretch);
    let sends = events.iter().filter_map(|event| match event.kind {
        EventKind::Sent { message, .. } => Some((message, event.id)),
        _ => None,
    });
    let sends: BTreeMap<MessageId, EventId> = sends.collect();
    let message = |arrow: MessageArrow, end: Option<EventId>| {
        let transit = &arrow.transit;
        let scripted = timeline.and_then(|timeline| timeline.send_of(transit.message));
        let start = scripted.map(|send| send.trigger);
        // A message that a fault suppresses has no event for its sending.
        let start = start.or(sends.get(&transit.message).copied()).or(end);
        Message {
            arrow,
            start: start.filter(|_| stretch.holds(transit.sent)),
            end,
            kind: t(world.kinds()[usize::from(transit.kind)].title),
            label: Default::default(),
            is_routine: false,
            is_duplicate: false,
        }
    };
    // Collect and label the messages that end in the range.
    let ended = |event| Some(message(MessageArrow::of(event)?, Some(event.id)));
    let mut messages = Vec::from_iter(events.iter().filter_map(ended));
    replay.label(&mut messages, stretch.to);
    // The replay now stands at the end of the range, so it knows the messages that are still in
    // flight.
    let ended = messages.len();
    let visuals = replay.world.visuals();
    replay.world.in_flight(&mut |flight| {
        let arrow = MessageArrow {
            transit: flight.transit,
            ended: flight.arrives_at.max(stretch.to),
            lost: None,
        };
        let mut message = message(arrow, None);
        message.set_label(&visuals.label(&flight.transit));
        messages.push(message);
    });
    messages[ended..]
        .sort_by_key(|message| (message.arrow.transit.message, message.arrow.transit.to));
    mark_duplicates(&mut messages, world);
    // A scripted message is labelled by its name alone.
    if let Some(timeline) = timeline {
        for message in &mut messages {
            let name = logical::message(timeline, &message.arrow.transit);
            (message.kind, message.label) = ("", [name.into(), name.into()]);
        }
    }
    messages
}
