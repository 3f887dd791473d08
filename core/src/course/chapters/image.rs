//! Chapter on network and distributed operating systems, and the single system image.

use super::{Chapter, PLAIN, Step, Task};
use crate::analysis::metric;
use crate::course::Run::{Named, Written};
use crate::course::finding as find;
use crate::engine::fault::FaultInjection;
use crate::engine::scenario::{Scenario, order_from_value};
use crate::engine::trace::{Event, EventKind};
use crate::engine::world::World;
use serde_json::json;

/// The chapter.
pub const CHAPTER: Chapter = Chapter {
    name: "many-or-one",
    title: "Many systems, or one",
    minutes: 20,
    covers: &[
        "network operating system",
        "distributed operating system",
        "one entity, resource sharing",
        "fast through sharing, easily scaled",
        "main network: single point of failure",
        "a framework on top of an existing operating system",
    ],
    story: "Four shops with four tills, or one shop with four tills.",
    steps: &[
        Step {
            runs: &[Named("crashed-primary")],
            from_ms: 700,
            asks: "The client knows the leader by name, and the leader is dead. After a second \
                   without an answer the client asks",
            why: "Then whoever leads will hear of it: the names are known, the service is what \
                  they do together.",
            task: Task::Predict {
                answers: [
                    ("all four", ""),
                    ("the dead one again, for ever", "a name is a fate"),
                    ("the next one in the list", "clients know the order"),
                ],
                right: |runs| match find::recipient(asks_again(runs[0])?) {
                    None => Some(0),
                    Some(node) if node.0 == 0 => Some(1),
                    _ => Some(2),
                },
                decides: |runs| asks_again(runs[0]),
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("four-tills")],
            from_ms: 1500,
            asks: "Each user has a machine of his own. One of the four machines has just died. Who \
                   suffers?",
            why: "A network operating system: the machines are separate, so is the damage.",
            task: Task::Predict {
                answers: [
                    ("nobody: three are left", "copies help by themselves"),
                    ("its users all the time, nobody else ever", ""),
                    ("everybody, a quarter of the time", "load is shared"),
                ],
                right: |runs| match suffering(runs[0]) {
                    0 => Some(0),
                    1 => Some(1),
                    _ => Some(2),
                },
                decides: |runs| find::first(runs[0], &find::fails),
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("one-door")],
            from_ms: 1500,
            asks: "Now there is one address for all four, with probes and a second attempt. One \
                   machine has just died.",
            why: "The users see one system; behind it the next machine answers.",
            task: Task::Predict {
                answers: [
                    ("all fail: it is one system now", "one image, one fate"),
                    ("a quarter fails until it returns", "hidden is not handled"),
                    ("nobody's request fails; a few are slow", ""),
                ],
                right: |runs| find::closest(failing(runs[0]), [1.0, 0.25, 0.0]),
                decides: |runs| find::slowest(runs[0]),
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("door-falls")],
            from_ms: 1650,
            asks: "The machine that distributes has died. All four servers run.",
            why: "What makes many machines one is itself one.",
            task: Task::Predict {
                answers: [
                    ("everybody's requests fail", ""),
                    ("none fails: the servers run", "the servers are the service"),
                    (
                        "a quarter fails: one machine of five",
                        "damage is in proportion",
                    ),
                ],
                right: |runs| find::closest(failing(runs[0]), [1.0, 0.0, 0.25]),
                decides: |runs| find::first(runs[0], &find::fails),
            },
            ..PLAIN
        },
        Step {
            runs: &[Written(
                r#"{"script": [{"at_ms": 500, "until_ms": 3000, "do": "partition",
                                "groups": [[0], [1], [2], [3]]}]}"#,
            )],
            from_ms: 500,
            asks: "No machine has died, but the network between them is down for 2.5 s. How many \
                   requests are answered meanwhile?",
            why: "The network is part of the system, and here its single point.",
            task: Task::Predict {
                answers: [
                    ("as many as before: all four run", "machines are the system"),
                    ("none at all", ""),
                    (
                        "a quarter: each answers for itself",
                        "independent means alone",
                    ),
                ],
                right: |runs| {
                    let answered = find::answered_within(runs[0], find::ms(700), find::ms(3000));
                    find::closest(answered as f64, [4.0, 0.0, 1.0])
                },
                decides: |runs| find::answer_after(runs[0], find::ms(700)),
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("door-falls")],
            asks: "Change the settings so that no single machine's death makes a request fail. Then press \
                \"Test it\": each machine is stopped in turn.",
            why: "A second balancer. Doors need copies, too.",
            task: Task::Build {
                trials: each_in_turn,
                holds: |world| find::measured(world, "failed") == 0.0 && find::all_answered(world),
                solved: r#"{"protocol": "service", "cast": {"balancers": 2},
                    "settings": {"attempts": 3, "probe_ms": 150, "timeout_ms": 500},
                    "workload": {"gap_ms": 200, "requests": 12}}"#,
                score: None,
            },
            ..PLAIN
        },
    ],
    explain: "Which single machine, cable or company would stop the service that you use most?",
    recap: [
        "A network system shows its machines, a distributed one hides them.",
        "Hiding them needs somebody who distributes, and the network between.",
        "That one is the new single point.",
    ],
    teacher: "Misconception: \"hidden means tolerant\". Let one half argue for names, the other for \
              one door. The framework on top of each machine's own system is the protocol itself \
              here.",
};

/// Where a client asks once more, because its timer ran out.
fn asks_again(world: &dyn World) -> Option<&Event> {
    let client = world.scenario().servers();
    find::first(world, &|event| {
        let mut before = world.event_log().why(event.id);
        event.node.0 >= client
            && find::sends(event)
            && before.any(|cause| matches!(cause.what, EventKind::TimerFired { .. }))
    })
}

/// How many clients have had an operation without an answer.
fn suffering(world: &dyn World) -> usize {
    let nodes = 0..world.scenario().total_nodes();
    let fails = |node: &u16| {
        find::first(world, &|event| event.node.0 == *node && find::fails(event)).is_some()
    };
    nodes.filter(fails).count()
}

/// Of the operations that were asked for since the first crash, the share that failed.
fn failing(world: &dyn World) -> f64 {
    let crash = world.scenario().script.first().map(|order| order.at);
    let since = metric::asked(world).filter(|asked| Some(asked.at) >= crash);
    let failed: Vec<bool> = since.map(|asked| asked.failed.is_some()).collect();
    failed.iter().filter(|failed| **failed).count() as f64 / failed.len().max(1) as f64
}

/// The run without its script, and each node that serves stopped in turn.
fn each_in_turn(scenario: &Scenario) -> Vec<Scenario> {
    /// More machines than these are not tried one by one.
    const MOST: u16 = 20;
    let crash = |node: u16| {
        let order = json!({"do": "crash", "node": node, "at_ms": 1650});
        let script: Vec<FaultInjection> =
            order_from_value(&order, scenario, "").into_iter().collect();
        Scenario {
            script,
            ..scenario.clone()
        }
    };
    (0..scenario.servers().min(MOST)).map(crash).collect()
}
