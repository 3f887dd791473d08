//! The laws of the sentences about voters and leaders.

use super::run::{Run, State};
use super::statement::{Law, Statement, law};
use quorumscope_engine::analysis::no_effect;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::trace::{Event, EventKind};

pub(super) const LAWS: &[Law] = &[
    law(
        &[
            "{Asker} reaches only {count} of {n} {many}, but",
            "not counting traitors",
            "{count:answers|answer}",
            "Only {count} of {n} {many} {count:is|are} correct",
        ],
        |said| {
            is_short_at_the_end(said)
                && (said.run.scenario().clients() == 0
                    || said.span().end < Time::NEVER
                    || !said.run.is_done())
        },
    ),
    law(&["further work would lack"], is_short_at_the_end),
    law(&["correct and reachable, so a quorum"], |said| {
        let state = said.run.state(said.end());
        is_short_at_the_end(said)
            && askers(said.run)
                .any(|asker| count(said.run, state, asker).1 >= said.number("quorum"))
    }),
    law(
        &["At worst, {count}"],
        the_worst_instant_has_the_fewest_voters,
    ),
    law(&["There was no quorum from"], |said| {
        an_outage_has_its_votes(said, |(_, all)| all)
    }),
    law(&["outages lasted from"], |said| {
        an_outage_has_its_votes(said, |(_, all)| all) && outages_are_counted(said)
    }),
    law(&["could vote, but a quorum needs"], |said| {
        an_outage_has_its_votes(said, |(_, all)| all)
    }),
    law(&["{count:was|were} correct and reachable, but"], |said| {
        an_outage_has_its_votes(said, |(correct, _)| correct)
    }),
    law(&["This is the last of"], outages_are_counted),
    law(&["The work had to wait from"], |said| {
        let mut ends = said.run.states().iter().map(|state| state.at);
        let is_awaited = |at: Time| {
            said.run.scenario().clients() == 0
                || said.run.requests().any(|request| request.is_open_at(at))
        };
        an_outage_has_its_votes(said, |(correct, _)| correct)
            && ends.any(|at| said.is_time("end", at) && is_awaited(at))
    }),
    law(&["the other {count:one is", "of the other {n}"], |said| {
        let mut others = said.run.voters();
        others.retain(|node| !said.nodes("who").contains(node));
        let state = said.run.state(said.end());
        let best = others
            .iter()
            .map(|node| state.reach(*node, &others).0)
            .max();
        let running = others.iter().filter(|node| state.nodes[node.index()].up);
        let counts_all = match said.field("n") {
            Some(_) => said.agrees("n", others.len() as u64),
            None => said.agrees("count", running.count() as u64),
        };
        changes_members(said.run)
            || best == Some(said.number("count")) && best >= Some(quorum(said.run)) && counts_all
    }),
    law(&["Further requests would lack"], |said| {
        askers(said.run)
            .any(|asker| count(said.run, said.run.state(said.end()), asker).0 < quorum(said.run))
    }),
    law(&["took over from {old}"], |said| {
        let took_office = |at: Time| {
            said.run.during(at..=at).any(|event| match event.kind {
                EventKind::Claimed(Claim::Entered { round, leader }) => {
                    said.agrees("round", round.into()) && leader == Some(said.node("new"))
                }
                EventKind::Claimed(Claim::Reached { label, .. })
                | EventKind::RuleApplied(_, label) => said.agrees("round", label.view.into()),
                _ => false,
            })
        };
        let mut instants = said
            .run
            .events()
            .iter()
            .map(|event| event.at)
            .filter(|at| said.is_time("time", *at));
        instants.any(|at| {
            let mut states = said.run.states().iter();
            let old = said.node("old");
            took_office(at)
                && old == predecessor(said, at)
                && (states.any(|state| state.at <= at && !all_can_lead(said.run, state))
                    || has_lost_a_proposal(said.run, old, at))
        })
    }),
    law(
        &["was replaced {count} times.", "was replaced twice."],
        |said| {
            // Each change of leader follows a timeout, or is entered by a correct node.
            let mut attempts =
                Vec::from_iter(said.run.claims().filter_map(|(event, claim)| match claim {
                    Claim::Entered { .. } | Claim::RoundChangeRequested { .. } => Some(event.at),
                    _ => None,
                }));
            attempts.dedup();
            let count = said.field("count").map_or(2, |_| said.number("count"));
            (2..=attempts.len() as u64).contains(&count)
        },
    ),
    law(&["The last to take over was"], |said| {
        said.run.events().iter().any(|event| {
            let is_of_round = match event.kind {
                EventKind::Claimed(Claim::Entered { round, leader }) => {
                    said.agrees("round", round.into()) && leader == Some(said.node("new"))
                }
                EventKind::Claimed(Claim::Reached { label, .. })
                | EventKind::RuleApplied(_, label) => said.agrees("round", label.view.into()),
                _ => false,
            };
            is_of_round && said.is_time("time", event.at)
        })
    }),
    law(&["while out of touch with"], |said| {
        steps_down(said).is_some_and(|at| {
            let mut earlier = said.run.states().iter().filter(|state| state.at <= at);
            can_lead(said.run, said.run.state(at), said.node("old"))
                && earlier.any(|state| !state.joins(said.node("who"), said.node("old")))
        })
    }),
    law(
        &["was replaced {count:once", "had to start again {count"],
        |said| {
            // Each change needs a timeout at an instant at which some correct node could lead.
            let timeouts = said
                .run
                .events()
                .iter()
                .filter(|event| matches!(event.kind, EventKind::TimerFired { .. }));
            let mut instants = Vec::from_iter(timeouts.map(|event| event.at));
            instants.retain(|at| {
                said.run
                    .nodes()
                    .any(|node| can_lead(said.run, said.run.state(*at), node))
            });
            (1..=changes(said.run).min(instants.len() as u64)).contains(&said.number("count"))
                && needless_changes(said.run).is_none_or(|count| count == said.number("count"))
        },
    ),
    law(
        &[
            "looks like a crashed one",
            "looks like a crash.",
            "gave up its own",
        ],
        a_timer_expired_on_a_working_leader,
    ),
    law(&["took office {count} times"], |said| {
        let elected = leaders(said.run)
            .into_iter()
            .filter(|(_, at, _)| *at > Time::ZERO);
        elected.count() as u64 == said.number("count")
    }),
    law(&["although it was running"], |said| {
        is_replaced_while_up(said.run, said.node("old"))
    }),
    law(&["could fool it"], |said| {
        said.run.traitors() >= said.number("weak") && said.agrees("traitors", said.run.traitors())
    }),
    law(&["could get two values decided"], |said| {
        has_its_sizes(said)
            && said.number("overlap") + said.number("n") == 2 * said.number("quorum")
            && said.number("traitors") >= said.number("overlap")
            && said.number("traitors") == said.run.traitors()
    }),
    law(&["could stop all progress"], |said| {
        has_its_sizes(said) && said.number("n") - said.run.traitors() < said.number("quorum")
    }),
];

pub(super) fn quorum(run: &Run) -> u64 {
    let scenario = run.scenario();
    let majority = run.voters().len() as i64 / 2 + 1;
    // Flexible Paxos has a quorum for each phase, and needs both.
    let phases = ["prepare_quorum", "accept_quorum"].map(|name| scenario.settings.number(name));
    let usual = scenario
        .quorums()
        .map_or(majority, |sizes| sizes.quorum.into());
    phases
        .map(|size| size.unwrap_or(usual))
        .into_iter()
        .max()
        .unwrap() as u64
}

/// Returns whether the run's voters are anything other than the nodes of the first role.
fn changes_members(run: &Run) -> bool {
    let scenario = run.scenario();
    scenario.settings.0.contains_key("members")
        || scenario
            .script
            .iter()
            .any(|action| action.args.0.contains_key("members"))
}

pub(super) fn has_its_sizes(said: &Statement<'_>) -> bool {
    changes_members(said.run)
        || said.agrees("n", said.run.voters().len() as u64)
            && said.agrees("quorum", quorum(said.run))
}

/// Returns the points of view from which voters may be counted: `None` for all nodes, or one node
/// that does not vote.
fn askers(run: &Run) -> impl Iterator<Item = Option<NodeId>> {
    [None]
        .into_iter()
        .chain(run.nodes().skip(run.voters().len()).map(Some))
}

/// Returns the largest numbers of correct voters and of votes that can work for an asker.
pub(super) fn count(run: &Run, state: &State, asker: Option<NodeId>) -> (u64, u64) {
    let voters = run.voters();
    let collectors = match asker {
        Some(proposer) if !run.scenario().membership.is_client(proposer) => vec![proposer],
        _ => Vec::from_iter(
            voters
                .iter()
                .copied()
                .filter(|node| state.joins(asker.unwrap_or(*node), *node)),
        ),
    };
    let counts = collectors
        .iter()
        .map(|collector| state.reach(*collector, &voters));
    counts.fold((0, 0), |most, next| {
        (most.0.max(next.0), most.1.max(next.1))
    })
}

fn is_short_at_the_end(said: &Statement<'_>) -> bool {
    let named = said.field("asker").map(|_| said.node("asker"));
    let mut askers = askers(said.run).filter(|asker| named.is_none() || *asker == named);
    let state = said.run.state(said.end());
    has_its_sizes(said)
        && said.number("count") < said.number("quorum")
        && (changes_members(said.run)
            || askers.any(|asker| count(said.run, state, asker).0 == said.number("count")))
}

/// A fault that has affected no message changes no word, so it need not count.
fn the_worst_instant_has_the_fewest_voters(said: &Statement<'_>) -> bool {
    let fits = |run: &Run| {
        let worst = |asker| {
            run.states()
                .iter()
                .map(|state| count(run, state, asker).0)
                .min()
        };
        askers(run).any(|asker| worst(asker) == Some(said.number("count")))
    };
    let mut felt = said.run.scenario().clone();
    for (index, _) in no_effect::warnings(&*said.run.world) {
        let action = &mut felt.script[index as usize];
        action.at = felt.until + Span(1);
        action.until = None;
    }
    has_its_sizes(said)
        && said.number("count") >= said.number("quorum")
        && (changes_members(said.run) || fits(said.run) || fits(&Run::of(&felt)))
}

/// An interval without a quorum is an outage only if work waits, so there may be more of those.
fn outages_are_counted(said: &Statement<'_>) -> bool {
    let intervals = |asker| {
        let states = said.run.states().iter();
        let mut is_short =
            Vec::from_iter(states.map(|state| count(said.run, state, asker).1 < quorum(said.run)));
        is_short.dedup();
        is_short.into_iter().filter(|is_short| *is_short).count() as u64
    };
    changes_members(said.run)
        || askers(said.run).any(|asker| (2..=intervals(asker)).contains(&said.number("outages")))
}

/// Checks the number of votes that a sentence gives for an outage. `counted` chooses between the
/// correct voters and all votes.
fn an_outage_has_its_votes(said: &Statement<'_>, counted: fn((u64, u64)) -> u64) -> bool {
    let states = said.run.states();
    let needed = quorum(said.run);
    // The result gives the interval, and a later sentence gives the votes.
    let is_told = |from: Time, to: Time| {
        let [from, to] = [from, to].map(|at| duration(at.since(Time::ZERO)));
        (said.outcome().main_sentence()).ends_with(&format!("from {from} to {to}."))
    };
    let fits = |asker| {
        let votes = Vec::from_iter(
            states
                .iter()
                .map(|state| counted(count(said.run, state, asker))),
        );
        (0..states.len()).any(|first| {
            let length = votes[first..]
                .iter()
                .take_while(|votes| **votes < needed)
                .count();
            states
                .get(first + length)
                .is_some_and(|after| is_told(states[first].at, after.at))
                && (votes[first..first + length].iter().min())
                    .is_some_and(|fewest| said.agrees("count", *fewest))
        })
    };
    has_its_sizes(said) && (changes_members(said.run) || askers(said.run).any(fits))
}

pub(super) fn can_lead(run: &Run, state: &State, node: NodeId) -> bool {
    state.nodes[node.index()].honest
        && (changes_members(run) && state.nodes[node.index()].up
            || state.reach(node, &run.voters()).1 >= quorum(run))
}

fn all_can_lead(run: &Run, state: &State) -> bool {
    let mut servers = run.nodes().take(run.scenario().servers().into());
    servers.all(|node| can_lead(run, state, node))
}

/// Returns the leaders in order, each with its round and the time at which it took office.
fn leaders(run: &Run) -> Vec<(u32, Time, NodeId)> {
    let start = Run::until(run.scenario(), Time::ZERO).world;
    let first = run
        .voters()
        .into_iter()
        .find(|node| start.summary(*node).leads);
    let mut all = Vec::from_iter(first.map(|node| (start.summary(node).round, Time::ZERO, node)));
    let offices = match run.scenario().spec.name {
        "paxos" => {
            let ballots = run.reached("preparing");
            Vec::from_iter(ballots.map(|(event, label)| (label.view, event.at, event.node)))
        }
        _ => run.offices(),
    };
    for office in offices {
        if all.last().is_none_or(|last| last.0 < office.0) {
            all.push(office);
        }
    }
    all
}

/// Returns the node that led just before the node in the field `new`, which took office at `at`.
fn predecessor(said: &Statement<'_>, at: Time) -> NodeId {
    let servers = said.run.scenario().servers();
    let is_earlier = |round: u32| u64::from(round) < said.number("round");
    // Leaders that take turns claim no office.
    let turns = said
        .run
        .uses("start-round")
        .chain(said.run.uses("time-out"));
    let left = turns.filter(|(event, label)| {
        event.at <= at && said.run.is_honest(event.node) && is_earlier(label.view)
    });
    if let Some((_, label)) = left.max_by_key(|(_, label)| (label.sequence, label.view)) {
        let back = match said.run.scenario().spec.name {
            // A timeout skips the remaining views of its leader.
            "hotstuff" => 1,
            _ => (said.number("round") - u64::from(label.view)) % u64::from(servers),
        };
        return NodeId((said.node("new").0 + servers - back as u16) % servers);
    }
    let mut all = leaders(said.run).into_iter();
    all.rfind(|(round, ..)| is_earlier(*round)).unwrap().2
}

/// Counts the correct leaders that were replaced, provided that only timeouts replace them and no
/// fault begins or ends.
fn needless_changes(run: &Run) -> Option<u64> {
    let mut script = run.scenario().script.iter();
    let is_steady = script.all(|action| action.fault.name == "corrupt" && action.at == Time::ZERO);
    let all = leaders(run);
    let replaced = all.iter().rev().skip(1);
    let working = replaced.filter(|(_, at, node)| can_lead(run, run.state(*at), *node));
    let holds_office = ["pbft", "raft"].contains(&run.scenario().spec.name);
    (is_steady && holds_office).then(|| working.count() as u64)
}

/// Returns when the latest leader, in the field `old`, left its office for the round in the field
/// `round`, which the node in the field `who` had asked for.
pub(super) fn steps_down(said: &Statement<'_>) -> Option<Time> {
    let old = said.node("old");
    let round = said.number("round") as u32;
    let (asking, _) = said.run.claims().find(|(event, claim)| {
        event.node == said.node("who")
            && matches!(claim, Claim::RoundChangeRequested { round: asked, .. } if *asked == round)
    })?;
    let adoption = said.run.during(asking.at..).find(|event| {
        event.node == old
            && matches!(event.kind, EventKind::RuleApplied(_, label) if label.view == round)
    })?;
    let mut all = leaders(said.run).into_iter();
    let (led, _, latest) = all.rfind(|(_, at, _)| *at <= adoption.at)?;
    (latest == old && led < round).then_some(adoption.at)
}

/// Returns an upper bound on how often leaders were given up: the number of distinct rounds that
/// nodes turned to.
pub(super) fn changes(run: &Run) -> u64 {
    // A replica of HotStuff may time out in order to enter the view that it is in.
    let is_current = |event: &Event, round| {
        let mut timeouts = run.uses("time-out");
        timeouts.any(|(timeout, label)| timeout.id == event.cause && label.view == round)
    };
    let mut rounds = Vec::from_iter(run.events().iter().filter_map(|event| match event.kind {
        EventKind::Claimed(Claim::RoundChangeRequested { round, .. })
            if run.is_honest(event.node) && !is_current(event, round) =>
        {
            Some((0, round))
        }
        EventKind::RuleApplied(rule, label) if rule.name == "retry" => Some((0, label.view)),
        EventKind::RuleApplied(rule, label) if rule.name == "start-round" && label.view > 0 => {
            Some((label.sequence, label.view))
        }
        _ => None,
    }));
    rounds.sort_unstable();
    rounds.dedup();
    rounds.len() as u64
}

fn a_timer_expired_on_a_working_leader(said: &Statement<'_>) -> bool {
    let who = said.node("who");
    let leader = said.field("old").map_or(who, |_| said.node("old"));
    let has_lost = said
        .run
        .events()
        .iter()
        .any(|event| matches!(event.kind, EventKind::Dropped(..)));
    let own = || said.run.events().iter().filter(|event| event.node == who);
    let has_expired = own().any(|event| match event.kind {
        EventKind::TimerSet { timer, until } if said.is_span("timeout", until.since(event.at)) => {
            own().any(|later| later.at == until && later.kind == EventKind::TimerFired { timer })
                && can_lead(said.run, said.run.state(until), leader)
        }
        _ => false,
    });
    has_expired && (has_lost || !said.contains("lost message"))
}

/// Returns whether the leader changed at an instant at which this node was up.
pub(super) fn is_replaced_while_up(run: &Run, old: NodeId) -> bool {
    let mut offices = run.offices().into_iter().filter(|(round, ..)| *round > 0);
    offices.any(|(_, at, _)| run.state(at).nodes[old.index()].up)
}

/// Returns whether a proposal that a leader sent before an instant has reached no other node.
fn has_lost_a_proposal(run: &Run, leader: NodeId, at: Time) -> bool {
    let spec = run.scenario().spec;
    run.during(..at).any(|event| {
        let EventKind::Dropped(lost, _) = &event.kind else {
            return false;
        };
        let kind = run.world.kinds()[usize::from(lost.kind)].name;
        let mut copies = run.delivered().filter(|(_, other)| {
            (other.from, other.kind, other.sent) == (lost.from, lost.kind, lost.sent)
        });
        lost.from == leader
            && spec.normal_path.get(1) == Some(&kind)
            && copies.all(|(_, copy)| copy.to == leader)
    })
}
