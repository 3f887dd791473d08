//! Collects the events in the diagram's window as arrows and markers, before anything is drawn.
//!
//! The resulting [`Sketch`] holds only what the viewer may see, each item with its opacity: the
//! future and the comparison run (the *ghost*) are faint. A window can hold far more events than
//! could be drawn, so dense windows are sampled. The sample is topped up with rare kinds of
//! message, so that small phases stay visible.

use super::super::Scene;
use super::{Grid, Sources, arrows, bands, markers};
use quorumscope_engine::analysis::space_time::{self, Marker, MarkerKind};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::event_log::EventLog;
use quorumscope_engine::trace::{DropReason, Event, EventKind, Transit};
use quorumscope_session::marks::{sample, stride};
use quorumscope_session::target::Target;
use quorumscope_session::visibility::Fact;
use std::ops::Range;

/// Windows with more events than this are sampled.
const MAX_EVENTS: usize = 1_400;
/// The number of events sampled from a larger window.
const SAMPLE_SIZE: usize = 500;
/// Up to this many messages in flight are all drawn, however dense the rest of the window is.
const FEW_FLIGHTS: usize = 40;
/// The maximum number of events read from the comparison run.
const MAX_GHOST_EVENTS: usize = 500;
/// The maximum number of markers of each kind.
const MAX_MARKERS: usize = 400;
/// Violations closer than this many pixels share a marker.
const MIN_VIOLATION_GAP: f32 = 6.0;
/// The opacity of future events and of the comparison run.
const FUTURE_ALPHA: f32 = 0.36;
const GHOST_ALPHA: f32 = 0.5;
/// The opacity factor of a message that the current sentence does not name.
const QUIET_ALPHA: f32 = 0.35;

/// A message, from its send to its delivery or loss.
pub(super) struct Arrow {
    pub(super) transit: Transit,
    pub(super) arrival: Time,
    /// Why the message was lost, if it was.
    pub(super) lost: Option<DropReason>,
    /// Whether the message's arrival or loss is known, as opposed to its being in flight.
    pub(super) ended: bool,
    /// Whether the message belongs to the comparison run.
    pub(super) is_ghost: bool,
    pub(super) alpha: f32,
}

impl Arrow {
    /// Returns the target that a press on the arrow selects.
    pub(super) const fn target(&self) -> Target {
        Target::Message(self.transit.message, self.transit.to)
    }
}

/// An event marker on a node's lane.
pub(super) struct LaneMarker {
    pub(super) marker: Marker,
    /// Whether the marker belongs to the comparison run.
    pub(super) is_ghost: bool,
    pub(super) alpha: f32,
}

impl LaneMarker {
    /// Returns whether the marker stands for the event that it selects. A violation may have no
    /// event, and then borrows the last one before it.
    pub(super) fn is_own_event(&self) -> bool {
        !self.is_ghost && self.marker.kind != MarkerKind::Violated
    }

    /// Returns the marker's z-order. More important markers have higher ranks, and are drawn on
    /// top.
    const fn rank(&self) -> u8 {
        match self.marker.kind {
            _ if self.is_ghost => 0,
            MarkerKind::Reached(_) | MarkerKind::Final(_) | MarkerKind::Noted => 1,
            MarkerKind::Timeout => 2,
            MarkerKind::Executed(_) | MarkerKind::Answered => 3,
            MarkerKind::Entered(_) => 4,
            MarkerKind::Action => 5,
            MarkerKind::Violated => 6,
        }
    }
}

/// The number of z-order ranks.
const RANKS: u8 = 7;

/// The arrows and markers that the diagram will draw.
pub(super) struct Sketch<'a> {
    pub(super) grid: Grid,
    pub(super) sources: &'a Sources<'a>,
    pub(super) arrows: Vec<Arrow>,
    pub(super) markers: Vec<LaneMarker>,
    /// The sampling stride: one arrow is drawn for every so many events.
    pub(super) stride: usize,
}

impl<'a> Sketch<'a> {
    pub(super) fn new(grid: Grid, sources: &'a Sources<'a>) -> Self {
        let mut sketch = Self {
            grid,
            sources,
            arrows: Vec::new(),
            markers: Vec::new(),
            stride: 1,
        };
        if let Some(ghost) = sources.ghost
            && sources.visibility.allows(Fact::Outcome)
        {
            sketch.add_ghost(ghost);
        }
        sketch.add_deliveries();
        sketch.add_markers();
        sketch.add_violations();
        sketch.add_in_flight();
        sketch.quiet_unnamed();
        sketch
    }

    /// Fades the other messages if the current sentence names some.
    fn quiet_unnamed(&mut self) {
        let sources = self.sources;
        if let Some(spotlight) = sources
            .spotlight
            .filter(|spotlight| !spotlight.messages.is_empty())
        {
            for arrow in &mut self.arrows {
                if spotlight.is_faint(&arrow.transit, false) {
                    arrow.alpha *= QUIET_ALPHA;
                }
            }
        }
    }

    /// Returns the indices of the events in the window. The range extends 40% further to the right,
    /// to include later arrivals of messages that were sent in the window.
    pub(super) fn window(&self, event_log: &EventLog) -> Range<usize> {
        let events = &event_log.events;
        let lanes = &self.grid.lanes;
        let from = Time(lanes.from as u64);
        let until = Time(lanes.end().0 + (lanes.span * 0.4) as u64);
        let first = events.partition_point(|event| event.at < from);
        let after = events.partition_point(|event| event.at <= until);
        first..after.max(first)
    }

    /// Adds the comparison run's messages and decisions after the divergence.
    fn add_ghost(&mut self, ghost: &EventLog) {
        let mut window = self.window(ghost);
        let diverged_at = self.sources.diverged_at;
        let first_diverged = ghost.events.partition_point(|event| event.at < diverged_at);
        window.start = window.start.max(first_diverged).min(window.end);
        for event in sample(&ghost.events, window, MAX_GHOST_EVENTS) {
            // The comparison run may have used a service that has no lane in this run.
            if let EventKind::Delivered(transit) = event.kind
                && transit.from.max(transit.to).index() < self.sources.present.actors.len()
            {
                self.arrows.push(Arrow {
                    transit,
                    arrival: event.at,
                    lost: None,
                    ended: true,
                    is_ghost: true,
                    alpha: GHOST_ALPHA,
                });
            }
            let marker = Marker::of(event, self.sources.scenario);
            let decided = |marker: &Marker| {
                matches!(marker.kind, MarkerKind::Executed(_) | MarkerKind::Answered)
            };
            self.markers
                .extend(marker.filter(decided).map(|marker| LaneMarker {
                    marker,
                    is_ghost: true,
                    alpha: 0.6,
                }));
        }
    }

    /// Returns an event's opacity, or `None` if the event is hidden.
    fn alpha(&self, event: &Event) -> Option<f32> {
        if event.id < self.sources.present.events {
            return Some(1.0);
        }
        self.shows(event).then_some(FUTURE_ALPHA)
    }

    fn shows(&self, event: &Event) -> bool {
        let happened = self.sources.present.events;
        self.sources.visibility.shows_event(event, happened)
    }

    /// Returns whether to draw only the *news*: the messages that changed their recipient. In a
    /// large population, the other messages would hide them.
    pub(super) fn shows_only_news(&self) -> bool {
        const MAX_NODES: usize = 20;
        let Sources {
            present,
            exhibits,
            visibility,
            ..
        } = self.sources;
        present.board.is_field()
            && present.actors.len() > MAX_NODES
            && exhibits.is_empty()
            && visibility.allows(Fact::OtherNodes)
    }

    /// Adds the message that led to each marked step.
    fn add_news(&mut self) {
        const MAX_CAUSES: usize = 4;
        for index in 0..self.markers.len() {
            let LaneMarker {
                ref marker,
                is_ghost,
                alpha,
            } = self.markers[index];
            // Look for a delivery among the step's nearest causes at the same instant.
            let causes = self
                .sources
                .event_log
                .causal_chain(marker.event)
                .take(MAX_CAUSES);
            let at = marker.at;
            let arrival = causes
                .take_while(|cause| cause.at == at)
                .find_map(space_time::MessageArrow::of);
            if let Some(arrow) = arrival.filter(|_| !is_ghost) {
                self.add_arrow(arrow.transit, at, None, true, alpha);
            }
        }
    }

    /// Adds delivered messages, sampled if there are many.
    fn add_deliveries(&mut self) {
        if self.shows_only_news() {
            return;
        }
        let event_log = self.sources.event_log;
        let window = self.window(event_log);
        let max_events = if window.len() > MAX_EVENTS {
            SAMPLE_SIZE
        } else {
            MAX_EVENTS
        };
        self.stride = stride(window.len(), max_events);
        let mut events = Vec::from_iter(sample(&event_log.events, window, max_events));
        if self.stride > 1 {
            let from = Time(self.grid.lanes.from as u64);
            let causes = rare_causes(event_log, &events, from);
            events.extend(causes);
        }
        for event in events {
            if let (EventKind::Delivered(transit), Some(alpha)) = (&event.kind, self.alpha(event)) {
                self.add_arrow(*transit, event.at, None, true, alpha);
            }
        }
    }

    /// Adds markers and losses, sampled if they are too dense.
    fn add_markers(&mut self) {
        let event_log = self.sources.event_log;
        let window = self.window(event_log);
        let visible = &event_log.events[window];
        let first_id = visible.first().map_or(0, |event| event.id);
        let end_id = first_id + visible.len() as u64;
        // With several lanes to a pixel, more markers would only cover each other.
        let max_markers = if self.grid.lane_height() < 0.5 {
            MAX_MARKERS / 3
        } else {
            MAX_MARKERS
        };
        for id in self.sources.marks.within(first_id, end_id, max_markers) {
            let Some(event) = event_log.event(id) else {
                continue;
            };
            let Some(alpha) = self.alpha(event) else {
                continue;
            };
            let visible = self.shows(event) && !self.is_trigger(event);
            if let Some(arrow) = self.visible_arrow(event) {
                self.add_arrow(arrow.transit, arrow.ended, arrow.lost, true, alpha);
            } else if let Some(marker) = Marker::of(event, self.sources.scenario)
                && visible
            {
                self.markers.push(LaneMarker {
                    marker,
                    is_ghost: false,
                    alpha,
                });
            }
        }
    }

    /// Adds the violations that have no marker yet, because they have no event of their own.
    fn add_violations(&mut self) {
        let sources = self.sources;
        let from = Time(self.grid.lanes.from as u64);
        let events = &sources.event_log.events;
        let violations = sources
            .marks
            .violations(sources.event_log, from..self.grid.end() + Span(1));
        let logged = self
            .markers
            .iter()
            .filter(|marker| marker.marker.kind == MarkerKind::Violated);
        let logged = Vec::from_iter(logged.map(|logged| logged.marker.at));
        let mut last_x = f32::NEG_INFINITY;
        for (at, node) in
            violations.filter(|(at, _)| sources.shows_faults() && !logged.contains(at))
        {
            let x = self.grid.x(at);
            let is_past = at <= sources.now;
            // A click on the marker selects the last event up to that time.
            let event = events[..events.partition_point(|event| event.at <= at)].last();
            let is_shown = (x - last_x).abs() >= MIN_VIOLATION_GAP
                && (is_past || sources.visibility.allows(Fact::Future));
            if let Some(event) = event.filter(|_| is_shown) {
                last_x = x;
                self.markers.push(LaneMarker {
                    marker: Marker {
                        event: event.id,
                        at,
                        node,
                        kind: MarkerKind::Violated,
                        over: false,
                    },
                    is_ghost: false,
                    alpha: if is_past { 1.0 } else { FUTURE_ALPHA },
                });
            }
        }
    }

    /// Returns whether this timer or action only triggers an event that has its own marker. This
    /// applies to systems of individual events, such as logical clocks.
    fn is_trigger(&self, event: &Event) -> bool {
        let scenario = self.sources.scenario;
        scenario.spec.uses.events
            && match event.kind {
                EventKind::TimerFired { .. } => true,
                EventKind::ActionStarted(index) => {
                    let action = scenario.script.get(index as usize);
                    action.is_some_and(|action| action.fault.name == names::EVENT)
                }
                _ => false,
            }
    }

    /// Returns the arrow of an arrival or a loss, if it may be shown.
    fn visible_arrow(&self, event: &Event) -> Option<space_time::MessageArrow> {
        let arrow = space_time::MessageArrow::of(event)?;
        // An exercise hides messages that were withheld.
        let withheld = matches!(arrow.lost, Some(DropReason::Silent | DropReason::Withheld));
        (self.sources.visibility.allows(Fact::Faults) || !withheld).then_some(arrow)
    }

    /// Adds the messages in flight, sampled if there are many. A diagram that shows only the news
    /// gets those instead.
    fn add_in_flight(&mut self) {
        if self.shows_only_news() {
            return self.add_news();
        }
        let flights = &self.sources.present.flights;
        // Sample by identity, not index, so that the sample is stable between frames.
        let max_flights = if self.stride > 1 {
            SAMPLE_SIZE / 2
        } else {
            MAX_EVENTS
        };
        // Sample no more densely than the delivered messages, unless that would lose a small phase.
        let min_stride = if flights.len() > FEW_FLIGHTS {
            self.stride / self.sources.present.sample_stride.max(1)
        } else {
            1
        };
        let flight_stride = stride(flights.len(), max_flights).max(min_stride) as u64;
        let is_sampled = |transit: &Transit| {
            (transit.message.0 + u64::from(transit.to.0)).is_multiple_of(flight_stride)
        };
        for flight in flights.iter().filter(|flight| is_sampled(&flight.transit)) {
            self.add_arrow(flight.transit, flight.arrives_at, None, false, 1.0);
        }
    }

    /// Adds a message. From one node's viewpoint, only the messages that the node sent or received
    /// are added.
    fn add_arrow(
        &mut self,
        transit: Transit,
        arrival: Time,
        lost: Option<DropReason>,
        ended: bool,
        alpha: f32,
    ) {
        let delivered = ended && lost.is_none();
        let known_to = |node: NodeId| transit.from == node || transit.to == node && delivered;
        if self.sources.visibility.viewpoint().is_none_or(known_to) {
            self.arrows.push(Arrow {
                transit,
                arrival,
                lost,
                ended,
                is_ghost: false,
                alpha,
            });
        }
    }

    /// Returns whether the actions are few enough, and the lanes high enough, to label them.
    pub(super) fn labels_actions(&self) -> bool {
        const MAX_NAMED: usize = 12;
        let is_action = |item: &&LaneMarker| item.marker.kind == MarkerKind::Action;
        self.grid.lane_height() > 11.0 && self.markers.iter().filter(is_action).count() <= MAX_NAMED
    }

    /// Draws the phase bands, and returns their labels, which are drawn last.
    pub(super) fn draw_bands(&self, scene: &mut Scene) -> Vec<bands::PhaseLabel> {
        bands::draw(scene, self)
    }

    /// Draws the arrows, then the markers.
    pub(super) fn draw(&self, scene: &mut Scene) {
        arrows::draw(scene, self);
        for rank in 0..RANKS {
            for item in self.markers.iter().filter(|item| item.rank() == rank) {
                markers::draw(scene, self, item);
            }
        }
    }
}

/// Returns the deliveries since `from` that led to those in `sample`, and whose kind is rare in the
/// sample.
///
/// An even sample has hardly any message of a small phase, such as one request beside a thousand
/// votes.
fn rare_causes<'a>(event_log: &'a EventLog, sample: &[&Event], from: Time) -> Vec<&'a Event> {
    /// A kind is rare if it makes up less than one in this many of the sample's deliveries.
    const RARITY: usize = 8;
    /// The number of events read from each causal chain.
    const DEPTH: usize = 6;
    let kind_of = |event: &Event| match event.kind {
        EventKind::Delivered(transit) => Some(usize::from(transit.kind)),
        _ => None,
    };
    // A kind is a `u8`, so 256 counters cover all kinds.
    let mut counts = [0_usize; 256];
    for kind in sample.iter().filter_map(|event| kind_of(event)) {
        counts[kind] += 1;
    }
    let total: usize = counts.iter().sum();
    let is_rare = |cause: &&Event| kind_of(cause).is_some_and(|kind| counts[kind] * RARITY < total);
    let mut causes: Vec<&Event> = Vec::new();
    for event in sample {
        let chain = event_log.causal_chain(event.id).take(DEPTH);
        for cause in chain.take_while(|cause| cause.at >= from).filter(is_rare) {
            // Both lists are sorted by ID. Insert the cause unless either list has it.
            let find = |events: &[&Event]| events.binary_search_by_key(&cause.id, |known| known.id);
            if find(sample).is_err()
                && let Err(index) = find(&causes)
            {
                causes.insert(index, cause);
            }
        }
    }
    causes
}
