//! Tests each rule with a run whose results are computed by hand. The latency is 1 ms and the
//! service time 10 ms.

use super::{latencies, metric, near, recorded, rule_times, send_times, sent};
use quorumscope_engine::declarations::chart::{ChartShape, ChartSource};
use quorumscope_engine::declarations::common_charts::RATES;
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::World;
use serde_json::{Value, json};

/// Returns a workload in which each client sends one request, all within a few microseconds.
fn at_once() -> Value {
    json!({ "requests": 1, "arrivals": "even", "rate_per_s": 1_000_000 })
}

/// Returns a workload of requests at an even rate.
fn even(rate: u32, requests: u32) -> Value {
    json!({ "requests": requests, "arrivals": "even", "rate_per_s": rate })
}

/// Rounds durations to whole milliseconds and sorts them in ascending order.
fn rounded(mut spans: Vec<f64>) -> Vec<u64> {
    spans.sort_by(f64::total_cmp);
    spans.iter().map(|ms| ms.round() as u64).collect()
}

fn processed(world: &dyn World, node: u16) -> u64 {
    world.summary(NodeId(node)).done
}

/// Returns the times at which a balancer took a server out of rotation (`on`) or put one back.
fn suspicion_times(world: &dyn World, on: bool) -> Vec<f64> {
    super::event_times(
        world,
        |event| matches!(event.kind, EventKind::Claimed(Claim::Suspects { on: is, .. }) if is == on),
    )
}

#[test]
fn a_direct_request_takes_two_messages_and_a_balanced_one_four() {
    for (balancers, messages, delay) in [(0, 2, 12), (1, 4, 14)] {
        let world = recorded(&json!({ "cast": { "balancers": balancers, "clients": 1 },
            "workload": { "requests": 1 } }));
        assert_eq!(world.stats().total_sent(), messages);
        assert_eq!(rounded(latencies(&*world)), [delay]);
    }
}

#[test]
fn client_i_uses_server_i_mod_n() {
    let world = recorded(
        &json!({ "cast": { "balancers": 0, "servers": 3, "clients": 4 },
        "workload": { "requests": 1 } }),
    );
    let done = [0, 1, 2].map(|node| processed(&*world, node));
    assert_eq!(done, [2, 1, 1]);
}

#[test]
fn a_server_processes_one_request_per_core_in_fifo_order() {
    for (cores, delays) in [(1, [14, 24, 34, 44]), (2, [14, 14, 24, 24])] {
        let world = recorded(&json!({ "cast": { "servers": 1 }, "workload": at_once(),
            "settings": { "cores": cores } }));
        assert_eq!(rounded(latencies(&*world)), delays);
    }
}

#[test]
fn the_list_of_server_speeds_repeats() {
    let world = recorded(&json!({ "workload": at_once(),
        "settings": { "speeds_per_mille": [1000, 500] } }));
    assert_eq!(rounded(latencies(&*world)), [14, 14, 24, 24]);
}

#[test]
fn the_central_queue_dispatches_only_to_idle_servers() {
    let world = recorded(&json!({ "cast": { "servers": 2 }, "workload": at_once(),
        "settings": { "policy": "central" } }));
    // The balancer knows that a server is idle when it has its result: two hops later.
    assert_eq!(rounded(latencies(&*world)), [14, 14, 26, 26]);
}

/// The balancer relies on its own count of outstanding jobs. The first result is lost, but that job
/// has expired when the second request arrives.
#[test]
fn abandoned_requests_do_not_block_the_central_queue() {
    let world = recorded(&json!({ "cast": { "servers": 1, "clients": 1 },
        "workload": { "requests": 10, "gap_ms": 0 },
        "settings": { "policy": "central", "timeout_ms": 50, "attempts": 1 },
        "script": [{ "do": "omit", "kinds": ["result"], "until_ms": 20 }] }));
    assert_eq!(latencies(&*world).len(), 9);
}

#[test]
fn arrivals_in_phase_with_round_robin_pin_each_client_to_one_server() {
    let servers_of = |servers: u16| {
        let world = recorded(&json!({ "cast": { "servers": servers }, "workload": even(100, 40) }));
        let mut pairs = std::collections::BTreeSet::new();
        for event in &world.event_log().events {
            if let EventKind::Claimed(Claim::Worked { op }) = &event.kind {
                pairs.insert((op.client, event.node));
            }
        }
        pairs.len()
    };
    // Each of the four clients reaches only one of four servers, but all of five.
    assert_eq!((servers_of(4), servers_of(5)), (4, 20));
}

#[test]
fn fastest_weights_by_speed_and_round_robin_does_not() {
    let done = |policy: &str| {
        let world = recorded(
            &json!({ "cast": { "servers": 2 }, "workload": even(150, 75),
            "settings": { "policy": policy, "speeds_per_mille": [3000, 1000] } }),
        );
        (processed(&*world, 1), processed(&*world, 2))
    };
    let (fast, slow) = done("fastest");
    assert!(fast > 4 * slow, "{fast} and {slow}");
    let (fast, slow) = done("round-robin");
    assert_eq!(fast, slow);
}

#[test]
fn fan_out_dispatches_to_all_and_waits_for_the_needed_replies() {
    let fan = |settings: Value| {
        recorded(
            &json!({ "cast": { "clients": 1 }, "workload": { "requests": 1 },
            "settings": settings }),
        )
    };
    let speeds = json!([1000, 500, 250, 125]);
    let all = fan(json!({ "policy": "fan-out", "speeds_per_mille": speeds }));
    assert_eq!(
        (all.stats().total_sent(), rounded(latencies(&*all))),
        (10, vec![84])
    );
    let two = fan(json!({ "policy": "fan-out", "speeds_per_mille": speeds, "wait_for": 2 }));
    assert_eq!(
        (two.stats().total_sent(), rounded(latencies(&*two))),
        (10, vec![24])
    );
    assert_eq!(metric(&*two, "wasted"), 2.0);
    // Each server processes its own part once, so no work is duplicated.
    assert_eq!(quorumscope_testkit::broken(&*all), [""; 0]);
}

#[test]
fn retries_back_off_exponentially() {
    let world = recorded(
        &json!({ "cast": { "balancers": 0, "servers": 1, "clients": 1 },
        "workload": { "requests": 1 }, "script": [{ "do": "crash", "node": 0 }],
        "settings": { "timeout_ms": 100, "attempts": 4, "backoff_ms": 50 } }),
    );
    assert_eq!(send_times(&*world, "request"), [0.0, 150.0, 350.0, 650.0]);
    assert_eq!(rule_times(&*world, "give-up"), [750.0]);
}

#[test]
fn a_retry_costs_a_token_and_requests_earn_them() {
    let retries = |budget: Value| {
        let world = recorded(
            &json!({ "cast": { "balancers": 0, "servers": 1, "clients": 1 },
            "workload": even(10, 100), "script": [{ "do": "crash", "node": 0 }],
            "settings": { "timeout_ms": 50, "attempts": 3, "budget_per_mille": budget } }),
        );
        metric(&*world, "retries")
    };
    assert_eq!(retries(json!(null)), 200.0);
    assert_eq!(retries(json!(100)), 10.0);
    assert_eq!(retries(json!(0)), 0.0);
}

#[test]
fn no_more_than_ten_tokens_are_kept() {
    // The first 200 requests fill the bucket to its limit of 10 tokens. The next 60 fail: the first
    // earns nothing, as the bucket is full, and the others earn 5.9 tokens.
    let world = recorded(
        &json!({ "cast": { "balancers": 0, "servers": 1, "clients": 1 },
        "workload": even(10, 260), "script": [{ "at_ms": 19_950, "do": "crash", "node": 0 }],
        "settings": { "timeout_ms": 50, "attempts": 2, "budget_per_mille": 100 },
        "until_ms": 40_000 }),
    );
    assert_eq!(
        (metric(&*world, "answered"), metric(&*world, "retries")),
        (200.0, 15.0)
    );
}

#[test]
fn a_full_queue_rejects_requests() {
    let world = recorded(
        &json!({ "cast": { "servers": 1, "clients": 3 }, "workload": at_once(),
        "settings": { "queue": 1 } }),
    );
    assert_eq!(
        (metric(&*world, "answered"), metric(&*world, "failed")),
        (2.0, 1.0)
    );
    // The rejection takes two messages: server to balancer, and balancer to client.
    assert_eq!(sent(&*world, "busy"), 2);
    let central = recorded(
        &json!({ "cast": { "servers": 1, "clients": 3 }, "workload": at_once(),
        "settings": { "queue": 1, "policy": "central" } }),
    );
    assert_eq!(
        (metric(&*central, "answered"), sent(&*central, "busy")),
        (2.0, 1)
    );
}

#[test]
fn an_expired_request_is_dropped_at_the_head_of_the_queue() {
    let world = recorded(&json!({ "cast": { "servers": 1 }, "workload": at_once(),
        "settings": { "drop_after_ms": 15 } }));
    assert_eq!(rounded(latencies(&*world)), [14, 24]);
    // The third and fourth requests both reach the head of the queue after 20 ms.
    assert_eq!(rule_times(&*world, "too-old").len(), 2);
}

#[test]
fn abandoned_requests_are_still_processed() {
    let world = recorded(&json!({ "cast": { "servers": 1 }, "workload": at_once(),
        "settings": { "timeout_ms": 20 } }));
    assert_eq!(
        (metric(&*world, "answered"), metric(&*world, "failed")),
        (1.0, 3.0)
    );
    assert_eq!((processed(&*world, 1), metric(&*world, "wasted")), (4, 3.0));
}

#[test]
fn a_server_leaves_the_rotation_after_three_missed_health_checks() {
    for (crash, out) in [(1234.0, 1600.0), (1200.5, 1500.0), (1201.0, 1500.0)] {
        let world = recorded(&json!({ "workload": { "requests": 0 }, "until_ms": 5000,
            "settings": { "probe_ms": 100 }, "script": [
                { "at_ms": crash, "do": "crash", "node": 1 },
                { "at_ms": 2050, "do": "restart", "node": 1 }] }));
        assert_eq!(suspicion_times(&*world, true), [out], "crash at {crash}");
        // Health checks are sent at 2100 and 2200 ms; the second reply arrives two hops later.
        assert_eq!(suspicion_times(&*world, false), [2202.0]);
    }
}

#[test]
fn a_server_out_of_rotation_gets_no_requests() {
    let world = recorded(
        &json!({ "cast": { "servers": 2 }, "workload": even(100, 100),
        "settings": { "probe_ms": 100 }, "script": [{ "do": "crash", "node": 1 }] }),
    );
    // The server leaves the rotation at 300 ms; until then every second request is lost.
    assert_eq!(metric(&*world, "failed"), 15.0);
    assert_eq!(metric(&*world, "answered"), 385.0);
}

#[test]
fn a_hedge_goes_to_another_server_and_the_first_result_wins() {
    let world = recorded(&json!({ "cast": { "servers": 2, "clients": 1 },
        "workload": { "requests": 1, "work_ms": 100 },
        "settings": { "hedge_ms": 30, "speeds_per_mille": [100, 1000] } }));
    assert_eq!(send_times(&*world, "dispatch"), [1.0, 31.0]);
    // The latency adds up one hop to the balancer, the 30 ms hedge delay, one hop to the server,
    // 100 ms of work, and two hops back.
    assert_eq!(rounded(latencies(&*world)), [134]);
    assert_eq!(
        (metric(&*world, "hedges"), metric(&*world, "wasted")),
        (1.0, 1.0)
    );
}

#[test]
fn updates_are_shared_and_optionally_relayed() {
    let shares = |share: &str, servers: u64| {
        let world = recorded(
            &json!({ "cast": { "servers": servers }, "settings": { "share": share },
            "workload": { "requests": 3 } }),
        );
        sent(&*world, "share")
    };
    for n in [2, 3, 5] {
        assert_eq!(shares("none", n), 0);
        assert_eq!(shares("tell", n), 12 * (n - 1));
        assert_eq!(shares("tell-all", n), 12 * n * (n - 1));
    }
}

#[test]
fn scaling_out_is_immediate_and_scaling_in_delayed() {
    let world = recorded(&json!({ "cast": { "servers": 8 }, "until_ms": 30_000,
        "workload": even(18, 500),
        "settings": { "scale_every_ms": 1000, "target": 10, "boot_ms": 1500, "cool_ms": 4000,
            "start_servers": 2 },
        "script": [{ "at_ms": 5000, "until_ms": 10_000, "do": "surge", "per_mille": 3200 }] }));
    // 57 requests per second need six servers, from the first full second of the spike on.
    let grown = rule_times(&*world, "grow");
    let shrunk = rule_times(&*world, "shrink");
    assert!(
        (6000.0..=7000.0).contains(&grown[grown.len() - 1]),
        "{grown:?}"
    );
    assert_eq!(sent(&*world, "start"), 4);
    assert_eq!(rule_times(&*world, "ready")[0], grown[0] + 1.0 + 1500.0);
    // The last recommendation of six servers is at 10 s; the cooldown ends 4 s later.
    assert!((13_000.0..=15_000.0).contains(&shrunk[0]), "{shrunk:?}");
    let max = shrunk[shrunk.len() - 1] - grown[0];
    let min = shrunk[0] - grown[grown.len() - 1];
    let base = 2.0 * 30_000.0;
    let billed = metric(&*world, "rented_ms");
    assert!(
        (base + 4.0 * min..=base + 4.0 * max).contains(&billed),
        "{billed}"
    );
}

#[test]
fn autoscaling_tolerates_a_deviation_of_ten_percent() {
    for (rate, changes) in [(20, 0), (21, 0), (22, 0), (23, 1), (19, 0), (18, 0)] {
        let world = recorded(&json!({ "cast": { "servers": 8 }, "until_ms": 9_500,
            "workload": even(rate, 1000),
            "settings": { "scale_every_ms": 1000, "target": 10, "start_servers": 2 } }));
        assert_eq!(
            rule_times(&*world, "grow").len(),
            changes,
            "{rate} a second"
        );
    }
}

#[test]
fn a_provider_call_does_not_occupy_a_server_core() {
    let world = recorded(
        &json!({ "cast": { "servers": 1, "providers": 1 }, "workload": at_once(),
        "settings": { "provider_ms": 5, "cores": 1 } }),
    );
    // The provider call adds two hops and 5 ms, during which the server processes the next request.
    assert_eq!(rounded(latencies(&*world)), [21, 31, 41, 51]);
}

#[test]
fn a_provider_timeout_causes_failover_then_fallback_or_rejection() {
    let outcomes = |providers: u16, fallback: bool| {
        let crashes: Vec<Value> = (5..5 + providers)
            .map(|node| json!({ "do": "crash", "node": node }))
            .collect();
        let one = json!({ "do": "crash", "node": 5 });
        let script = if providers == 2 && !fallback {
            json!([one])
        } else {
            json!(crashes)
        };
        let world = recorded(&json!({ "cast": { "providers": providers, "clients": 1 },
            "workload": { "requests": 1 }, "script": script,
            "settings": { "call_timeout_ms": 100, "fallback": fallback } }));
        ["answered", "degraded", "failed"].map(|name| metric(&*world, name) as u32)
    };
    assert_eq!(outcomes(1, false), [0, 0, 1]);
    assert_eq!(outcomes(1, true), [0, 1, 0]);
    assert_eq!(outcomes(2, false), [1, 0, 0]);
    assert_eq!(outcomes(2, true), [0, 1, 0]);
}

#[test]
fn a_breaker_opens_after_consecutive_timeouts_and_one_reply_closes_it() {
    let world = recorded(
        &json!({ "cast": { "servers": 1, "providers": 1, "clients": 1 },
        "workload": even(20, 200), "until_ms": 9_000,
        "settings": { "call_timeout_ms": 100, "fallback": true, "breaker": 3, "open_ms": 1000 },
        "script": [{ "at_ms": 1000, "do": "crash", "node": 2 },
            { "at_ms": 4000, "do": "restart", "node": 2 }] }),
    );
    let opened = rule_times(&*world, "open");
    let closed = rule_times(&*world, "close");
    // The third timeout opens the breaker; each trial then times out, until 4 s.
    assert!(near(opened[0], 1212.0, 0.05), "{opened:?}");
    assert_eq!((opened.len(), closed.len()), (3, 1));
    let calls = send_times(&*world, "call").into_iter();
    let trials = calls
        .filter(|at| (opened[0]..closed[0]).contains(at))
        .count();
    // Two calls were in flight before the breaker opened.
    assert_eq!(trials, 3, "{opened:?} {closed:?}");
}

#[test]
fn a_client_fails_over_only_once_per_balancer_crash() {
    let world = recorded(&json!({ "cast": { "balancers": 2, "clients": 2 },
        "workload": even(100, 100), "settings": { "timeout_ms": 200, "attempts": 2 },
        "script": [{ "at_ms": 500, "do": "crash", "node": 0 }] }));
    assert_eq!(rule_times(&*world, "other-door").len(), 1);
    assert_eq!(metric(&*world, "failed"), 0.0);
}

#[test]
fn a_closed_loop_hides_the_wait_that_an_open_one_shows() {
    let tail = |workload: Value| {
        let world = recorded(
            &json!({ "cast": { "servers": 1, "clients": 1 }, "workload": workload,
            "settings": { "timeout_ms": 60_000 }, "script": [
                { "at_ms": 1000, "until_ms": 2000, "do": "weaken", "node": 1, "per_mille": 1 }] }),
        );
        metric(&*world, "latency_p90_ms")
    };
    // Both workloads send 20 requests per second without faults; the server stalls for 1 s.
    let closed = tail(json!({ "requests": 80, "gap_ms": 36 }));
    let open = tail(even(20, 80));
    assert!(closed < 20.0 && open > 500.0, "{closed} and {open}");
}

#[test]
fn a_stalled_server_causes_rejections_with_least_loaded_and_round_robin() {
    let rejected = |policy: &str| {
        let world = recorded(
            &json!({ "cast": { "servers": 4 }, "workload": even(340, 500),
            "settings": { "policy": policy, "queue": 2 },
            "script": [{ "do": "weaken", "node": 4, "per_mille": 1 }] }),
        );
        metric(&*world, "refused")
    };
    let least_loaded = rejected("least-loaded");
    let round_robin = rejected("round-robin");
    assert!(
        least_loaded > 0.0 && round_robin > 0.0,
        "{least_loaded} and {round_robin}"
    );
}

#[test]
fn the_load_chart_tells_fallbacks_from_failures() {
    let legend = |fallback: bool| {
        let world = recorded(&json!({
            "cast": { "servers": 1, "providers": 1 },
            "workload": even(20, 10),
            "settings": { "timeout_ms": 1000, "fallback": fallback },
            "script": [{ "do": "crash", "node": 2 }],
        }));
        let ChartSource::Run(plot) = RATES.plot else {
            panic!("the chart plots a run")
        };
        let ChartShape::Curves(chart) = plot(&*world).shape else {
            panic!("the chart has curves")
        };
        let has = |name| chart.curves.iter().any(|curve| curve.key.name == name);
        (has("fallbacks"), has("failed"))
    };
    assert_eq!(
        [legend(true), legend(false)],
        [(true, false), (false, true)]
    );
}
