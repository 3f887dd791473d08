//! Draws the tree of values that were relayed to one node, with one row for each number of hops.
//! Buttons below the tree choose the receiving node.

use super::{Frame, LINE, SMALL, block, clipped, label_block, legend, text_width};
use crate::geometry::{at, rect};
use crate::{Align, Ink, Scene};
use quorumscope_engine::declarations::chart::Tree;
use quorumscope_engine::t;
use quorumscope_session::target::Target;

/// Draws each branch as a block, labelled with the longest form of its name that fits.
pub(super) fn draw(scene: &mut Scene, shape: &Tree, frame: Frame) {
    legend(scene, shape.keys, frame);
    selector(scene, shape, frame);
    for (row, branches) in shape.rows.iter().enumerate() {
        let (top, height) = frame.row(row, shape.rows.len());
        if height >= LINE {
            let hops = clipped(
                &t!("{count:# hop|# hops}", count = row + 1),
                frame.left - 4.0,
            );
            scene.text(
                at(frame.left - 3.0, top + height / 2.0),
                hops,
                SMALL,
                Ink::Muted,
                Align::End,
            );
        }
        for branch in branches {
            let left = frame.left + frame.width() * branch.at.0 as f32;
            let width = frame.width() * branch.at.1 as f32;
            let gap = (width * 0.08).min(1.5);
            let look = shape.keys[usize::from(branch.state)].style;
            let size = (width - 2.0 * gap, height - 2.0);
            block(scene, (left + gap, top + 1.0), size, look);
            let middle = at(left + width / 2.0, top + height / 2.0);
            let (long, short) = &branch.name;
            if !label_block(scene, long, middle, size, look) {
                label_block(scene, short, middle, size, look);
            }
        }
    }
}

/// Draws a button for each node that has a tree. If not all fit, shows those around the selected
/// one.
fn selector(scene: &mut Scene, shape: &Tree, frame: Frame) {
    let label = t!("received by");
    let y = frame.bottom + 12.0;
    scene.text(at(frame.left, y), label, SMALL, Ink::Muted, Align::Start);
    let left = frame.left + text_width(label) + 6.0;
    let widths = shape.of.iter().map(|head| text_width(&head.name));
    let pitch = widths.fold(0.0, f32::max) + 18.0;
    let visible_count = ((frame.outer_width - left) / pitch) as usize;
    // Centre the buttons on the chosen node, without running past either end of the list.
    let first_visible = shape
        .chosen
        .saturating_sub(visible_count / 2)
        .min(shape.of.len().saturating_sub(visible_count));
    for (column, head) in shape
        .of
        .iter()
        .skip(first_visible)
        .take(visible_count)
        .enumerate()
    {
        let bounds = rect(left + pitch * column as f32, y - 8.5, pitch - 4.0, 17.0);
        let (fill, edge) = if first_visible + column == shape.chosen {
            (Ink::Wash, (Ink::Accent, 2.0))
        } else {
            (Ink::Node, (Ink::Edge, 1.0))
        };
        scene.rounded_rect(bounds, 8.5, Some(fill), Some(edge));
        scene.plain_text(bounds.center(), &head.name, SMALL, false, Ink::Ink);
        if let Some(node) = head.node {
            scene.hit_rect(bounds.inflate(2.0), Target::Node(node));
        }
    }
}
