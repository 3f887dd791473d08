//! An incremental index of a run's votes, so that a frame reads only new events.

use quorumscope_engine::declarations::overview::{VoteCount, Voting};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::{EventId, EventKind, event_index};
use quorumscope_engine::world::World;
use quorumscope_explain::phases::Phases;
use quorumscope_explain::repeats::Repeats;
use std::cell::RefCell;
use std::ops::Range;

/// As many runs as can be side by side, and one for an export.
const MAX_RUNS: usize = 4;
/// Bounds the index, because a run may be endless.
const MAX_SLOTS: usize = 8_192;
/// A vote is looked up among this many of the latest slots.
pub(super) const MAX_OPEN: usize = 1_024;

/// The index of a step among those of its system, a round and a sequence number. The step after
/// the last holds who has prepared what, if a change of view asks for that.
pub(super) type Key = (usize, (u32, u64));

/// The votes of one step in one slot.
pub(super) struct Slot {
    pub(super) key: Key,
    /// Each vote's event, voter and value, in order. There is at least one.
    pub(super) votes: Vec<(EventId, NodeId, u64)>,
    count: VoteCount,
}

impl Slot {
    /// Its votes before an event.
    pub(super) fn until(&self, now: EventId) -> &[(EventId, NodeId, u64)] {
        &self.votes[..self.votes.partition_point(|vote| vote.0 < now)]
    }
}

/// The votes that were cast.
#[derive(Default)]
struct CastVotes {
    indexed: Range<EventId>,
    /// In the order of their first votes.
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
    /// The one that was used last comes last.
    static RUNS: RefCell<Vec<Index>> = const { RefCell::new(Vec::new()) };
}

/// Reads a run's phases, and the slots in which votes were cast by now.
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
        Some(known) => runs.remove(known),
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

    fn add(&mut self, key: Key, event: EventId, voter: NodeId, digest: u64) {
        if self.slots.len() == MAX_SLOTS {
            self.slots.drain(..MAX_SLOTS / 2);
            self.indexed.start = self.slots[MAX_OPEN].votes[0].0;
        }
        let (step, place) = key;
        if self.highest.len() <= step {
            self.highest.resize(step + 1, None);
        }
        let known = if Some(place) > self.highest[step] {
            self.highest[step] = Some(place);
            None
        } else {
            let mut open = self.slots.iter().rev().take(MAX_OPEN);
            open.position(|slot| slot.key == key)
        };
        if known.is_none() {
            self.slots.push(Slot {
                key,
                votes: Vec::new(),
                count: VoteCount::default(),
            });
        }
        if let Some(slot) = self.slots.iter_mut().nth_back(known.unwrap_or(0))
            && slot.count.add(voter, digest)
        {
            slot.votes.push((event, voter, digest));
        }
    }
}
