//! Chapter on scalability: horizontal and vertical scaling.

use super::{Chapter, PLAIN, Step, Task};
use crate::course::Run::{Named, Written};
use crate::course::finding as find;
use crate::engine::model::protocol::NodeId;
use crate::{t, text};

/// The chapter.
pub const CHAPTER: Chapter = Chapter {
    name: "out-or-up",
    title: "Out or up",
    minutes: 20,
    covers: &[
        "scalability, increased performance",
        "single computers stagnate",
        "heterogeneous computing",
        "horizontal against vertical scaling",
    ],
    story: "More machines, or a faster one? It depends on what they have to tell one another.",
    steps: &[
        Step {
            runs: &[
                Written(r#"{"nodes": 7, "workload": {"requests": 1}}"#),
                Written(r#"{"nodes": 4, "workload": {"requests": 1}}"#),
            ],
            asks: "Seven replicas instead of four. How long does one request take?",
            why: "The steps are the same five; they go to more at once: 92 messages against 29.",
            task: Task::Predict {
                answers: [
                    ("about half as long: more hands", "more machines are faster"),
                    (
                        "nearly twice as long: seven to ask",
                        "they are asked in turn",
                    ),
                    ("about as long, with three times the messages", ""),
                ],
                right: |runs| {
                    let took = |at: usize| find::took(runs[at]).first().copied();
                    find::closest(took(0)? / took(1)?, [0.5, 2.0, 1.0])
                },
                decides: |runs| find::answer(runs[0], 1),
            },
            shows: |runs| find::waited(runs, &["Seven", text!("four")]),
            ..PLAIN
        },
        Step {
            runs: &[Named("many-clients")],
            asks: "Eight clients send 48 requests in all. How many rounds of agreement does that \
                   take, when the leader may put those that wait into one?",
            why: "What waits while a round is under way goes into the next one: the more load, the \
                  cheaper a request.",
            task: Task::Predict {
                answers: [
                    (
                        "6: the eight clients go together",
                        "batches are always full",
                    ),
                    ("about 15: those that wait go together", ""),
                    (
                        "48: one each",
                        "every operation needs an agreement of its own",
                    ),
                ],
                right: |runs| {
                    let last = runs[0].executed(NodeId(0)).last()?.sequence;
                    find::closest(last as f64, [6.0, 15.0, 48.0])
                },
                decides: |runs| find::last(runs[0], &find::executes),
            },
            shows: |runs| {
                let last = runs[0]
                    .executed(NodeId(0))
                    .last()
                    .map_or(0, |last| last.sequence);
                t!("{last} rounds.", last)
            },
            ..PLAIN
        },
        Step {
            runs: &[
                Written(
                    r#"{"protocol": "service", "cast": {"servers": 1}, "clients": 8, "until_ms": 60000,
                        "latency": {"model": "constant", "ms": 0.1},
                        "settings": {"speeds_per_mille": [4000], "timeout_ms": 60000},
                        "workload": {"arrivals": "poisson", "rate_per_s": 320, "requests": 400,
                                     "work": "exponential"}}"#,
                ),
                Written(
                    r#"{"protocol": "service", "clients": 8, "until_ms": 60000,
                        "latency": {"model": "constant", "ms": 0.1},
                        "settings": {"policy": "central", "timeout_ms": 60000},
                        "workload": {"arrivals": "poisson", "rate_per_s": 320, "requests": 400,
                                     "work": "exponential"}}"#,
                ),
            ],
            asks: "The machines are busy for 80 % of the time. One that is four times as fast, or \
                   four with one queue: where does a request take less time?",
            why: "Each request is worked on four times as fast. But such a machine must exist, and \
                  when it dies all dies.",
            task: Task::Predict {
                answers: [
                    ("the one fast machine", ""),
                    (
                        "the four: a request finds one idle",
                        "more tills, less waiting",
                    ),
                    ("the same: equal capacity", "capacity is response time"),
                ],
                right: |runs| {
                    let mean = |at: usize| find::measured(runs[at], "latency_mean_ms");
                    find::closest(mean(0) / mean(1), [0.7, 1.4, 1.0])
                },
                decides: |runs| find::last_answer(runs[0]),
            },
            shows: |runs| {
                let names = ["One, on average", text!("four")];
                find::compared(runs, &names, "latency_mean_ms", "{value} ms")
            },
            own_seed: true,
            ..PLAIN
        },
        Step {
            runs: &[Written(
                r#"{"protocol": "service", "clients": 8, "until_ms": 5000,
                    "latency": {"model": "constant", "ms": 1},
                    "settings": {"speeds_per_mille": [1000, 1000, 2000, 4000], "timeout_ms": 60000},
                    "workload": {"arrivals": "even", "rate_per_s": 600, "requests": 1000}}"#,
            )],
            asks: "Machines of speed 1, 1, 2 and 4 get 600 requests a second, in turn. They could \
                   do 800. How many do they answer a second?",
            why: "Each gets 150; the two slow ones manage 100 each: 100 + 100 + 150 + 150. Shared \
                  by speed it would be all 600.",
            task: Task::Predict {
                answers: [
                    ("600: there is room for 800", "capacity is a sum"),
                    ("500", ""),
                    (
                        "400: all go at the slowest pace",
                        "the slowest sets the pace for all",
                    ),
                ],
                right: |runs| {
                    find::closest(
                        find::measured(runs[0], "answered_per_s"),
                        [600.0, 500.0, 400.0],
                    )
                },
                decides: |runs| find::last_answer(runs[0]),
            },
            shows: |runs| find::compared(runs, &["Answered"], "answered_per_s", "{value} a second"),
            ..PLAIN
        },
        Step {
            runs: &[
                Written(TELL_ALL_8),
                Written(TELL_ALL_4),
                Written(TELL_ALL_2),
            ],
            asks: "Each server tells all others what it did. With four servers more requests are \
                   answered than with two. With eight?",
            why: "Work per request grows with the number of servers: beyond the peak each machine \
                  takes more than it gives.",
            task: Task::Predict {
                answers: [
                    (
                        "twice as many as with four",
                        "throughput grows with the machines",
                    ),
                    ("as many as with two", ""),
                    (
                        "as many as with four: a ceiling",
                        "growth comes to a ceiling",
                    ),
                ],
                right: |runs| {
                    let rate = |at: usize| find::measured(runs[at], "answered_per_s");
                    find::closest(rate(0), [2.0 * rate(1), rate(2), rate(1)])
                },
                decides: |runs| find::last_answer(runs[0]),
            },
            shows: |runs| {
                let names = ["Eight", text!("four"), text!("two")];
                find::compared(runs, &names, "answered_per_s", "{value} a second")
            },
            ..PLAIN
        },
    ],
    explain: "Your shop gets ten times as many customers. When would you buy more machines, and \
              when a faster one?",
    recap: [
        "Up is quicker as long as you can buy it, and one point of failure.",
        "Out works where the work divides; talk eats it up.",
        "Machines are unequal: share by speed.",
    ],
    teacher: "Misconception: \"twice the machines, half the time\". Let pairs argue about the one \
              fast machine before the run. Queues are caused by work here, not drawn.",
};

const TELL_ALL_8: &str = r#"{"protocol": "service", "cast": {"servers": 8}, "clients": 32,
    "until_ms": 60000, "latency": {"model": "constant", "ms": 1},
    "settings": {"policy": "least-loaded", "share": "tell-all", "timeout_ms": 60000},
    "workload": {"gap_ms": 0, "requests": 10, "work_ms": 16}}"#;
const TELL_ALL_4: &str = r#"{"protocol": "service", "cast": {"servers": 4}, "clients": 32,
    "until_ms": 60000, "latency": {"model": "constant", "ms": 1},
    "settings": {"policy": "least-loaded", "share": "tell-all", "timeout_ms": 60000},
    "workload": {"gap_ms": 0, "requests": 10, "work_ms": 16}}"#;
const TELL_ALL_2: &str = r#"{"protocol": "service", "cast": {"servers": 2}, "clients": 32,
    "until_ms": 60000, "latency": {"model": "constant", "ms": 1},
    "settings": {"policy": "least-loaded", "share": "tell-all", "timeout_ms": 60000},
    "workload": {"gap_ms": 0, "requests": 10, "work_ms": 16}}"#;
