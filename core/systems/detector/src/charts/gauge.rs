//! The chart that shows how close each node is to being suspected.
//!
//! The phi accrual detector raises a suspicion level, phi, while a heartbeat is overdue. The chart
//! has one bar for each observer and peer, which fills as phi approaches the threshold.

use super::key;
use crate::heartbeats::phi;
use crate::spec::{self, Mode};
use quorumscope_engine::declarations::chart::{
    Axis, Bars, Chart, ChartShape, ChartSource, Head, Look, Plot,
};
use quorumscope_engine::declarations::metric::Unit;
use quorumscope_engine::model::node_view::ArrivalStats;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::world::World;

pub(super) const GAUGE: Chart = Chart::new("phi", ChartSource::Run(plot))
    .title("Phi")
    .question("How strongly does each node suspect the others?");

const MAX_GAUGES: usize = 30;

fn plot(world: &dyn World) -> Plot {
    let scenario = world.scenario();
    let settings = spec::settings(&scenario.settings);
    let limit = f64::from(settings.phi);
    let membership = &scenario.membership;
    let mut rows = Vec::new();
    for observer in (0..membership.total()).map(NodeId) {
        let peers = world.details(observer).log;
        let peers = peers.into_iter().filter_map(|cell| {
            // Slots count from 1, and nodes from 0.
            let node = NodeId(cell.slot.checked_sub(1)? as u16);
            Some((node, cell.arrival_stats?))
        });
        rows.extend(peers.map(|(node, stats)| {
            let level = phi(silence(world, observer, &stats), &stats).min(limit);
            let head = Head {
                name: t!(
                    "{by} on {node}",
                    by = membership.short(observer),
                    node = membership.short(node)
                ),
                node: Some(observer),
                group: observer.0.into(),
                note: if level < limit { "" } else { t!("suspected") }.into(),
                is_lost: false,
            };
            (head, vec![level, limit - level])
        }));
    }
    // The second part of a bar is the margin that is left to the threshold.
    let suspected = rows.iter().filter(|(_, parts)| parts[1] <= 0.0).count();
    rows.truncate(MAX_GAUGES);
    Plot {
        caption: match (settings.mode, rows.is_empty()) {
            (Mode::Phi, true) => t!("No node has received two heartbeats from another yet.").into(),
            (Mode::Phi, false) => t!(
                "The suspicion level phi rises while a heartbeat is overdue: each step of 1 means that a gap \
                    this long is ten times less likely. The threshold is {limit}. Current suspicions: \
                    {suspected}.",
                limit,
                suspected
            ),
            _ => t!("Only the phi accrual detector computes phi.").into(),
        },
        shape: ChartShape::Bars(Bars {
            axis: Axis {
                title: "phi",
                unit: Unit::Count,
            },
            keys: vec![
                key("current phi", Look::Main),
                key("margin to the threshold", Look::Faint),
            ],
            stacked: true,
            rows,
        }),
    }
}

/// Returns the time since `by` received the peer's last heartbeat, in microseconds of its monotonic
/// clock.
fn silence(world: &dyn World, by: NodeId, stats: &ArrivalStats) -> f64 {
    let status = world.node_status(by);
    let now = world.now().0 as i64 + status.ahead - status.set_ahead;
    (now - stats.last) as f64
}
