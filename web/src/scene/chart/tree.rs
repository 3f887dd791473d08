//! What one node was told by way of others: branches below those that they grow out of.

use super::{Frame, LINE, SMALL, block, inscribe, legend};
use crate::geometry::at;
use crate::scene::{Align, Ink, Scene};
use crate::ui::Target;
use quorumscope_core::analysis::chart::Tree;

pub(super) fn draw(scene: &mut Scene, shape: &Tree, frame: Frame) {
    legend(scene, shape.keys, frame);
    whose(scene, shape, frame);
    for (row, branches) in shape.rows.iter().enumerate() {
        let (top, high) = frame.row(row, shape.rows.len());
        for branch in branches {
            let (left, wide) = (
                frame.left + frame.width() * branch.at.0 as f32,
                frame.width() * branch.at.1 as f32,
            );
            let gap = (wide * 0.08).min(1.5);
            let look = shape.keys[usize::from(branch.state)].look;
            let size = (wide - 2.0 * gap, high - 2.0);
            block(scene, (left + gap, top + 1.0), size, look);
            let middle = at(left + wide / 2.0, top + high / 2.0);
            let (long, short) = &branch.name;
            if !inscribe(scene, long, middle, size, look) {
                inscribe(scene, short, middle, size, look);
            }
        }
    }
}

/// The nodes that have a tree, at the left: one is to be chosen.
fn whose(scene: &mut Scene, shape: &Tree, frame: Frame) {
    let count = shape.of.len().max(1);
    let high = (frame.height() / count as f32).min(18.0);
    let apart = (LINE / high).ceil().max(1.0) as usize;
    for (place, head) in shape.of.iter().enumerate() {
        let middle = frame.top + high * (place as f32 + 0.5);
        let chosen = place == shape.chosen;
        if place.abs_diff(shape.chosen).is_multiple_of(apart) {
            let ink = if chosen { Ink::Accent } else { Ink::Muted };
            let spot = at(frame.left - 14.0, middle);
            scene.text(spot, head.name.as_str(), SMALL, ink, Align::End);
        }
        if chosen {
            let mark = [(-1.0, -1.0), (1.0, 0.0), (-1.0, 1.0)];
            scene.polygon(
                at(frame.left - 7.0, middle),
                4.0,
                &mark,
                Some(Ink::Accent),
                None,
            );
        }
        if let Some(node) = head.node {
            let ends = (at(4.0, middle), at(frame.left - 4.0, middle));
            scene.way(
                ends.0,
                ends.1,
                (high / 2.0).clamp(2.0, 12.0),
                Target::Node(node),
            );
        }
    }
}
