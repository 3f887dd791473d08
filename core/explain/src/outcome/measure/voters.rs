//! Tracks how many voters are available in the course of a run, and finds the periods without a
//! quorum.
//!
//! A `VoterRoll` lists the voters as one node, the *asker*, sees them. Rolls are counted in two
//! ways: with the votes that traitors may give, and with the correct voters alone.
//!
//! A period without a quorum is a *shortage*. It is an *outage* if work had to wait for its end,
//! and a *holdup* if work waited while only the correct voters were too few.

use super::{Fault, Record};
use crate::outcome::explainer::Explainer;
use quorumscope_engine::analysis::voters::{VoterRoll, best_roll_by, is_lone_client};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::replay::trials::{LONGEST_RUN, Trials};
use quorumscope_engine::replay::{replay, until};
use quorumscope_engine::trace::EventKind::{ActionEnded, ActionStarted, RandomCrash, Repaired};
use quorumscope_engine::world::{World, issued_requests};
use std::cell::LazyCell;

/// How many voters answered in the course of a run.
#[derive(Clone, Default)]
pub(crate) struct Voters {
    /// The roll with the fewest correct voters to spare.
    pub(crate) worst: Option<VoterRoll>,
    /// The outages that have ended, and for whose end work had to wait, in their order.
    pub(crate) outages: Vec<Outage>,
    /// The intervals without a quorum that have ended, whether or not work waited.
    pub(crate) shortages: Vec<(Time, Time)>,
    /// The last interval for whose end work had to wait, and in which the correct voters alone were
    /// no quorum. Traitors could have completed one.
    pub(crate) holdup: Option<Outage>,
    /// The intervals without a quorum of correct voters that have ended, whether or not work waited.
    pub(crate) correct_shortages: Vec<(Time, Time)>,
    /// Whether a fault ended too late for a replay to reach it.
    pub(crate) is_partial: bool,
}

impl Voters {
    /// Returns the last outage, which is the one that a reason explains.
    pub(crate) fn last_outage(&self) -> Option<&Outage> {
        self.outages.last()
    }
}

/// An interval without a quorum.
#[derive(Clone)]
pub(crate) struct Outage {
    pub(crate) from: Time,
    pub(crate) to: Time,
    /// The voters at the first instant with the fewest votes, and that number.
    pub(crate) roll: VoterRoll,
    pub(crate) votes: usize,
}

impl Outage {
    pub(crate) fn length(&self) -> Span {
        self.to.since(self.from)
    }

    /// Returns whether one of `intervals` covers the whole outage.
    pub(crate) fn is_within(&self, intervals: &[(Time, Time)]) -> bool {
        (intervals.iter()).any(|(from, to)| *from <= self.from && self.to <= *to)
    }
}

/// An outage that has not ended yet.
struct Shortage {
    from: Time,
    /// The available votes and the voters after each instant with a change.
    counts: Vec<(Time, usize, VoterRoll)>,
}

impl Shortage {
    /// Advances the `current` shortage to `at`. If the votes are `short`, records them. Otherwise
    /// ends the shortage, if there is one, and returns it.
    fn follow(
        current: &mut Option<Self>,
        at: Time,
        short: Option<(usize, VoterRoll)>,
    ) -> Option<Self> {
        let Some((votes, roll)) = short else {
            return current.take();
        };
        let shortage = current.get_or_insert(Self {
            from: at,
            counts: Vec::new(),
        });
        // Of several changes at one instant, only the last counts.
        shortage.counts.pop_if(|(since, ..)| *since == at);
        shortage.counts.push((at, votes, roll));
        None
    }

    /// Converts the shortage to an outage that ends at `to`. Returns `None` if the shortage took no
    /// time.
    fn ended(self, to: Time) -> Option<Outage> {
        let lasting = self.counts.into_iter().filter(|(since, ..)| *since < to);
        let (_, votes, roll) = lasting.min_by_key(|(_, votes, _)| *votes)?;
        Some(Outage {
            from: self.from,
            to,
            roll,
            votes,
        })
    }
}

/// Returns the roll of the first asker that lacks a quorum of correct voters, or else the roll of
/// the first asker.
pub(super) fn correct_roll(
    world: &dyn World,
    explainer: &Explainer,
    askers: &[NodeId],
) -> Option<VoterRoll> {
    roll_by(world, explainer, askers, &VoterRoll::answering)
}

/// Returns the roll of correct voters, if their number decides whether there is a quorum. Returns
/// `None` if they are too few, but the votes of traitors could make up for that.
pub(crate) fn roll_for(
    world: &dyn World,
    explainer: &Explainer,
    askers: &[NodeId],
) -> Option<VoterRoll> {
    correct_roll(world, explainer, askers)
        .filter(|roll| !roll.is_short() || shortage(world, explainer, askers).is_some())
}

/// Returns the roll of the first asker that lacks a quorum even with the votes of traitors, if
/// there is such an asker.
pub(crate) fn shortage(
    world: &dyn World,
    explainer: &Explainer,
    askers: &[NodeId],
) -> Option<VoterRoll> {
    let roll = roll_by(world, explainer, askers, &|roll| roll.votes(world))?;
    (roll.votes(world) < roll.needed).then_some(roll)
}

/// Returns the roll of the first asker for which `count` gives too few votes, or else the roll of
/// the first asker.
fn roll_by(
    world: &dyn World,
    explainer: &Explainer,
    askers: &[NodeId],
    count: &dyn Fn(&VoterRoll) -> usize,
) -> Option<VoterRoll> {
    let roll = |asker| {
        let groups = (explainer.electorates)(world);
        best_roll_by(world, groups, asker, explainer.collects_votes, count)
    };
    let mut askers = askers
        .iter()
        .copied()
        .filter(|asker| !is_lone_client(world, *asker));
    let mut rolls = askers.clone().filter_map(|asker| roll(Some(asker)));
    let short_roll = rolls.find(|roll| count(roll) < roll.needed);
    short_roll.or_else(|| roll(askers.next()))
}

/// A client whose own failure is all that keeps work from being done.
#[derive(Clone, Copy)]
pub(crate) struct BrokenClient {
    pub(crate) node: NodeId,
    /// Whether the client is down. A client that is neither down nor paused is cut off.
    pub(crate) is_down: bool,
    pub(crate) is_paused: bool,
}

impl BrokenClient {
    pub(crate) fn of(world: &dyn World, waiting: &[NodeId]) -> Option<Self> {
        let scenario = world.scenario();
        let is_down = |node: &NodeId| !world.node_status(*node).up;
        let mut clients = (scenario.servers()..scenario.total_nodes()).map(NodeId);
        // Blame the first waiting node, or a client that is down if nobody waits.
        let node = waiting.first().copied().or_else(|| clients.find(is_down))?;
        waiting
            .iter()
            .all(|node| is_lone_client(world, *node))
            .then(|| Self {
                node,
                is_down: is_down(&node),
                is_paused: world.is_paused(node),
            })
    }
}

/// Returns the first asker that lacks a quorum although the voters have one among themselves.
pub(super) fn cut_off(
    world: &dyn World,
    explainer: &Explainer,
    askers: &[NodeId],
) -> Option<NodeId> {
    let is_short = |askers: &[NodeId]| {
        correct_roll(world, explainer, askers).is_some_and(|roll| roll.is_short())
    };
    askers
        .iter()
        .copied()
        .find(|asker| is_short(&[*asker]))
        .filter(|_| !is_short(&[]))
}

/// Returns the history of the voters, by replaying a run until the last of `faults` has ended. From
/// then on, voters can only be lost.
pub(super) async fn history(
    world: &dyn World,
    explainer: &Explainer,
    record: &Record,
    faults: &[&Fault],
    trials: &Trials,
) -> Voters {
    let mut voters = Voters {
        worst: record.roll.clone(),
        ..Voters::default()
    };
    // Wear can crash and repair nodes until the run ends.
    let ends = faults
        .iter()
        .filter_map(|begun| match begun.action.fault.name {
            names::WEAR => Some(record.end),
            _ => begun.action.until,
        });
    let Some(last_end) = ends.max().filter(|_| record.roll.is_some()) else {
        return voters;
    };
    let spare = |roll: &VoterRoll| roll.answering() as i64 - roll.needed as i64;
    let setup = &record.setup;
    let mut open_shortage = None;
    let mut open_correct_shortage = None;
    let mut previous_roll = None;
    let past = replay(world, &mut |past, events| {
        let now = past.now();
        // Of several changes at one instant, only the last counts.
        if let Some((_, roll)) = previous_roll.take_if(|(at, _)| *at < now) {
            voters.worst = voters
                .worst
                .take()
                .into_iter()
                .chain(roll)
                .min_by_key(spare);
        }
        let has_changed = events.iter().any(|event| {
            matches!(
                event.kind,
                ActionStarted(_) | ActionEnded(_) | RandomCrash | Repaired
            )
        });
        // Who waits is known only once the nodes have started.
        if has_changed || now == Time::ZERO {
            // Finding the nodes that wait reads all requests, and few changes need them.
            let waiting = LazyCell::new(|| (explainer.waiting)(past));
            let mut clients = (setup.servers()..setup.total_nodes()).map(NodeId);
            let asker = clients.find(|client| past.node_status(*client).up);
            let asker = asker.or_else(|| waiting.first().copied());
            // Another client may have reached a quorum meanwhile.
            let has_waited = |outage: &Outage| {
                !waiting.is_empty()
                    && !issued_requests(past)
                        .any(|request| request.at >= outage.from && request.response.is_some())
            };
            // Follow the shortages in which even the votes of traitors are too few.
            let short = shortage(past, explainer, asker.as_slice());
            let short = short.map(|roll| (roll.votes(past), roll));
            if let Some(ended_shortage) = Shortage::follow(&mut open_shortage, now, short) {
                voters.shortages.push((ended_shortage.from, now));
                voters
                    .outages
                    .extend(ended_shortage.ended(now).filter(has_waited));
            }
            // Follow the shortages of correct voters alone.
            let correct_voters = correct_roll(past, explainer, asker.as_slice());
            let short = correct_voters.clone().filter(VoterRoll::is_short);
            let short = short.map(|roll| (roll.answering(), roll));
            if let Some(ended_shortage) = Shortage::follow(&mut open_correct_shortage, now, short) {
                voters.correct_shortages.push((ended_shortage.from, now));
                voters.holdup = ended_shortage
                    .ended(now)
                    .filter(has_waited)
                    .or(voters.holdup.take());
            }
            previous_roll = Some((now, correct_voters));
        }
        voters.is_partial = past.events() > LONGEST_RUN;
        until(now > last_end || voters.is_partial)
    })
    .await;
    // Charge the replay to the budget.
    trials.afford(&*past);
    voters
}
