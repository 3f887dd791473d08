//! Finds the faults and settings that cause the failure of a run.
//!
//! An `Inquiry` replays the scenario without a fault, or with a setting at its default. A replay
//! that goes better than the run becomes a `Contrast`.
//!
//! Removing one of several faults changes the schedule, and thus what the other faults strike. So a
//! single fault is named only if it is necessary and sufficient: the failure is gone without it,
//! occurs with it alone, and is absent from the run without faults. Otherwise all faults share the
//! blame, apart from the `bystanders`.

use super::bystanders;
use super::diagnosis::Finding;
use super::factors::{self, Cause, Factor, without};
use crate::outcome::explainer;
use crate::outcome::explainer::Explainer;
use crate::outcome::measure::{Fault, Record, violated_at};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{Property, PropertyStatus};
use quorumscope_engine::fault::{ActionKind, FaultInjection, names};
use quorumscope_engine::model::removable;
use quorumscope_engine::replay::trials::Trials;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use std::cell::{OnceCell, RefCell};

/// A measurement counts as different if it changes by more than one part in this many. Jitter
/// changes it by less.
const PARTS: u64 = 3;

/// The maximum number of changed settings for which pairs of settings are also reset.
const MAX_PAIRED: usize = 5;

/// The maximum number of jointly blamed faults for which a replay lacks just those faults.
const MAX_NAMED: usize = 3;

/// Returns whether `more` is clearly greater than `less`.
pub(super) const fn exceeds(more: u64, less: u64) -> bool {
    more > less + less / PARTS
}

/// How a replay went better than the run.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Gain {
    NoViolation,
    NoStall,
    /// The replay has done more of the work that the run has left.
    MoreWork,
    Quorum,
    NoReplacement,
    Failed(usize),
    Slowest(Span),
}

/// What a replay has changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Scope {
    /// The replay lacks the one fault that is to blame, or the few faults that are not bystanders.
    Fault,
    /// The replay lacks all faults, because no single fault explains the failure.
    AllFaults,
    Settings,
    /// The replay resets settings and also lacks the faults, since the run fails without its faults
    /// too.
    SettingsWithoutFaults,
}

/// A replay that went better than the run.
pub(crate) struct Contrast {
    /// The faults that the replay lacks, and the settings that it has at their defaults.
    pub(crate) removed: Factor,
    /// The removed inputs that are causes.
    pub(crate) blamed: Factor,
    pub(crate) scope: Scope,
    pub(crate) replay: Record,
    /// If one of several faults is to blame, the replay that has no other.
    pub(crate) alone: Option<Record>,
    /// If no single fault is to blame, the replay without the one that costs most.
    pub(crate) costliest: Option<Box<Self>>,
    pub(crate) gain: Gain,
    /// Whether the failure is gone.
    pub(crate) is_cure: bool,
    /// Whether all faults are blamed because the search for bystanders exceeded its budget.
    pub(crate) may_have_bystanders: bool,
}

impl Contrast {
    pub(crate) const fn is_of_faults(&self) -> bool {
        matches!(self.scope, Scope::Fault | Scope::AllFaults)
    }
}

/// The search for the causes of one finding.
pub(super) struct Inquiry<'a> {
    pub(super) scenario: &'a Scenario,
    pub(super) run: &'a Record,
    pub(super) finding: &'a Finding,
    pub(super) explainer: &'a Explainer,
    pub(super) trials: &'a Trials,
    /// The properties that the whole run violates, once they are known. The record `run` cannot
    /// tell, because it ends at the violation being explained.
    pub(super) broken: OnceCell<Vec<&'static str>>,
    /// The run without faults, once it has been replayed. It stays empty if no fault has acted.
    pub(super) baseline: OnceCell<Record>,
    /// The replays so far. The same one is often needed again: of two faults, the run without the
    /// first is the run with only the second.
    pub(super) measured: RefCell<Vec<(Scenario, Record)>>,
}

impl Inquiry<'_> {
    /// Returns the contrast for the faults, followed by the contrasts for the settings. The list is
    /// empty if the budget runs out.
    pub(super) async fn contrasts(&self) -> Vec<Contrast> {
        let mut of_faults = self.of_faults().await;
        let mut settings = Vec::new();
        if self.finding.kind().is_failure() {
            settings = self.of_settings(of_faults.as_ref()).await;
        }
        // A crash accounts for one election. If a correct leader is replaced too, the latency is to
        // blame.
        if settings
            .iter()
            .any(|contrast| contrast.gain == Gain::NoReplacement)
            && !self.run.is_unfinished
        {
            let is_crash = |cause: &Cause| {
                cause.action(self.scenario).is_some_and(|action| {
                    matches!(action.fault.name, names::CRASH | names::RESTART)
                })
            };
            of_faults.take_if(|contrast| contrast.removed.iter().all(is_crash));
        }
        let contrasts = of_faults.into_iter().chain(settings);
        contrasts.filter(|_| !self.trials.is_exceeded()).collect()
    }

    /// Returns the replay without the one fault that is to blame, or else the replay without any
    /// faults.
    async fn of_faults(&self) -> Option<Contrast> {
        // Without a failure and without requests, there is no cost that a replay could measure.
        if !self.finding.kind().is_failure() && self.run.requests.asked == 0 {
            return None;
        }
        let mut without_faults = self.without_all(|action| !action.is_in_baseline()).await;
        // Stress is a cause only where the failures are not.
        if without_faults.is_none() && self.run.acted().any(|begun| begun.action.is_in_baseline()) {
            without_faults = self
                .without_all(|action| action.kind() != ActionKind::Input)
                .await;
        }
        let without_faults = without_faults?;
        // Try each fault as the single cause.
        let mut partial = Vec::new();
        for factor in factors::faults(self.run) {
            if !without_faults.removed.contains(&factor[0]) {
                continue;
            }
            let mut others = without_faults.removed.clone();
            others.retain(|cause| {
                let is_repair = cause
                    .action(self.scenario)
                    .is_some_and(|action| action.kind() == ActionKind::Repair);
                !factor.contains(cause) && !is_repair
            });
            // With no other fault, the replay without faults already proves the case.
            if others.is_empty() {
                return Some(Contrast {
                    blamed: factor.clone(),
                    removed: factor,
                    ..without_faults
                });
            }
            // The fault is necessary if its removal helps, and sufficient if the failure recurs
            // without the others.
            let Some(without_factor) = self.replay(&factor).await else {
                continue;
            };
            if (without_factor.is_cure || !without_faults.is_cure)
                && let alone @ Some(_) = self.recurrence(&others, without_faults.is_cure).await
            {
                return Some(Contrast {
                    alone,
                    ..without_factor
                });
            }
            partial.push(without_factor);
        }
        Some(self.of_several(without_faults, partial).await)
    }

    /// Returns the contrast for a failure that no single fault explains.
    ///
    /// `calm` is the replay without any faults. Each of the `partial` replays lacks one fault, and
    /// went somewhat better than the run.
    async fn of_several(&self, calm: Contrast, mut partial: Vec<Contrast>) -> Contrast {
        // Blame all faults, apart from the bystanders.
        let mut blamed = calm.removed.clone();
        let has_failure = self.finding.kind().is_failure() || self.run.voters.holdup.is_some();
        let mut may_have_bystanders = false;
        if has_failure && !self.trials.is_exceeded() {
            match bystanders::among(self, &blamed).await {
                Some(bystanders) => blamed.retain(|cause| !bystanders.contains(cause)),
                None => may_have_bystanders = true,
            }
        }
        let is_within =
            |contrast: &Contrast| contrast.removed.iter().all(|cause| blamed.contains(cause));
        // An outage has its own sentence, so only a cost beside it is news.
        let is_outage =
            |contrast: &Contrast| contrast.is_cure && matches!(self.finding, Finding::Recovered);
        partial.retain(|contrast| {
            if is_within(contrast) {
                !is_outage(contrast)
            } else {
                self.saves_more_than_outages(contrast)
            }
        });
        // If only a few faults are to blame, prefer a replay that lacks just those faults.
        let acted = Vec::from_iter(self.run.acted());
        let is_blamed = |fault: &Fault| factors::is_among(fault, &blamed);
        let culprits = Vec::from_iter(acted.iter().copied().filter(|fault| is_blamed(fault)));
        let has_bystanders = (acted.iter())
            .any(|fault| factors::is_among(fault, &calm.removed) && !is_blamed(fault));
        if has_bystanders && partial.iter().all(is_within) && culprits.len() <= MAX_NAMED {
            let actions = factors::actions(culprits);
            let mut blamed_faults = blamed.clone();
            blamed_faults.retain(|cause| actions.contains(cause));
            if let Some(contrast) = self
                .replay(&blamed_faults)
                .await
                .filter(|contrast| contrast.is_cure)
            {
                return contrast;
            }
        }
        Contrast {
            scope: Scope::AllFaults,
            costliest: costliest(partial).map(Box::new),
            blamed,
            may_have_bystanders,
            ..calm
        }
    }

    /// Returns whether a replay is faster by much more than the run's outages have lasted. The
    /// removed fault then has a cost worth reporting, although it has caused no outage.
    fn saves_more_than_outages(&self, contrast: &Contrast) -> bool {
        let (Finding::Recovered, Gain::Slowest(slowest_in_replay), Some((slowest_in_run, ..))) =
            (self.finding, &contrast.gain, self.run.requests.slowest)
        else {
            return false;
        };
        let outages = self.run.voters.outages.iter();
        outages.fold(*slowest_in_replay, |sum, outage| {
            sum + outage.length().times(2)
        }) < slowest_in_run
    }

    /// Replays the run without the actions that pass `test`, if any of them has acted.
    async fn without_all(&self, test: fn(&FaultInjection) -> bool) -> Option<Contrast> {
        self.run.acted().find(|fault| test(&fault.action))?;
        self.replay(&self.actions(test)).await
    }

    /// Returns the script's actions that pass `test`.
    pub(super) fn actions(&self, test: fn(&FaultInjection) -> bool) -> Factor {
        let script = self.scenario.script.iter().enumerate();
        let passing = script.filter(|(_, action)| test(action));
        passing.map(|(index, _)| Cause::Action(index)).collect()
    }

    /// Replays the run without `others`, and returns the replay if the failure recurs. If the
    /// failure `is_curable`, it may recur to any degree; otherwise it must recur in full.
    async fn recurrence(&self, others: &[Cause], is_curable: bool) -> Option<Record> {
        let scenario = factors::lacking(self.scenario, others)?;
        let mut replay = self.measure(&scenario).await?;
        let gain = gain(self.finding, self.run, &replay);
        // Give up unless the failure recurs.
        gain.is_none_or(|(_, is_cure)| is_curable && !is_cure)
            .then_some(())?;
        // The replay may have gone on beyond the end of the fault, but the ending quotes the
        // assumption that is broken at the violation.
        let violated = self.violated();
        if let Some(at) = violated.and_then(|property| violated_at(&replay.properties, property))
            && (replay.acted()).any(|fault| fault.action.until > Some(at))
            && let Some(past) = self.trials.run_until(&scenario, at, &|_| false).await
        {
            replay.assumptions = FaultAssumptions::of(&*past);
        }
        Some(replay)
    }

    /// Returns the contrasts for settings whose reset helps, even though the faults that the
    /// failure needs still act.
    pub(super) async fn of_settings(&self, of_faults: Option<&Contrast>) -> Vec<Contrast> {
        let needed = of_faults
            .filter(|contrast| contrast.is_cure)
            .map_or(&[][..], |contrast| &contrast.removed);
        let mut contrasts = Vec::new();
        let changed = factors::settings(self.run, self.finding, !needed.is_empty());
        for setting in &changed {
            contrasts.extend(self.replay(setting).await);
        }
        // Two settings may meet a condition only together, as R and W do.
        for (index, first) in changed.iter().enumerate() {
            for second in &changed[index + 1..] {
                if contrasts.is_empty() && changed.len() <= MAX_PAIRED {
                    contrasts.extend(self.replay(&[&first[..], second].concat()).await);
                }
            }
        }
        // A rule prevents the very messages that the later faults of its counterexample strike.
        let rule = [Cause::Setting(format!("settings.{}", removable::SETTING))];
        let is_needed = |fault: &Fault| factors::is_among(fault, needed);
        contrasts.retain(|contrast| {
            contrast.removed == rule || !self.run.loses_in(&contrast.replay, is_needed)
        });
        contrasts
    }

    /// Replays the run without the `removed` inputs, and returns the contrast if the replay goes
    /// better. If the removal changes the random choices of another fault, a control replay with
    /// the original choices must agree.
    async fn replay(&self, removed: &[Cause]) -> Option<Contrast> {
        if removed.is_empty() || self.trials.is_exceeded() {
            return None;
        }
        let contrast = self
            .judge(&without(self.scenario, removed)?, removed)
            .await?;
        let Some(control_scenario) = factors::postponed(self.scenario, removed) else {
            return Some(contrast);
        };
        let control = self.judge(&control_scenario, removed).await?;
        (control.is_cure || !contrast.is_cure).then_some(contrast)
    }

    const fn violated(&self) -> Option<&'static Property> {
        match self.finding {
            Finding::Violated(property) => Some(*property),
            _ => None,
        }
    }

    /// Returns the record of a changed scenario, if that scenario has already been replayed.
    pub(super) fn known(&self, scenario: &Scenario) -> Option<Record> {
        let measured = self.measured.borrow();
        let (_, record) = measured.iter().find(|(known, _)| known == scenario)?;
        Some(record.clone())
    }

    /// Runs a changed scenario for as long as the finding needs.
    async fn measure(&self, scenario: &Scenario) -> Option<Record> {
        if let Some(known) = self.known(scenario) {
            return Some(known);
        }
        let property = self.violated();
        let is_over = |world: &dyn World| {
            property.is_some_and(|property| violated_at(world.properties(), property).is_some())
        };
        let world = self
            .trials
            .run_until(scenario, Time::NEVER, &is_over)
            .await?;
        let mut replay = Record::of(&*world, self.explainer);
        if matches!(self.finding, Finding::TimeoutTooShort | Finding::Recovered) {
            replay
                .add_history(&*world, self.explainer, self.trials)
                .await;
        }
        (self.measured.borrow_mut()).push((scenario.clone(), replay.clone()));
        Some(replay)
    }

    /// Replays a changed scenario, and returns a contrast if the replay is a real improvement on
    /// the run.
    async fn judge(&self, scenario: &Scenario, removed: &[Cause]) -> Option<Contrast> {
        let is_setting = matches!(removed.first()?, Cause::Setting(_));
        let property = self.violated();
        let replay = self.measure(scenario).await?;
        // Remember the replay if it is the run without faults.
        if !self.run.is_calm() && removed == self.actions(|action| !action.is_in_baseline()) {
            self.baseline.get_or_init(|| replay.clone());
        }
        let (gain, is_cure) = gain(self.finding, self.run, &replay)?;
        // Reject a replay in which more actions miss their targets, or which violates a further
        // property.
        if replay.untargeted() > self.run.untargeted() && property.is_none()
            || self.breaks_more(&replay).await
        {
            return None;
        }
        // A different setting gives quite a different run. If that run lacks the violation, this is
        // luck, unless it meets the assumption that the original breaks.
        let is_sound = property.map_or(is_cure && !is_lucky(self.run, &replay), |property| {
            let [old, new] = [self.run, &replay].map(|run| run.assumptions.guarantee(property));
            new.is_guaranteed() || replay.acted().count() > 0 && new.why_not() != old.why_not()
        });
        (!is_setting || is_sound).then(|| Contrast {
            removed: removed.to_vec(),
            blamed: removed.to_vec(),
            scope: if is_setting {
                Scope::Settings
            } else {
                Scope::Fault
            },
            replay,
            alone: None,
            costliest: None,
            gain,
            is_cure,
            may_have_bystanders: false,
        })
    }

    /// Returns whether a replay violates a property that the run keeps.
    async fn breaks_more(&self, replay: &Record) -> bool {
        let broken = replay.broken();
        let is_within = |names: &Vec<&str>| broken.iter().all(|name| names.contains(name));
        let violated = |statuses: &[PropertyStatus]| {
            Vec::from_iter(
                statuses
                    .iter()
                    .filter(|status| !status.holds())
                    .map(|status| status.promise.name),
            )
        };
        if is_within(&violated(&self.run.properties)) {
            return false;
        }
        // The run's record ends at its violation, so simulate the whole run once to see what it
        // violates later.
        if self.broken.get().is_none() && matches!(self.finding, Finding::Violated(..)) {
            let whole_run = Trials::of_one_run().run(self.scenario).await;
            self.broken
                .get_or_init(|| whole_run.map_or(Vec::new(), |world| violated(world.properties())));
        }
        !self.broken.get().is_some_and(is_within)
    }
}

/// Picks the replay that gains most, among replays that each lack one fault. Returns `None` if two
/// different faults tie.
fn costliest(mut replays: Vec<Contrast>) -> Option<Contrast> {
    let cost = |contrast: &Contrast| match contrast.gain {
        Gain::Failed(count) => Some(count as u64),
        Gain::Slowest(span) => Some(span.0),
        _ => None,
    };
    let lowest_cost = replays.iter().filter_map(cost).min()?;
    replays.retain(|contrast| cost(contrast) == Some(lowest_cost));
    // The members of a group come before the group.
    let mut best = replays.into_iter();
    let first = best.next()?;
    best.all(|other| other.removed.contains(&first.removed[0]))
        .then_some(first)
}

/// Returns whether a different setting can have helped only by chance: the cluster is still too
/// small, or messages are slower although the problem is a timeout.
fn is_lucky(run: &Record, replay: &Record) -> bool {
    let old = &run.setup;
    let new = &replay.setup;
    new.servers() != old.servers() && replay.exceeded_bound().is_some()
        || run.leaders.needless > 0
            && new.latency != old.latency
            && new.latency.p999() >= old.latency.p999()
}

/// Returns how a replay went better than the run, and whether the failure is gone. Returns `None`
/// if the replay is no better.
pub(super) fn gain(finding: &Finding, run: &Record, replay: &Record) -> Option<(Gain, bool)> {
    let before = run.requests;
    let after = replay.requests;
    // Work out the possible gains first. The finding then decides which of them counts.
    let achieved = (replay.achieved != run.achieved).then_some(Gain::MoreWork);
    let slowest = before
        .slowest
        .zip(after.slowest)
        .filter(|_| !replay.is_unfinished);
    let faster = slowest.filter(|(old, new)| exceeds(old.0.0, new.0.0));
    let faster = faster.map(|(_, new)| Gain::Slowest(new.0));
    let has_more_answers = exceeds(after.answered as u64, before.answered as u64);
    Some(match *finding {
        Finding::Violated(property) => violated_at(&replay.properties, property)
            .is_none()
            .then_some((Gain::NoViolation, true))?,
        Finding::RequestsFailed => {
            let has_fewer = exceeds(before.failed as u64, after.failed as u64);
            (has_fewer && after.answered > 0 && (run.is_unfinished || !replay.is_unfinished))
                .then_some((Gain::Failed(after.failed), after.failed == 0))?
        }
        Finding::TimeoutTooShort if run.leaders.needless > 0 && !replay.is_unfinished => {
            (replay.leaders.needless == 0).then_some((Gain::NoReplacement, true))?
        }
        Finding::Recovered => {
            // A replay that is done before the outage has not prevented it.
            let outage = run.voters.last_outage()?;
            let mut shortages = replay.voters.shortages.iter();
            let remains = shortages.any(|(from, to)| *from < outage.to && outage.from < *to);
            // The earlier outages of the run have causes of their own.
            let has_fewer = replay.voters.outages.len() < run.voters.outages.len();
            let is_cure = !remains && has_fewer && !replay.is_unfinished;
            (faster.or(is_cure.then_some(Gain::Quorum))?, is_cure)
        }
        // Results other than responses and decisions have no order.
        _ if run.is_unfinished && before.asked == 0 && !explainer(&run.setup).is_consensus => {
            (!replay.is_unfinished).then_some((Gain::NoStall, true))?
        }
        _ if run.is_unfinished && (has_more_answers || !replay.is_unfinished) => {
            (achieved.or(faster)?, !replay.is_unfinished)
        }
        Finding::NoQuorum if !replay.lacks_quorum() => (Gain::Quorum, true),
        Finding::Tolerated | Finding::Unguaranteed(_) | Finding::Unchecked(_) => (faster?, false),
        _ => return None,
    })
}
