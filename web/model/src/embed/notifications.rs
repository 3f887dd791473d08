//! Works out which event notifications to send to the host page.
//!
//! The `Notifier` remembers a snapshot of what it last reported. Each poll compares that snapshot
//! with the current view, and turns the differences into notifications for the native protocol and
//! for player.js.

use super::{calls, player, status};
use crate::view::View;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::{Claim, value_name};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::{Event, EventKind, event_index};
use quorumscope_session::playback::Playback;
use quorumscope_session::step::StepDirection;
use serde_json::{Value, json};
use std::rc::Rc;

/// The maximum number of player.js listeners.
const MAX_LISTENERS: usize = 200;

/// A notification topic that a host can subscribe to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    /// Playback started, stopped or moved, or the run changed or ended.
    StateChange,
    /// A node applied a decided value.
    Decision,
    /// A node moved to a new round, such as a PBFT view or a Raft term.
    Round,
    /// Like `Round`, with the legacy name and fields.
    ViewChange,
    /// A log slot reached a new `Stage` at a node, such as prepared or committed.
    Stage,
    /// A property was violated.
    Violation,
}

impl Topic {
    /// All topics by name.
    pub const ALL: [(&str, Self); 6] = [
        ("stateChange", Self::StateChange),
        ("decision", Self::Decision),
        ("round", Self::Round),
        ("stage", Self::Stage),
        ("viewChange", Self::ViewChange),
        ("violation", Self::Violation),
    ];

    /// Returns whether a trace event of this kind belongs to the topic.
    fn matches(self, kind: &EventKind) -> bool {
        match self {
            Self::StateChange => false,
            Self::Decision => matches!(kind, EventKind::Claimed(Claim::Applied { .. })),
            Self::Stage => matches!(kind, EventKind::Claimed(Claim::Reached { .. })),
            Self::Round | Self::ViewChange => {
                matches!(kind, EventKind::Claimed(Claim::Entered { round, .. }) if *round > 0)
            }
            Self::Violation => matches!(kind, EventKind::Violated { .. }),
        }
    }
}

/// Holds the host's subscriptions and the state that was last reported to it.
#[derive(Clone, Debug, Default)]
pub struct Notifier {
    topics: Vec<Topic>,
    listeners: Vec<(&'static str, Option<String>)>,
    reported: Snapshot,
}

/// The state of playback at one poll.
#[derive(Clone, Debug, Default)]
struct Snapshot {
    events: u64,
    now: Time,
    playing: bool,
    ended: bool,
    is_seeking: bool,
    moves: u32,
    /// The number of key presses that have led past either end of a presented figure.
    exits: u32,
    /// The run's scenario. Runs are compared by this pointer.
    scenario: Option<Rc<Scenario>>,
}

impl Snapshot {
    fn of(view: &View, playback: &Playback) -> Self {
        let exit = view.figure.as_ref().and_then(|figure| figure.exit);
        Self {
            is_seeking: view.clock.busy,
            moves: playback.moves(),
            exits: exit.map_or(0, |(_, earlier)| earlier + 1),
            events: view.present.events,
            now: view.present.now,
            playing: view.clock.playing,
            ended: view.is_over(),
            scenario: Some(Rc::clone(&view.scenario)),
        }
    }

    /// Returns whether the playback position was moved since `before`, while the run was playing in
    /// both snapshots.
    const fn was_moved_in_play(&self, before: &Self) -> bool {
        self.playing && before.playing && self.moves != before.moves
    }

    fn is_same_run(&self, other: &Self) -> bool {
        match (&self.scenario, &other.scenario) {
            (Some(one), Some(other)) => Rc::ptr_eq(one, other),
            _ => false,
        }
    }
}

impl Notifier {
    /// Replaces the subscribed topics.
    pub fn subscribe(&mut self, topics: &[Topic]) {
        self.topics = topics.to_vec();
    }

    /// Adds a player.js listener.
    pub fn listen(&mut self, event: &'static str, listener: Option<String>) {
        let entry = (event, listener);
        if self.listeners.len() < MAX_LISTENERS && !self.listeners.contains(&entry) {
            self.listeners.push(entry);
        }
    }

    /// Removes a listener, or all of the event's listeners if no name is given.
    pub fn unlisten(&mut self, event: &str, listener: Option<&str>) {
        self.listeners.retain(|(registered_event, name)| {
            *registered_event != event || listener.is_some() && name.as_deref() != listener
        });
    }

    /// Returns the notifications for everything that changed since the last poll: first the native
    /// ones, then those for player.js.
    pub fn poll(&mut self, view: &View, playback: &Playback) -> (Vec<Value>, Vec<Value>) {
        let now = Snapshot::of(view, playback);
        let before = std::mem::replace(&mut self.reported, now);
        (
            self.native_notifications(view, &before),
            self.player_notifications(view, &before),
        )
    }

    /// Returns the native notifications for the changes since `before`.
    fn native_notifications(&self, view: &View, before: &Snapshot) -> Vec<Value> {
        let current = &self.reported;
        let mut notifications = returned_keys(view, current.exits.saturating_sub(before.exits));
        let is_same_run = current.is_same_run(before);
        let playback_changed = current.playing != before.playing || current.ended != before.ended;
        let is_moved =
            current.was_moved_in_play(before) || !current.playing && current.now != before.now;
        let seek_has_ended = before.is_seeking && !current.is_seeking;
        let state_changed = !is_same_run || playback_changed || is_moved || seek_has_ended;
        if state_changed && self.topics.contains(&Topic::StateChange) {
            notifications.push(calls::event("stateChange", &status::state(view)));
        }
        // Report the trace events since the last poll. Event IDs are comparable only within one
        // run.
        let new_event_ids = before.events..current.events;
        let wants_events = self.topics.iter().any(|topic| *topic != Topic::StateChange);
        if is_same_run && !new_event_ids.is_empty() && wants_events {
            view.reader.event_log(|event_log| {
                let at = |id| event_index(&event_log.events, id);
                let events = &event_log.events[at(new_event_ids.start)..at(new_event_ids.end)];
                // A long run keeps only its latest events, so tell the host which events it has
                // missed.
                let first_kept = events.first().map_or(new_event_ids.end, |event| event.id);
                if first_kept > new_event_ids.start {
                    let lost = json!({ "from": new_event_ids.start, "to": first_kept - 1 });
                    notifications.push(calls::event("eventsLost", &lost));
                }
                notifications.extend(
                    events
                        .iter()
                        .flat_map(|event| self.notifications_for(event, view)),
                );
            });
        }
        notifications
    }

    /// Returns one notification for each subscribed topic that matches the event.
    fn notifications_for(&self, event: &Event, view: &View) -> Vec<Value> {
        let wanted =
            |(_, topic): &&(&str, Topic)| self.topics.contains(topic) && topic.matches(&event.kind);
        let topics = Topic::ALL.iter().filter(wanted);
        let notifications = topics
            .filter_map(|(name, topic)| Some(calls::event(name, &payload(*topic, event, view)?)));
        notifications.collect()
    }

    /// Returns a player.js event for each change since `before`, once for each of its listeners.
    fn player_notifications(&self, view: &View, before: &Snapshot) -> Vec<Value> {
        let current = &self.reported;
        let position = json!({ "seconds": status::seconds(current.now),
            "duration": status::seconds(status::duration(view)) });
        let is_paused = !current.playing && !before.playing;
        // A change of position counts as a seek unless ordinary playback explains it.
        let seeked = current.now < before.now || is_paused || current.was_moved_in_play(before);
        let happened = [
            ("play", current.playing && !before.playing, Value::Null),
            ("seeked", current.now != before.now && seeked, Value::Null),
            ("timeupdate", current.now != before.now, position),
            (
                "pause",
                !current.playing && before.playing && !current.ended,
                Value::Null,
            ),
            ("ended", current.ended && !before.ended, Value::Null),
        ];
        let mut notifications = Vec::new();
        for (event, _, value) in happened.into_iter().filter(|(_, happened, _)| *happened) {
            let listeners = self
                .listeners
                .iter()
                .filter(|(registered_event, _)| *registered_event == event);
            notifications.extend(
                listeners
                    .map(|(_, name)| player::event_message(event, value.clone(), name.as_deref())),
            );
        }
        notifications
    }
}

/// Returns a `key` event for each of the last `count` presses that led past an end of a presented
/// figure.
fn returned_keys(view: &View, count: u32) -> Vec<Value> {
    let key = match view.figure.as_ref().and_then(|figure| figure.exit) {
        Some((StepDirection::Forward, _)) => "PageDown",
        Some((StepDirection::Back, _)) => "PageUp",
        None => return Vec::new(),
    };
    vec![calls::event("key", &json!({ "key": key })); count as usize]
}

/// Builds the data of the notification about `event`.
fn payload(topic: Topic, event: &Event, view: &View) -> Option<Value> {
    let mut data = json!({ "event": event.id, "at_ms": event.at.ms(), "node": event.node.0 });
    match &event.kind {
        EventKind::Claimed(Claim::Applied { label, ops, .. }) => {
            data["view"] = label.view.into();
            data["sequence"] = label.sequence.into();
            data["value"] = (!ops.is_empty()).then(|| value_name(ops)).into();
        }
        EventKind::Claimed(Claim::Reached {
            stage,
            label,
            votes,
        }) => {
            let stage = view.present.spec.stages.get(usize::from(*stage))?;
            data["stage"] = stage.name.into();
            // Host pages know a final stage, whose value can no longer change, as `firm`.
            data["firm"] = stage.is_final.into();
            data["round"] = label.view.into();
            data["sequence"] = label.sequence.into();
            data["votes"] = (*votes).into();
        }
        EventKind::Claimed(Claim::Entered { round, .. }) if topic == Topic::ViewChange => {
            data["view"] = (*round).into();
        }
        EventKind::Claimed(Claim::Entered { round, leader }) => {
            data["round"] = (*round).into();
            data["leader"] = leader.map(|node| node.0).into();
        }
        EventKind::Violated { property, witness } => {
            let property = view.present.properties.get(usize::from(*property))?;
            data["property"] = property.promise.name.into();
            let witness = property.witnesses.get(*witness as usize);
            data["says"] = witness.map(|witness| &*witness.says).into();
        }
        _ => {}
    }
    Some(data)
}
