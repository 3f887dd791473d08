//! Tests pBFT's successors: their quorums, what a crash costs them, and the lies that their checks
//! defeat.

use quorumscope_engine::world::World;
use quorumscope_export::link;
use quorumscope_export::report::report;
use quorumscope_systems::attack::with_traitors;
use quorumscope_testkit::assertions::metric;
use quorumscope_testkit::short_runs::act;
use quorumscope_tests::inspect::latencies;
use quorumscope_tests::{broken, read, run};
use serde_json::{Value, json};

const SUCCESSORS: [&str; 2] = ["tendermint", "hotstuff"];

fn attacked(protocol: &str, n: usize, f: usize, behaviour: &str) -> Box<dyn World> {
    let (plain, _) = link::open(&format!("?protocol={protocol}&n={n}&latency=10")).expect("a link");
    run(&with_traitors(&plain, f, behaviour))
}

#[test]
fn exactly_a_third_can_halt_the_chain_but_not_fork_it() {
    for protocol in SUCCESSORS {
        for f in 1..=3 {
            let silent = attacked(protocol, 3 * f, f, "silent");
            assert_eq!(
                report(&*silent)["outcome"]["kind"],
                "no-quorum",
                "{protocol}, f = {f}"
            );
            let two_faced = attacked(protocol, 3 * f, f, "two-faced");
            assert!(
                !broken(&*two_faced).contains(&"agreement"),
                "{protocol}, f = {f}"
            );
        }
        assert!(broken(&*attacked(protocol, 6, 4, "two-faced")).contains(&"agreement"));
    }
}

#[test]
fn the_outcome_names_the_check_that_defeated_a_lie() {
    for (protocols, behaviour, check) in [
        (&SUCCESSORS[..], "out-of-turn", "whose turn it is"),
        (&SUCCESSORS, "invalid-block", "checks every request"),
        (&SUCCESSORS, "corrupt-reply", "nodes that agree"),
        (&SUCCESSORS, "replay", "counts each voter once"),
        (&["tendermint"], "false-polka", "signed prevotes"),
        (
            &["tendermint"],
            "reject-blocks",
            "the other validators supplied",
        ),
    ] {
        for (protocol, (n, f)) in protocols
            .iter()
            .flat_map(|protocol| [(protocol, (4, 1)), (protocol, (7, 2))])
        {
            let outcome = report(&*attacked(protocol, n, f, behaviour))["outcome"].take();
            assert!(
                outcome["kind"] == "tolerated" && outcome.to_string().contains(check),
                "{protocol}, {behaviour}: {outcome}"
            );
        }
    }
}

#[test]
fn false_replies_of_more_than_f_deceive_the_client() {
    for protocol in SUCCESSORS {
        assert_eq!(
            broken(&*attacked(protocol, 4, 3, "corrupt-reply")),
            ["answer"]
        );
    }
}

#[test]
fn tendermint_rejects_an_invalid_block_at_once_and_halts_if_a_third_reject_all() {
    // Five delays, three more for the failed round, and its vote timeout, but no propose timeout.
    assert_eq!(
        latencies(&*attacked("tendermint", 4, 1, "invalid-block"))[0],
        230.0
    );
    assert_eq!(
        latencies(&*attacked("tendermint", 6, 2, "reject-blocks")),
        [0.0; 0]
    );
}

fn assert_crash_costs_less(protocol: &str, settings: &Value, limit: f64) {
    // A proposal occupies the uplink for `ms`, and so for at most a quarter of the time.
    for (n, (ms, rate)) in [4, 7, 16]
        .into_iter()
        .flat_map(|n| [(n, (40, 4)), (n, (250, 1))])
    {
        let bytes = |script: &Value| {
            let document = json!({ "protocol": protocol, "settings": settings, "nodes": n,
                "latency": { "model": "constant", "ms": 5 },
                "bandwidth_mbit": 10, "until_ms": 120_000, "script": script,
                "workload": { "requests": 80, "arrivals": "even", "rate_per_s": rate,
                    "concurrency": 16, "request_bytes": ms * 1250 / (n - 1) } });
            let world = run(&read(&document));
            assert_eq!(metric(&*world, "answered"), 80.0, "{document}");
            metric(&*world, "bytes_per_answer")
        };
        let fault_free = bytes(&json!([]));
        let crash = |node| act(1000, "crash", node);
        for script in [
            json!([crash(0)]),
            json!([crash(3)]),
            json!([crash(3), act(60_000 / rate, "restart", 3)]),
        ] {
            let factor = bytes(&script) / fault_free;
            assert!(
                factor < limit,
                "{protocol}: {factor} with n = {n}, {ms} ms and {script}"
            );
        }
    }
}

#[test]
fn a_light_load_is_served_despite_a_crash_with_few_more_bytes() {
    assert_crash_costs_less("tendermint", &json!({}), 2.0);
    for variant in ["chained", "basic"] {
        assert_crash_costs_less("hotstuff", &json!({ "variant": variant }), 3.0);
    }
}
