//! An outcome is about the subject of its run, and its sentences read the run's own settings.

use super::evidence::{at, check};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_explain::outcome;
use quorumscope_export::link;
use quorumscope_testkit::{read, run};
use serde_json::json;

#[test]
fn what_is_given_up_by_design_hides_no_fault_and_no_failed_request() {
    let service = "?preset=one-slow-server";
    let cache = "?preset=hit-miss-stale";
    check(service, &[], "requests-failed", "No duplicate work", &[]);
    check(
        service,
        &[at(1500, "crash", 0)],
        "requests-failed",
        "0 crashed at",
        &[],
    );
    check(cache, &[], "violated", "older versions", &[]);
    check(
        cache,
        &[at(700, "crash", 0)],
        "requests-failed",
        "0 crashed at",
        &[],
    );
}

#[test]
fn no_title_says_that_a_violated_run_held() {
    for preset in ["nakamoto-selfish", "one-false-clock"] {
        let (scenario, _) = link::open(&format!("?preset={preset}")).unwrap();
        let outcome = outcome::explain_blocking(&*run(&scenario)).unwrap();
        assert!(outcome.text().contains("was violated"), "{preset}");
        assert_eq!(outcome.title(), "Violation by design");
    }
}

#[test]
fn duplicate_work_leads_only_where_it_does_harm() {
    check("?preset=rpc-at-least-once", &[], "violated", "", &[]);
    check(
        "?preset=rpc-idempotent",
        &[],
        "tolerated",
        "design accepts",
        &[],
    );
}

#[test]
fn a_sentence_takes_no_default_for_a_fact() {
    let split = |groups| [json!({ "do": "partition", "groups": groups })];
    check(
        "?protocol=service&scale_every_ms=1000&probe_ms=200&requests=30",
        &[at(2000, "crash", 1)],
        "violated",
        "Autoscaling",
        &["load balancer"],
    );
    check(
        "?protocol=raft",
        &split(json!([[0, 1], [2, 3], [4]])),
        "no-quorum",
        "3 groups",
        &["separated"],
    );
    check(
        "?n=6&f=2&attack=corrupt-reply&reply_quorum=true",
        &[],
        "unguaranteed",
        "",
        &["could fool it", "from 2"],
    );
    let withhold = json!({ "do": "corrupt", "node": 0, "behaviour": "withhold", "to": [2, 3] });
    check(
        "?protocol=generals&algorithm=sm",
        &[withhold],
        "tolerated",
        "relays",
        &["forge"],
    );
    check(
        "?protocol=paxos&n=4&quorum=2&starters=2",
        &split(json!([[0, 1, 4], [2, 3, 5]])),
        "violated",
        "With a quorum of 3",
        &[],
    );
}

#[test]
fn a_client_in_the_minority_is_told_beside_the_new_leader() {
    let split =
        [json!({ "at_ms": 2000, "do": "partition", "groups": [["leader", "follower", 5]] })];
    for said in ["Client 5 reaches only 2 of 5", "as the leader, in term 2"] {
        check(
            "?protocol=raft&clients=2&requests=10",
            &split,
            "no-quorum",
            said,
            &[],
        );
    }
}

#[test]
fn a_run_that_is_merely_out_of_time_blames_no_setting() {
    let query = "?n=7&processing_ms=0.8&arrivals=even&rate_per_s=40&requests=100";
    check(
        query,
        &[],
        "out-of-time",
        "time limit",
        &["7 replicas", "no processing time"],
    );
}

#[test]
fn split_brain_is_no_design_even_if_the_timeouts_alone_cause_it() {
    check(
        "?protocol=election&latency=150..450",
        &[at(1200, "isolate", 3)],
        "violated",
        "",
        &["accepts"],
    );
}

#[test]
fn a_fault_that_heals_after_the_violation_is_named_with_its_end() {
    let limited = json!({ "at_ms": 500, "do": "isolate", "node": 0, "until_ms": 2000 });
    let healed = [
        at(500, "isolate", 0),
        json!({ "at_ms": 2000, "do": "heal" }),
    ];
    for script in [&[limited][..], &healed] {
        check(
            "?protocol=detector",
            script,
            "violated",
            "between 500 ms and 2 s",
            &["starting at"],
        );
    }
}

#[test]
fn the_crash_of_any_client_during_its_last_request_is_not_tolerated() {
    let mut tried = 0;
    for spec in quorumscope_systems::known() {
        let default = quorumscope_engine::scenario::Scenario::of(spec);
        if default.clients() > 0
            && default.workload.number("requests") > Some(0)
            && !spec.is_programmable()
        {
            let crash = [json!({ "at_ms": 1, "do": "crash", "node": default.servers() })];
            for clients in [1, 2] {
                let link = format!("?protocol={}&requests=1&clients={clients}", spec.name);
                check(&link, &crash, "stuck", "is down", &[]);
            }
            tried += 1;
        }
    }
    assert!(tried >= 4, "{tried}");
}

#[test]
fn a_steady_load_goes_on_while_a_client_is_up() {
    let link = "?clients=2&requests=300";
    let crashes = [at(15, "crash", 4), at(15, "crash", 5)];
    check(link, &crashes[..1], "tolerated", "Client 4 crashed", &[]);
    check(link, &crashes, "stuck", "down", &[]);
}

#[test]
fn a_client_that_is_cut_off_is_not_down() {
    let isolated = [at(0, "isolate", 4)];
    let said = "is cut off, so it gets no response";
    let unsaid = &["is down"];
    check("?protocol=pbft", &isolated, "stuck", said, unsaid);
}

#[test]
fn a_result_that_counts_the_live_nodes_is_followed_by_the_crash() {
    let query = "?protocol=election&n=13";
    let crash = [at(0, "crash", 1)];
    check(
        query,
        &crash,
        "tolerated",
        "Node 1 crashed at the start",
        &[],
    );
}

#[test]
fn the_steps_and_the_reason_name_the_same_half() {
    for groups in [json!([[0, 1], [2, 3]]), json!([[2, 3], [0, 1]])] {
        let scenario = read(&json!({ "script": [{ "do": "partition", "groups": groups }] }));
        assert_eq!(scenario.script[0].subjects(), [NodeId(2), NodeId(3)]);
        let outcome = outcome::explain_blocking(&*run(&scenario)).unwrap();
        assert!(outcome.text().contains("separated replicas 2 and 3 from"));
    }
}
