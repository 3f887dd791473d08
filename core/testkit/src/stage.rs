//! Helpers for testing what the stage shows of a preset's run.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::drawing::stage::{Card, Cell, Row};
use quorumscope_engine::registry::presets;
use quorumscope_engine::world::{World, open};

/// Runs a preset until `ms`.
pub fn at(preset: &str, ms: u64) -> Box<dyn World> {
    let mut world = open(&presets::find(preset).expect("a preset").scenario());
    world.run_until(Time(ms * 1000), u64::MAX);
    world
}

/// Calls `inspect` every 37 ms during the first eight seconds of a preset's run.
pub fn watch(preset: &str, mut inspect: impl FnMut(&dyn World)) {
    let mut world = at(preset, 0);
    for ms in (0..8000).step_by(37) {
        world.run_until(Time(ms * 1000), u64::MAX);
        inspect(world.as_ref());
    }
}

/// Returns the cells of a node's card that each represent a single log slot.
pub fn slots(card: &Card) -> Vec<Cell> {
    let cells = card.rows.iter().flat_map(|row| match row {
        Row::Cells(row) => row.cells.clone(),
        _ => Vec::new(),
    });
    cells.filter(|cell| cell.key != Some(0)).collect()
}

/// Returns the headline's alert at time `ms` of a preset's run, or an empty text if there is none.
pub fn alert(preset: &str, ms: u64) -> String {
    let alert = at(preset, ms).visuals().headline().alert;
    alert.unwrap_or_default().full
}
