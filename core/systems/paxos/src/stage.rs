//! Describes how Paxos appears on the stage: the layout, the headline and the labels of messages.
//!
//! Nodes show only what they know themselves, such as promised and accepted ballots. The headline
//! adds the view of an outside observer, taken from the agreement checker. It can thus show that a
//! value is chosen before any node knows it.

mod cards;
pub(crate) mod conclusion;
mod rings;

use super::message::accepted;
use super::node::Role;
use super::quorums::Quorums;
use super::spec::properties::Agreement;
use super::spec::{ACCEPTORS, LEARNERS, PROPOSERS};
use super::{Ballot, Msg, Node, Proposal, Value};
use crate::kinds::KINDS;
use crate::spec::settings;
pub(super) use cards::main_value;
use quorumscope_engine::analysis::voters::shortage;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::opening::{Opening, OpeningPanel};
use quorumscope_engine::drawing::stage::{
    Arrangement, Flow, Group, Headline, HeadlineMetric, MessageLabel, Observer, Staging, Text,
    Tone, duration,
};
use quorumscope_engine::model::protocol::{Message, NodeId};
use quorumscope_engine::t;
use quorumscope_engine::trace::Transit;
pub(super) use rings::RINGS;
use serde_json::Value as Json;

type Run<'a> = Observer<'a, Node>;

pub(super) const STAGING: Staging<Node> = Staging {
    arrangement,
    headline,
    card: cards::card,
    label,
    state,
    ..Staging::DEFAULT
};

pub(crate) const OPENING: Opening = Opening {
    preset: Some("paxos-two-values"),
    speed: Some(12.0),
    thumbnail_ms: 35,
    panel: OpeningPanel::SpaceTime,
    settings: &[
        "acceptors",
        "loss",
        "latency",
        settings::MULTI.name,
        settings::STARTERS.name,
        settings::BACKOFF_MS.name,
    ],
};

fn state(run: &Run<'_>, node: NodeId) -> Json {
    let node = run.node(node);
    if let Role::Acceptor(acceptor) = &node.role {
        let accepted: Vec<Json> = accepted(acceptor.table()).map(Proposal::to_value).collect();
        return object!({ "promised": acceptor.promised().map(Ballot::pair), "accepted": accepted });
    }
    let slots = node
        .decisions()
        .into_iter()
        .flat_map(|decision| decision.slots.iter());
    let decided: Vec<Option<&str>> = slots.map(|slot| slot.map(Value::name)).collect();
    object!({ "decided": decided })
}

fn is_multi(run: &Run<'_>) -> bool {
    run.node(NodeId(0)).context.settings.multi
}

fn quorums(run: &Run<'_>) -> Quorums {
    run.node(NodeId(0)).context.settings.quorums
}

/// Arranges the nodes in three tiers. The proposers stand between the learners and the acceptors,
/// because they send to both.
fn arrangement(run: &Run<'_>) -> Arrangement {
    let extra_width = if is_multi(run) { 30 } else { 0 };
    let widths = [(LEARNERS, 104), (PROPOSERS, 186), (ACCEPTORS, 186)];
    let tiers = widths.map(|(role, width)| {
        vec![Group::each(
            run.membership().nodes_of(role),
            width + extra_width,
        )]
    });
    Arrangement::new(Flow::Across, tiers.into())
}

/// Builds the headline: the chosen value, how many nodes know it, the number of ballots, and the
/// quorum sizes.
fn headline(run: &Run<'_>) -> Headline {
    let observer = run.world.checker::<Agreement>();
    let latest = observer.and_then(|observer| observer.latest);
    let chosen = observer.zip(latest).map(|(observer, (proposal, at))| {
        let all = || observer.votes.chosen(proposal.slot, quorums(run).accept);
        let other = all().find(|other| other.value != proposal.value);
        let value = proposal.value.shown();
        let time = duration(at.since(Time::ZERO));
        match other {
            Some(other) => Text::from(t!(
                "{some} and {last}",
                some = other.value.shown(),
                last = value
            ))
            .toned(Tone::Bad),
            None if is_multi(run) => {
                t!("{some} in slot {slot}", some = value, slot = proposal.slot).into()
            }
            None => t!("{some} at {time}", some = value, time).into(),
        }
    });
    // Count the proposers and learners that know the latest chosen value.
    let decisions = run.nodes.iter().filter_map(Node::decisions);
    let informed_count = decisions
        .filter(|node| {
            latest.is_some_and(|(proposal, _)| node.get(proposal.slot) == Some(proposal.value))
        })
        .count();
    let known_to = match informed_count {
        0 if latest.is_some() => Text::from(t!("no node")).toned(Tone::Warn),
        0 => "–".into(),
        informed_count => t!("{count:# node|# nodes}", count = informed_count).into(),
    };
    let mut headline = Headline {
        title: if is_multi(run) {
            "Multi-Paxos"
        } else {
            "Paxos"
        }
        .into(),
        figures: vec![
            HeadlineMetric::new(
                t!("chosen"),
                chosen.unwrap_or_else(|| t!("nothing").into()).observed(),
            ),
            HeadlineMetric::new(t!("known to"), known_to.observed()),
            HeadlineMetric::new(
                t!("ballots"),
                observer
                    .map_or(0, |agreement| agreement.ballots)
                    .to_string(),
            ),
            quorum_figure(quorums(run)),
        ],
        alert: stalled(run).filter(|_| latest.is_none() || is_multi(run)),
    };
    // Move the most telling figure forward: the quorums if they are unusual, or else the ballots
    // until a value is chosen.
    let sizes = quorums(run);
    if sizes.prepare != sizes.accept || !sizes.intersect() {
        headline.figures.swap(1, 3);
    } else if latest.is_none() {
        headline.figures.swap(1, 2);
    }
    headline
}

fn quorum_figure(quorums: Quorums) -> HeadlineMetric {
    let prepare = quorums.prepare;
    let accept = quorums.accept;
    let acceptors = quorums.acceptors;
    let sizes = if prepare == accept {
        t!("{some} of {all}", some = prepare, all = acceptors)
    } else {
        t!(
            "{some}, then {last} of {all}",
            some = prepare,
            last = accept,
            all = acceptors
        )
    };
    let tone = if quorums.intersect() {
        Tone::Plain
    } else {
        Tone::Warn
    };
    HeadlineMetric::new(t!("quorum"), Text::from(sizes).toned(tone))
}

/// Returns an alert if too few acceptors are up. A proposer that is past Phase 1 needs only a Phase
/// 2 quorum.
fn stalled(run: &Run<'_>) -> Option<Text> {
    let running = |role| {
        let nodes = run.membership().nodes_of(role).map(NodeId);
        nodes.filter(|node| run.world.node_status(*node).up)
    };
    let is_prepared = |node| match &run.node(node).role {
        Role::Proposer(proposer) => proposer.next_slot.is_some() || !proposer.open.is_empty(),
        _ => false,
    };
    let needed = if running(PROPOSERS).any(is_prepared) {
        quorums(run).accept
    } else {
        quorums(run).larger()
    };
    if running(ACCEPTORS).count() >= needed as usize {
        return None;
    }
    let is_busy = |node: &NodeId| matches!(&run.node(*node).role, Role::Proposer(proposer) if proposer.is_busy());
    let acceptors = run.membership().nodes_of(ACCEPTORS).map(NodeId).collect();
    shortage(
        run.world,
        vec![(acceptors, needed as usize)],
        running(PROPOSERS).find(is_busy),
    )
}

/// Labels a message with its kind, ballot and value, as in `accept(2, B)`. Multi-Paxos adds the
/// slot, as in `B@3`.
fn label(run: &Run<'_>, _: &Transit, msg: &Msg) -> MessageLabel {
    let placed = |proposal: &Proposal| {
        if is_multi(run) {
            format!("{}@{}", proposal.value.shown(), proposal.slot)
        } else {
            proposal.value.shown().into()
        }
    };
    let arguments = match msg {
        Msg::Prepare(ballot) | Msg::Nack(ballot) => ballot.number.to_string(),
        Msg::Promise(ballot, table) => {
            // Show only the report for the highest slot, with an ellipsis if there are others.
            let mut reports = accepted(table).rev();
            let latest_report = reports.next().map(|report| {
                let number = report.ballot.number;
                let text = t!("{some} in ballot {number}", some = placed(&report), number);
                format!(", {text}")
            });
            let ellipsis = reports.next().map_or("", |_| ", …");
            format!(
                "{}{ellipsis}{}",
                ballot.number,
                latest_report.unwrap_or_default()
            )
        }
        Msg::Accept(proposal) | Msg::Accepted(proposal) => {
            format!("{}, {}", proposal.ballot.number, placed(proposal))
        }
        Msg::Decided(proposal) => placed(proposal),
    };
    MessageLabel::new(
        Text::from(format!("{}({arguments})", t(KINDS[msg.kind()].title))).or(arguments),
    )
}
