//! Edits a scenario's regions: how far apart the nodes are, which region a node is in, and the
//! failure of a whole region.

use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
use serde_json::{Value, json};
use std::rc::Rc;

/// A choice of distance between nodes: a title, and the regions to which the nodes are assigned in
/// turn.
pub type Spread = (&'static str, &'static [&'static str]);

/// The distances on offer. The first has no regions, and stands for every other latency model.
pub const SPREADS: [Spread; 4] = [
    (text!("No regions"), &[]),
    (text!("One data centre"), &["frankfurt"]),
    (text!("One continent"), &["frankfurt", "ireland"]),
    (
        text!("The world"),
        &[
            "virginia",
            "oregon",
            "ireland",
            "sydney",
            "frankfurt",
            "tokyo",
            "sao-paulo",
            "mumbai",
        ],
    ),
];

/// Returns the index in [`SPREADS`] of the choice that matches a scenario's regions, if any.
#[must_use]
pub fn spread_of(scenario: &Scenario) -> Option<usize> {
    match &scenario.latency {
        Latency::Regions(regions) => SPREADS.iter().position(|spread| regions.names == spread.1),
        _ => Some(0),
    }
}

/// Returns the scenario with the regions of `spread`. A spread without regions restores the
/// system's own latency.
#[must_use]
pub fn with_spread(scenario: &Scenario, spread: Spread) -> Scenario {
    let (_, places) = spread;
    let jitter_ms = if places.len() > 2 { 2.0 } else { 0.2 };
    let latency = json!({ "model": "regions", "places": places, "jitter_ms": jitter_ms });
    let document = json!({ "protocol": scenario.spec.name, "latency": latency });
    // The parser rejects an empty list of places, which selects the system's own latency.
    let parsed = Scenario::from_value(&document).ok();
    Scenario {
        latency: parsed
            .unwrap_or_else(|| Scenario::of(scenario.spec))
            .latency,
        ..scenario.clone()
    }
}

/// Returns the scenario with `node` moved to the region with this index.
#[must_use]
pub fn moved(scenario: &Scenario, node: NodeId, region: usize) -> Scenario {
    let mut changed = scenario.clone();
    if let Latency::Regions(regions) = &mut changed.latency
        && region < regions.names.len()
    {
        Rc::make_mut(regions).assign(node, region as u16);
    }
    changed
}

/// Returns the servers in a node's region.
#[must_use]
pub fn neighbours(scenario: &Scenario, node: NodeId) -> Vec<NodeId> {
    let Latency::Regions(regions) = &scenario.latency else {
        return Vec::new();
    };
    let servers = (0..scenario.servers()).map(NodeId);
    servers
        .filter(|server| regions.region_of(*server) == regions.region_of(node))
        .collect()
}

/// Returns the script entries that apply an action, such as `crash`, to each of the `nodes`.
#[must_use]
pub fn to_each(action: &str, nodes: &[NodeId]) -> Vec<Value> {
    let entry = |node: &NodeId| json!({ "do": action, "node": node.0 });
    nodes.iter().map(entry).collect()
}

#[cfg(test)]
mod tests {
    use super::super::check;
    use super::super::latency::mean;
    use super::*;
    use quorumscope_systems as systems;

    #[test]
    fn every_system_takes_every_spread_and_each_is_slower_than_the_last() {
        for spec in systems::known() {
            let all = SPREADS.map(|spread| with_spread(&Scenario::of(spec), spread));
            for (index, scenario) in all.iter().enumerate() {
                assert!(check(scenario).is_ok(), "{}", spec.name);
                assert_eq!(spread_of(scenario), Some(index), "{}", spec.name);
            }
            assert!(all[1..].is_sorted_by(|a, b| mean(&a.latency) < mean(&b.latency)));
            assert_eq!(with_spread(&all[3], SPREADS[0]), Scenario::of(spec));
        }
    }
}
