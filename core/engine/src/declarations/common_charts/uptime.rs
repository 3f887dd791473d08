//! The uptime chart, which shows when each server was up, and for what fraction of the time.

use crate::base::time::Time;
use crate::declarations::chart::{
    Chart, ChartShape, ChartSource, Head, Key, Lanes, Look, Piece, Plot,
};
use crate::model::protocol::NodeId;
use crate::text::language::decimal;
use crate::text::template::{Fields, list, say};
use crate::trace::annotation::Annotation;
use crate::world::World;
use crate::{t, text};

/// The chart of each server's up and down intervals.
pub const UPTIME: Chart = Chart {
    name: "uptime",
    title: "Uptime",
    question: "Which nodes were up, and for how long?",
    plot: ChartSource::Run(plot),
};

const UP: u8 = 0;
const DOWN: u8 = 1;
const STATES: &[Key] = &[
    Key {
        name: text!("up"),
        style: Look::Good,
    },
    Key {
        name: text!("down"),
        style: Look::Bad,
    },
];

/// Plots a lane for each server, from the crashes and restarts in the run's history.
fn plot(world: &dyn World) -> Plot {
    let membership = &world.scenario().membership;
    let now = world.now();
    let mut lanes = vec![
        Lane {
            closed: Vec::new(),
            since: Time::ZERO,
            state: UP
        };
        membership.servers().into()
    ];
    for entry in world.history() {
        let state = match entry.annotation {
            Annotation::Down => DOWN,
            Annotation::Up => UP,
            _ => continue,
        };
        if let Some(lane) = lanes.get_mut(entry.node.index()) {
            lane.transition(entry.at, state);
        }
    }
    let rows = (0..).map(NodeId).zip(lanes).map(|(node, mut lane)| {
        // Close the last interval. The state that follows it does not matter.
        lane.transition(now, UP);
        let down_ms = world.node_status(node).down.ms();
        // The lower bound of one microsecond avoids a division by zero at the start of the run.
        let percent_up = 100.0 * (1.0 - down_ms / now.ms().max(0.001));
        let head = Head {
            name: membership.short(node),
            node: Some(node),
            group: membership.role_index(node) as u32,
            note: format!("{} %", decimal(percent_up, 1)),
            is_lost: false,
        };
        (head, lane.closed)
    });
    Plot {
        caption: caption(world),
        shape: ChartShape::Lanes(Lanes {
            until: now,
            states: STATES,
            rows: rows.collect(),
        }),
    }
}

/// The intervals in which one node was up or down.
#[derive(Clone)]
struct Lane {
    closed: Vec<Piece>,
    /// The start of the open interval.
    since: Time,
    /// The node's state in the open interval.
    state: u8,
}

impl Lane {
    /// Closes the open interval at `at`, and opens a new interval in `state`.
    fn transition(&mut self, at: Time, state: u8) {
        if at > self.since {
            self.closed.push(Piece {
                from: self.since,
                to: at,
                state: self.state,
                name: t(STATES[usize::from(self.state)].name).into(),
                ticks: Vec::new(),
            });
        }
        self.since = at;
        self.state = state;
    }
}

/// Builds the caption, which says which servers are down now, or counts the outages once the run
/// has ended.
fn caption(world: &dyn World) -> String {
    /// At most this many nodes are listed by name.
    const MAX_NAMED: usize = 4;
    let membership = &world.scenario().membership;
    let servers = (0..membership.servers()).map(NodeId);
    let down: Vec<NodeId> = servers
        .filter(|node| !world.node_status(*node).up)
        .collect();
    match down.len() {
        _ if world.ended() => {
            let outages = world.history().iter().filter(|entry| {
                entry.annotation == Annotation::Down && entry.node.0 < membership.servers()
            });
            t!(
                "Outages in the whole run: {count}.",
                count = outages.count()
            )
        }
        0 => t!("All machines are up now.").into(),
        many if many > MAX_NAMED => t!("{many} machines are down.", many),
        many => {
            let names: Vec<String> = down.iter().map(|node| membership.name(*node)).collect();
            let fields = Fields::new(membership).text("names", list(&names));
            say(
                "{Names} {many:is|are} down.",
                &fields.number("many", many as u64),
            )
            .text
        }
    }
}
