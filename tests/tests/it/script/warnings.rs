//! Actions that turn out to do nothing are reported, and no others.

use super::{document, played};
use quorumscope_engine::analysis::no_effect::warnings;
use quorumscope_engine::scenario::action_from_value;
use quorumscope_engine::world::open;
use quorumscope_export::report::report;
use quorumscope_systems::presets;
use quorumscope_tests::{finish, read, run};
use serde_json::json;

#[test]
fn each_kind_of_idle_action_has_its_reason() {
    let none = "it affected no message";
    for (action, why) in [
        (
            json!({ "do": "crash", "node": 0, "at_ms": 9000 }),
            "the run ends before it",
        ),
        (
            json!({ "do": "restart", "node": "crashed" }),
            "no node is down",
        ),
        (json!({ "do": "cut", "from": 0, "to": 1 }), none),
        (
            json!({ "do": "slow", "from": 0, "to": 1, "extra_ms": 9, "until_ms": 900 }),
            none,
        ),
        (json!({ "do": "omit", "per_mille": 0 }), none),
        (json!({ "do": "partition", "groups": [[0], [1, 2]] }), none),
        (json!({ "do": "isolate", "node": 0, "at_ms": 7999 }), none),
        (json!({ "do": "silence", "node": 0, "until_ms": 1 }), none),
        (
            json!({ "do": "partition", "groups": [["replicas", "clients"]] }),
            "contains every node",
        ),
        (
            json!({ "do": "crash", "node": "leader" }),
            "there is no leader",
        ),
    ] {
        let listed = report(played("store", &json!([action])).as_ref())["no_effect"].take();
        let reason = listed[0]["reason"].as_str().unwrap_or_default();
        assert!(reason.contains(why), "{action}: {listed}");
    }
    let alone = json!({ "clients": 0, "script": [{ "do": "write" }] });
    let expected = (0, "No effect: there is no client.".into());
    assert_eq!(warnings(run(&read(&alone)).as_ref()), [expected]);
    let lie = json!([{ "do": "crash", "node": "client" },
        { "do": "corrupt", "node": "crashed", "behaviour": "equivocate" }]);
    assert!(
        warnings(played("pbft", &lie).as_ref())[0]
            .1
            .contains("does not apply")
    );
}

#[test]
fn a_slow_cpu_is_reported_exactly_if_it_delays_nothing() {
    let mut counts = [0, 0];
    for spec in quorumscope_systems::known() {
        let slowed = |node: u16, until_ms: u32, per_mille: u32| {
            let action = json!({ "do": "weaken", "node": node, "per_mille": per_mille, "until_ms": until_ms });
            run(&read(&json!({
                "protocol": spec.name, "processing_ms": 1, "until_ms": 1000, "script": [action]
            })))
        };
        for (node, until_ms) in [(0, 900), (1, 900), (1, 1)] {
            let [slow, slower] = [500, 250].map(|per_mille| slowed(node, until_ms, per_mille));
            let is_idle = slow.trace_hash() == slower.trace_hash();
            let expected = is_idle.then(|| (0, "No effect: it slowed no work.".into()));
            assert_eq!(warnings(&*slow), expected.as_slice(), "{}", spec.name);
            counts[usize::from(is_idle)] += 1;
        }
        assert_eq!(warnings(&*slowed(1, 900, 1000)).len(), 1, "{}", spec.name);
    }
    assert!(counts.iter().all(|count| *count >= 15), "{counts:?}");
}

#[test]
fn a_fault_that_meets_a_message_is_not_reported() {
    for action in [
        json!({ "do": "cut", "from": 0, "hold": true, "until_ms": 900 }),
        json!({ "do": "slow", "extra_ms": 9 }),
        json!({ "do": "duplicate" }),
        json!({ "do": "omit", "per_mille": 300 }),
        json!({ "do": "omit", "capacity": 2, "service_ms": 5 }),
        json!({ "do": "omit", "direction": "receive", "capacity": 2, "service_ms": 5 }),
        json!({ "do": "isolate", "node": 1 }),
        json!({ "do": "silence", "node": 1 }),
    ] {
        let world = played("pbft", &json!([action]));
        assert_eq!(warnings(world.as_ref()), [], "{action}");
    }
}

#[test]
fn a_fork_forgets_a_warning_that_its_future_refutes() {
    let mut document = document("store", &json!([{ "do": "isolate", "node": 0 }]));
    document["workload"] = json!({ "requests": 0 });
    let scenario = read(&document);
    let mut world = open(&scenario);
    finish(world.as_mut());
    assert_eq!(warnings(world.as_ref()).len(), 1);
    let write = action_from_value(&json!({ "at_ms": 500, "do": "write" }), &scenario, "");
    let mut fork = world.fork(vec![write.unwrap()]).unwrap();
    finish(fork.as_mut());
    assert_eq!(warnings(fork.as_ref()), []);
}

#[test]
fn no_preset_has_a_single_group_or_an_action_after_its_end() {
    for preset in presets::known() {
        let scenario = preset.scenario();
        assert_eq!(warnings(open(&scenario).as_ref()), [], "{}", preset.name);
        let mut groups = scenario.script.iter().map(|one| one.args.groups("groups"));
        assert!(groups.all(|groups| groups.len() != 1), "{}", preset.name);
    }
}
