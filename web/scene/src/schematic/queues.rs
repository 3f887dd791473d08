//! Draws the schematic of a service, in which a request is one dot that travels from its client
//! through a queue to a core.
//!
//! The tiers of the service stand from left to right. Each machine is a queue followed by a box
//! with its cores, and the clients show their last results. A run about availability is drawn
//! differently, as strips of up and down time.
//!
//! The submodules compute the positions (`plan`), and draw the clients' results (`results`), the
//! frames around providers (`owners`), the strips (`strips`) and the keys above the stage (`keys`).

mod keys;
mod owners;
mod plan;
mod results;
mod strips;

use super::canvas::{Canvas, LINE, Message, Node, glyph, ink};
use super::{Picture, arrange, column, row, sample};
use crate::geometry::{Point, Rect, at, rect};
use crate::layout::Layout;
use crate::legend::{Entry, Key};
use crate::measure::{SMALL, bounds};
use crate::queue::Queue;
use crate::token::is_free;
use crate::{Align, Ink, Scene, Seg, links};
use plan::{Part, QueuePlan};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::drawing::schematic::{
    RequestEnding, ServiceMachine, ServiceQueues, Uptime,
};
use quorumscope_engine::drawing::shape::{CROSS, DIAMOND, DOT, TRIANGLE_DOWN};
use quorumscope_engine::drawing::stage::{Arrangement, Flow, Hue};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::{t, text};
use quorumscope_session::present::Present;
use quorumscope_session::schematic::Sizes;
use std::f32::consts::TAU;

/// The shapes and the colours of a request, a response and a rejection.
const MESSAGES: [(u8, Hue); 3] = [
    (DOT, Hue::BLUE),
    (DIAMOND, Hue::BLUE),
    (TRIANGLE_DOWN, Hue::PURPLE),
];

impl Picture for ServiceQueues {
    fn sizes(&self) -> Sizes {
        let machines = || self.machines.iter();
        [
            machines().map(|machine| machine.cores.len()).sum(),
            machines().map(plan::places).sum(),
            2 * self.kept + usize::from(self.uptime.is_some()),
        ]
    }

    fn fits(&self, arrangement: &Arrangement, area: Rect) -> bool {
        strips_in(self, area).is_some() || QueuePlan::of(self, arrangement, area).is_some()
    }

    fn place(&self, present: &Present, layout: &mut Layout) -> Option<()> {
        if let Some((uptime, plan)) = strips_in(self, layout.area()) {
            arrange(present, layout, Flow::Across, &mut |_, slot| {
                plan.place(uptime, present, slot)
            });
            return Some(());
        }
        let arrangement = &present.board.arrangement;
        let plan = QueuePlan::of(self, arrangement, layout.area())?;
        arrange(present, layout, Flow::Across, &mut |slot, _| {
            (plan.parts[slot].bounds, plan.parts[slot].tier)
        });
        let frames = owners::frames(self, arrangement, &plan).filter(|_| plan.has_frames);
        layout.frames.extend(frames.into_iter().flatten());
        Some(())
    }

    fn draw(&self, canvas: &mut Canvas<'_>) {
        let layout = canvas.layout;
        if let Some((uptime, plan)) = strips_in(self, layout.area()) {
            strips::draw(canvas, uptime, &plan);
            for message in canvas.begin_messages() {
                canvas.glyph(&message, message.lane.at(message.fraction), 5.0);
            }
            return;
        }
        let Some(plan) = QueuePlan::of(self, &canvas.present.board.arrangement, layout.area())
        else {
            return;
        };
        for (node, part) in canvas.nodes().iter().zip(&plan.parts) {
            match self.machines.get(node.ids[0].index()) {
                Some(machine) => draw_machine(canvas, node, machine, part),
                None => results::draw(canvas, node, self, part.grid),
            }
        }
        for lane in self
            .avoided
            .iter()
            .filter_map(|ends| links::line(layout, ends.0, ends.1))
        {
            barrier(canvas.below, lane.at(0.7));
        }
        let end = |node: NodeId| {
            Some((
                self.machines.get(node.index())?,
                &plan.parts[layout.nodes[node.index()].card?.slot],
            ))
        };
        for message in canvas.begin_messages() {
            let transit = message.flight.transit;
            canvas.glyph(
                &message,
                position(&message, end(transit.from), end(transit.to)),
                plan.radius(),
            );
        }
    }

    fn keys(&self, present: &Present) -> Vec<Key> {
        keys::legend_keys(self, present)
    }

    fn describe(&self, present: &Present) -> Vec<String> {
        if let Some(uptime) = &self.uptime {
            return strips::describe(uptime, present);
        }
        let clients =
            Vec::from_iter((present.servers() as u16..present.membership.total()).map(NodeId));
        let latest = results::latest(self, &clients, 1, 12);
        let all = latest.len();
        let failed = latest
            .iter()
            .filter(|ending| **ending == RequestEnding::Failed)
            .count();
        Vec::from_iter(
            (all > 1).then(|| t!("Of the last {all} requests, {failed} failed.", all, failed)),
        )
    }

    fn legend(&self, _: &Present) -> Vec<Entry> {
        if self.uptime.is_some() {
            return vec![strips::legend()];
        }
        let three = |middle: Point| {
            [-24.0, 0.0, 24.0]
                .map(|x| middle.offset(x, 0.0))
                .into_iter()
        };
        vec![
            sample(
                t!("a request, a response and a rejection"),
                &|scene, middle| {
                    for (place, (form, hue)) in three(middle).zip(MESSAGES) {
                        glyph(scene, form, ink(hue), place, 8.0);
                    }
                },
            ),
            sample(
                t!(
                    "a queue: a free place, a retry, a first attempt, and a request for which no client waits"
                ),
                &|scene, middle| {
                    let queue = Queue {
                        bounds: Rect::from_center(middle, (76.0, 22.0)),
                        places: 4,
                    };
                    queue.draw(
                        scene,
                        &|index| {
                            [Hue::SLATE, Hue::BLUE, Hue::ORANGE]
                                .get(index)
                                .copied()
                                .map(ink)
                        },
                        false,
                    );
                },
            ),
            sample(
                t!("an idle core, and a busy one with the work that is left"),
                &|scene, middle| {
                    core(scene, middle.offset(-15.0, 0.0), 11.0, None);
                    core(
                        scene,
                        middle.offset(15.0, 0.0),
                        11.0,
                        Some((Hue::BLUE, 0.3)),
                    );
                },
            ),
            sample(
                t!("the clients' last results: a response, a fallback and a failure"),
                &|scene, middle| {
                    results::marks(
                        scene,
                        &Vec::from_iter(three(middle).zip(results::ENDINGS)),
                        6.0,
                    );
                },
            ),
            sample(
                t!(
                    "a link that is avoided, after failed health checks or by an open circuit breaker"
                ),
                &barrier,
            ),
        ]
    }
}

/// Returns the uptime data and the plan of its strips, if the run is about availability and the
/// strips fit.
fn strips_in(service: &ServiceQueues, area: Rect) -> Option<(&Uptime, strips::StripPlan)> {
    let uptime = service.uptime.as_ref()?;
    Some((uptime, strips::StripPlan::of(uptime, area)?))
}

/// Returns whether a machine's queue is at its capacity and all its cores are busy.
fn is_full(machine: &ServiceMachine) -> bool {
    machine
        .capacity
        .is_some_and(|places| machine.length >= places)
        && machine.cores.iter().all(Option::is_some)
}

/// Draws a machine's box, its cores and its queue. A machine that is down has a cross, and a dashed
/// line in place of its queue.
fn draw_machine(canvas: &mut Canvas<'_>, node: &Node<'_>, machine: &ServiceMachine, part: &Part) {
    let body = part.body();
    let cores = part.cores();
    canvas.frame(node, body);
    let name_area = rect(
        cores.right(),
        body.y,
        body.right() - cores.right() - 3.0,
        body.h,
    );
    canvas.name(node, &node.card.title, &machine.note, name_area);
    if node.status.down {
        let mouth = at(part.bounds.x, body.center().y);
        canvas
            .below
            .line(mouth, at(body.x, mouth.y), Ink::Edge, 1.0)
            .dashed()
            .faded(0.5);
        if cores.w > 0.0 {
            glyph(
                canvas.above,
                CROSS,
                Ink::Bad,
                cores.center(),
                part.core * 0.4,
            );
        }
        return;
    }
    let (columns, rows) = part.grid;
    for (index, task) in machine.cores.iter().enumerate() {
        let place = column(row(cores, index / columns, rows), index % columns, columns);
        core(canvas.above, place.center(), part.core * 0.42, *task);
    }
    // Requests that are waiting for a provider hang on the server's right edge.
    for call in 0..machine.calls.min((body.h / 8.0) as usize) {
        let place = at(body.right() + 1.0, body.y + 5.0 + 8.0 * call as f32);
        canvas
            .above
            .disc(place, 3.5, Some(ink(Hue::BLUE)), Some((Ink::Node, 1.0)));
    }
    if machine.has_queue {
        draw_queue(canvas, machine, part);
    }
}

/// Draws a machine's queue, with a count of the entries that do not fit, and the word "full" if it
/// is.
fn draw_queue(canvas: &mut Canvas<'_>, machine: &ServiceMachine, part: &Part) {
    let queue = part.queue();
    let is_full = is_full(machine);
    // A queue with more entries than places gives its last places to a count of those that are not
    // drawn.
    let places_for_count =
        ((machine.length.max(1).ilog10() as f32 * 7.5 + 19.0) / part.pitch).ceil() as usize;
    let shown = if machine.length > queue.places {
        queue.places.saturating_sub(places_for_count)
    } else {
        queue.places
    };
    queue.draw(
        canvas.below,
        &|index| machine.waiting.get(index).copied().map(ink),
        is_full,
    );
    if machine.length > queue.places && places_for_count <= queue.places {
        let count_area = Rect {
            w: places_for_count as f32 * part.pitch,
            ..queue.bounds
        };
        canvas
            .above
            .rounded_rect(count_area.inflate(-1.0), 0.0, Some(Ink::BadWash), None);
        canvas.above.bold(
            count_area.center(),
            format!("+{}", machine.length - shown),
            SMALL,
            Ink::Bad,
        );
    }
    // The word "full" stands either within the node's bounds or wholly above them.
    let top = if queue.bounds.y - part.bounds.y > LINE {
        queue.bounds.y
    } else {
        part.bounds.y
    };
    let word = t(text!("card" | "full"));
    let anchor = at(queue.bounds.center().x, top - LINE / 2.0);
    let place = bounds(anchor, word, SMALL, true, Align::Middle);
    let is_clear = canvas
        .layout
        .cards
        .iter()
        .all(|other| *other == part.bounds || !other.intersects(place));
    if is_full
        && place.w < queue.bounds.w
        && is_clear
        && is_free(place, canvas.layout, canvas.taken)
    {
        canvas.above.bold(anchor, word, SMALL, Ink::Bad);
    }
}

/// Draws a core. `task` is the colour of its request and the fraction that is done. The request
/// starts as a whole dot, and is used up clockwise.
fn core(scene: &mut Scene, middle: Point, radius: f32, task: Option<(Hue, f32)>) {
    let Some((hue, done)) = task else {
        scene.disc(middle, radius, Some(Ink::Paper), Some((Ink::Edge, 1.0)));
        return;
    };
    // The lower bound keeps the arc from being a full turn, whose ends would coincide.
    let remaining_arc = Seg::Arc(middle, radius, (done.max(0.001) - 0.25) * TAU, 0.75 * TAU);
    scene.path(
        vec![Seg::Move(middle), remaining_arc, Seg::Close],
        Some(ink(hue)),
        None,
    );
    scene.disc(middle, radius, None, Some((ink(hue), 1.5)));
}

/// Draws a "no entry" sign.
fn barrier(scene: &mut Scene, middle: Point) {
    scene.disc(middle, 6.0, Some(Ink::Bad), None);
    scene.line(
        middle.offset(-3.0, 0.0),
        middle.offset(3.0, 0.0),
        Ink::Paper,
        2.0,
    );
}

/// The machine at one end of a message's path, with its place, or `None` for a client.
type End<'a> = Option<(&'a ServiceMachine, &'a Part)>;

/// Returns the position of a message. A request travels on to the first free place of the queue, a
/// response leaves along the queue, and a rejection bounces off the queue's mouth.
fn position(message: &Message<'_>, from: End<'_>, to: End<'_>) -> Point {
    let lane = message.lane;
    let flight = message.flight;
    let fraction = message.fraction;
    let start = lane.at(0.0);
    let end = lane.at(1.0);
    let length = start.distance(end).max(1.0);
    let is_hindered = flight.lost.is_some() || flight.waits || flight.arrives_at == Time::NEVER;
    match (message.shape, from, to) {
        (DOT, _, Some((machine, part))) if !is_hindered && !is_full(machine) => {
            // The message covers the lane and then the free places of the queue, at one speed.
            let distance_in_queue =
                part.pitch * (part.places as f32 - machine.length as f32 - 0.5).max(0.0);
            let covered = fraction * (length + distance_in_queue);
            lane.at((covered / length).min(1.0))
                .offset((covered - length).max(0.0), 0.0)
        }
        (DIAMOND, Some((machine, part)), _) if !is_hindered && machine.has_queue => {
            let queue = part.queue().bounds;
            // This distance is negative while the response is still passing the queue.
            let covered = fraction * (length + queue.w) - queue.w;
            let along = (covered / length).max(0.0);
            lane.at(along)
                .offset((-covered).max(0.0), (along - 1.0) * queue.h * 0.8)
        }
        (TRIANGLE_DOWN, Some((_, part)), _) if !is_hindered => lane
            .at(lane.inset(fraction, 8.0))
            .offset(0.0, -4.0 * part.pitch * fraction * (1.0 - fraction)),
        _ => lane.at(lane.inset(fraction, 4.0)),
    }
}
