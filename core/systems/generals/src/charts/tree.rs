//! The chart "Message tree", which shows how one general reaches his decision.
//!
//! With oral messages, the chart shows his orders by relay path, with the majorities taken from the
//! leaves up. With signed messages it shows each order's signatures, and with phase king the result
//! of each phase. The data comes from the log cells that `node_view` builds.

use super::{NOTHING, decision_of, key, state};
use crate::order::Order;
use crate::path::Path;
use crate::spec::{self, Algorithm};
use quorumscope_engine::declarations::chart::{
    Chart, ChartShape, ChartSource, Head, Key, Look, Pick, Plot, Tree, Vertex,
};
use quorumscope_engine::model::node_view::LogSlot;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(super) const TREE: Chart = Chart::new("tree", ChartSource::Picked(plot))
    .title("Message tree")
    .question("How does a general decide from the messages he received?");

const TIE: u8 = 4;
const TRAITOR: u8 = 5;
const STATES: &[Key] = &[
    key(text!("ATTACK"), Look::Main),
    key(text!("RETREAT"), Look::Warn),
    key(text!("HOLD"), Look::Good),
    key("no message", Look::Faint),
    key("a tie", Look::Second),
    key("sent by a traitor", Look::Bad),
];

/// Draws the tree of the picked general, or by default of the first general who has a tree.
fn plot(world: &dyn World, pick: Pick) -> Plot {
    let scenario = world.scenario();
    let settings = spec::settings(&scenario.settings, &scenario.membership);
    let generals = (0..scenario.membership.total()).map(NodeId);
    let is_phase_king = settings.algorithm.rounds_per_phase() > 1;
    // A commander has no tree. In phase king, every general has one.
    let with_tree: Vec<NodeId> = generals
        .filter(|node| is_phase_king || !world.summary(*node).leads)
        .collect();
    let chosen = with_tree.iter().position(|node| Some(*node) == pick.node);
    let chosen = chosen.unwrap_or(0);
    let node = with_tree[chosen];
    let log = world.details(node).log;
    let rows = match settings.algorithm {
        Algorithm::Om => oral_rows(world, &log, pick.reveal),
        Algorithm::Sm => signed_rows(world, &log),
        _ => phase_rows(&log, &scenario.membership),
    };
    let head = |node: &NodeId| Head {
        name: scenario.membership.short(*node),
        node: Some(*node),
        ..Head::default()
    };
    Plot {
        caption: caption(world, node, &log, settings.algorithm),
        shape: ChartShape::Tree(Tree {
            keys: if pick.reveal {
                STATES
            } else {
                &STATES[..=usize::from(TIE)]
            },
            of: with_tree.iter().map(head).collect(),
            chosen,
            rows,
        }),
    }
}

/// Explains a general's decision in a sentence.
fn caption(world: &dyn World, node: NodeId, log: &[LogSlot], algorithm: Algorithm) -> String {
    let name = world.scenario().membership.name(node);
    let Some(order) = decision_of(world, node) else {
        return t!("The messages that {name} has received so far.", name);
    };
    // In a cell of the oral tree, `digest` holds the winning votes and `round` the total.
    let (votes, total) = log.first().map_or((0, 0), |cell| {
        (cell.digest.unwrap_or(0), u64::from(cell.round))
    });
    let is_hold = |cell: &LogSlot| cell.value.as_deref() == Some(Order::Hold.name());
    match algorithm {
        Algorithm::Om if 2 * votes <= total && log.iter().any(is_hold) => t!(
            "No order has a majority among the {of} values: by the tie-break, {name} obeys {order}.",
            of = total,
            name,
            order
        ),
        Algorithm::Om if 2 * votes == total => {
            t!(
                "The {of} values are tied {votes} to {votes}: by the tie-break, {name} obeys {order}.",
                votes,
                of = total,
                name,
                order
            )
        }
        Algorithm::Om => t!(
            "The majority is {order}, {votes} of {of}, so {name} obeys it.",
            votes,
            of = total,
            order,
            name
        ),
        Algorithm::Sm => match log.len() {
            0 => t!(
                "No order arrived, so {name} obeys the default, {order}.",
                name,
                order
            ),
            1 => t!(
                "Only one order carries the commander's signature: {name} obeys {order}.",
                name,
                order
            ),
            _ => t!(
                "The commander signed conflicting orders, so he is a traitor: {name} obeys the default, {order}.",
                name,
                order
            ),
        },
        _ => t!(
            "After {kings:# phase|# phases}, {name} obeys {order}.",
            kings = log.len(),
            name,
            order
        ),
    }
}

/// Returns the translated name of an order, and its first letter.
fn order_labels(order: &str) -> (String, String) {
    let order = t(order);
    (order.into(), order.chars().take(1).collect())
}

/// Builds the tree for oral messages: a row for each path length, with children below their parent.
/// `reveal` marks the messages that traitors sent.
fn oral_rows(world: &dyn World, log: &[LogSlot], reveal: bool) -> Vec<Vec<Vertex>> {
    let membership = &world.scenario().membership;
    let mut rows: Vec<Vec<Vertex>> = Vec::new();
    let lies = |path: Path| {
        path.last()
            .is_some_and(|node| !world.node_status(node).honest)
    };
    // The log lists shorter paths first, so each run of equal lengths is one row.
    let mut remaining = log;
    while let Some(length) = remaining
        .first()
        .map(|cell| Path::from_number(cell.slot).len())
    {
        let has_this_length = |cell: &&LogSlot| Path::from_number(cell.slot).len() == length;
        let count = remaining.iter().take_while(has_this_length).count();
        let (row, deeper) = remaining.split_at(count);
        // The vertices of a row share its width equally.
        let width = 1.0 / count as f64;
        let branch = |(column, cell): (usize, &LogSlot)| {
            let path = Path::from_number(cell.slot);
            let received = cell.value.as_deref();
            let mut orders = Order::ALL.into_iter();
            let resolved = orders.find(|order| cell.stage == Some(order.initial_stage()));
            let resolved = resolved.map(Order::name);
            let votes = cell.digest.unwrap_or(0);
            let total = u64::from(cell.round);
            let is_tied = resolved.is_some() && 2 * votes <= total;
            let shown_order = resolved.or(received);
            let sender = path
                .last()
                .map_or_else(String::new, |node| membership.short(node));
            let (name, letter) =
                shown_order.map_or_else(|| ("–".into(), String::new()), order_labels);
            let received_name = received.unwrap_or(text!("nothing"));
            Vertex {
                at: (column as f64 * width, width),
                state: match () {
                    () if reveal && lies(path) => TRAITOR,
                    () if is_tied => TIE,
                    () => state(shown_order),
                },
                name: (format!("{sender}: {name}"), letter),
                description: match resolved {
                    None => t!("path {path}: {came}", path, came = received_name),
                    Some(_) if total == 1 => {
                        t!("path {path}: received {came}", path, came = received_name)
                    }
                    Some(order) => t!(
                        "path {path}: received {came}; with the relayed values the result is {order}, {votes} of {of}",
                        path,
                        came = received_name,
                        order,
                        votes,
                        of = total
                    ),
                },
            }
        };
        rows.push(row.iter().enumerate().map(branch).collect());
        remaining = deeper;
    }
    rows
}

/// Builds the tree for signed messages: each received order above its signatures, the commander's
/// first.
fn signed_rows(world: &dyn World, log: &[LogSlot]) -> Vec<Vec<Vertex>> {
    let membership = &world.scenario().membership;
    let width = 1.0 / log.len().max(1) as f64;
    let place = |place: usize| (place as f64 * width, width);
    let order = |(column, cell): (usize, &LogSlot)| {
        let order = cell.value.clone().unwrap_or_default();
        Vertex {
            at: place(column),
            state: state(Some(&order)),
            description: t!(
                "{order}, signed by {path}",
                order,
                path = Path::from_number(cell.slot)
            ),
            name: order_labels(&order),
        }
    };
    let mut rows = vec![log.iter().enumerate().map(order).collect::<Vec<_>>()];
    let longest_chain = log
        .iter()
        .map(|cell| Path::from_number(cell.slot).len())
        .max();
    for depth in 0..longest_chain.unwrap_or(0) {
        let signature = |(column, cell): (usize, &LogSlot)| {
            let signer = Path::from_number(cell.slot).names().nth(depth)?;
            Some(Vertex {
                at: place(column),
                state: NOTHING,
                name: (
                    t!("signed by {general}", general = membership.short(signer)),
                    membership.short(signer),
                ),
                description: t!(
                    "signature {number} is by {general}",
                    number = depth + 1,
                    general = membership.name(signer)
                ),
            })
        };
        rows.push(log.iter().enumerate().filter_map(signature).collect());
    }
    rows
}

/// Builds one row for each phase of the phase king algorithm.
fn phase_rows(log: &[LogSlot], membership: &Membership) -> Vec<Vec<Vertex>> {
    let phase = |cell: &LogSlot| {
        let order = cell.value.clone().unwrap_or_default();
        // Phases count from 1, and the first phase has general 0 as its king.
        let king = NodeId(cell.slot as u16 - 1);
        let votes = cell.digest.unwrap_or(0);
        // In the cell of a phase, `age` is set if the majority was strong.
        let action = if cell.age.is_some() {
            "keeps his value"
        } else {
            "adopts the king's value"
        };
        vec![Vertex {
            at: (0.0, 1.0),
            state: state(Some(&order)),
            description: t!(
                "phase {phase}, king {king}: {order}, {count:# vote|# votes}: {firm}",
                phase = cell.slot,
                king = membership.bare_name(king),
                order,
                count = votes,
                firm = action
            ),
            name: (
                t!(
                    "king {king}: {order}, {count:# vote|# votes}, {firm}",
                    king = membership.short(king),
                    order,
                    count = votes,
                    firm = action
                ),
                order_labels(&order).1,
            ),
        }]
    };
    log.iter().map(phase).collect()
}
