//! Chapter on high availability and fault tolerance: partial failure and redundancy.

use super::{Chapter, PLAIN, Step, Task};
use crate::analysis::metric;
use crate::course::Run::{Named, Written};
use crate::course::{Means, Score, finding as find};
use crate::engine::base::time::Span;
use crate::engine::trace::EventKind;
use crate::engine::world::World;
use crate::{t, text};

/// The chapter.
pub const CHAPTER: Chapter = Chapter {
    name: "always-breaking",
    title: "Something is always breaking",
    minutes: 15,
    covers: &[
        "high availability",
        "fault tolerance",
        "with large systems something is always breaking",
        "a service runs though some systems die",
    ],
    story: "Parts die. Must the service?",
    steps: &[
        Step {
            runs: &[Written(
                r#"{"protocol": "service", "cast": {"servers": 100}, "until_ms": 60000,
                    "latency": {"model": "constant", "ms": 1},
                    "workload": {"requests": 10, "gap_ms": 5000},
                    "script": [{"do": "wear", "mttf_ms": 99000, "mttr_ms": 1000}]}"#,
            )],
            asks: "A hundred machines, each up for 99 % of the time. For how much of the time are \
                   all of them up?",
            why: "0.99 a hundred times multiplied. Whoever has a hundred machines repairs one most \
                  of the time.",
            task: Task::Predict {
                answers: [
                    ("37 %", ""),
                    ("99 %", "the whole is as good as a part"),
                    ("1 %", "a hundred parts are a hundred times worse"),
                ],
                right: |runs| find::closest(all_up(runs[0]), [0.37, 0.99, 0.01]),
                decides: |runs| find::last(runs[0], &|event| event.what == EventKind::WornOut),
            },
            shows: |runs| {
                let share = format!("{:.0}", 100.0 * all_up(runs[0]));
                t!("All up: {share} % of the time.", share)
            },
            ..PLAIN
        },
        Step {
            runs: &[Written(
                r#"{"latency": {"model": "constant", "ms": 40},
                    "script": [{"at_ms": 500, "do": "crash", "node": 3}]}"#,
            )],
            from_ms: 500,
            asks: "One of the three backups has just stopped. The next request?",
            why: "Three votes of four are enough: nobody waits for the dead one, and nobody \
                  notices.",
            task: Task::Predict {
                answers: [
                    ("takes about as long as before", ""),
                    ("waits for a timeout first", "every death is noticed"),
                    ("takes a third longer", "work is shared among them"),
                ],
                right: |runs| {
                    let took = find::took(runs[0]);
                    find::closest(took.last()? / took.first()?, [1.0, 5.0, 1.33])
                },
                decides: |runs| find::answer_after(runs[0], find::ms(500)),
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("crashed-primary")],
            from_ms: 500,
            asks: "Now it is the leader that has stopped. The requests after that?",
            why: "Client and backups wait for their timers, then the next one leads: one request \
                  pays for all.",
            task: Task::Predict {
                answers: [
                    (
                        "none is answered until it returns",
                        "the leader is the service",
                    ),
                    ("the first takes seconds, the others as before", ""),
                    ("all are slow from now on", "a wound stays"),
                ],
                right: |runs| {
                    let took = find::took(runs[0]);
                    let slow = took.iter().filter(|ms| **ms > 1000.0).count();
                    match (find::all_answered(runs[0]), slow) {
                        (false, _) => Some(0),
                        (true, 1) => Some(1),
                        (true, _) => Some(2),
                    }
                },
                decides: |runs| find::slowest(runs[0]),
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("normal-case")],
            asks: "Keep a client waiting for five seconds, with crashes alone. The fewer, the \
                   better.",
            why: "One is not enough, two are: four tolerate one.",
            task: Task::Do {
                reached: |runs| {
                    let crashed = find::only(runs[0].scenario(), &["crash"]);
                    (crashed && find::waits(runs[0], Span::from_ms(5000)))
                        .then(|| find::last_order(runs[0]))?
                },
                solved: r#"{"seed": 7, "script": [{"at_ms": 300, "do": "crash", "node": 0},
                                                  {"at_ms": 300, "do": "crash", "node": 1}]}"#,
                by: Means::Faults,
                score: Some(Score {
                    counts: text!("crashes"),
                    of: |scenario| find::orders(scenario, "crash"),
                    stars: [2, 3],
                }),
            },
            ..PLAIN
        },
        Step {
            runs: &[Written(
                r#"{"nodes": 7, "workload": {"requests": 20, "gap_ms": 200},
                    "script": [{"at_ms": 2000, "do": "crash", "node": 6},
                               {"at_ms": 4000, "do": "crash", "node": 5},
                               {"at_ms": 6000, "do": "crash", "node": 4},
                               {"at_ms": 8000, "do": "crash", "node": 3},
                               {"at_ms": 10000, "do": "crash", "node": 2},
                               {"at_ms": 12000, "do": "crash", "node": 1}]}"#,
            )],
            asks: "Seven replicas, and every two seconds one of them stops. How many crashes does \
                   the service survive?",
            why: "7 = 3 · 2 + 1. Three crashes leave four votes where five are needed.",
            task: Task::Predict {
                answers: [
                    ("6: one is enough", "copies help down to the last"),
                    ("2: five of seven must be left", ""),
                    ("3: less than half", "a majority is enough"),
                ],
                right: |runs| {
                    // What was under way at a crash may still come to its end.
                    let answered = metric::asked(runs[0]).filter(|asked| asked.answered.is_some());
                    let last = answered.map(|asked| asked.at).max()?;
                    let crashes = find::count(runs[0], &|event| {
                        event.at < last && matches!(event.what, EventKind::Ordered(_))
                    });
                    find::one_of(crashes as u64, [6, 2, 3])
                },
                decides: |runs| find::first(runs[0], &|event| event.what == EventKind::Ordered(2)),
            },
            ..PLAIN
        },
    ],
    explain: "A service of four has lost one machine, and nobody noticed. Is that good?",
    recap: [
        "With many parts a fault is the normal state.",
        "A service can outlive parts of it, if enough of them remain.",
        "How many it survives is arithmetic: f of 3f + 1.",
    ],
    teacher: "Misconception: \"redundancy slows the failure down to nothing\". The crash of the \
              leader is worth a vote: both wrong answers are popular. A crash here loses no disk.",
};

/// For how much of the time no machine is broken.
fn all_up(world: &dyn World) -> f64 {
    let (mut down, mut since, mut whole) = (0u32, 0, 0);
    for event in find::events(world) {
        match event.what {
            EventKind::WornOut => {
                if down == 0 {
                    whole += event.at.0 - since;
                }
                down += 1;
            }
            EventKind::Repaired => {
                down -= 1;
                since = event.at.0;
            }
            _ => {}
        }
    }
    if down == 0 {
        whole += world.now().0 - since;
    }
    whole as f64 / world.now().0 as f64
}
