//! The laws of the sentences in stories, which follow a failure from the fault to the recovery.
//!
//! A system supplies these sentences as cues. A cue says either that an event has occurred, or that
//! some nodes wait for one. Two laws therefore cover all cues, and a cue that denies something has
//! a further law.

use super::quorums::steps_down;
use super::run::Run;
use super::statement::{Law, Statement, law};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::cue::Sign;
use quorumscope_engine::model::protocol::{Claim, Label, NodeId};
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_explain::outcome::story;
use std::collections::BTreeSet;
use std::ops::Range;

/// The law of a cue's `caption` and `again`.
pub(super) const EVENT: Law = law(&[], |said| {
    let cues = story::cues(said.run.scenario()).iter();
    let mut cues =
        cues.filter(|cue| cue.caption.contains(said.template) || cue.again.contains(said.template));
    cues.any(|cue| {
        said.beat().nodes.iter().all(|node| {
            said.run
                .during(said.span().start..=said.beat().during.start)
                .any(|event| is_sign(said, cue.sign, *node, event))
        })
    })
});

/// The law of a cue's `waits`: each node has a timer running throughout the beat.
pub(super) const WAIT: Law = law(&[], waits);

pub(super) const LAWS: &[Law] = &[
    law(&["Timeout."], |said| {
        said.beat().nodes.iter().all(|node| {
            let mut events = said
                .run
                .during(said.span().start..=said.beat().during.start);
            events.any(|event| {
                event.node == *node && matches!(event.kind, EventKind::TimerFired { .. })
            })
        })
    }),
    law(
        &["{Who} {who:has|have} no reply yet.", "no result yet"],
        |said| {
            let at = said.beat().during.start;
            waits(said)
                && said.each("who", |node| {
                    said.run.requests().any(|request| {
                        request.at <= at
                            && request.end().is_none_or(|end| end > at)
                            && (request.op.client == node
                                || !said.run.scenario().membership.is_client(node))
                    })
                })
        },
    ),
    law(&["too few equal replies"], |said| {
        let during = &said.beat().during;
        let open = |node: NodeId| {
            let requests = said.run.requests();
            requests.filter(move |own| own.op.client == node && own.is_open_at(during.start))
        };
        waits(said) && said.each("who", |node| open(node).next().is_some())
    }),
    law(
        &[
            "hear} nothing from {node}",
            "no heartbeat from {node}",
            "no answer to the health",
        ],
        |said| {
            let silent = said.node("node");
            waits(said)
                && hears_nothing(said, |from, kind| {
                    from == silent
                        && (said.contains("nothing")
                            || ["heartbeat", "beat", "alive"].contains(&kind))
                })
        },
    ),
    law(
        &[
            "from the active NameNode",
            "no heartbeat from the primary",
            "hear} from no leader",
        ],
        |said| {
            let then = Run::until(said.run.scenario(), said.beat().during.start).world;
            // A leader of an earlier term may still be heard, and is ignored.
            let own = said
                .nodes("who")
                .into_iter()
                .map(|node| then.summary(node).round)
                .max();
            let leads = |node| then.summary(node).leads && Some(then.summary(node).round) >= own;
            waits(said)
                && hears_nothing(said, |from, kind| {
                    leads(from) && ["heartbeat", "beat", "append"].contains(&kind)
                })
        },
    ),
    law(&["no quorum of answers yet"], |said| {
        waits(said)
            && said.each("who", |node| {
                said.run
                    .decisions()
                    .all(|event| event.node != node || !said.beat().during.contains(&event.at))
            })
    }),
    law(&["No candidate gets a majority", "Split vote."], |said| {
        let requests = said
            .run
            .delivered()
            .map(|(_, transit)| transit)
            .filter(|transit| {
                said.run.kind(transit) == "request-vote"
                    && said.agrees("round", transit.label.view.into())
            });
        let mut candidates = BTreeSet::from_iter(requests.map(|transit| transit.from));
        candidates.extend(said.run.claims().filter_map(|(_, claim)| match *claim {
            Claim::Voted { round, candidate } if said.agrees("round", round.into()) => {
                Some(candidate)
            }
            _ => None,
        }));
        let mut offices = said.run.offices().into_iter();
        candidates.len() > 1
            && (said.field("round").is_none()
                || offices.all(|(round, ..)| !said.agrees("round", round.into())))
    }),
    law(&["a traitor, leads"], |said| {
        said.run.offices().into_iter().any(|(round, at, leader)| {
            said.agrees("round", round.into())
                && leader == said.node("who")
                && at <= said.beat().during.start
                && is_usurper(said.run, round, leader)
        })
    }),
    law(&["has reached the higher"], |said| {
        steps_down(said)
            .is_some_and(|at| (said.span().start..=said.beat().during.start).contains(&at))
    }),
    law(&["enough other replicas answer"], |said| {
        said.requests().any(|request| {
            request
                .response
                .is_some_and(|(at, _)| said.span().contains(&at))
        })
    }),
    law(&["Nobody can decide until"], |said| {
        said.run
            .decisions()
            .all(|event| !(said.beat().during.start..said.span().end).contains(&event.at))
    }),
    law(&["cannot finish its job"], |said| {
        let beat = said.beat().during.start;
        said.run
            .requests()
            .any(|job| job.at <= beat && job.response.is_none_or(|(at, _)| at >= said.span().end))
    }),
    law(&["That took {time}"], |said| {
        let from = said.span().start;
        let mut events = said.run.during(said.span());
        events.any(|event| {
            matches!(
                event.kind,
                EventKind::RuleApplied(..)
                    | EventKind::Claimed(_)
                    | EventKind::Sent { .. }
                    | EventKind::TimerFired { .. }
            ) && said.is_span("time", event.at.since(from))
        })
    }),
    law(
        &[
            "was only slow",
            "was only cut off",
            "was only silent",
            "was only paused",
        ],
        |said| {
            let states = said
                .run
                .states()
                .iter()
                .filter(|state| said.span().contains(&state.at));
            states
                .map(|state| &state.nodes[said.node("who").index()])
                .all(|status| status.up && status.honest)
        },
    ),
    law(&["No request is open", "The work is done."], |said| {
        said.run.requests().all(|request| request.end().is_some())
    }),
    law(
        &[
            "In the whole run, {count} of {asked:# request",
            "In the whole run, {count} of {asked:# job",
        ],
        super::results::responses_are_counted,
    ),
    law(&["against {usual} without faults"], |said| {
        said.agrees("count", said.run.failed())
            && said.agrees("usual", said.run.baseline().failed())
    }),
    law(&["comes before the work is done"], |said| {
        said.is_time("limit", said.run.world.now())
            && (!said.run.is_done()
                || said.run.longer(4).decisions().count() > said.run.decisions().count()
                || said.run.longer(4).events().len() > said.run.events().len()
                    && said.run.scenario().clients() == 0)
    }),
    law(&["only a fallback response for"], |said| {
        said.requests()
            .any(|request| matches!(request.failed, Some((_, true))))
    }),
    law(&["gives up on {op}"], |said| {
        said.requests().any(|request| matches!(request.failed, Some((at, false)) if said.is_span("time", at.since(request.at))))
    }),
    law(&["completes {op} on time", "is answered on time"], |said| {
        let jitter = said
            .run
            .scenario()
            .latency
            .sampled_mean()
            .times(2)
            .max(Span(8));
        said.requests().any(|request| {
            request.response.is_some() && said.run.delay(request).is_none_or(|late| late <= jitter)
        })
    }),
    law(
        &[
            "The job is done, {time}",
            "completes {op}, {time}",
            "is answered, {time}",
        ],
        |said| {
            said.requests().any(|request| {
                request.response.is_some()
                    && said
                        .run
                        .delay(request)
                        .is_some_and(|late| said.is_span("time", late))
            })
        },
    ),
    law(&["stays unanswered"], |said| {
        said.requests().any(|request| request.response.is_none())
    }),
    law(&["stays unfinished"], |said| {
        !said.run.is_done()
            || said.run.decisions().count() < said.run.baseline().decisions().count()
    }),
    law(&["which is slow", "a delayed message from"], |said| {
        let script = &said.run.scenario().script;
        let is_slowed = script.iter().any(|action| {
            ["slow", "weaken"].contains(&action.fault.name)
                && action.subjects().contains(&said.node("who"))
                && (!said.contains("which is slow") || action.fault.name == "weaken")
        });
        let end = said.beat().during.end;
        is_slowed
            && (said.run.scenario().clients() == 0
                || said.run.requests().any(|request| {
                    request.at < end && request.end() >= Some(said.beat().during.start)
                }))
    }),
    law(&["is stale: another node"], |said| {
        let node = said.node("who");
        let at = said.span().start;
        let then = Run::until(said.run.scenario(), at).world;
        let mut servers = (0..said.run.scenario().servers()).map(NodeId);
        lags(said.run, node, at, at)
            && then.node_status(node).up
            && servers.any(|other| then.summary(other).done > then.summary(node).done)
    }),
    law(&["has caught up with"], |said| {
        let at = said.beat().during.start;
        said.run.during(said.span().start..=at).any(|event| {
            event.node == said.node("who") && !lags(said.run, event.node, event.at, event.at)
        })
    }),
    law(&["stays stale"], |said| {
        lags(said.run, said.node("who"), Time::NEVER, Time::NEVER)
    }),
    law(&["no quorum for {held}"], |said| {
        let during = &said.beat().during;
        said.each("who", |node| {
            let mut decisions = said.run.decisions();
            accepted(said, node, "held").is_some_and(|(at, _)| at <= during.start)
                && decisions.all(|event| event.node != node || !during.contains(&event.at))
        })
    }),
    law(&["so the traitor stays primary"], |said| {
        let is_complaint = |(event, _): &(&Event, Label)| {
            said.run.is_honest(event.node) && event.at <= said.beat().during.start
        };
        let count = said.run.uses("suspect").filter(is_complaint).count() as u64;
        let offices = said.run.offices();
        let mut later = offices.iter().filter(|(round, ..)| *round > 0);
        let before = later.clone().rfind(|(_, at, _)| *at < said.span().start);
        let primary = before.map_or(NodeId(0), |(.., leader)| *leader);
        said.agrees("count", count)
            && said.agrees("quorum", said.run.scenario().votes().quorum.into())
            && count < said.number("quorum")
            && !said.run.is_honest(primary)
            && later.all(|(_, at, _)| !said.span().contains(at))
    }),
    law(&["like the others, not {held}"], |said| {
        said.each("who", |node| {
            let Some((_, held)) = accepted(said, node, "held") else {
                return false;
            };
            let mut executors = Vec::new();
            for (event, claim) in said.run.claims() {
                if let Claim::Applied { label, .. } = claim
                    && label.sequence == held.sequence
                    && said.run.is_honest(event.node)
                    && event.at <= said.beat().during.start
                    && names(said, "executed", *label)
                {
                    executors.push(event.node);
                }
            }
            executors.contains(&node) && executors.len() > 1
        })
    }),
    law(&["gets its turn later"], |said| {
        let held = accepted(said, said.beat().nodes[0], "held");
        let ops = held.and_then(|(_, label)| said.run.world.event_log().value(label.digest));
        said.run.requests().any(|request| {
            ops.is_some_and(|ops| ops.contains(&request.op))
                && (request.response).is_some_and(|(at, _)| at > said.beat().during.start)
        })
    }),
];

/// Returns whether a field has the stage's name for the value of a label.
fn names(said: &Statement<'_>, field: &str, label: Label) -> bool {
    let spec = said.run.scenario().spec;
    let name = (spec.values.unwrap().name)(&*said.run.world, label.digest).1;
    name.full == said.text(field) || name.full == "no-op" && said.text(field) == spec.sentences.null
}

/// Returns when a replica first accepted a proposal of the value in a field, and that proposal.
fn accepted(said: &Statement<'_>, node: NodeId, field: &str) -> Option<(Time, Label)> {
    let mut own = (said.run.uses("pre-prepared")).filter(|(event, _)| event.node == node);
    let (event, label) = own.find(|(_, label)| names(said, field, *label))?;
    Some((event.at, label))
}

fn is_sign(said: &Statement<'_>, sign: Sign, who: NodeId, event: &Event) -> bool {
    let is_own = event.node == who;
    let has_round = |round: u32| said.agrees("round", round.into());
    match (sign, &event.kind) {
        (Sign::Rule(name), EventKind::RuleApplied(rule, label)) => {
            is_own && rule.name == name && (has_round(label.view))
        }
        (Sign::Stage(name), EventKind::Claimed(Claim::Reached { stage, .. })) => {
            is_own && said.run.scenario().spec.stages[usize::from(*stage)].name == name
        }
        (Sign::Retry, EventKind::Sent { .. }) => is_own,
        (Sign::Suspects | Sign::Trusts, EventKind::Claimed(Claim::Suspects { node, on })) => {
            is_own && *node == said.node("node") && *on == (sign == Sign::Suspects)
        }
        (Sign::Misses, EventKind::TimerFired { .. }) => {
            is_own
                && said.run.delivered().all(|(at, transit)| {
                    at > event.at || (transit.from, transit.to) != (said.node("node"), who)
                })
        }
        (Sign::Leader, EventKind::Claimed(Claim::Entered { round, leader })) => {
            *leader == Some(who) && has_round(*round)
        }
        (Sign::Leader, EventKind::RuleApplied(rule, label)) => {
            rule.name == "start-round"
                && has_round(label.view)
                && said.agrees("height", label.sequence)
        }
        _ => false,
    }
}

/// Returns the time of a wait. The wait's caption stays for up to one message delay, until the next
/// caption is due.
fn waiting_time(said: &Statement<'_>) -> Range<Time> {
    let Range { start, end } = said.beat().during;
    let delay = said.run.scenario().latency.sampled_mean();
    start..Time(end.0.saturating_sub(delay.0)).max(start + Span(1))
}

fn waits(said: &Statement<'_>) -> bool {
    let during = waiting_time(said);
    said.each("who", |node| {
        [during.start, Time(during.end.0 - 1)]
            .iter()
            .all(|at| said.run.has_timer(node, *at))
    })
}

/// Returns whether the waiting nodes get no message of some sender and kind during the beat.
fn hears_nothing(said: &Statement<'_>, counts: impl Fn(NodeId, &str) -> bool) -> bool {
    let who = said.nodes("who");
    let mut heard = said
        .run
        .delivered()
        .filter(|(at, transit)| waiting_time(said).contains(at) && who.contains(&transit.to));
    heard.all(|(_, transit)| !counts(transit.from, said.run.kind(transit)))
}

/// Returns whether a node, at one instant, has executed less than a correct node had at another.
pub(super) fn lags(run: &Run, node: NodeId, at: Time, others_at: Time) -> bool {
    let executed = run
        .claims()
        .filter(|(event, _)| event.at <= others_at && run.is_honest(event.node));
    let foremost = executed.filter_map(|(_, claim)| match claim {
        Claim::Applied { label, .. } => Some(label.sequence),
        _ => None,
    });
    Some(Run::until(run.scenario(), at).world.summary(node).done) < foremost.max()
}

/// Returns whether the leader of a round is a traitor for which no majority has voted.
fn is_usurper(run: &Run, round: u32, candidate: NodeId) -> bool {
    let vote = Claim::Voted { round, candidate };
    let votes = run.claims().filter(|(_, claim)| **claim == vote);
    let mut voters = BTreeSet::from_iter(votes.map(|(event, _)| event.node));
    voters.insert(candidate);
    !run.is_honest(candidate) && 2 * voters.len() <= run.voters().len()
}
