//! *Quiets* the nodes that the current sentence does not name, by drawing them paler, so that the
//! reader's eye goes to the others.
//!
//! This module changes the marks of the nodes after they are drawn, so it works for every kind of
//! stage. Each mark is assigned to the nearest node. Fading a node as a whole would make its texts
//! illegible, so fills become tints, lines turn pale, and texts keep an opaque colour.

#[cfg(test)]
mod tests;

use super::layout::Layout;
use super::stage_view::StageView;
use super::{Ink, Mark, Scene, Seg};
use crate::geometry::{Point, Rect, rect};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_session::conflict::SentValue;
use quorumscope_session::present::Present;
use quorumscope_session::spotlight::Spotlight;

/// The opacity that remains of a fill, of a traitor's fill, and of a line.
const TINT: f32 = 0.22;
const TRAITOR_TINT: f32 = 0.09;
const LINE: f32 = 0.4;
/// How far a node's marks reach beyond its bounds: for a card, and for a small node with its crown.
const CARD_REACH: f32 = 8.0;
const NODE_REACH: f32 = 20.0;

/// A function that quiets the marks of a layer, from the given index onwards.
pub(crate) type QuietPainter = fn(&mut Scene, usize, &Present, &Layout, &StageView<'_>);

/// What lies behind a text.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Ground {
    Paper,
    /// A quieted colour, on which muted text has too little contrast.
    Tint,
    /// A colour that was left unchanged, so its text must stay unchanged too.
    Colour,
}

/// The area of a node or of its note, and whether the node is quiet.
struct NodeArea {
    bounds: Rect,
    reach: f32,
    is_quiet: bool,
}

/// Quiets the marks, from index `first` onwards, of the nodes that the view's spotlight does not
/// name. Does nothing if the spotlight names no node.
pub(crate) fn unnamed_nodes(
    layer: &mut Scene,
    first: usize,
    present: &Present,
    layout: &Layout,
    view: &StageView<'_>,
) {
    let Some(spotlight) = view
        .spotlight
        .filter(|spotlight| !spotlight.nodes.is_empty())
    else {
        return;
    };
    let places = places(spotlight, present, layout, view);
    // Remember every fill, because the right colour for a text depends on what lies behind it.
    let mut grounds: Vec<(Rect, Ground)> = Vec::new();
    for mut mark in layer.marks.split_off(first) {
        let area = bounds(&mark);
        let owner = nearest(&places, area).filter(|place| place.is_quiet);
        match &mut mark {
            Mark::Path { fill, .. } => {
                let is_quiet = owner.is_some_and(|place| place.holds(area));
                let ground = fill.map(|ink| match ink {
                    _ if is_paper(ink) => Ground::Paper,
                    _ if !is_quiet => Ground::Colour,
                    Ink::Traitor | Ink::BadWash | Ink::Wash => Ground::Paper,
                    _ => Ground::Tint,
                });
                grounds.extend(ground.map(|ground| (area, ground)));
                if is_quiet {
                    add_pale(layer, mark);
                    continue;
                }
            }
            Mark::Text { ink, bold, .. } => {
                let is_near = owner.is_some_and(|place| place.bounds.gap(area) < place.reach);
                match ground_of(&grounds, area) {
                    Ground::Tint => (*ink, *bold) = (Ink::Ink, false),
                    Ground::Paper if is_near => (*ink, *bold) = (Ink::Muted, false),
                    Ground::Paper | Ground::Colour => {}
                }
            }
        }
        layer.marks.push(mark);
    }
}

/// Returns the areas of all nodes and their notes. A node that is named, selected or part of a
/// violation is never quiet, and neither are the nodes that share its card.
fn places(
    spotlight: &Spotlight,
    present: &Present,
    layout: &Layout,
    view: &StageView<'_>,
) -> Vec<NodeArea> {
    let facts = present.board.conflict.iter().flat_map(|own| &own.facts);
    let mut lit: Vec<NodeId> = facts.map(|fact| fact.node).collect();
    lit.extend(spotlight.nodes.iter().chain(&view.focus.node));
    // A traitor that has sent a value to a lit node stays lit too, because the lie explains what
    // that node does. This does not apply while the sentence is about messages in flight.
    let mut flights = present.flights.iter();
    let has_traffic = flights.any(|flight| spotlight.messages.contains(&flight.transit.message));
    if let Some(conflict) = present.board.conflict.as_ref().filter(|_| !has_traffic) {
        let is_heard = |sent: &SentValue| sent.to.iter().any(|node| lit.contains(node));
        let nodes = present.actors.iter().map(|actor| actor.id);
        let liars =
            Vec::from_iter(nodes.filter(|node| conflict.sent_values(*node).iter().any(is_heard)));
        lit.extend(liars);
    }
    let lit = Vec::from_iter(lit.iter().filter_map(|node| layout.nodes.get(node.index())));
    let mut places = Vec::new();
    for (id, node) in (0..).map(NodeId).zip(&layout.nodes) {
        // Comparing positions keeps the nodes that share a card with a lit node lit too.
        let is_quiet = lit.iter().all(|other| other.at != node.at);
        places.push(NodeArea {
            bounds: node.bounds(),
            reach: node.card.map_or(NODE_REACH, |_| CARD_REACH),
            is_quiet,
        });
        places.extend(layout.note(id).map(|note| NodeArea {
            bounds: note.area,
            reach: 1.0,
            is_quiet,
        }));
    }
    places
}

impl NodeArea {
    /// Returns whether a mark with these bounds lies within the node's reach.
    fn holds(&self, area: Rect) -> bool {
        let room = self.bounds.inflate(self.reach);
        let fits = area.w <= room.w && area.h <= room.h;
        fits && area.clamp_to(room) == area
    }
}

fn nearest(places: &[NodeArea], area: Rect) -> Option<&NodeArea> {
    let middle = Rect::from_center(area.center(), (0.0, 0.0));
    let distance = |place: &&NodeArea| place.bounds.gap(middle);
    places
        .iter()
        .min_by(|one, other| distance(one).total_cmp(&distance(other)))
}

/// Returns the topmost fill under the middle of a text. A tint counts if it lies under any part of
/// the text.
fn ground_of(grounds: &[(Rect, Ground)], text: Rect) -> Ground {
    let is_under = |(area, ground): &&(Rect, Ground)| {
        area.contains(text.center()) || *ground == Ground::Tint && area.gap(text) < -2.0
    };
    let found = grounds.iter().rfind(is_under);
    found.map_or(Ground::Paper, |(_, ground)| *ground)
}

const fn is_paper(ink: Ink) -> bool {
    matches!(ink, Ink::Paper | Ink::Raised | Ink::Node | Ink::Client)
}

/// Adds a path in its quiet form. An opaque fill gets a base in the background colour, so that what
/// it covered stays covered.
fn add_pale(layer: &mut Scene, path: Mark) {
    let Mark::Path {
        segs,
        fill,
        stroke,
        dash,
        alpha,
    } = path
    else {
        return;
    };
    if let Some(ink) = fill {
        if alpha >= 1.0 || is_paper(ink) {
            let base = layer.path(segs.clone(), Some(Ink::Paper), None);
            base.faded(alpha);
        }
        let strength = match ink {
            Ink::Traitor => TRAITOR_TINT,
            _ => TINT,
        };
        if !is_paper(ink) {
            let tint = layer.path(segs.clone(), Some(uninverted(ink)), None);
            tint.faded(strength * alpha.max(0.5));
        }
    }
    if let Some((ink, width)) = stroke {
        // Dark outlines turn grey, as well as fading.
        let ink = match ink {
            Ink::Ink | Ink::Traitor => Ink::Edge,
            other => uninverted(other),
        };
        // A ring of votes keeps its width, or its filled slots would look like empty ones.
        let is_ring = fill.is_none() && matches!(ink, Ink::Kind(_));
        let width = if is_ring { width } else { width.min(1.5) };
        let outline = layer.path(segs, None, Some((ink, width)));
        outline.faded(alpha * LINE);
        if dash {
            outline.dashed();
        }
    }
}

/// Returns the ink to use on a traitor's card once its dark fill has become pale.
const fn uninverted(ink: Ink) -> Ink {
    match ink {
        Ink::OnTraitor => Ink::Edge,
        other => other,
    }
}

/// Returns a rectangle around a mark, ignoring the control points of curves.
fn bounds(mark: &Mark) -> Rect {
    let Mark::Path { segs, .. } = mark else {
        return mark.text_bounds().unwrap_or_default();
    };
    let mut low = [f32::MAX; 2];
    let mut high = [f32::MIN; 2];
    let mut include = |point: Point, radius: f32| {
        low = [low[0].min(point.x - radius), low[1].min(point.y - radius)];
        high = [high[0].max(point.x + radius), high[1].max(point.y + radius)];
    };
    for seg in segs {
        match *seg {
            Seg::Move(point) | Seg::Line(point) | Seg::Quad(_, point) => include(point, 0.0),
            Seg::Arc(middle, radius, ..) => include(middle, radius),
            Seg::Close => {}
        }
    }
    rect(low[0], low[1], high[0] - low[0], high[1] - low[1])
}
