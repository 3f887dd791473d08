//! The laws of the sentences that the protocols supply about votes, lies, and what defeats them.

use super::quorums::{has_its_sizes, quorum};
use super::run::Run;
use super::statement::{Law, Statement, law};
use crate::outcomes::oracle::Trace;
use quorumscope_engine::model::protocol::{About, Claim, NodeId};
use quorumscope_engine::model::removable::removed;
use quorumscope_engine::trace::EventKind;
use quorumscope_explain::outcome::figure::{Figure, VoteCounts};
use std::collections::BTreeSet;

pub(super) const VOTES: &[Law] = &[
    law(
        &[
            "executed {first} at sequence",
            "executed {first} at height",
            "decided {first} at height",
            "prepared {first} at",
        ],
        two_nodes_differ,
    ),
    law(&["share no {one}"], |said| shared(said).is_empty()),
    law(&["but here {shared:", "{shared:Only a traitor"], |said| {
        let overlap = (2 * quorum(said.run)).saturating_sub(said.run.voters().len() as u64);
        let shared = shared(said);
        has_its_sizes(said)
            && said.agrees("overlap", overlap)
            && !shared.is_empty()
            && said.contains("traitors") == (shared.len() > 1)
            && shared.iter().all(|node| !said.run.is_honest(*node))
    }),
    law(&["state in between"], |said| {
        said.each("who", |node| {
            shared(said).contains(&node) && has_forgotten(said.run, node)
        })
    }),
    law(
        &[
            "# votes} and {second} only",
            "to prepare and",
            "# prevotes} and {second} only",
            "quorum of {quorum} in that view",
            "quorum of {quorum} in that round",
            "replicas executed different ones",
            "validators decided different ones",
        ],
        a_contest_has_its_votes,
    ),
    law(
        &["never votes for both values", "never prevotes twice"],
        |said| {
            let overlap = 2 * said.number("quorum") - said.number("n");
            has_its_sizes(said)
                && said.agrees("overlap", overlap)
                && said.run.traitors() < overlap
                && follows_its_rules(said)
                && table(said)
                    .marked
                    .iter()
                    .all(|node| !said.run.is_honest(*node))
        },
    ),
    law(&["between the two votes"], |said| {
        said.each("peer", |node| {
            table(said).marked.contains(&node) && has_forgotten(said.run, node)
        })
    }),
];

pub(super) const LIES: &[Law] = &[
    law(&["|false replies}", "sent false replies"], |said| {
        lies_arrive(said, "reply")
    }),
    law(
        &["with {first} and {fewer}", "different results."],
        |said| {
            split_reads(said).iter().any(|(client, counts)| {
                *client == said.node("client")
                    && said.agrees("count", counts.len() as u64)
                    && said.agrees("more", counts[0])
                    && said.agrees("fewer", counts[1])
            })
        },
    ),
    law(&["Such a request needs"], |said| {
        let reads = split_reads(said);
        let mut counts = reads.iter().flat_map(|(_, counts)| counts).peekable();
        has_its_sizes(said)
            && counts.peek().is_some()
            && counts.all(|count| *count < quorum(said.run))
    }),
    law(&["has confirmed the last write"], |said| {
        let settings = &said.run.scenario().settings;
        settings.flag("read_only")
            && settings.flag("reply_quorum")
            && said.run.traitors() + (said.run.voters().len() as u64) < 2 * quorum(said.run)
            && has_its_sizes(said)
            && follows_its_rules(said)
    }),
    law(&["with a false digest"], |said| {
        lies_arrive(said, "checkpoint")
    }),
    law(&["with a false state"], |said| {
        lies_arrive(said, "state-reply")
    }),
    law(&["left out prepared"], |said| lies_arrive(said, "new-view")),
    law(&["|false VIEW-CHANGEs}"], |said| {
        lies_arrive(said, "view-change")
    }),
    law(&["no correct replica followed"], |said| {
        let askers = said
            .run
            .claims()
            .filter(|(_, claim)| matches!(claim, Claim::RoundChangeRequested { .. }));
        let askers = Vec::from_iter(askers.map(|(event, _)| event.node));
        said.agrees("count", askers.len() as u64)
            && askers.iter().all(|node| said.nodes("who").contains(node))
    }),
    law(&["could not verify requests"], |said| {
        said.agrees("count", said.run.uses("unverified").count() as u64)
    }),
    law(&["delayed every proposal"], |said| {
        behaves(said, "slow-primary") && said.run.offices().iter().all(|(round, ..)| *round == 0)
    }),
    law(&["but only withheld messages"], |said| {
        said.each("who", |node| {
            let sent = said
                .run
                .delivered()
                .map(|(_, transit)| transit)
                .filter(|transit| transit.from == node);
            let labels = BTreeSet::from_iter(sent.map(|transit| {
                (
                    (transit.kind, transit.label.view, transit.label.sequence),
                    transit.label.digest,
                )
            }));
            // Requests and replies are numbered by client, so only votes can conflict.
            let is_vote =
                |kind: u8| said.run.scenario().spec.kinds[usize::from(kind)].about == About::Number;
            let votes = Vec::from_iter(labels.into_iter().filter(|((kind, ..), _)| is_vote(*kind)));
            !said.run.is_honest(node) && votes.windows(2).all(|pair| pair[0].0 != pair[1].0)
        })
    }),
    law(&["{Who} sent different requests"], |said| {
        behaves(said, "two-requests")
    }),
    law(&["{Who} proposed requests that"], |said| {
        behaves(said, "invalid-block")
    }),
    law(&["{Who} proposed out of turn"], |said| {
        behaves(said, "out-of-turn")
    }),
    law(&["messages a second time"], |said| behaves(said, "replay")),
    law(&["claimed a polka without"], |said| {
        behaves(said, "false-polka")
    }),
    law(&["{Who} rejected every block"], |said| {
        behaves(said, "reject-blocks")
    }),
    law(&["and prevoted for another"], |said| {
        behaves(said, "amnesia")
    }),
    law(&["refused another proposal"], |said| {
        said.each("who", |node| {
            said.run
                .uses("refuse")
                .any(|(event, label)| event.node == node && said.agrees("slot", label.sequence))
        })
    }),
    law(
        &["abandoned a locked one", "without knowing of a lock"],
        |said| {
            said.run.uses("refuse").next().is_some()
                && !is_certified(said)
                && said.run.is_honest(said.node("who")) == said.contains("without knowing")
        },
    ),
    law(&["on an older QC"], |said| {
        let mut forks = said.run.uses("fork");
        is_certified(said)
            && forks.any(|(event, label)| {
                event.node == said.node("who") && said.agrees("round", label.view.into())
            })
    }),
    law(&["gave up on {who} as their leader"], |said| {
        let is_faulty = |at| {
            !said.run.is_honest(said.node("who"))
                || !said.run.state(at).joins(said.node("who"), said.node("who"))
        };
        said.run
            .uses("time-out")
            .any(|(event, _)| is_faulty(event.at))
            && said
                .run
                .offices()
                .iter()
                .any(|(round, _, leader)| *round > 1 && *leader == said.node("new"))
    }),
    law(
        &[
            "Each backup recomputes",
            "A replica checks the votes",
            "A replica votes only for",
            "Only the view-change timeout",
            "A node counts each voter",
            "unless it carries a newer QC",
            "A leader is replaced once",
        ],
        |said| has_its_sizes(said) && follows_its_rules(said),
    ),
    law(
        &[
            "only from {replies}",
            "only from {weak}",
            "A checkpoint becomes stable",
            "A replica adopts a state",
            "A replica joins a view",
            "checks every request",
            "computes whose turn",
            "A claimed polka",
            "A block needs only",
        ],
        |said| {
            let weak = (said.run.voters().len() as u64 - 1) / 3 + 1;
            let replies = said
                .field("replies")
                .map_or(weak, |_| said.number("replies"));
            said.agrees("weak", weak)
                && said.run.traitors() < replies.min(weak)
                && has_its_sizes(said)
                && follows_its_rules(said)
        },
    ),
    law(
        &[
            "A new view is built",
            "agree on the order of",
            "With two phases",
            "Only blocks on which",
            "decided only after",
            "Too few validators had locked",
        ],
        |said| {
            said.run.traitors() + (said.run.voters().len() as u64) < 2 * quorum(said.run)
                && has_its_sizes(said)
                && follows_its_rules(said)
        },
    ),
];

/// Returns the outcome's table of votes, after checking that each of its rows is found in the
/// trace.
pub(super) fn table<'a>(said: &'a Statement<'_>) -> &'a VoteCounts {
    let Some(Figure::Votes(table)) = said.outcome().figure() else {
        panic!("no table for {}", said.sentence);
    };
    table
}

fn shared(said: &Statement<'_>) -> Vec<NodeId> {
    let [one, other] = said.outcome().quorums().unwrap();
    Vec::from_iter(one.iter().copied().filter(|node| other.contains(node)))
}

fn two_nodes_differ(said: &Statement<'_>) -> bool {
    let values = |name| {
        let own = said
            .run
            .claims()
            .filter(|(event, _)| event.node == said.node(name));
        Vec::from_iter(
            own.filter_map(|(_, claim)| match claim {
                Claim::Applied { label, .. } => Some(label),
                Claim::Reached { label, .. } if said.contains("prepared") => Some(label),
                _ => None,
            })
            .filter(|label| said.agrees("slot", label.sequence))
            .map(|label| label.digest),
        )
    };
    values("who")
        .iter()
        .any(|one| values("peer").iter().any(|other| one != other))
}

fn a_contest_has_its_votes(said: &Statement<'_>) -> bool {
    let table = table(said);
    let mut counts = Vec::from_iter(table.rows.iter().map(|row| row.votes.len() as u64));
    counts.sort_unstable();
    let quorums = counts
        .iter()
        .filter(|count| **count >= quorum(said.run))
        .count();
    let both = Vec::from_iter(
        table.rows[0]
            .voters_for(0)
            .into_iter()
            .filter(|node| table.rows[1].voters_for(1).contains(node)),
    );
    Trace::of(&*said.run.world).check_votes(table).is_ok()
        && has_its_sizes(said)
        && said.agrees("fewer", counts[0])
        && said.agrees("more", counts[1])
        && quorums
            == if said.contains("Both") {
                2
            } else {
                usize::from(said.contains("short of"))
            }
        && (said.field("who").is_none() || said.each("who", |node| both.contains(&node)))
}

fn has_forgotten(run: &Run, node: NodeId) -> bool {
    run.states()
        .iter()
        .any(|state| state.nodes[node.index()].stale)
}

/// Checks the premise and the conclusion of every argument from theory: all rules are in place, and
/// safety holds.
fn follows_its_rules(said: &Statement<'_>) -> bool {
    let mut properties = said.run.world.properties().iter();
    removed(&said.run.scenario().settings).is_none()
        && properties.all(|status| status.witnesses.is_empty() || status.promise.name == "progress")
}

fn lies_arrive(said: &Statement<'_>, kind: &str) -> bool {
    let lies = said
        .run
        .delivered()
        .map(|(_, transit)| transit)
        .filter(|transit| transit.forged && said.run.kind(transit) == kind);
    let senders = Vec::from_iter(
        lies.filter(|transit| said.run.is_honest(transit.to))
            .map(|transit| transit.from),
    );
    said.each("who", |node| senders.contains(&node))
}

/// Finds the answered read-only requests that had different results when their client first asked
/// again. Returns the client of each, and how many replicas gave each result, in the order of
/// arrival.
fn split_reads(said: &Statement<'_>) -> Vec<(NodeId, Vec<u64>)> {
    let run = said.run;
    let is_read_only = run.scenario().settings.flag("read_only");
    let reads = run
        .requests()
        .filter(|request| is_read_only && request.op.read && request.response.is_some());
    Vec::from_iter(reads.filter_map(|read| {
        let client = read.op.client;
        let number = u64::from(read.op.number);
        let mut retries = run.uses("ask-all");
        let (retry, _) =
            retries.find(|(event, label)| event.node == client && label.sequence == number)?;
        let mut results: Vec<(u64, BTreeSet<NodeId>)> = Vec::new();
        for event in run.events().iter().take_while(|event| event.id < retry.id) {
            if let EventKind::Delivered(reply) = &event.kind
                && (reply.to, reply.label.sequence) == (client, number)
            {
                let digest = reply.label.digest;
                match results.iter_mut().find(|(known, _)| *known == digest) {
                    Some((_, senders)) => senders.extend([reply.from]),
                    None => results.push((digest, BTreeSet::from([reply.from]))),
                }
            }
        }
        let counts = Vec::from_iter(results.iter().map(|(_, senders)| senders.len() as u64));
        (counts.len() > 1).then_some((client, counts))
    }))
}

/// Returns whether the nodes have this behaviour, and the run differs from the run without it.
fn behaves(said: &Statement<'_>, behaviour: &str) -> bool {
    let scenario = said.run.scenario();
    let mut honest = scenario.clone();
    honest
        .script
        .retain(|action| action.args.name("behaviour") != Some(behaviour));
    let traffic = |run: &Run| {
        Vec::from_iter(run.events().iter().filter_map(|event| match event.kind {
            EventKind::Sent { label, .. } => Some((event.at, label.digest)),
            EventKind::Delivered(transit) => Some((event.at, transit.label.digest)),
            _ => None,
        }))
    };
    said.each("who", |node| {
        scenario.behaviour_of(node, scenario.until) == Some(behaviour)
    }) && traffic(&Run::of(&honest)) != traffic(said.run)
}

fn is_certified(said: &Statement<'_>) -> bool {
    said.run
        .reached("certified")
        .any(|(_, label)| said.agrees("round", label.view.into()))
}
