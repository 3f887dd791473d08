//! The chart that shows Hadoop as middleware: one layer that spans the operating systems of all its
//! machines.

use super::key;
use quorumscope_engine::declarations::chart::{
    Chart, ChartShape, ChartSource, Head, Key, Look, Matrix, Plot,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::shared::stage::Connectivity;
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(super) const LAYERS: Chart = Chart::new("layers", ChartSource::Run(layers))
    .title(text!("Layers"))
    .question(text!("Do users see several machines, or one system?"));

/// The most machines that are drawn.
const MAX_MACHINES: u16 = 12;

const CLUSTER: u8 = 0;
const HADOOP: u8 = 1;
const OS: u8 = 2;
const NETWORK: u8 = 3;
const DOWN: u8 = 4;
const CUT_OFF: u8 = 5;
const PARTS: &[Key] = &[
    key(
        text!("One cluster, which places blocks and tasks"),
        Look::Main,
    ),
    key(text!("Hadoop, with HDFS and MapReduce"), Look::Second),
    key(text!("own OS"), Look::Second),
    key(text!("Network"), Look::Second),
    key(text!("down"), Look::Bad),
    key(text!("cut off"), Look::Bad),
];

/// Builds a matrix with a row for each layer and a column for each machine, and marks the machines
/// that are down or cut off.
fn layers(world: &dyn World) -> Plot {
    let membership = &world.scenario().membership;
    let network = Connectivity::of(world);
    let machines = Vec::from_iter((0..membership.servers()).map(NodeId));
    let drawn = &machines[..machines.len().min(MAX_MACHINES.into())];
    let is_up = |node: &NodeId| world.node_status(*node).up;
    let running = machines.iter().filter(|machine| is_up(machine)).count();
    let part = |layer, node: &NodeId| match layer {
        HADOOP | OS if !is_up(node) => DOWN,
        NETWORK if is_up(node) && running > 1 && network.reach(*node, &machines) < 2 => CUT_OFF,
        _ => layer,
    };
    let head = |name: &str, node, group| Head {
        name: name.into(),
        node,
        group,
        note: String::new(),
        is_lost: false,
    };
    let rows = [
        (t!("Users see"), CLUSTER),
        (t!("Middleware"), HADOOP),
        (t!("Operating system"), OS),
        (t!("Network"), NETWORK),
    ];
    let rows = rows.map(|(name, layer)| {
        let parts = drawn.iter().map(|node| Some(part(layer, node)));
        (head(name, None, (layer == OS).into()), parts.collect())
    });
    let columns = drawn
        .iter()
        .map(|node| head(&membership.short(*node), Some(*node), 0));
    let mut caption = t!("Hadoop runs on top of each machine's own OS.").to_owned();
    if drawn.len() < machines.len() {
        let drawn = drawn.len();
        let total = machines.len();
        caption = format!(
            "{caption} {}",
            t!(
                "The first {drawn} of {all} machines are shown.",
                drawn,
                all = total
            )
        );
    }
    let shape = ChartShape::Matrix(Matrix {
        of: (text!("layer"), text!("machine")),
        states: PARTS,
        rows: rows.into(),
        columns: columns.collect(),
    });
    Plot { caption, shape }
}
