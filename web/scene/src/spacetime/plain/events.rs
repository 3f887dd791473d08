//! Marks what happens at the nodes in a figure's diagram: faults, suspicions, results and
//! violations.
//!
//! A figure has no legend, so the marks come with labels. This module only returns those labels,
//! and the caller places them once everything else is drawn.

use super::super::sketch::{LaneMarker, Sketch};
use super::super::{HEADER, markers};
use super::placing::{Label, Placing, outward};
use crate::geometry::{Point, at, rect};
use crate::{Ink, Scene};
use quorumscope_engine::analysis::space_time::{self, MarkerKind};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::t;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::trace::annotation::{Annotation, TimedAnnotation};

/// The actions that need no marker, because the lanes or the arrows already show them.
const SHOWN: [&str; 3] = [names::CRASH, names::RESTART, names::SLOW];

/// Draws the marks, and returns their labels, the most important first. A timeout that expires by
/// `horizon` is drawn while it runs.
pub(super) fn draw(
    scene: &mut Scene,
    placing: &mut Placing,
    sketch: &Sketch<'_>,
    horizon: Time,
) -> Vec<Label> {
    let mut labels = Vec::new();
    let suspicions = draw_history(scene, placing, sketch, &mut labels);
    let history = sketch.sources.event_log.history.iter();
    for upcoming in history.filter(|entry| sketch.sources.now < entry.at && entry.at <= horizon) {
        labels.extend(draw_timeout(scene, sketch, upcoming));
    }
    let mut labelled_texts: Vec<String> = Vec::new();
    for item in &sketch.markers {
        let marker = &item.marker;
        // A violation at the instant of a suspicion is that false suspicion, which already has a
        // mark.
        let is_drawn = marker.kind == MarkerKind::Violated && suspicions.contains(&marker.at);
        let Some(text) = name(sketch, item).filter(|_| !is_drawn) else {
            continue;
        };
        let y = marker.node.map_or(HEADER + 5.0, |node| sketch.grid.y(node));
        let point = at(sketch.grid.x(marker.at), y);
        if point.x < sketch.grid.left() {
            continue;
        }
        markers::draw(scene, sketch, item);
        placing.avoid_mark(point);
        if !labelled_texts.contains(&text) {
            let ink = markers::marker_style(marker.kind).2;
            labels.push(Label::of_mark(&text, ink, point, &sketch.grid));
            labelled_texts.push(text);
        }
    }
    labels
}

/// Returns the name of a marker, or `None` if a figure does not show that marker.
fn name(sketch: &Sketch<'_>, item: &LaneMarker) -> Option<String> {
    let sources = sketch.sources;
    let event = sources.event_log.event(item.marker.event)?;
    let own = || space_time::marker_texts(event, sources.scenario, &sources.present.properties);
    match (item.marker.kind, &event.kind) {
        // Show only a violation that has its own event. One that is found at the end of the run has
        // no place in the diagram.
        (MarkerKind::Executed(_), _) | (MarkerKind::Violated, EventKind::Violated { .. }) => {
            Some(item.marker.kind.name())
        }
        (MarkerKind::Entered(_), _) => Some(own()?.0),
        (MarkerKind::Action, EventKind::ActionStarted(index) | EventKind::ActionEnded(index)) => {
            let action = sources.scenario.script.get(*index as usize)?;
            // A fault that is there from the start is the premise, which the sentence states.
            let is_news = action.is_failure() && event.at > Time::ZERO;
            (is_news && !SHOWN.contains(&action.fault.name)).then_some(own()?.0)
        }
        _ => None,
    }
}

/// Draws crashes, restarts and suspicions, and adds their labels. Returns the instants of the
/// suspicions.
fn draw_history(
    scene: &mut Scene,
    placing: &mut Placing,
    sketch: &Sketch<'_>,
    labels: &mut Vec<Label>,
) -> Vec<Time> {
    let grid = &sketch.grid;
    let sources = sketch.sources;
    let history = sources.event_log.history.iter();
    let mut active_suspicions: Vec<(NodeId, NodeId)> = Vec::new();
    let mut suspicions = Vec::new();
    for entry in history.take_while(|entry| entry.at <= sources.now) {
        let (text, ink) = match entry.annotation {
            Annotation::Down => (t!("crash"), Ink::Bad),
            Annotation::Up => (t!("restart"), Ink::Good),
            Annotation::Suspects(peer, true) => {
                active_suspicions.push((entry.node, peer));
                suspicions.push(entry.at);
                (t!("suspects"), Ink::Bad)
            }
            // Mark trust only after a suspicion, because a node also reports trust at a peer's
            // first heartbeat.
            Annotation::Suspects(peer, false)
                if active_suspicions.contains(&(entry.node, peer)) =>
            {
                active_suspicions.retain(|pair| *pair != (entry.node, peer));
                (t!("trusts again"), Ink::Good)
            }
            _ => continue,
        };
        let point = grid.point(entry.at, entry.node);
        if point.x < grid.left() {
            continue;
        }
        labels.extend(draw_timeout(scene, sketch, entry));
        if entry.annotation == Annotation::Down {
            cross(scene, point, 6.0, 1.0);
        } else {
            scene.disc(point, 5.5, Some(ink), Some((Ink::Paper, 1.0)));
        }
        placing.avoid_mark(point);
        labels.push(Label::of_mark(text, ink, point, grid));
    }
    suspicions
}

/// Draws the silence before a suspicion as a bar beside the lane, if that silence is exactly as
/// long as a timeout. The bar grows with the playhead. Returns the bar's label.
fn draw_timeout(
    scene: &mut Scene,
    sketch: &Sketch<'_>,
    suspicion: &TimedAnnotation,
) -> Option<Label> {
    const HEIGHT: f32 = 6.0;
    let grid = &sketch.grid;
    let sources = sketch.sources;
    let Annotation::Suspects(peer, true) = suspicion.annotation else {
        return None;
    };
    let arrivals = sketch.arrows.iter().filter(|arrow| {
        (arrow.transit.from, arrow.transit.to) == (peer, suspicion.node)
            && arrow.arrival < suspicion.at
    });
    let last_heard = arrivals.map(|arrow| arrow.arrival).max();
    let last_heard = last_heard.filter(|last_heard| *last_heard < sources.now)?;
    let scenario = sources.scenario;
    // Give up unless one of the system's timeout settings equals the length of the silence.
    registry::system(scenario.spec.name)
        .names_meaning(Meaning::Timeout)
        .find(|name| scenario.settings.span(name) == Some(suspicion.at.since(last_heard)))?;
    let end = grid.point(suspicion.at.min(sources.now), suspicion.node);
    let left = grid.x(last_heard).max(grid.left());
    let y = end.y + outward(end, grid) * HEIGHT;
    let bar = rect(left, y - HEIGHT / 2.0, end.x - left, HEIGHT);
    scene.rounded_rect(bar, 2.0, Some(Ink::Warn), None);
    let middle = at(bar.center().x, end.y);
    Some(Label::of_mark(t!("timeout"), Ink::Warn, middle, grid))
}

/// Draws the cross that marks a crash or a loss.
pub(super) fn cross(scene: &mut Scene, middle: Point, radius: f32, alpha: f32) {
    for y in [radius, -radius] {
        let from = middle.offset(-radius, -y);
        let to = middle.offset(radius, y);
        scene.line(from, to, Ink::Bad, 2.2).faded(alpha);
    }
}
