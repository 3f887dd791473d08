//! The laws of the sentences that the protocols supply about what they wait for, and Paxos's result.

use super::quorums::quorum;
use super::run::Run;
use super::statement::{Law, Statement, law};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::trace::EventKind;
use std::collections::BTreeSet;

/// The bytes of a Paxos digest that name the proposer, and not the value.
const PROPOSER: u64 = 0xFF_FF00;

pub(super) const LAWS: &[Law] = &[
    law(&["reached the end of their window"], |said| {
        let settings = &said.run.scenario().settings;
        let interval = settings.number("checkpoint_interval").unwrap() as u64;
        let mut correct = said.run.voters();
        correct.retain(|node| is_running(said.run, *node));
        // Each node has made its checkpoint there, but neither of its last two has become stable.
        correct.iter().all(|node| {
            let last = |rule| {
                let own = said.run.uses(rule).filter(|(event, _)| event.node == *node);
                own.map(|(_, label)| label.sequence).max().unwrap_or(0)
            };
            last("checkpoint") == said.number("slot")
                && last("stable") + interval < said.number("slot")
        })
    }),
    law(
        &[
            "whose primary, {who}, is a traitor",
            "whose primary, {who}, is down",
            "to start view {round}",
        ],
        |said| {
            let correct = Vec::from_iter(
                said.run
                    .voters()
                    .into_iter()
                    .filter(|node| is_running(said.run, *node)),
            );
            let waits = |node: &&NodeId| {
                let own = said.run.claims().filter(|(event, _)| event.node == **node);
                let last = own
                    .filter(|(_, claim)| {
                        matches!(
                            claim,
                            Claim::RoundChangeRequested { .. } | Claim::Entered { .. }
                        )
                    })
                    .last();
                matches!(last, Some((_, Claim::RoundChangeRequested { round, .. })) if said.agrees("round", (*round).into()))
            };
            2 * correct.iter().filter(waits).count() > correct.len()
                && u64::from(said.node("who").0)
                    == said.number("round") % said.run.voters().len() as u64
                && is_as_described(said)
        },
    ),
    law(
        &[
            "{who}, which is a traitor",
            "{who}, which is down",
            "their leader, {who}; each",
        ],
        |said| {
            let turn = said
                .run
                .scenario()
                .settings
                .number("views_per_leader")
                .unwrap() as u64;
            let leader = |node| {
                (u64::from(said.run.world.summary(node).round) - 1) / turn
                    % said.run.voters().len() as u64
            };
            let mut correct = said
                .run
                .voters()
                .into_iter()
                .filter(|node| is_running(said.run, *node));
            correct.any(|node| leader(node) == u64::from(said.node("who").0))
                && is_as_described(said)
        },
    ),
    law(&["never has four", "never has three"], |said| {
        let certified = said
            .run
            .reached("certified")
            .last()
            .map(|(event, _)| event.at);
        let executed = said
            .run
            .claims()
            .filter(|(_, claim)| matches!(claim, Claim::Applied { .. }))
            .last();
        certified > executed.map(|(event, _)| event.at)
            && said.run.longer(16).answered() == said.run.answered()
    }),
    law(
        &[
            "whose proposer, {who}, is a traitor",
            "whose proposer, {who}, is down",
        ],
        |said| {
            is_as_described(said)
                && said
                    .run
                    .uses("start-round")
                    .any(|(_, label)| said.agrees("round", label.view.into()))
        },
    ),
    law(
        &[
            "locked on different values",
            "their timeouts do not grow",
            "each failed round adds",
        ],
        |said| {
            let step = said
                .run
                .scenario()
                .settings
                .span("timeout_step_ms")
                .unwrap();
            let locks = BTreeSet::from_iter(said.run.uses("lock").map(|(_, label)| label.digest));
            said.run
                .uses("start-round")
                .any(|(_, label)| said.agrees("round", label.view.into()))
                && if said.contains("locked") {
                    locks.len() > 1
                } else {
                    said.field("time")
                        .map_or(step == Span::ZERO, |_| said.is_span("time", step))
                }
        },
    ),
    law(&["wait for a leader in term"], |said| {
        let mut correct = said
            .run
            .voters()
            .into_iter()
            .filter(|node| is_running(said.run, *node));
        said.agrees("round", last_round(said.run))
            && correct.all(|node| !said.run.world.summary(node).leads)
    }),
    law(&["heartbeats prevent an election"], |said| {
        let late = Time(said.run.world.now().0 / 10 * 9);
        is_as_described(said)
            && said.run.offices().iter().all(|(_, at, _)| *at < late)
            && said
                .run
                .delivered()
                .any(|(at, transit)| at >= late && transit.from == said.node("who"))
    }),
    law(&["retry timeout is off"], |said| {
        said.run.uses("retry").next().is_none()
    }),
    law(&["does not store its value on disk"], |said| {
        let ballots = |run: &Run| run.reached("preparing").count();
        let has_restarted = |node: NodeId| {
            let status = said.run.world.node_status(node);
            status.up && status.crashes > 0
        };
        (said.run.reached("preparing")).any(|(event, _)| has_restarted(event.node))
            && ballots(&said.run.longer(4)) == ballots(said.run)
    }),
    law(&["keep preempting each other"], |said| {
        let ballots = Vec::from_iter(said.run.reached("preparing").map(|(event, _)| event.node));
        let turns = ballots.windows(2).filter(|pair| pair[0] != pair[1]);
        said.agrees("count", ballots.len() as u64) && turns.count() >= 2
    }),
    law(&["had to propose"], |said| {
        said.run
            .uses("adopt")
            .any(|(event, _)| event.node == said.node("who"))
    }),
    law(
        &[
            "was chosen, and no other",
            "was chosen in a single ballot",
            "slots each got one value",
            "No value was chosen",
        ],
        |said| {
            let accepted =
                Vec::from_iter(said.run.reached("accepted").map(|(event, label)| {
                    ((label.sequence, label.view, label.digest), event.node)
                }));
            let needed = said
                .run
                .scenario()
                .settings
                .number("accept_quorum")
                .map_or(quorum(said.run), |size| size as u64);
            let voters = |proposal| {
                BTreeSet::from_iter(
                    accepted
                        .iter()
                        .filter(|vote| vote.0 == proposal)
                        .map(|vote| vote.1),
                )
            };
            let chosen = accepted
                .iter()
                .map(|vote| vote.0)
                .filter(|proposal| voters(*proposal).len() as u64 >= needed);
            let values =
                BTreeSet::from_iter(chosen.map(|(slot, _, digest)| (slot, digest & !PROPOSER)));
            let count = said.field("count").map_or(
                u64::from(!said.contains("No value") && !said.contains("no value")),
                |_| said.number("count"),
            );
            let ballots = said.run.reached("preparing").count() as u64;
            values.len() as u64 == count
                && said.agrees("ballots", ballots)
                && (ballots == 1 || !said.contains("a single ballot"))
        },
    ),
];

fn is_running(run: &Run, node: NodeId) -> bool {
    let status = run.world.node_status(node);
    status.up && status.honest && !status.silent && !run.world.is_paused(node)
}

fn last_round(run: &Run) -> u64 {
    let correct = run
        .voters()
        .into_iter()
        .filter(|node| is_running(run, *node));
    correct
        .map(|node| run.world.summary(node).round.into())
        .max()
        .unwrap_or(0)
}

/// Returns whether the awaited leader is what the sentence calls it, and the timeout has doubled as
/// the sentence says.
fn is_as_described(said: &Statement<'_>) -> bool {
    let status = said.run.world.node_status(said.node("who"));
    let has_doubled = || {
        let first = said
            .run
            .scenario()
            .settings
            .span("view_timeout_ms")
            .unwrap();
        let failures = said.run.events().iter().filter(|event| {
            matches!(
                event.kind,
                EventKind::Claimed(Claim::RoundChangeRequested { .. })
            )
        });
        (1..=failures.count().min(40)).any(|times| said.is_span("timeout", first.times(1 << times)))
    };
    said.contains("traitor") != status.honest
        && said.contains("is down") == (status.honest && !status.up)
        && (said.field("timeout").is_none() || has_doubled())
}
