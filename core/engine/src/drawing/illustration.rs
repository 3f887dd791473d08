//! A system's own picture for the stage: where its nodes are, and the shapes around them.
//!
//! An [`Illustration`] has no pixel coordinates; the page fits it to the stage. Angles are fractions
//! of a turn, clockwise from the top. All texts are translated already. Whatever is marked as
//! observed is hidden in exercises, and a single node's view shows no shapes or panels.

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

/// Builds the picture of a run at the current time, given the selected node. It is called in every
/// frame, so it must not read the whole history.
pub type Illustrate = fn(&dyn World, Option<NodeId>) -> Illustration;

/// The picture of a run at one instant.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Illustration {
    /// Where the nodes are. It must depend only on the scenario.
    pub placement: Placement,
    /// How nodes look when drawn as discs. A node without an entry shows only its name.
    pub discs: Vec<Disc>,
    /// The shapes, from back to front.
    pub shapes: Vec<Shape>,
    /// A box, a table, a plot or a tree. Its variant must not change during a run.
    pub panel: Option<Panel>,
    /// What the picture shows, in sentences for screen readers.
    pub description: Vec<Text>,
}

impl Illustration {
    /// A picture with only the nodes.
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

/// The positions of the nodes. Nodes that it omits are in a column at the left.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum Placement {
    /// Discs, evenly spaced clockwise from the top.
    Ring(Vec<NodeId>),
    /// Discs at these angles of a circle, moved apart where they would overlap.
    Angles(Vec<(NodeId, f32)>),
    /// Cards, clockwise from the top; discs if cards do not fit.
    CardRing(Vec<NodeId>),
    /// Cards in rows of this length; discs if cards do not fit.
    CardGrid(Vec<NodeId>, usize),
    /// All nodes as a field of dots, for large populations. Messages are lines, bold unless their
    /// label is faint.
    Field,
}

/// A node drawn as a disc. The page adds faults and the selection.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Disc {
    /// The node.
    pub node: NodeId,
    /// Its name in large type; the node's short name if empty.
    pub name: String,
    /// A few words beside it: `leader 28`.
    pub caption: Text,
    /// Its tint; none for [`Tone::Plain`].
    pub shade: Tone,
    /// The colour that fills it.
    pub fill: Option<Hue>,
    /// Its crown: gold, or red for [`Tone::Bad`], which counts as observed.
    pub crown: Option<Tone>,
    /// Whether it is only an outline, as for a node that has not joined.
    pub hollow: bool,
    /// The remaining fraction of a timeout, for the ring around it; by default that of the node's own.
    pub meter: Option<f32>,
}

impl Disc {
    /// A plain disc.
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
    /// An arrow with a label: `+4`.
    LabelledArrow(Arrow, String),
    /// A shaded rectangle behind these nodes: a row or a column of a grid.
    Band(Vec<NodeId>, Hue),
    /// The circle of [`Placement::Angles`], with this many ticks and 0 at the top.
    Scale(u32),
    /// A shaded part of that circle, clockwise between two angles; all of it if they are equal.
    Sector(f32, f32),
    /// A labelled point at an angle of that circle.
    Point(f32, Text),
    /// Small boxes beside a node, such as its keys. Those without room are counted.
    Tags(NodeId, Vec<Text>),
    /// Something that a node has discarded, struck out beside it, with its age from 0 to 1.
    Discarded(NodeId, String, f32),
    /// The edges of a tree over the nodes, each from parent to child, the oldest first.
    Edges(Vec<(NodeId, NodeId)>, Hue),
    /// A labelled red line between two nodes that should agree. It counts as observed.
    Conflict(NodeId, NodeId, Text),
    /// What each [`Disc::fill`] means, in a line below a [`Placement::Field`].
    Key(Vec<(Option<Hue>, Text)>),
}

/// An arrow between two nodes.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub struct Arrow {
    /// Its tail.
    pub from: NodeId,
    /// Its head.
    pub to: NodeId,
    /// Its path.
    pub route: Route,
    /// Its colour; grey if `None`. `Hue(k)` is the colour of the message kind with index `k`.
    pub hue: Option<Hue>,
    /// Whether it is thick.
    pub bold: bool,
    /// Whether it is red and dashed, which counts as observed.
    pub wrong: bool,
}

impl Arrow {
    /// A thin grey arrow.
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

/// Information that belongs to no position.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum Panel {
    /// A shared resource, in the middle of a ring if there is room. It counts as observed.
    Resource {
        /// Its name: `Critical section`.
        title: Text,
        /// Who holds it. The box is red if there are several.
        holders: Vec<String>,
        /// Who waits for it, in order.
        waiting: Vec<String>,
    },
    /// A table of two columns beside the nodes; hidden while it has no rows.
    Table {
        /// Its caption.
        title: Text,
        /// The column headings.
        headings: [String; 2],
        /// Its rows. If they do not all fit, those around the highlighted one are shown.
        rows: Vec<[Text; 2]>,
        /// The index of the highlighted row.
        highlighted: Option<usize>,
    },
    /// A plot beside the nodes.
    Plot(PredictionPlot),
    /// A tree of blocks, which gets more room than the nodes.
    Tree(BlockTree),
}

/// Intervals that the diagram draws as bars on a node's line. A crash also ends one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Stays {
    /// The index into `Spec::stages` that a node reports when it enters.
    pub enter: u8,
    /// The index that it reports when it leaves.
    pub exit: u8,
}

impl Stays {
    /// The intervals between these two stages.
    #[must_use]
    pub const fn new(enter: u8, exit: u8) -> Self {
        Self { enter, exit }
    }
}
