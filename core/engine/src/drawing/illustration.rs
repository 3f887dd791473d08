//! A system's own picture for the stage: where its nodes are, and the shapes around them.
//!
//! An [`Illustration`] has no pixel coordinates, because the page fits it to the stage. Angles are
//! fractions of a turn, clockwise from the top. All texts are already translated.
//!
//! Some elements *count as observed*, meaning that they show what only an outside observer could
//! know. Exercises hide those elements. A single node's view shows no shapes or panels at all.

mod chain;
mod log_grid;
mod node_panel;
mod plot;
mod tree;
mod vote_table;

pub use chain::{BlockRemark, BlockState, Certificate, ChainBlock, ChainDiagram};
pub use log_grid::{Log, LogGrid, LogRow, Record};
pub use node_panel::{BuildPanel, NamedValue, NodePanel};
pub use plot::PredictionPlot;
pub use tree::{BlockTree, BranchKind, TreeBlock};
pub use vote_table::{VoteRound, VoteTable, VoteTally};

use crate::base::setters::setters;
use crate::drawing::stage::{Hue, Text, Tone};
use crate::model::protocol::NodeId;
use crate::world::World;

/// A function that builds the picture of a run at the current time, given the selected node. It is
/// called for every frame, so it must not read the whole history.
pub type Illustrate = fn(&dyn World, Option<NodeId>) -> Illustration;

/// The picture of a run at one instant.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Illustration {
    /// Where the nodes are. The placement must depend only on the scenario.
    pub placement: Placement,
    /// How nodes look when drawn as discs. A node without an entry shows only its name.
    pub discs: Vec<Disc>,
    /// The shapes, from back to front.
    pub shapes: Vec<Shape>,
    /// A box, a table, a plot or a tree. The variant must not change during a run.
    pub panel: Option<Panel>,
    /// What the picture shows, in sentences for screen readers.
    pub description: Vec<Text>,
}

impl Illustration {
    /// Creates a picture that shows only the nodes.
    #[must_use]
    pub const fn new(placement: Placement) -> Self {
        Self {
            placement,
            discs: Vec::new(),
            shapes: Vec::new(),
            panel: None,
            description: Vec::new(),
        }
    }

    /// Adds an arrow.
    pub fn arrow(&mut self, arrow: Arrow) {
        self.shapes.push(Shape::Arrow(arrow));
    }
}

/// The positions of the nodes. Any nodes that are not listed stand in a column at the left.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum Placement {
    /// Discs, evenly spaced clockwise from the top.
    Ring(Vec<NodeId>),
    /// Discs at these angles of a circle, moved apart where they would overlap.
    Angles(Vec<(NodeId, f32)>),
    /// Cards, clockwise from the top. Discs are used if cards do not fit.
    CardRing(Vec<NodeId>),
    /// Cards in rows of this length. Discs are used if cards do not fit.
    CardGrid(Vec<NodeId>, usize),
    /// All nodes as a field of dots, for large populations. Messages are lines, bold unless their
    /// label is faint.
    Field,
}

/// A node drawn as a disc. The page adds faults and the selection.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Disc {
    /// The node that the disc represents.
    pub node: NodeId,
    /// The name to show in large type. If this is empty, the node's short name is used.
    pub name: String,
    /// A few words beside the disc, such as `leader 28`.
    pub caption: Text,
    /// The tint of the disc. [`Tone::Plain`] gives no tint.
    pub shade: Tone,
    /// The colour that fills the disc.
    pub fill: Option<Hue>,
    /// A crown on the disc. It is gold, except that [`Tone::Bad`] makes it red and counts as
    /// observed.
    pub crown: Option<Tone>,
    /// Whether the disc is only an outline, as for a node that has not joined.
    pub hollow: bool,
    /// The remaining fraction of a timeout, shown as a ring around the disc. By default, the node's
    /// own timeout is shown.
    pub meter: Option<f32>,
}

impl Disc {
    /// Creates a plain disc.
    #[must_use]
    pub fn new(node: NodeId) -> Self {
        Self {
            node,
            name: String::new(),
            caption: Text::default(),
            shade: Tone::Plain,
            fill: None,
            crown: None,
            hollow: false,
            meter: None,
        }
    }
}

/// An element of the picture.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum Shape {
    /// An arrow between two nodes.
    Arrow(Arrow),
    /// An arrow with a label, such as `+4`.
    LabelledArrow(Arrow, String),
    /// A shaded rectangle behind these nodes: a row or a column of a grid.
    Band(Vec<NodeId>, Hue),
    /// The circle of [`Placement::Angles`], with this many ticks and 0 at the top.
    Scale(u32),
    /// A shaded part of that circle, clockwise between two angles. Equal angles shade the whole
    /// circle.
    Sector(f32, f32),
    /// A labelled point at an angle of that circle.
    Point(f32, Text),
    /// Small boxes beside a node, such as its keys. Boxes that do not fit are replaced by a count.
    Tags(NodeId, Vec<Text>),
    /// Something that a node has discarded, struck out beside it, with its age from 0 to 1.
    Discarded(NodeId, String, f32),
    /// The edges of a tree over the nodes, each from parent to child, the oldest first.
    Edges(Vec<(NodeId, NodeId)>, Hue),
    /// A labelled red line between two nodes that should agree. The line counts as observed.
    Conflict(NodeId, NodeId, Text),
    /// What each [`Disc::fill`] means, in a line below a [`Placement::Field`].
    Key(Vec<(Option<Hue>, Text)>),
}

/// An arrow between two nodes.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub struct Arrow {
    /// The node at the tail.
    pub from: NodeId,
    /// The node at the head.
    pub to: NodeId,
    /// The path between the two nodes.
    pub route: Route,
    /// The colour, or `None` for grey. `Hue(k)` is the colour of the message kind with index `k`.
    pub hue: Option<Hue>,
    /// Whether the arrow is thick.
    pub bold: bool,
    /// Whether the arrow is red and dashed, which counts as observed.
    pub wrong: bool,
}

impl Arrow {
    /// Creates a thin grey arrow.
    #[must_use]
    pub const fn new(from: NodeId, to: NodeId, route: Route) -> Self {
        Self {
            from,
            to,
            route,
            hue: None,
            bold: false,
            wrong: false,
        }
    }

    setters! {
        hue: Option<Hue>,
        bold: bool,
        wrong: bool,
    }
}

/// The path of an arrow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Route {
    /// The path that messages take.
    Direct,
    /// Clockwise along the ring, arching over any nodes in between.
    Rim,
    /// An arc that bends towards the centre.
    Inward,
}

/// Information that is not tied to the position of a node.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum Panel {
    /// A box for a shared resource, in the middle of a ring if there is room. The box counts as
    /// observed.
    Resource {
        /// The name of the resource, such as `Critical section`.
        title: Text,
        /// Who holds the resource. The box is red if there are several holders.
        holders: Vec<String>,
        /// Who waits for the resource, in order.
        waiting: Vec<String>,
    },
    /// A table with two columns beside the nodes, which is hidden while it has no rows.
    Table {
        /// The caption of the table.
        title: Text,
        /// The column headings.
        headings: [String; 2],
        /// The rows. If they do not all fit, those around the highlighted row are shown.
        rows: Vec<[Text; 2]>,
        /// The index of the highlighted row.
        highlighted: Option<usize>,
    },
    /// A plot beside the nodes.
    Plot(PredictionPlot),
    /// A tree of blocks, which gets more room than the nodes.
    Tree(BlockTree),
}

/// The stages that begin and end a *stay*, such as the time in a critical section.
///
/// The space-time diagram draws each stay as a bar on the node's line. A crash also ends a stay.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Stays {
    /// The index into `Spec::stages` that a node reports when it enters.
    pub enter: u8,
    /// The index into `Spec::stages` that a node reports when it leaves.
    pub exit: u8,
}

impl Stays {
    /// Declares the stays between these two stages.
    #[must_use]
    pub const fn new(enter: u8, exit: u8) -> Self {
        Self { enter, exit }
    }
}
