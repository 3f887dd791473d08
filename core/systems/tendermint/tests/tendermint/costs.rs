//! Tests Tendermint's formulas for cost and latency, against values written out by hand and against
//! simulated runs.

use super::document;
use quorumscope_tendermint::SYSTEM;
use quorumscope_testkit::assertions::{metric, sent};
use quorumscope_testkit::short_runs::{act, with};
use quorumscope_testkit::{read, run};
use serde_json::{Value, json};

fn predicted(document: &Value, name: &str) -> Option<f64> {
    let form = SYSTEM.closed_forms.iter().find(|form| form.metric == name);
    (form.expect(name).predict)(&read(document))
}

fn cluster(n: u64, delay: u64, requests: u64, dead: &[u16]) -> Value {
    let script = dead.iter().map(|node| act(0, "crash", *node)).collect();
    let document = with(
        with(document(json!({}), script), "nodes", n),
        "latency.ms",
        delay,
    );
    with(document, "workload.requests", requests)
}

#[test]
fn a_height_takes_one_proposal_two_votes_of_everybody_and_three_delays() {
    for (n, delay) in [(4, 10), (5, 7), (7, 30), (13, 1), (100, 10), (130, 10)] {
        let document = cluster(n, delay, 2, &[]);
        let world = run(&read(&document));
        let each = ["request", "proposal", "prevote", "precommit", "reply"];
        let each = each.map(|kind| sent(&*world, kind) / 2);
        assert_eq!(each, [n, n - 1, n * (n - 1), n * (n - 1), n]);
        assert_eq!(
            world.event_log().executed[0][0].at.0,
            (1 + 3) * delay * 1000
        );
        for (name, value) in [
            ("messages_per_answer", each.iter().sum()),
            ("latency_mean_ms", 5 * delay),
        ] {
            assert_eq!(metric(&*world, name), value as f64, "{name} of {n}");
            assert_eq!(predicted(&document, name), Some(value as f64));
        }
    }
}

#[test]
fn each_dead_proposer_adds_its_round_at_every_nth_height() {
    let round = |r: u64, delay: u64| 400 + 150 + 2 * r * 50 + 2 * delay;
    for delay in [1, 10, 90] {
        for (n, requests, dead, added) in [
            (4, 1, &[0][..], round(0, delay)),
            (4, 9, &[0], 3 * round(0, delay)),
            (4, 3, &[3], 0),
            (7, 1, &[0, 1], round(0, delay) + round(1, delay)),
            (7, 2, &[0, 1], 2 * round(0, delay) + round(1, delay)),
        ] {
            let document = cluster(n, delay, requests, dead);
            let mean = (5 * delay * requests + added) as f64 / requests as f64;
            assert_eq!(
                metric(&*run(&read(&document)), "latency_mean_ms"),
                mean,
                "{document}"
            );
            assert_eq!(predicted(&document, "latency_mean_ms"), Some(mean));
        }
    }
}

#[test]
fn a_closed_form_is_silent_outside_its_assumptions() {
    let plain = || cluster(4, 10, 1, &[]);
    for document in [
        cluster(2, 10, 1, &[]),
        cluster(4, 400, 1, &[]),
        cluster(4, 10, 0, &[]),
        cluster(4, 10, 1, &[0, 1]),
        with(plain(), "clients", 2),
        with(plain(), "until_ms", 40),
        with(plain(), "script", json!([act(15, "crash", 0)])),
        with(plain(), "settings.broken", "decides-on-polka"),
        with(
            plain(),
            "latency",
            json!({ "model": "uniform", "min_ms": 1, "max_ms": 9 }),
        ),
    ] {
        for form in SYSTEM.closed_forms {
            assert_eq!(predicted(&document, form.metric), None, "{document}");
        }
    }
    for setting in ["settings.gossip_ms", "settings.client_timeout_ms"] {
        assert_eq!(
            predicted(&with(plain(), setting, 20), "messages_per_answer"),
            None
        );
    }
}
