//! The chart that shows the service as layers: what users see, a network OS or a distributed OS,
//! the machines, and the switch (Tanenbaum & van Steen, *Distributed systems*, chapter 1).

use crate::spec::settings;
use crate::{BALANCERS, SERVERS};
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
const MAX_MACHINES: usize = 12;

/// The content of one cell of the chart, as an index into [`PARTS`].
#[derive(Clone, Copy, PartialEq, Eq)]
enum Part {
    Image,
    BrokenImage,
    Machine,
    Balancing,
    NoBalancer,
    Up,
    Os,
    Down,
    Switch,
    Partitioned,
    FailedSwitch,
}

const PARTS: &[Key] = &[
    key(text!("Single system image"), Look::Main),
    key(text!("Single system image, out of service"), Look::Bad),
    key(text!("machine"), Look::Main),
    key(
        text!("One OS, with load balancing as its scheduler"),
        Look::Second,
    ),
    key(text!("No load balancer is up"), Look::Bad),
    key(text!("running"), Look::Second),
    key(text!("own OS"), Look::Second),
    key(text!("down"), Look::Bad),
    key(text!("Switch"), Look::Second),
    key(text!("Switch, with failed links"), Look::Warn),
    key(text!("Failed switch"), Look::Bad),
];

const fn key(name: &'static str, style: Look) -> Key {
    Key { name, style }
}

/// Returns the state of the network between the `running` machines.
fn switch(network: &Connectivity<'_>, running: &[NodeId]) -> Part {
    let reaches = || running.iter().map(|node| network.reach(*node, running));
    match reaches().max() {
        _ if running.len() < 2 || reaches().all(|count| count == running.len()) => Part::Switch,
        Some(2..) => Part::Partitioned,
        _ => Part::FailedSwitch,
    }
}

/// Builds a matrix with a row for each layer and a column for each machine.
fn layers(world: &dyn World) -> Plot {
    let scenario = world.scenario();
    let network = Connectivity::of(world);
    let membership = &scenario.membership;
    let nodes = |role| membership.nodes_of(role).map(NodeId);
    let is_up = |node: &NodeId| world.node_status(*node).up;
    let machines = Vec::from_iter(nodes(BALANCERS).chain(nodes(SERVERS)).take(MAX_MACHINES));
    let running = Vec::from_iter(machines.iter().copied().filter(is_up));
    let serves = |balancer| nodes(SERVERS).any(|server| network.connected(balancer, server));
    let (view, system) = if settings(&scenario.settings, membership).by_name {
        (Part::Machine, Part::Os)
    } else if nodes(BALANCERS).any(serves) {
        (Part::Image, Part::Balancing)
    } else if nodes(BALANCERS).any(|node| is_up(&node)) {
        (Part::BrokenImage, Part::Balancing)
    } else {
        (Part::BrokenImage, Part::NoBalancer)
    };
    let switch = switch(&network, &running);
    let row = |name: &str, part: Part| {
        // Some parts belong to a single machine, and go down with it. The others span all machines.
        let is_per_machine = matches!(part, Part::Machine | Part::Os | Part::Up);
        let head = Head {
            name: name.into(),
            group: is_per_machine.into(),
            ..Head::default()
        };
        let on = |node| {
            if is_per_machine && !is_up(node) {
                Part::Down
            } else {
                part
            }
        };
        (
            head,
            machines
                .iter()
                .map(|machine| Some(on(machine) as u8))
                .collect(),
        )
    };
    let column = |node: &NodeId| Head {
        name: membership.short(*node),
        node: Some(*node),
        ..Head::default()
    };
    let machine_count = nodes(BALANCERS).count() + nodes(SERVERS).count();
    Plot {
        caption: describe(view, switch, machines.len(), machine_count),
        shape: ChartShape::Matrix(Matrix {
            of: (text!("layer"), text!("machine")),
            states: PARTS,
            rows: vec![
                row(t!("Users see"), view),
                row(t!("Operating system"), system),
                row(t!("Hardware"), Part::Up),
                row(t!("Network"), switch),
            ],
            columns: machines.iter().map(column).collect(),
        }),
    }
}

/// Returns the caption, which says what users see and why. `drawn` of `all` machines are in the
/// picture.
fn describe(view: Part, switch: Part, drawn: usize, all: usize) -> String {
    let sentence = match (view, switch) {
        (_, Part::FailedSwitch) => t!("The switch has failed: no machine reaches another."),
        (Part::Machine, _) => t!("Each machine has its own OS, and each client names its server."),
        (Part::Image, _) => {
            t!("Clients see one system: the load balancer stands for a distributed OS.")
        }
        _ => t!("Clients see one system, but no load balancer can reach a server."),
    };
    if drawn < all {
        format!(
            "{sentence} {}",
            t!("The first {drawn} of {all} machines are shown.", drawn, all)
        )
    } else {
        sentence.into()
    }
}
