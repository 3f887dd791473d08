//! Introductory chapter: what a distributed system is.

use super::{Chapter, PLAIN, Step, Task};
use crate::course::Run::{Named, Written};
use crate::course::{Means, finding as find};
use crate::engine::model::protocol::Claim;
use crate::engine::trace::{Event, EventKind};
use crate::engine::world::World;

/// The chapter.
pub const CHAPTER: Chapter = Chapter {
    name: "one-service",
    title: "One service, four computers",
    minutes: 15,
    covers: &[
        "independent computers, connected, working together for one goal",
        "loosely coupled processors: nodes, computers, machines, hosts",
        "server and client node",
    ],
    story: "Four computers keep one counter for a client. Nothing is wrong today.",
    steps: &[
        Step {
            runs: &[Named("normal-case")],
            asks: "Play until the client has its first answer. Click a computer, a message or the \
                   client on the way: it says what it is.",
            why: "Circles are computers (nodes, machines, hosts: one thing), marks between them \
                  messages. The client is the one who wants something.",
            task: Task::Do {
                reached: |runs| find::answer(runs[0], 1),
                solved: r#"{"seed": 7}"#,
                by: Means::Play,
                score: None,
            },
            ..PLAIN
        },
        Step {
            runs: &[Written(r#"{"seed": 7, "workload": {"requests": 1}}"#)],
            asks: "The client sends one request. How many messages cross the network until all is \
                   quiet again?",
            why: "1 request, 3 proposals, 9 votes, 12 second votes, 4 replies: each tells all \
                  others what it heard.",
            task: Task::Predict {
                answers: [
                    ("29: all hear from all, twice", ""),
                    (
                        "5: the request to each of the four, and the answer",
                        "a service is one server with copies",
                    ),
                    ("8: to each of the four, and back", "asking all is agreeing"),
                ],
                right: |runs| find::one_of(runs[0].stats().total_sent(), [29, 5, 8]),
                decides: |runs| {
                    find::last(runs[0], &|event| {
                        matches!(event.what, EventKind::Delivered(_))
                    })
                },
            },
            shows: |runs| find::by_kind(runs[0]),
            ..PLAIN
        },
        Step {
            runs: &[Named("normal-case")],
            asks: "How many equal answers does the client wait for before it believes one?",
            why: "One may lie. Of two that say the same at least one is honest.",
            task: Task::Predict {
                answers: [
                    ("2: so that one of them is honest", ""),
                    (
                        "1: the leader speaks for the service",
                        "the leader is the service",
                    ),
                    ("4: all of them", "agreement means unanimity"),
                ],
                right: |runs| match find::answer(runs[0], 1)?.what {
                    EventKind::Claimed(Claim::Answered { by, .. }) => {
                        find::one_of(by.into(), [2, 1, 4])
                    }
                    _ => None,
                },
                decides: |runs| find::answer(runs[0], 1),
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("normal-case")],
            asks: "Play on, and select an instant at which one computer has executed what another \
                   has not yet.",
            why: "They are independent: nothing makes them move together. It is always so between \
                  the first and the last execution.",
            task: Task::Point {
                hint: "Look for the first execution: the others are not there yet.",
                fits: apart,
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("normal-case")],
            asks: "Stop any one computer, whenever you like. The client must still get all its \
                   answers.",
            why: "A goal that outlives a part: the reason to have four.",
            task: Task::Do {
                reached: |runs| {
                    let scenario = runs[0].scenario();
                    let stopped = find::orders(scenario, "crash") == 1;
                    let alone = find::only(scenario, &["crash"]);
                    (stopped && alone && find::all_answered(runs[0]))
                        .then(|| find::last_answer(runs[0]))?
                },
                solved: r#"{"seed": 7, "script": [{"at_ms": 300, "do": "crash", "node": 2}]}"#,
                by: Means::Faults,
                score: None,
            },
            ..PLAIN
        },
    ],
    explain: "Why does the client not simply ask one of the four?",
    recap: [
        "Independent computers, a network, one goal: that is all a distributed system is.",
        "Agreement is paid in messages.",
        "No single computer speaks for the service.",
    ],
    teacher: "Opens with two minutes of free play: nothing is explained before the run has been \
              played once. Misconception to listen for: \"the cluster is a queue in front of one \
              server\". We simplify: messages have no size here. Vote on the number of messages \
              before anyone runs it.",
};

/// Whether the servers have executed different numbers of requests just after an event.
fn apart(world: &dyn World, event: &Event) -> bool {
    let executed = |node: u16| {
        find::count(world, &|other| {
            other.id <= event.id && other.node.0 == node && find::executes(other)
        })
    };
    let mut servers = 0..world.scenario().servers();
    let first = servers.next().map(executed);
    servers.any(|node| Some(executed(node)) != first)
}
