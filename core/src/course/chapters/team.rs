//! Chapter on Hadoop and MapReduce on commodity hardware.

use super::{Chapter, PLAIN, Step, Task};
use crate::course::Run::{Named, Written};
use crate::course::finding as find;
use crate::engine::trace::annotation::Annotation;
use crate::engine::trace::{DropReason, Event, EventKind};
use crate::engine::world::World;
use crate::text;

/// The chapter.
pub const CHAPTER: Chapter = Chapter {
    name: "a-team",
    title: "A team of computers",
    minutes: 25,
    covers: &[
        "Hadoop: commodity computers, data analysis",
        "input gathering, processing, visualizing",
        "organized into a team",
    ],
    story: "A text too large for one machine: store it, count its words, draw the chart.",
    steps: &[
        Step {
            runs: &[Named("team-of-four")],
            asks: "A file of 1 GiB in blocks of 128 MiB, with three copies of each. How many blocks \
                   lie on disks when it is written?",
            why: "8 blocks, three copies. And 129 MiB would make two blocks.",
            task: Task::Predict {
                answers: [
                    ("3: the file three times", "a file stays in one piece"),
                    ("8", "copies are not stored"),
                    ("24", ""),
                ],
                right: |runs| {
                    let written = written(runs[0])?;
                    let stored = find::count(runs[0], &|event| {
                        event.id < written.id && find::reaches(runs[0], event, "stored")
                    });
                    find::one_of(stored as u64, [3, 8, 24])
                },
                decides: |runs| written(runs[0]),
            },
            ..PLAIN
        },
        Step {
            runs: &[Written(
                r#"{"protocol": "hadoop", "settings": {"reduces": 8},
                    "script": [{"at_ms": 6900, "do": "crash", "node": 1}]}"#,
            )],
            from_ms: 6900,
            asks: "DataNode 1 dies now. All maps (they count words) are done, and a first half of the reduces \
                (they add up the counts), too. What is run again of what it had finished?",
            why: "The results of maps lie on its own disk only. Those of reduces are files with \
                  three copies.",
            task: Task::Predict {
                answers: [
                    ("nothing: done is done", "results are safe"),
                    ("its maps, not its reduces", ""),
                    (text!("both"), "all that it did is lost"),
                ],
                right: |runs| match (again(runs[0], 0), again(runs[0], 1)) {
                    // It is about a worker that has finished some of both.
                    _ if !(finished(runs[0], 0) && finished(runs[0], 1)) => None,
                    (0, _) => Some(0),
                    (_, 0) => Some(1),
                    _ => Some(2),
                },
                decides: |runs| {
                    // Who is taken for dead gets its work done again.
                    find::first(runs[0], &find::suspects)
                },
            },
            own_seed: true,
            ..PLAIN
        },
        Step {
            runs: &[
                Named("straggler-backed-up"),
                Named("straggler"),
                Named("team-of-four"),
            ],
            asks: "One of four machines works at a fifth of its speed: the job takes 13 s in place \
                   of 6. Now others may run copies of its tasks near the end. The job takes",
            why: "Copies start only when others are idle. Whoever is done first counts, once.",
            task: Task::Predict {
                answers: [
                    ("about 8 s", ""),
                    ("6 s, as if nothing were", "copies undo it"),
                    (
                        "13 s: somebody must wait for it",
                        "the slowest sets the pace",
                    ),
                ],
                right: |runs| {
                    let took = |at: usize| find::measured(runs[at], "finished_ms");
                    find::closest(took(0), [8000.0, took(2), took(1)])
                },
                decides: |runs| find::last_answer(runs[0]),
            },
            shows: |runs| {
                let names = ["With copies", text!("without"), "all at full speed"];
                find::compared(runs, &names, "finished_ms", "{value} ms")
            },
            own_seed: true,
            ..PLAIN
        },
        Step {
            runs: &[Named("rack-goes-dark")],
            from_ms: 5000,
            asks: "A whole rack has gone dark: five of ten machines. Copies were placed with racks \
                   in mind. How many of the blocks are lost?",
            why: "Never all three in one rack. Placed anywhere some would be.",
            task: Task::Predict {
                answers: [
                    ("not one", ""),
                    ("half of them", "copies are shares"),
                    (
                        "those whose first copy was there",
                        "the first copy is the real one",
                    ),
                ],
                right: |runs| {
                    let broke = |name| find::broke(runs[0], name).is_some();
                    match (broke("durable"), broke("readable")) {
                        (false, false) => Some(0),
                        (true, _) => Some(1),
                        (false, true) => Some(2),
                    }
                },
                decides: |runs| {
                    find::last(runs[0], &|event| find::reaches(runs[0], event, "stored"))
                },
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("master-falls")],
            from_ms: 3400,
            asks: "The one machine that knows where blocks lie has stopped. All workers run. The \
                   file is",
            why: "The single point of failure again. When it returns it hears from the workers, and \
                  serves.",
            task: Task::Predict {
                answers: [
                    ("there, and nobody finds it", ""),
                    (text!("lost"), "the master holds the data"),
                    ("there: workers answer on", "workers know the file"),
                ],
                right: |runs| {
                    let stored = find::measured(runs[0], "copies") > 0.0;
                    match (stored, find::last_answer(runs[0]).is_some()) {
                        (false, _) => Some(1),
                        (true, false) => Some(0),
                        (true, true) => Some(2),
                    }
                },
                decides: |runs| {
                    let client = runs[0].scenario().servers();
                    let asks = |event: &Event| lost_on(event, 0) && sender(event) == Some(client);
                    find::first(runs[0], &asks).or(find::first(runs[0], &|event| lost_on(event, 0)))
                },
            },
            ..PLAIN
        },
        Step {
            runs: &[Written(MANY), Written(ALONE)],
            asks: "64 maps can be divided, one reduce of a fifth of the work cannot. On one machine \
                   it takes 8 s. On 64 machines?",
            why: "The reduce stays, and a moment for each map. The limit is five (Amdahl). The time \
                  that it takes to store the text does not count.",
            task: Task::Predict {
                answers: [
                    ("4 s: half of it", "more machines hardly help"),
                    (
                        "0.125 s: 64 times as fast",
                        "twice the machines, half the time",
                    ),
                    ("1.7 s: not even five times as fast", ""),
                ],
                right: |runs| find::closest(job(runs[0]), [4000.0, 125.0, 1700.0]),
                decides: |runs| find::last_answer(runs[0]),
            },
            shows: |runs| {
                find::each(runs, &[text!("64 machines"), text!("one")], &|run| {
                    format!("{:.0} ms", job(run))
                })
            },
            ..PLAIN
        },
    ],
    explain: "Why does each worker get those blocks to read that it has already?",
    recap: [
        "Bring the work to the data, and keep three copies of it.",
        "Who can run it again need not save it.",
        "The part that does not divide decides in the end.",
    ],
    teacher: "The three stages (gathering, processing, visualizing) are the three acts of one run. \
              Published figures stand beside ours. We simplify: a block travels as one message.",
};

/// Where the client hears that the last block of its text is stored.
fn written(world: &dyn World) -> Option<&Event> {
    let finished = find::measured(world, "written_ms");
    find::last(world, &|event| {
        event.at.ms() <= finished && find::reaches(world, event, "acknowledged")
    })
}

/// Whether worker 1 has finished a task of a sort.
fn finished(world: &dyn World, sort: u8) -> bool {
    let mut own = world.history().iter().filter(|past| past.node.0 == 1);
    own.any(|past| matches!(past.deed, Annotation::Ended(task, true) if task.sort == sort))
}

/// How many tasks of a sort (0 maps, 1 reduces) were begun once more after they were done.
fn again(world: &dyn World, sort: u8) -> usize {
    let history = world.history();
    let done = |number: u32, before: usize| {
        history[..before].iter().any(|past| {
            matches!(past.deed, Annotation::Ended(task, true) if task.sort == sort && task.number == number)
        })
    };
    let begun = history.iter().enumerate();
    begun
        .filter(|(at, past)| {
            matches!(past.deed, Annotation::Began(task) if task.sort == sort && done(task.number, *at))
        })
        .count()
}

/// Whether a message for this node is lost because it is down.
fn lost_on(event: &Event, node: u16) -> bool {
    matches!(event.what, EventKind::Dropped(transit, DropReason::Crashed) if transit.to.0 == node)
}

/// Who sent the message that is lost here.
const fn sender(event: &Event) -> Option<u16> {
    match &event.what {
        EventKind::Dropped(transit, _) => Some(transit.from.0),
        _ => None,
    }
}

/// How many milliseconds a job takes once its text is written.
fn job(world: &dyn World) -> f64 {
    find::measured(world, "finished_ms") - find::measured(world, "written_ms")
}

const MANY: &str = r#"{"protocol": "hadoop", "cast": {"workers": 64}, "until_ms": 30000,
    "latency": {"model": "constant", "ms": 1},
    "settings": {"blocks": 64, "map_ms": 100, "reduces": 1, "reduce_ms": 1600}}"#;
const ALONE: &str = r#"{"protocol": "hadoop", "cast": {"workers": 1}, "until_ms": 30000,
    "latency": {"model": "constant", "ms": 1},
    "settings": {"blocks": 64, "replication": 1, "map_ms": 100, "reduces": 1, "reduce_ms": 1600}}"#;
