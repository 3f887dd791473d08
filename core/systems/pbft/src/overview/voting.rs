//! The steps in which votes are counted, and what those of a view change carry.

use crate::certificate::Prepared;
use crate::message::{NewView, ViewChange};
use crate::replica::{Replica, primary};
use crate::{Pbft, kinds, rules};
use quorumscope_engine::declarations::overview::{
    Handover, Mention, Reports, Vote, VoteSubject, Voting,
};
use quorumscope_engine::model::protocol::Signed;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;

/// The PRE-PREPARE is the primary's own vote.
pub(crate) const PREPARE: Voting = Voting {
    correction: Some(with_new_view),
    ..Voting::new(&[kinds::PREPARE.name, kinds::PRE_PREPARE.name], &[])
};

pub(crate) const ALL: &[Voting] = &[
    PREPARE,
    Voting::new(&[kinds::COMMIT.name], &[]),
    Voting {
        subject: VoteSubject::View,
        handover: Some(Handover {
            prepared: rules::PREPARED.name,
            opening: kinds::NEW_VIEW.name,
            read: reports,
        }),
        ..Voting::new(&[kinds::VIEW_CHANGE.name], &[])
    },
];

/// A PRE-PREPARE inside a NEW-VIEW shows only when a backup accepts it.
fn with_new_view(world: &dyn World, event: &Event, vote: Option<Vote>) -> Option<Vote> {
    match event.kind {
        EventKind::RuleApplied(rule, label)
            if label.view > 0 && rule.name == rules::PRE_PREPARED.name =>
        {
            let voter = primary(label.view, world.scenario().servers().into());
            Some(Vote { voter, label })
        }
        _ => vote,
    }
}

/// What the VIEW-CHANGEs at a view's primary, and its NEW-VIEW at the backups, say about a number.
fn reports(world: &dyn World, view: u32, sequence: u64) -> Option<Reports> {
    let nodes = world.node_states::<Pbft>()?.iter();
    let replicas = Vec::from_iter(nodes.filter_map(Pbft::replica));
    let leader = primary(view, replicas.len() as u32);
    let own: &Replica = replicas[leader.index()];
    let backups = || replicas.iter().filter(|replica| replica.id() != leader);
    let rejected = || backups().filter_map(|backup| of_view(&backup.rejected_view, view));
    let mut accepted = backups().filter_map(|backup| of_view(&backup.new_view, view));
    let delivered = rejected().next().or_else(|| accepted.next());
    let opened = delivered.or_else(|| of_view(&own.new_view, view));
    let report = |change: &Signed<ViewChange>| {
        (change.body().view == view).then(|| (change.by(), reported(change.body(), sequence)))
    };
    Some(Reports {
        leader,
        received: match opened {
            Some(opened) => opened.changes.iter().filter_map(report).collect(),
            None => own.view_changes.values().filter_map(report).collect(),
        },
        is_opened: opened.is_some(),
        opening: delivered.map(|new_view| carried(new_view, sequence)),
        rejections: rejected().count(),
    })
}

fn of_view(held: &Option<Signed<NewView>>, view: u32) -> Option<&NewView> {
    let body = held.as_ref()?.body();
    (body.view == view).then_some(body)
}

fn reported(change: &ViewChange, sequence: u64) -> Mention {
    let mut labels = change.prepared.iter().map(Prepared::label);
    match labels.find(|label| label.sequence == sequence) {
        Some(label) => Mention::Value(label.digest),
        None if change.stable.sequence() >= sequence => Mention::Checkpoint,
        None => Mention::Nothing,
    }
}

fn carried(new_view: &NewView, sequence: u64) -> Mention {
    let covers = |change: &Signed<ViewChange>| change.body().stable.sequence() >= sequence;
    let mut proposals = new_view.proposals.iter();
    match proposals.find(|proposal| proposal.sequence == sequence) {
        Some(proposal) => Mention::Value(proposal.digest),
        None if new_view.changes.iter().any(covers) => Mention::Checkpoint,
        None => Mention::Nothing,
    }
}
