//! Chapter on timeouts and failure detection: a slow node looks like a crashed one.

use super::{Chapter, PLAIN, Step, Task};
use crate::course::Run::{Named, Written};
use crate::course::{Means, Score, finding as find};
use crate::engine::model::protocol::Claim;
use crate::engine::scenario::Scenario;
use crate::engine::trace::{Event, EventKind};
use crate::text;

/// The chapter.
pub const CHAPTER: Chapter = Chapter {
    name: "we-guess",
    title: "We have to guess",
    minutes: 25,
    covers: &[
        "detection by timeouts",
        "infeasible in asynchronous networks",
        "sometimes we just have to guess",
        "timing: taken for dead and alive",
    ],
    story: "You have only silence. Is it dead?",
    steps: &[
        Step {
            runs: &[Named("suspected-alive")],
            from_ms: 500,
            asks: "The leader's messages are slow from now on. It will be replaced although it is \
                   alive. Who breaks a rule?",
            why: "The delay was longer than the timeout. Both behaved as they should; it was a \
                  guess, and it was wrong.",
            task: Task::Predict {
                answers: [
                    (
                        "the backups: they accuse a living one",
                        "a suspicion needs proof",
                    ),
                    ("the leader: it is too slow", "slow is faulty"),
                    (text!("nobody"), ""),
                ],
                right: |runs| {
                    let broke = find::breaks(runs[0]).is_some();
                    let liars = find::traitors(runs[0].scenario());
                    match (broke, liars) {
                        (false, 0) => Some(2),
                        (_, 0) => Some(0),
                        _ => Some(1),
                    }
                },
                decides: |runs| {
                    let servers = runs[0].scenario().servers();
                    find::first(runs[0], &|event| {
                        event.node.0 < servers && find::runs_out(event, "view")
                    })
                },
            },
            ..PLAIN
        },
        Step {
            runs: &[Written(NERVOUS)],
            asks: "Each node sends a beat every 100 ms, and is suspected after 150 ms of silence. \
                   One message in ten is lost. How many false alarms does a node raise in an hour \
                   about one that lives?",
            why: "36,000 beats an hour; 0.9 · 0.1 of them begin a gap.",
            task: Task::Predict {
                answers: [
                    (text!("about 320"), "it takes two losses"),
                    (text!("about 3200"), ""),
                    ("about 36: one in a thousand", "losses are rare"),
                ],
                right: |runs| {
                    let mistakes = find::measured(runs[0], "mistakes_per_hour");
                    find::closest(mistakes, [324.0, 3240.0, 36.0])
                },
                decides: |runs| find::first(runs[0], &mistaken),
            },
            shows: |runs| {
                find::compared(
                    runs,
                    &["An hour would bring"],
                    "mistakes_per_hour",
                    "{value}",
                )
            },
            ..PLAIN
        },
        Step {
            runs: &[Written(PATIENT), Written(NERVOUS)],
            asks: "You wait 100 ms longer before you suspect anybody. The false alarms fall",
            why: "Now two beats in a row must be lost. Each further 100 ms of waiting: ten times \
                  fewer.",
            task: Task::Predict {
                answers: [
                    ("to 60 %: 150 of 250", "they fall in proportion"),
                    ("to a tenth", ""),
                    ("to zero", "one more beat is enough"),
                ],
                right: |runs| {
                    let mistakes = |at: usize| find::measured(runs[at], "mistakes");
                    find::closest(mistakes(0) / mistakes(1), [0.6, 0.1, 0.0])
                },
                decides: |runs| find::first(runs[0], &mistaken),
            },
            shows: |runs| {
                find::compared(
                    runs,
                    &["After 250 ms", "after 150 ms"],
                    "mistakes",
                    "{value}",
                )
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("second-opinion"), Named("no-second-opinion")],
            from_ms: 2000,
            asks: "Only the line from node 0 to node 1 is cut now. Node 1 asks two others before it suspects node 0.",
            why: "The others reach node 0 and pass its answer on. Without them node 1 accuses the living.",
            task: Task::Predict {
                answers: [
                    (
                        "node 1 is suspected: it complains alone",
                        "the complainer is ill",
                    ),
                    ("nobody is suspected", ""),
                    ("node 0 is suspected: it is silent", "silence is death"),
                ],
                right: |runs| match find::first(runs[0], &find::suspects).map(|one| &one.what) {
                    None => Some(1),
                    Some(EventKind::Claimed(Claim::Suspects { node, .. })) if node.0 == 0 => {
                        Some(2)
                    }
                    _ => Some(0),
                },
                decides: |runs| {
                    find::first(runs[0], &|event| {
                        find::sends_kind(runs[0], event, "ping-request")
                    })
                },
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("four-slow-links")],
            asks: "Three computers vote. No crash, no loss, every message arrives; four kinds of \
                   message are 20 ms slower. When do they decide?",
            why: "Always the decisive message is late, so both results stay possible. Every such \
                  protocol has such a schedule (Fischer, Lynch, Paterson 1985).",
            task: Task::Predict {
                answers: [
                    ("some time, when they are lucky", "time heals"),
                    ("never, as long as it goes on", ""),
                    ("20 ms later", "delays add up"),
                ],
                right: |runs| match find::first(runs[0], &find::executes).map(|first| first.at) {
                    None => Some(1),
                    Some(at) if at < find::ms(100) => Some(2),
                    Some(_) => Some(0),
                },
                decides: |runs| {
                    find::first(runs[0], &|event| {
                        matches!(
                            event.what,
                            EventKind::Claimed(Claim::Entered { round: 50, .. })
                        )
                    })
                },
            },
            ..PLAIN
        },
        Step {
            runs: &[Written(STEADY)],
            asks: "You are the leader. Corrupt replica 0 as a slow primary, and be as slow as you \
                   can without being replaced. All requests must be answered.",
            why: "1379 ms: the client's timeout and the view's, less three messages. A guess can \
                  be exploited.",
            task: Task::Do {
                reached: |runs| {
                    let world = runs[0];
                    let kept = find::first(world, &|event| {
                        matches!(event.what, EventKind::Claimed(Claim::GaveUp { .. }))
                    });
                    let slow = slowness(world.scenario()) >= 1000;
                    (slow && kept.is_none() && find::all_answered(world))
                        .then(|| find::last_answer(world))?
                },
                solved: r#"{"latency": {"model": "constant", "ms": 40}, "until_ms": 60000,
                    "script": [{"do": "corrupt", "node": 0, "behaviour": "slow-primary",
                                "delay_ms": 1379}]}"#,
                by: Means::Faults,
                score: Some(Score {
                    counts: "milliseconds that you could still be slower",
                    of: |scenario| 1379u32.saturating_sub(slowness(scenario)),
                    stars: [0, 79],
                }),
            },
            ..PLAIN
        },
    ],
    explain: "How long should your program wait for a server before it takes it for dead?",
    recap: [
        "No timeout is right: each is a price, in time or in false alarms.",
        "A second opinion is cheap, and not proof.",
        "Without a bound on delay nothing is both sure and always done.",
    ],
    teacher: "The one chapter whose result is a curve: let each bench take another timeout and draw \
              its point at the board. The impossibility is shown as one schedule that works for \
              ever, not proved.",
};

/// Whether a node learns that it suspected one that lives.
fn mistaken(event: &Event) -> bool {
    matches!(event.what, EventKind::Because(rule, _) if rule.name == "mistake")
}

/// For how many milliseconds a slow primary waits.
fn slowness(scenario: &Scenario) -> u32 {
    let slow = scenario.script.iter();
    let mut slow = slow.filter(|order| order.args.name("behaviour") == Some("slow-primary"));
    slow.next().map_or(0, |order| {
        order
            .args
            .span("delay_ms")
            .map_or(0, |delay| delay.0 as u32 / 1000)
    })
}

const NERVOUS: &str = r#"{"protocol": "detector", "until_ms": 60000,
    "settings": {"timeout_ms": 150}, "script": [{"do": "omit", "per_mille": 100}]}"#;
const PATIENT: &str = r#"{"protocol": "detector", "until_ms": 60000,
    "settings": {"timeout_ms": 250}, "script": [{"do": "omit", "per_mille": 100}]}"#;
const STEADY: &str = r#"{"latency": {"model": "constant", "ms": 40}, "until_ms": 60000}"#;
