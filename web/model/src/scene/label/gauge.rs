//! Gauges for a node's queues.

use super::super::layout::{Layout, NAME_RADIUS};
use super::super::{Align, Ink, Scene};
use super::{LabelBox, SMALL, find_position};
use crate::run::present::Actor;
use quorumscope_core::t;

/// The size of a gauge, and the gap before its label.
const GAUGE: (f32, f32) = (26.0, 9.0);
const GAP: f32 = 4.0;
/// Spaces as wide as a gauge.
const BLANK: &str = "      ";

/// Draws a node's gauges where they overlap nothing.
pub(super) fn draw(scene: &mut Scene, actor: &Actor, layout: &Layout, taken: &mut Vec<LabelBox>) {
    let place = layout.nodes[actor.id.index()];
    let mut gauge = |texts: [String; 2], fraction| {
        let placed = |text: String| {
            let padded = format!("{text}{BLANK}");
            Some((find_position(&padded, actor, place, layout, taken)?, text))
        };
        let found = texts.into_iter().find_map(placed);
        if let Some((bounds, text)) = found.filter(|_| place.radius > NAME_RADIUS) {
            taken.push(bounds);
            draw_gauge(scene, bounds, fraction, text);
        }
    };
    for (inbound, buffer) in [(true, actor.status.arriving), (false, actor.status.leaving)] {
        if let Some((used, capacity)) = buffer {
            let long = match inbound {
                true => t!("in {inside} of {room}", inside = used, room = capacity),
                false => t!("out {inside} of {room}", inside = used, room = capacity),
            };
            gauge(
                [long, format!("{used}/{capacity}")],
                used as f32 / capacity.max(1) as f32,
            );
        }
    }
    for (name, length) in [t!("inbox"), t!("uplink")].into_iter().zip(actor.queues) {
        // A single message is in service, and does not wait.
        if let Some(length @ 2..) = length {
            gauge(
                [format!("{name} {length}"), length.to_string()],
                Actor::queue_level(length),
            );
        }
    }
}

fn draw_gauge(scene: &mut Scene, bounds: LabelBox, fraction: f32, text: String) {
    let corner = bounds.middle.offset(-bounds.half.0, -GAUGE.1 / 2.0);
    let ink = if fraction < 1.0 {
        Ink::Accent
    } else {
        Ink::Bad
    };
    let corners = |width: f32| [(0.0, 0.0), (width, 0.0), (width, GAUGE.1), (0.0, GAUGE.1)];
    scene.polygon(
        corner,
        1.0,
        &corners(GAUGE.0),
        Some(Ink::Raised),
        Some((Ink::Edge, 1.25)),
    );
    if fraction > 0.0 {
        scene.polygon(corner, 1.0, &corners(GAUGE.0 * fraction), Some(ink), None);
    }
    let anchor = bounds.middle.offset(GAUGE.0 + GAP - bounds.half.0, 0.0);
    scene.text(anchor, text, SMALL, Ink::Muted, Align::Start);
}
