//! JSON export of the scenario, which the page and the command line can open again.

use crate::{Format, Stretch, Way};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::world::World;

pub(crate) const SCENARIO: Format = Format {
    name: "scenario",
    title: "Scenario (JSON)",
    description: "The scenario document, from which Quorumscope reproduces the run.",
    mime: "application/json",
    extension: "json",
    write: Way::Whole(write),
};

fn write(world: &dyn World, _: Stretch) -> Result<String, Problem> {
    Ok(format!("{:#}\n", world.scenario().to_value()))
}
