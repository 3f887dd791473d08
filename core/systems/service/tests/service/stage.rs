//! Tests that the service's node cards, message labels and headline figures match the simulation
//! state.

use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::chart::{ChartShape, ChartSource};
use quorumscope_engine::declarations::metric::issued_requests;
use quorumscope_engine::declarations::opening::OpeningPanel;
use quorumscope_engine::drawing::stage::{Card, Cells, Fill, Hue, Row, duration};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::registry::presets::find;
use quorumscope_engine::trace::event_log::RequestRecord;
use quorumscope_engine::world::{World, open};
use quorumscope_service::SYSTEM;
use quorumscope_testkit::assertions::metric;
use quorumscope_testkit::inspect::{advance, alert, card, figure};
use quorumscope_testkit::{finish, read};
use serde_json::{Value, json};

fn at(preset: &str, ms: u64) -> Box<dyn World> {
    modified_at(preset, &json!({}), ms)
}

/// Returns the run of a preset at the time `ms`, with some fields of its document replaced.
fn modified_at(preset: &str, fields: &Value, ms: u64) -> Box<dyn World> {
    let document = find(preset).expect("a preset").document;
    let mut document: Value = serde_json::from_str(document).expect("JSON");
    for (name, value) in fields.as_object().expect("fields") {
        document[name] = value.clone();
    }
    let mut world = open(&read(&document));
    advance(world.as_mut(), ms);
    world
}

fn cells(card: &Card) -> &Cells {
    let found = card.rows.iter().find_map(|row| match row {
        Row::Cells(cells) => Some(cells),
        _ => None,
    });
    found.expect("a row of cells")
}

fn labels(world: &dyn World) -> Vec<(String, Option<Hue>)> {
    let mut all = Vec::new();
    world.in_flight(&mut |flight| {
        let label = world.visuals().label(&flight.transit);
        all.push((label.text.full, label.hue));
    });
    all
}

#[test]
fn queues_have_the_length_that_the_nodes_report() {
    for (preset, nodes) in [
        ("old-and-new", 1..5),
        ("short-queue", 1..5),
        ("four-machines-one-queue", 0..1),
        ("four-are-best", 1..5),
    ] {
        let mut world = at(preset, 0);
        let mut longest = 0;
        for ms in (250..5000).step_by(250) {
            advance(world.as_mut(), ms);
            for node in nodes.clone() {
                let card = card(world.as_ref(), node);
                let row = cells(&card);
                let taken = row.cells.iter().filter(|cell| cell.fill == Fill::Solid);
                let waiting = world.summary(NodeId(node)).waiting as usize;
                assert_eq!(taken.count() + row.more, waiting, "{preset} at {ms}");
                longest = longest.max(waiting);
            }
        }
        assert!(longest > 3, "{preset}");
    }
}

#[test]
fn a_request_is_abandoned_once_it_has_completed_and_only_the_observer_knows() {
    let world = at("one-slow-server", 2410);
    let completed =
        |request: &&RequestRecord| request.response.is_some() || request.failed.is_some();
    let completed = issued_requests(world.as_ref()).filter(completed);
    let completed: Vec<String> = completed.map(|request| request.op.to_string()).collect();
    // The node's details list the request in service first.
    let queue = world.details(NodeId(3)).waiting.split_off(1);
    let expected: Vec<bool> = queue.iter().map(|op| completed.contains(op)).collect();
    let mut card = card(world.as_ref(), 3);
    let flags = cells(&card).cells.iter().map(|cell| cell.flag.is_some());
    assert_eq!(flags.collect::<Vec<_>>(), expected);
    let count = expected.iter().filter(|abandoned| **abandoned).count();
    assert!(count > 5 && count < queue.len());
    assert_eq!(cells(&card).label.full, "abandoned");
    card.conceal();
    assert!(!card.spoken().contains("abandoned"));
    let row = &cells(&card).cells;
    assert!(row.iter().all(|cell| *cell == row[0]));
}

#[test]
fn rates_are_those_of_the_last_second() {
    for (preset, ms) in [
        ("one-slow-server", 3000),
        ("retry-storm", 6000),
        ("rush-hour", 12_000),
        ("door-falls", 6000),
    ] {
        let mut world = at(preset, ms - 1000);
        let totals = |world: &dyn World| {
            let value = |name| metric(world, name);
            [value("asked") + value("retries"), value("answered")]
        };
        let before = totals(world.as_ref());
        advance(world.as_mut(), ms);
        let after = totals(world.as_ref());
        let retries = world.scenario().settings.number("attempts") > Some(1);
        let offered = if retries {
            "offered + retries"
        } else {
            "offered"
        };
        let served = match preset {
            "one-slow-server" | "rush-hour" => "recent throughput",
            _ => "goodput",
        };
        for (index, label) in [offered, served].into_iter().enumerate() {
            let shown = figure(world.as_ref(), label).replace(" /s", "");
            let error = shown.parse::<f64>().unwrap() - (after[index] - before[index]);
            // An event at the very end of a second belongs to the next.
            assert!(error.abs() <= 1.0, "{preset}: {label} {shown}");
        }
        let failed = metric(world.as_ref(), "failed");
        assert_eq!(figure(world.as_ref(), "failed"), failed.to_string());
    }
}

#[test]
fn the_latency_figure_includes_slow_responses_and_nothing_of_the_future() {
    let mut world = at("one-door", 3000);
    let p99 = Span((metric(world.as_ref(), "latency_p99_ms") * 1000.0).round() as u64);
    assert_eq!(figure(world.as_ref(), "recent p99"), duration(p99));
    let snapshot = world.save();
    let shown = world.visuals().headline();
    finish(world.as_mut());
    world.load(&snapshot);
    assert_eq!(world.visuals().headline(), shown);
    let backlog = figure(at("old-and-new", 9000).as_ref(), "recent p99");
    assert!(backlog.ends_with(" s"), "{backlog}");
}

#[test]
fn the_figures_of_a_finished_run_describe_all_of_it() {
    // Twice the server's capacity for 5 s; health checks go on long after the last response.
    let document = json!({ "protocol": "service", "cast": { "servers": 1, "clients": 1 },
        "latency": { "model": "constant", "ms": 1 },
        "settings": { "timeout_ms": 60_000, "probe_ms": 1000 },
        "workload": { "requests": 200, "arrivals": "even", "rate_per_s": 40, "work_ms": 50 } });
    let mut world = open(&read(&document));
    advance(world.as_mut(), 20_000);
    let world = world.as_ref();
    assert_eq!(figure(world, "mean offered"), "40 /s");
    assert_eq!(figure(world, "throughput"), "20 /s");
    let p99 = Span((metric(world, "latency_p99_ms") * 1000.0).round() as u64);
    assert_eq!(figure(world, "overall p99"), duration(p99));
}

#[test]
fn cards_show_speeds_health_breakers_and_autoscaling() {
    for (preset, ms, node, expected) in [
        ("old-and-new", 1000, 3, "speed ×0.5"),
        ("retry-storm", 3000, 1, "speed ×0.02"),
        ("one-door", 1000, 0, "4 of 4 healthy"),
        ("one-door", 2500, 0, "S2 out of rotation"),
        ("with-a-breaker", 1000, 1, "breaker closed"),
        ("with-a-breaker", 3000, 1, "breaker open"),
        ("rush-hour", 12_000, 4, "booting"),
        ("rush-hour", 12_000, 10, "off"),
        // The server has done a fifth of its first request, which arrived at 166.7 ms and takes 500
        // ms.
        ("one-slow-server", 267, 3, "job progress: 20 %"),
    ] {
        let spoken = card(at(preset, ms).as_ref(), node).spoken();
        assert!(spoken.contains(expected), "{preset} at {ms}: {spoken}");
    }
    let mut slowed = card(at("retry-storm", 3000).as_ref(), 1);
    slowed.conceal();
    assert!(!slowed.spoken().contains("speed"));
    let script = json!({ "script": [{ "at_ms": 2000, "do": "crash", "node": 3 }] });
    let crashed = card(modified_at("one-slow-server", &script, 2100).as_ref(), 3);
    assert!(cells(&crashed).cells.is_empty() && !crashed.spoken().contains('%'));
}

#[test]
fn the_alert_names_the_cause_of_a_stall_and_no_other_preset_raises_it() {
    for preset in SYSTEM.presets {
        let cause = match preset.name {
            "door-falls" => "No load balancer",
            "not-my-machine" | "delegation" | "provider" => "No external provider",
            "retry-storm" | "short-queue" | "one-server-storm" => "retry storm",
            "one-attempt" | "retry-budget" => "overloaded",
            "availability"
            | "always-broken"
            | "often-and-short"
            | "seldom-and-long"
            | "often-or-seldom"
            | "exponential-backoff" => {
                continue;
            }
            _ => "",
        };
        let mut world = at(preset.name, 1000);
        assert_eq!(alert(world.as_ref()), "", "{}", preset.name);
        advance(world.as_mut(), 3900);
        let text = alert(world.as_ref());
        let matches = text.contains(cause) && text.is_empty() == cause.is_empty();
        assert!(matches, "{}: {text}", preset.name);
    }
    assert_eq!(alert(at("one-attempt", 9000).as_ref()), "");
    let script = json!({ "script": [{ "do": "crash", "node": 7 }] });
    let text = alert(modified_at("slowest-of-a-hundred", &script, 500).as_ref());
    assert!(text.contains("needs 100 servers, but reaches only 99"));
    let script =
        json!({ "script": [{ "do": "partition", "groups": [[0, 4, 5, 6, 7], [1, 2, 3]] }] });
    let text = alert(modified_at("one-slow-server", &script, 500).as_ref());
    assert!(text.contains("No request can get through"), "{text}");
}

#[test]
fn the_default_chart_shows_a_steady_load_and_responses_that_fall_short_of_it() {
    let OpeningPanel::Chart(index) = registry::system("service").opening().panel else {
        panic!("the opening has a chart");
    };
    let ChartSource::Run(plot) = SYSTEM.charts[usize::from(index)].plot else {
        panic!("it is a chart of the run");
    };
    let ChartShape::Curves(chart) = plot(at("one-slow-server", 4000).as_ref()).shape else {
        panic!("it has curves");
    };
    let rates = |name| {
        let curve = chart.curves.iter().find(|curve| curve.key.name == name);
        let later = curve.unwrap().points.iter().filter(|(ms, _)| *ms > 1000.0);
        later.map(|(_, rate)| *rate).collect::<Vec<_>>()
    };
    let offered = rates("offered");
    let answered = rates("goodput");
    assert!(offered.len() > 10 && offered.iter().all(|rate| (rate - 30.0).abs() < 1.5));
    assert!(answered.iter().sum::<f64>() < 0.93 * offered.iter().sum::<f64>());
}

#[test]
fn one_slow_server_shows_a_queue_retries_and_abandoned_requests_within_ten_seconds() {
    let opening = registry::system("service").opening();
    let preset = "one-slow-server";
    let ms = opening.speed.unwrap() as u64 * 10;
    let world = at(preset, ms);
    let slow = card(world.as_ref(), 3);
    assert!(cells(&slow).cells.len() >= 5 && slow.spoken().contains("abandoned"));
    let labels = labels(world.as_ref());
    assert!(labels.contains(&("retry 1".into(), Some(Hue::ORANGE))));
    assert!(labels.contains(&("request".into(), Some(Hue::BLUE))));
    let surge = json!({ "script": [{ "do": "surge", "per_mille": 3000 }] });
    let surged = modified_at(preset, &surge, 2000);
    assert!(surged.summary(NodeId(1)).waiting > 5, "a load spike shows");
    let settings = json!({ "policy": "least-loaded", "speeds_per_mille": [1000, 1000, 100] });
    let balanced = modified_at(preset, &json!({ "settings": settings }), 8000);
    assert!(balanced.summary(NodeId(3)).waiting < 5);
}

#[test]
fn a_few_requests_are_counted_and_have_no_rate_or_percentile() {
    let document = json!({ "protocol": "service",
        "cast": { "balancers": 0, "servers": 1, "clients": 1 },
        "settings": { "timeout_ms": 200, "attempts": 2 }, "workload": { "requests": 0 },
        "script": [{ "do": "cut", "from": 1, "until_ms": 100 }, { "at_ms": 20, "do": "request" }] });
    let mut world = open(&read(&document));
    for (ms, answered) in [(150, "0"), (1000, "1")] {
        advance(world.as_mut(), ms);
        let world = world.as_ref();
        assert_eq!(figure(world, "requests"), "1");
        assert_eq!(figure(world, "answered"), answered);
        let shown = format!("{:?} {:?}", world.visuals().headline(), card(world, 1));
        assert!(!shown.contains("/s") && !shown.contains("p99"), "{shown}");
    }
}
