//! Trial runs for each region: the latency with the leader there, and with its servers down.

use super::setup::regions::{moved, to_each};
use super::setup::{check, parse_actions};
use crate::run::regions::title;
use quorumscope_core::engine::model::protocol::NodeId;
use quorumscope_core::engine::network::latency::Latency;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::export::critical_path::trials::{first_leader, median, running_at_start};
use std::rc::Rc;

pub use quorumscope_core::export::critical_path::trials::Median;

/// A changed scenario, and its result.
pub type Trial = (Rc<Scenario>, Median);

/// The trials of one region.
#[derive(Clone, Debug, PartialEq)]
pub struct RegionTrials {
    /// The region's title.
    pub title: String,
    /// The leader is here; `None` without a leader.
    pub with_leader: Option<Trial>,
    /// Its servers crash at the start; `None` if it has none that run.
    pub crashed: Option<Trial>,
}

/// The trials of all regions.
#[derive(Clone, Debug, PartialEq)]
pub struct Placement {
    /// The result of the scenario as it is.
    pub median: Median,
    /// The first leader, and the index of its region.
    pub leader: Option<(NodeId, usize)>,
    /// Whether another node leads later.
    pub leader_changes: bool,
    /// The regions, in the scenario's order.
    pub regions: Vec<RegionTrials>,
}

/// Runs the trials; `None` without two regions, and for a user's program, whose steps are slow.
pub(crate) async fn placement(scenario: Rc<Scenario>) -> Option<Placement> {
    let Latency::Regions(regions) = &scenario.latency else {
        return None;
    };
    if regions.places.len() < 2 || scenario.spec.is_programmable() {
        return None;
    }
    let median = median(&scenario).await;
    if median == Median::Unknown {
        return None;
    }
    let (leader, leader_changes) = first_leader(&scenario).await;
    let mut all = Vec::new();
    for (index, name) in regions.places.iter().enumerate() {
        let servers = (0..scenario.servers()).map(NodeId);
        let servers = servers.filter(|it| regions.region_of(*it) == index);
        let moved = leader.map(|it| moved(&scenario, it, index).with_timeouts_following(&scenario));
        all.push(RegionTrials {
            title: title(name),
            with_leader: trial(moved).await,
            crashed: trial(crashed(&scenario, servers)).await,
        });
    }
    Some(Placement {
        median,
        leader: leader.map(|it| (it, regions.region_of(it))),
        leader_changes,
        regions: all,
    })
}

/// The scenario in which these servers crash at the start, unless they all do already.
fn crashed(scenario: &Scenario, servers: impl Iterator<Item = NodeId>) -> Option<Scenario> {
    let running = running_at_start(scenario, servers);
    let mut changed = scenario.clone();
    (changed.script).extend(parse_actions(&to_each("crash", &running), scenario).ok()?);
    (!running.is_empty()).then_some(changed)
}

async fn trial(scenario: Option<Scenario>) -> Option<Trial> {
    let scenario = scenario.filter(|it| check(it).is_ok())?;
    let median = median(&scenario).await;
    Some((Rc::new(scenario), median))
}
