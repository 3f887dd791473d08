//! Chapter on Byzantine consensus with Practical Byzantine Fault Tolerance (pBFT).

use super::{Chapter, PLAIN, Step, Task};
use crate::course::Run::{Named, Written};
use crate::course::finding as find;
use crate::engine::model::protocol::Claim;
use crate::engine::trace::{Event, EventKind};
use crate::engine::world::World;
use crate::text;

/// The chapter.
pub const CHAPTER: Chapter = Chapter {
    name: "pbft",
    title: "pBFT: agreement in spite of liars",
    minutes: 30,
    covers: &[
        "pBFT",
        "efficient in asynchronous systems, corrective decision making",
        "consensus though nodes fail or respond incorrectly",
    ],
    story: "The same generals at the speed of a network.",
    steps: &[
        Step {
            runs: &[Written(r#"{"nodes": 6}"#)],
            asks: "Six replicas tolerate one liar. How many votes must agree?",
            why: "Two groups of 3 need not share anybody. Two of 4 share two, so an honest one.",
            task: Task::Predict {
                answers: [
                    ("3: 2f + 1", "it is 2f + 1 for every number of replicas"),
                    (text!("6: all"), "agreement means unanimity"),
                    ("4", ""),
                ],
                right: |runs| match committed(runs[0])?.what {
                    EventKind::Claimed(Claim::Reached { votes, .. }) => {
                        find::one_of(votes.into(), [3, 6, 4])
                    }
                    _ => None,
                },
                decides: |runs| committed(runs[0]),
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("normal-case")],
            asks: "Play on, and select the event by which replica 1 became prepared for request 1.",
            why: "With the proposal it needs two equal PREPAREs of backups. Its own is one, so one \
                  of another backup completes it.",
            task: Task::Point {
                hint: "Replica 1 says so itself. Which message did it get just before?",
                fits: |world, event| {
                    let prepared = find::first(world, &|event| {
                        event.node.0 == 1 && find::reaches(world, event, "prepared")
                    });
                    prepared.is_some_and(|prepared| {
                        let mut why = world.event_log().why(prepared.id).take(4);
                        let here = |cause: &Event| cause.id == event.id && cause.node.0 == 1;
                        why.any(here)
                    })
                },
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("two-faced-held")],
            asks: "The leader tells two backups one story and the third another. What is executed?",
            why: "Leader and two backups make three. The other camp has two at most.",
            task: Task::Predict {
                answers: [
                    ("nothing, ever", "a lie stops it"),
                    ("the story with three votes, by all who heard it", ""),
                    ("both: each by its camp", "a lie divides"),
                ],
                right: |runs| {
                    let executed = find::first(runs[0], &find::executes).is_some();
                    match (executed, find::broke(runs[0], "agreement").is_some()) {
                        (false, _) => Some(0),
                        (true, false) => Some(1),
                        (true, true) => Some(2),
                    }
                },
                decides: |runs| find::first(runs[0], &find::executes),
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("two-of-four")],
            asks: "Two of four are traitors and tell each camp its own story.",
            why: "Both stories have three votes: an honest one and both traitors'. Beyond the bound \
                  nothing is promised.",
            task: Task::Predict {
                answers: [
                    ("the honest ones execute different requests", ""),
                    ("the honest ones notice it in time", "lies are seen"),
                    ("nothing is decided", "too many liars only stop it"),
                ],
                right: |runs| {
                    let executed = find::first(runs[0], &find::executes).is_some();
                    match (find::broke(runs[0], "agreement").is_some(), executed) {
                        (true, _) => Some(0),
                        (false, true) => Some(1),
                        (false, false) => Some(2),
                    }
                },
                decides: |runs| find::broke(runs[0], "agreement"),
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("lying-new-view")],
            from_ms: 700,
            asks: "The leader of seven is dead. The next one opens its view with a NEW-VIEW that \
                   hides what was prepared. What then?",
            why: "The backups recompute it from the same VIEW-CHANGEs: what does not fit is no \
                  NEW-VIEW. That is the corrective decision.",
            task: Task::Predict {
                answers: [
                    ("they stop for good", "two faults are too many"),
                    ("the backups reject it, and elect the one after", ""),
                    ("they follow: it is the leader now", "the leader is right"),
                ],
                right: |runs| {
                    let last = find::last(runs[0], &|event| led(event).is_some());
                    match (find::all_answered(runs[0]), last.and_then(led)) {
                        (false, _) => Some(0),
                        (true, Some(2..)) => Some(1),
                        (true, _) => Some(2),
                    }
                },
                decides: |runs| find::first(runs[0], &|event| led(event) == Some(2)),
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("five-wrong")],
            asks: "Five replicas, one liar, and a quorum of 2f + 1 = 3.",
            why: "Two groups of 3 among 5 may share the liar alone. With 4 it holds.",
            task: Task::Predict {
                answers: [
                    ("it is safe: 3 of 5 is a majority", "a majority is enough"),
                    (
                        "it is safe: five tolerate one liar",
                        "the number of replicas decides",
                    ),
                    ("the honest ones contradict each other", ""),
                ],
                right: |runs| match find::broke(runs[0], "agreement") {
                    Some(_) => Some(2),
                    None => Some(0),
                },
                decides: |runs| find::broke(runs[0], "agreement"),
            },
            ..PLAIN
        },
    ],
    explain: "Why are two thirds needed, and not just more than half?",
    recap: [
        "Two quorums share an honest one: that is the whole safety.",
        "A liar can delay, not divide; who divides is voted out.",
        "Safety never depends on time, progress does.",
    ],
    teacher: "Misconception: \"2f + 1 is always the number\". The first and the last question belong \
              together. \"Asynchronous\" means: safe without bounds; live only when delays settle.",
};

/// Where something is committed first.
fn committed(world: &dyn World) -> Option<&Event> {
    find::first(world, &|event| find::reaches(world, event, "committed"))
}

/// The view that a replica enters.
fn led(event: &Event) -> Option<u32> {
    match event.what {
        EventKind::Claimed(Claim::Entered { round, .. }) => Some(round),
        _ => None,
    }
}
