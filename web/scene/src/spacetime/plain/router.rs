//! Draws the router between two nodes in a figure's diagram, to show how messages wait in its
//! queue.
//!
//! The router is a horizontal band between the two lanes, with a row for each place of the queue. A
//! message drops into the first free place, steps towards the exit each time that another leaves,
//! and then travels on to the receiver. A message that finds the queue full ends in a cross.

use super::super::arrows::arrowhead;
use super::super::sketch::{Arrow, Sketch};
use super::events::cross;
use super::placing::{Label, Placing};
use super::{MARGIN, REACH, SIZE};
use crate::geometry::{at, rect};
use crate::shapes::style;
use crate::{Align, Ink, Scene};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::t;
use quorumscope_engine::trace::DropReason;

/// A queue longer than this is not drawn, because its places would have no room.
const MAX_PLACES: u64 = 8;
/// The least and the greatest height of a place.
const PLACE: (f32, f32) = (7.0, 15.0);
/// The fraction of the way to the receiver's lane at which the queue ends.
const EXIT: f32 = 0.76;
/// The height reserved for the arrows that lead to the queue.
const APPROACH: f32 = 24.0;

/// The router through which the first of two nodes sends.
pub(super) struct Router {
    sender: NodeId,
    places: u64,
    place_height: f32,
    /// The delay from the router to the receiver. The delay is constant, so a message's arrival
    /// tells when it left the queue.
    delay: Span,
}

impl Router {
    /// Returns the router of a run with two nodes and a constant latency, in which the router's
    /// queue is the only fault. Returns `None` for any other run, or if the queue does not fit.
    pub(super) fn of(sketch: &Sketch<'_>) -> Option<Self> {
        let scenario = sketch.sources.scenario;
        let present = sketch.sources.present;
        let Latency::Constant(delay) = scenario.latency else {
            return None;
        };
        let mut faults = scenario.script.iter().filter(|action| action.is_failure());
        let fault = faults.next()?;
        let is_plain = faults.next().is_none()
            && (fault.at, fault.until) == (Time::ZERO, None)
            && present.actors.len() == 2
            && !scenario.has_message_costs();
        let sender = present.actors.first()?;
        let (_, places) = sender.status.leaving?;
        let room = EXIT * sketch.grid.lane_height() - APPROACH;
        let place_height = (room / places as f32).min(PLACE.1);
        let fits = (1..=MAX_PLACES).contains(&places) && place_height >= PLACE.0;
        (is_plain && fits).then_some(Self {
            sender: sender.id,
            places,
            place_height,
            delay,
        })
    }

    /// Draws the router and the messages that pass through it, and takes those messages out of the
    /// sketch. Returns the label of the first loss.
    pub(super) fn draw(
        &self,
        scene: &mut Scene,
        placing: &mut Placing,
        sketch: &mut Sketch<'_>,
    ) -> Option<Label> {
        let is_own = |arrow: &mut Arrow| arrow.transit.from == self.sender;
        let routed = Vec::from_iter(sketch.arrows.extract_if(.., is_own));
        let grid = &sketch.grid;
        let now = sketch.sources.now;
        let top = grid.y(self.sender);
        let bottom = grid.y(NodeId(1));
        let exit = top + (bottom - top) * EXIT;
        let y = |place: usize| exit - self.place_height * (place + 1) as f32;
        let entry = y(self.places as usize - 1);
        let band = rect(grid.left(), entry, grid.size.0 - grid.left(), exit - entry);
        scene.rounded_rect(band, 0.0, Some(Ink::Client), Some((Ink::Edge, 1.0)));
        let name = at(grid.left() - MARGIN, band.center().y);
        scene.text(name, t!("Router"), SIZE, Ink::Ink, Align::End);
        let left_at = |arrow: &Arrow| Time(arrow.arrival.0.saturating_sub(self.delay.0));
        let mut label = None;
        for arrow in routed.iter().filter(|arrow| arrow.transit.sent <= now) {
            let sent = arrow.transit.sent;
            let start = grid.point(sent, self.sender);
            if arrow.lost == Some(DropReason::RouterQueueOverflow) {
                let end = at(start.x, entry - 7.0);
                scene.line(start, end, Ink::Bad, 1.6).dashed();
                cross(scene, end, 4.0, 1.0);
                placing.avoid_arrow(start, end);
                label.get_or_insert_with(|| {
                    Label::of_mark(t!("lost: queue full"), Ink::Bad, start, grid)
                });
                continue;
            }
            let ink = Ink::Kind(style(sketch.sources.present.spec, arrow.transit.kind).0);
            // The messages that leave while this one waits, including itself, give its place in the
            // queue.
            let delivered = routed.iter().filter(|other| other.lost.is_none());
            let leaving_first = delivered
                .map(left_at)
                .filter(|left| sent < *left && *left <= left_at(arrow));
            let mut departures = Vec::from_iter(leaving_first);
            departures.sort_unstable();
            scene.line(
                start,
                at(start.x, y(departures.len().saturating_sub(1))),
                ink,
                1.6,
            );
            // The message moves one place towards the exit each time that a message leaves the
            // queue.
            let mut from = sent;
            for (place, to) in (0..departures.len()).rev().zip(departures) {
                let left = grid.x(from);
                let right = grid.x(to.min(now));
                if right - left > 2.0 {
                    let stay = rect(
                        left,
                        y(place) + 1.5,
                        right - left - 2.0,
                        self.place_height - 3.0,
                    );
                    scene.rounded_rect(stay, 3.0, Some(ink), None);
                }
                from = to;
            }
            // Once the message has left the queue, it travels on to the receiver.
            if from <= now {
                let leaves = at(grid.x(from), exit);
                let flight_fraction = now.since(from).0 as f32 / self.delay.0.max(1) as f32;
                let head = leaves.lerp(at(grid.x(arrow.arrival), bottom), flight_fraction.min(1.0));
                scene.line(leaves, head, ink, 1.6);
                arrowhead(scene, leaves, head, ink, 1.0);
                scene.hit_line(leaves, head, REACH, arrow.target());
            }
        }
        label
    }
}
