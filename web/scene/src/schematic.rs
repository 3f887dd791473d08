//! Draws a system's *schematic*: a picture of its mechanism, such as the queues of a service or the
//! phases of a MapReduce job.
//!
//! Each kind of schematic implements `Picture` in its own submodule, and loads with the systems
//! that use it. This module finds the right kind for a run, and holds the small layout helpers that
//! all kinds share.
//!
//! A schematic gives each slot of the arrangement a box, which takes the place of its card. So
//! selection, faults by hand, partitions and the facts of a violation work as on any stage. If the
//! schematic does not fit, the stage falls back to cards.

mod arrows;
mod caches;
mod canvas;
mod chip;
mod job;
mod queues;
mod quorums;
#[cfg(test)]
mod tests;

pub(crate) use canvas::Canvas;

use super::lane::Lane;
use super::layout::{CardPlace, Layout, NodePlace};
use super::legend::{Entry, SIZE, entry};
use super::picture::Picture;
use super::{Ink, Scene};
use crate::geometry::{Point, Rect, at};
use crate::hooks;
use quorumscope_engine::drawing::schematic::{
    Arrows, Caches, Job, QuorumOperation, Schematic, ServiceQueues,
};
use quorumscope_engine::drawing::stage::{Flow, Slot};
use quorumscope_session::board::Board;
use quorumscope_session::present::Present;
use quorumscope_session::schematic::{BUILDERS, Builder, KINDS, Sizes, Subject, index};
use std::any::Any;

/// Finds the picture in a schematic's data, if the data is of the reader's kind.
pub(crate) type SchematicReader = fn(&dyn Any) -> Option<&dyn Picture>;

/// The reader of each kind of schematic, in the order of [`index`].
pub(crate) const READERS: [SchematicReader; KINDS] = [
    downcast::<ServiceQueues>,
    downcast::<Caches>,
    downcast::<Job>,
    downcast::<QuorumOperation>,
    downcast::<Arrows>,
];

fn downcast<T: Picture + 'static>(data: &dyn Any) -> Option<&dyn Picture> {
    Some(data.downcast_ref::<T>()?)
}

/// The entry points of one kind of schematic, which a system's part installs as hooks.
#[derive(Clone, Copy)]
pub struct Kind {
    pub(crate) index: usize,
    pub(crate) build: Builder,
    pub(crate) read: SchematicReader,
}

impl Kind {
    /// Returns the kind of the schematic that a system declares, if it declares one.
    #[must_use]
    pub const fn of(declared: Option<Schematic>) -> Option<Self> {
        let Some(declared) = declared else {
            return None;
        };
        let index = index(declared);
        Some(Self {
            index,
            build: BUILDERS[index],
            read: READERS[index],
        })
    }
}

/// Returns the picture that draws a schematic's data, if the data is of the kind that the run's
/// system declares.
pub(super) fn read<'a>(present: &Present, subject: &'a Subject) -> Option<&'a dyn Picture> {
    hooks::schematic_reader(index(present.spec.schematic?))?(&*subject.data)
}

/// Returns the sizes on which the places of the nodes in a board's schematic depend, if the board
/// has one.
pub(crate) fn sizes(board: &Board) -> Option<Sizes> {
    let subject = board.schematic.as_ref()?;
    Some(hooks::schematic_reader(subject.kind)?(&*subject.data)?.sizes())
}

/// Fills an empty layout. `place` returns the box and the tier of each slot.
fn arrange(
    present: &Present,
    layout: &mut Layout,
    flow: Flow,
    place: &mut dyn FnMut(usize, &Slot) -> (Rect, usize),
) {
    (layout.flow, layout.schematic) = (flow, Some(Rect::default()));
    for (index, slot) in present.board.arrangement.slots().enumerate() {
        let (rect, tier) = place(index, slot);
        layout.cards.push(rect);
        for node in &slot.nodes {
            layout.nodes[node.index()] = NodePlace {
                at: rect.center(),
                radius: rect.w.min(rect.h) / 2.0,
                outward: (0.0, -1.0),
                card: Some(CardPlace {
                    rect,
                    slot: index,
                    tier,
                    single_tier: false,
                }),
            };
        }
    }
}

/// Divides an area into `count` equal rows, and returns the row with this index.
fn row(area: Rect, index: usize, count: usize) -> Rect {
    let h = area.h / count.max(1) as f32;
    Rect {
        y: area.y + h * index as f32,
        h,
        ..area
    }
}

/// Divides an area into `count` equal columns, and returns the column with this index.
fn column(area: Rect, index: usize, count: usize) -> Rect {
    let w = area.w / count.max(1) as f32;
    Rect {
        x: area.x + w * index as f32,
        w,
        ..area
    }
}

/// Shrinks an area around its centre to at most this width and height.
fn at_most(area: Rect, w: f32, h: f32) -> Rect {
    Rect::from_center(area.center(), (area.w.min(w), area.h.min(h)))
}

/// Returns a legend entry. `draw` receives the entry's scene and the middle of its picture.
fn sample(description: &str, draw: &dyn Fn(&mut Scene, Point)) -> Entry {
    let mut scene = Scene::default();
    draw(&mut scene, at(SIZE.0 / 2.0, SIZE.1 / 2.0));
    entry(scene, description)
}

/// Draws a lane as an arrow.
fn arrow(scene: &mut Scene, lane: &Lane, stroke: (Ink, f32), alpha: f32) {
    scene
        .path([lane.up_to(1.0), lane.head()].concat(), None, Some(stroke))
        .faded(alpha);
}
