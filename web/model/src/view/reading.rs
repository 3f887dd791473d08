//! Gives components read access to the run behind a view, without revealing hidden facts.
//!
//! A run is too large to copy into each view, and code that reads it for one feature must stay in
//! that feature's download. Components therefore read the run on demand, but only through this
//! module, which applies the visibility for them.
//!
//! [`View::events`] leaves out hidden events, and [`View::world`] returns nothing while anything is
//! hidden. Whatever must work despite a restriction has an accessor of its own.

use super::View;
use crate::evidence::{Evidence, Standing};
use crate::plain::PlainRun;
use quorumscope_engine::audit::{self, Servers};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::drawing::stage::Headline;
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::model::protocol::{NodeDetails, NodeId};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::trace::event_log::{EventLog, Executed, RequestRecord};
use quorumscope_engine::trace::{Event, EventId, event_index};
use quorumscope_engine::world::World;
use quorumscope_explain::narrator::Level;
use quorumscope_explain::narrator::Line;
use quorumscope_explain::narrator::story::NarratedLog;
use quorumscope_session::knowledge::kinds_seen;
use quorumscope_session::message_details::votes;
use quorumscope_session::request::focused_request;
use quorumscope_session::visibility::{Fact, Visibility};

/// The events of a run that may be shown.
#[derive(Clone, Copy)]
pub struct Events<'a> {
    view: &'a View,
    log: &'a EventLog,
    visibility: Visibility,
}

impl<'a> Events<'a> {
    fn shows(self, event: &Event) -> bool {
        self.visibility.shows_event(event, self.view.present.events)
    }

    /// Returns the event with this id, unless it is hidden.
    #[must_use]
    pub fn get(self, id: EventId) -> Option<&'a Event> {
        self.log.event(id).filter(|event| self.shows(event))
    }

    /// Returns the visible events among the last `scanned` that have happened, newest first.
    pub fn recent(self, scanned: usize) -> impl Iterator<Item = &'a Event> {
        let events = &self.log.events;
        let past = events[..event_index(events, self.view.present.events)].iter();
        past.rev()
            .take(scanned)
            .filter(move |event| self.shows(event))
    }

    /// Returns the visible events at or before the instant `at`, newest first. The instant may lie
    /// ahead.
    pub fn back_from(self, at: Time) -> impl Iterator<Item = &'a Event> {
        let events = &self.log.events;
        let earlier = events[..events.partition_point(|event| event.at <= at)].iter();
        earlier.rev().filter(move |event| self.shows(event))
    }

    /// Returns the visible events among the first `scanned` of an event's causal chain. The chain
    /// begins with the event itself.
    #[must_use]
    pub fn causes(self, id: EventId, scanned: usize) -> Vec<EventId> {
        // Hidden events count towards `scanned`, and do not end the chain.
        let chain = self.log.causal_chain(id).take(scanned);
        chain
            .filter(|chain| self.shows(chain))
            .map(|chain| chain.id)
            .collect()
    }

    /// Returns the visible deliveries, all of one kind of message, that an event required together.
    #[must_use]
    pub fn votes(self, id: EventId) -> Vec<EventId> {
        let mut deliveries = votes(self.log, id);
        deliveries.retain(|vote| self.get(*vote).is_some());
        deliveries
    }

    /// Describes an event, if this level includes it.
    #[must_use]
    pub fn narrate(self, event: &Event, level: Level) -> Option<Line> {
        self.view
            .narrator()
            .with_log(self.log)
            .narrate(event, level)
    }
}

impl View {
    /// Reads the events that may be shown.
    pub fn events<R>(&self, read: impl FnOnce(Events<'_>) -> R) -> R {
        let visibility = self.ui.visibility();
        self.reader.event_log(|log| {
            read(Events {
                view: self,
                log,
                visibility,
            })
        })
    }

    /// Reads the narration of the `wanted` events that may be shown, at the user's level.
    pub fn story<R>(
        &self,
        wanted: impl Fn(&Event) -> bool,
        read: impl FnOnce(NarratedLog<'_>) -> R,
    ) -> R {
        self.events(|events| {
            let is_told = |event: &Event| events.shows(event) && wanted(event);
            let narrator = self.narrator().with_log(events.log);
            read(NarratedLog::new(narrator, self.ui.level(), &is_told))
        })
    }

    /// Reads the world. Returns `None` if any part of it is hidden.
    pub fn world<R>(&self, read: impl FnOnce(&dyn World) -> R) -> Option<R> {
        self.world_for(Fact::Outcome, read)
    }

    /// Reads the world if this kind of fact may be shown.
    ///
    /// The caller must not take any other kind of fact from the world, whose log also holds the
    /// events that were simulated ahead.
    pub fn world_for<R>(&self, fact: Fact, read: impl FnOnce(&dyn World) -> R) -> Option<R> {
        self.ui.allows(fact).then(|| self.reader.with_world(read))
    }

    /// Lists items from the current state of single nodes, and leaves out those whose `owner` is
    /// hidden.
    pub fn of_shown_nodes<T>(
        &self,
        list: impl FnOnce(&dyn World) -> Vec<T>,
        owner: impl Fn(&T) -> NodeId,
    ) -> Vec<T> {
        let mut items = self.reader.with_world(list);
        let visibility = self.ui.visibility();
        items.retain(|entry| visibility.shows_node(owner(entry)));
        items
    }

    /// Returns a node's detailed state, unless it is hidden.
    #[must_use]
    pub fn node_details(&self, node: NodeId) -> Option<NodeDetails> {
        let is_shown = self.ui.visibility().shows_node(node);
        is_shown.then(|| self.reader.node_details(node))
    }

    /// Reads what a node has executed so far. The list is empty if the node's state is hidden.
    pub fn executed<R>(&self, node: NodeId, read: impl FnOnce(&[Executed]) -> R) -> R {
        self.reader.event_log(|log| {
            let entries = match log.executed.get(node.index()) {
                Some(entries) if self.ui.visibility().shows_node(node) => entries.as_slice(),
                _ => &[],
            };
            read(&entries[..entries.partition_point(|executed| executed.at <= self.present.now)])
        })
    }

    /// Returns the kinds of message that the viewpoint node has sent or received, as a bit mask.
    #[must_use]
    pub fn kinds_seen(&self) -> Option<u64> {
        let node = self.ui.visibility().viewpoint()?;
        Some(
            self.reader
                .event_log(|log| kinds_seen(log, &self.present, node)),
        )
    }

    /// Returns the headline. Its figures are global state, and are left out while that is hidden.
    #[must_use]
    pub fn headline(&self) -> Headline {
        let mut headline = self.reader.with_world(|world| world.visuals().headline());
        self.present.names().rename_headline(&mut headline);
        if !self.ui.allows(Fact::GlobalState) {
            headline.figures.clear();
        }
        headline
    }

    /// Returns the selected request, or otherwise the latest request.
    #[must_use]
    pub fn focused_request(&self) -> Option<RequestRecord> {
        let focus = self.selection();
        let now = self.present.now;
        let mut request = self
            .reader
            .event_log(|log| focused_request(log, &focus, now))?;
        if !self.ui.allows(Fact::Future) {
            request.response.take_if(|(at, _)| *at > now);
            request.failed.take_if(|(at, _)| *at > now);
        }
        Some(request)
    }

    /// Returns what the logs of these servers prove. The auditor is not told the faults, so the
    /// evidence cannot leak them.
    #[must_use]
    pub fn evidence(&self, chosen: Servers) -> Option<Evidence> {
        self.reader.with_world(|world| Evidence::of(world, chosen))
    }

    /// Returns the standing of each node according to the logs of these servers.
    #[must_use]
    pub fn standings(&self, chosen: Servers) -> Vec<(NodeId, Standing)> {
        self.reader.with_world(|world| {
            audit::run_audit(world).map_or_else(Vec::new, |audit| Standing::all(&audit, chosen))
        })
    }

    /// Returns the run as a screen in the plain layout shows it.
    #[must_use]
    pub fn plain_run(&self) -> PlainRun {
        PlainRun(self.reader.clone())
    }

    /// Describes an action of the script, naming the messages that it refers to.
    #[must_use]
    pub fn describe_action(&self, action: &FaultInjection) -> String {
        self.reader
            .event_log(|log| self.narrator().with_log(log).describe_action(action))
    }

    /// Returns the id of the last event, if that event is at the current instant. The id serves as
    /// a position, so the event may be hidden.
    #[must_use]
    pub fn position_in_instant(&self) -> Option<EventId> {
        let last = self.present.events.checked_sub(1)?;
        let at = self.reader.event_log(|log| Some(log.event(last)?.at))?;
        (at == self.present.now).then_some(last)
    }

    /// Returns when the log begins, if its older events were dropped to save memory.
    #[must_use]
    pub fn log_kept_since(&self) -> Option<Time> {
        self.reader
            .event_log(|log| Some(log.events.first().filter(|event| event.id > 0)?.at))
    }

    /// Returns the system's current `Spec`. A user's program may have used more message kinds since
    /// the view was built.
    #[must_use]
    pub fn latest_spec(&self) -> &'static Spec {
        self.reader.with_world(|world| world.scenario().spec)
    }

    /// Returns whether another view shows the same run, at any instant.
    #[must_use]
    pub fn has_same_run(&self, other: &Self) -> bool {
        self.reader.ptr_eq(&other.reader)
    }
}
