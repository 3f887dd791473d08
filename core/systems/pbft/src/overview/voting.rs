//! Tells the page how pBFT's replicas vote, so that it can count and display the votes.
//!
//! There are three rounds of voting: PREPARE, COMMIT and VIEW-CHANGE. For a view change, `reports`
//! also reads what each VIEW-CHANGE and the NEW-VIEW say about a sequence number. This shows
//! whether a prepared request is carried into the new view.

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

/// The first round of votes, in which the PRE-PREPARE counts as the primary's own vote.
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

/// Adds the primary's vote after a view change. A PRE-PREPARE inside a NEW-VIEW is no message of
/// its own, so it appears in the trace only when a backup accepts it.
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

/// Returns what the view change to `view` says about `sequence`: in the VIEW-CHANGEs that the new
/// primary has, and in the NEW-VIEW that the backups received.
fn reports(world: &dyn World, view: u32, sequence: u64) -> Option<Reports> {
    let nodes = world.node_states::<Pbft>()?.iter();
    let replicas = Vec::from_iter(nodes.filter_map(Pbft::replica));
    let leader = primary(view, replicas.len() as u32);
    let leader_state: &Replica = replicas[leader.index()];
    let backups = || replicas.iter().filter(|replica| replica.id() != leader);
    let rejected = || backups().filter_map(|backup| of_view(&backup.rejected_view, view));
    let mut accepted = backups().filter_map(|backup| of_view(&backup.new_view, view));
    // Prefer the NEW-VIEW as the backups received it, since a lying primary may have stored a
    // different one.
    let delivered = rejected().next().or_else(|| accepted.next());
    let opened = delivered.or_else(|| of_view(&leader_state.new_view, view));
    let report = |change: &Signed<ViewChange>| {
        (change.body().view == view).then(|| (change.by(), reported(change.body(), sequence)))
    };
    Some(Reports {
        leader,
        received: match opened {
            Some(opened) => opened.changes.iter().filter_map(report).collect(),
            None => leader_state
                .view_changes
                .values()
                .filter_map(report)
                .collect(),
        },
        is_opened: opened.is_some(),
        opening: delivered.map(|new_view| carried(new_view, sequence)),
        rejections: rejected().count(),
    })
}

/// Returns the body of a stored NEW-VIEW, if it opens `view`.
fn of_view(held: &Option<Signed<NewView>>, view: u32) -> Option<&NewView> {
    let body = held.as_ref()?.body();
    (body.view == view).then_some(body)
}

/// Returns what a VIEW-CHANGE says about a sequence number.
fn reported(change: &ViewChange, sequence: u64) -> Mention {
    let mut labels = change.prepared.iter().map(Prepared::label);
    match labels.find(|label| label.sequence == sequence) {
        Some(label) => Mention::Value(label.digest),
        None if change.stable.sequence() >= sequence => Mention::Checkpoint,
        None => Mention::Nothing,
    }
}

/// Returns what a NEW-VIEW says about a sequence number.
fn carried(new_view: &NewView, sequence: u64) -> Mention {
    let covers = |change: &Signed<ViewChange>| change.body().stable.sequence() >= sequence;
    let mut proposals = new_view.proposals.iter();
    match proposals.find(|proposal| proposal.sequence == sequence) {
        Some(proposal) => Mention::Value(proposal.digest),
        None if new_view.changes.iter().any(covers) => Mention::Checkpoint,
        None => Mention::Nothing,
    }
}
