//! Tests critical paths with worked examples, and checks that the segments of any response cover
//! its latency.

mod quorums;
mod waits;

use super::{part, whole};
use crate::goldens::systems::subject;
use quorumscope::soak::{self, Plan};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::{World, issued_requests, open};
use quorumscope_export::critical_path::{Paths, Segment, SegmentKind, SegmentSubject};
use quorumscope_export::{self as export, Stretch};
use quorumscope_systems as systems;
use quorumscope_tests::channels::{preset, recorded, with};
use serde_json::{Value, json};

const FORMAT: &str = "critical-path-csv";

/// Runs a document. Unless the document says otherwise, each client makes one request and messages
/// take 10 ms.
fn run(document: &Value) -> Box<dyn World> {
    let base = json!({ "latency": { "model": "constant", "ms": 10 }, "clients": 1,
        "workload": { "requests": 1 }, "until_ms": 10_000 });
    recorded(&Scenario::from_value(&with(base, document)).expect("a scenario"))
}

/// Returns the exported segments of a request, each with its kind, milliseconds, subject, nodes,
/// and the nodes that were not awaited.
fn path(document: &Value, request: &str) -> Vec<String> {
    path_in(&*run(document), request)
}

fn path_in(world: &dyn World, request: &str) -> Vec<String> {
    let table = whole(FORMAT, world);
    let rows = table.lines().map(|line| Vec::from_iter(line.split(',')));
    let line = |cells: Vec<&str>| {
        format!(
            "{} {} {} {}>{} {}",
            cells[1], cells[4], cells[5], cells[6], cells[7], cells[12]
        )
    };
    let own = rows.filter(|row| row[0] == request);
    own.map(|row| line(row).trim().into()).collect()
}

/// Asserts that a request's path has these segments in a row, with both sides of each quorum.
#[track_caller]
fn assert_passes(world: &dyn World, request: &str, expected: &[&str]) {
    let record = issued_requests(world).find(|record| record.op.to_string() == request);
    let path = Paths::between(world, Time::ZERO, Time::NEVER).of(record.expect("a request"));
    let line = |segment: &Segment| {
        let quorum = segment.quorum.iter().map(|quorum| {
            let [heard, not] = [&quorum.heard, &quorum.not_awaited]
                .map(|nodes| Vec::from_iter(nodes.iter().map(|node| node.0)));
            format!(" heard {heard:?} not {not:?}")
        });
        let kind = segment.kind.name();
        let ms = segment.span().ms();
        let [from, to] = segment.nodes;
        let subject = subject(world, segment);
        let quorum = String::from_iter(quorum);
        format!("{kind} {ms} {subject} {from}>{to}{quorum}")
    };
    let lines = Vec::from_iter(path.expect("a response").segments.iter().map(line));
    let mut parts = lines.windows(expected.len());
    assert!(
        parts.any(|part| part == expected),
        "{expected:#?} is not in {lines:#?}"
    );
}

fn four_regions() -> Value {
    json!({ "model": "regions", "jitter_ms": 0, "places": ["virginia", "oregon", "ireland", "sydney"] })
}

#[test]
fn no_quorum_waits_for_the_farthest_replica() {
    let expected = [
        "network 0.5 request 4>0",
        "network 33 pre-prepare 0>1",
        "network 62 prepare 1>2 3",
        "network 62 commit 2>1 3",
        "network 33 reply 1>4 2 3",
    ];
    assert_eq!(
        path(&json!({ "latency": four_regions() }), "c4#1"),
        expected
    );
}

#[test]
fn a_request_waits_at_its_client_for_the_one_before() {
    let document = json!({ "script": [{ "at_ms": 5, "do": "request" }] });
    let path = path(&document, "c4#2");
    assert_eq!(path[..2], ["queue 45 turn 4>4", "network 10 request 4>0"]);
    assert_eq!(path.len(), 6);
}

#[test]
fn the_work_of_other_requests_is_queueing() {
    let document = json!({ "protocol": "service", "cast": { "balancers": 0, "servers": 1 }, "clients": 3,
        "settings": { "policy": "by-name" },
        "workload": { "requests": 1, "arrivals": "closed", "work": "constant", "work_ms": 30 } });
    let expected = [
        "network 10 request 3>0",
        "queue 60 turn 0>0",
        "processing 30 work 0>0",
        "network 10 answer 0>3",
    ];
    assert_eq!(path(&document, "c3#1"), expected);
}

#[test]
fn a_request_is_queued_behind_the_batch_or_the_fetch_of_another() {
    let batched = path_in(&*recorded(&preset("one-batch")), "c7#1");
    assert_eq!(
        batched[..3],
        [
            "network 20 request 7>0",
            "queue 60 turn 0>0",
            "network 20 pre-prepare 0>1"
        ]
    );
    let coalesced = path_in(&*recorded(&preset("three-coalesced")), "c3#1");
    assert_eq!(
        coalesced,
        [
            "network 50 get 3>1",
            "queue 80 turn 1>1",
            "network 50 object 1>3"
        ]
    );
}

#[test]
fn a_periodic_timer_counts_from_the_arrival_of_the_request() {
    let document = json!({ "protocol": "store", "settings": { "mode": "primary", "ship_ms": 100 },
        "workload": { "requests": 1, "reads_per_mille": 0 } });
    let expected = [
        "network 10 write 3>0",
        "timer 90 ship 0>0",
        "network 10 append 0>1",
        "network 10 appended 1>0 2",
        "network 10 ack 0>3",
    ];
    assert_eq!(path(&document, "c3#1"), expected);
}

#[test]
fn a_timer_that_requests_share_counts_from_the_end_of_the_work() {
    let expected = ["processing 10 work 1>1", "timer 200 deadline 1>1"];
    assert_passes(&*recorded(&preset("second-provider")), "c7#21", &expected);
}

#[test]
fn a_failover_is_spent_on_timers() {
    let crash = json!({ "script": [{ "do": "crash", "node": 0 }], "workload": { "requests": 5 } });
    let expected = [
        "timer 1000 retry 4>4",
        "network 10 request 4>3",
        "timer 500 view 3>3",
        "network 10 view-change 3>1 0",
    ];
    assert_eq!(path(&crash, "c4#1")[..4], expected);
    // Here a retransmission arrives just as the view timer expires.
    let hotstuff = with(crash, &json!({ "protocol": "hotstuff" }));
    assert_eq!(
        path(&hotstuff, "c4#4")[..2],
        ["network 10 request 4>3", "timer 1000 view 3>3"]
    );
}

#[test]
fn a_leader_waits_for_a_majority_of_acknowledgements() {
    let document = json!({ "protocol": "raft", "workload": { "requests": 2 } });
    let expected = [
        "network 10 request 5>4",
        "network 10 append 4>1",
        "network 10 appended 1>4 2 3",
        "network 10 reply 4>5",
    ];
    assert_eq!(path(&document, "c5#2"), expected);
}

#[test]
fn a_crashed_client_waits_for_its_restart() {
    let document = json!({ "script": [{ "at_ms": 5, "do": "crash", "node": 4 },
        { "at_ms": 300, "do": "restart", "node": 4 }] });
    let expected = [
        "timer 300 action 4>4",
        "network 10 request 4>1",
        "network 10 reply 1>4 2 3",
    ];
    assert_eq!(path(&document, "c4#1"), expected);
}

#[test]
fn a_busy_server_queues_a_message_and_then_processes_it() {
    let path = path(&json!({ "processing_ms": 2, "clients": 3 }), "c6#1");
    assert_eq!(
        path[..3],
        [
            "network 10 request 6>0",
            "queue 4 request 0>0",
            "processing 2 request 0>0"
        ]
    );
}

#[test]
fn the_second_copy_of_a_proposal_waits_for_the_uplink() {
    let world = run(
        &json!({ "bandwidth_mbit": 8, "workload": { "requests": 1, "request_bytes": 50_000 } }),
    );
    let record = issued_requests(&*world).next().unwrap();
    let path = Paths::between(&*world, Time::ZERO, Time::NEVER)
        .of(record)
        .unwrap();
    // A copy takes 50 ms, and a little more for its header.
    let outline = |segment: &Segment| {
        (
            segment.kind.name(),
            segment.span().0 / 1000,
            segment.nodes.map(|node| node.0),
        )
    };
    let proposal = Vec::from_iter(path.segments[1..3].iter().map(outline));
    assert_eq!(proposal, [("queue", 50, [0, 0]), ("network", 60, [0, 2])]);
}

#[test]
fn only_responses_in_the_time_range_have_rows_and_their_paths_are_whole() {
    let world = run(&json!({ "workload": { "requests": 3, "gap_ms": 0 } }));
    let from = Time(90_000);
    let to = Time(120_000);
    let table = part(FORMAT, &*world, Stretch { from, to });
    let rows = Vec::from_iter(table.lines());
    assert!(rows[0].starts_with("request,kind,from_ms,to_ms,"));
    assert_eq!(rows[1], "c4#2,network,50,60,10,request,4,0,C4,R0,,,");
    assert_eq!(rows.len(), 6);
    let crashes = [0, 1].map(|node| json!({ "do": "crash", "node": node }));
    assert_eq!(path(&json!({ "script": crashes }), "c4#1"), [""; 0]);
}

#[test]
fn eviction_removes_a_path_or_leaves_it_unchanged() {
    let full = run(&json!({ "workload": { "requests": 20, "gap_ms": 0 } }));
    let mut short = recorded(full.scenario());
    short.set_event_limit(500);
    let paths = |world: &dyn World| {
        let paths = Paths::between(world, Time::ZERO, Time::NEVER);
        Vec::from_iter(issued_requests(world).filter_map(|request| paths.of(request)))
    };
    let kept = paths(&*short);
    assert!((1..20).contains(&kept.len()) && paths(&*full).ends_with(&kept));
    let refusal = export::export(export::find(FORMAT).unwrap(), &*short, Stretch::ALL);
    assert_eq!(refusal.unwrap_err().path, "span");
}

/// Returns whether the log has the event that ends a segment, and the segment lies within what it
/// names.
fn is_recorded(world: &dyn World, segment: &Segment) -> bool {
    let log = world.event_log();
    let later = log.events[log.events.partition_point(|event| event.at < segment.to)..].iter();
    let mut ends = later
        .take_while(|event| event.at == segment.to)
        .filter(|event| event.node == segment.nodes[1]);
    match (segment.kind, segment.subject) {
        (_, SegmentSubject::Message(transit, id)) => log.event(id).is_some_and(|event| {
            event.kind == EventKind::Delivered(transit)
                && transit.sent <= segment.from
                && segment.to <= event.at
        }),
        (SegmentKind::Timer, SegmentSubject::Timer(timer)) => {
            ends.any(|end| end.kind == EventKind::TimerFired { timer })
        }
        (SegmentKind::Processing, SegmentSubject::Work(piece)) => {
            ends.any(|end| end.kind == EventKind::WorkDone { piece })
        }
        (SegmentKind::Queue, SegmentSubject::Work(_) | SegmentSubject::Turn) => {
            ends.next().is_some()
        }
        (SegmentKind::Timer, SegmentSubject::Action) => !world.scenario().script.is_empty(),
        _ => false,
    }
}

/// Checks the paths in the first steps of a run, and returns their number.
fn assert_covered(scenario: &Scenario) -> usize {
    let mut world = open(scenario);
    world.record(true);
    world.run_until(Time::NEVER, 5000);
    let paths = Paths::between(&*world, Time::ZERO, Time::NEVER);
    let mut count = 0;
    for record in issued_requests(&*world) {
        let path = paths.of(record);
        let context = || format!("{}: {path:#?} in {}", record.op, scenario.to_value());
        let mut end = record.at;
        for segment in path.iter().flat_map(|path| &path.segments) {
            assert!(segment.from == end && end < segment.to, "{}", context());
            assert!(
                is_recorded(&*world, segment),
                "{segment:?} of {}",
                context()
            );
            end = segment.to;
        }
        let response = record.response.map(|response| response.0);
        assert_eq!(path.as_ref().map(|_| end), response, "{}", context());
        // The page indexes only the time of one request.
        if let Some(at) = response
            && count < 10
        {
            assert_eq!(Paths::between(&*world, record.at, at).of(record), path);
        }
        count += usize::from(path.is_some());
    }
    count
}

#[test]
fn segments_cover_every_latency_exactly() {
    for spec in systems::known()
        .into_iter()
        .filter(|spec| export::supports(spec, FORMAT))
    {
        let (presets, seeds) = if spec.is_programmable() {
            (2, 2)
        } else {
            (usize::MAX, 40)
        };
        let presets = registry::system(spec.name).presets().iter().take(presets);
        let random = (0..seeds).map(|seed| soak::scenario(Plan::Given, &[spec], seed));
        let all = presets.map(|preset| preset.scenario()).chain(random);
        let paths: usize = all.map(|scenario| assert_covered(&scenario)).sum();
        assert!(paths >= 10, "{}: {paths} paths", spec.name);
    }
}

#[test]
fn segments_cover_the_latencies_of_concurrent_requests_with_costs() {
    let mut paths = 0;
    for spec in systems::known()
        .into_iter()
        .filter(|spec| spec.quorums.is_some())
    {
        for seed in 0..12 {
            let loss = json!({ "do": "omit", "node": 1, "direction": "receive", "per_mille": 1 + 40 * seed });
            let document = json!({ "protocol": spec.name, "seed": seed, "clients": 2, "script": [loss],
                "processing_ms": seed % 4, "bandwidth_mbit": 1 + seed % 3,
                "workload": { "requests": 20, "gap_ms": 0, "concurrency": 1 + seed, "request_bytes": 500 } });
            paths += assert_covered(&Scenario::from_value(&document).expect("a scenario"));
        }
    }
    assert!(paths > 500, "{paths} paths");
}
