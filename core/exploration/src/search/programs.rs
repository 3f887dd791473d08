//! Adapts a search to a user's program.
//!
//! A program's guarantees are not known, so its fault model comes from what its settings claim to
//! tolerate. Its runs must also last long enough after the final fault for liveness to be checked.

use super::{FaultClass, FaultModel};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::fault::Behaviour;
use quorumscope_engine::model::parameter::{self, Value};
use quorumscope_engine::model::workload::{GAP, REQUESTS};
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::replay::ignored;
use quorumscope_engine::scenario::{Scenario, action_from_value};
use serde_json::json;

/// About how many events of a built-in system take as long as one of a program.
pub(super) const EVENT_COST: u64 = 500;

/// The time between a client's probes.
pub(super) const PROBE_INTERVAL: Span = Span::from_ms(1000);

/// Returns the faults that the program claims to tolerate.
pub(super) fn tolerated(scenario: &Scenario) -> FaultModel {
    use FaultClass::{Byzantine, Crashes, Delays, Duplication, Loss, Partitions, Pauses};
    let mut model = FaultModel::default();
    let may_lose = reliable_links(scenario).is_none();
    for class in [Loss, Delays, Duplication, Partitions, Pauses] {
        model.set(
            class,
            (may_lose || matches!(class, Delays | Duplication | Pauses)).into(),
        );
    }
    let system = scenario.spec.programmable;
    if system.is_some_and(|system| (system.tolerates_crashes)(&scenario.settings)) {
        model.set(Crashes, (scenario.servers().saturating_sub(1) / 2).max(1));
    }
    if tolerates_traitors(scenario) {
        model.set(Byzantine, scenario.servers().saturating_sub(1) / 3);
    }
    model
}

/// Returns the most that a search may delay a message, if the program may assume that no message is
/// lost.
///
/// Such a program never resends, so a longer delay would outlast its fault and the settling time.
pub(super) fn reliable_links(scenario: &Scenario) -> Option<Span> {
    (scenario.spec.programmable?.reliable_links)(scenario)
}

/// Returns whether the scenario has a program that claims to tolerate Byzantine servers.
pub(super) fn tolerates_traitors(scenario: &Scenario) -> bool {
    let system = scenario.spec.programmable;
    system.is_some_and(|system| (system.tolerates_traitors)(&scenario.settings))
}

/// Returns the behaviour that runs the traitor's file, if the user's code has such a file.
pub(super) fn written_traitor(scenario: &Scenario) -> Option<&'static Behaviour> {
    let code = scenario.code()?;
    code.files()
        .iter()
        .find(|file| file.0.ends_with("traitor.js"))?;
    scenario.spec.behaviour("program")
}

/// Gives each server a client: a traitor needs an input, and only a client sees what a server did.
pub(super) fn observe_all(scenario: &mut Scenario) {
    if !matches!(scenario.latency, Latency::Regions(_)) {
        let clients = scenario.clients().max(scenario.servers());
        scenario.membership = scenario
            .membership
            .with(scenario.spec.roles.len() - 1, clients);
    }
}

/// Makes as many servers Byzantine from the start as the fault model allows, from `first` on, but
/// leaves one correct.
pub(super) fn add_traitors(
    scenario: &mut Scenario,
    faults: &FaultModel,
    first: u16,
    behaviour: &Behaviour,
) {
    let servers = scenario.servers();
    let present = FaultModel::needed(scenario);
    let limit = faults.limit(FaultClass::Byzantine).min(servers - 1);
    for rank in 0..limit.saturating_sub(present.limit(FaultClass::Byzantine)) {
        let node = (first + rank) % servers;
        let action = json!({ "do": "corrupt", "node": node, "behaviour": behaviour.name });
        let action = action_from_value(&action, scenario, "");
        scenario.script.extend(action);
    }
}

/// Estimates how long the workload lasts, with two round trips for each request. The estimate is
/// capped at the length of the run.
pub(super) fn busy_period(scenario: &Scenario) -> Span {
    let per_request =
        scenario.workload.span(GAP.name).unwrap_or_default() + scenario.latency.p999().times(4);
    let requests = scenario
        .workload
        .number(REQUESTS.name)
        .unwrap_or(0)
        .unsigned_abs();
    per_request
        .times(requests)
        .min(scenario.until.since(Time::ZERO))
        .max(PROBE_INTERVAL)
}

/// Returns the time that a run needs after its last fault, so that a probe of the settled system
/// ends and liveness is checked.
pub(super) fn settling_time(scenario: &Scenario) -> Span {
    let system = scenario.spec.programmable;
    system.map_or(Span::ZERO, |system| {
        (system.settling_time)(&scenario.settings)
    }) + PROBE_INTERVAL
}

/// Sets a parameter of the workload, unless this type of workload would ignore it.
pub(super) fn set_workload(scenario: &mut Scenario, name: &'static str, value: Value) {
    let mut changed = scenario.clone();
    changed.workload = parameter::with(changed.spec.workload, &changed.workload, name, Some(value));
    let ignored = ignored::inputs(&changed);
    if ignored
        .iter()
        .all(|input| input.path.strip_prefix("workload.") != Some(name))
    {
        *scenario = changed;
    }
}

/// Sets whether updates go on to the end of the run.
///
/// If they do, a later update can repair the loss of an earlier one. If they do not, nothing shows
/// that the program still accepts updates. A search therefore tries both.
pub(super) fn keep_updating(scenario: &mut Scenario, keeps_updating: bool) {
    let probes = if keeps_updating { "all" } else { "reads" };
    set_workload(scenario, "probes", Value::Name(probes));
}
