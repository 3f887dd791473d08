//! Tests pBFT against published bugs, exam questions and worked examples, which are scenarios in
//! `tests/cases`. The expected results are derived by hand from the paper (OSDI 1999).

use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::EventKind;
use quorumscope_testkit::channels::recorded;
use quorumscope_testkit::short_runs::verdict;
use quorumscope_testkit::{broken, read, report_on, run};
use serde_json::{Value, json};
use std::fs;
use std::path::Path;

/// Loads the scenario in `tests/cases/{name}.json`.
fn case(name: &str) -> Value {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("tests/cases/{name}.json"));
    let text = fs::read_to_string(path).expect("the case is there");
    serde_json::from_str(&text).expect("it is a document")
}

/// Runs a scenario, asserts that every property holds, and returns the report.
fn checked_report(document: &Value) -> Value {
    let report = report_on(document);
    for property in report["properties"].as_array().into_iter().flatten() {
        assert_eq!(property["holds"], true, "{property}");
    }
    report
}

/// Returns how long a client waited for its answer, in milliseconds.
fn latency(report: &Value, client: usize, request: usize) -> Option<f64> {
    report["clients"][client]["requests"][request]["latency_ms"].as_f64()
}

/// Returns the view that each replica is in at the end.
fn views(report: &Value) -> Vec<u64> {
    let replicas = report["replicas"].as_array().into_iter().flatten();
    replicas
        .filter_map(|replica| replica["view"].as_u64())
        .collect()
}

/// Client 5's request reaches the backups at 21 ms, one delay after its timeout. Their view-change
/// timers track that request and expire at 31 ms; it completes six delays later (section 4.4).
#[test]
fn a_primary_that_serves_one_client_and_ignores_another_is_replaced_in_time() {
    for requests in [1, 5, 20, 200] {
        let mut document = case("ignored-client");
        document["workload"]["requests"] = requests.into();
        let report = checked_report(&document);
        assert_eq!(latency(&report, 1, 0), Some(36.0), "{requests} requests");
        assert_eq!(views(&report), [1, 1, 1, 1], "{requests} requests");
    }
}

/// A censoring primary is replaced however many other clients it serves.
#[test]
fn serving_other_clients_does_not_delay_the_view_change() {
    for clients in [2, 3, 5, 9] {
        let mut document = case("ignored-for-ever");
        document["clients"] = clients.into();
        document["until_ms"] = json!(400);
        let last = 3 + clients;
        document["script"][0]["from"] = last.into();
        let report = checked_report(&document);
        assert_eq!(
            latency(&report, clients - 1, 0),
            Some(36.0),
            "{clients} clients"
        );
        assert_eq!(views(&report), [1, 1, 1, 1], "{clients} clients");
    }
}

/// Replica 2's checkpoint becomes stable last, at 7 ms. It then accepts the PRE-PREPARE that it
/// buffered at 6 ms.
#[test]
fn a_proposal_from_beyond_the_window_waits_for_the_window() {
    let report = checked_report(&case("edge-of-the-window"));
    assert_eq!(latency(&report, 1, 0), Some(10.0));
    assert_eq!(views(&report), [0, 0, 0, 0]);
}

/// The third request is prepared at two backups when the primary crashes. All three remaining
/// replicas commit it in view 1, although one lacks the state of that view's checkpoint.
#[test]
fn a_replica_behind_the_checkpoint_votes_in_the_new_view() {
    for (name, answered) in [("new-primary-behind", 37.0), ("backup-behind", 38.0)] {
        let report = checked_report(&case(name));
        assert_eq!(latency(&report, 0, 2), Some(answered), "{name}");
        assert_eq!(views(&report)[1..], [1, 1, 1], "{name}");
    }
}

/// The write completes tentatively at 4 ms. The read, sent then, waits for the COMMITs, which
/// arrive at 14 ms.
#[test]
fn a_client_reads_its_own_write() {
    let report = checked_report(&case("own-write-unseen"));
    let requests = &report["clients"][0]["requests"];
    assert_eq!(requests[0]["accepted_at_ms"], 4.0);
    assert_eq!(requests[1]["accepted_at_ms"], 15.0);
    assert_eq!(requests[0]["result"], requests[1]["result"]);
}

/// The write completes only when the slow COMMITs arrive, so earlier reads may precede it.
#[test]
fn a_write_is_not_answered_before_every_later_read_sees_it() {
    for name in ["old-value-with-one-liar", "control-read-quorum"] {
        let report = checked_report(&case(name));
        let answered = |client: usize| &report["clients"][client]["requests"][0]["accepted_at_ms"];
        assert_eq!(*answered(0), 55.0, "{name}");
    }
}

/// If clients accept f + 1 replies to a write, a Byzantine replica can cause a stale read. The
/// guarantee is withdrawn, and the run violates the property.
#[test]
fn without_a_quorum_of_replies_one_liar_hides_a_write_from_a_read() {
    let mut document = case("old-value-with-one-liar");
    document["settings"]["reply_quorum"] = false.into();
    let scenario = read(&document);
    assert_eq!(broken(run(&scenario).as_ref()), ["reads"]);
    let property = scenario
        .spec
        .properties
        .iter()
        .find(|one| one.name == "reads");
    let given = |liars| {
        (property.unwrap().guarantee)(&FaultAssumptions::with_byzantine(&scenario, liars))
            .is_guaranteed()
    };
    assert!(given(0) && !given(1));
    document["settings"]["reply_quorum"] = true.into();
    let scenario = read(&document);
    let given = |liars| {
        (property.unwrap().guarantee)(&FaultAssumptions::with_byzantine(&scenario, liars))
            .is_guaranteed()
    };
    assert!(given(1) && !given(2));
}

/// Half of the requests are reads, and COMMITs have random delays.
#[test]
fn reads_are_linearizable_however_late_commits_come() {
    for seed in 1..=200 {
        let document = json!({ "seed": seed, "clients": 1 + seed % 3,
            "workload": { "requests": 50, "gap_ms": 0, "reads_per_mille": 500 },
            "latency": { "model": "exponential", "mean_ms": 40 },
            "settings": { "tentative": true, "read_only": true, "view_timeout_ms": 2000 },
            "until_ms": 60_000 });
        checked_report(&document);
    }
}

/// Describes any view change or unanswered request in a fault-free run.
fn anomaly(document: &Value) -> Option<String> {
    let scenario: Scenario = read(document);
    let world = run(&scenario);
    let view = quorumscope_testkit::replicas(world.as_ref())
        .map(|node| world.summary(node).round)
        .max();
    let asked = || world.event_log().requests.iter().flatten();
    let open = asked().filter(|asked| asked.response.is_none()).count();
    let made = asked().count();
    let wanted = usize::from(scenario.membership.clients())
        * scenario.workload.number("requests").unwrap_or(0) as usize;
    (view != Some(0) || open > 0 || made < wanted)
        .then(|| format!("view {view:?}, {made} of {wanted} asked, {open} unanswered: {document}"))
}

fn fault_free(clients: u64, settings: &Value, seed: u64) -> Value {
    json!({ "clients": clients, "seed": seed, "settings": settings,
        "workload": { "requests": 3, "gap_ms": 0 }, "until_ms": 600_000 })
}

/// Returns combinations of window and batch size, of which the first is the default.
fn window_settings() -> Vec<Value> {
    let smallest = |batch| json!({ "checkpoint_interval": 1, "window": 1, "batch": batch });
    let small = |interval, window, batch| {
        json!({ "checkpoint_interval": interval,
        "window": window, "batch": batch })
    };
    vec![
        json!({}),
        smallest(1),
        smallest(2),
        smallest(7),
        smallest(64),
        small(1, 2, 1),
        small(2, 2, 1),
        small(3, 4, 2),
        small(10, 10, 1),
        json!({ "batch": 4 }),
    ]
}

#[test]
fn calm_runs_change_no_view() {
    for name in ["calm-and-busy", "nineteen-clients"] {
        assert_eq!(anomaly(&case(name)), None, "{name}");
    }
    for settings in window_settings() {
        for (clients, seed) in [(1, 1), (2, 2), (9, 3), (30, 4), (64, 5)] {
            assert_eq!(anomaly(&fault_free(clients, &settings, seed)), None);
        }
    }
}

/// Tests that take minutes, so only `cargo xtask weekly tests` runs them.
mod weekly {
    use super::*;

    /// Checks the scenarios, or an even sample of `WEEKLY_PERCENT` percent of them.
    #[expect(clippy::disallowed_methods, reason = "the task sets the size of a run")]
    fn assert_calm(documents: &[Value]) {
        let percent =
            std::env::var("WEEKLY_PERCENT").map_or(100, |text| text.parse().expect("a number"));
        for (index, document) in documents.iter().enumerate() {
            if index * percent % 100 < percent {
                assert_eq!(anomaly(document), None);
            }
        }
    }

    #[test]
    #[ignore = "weekly: every number of clients up to 64, thirty seeds each"]
    fn calm_runs_change_no_view_whatever_the_clients_window_batch_and_seed() {
        let mut documents = Vec::new();
        for clients in 1..=64 {
            for settings in window_settings() {
                for seed in 1..=30 {
                    documents.push(fault_free(clients, &settings, seed));
                }
            }
        }
        assert_calm(&documents);
    }

    #[test]
    #[ignore = "weekly: clusters of all sizes, and latencies from even to memoryless"]
    fn calm_runs_change_no_view_in_any_cluster_with_short_delays() {
        let mut documents = Vec::new();
        let latencies = [
            json!({ "model": "constant", "ms": 1 }),
            json!({ "model": "uniform", "min_ms": 20, "max_ms": 60 }),
            json!({ "model": "exponential", "min_ms": 1, "mean_ms": 5 }),
            json!({ "model": "normal", "mean_ms": 10, "sd_ms": 5 }),
        ];
        for (nodes, seed) in [1, 2, 3, 4, 5, 7, 10, 13].into_iter().zip(1..) {
            for (latency, settings) in latencies
                .iter()
                .flat_map(|l| window_settings().into_iter().map(move |s| (l, s)))
            {
                for clients in [1, 2, 3, 5, 8, 19, 30, 47, 64] {
                    let mut document = fault_free(clients, &settings, seed * 100 + clients);
                    document["nodes"] = nodes.into();
                    document["latency"] = latency.clone();
                    document["workload"] = json!({ "requests": 8, "gap_ms": clients % 3 * 20 });
                    documents.push(document);
                }
            }
        }
        assert_calm(&documents);
    }
}

/// A replica is isolated, and reconnected after the workload ends: a backup or a replaced primary,
/// with or without a missed checkpoint.
#[test]
fn status_lets_an_isolated_replica_catch_up_within_two_periods() {
    let heals = 3000;
    let period = 200;
    for (cut, requests) in [(3, 2), (0, 2), (1, 30), (0, 30)] {
        let document = json!({ "seed": 1, "latency": { "model": "constant", "ms": 5 },
            "workload": { "requests": requests, "gap_ms": 0 },
            "settings": { "status_ms": period },
            "until_ms": heals + 2 * period, "script": [
                { "until_ms": heals, "do": "cut", "from": cut, "both": true }] });
        let level = |document: &Value| {
            let world = run(&read(document));
            assert_eq!(broken(world.as_ref()), [""; 0]);
            [cut, 2].map(|node| {
                let sketch = world.summary(NodeId(node));
                (sketch.round, sketch.done)
            })
        };
        let [late, other] = level(&document);
        assert!(other.1 >= u64::from(requests > 0));
        assert_eq!(late, other, "replica {cut}, {requests} requests");
        let mut silent = document.clone();
        silent["settings"] = json!({});
        silent["until_ms"] = json!(20_000);
        let [late, other] = level(&silent);
        assert!(late.1 < other.1, "replica {cut} without status messages");
    }
}

/// A replica isolated after accepting a proposal sends VIEW-CHANGE. Although that is lost, it votes
/// in the old view no more, but still learns what executes there.
#[test]
fn status_keeps_a_replica_current_after_a_lone_view_change() {
    let world = run(&read(&json!({ "latency": { "model": "constant", "ms": 5 },
        "workload": { "gap_ms": 0 }, "settings": { "status_ms": 200 }, "until_ms": 3400,
        "script": [{ "at_ms": 12, "until_ms": 3000, "do": "cut", "from": 3, "both": true }] })));
    let seen = [3, 2].map(|node| world.summary(NodeId(node)));
    assert_eq!(
        seen.map(|sketch| (sketch.round, sketch.done)),
        [(1, 5), (0, 5)]
    );
}

/// Backups that reach only the primary time out, but gather no quorum. They retransmit VIEW-CHANGE,
/// so the links need only recover for one timeout.
#[test]
fn a_view_change_completes_after_links_recover() {
    let report = checked_report(&case("transient-links"));
    let first = latency(&report, 0, 0).expect("it is answered");
    assert!((2000.0..2060.0).contains(&first), "{first}");
    assert_eq!(latency(&report, 0, 4), Some(5.0));
}

/// The latency is the client's timeout and the first view's, then T, 2T and so on for each further
/// crashed primary, plus one delay per further view change and six for the rest (section 4.5.2).
#[test]
fn primaries_that_are_down_in_a_row_cost_timeouts_that_double() {
    for (nodes, down, answered) in [(4, 1, 156.0), (7, 2, 207.0), (10, 3, 308.0)] {
        let crash = |node: u64| json!({ "do": "crash", "node": node });
        let report = checked_report(&json!({ "nodes": nodes, "until_ms": 5000,
            "latency": { "model": "constant", "ms": 1 }, "workload": { "requests": 1 },
            "settings": { "view_timeout_ms": 50, "client_timeout_ms": 100 },
            "script": (0..down).map(crash).collect::<Value>() }));
        assert_eq!(latency(&report, 0, 0), Some(answered), "{down} of {nodes}");
    }
}

/// Returns whether liveness was checked against a time bound.
fn progress_is_checked(report: &Value) -> bool {
    let mut properties = report["properties"].as_array().into_iter().flatten();
    properties.any(|one| one["name"] == "progress" && one["judged"] == true)
}

/// Two requests with one timestamp cannot force a view change: once the proposed one executes, no
/// backup waits for the other.
#[test]
fn an_equivocating_client_forces_no_view_change() {
    for (nodes, seed) in [(4, 1), (4, 2), (7, 3), (10, 4), (13, 5)] {
        let report = checked_report(&json!({ "nodes": nodes, "clients": 2, "seed": seed,
            "workload": { "requests": 20, "gap_ms": 0 }, "until_ms": 60_000,
            "script": [{ "do": "corrupt", "node": nodes, "behaviour": "two-requests" }] }));
        assert!(views(&report).iter().all(|view| *view == 0), "{nodes}");
        assert!(latency(&report, 1, 19).is_some());
        assert!(progress_is_checked(&report), "{nodes}");
    }
}

/// A client whose requests half of the replicas cannot verify forces a view change per attempt, but
/// other clients' requests still execute.
#[test]
fn a_client_that_half_cannot_verify_delays_the_others_and_starves_none() {
    for (nodes, seed) in [(4, 1), (5, 2), (7, 3), (10, 4)] {
        let report = checked_report(&json!({ "nodes": nodes, "clients": 3, "seed": seed,
            "workload": { "requests": 10, "gap_ms": 0 }, "until_ms": 120_000,
            "script": [{ "do": "corrupt", "node": nodes, "behaviour": "unverifiable" }] }));
        assert!(views(&report).iter().any(|view| *view > 0), "{nodes}");
        assert!((1..3).all(|client| latency(&report, client, 9).is_some()));
        assert!(!progress_is_checked(&report), "{nodes}");
    }
}

/// Requests after a skipped sequence number commit but cannot execute. The next view fills the gap
/// with null requests and carries the rest over (section 4.4).
#[test]
fn a_gap_that_a_primary_leaves_is_filled_with_null() {
    let report = checked_report(&json!({ "until_ms": 5000,
        "latency": { "model": "constant", "ms": 1 }, "workload": { "requests": 1 },
        "settings": { "view_timeout_ms": 50, "client_timeout_ms": 100 },
        "script": [{ "do": "corrupt", "node": 0, "behaviour": "skipped-numbers" }] }));
    for replica in 1..4 {
        let executed = &report["replicas"][replica]["executed"];
        let values = [0, 1].map(|index| &executed[index]["value"]);
        assert_eq!(values, [&Value::Null, &json!("c4#1")], "{executed}");
    }
    assert_eq!(views(&report)[1..], [1, 1, 1]);
}

/// Returns the node and the sequence number of each application of a rule in a scenario's run.
fn applications(document: &Value, name: &str) -> Vec<(u16, u64)> {
    let world = recorded(&read(document));
    let events = world.event_log().events.iter();
    let applications = events.filter_map(|event| match event.kind {
        EventKind::RuleApplied(rule, label) if rule.name == name => {
            Some((event.node.0, label.sequence))
        }
        _ => None,
    });
    applications.collect()
}

/// This example is from ByzzFuzz. Votes must match the digest, so the shifted proposals gain no
/// votes.
#[test]
fn one_backup_that_gets_each_proposal_under_the_next_number_does_no_harm() {
    let mut document = case("next-number");
    let report = checked_report(&document);
    assert!(latency(&report, 0, 0).and(latency(&report, 0, 1)).is_some());
    let first = [(1, 1), (2, 1), (3, 2)];
    assert_eq!(applications(&document, "pre-prepared")[..3], first);
    document["script"] = json!([
        { "do": "corrupt", "node": 0, "behaviour": "puppet", "kinds": ["pre-prepare"], "to": [3] },
        { "at_ms": 11, "do": "dictate", "message": 0, "kinds": ["pre-prepare"], "to": 3,
            "choice": "next-number" }]);
    assert_eq!(applications(&document, "pre-prepared")[..3], first);
}

/// In vmware/concord-bft, pull request 50, an invalid certificate hid the valid ones.
#[test]
fn the_new_primary_ignores_a_view_change_whose_certificate_lacks_its_votes() {
    let mut document = case("false-prepared");
    assert_eq!(applications(&document, "reject-change"), [(1, 1)]);
    document["settings"] = json!({ "audit": true });
    let report = checked_report(&document);
    for replica in 0..3 {
        let first = &report["replicas"][replica]["executed"][0];
        assert_eq!(
            json!([first["sequence"], first["value"]]),
            json!([1, "c4#1"])
        );
    }
    assert_eq!(views(&report), [1, 1, 1, 1]);
    assert_eq!(
        report["accountability"]["culprits"],
        json!([3]),
        "it voted twice"
    );
    assert!(report["outcome"].to_string().contains("without proof"));
}

/// A quorum prepares client 4's request at number 1, but in different views, and client 5's request
/// takes that number in the end. A run in which client 5 simply asks first gives the right result.
#[test]
fn a_client_accepts_no_tentative_result_that_a_view_change_undoes() {
    let accepted = |document: &Value| {
        let world = run(&read(document));
        world.event_log().requests[4][0]
            .response
            .expect("a result")
            .1
    };
    let in_order = json!({ "clients": 2, "workload": { "requests": 0 }, "script": [
        { "do": "request", "client": 5 }, { "at_ms": 500, "do": "request", "client": 4 }] });
    for name in ["tentative-views", "tentative-no-traitor"] {
        assert_eq!(accepted(&case(name)), accepted(&in_order), "{name}");
    }
}

/// All replicas forget the prepared request, and execute the client's next one in its place.
#[test]
fn a_tentative_result_whose_request_is_dropped_is_a_wrong_reply() {
    let mut script = vec![json!({ "do": "cut", "kinds": ["commit"], "until_ms": 100 })];
    let amnesia = |node| json!({ "at_ms": 50, "do": "restart", "node": node, "keeps": "nothing" });
    script.extend((0..4).map(amnesia));
    let report = report_on(
        &json!({ "latency": { "model": "constant", "ms": 1 }, "script": script,
        "settings": { "tentative": true }, "workload": { "requests": 2, "gap_ms": 200 } }),
    );
    assert_eq!(verdict(&report, "answer"), ("violated", false));
}

#[test]
fn a_tentative_result_leaves_answer_unchecked_until_its_request_commits() {
    for (cut_until, status) in [(100, "holds"), (60_000, "not-checked")] {
        let report = report_on(&json!({ "until_ms": 20_000,
            "latency": { "model": "constant", "ms": 1 },
            "settings": { "tentative": true, "status_ms": 300 }, "workload": { "requests": 1 },
            "script": [{ "do": "cut", "kinds": ["commit"], "until_ms": cut_until }] }));
        assert!(latency(&report, 0, 0).is_some());
        assert_eq!(verdict(&report, "answer"), (status, true));
    }
}

/// A single batch gives nearly every request a tentative result before any of them commits.
#[test]
fn answer_stays_unchecked_if_tentative_results_were_too_many_to_keep() {
    for (concurrency, status) in [(3, "holds"), (5, "not-checked")] {
        let report = report_on(&json!({ "clients": 64,
            "latency": { "model": "constant", "ms": 1 },
            "settings": { "tentative": true, "batch": 400, "window": 1, "checkpoint_interval": 1 },
            "workload": { "requests": concurrency, "concurrency": concurrency, "gap_ms": 0 },
            "script": [{ "do": "slow", "kinds": ["commit"], "extra_ms": 20 }] }));
        assert_eq!(verdict(&report, "answer"), (status, true));
    }
}
