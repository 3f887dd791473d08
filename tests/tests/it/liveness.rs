//! A client that stays connected to a quorum is served, whatever keeps happening to the other nodes.

use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_export::report::without_outcome;
use quorumscope_systems as systems;
use quorumscope_tests::{read, run};
use serde_json::{Value, json};
use std::fs;
use std::path::Path;

const UNTIL_MS: u64 = 60_000;

/// A scenario, and the sets of its nodes that it can do without.
struct Cluster {
    document: Value,
    minorities: Vec<Vec<u16>>,
    /// The property that guarantees the service, if the system has one for faults that last.
    property: Option<String>,
}

/// Returns a document for each system that declares quorums, in two cluster sizes.
fn replicated() -> impl Iterator<Item = Value> {
    let all = systems::ALL
        .iter()
        .filter(|system| system.spec.quorums.is_some());
    all.flat_map(|system| {
        [5, 7].map(
            |n| json!({ "protocol": system.spec.name, "nodes": n, "workload": { "requests": 8 } }),
        )
    })
}

/// Returns the clusters from [`replicated`], and those in a system's `tests/quorums.json`, whose
/// quorums depend on a role or a mode. In the latter, any `spare` neighbours among the first
/// `members` nodes may fail.
fn clusters() -> Vec<Cluster> {
    let declared = replicated().map(|document| {
        let sizes = read(&document).votes();
        json!({ "scenario": document, "members": sizes.n, "spare": sizes.f, "property": "progress" })
    });
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../core/systems");
    let files = systems::ALL.iter().filter_map(|system| {
        fs::read(folder.join(system.spec.name).join("tests/quorums.json")).ok()
    });
    let listed = Vec::from_iter(
        files.flat_map(|file| serde_json::from_slice::<Vec<Value>>(&file).expect("a list")),
    );
    assert!(!listed.is_empty());
    let cluster = |mut entry: Value| {
        let [members, spare] =
            ["members", "spare"].map(|key| entry[key].as_u64().expect("a count") as u16);
        let from = |first| (first..first + spare).map(|node| node % members).collect();
        Cluster {
            document: entry["scenario"].take(),
            minorities: (0..members).map(from).collect(),
            property: entry["property"].as_str().map(String::from),
        }
    };
    declared.chain(listed).map(cluster).collect()
}

/// Returns the ways in which some servers can fail from an instant to the end. Clients reach both
/// sides of the partition.
fn failures(minority: &[u16], servers: u16, at_ms: u64) -> [(&'static str, Vec<Value>); 5] {
    let rest = Vec::from_iter((0..servers).filter(|node| !minority.contains(node)));
    let each = |action, at_ms| {
        minority
            .iter()
            .map(move |node| json!({ "at_ms": at_ms, "do": action, "node": node }))
    };
    let restarts = (at_ms..UNTIL_MS)
        .step_by(700)
        .flat_map(|at| each("restart", at));
    let wear = |node| json!({ "at_ms": at_ms, "do": "wear", "node": node, "mttf_ms": 300, "mttr_ms": 300 });
    [
        (
            "partition",
            vec![json!({ "at_ms": at_ms, "do": "partition", "groups": [minority, rest] })],
        ),
        ("isolation", each("isolate", at_ms).collect()),
        ("crash", each("crash", at_ms).collect()),
        ("restarts", restarts.collect()),
        ("random crashes", minority.iter().map(wear).collect()),
    ]
}

/// Returns the status of a property, and whether it is guaranteed.
fn verdict(world: &dyn World, name: &str) -> (Value, bool) {
    let report = without_outcome(world);
    let mut all = report["properties"].as_array().into_iter().flatten();
    let found = all
        .find(|property| property["name"] == name)
        .expect("a property");
    (
        found["status"].clone(),
        found["why_not_guaranteed"].is_null(),
    )
}

/// Returns whether no request is left waiting, and each client still had updates answered in the
/// last third of its requests. The test is worded that way because an old primary answers reads,
/// and a client that does not retry loses single requests to a restarting primary.
fn is_served(world: &dyn World) -> bool {
    let clients = (world.scenario().servers()..world.scenario().total_nodes()).map(NodeId);
    let mut histories = clients.map(|client| &world.event_log().requests[client.index()]);
    histories.all(|all| {
        let mut last = all[all.len() * 2 / 3..].iter();
        all.iter()
            .all(|request| request.response.is_some() || request.failed.is_some())
            && last.any(|request| !request.op.read && request.response.is_some())
    })
}

fn assert_served(seeds: std::ops::Range<u64>) {
    let mut wrong = Vec::new();
    for Cluster {
        document,
        minorities,
        property,
    } in clusters()
    {
        let servers = read(&document).servers();
        for (seed, minority) in seeds
            .clone()
            .flat_map(|seed| minorities.iter().map(move |minority| (seed, minority)))
        {
            for (name, mut script) in failures(minority, servers, (1800 + 730 * seed) % 2000) {
                let mut faulty = document.clone();
                script.extend(document["script"].as_array().into_iter().flatten().cloned());
                (faulty["seed"], faulty["until_ms"], faulty["script"]) =
                    (seed.into(), UNTIL_MS.into(), script.into());
                let world = run(&read(&faulty));
                let is_served = is_served(&*world);
                let found = property.as_ref().map(|property| verdict(&*world, property));
                if !is_served
                    || found
                        .as_ref()
                        .is_some_and(|verdict| *verdict != (json!("holds"), true))
                {
                    wrong.push(format!(
                        "{document}, {name} of {minority:?}, seed {seed}: {is_served}, {found:?}"
                    ));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_connected_quorum_serves_its_client() {
    assert_served(0..1);
}

#[test]
#[ignore = "slow tier"]
fn a_connected_quorum_serves_its_client_with_more_seeds() {
    assert_served(1..7);
}

#[test]
fn a_stall_is_a_violation_although_the_faults_go_on() {
    // With one view for each leader, three replicas of four commit nothing.
    let mut document = json!({ "protocol": "hotstuff", "settings": { "views_per_leader": 1 } });
    let [(_, partition), (_, isolation), ..] = failures(&[0], 4, 0);
    let mut restarts = isolation.clone();
    restarts.push(json!({ "do": "wear", "node": 0, "mttf_ms": 300, "mttr_ms": 300 }));
    for script in [partition, isolation, restarts] {
        (document["script"], document["until_ms"]) = (script.into(), UNTIL_MS.into());
        assert_eq!(
            verdict(&*run(&read(&document)), "progress"),
            (json!("violated"), false),
            "{document}"
        );
    }
}

#[test]
fn no_response_is_due_without_such_a_quorum_and_client() {
    for mut document in replicated() {
        let n = read(&document).servers();
        let thirds = [0, 1, 2].map(|side| Vec::from_iter((side..n).step_by(3)));
        for fault in [
            json!({ "do": "partition", "groups": thirds }),
            json!({ "do": "isolate", "node": n }),
            json!({ "do": "cut", "from": 0, "to": 1 }),
            json!({ "at_ms": 1, "do": "restart", "node": n, "keeps": "nothing" }),
            json!({ "do": "omit", "per_mille": 900 }),
        ] {
            (document["script"], document["until_ms"]) = (json!([fault]), UNTIL_MS.into());
            assert_eq!(
                verdict(&*run(&read(&document)), "progress").0,
                "not-checked",
                "{document}"
            );
        }
    }
}

#[test]
fn the_time_bound_allows_for_many_faulty_leaders_in_a_row() {
    for system in systems::ALL
        .iter()
        .filter(|system| system.spec.quorums.is_some())
    {
        let script = Vec::from_iter((0..12).map(|node| json!({ "do": "crash", "node": node })));
        let mut document = json!({ "protocol": system.spec.name, "nodes": 37, "script": script,
            "latency": { "model": "constant", "ms": 1 }, "workload": { "requests": 1 }, "until_ms": 30_000 });
        // Short timeouts that double twelve times; the others do not grow that fast.
        if system
            .spec
            .parameters
            .iter()
            .any(|parameter| parameter.name == "view_timeout_ms")
        {
            document["settings"] = json!({ "view_timeout_ms": 12, "client_timeout_ms": 100 });
        }
        assert_ne!(
            verdict(&*run(&read(&document)), "progress").0,
            "violated",
            "{}",
            system.spec.name
        );
    }
}

#[test]
fn a_node_that_has_lagged_completes_the_quorum_even_if_heartbeats_overtake_its_replies() {
    for mut document in replicated() {
        let scenario = read(&document);
        let mut script = vec![json!({ "do": "isolate", "node": 0, "until_ms": 3900 })];
        script.extend(
            (1..=scenario.votes().f)
                .map(|node| json!({ "at_ms": 4000, "do": "isolate", "node": node })),
        );
        script.push(json!({ "at_ms": 4000, "do": "request" }));
        if scenario.settings.span("heartbeat_ms").is_some() {
            document["settings"]["heartbeat_ms"] = 20.into();
        }
        (document["script"], document["until_ms"]) = (script.into(), UNTIL_MS.into());
        assert!(is_served(&*run(&read(&document))), "{document}");
    }
}
