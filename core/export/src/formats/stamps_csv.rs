//! CSV export of logical time: a row for each event, with its Lamport timestamp and vector clock.

use super::csv::text_cell;
use super::logical;
use crate::writing::names;
use crate::{Format, Stretch, Way};
use quorumscope_engine::analysis::logical_time::format_vector;
use quorumscope_engine::analysis::logical_time::timeline::Action;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::world::World;

pub(crate) const STAMPS_CSV: Format = Format {
    name: "stamps-csv",
    title: "Timestamps (CSV)",
    description: "For logical clocks: each event with its Lamport timestamp and vector clock.",
    mime: "text/csv",
    extension: "csv",
    write: Way::Whole(write),
};

fn write(world: &dyn World, stretch: Stretch) -> Result<String, Problem> {
    let timeline = logical::timeline(world)?;
    let mut text = String::from("event,node,node_name,at_ms,kind,message,peer,lamport,vector\r\n");
    for (name, event) in timeline.by_node() {
        if !stretch.holds(event.at) {
            continue;
        }
        let kind = match event.action {
            Action::Local => "local",
            Action::Send(_) => "send",
            Action::Receive(_) => "receive",
        };
        let peers = event.peers().iter().map(|peer| names::long(world, *peer));
        let cells = [
            name,
            event.node.to_string(),
            names::long(world, event.node),
            event.at.ms().to_string(),
            kind.into(),
            event.message.clone(),
            Vec::from_iter(peers).join(", "),
            event.lamport.to_string(),
            format_vector(&event.vector),
        ];
        text += &(cells.map(|cell| text_cell(&cell)).join(",") + "\r\n");
    }
    Ok(text)
}
