//! Tests what messages cost: processing time, bandwidth, sizes, and several requests in flight.

mod concurrency;
mod rates;
mod throughput;

use quorumscope_engine::analysis::verdict::verdicts;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::property::PropertyStatus;
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::model::workload::has_sizes;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::{DropReason, EventKind};
use quorumscope_engine::world::{Device, World, open};
use quorumscope_explain::outcome;
use quorumscope_export::{link, source, yaml};
use quorumscope_systems::known;
use quorumscope_tests::channels::{recorded, with};
use quorumscope_tests::sample;
use quorumscope_tests::{read, report_on, run};
use serde_json::json;

/// Returns the systems whose messages have sizes.
fn sized() -> Vec<&'static Spec> {
    let all = Vec::from_iter(known().into_iter().filter(|spec| has_sizes(spec.workload)));
    assert_eq!(all.len(), 4);
    all
}

/// Returns the scenario that a link's query describes.
fn linked(query: &str) -> Scenario {
    let (scenario, notices) = link::read_query(&link::query_of(&format!("?{query}")));
    assert_eq!(notices, [], "{query}");
    scenario
}

/// Returns the guaranteed properties that a run violates.
fn false_alarms(world: &dyn World) -> Vec<&'static str> {
    let all = world.properties().iter().zip(verdicts(world));
    let wrong = all.filter(|(status, verdict)| !status.holds() && verdict.given.is_guaranteed());
    wrong.map(|pair| pair.0.promise.name).collect()
}

#[test]
fn every_server_of_every_system_handles_one_message_at_a_time() {
    let time = Span::from_ms(3);
    for spec in known() {
        let scenario = linked(&format!(
            "protocol={}&processing_ms=3&until=3000",
            spec.name
        ));
        let world = recorded(&scenario);
        let mut last = vec![Time::ZERO; scenario.servers().into()];
        let log = world.event_log();
        for event in log
            .events
            .iter()
            .filter(|event| matches!(event.kind, EventKind::Delivered(_)))
        {
            let waits = log.waits(event.id);
            let Some(last) = last.get_mut(event.node.index()) else {
                assert_eq!(waits, Default::default(), "{}: clients are free", spec.name);
                continue;
            };
            let gap = event.at.since(std::mem::replace(last, event.at));
            assert!(
                gap == time || gap > time && waits.receiver_queue == Span::ZERO,
                "{}: {event:?}",
                spec.name
            );
            assert_eq!(waits.processing, time, "{}", spec.name);
        }
        assert!(
            last.iter().any(|instant| *instant > Time::ZERO),
            "{}",
            spec.name
        );
    }
}

#[test]
fn the_fields_survive_a_file_or_are_refused_with_the_systems_that_have_them() {
    let names = Vec::from_iter(sized().iter().map(|spec| spec.name)).join(", ");
    for spec in known() {
        for (name, value) in [
            ("processing_ms", "0.25"),
            ("bandwidth_mbit", "2.5"),
            ("request_bytes", "9"),
            ("concurrency", "2"),
        ] {
            let query = format!("?protocol={}&{name}={value}", spec.name);
            let (scenario, notices) = link::read_query(&link::query_of(&query));
            let typed = source::scenario(&format!("protocol: {}\n{name}: {value}", spec.name));
            if name == "processing_ms" || has_sizes(spec.workload) {
                assert!(
                    yaml::write(&scenario).contains(&format!("{name}: {value}")),
                    "{query}"
                );
                assert_eq!(read(&scenario.canonical()), scenario);
                assert_eq!(typed.unwrap(), scenario);
            } else {
                assert!(notices[0].message.contains(&names), "{query}: {notices:?}");
                assert!(typed.unwrap_err().to_string().contains(&names), "{query}");
            }
        }
    }
    assert_eq!(
        linked("processing_ms=0&bandwidth_mbit=unlimited"),
        Scenario::default()
    );
    for bad in [
        json!(0),
        json!(-1),
        json!(0.0001),
        json!(1e7),
        json!("fast"),
    ] {
        let problem = Scenario::from_value(&json!({ "bandwidth_mbit": bad })).unwrap_err();
        assert_eq!(problem.path, "bandwidth_mbit");
    }
}

/// A PRE-PREPARE of 1,000 bytes takes 8 ms, and the first leaves at 10 ms.
const SLOW_UPLINK: &str = "latency=10&bandwidth_mbit=1&request_bytes=872&requests=1";

fn proposal_arrivals(world: &dyn World) -> Vec<f64> {
    let events = world.event_log().events.iter();
    let proposals = events.filter(
        |event| matches!(event.kind, EventKind::Delivered(event) if event.kind == 1 && event.label.view == 0),
    );
    proposals.map(|proposal| proposal.at.ms()).collect()
}

#[test]
fn an_uplink_sends_one_copy_after_another_and_a_crash_loses_the_rest() {
    for fifo in [false, true] {
        let scenario = linked(&format!("{SLOW_UPLINK}&fifo={fifo}"));
        assert_eq!(proposal_arrivals(&*recorded(&scenario)), [28.0, 36.0, 44.0]);
        let crash = json!({ "script": [{ "at_ms": 20, "do": "crash", "node": 0 }] });
        let world = recorded(&read(&with(scenario.canonical(), &crash)));
        assert_eq!(proposal_arrivals(&*world), [28.0]);
        assert_eq!(world.stats().dropped[DropReason::Silent as usize], 2);
    }
}

#[test]
fn a_restart_empties_the_inbox_and_a_snapshot_restores_it() {
    let restart = json!({ "script": [{ "at_ms": 30, "do": "restart", "node": 0 }, { "at_ms": 35, "do": "heal" }] });
    let scenario = read(&with(
        linked("latency=10&processing_ms=100&clients=8").canonical(),
        &restart,
    ));
    let queued = |world: &dyn World| world.usage(NodeId(0), Device::Processor).unwrap().queued;
    let mut world = open(&scenario);
    world.run_until(Time(20_000), u64::MAX);
    let snapshot = world.save();
    world.run_until(Time(40_000), u64::MAX);
    assert_eq!(
        (queued(&*world), world.in_flight_count()),
        (0, world.stats().total_sent() as usize - 8)
    );
    world.load(&snapshot);
    assert_eq!(queued(&*world), 8);
    world.run_until(Time::NEVER, u64::MAX);
    assert_eq!(world.trace_hash(), run(&scenario).trace_hash());
}

#[test]
fn the_outcome_names_the_bottleneck() {
    let load = "gap=0&requests=96&concurrency=32&latency=5";
    for (query, kind, node) in [
        (format!("{load}&processing_ms=1"), "processor", Some(0)),
        (
            format!("{load}&bandwidth_mbit=10&request_bytes=5000"),
            "uplink",
            Some(0),
        ),
        (
            format!("{load}&protocol=hotstuff&n=31&processing_ms=1&client_timeout_ms=9000"),
            "processor",
            None,
        ),
        (format!("{load}&protocol=hotstuff"), "rounds", None),
        (format!("{load}&concurrency=2"), "client", None),
        (
            "protocol=hotstuff&arrivals=even&rate_per_s=20&requests=100&latency=10".into(),
            "client",
            None,
        ),
        (
            "arrivals=even&rate_per_s=2&processing_ms=1".into(),
            "none",
            None,
        ),
    ] {
        let outcome = report_on(&linked(&query).canonical())["outcome"].take();
        let found = &outcome["bottleneck"];
        assert_eq!(
            (found["kind"].as_str(), found["node"].as_u64()),
            (Some(kind), node),
            "{query}: {outcome}"
        );
        assert!(
            outcome["says"]
                .as_str()
                .unwrap()
                .contains(found["says"].as_str().unwrap())
        );
    }
    assert!(report_on(&json!({}))["outcome"].get("bottleneck").is_none());
}

#[test]
fn overload_ends_at_the_time_limit_with_its_reason_and_no_violation() {
    for spec in sized() {
        let load =
            "arrivals=even&rate_per_s=100&requests=99&concurrency=99&processing_ms=100&until=3000";
        let world = run(&linked(&format!("protocol={}&{load}", spec.name)));
        assert!(
            world.properties().iter().all(PropertyStatus::holds),
            "{}",
            spec.name
        );
        let says = outcome::explain_blocking(&*world).unwrap().text();
        assert!(
            says.contains("is overloaded: it still has"),
            "{}: {says}",
            spec.name
        );
    }
}

#[test]
#[ignore = "slow tier"]
fn queues_violate_no_guaranteed_property_of_any_preset() {
    let mut alarms = Vec::new();
    // A user's program has every guarantee, and some presets show a faulty one.
    let is_faulty = |preset: &&Preset| {
        preset.scenario().spec.is_programmable() && !preset.expects.breaks.is_empty()
    };
    for preset in sample::presets()
        .into_iter()
        .filter(|preset| !is_faulty(preset))
    {
        for time in [0.5, 8.0, 150.0] {
            let document = with(
                preset.scenario().canonical(),
                &json!({ "processing_ms": time }),
            );
            let mut world = open(&read(&document));
            let steps = if world.scenario().spec.is_programmable() {
                1_000
            } else {
                30_000
            };
            world.run_until(Time::NEVER, steps);
            alarms.extend(
                false_alarms(&*world)
                    .iter()
                    .map(|property| format!("{} {time} {property}", preset.name)),
            );
        }
    }
    assert_eq!(alarms, [""; 0]);
}
