//! Tests that every position of pBFT's three sliders has an ending, and that the run bears out each
//! claim of that ending.

use super::super::experiments::{finished, opening};
use super::super::link_to;
use super::figure::RestingFigure;
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text::times::with_rounded_times;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::trace::event_log::RequestRecord;
use quorumscope_engine::world::{World, issued_requests};
use quorumscope_export::link::LinkExtras;

const SLIDERS: &str = "figure=n:4..10,f:0..3,latency:10..400";
const MAX_LENGTH: usize = 175;

/// Returns the names of the requests that each honest replica has executed, by sequence number.
fn logs(world: &dyn World) -> Vec<Vec<(u64, String)>> {
    let replicas = (0..world.scenario().servers()).map(NodeId);
    let honest = replicas.filter(|node| world.node_status(*node).honest);
    let log = |node| {
        Vec::from_iter(world.executed(node).iter().map(|entry| {
            let names = entry.ops.iter().map(ToString::to_string);
            let name = Operations::of(world).compact(&String::from_iter(names));
            (entry.sequence, name)
        }))
    };
    Vec::from_iter(honest.map(log))
}

fn is_split(world: &dyn World) -> bool {
    let entries = logs(world).concat();
    let differs = |(slot, name): &(u64, String)| {
        (entries.iter()).any(|other| other.0 == *slot && other.1 != *name)
    };
    entries.iter().any(differs)
}

/// Returns the request that a sentence names last.
fn named(world: &dyn World, sentence: &str) -> RequestRecord {
    let words = sentence.split(|letter: char| !letter.is_alphanumeric());
    let of_name = |word: &str| {
        let mut requests = issued_requests(world);
        requests.find(|request| Operations::of(world).compact(&request.op.to_string()) == word)
    };
    *words.rev().find_map(of_name).expect(sentence)
}

fn time_of(request: &RequestRecord) -> String {
    with_rounded_times(&duration(request.response.unwrap().0.since(request.at)))
}

/// Returns whether a new primary has taken over while a request was open.
fn has_view_change(world: &dyn World, request: &RequestRecord) -> bool {
    world.event_log().events.iter().any(|event| {
        matches!(event.kind, EventKind::Sent { kind, .. }
            if world.kinds()[usize::from(kind)].name == "new-view"
                && (request.at..request.response.unwrap().0).contains(&event.at))
    })
}

fn check_bound(world: &dyn World, n: u32, f: u32, says: &str) {
    let tolerated = (n - 1) / 3;
    let quorum = world.scenario().votes().quorum;
    let most = ["", "one traitor", "2 traitors", "3 traitors"][tolerated as usize];
    let actual = ["", "is one", "are 2", "are 3"][f as usize];
    let bound = if f <= tolerated {
        format!("{n} replicas tolerate {most}, and there {actual}.")
    } else {
        format!("{n} replicas tolerate only {most}, but there {actual}.")
    };
    assert!(says.starts_with(&bound));
    assert_eq!(says.contains("are split"), is_split(world));
    assert!(f > tolerated || !is_split(world));
    let can_only_stop = 2 * quorum > n + f && n - f < quorum;
    assert_eq!(says.contains("cannot split"), can_only_stop);
    assert_eq!(says.contains("could stop"), can_only_stop);
    assert!(!says.contains("by themselves") || f >= quorum);
    assert!(!says.contains("a lie could") || 2 * quorum <= n + f);
}

fn check_delay(world: &dyn World, says: &str) {
    let request = named(world, says);
    assert!(says.contains(&time_of(&request)));
    assert_eq!(
        says.contains("view change"),
        has_view_change(world, &request)
    );
    let calm = finished(&world.scenario().baseline());
    let usual = named(&*calm, says);
    assert_eq!(says.contains("too short"), has_view_change(&*calm, &usual));
    if let Some((_, rest)) = says.split_once("instead of ") {
        assert_eq!(rest, time_of(&usual) + ".");
    }
}

fn check(figure: &RestingFigure, n: u32, f: u32) {
    let world = &*figure.finished();
    let says = figure.sentence();
    let written = super::super::experiments::written(world.scenario()).expect("a written account");
    assert_eq!(written.point.at, figure.now());
    assert!(says.chars().count() <= MAX_LENGTH && !says.contains("null"));
    if f > 0 {
        check_bound(world, n, f, says);
    }
    if says.contains(" takes ") && f > 0 || says.contains("delays") || says.contains("answered in")
    {
        check_delay(world, says);
    } else if says.contains(" need ") {
        assert!(says.contains(&format!("need {} messages", world.stats().total_sent())));
    } else {
        let is_late = says.contains("asks again") || says.contains("time limit");
        assert!(is_late || n <= 3 * f);
    }
    // What a sentence says of all replicas and requests must be true of the picture too.
    figure.world(|shown| {
        let is_done = issued_requests(shown).all(|request| request.response.is_some());
        assert!(is_done || !says.contains("All honest") && !says.contains("and all"));
        if let Some((_, order)) = says.split_once("All honest replicas execute ") {
            for log in logs(shown) {
                let names = log.into_iter().map(|(_, name)| name);
                let names = Vec::from_iter(names.filter(|name| !name.is_empty()));
                assert!(order.starts_with(&(names.join(", then ") + ".")));
            }
        }
        assert_eq!(says.contains("are split"), is_split(shown));
    });
}

fn check_all(link: &str) {
    let mut faults = Vec::new();
    for latency in [40, 200, 400] {
        for (n, f) in (4..=10).flat_map(|n| (0..=3).map(move |f| (n, f))) {
            let figure = RestingFigure::at_link("pbft", link)
                .with("n", n)
                .with("f", f);
            let figure = figure.with("latency", latency);
            let case = format!("n = {n}, f = {f}, {latency} ms: {}", figure.sentence());
            println!("{case}");
            let checked = std::panic::AssertUnwindSafe(|| check(&figure, n, f));
            faults.extend(std::panic::catch_unwind(checked).err().map(|_| case));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
#[ignore = "slow tier"]
fn every_ending_of_the_lie_is_true() {
    check_all(&format!("?preset=lying-primary&{SLIDERS}"));
}

#[test]
#[ignore = "slow tier"]
fn every_ending_of_one_request_is_true() {
    check_all(&format!("?preset=three-phases&{SLIDERS}"));
}

#[test]
#[ignore = "slow tier"]
fn every_ending_of_the_opening_run_is_true() {
    let run = link_to(&opening("pbft").to_value(), &LinkExtras::default());
    check_all(&format!("?{SLIDERS}{run}"));
}
