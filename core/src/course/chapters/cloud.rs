//! Chapter on delegated infrastructure: cloud providers as dependencies.

use super::{Chapter, PLAIN, Step, Task};
use crate::course::Run::{Named, Written};
use crate::course::{Means, Score, finding as find};
use crate::text;

/// The chapter.
pub const CHAPTER: Chapter = Chapter {
    name: "someone-elses",
    title: "Someone else's computers",
    minutes: 15,
    covers: &["delegated infrastructure and operations: storage, customer service, a chat bot"],
    story: "Your shop runs. Whether it answers is decided by machines you never see.",
    steps: &[
        Step {
            runs: &[Written(
                r#"{"nodes": 1, "script": [{"do": "corrupt", "node": 0, "behaviour": "corrupt-reply"}]}"#,
            )],
            asks: "One provider answers for all, and answers falsely. What does the client notice?",
            why: "A wrong answer has the form of a right one. Only the page, which knows the \
                  truth, marks it.",
            task: Task::Predict {
                answers: [
                    ("a timeout", "a faulty one is silent"),
                    (text!("nothing"), ""),
                    ("an error", "a lie looks like a fault"),
                ],
                right: |runs| {
                    let content = find::all_answered(runs[0]);
                    match (content, find::broke(runs[0], "answer").is_some()) {
                        (false, _) => Some(0),
                        (true, true) => Some(1),
                        (true, false) => Some(2),
                    }
                },
                decides: |runs| find::broke(runs[0], "answer"),
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("wrong-answers")],
            asks: "Four providers, one of them lies to the client. What does the client believe?",
            why: "It waits for two that are equal. The liar is alone.",
            task: Task::Predict {
                answers: [
                    ("whoever answers first", "the first answer counts"),
                    ("nothing: the answers differ", "a contradiction stops it"),
                    ("the truth, every time", ""),
                ],
                right: |runs| {
                    let content = find::all_answered(runs[0]);
                    match (content, find::broke(runs[0], "answer").is_some()) {
                        (_, true) => Some(0),
                        (false, false) => Some(1),
                        (true, false) => Some(2),
                    }
                },
                decides: |runs| find::answer(runs[0], 1),
            },
            ..PLAIN
        },
        Step {
            runs: &[Written(
                r#"{"script": [{"do": "corrupt", "node": 2, "behaviour": "corrupt-reply"},
                               {"do": "corrupt", "node": 3, "behaviour": "corrupt-reply"}]}"#,
            )],
            asks: "Two of the four lie, and say the same. What does the client believe now?",
            why: "The first two equal answers count. Whether they are the liars' is a matter of \
                  who is quicker.",
            task: Task::Predict {
                answers: [
                    ("nothing: it is two against two", "ties are noticed"),
                    ("perhaps the lie", ""),
                    ("the truth: the leader is honest", "the leader decides"),
                ],
                right: |runs| {
                    let content = find::all_answered(runs[0]);
                    match (content, find::broke(runs[0], "answer").is_some()) {
                        (_, true) => Some(1),
                        (false, false) => Some(0),
                        (true, false) => Some(2),
                    }
                },
                decides: |runs| find::broke(runs[0], "answer"),
            },
            own_seed: true,
            ..PLAIN
        },
        Step {
            runs: &[Named("not-my-machine")],
            from_ms: 2000,
            asks: "Your servers are all well. The provider that they call goes down for 4 s. How \
                   many of the 500 requests fail?",
            why: "What you need to answer is part of your service, whoever owns it.",
            task: Task::Predict {
                answers: [
                    (
                        "none: your servers are well",
                        "our part is up, so the service is",
                    ),
                    ("some five, until it is noticed", "to notice is to repair"),
                    (text!("about 175"), ""),
                ],
                right: |runs| find::closest(find::measured(runs[0], "failed"), [0.0, 5.0, 175.0]),
                decides: |runs| find::last(runs[0], &find::fails),
            },
            shows: |runs| find::compared(runs, &["Failed"], "failed", "{value}"),
            ..PLAIN
        },
        Step {
            runs: &[Named("not-my-machine")],
            asks: "Change the settings so that no request fails, although the provider is down for as long as before.",
            why: "With a default answer nothing fails, and some get less. With a second provider \
                  all get all, and you get a bill.",
            task: Task::Do {
                reached: |runs| {
                    let scenario = runs[0].scenario();
                    let down = find::orders(scenario, "crash") > 0
                        && find::last_order(runs[0])?.at >= find::ms(6000);
                    let none = find::measured(runs[0], "failed") == 0.0;
                    let asked = find::measured(runs[0], "asked");
                    let done =
                        find::measured(runs[0], "answered") + find::measured(runs[0], "degraded");
                    (down && none && asked >= 500.0 && asked == done)
                        .then(|| find::last_answer(runs[0]))?
                },
                solved: r#"{"protocol": "service", "cast": {"providers": 1},
                    "latency": {"model": "constant", "ms": 1},
                    "settings": {"breaker": 0, "fallback": true},
                    "workload": {"arrivals": "poisson", "rate_per_s": 50, "requests": 125},
                    "script": [{"at_ms": 2000, "do": "crash", "node": 5},
                               {"at_ms": 6000, "do": "restart", "node": 5}]}"#,
                by: Means::SetUp,
                score: Some(Score {
                    counts: text!("providers"),
                    of: |scenario| {
                        let mut parts = scenario.cast.parts();
                        let found = parts.find(|(role, _)| role.name == "provider");
                        found.map_or(0, |(_, nodes)| nodes.len() as u32)
                    },
                    stars: [1, 2],
                }),
            },
            ..PLAIN
        },
    ],
    explain: "What does your own project leave to others, and what does it do when they are silent?",
    recap: [
        "Delegation moves the work, not the consequence.",
        "What one provider says cannot be checked; what several say can.",
        "Decide beforehand what you answer when it is silent.",
    ],
    teacher: "Misconception: \"our part is up, so the service is up\". Let learners name what their \
              own project delegates. Storage, help desk and bot stand for any provider.",
};
