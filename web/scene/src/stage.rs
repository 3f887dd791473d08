//! Draws the stage: the nodes, their state, and the messages in flight.
//!
//! [`draw_stage`] calls the other modules of this crate, and has two orders to keep. Things are
//! *placed* in order of importance: each text adds its area to the list `taken`, which later texts
//! must avoid. Things are *painted* from back to front: links, messages, nodes, and then labels.
//! Each layer is therefore a separate [`Scene`], and the layers are joined at the end.

use super::layout::Layout;
use super::picture::{self, Drawn};
use super::stage_view::StageView;
use super::token::glyphs::{self, Layers};
use super::{
    Ink, Mark, Scene, card, conflict, cut, headline, links, node, node_panel, schematic, traffic,
};
use crate::geometry::{Rect, Stroke};
use crate::hooks;
use quorumscope_session::present::Present;

/// Draws the stage at one instant. Returns an empty scene if the layout is for another number of
/// nodes.
#[must_use]
pub fn draw_stage(present: &Present, layout: &Layout, view: &StageView<'_>) -> Scene {
    let mut scene = Scene::default();
    let mut top = Scene::default();
    if layout.nodes.len() != present.actors.len() {
        return scene;
    }
    if let Some(table) = node_panel::vote_table(present) {
        return table.draw(present, layout.size);
    }
    // Names, cards and metrics are placed first, so that message labels avoid them.
    if layout.has_headline {
        headline::draw(&mut top, present, layout.extent().0, view);
    }
    card::draw_frames(&mut scene, layout);
    let texts = scene.marks.iter().chain(&top.marks);
    let mut taken: Vec<Rect> = texts.filter_map(Mark::text_bounds).collect();
    let mut front_layer = Scene::default();
    draw_backdrop(
        [&mut scene, &mut front_layer],
        present,
        layout,
        view,
        &mut taken,
    );
    let mut messages = Scene::default();
    let drawn = draw_nodes(
        [&mut scene, &mut messages, &mut top],
        present,
        layout,
        view,
        &mut taken,
    );
    if let Some(painter) = conflict::painter().filter(|_| view.viewpoint.is_none()) {
        painter.causes(
            [&mut scene, &mut top, &mut front_layer],
            present,
            layout,
            view,
            &mut taken,
        );
    }
    let mut highlight = Scene::default();
    if let Some(overlay) = view.overlay {
        overlay.on_stage(&mut highlight, layout, &mut taken);
    }
    if let Some((from, to)) = view.focus.link {
        links::draw_selected(&mut scene, layout, from, to);
    }
    traffic::ghosts(&mut scene, present, layout, view);
    let mut losses = Scene::default();
    let mut crosses = Vec::new();
    traffic::flashes(&mut losses, present, layout, view, &mut crosses);
    // In a figure, which stands still, labels must avoid the crosses of lost messages. During
    // playback, avoiding them would make the labels flicker.
    if view.is_figure {
        taken.append(&mut crosses);
    }
    // Message labels have priority over link labels.
    if !drawn.messages {
        let mut layers = Layers {
            below: &mut scene,
            messages: &mut messages,
            front: &mut top,
        };
        glyphs::draw(&mut layers, present, layout, view, &mut taken);
    }
    messages.append(&mut losses);
    taken.append(&mut crosses);
    links::draw(&mut scene, present, layout, view, &mut taken);
    scene.append(&mut highlight);
    traffic::selected_path(&mut scene, present, layout, view);
    links::labels(&mut scene, present, layout, &mut taken);
    // Join the layers from back to front.
    scene.append(&mut messages);
    scene.append(&mut top);
    scene.append(&mut front_layer);
    if !drawn.details {
        card::draw_expanded(&mut scene, present, layout, view);
    }
    if let Some(stroke) = view.stroke {
        draw_stroke(&mut scene, stroke, layout);
    }
    scene
}

/// Draws what lies under everything else: a map, and the links between nodes with rings.
fn draw_backdrop(
    [scene, front]: [&mut Scene; 2],
    present: &Present,
    layout: &Layout,
    view: &StageView<'_>,
    taken: &mut Vec<Rect>,
) {
    if let Some(picture) = picture::current_picture(present) {
        picture.backdrop([scene, front], layout, taken);
    }
    if layout.has_rings {
        links::network::draw(scene, present, layout, view);
    }
}

/// Draws the line that the user is dragging: a link from a node, or else a cut through the network.
fn draw_stroke(scene: &mut Scene, stroke: Stroke, layout: &Layout) {
    if stroke.from_node {
        links::draw_drag(scene, stroke.from, stroke.to, layout);
    } else {
        cut::draw(scene, stroke, layout);
    }
}

/// Draws the nodes as the run's picture, as small nodes or as cards, and the panel beside them.
/// Returns what the picture has drawn besides the nodes.
fn draw_nodes(
    [scene, messages, top]: [&mut Scene; 3],
    present: &Present,
    layout: &Layout,
    view: &StageView<'_>,
    taken: &mut Vec<Rect>,
) -> Drawn {
    let mut drawn = Drawn::default();
    let first_node_mark = top.marks.len();
    // Hide a schematic from a node's viewpoint, because it shows what only the observer knows.
    let is_hidden = view.viewpoint.is_some() && present.board.schematic.is_some();
    let picture = picture::current_picture(present).filter(|_| !is_hidden);
    let has_placed_nodes = layout.schematic.or(layout.panel).is_some();
    if let Some(picture) = picture.filter(|_| has_placed_nodes) {
        let mut canvas = schematic::Canvas {
            below: scene,
            messages,
            above: top,
            taken,
            present,
            layout,
            view,
        };
        picture.draw(&mut canvas);
        drawn = picture.drawn(&canvas);
    } else if layout.cards.is_empty() {
        let mut nodes = Scene::default();
        node::draw_all(&mut nodes, present, layout, view, taken);
        // Give the labels a background, so that messages pass behind them too.
        let texts = nodes.marks.iter().filter_map(Mark::text_bounds);
        for label in texts.filter(|text| !layout.nodes.iter().any(|node| text.contains(node.at))) {
            top.rounded_rect(label, 3.0, Some(Ink::Paper), None)
                .faded(0.85);
        }
        top.append(&mut nodes);
    } else {
        card::draw_all(top, present, layout, view);
        taken.extend(&layout.cards);
        taken.extend(layout.cards.iter().copied().map(card::outline::sign_area));
    }
    if let Some(quiet) = hooks::installed().quiet_nodes {
        quiet(top, first_node_mark, present, layout, view);
    }
    if let Some(panel) = node_panel::own(present, view.viewer()) {
        panel.draw(top, present, layout, view);
    }
    taken.extend(layout.node_panel);
    drawn
}

#[cfg(test)]
pub(crate) mod legibility;
#[cfg(test)]
mod tests;
