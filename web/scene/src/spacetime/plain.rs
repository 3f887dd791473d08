//! Draws a simplified space-time diagram for figures.
//!
//! A figure must be readable without any interaction, since it has no legend, no zoom and no
//! tooltip. So the window stands still, the lanes have the same names as on the stage, and every
//! mark is named beside it. The timers and the internal steps of a protocol are left out.
//!
//! A run that is too busy for this treatment is refused, and the caller falls back to the full
//! diagram.

mod events;
mod messages;
mod phases;
mod placing;
mod router;

use super::labels::LINE;
use super::sketch::Sketch;
use super::{Grid, Sources, Window, playhead, time_axis};
use crate::geometry::at;
use crate::measure::{abridged, width};
use crate::{Align, Ink, Scene};
use placing::Placing;
use quorumscope_engine::analysis::space_time::MessageArrow;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::annotation::Annotation;
use quorumscope_session::target::Target;
use quorumscope_session::time_scale::TimeScale;
use router::Router;
use std::ops::Range;

/// The font size of the diagram's text.
const SIZE: f32 = 13.0;
/// The room beside the names of the lanes, and after their ends.
const MARGIN: f32 = 10.0;
/// A run with up to this many messages is shown from its start.
const FEW_MESSAGES: usize = 40;
/// How far from an arrow or a name a press still selects it. The diagram has no zoom, so this must
/// be enough for a finger.
const REACH: f32 = 12.0;

/// Draws a run whose playback stops at the end of `replay`.
///
/// Returns `None` if the run needs the full diagram, because it has many nodes or messages, or
/// because it is about timestamps, cuts or critical sections.
pub fn draw(sources: &Sources<'_>, replay: Range<Time>, size: (f32, f32)) -> Option<Scene> {
    let axis = time_axis(sources, &replay);
    let names_column = names_width(sources, size);
    draw_on(sources, &replay, replay.end, axis, names_column, size)
}

/// Draws two runs that a figure compares, with one shared linear time axis. Returns `None` if
/// either needs the full diagram.
pub fn draw_twins(
    twins: &[Sources<'_>; 2],
    replay: &Range<Time>,
    size: (f32, f32),
) -> Option<[Scene; 2]> {
    let [first, second] = twins.each_ref().map(|sources| time_axis(sources, replay));
    let shared = TimeAxis {
        from: first.from.min(second.from),
        to: first.to.max(second.to),
        scale: TimeScale::default(),
    };
    let left = names_width(&twins[0], size).max(names_width(&twins[1], size));
    // Draw no timeout before it expires. One that expires in only one run would set the runs apart
    // before their nodes can tell them apart.
    let draw =
        |sources: &Sources<'_>| draw_on(sources, replay, sources.now, shared.clone(), left, size);
    Some([draw(&twins[0])?, draw(&twins[1])?])
}

/// Draws a run on a time axis that begins `left` pixels from the edge. A timeout that expires by
/// `horizon` is drawn while it runs.
fn draw_on(
    sources: &Sources<'_>,
    replay: &Range<Time>,
    horizon: Time,
    axis: TimeAxis,
    left: f32,
    size: (f32, f32),
) -> Option<Scene> {
    let spec = sources.scenario.spec;
    // A figure makes comparisons in its sentence, so it never draws a comparison run.
    let sources = &Sources {
        ghost: None,
        ..*sources
    };
    let mut sketch = Sketch::new(grid(sources, axis, left, size), sources);
    // A run that is sampled, or that has marks of its own, needs the full diagram.
    let is_crowded = sketch.stride > 1 || sketch.grid.lane_height() < LINE;
    let has_own_marks = spec.uses.events || spec.stays.is_some() || super::cuts::has_cut(&sketch);
    if is_crowded || has_own_marks {
        return None;
    }
    // Drop later messages, because the next request would begin another story at the edge of this
    // one.
    sketch
        .arrows
        .retain(|arrow| arrow.transit.sent < replay.end);
    sketch.markers.retain(|item| item.marker.at <= sources.now);
    let mut scene = Scene::default();
    let has_phases = phases::draw(&mut scene, &sketch);
    time_axis::draw(&mut scene, &sketch.grid);
    for node in sources.present.membership.lanes() {
        draw_lane(&mut scene, &sketch, node);
    }
    let mut placing = Placing::new(&sketch.grid);
    let router = Router::of(&sketch);
    let loss = router.and_then(|router| router.draw(&mut scene, &mut placing, &mut sketch));
    let names = messages::draw(&mut scene, &mut placing, &mut sketch, has_phases);
    let remarks = events::draw(&mut scene, &mut placing, &sketch, horizon);
    for label in loss.iter().chain(&remarks).chain(&names) {
        placing.write(&mut scene, label);
    }
    if sources.now < replay.end {
        let on_top = scene.marks.len();
        playhead::draw(&mut scene, on_top, sources.now, &sketch.grid);
    }
    // Nodes and messages have menus, but a figure has no inspector for an event.
    scene
        .hit_regions
        .retain(|region| matches!(region.target, Target::Node(_) | Target::Message(..)));
    for region in &mut scene.hit_regions {
        region.radius = REACH;
    }
    Some(scene)
}

/// The times at both edges of the diagram, and the scale between them.
#[derive(Clone)]
struct TimeAxis {
    from: Time,
    to: Time,
    scale: TimeScale,
}

/// Chooses the time axis for a run whose playback stops at the end of `replay`.
fn time_axis(sources: &Sources<'_>, replay: &Range<Time>) -> TimeAxis {
    let arrows = sources.event_log.events.iter().filter_map(MessageArrow::of);
    let crowded_from = arrows.map(|arrow| arrow.ended).nth(FEW_MESSAGES);
    let until = sources.scenario.until;
    // A short run shows its whole duration, so that the axis stays the same while a setting moves
    // and the change can be seen.
    if crowded_from.is_none() && until.0 <= replay.end.0.saturating_mul(5) {
        return TimeAxis {
            from: Time::ZERO,
            to: until,
            scale: TimeScale::default(),
        };
    }
    // A run that is already crowded before the replay starts is shown only from that start.
    let from = match crowded_from {
        Some(crowded_at) if crowded_at < replay.start => replay.start,
        _ => Time::ZERO,
    };
    TimeAxis {
        from,
        to: replay.end,
        scale: sources.marks.scale.clone(),
    }
}

fn grid(sources: &Sources<'_>, axis: TimeAxis, left: f32, size: (f32, f32)) -> Grid {
    let window = Window::over(axis.from, axis.to, &axis.scale);
    Grid::with(window, axis.scale, left, size, sources)
}

/// Returns the width of the column for the lanes' names.
fn names_width(sources: &Sources<'_>, size: (f32, f32)) -> f32 {
    let names = sources.present.names();
    let lanes = sources.present.membership.lanes();
    let widths = lanes.map(|node| width(&names.title(&[node]).full, SIZE, false));
    widths.fold(0.0, f32::max).min(size.0 / 4.0) + 2.0 * MARGIN
}

/// Draws a node's name and its line, which is dashed while the node is down.
fn draw_lane(scene: &mut Scene, sketch: &Sketch<'_>, node: NodeId) {
    let grid = &sketch.grid;
    let sources = sketch.sources;
    let y = grid.y(node);
    let title = sources.present.names().title(&[node]);
    let name = abridged(&title.full, SIZE, false, grid.left() - 2.0 * MARGIN + 1.0);
    // Prefer the short name to an abridged one, because the end of a name tells it from its
    // neighbours.
    let name = name.filter(|name| *name == title.full || title.short == title.full);
    let end = at(grid.left() - MARGIN, y);
    scene.text(end, name.unwrap_or(title.short), SIZE, Ink::Ink, Align::End);
    scene.hit_line(at(MARGIN, y), end, REACH, Target::Node(node));
    let history = sources.event_log.history.iter();
    let changes = history
        .filter(|past| past.node == node && past.at <= sources.now)
        .filter(|past| matches!(past.annotation, Annotation::Down | Annotation::Up))
        .map(|past| (grid.x(past.at), past.annotation == Annotation::Up));
    let mut from = grid.left();
    let mut is_up = true;
    // Draw one piece up to each crash or restart. The extra entry ends the last piece at the right
    // edge.
    for (x, will_be_up) in changes.chain([(grid.size.0, true)]) {
        let to = x.clamp(from, grid.size.0);
        if to > from {
            let line = scene.line(at(from, y), at(to, y), Ink::Edge, 1.5);
            if !is_up {
                line.dashed().faded(0.6);
            }
        }
        (from, is_up) = (to, will_be_up);
    }
}

#[cfg(test)]
mod tests;
