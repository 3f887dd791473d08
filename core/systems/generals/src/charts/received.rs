//! The chart "Orders received": a matrix of the orders that each general received.
//!
//! With oral messages and three generals, an extra row shows what lieutenant 1 would receive if the
//! other general were the traitor. Equal rows show that he cannot tell who is lying.

use super::{decision_of, key, state};
use crate::path::Path;
use crate::spec::{self, Algorithm};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::chart::{
    Chart, ChartShape, ChartSource, Head, Key, Look, Matrix, Plot,
};
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::{Scenario, action_from_value};
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::world::{World, open};
use quorumscope_engine::{t, text};
use serde_json::json;

pub(super) const TOLD: Chart = Chart::new("told", ChartSource::Run(plot))
    .title("Orders received")
    .question("Which orders did each general receive?");

const STATES: &[Key] = &[
    key(text!("ATTACK"), Look::Main),
    key(text!("RETREAT"), Look::Warn),
    key(text!("HOLD"), Look::Good),
    key(text!("nothing"), Look::Faint),
];

fn plot(world: &dyn World) -> Plot {
    let scenario = world.scenario();
    let settings = spec::settings(&scenario.settings, &scenario.membership);
    match settings.algorithm {
        Algorithm::Om => oral_plot(world),
        Algorithm::Sm => matrix_plot(world, text!("order"), |cell| cell.value.clone()),
        _ => matrix_plot(world, text!("phase"), |cell| Some(format!("{}", cell.slot))),
    }
}

/// Returns the row of `node`: the commander's order as received from each of the `senders`.
fn received(world: &dyn World, node: NodeId, senders: &[NodeId]) -> Vec<Option<u8>> {
    let log = world.details(node).log;
    let commander = world.summary(node).leader.unwrap_or_default();
    let order_from = |sender: &NodeId| {
        let direct_path = Path::of(commander);
        let path = if *sender == commander {
            direct_path
        } else {
            direct_path.then(*sender)
        };
        let cell = log.iter().find(|cell| cell.slot == path.number())?;
        cell.value.as_deref().map(|value| state(Some(value)))
    };
    senders.iter().map(order_from).collect()
}

/// Draws the matrix for oral messages, with a row per lieutenant and a column per sender.
fn oral_plot(world: &dyn World) -> Plot {
    let membership = world.scenario().membership;
    let generals: Vec<NodeId> = (0..membership.total()).map(NodeId).collect();
    let head = |node: NodeId, note: &str| Head {
        name: membership.short(node),
        node: Some(node),
        note: note.into(),
        ..Head::default()
    };
    let lieutenants = generals.iter().filter(|node| !world.summary(**node).leads);
    let mut rows: Vec<(Head, Vec<Option<u8>>)> = lieutenants
        .map(|node| {
            let decision = decision_of(world, *node).map(|order| format!("→ {}", t(order)));
            (
                head(*node, &decision.unwrap_or_default()),
                received(world, *node, &generals),
            )
        })
        .collect();
    // With three generals, add lieutenant 1's row from the run with the other traitor.
    let twin_run = indistinguishable_run(world);
    let mut caption = summary(world);
    if let Some(twin_run) = &twin_run {
        let twin_row = received(twin_run.as_ref(), NodeId(1), &generals);
        let rows_match = rows.first().is_some_and(|(_, first)| *first == twin_row);
        let traitor = if world.node_status(NodeId(0)).honest {
            0
        } else {
            2
        };
        let note = t!(
            "if {node} is the traitor",
            node = membership.short(NodeId(traitor))
        );
        if rows_match && world.ended() {
            let fields = Fields::new(&membership).text("summary", caption);
            caption = say(
                "{summary} {Who} receives the same messages whichever of the others is the traitor: the \
                    two runs are indistinguishable to him.",
                &fields.node("who", NodeId(1)),
            ).text;
        }
        let twin_head = Head {
            name: membership.short(NodeId(1)),
            group: 1,
            note,
            ..Head::default()
        };
        rows.push((twin_head, twin_row));
    }
    Plot {
        caption,
        shape: ChartShape::Matrix(Matrix {
            of: (text!("general"), text!("sender")),
            states: STATES,
            rows,
            columns: generals.iter().map(|node| head(*node, "")).collect(),
        }),
    }
}

/// Summarises the loyal generals' decisions so far in a sentence.
fn summary(world: &dyn World) -> String {
    let generals = (0..world.scenario().membership.total()).map(NodeId);
    let loyal = generals.filter(|node| world.node_status(*node).honest);
    let orders: Vec<&str> = loyal.filter_map(|node| decision_of(world, node)).collect();
    let attackers = orders.iter().filter(|order| **order == "ATTACK").count();
    let holders = orders.iter().filter(|order| **order == "HOLD").count();
    match (attackers, orders.len() - attackers - holders) {
        (0, 0) if holders > 0 => t!("All loyal generals who have decided obey HOLD.").into(),
        (attackers, retreat) if holders > 0 => t!(
            "Of the loyal generals, {attack:# obeys|# obey} ATTACK, {retreat} RETREAT and {hold} HOLD.",
            attack = attackers,
            retreat,
            hold = holders
        ),
        (0, 0) => t!("Nobody has decided yet.").into(),
        (_, 0) => t!("All loyal generals who have decided obey ATTACK.").into(),
        (0, _) => t!("All loyal generals who have decided obey RETREAT.").into(),
        (attackers, retreat) => {
            t!(
                "Of the loyal generals, {attack:# obeys|# obey} ATTACK and {retreat} RETREAT.",
                attack = attackers,
                retreat
            )
        }
    }
}

/// Reruns three generals up to the same time, with the traitor swapped between the commander and
/// lieutenant 2. Lieutenant 1 should not be able to tell the two runs apart.
fn indistinguishable_run(world: &dyn World) -> Option<Box<dyn World>> {
    let scenario = world.scenario();
    let commander = NodeId(0);
    let second_lieutenant = NodeId(2);
    let liar = |node: NodeId| !world.node_status(node).honest;
    if scenario.membership.total() != 3 || !world.node_status(NodeId(1)).honest {
        return None;
    }
    let corruption = match (liar(commander), liar(second_lieutenant)) {
        (false, true) => json!({ "do": "corrupt", "node": 0, "behaviour": "split" }),
        (true, false) => json!({ "do": "corrupt", "node": 2, "behaviour": "flip" }),
        _ => return None,
    };
    let corruption: FaultInjection = action_from_value(&corruption, scenario, "").ok()?;
    let twin = Scenario {
        script: vec![corruption],
        ..scenario.clone()
    };
    let mut twin = open(&twin);
    twin.record(false);
    twin.run_until(world.now().max(Time::ZERO), u64::MAX);
    Some(twin)
}

/// Draws a matrix with a row per general, and a column per distinct `name` among their log cells.
/// `what` says what the columns stand for.
fn matrix_plot(
    world: &dyn World,
    what: &'static str,
    name: fn(&quorumscope_engine::model::node_view::LogSlot) -> Option<String>,
) -> Plot {
    let membership = world.scenario().membership;
    let logs = (0..membership.total()).map(|node| (NodeId(node), world.details(NodeId(node)).log));
    let logs: Vec<_> = logs.collect();
    // Collect the distinct names in order of first appearance.
    let mut columns: Vec<String> = Vec::new();
    for column in logs.iter().flat_map(|(_, log)| log).filter_map(name) {
        if !columns.contains(&column) {
            columns.push(column);
        }
    }
    let row = |(node, log): &(NodeId, Vec<quorumscope_engine::model::node_view::LogSlot>)| {
        let cell = |column: &String| {
            let mut log = log.iter();
            let cell = log.find(|cell| name(cell).as_ref() == Some(column))?;
            Some(state(cell.value.as_deref()))
        };
        let decision = decision_of(world, *node).map(|order| format!("→ {}", t(order)));
        let head = Head {
            name: membership.short(*node),
            node: Some(*node),
            note: decision.unwrap_or_default(),
            ..Head::default()
        };
        (head, columns.iter().map(cell).collect())
    };
    let column = |name: &String| Head {
        name: t(name).into(),
        ..Head::default()
    };
    Plot {
        caption: summary(world),
        shape: ChartShape::Matrix(Matrix {
            of: (text!("general"), what),
            states: STATES,
            rows: logs.iter().map(row).collect(),
            columns: columns.iter().map(column).collect(),
        }),
    }
}
