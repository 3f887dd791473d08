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
    let by = |sender: &NodeId| {
        let own = Path::of(commander);
        let path = if *sender == commander {
            own
        } else {
            own.then(*sender)
        };
        let cell = log.iter().find(|cell| cell.slot == path.number())?;
        cell.value.as_deref().map(|value| state(Some(value)))
    };
    senders.iter().map(by).collect()
}

/// Draws the matrix for oral messages, with a row per lieutenant and a column per sender.
fn oral_plot(world: &dyn World) -> Plot {
    let membership = world.scenario().membership;
    let all: Vec<NodeId> = (0..membership.total()).map(NodeId).collect();
    let head = |node: NodeId, note: &str| Head {
        name: membership.short(node),
        node: Some(node),
        note: note.into(),
        ..Head::default()
    };
    let lieutenants = all.iter().filter(|node| !world.summary(**node).leads);
    let mut rows: Vec<(Head, Vec<Option<u8>>)> = lieutenants
        .map(|node| {
            let obeys = decision_of(world, *node).map(|order| format!("→ {}", t(order)));
            (
                head(*node, &obeys.unwrap_or_default()),
                received(world, *node, &all),
            )
        })
        .collect();
    let other = indistinguishable_run(world);
    let mut caption = summary(world);
    if let Some(other) = &other {
        let his = received(other.as_ref(), NodeId(1), &all);
        let same = rows.first().is_some_and(|(_, first)| *first == his);
        let traitor = if world.node_status(NodeId(0)).honest {
            0
        } else {
            2
        };
        let note = t!(
            "if {node} is the traitor",
            node = membership.short(NodeId(traitor))
        );
        if same && world.ended() {
            let fields = Fields::new(&membership).text("summary", caption);
            caption = say(
                "{summary} {Who} receives the same messages whichever of the others is the traitor: the \
                    two runs are indistinguishable to him.",
                &fields.node("who", NodeId(1)),
            ).text;
        }
        let story = Head {
            name: membership.short(NodeId(1)),
            group: 1,
            note,
            ..Head::default()
        };
        rows.push((story, his));
    }
    Plot {
        caption,
        shape: ChartShape::Matrix(Matrix {
            of: (text!("general"), text!("sender")),
            states: STATES,
            rows,
            columns: all.iter().map(|node| head(*node, "")).collect(),
        }),
    }
}

/// Summarises the loyal generals' decisions so far in a sentence.
fn summary(world: &dyn World) -> String {
    let all = (0..world.scenario().membership.total()).map(NodeId);
    let loyal = all.filter(|node| world.node_status(*node).honest);
    let orders: Vec<&str> = loyal.filter_map(|node| decision_of(world, node)).collect();
    let attack = orders.iter().filter(|order| **order == "ATTACK").count();
    let hold = orders.iter().filter(|order| **order == "HOLD").count();
    match (attack, orders.len() - attack - hold) {
        (0, 0) if hold > 0 => t!("All loyal generals who have decided obey HOLD.").into(),
        (attack, retreat) if hold > 0 => t!(
            "Of the loyal generals, {attack:# obeys|# obey} ATTACK, {retreat} RETREAT and {hold} HOLD.",
            attack,
            retreat,
            hold
        ),
        (0, 0) => t!("Nobody has decided yet.").into(),
        (_, 0) => t!("All loyal generals who have decided obey ATTACK.").into(),
        (0, _) => t!("All loyal generals who have decided obey RETREAT.").into(),
        (attack, retreat) => {
            t!(
                "Of the loyal generals, {attack:# obeys|# obey} ATTACK and {retreat} RETREAT.",
                attack,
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
    let second = NodeId(2);
    let liar = |node: NodeId| !world.node_status(node).honest;
    if scenario.membership.total() != 3 || !world.node_status(NodeId(1)).honest {
        return None;
    }
    let order = match (liar(commander), liar(second)) {
        (false, true) => json!({ "do": "corrupt", "node": 0, "behaviour": "split" }),
        (true, false) => json!({ "do": "corrupt", "node": 2, "behaviour": "flip" }),
        _ => return None,
    };
    let order: FaultInjection = action_from_value(&order, scenario, "").ok()?;
    let other = Scenario {
        script: vec![order],
        ..scenario.clone()
    };
    let mut other = open(&other);
    other.record(false);
    other.run_until(world.now().max(Time::ZERO), u64::MAX);
    Some(other)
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
        let obeys = decision_of(world, *node).map(|order| format!("→ {}", t(order)));
        let head = Head {
            name: membership.short(*node),
            node: Some(*node),
            note: obeys.unwrap_or_default(),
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
