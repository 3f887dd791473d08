//! Chooses the special picture of a run: a schematic, an illustration or the world map.
//!
//! Without such a picture, the stage has cards or small nodes. The layout, the stage, the legend
//! and the text for screen readers all ask [`current_picture`], and never refer to a particular
//! picture. Each picture is reached through `hooks`, so its code loads with the runs that need it.

use super::Scene;
use super::layout::Layout;
use super::legend::{Entry, Key};
use super::schematic::{self, Canvas};
use crate::geometry::Rect;
use crate::hooks;
use quorumscope_engine::drawing::stage::Arrangement;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_session::board::Board;
use quorumscope_session::conflict::SentValue;
use quorumscope_session::present::Present;
use quorumscope_session::schematic::Sizes;

/// A special picture of a run. A picture either places and draws the nodes itself, or adds to the
/// nodes of the ordinary stage.
pub(crate) trait Picture {
    /// Returns the sizes on which the places of the picture's nodes depend.
    fn sizes(&self) -> Sizes {
        Sizes::default()
    }
    /// Returns whether the picture has room to place the nodes. If not, the stage places them.
    fn fits(&self, _: &Arrangement, _area: Rect) -> bool {
        false
    }
    /// Positions the nodes in an empty layout in which they fit.
    fn place(&self, _: &Present, _: &mut Layout) -> Option<()> {
        None
    }
    /// Moves the nodes that the stage has placed in an area.
    fn rearrange(&self, _: &Present, _area: Rect, _: &mut Layout) {}
    /// Draws on the lowest layer and the highest, before the nodes are drawn.
    fn backdrop(&self, _layers: [&mut Scene; 2], _: &Layout, _taken: &mut Vec<Rect>) {}
    /// Draws the nodes that the picture has placed.
    fn draw(&self, _: &mut Canvas<'_>) {}
    /// Returns what [`Self::draw`] draws besides the nodes.
    fn drawn(&self, canvas: &Canvas<'_>) -> Drawn {
        Drawn {
            // Messages that are too many for labels are left to the stage, which draws them as a
            // crowd.
            messages: !canvas.present.board.labels.is_empty(),
            details: true,
        }
    }
    /// Returns what a Byzantine node has told whom, if the picture keeps its own record of that.
    fn values_sent_by(&self, _: &Present, _sender: NodeId) -> Option<Vec<SentValue>> {
        None
    }
    /// Describes what the picture shows beyond the cards, in sentences for screen readers.
    fn describe(&self, present: &Present) -> Vec<String>;
    /// Returns the legend entries for the picture's marks.
    fn legend(&self, present: &Present) -> Vec<Entry>;
    /// Returns whether the picture draws each message as an arrow in the colour of its kind.
    fn has_arrows(&self, _: &Present) -> bool {
        false
    }
    /// Returns the keys to the marks that the picture draws in place of the stage's messages, the
    /// most important first.
    fn keys(&self, _: &Present) -> Vec<Key> {
        Vec::new()
    }
}

/// The parts of the stage that a picture has drawn itself, and that the stage must therefore skip.
#[derive(Clone, Copy, Default)]
pub(crate) struct Drawn {
    /// Whether the picture has drawn the messages in flight.
    pub(super) messages: bool,
    /// Whether the picture has drawn the details of the selected node, which replace its expanded
    /// card.
    pub(super) details: bool,
}

/// The kinds of picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Choice {
    Schematic,
    Illustration,
    Map,
}

/// Returns the kind of picture for a board, if it has one. A system's own picture takes priority
/// over the map.
pub(super) fn choice(board: &Board) -> Option<Choice> {
    if board.schematic.is_some() {
        Some(Choice::Schematic)
    } else if board.illustration.is_some() {
        Some(Choice::Illustration)
    } else {
        board.regions.as_ref().map(|_| Choice::Map)
    }
}

/// Returns the picture of an instant, if it has one and its code has loaded.
pub(crate) fn current_picture(present: &Present) -> Option<&dyn Picture> {
    match choice(&present.board)? {
        Choice::Schematic => schematic::read(present, present.board.schematic.as_ref()?),
        Choice::Illustration => hooks::installed().illustration,
        Choice::Map => hooks::installed().map,
    }
}

/// Lets the picture position the nodes in an empty layout. Returns `None` if there is no picture,
/// or if either this picture or that of a paired run does not fit.
pub(super) fn place(present: &Present, layout: &mut Layout) -> Option<()> {
    let board = &present.board;
    let area = layout.area();
    let own_picture = current_picture(present)
        .filter(|own_picture| own_picture.fits(&board.arrangement, area))?;
    let other_fits = board.layout_partner().and_then(|other| {
        let picture = schematic::read(present, other.schematic.as_ref()?)?;
        Some(picture.fits(&other.arrangement, area))
    });
    (other_fits != Some(false)).then(|| own_picture.place(present, layout))?
}
