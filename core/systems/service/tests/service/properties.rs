//! Guaranteed properties hold in any scenario, and others can be violated.

use super::{recorded, scenario};
use proptest::prelude::*;
use proptest::sample::select;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::Guarantee;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use quorumscope_service as service;
use quorumscope_testkit::arbitrary::scenarios_of;
use quorumscope_testkit::assertions::assert_guarantees_in;
use quorumscope_testkit::{broken, run};
use serde_json::{Value, json};

const CASES: u32 = 400;

fn guarantee(world: &dyn World, name: &str) -> Guarantee {
    let assumptions = FaultAssumptions::of(world);
    let mut all = world.properties().iter();
    let state = all.find(|state| state.promise.name == name);
    (state.expect(name).promise.guarantee)(&assumptions)
}

/// Generates a redundant service under open-loop load, with one transient outage.
fn outages() -> impl Strategy<Value = Scenario> {
    let policy = select(
        &[
            "round-robin",
            "random",
            "central",
            "least-loaded",
            "two-choices",
        ][..],
    );
    let load = (select(&["even", "poisson"][..]), 20..190u32);
    let outage = (0..4u8, 0..5u16, 1500..4000u32);
    let parts = (0..1000u32, policy, load, 1..3u32, outage);
    parts.prop_map(|(seed, policy, (arrivals, rate), attempts, (kind, node, end))| {
        let script = match kind {
            0 => json!([{ "at_ms": 500, "until_ms": end, "do": "cut", "from": node % 2, "hold": true, "to": 2 }]),
            1 => json!([{ "at_ms": 500, "until_ms": end, "do": "slow", "extra_ms": end }]),
            _ => json!([{ "at_ms": 500, "do": "crash", "node": node },
                { "at_ms": end, "do": "restart", "node": node }]),
        };
        scenario(&json!({ "seed": seed, "cast": { "balancers": 2, "servers": 3 }, "until_ms": 12_000,
            "workload": { "requests": 10_000, "arrivals": arrivals, "rate_per_s": rate },
            "settings": { "policy": policy, "attempts": attempts, "probe_ms": 200, "timeout_ms": 300 },
            "script": script }))
    })
}

#[test]
fn guaranteed_properties_hold() {
    let scenarios = prop_oneof![7 => scenarios_of(service::SPEC), 1 => outages()];
    assert_guarantees_in(service::SPEC, scenarios, CASES, &[]);
}

/// Returns why a property is not guaranteed in a set-up, or `None` if it is guaranteed.
fn why_not_guaranteed(property: &str, fields: &Value) -> Option<String> {
    match guarantee(&*run(&scenario(fields)), property) {
        Guarantee::Promised => None,
        Guarantee::NotNow(why) | Guarantee::Never(why) => Some(why),
    }
}

/// Asserts for each set-up that a property is guaranteed, or why it is not.
fn assert_reasons(property: &str, cases: &[(Value, Option<&str>)]) {
    for (fields, expected) in cases {
        let why = why_not_guaranteed(property, fields);
        let matches = match (&why, expected) {
            (None, None) => true,
            (Some(why), Some(expected)) => why.contains(expected),
            _ => false,
        };
        assert!(
            matches,
            "{property} with {fields}: {why:?}, not {expected:?}"
        );
    }
}

fn settings(settings: &Value) -> Value {
    json!({ "settings": settings })
}

#[test]
fn retries_and_hedging_void_the_done_once_guarantee() {
    assert_reasons("conservation", &[(json!({}), None)]);
    assert_reasons("once", &[(settings(&json!({ "attempts": 4 })), None)]);
    assert_reasons(
        "done-once",
        &[
            (json!({}), None),
            (
                settings(&json!({ "attempts": 2 })),
                Some("retries after a timeout"),
            ),
            (settings(&json!({ "hedge_ms": 50 })), Some("second server")),
            (settings(&json!({ "policy": "fan-out" })), None),
        ],
    );
}

#[test]
fn overload_and_retry_storms_void_the_recovery_guarantee() {
    let open = |rate: u32, settings: Value| {
        json!({ "settings": settings,
            "workload": { "requests": 10, "arrivals": "even", "rate_per_s": rate } })
    };
    let cases = [
        (open(100, json!({})), None),
        (open(500, json!({})), Some("reach the capacity")),
        (open(360, json!({})), None),
        (
            open(360, json!({ "policy": "random" })),
            Some("80 % of capacity"),
        ),
        (open(200, json!({ "attempts": 4 })), Some("retries alone")),
        (open(200, json!({ "attempts": 4, "queue": 8 })), None),
        (
            open(200, json!({ "attempts": 4, "budget_per_mille": 100 })),
            None,
        ),
        (open(80, json!({ "attempts": 4 })), None),
    ];
    assert_reasons("recovery", &cases);
}

#[test]
fn a_missing_guarantee_names_the_single_point_of_failure() {
    let probed = |membership: Value| json!({ "cast": membership, "settings": { "probe_ms": 200 } });
    let two_balancers = || json!({ "balancers": 2 });
    let provider = || json!({ "balancers": 2, "providers": 1 });
    let mut fallback = probed(provider());
    fallback["settings"]["fallback"] = json!(true);
    let mut overloaded = probed(two_balancers());
    overloaded["workload"] = json!({ "requests": 10, "arrivals": "even", "rate_per_s": 350 });
    let cases = [
        (probed(two_balancers()), None),
        (probed(json!({ "balancers": 1 })), Some("one load balancer")),
        (
            probed(json!({ "balancers": 2, "servers": 1 })),
            Some("one server"),
        ),
        (probed(provider()), Some("one provider")),
        (fallback, None),
        (json!({ "cast": two_balancers() }), Some("health checks")),
        (overloaded, Some("one machine fewer")),
        (json!({ "cast": { "balancers": 0 } }), None),
        (
            json!({ "cast": { "balancers": 0, "clients": 1 } }),
            Some("different servers"),
        ),
    ];
    assert_reasons("no-single-point", &cases);
}

#[test]
fn one_machine_is_a_single_point_and_two_are_not() {
    let requests = json!({ "requests": 100, "arrivals": "even", "rate_per_s": 20 });
    let violation = |membership: Value, settings: Value, node: u16| {
        let world = recorded(
            &json!({ "cast": membership, "workload": requests, "settings": settings,
            "script": [{ "at_ms": 1000, "do": "crash", "node": node }] }),
        );
        let witness = world
            .properties()
            .iter()
            .find(|one| one.promise.name == "no-single-point");
        let witness =
            witness.and_then(|one| one.witnesses.first().map(|witness| witness.says.clone()));
        (broken(&*world).contains(&"no-single-point"), witness)
    };
    let probed = || json!({ "probe_ms": 100, "attempts": 2, "timeout_ms": 300 });
    let (violated, text) = violation(json!({ "balancers": 1 }), probed(), 0);
    assert!(violated);
    assert!(text.is_some_and(|text| {
        text.contains("since 1 s the only fault is the crash of load balancer 0")
    }));
    assert!(!violation(json!({ "balancers": 2 }), probed(), 0).0);
    assert!(!violation(json!({ "balancers": 1 }), probed(), 2).0);
    let one = json!({ "balancers": 2, "providers": 1 });
    let mut settings = probed();
    assert!(violation(one.clone(), settings.clone(), 6).0);
    settings["fallback"] = json!(true);
    settings["call_timeout_ms"] = json!(100);
    assert!(!violation(one, settings.clone(), 6).0);
    settings["fallback"] = json!(false);
    assert!(!violation(json!({ "balancers": 2, "providers": 2 }), settings, 6).0);
}

#[test]
fn the_only_provider_is_a_single_point_at_any_timeout_that_served_before_its_crash() {
    let preset = quorumscope_engine::registry::presets::find("delegation").unwrap();
    let is_violated = |timeout: &u32| {
        let mut document: Value = serde_json::from_str(preset.document).unwrap();
        document["settings"]["call_timeout_ms"] = json!(timeout);
        broken(&*recorded(&document)).contains(&"no-single-point")
    };
    let timeouts = [50, 100, 200, 250, 300, 350, 400];
    let violating = Vec::from_iter(timeouts.into_iter().filter(is_violated));
    assert_eq!(violating, [200, 250, 300, 350, 400]);
}

/// No request was answered before the crash either, because messages or work take too long.
#[test]
fn a_crash_is_not_blamed_for_earlier_timeouts() {
    let slow_network = json!({ "cast": { "balancers": 0, "servers": 2 }, "clients": 2,
        "latency": { "model": "uniform", "min_ms": 27, "max_ms": 76 },
        "settings": { "timeout_ms": 88 }, "workload": { "requests": 20 },
        "script": [{ "at_ms": 1000, "do": "crash", "node": 0 }] });
    let long_work = json!({ "cast": { "balancers": 2, "servers": 2 }, "clients": 2,
        "settings": { "probe_ms": 200 }, "workload": { "requests": 20, "work_ms": 1500 },
        "script": [{ "at_ms": 1000, "do": "crash", "node": 1 }] });
    for document in [slow_network, long_work] {
        let world = recorded(&document);
        assert!(!broken(&*world).contains(&"no-single-point"), "{document}");
    }
}

#[test]
fn a_lasting_retry_storm_is_named_and_a_pause_of_the_clients_ends_it() {
    let outage = json!({ "at_ms": 5000, "until_ms": 7000, "do": "isolate", "node": 0 });
    let pause = json!({ "at_ms": 10_000, "until_ms": 25_000, "do": "surge", "per_mille": 0 });
    for arrivals in ["poisson", "even"] {
        let witness = |script: Value| {
            let world = run(&scenario(
                &json!({ "cast": { "servers": 2 }, "until_ms": 60_000,
                "settings": { "attempts": 3, "timeout_ms": 500 }, "script": script,
                "workload": { "requests": 480, "arrivals": arrivals, "rate_per_s": 32, "work_ms": 50 } }),
            ));
            let mut all = world.properties().iter();
            let state = all
                .find(|status| status.promise.name == "recovery")
                .unwrap();
            assert!(state.checked, "{arrivals} {script}");
            state.witnesses.first().map(|witness| witness.says.clone())
        };
        assert_eq!(witness(json!([])), None);
        assert!(witness(json!([outage])).unwrap().contains("retry storm"));
        assert_eq!(witness(json!([outage, pause])), None);
    }
}
