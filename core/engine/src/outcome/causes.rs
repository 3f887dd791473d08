//! Finds the causes of a failure: the faults and settings without which it does not occur.

use super::explainer::Explainer;
use super::factors::{self, Cause, Factor, without};
use super::responders::{longest_outage, shortage};
use super::trials::Trials;
use super::{leaders, work};
use crate::analysis::no_effect;
use crate::base::shrinking::removals;
use crate::base::time::Time;
use crate::check::property::{Property, PropertyStatus};
use crate::fault::FaultInjection;
use crate::model::removable;
use crate::scenario::Scenario;
use crate::world::World;

/// With how many other seeds a cure must work, if it may be luck.
const OTHER_SEEDS: u64 = 3;

/// What went wrong, as far as another run can show it too.
#[derive(Clone, Copy, Debug)]
pub(super) enum Symptom {
    Violation(&'static Property),
    NoQuorum,
    /// Work is left at the time limit.
    Unfinished,
    /// Work is left, and more time does not help.
    Stuck,
    NeedlessChange,
    FailedRequests,
    Outage,
}

/// The causes of a symptom.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Causes {
    /// The factors without any one of which it is gone.
    pub(super) necessary: Vec<Factor>,
    /// The factors that can stand in for each other, so that several must go.
    pub(super) redundant: Vec<Factor>,
    /// Those of them that did not act before the failure.
    pub(super) dormant: Vec<Cause>,
    /// The inputs without which a trial run was free of it.
    pub(super) remedy: Vec<Cause>,
    /// Whether it also occurs without any fault.
    pub(super) needs_no_fault: bool,
}

impl Causes {
    pub(super) fn all(&self) -> Vec<Cause> {
        [self.necessary.concat(), self.redundant.concat()].concat()
    }
}

pub(super) fn status<'a>(world: &'a dyn World, property: &Property) -> Option<&'a PropertyStatus> {
    world
        .properties()
        .iter()
        .find(|it| it.promise.name == property.name)
}

pub(super) fn violates(world: &dyn World, property: &Property) -> bool {
    status(world, property).is_some_and(|it| !it.holds())
}

/// The search for the causes of one symptom.
pub(super) struct Inquiry<'a> {
    pub(super) scenario: &'a Scenario,
    pub(super) symptom: Symptom,
    pub(super) explainer: &'a Explainer,
    pub(super) trials: &'a Trials,
}

impl Inquiry<'_> {
    /// The causes of the symptom that the run shows at an instant; none if the budget runs out.
    pub(super) async fn causes(&self, at: Time) -> Causes {
        let (faults, [settings, occasions]) = (
            factors::faults(self.scenario),
            factors::settings(self.scenario),
        );
        let suspects = [&faults[..], &settings].concat();
        let mut causes = Causes {
            necessary: self.necessary(&suspects).await,
            ..Causes::default()
        };
        let [mut other_faults, mut others] = [faults.clone(), suspects];
        other_faults.retain(|it| !causes.necessary.contains(it));
        others.retain(|it| !causes.necessary.contains(it));
        self.drop_chance_cures(&mut causes.necessary).await;
        causes.redundant = self.redundant(&other_faults).await;
        if causes.redundant.is_empty() && other_faults == faults && others != faults {
            causes.redundant = self.redundant(&others).await;
        }
        // Dropping several inputs gives quite another run, which a necessary cause may spare by luck.
        let are_extra = !causes.necessary.is_empty() && !causes.redundant.is_empty();
        if are_extra
            && !self
                .cures_with_other_seeds(&causes.redundant.concat())
                .await
        {
            causes.redundant.clear();
        }
        if causes.all().is_empty() {
            causes.needs_no_fault = true;
            // Another workload may hide a violation, but does not explain it.
            if !matches!(self.symptom, Symptom::Violation(_)) {
                causes.necessary = self.necessary(&occasions).await;
            }
        }
        causes.dormant = self.dormant(&causes.redundant, at).await;
        let first = causes.necessary.first().cloned().unwrap_or_default();
        causes.remedy = causes.all();
        if causes.remedy != first && !self.cures(&causes.remedy).await {
            causes.remedy = first;
        }
        match self.trials.is_exceeded() {
            true => Causes::default(),
            false => causes,
        }
    }

    async fn necessary(&self, factors: &[Factor]) -> Vec<Factor> {
        let mut found = Vec::new();
        for factor in factors {
            if self.cures(factor).await {
                found.push(factor.clone());
            }
        }
        found
    }

    /// Of factors of which none is necessary, a smallest set whose removal cures, and those that
    /// could take a place in it.
    async fn redundant(&self, factors: &[Factor]) -> Vec<Factor> {
        if factors.len() < 2 || !self.cures(&factors.concat()).await {
            return Vec::new();
        }
        let mut dropped = factors.to_vec();
        while let Some(fewer) = self.shrink(&dropped).await {
            dropped = fewer;
        }
        let (rest, mut found) = (dropped[1..].concat(), Vec::new());
        for factor in factors {
            if dropped.contains(factor) || self.cures(&[&rest[..], factor].concat()).await {
                found.push(factor.clone());
            }
        }
        found
    }

    /// The factors that begin after an instant or have no effect, unless that is true of all.
    async fn dormant(&self, factors: &[Factor], at: Time) -> Vec<Cause> {
        let mut dormant = factors.to_vec();
        if !factors.is_empty()
            && let Some(whole) = self.trials.run(self.scenario).await
        {
            dormant.retain(|factor| {
                factor.iter().all(|it| match *it {
                    Cause::Action(index) => {
                        self.scenario.script[index].at > at
                            || no_effect::warning(&*whole, index as u32).is_some()
                    }
                    Cause::Setting(_) => false,
                })
            });
        }
        if dormant == factors {
            Vec::new()
        } else {
            dormant.concat()
        }
    }

    async fn shrink(&self, dropped: &[Factor]) -> Option<Vec<Factor>> {
        for range in removals(dropped.len()) {
            let fewer = [&dropped[..range.start], &dropped[range.end..]].concat();
            if fewer.len() > 1 && self.cures(&fewer.concat()).await {
                return Some(fewer);
            }
        }
        None
    }

    /// Any change shifts the draws of a random fault. So beside such a cause, another counts only if
    /// its removal also cures with other seeds.
    async fn drop_chance_cures(&self, found: &mut Vec<Factor>) {
        let is_random = |factor: &Factor| factor[0].action(self.scenario).is_some_and(is_random);
        if !found.iter().any(is_random) {
            return;
        }
        for factor in found.clone().into_iter().filter(|it| !is_random(it)) {
            if !self.cures_with_other_seeds(&factor).await {
                found.retain(|it| *it != factor);
            }
        }
    }

    async fn cures_with_other_seeds(&self, dropped: &[Cause]) -> bool {
        for seed in (1..=OTHER_SEEDS).map(|it| self.scenario.seed ^ it) {
            let scenario = &Scenario {
                seed,
                ..self.scenario.clone()
            };
            if !(Inquiry { scenario, ..*self }).cures(dropped).await {
                return false;
            }
        }
        true
    }

    fn is_choice(&self, path: &str) -> bool {
        let name = path.trim_start_matches("settings.");
        name != removable::SETTING && self.scenario.settings.name(name).is_some()
    }

    /// Whether the run without these inputs is valid, and free of the symptom.
    async fn cures(&self, dropped: &[Cause]) -> bool {
        let (explainer, trials) = (self.explainer, self.trials);
        let Some(scenario) = (!trials.is_exceeded())
            .then(|| without(self.scenario, dropped))
            .flatten()
        else {
            return false;
        };
        let is_violated = |world: &dyn World| matches!(self.symptom, Symptom::Violation(it) if violates(world, it));
        let Some(world) = trials.run_until(&scenario, Time::NEVER, &is_violated).await else {
            return false;
        };
        let world = &*world;
        let is_unfinished = || work::is_unfinished(world, explainer);
        match self.symptom {
            Symptom::Violation(property) => {
                // A choice of algorithm that only turns the check off cures nothing.
                let is_choice =
                    |it: &Cause| matches!(it, Cause::Setting(path) if self.is_choice(path));
                status(world, property)
                    .is_some_and(|it| it.holds() && (it.judged || !dropped.iter().any(is_choice)))
            }
            Symptom::NoQuorum => !is_unfinished() || shortage(world, explainer).is_none(),
            Symptom::Unfinished => !is_unfinished(),
            Symptom::Stuck => {
                !is_unfinished() || !work::sequel(world, explainer, trials).await.is_stuck()
            }
            Symptom::NeedlessChange => {
                leaders::history(world, explainer, trials).await.needless == 0
            }
            Symptom::FailedRequests => work::failures(world).next().is_none(),
            Symptom::Outage => longest_outage(world, explainer, trials).await.is_none(),
        }
    }
}

fn is_random(action: &FaultInjection) -> bool {
    matches!(action.fault.name, "wear" | "reorder")
        || action.args.number("per_mille").is_some_and(|it| it < 1000)
}
