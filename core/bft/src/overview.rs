//! Building blocks for the experiments that a protocol's overview offers.
//!
//! An experiment is a ready-made change to the current run, such as crashing the leader or adding a
//! traitor. The functions that edit a scenario return `None` when their experiment does not apply
//! to it.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::attack::Attacks;
use quorumscope_engine::declarations::experiment::{Experiment, has_leader, has_requests_left};
use quorumscope_engine::declarations::overview::byzantine_count;
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::workload::REQUESTS;
use quorumscope_engine::scenario::Scenario;
use serde_json::json;

/// Returns the experiment that crashes the leader while requests remain, so that another server
/// must take over.
#[must_use]
pub const fn crash_leader(title: &'static str) -> Experiment {
    Experiment::inject(title, |_| Some(json!({ "do": "crash", "node": "leader" })))
        .when(|world| has_leader(world) && has_requests_left(world))
        .promises(
            "down == before.down + 1 and lost(to = target, reason = crashed) \
                and (byzantine + down > 1 or elected(time_ms > at_ms) and all_answered)",
        )
}

/// Returns a copy of the scenario whose only faults are `count` traitors with this behaviour.
fn with_only_traitors(
    attacks: &Attacks,
    scenario: &Scenario,
    count: usize,
    behaviour: &str,
) -> Scenario {
    let mut changed = attacks.with_only_traitors(scenario, count, behaviour);
    // A preset may have all its requests in its script, which has just been cleared. Each client
    // then gets one request for the traitors to act on.
    if changed.workload.number(REQUESTS.name) == Some(0) {
        changed.workload.0.insert(REQUESTS.name, Value::Number(1));
    }
    changed
}

/// Returns the scenario in which the visitor chooses the messages of one traitor.
#[must_use]
pub fn played_traitor(attacks: &Attacks, scenario: &Scenario) -> Scenario {
    with_only_traitors(attacks, scenario, 1, "puppet")
}

/// Returns the scenario in which the first leader is two-faced, or `None` if that leader already
/// lies.
#[must_use]
pub fn lying_leader(attacks: &Attacks, scenario: &Scenario) -> Option<Scenario> {
    let behaviour = scenario.behaviour_of(NodeId(0), Time::ZERO);
    let lies = matches!(behaviour, Some("two-faced" | "equivocate"));
    (!lies).then(|| with_only_traitors(attacks, scenario, 1, "two-faced"))
}

/// Returns the scenario with as many two-faced servers as two quorums share, which is enough to
/// break agreement.
///
/// Returns `None` if there are already that many traitors, or if fewer than two honest servers
/// would be left to disagree.
#[must_use]
pub fn too_many_traitors(attacks: &Attacks, scenario: &Scenario) -> Option<Scenario> {
    let overlap = scenario.votes().overlap().max(1);
    let leaves_two_honest = overlap + 2 <= i64::from(scenario.servers());
    (leaves_two_honest && i64::from(byzantine_count(scenario)) < overlap)
        .then(|| with_only_traitors(attacks, scenario, overlap as usize, "two-faced"))
}

/// Returns the scenario with 3f + 1 servers for its f traitors. Returns `None` if there are already
/// enough servers, or if the system does not allow that many.
#[must_use]
pub fn enough_servers(attacks: &Attacks, scenario: &Scenario) -> Option<Scenario> {
    let needed = u16::try_from(3 * byzantine_count(scenario) + 1).ok()?;
    let fits = needed > scenario.servers() && needed <= scenario.spec.roles[0].bounds.1;
    fits.then(|| attacks.with_count(scenario, 0, needed, &[]))
}
