//! Draws the stage: nodes, their state, and messages in flight.

use super::layout::{Layout, NAME_RADIUS};
use super::stage_view::StageView;
use super::token::{self, is_free};
use super::{
    Align, Ink, Mark, Scene, atlas, card, conflict, cut, headline, illustration, label, links,
    node, node_panel, traffic,
};
use crate::geometry::{Rect, Stroke};
use crate::run::present::Present;
use node::PeerStatus;

/// Draws the stage.
#[must_use]
pub fn draw_stage(present: &Present, layout: &Layout, view: &StageView<'_>) -> Scene {
    let (mut scene, mut top) = (Scene::default(), Scene::default());
    if layout.nodes.len() != present.actors.len() {
        return scene;
    }
    // Names, cards and metrics are placed first, so that message labels avoid them.
    if layout.has_headline {
        headline::draw(
            &mut top,
            present,
            layout.extent().0,
            view.viewpoint.is_none(),
        );
    }
    card::draw_frames(&mut scene, layout);
    let texts = scene.marks.iter().chain(&top.marks);
    let mut taken: Vec<Rect> = texts.filter_map(Mark::text_bounds).collect();
    let mut front = Scene::default();
    if let Some(painter) = atlas::painter(present) {
        painter.draw([&mut scene, &mut front], layout, &mut taken);
    }
    let drawn = draw_nodes([&mut scene, &mut top], present, (layout, view), &mut taken);
    if let Some(painter) = conflict::painter().filter(|_| view.viewpoint.is_none()) {
        painter.causes(
            [&mut scene, &mut top, &mut front],
            present,
            (layout, view),
            &mut taken,
        );
    }
    let mut highlight = Scene::default();
    if let Some(overlay) = view.overlay {
        overlay.on_stage(&mut highlight, layout, &mut taken);
    }
    // Message labels have priority over link labels.
    let (mut trails, mut messages) = (Scene::default(), Scene::default());
    match present.is_dense() {
        _ if drawn.messages => {}
        true => traffic::density(&mut trails, present, layout, view),
        false => messages = token::draw(&mut trails, present, (layout, view), &mut taken),
    }
    links::draw(&mut scene, present, (layout, view), &mut taken);
    scene.append(&mut highlight);
    traffic::ghosts(&mut scene, present, layout, view);
    traffic::selected_path(&mut scene, present, layout, view);
    scene.append(&mut trails);
    links::labels(&mut scene, present, layout, &mut taken);
    traffic::flashes(&mut messages, present, layout, view);
    // A card never hides a message, and a message never hides the name in a dot.
    if layout.cards.is_empty() {
        scene.append(&mut messages);
    }
    scene.append(&mut top);
    scene.append(&mut messages);
    scene.append(&mut front);
    if !drawn.details {
        card::draw_expanded(&mut scene, present, layout, view);
    }
    match view.stroke {
        Some(Stroke {
            from,
            to,
            from_node: pull,
        }) if pull => links::draw_drag(&mut scene, from, to, layout),
        Some(stroke) => cut::draw(&mut scene, stroke, layout),
        None => {}
    }
    scene
}

/// Draws the nodes as an illustration, as dots or as cards, and the panel beside them.
fn draw_nodes(
    [scene, top]: [&mut Scene; 2],
    present: &Present,
    (layout, view): (&Layout, &StageView<'_>),
    taken: &mut Vec<Rect>,
) -> illustration::Drawn {
    let mut drawn = illustration::Drawn::default();
    if let Some(painter) = layout.panel.and(illustration::painter(present)) {
        drawn = painter.draw([scene, top], present, (layout, view), taken);
    } else if layout.cards.is_empty() {
        if view.viewpoint.is_none() {
            draw_sides(scene, present, layout);
        }
        let mut nodes = dots(present, layout, view);
        if let Some(painter) = conflict::painter().filter(|_| view.viewpoint.is_none()) {
            painter.corner(top, present, (layout, view), taken);
        }
        declutter(&mut nodes, layout, taken);
        declutter(scene, layout, taken);
        top.append(&mut nodes);
    } else {
        card::draw_all(top, present, layout, view);
        taken.extend(&layout.cards);
    }
    if let Some(panel) = node_panel::content(present, view.viewer()) {
        panel.draw(top, present, (layout, view));
    }
    drawn
}

/// Draws the nodes as dots, with status labels where they fit.
fn dots(present: &Present, layout: &Layout, view: &StageView<'_>) -> Scene {
    let mut scene = Scene::default();
    let suspicion = suspicion_counts(present);
    let leader = view.leader(present);
    let lagging = label::lagging(present, view);
    for actor in &present.actors {
        let peers = PeerStatus {
            suspicions: suspicion.get(actor.id.index()).copied().unwrap_or(0),
            leads: leader == Some(actor.id),
            part: conflict::shown(present, view).and_then(|it| it.parts.get(actor.id.index())),
            lags: (lagging.binary_search_by_key(&actor.id.0, |(node, _)| node.0)).is_ok(),
        };
        node::draw(&mut scene, present, actor, layout, view, peers);
    }
    label::draw(&mut scene, present, layout, view, &lagging);
    scene
}

/// Removes texts that overlap earlier ones or leave the stage.
fn declutter(scene: &mut Scene, layout: &Layout, taken: &mut Vec<Rect>) {
    scene.marks.retain(|mark| {
        let bounds = mark.text_bounds();
        let stays = bounds.is_none_or(|bounds| is_free(bounds, layout, taken));
        taken.extend(bounds.filter(|_| stays));
        stays
    });
}

/// For each server, how many nodes suspect it.
fn suspicion_counts(present: &Present) -> Vec<u32> {
    let mut counts = vec![0; present.servers()];
    let suspects = present.actors.iter().filter(|actor| actor.status.up);
    for node in suspects.filter_map(|actor| actor.summary.suspects) {
        if let Some(count) = counts.get_mut(node.index()) {
            *count += 1;
        }
    }
    counts
}

/// Writes the letter of its side of a partition beside each dot that has room for a name.
fn draw_sides(scene: &mut Scene, present: &Present, layout: &Layout) {
    for (actor, place) in present.actors.iter().zip(&layout.nodes) {
        if let Some(side) = actor.status.side.filter(|_| place.radius > NAME_RADIUS) {
            let label = place.side_label_position(present.servers(), 13.0);
            scene.text(label, cut::letter(side), 13.0, Ink::Ink, Align::Middle);
        }
    }
}

#[cfg(test)]
pub(crate) mod legibility;
#[cfg(test)]
mod tests;
