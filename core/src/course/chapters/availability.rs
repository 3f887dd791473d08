//! Chapter on availability and reliability: uptime, consistency and the CAP theorem.

use super::{Chapter, PLAIN, Step, Task};
use crate::course::Run::{Named, Written};
use crate::course::{Score, finding as find};
use crate::engine::fault::FaultInjection;
use crate::engine::scenario::{Scenario, order_from_value};
use crate::engine::text::language::decimal;
use crate::engine::trace::{Event, EventKind};
use crate::engine::world::World;
use crate::{t, text};
use serde_json::{Value, json};

/// The chapter.
pub const CHAPTER: Chapter = Chapter {
    name: "available-or-reliable",
    title: "Available or reliable",
    minutes: 20,
    covers: &[
        "redundancy and consistency for availability",
        "uptime without faults for reliability",
        "the tradeoff",
    ],
    story: "Up most of the time, or without a fault for long? Copies answer, or agree.",
    steps: &[
        Step {
            runs: &[Written(
                r#"{"protocol": "service", "cast": {"servers": 4}, "until_ms": 120000,
                    "latency": {"model": "constant", "ms": 1},
                    "workload": {"requests": 20, "gap_ms": 5000},
                    "script": [{"do": "wear", "mttf_ms": 900, "mttr_ms": 100}]}"#,
            )],
            asks: "Each machine is up for 90 % of the time. Which of these answers for most of the \
                   time?",
            why: "Either of two: all but 0.1 of 0.1, so 99 %. Three of four: 94.8 %. One: 90 %.",
            task: Task::Predict {
                answers: [
                    (
                        "four, three of which must agree",
                        "the more machines, the more they are up",
                    ),
                    ("two, either of which may answer", ""),
                    ("one alone", "what is simple works best"),
                ],
                right: |runs| {
                    let up = |of: u16, least: u16| share_up(runs[0], of, least);
                    let shares = [up(4, 3), up(2, 1), up(1, 1)];
                    (0..3).max_by(|a, b| shares[*a].total_cmp(&shares[*b]))
                },
                decides: |runs| find::last(runs[0], &|event| event.what == EventKind::Repaired),
            },
            shows: |runs| {
                let up = |of, least| decimal(100.0 * share_up(runs[0], of, least), 1);
                let (three, two, one) = (up(4, 3), up(2, 1), up(1, 1));
                t!(
                    "Three of four: {three} %; one of two: {two} %; one: {one} %.",
                    three,
                    two,
                    one
                )
            },
            ..PLAIN
        },
        Step {
            runs: &[Written(
                r#"{"nodes": 2, "clients": 2, "quorum": 1,
                    "script": [{"do": "partition", "groups": [[0, 2], [1, 3]]}]}"#,
            )],
            asks: "Those two, either of which may answer. The line between them is cut, and each \
                   has a client.",
            why: "If both must agree, neither answers and nothing is contradicted: that is the \
                  choice.",
            task: Task::Predict {
                answers: [
                    ("both answer, the same", "copies are equal"),
                    ("neither answers", "a cut always stops"),
                    ("both answer, and contradict each other", ""),
                ],
                right: |runs| {
                    let broke = find::broke(runs[0], "agreement").is_some();
                    match (broke, find::answer(runs[0], 1).is_some()) {
                        (true, _) => Some(2),
                        (false, true) => Some(0),
                        (false, false) => Some(1),
                    }
                },
                decides: |runs| find::broke(runs[0], "agreement"),
            },
            ..PLAIN
        },
        Step {
            runs: &[Written(SEVEN_WEAR), Written(ONE_WEARS)],
            asks: "A machine runs for ten minutes until its first fault, on average. Seven of them \
                   are one service. How long does that run without a fault?",
            why: "The first of seven comes seven times as soon. Without a fault: for less time. \
                  Answering: for more.",
            task: Task::Predict {
                answers: [
                    (text!("70 minutes"), "copies add up their lives"),
                    ("a minute and a half", ""),
                    ("ten minutes", "the system is as good as a part"),
                ],
                right: |runs| {
                    let faults = |at: usize| find::measured(runs[at], "crashes").max(1.0);
                    find::closest(faults(1) / faults(0), [7.0, 1.0 / 7.0, 1.0])
                },
                decides: |runs| find::first(runs[0], &|event| event.what == EventKind::WornOut),
            },
            shows: |runs| {
                find::compared(
                    runs,
                    &["Faults of seven in four hours", "of one"],
                    "crashes",
                    "{value}",
                )
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("often-and-short"), Named("seldom-and-long")],
            asks: "Both of these are up for 99.9 % of the time. A breaks every 2 s, for 2 ms. B \
                   breaks every 200 s, for 200 ms. Which gets through a minute without a fault?",
            why: "Equal nines can be different lives: A practically never, B three times of four.",
            task: Task::Predict {
                answers: [
                    ("B", ""),
                    ("A: its faults are short", "short is reliable"),
                    (
                        "they are equal: both are at 99.9 %",
                        "equal nines are equal lives",
                    ),
                ],
                right: |runs| {
                    let faults = |at: usize| find::measured(runs[at], "crashes");
                    match faults(0) - faults(1) {
                        more if more > 5.0 => Some(0),
                        more if more < -5.0 => Some(1),
                        _ => Some(2),
                    }
                },
                decides: |runs| find::first(runs[0], &|event| event.what == EventKind::WornOut),
            },
            shows: |runs| {
                find::compared(
                    runs,
                    &["Faults of A in a minute", "of B"],
                    "crashes",
                    "{value}",
                )
            },
            ..PLAIN
        },
        Step {
            runs: &[Written(r#"{"nodes": 5, "quorum": 2, "clients": 2}"#)],
            asks: "Nobody lies. Find the smallest cluster that answers with any one replica stopped, and never \
                contradicts itself, wherever the network is cut. Set the replicas and the quorum, then \
                press \"Test it\".",
            why: "Three with a quorum of two. For a liar it takes four.",
            task: Task::Build {
                trials: stops_and_cuts,
                holds: |world| {
                    let stopped = find::orders(world.scenario(), "crash") > 0;
                    let safe = find::broke(world, "agreement").is_none();
                    safe && (!stopped || find::all_answered(world))
                },
                solved: r#"{"nodes": 3, "quorum": 2, "clients": 2}"#,
                score: Some(Score {
                    counts: text!("replicas"),
                    of: |scenario| scenario.servers().into(),
                    stars: [3, 4],
                }),
            },
            ..PLAIN
        },
    ],
    explain: "Which does your own project need: an answer every time, or no contradiction ever?",
    recap: [
        "More copies: more often up, and sooner something broken.",
        "Equal nines can be different lives.",
        "In a cut you choose: an answer, or no contradiction.",
    ],
    teacher: "Availability (redundancy, consistency) stands against reliability (time without a \
              fault). The cut and the seven machines are the two halves of it; have each learner \
              say which one their project needs.",
};

/// For how much of the time at least so many of the first `of` servers are up.
fn share_up(world: &dyn World, of: u16, least: u16) -> f64 {
    // The balancer comes first.
    let ours = |event: &Event| (1..=of).contains(&event.node.0);
    let (mut up, mut since, mut whole) = (of, 0, 0);
    let mut pass = |up: u16, now: u64| {
        whole += if up >= least { now - since } else { 0 };
        since = now;
    };
    for event in find::events(world).iter().filter(|event| ours(event)) {
        match event.what {
            EventKind::WornOut => {
                pass(up, event.at.0);
                up -= 1;
            }
            EventKind::Repaired => {
                pass(up, event.at.0);
                up += 1;
            }
            _ => {}
        }
    }
    pass(up, world.now().0);
    whole as f64 / world.now().0 as f64
}

/// Each replica stopped in turn, and the network cut in every way, with a client on each side.
fn stops_and_cuts(scenario: &Scenario) -> Vec<Scenario> {
    /// There are twice as many ways to cut for each replica more.
    const MOST: u16 = 6;
    let servers = scenario.servers().min(MOST);
    let with = |order: Value| {
        let script: Vec<FaultInjection> =
            order_from_value(&order, scenario, "").into_iter().collect();
        Scenario {
            script,
            ..scenario.clone()
        }
    };
    let stop = |node| with(json!({"do": "crash", "node": node, "at_ms": 0}));
    let cut = |side: u16| {
        let mut groups = [vec![scenario.servers()], vec![scenario.servers() + 1]];
        for node in 0..scenario.servers() {
            groups[usize::from(side >> node.min(15) & 1)].push(node);
        }
        with(json!({"do": "partition", "groups": groups, "at_ms": 0}))
    };
    // Which side has which name does not matter.
    let cuts = (1..1u16 << servers.saturating_sub(1)).map(cut);
    (0..servers).map(stop).chain(cuts).collect()
}

const SEVEN_WEAR: &str = r#"{"protocol": "service", "cast": {"servers": 7}, "until_ms": 14400000,
    "latency": {"model": "constant", "ms": 1},
    "workload": {"requests": 50, "gap_ms": 250000},
    "script": [{"do": "wear", "mttf_ms": 600000, "mttr_ms": 10000}]}"#;
const ONE_WEARS: &str = r#"{"protocol": "service", "cast": {"servers": 1}, "until_ms": 14400000,
    "latency": {"model": "constant", "ms": 1},
    "workload": {"requests": 50, "gap_ms": 250000},
    "script": [{"do": "wear", "mttf_ms": 600000, "mttr_ms": 10000}]}"#;
