//! Reads what a run shows, in the forms that tests compare.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::drawing::stage::{Card, Cells, Row};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use serde_json::Value;

/// Returns a node's state, as the report gives it.
pub fn state(world: &dyn World, node: u16) -> Value {
    world.visuals().state(NodeId(node))
}

/// Returns the card that the stage draws for a node.
pub fn card(world: &dyn World, node: u16) -> Card {
    world.visuals().card(NodeId(node))
}

/// Returns the cells in a row of a node's card. Panics if that row does not consist of cells.
pub fn cells(world: &dyn World, node: u16, row: usize) -> Cells {
    match world.visuals().card(NodeId(node)).rows.swap_remove(row) {
        Row::Cells(cells) => cells,
        other => panic!("{other:?}"),
    }
}

/// Returns the value of the headline's figure with this label. Panics if there is no such figure.
pub fn figure(world: &dyn World, label: &str) -> String {
    let mut figures = world.visuals().headline().figures.into_iter();
    let found = figures.find(|figure| figure.label == label);
    found.expect("a figure").value.full
}

/// Returns the headline's alert, or an empty text if there is none.
pub fn alert(world: &dyn World) -> String {
    world.visuals().headline().alert.unwrap_or_default().full
}

/// Returns the labels of the messages in flight.
pub fn labels(world: &dyn World) -> Vec<String> {
    let visuals = world.visuals();
    let mut texts = Vec::new();
    world.in_flight(&mut |flight| texts.push(visuals.label(&flight.transit).text.full));
    texts
}

/// Returns the latency of each answered request, in milliseconds.
pub fn latencies(world: &dyn World) -> Vec<f64> {
    let asked = world.event_log().requests.iter().flatten();
    let spans = asked.filter_map(|asked| Some(asked.response?.0.since(asked.at).ms()));
    spans.collect()
}

/// Continues a run until `ms`.
pub fn advance(world: &mut dyn World, ms: u64) {
    world.run_until(Time(ms * 1000), u64::MAX);
}
