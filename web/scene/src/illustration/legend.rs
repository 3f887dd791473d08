//! Builds the legend entries for the shapes of illustrations.
//!
//! Each entry is a tiny illustration with two sample nodes, drawn by the same code as the real one,
//! so the legend always matches the stage. The samples are grouped by topic, and an illustration's
//! placement and panel decide which groups it needs.

use super::orbit::Orbit;
use super::{IllustrationDrawing, field, plot, tree};
use crate::Scene;
use crate::card::Status;
use crate::geometry::{Point, Rect, at};
use crate::layout::{Layout, NodePlace};
use crate::legend::{Entry, SIZE, entry, layout_of};
use crate::stage_view::StageView;
use quorumscope_engine::drawing::illustration::{
    Arrow, BranchKind, Disc, Illustration, Panel, Placement, Route, Shape, TreeBlock,
};
use quorumscope_engine::drawing::stage::{Hue, Tone};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::{t, text};
use quorumscope_session::present::Present;

/// The description of a legend entry, and a function that draws its sample.
type Sample = (&'static str, fn(&mut IllustrationDrawing<'_>));

const MIDDLE: Point = at(SIZE.0 / 2.0, SIZE.1 / 2.0);
const LEFT: NodeId = NodeId(0);
const RIGHT: NodeId = NodeId(1);
const ARROW: Arrow = Arrow::new(LEFT, RIGHT, Route::Direct);

const RING: &[Sample] = &[
    (text!("a tinted node is active"), |drawing| {
        disc(drawing, |disc| {
            disc.shade = Tone::Active;
        });
    }),
    (
        text!("considers itself leader; red if another node does too"),
        |drawing| {
            let place = disc(drawing, |_| {});
            drawing.crown(place, false);
        },
    ),
    (text!("struck out: what a node has discarded"), |drawing| {
        between(drawing, Shape::Discarded(LEFT, "3".into(), 0.0));
    }),
];

const POINTERS: &[Sample] = &[
    (
        text!("a pointer to another node, such as a successor or a vote"),
        |drawing| between(drawing, Shape::Arrow(ARROW)),
    ),
    (text!("a key or a token that a node holds"), |drawing| {
        between(drawing, Shape::Tags(LEFT, vec!["K7".into()]));
    }),
];

const CIRCLE: &[Sample] = &[
    (
        text!("a pointer that only the observer knows to be wrong"),
        |drawing| between(drawing, Shape::Arrow(ARROW.wrong(true))),
    ),
    (text!("a numbered hop of a lookup"), |drawing| {
        between(
            drawing,
            Shape::LabelledArrow(ARROW.bold(true).hue(Some(Hue::SKY)), "1".into()),
        );
    }),
    (text!("the identifiers that a node owns"), |drawing| {
        drawing.shapes(&[Shape::Scale(8), Shape::Sector(0.1, 0.4)]);
    }),
    (text!("a node that has not joined"), |drawing| {
        _ = disc(drawing, |disc| disc.hollow = true);
    }),
];

const GRID: &[Sample] = &[
    (text!("the row and the column of a voting set"), |drawing| {
        between(drawing, Shape::Band(vec![LEFT, RIGHT], Hue::SKY));
    }),
];

const RESOURCE: &[Sample] = &[(
    text!("who is in the critical section; red if there are several"),
    |drawing| {
        drawing.resource(
            Rect::from_center(MIDDLE, (64.0, 40.0)),
            &"".into(),
            &["N1".into()],
        );
    },
)];

const FIELD: &[Sample] = &[
    (
        text!("hollow: lacks the update; filled: has it; grey: has stopped spreading it"),
        |drawing| {
            for (x, hue) in [
                (-18.0, None),
                (0.0, Some(Hue::ORANGE)),
                (18.0, Some(Hue::SLATE)),
            ] {
                field::dot(drawing.above, MIDDLE.offset(x, 0.0), hue);
            }
        },
    ),
    (
        text!("a call that brought news; together, these form the infection tree"),
        |drawing| {
            between(drawing, Shape::Edges(vec![(LEFT, RIGHT)], Hue::ORANGE));
        },
    ),
];

const CONFLICT: &[Sample] = &[(
    text!("two nodes that should agree, but do not"),
    |drawing| {
        between(drawing, Shape::Conflict(LEFT, RIGHT, "≠".into()));
    },
)];

const PLOT: &[Sample] = &[(
    text!("solid: this run; dashed: the prediction"),
    |drawing| {
        let points = [
            at(8.0, 56.0),
            at(30.0, 48.0),
            at(52.0, 16.0),
            at(76.0, 10.0),
        ];
        plot::curve(drawing.above, &points, None);
        plot::curve(
            drawing.above,
            &[points[0], at(30.0, 52.0), at(50.0, 30.0)],
            Some(Hue::ORANGE),
        );
    },
)];

const TREE: &[Sample] = &[
    (
        text!("a confirmed block, in its miner's colour"),
        |drawing| {
            block(drawing, BranchKind::Main, "");
        },
    ),
    (
        text!("a block with two of the three confirmations that it needs"),
        |drawing| block(drawing, BranchKind::Main, "2/3"),
    ),
    (text!("a stale block, which no miner extends"), |drawing| {
        block(drawing, BranchKind::Stale, "");
    }),
    (text!("a block that a reorganization dropped"), |drawing| {
        block(drawing, BranchKind::Dropped, "");
    }),
    (text!("a block that an attacker withholds"), |drawing| {
        block(drawing, BranchKind::Hidden, "");
    }),
    (
        text!("a miner, next to the block that it extends"),
        |drawing| {
            tree::marker(
                drawing.above,
                Rect::from_center(MIDDLE, (26.0, 15.0)),
                "M1",
                Some(Hue::SKY),
            );
        },
    ),
];

/// Draws one sample disc in the middle, after `setup` has styled it, and returns its place.
fn disc(drawing: &mut IllustrationDrawing<'_>, setup: fn(&mut Disc)) -> NodePlace {
    let place = NodePlace {
        at: MIDDLE,
        radius: 14.0,
        ..NodePlace::default()
    };
    let mut disc = Disc::new(LEFT);
    setup(&mut disc);
    drawing.outline(&disc, place, &Status::default());
    place
}

/// Draws both sample nodes, and a shape between them.
fn between(drawing: &mut IllustrationDrawing<'_>, shape: Shape) {
    for place in &drawing.layout.nodes {
        drawing.outline(&Disc::new(LEFT), *place, &Status::default());
    }
    drawing.shapes(&[shape]);
}

/// Draws a sample block of a tree. `count` gives its confirmations, and is empty for a solid block.
fn block(drawing: &mut IllustrationDrawing<'_>, branch: BranchKind, count: &str) {
    let mut block = TreeBlock::default();
    (block.name, block.count) = ("1.4".into(), count.into());
    (block.branch, block.solid) = (branch, count.is_empty());
    tree::block(
        drawing.above,
        Rect::from_center(MIDDLE, (44.0, tree::BLOCK_HEIGHT)),
        &block,
    );
}

/// Returns the legend entries for the shapes that go with a picture's placement and panel.
pub(super) fn entries(picture: &Illustration, present: &Present) -> Vec<Entry> {
    let groups: &[&[Sample]] = match (&picture.placement, &picture.panel) {
        (_, Some(Panel::Tree(_))) => &[TREE],
        (Placement::CardGrid(..), _) => &[RESOURCE, POINTERS, GRID],
        (_, Some(Panel::Resource { .. })) => &[RESOURCE, POINTERS],
        (Placement::Angles(_), _) => &[POINTERS, CIRCLE],
        (Placement::Ring(_), _) => &[RING, &POINTERS[..1]],
        (Placement::Field, _) | (_, Some(Panel::Plot(_))) => &[FIELD, PLOT, CONFLICT],
        _ => &[CONFLICT],
    };
    let layout = Layout {
        radii: (24.0, 24.0),
        ..layout_of(&[-27.0, 27.0].map(|x| (MIDDLE.offset(x, 0.0), 8.0)))
    };
    // The samples show every mark, even in a run that conceals the observer's knowledge.
    let mut present = present.clone();
    present.board.is_concealed = false;
    let sample = |(description, draw): &Sample| {
        let mut below = Scene::default();
        let mut above = Scene::default();
        draw(&mut IllustrationDrawing {
            below: &mut below,
            above: &mut above,
            taken: &mut Vec::new(),
            present: &present,
            layout: &layout,
            view: &StageView::still(present.now),
            orbit: Orbit::of(&Placement::Field, &layout),
        });
        below.append(&mut above);
        entry(below, t(description))
    };
    groups.iter().copied().flatten().map(sample).collect()
}
