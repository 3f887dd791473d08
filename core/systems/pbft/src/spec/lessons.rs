//! The lessons for pBFT: guided experiments to try.

use quorumscope_engine::analysis::lesson::{Lesson, asked_and_answered, unbroken};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::common_properties::AGREEMENT;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::world::World;
use serde_json::{Value, json};

/// When things go wrong in a lesson where they do, and when they are over, in milliseconds.
const WRONG_MS: u64 = 500;
const OVER_MS: u64 = 3_000;

/// The ladder.
pub(crate) const LADDER: &[Lesson] = &[
    Lesson {
        asks: "",
        button: "Start over",
        script: |_| Vec::new(),
        watch: |bare| {
            t!(
                "Watch one request. All {n} replicas are honest.",
                n = bare.servers()
            )
        },
        shown: answered_and_unbroken,
        taught: |bare| {
            let votes = bare.votes();
            t!(
                "The request completed: each phase reached its quorum of {quorum} out of {n} replicas.",
                quorum = votes.quorum,
                n = votes.n
            )
        },
    },
    Lesson {
        asks: "What if the primary crashes?",
        button: "Crash the primary",
        script: |_| vec![json!({ "at_ms": WRONG_MS, "do": "crash", "node": 0 })],
        watch: |_| {
            t!("The primary crashes. When do the backups time out, and which replica becomes primary?").into()
        },
        shown: decided_in_another_view,
        taught: |_| {
            t!("A view change passed the primary role to the next replica, and requests execute again.").into()
        },
    },
    Lesson {
        asks: "What if one replica is silent?",
        button: "Silence a replica",
        script: |bare| vec![traitor(bare.servers() - 1, "silent")],
        watch: |bare| {
            t!(
                "One of {n} replicas sends nothing. Do the others still form a quorum?",
                n = bare.servers()
            )
        },
        shown: answered_and_unbroken,
        taught: |bare| {
            let votes = bare.votes();
            t!(
                "The request completed without it: a quorum is {quorum} of {n}.",
                quorum = votes.quorum,
                n = votes.n
            )
        },
    },
    Lesson {
        asks: "What if the primary is Byzantine?",
        button: "Make the primary Byzantine",
        script: |_| vec![traitor(0, "two-faced")],
        watch: |_| {
            t!("The primary equivocates: it sends conflicting proposals to different backups. Does either \
                reach a quorum?").into()
        },
        shown: answered_and_unbroken,
        taught: |bare| {
            t!(
                "Agreement held: at most one of the conflicting proposals got {quorum} votes.",
                quorum = bare.votes().quorum
            )
        },
    },
    Lesson {
        asks: "What if too many replicas are Byzantine?",
        button: "Exceed the fault threshold",
        script: |bare| {
            (0..too_many(bare))
                .map(|node| traitor(node, "two-faced"))
                .collect()
        },
        watch: |bare| {
            let votes = bare.votes();
            t!(
                "{count} of {n} replicas {count:is|are} Byzantine, but {n} tolerate only f = {f}. What do \
                    the honest ones execute?",
                count = too_many(bare),
                n = votes.n,
                f = votes.f
            )
        },
        shown: disagreed,
        taught: |bare| {
            t!(
                "Agreement is violated: honest replicas executed different requests. {n} replicas cannot \
                    tolerate {count} Byzantine {count:fault|faults}.",
                count = too_many(bare),
                n = bare.servers()
            )
        },
    },
    Lesson {
        asks: "What if all are honest, but the network partitions?",
        button: "Partition the network",
        script: |bare| {
            let all: Vec<u16> = (0..bare.servers()).collect();
            let (left, right) = all.split_at(all.len() / 2);
            vec![
                json!({ "at_ms": WRONG_MS, "do": "partition", "groups": [left, right],
                "until_ms": OVER_MS }),
            ]
        },
        watch: |_| {
            t!("A network partition separates the replicas. Can either side commit alone?").into()
        },
        shown: |world| {
            let (asked, answered) = asked_and_answered(world);
            let over = world.now() > Time(OVER_MS * 1000);
            over && unbroken(world) && asked > 0 && answered == asked
        },
        taught: |_| {
            t!("Agreement held during the partition, and every request completed in the end.")
                .into()
        },
    },
];

fn traitor(node: u16, behaviour: &str) -> Value {
    json!({ "do": "corrupt", "node": node, "behaviour": behaviour })
}

/// The fewest traitors that can break agreement.
fn too_many(bare: &Scenario) -> u16 {
    bare.votes().overlap().clamp(1, i64::from(bare.servers())) as u16
}

/// Whether honest replicas executed different requests at one number.
fn disagreed(world: &dyn World) -> bool {
    let promises = world.properties();
    let broken = promises.iter().filter(|standing| !standing.holds());
    let mut names = broken.map(|standing| standing.promise.name);
    names.any(|name| name == AGREEMENT.name)
}

fn answered_and_unbroken(world: &dyn World) -> bool {
    asked_and_answered(world).1 > 0 && unbroken(world)
}

/// Whether those who left the first view have executed more than those who are still in it.
fn decided_in_another_view(world: &dyn World) -> bool {
    let done = |new: bool| {
        let servers = (0..world.scenario().servers()).map(NodeId);
        let sketches = servers.map(|node| world.sketch(node));
        let there = sketches.filter(|sketch| (sketch.round > 0) == new);
        there.map(|sketch| sketch.done).max()
    };
    done(true).is_some_and(|after| Some(after) > done(false))
}
