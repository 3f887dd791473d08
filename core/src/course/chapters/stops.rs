//! Chapter on node failures: fail-stop, fail-silent, and restart with stale state.

use super::{Chapter, PLAIN, Step, Task};
use crate::course::Run::{Named, Written};
use crate::course::finding as find;
use crate::engine::model::protocol::Claim;
use crate::engine::trace::{Event, EventKind};
use crate::engine::world::World;
use crate::{t, text};

/// The chapter.
pub const CHAPTER: Chapter = Chapter {
    name: "it-stops",
    title: "It stops",
    minutes: 20,
    covers: &[
        text!("fail-stop"),
        text!("fail-silent"),
        "fail-restart, stale state",
    ],
    story: "Three ways to be silent, and one to come back with yesterday's truth.",
    steps: &[
        Step {
            runs: &[
                Named("crashed-primary"),
                Named("silent-primary"),
                Named("suspected-alive"),
            ],
            from_ms: 500,
            asks: "Three runs: the leader is dead; it runs but says nothing; its messages take too \
                   long. How long does the client wait in each?",
            why: "The others see silence and a timer, nothing else.",
            task: Task::Predict {
                answers: [
                    (
                        "slow is quickest: it works after all",
                        "slow is better than dead",
                    ),
                    ("dead is noticed soonest", "a crash is seen"),
                    ("equally long in all three", ""),
                ],
                right: |runs| {
                    let waited = |at: usize| find::took(runs[at]).into_iter().fold(0.0, f64::max);
                    match (waited(0), waited(1), waited(2)) {
                        (dead, mute, slow) if dead == mute && mute == slow => Some(2),
                        (dead, _, slow) if slow < dead => Some(0),
                        _ => Some(1),
                    }
                },
                decides: |runs| find::slowest(runs[0]),
            },
            shows: |runs| find::waited(runs, &["Dead", text!("mute"), text!("slow")]),
            ..PLAIN
        },
        Step {
            runs: &[Named("crashed-primary")],
            asks: "Play on, and select an event by which a replica suspected the leader.",
            why: "Not the crash: nobody saw it. A timer of its own ran out, long after.",
            task: Task::Point {
                hint: "Nobody saw the crash. What did each of the others have that ran out?",
                fits: suspects_leader,
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("too-many-crashes")],
            from_ms: 500,
            asks: "Two of four have stopped. The client gets",
            why: "Three votes are needed, two are left. Nothing false is ever said.",
            task: Task::Predict {
                answers: [
                    ("no answer, until one of them is back", ""),
                    (
                        "a slower answer: two are left",
                        "half of them do it at half the speed",
                    ),
                    ("a wrong answer", "to fail is to err"),
                ],
                right: |runs| {
                    let meanwhile = find::answered_within(runs[0], find::ms(700), find::ms(6000));
                    match (find::breaks(runs[0]).is_some(), meanwhile) {
                        (true, _) => Some(2),
                        (false, 0) => Some(0),
                        (false, _) => Some(1),
                    }
                },
                decides: |runs| find::first(runs[0], &|event| event.what == EventKind::Ordered(2)),
            },
            shows: |runs| {
                let next = find::answer_after(runs[0], find::ms(700));
                let next = format!("{:.0}", next.map_or(0.0, |event| event.at.ms()));
                t!(
                    "Replica 3 is back at 6000 ms, and the next answer comes at {next} ms.",
                    next
                )
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("stale-restart")],
            from_ms: 2400,
            asks: "Replica 2 is about to restart, and has lost its last writes. What does it do \
                   with its old state?",
            why: "It shows what it has, others show more, with proof.",
            task: Task::Predict {
                answers: [
                    ("it stays out for ever", "once failed, always failed"),
                    ("it asks the others and catches up", ""),
                    (
                        "it votes on: its state was right once",
                        "what is stale does no harm",
                    ),
                ],
                right: |runs| {
                    let last = |node| runs[0].executed(node).last().map(|entry| entry.sequence);
                    let [other, back] =
                        [0, 2].map(|node| last(crate::engine::model::protocol::NodeId(node)));
                    match (asks_for_state(runs[0]).is_some(), other == back) {
                        (true, true) => Some(1),
                        (false, true) => Some(2),
                        _ => Some(0),
                    }
                },
                decides: |runs| asks_for_state(runs[0]),
            },
            ..PLAIN
        },
        Step {
            runs: &[Written(TWO_FORGET), Written(ONE_FORGETS)],
            asks: "Nobody lies. Replica 0 restarts and has lost all that it knew, and the network is \
                   cut so that it must help to decide again. In a second run replicas 0 and 1 have. \
                   What becomes of the service?",
            why: "Who forgot a vote may vote again, and otherwise: that is as bad as a lie. Four \
                  tolerate one.",
            task: Task::Predict {
                answers: [
                    (
                        "in both runs the service contradicts itself",
                        "one is enough",
                    ),
                    ("only where two forgot does it contradict itself", ""),
                    ("it is safe in both: nobody lies", "only liars contradict"),
                ],
                right: |runs| {
                    let broke = |at: usize| find::broke(runs[at], "agreement").is_some();
                    match (broke(0), broke(1)) {
                        (true, true) => Some(0),
                        (true, false) => Some(1),
                        _ => Some(2),
                    }
                },
                decides: |runs| find::broke(runs[0], "agreement"),
            },
            shows: |runs| {
                let safe = |run: &dyn World| match find::broke(run, "agreement") {
                    Some(_) => t!("it contradicts itself").to_owned(),
                    None => t!("it does not contradict itself").to_owned(),
                };
                find::each(runs, &["Two forget", "one forgets"], &safe)
            },
            own_seed: true,
            ..PLAIN
        },
    ],
    explain: "A machine has not answered for ten seconds. What do you know about it?",
    recap: [
        "From outside dead, mute and slow are one thing.",
        "Too few left means no answer, not a wrong one.",
        "Who returns must not vote on what it forgot.",
    ],
    teacher: "Misconception: \"a crash is seen\". Ask the first question twice, before and after \
              the three runs. A restart keeps all, loses the last writes, or keeps nothing: that \
              can be set here.",
};

/// Whether a replica's patience with the leader ends here: its timer runs out, or it asks for another.
fn suspects_leader(world: &dyn World, event: &Event) -> bool {
    let asks = matches!(
        event.what,
        EventKind::Claimed(Claim::GaveUp { alone: true, .. })
    );
    event.node.0 < world.scenario().servers() && (asks || find::runs_out(event, "view"))
}

/// Where replica 2 asks for what it lacks.
fn asks_for_state(world: &dyn World) -> Option<&Event> {
    find::first(world, &|event| {
        event.node.0 == 2 && find::sends_kind(world, event, "state-request")
    })
}

/// The first request is decided without replica 3. Then some forget, and decide again without replica 2.
pub(super) const TWO_FORGET: &str = r#"{"clients": 2, "workload": {"requests": 1}, "script": [
    {"do": "partition", "groups": [[0, 1, 2, 4], [3, 5]], "until_ms": 400},
    {"at_ms": 400, "do": "restart", "node": 0, "keeps": "nothing"},
    {"at_ms": 400, "do": "restart", "node": 1, "keeps": "nothing"},
    {"at_ms": 400, "do": "partition", "groups": [[0, 1, 3, 5], [2, 4]]}]}"#;
const ONE_FORGETS: &str = r#"{"clients": 2, "workload": {"requests": 1}, "script": [
    {"do": "partition", "groups": [[0, 1, 2, 4], [3, 5]], "until_ms": 400},
    {"at_ms": 400, "do": "restart", "node": 0, "keeps": "nothing"},
    {"at_ms": 400, "do": "partition", "groups": [[0, 1, 3, 5], [2, 4]]}]}"#;
