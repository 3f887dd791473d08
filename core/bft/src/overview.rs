//! The experiment that crashes the leader, and the scenario edits behind those with traitors.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::attack::Attacks;
use quorumscope_engine::declarations::experiment::{Experiment, has_leader, has_requests_left};
use quorumscope_engine::declarations::overview::byzantine_count;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use serde_json::json;

/// Crashes the leader while requests are left, so that another takes over.
#[must_use]
pub const fn crash_leader(title: &'static str) -> Experiment {
    Experiment::inject(title, |_| Some(json!({ "do": "crash", "node": "leader" })))
        .when(|world| has_leader(world) && has_requests_left(world))
        .promises(
            "down == before.down + 1 and lost(to = target, reason = crashed) \
                and (byzantine + down > 1 or elected(time_ms > at_ms) and all_answered)",
        )
}

/// The first leader is two-faced, unless it lies already.
#[must_use]
pub fn lying_leader(attacks: &Attacks, scenario: &Scenario) -> Option<Scenario> {
    let behaviour = scenario.behaviour_of(NodeId(0), Time::ZERO);
    let lies = matches!(behaviour, Some("two-faced" | "equivocate"));
    (!lies).then(|| attacks.with_only_traitors(scenario, 1, "two-faced"))
}

/// As many servers are two-faced as two quorums share, unless there are that many traitors.
#[must_use]
pub fn too_many_traitors(attacks: &Attacks, scenario: &Scenario) -> Option<Scenario> {
    let overlap = scenario.votes().overlap().max(1);
    (i64::from(byzantine_count(scenario)) < overlap)
        .then(|| attacks.with_only_traitors(scenario, overlap as usize, "two-faced"))
}

/// There are 3f + 1 servers for the f traitors, if that is more than now.
#[must_use]
pub fn enough_servers(attacks: &Attacks, scenario: &Scenario) -> Option<Scenario> {
    let needed = u16::try_from(3 * byzantine_count(scenario) + 1).ok()?;
    let fits = needed > scenario.servers() && needed <= scenario.spec.roles[0].bounds.1;
    fits.then(|| attacks.with_count(scenario, (0, needed), &[]))
}
