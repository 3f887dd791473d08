//! Tests that the settings n, f and behaviour set up attacks that take effect, and that idle
//! traitors are reported.

use quorumscope_engine::analysis::no_effect::warnings;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::experiment::Plan;
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::{Scenario, action_from_value};
use quorumscope_engine::world::{World, open};
use quorumscope_export::report::report;
use quorumscope_systems::attack::{leading, occasion, with_servers, with_traitors};
use quorumscope_systems::{self as systems, presets};
use quorumscope_tests::assertions::guarantee;
use quorumscope_tests::{broken, finish, read, run};
use serde_json::{Value, json};

/// Returns the built-in systems, without those that other tests add.
fn listed() -> impl Iterator<Item = &'static Spec> {
    systems::ALL.iter().map(|system| system.spec)
}

/// Returns the scenario that the page opens for a system, without its traitors.
pub(crate) fn opening(spec: &'static Spec) -> Scenario {
    let preset = registry::system(spec.name)
        .opening()
        .preset
        .and_then(presets::find);
    let scenario = preset.map_or_else(|| Scenario::of(spec), Preset::scenario);
    with_traitors(&scenario, 0, "")
}

/// Returns the behaviours in a system's menu.
fn menu(spec: &Spec) -> impl Iterator<Item = &'static str> + use<> {
    let all = spec.behaviours.iter();
    all.filter(|behaviour| behaviour.by != NodeFilter::Requesting)
        .map(|behaviour| behaviour.name)
}

fn traitors(scenario: &Scenario) -> usize {
    scenario.byzantine_by(Time::ZERO).count()
}

fn pbft(n: u16, f: usize, behaviour: &str) -> Scenario {
    with_traitors(&with_servers(&Scenario::default(), n), f, behaviour)
}

/// Counts the traitors that have deviated from the protocol. Their actions must come first in the
/// script.
fn acting(world: &dyn World) -> usize {
    let all = traitors(world.scenario());
    let idle = warnings(world);
    all - idle
        .iter()
        .filter(|warning| (warning.0 as usize) < all)
        .count()
}

#[test]
#[ignore = "slow tier"]
fn every_behaviour_in_every_menu_deviates() {
    let mut idle = Vec::new();
    for spec in listed() {
        let small = opening(spec);
        let large = with_servers(
            &small,
            small.membership.count(0).max(7).min(spec.roles[0].bounds.1),
        );
        for behaviour in menu(spec) {
            for (plain, count) in [(&small, 1), (&large, 1), (&large, 2), (&large, 3)] {
                let scenario = with_traitors(plain, count, behaviour);
                assert_eq!(read(&scenario.to_value()), scenario);
                if acting(run(&scenario).as_ref()) == 0 {
                    idle.push((spec.name, behaviour, plain.servers(), count));
                }
            }
        }
    }
    assert_eq!(idle, []);
}

#[test]
fn declarations_name_behaviours_of_their_system() {
    for spec in listed() {
        let attacks = registry::system(spec.name).attacks();
        let occasions = attacks
            .occasions
            .iter()
            .flat_map(|occasion| occasion.behaviours);
        let needs = attacks.needs.iter().map(|(name, _)| name);
        for name in leading(spec).iter().chain(occasions).chain(needs) {
            assert!(
                menu(spec).any(|offered| offered == *name),
                "{}: {name}",
                spec.name
            );
        }
        assert_eq!(leading(spec).is_empty(), spec.behaviours.is_empty());
        assert!(!leading(spec).contains(&"puppet"));
    }
}

#[test]
fn the_order_of_the_settings_does_not_matter() {
    for spec in listed() {
        let plain = opening(spec);
        let more = (plain.membership.count(0) + 3).min(spec.roles[0].bounds.1);
        for behaviour in menu(spec) {
            let direct = with_traitors(&with_servers(&plain, more), 2, behaviour);
            for former in menu(spec) {
                let detour = with_traitors(&plain, 3, former);
                let which = (spec.name, former, behaviour);
                assert_eq!(with_traitors(&detour, 0, former), plain, "{which:?}");
                let n_first = with_traitors(&with_servers(&detour, more), 2, behaviour);
                assert_eq!(n_first, direct, "{which:?}");
                let n_last = with_traitors(&detour, 2, behaviour);
                if traitors(&n_last) == 2 {
                    assert_eq!(with_servers(&n_last, more), direct, "{which:?}");
                }
            }
        }
    }
}

#[test]
fn experiments_with_traitors_equal_the_sliders() {
    let mut compared = 0;
    for spec in listed() {
        let plain = opening(spec);
        let first = leading(spec).first().unwrap_or(&"");
        for start in [plain.clone(), with_traitors(&plain, 2, first)] {
            for experiment in registry::system(spec.name).experiments() {
                let Some(Plan::Rerun(tried)) = experiment.plan(&start) else {
                    continue;
                };
                let Some(node) = tried.byzantine_by(Time::ZERO).next() else {
                    continue;
                };
                let behaviour = tried.behaviour_of(node, Time::ZERO).unwrap();
                let by_slider = with_traitors(&tried, traitors(&tried), behaviour);
                assert_eq!(*tried, by_slider, "{}", experiment.title);
                compared += 1;
            }
        }
    }
    assert!(compared > 10);
}

#[test]
fn an_occasion_leaves_the_users_faults_and_settings_alone() {
    let own = read(
        &json!({ "clients": 3, "settings": { "checkpoint_interval": 3 },
        "script": [{ "do": "isolate", "node": 3, "until_ms": 1500 },
            { "do": "corrupt", "node": 1, "behaviour": "silent", "at_ms": 900 }] }),
    );
    for behaviour in menu(own.spec) {
        let attacked = with_traitors(&own, 1, behaviour);
        assert!(attacked.script.ends_with(&own.script), "{behaviour}");
        assert_eq!(
            (attacked.membership, &attacked.settings),
            (own.membership, &own.settings)
        );
        assert_eq!(with_traitors(&attacked, 0, behaviour), own, "{behaviour}");
    }
    let mut asked = pbft(4, 1, "two-faced");
    let request = json!({ "do": "request", "client": 5 });
    asked
        .script
        .push(action_from_value(&request, &asked, "").unwrap());
    assert_eq!(with_traitors(&asked, 0, "").clients(), 2);
}

#[test]
fn traitors_chosen_by_hand_stay_where_they_are() {
    let script = json!([{ "do": "corrupt", "node": 1, "behaviour": "two-faced" }]);
    let by_hand = read(&json!({ "clients": 2, "script": script }));
    assert_eq!(with_servers(&by_hand, 7).script, by_hand.script);
    assert_eq!(with_traitors(&by_hand, 0, "").clients(), 2);
    assert_eq!(occasion(&by_hand), None);
    assert!(occasion(&pbft(4, 1, "two-faced")).is_some());
}

#[test]
fn two_real_requests_conflict_and_are_both_executed_from_the_overlap_on() {
    for (n, f) in (3..=13).flat_map(|n| (1..=n - 2).map(move |f| (n, f))) {
        let scenario = pbft(n, f.into(), leading(Scenario::default().spec)[0]);
        let world = run(&scenario);
        let splits = i64::from(f) >= scenario.votes().overlap();
        let which = format!("n = {n}, f = {f}");
        assert_eq!(acting(world.as_ref()), usize::from(f), "{which}");
        assert_eq!(
            broken(world.as_ref()).contains(&"agreement"),
            splits,
            "{which}"
        );
        if splits {
            let first = |node| world.executed(NodeId(node))[0].clone();
            let left = first(1);
            let right = first(n - f);
            assert_eq!((left.sequence, right.sequence), (1, 1), "{which}");
            let clients = (left.ops[0].client.0, right.ops[0].client.0);
            assert_eq!(clients, (n, n + 1), "{which}");
        }
    }
}

#[test]
fn within_the_bound_no_occasion_voids_a_guarantee_or_stalls() {
    for behaviour in menu(Scenario::default().spec).filter(|name| *name != "puppet") {
        for (n, f) in [(4, 1), (7, 1), (7, 2), (10, 3)] {
            let world = run(&pbft(n, f, behaviour));
            let which = format!("{behaviour}, n = {n}, f = {f}");
            assert_eq!(broken(world.as_ref()), [""; 0], "{which}");
            for property in ["agreement", "progress"] {
                let given = guarantee(world.as_ref(), property);
                assert!(given.is_guaranteed(), "{which}: {given:?}");
            }
            let mut asked = world.event_log().requests.iter().flatten();
            assert!(asked.all(|request| request.response.is_some()), "{which}");
        }
    }
}

#[test]
fn occasions_come_at_every_latency() {
    for behaviour in menu(Scenario::default().spec) {
        for ms in [1, 10, 100, 200, 300] {
            let scenario = Scenario {
                latency: Latency::Uniform {
                    min: Span(ms * 500),
                    max: Span(ms * 1500),
                },
                ..pbft(4, 1, behaviour)
            };
            assert_eq!(acting(run(&scenario).as_ref()), 1, "{behaviour}, {ms} ms");
        }
    }
}

/// Runs a scenario with these fields and one traitor, and returns the reasons that its report lists
/// under `no_effect`.
fn reasons(mut document: Value, node: u16, behaviour: &str) -> Vec<String> {
    document["script"] = json!([{ "do": "corrupt", "node": node, "behaviour": behaviour }]);
    let listed = report(run(&read(&document)).as_ref())["no_effect"].take();
    let listed = listed.as_array().into_iter().flatten();
    listed
        .map(|entry| entry["reason"].as_str().expect("a sentence").to_owned())
        .collect()
}

#[test]
fn a_traitor_that_never_deviates_is_reported_with_what_it_needs() {
    let generals = json!({ "protocol": "generals" });
    let signed = json!({ "protocol": "generals", "settings": { "algorithm": "sm" } });
    let powerless = json!({ "protocol": "nakamoto", "settings": { "attacker_percent": 0 } });
    for (document, node, behaviour, need) in [
        (json!({}), 3, "equivocate", "only for the primary"),
        (json!({}), 3, "slow-primary", "only for the primary"),
        (json!({}), 3, "skipped-numbers", "only for the primary"),
        (
            json!({}),
            3,
            "ignored-client",
            "request reaches the traitor",
        ),
        (json!({}), 3, "hiding-view-change", "a view change"),
        (json!({}), 3, "lying-new-view", "become primary"),
        (json!({}), 3, "lying-checkpoint", "a checkpoint"),
        (json!({}), 3, "lying-state", "a lagging replica"),
        (generals, 3, "always-attack", "another order"),
        (signed, 3, "flip", "He cannot change"),
        (powerless, 0, "selfish", "find a block"),
    ] {
        let reasons = reasons(document, node, behaviour);
        assert!(
            matches!(&reasons[..], [only] if only.contains(need)),
            "{behaviour}: {reasons:?}"
        );
    }
    // A two-faced backup tells no lie, but keeps its votes from one group.
    for (node, behaviour) in [
        (0, "two-faced"),
        (3, "two-faced"),
        (4, "two-requests"),
        (4, "unverifiable"),
    ] {
        assert_eq!(reasons(json!({}), node, behaviour), [""; 0], "{behaviour}");
    }
}

#[test]
fn each_corrupt_action_is_judged_by_its_own_time() {
    let corrupt = |at_ms, behaviour| json!({ "do": "corrupt", "node": 3, "behaviour": behaviour, "at_ms": at_ms });
    let script = [
        corrupt(0, "equivocate"),
        corrupt(500, "silent"),
        corrupt(9000, "silent"),
    ];
    let world = run(&read(&json!({ "script": script })));
    let idle: Vec<u32> = warnings(world.as_ref())
        .iter()
        .map(|warning| warning.0)
        .collect();
    assert_eq!(idle, [0, 2]);
}

#[test]
fn the_warning_survives_a_replay_but_not_a_fork_that_brings_the_occasion() {
    let script = json!([{ "do": "corrupt", "node": 1, "behaviour": "equivocate" }]);
    let mut world = open(&read(&json!({ "script": script })));
    let start = world.save();
    finish(world.as_mut());
    world.load(&start);
    world.run_until(Time(100_000), u64::MAX);
    assert_eq!(warnings(world.as_ref()).len(), 1);
    let crash = json!({ "do": "crash", "node": 0, "at_ms": 200 });
    let crash = action_from_value(&crash, world.scenario(), "").unwrap();
    let mut fork = world.fork(vec![crash]).unwrap();
    finish(fork.as_mut());
    assert_eq!(warnings(fork.as_ref()), []);
}
