//! Finds the faults and settings without which the very failure of a run is gone, later or smaller.

use super::diagnosis::Finding;
use super::factors::{self, Cause, Factor, without};
use crate::outcome::explainer::Explainer;
use crate::outcome::measure::{Fault, Record, violated_at};
use crate::outcome::trials::Trials;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::property::PropertyStatus;
use quorumscope_engine::model::removable;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use std::cell::OnceCell;

/// A figure differs if it changes by more than one part in this many. Jitter does less.
const PARTS: u64 = 3;

/// Up to this many faults that differ only in their node are also dropped one by one.
const MAX_SPLIT: usize = 3;

/// Whether a figure is clearly greater than another.
pub(super) const fn exceeds(more: u64, less: u64) -> bool {
    more > less + less / PARTS
}

/// How a replay went better than the run.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Gain {
    NoViolation,
    LaterViolation(Time),
    /// Its result, in a sentence of the system.
    Achieved(String),
    Quorum,
    NoReplacement,
    Failed(usize),
    Slowest(Span),
}

/// A replay that went better.
pub(crate) struct Contrast {
    /// The faults that it lacks, or the settings that it has at their defaults.
    pub(crate) removed: Factor,
    pub(crate) replay: Record,
    pub(crate) gain: Gain,
    /// Whether the failure is gone.
    pub(crate) is_cure: bool,
    /// Whether it lacks several factors, none of which helps alone.
    pub(crate) is_joint: bool,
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
}

impl Inquiry<'_> {
    /// Those of the faults, and then those of the settings; none if the budget runs out.
    pub(super) async fn contrasts(&self) -> Vec<Contrast> {
        let (faults, is_failure) = (factors::faults(self.run), self.finding.kind().is_failure());
        if !is_failure && self.run.requests.asked == 0 {
            return Vec::from_iter(self.of_result(&faults).await);
        }
        let mut found = Vec::new();
        for contrast in self.among(&faults).await {
            found.push(self.narrowed(&contrast).await.unwrap_or(contrast));
        }
        // Traitors that a stall has kept idle may spoil every replay in which the work goes on.
        let idle = factors::actions(
            self.run
                .faults
                .iter()
                .filter(|it| it.is_traitor() && !it.has_acted),
        );
        if found.is_empty()
            && !idle.is_empty()
            && matches!(self.finding, Finding::NoQuorum(_) | Finding::Stuck(_))
        {
            found = self.among(&[faults, vec![idle]].concat()).await;
        }
        if is_failure {
            let settings = self.of_settings(&found).await;
            // A crash calls for one election. That a correct leader is replaced too is the latency's doing.
            if settings.iter().any(|it| it.gain == Gain::NoReplacement) && !self.run.is_unfinished {
                let is_crash = |it: &Cause| {
                    it.action(self.scenario)
                        .is_some_and(|it| matches!(it.fault.name, "crash" | "restart"))
                };
                found.retain(|it| !it.removed.iter().all(is_crash));
            }
            found.extend(settings);
        }
        found.retain(|_| !self.trials.is_exceeded());
        found
    }

    /// The settings that help, although the faults that the failure needs still act.
    async fn of_settings(&self, of_faults: &[Contrast]) -> Vec<Contrast> {
        let needs_faults = of_faults.iter().any(|it| it.is_cure) || {
            let all = factors::actions(&self.run.faults);
            self.replay(&all).await.is_some_and(|it| it.is_cure)
        };
        let is_needed = |fault: &Fault| {
            needs_faults
                && (of_faults.is_empty()
                    || of_faults
                        .iter()
                        .any(|it| factors::is_among(fault, &it.removed)))
        };
        // A rule prevents the very messages that the later faults of its counterexample strike.
        let rule = [Cause::Setting(format!("settings.{}", removable::SETTING))];
        let mut found = self
            .among(&factors::settings(self.run, self.finding, needs_faults))
            .await;
        found.retain(|it| it.removed == rule || !self.run.loses_in(&it.replay, is_needed));
        found
    }

    /// The faults that change the result of a run without requests. Such results have no order, so that
    /// without faults is better only if it establishes a property which the run leaves open.
    async fn of_result(&self, faults: &[Factor]) -> Option<Contrast> {
        if faults.is_empty() || self.explainer.is_consensus || self.scenario.spec.is_programmable()
        {
            return None;
        }
        let calm = self.contrast(&faults.concat()).await?;
        let mut both = calm.replay.properties.iter().zip(&self.run.properties);
        both.find(|(new, old)| {
            let is_open = match self.finding {
                Finding::Unguaranteed(Some(it)) => it.name == old.promise.name,
                _ => !old.judged,
            };
            is_open
                && new.is_satisfied()
                && calm
                    .replay
                    .assumptions
                    .guarantee(new.promise)
                    .is_guaranteed()
        })?;
        let least = self
            .least(calm, faults, |old, new| old.gain == new.gain)
            .await;
        (!self.trials.is_exceeded()).then_some(least)
    }

    /// Puts factors back one at a time, and leaves each in if the replay is as good as before.
    async fn least(
        &self,
        mut best: Contrast,
        factors: &[Factor],
        is_as_good: fn(&Contrast, &Contrast) -> bool,
    ) -> Contrast {
        for factor in factors.iter().rev() {
            let mut fewer = best.removed.clone();
            fewer.retain(|it| !factor.contains(it));
            let other = self.contrast(&fewer).await;
            best = other.filter(|it| is_as_good(&best, it)).unwrap_or(best);
        }
        best
    }

    /// Of a few faults that differ only in their node, the one that matters, if the others do not.
    async fn narrowed(&self, group: &Contrast) -> Option<Contrast> {
        let members = Vec::from_iter(
            self.run
                .acted()
                .filter(|it| factors::is_among(it, &group.removed)),
        );
        if group.is_joint || !(2..=MAX_SPLIT).contains(&members.len()) {
            return None;
        }
        // This only adds detail, so it has a budget of its own.
        let trials = Trials::of_one_run();
        let inquiry = Inquiry {
            trials: &trials,
            broken: self.broken.clone(),
            ..*self
        };
        let mut helping = Vec::new();
        for member in members {
            helping.extend(inquiry.contrast(&factors::actions([member])).await);
        }
        let only = helping.pop()?;
        (helping.is_empty() && only.is_cure == group.is_cure && !trials.is_exceeded())
            .then_some(only)
    }

    /// The factors that cure alone; or else that help alone; or else those that help together.
    async fn among(&self, factors: &[Factor]) -> Vec<Contrast> {
        let mut found = Vec::new();
        for factor in factors {
            found.extend(self.contrast(factor).await);
        }
        if found.iter().any(|it| it.is_cure) {
            // An outage and the length of the wait can have different causes.
            let lesser = Vec::from_iter(found.extract_if(.., |it| !it.is_cure));
            if matches!(self.finding, Finding::Recovered) {
                found.extend(lesser);
            }
        }
        if found.is_empty()
            && factors.len() > 1
            && let Some(mut joint) = self.contrast(&factors.concat()).await
        {
            joint = self
                .least(joint, factors, |old, new| new.is_cure || !old.is_cure)
                .await;
            joint.is_joint = true;
            found.push(joint);
        }
        found
    }

    /// Idle faults are no part of the run, so they are left out of the figures. But nothing is
    /// claimed if one of them would take the place of what is removed.
    async fn contrast(&self, removed: &[Cause]) -> Option<Contrast> {
        let (found, idle) = (
            self.replay(removed).await?,
            factors::idle(self.run, self.finding),
        );
        if idle.is_empty() {
            return Some(found);
        }
        let bare = self.replay(&[removed, &idle].concat()).await?;
        Some(Contrast {
            removed: found.removed,
            ..bare
        })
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

    /// Runs a changed scenario, and compares it with the run.
    async fn judge(&self, scenario: &Scenario, removed: &[Cause]) -> Option<Contrast> {
        let is_setting = matches!(removed.first()?, Cause::Setting(_));
        let property = match self.finding {
            Finding::Violated(property, _) => Some(*property),
            _ => None,
        };
        let is_over = |it: &dyn World| {
            property.is_some_and(|property| violated_at(it.properties(), property).is_some())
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
        let (gain, is_cure) = gain(self.finding, self.run, &replay)?;
        if replay.untargeted() > self.run.untargeted() && property.is_none()
            || self.breaks_more(&replay).await
        {
            return None;
        }
        // Another setting gives quite another run. That it lacks the violation is luck, unless it
        // meets the assumption that the run breaks.
        let is_sound = property.map_or(is_cure && !is_lucky(self.run, &replay), |it| {
            let [old, new] = [self.run, &replay].map(|run| run.assumptions.guarantee(it));
            new.is_guaranteed() || replay.acted().count() > 0 && new.why_not() != old.why_not()
        });
        let removed = removed.to_vec();
        (!is_setting || is_sound).then_some(Contrast {
            removed,
            replay,
            gain,
            is_cure,
            is_joint: false,
        })
    }

    /// Whether a replay violates a property that the run keeps.
    async fn breaks_more(&self, replay: &Record) -> bool {
        let broken = replay.broken(self.explainer);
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

/// Whether another setting can have helped only by chance: a cluster that is still too small, or
/// slower messages against a timeout.
fn is_lucky(run: &Record, replay: &Record) -> bool {
    let (old, new) = (&run.setup, &replay.setup);
    new.servers() != old.servers() && replay.exceeded_bound().is_some()
        || run.leaders.needless > 0
            && new.latency != old.latency
            && new.latency.p999() >= old.latency.p999()
}

/// How a replay went better than the run, and whether the failure is gone.
fn gain(finding: &Finding, run: &Record, replay: &Record) -> Option<(Gain, bool)> {
    let (before, after) = (run.requests, replay.requests);
    let achieved =
        (replay.achieved != run.achieved).then(|| Gain::Achieved(replay.achieved.clone()));
    let slowest = before
        .slowest
        .zip(after.slowest)
        .filter(|_| !replay.is_unfinished);
    let faster = slowest.filter(|(old, new)| exceeds(old.0.0, new.0.0));
    let faster = faster.map(|(_, new)| Gain::Slowest(new.0));
    let has_more = exceeds(after.answered as u64, before.answered as u64);
    Some(match *finding {
        Finding::Violated(property, at) => match violated_at(&replay.properties, property) {
            None => (Gain::NoViolation, true),
            Some(later) if later > at + run.setup.latency.p999() && !property.is_state_based() => {
                (Gain::LaterViolation(later), false)
            }
            Some(_) => return None,
        },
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
            let (outage, mut shortages) =
                (run.voters.outage.as_ref()?, replay.voters.shortages.iter());
            let remains = shortages.any(|(from, to)| *from < outage.to && outage.from < *to);
            let is_cure = !remains && replay.voters.outage.is_none() && !replay.is_unfinished;
            (faster.or(is_cure.then_some(Gain::Quorum))?, is_cure)
        }
        _ if run.is_unfinished && (has_more || !replay.is_unfinished) => {
            (achieved.or(faster)?, !replay.is_unfinished)
        }
        Finding::NoQuorum(_) if !replay.lacks_quorum() => (Gain::Quorum, true),
        Finding::Tolerated | Finding::Unguaranteed(_) | Finding::Unchecked(_) => (
            faster.or(achieved.filter(|_| before.asked == 0 && !replay.is_unfinished))?,
            false,
        ),
        _ => return None,
    })
}
