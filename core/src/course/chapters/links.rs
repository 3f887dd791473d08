//! Chapter on network failures: omissions and partitions.

use super::{Chapter, PLAIN, Step, Task};
use crate::course::Run::{Named, Written};
use crate::course::finding as find;
use crate::engine::model::protocol::Claim;
use crate::engine::trace::{DropReason, Event, EventKind};
use crate::engine::world::World;
use crate::text;

/// The chapter.
pub const CHAPTER: Chapter = Chapter {
    name: "lost-late-cut",
    title: "Lost, late, cut off",
    minutes: 20,
    covers: &[
        "omission: router queue, corrupted data, receive buffer",
        text!("partition"),
    ],
    story: "All machines are well. It is the network's turn.",
    steps: &[
        Step {
            runs: &[
                Written(THREE_CLIENTS),
                Written(TWO_CLIENTS),
                Written(ONE_CLIENT),
            ],
            asks: "The leader's router holds 6 messages and sends one in 8 ms. With one client \
                   nothing is lost. From how many clients on is something lost?",
            why: "A batch serves two clients with the same messages. With three, waves overlap and \
                  the queue overflows.",
            task: Task::Predict {
                answers: [
                    ("3: then waves of messages overlap", ""),
                    ("never: it only gets slower", "queues have no end"),
                    ("2: twice the load", "any more load is too much"),
                ],
                right: |runs| {
                    let loses =
                        |at: usize| lost(runs[at], DropReason::RouterQueueOverflow).is_some();
                    match (loses(0), loses(1)) {
                        (_, true) => Some(2),
                        (true, false) => Some(0),
                        (false, false) => Some(1),
                    }
                },
                decides: |runs| lost(runs[0], DropReason::RouterQueueOverflow),
            },
            shows: |runs| {
                let names = ["Lost with three", text!("two"), text!("one")];
                find::compared(runs, &names, "dropped", "{value}")
            },
            own_seed: true,
            ..PLAIN
        },
        Step {
            runs: &[Named("receive-buffer")],
            asks: "Some thirty messages are lost because a receiver's buffer is full. How many of \
                   24 requests stay unanswered?",
            why: "Every phase has more votes than it needs, and what is missing is sent again.",
            task: Task::Predict {
                answers: [
                    (text!("about 6"), "requests are lost in proportion"),
                    ("all of them", "a lost message is a lost request"),
                    ("none at all", ""),
                ],
                right: |runs| {
                    let answered = find::measured(runs[0], "answered");
                    find::closest(24.0 - answered, [6.0, 24.0, 0.0])
                },
                decides: |runs| find::last_answer(runs[0]),
            },
            shows: |runs| find::compared(runs, &["Answered"], "answered", "{value} of 24"),
            ..PLAIN
        },
        Step {
            runs: &[Named("corrupted-line")],
            asks: "The line damages about one message in ten. How many wrong answers does the \
                   client get?",
            why: "A message whose checksum does not fit is dropped: damage becomes loss.",
            task: Task::Predict {
                answers: [
                    (
                        "a few: sometimes damage is not noticed",
                        "a checksum is a hope",
                    ),
                    ("none at all", ""),
                    ("one in ten", "damage passes through"),
                ],
                right: |runs| {
                    let wrong = find::broke(runs[0], "answer").is_some();
                    let noticed = lost(runs[0], DropReason::Corruption).is_some();
                    match (wrong, noticed) {
                        (true, true) => Some(0),
                        (false, _) => Some(1),
                        (true, false) => Some(2),
                    }
                },
                decides: |runs| lost(runs[0], DropReason::Corruption),
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("even-split")],
            from_ms: 500,
            asks: "The network is cut, two here and two there, for 5.5 s. Which side answers?",
            why: "It takes three votes of four. Two sides can never both have them; here none has.",
            task: Task::Predict {
                answers: [
                    ("the leader's side", "the leader is the service"),
                    (text!("neither"), ""),
                    ("both, and they compare later", "consistency can wait"),
                ],
                right: |runs| {
                    let decides = |side: [u16; 2]| {
                        find::first(runs[0], &|event| {
                            (find::ms(700)..find::ms(6000)).contains(&event.at)
                                && side.contains(&event.node.0)
                                && find::executes(event)
                        })
                        .is_some()
                    };
                    match (decides([0, 1]), decides([2, 3])) {
                        (false, false) => Some(1),
                        (true, true) => Some(2),
                        _ => Some(0),
                    }
                },
                decides: |runs| find::answer_after(runs[0], find::ms(700)),
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("lost-primary")],
            from_ms: 500,
            asks: "The leader alone is cut off from the other three, for 4.5 s. How many believe \
                   that they lead, and how many sides decide?",
            why: "The old leader hears of nothing, and needs three votes for everything: its belief \
                  is harmless.",
            task: Task::Predict {
                answers: [
                    (
                        "one and one: it notices that it is alone",
                        "isolation is felt",
                    ),
                    ("two and two: a split brain", "to believe it is to decide"),
                    ("two believe it, one side decides", ""),
                ],
                right: |runs| {
                    let world = runs[0];
                    let alone = find::first(world, &|event| {
                        (find::ms(700)..find::ms(5000)).contains(&event.at)
                            && event.node.0 == 0
                            && find::executes(event)
                    });
                    match (second_leader(world).is_some(), alone.is_some()) {
                        (false, _) => Some(0),
                        (true, true) => Some(1),
                        (true, false) => Some(2),
                    }
                },
                decides: |runs| second_leader(runs[0]),
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("six-wrong")],
            asks: "Six replicas, somebody set the quorum to three, and a cut goes through the \
                   middle. There is no liar anywhere.",
            why: "Two groups of three need not meet. The right number for six is four.",
            task: Task::Predict {
                answers: [
                    ("neither side answers", "a cut always stops"),
                    ("both sides answer, and contradict each other", ""),
                    ("one side answers", "a tie is broken somehow"),
                ],
                right: |runs| match find::broke(runs[0], "agreement") {
                    Some(_) => Some(1),
                    None if find::answer(runs[0], 1).is_some() => Some(2),
                    None => Some(0),
                },
                decides: |runs| find::broke(runs[0], "agreement"),
            },
            ..PLAIN
        },
    ],
    explain: "A bank is cut in two. Which would you have it do: stop, or go on and compare later?",
    recap: [
        "Loss has causes: a full queue, a damaged bit, a full buffer.",
        "Damage that is noticed is loss; loss that is repeated is delay.",
        "In a cut at most one side may go on.",
    ],
    teacher: "Misconception: \"both halves go on and compare afterwards\". Vote on two against two, \
              then show six with a quorum of three. Timing has the next chapter to itself.",
};

/// Where a message is lost for this reason first.
fn lost(world: &dyn World, reason: DropReason) -> Option<&Event> {
    find::first(
        world,
        &|event| matches!(event.what, EventKind::Dropped(_, why) if why == reason),
    )
}

/// Where a node begins to lead while the old leader is cut off.
fn second_leader(world: &dyn World) -> Option<&Event> {
    find::first(world, &|event| match event.what {
        EventKind::Claimed(Claim::Entered { leader, .. }) => {
            event.at < find::ms(5000) && event.node.0 != 0 && leader == Some(event.node)
        }
        _ => false,
    })
}

const THREE_CLIENTS: &str = r#"{"clients": 3, "workload": {"gap_ms": 50, "requests": 6},
    "script": [{"do": "omit", "cause": "router-queue-overflow", "direction": "send", "node": 0,
                "capacity": 6, "service_ms": 8}]}"#;
const TWO_CLIENTS: &str = r#"{"clients": 2, "workload": {"gap_ms": 50, "requests": 6},
    "script": [{"do": "omit", "cause": "router-queue-overflow", "direction": "send", "node": 0,
                "capacity": 6, "service_ms": 8}]}"#;
const ONE_CLIENT: &str = r#"{"clients": 1, "workload": {"gap_ms": 50, "requests": 6},
    "script": [{"do": "omit", "cause": "router-queue-overflow", "direction": "send", "node": 0,
                "capacity": 6, "service_ms": 8}]}"#;
