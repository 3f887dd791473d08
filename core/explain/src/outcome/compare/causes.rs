//! Finds the faults and settings that cause the failure of a run.
//!
//! Removing one of several faults changes the schedule, and what the others strike. So a fault is
//! named only if it is necessary and sufficient: the failure is gone without it, occurs with it
//! alone, and is absent from the run without faults. Otherwise all faults share the blame, apart
//! from the `bystanders`.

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

/// A figure differs if it changes by more than one part in this many. Jitter does less.
const PARTS: u64 = 3;

/// Up to this many changed settings are also reset in pairs.
const MAX_PAIRED: usize = 5;

/// Up to this many faults that share the blame get a replay without just them.
const MAX_NAMED: usize = 3;

/// Whether a figure is clearly greater than another.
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
    /// It lacks the one fault that is to blame, or the few that are left without the bystanders.
    Fault,
    /// It lacks all faults, because no single one explains the failure.
    AllFaults,
    Settings,
    /// The run fails without its faults too, so it lacks them as well.
    SettingsWithoutFaults,
}

/// A replay that went better.
pub(crate) struct Contrast {
    /// The faults that it lacks, and the settings that it has at their defaults.
    pub(crate) removed: Factor,
    /// Those of them that are causes.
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
    /// What the whole run violates, once that is known. Its record ends at the violation that is told.
    pub(super) broken: OnceCell<Vec<&'static str>>,
    /// The run without faults, once it has been replayed. It stays empty if no fault has acted.
    pub(super) baseline: OnceCell<Record>,
    /// The replays so far. The same one is often needed again: of two faults, the run without the
    /// first is the run with only the second.
    pub(super) measured: RefCell<Vec<(Scenario, Record)>>,
}

impl Inquiry<'_> {
    /// That of the faults, and then those of the settings; none if the budget runs out.
    pub(super) async fn contrasts(&self) -> Vec<Contrast> {
        let mut of_faults = self.of_faults().await;
        let mut settings = Vec::new();
        if self.finding.kind().is_failure() {
            settings = self.of_settings(of_faults.as_ref()).await;
        }
        // A crash calls for one election. That a correct leader is replaced too is the latency's doing.
        if settings.iter().any(|it| it.gain == Gain::NoReplacement) && !self.run.is_unfinished {
            let is_crash = |cause: &Cause| {
                cause.action(self.scenario).is_some_and(|action| {
                    matches!(action.fault.name, names::CRASH | names::RESTART)
                })
            };
            of_faults.take_if(|it| it.removed.iter().all(is_crash));
        }
        let all = of_faults.into_iter().chain(settings);
        all.filter(|_| !self.trials.is_exceeded()).collect()
    }

    /// The replay without the one fault that is to blame, or else without all.
    async fn of_faults(&self) -> Option<Contrast> {
        // Without a failure and without requests, there is no cost that a replay could measure.
        if !self.finding.kind().is_failure() && self.run.requests.asked == 0 {
            return None;
        }
        let mut calm = self.without_all(|it| !it.is_in_baseline()).await;
        // Stress is a cause only where the failures are not.
        if calm.is_none() && self.run.acted().any(|begun| begun.action.is_in_baseline()) {
            calm = self.without_all(|it| it.kind() != ActionKind::Input).await;
        }
        let calm = calm?;
        let mut partial = Vec::new();
        for factor in factors::faults(self.run) {
            if !calm.removed.contains(&factor[0]) {
                continue;
            }
            let mut others = calm.removed.clone();
            others.retain(|cause| {
                let is_repair = cause
                    .action(self.scenario)
                    .is_some_and(|action| action.kind() == ActionKind::Repair);
                !factor.contains(cause) && !is_repair
            });
            if others.is_empty() {
                return Some(Contrast {
                    blamed: factor.clone(),
                    removed: factor,
                    ..calm
                });
            }
            let Some(found) = self.replay(&factor).await else {
                continue;
            };
            if (found.is_cure || !calm.is_cure)
                && let alone @ Some(_) = self.recurrence(&others, calm.is_cure).await
            {
                return Some(Contrast { alone, ..found });
            }
            partial.push(found);
        }
        Some(self.of_several(calm, partial).await)
    }

    /// The contrast for a failure that no single fault explains, given the `calm` replay without all
    /// faults, and the `partial` ones that have gained something without one.
    async fn of_several(&self, calm: Contrast, mut partial: Vec<Contrast>) -> Contrast {
        let mut blamed = calm.removed.clone();
        let has_failure = self.finding.kind().is_failure() || self.run.voters.holdup.is_some();
        let mut may_have_bystanders = false;
        if has_failure && !self.trials.is_exceeded() {
            match bystanders::among(self, &blamed).await {
                Some(bystanders) => blamed.retain(|cause| !bystanders.contains(cause)),
                None => may_have_bystanders = true,
            }
        }
        let is_within = |found: &Contrast| found.removed.iter().all(|cause| blamed.contains(cause));
        // An outage has its own sentence, so only a cost beside it is news.
        let is_outage =
            |found: &Contrast| found.is_cure && matches!(self.finding, Finding::Recovered);
        partial.retain(|found| {
            if is_within(found) {
                !is_outage(found)
            } else {
                self.saves_more_than_outages(found)
            }
        });
        let acted = Vec::from_iter(self.run.acted());
        let is_blamed = |fault: &Fault| factors::is_among(fault, &blamed);
        let culprits = Vec::from_iter(acted.iter().copied().filter(|fault| is_blamed(fault)));
        let has_bystanders = (acted.iter())
            .any(|fault| factors::is_among(fault, &calm.removed) && !is_blamed(fault));
        if has_bystanders && partial.iter().all(is_within) && culprits.len() <= MAX_NAMED {
            let actions = factors::actions(culprits);
            let mut named = blamed.clone();
            named.retain(|cause| actions.contains(cause));
            if let Some(found) = self.replay(&named).await.filter(|found| found.is_cure) {
                return found;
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

    /// Whether a replay is faster by much more than the run's outages have lasted. Its fault then
    /// has a cost of its own to tell, although it has caused no outage.
    fn saves_more_than_outages(&self, found: &Contrast) -> bool {
        let (Finding::Recovered, Gain::Slowest(usual), Some((own, ..))) =
            (self.finding, &found.gain, self.run.requests.slowest)
        else {
            return false;
        };
        let outages = self.run.voters.outages.iter();
        outages.fold(*usual, |sum, outage| sum + outage.length().times(2)) < own
    }

    /// The replay without the actions that pass a test, if one of them has acted.
    async fn without_all(&self, test: fn(&FaultInjection) -> bool) -> Option<Contrast> {
        self.run.acted().find(|fault| test(&fault.action))?;
        self.replay(&self.actions(test)).await
    }

    /// The script's actions that pass a test.
    pub(super) fn actions(&self, test: fn(&FaultInjection) -> bool) -> Factor {
        let script = self.scenario.script.iter().enumerate();
        let passing = script.filter(|(_, action)| test(action));
        passing.map(|(index, _)| Cause::Action(index)).collect()
    }

    /// The replay without these actions, if the failure occurs in it: at all if it `is_curable`, or
    /// else in full.
    async fn recurrence(&self, others: &[Cause], is_curable: bool) -> Option<Record> {
        let scenario = factors::lacking(self.scenario, others)?;
        let mut replay = self.measure(&scenario).await?;
        let gain = gain(self.finding, self.run, &replay);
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

    /// The settings that help, although the faults that the failure needs still act.
    pub(super) async fn of_settings(&self, of_faults: Option<&Contrast>) -> Vec<Contrast> {
        let needed = of_faults
            .filter(|it| it.is_cure)
            .map_or(&[][..], |it| &it.removed);
        let mut found = Vec::new();
        let changed = factors::settings(self.run, self.finding, !needed.is_empty());
        for setting in &changed {
            found.extend(self.replay(setting).await);
        }
        // Two settings may meet a condition only together, as R and W do.
        for (index, first) in changed.iter().enumerate() {
            for second in &changed[index + 1..] {
                if found.is_empty() && changed.len() <= MAX_PAIRED {
                    found.extend(self.replay(&[&first[..], second].concat()).await);
                }
            }
        }
        // A rule prevents the very messages that the later faults of its counterexample strike.
        let rule = [Cause::Setting(format!("settings.{}", removable::SETTING))];
        let is_needed = |fault: &Fault| factors::is_among(fault, needed);
        found.retain(|it| it.removed == rule || !self.run.loses_in(&it.replay, is_needed));
        found
    }

    async fn replay(&self, removed: &[Cause]) -> Option<Contrast> {
        if removed.is_empty() || self.trials.is_exceeded() {
            return None;
        }
        let found = self
            .judge(&without(self.scenario, removed)?, removed)
            .await?;
        let Some(same_draws) = factors::postponed(self.scenario, removed) else {
            return Some(found);
        };
        let control = self.judge(&same_draws, removed).await?;
        (control.is_cure || !found.is_cure).then_some(found)
    }

    const fn violated(&self) -> Option<&'static Property> {
        match self.finding {
            Finding::Violated(property) => Some(*property),
            _ => None,
        }
    }

    /// The record of a changed scenario, if it has been replayed already.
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

    /// Compares a changed scenario with the run.
    async fn judge(&self, scenario: &Scenario, removed: &[Cause]) -> Option<Contrast> {
        let is_setting = matches!(removed.first()?, Cause::Setting(_));
        let property = self.violated();
        let replay = self.measure(scenario).await?;
        if !self.run.is_calm() && removed == self.actions(|action| !action.is_in_baseline()) {
            self.baseline.get_or_init(|| replay.clone());
        }
        let (gain, is_cure) = gain(self.finding, self.run, &replay)?;
        if replay.untargeted() > self.run.untargeted() && property.is_none()
            || self.breaks_more(&replay).await
        {
            return None;
        }
        // Another setting gives quite another run. That it lacks the violation is luck, unless it
        // meets the assumption that the run breaks.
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

    /// Whether a replay violates a property that the run keeps.
    async fn breaks_more(&self, replay: &Record) -> bool {
        let broken = replay.broken();
        let is_within = |known: &Vec<&str>| broken.iter().all(|it| known.contains(it));
        let violated = |all: &[PropertyStatus]| {
            Vec::from_iter(
                all.iter()
                    .filter(|it| !it.holds())
                    .map(|it| it.promise.name),
            )
        };
        if is_within(&violated(&self.run.properties)) {
            return false;
        }
        if self.broken.get().is_none() && matches!(self.finding, Finding::Violated(..)) {
            let whole = Trials::of_one_run().run(self.scenario).await;
            self.broken
                .get_or_init(|| whole.map_or(Vec::new(), |it| violated(it.properties())));
        }
        !self.broken.get().is_some_and(is_within)
    }
}

/// Of the replays that each lack a fault, the one that gains most, unless another fault ties with it.
fn costliest(mut replays: Vec<Contrast>) -> Option<Contrast> {
    let cost = |contrast: &Contrast| match contrast.gain {
        Gain::Failed(count) => Some(count as u64),
        Gain::Slowest(span) => Some(span.0),
        _ => None,
    };
    let least = replays.iter().filter_map(cost).min()?;
    replays.retain(|contrast| cost(contrast) == Some(least));
    // The members of a group come before the group.
    let mut best = replays.into_iter();
    let first = best.next()?;
    best.all(|other| other.removed.contains(&first.removed[0]))
        .then_some(first)
}

/// Whether another setting can have helped only by chance: a cluster that is still too small, or
/// slower messages against a timeout.
fn is_lucky(run: &Record, replay: &Record) -> bool {
    let old = &run.setup;
    let new = &replay.setup;
    new.servers() != old.servers() && replay.exceeded_bound().is_some()
        || run.leaders.needless > 0
            && new.latency != old.latency
            && new.latency.p999() >= old.latency.p999()
}

/// How a replay went better than the run, and whether the failure is gone.
pub(super) fn gain(finding: &Finding, run: &Record, replay: &Record) -> Option<(Gain, bool)> {
    let before = run.requests;
    let after = replay.requests;
    let achieved = (replay.achieved != run.achieved).then_some(Gain::MoreWork);
    let slowest = before
        .slowest
        .zip(after.slowest)
        .filter(|_| !replay.is_unfinished);
    let faster = slowest.filter(|(old, new)| exceeds(old.0.0, new.0.0));
    let faster = faster.map(|(_, new)| Gain::Slowest(new.0));
    let has_more = exceeds(after.answered as u64, before.answered as u64);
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
        _ if run.is_unfinished && (has_more || !replay.is_unfinished) => {
            (achieved.or(faster)?, !replay.is_unfinished)
        }
        Finding::NoQuorum if !replay.lacks_quorum() => (Gain::Quorum, true),
        Finding::Tolerated | Finding::Unguaranteed(_) | Finding::Unchecked(_) => (faster?, false),
        _ => return None,
    })
}
