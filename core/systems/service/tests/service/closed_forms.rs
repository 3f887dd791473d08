//! Long runs with zero network latency, compared with closed forms from queueing theory and
//! probability.

use super::{latencies, metric, near, scenario, sent};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::chart::ChartSource;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_testkit::run;
use serde_json::{Value, json};

/// Returns a workload of Poisson arrivals, with exponential service times of mean 10 ms.
fn poisson_workload(rate: u32, clients: u32, all: u32) -> Value {
    json!({ "requests": all / clients, "arrivals": "poisson", "rate_per_s": rate,
        "work": "exponential" })
}

fn long_run([membership, workload, settings, script]: &[Value; 4]) -> Box<dyn World> {
    run(&scenario(
        &json!({ "cast": membership, "workload": workload, "settings": settings,
        "script": script, "latency": { "model": "constant", "ms": 0 },
        "until_ms": 1_000_000_000 }),
    ))
}

/// The sample size that gives a mean within 6 %.
const SAMPLES: u32 = 200_000;

/// Returns the mean latency at 80 % utilisation.
fn mean_latency(membership: Value, settings: Value, servers: u32) -> f64 {
    let mut settings = settings;
    settings["timeout_ms"] = json!(1_000_000);
    let clients = membership["clients"].as_u64().expect("clients") as u32;
    let workload = poisson_workload(80 * servers, clients, SAMPLES);
    let world = long_run(&[membership, workload, settings, json!([])]);
    assert_eq!(metric(&*world, "answered"), f64::from(SAMPLES));
    assert_eq!(quorumscope_testkit::broken(&*world), [""; 0]);
    // Little's law: L = λW.
    let in_system = metric(&*world, "in_system");
    let latency = metric(&*world, "latency_mean_ms");
    let arrivals = f64::from(SAMPLES) / world.now().ms();
    assert!(near(in_system, arrivals * latency, 1e-9));
    assert!(near(
        metric(&*world, "answered_per_s"),
        arrivals * 1000.0,
        0.01
    ));
    latency
}

/// Returns the probability of waiting, by the Erlang C formula, with `n` servers at utilisation
/// `r`.
fn erlang_c(n: u32, r: f64) -> f64 {
    let a = r * f64::from(n);
    let term = |k: u32| (1..=k).fold(1.0, |product, i| product * a / f64::from(i));
    let waits = term(n) / (1.0 - r);
    waits / ((0..n).map(term).sum::<f64>() + waits)
}

#[test]
fn erlang_c_matches_known_values() {
    let c = erlang_c(4, 0.8);
    assert!(near(c / (400.0 - 320.0) * 1000.0 + 10.0, 17.46, 0.001));
}

#[test]
fn scaling_up_beats_a_shared_queue_which_beats_separate_queues() {
    let ten = |servers: u32| json!({ "servers": servers, "clients": 10 });
    let up = mean_latency(ten(1), json!({ "speeds_per_mille": 4000 }), 4);
    let out = mean_latency(ten(4), json!({ "policy": "central" }), 4);
    let cores = mean_latency(ten(1), json!({ "cores": 4 }), 4);
    let at_random = mean_latency(ten(4), json!({ "policy": "random" }), 4);
    let separate = mean_latency(
        json!({ "balancers": 0, "servers": 4, "clients": 8 }),
        json!({}),
        4,
    );
    let round_robin = mean_latency(ten(4), json!({}), 4);
    for (name, actual, expected) in [
        ("up", up, 12.5),
        ("one queue", out, 17.46),
        ("cores", cores, 17.46),
        ("random", at_random, 50.0),
        ("apart", separate, 50.0),
        ("round robin", round_robin, 32.67),
    ] {
        assert!(
            near(actual, expected, 0.06),
            "{name}: {actual}, not {expected}"
        );
    }
}

#[test]
fn two_choices_come_close_to_a_central_queue() {
    let actual = mean_latency(
        json!({ "servers": 100, "clients": 10 }),
        json!({ "policy": "two-choices" }),
        100,
    );
    assert!(near(actual, 19.5, 0.03), "{actual}");
}

#[test]
fn equal_shares_are_limited_by_the_slowest_server() {
    let throughput = |policy: &str| {
        // A closed loop without think time saturates the servers.
        let world = long_run(&[
            json!({ "servers": 4, "clients": 60 }),
            json!({ "requests": 200, "gap_ms": 0 }),
            json!({ "policy": policy, "speeds_per_mille": [1500, 1500, 500, 500],
                "timeout_ms": 1_000_000 }),
            json!([]),
        ]);
        metric(&*world, "answered_per_s")
    };
    let equal = throughput("round-robin");
    let by_speed = throughput("fastest");
    assert!(near(equal, 4.0 * 50.0, 0.03), "{equal}");
    assert!(near(by_speed, 400.0, 0.03), "{by_speed}");
}

/// Returns the throughput of servers that share state, in requests per second.
fn sharing_throughput(share: &str, servers: u32) -> f64 {
    let world = long_run(&[
        json!({ "servers": servers, "clients": 64 }),
        json!({ "requests": 60, "gap_ms": 0, "work_ms": 16 }),
        json!({ "policy": "least-loaded", "share": share, "timeout_ms": 1_000_000 }),
        json!([]),
    ]);
    metric(&*world, "answered_per_s")
}

#[test]
fn coordination_limits_and_then_reverses_scaling() {
    let work = 0.016;
    let update = 0.001;
    for n in [1, 2, 4, 8, 12] {
        let servers = f64::from(n);
        let one_to_all = servers / (work + (servers - 1.0) * update);
        let all_to_all = servers / (work + servers * (servers - 1.0) * update);
        let actual = (
            sharing_throughput("tell", n),
            sharing_throughput("tell-all", n),
        );
        assert!(
            near(actual.0, one_to_all, 0.05),
            "tell, {n}: {actual:?}, {one_to_all}"
        );
        assert!(
            near(actual.1, all_to_all, 0.05),
            "all, {n}: {actual:?}, {all_to_all}"
        );
    }
    // Throughput peaks at sqrt(service time / update cost) = 4 servers, and eight servers are only
    // as fast as two.
    let at = |n| sharing_throughput("tell-all", n);
    assert!(at(4) > at(3) && at(4) > at(5));
    assert!(near(at(8), at(2), 0.02));
}

#[test]
fn fan_out_has_the_latency_of_its_slowest_part() {
    let slow = |hedge: u32| {
        let world = long_run(&[
            json!({ "servers": 100 }),
            json!({ "requests": 500, "arrivals": "even", "rate_per_s": 4, "work": "two-point",
                "work_ms": 1, "slow_ms": 100, "slow_per_mille": 10 }),
            json!({ "policy": "fan-out", "hedge_ms": hedge }),
            json!([]),
        ]);
        let all = latencies(&*world);
        all.iter().filter(|ms| **ms > 90.0).count() as f64 / all.len() as f64
    };
    let plain = slow(0);
    let hedged = slow(10);
    assert!(near(plain, 0.634, 0.05), "{plain}");
    // A part and its hedge are both slow in 1 of 10,000 cases; equally often, the hedge queues
    // behind another slow part.
    assert!(hedged < 0.03, "{hedged}");
}

#[test]
fn retries_under_loss_follow_the_geometric_series() {
    let p: f64 = 0.3;
    for attempts in [1, 2, 4] {
        let world = long_run(&[
            json!({ "balancers": 0, "servers": 4, "clients": 10 }),
            json!({ "requests": 4000, "arrivals": "even", "rate_per_s": 200, "work_ms": 1 }),
            json!({ "timeout_ms": 100, "attempts": attempts }),
            json!([{ "do": "omit", "per_mille": 300, "kinds": ["request"] }]),
        ]);
        let issued = metric(&*world, "asked");
        let lost = libm::pow(p, f64::from(attempts));
        let requests = sent(&*world, "request") as f64 / issued;
        let answered = metric(&*world, "answered") / issued;
        assert!(near(requests, (1.0 - lost) / (1.0 - p), 0.01), "{requests}");
        assert!(near(answered, 1.0 - lost, 0.01), "{answered}");
    }
}

#[test]
fn a_retry_storm_persists_if_attempts_exceed_capacity() {
    let answered = |attempts: u32, rate: u32| {
        let slow: Vec<Value> = (1..=4)
            .map(|node| {
                json!({ "at_ms": 2000, "until_ms": 4000, "do": "weaken", "node": node,
                    "per_mille": 20 })
            })
            .collect();
        let world = long_run(&[
            json!({ "clients": 8 }),
            json!({ "requests": 30 * rate / 8, "arrivals": "poisson", "rate_per_s": rate }),
            json!({ "timeout_ms": 100, "attempts": attempts }),
            json!(slow),
        ]);
        let late = world.event_log().requests.iter().flatten();
        let late: Vec<_> = late.filter(|request| request.at.ms() > 20_000.0).collect();
        let got = late
            .iter()
            .filter(|request| request.response.is_some())
            .count();
        got as f64 / late.len() as f64
    };
    // The capacity is 400 requests per second. With 4 attempts each, 80 requests per second stay
    // below it, and 200 reach twice the capacity.
    assert!(answered(4, 80) > 0.99);
    assert!(answered(4, 200) < 0.01);
    assert!(answered(1, 200) > 0.99);
}

/// Returns a run with random crashes and no other fault.
fn with_random_crashes(
    servers: u32,
    mttf: u32,
    mttr: u32,
    seed: u32,
    until: u32,
) -> Box<dyn World> {
    let crashes = json!([{ "do": "wear", "mttf_ms": mttf, "mttr_ms": mttr }]);
    run(&scenario(
        &json!({ "cast": { "balancers": 0, "servers": servers },
        "workload": { "requests": 0 }, "script": crashes, "seed": seed, "until_ms": until }),
    ))
}

#[test]
fn availability_is_mttf_over_mttf_plus_mttr() {
    for (mttf, mttr) in [(900, 100), (1000, 1000), (100, 900)] {
        let up = metric(
            &*with_random_crashes(20, mttf, mttr, 3, 500_000),
            "availability",
        );
        let expected = f64::from(mttf) / f64::from(mttf + mttr);
        assert!(near(up, expected, 0.03), "{up}, not {expected}");
    }
}

#[test]
fn joint_availability_is_the_product_of_availabilities() {
    for (n, up) in [(5, 0.9), (30, 0.98), (100, 0.99)] {
        let mttr = (1000.0 * (1.0 - up) / up) as u32;
        let fields = json!({ "cast": { "balancers": 0, "servers": n }, "until_ms": 2_000_000,
            "workload": { "requests": 0 }, "script": [
                { "do": "wear", "mttf_ms": 1000, "mttr_ms": mttr }] });
        let mut world = super::open(&scenario(&fields));
        let mut all_up = 0;
        for sample in 1..=4000_u64 {
            world.run_until(Time(sample * 500_000), u64::MAX);
            let all = (0..n).all(|server| world.node_status(NodeId(server)).up);
            all_up += u32::from(all);
        }
        let up = 1000.0 / f64::from(1000 + mttr);
        let actual = f64::from(all_up) / 4000.0;
        let expected = libm::pow(up, n.into());
        assert!(
            near(actual, expected, 0.06),
            "{n}: {actual}, not {expected}"
        );
    }
}

#[test]
fn the_mean_time_to_the_first_of_n_failures_is_mttf_over_n() {
    let first = |servers: u32| -> f64 {
        let at = |seed| {
            let world = super::open(&scenario(&json!({
                "cast": { "balancers": 0, "servers": servers }, "workload": { "requests": 0 },
                "script": [{ "do": "wear", "mttf_ms": 1000, "mttr_ms": 1 }], "seed": seed })));
            first_crash(world)
        };
        (0..400).map(at).sum::<f64>() / 400.0
    };
    for n in [1, 10, 30] {
        let actual = first(n);
        let expected = 1000.0 / f64::from(n);
        assert!(
            near(actual, expected, 0.15),
            "{n}: {actual}, not {expected}"
        );
    }
}

/// Returns the time at which the first machine of a run goes down, in milliseconds.
fn first_crash(mut world: Box<dyn World>) -> f64 {
    while metric(&*world, "crashes") == 0.0 && world.step() {}
    world.now().ms()
}

#[test]
fn equal_availability_can_differ_in_reliability() {
    let reliability = |mttf: u32, mttr: u32| {
        let runs = (0..200).map(|seed| with_random_crashes(1, mttf, mttr, seed, 24_000));
        runs.filter(|world| metric(&**world, "crashes") == 0.0)
            .count() as f64
            / 200.0
    };
    // The runs model one day, with 1 s for each hour. They compare an MTTF of 1 h and an MTTR of
    // 3.6 s with an MTTF of 1000 h and an MTTR of 1 h.
    let often = reliability(1000, 1);
    let seldom = reliability(1_000_000, 1000);
    assert!(often < 0.01, "{often}");
    assert!(near(seldom, 0.976, 0.03), "{seldom}");
}

#[test]
fn parallel_availability_needs_failover_and_takes_either_spelling_of_the_servers() {
    let predicted = |settings: &Value, script: &Value| {
        let run = scenario(&json!({ "nodes": 2, "settings": settings, "script": script,
            "latency": { "model": "constant", "ms": 1 },
            "workload": { "arrivals": "even", "rate_per_s": 5, "work_ms": 1 } }));
        let mut forms = quorumscope_service::SYSTEM.closed_forms.iter();
        (forms
            .find(|form| form.metric == "service_availability")?
            .predict)(&run)
    };
    let wear = |key: &str, value: Value| json!({ "do": "wear", "mttf_ms": 15_000, "mttr_ms": 5000, key: value });
    let on = |nodes: &[u16]| Value::from_iter(nodes.iter().map(|node| wear("node", json!(node))));
    let failover = json!({ "attempts": 4, "timeout_ms": 20, "probe_ms": 100 });
    for script in [json!([wear("main_role", json!(true))]), on(&[1, 2])] {
        assert_eq!(predicted(&failover, &script), Some(0.9375));
        assert_eq!(
            predicted(&json!({ "attempts": 1, "timeout_ms": 20 }), &script),
            None
        );
    }
    for nodes in [&[1][..], &[1, 1], &[0, 1, 2]] {
        assert_eq!(predicted(&failover, &on(nodes)), None, "{nodes:?}");
    }
}

#[test]
fn the_latency_chart_has_a_model_of_a_central_queue_only_on_a_fast_network() {
    for (ms, has_model) in [(0, true), (2, false)] {
        let world = run(&scenario(
            &json!({ "nodes": 4, "settings": { "policy": "central" },
            "latency": { "model": "constant", "ms": ms }, "workload": poisson_workload(240, 4, 100) }),
        ));
        let mut charts = quorumscope_service::SYSTEM.charts.iter();
        let is_drawn = charts.any(|chart| match chart.plot {
            ChartSource::Run(plot) => format!("{:?}", plot(&*world)).contains("M/M/c"),
            _ => false,
        });
        assert_eq!(is_drawn, has_model, "{ms} ms");
    }
}
