//! Draws the messages of a figure's diagram. A figure has no legend, so the first message of each
//! kind gets a label, and so do the first late message and the first lost one.

use super::super::arrows;
use super::super::sketch::{Arrow, Sketch};
use super::REACH;
use super::events::cross;
use super::placing::{Label, Placing};
use crate::geometry::Point;
use crate::{Ink, Scene};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::names;
use quorumscope_engine::t;
use quorumscope_engine::trace::DropReason;

/// Draws the arrows, and returns their labels. If the diagram `has_phases`, the kinds get no
/// labels, because the phases' titles already name them.
pub(super) fn draw(
    scene: &mut Scene,
    placing: &mut Placing,
    sketch: &mut Sketch<'_>,
    has_phases: bool,
) -> Vec<Label> {
    // Lost and late messages are drawn here. The others go back into the sketch, and are drawn as
    // in the full diagram.
    let all_arrows = std::mem::take(&mut sketch.arrows);
    let mut labels: Vec<Label> = Vec::new();
    for arrow in all_arrows {
        let Some(ends) = ends(sketch, &arrow) else {
            continue;
        };
        placing.avoid_arrow(ends.0, ends.1);
        let is_past = arrow.transit.sent <= sketch.sources.now;
        let is_unnamed = |text: &str| is_past && !labels.iter().any(|label| label.has_text(text));
        let grid = &sketch.grid;
        let label = if let Some(reason) = arrow.lost {
            let line = scene.line(ends.0, ends.1, Ink::Bad, 1.6);
            line.dashed().faded(arrow.alpha);
            cross(scene, ends.1, 4.0, arrow.alpha);
            placing.avoid_mark(ends.1);
            let text = loss(reason);
            is_unnamed(text).then(|| Label::of_mark(text, Ink::Bad, ends.0, grid))
        } else if is_late(sketch, &arrow) {
            scene
                .line(ends.0, ends.1, Ink::Warn, 2.0)
                .faded(arrow.alpha);
            if arrow.arrival <= sketch.sources.now {
                arrows::arrowhead(scene, ends.0, ends.1, Ink::Warn, arrow.alpha);
            }
            scene.hit_line(ends.0, ends.1, REACH, arrow.target());
            let text = t!("late");
            is_unnamed(text).then(|| Label::of_mark(text, Ink::Warn, ends.0, grid))
        } else {
            let kind = sketch
                .sources
                .present
                .kinds
                .get(usize::from(arrow.transit.kind));
            let text = kind.filter(|_| !has_phases).map(|kind| t(kind.title));
            let text = text.filter(|text| is_unnamed(text));
            let label = text.map(|text| Label::of_arrow(text, Ink::Ink, ends, grid));
            sketch.arrows.push(arrow);
            label
        };
        labels.extend(label);
    }
    arrows::draw(scene, sketch);
    labels
}

/// Returns the ends of an arrow. A lost message gets part of the way to its recipient, so that its
/// cross is clear of the lanes.
fn ends(sketch: &Sketch<'_>, arrow: &Arrow) -> Option<(Point, Point)> {
    let (from, to) = arrows::endpoints(sketch, arrow)?;
    let Some(reason) = arrow.lost else {
        return Some((from, to));
    };
    let usual_arrival = arrow.transit.sent + sketch.sources.scenario.latency.sampled_mean();
    let goal = sketch
        .grid
        .point(arrow.arrival.max(usual_arrival), arrow.transit.to);
    Some((from, from.lerp(goal, reason.place().clamp(0.25, 0.85))))
}

/// Returns whether a message was slowed, and takes longer than the network's latency and queues
/// allow.
fn is_late(sketch: &Sketch<'_>, arrow: &Arrow) -> bool {
    let scenario = sketch.sources.scenario;
    let trip = arrow.arrival.since(arrow.transit.sent);
    let is_slowed = scenario
        .script
        .iter()
        .any(|action| action.fault.name == names::SLOW);
    is_slowed
        && arrow.arrival != Time::NEVER
        && scenario.max_delay().is_some_and(|longest| trip > longest)
}

fn loss(reason: DropReason) -> &'static str {
    match reason {
        DropReason::RouterQueueOverflow => t!("lost: queue full"),
        _ => t!("lost"),
    }
}
