//! Chooses all settings of a system at random, and checks that each combination is live without
//! faults.
//!
//! Messages are fast, the load is light and durations stay near their defaults, so that only the
//! combination can stall a run.

use super::{Failure, any_system, first_failure};
use crate::{SeededRng, pick};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::model::parameter::{DefaultValue, Parameter, ParameterType};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use rand::seq::SliceRandom;
use rand::{RngExt, SeedableRng};
use serde_json::{Value, json};

/// The minimum length of a run, in milliseconds. A run continues up to [`LIMIT_MS`] while a request
/// is open.
const MIN_MS: u64 = 10_000;
const LIMIT_MS: u64 = 2_000_000;

/// Checks `count` scenarios of these systems, starting at seed `from`, and returns the first
/// failure, shrunk.
pub(crate) fn search(
    specs: &[&'static Spec],
    from: u64,
    count: u64,
    threads: u64,
) -> Option<Failure> {
    let generate = |seed| scenario(specs[(seed % specs.len() as u64) as usize], seed);
    first_failure(generate, check, from, count, threads)
}

/// A randomly chosen value, and its place in the scenario's document.
struct DrawnField {
    object: &'static str,
    name: &'static str,
    value: Value,
}

/// A scenario document that accepts only valid changes, together with the parsed scenario.
struct Draft {
    document: Value,
    scenario: Scenario,
}

impl Draft {
    /// Sets all of these fields, or none if the parser rejects the result. Returns whether it did.
    fn try_set(&mut self, fields: &[&DrawnField]) -> bool {
        let mut changed = self.document.clone();
        for field in fields {
            changed[field.object][field.name] = field.value.clone();
        }
        let Ok(scenario) = Scenario::from_value(&changed) else {
            return false;
        };
        self.document = changed;
        self.scenario = scenario;
        true
    }
}

/// Generates the scenario for a seed, skipping values that conflict with the others.
pub(super) fn scenario(spec: &'static Spec, seed: u64) -> Scenario {
    let mut draft = Draft {
        document: json!({
            "protocol": spec.name,
            // JavaScript reads larger numbers inexactly.
            "seed": seed % (1 << 53),
            "latency": { "model": "uniform", "min_ms": 1, "max_ms": 5 },
            "until_ms": if spec.workload.is_empty() { MIN_MS } else { LIMIT_MS },
        }),
        scenario: Scenario::of(spec),
    };
    // Parse the initial document, in case every random field is rejected.
    draft.try_set(&[]);
    let mut rejected = random_fields(spec, seed);
    rejected.retain(|field| !draft.try_set(&[field]));
    // Try the rejected fields in pairs, because some are valid only together.
    for (index, first) in rejected.iter().enumerate() {
        for second in &rejected[index..] {
            if draft.try_set(&[first, second]) {
                break;
            }
        }
    }
    draft.scenario
}

/// Chooses random values for the size of each role, every flag and choice, and about half of the
/// other parameters.
fn random_fields(spec: &'static Spec, seed: u64) -> Vec<DrawnField> {
    let mut rng = SeededRng::seed_from_u64(seed);
    let membership = any_system::random_membership(&mut rng, spec);
    let mut fields = Vec::new();
    for (index, role) in spec.roles.iter().enumerate() {
        fields.push(DrawnField {
            object: "cast",
            name: role.plural,
            value: membership.count(index).into(),
        });
    }
    for (object, parameter) in any_system::parameters(spec) {
        let voids_guarantees = !parameter.voids_guarantees.is_empty();
        if voids_guarantees {
            continue;
        }
        let is_mode = matches!(
            parameter.value_type,
            ParameterType::Flag | ParameterType::Choice([_, ..])
        );
        if is_mode || rng.random_ratio(1, 2) {
            let value = quantity(&mut rng, parameter)
                .unwrap_or_else(|| any_system::value(&mut rng, parameter, spec, membership));
            fields.push(DrawnField {
                object,
                name: parameter.name,
                value,
            });
        }
    }
    // When two fields conflict, the first wins. Shuffling gives each its turn over many seeds.
    fields.shuffle(&mut rng);
    fields
}

/// Returns a moderate random value for a parameter that takes a duration or numbers, and `None` for
/// other types.
fn quantity(rng: &mut SeededRng, parameter: &Parameter) -> Option<Value> {
    let is_share = parameter.name.ends_with("_per_mille");
    Some(match (parameter.value_type, parameter.default_value) {
        (ParameterType::Span | ParameterType::Period, DefaultValue::Ms(ms @ 1..)) => {
            rng.random_range(ms.div_ceil(2)..=2 * ms).into()
        }
        (ParameterType::Span | ParameterType::Period, _) => rng.random_range(100..=1000).into(),
        (ParameterType::Number { .. }, _) if is_share => pick(rng, &[0, 500, 1000]).into(),
        (ParameterType::Number { min, max }, _) => rng.random_range(min..=max.min(min + 5)).into(),
        (ParameterType::SEQUENCES, _) => json!([pick(rng, &[1, 11, 12]), pick(rng, &[1, 113])]),
        (ParameterType::Numbers { min, max }, _) => {
            let range = if is_share || parameter.name.ends_with("_ms") {
                500..=2000
            } else {
                min..=max.min(min + 5)
            };
            // A list has seven values, which is the most servers that a role can have here.
            (0..7).map(|_| rng.random_range(range.clone())).collect()
        }
        _ => return None,
    })
}

/// Runs a scenario, and describes any guaranteed property that it violates, or any request or
/// decision that it leaves open.
fn check(scenario: &Scenario) -> Option<String> {
    let mut world = open(scenario);
    loop {
        world.run_until(world.now() + Span::from_ms(MIN_MS), u64::MAX);
        if world.ended() || world.now() >= scenario.until || open_request(&*world).is_none() {
            break;
        }
    }
    let assumptions = FaultAssumptions::of(&*world);
    let mut may_stall = false;
    for status in world.properties() {
        let property = status.promise;
        let name = property.name;
        let is_guaranteed = assumptions.guarantee(property).is_guaranteed();
        if let Some(witness) = status.witnesses.first()
            && is_guaranteed
        {
            return Some(format!("{name}: {}", witness.says));
        }
        if name == registry::system(world.scenario().spec.name).decision_property()
            && !status.checked
        {
            return Some(format!("{name}: still open at {}", world.now()));
        }
        // A stall is allowed if progress is not guaranteed. For example, elections with fixed
        // timeouts can split the vote forever.
        may_stall |= name == "progress" && assumptions.uses_quorums && !is_guaranteed;
    }
    open_request(&*world).filter(|_| !may_stall)
}

/// Describes a client that has not completed all its requests, if there is one. A request is
/// complete once it has a response or an error.
fn open_request(world: &dyn World) -> Option<String> {
    let scenario = world.scenario();
    let requests = scenario.workload.number("requests")?;
    (scenario.servers()..scenario.total_nodes()).find_map(|id| {
        let issued =
            &world.event_log().requests[usize::from(id)][..world.request_count(NodeId(id))];
        let completed = issued
            .iter()
            .filter(|request| request.response.is_some() || request.failed.is_some());
        let completed = completed.count() as i64;
        (completed < requests)
            .then(|| format!("client {id} completed {completed} of {requests} requests"))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_systems as systems;
    use quorumscope_testkit::sample;

    fn assert_live(each: u64) {
        let all = systems::known();
        let failure = search(&all, 0, each * all.len() as u64, 2);
        assert!(failure.is_none(), "{failure:?}");
    }

    #[test]
    fn every_system_is_live_without_faults() {
        assert_live(20);
    }

    #[test]
    #[ignore = "slow tier"]
    fn every_system_is_live_in_many_combinations_of_settings() {
        assert_live(sample::count(sample::MIXED, 500));
    }

    #[test]
    fn every_choice_and_flag_is_drawn() {
        for spec in systems::known() {
            for (object, parameter) in any_system::parameters(spec)
                .filter(|(_, parameter)| parameter.voids_guarantees.is_empty())
            {
                let values = match parameter.value_type {
                    ParameterType::Choice(names) => names.iter().map(|name| json!(name)).collect(),
                    ParameterType::Flag => vec![json!(true)],
                    _ => Vec::new(),
                };
                for value in values {
                    let has = |seed| {
                        let drawn = scenario(spec, seed);
                        let args = if object == "settings" {
                            drawn.settings
                        } else {
                            drawn.workload
                        };
                        args.flag(parameter.name)
                            || args.name(parameter.name).is_some_and(|name| value == name)
                    };
                    assert!(
                        (0..200).any(has),
                        "{} {} {value}",
                        spec.name,
                        parameter.name
                    );
                }
            }
        }
    }

    #[test]
    fn read_index_is_drawn_without_the_no_op_and_without_writes() {
        let raft = systems::find("raft").unwrap();
        assert!((0..200).map(|seed| scenario(raft, seed)).any(|drawn| {
            drawn.settings.name("reads") == Some("index")
                && !drawn.settings.flag("no_op")
                && drawn.workload.number("reads_per_mille") == Some(1000)
        }));
    }

    #[test]
    fn an_open_request_or_decision_is_a_failure() {
        for (protocol, says) in [
            ("raft", "completed 0 of 5"),
            ("generals", "IC1: still open"),
        ] {
            let short = Scenario::from_value(&json!({ "protocol": protocol, "until_ms": 1 }));
            assert!(check(&short.unwrap()).unwrap().contains(says));
        }
    }
}
