//! Measures how the placement of servers in regions affects latency.
//!
//! Each region gets two trial runs: one with the leader moved into the region, and one with the
//! region's servers crashed.

use super::setup::regions::{moved, to_each};
use super::setup::{check, parse_actions};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::critical_path::trials::{first_leader, measure, running_at_start};
use quorumscope_session::regions::title;
use std::rc::Rc;

pub use quorumscope_export::critical_path::trials::Measured;

/// A changed scenario, and its result.
pub type Trial = (Rc<Scenario>, Measured);

/// The trials of one region.
#[derive(Clone, Debug, PartialEq)]
pub struct RegionTrials {
    /// The region's title.
    pub title: String,
    /// The trial in which the leader swaps places with a server of the region. `None` if either is
    /// missing.
    pub with_leader: Option<Trial>,
    /// The trial in which the region's servers crash at the start. `None` if the region has no
    /// running server.
    pub crashed: Option<Trial>,
}

/// The trials of all regions.
#[derive(Clone, Debug, PartialEq)]
pub struct Placement {
    /// The result of the scenario as it is.
    pub measured: Measured,
    /// The first leader, and the index of its region.
    pub leader: Option<(NodeId, usize)>,
    /// Whether another node leads later.
    pub leader_changes: bool,
    /// The regions, in the scenario's order.
    pub regions: Vec<RegionTrials>,
}

/// Runs the trials of all regions. Returns `None` for fewer than two regions, and for a user's
/// program, whose steps are slow.
pub(crate) async fn placement(scenario: Rc<Scenario>) -> Option<Placement> {
    let Latency::Regions(regions) = &scenario.latency else {
        return None;
    };
    if regions.names.len() < 2 || scenario.spec.is_programmable() {
        return None;
    }
    let measured = measure(&scenario).await;
    if measured == Measured::Unknown {
        return None;
    }
    let (leader, leader_changes) = first_leader(&scenario).await;
    let mut trials = Vec::new();
    for (index, name) in regions.names.iter().enumerate() {
        let servers = (0..scenario.servers()).map(NodeId);
        let servers = servers.filter(|server| regions.region_of(*server) == index);
        // Swap two servers, so that the leader moves and each region keeps its number of servers.
        let swapped = leader.zip(servers.clone().next()).map(|(leader, other)| {
            let half_swapped = moved(&scenario, other, regions.region_of(leader));
            moved(&half_swapped, leader, index).with_timeouts_following(&scenario)
        });
        trials.push(RegionTrials {
            title: title(name),
            with_leader: trial(swapped).await,
            crashed: trial(crashed(&scenario, servers)).await,
        });
    }
    Some(Placement {
        measured,
        leader: leader.map(|leader| (leader, regions.region_of(leader))),
        leader_changes,
        regions: trials,
    })
}

/// Returns the scenario in which these servers crash at the start, or `None` if they all do so
/// already.
fn crashed(scenario: &Scenario, servers: impl Iterator<Item = NodeId>) -> Option<Scenario> {
    let running = running_at_start(scenario, servers);
    let mut changed = scenario.clone();
    (changed.script).extend(parse_actions(&to_each("crash", &running), scenario).ok()?);
    (!running.is_empty()).then_some(changed)
}

async fn trial(scenario: Option<Scenario>) -> Option<Trial> {
    let scenario = scenario.filter(|scenario| check(scenario).is_ok())?;
    let measured = measure(&scenario).await;
    Some((Rc::new(scenario), measured))
}
