//! Draws a system's schematic: the picture of its mechanism.
//!
//! A schematic gives each slot of the arrangement a box, which takes the place of its card. So
//! selection, faults by hand, partitions and the facts of a violation work as on any stage. Where it
//! does not fit, the stage has its cards.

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
use crate::run::present::Present;
use crate::run::schematic::Subject;
use quorumscope_engine::model::schematic::{Arrows, Caches, Job, Queues, Quorums, Schematic};
use quorumscope_engine::model::stage::{Flow, Slot};
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::world::World;
use std::any::Any;
use std::rc::Rc;

/// The entry points of one kind of schematic.
pub struct Kind {
    pub(crate) build: fn(&dyn World, &Present) -> Option<Subject>,
    read: fn(&dyn Any) -> Option<&dyn Picture>,
}

macro_rules! kind {
    ($name:ident) => {
        &Kind {
            build: |world, present| match suitable(world)? {
                Schematic::$name(build) => build(world, &present.flights).map(|data| Subject {
                    sizes: data.sizes(),
                    data: Rc::new(data),
                }),
                _ => None,
            },
            read: |data| Some(data.downcast_ref::<$name>()?),
        }
    };
}

/// All kinds, by [`index`].
pub(crate) const KINDS: [&Kind; 5] = [
    kind!(Queues),
    kind!(Caches),
    kind!(Job),
    kind!(Quorums),
    kind!(Arrows),
];

pub(crate) const fn index(declared: Schematic) -> usize {
    match declared {
        Schematic::Queues(_) => 0,
        Schematic::Caches(_) => 1,
        Schematic::Job(_) => 2,
        Schematic::Quorums(_) => 3,
        _ => 4,
    }
}

impl Kind {
    /// That of a system's declaration.
    #[must_use]
    pub const fn of(declared: Option<Schematic>) -> Option<&'static Self> {
        match declared {
            Some(declared) => Some(KINDS[index(declared)]),
            None => None,
        }
    }
}

/// A system's schematic. Only that of caches shows regions, so the others yield to the world map.
fn suitable(world: &dyn World) -> Option<Schematic> {
    let scenario = world.scenario();
    let has_regions = matches!(scenario.latency, Latency::Regions(_));
    (scenario.spec.schematic)
        .filter(|declared| !has_regions || matches!(declared, Schematic::Caches(_)))
}

/// The picture that a schematic's data draws.
pub(super) fn read<'a>(present: &Present, subject: &'a Subject) -> Option<&'a dyn Picture> {
    (hooks::schematic(present.spec.schematic?)?.read)(&*subject.data)
}

/// Fills an empty layout, given the box and the tier of each slot.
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

/// One of `count` equal rows of an area.
fn row(area: Rect, index: usize, count: usize) -> Rect {
    let h = area.h / count.max(1) as f32;
    Rect {
        y: area.y + h * index as f32,
        h,
        ..area
    }
}

/// One of `count` equal columns of an area.
fn column(area: Rect, index: usize, count: usize) -> Rect {
    let w = area.w / count.max(1) as f32;
    Rect {
        x: area.x + w * index as f32,
        w,
        ..area
    }
}

/// The middle of an area, of at most this size.
fn at_most(area: Rect, w: f32, h: f32) -> Rect {
    Rect::from_center(area.center(), (area.w.min(w), area.h.min(h)))
}

/// An entry of the legend, drawn around the middle of its picture.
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
