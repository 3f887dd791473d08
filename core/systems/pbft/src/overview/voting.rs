//! The steps in which votes are counted.

use crate::replica::primary;
use crate::{kinds, rules};
use quorumscope_engine::declarations::overview::{Subject, Vote, Voting};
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
        subject: Subject::View,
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
