//! Positions the nodes on the stage: as round nodes with rings, as cards, or as dots.
//!
//! A layout is computed from the size of the stage and the `Present`, and remembers no earlier
//! frame. So the painter, the pointer, the elements above the canvas and an exported picture can
//! each ask for it, and agree.
//!
//! The room is given out in this order:
//!
//! 1. The headline and the system's own panel take theirs.
//! 2. The run's picture places the nodes itself if it fits, and nothing below applies.
//! 3. A system that has rings of votes gets round nodes at every size: from `facing` if its roles
//!    stand in tiers that fit, and else from `ellipse`.
//! 4. For any other system, `cards` tries the system's arrangement, as a ring or in tiers. Cards
//!    come first because they show a node's state without a click. The two runs of a lesson's step
//!    get cards only if both can, and in the same direction.
//! 5. If no candidate fits, `dots` places small nodes by their roles.
//! 6. The picture may then adjust the result, as by moving dots to their regions.
//!
//! Pictures and panels are reached through `hooks`, so that their code stays out of the first
//! download.

mod cache;
mod cards;
pub(super) mod dots;
mod ellipse;
mod facing;
pub(super) mod notes;
pub(super) mod regions;
mod ring;
mod tiers;

pub use cache::LayoutCache;
pub(super) use cards::GROWTH;
pub use cards::partner;
pub(crate) use cards::size_requests;
pub use dots::{shape, zoom};
pub use notes::NotePlace;

use super::atlas::Atlas;
use super::{headline, node_panel, picture};
use crate::geometry::{Point, Rect, at, rect};
use quorumscope_engine::drawing::stage::Flow;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_session::present::Present;

/// From this many nodes on, a ring uses dots, because cards would block the paths of messages.
const COMPACT: usize = 8;
/// How far from a small node a drag may begin and still grip the node, in pixels.
const GRIP: f32 = 12.0;
/// The least distance of a card from the edge of the stage.
const MARGIN: f32 = 8.0;

/// The position and size of a node.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct NodePlace {
    /// The centre of the node.
    pub at: Point,
    /// The radius of the node, when it is drawn round.
    pub radius: f32,
    /// The unit vector pointing out of the ring.
    pub outward: (f32, f32),
    /// The place of the node's card, if the node is shown as a card.
    pub card: Option<CardPlace>,
}

/// The position of a card.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct CardPlace {
    /// The bounds of the card.
    pub rect: Rect,
    /// The index of the card among the slots of the arrangement.
    pub slot: usize,
    /// The index of the card's tier (row or column).
    pub tier: usize,
    /// Whether the card's tier is the only tier of the layout.
    pub single_tier: bool,
}

impl NodePlace {
    /// Returns the rectangle around the node.
    #[must_use]
    pub fn bounds(self) -> Rect {
        let dot = Rect::from_center(self.at, (self.radius * 2.0, self.radius * 2.0));
        self.card.map_or(dot, |card| card.rect)
    }
}

/// The positions of all nodes.
#[derive(Clone, Debug, PartialEq)]
pub struct Layout {
    /// The place of each node, indexed by node.
    pub nodes: Vec<NodePlace>,
    /// The middle of the ring.
    pub middle: Point,
    /// The horizontal and vertical radii of the ring.
    pub radii: (f32, f32),
    /// The size of the stage, without its [`Self::node_panel`].
    pub size: (f32, f32),
    /// Whether the top of the stage is reserved for the headline.
    pub has_headline: bool,
    /// The bounds of the cards, indexed by slot, or empty if nodes are dots. A panel in the middle
    /// of the cards comes last.
    pub cards: Vec<Rect>,
    /// The frames around groups of cards, with their titles.
    pub frames: Vec<(Rect, String)>,
    /// The direction in which tiers are arranged.
    pub flow: Flow,
    /// The area of the illustration's panel, which may be empty; `None` without an illustration.
    pub panel: Option<Rect>,
    /// If the cards are the nodes of a schematic, the area that the schematic fills besides them.
    pub schematic: Option<Rect>,
    /// The area of the panel that shows what one node knows, at the right or below.
    pub node_panel: Option<Rect>,
    /// The places of the regions, if the nodes are arranged by region.
    pub atlas: Option<Atlas>,
    /// Whether the nodes have rings of votes. The radius of a node then includes its rings.
    pub has_rings: bool,
    /// The room for the note beside each node with rings. The list is empty for other nodes.
    pub notes: Vec<Option<NotePlace>>,
}

impl Layout {
    /// Lays out a stage of this size, below its headline.
    #[must_use]
    pub fn of(size: (f32, f32), present: &Present) -> Self {
        Self::below(headline::HEIGHT, size, present)
    }

    /// Lays out a stage without a headline.
    #[must_use]
    pub fn without_headline(size: (f32, f32), present: &Present) -> Self {
        Self::below(0.0, size, present)
    }

    /// Lays out a stage whose top `top` pixels are reserved for the headline, in the order that the
    /// module's comment describes.
    fn below(top: f32, size: (f32, f32), present: &Present) -> Self {
        if let Some(table) = node_panel::vote_table(present) {
            return table.layout(present, size);
        }
        // The panel takes its room first, and `size` shrinks to what remains for the nodes.
        let panel = node_panel::own(present, None);
        let place = panel.and_then(|panel| panel.place(size, top, present.servers()));
        let size = place.map_or(size, |place| place.nodes);
        let mut layout = Self::empty(size, &present.membership);
        layout.has_headline = top > 0.0;
        if picture::place(present, &mut layout).is_some() {
            return layout;
        }
        let area = layout.area();
        if !present.board.has_rings() {
            layout = layout.with_cards_or_dots(top, present);
        } else if !facing::place(&mut layout, present) {
            ellipse::place(&mut layout, present);
        }
        layout.node_panel = place.map(|place| place.panel);
        if let Some(picture) = picture::current_picture(present) {
            picture.rearrange(present, area, &mut layout);
        }
        // On a map, the nodes of a region stand too close together for notes.
        if layout.atlas.is_some() {
            layout.notes.clear();
        } else if layout.has_rings && layout.notes.is_empty() {
            layout.notes = notes::place(&layout, present);
        }
        layout
    }

    /// Fills an empty layout with cards, or with dots if cards do not fit.
    fn with_cards_or_dots(self, top: f32, present: &Present) -> Self {
        let size = self.size;
        let mut layout = cards::layout(&present.board, self.area(), self).unwrap_or_else(|| {
            let mut dots = dots::layout((size.0, size.1 - top), &present.membership);
            dots.nodes.iter_mut().for_each(|place| place.at.y += top);
            dots.middle.y += top;
            // On a very low stage the dots take more height than there is. Extend the layout only
            // as far as the nodes reach, so that their labels stay within it.
            let bottoms = dots.nodes.iter().map(|place| place.bounds().bottom());
            dots.size.1 = bottoms.fold(size.1, f32::max);
            dots
        });
        layout.has_headline = top > 0.0;
        layout
    }

    /// Returns the room for a node's note, if it has any.
    #[must_use]
    pub fn note(&self, node: NodeId) -> Option<NotePlace> {
        *self.notes.get(node.index())?
    }

    /// Returns the room for nodes, which is below the headline and within the margins.
    pub(super) fn area(&self) -> Rect {
        let top = headline::HEIGHT * f32::from(self.has_headline);
        rect(0.0, top, self.size.0, self.size.1 - top).inflate(-MARGIN)
    }

    /// Returns the size of the whole stage, including the node panel.
    #[must_use]
    pub fn extent(&self) -> (f32, f32) {
        self.node_panel.map_or(self.size, |node_panel| {
            let bottom = node_panel.bottom() + node_panel::MARGIN / 2.0;
            (
                node_panel.right() + node_panel::MARGIN,
                self.size.1.max(bottom),
            )
        })
    }

    /// Creates a layout with all nodes at the origin.
    pub fn empty(size: (f32, f32), membership: &Membership) -> Self {
        Self {
            nodes: vec![NodePlace::default(); membership.services().end.into()],
            middle: at(size.0 / 2.0, size.1 / 2.0),
            radii: (size.0 / 2.0, size.1 / 2.0),
            size,
            has_headline: false,
            cards: Vec::new(),
            frames: Vec::new(),
            flow: Flow::Ring,
            panel: None,
            schematic: None,
            node_panel: None,
            atlas: None,
            has_rings: false,
            notes: Vec::new(),
        }
    }

    /// Returns the distance from a point to the nearest edge of the stage.
    #[must_use]
    pub(crate) fn edge_distance(&self, point: Point) -> f32 {
        let (w, h) = self.size;
        point.x.min(w - point.x).min(point.y).min(h - point.y)
    }

    /// Returns the node at a point. If several nodes are within reach, returns the nearest.
    #[must_use]
    pub fn node_at(&self, point: Point) -> Option<NodeId> {
        let places = (0..).map(NodeId).zip(&self.nodes);
        let within_reach = places.filter(|(_, place)| match place.card {
            Some(card) => card.rect.contains(point),
            None if self.has_pins() => place.at.distance(point) < place.radius + GRIP,
            None => place.at.distance(point) <= place.radius.max(GRIP),
        });
        // Floats have no total order, but non-negative ones sort like their bits.
        within_reach
            .min_by_key(|(_, place)| place.at.distance(point).to_bits())
            .map(|nearest| nearest.0)
    }
}
