//! Explains why at most one value could be decided, although two values got votes.
//!
//! A slot is a view together with a sequence number, and a *contest* is a slot in which two
//! different digests get votes. [`Contests`] scans the votes of a run for the first contest.
//! [`reason`] then shows the votes of both sides as a table, and argues from the overlap of quorums
//! that only one side could win.

use super::{Premise, Side, argue};
use quorumscope_engine::declarations::overview::{Vote, VoteCount};
use quorumscope_engine::outcome::explainer::{Reason, fields};
use quorumscope_engine::outcome::figure::{Figure, VoteCounts, VoteRow};
use quorumscope_engine::t;
use quorumscope_engine::world::World;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// How many of the latest slots are watched for a conflict.
const MAX_SLOTS: usize = 256;

/// The explanation for a correct server that voted for both values.
const FORGOT: &str = "{Peer} lost {peer:its|their} state between the two votes.";

/// Finds the first slot, a view and a sequence number, in which two digests get votes.
#[derive(Debug, Default)]
pub struct Contests {
    /// The votes in each watched slot, by view and sequence number.
    slots: BTreeMap<(u32, u64), VoteCount>,
    /// The slots in the order of their first votes.
    order: VecDeque<(u32, u64)>,
    /// The first slot in which two digests got votes.
    first: Option<(u32, u64)>,
}

impl Contests {
    /// Counts a vote. Once a contest has been found, votes in other slots are ignored.
    pub fn count(&mut self, Vote { voter, label }: Vote) {
        let slot = (label.view, label.sequence);
        if self.first.is_some_and(|contested| contested != slot) {
            return;
        }
        let tally = self.slots.entry(slot).or_default();
        // The first vote in a slot starts the watch on that slot.
        if tally.0.is_empty() {
            self.order.push_back(slot);
        }
        tally.add(voter, label.digest);
        // The tally has one entry for each digest, so a second entry means a contest.
        if tally.0.len() > 1 {
            self.first = Some(slot);
        } else if self.order.len() > MAX_SLOTS
            && let Some(oldest) = self.order.pop_front()
        {
            self.slots.remove(&oldest);
        }
    }

    /// Returns the view and sequence number of the first contested slot, together with the two
    /// values that got the most votes there, ordered by rank.
    ///
    /// `named` returns the rank and the name of a digest.
    pub fn first(&self, named: &dyn Fn(u64) -> (u64, String)) -> Option<((u32, u64), [Side; 2])> {
        let slot = self.first?;
        let tally = self.slots.get(&slot)?;
        // On a tie, `max_by_key` returns the last candidate, so the reversal favours the earliest.
        let most = |except: Option<u64>| {
            let candidates = tally
                .0
                .iter()
                .rev()
                .filter(|candidate| Some(candidate.0) != except);
            candidates.max_by_key(|candidate| candidate.1.len())
        };
        let leading = most(None)?;
        let mut sides = [leading, most(Some(leading.0))?].map(|(digest, voters)| {
            let (rank, name) = named(*digest);
            let voters = Vec::from_iter(BTreeSet::from_iter(voters.iter().copied()));
            Side { rank, name, voters }
        });
        if sides[1].rank < sides[0].rank {
            sides.swap(0, 1);
        }
        Some((slot, sides))
    }
}

/// A protocol's sentences about a contest. Each can use the fields `first` and `second` (the values,
/// the one with more votes first), `more` and `fewer` (their votes), `who` (those that voted for
/// both), `quorum`, `n` and `overlap`.
#[derive(Clone, Copy, Debug)]
pub struct Wording {
    /// The sentence for when exactly one value got a quorum.
    pub one: &'static str,
    /// The sentence for when both values got a quorum.
    pub both: &'static str,
    /// The sentence for when neither value got a quorum.
    pub neither: &'static str,
    /// The argument that the two values cannot both be decided.
    pub cause: &'static str,
    /// Converts a value's name on the stage to its name in a sentence.
    pub shown: fn(&str) -> String,
}

impl Wording {
    /// The sentences for replicas that vote in views.
    pub const REPLICAS: Self = Self {
        one: "{First} got {more:# vote|# votes} and {second} only {fewer}, short of the quorum of \
            {quorum}[, although {who} voted for both].",
        both: "Both {first} and {second} got a quorum of {quorum} votes, but no two correct \
            replicas executed different ones.",
        neither: "{First} got {more:# vote|# votes} and {second} got {fewer}, so neither reached a \
            quorum of {quorum} in that view.",
        cause: "Two quorums of {quorum} among {n} replicas share at least {overlap}, so they share \
            a correct one, which never votes for both values.",
        shown: |name| match name {
            _ if name == crate::stage::forged() => t!("a forged digest").into(),
            "no-op" => t!("a null request (a no-op)").into(),
            _ => t!("request {name}", name),
        },
    };
}

/// Explains why two contested values were not both decided, and shows their votes in a table with
/// the given heading.
pub fn reason(past: &dyn World, heading: String, both: &[Side; 2], wording: &Wording) -> Reason {
    let sizes = past.scenario().votes();
    let quorum = sizes.quorum as usize;
    // Build the table, with one row of voters for each value.
    let row = |value: usize| {
        let Side { name, voters, .. } = &both[value];
        let count = voters.len();
        let result = if count >= quorum {
            t!("{count:# vote|# votes}: a quorum", count)
        } else {
            t!("{count:# vote|# votes}: no quorum", count)
        };
        VoteRow::unanimous(t!("for {name}", name), voters, value, result)
    };
    let values = Vec::from_iter(both.iter().map(|side| side.name.clone()));
    let table = VoteCounts::new(past, heading, values, vec![row(0), row(1)]);
    let table = table.marking_overlap(t!("voted for both"));
    // Choose the sentence by how many of the two values reached a quorum.
    let leading_index = usize::from(both[1].voters.len() > both[0].voters.len());
    let more = &both[leading_index];
    let fewer = &both[1 - leading_index];
    let fact = match (more.voters.len() >= quorum, fewer.voters.len() >= quorum) {
        (true, false) => wording.one,
        (true, true) => wording.both,
        (false, _) => wording.neither,
    };
    let fields = (fields(past).nodes("who", &table.marked))
        .text("first", (wording.shown)(&more.name))
        .text("second", (wording.shown)(&fewer.name))
        .number("more", more.voters.len() as u64)
        .number("fewer", fewer.voters.len() as u64)
        .number("quorum", sizes.quorum)
        .number("n", sizes.n)
        .number("overlap", sizes.overlap().max(0).unsigned_abs());
    // The usual argument says that no correct server votes twice. If a correct server did, the
    // argument is replaced when lost state explains the second vote, and is dropped otherwise.
    let mut correct_double_voters = table.marked.clone();
    correct_double_voters.retain(|node| !table.traitors.contains(node));
    let (cause, premise) = if correct_double_voters.is_empty() {
        (wording.cause, Premise::Overlap)
    } else if correct_double_voters
        .iter()
        .all(|node| past.node_status(*node).stale)
    {
        (FORGOT, Premise::Rules)
    } else {
        ("", Premise::Rules)
    };
    let reason = argue(
        past,
        (fact, cause, premise),
        &fields.nodes("peer", &correct_double_voters),
    );
    reason.showing(Figure::Votes(table))
}
