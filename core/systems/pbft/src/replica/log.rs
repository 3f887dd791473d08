//! Stores a replica's message log, which has one slot for each sequence number between the
//! watermarks.
//!
//! The low watermark h is the last stable checkpoint, and the high watermark H lies a fixed window
//! above h (section 4.3). A [`Slot`] holds the proposal accepted for its sequence number, a
//! [`Tally`] of votes for each of the two rounds, and the certificates formed from those votes. A
//! view change clears the proposals and votes, but keeps the certificates.
//!
//! The paper logs whole messages (section 4.2). The simulator authenticates every sender, so a slot
//! only needs to record who voted for which digest.

use crate::certificate::{Committed, Prepared};
use crate::message::Batch;
use quorumscope_engine::base::copy_on_write::reserve_one;
use quorumscope_engine::model::protocol::{AuthenticatedSender, Label, Voters};
use smallvec::SmallVec;

/// Votes grouped by digest. A voter counts once per digest.
#[derive(Clone, Debug, Default)]
pub(crate) struct Tally {
    /// The votes for the digest that came first. They are stored inline, because there is usually
    /// no other digest.
    first: Option<(u64, Voters)>,
    /// Votes for conflicting digests; empty unless a replica is faulty.
    others: Vec<(u64, Voters)>,
}

impl Tally {
    /// Adds a vote. Returns the new count for its digest, or 0 for a duplicate.
    #[inline(always)]
    pub(crate) fn add(&mut self, digest: u64, voter: AuthenticatedSender) -> u32 {
        let voters = match &mut self.first {
            Some((known, voters)) if *known == digest => voters,
            None => &mut self.first.insert((digest, Voters::default())).1,
            Some(_) => conflicting_voters(&mut self.others, digest),
        };
        if voters.insert(voter) {
            voters.count()
        } else {
            0
        }
    }

    /// Returns the voters for `digest`, or `None` unless the first vote in this tally was for that
    /// digest.
    #[inline(always)]
    pub(crate) fn first_for(&mut self, digest: u64) -> Option<&mut Voters> {
        match &mut self.first {
            Some((known, voters)) if *known == digest => Some(voters),
            _ => None,
        }
    }

    /// Returns the voters for a digest, or `None` if it has no votes.
    pub(crate) fn of(&self, digest: u64) -> Option<&Voters> {
        self.all()
            .find(|(known, _)| *known == digest)
            .map(|(_, voters)| voters)
    }

    /// Returns how many votes a digest has.
    #[inline]
    pub(crate) fn count(&self, digest: u64) -> u32 {
        match &self.first {
            Some((known, voters)) if *known == digest => voters.count(),
            _ => self.of(digest).map_or(0, Voters::count),
        }
    }

    /// Returns all digests with their voters.
    pub(crate) fn all(&self) -> impl Iterator<Item = &(u64, Voters)> {
        self.first.iter().chain(&self.others)
    }

    fn clear(&mut self) {
        self.first = None;
        self.others.clear();
    }
}

/// Returns the voters for a digest other than the first, and adds an empty entry if the digest is
/// new.
#[cold]
fn conflicting_voters(others: &mut Vec<(u64, Voters)>, digest: u64) -> &mut Voters {
    let found = others.iter().position(|(known, _)| *known == digest);
    let index = found.unwrap_or_else(|| {
        others.push((digest, Voters::default()));
        others.len() - 1
    });
    &mut others[index].1
}

/// The phase of a slot in the current view.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Stage {
    #[default]
    Empty,
    PrePrepared,
    Prepared,
    Committed,
}

/// The quorums that a replica has seen for a proposal, in the current view and since its last
/// restart. Only observers read this record.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Witnessed {
    pub(crate) label: Label,
    pub(crate) is_prepared: bool,
    pub(crate) is_committed: bool,
}

impl Witnessed {
    /// Returns the record of a proposal that has no quorum yet.
    pub(crate) const fn proposal(label: Label) -> Self {
        Self {
            label,
            is_prepared: false,
            is_committed: false,
        }
    }
}

/// The protocol state of one sequence number.
#[derive(Clone, Debug, Default)]
pub(crate) struct Slot {
    pub(crate) stage: Stage,
    /// The digest accepted in the current view and, for observers, the batch that it stands for.
    pub(crate) accepted: Option<(u64, Batch)>,
    /// The quorums seen for the accepted proposal, for observers.
    pub(crate) witnessed: Option<Witnessed>,
    pub(crate) prepares: Tally,
    pub(crate) commits: Tally,
    /// The prepared certificate of the highest view, which survives view changes (section 4.4).
    pub(crate) prepared: Option<Prepared>,
    /// The commit certificate, which survives view changes.
    pub(crate) committed: Option<Committed>,
    /// The batches received for this number in any view, with their digests.
    pub(crate) batches: SmallVec<(u64, Batch), 1>,
}

impl Slot {
    /// Returns the batch with this digest, if it has been received.
    pub(crate) fn batch(&self, digest: u64) -> Option<&Batch> {
        let found = self.batches.iter().find(|(known, _)| *known == digest);
        found.map(|(_, batch)| batch)
    }

    /// Returns the digest that this slot is expected to execute: the committed digest, or else the
    /// accepted digest.
    pub(crate) fn candidate(&self) -> Option<u64> {
        let committed = self.committed.as_ref().map(Committed::label);
        committed.map(|label| label.digest).or(self.digest())
    }

    /// Returns the digest to execute, if its batch has not been received yet.
    pub(crate) fn missing(&self) -> Option<u64> {
        self.candidate()
            .filter(|digest| self.batch(*digest).is_none())
    }

    /// Returns the digest accepted in the current view.
    pub(crate) fn digest(&self) -> Option<u64> {
        self.accepted.as_ref().map(|(digest, _)| *digest)
    }

    fn leave_view(&mut self) {
        self.stage = Stage::Empty;
        self.accepted = None;
        self.witnessed = None;
        self.prepares.clear();
        self.commits.clear();
    }
}

/// The slots between the watermarks (section 4.3).
#[derive(Clone, Debug)]
pub(crate) struct Log {
    /// The low watermark h.
    low: u64,
    /// The distance between the watermarks: the paper's k, with H = h + k.
    window: u64,
    /// The slots from h + 1 on. They are allocated on demand, so that snapshots stay small.
    slots: Vec<Slot>,
    /// The quorums of the slot at h, which the stage still shows after that slot has been
    /// discarded.
    discarded: Option<Witnessed>,
}

impl Log {
    pub(crate) fn new(window: u64) -> Self {
        Self {
            low: 0,
            window,
            slots: Vec::new(),
            discarded: None,
        }
    }

    /// Returns the approximate memory use in bytes with `n` replicas. Each slot has two sets of
    /// voters.
    pub(crate) const fn bytes(&self, n: u32) -> usize {
        self.slots.capacity() * size_of::<Slot>() + self.slots.len() * 2 * Voters::bytes_among(n)
    }

    /// Returns the low watermark h, which is the sequence number of the last stable checkpoint.
    pub(crate) const fn low_watermark(&self) -> u64 {
        self.low
    }

    /// Returns the high watermark H. This limit keeps a faulty primary from using up the sequence
    /// numbers.
    pub(crate) const fn high_watermark(&self) -> u64 {
        self.low + self.window
    }

    /// Returns the highest sequence number for which messages are buffered. This is the high
    /// watermark of a replica that is one full window ahead.
    pub(crate) const fn horizon(&self) -> u64 {
        self.high_watermark() + self.window
    }

    /// Returns the slot of a sequence number, and allocates the slot if necessary. Returns `None`
    /// outside (h, H].
    #[inline(always)]
    pub(crate) fn slot(&mut self, sequence: u64) -> Option<&mut Slot> {
        // A number up to h wraps around to a huge index, so it fails here and in `grow_to`.
        let index = sequence.wrapping_sub(self.low + 1);
        if index < self.slots.len() as u64 {
            self.slots.get_mut(index as usize)
        } else {
            self.grow_to(index)
        }
    }

    /// Keeps a received batch until a stable checkpoint covers its sequence number.
    pub(crate) fn store(&mut self, label: Label, batch: &Batch) {
        if let Some(slot) = self.slot(label.sequence)
            && slot.batch(label.digest).is_none()
        {
            slot.batches.push((label.digest, batch.clone()));
        }
    }

    /// Returns the received batch with this label's sequence number and digest.
    pub(crate) fn batch(&self, label: Label) -> Option<&Batch> {
        self.get(label.sequence)?.batch(label.digest)
    }

    /// Returns the slot of a sequence number, if it is allocated. Unlike `slot`, this never
    /// allocates.
    #[inline(always)]
    pub(crate) fn get_mut(&mut self, sequence: u64) -> Option<&mut Slot> {
        let index = sequence.wrapping_sub(self.low + 1);
        self.slots.get_mut(usize::try_from(index).ok()?)
    }

    /// Allocates slots up to `index` and returns the last, or `None` if `index` is outside the
    /// window.
    #[cold]
    fn grow_to(&mut self, index: u64) -> Option<&mut Slot> {
        if index >= self.window {
            return None;
        }
        reserve_one(&mut self.slots);
        self.slots.resize_with(index as usize + 1, Slot::default);
        self.slots.last_mut()
    }

    /// Returns the allocated slots after a sequence number.
    pub(crate) fn after(&self, sequence: u64) -> &[Slot] {
        let skipped = sequence
            .saturating_sub(self.low)
            .min(self.slots.len() as u64);
        &self.slots[skipped as usize..]
    }

    /// Returns the slot of a sequence number, if it is allocated.
    pub(crate) fn get(&self, sequence: u64) -> Option<&Slot> {
        let index = sequence.checked_sub(self.low + 1)?;
        self.slots.get(usize::try_from(index).ok()?)
    }

    /// Returns all allocated slots with their sequence numbers.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (u64, &Slot)> {
        (self.low + 1..).zip(&self.slots)
    }

    /// Returns the allocated slots after `last`, with their sequence numbers.
    pub(crate) fn iter_after(&self, last: u64) -> impl Iterator<Item = (u64, &Slot)> {
        self.iter().filter(move |(sequence, _)| *sequence > last)
    }

    /// Discards the slots up to a new stable checkpoint.
    pub(crate) fn collect_garbage(&mut self, stable: u64) {
        debug_assert!(stable >= self.low, "the low watermark never decreases");
        self.discarded = self.witnessed(stable);
        let discarded = (stable.saturating_sub(self.low) as usize).min(self.slots.len());
        self.slots.drain(..discarded);
        self.low = stable;
    }

    /// Discards the current view's votes and PRE-PREPAREs, and keeps certificates and batches.
    pub(crate) fn leave_view(&mut self) {
        self.slots.iter_mut().for_each(Slot::leave_view);
        self.discarded = None;
    }

    /// Returns the quorums that the replica has seen for a sequence number in the present view.
    pub(crate) fn witnessed(&self, sequence: u64) -> Option<Witnessed> {
        if sequence == self.low {
            self.discarded
        } else {
            self.get(sequence)?.witnessed
        }
    }

    /// Forgets which quorums the replica has seen, at a restart. The votes themselves are on disk.
    pub(crate) fn forget_quorums(&mut self) {
        self.discarded = None;
        for slot in &mut self.slots {
            let is_unfinished = slot.accepted.is_some() && slot.committed.is_none();
            let witnessed = slot.witnessed.filter(|_| is_unfinished);
            slot.witnessed = witnessed.map(|witnessed| Witnessed::proposal(witnessed.label));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_engine::model::protocol::NodeId;

    #[test]
    fn each_vote_counts_once_for_its_digest() {
        let mut tally = Tally::default();
        let votes = [(7, 3), (7, 1), (7, 3), (8, 3), (7, 70), (8, 1)];
        let counts =
            votes.map(|(digest, who)| tally.add(digest, AuthenticatedSender::forged(NodeId(who))));
        assert_eq!(counts, [1, 2, 0, 1, 3, 2]);
        assert_eq!([7, 8, 9].map(|digest| tally.count(digest)), [3, 2, 0]);
    }

    #[test]
    fn slots_exist_only_between_the_watermarks() {
        let mut log = Log::new(4);
        let within = |log: &mut Log| -> Vec<u64> {
            let all = 0..12;
            all.filter(|at| log.slot(*at).is_some()).collect()
        };
        assert_eq!(within(&mut log), [1, 2, 3, 4]);
        log.collect_garbage(6);
        assert_eq!(within(&mut log), [7, 8, 9, 10]);
    }
}
