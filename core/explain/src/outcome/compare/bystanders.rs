//! Separates the faults that a failure needs from the *bystanders*, which merely occurred in the
//! same run.
//!
//! A set of faults is sufficient if the same failure occurs in a replay that has no other fault. A
//! fault is a cause if some sufficient set cannot do without it. For example, if any two of three
//! crashes destroy the quorum, all three are causes. A crash that was repaired before the outage is
//! a bystander.
//!
//! The search first shrinks the faults to one sufficient set, and then looks for other faults that
//! can stand in for each member of that set.

use super::causes::Inquiry;
use super::diagnosis::Finding;
use super::factors::{self, Cause, Factor};
use crate::outcome::measure::{Fault, Record, violated_at, witnesses};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::property::Property;
use quorumscope_engine::fault::WrittenParts;
use quorumscope_engine::replay::trials::{LONGEST_RUN, Trials};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;

/// The maximum number of replays in one search, which bounds the cost of a long script.
const MAX_REPLAYS: usize = 64;
/// The maximum number of events in all replays of one search.
const BUDGET: u64 = 2 * LONGEST_RUN;

/// Returns the actions among the `suspects` that play no part in the failure, or `None` if the
/// search exceeds its budget.
pub(super) async fn among(inquiry: &Inquiry<'_>, suspects: &[Cause]) -> Option<Factor> {
    let mut search = BystanderSearch::new(inquiry, suspects);
    let mut bystanders = Vec::new();
    for index in search.bystanders().await? {
        bystanders.extend_from_slice(&search.faults[index]);
    }
    Some(bystanders)
}

/// The search for one run's bystanders. Its sets of faults are indices into `faults`.
struct BystanderSearch<'a> {
    inquiry: &'a Inquiry<'a>,
    /// The run's scenario, with the nodes that its faults have struck in place of words such as
    /// `leader`. Without an earlier fault, such a word may name another node.
    scenario: Scenario,
    faults: Vec<Factor>,
    trials: Trials,
    replays_left: usize,
    /// The sets of absent actions that have been tried, and whether the failure still occurred.
    tried: Vec<(Factor, bool)>,
}

impl<'a> BystanderSearch<'a> {
    fn new(inquiry: &'a Inquiry<'a>, suspects: &[Cause]) -> Self {
        let mut scenario = inquiry.scenario.clone();
        for action in &mut scenario.script {
            action.written = WrittenParts::default();
        }
        let is_suspect = |fault: &&Fault| factors::is_among(fault, suspects);
        let suspect_faults = inquiry.run.faults.iter().filter(is_suspect);
        let acted = suspect_faults.clone().filter(|fault| fault.has_acted);
        let mut faults = Vec::from_iter(acted.map(|fault| factors::actions([fault])));
        // A fault without any effect may gain one in a replay, and so hide the need for another.
        let idle = factors::actions(suspect_faults.filter(|fault| !fault.has_acted));
        if !idle.is_empty() {
            faults.push(idle);
        }
        Self {
            inquiry,
            scenario,
            faults,
            trials: Trials::with_budget(BUDGET),
            replays_left: MAX_REPLAYS,
            tried: Vec::new(),
        }
    }

    /// Returns the faults that no sufficient set needs, or `None` if the replays cannot tell.
    async fn bystanders(&mut self) -> Option<Vec<usize>> {
        let mut unneeded = Vec::from_iter(0..self.faults.len());
        let first_set = self.needed(&[], &unneeded).await?;
        // A failure that needs no fault at all says nothing about which of them make it worse.
        if first_set.is_empty() {
            return Some(Vec::new());
        }
        unneeded.retain(|fault| !first_set.contains(fault));
        let mut sufficient = vec![first_set];
        // Take each member out of each sufficient set in turn. Any remaining faults that can
        // replace the member are causes too, and form a new sufficient set.
        while let Some(set) = sufficient.pop() {
            for replaced in &set {
                let mut kept = set.clone();
                kept.retain(|fault| fault != replaced);
                while !unneeded.is_empty()
                    && self.suffices(&[&kept[..], &unneeded].concat()).await?
                {
                    let stand_ins = self.needed(&kept, &unneeded).await?;
                    if stand_ins.is_empty() {
                        break;
                    }
                    unneeded.retain(|fault| !stand_ins.contains(fault));
                    sufficient.push([&kept[..], &stand_ins].concat());
                }
            }
        }
        Some(unneeded)
    }

    /// Returns the `candidates` that the failure needs in addition to the `given` faults. All of
    /// them together must be sufficient.
    ///
    /// The search tries to drop halves before single faults, and late faults before early ones.
    async fn needed(&mut self, given: &[usize], candidates: &[usize]) -> Option<Vec<usize>> {
        let mut needed = candidates.to_vec();
        let mut parts = Vec::from_iter(halves(candidates));
        while let Some(part) = parts.pop() {
            let mut without_part = needed.clone();
            without_part.retain(|fault| !part.contains(fault));
            if self.suffices(&[given, &without_part].concat()).await? {
                needed = without_part;
            } else if part.len() > 1 {
                parts.extend(halves(part));
            }
        }
        Some(needed)
    }

    /// Returns whether the same failure occurs with only the `present` faults, or `None` if the
    /// budget has run out.
    async fn suffices(&mut self, present: &[usize]) -> Option<bool> {
        let mut absent = Vec::new();
        for (index, fault) in self.faults.iter().enumerate() {
            if !present.contains(&index) {
                absent.extend_from_slice(fault);
            }
        }
        if let Some((_, occurs)) = self
            .tried
            .iter()
            .find(|(tried_absent, _)| *tried_absent == absent)
        {
            return Some(*occurs);
        }
        let occurs = match factors::lacking(&self.scenario, &absent) {
            Some(scenario) => self.has_failure(&scenario).await?,
            None => false,
        };
        self.tried.push((absent, occurs));
        Some(occurs)
    }

    /// Returns whether the same failure occurs in a changed scenario, or `None` if the budget has
    /// run out.
    async fn has_failure(&mut self, scenario: &Scenario) -> Option<bool> {
        let Inquiry {
            run,
            finding,
            explainer,
            ..
        } = *self.inquiry;
        // The inquiry's own replays do not record shortages of voters, which are needed to compare
        // outages.
        let needs_shortages = matches!(finding, Finding::Recovered) || !finding.kind().is_failure();
        if let Some(replay) = self.inquiry.known(scenario).filter(|_| !needs_shortages) {
            return Some(has_same_failure(finding, run, &replay));
        }
        // Give up if no replay is left.
        self.replays_left = self.replays_left.checked_sub(1)?;
        let is_over = |world: &dyn World| match finding {
            Finding::Violated(property) => violated_at(world.properties(), property).is_some(),
            _ => false,
        };
        let trials = &self.trials;
        let world = trials.run_until(scenario, Time::NEVER, &is_over).await?;
        let mut replay = Record::of(&*world, explainer);
        if matches!(finding, Finding::TimeoutTooShort) {
            replay.add_history(&*world, explainer, trials).await;
        } else if needs_shortages {
            replay.add_shortages(&*world, explainer, trials).await;
        }
        (!trials.is_exceeded()).then(|| has_same_failure(finding, run, &replay))
    }
}

fn halves(faults: &[usize]) -> impl Iterator<Item = &[usize]> {
    faults.chunks(faults.len().div_ceil(2).max(1))
}

/// Returns whether a replay has the failure that the run's reason describes, and to at least the
/// same degree.
fn has_same_failure(finding: &Finding, run: &Record, replay: &Record) -> bool {
    match finding {
        Finding::Violated(property) => has_same_violation(property, run, replay),
        Finding::RequestsFailed => replay.requests.failed >= run.requests.failed,
        Finding::TimeoutTooShort if run.leaders.needless > 0 => {
            replay.leaders.needless >= run.leaders.needless
        }
        Finding::Recovered => {
            (run.voters.last_outage()).is_some_and(|last| last.is_within(&replay.voters.shortages))
        }
        Finding::NoQuorum | Finding::Stuck(_) if run.lacks_quorum() => {
            let waits_for_client = run.broken_client.is_some() && replay.broken_client.is_some();
            // A replay that is done before the outage has not prevented it.
            !replay.has_votes || replay.is_unfinished && (replay.lacks_quorum() || waits_for_client)
        }
        Finding::OutOfTime(_) => {
            replay.is_unfinished && replay.requests.answered <= run.requests.answered
        }
        _ if run.is_unfinished => replay.is_unfinished,
        _ => (run.voters.holdup.as_ref())
            .is_some_and(|holdup| holdup.is_within(&replay.voters.correct_shortages)),
    }
}

/// Returns whether the replay has the run's violation: by the same nodes, with the same values, and
/// no later. The time alone is not enough, since other nodes may violate the property at that very
/// instant.
fn has_same_violation(property: &Property, run: &Record, replay: &Record) -> bool {
    let [original, ..] = witnesses(&run.properties, property) else {
        return false;
    };
    witnesses(&replay.properties, property)
        .iter()
        .any(|replayed| {
            replayed.at <= original.at
                && replayed.nodes == original.nodes
                && (replayed.sequence, &replayed.values) == (original.sequence, &original.values)
        })
}
