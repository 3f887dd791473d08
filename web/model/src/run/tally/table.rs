//! Chooses the slot of the table of votes. Where there are traitors, it shows what they achieve.

use super::count;
use super::index::{Key, MAX_OPEN, Slot};
use crate::run::present::Present;
use quorumscope_engine::declarations::overview::{Subject, Voting};
use quorumscope_engine::world::World;

/// The first slot in which two values have a quorum, or else the first in which two have votes, or
/// else the latest. `None` without traitors.
pub(super) fn slot(
    world: &dyn World,
    present: &Present,
    votings: &[Voting],
    slots: &[Slot],
) -> Option<Key> {
    // The later steps of a slot only confirm the first.
    let is_for_values = |voting: &Voting| matches!(voting.subject, Subject::Value);
    let step = votings.iter().position(is_for_values);
    let step = step.filter(|_| present.byzantine_count() > 0)?;
    let own = slots.iter().filter(|slot| slot.key.0 == step);
    let has_two = |slot: &&Slot, least: usize| {
        let values = count(
            world,
            &votings[step],
            slot.key,
            std::slice::from_ref(*slot),
            None,
        )
        .0;
        let strong = values.iter().filter(|(_, voters)| voters.len() >= least);
        strong.count() > 1
    };
    let quorum = world.scenario().votes().quorum as usize;
    let first_with = |least| own.clone().take(MAX_OPEN).find(|slot| has_two(slot, least));
    let contested = first_with(quorum).or_else(|| first_with(1));
    let latest = contested.or_else(|| own.clone().next_back());
    Some(latest.map_or((step, (0, 0)), |slot| slot.key))
}
