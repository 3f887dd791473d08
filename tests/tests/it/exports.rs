//! What the export formats show of particular systems.

mod diagrams;
mod exam;
mod logical_time;

use quorumscope_core::engine::world::World;
use quorumscope_core::export::{self, Stretch};

fn part(format: &str, world: &dyn World, stretch: Stretch) -> String {
    let format = export::find(format).expect("a format");
    export::export(format, world, stretch).expect("a short run")
}

fn whole(format: &str, world: &dyn World) -> String {
    part(format, world, Stretch::ALL)
}
