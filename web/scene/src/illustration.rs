//! Draws a system's own [`Illustration`], for systems that the standard stage does not suit.
//!
//! An illustration is plain data: a placement for the nodes, a disc for each node, shapes such as
//! arrows between them, and an optional panel such as a table or a tree. The system supplies that
//! data, and this module turns it into marks. The submodules each add one kind of element to
//! `IllustrationDrawing`.
//!
//! Texts never overlap. Each text reserves its area as it is drawn, and a text that finds no free
//! area is left out.

mod arrows;
mod discs;
mod field;
mod legend;
mod orbit;
mod panel;
mod placement;
mod plot;
mod shapes;
#[cfg(test)]
mod tests;
mod tree;

use super::layout::{Layout, NodePlace};
use super::legend::Entry;
use super::picture::{Drawn, Picture};
use super::schematic::Canvas;
use super::shapes::on_circle;
use super::stage_view::StageView;
use super::token::is_free;
use super::{Scene, card};
use crate::geometry::{Point, Rect};
use orbit::Orbit;
use quorumscope_engine::drawing::illustration::{Illustration, Panel, Shape};
use quorumscope_engine::drawing::stage::{Arrangement, Text};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_session::present::Present;

/// The picture that places and draws illustrations.
pub(crate) struct Illustrator;

impl Picture for Illustrator {
    fn fits(&self, _: &Arrangement, _: Rect) -> bool {
        true
    }

    fn place(&self, present: &Present, layout: &mut Layout) -> Option<()> {
        let picture = present.board.illustration.as_ref()?;
        placement::place(picture, &present.board, layout);
        Some(())
    }

    fn draw(&self, canvas: &mut Canvas<'_>) {
        let Some(picture) = canvas.present.board.illustration.as_deref() else {
            return;
        };
        let drawn = self.drawn(canvas);
        let mut drawing = IllustrationDrawing {
            below: canvas.below,
            above: canvas.above,
            taken: canvas.taken,
            present: canvas.present,
            layout: canvas.layout,
            view: canvas.view,
            orbit: Orbit::of(&picture.placement, canvas.layout),
        };
        drawing.draw(picture);
        if drawn.messages {
            drawing.calls();
        }
    }

    fn drawn(&self, canvas: &Canvas<'_>) -> Drawn {
        let board = &canvas.present.board;
        let view = canvas.view;
        let panel = board
            .illustration
            .as_ref()
            .and_then(|illustration| illustration.panel.as_ref());
        let expanded = board.expanded.as_ref().map(|(node, ..)| *node);
        Drawn {
            messages: self.has_arrows(canvas.present),
            // The panel's table already describes the selected node, so the node's card stays
            // closed. The card would hide the node's arrows.
            details: matches!(panel, Some(Panel::Table { .. }))
                && view.viewpoint.is_none()
                && expanded == view.focus.node,
        }
    }

    fn has_arrows(&self, present: &Present) -> bool {
        let is_crowded = present.actors.len() > field::MAX_RING || present.is_dense();
        present.board.is_field() && is_crowded && !present.board.labels.is_empty()
    }

    fn describe(&self, present: &Present) -> Vec<String> {
        let board = &present.board;
        let sentences = board
            .illustration
            .iter()
            .flat_map(|illustration| &illustration.description);
        let shown = sentences.filter(|sentence| !(sentence.observed && board.is_concealed));
        shown.map(|sentence| sentence.full.clone()).collect()
    }

    fn legend(&self, present: &Present) -> Vec<Entry> {
        let picture = present.board.illustration.as_ref();
        picture.map_or_else(Vec::new, |picture| legend::entries(picture, present))
    }
}

/// The state needed to draw one illustration.
struct IllustrationDrawing<'a> {
    /// The layer below the messages.
    below: &'a mut Scene,
    /// The layer of nodes and texts.
    above: &'a mut Scene,
    /// The areas that texts must avoid.
    taken: &'a mut Vec<Rect>,
    present: &'a Present,
    layout: &'a Layout,
    view: &'a StageView<'a>,
    orbit: Orbit,
}

impl IllustrationDrawing<'_> {
    /// Draws the parts of an illustration in order of importance, because a text that finds no room
    /// is left out.
    fn draw(&mut self, picture: &Illustration) {
        let has_discs = self.layout.cards.is_empty();
        // A field (a large population) numbers either all of its nodes or none, so check whether
        // the highest number fits.
        let highest_number = (self.layout.nodes.len() - 1).to_string();
        let is_small =
            |place: &NodePlace| super::node::fit_name(&highest_number, place.radius).is_none();
        let has_dots =
            self.present.board.is_field() && self.layout.nodes.first().is_some_and(is_small);
        if has_dots {
            self.dots(&picture.discs);
        } else if has_discs {
            self.discs(&picture.discs);
        } else {
            card::draw_all(self.above, self.present, self.layout, self.view);
            self.taken.extend(&self.layout.cards);
        }
        let is_global = self.view.viewpoint.is_none();
        if let Some(panel) = picture.panel.as_ref().filter(|_| is_global) {
            self.panel(panel);
        }
        for shape in picture.shapes.iter().filter(|_| is_global) {
            if let Shape::Key(entries) = shape {
                self.key(entries);
            }
        }
        // Many nodes form a spiral, which has no room for captions.
        let has_tree = matches!(picture.panel, Some(Panel::Tree(_)));
        let is_spiral = (has_tree || self.present.board.is_field())
            && self.layout.nodes.len() > field::MAX_RING;
        if has_discs && !has_dots && !is_spiral {
            self.captions(&picture.discs);
        }
        if is_global {
            self.shapes(&picture.shapes);
        }
    }

    /// Returns whether to show what only the observer knows.
    fn observes(&self) -> bool {
        self.view.viewpoint.is_none() && !self.present.board.is_concealed
    }

    /// Returns whether a text is not empty and may be shown to this viewer.
    fn shows(&self, text: &Text) -> bool {
        !text.is_empty() && (!text.observed || self.observes())
    }

    fn node(&self, node: NodeId) -> Option<NodePlace> {
        self.layout.nodes.get(node.index()).copied()
    }

    /// Reserves an area if it is free, and returns whether it was.
    fn reserve(&mut self, area: Rect) -> bool {
        let is_vacant = is_free(area.inflate(1.0), self.layout, self.taken);
        self.taken.extend(is_vacant.then_some(area));
        is_vacant
    }

    /// Reserves a free area of `size` next to `anchor`, as near to the direction `(x, y)` as
    /// possible. Tries all directions close to the anchor before moving further out.
    fn beside(&mut self, anchor: Rect, (x, y): (f32, f32), size: (f32, f32)) -> Option<Rect> {
        const TURNS: [f32; 12] = [
            0.0, 0.06, -0.06, 0.12, -0.12, 0.18, -0.18, 0.25, -0.25, 0.37, -0.37, 0.5,
        ];
        let centre: Point = anchor.center();
        // An area whose centre lies on the edge of `reach` just touches the anchor.
        let reach = Rect::from_center(centre, (anchor.w + size.0, anchor.h + size.1));
        let candidates = [4.0, 19.0].into_iter().flat_map(|gap| {
            TURNS.into_iter().map(move |turn| {
                // Rotate the direction `(x, y)` by `turn`, and follow it to a point far outside
                // `reach`.
                let (right, down) = on_circle(turn, 1e4);
                let far = centre.offset(-x * down - y * right, x * right - y * down);
                Rect::from_center(reach.inflate(gap).edge_towards(far), size)
            })
        });
        candidates.into_iter().find(|area| self.reserve(*area))
    }
}
