//! Chapter on the lack of a shared operating system, memory and clock.

use super::{Chapter, PLAIN, Step, Task};
use crate::course::Run::{Named, Written};
use crate::course::finding as find;
use crate::engine::model::protocol::{Claim, NodeId};
use crate::engine::trace::{Event, EventKind};
use crate::engine::world::World;

/// The chapter.
pub const CHAPTER: Chapter = Chapter {
    name: "nothing-shared",
    title: "No system, no memory, no clock in common",
    minutes: 20,
    covers: &[
        "no shared operating system",
        "no shared memory",
        "no shared clock",
    ],
    story: "What programs on one machine take for granted, and must do without here.",
    steps: &[
        Step {
            runs: &[Named("empty-disk")],
            from_ms: 2400,
            asks: "Replica 2 is down. It will come back with an empty disk. Where does it get the \
                   state?",
            why: "There is no shared memory: it asks, and takes what a certificate of three \
                  vouches for.",
            task: Task::Predict {
                answers: [
                    (
                        "from the memory that they share",
                        "there is a shared memory",
                    ),
                    ("from the other replicas, with a proof it checks", ""),
                    (
                        "from the client, which sends all again",
                        "the client keeps the state",
                    ),
                ],
                right: |runs| match taken_over(runs[0]) {
                    Some(_) => Some(1),
                    None if find::executes(find::last(runs[0], &|event| event.node.0 == 2)?) => {
                        Some(2)
                    }
                    None => Some(0),
                },
                decides: |runs| taken_over(runs[0]),
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("fast-clock")],
            asks: "The clock of replica 3 runs ten times too fast. What happens to the service?",
            why: "Rules count votes, not time. One impatient replica moves nobody.",
            task: Task::Predict {
                answers: [
                    ("replica 3 answers ten times as fast", "a clock is a speed"),
                    (
                        "it stops: the clocks disagree",
                        "consensus needs a common clock",
                    ),
                    ("all is answered; only replica 3 gets impatient, alone", ""),
                ],
                right: |runs| {
                    let world = runs[0];
                    let moved = |node| world.sketch(NodeId(node)).round > 0;
                    match (find::all_answered(world), (0..3).any(moved), moved(3)) {
                        (false, ..) => Some(1),
                        (true, false, true) => Some(2),
                        _ => Some(0),
                    }
                },
                decides: |runs| {
                    find::first(runs[0], &|event| {
                        event.node.0 == 3 && find::runs_out(event, "view")
                    })
                },
            },
            ..PLAIN
        },
        Step {
            runs: &[Written(
                r#"{"protocol": "clocks", "cast": {"nodes": 2}, "until_ms": 86400000,
                    "settings": {"mode": "none", "spread_ms": 0, "period_ms": 600000},
                    "script": [{"do": "drift", "node": 1, "ppm": 50},
                               {"do": "drift", "node": 2, "ppm": -50}]}"#,
            )],
            asks: "Two good quartz clocks: one 50 millionths fast, the other 50 millionths slow. \
                   How far apart are they after a day?",
            why: "100 millionths of 86,400 s. They must be set again and again.",
            task: Task::Predict {
                answers: [
                    ("8.64 s", ""),
                    ("about a minute", "a guess without arithmetic will do"),
                    ("0.1 ms: a hundred millionths", "a rate is an amount"),
                ],
                right: |runs| {
                    find::closest(find::measured(runs[0], "apart_ms"), [8640.0, 60_000.0, 0.1])
                },
                decides: |runs| find::last(runs[0], &|_| true),
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("cristian-lopsided")],
            asks: "A client asks a server for the time: 10 ms there, 50 ms back. It adds half the \
                   round trip. How wrong is its clock now?",
            why: "Half of 60 is 30, the answer needed 50. Nobody can measure the two ways apart.",
            task: Task::Predict {
                answers: [
                    ("20 ms behind, and it cannot know", ""),
                    ("30 ms ahead", "half the round trip is the error"),
                    (
                        "exact: it measured the round trip",
                        "a round trip tells both ways",
                    ),
                ],
                right: |runs| {
                    let set = set_clock(runs[0])?;
                    let EventKind::Claimed(Claim::SetClock { after, .. }) = set.what else {
                        return None;
                    };
                    let ahead = after - set.at.0 as i64;
                    [-20_000, 30_000, 0]
                        .iter()
                        .position(|error| ahead == *error)
                },
                decides: |runs| set_clock(runs[0]),
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("lamport-misleads")],
            asks: "Event a carries Lamport stamp 3, event b stamp 5. Did a happen before b?",
            why: "If a was before b, its stamp is less; not the other way round. These two nodes \
                  never heard of each other, and count all the same.",
            task: Task::Predict {
                answers: [
                    ("it cannot be told from the stamps", ""),
                    ("no: other machine, other count", "stamps mean nothing"),
                    ("yes: 3 is less than 5", "a lower stamp is an earlier event"),
                ],
                right: |runs| {
                    let pairs = |name| find::measured(runs[0], name) > 0.0;
                    match (pairs("misleading"), pairs("ordered")) {
                        (true, _) => Some(0),
                        (false, true) => Some(2),
                        (false, false) => Some(1),
                    }
                },
                decides: |runs| {
                    find::first(
                        runs[0],
                        &|event| matches!(event.what, EventKind::Claimed(Claim::Reached { label, .. }) if label.view >= 5),
                    )
                },
            },
            ..PLAIN
        },
    ],
    explain: "How could the nodes of the last step find out whether a happened before b?",
    recap: [
        "Who lost its memory has to ask, and has to check what it is told.",
        "A clock says something about its own machine only.",
        "Order follows from messages, not from clock readings.",
    ],
    teacher: "Misconception: \"timestamps sort everything out\". Vote on the last question. Each \
              computer here has its own system; that the protocol is all they share is the point \
              of the first. Clock error is shown by the page, which knows true time; no node does.",
};

/// Where replica 2 takes over a state in place of executing up to it.
fn taken_over(world: &dyn World) -> Option<&Event> {
    find::first(world, &|event| {
        event.node.0 == 2 && matches!(event.what, EventKind::Claimed(Claim::TookOver { .. }))
    })
}

/// Where a clock is set first.
fn set_clock(world: &dyn World) -> Option<&Event> {
    find::first(world, &|event| {
        matches!(event.what, EventKind::Claimed(Claim::SetClock { .. }))
    })
}
