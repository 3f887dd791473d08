//! Chapter on Byzantine failures and the Byzantine generals problem.

use super::{Chapter, PLAIN, Step, Task};
use crate::course::Run::{Named, Written};
use crate::course::{Means, finding as find};
use crate::engine::model::protocol::NodeId;
use crate::engine::trace::{Event, EventKind};
use crate::engine::world::World;
use crate::text;

/// The chapter.
pub const CHAPTER: Chapter = Chapter {
    name: "generals",
    title: "Generals and traitors",
    minutes: 20,
    covers: &[
        "generals, Byzantine empire",
        "arbitrary, malicious, incorrect, contradictory",
        "it may fail quietly: which one?",
    ],
    story: "Attack or retreat: all loyal ones must do the same.",
    steps: &[
        Step {
            runs: &[
                Named("three-generals-liar"),
                Named("three-generals-traitor"),
            ],
            asks: "Two loyal generals, one traitor: a majority is loyal. Do the loyal ones always do \
                   the same?",
            why: "Whatever rule lieutenant 1 has for a tie, one of two stories breaks it.",
            task: Task::Predict {
                answers: [
                    (text!("no"), ""),
                    (
                        "only if the commander is loyal",
                        "a loyal commander is enough",
                    ),
                    ("yes: two against one", "an honest majority is enough"),
                ],
                right: |runs| {
                    let broke = |at: usize| find::breaks(runs[at]).is_some();
                    match (broke(0), broke(1)) {
                        (true, _) => Some(0),
                        (false, true) => Some(1),
                        (false, false) => Some(2),
                    }
                },
                decides: |runs| find::breaks(runs[0]),
            },
            ..PLAIN
        },
        Step {
            runs: &[
                Named("three-generals-traitor"),
                Named("three-generals-liar"),
            ],
            asks: "Lieutenant 1 hears \"attack\" from the commander, and \"he told me to retreat\" \
                   from the other lieutenant. Who lies?",
            through: Some(LIEUTENANT),
            why: "It receives the same messages in both stories: in one the commander lies, in the \
                  other the lieutenant.",
            task: Task::Predict {
                answers: [
                    (
                        "the commander: two orders were given",
                        "the accused is guilty",
                    ),
                    (
                        "the other: the commander ranks higher",
                        "rank speaks the truth",
                    ),
                    ("it cannot know", ""),
                ],
                right: |runs| {
                    let same = heard(runs[0]) == heard(runs[1]);
                    let commander = runs[0].scenario().behaviour_of(COMMANDER, find::ms(0));
                    match (same, commander) {
                        (true, _) => Some(2),
                        (false, Some(_)) => Some(0),
                        (false, None) => Some(1),
                    }
                },
                decides: |runs| find::last(runs[0], &arrives_at_1),
            },
            ..PLAIN
        },
        Step {
            runs: &[
                Named("four-generals-traitor"),
                Named("four-generals-liar"),
                Written(
                    r#"{"protocol": "generals", "script": [{"do": "corrupt", "node": 1, "behaviour": "flip"}]}"#,
                ),
                Written(
                    r#"{"protocol": "generals", "script": [{"do": "corrupt", "node": 2, "behaviour": "flip"}]}"#,
                ),
            ],
            asks: "Now there are three loyal ones and one traitor, and each passes on what it \
                   heard. How many messages does it take, and does it hold?",
            why: "3 orders and 6 relays; each takes the majority of three.",
            task: Task::Predict {
                answers: [
                    ("3, and it holds", "orders alone are enough"),
                    ("9, and it holds whoever the traitor is", ""),
                    (
                        "9, and it holds unless the commander lies",
                        "a lying commander wins",
                    ),
                ],
                right: |runs| {
                    let broke = |run: &&dyn World| find::breaks(*run).is_some();
                    match (runs[0].stats().total_sent(), broke(&runs[0])) {
                        (3, _) => Some(0),
                        (9, true) => Some(2),
                        (9, false) if !runs.iter().any(broke) => Some(1),
                        _ => None,
                    }
                },
                decides: |runs| obeys(runs[0]),
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("seven-generals")],
            asks: "Two traitors among seven generals: one more round is needed. How many messages \
                   does it take?",
            why: "6 + 6 · 5 + 6 · 5 · 4: each relay is relayed.",
            task: Task::Predict {
                answers: [
                    ("18: twice as many", "the cost grows with the traitors"),
                    (
                        "36: every pair once more",
                        "one more round is one more exchange",
                    ),
                    ("156: each relay is relayed", ""),
                ],
                right: |runs| find::one_of(runs[0].stats().total_sent(), [18, 36, 156]),
                decides: |runs| find::last(runs[0], &find::sends),
            },
            ..PLAIN
        },
        Step {
            runs: &[
                Named("sealed-orders"),
                Written(
                    r#"{"protocol": "generals", "nodes": 3, "settings": {"algorithm": "sm", "m": 1},
                        "script": [{"do": "corrupt", "node": 2, "behaviour": "silent"}]}"#,
                ),
            ],
            asks: "Three generals again, one a traitor, but orders are sealed and nobody can forge \
                   a seal. Does it hold?",
            why: "A commander with two orders convicts himself: both have his seal. Now the liar is \
                  known.",
            task: Task::Predict {
                answers: [
                    ("yes, with 4 messages", ""),
                    (
                        "no: three are too few",
                        "more than two thirds must always be loyal",
                    ),
                    ("only if the commander is loyal", "a lying commander wins"),
                ],
                right: |runs| {
                    let broke = |at: usize| find::breaks(runs[at]).is_some();
                    match (broke(0), broke(1)) {
                        (false, false) => Some(0),
                        (true, false) => Some(2),
                        _ => Some(1),
                    }
                },
                decides: |runs| obeys(runs[0]),
            },
            ..PLAIN
        },
        Step {
            runs: &[Written(
                r#"{"protocol": "generals", "nodes": 3,
                    "script": [{"do": "corrupt", "node": 2, "behaviour": "puppet"}]}"#,
            )],
            asks: "You are the traitor: general 2. Play, and when you are asked what to say, make \
                   the loyal ones differ.",
            why: "Among three you can. Take four, and you cannot: to try it is the proof.",
            task: Task::Do {
                // To say nothing is a choice, too.
                reached: |runs| find::breaks(runs[0]),
                solved: r#"{"protocol": "generals", "nodes": 3,
                    "script": [{"do": "corrupt", "node": 2, "behaviour": "puppet"}]}"#,
                by: Means::Play,
                score: None,
            },
            ..PLAIN
        },
    ],
    explain: "Two colleagues contradict each other, and one of them must be lying. How do you find \
              out who?",
    recap: [
        "By word of mouth three cannot survive one traitor, four can.",
        "Word of mouth costs messages without end; signatures help.",
        "One can know that somebody lies, and not who.",
    ],
    teacher: "Misconception: \"a majority of honest ones is enough\". Play the first question with \
              three volunteers before anyone runs it. That traitors felled the empire is a story, \
              not history.",
};

const COMMANDER: NodeId = NodeId(0);
const LIEUTENANT: NodeId = NodeId(1);

/// Whether a message arrives at lieutenant 1.
fn arrives_at_1(event: &Event) -> bool {
    event.node.0 == 1 && matches!(event.what, EventKind::Delivered(_))
}

/// What lieutenant 1 hears: from whom, and what.
fn heard(world: &dyn World) -> Vec<(u16, u8, u64)> {
    let arrivals = find::events(world)
        .iter()
        .filter(|event| arrives_at_1(event));
    let mut heard: Vec<_> = arrivals
        .filter_map(|event| match event.what {
            EventKind::Delivered(transit) => {
                Some((transit.from.0, transit.kind, transit.label.sequence))
            }
            _ => None,
        })
        .collect();
    heard.sort_unstable();
    heard
}

/// Where the last general obeys.
fn obeys(world: &dyn World) -> Option<&Event> {
    find::last(world, &|event| matches!(event.what, EventKind::Claimed(_)))
}
