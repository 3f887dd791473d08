//! Logical time in the diagram: the number of everything that nodes do, in any system.

use super::{GUTTER, Grid, Sources};
use crate::geometry::at;
use crate::scene::{Align, Ink, Scene};
use quorumscope_core::causality::Cone;
use quorumscope_core::protocol::NodeId;
use quorumscope_core::stamps::{Stamps, written};
use quorumscope_core::t;
use quorumscope_core::time::Time;

/// More numbers than this are a blur.
const MOST: usize = 160;
/// So far one number is from the next on its line, at least.
const APART: f32 = 15.0;
/// Among more nodes than this a vector is too long to be written.
const MOST_NODES: usize = 10;

/// Draws them; what is to be said of them, if anything is.
pub(super) fn draw(
    scene: &mut Scene,
    sources: &Sources<'_>,
    grid: &Grid,
    cone: Option<&Cone>,
) -> Option<&'static str> {
    let stamps = sources.stamps.filter(|_| sources.tells_fates())?;
    if !stamps.whole() {
        return Some(t!("timestamps: the start of the run is no longer stored"));
    }
    let (from, to) = (Time(grid.lanes.from as u64), grid.end().min(sources.now));
    let nodes = || (0..sources.present.actors.len() as u16).map(NodeId);
    let count = nodes().map(|node| stamps.within(node, from, to).len());
    let crowded = count.sum::<usize>() > MOST || grid.row() < 14.0;
    for node in nodes().filter(|_| !crowded) {
        let mut free = GUTTER;
        for stamp in stamps.within(node, from, to) {
            let spot = grid.spot(stamp.at, node);
            if spot.x >= free && spot.x <= grid.size.0 {
                let above = spot.plus(0.0, -8.0);
                scene.text(
                    above,
                    stamp.number.to_string(),
                    10.0,
                    Ink::Ink,
                    Align::Middle,
                );
                free = spot.x + APART;
            }
        }
    }
    chosen(scene, sources, grid, stamps, cone);
    crowded.then_some(t!("zoom in to see timestamps"))
}

/// The number and the vector of the selected event.
fn chosen(
    scene: &mut Scene,
    sources: &Sources<'_>,
    grid: &Grid,
    stamps: &Stamps,
    cone: Option<&Cone>,
) {
    let event = sources
        .focus
        .event
        .and_then(|(id, _)| sources.chronicle.event(id));
    let Some((event, cone)) = event.zip(cone) else {
        return;
    };
    let Some(number) = stamps.number(event.node, event.id) else {
        return;
    };
    let vector = stamps.vector(cone);
    let says = match vector.len() <= MOST_NODES {
        true => format!("{number} {}", written(&vector)),
        false => number.to_string(),
    };
    let spot = grid.spot(event.at, event.node);
    let align = match spot.x > grid.size.0 * 0.7 {
        true => Align::End,
        false => Align::Start,
    };
    scene.text(at(spot.x, spot.y + 14.0), says, 12.0, Ink::Accent, align);
}
