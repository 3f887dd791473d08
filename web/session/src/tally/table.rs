//! Chooses the slot that the table of votes shows in a run with Byzantine nodes.
//!
//! The table should show what those nodes achieve, so it prefers a slot in which two different
//! values have votes.

use super::count;
use super::index::{Key, MAX_OPEN, Slot};
use crate::present::Present;
use quorumscope_engine::declarations::overview::{VoteSubject, Voting};
use quorumscope_engine::world::World;

/// Returns the voting step from whose slots the table chooses, or `None` if no node is Byzantine.
fn step(present: &Present, votings: &[Voting]) -> Option<usize> {
    // The later steps of a slot only confirm the first.
    let is_for_values = |voting: &Voting| matches!(voting.subject, VoteSubject::Value);
    let step = votings.iter().position(is_for_values);
    step.filter(|_| present.byzantine_count() > 0)
}

/// Returns the contested slot if there is one, and otherwise the latest slot. Returns `None` if no
/// node is Byzantine.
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

/// Returns the first slot in which two values have a quorum, or else the first slot in which two
/// values have votes.
pub(super) fn contested(
    world: &dyn World,
    present: &Present,
    votings: &[Voting],
    slots: &[Slot],
) -> Option<Key> {
    let step = step(present, votings)?;
    let step_slots = slots.iter().filter(|slot| slot.key.0 == step);
    let has_two = |slot: &&Slot, min_votes: usize| {
        let values = count(world, &votings[step], slot.key, std::slice::from_ref(*slot)).0;
        let supported = values
            .iter()
            .filter(|(_, voters)| voters.len() >= min_votes);
        supported.count() > 1
    };
    let quorum = world.scenario().votes().quorum as usize;
    let first_with = |min_votes| {
        step_slots
            .clone()
            .take(MAX_OPEN)
            .find(|slot| has_two(slot, min_votes))
    };
    Some(first_with(quorum).or_else(|| first_with(1))?.key)
}
