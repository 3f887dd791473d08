//! Indexes the votes of a run incrementally, so that a frame reads only new events.
//!
//! The votes are grouped in slots, one for each voting step, round and sequence number. Each vote
//! keeps the id of its event, so the same index serves any earlier instant after a seek. The
//! indices of the last few runs are cached by scenario.

use quorumscope_engine::declarations::overview::{VoteCount, Voting};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::{EventId, EventKind, event_index};
use quorumscope_engine::world::World;
use quorumscope_explain::phases::Phases;
use quorumscope_explain::repeats::Repeats;
use std::cell::RefCell;
use std::ops::Range;

/// The number of cached indices: as many runs as can be side by side, and one more for an export.
const MAX_RUNS: usize = 4;
/// The maximum number of slots in an index, which needs a limit because a run may be endless.
const MAX_SLOTS: usize = 8_192;
/// The number of latest slots that are searched for the slot of a new vote.
pub(super) const MAX_OPEN: usize = 1_024;

/// Identifies a slot by the index of a voting step among those of its system, a round and a
/// sequence number. An extra step after the last records who has prepared what, if the system's
/// view change needs that.
pub(super) type Key = (usize, (u32, u64));

/// The votes of one step in one slot.
pub(super) struct Slot {
    pub(super) key: Key,
    /// Each vote's event, voter and value, in order. There is at least one.
    pub(super) votes: Vec<(EventId, NodeId, u64)>,
    count: VoteCount,
}

impl Slot {
    /// Returns the votes that were cast before the event `now`.
    pub(super) fn until(&self, now: EventId) -> &[(EventId, NodeId, u64)] {
        &self.votes[..self.votes.partition_point(|vote| vote.0 < now)]
    }
}

/// The votes that were cast.
#[derive(Default)]
struct CastVotes {
    indexed: Range<EventId>,
    /// The slots, in the order of their first votes.
    slots: Vec<Slot>,
    /// For each step, the highest round and sequence number with a vote. A higher slot is new, so no
    /// search for it is needed.
    highest: Vec<Option<(u32, u64)>>,
}

/// The index of one run. Equal scenarios have equal runs.
struct Index {
    scenario: Scenario,
    /// The first event that `repeats` has not seen.
    after: EventId,
    repeats: Repeats,
    phases: Phases,
    votes: CastVotes,
}

thread_local! {
    /// The cached indices, with the most recently used one last.
    static RUNS: RefCell<Vec<Index>> = const { RefCell::new(Vec::new()) };
}

/// Updates the index of a run, and calls `reader` with the run's phases and the slots in which
/// votes have been cast so far.
pub(super) fn read<T>(
    world: &dyn World,
    votings: &[Voting],
    reader: impl FnOnce(&Phases, &[Slot]) -> T,
) -> T {
    let mut runs = RUNS.take();
    let mut index = match runs
        .iter()
        .rposition(|run| run.scenario == *world.scenario())
    {
        Some(position) => runs.remove(position),
        None => Index {
            scenario: world.scenario().clone(),
            after: 0,
            repeats: Repeats::default(),
            phases: Phases::default(),
            votes: CastVotes::default(),
        },
    };
    let events = &world.event_log().events;
    // What was simulated ahead is indexed only when playback gets there.
    if index.after <= world.events() {
        for event in &events[event_index(events, index.after)..] {
            index.repeats.observe(event);
            index.after = event.id + 1;
        }
        index.phases.update(world, index.repeats.repeated());
    }
    index.votes.update(world, votings);
    let slots = &index.votes.slots;
    let begun = slots.partition_point(|slot| slot.votes[0].0 < world.events());
    let result = reader(&index.phases, &slots[..begun]);
    if runs.len() == MAX_RUNS {
        runs.remove(0);
    }
    runs.push(index);
    RUNS.set(runs);
    result
}

impl CastVotes {
    /// Indexes the votes up to the present event. Starts afresh if the run was rewound to before
    /// the indexed events, or if the log has a gap after them.
    fn update(&mut self, world: &dyn World, votings: &[Voting]) {
        let events = &world.event_log().events;
        let first = events.first().map_or(0, |event| event.id);
        if world.events() < self.indexed.start || first > self.indexed.end {
            *self = Self {
                indexed: first..first,
                ..Self::default()
            };
        }
        let past = &events[..event_index(events, world.events())];
        let handover = votings.iter().find_map(|voting| voting.handover);
        for event in &past[event_index(past, self.indexed.end)..] {
            self.indexed.end = event.id + 1;
            if let EventKind::RuleApplied(rule, label) = event.kind
                && handover.is_some_and(|handover| handover.prepared == rule.name)
            {
                let key = (votings.len(), (label.view, label.sequence));
                self.add(key, event.id, event.node, label.digest);
            }
            for (step, voting) in votings.iter().enumerate() {
                let Some(vote) = voting.cast(world, event) else {
                    continue;
                };
                let key = (step, voting.slot(vote.label));
                self.add(key, event.id, vote.voter, vote.label.digest);
            }
        }
    }

    /// Adds a vote to its slot, and creates the slot if necessary. A full index drops its older
    /// half.
    fn add(&mut self, key: Key, event: EventId, voter: NodeId, digest: u64) {
        if self.slots.len() == MAX_SLOTS {
            self.slots.drain(..MAX_SLOTS / 2);
            self.indexed.start = self.slots[MAX_OPEN].votes[0].0;
        }
        let (step, round_and_sequence) = key;
        if self.highest.len() <= step {
            self.highest.resize(step + 1, None);
        }
        let distance_from_end = if Some(round_and_sequence) > self.highest[step] {
            self.highest[step] = Some(round_and_sequence);
            None
        } else {
            let mut open_slots = self.slots.iter().rev().take(MAX_OPEN);
            open_slots.position(|slot| slot.key == key)
        };
        if distance_from_end.is_none() {
            self.slots.push(Slot {
                key,
                votes: Vec::new(),
                count: VoteCount::default(),
            });
        }
        // A new slot is the last one. The vote is recorded only if the slot's count accepts it.
        if let Some(slot) = self
            .slots
            .iter_mut()
            .nth_back(distance_from_end.unwrap_or(0))
            && slot.count.add(voter, digest)
        {
            slot.votes.push((event, voter, digest));
        }
    }
}
