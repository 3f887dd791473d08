//! Chooses the slot of the table of votes. Where there are traitors, it shows what they achieve.

use super::count;
use super::index::{Key, MAX_OPEN, Slot};
use crate::present::Present;
use quorumscope_engine::declarations::overview::{VoteSubject, Voting};
use quorumscope_engine::world::World;

/// The step whose slots the table chooses from. `None` without traitors.
fn step(present: &Present, votings: &[Voting]) -> Option<usize> {
    // The later steps of a slot only confirm the first.
    let is_for_values = |voting: &Voting| matches!(voting.subject, VoteSubject::Value);
    let step = votings.iter().position(is_for_values);
    step.filter(|_| present.byzantine_count() > 0)
}

/// The contested slot, or else the latest.
pub(super) fn slot(
    world: &dyn World,
    present: &Present,
    votings: &[Voting],
    slots: &[Slot],
) -> Option<Key> {
    let step = step(present, votings)?;
    let latest = || Some(slots.iter().rfind(|slot| slot.key.0 == step)?.key);
    let chosen = contested(world, present, votings, slots).or_else(latest);
    Some(chosen.unwrap_or((step, (0, 0))))
}

/// The first slot in which two values have a quorum, or else the first in which two have votes.
pub(super) fn contested(
    world: &dyn World,
    present: &Present,
    votings: &[Voting],
    slots: &[Slot],
) -> Option<Key> {
    let step = step(present, votings)?;
    let own = slots.iter().filter(|slot| slot.key.0 == step);
    let has_two = |slot: &&Slot, least: usize| {
        let values = count(world, &votings[step], slot.key, std::slice::from_ref(*slot)).0;
        let strong = values.iter().filter(|(_, voters)| voters.len() >= least);
        strong.count() > 1
    };
    let quorum = world.scenario().votes().quorum as usize;
    let first_with = |least| own.clone().take(MAX_OPEN).find(|slot| has_two(slot, least));
    Some(first_with(quorum).or_else(|| first_with(1))?.key)
}
