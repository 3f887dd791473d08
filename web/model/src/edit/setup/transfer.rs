//! Carries the settings of a run over to another system of the same family, which has the same
//! roles.
//!
//! Only the settings that the user has chosen are carried over. A setting counts as chosen if it
//! differs from both the old system's default run and its opening run.

use super::{
    Field, byzantine_nodes, check, current_behaviour, loss, opening_run, with_count, with_loss,
    with_traitors,
};
use quorumscope_engine::model::parameter::{self, Parameter};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;

/// Returns the opening run of `to` with the user's settings from `from`, and the titles of the
/// settings that `to` cannot take.
#[must_use]
pub(crate) fn transferred(from: &Scenario, to: &'static Spec) -> (Scenario, Vec<&'static str>) {
    let spec = from.spec;
    // Ignore what an attack has set up, since the user did not choose it.
    let plain = |scenario: &Scenario| with_loss(&with_traitors(scenario, 0, ""), 0);
    let without_attack = plain(from);
    let baselines = [Scenario::of(spec), opening_run(spec)];
    let mut result = opening_run(to);
    let mut left_behind = Vec::new();
    for field in Field::all(spec) {
        let (is_chosen, source) = match field {
            Field::Byzantine => (!byzantine_nodes(from).is_empty(), from),
            Field::Loss => (loss(from) > 0, from),
            _ => (
                baselines
                    .iter()
                    .all(|baseline| differs(field, &without_attack, baseline)),
                &without_attack,
            ),
        };
        if !is_chosen {
            continue;
        }
        let changed =
            copied(field, source, &result).map(|copy| copy.with_timeouts_following(&result));
        match changed.filter(|copy| check(copy).is_ok()) {
            Some(changed) => result = changed,
            None => left_behind.push(field.title(spec)),
        }
    }
    // Also report a behaviour that had to be replaced, and faults beyond those of the opening run,
    // which are never carried over.
    if !byzantine_nodes(&result).is_empty() && current_behaviour(&result) != current_behaviour(from)
    {
        left_behind.push(t!("Behaviour"));
    }
    if without_attack.script.len() > baselines[1].script.len() {
        left_behind.push(t!("Faults"));
    }
    result.seed = without_attack.seed;
    (result, left_behind)
}

/// Returns whether `own` has a chosen value for a field that differs from the value in `usual`.
fn differs(field: Field, own: &Scenario, usual: &Scenario) -> bool {
    let name = field.name(own.spec);
    // A canonical document has no derived defaults, such as a timeout that follows the latency.
    let is_given = |section: &str| {
        let [own, usual] = [own, usual].map(|scenario| scenario.canonical()[section][name].take());
        !own.is_null() && own != usual
    };
    match field {
        Field::Workload(_) => is_given("workload"),
        Field::System(_) => {
            let value = own.settings.0.get(name);
            value != usual.settings.0.get(name) && value != own.default_timeout(name).as_ref()
        }
        _ => field.differs(own, usual),
    }
}

/// Returns `to` with the value that a field has in `from`, or `None` if the system of `to` has no
/// such field.
fn copied(field: Field, from: &Scenario, to: &Scenario) -> Option<Scenario> {
    let name = field.name(from.spec);
    let mut result = to.clone();
    let among = |parameters: &[Parameter]| {
        parameters
            .iter()
            .any(|parameter| parameter.name == name)
            .then_some(name)
    };
    match field {
        Field::Count(role) => result = with_count(to, role, from.membership.count(role)),
        Field::Workload(_) => {
            let value = from.workload.0.get(name).cloned();
            result.workload = parameter::with(
                to.spec.workload,
                &to.workload,
                among(to.spec.workload)?,
                value,
            );
        }
        Field::System(_) => {
            result.settings = to.spec.with(
                &to.settings,
                among(to.spec.parameters)?,
                from.settings.0.get(name).cloned(),
            );
        }
        Field::Latency => result.latency = from.latency.clone(),
        Field::Loss => result = with_loss(to, loss(from)),
        Field::Fifo => result.set_fifo(from.is_fifo()),
        Field::Processing => result.set_processing(from.processing()),
        Field::Bandwidth => result.set_bandwidth_kbit(from.bandwidth_kbit()),
        Field::Script(_) => return None,
        Field::Byzantine => {
            let behaviour = to
                .spec
                .behaviour(current_behaviour(from))
                .or(to.spec.behaviour(current_behaviour(to)))?;
            let count = byzantine_nodes(from).len();
            return Some(with_traitors(to, count, behaviour.name))
                .filter(|attacked| byzantine_nodes(attacked).len() == count);
        }
    }
    Some(result)
}
