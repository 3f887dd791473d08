//! The runs in which the laws are tried: random runs, and hand-written runs for premises that
//! chance seldom meets.

use quorumscope_engine::base::rng::{Rng, Stream};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link;
use quorumscope_model::edit::setup::opening_run;
use quorumscope_systems::{self as systems, attack};
use serde_json::{Value, json};

/// Links, each with further script actions.
const RARE: &[(&str, &str)] = &[
    (
        "?n=4&requests=12&latency=40",
        r#"{"at_ms": 100, "do": "crash", "node": 3},
            {"at_ms": 500, "until_ms": 2000, "do": "pause", "node": 2},
            {"at_ms": 4000, "until_ms": 5500, "do": "pause", "node": 1}"#,
    ),
    (
        "?n=4&requests=12&latency=40",
        r#"{"at_ms": 100, "do": "crash", "node": 3},
            {"at_ms": 500, "until_ms": 2000, "do": "pause", "node": 2},
            {"at_ms": 4000, "do": "crash", "node": 1}"#,
    ),
    (
        "?n=7&requests=12&latency=40",
        r#"{"at_ms": 100, "until_ms": 400, "do": "isolate", "node": 1},
            {"at_ms": 2000, "do": "crash", "node": 3}, {"at_ms": 2000, "do": "crash", "node": 4},
            {"at_ms": 2000, "do": "crash", "node": 5}, {"at_ms": 2000, "do": "crash", "node": 6}"#,
    ),
    (
        "?n=8&seed=924&f=1&attack=two-faced&latency=20..60",
        r#"{"at_ms": 250, "do": "crash", "node": 5}, {"at_ms": 5250, "do": "restart", "node": 5},
            {"at_ms": 750, "do": "isolate", "node": 3}"#,
    ),
    (
        "?gap=0&requests=96&concurrency=32&latency=5&processing_ms=1",
        "",
    ),
    (
        "?gap=0&requests=96&concurrency=32&latency=5&bandwidth_mbit=10&request_bytes=5000",
        "",
    ),
    (
        "?gap=0&requests=96&concurrency=32&latency=5&protocol=hotstuff",
        "",
    ),
    ("?gap=0&requests=96&concurrency=2&latency=5", ""),
    ("?preset=delegation&call_timeout_ms=100", ""),
    (
        "?protocol=paxos",
        r#"{"at_ms": 45, "do": "crash", "node": 3}, {"at_ms": 112, "do": "restart", "node": 3}"#,
    ),
    (
        "?preset=with-a-default",
        r#"{"at_ms": 3000, "do": "isolate", "node": 0}"#,
    ),
    (
        "?protocol=service&arrivals=even&rate_per_s=10",
        r#"{"at_ms": 200, "until_ms": 600, "do": "surge", "per_mille": 2000}"#,
    ),
    (
        "?latency=40&requests=1",
        r#"{"until_ms": 300, "do": "cut", "from": 0, "to": 1, "hold": true},
            {"at_ms": 50, "do": "tamper", "from": 0, "to": 2, "kinds": ["pre-prepare"], "how": "drop"},
            {"do": "duplicate", "from": 3, "both": true}"#,
    ),
    ("?preset=scaling&rate_per_s=25", ""),
    ("?preset=scaling&latency=150", ""),
    ("?preset=tendermint-unlock&until_ms=1500", ""),
    (
        "?preset=scaling&rate_per_s=8&n=2",
        r#"{"at_ms": 1000, "do": "crash", "node": 0}"#,
    ),
    ("?n=7&f=2&attack=skipped-numbers", ""),
    ("?n=7&f=3&attack=lying-checkpoint&latency=40", ""),
    ("?n=7&f=3&attack=delay&latency=200", ""),
    ("?protocol=raft&n=3&seed=7&attack=usurp", ""),
    (
        "?protocol=raft&n=3&latency=1&check_quorum=true&requests=30",
        r#"{"at_ms": 6000, "until_ms": 11000, "do": "isolate", "node": "follower"}"#,
    ),
    ("?attack=two-faced&latency=40", ""),
    (
        "?preset=one-slow-server",
        r#"{"at_ms": 1500, "do": "crash", "node": 0}"#,
    ),
    (
        "?protocol=paxos&proposers=3&starters=0&backoff_ms=0&retry_ms=45&latency=10..10&until_ms=90",
        r#"{"at_ms": 10, "do": "propose", "node": 3, "value": "A"},
            {"at_ms": 25, "do": "propose", "node": 4, "value": "B"},
            {"at_ms": 40, "do": "propose", "node": 5, "value": "C"}"#,
    ),
    (
        "?protocol=hotstuff&gap=400&latency=20..60",
        r#"{"at_ms": 1283, "do": "crash", "node": 0},
            {"at_ms": 3459, "do": "restart", "node": 0, "keeps": "nothing"}"#,
    ),
    (
        "?protocol=service&until_ms=700",
        r#"{"do": "isolate", "node": 0}"#,
    ),
    (
        "?clients=2",
        r#"{"do": "corrupt", "node": 3, "behaviour": "two-faced", "split_clients": true}"#,
    ),
    ("?n=4&f=2&attack=corrupt-reply&latency=40", ""),
    ("?protocol=raft&f=1&attack=beats-only", ""),
    ("?n=4", r#"{"at_ms": 100, "do": "pause", "node": 4}"#),
    ("?n=4", r#"{"at_ms": 300, "do": "pause", "node": 0}"#),
    (
        "?protocol=raft&n=3",
        r#"{"do": "crash", "node": 0}, {"at_ms": 500, "until_ms": 3000, "do": "pause", "node": 1}"#,
    ),
    ("?protocol=generals", r#"{"do": "isolate", "node": 2}"#),
    ("?protocol=generals&until=150", ""),
    (
        "?protocol=generals&n=7&latency=150&round_ms=100",
        r#"{"do": "corrupt", "node": 0, "behaviour": "sleeper"}"#,
    ),
    ("?protocol=tendermint&f=2&attack=reject-blocks", ""),
    (
        "?protocol=tendermint&f=1&attack=reject-blocks&latency=40&seed=543&until_ms=4000",
        r#"{"at_ms": 30, "do": "silence", "node": 3}"#,
    ),
    ("?protocol=raft&f=1&attack=usurp&seed=431", ""),
    ("?n=4&f=1&attack=lying-checkpoint", ""),
    ("?protocol=tendermint&f=1&attack=false-polka", ""),
    ("?protocol=tendermint&f=1&attack=amnesia", ""),
    (
        "?n=4&f=1&attack=replay",
        r#"{"at_ms": 2800, "do": "partition", "groups": [[0, 1], [2, 3]]}"#,
    ),
    (
        "?protocol=paxos&proposers=3&starters=0&seed=180&latency=10..10",
        r#"{"do": "propose", "node": 3, "value": "X", "ballot": 1},
            {"at_ms": 100, "do": "propose", "node": 4, "value": "Y", "ballot": 2},
            {"at_ms": 30, "do": "slow", "from": 4, "extra_ms": 900}"#,
    ),
    ("?requests=99&until_ms=100&gap=2000", ""),
    (
        "?protocol=generals&n=3",
        r#"{"do": "corrupt", "node": 1, "behaviour": "flip"}, {"do": "corrupt", "node": 2, "behaviour": "flip"}"#,
    ),
    (
        "?protocol=generals&algorithm=sm",
        r#"{"do": "corrupt", "node": 0, "behaviour": "withhold", "to": [2, 3]}"#,
    ),
    (
        "?n=4",
        r#"{"do": "omit", "node": 2, "cause": "corruption", "checksum": false}, {"do": "omit", "node": 3, "cause": "corruption", "checksum": false}"#,
    ),
    (
        "?preset=parallelism",
        r#"{"at_ms": 1000, "do": "slow", "from": 1, "extra_ms": 500}"#,
    ),
    (
        "?preset=raft-failover",
        r#"{"at_ms": 900, "do": "omit", "node": 2, "direction": "receive"}"#,
    ),
    (
        "?n=4&f=1&attack=corrupt-reply",
        r#"{"at_ms": 500, "do": "crash", "node": 1}"#,
    ),
    (
        "?latency=40&requests=0&read_only=true",
        r#"{"do": "write", "value": 7}, {"at_ms": 500, "do": "read"},
            {"at_ms": 400, "do": "dictate", "from": 2, "to": 4, "kinds": ["reply"], "choice": "false-result"}"#,
    ),
    (
        "?latency=40&requests=0&read_only=true&clients=2",
        r#"{"do": "write", "value": 1, "client": 4},
            {"at_ms": 500, "do": "write", "value": 2, "client": 4},
            {"at_ms": 600, "until_ms": 700, "do": "slow", "extra_ms": 60, "from": 5, "to": 2},
            {"at_ms": 600, "until_ms": 700, "do": "slow", "extra_ms": 60, "from": 5, "to": 3},
            {"at_ms": 600, "do": "read", "client": 5}"#,
    ),
    (
        "?n=7&latency=40",
        r#"{"do": "corrupt", "node": 6, "behaviour": "corrupt-reply"},
            {"at_ms": 500, "do": "crash", "node": 3}"#,
    ),
    (
        "?protocol=detector&mode=swim&n=5",
        r#"{"at_ms": 1000, "do": "slow", "to": 2, "extra_ms": 600}"#,
    ),
];

/// The runs whose failure tables are read, beside those that the systems open on.
pub(super) const TABLES: &[&str] = &[
    "?protocol=commit",
    "?preset=caching&n=3&reads_per_mille=800",
    "?preset=delegation",
    "?protocol=tendermint&gossip_ms=0",
];

pub(super) fn rare() -> Vec<Scenario> {
    let mut all = Vec::from_iter(RARE.iter().map(|(query, actions)| of_link(query, actions)));
    let rule = &registry::system(systems::first().name).removable()[0];
    all.push(Scenario::parse(rule.counterexample).unwrap());
    all
}

/// Returns the scenario of a link, with further script actions.
pub(super) fn of_link(query: &str, actions: &str) -> Scenario {
    let actions: Vec<Value> = serde_json::from_str(&format!("[{actions}]")).expect(actions);
    with(&link::open(query).expect(query).0, actions).expect(query)
}

fn with(start: &Scenario, actions: Vec<Value>) -> Option<Scenario> {
    let mut document = start.to_value();
    document["script"].as_array_mut()?.extend(actions);
    Scenario::from_value(&document).ok()
}

/// Returns a system's default or opening scenario with random main settings, and up to three
/// faults.
pub(super) fn random(spec: &'static Spec, seed: u64) -> Option<Scenario> {
    let place = systems::ALL
        .iter()
        .position(|system| system.spec.name == spec.name)? as u32;
    let mut counter = 0;
    let mut below = |count: usize| {
        counter += 1;
        (Rng::new(seed, Stream::Workload).draw(place, 0, counter) % count as u64) as usize
    };
    let start = [Scenario::of(spec), opening_run(spec)][below(2)].unannotated();
    let mut start = Scenario { seed, ..start };
    if registry::system(spec.name).explains_outcomes()
        && !spec.behaviours.is_empty()
        && below(3) > 0
    {
        let behaviour = spec.behaviours[below(spec.behaviours.len())].name;
        let cluster = attack::with_servers(&start, [4, 4, 5, 7][below(4)]);
        start = attack::with_traitors(&cluster, [1, 1, 2][below(3)], behaviour);
    }
    if let Some(mean) = [100, 300, 600].get(below(12)).map(|ms| Span::from_ms(*ms)) {
        let latency = Latency::Uniform {
            min: Span(mean.0 / 2),
            max: Span(mean.0 * 3 / 2),
        };
        start = Scenario {
            latency,
            ..start.clone()
        }
        .with_timeouts_following(&start);
    }
    let mut actions = Vec::new();
    for _ in 0..[0, 1, 1, 1, 2, 2, 3][below(7)] {
        let at = [0, 30, 170, 500, 1200, 2500][below(6)];
        let among = [start.servers(), start.servers(), start.total_nodes()][below(3)];
        let node = below(among.into());
        let end = (below(2) == 0).then(|| at + [600, 1500, 4000][below(3)]);
        actions.extend(fault(
            below(11),
            node as u64,
            start.servers().into(),
            at,
            end,
        ));
    }
    // Some runs end in the middle of the recovery.
    if below(12) == 0 {
        start.until = Time::ZERO + Span::from_ms(4000);
    }
    with(&start, actions)
}

fn fault(kind: usize, node: u64, servers: u64, at: u64, end: Option<u64>) -> Vec<Value> {
    let mut action = match kind {
        0 => json!({ "do": "isolate", "node": node }),
        1 => {
            json!({ "do": "partition", "groups": [Vec::from_iter(0..servers / 2), Vec::from_iter(servers / 2..servers)] })
        }
        2 => json!({ "do": "cut", "from": node, "to": (node + 1) % servers }),
        3 => json!({ "do": "slow", "from": node, "extra_ms": 900 }),
        4 => json!({ "do": "omit", "per_mille": 150 }),
        5 => json!({ "do": "omit", "node": node, "direction": "receive" }),
        6 => json!({ "do": "silence", "node": node }),
        7 => json!({ "do": "pause", "node": node }),
        _ => {
            let restart = end.map(|end| json!({ "at_ms": end, "do": "restart", "node": node }));
            return Vec::from_iter(
                [json!({ "at_ms": at, "do": "crash", "node": node })]
                    .into_iter()
                    .chain(restart),
            );
        }
    };
    action["at_ms"] = at.into();
    if let Some(end) = end {
        action["until_ms"] = end.into();
    }
    vec![action]
}
