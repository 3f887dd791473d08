//! Decides which kind of outcome a run without a violation has, and keeps the evidence for it.

use super::OutcomeKind;
use super::causes::Symptom;
use super::explainer::Explainer;
use super::factors::{Cause, without};
use super::figure::Roll;
use super::leaders::{self, Failover, Leaders};
use super::naming::not_guaranteed;
use super::responders::{Outage, longest_outage, shortage};
use super::timeouts::{fitting_factor, headroom, scaled};
use super::trials::{Trials, longer};
use super::work::{self, Sequel};
use crate::analysis::no_effect;
use crate::base::time::Time;
use crate::check::assumptions::FaultAssumptions;
use crate::declarations::overview::Bound;
use crate::fault::Family;
use crate::scenario::Scenario;
use crate::world::World;

/// A kind of outcome, with the evidence for it.
pub(super) enum Finding {
    NoQuorum(Roll, Sequel),
    /// The sequel, if work is left.
    TimeoutTooShort(Leaders, Option<Sequel>),
    OutOfTime(Leaders, Sequel),
    Stuck(Leaders, Sequel),
    /// When the first request failed.
    RequestsFailed(Time),
    Recovered(Outage),
    /// The index of the first fault in the script.
    NotAttacked(u32),
    /// The faults, all of which came after the work was done.
    TooLate(Vec<Cause>),
    /// Why theory guarantees nothing, in a sentence.
    Unguaranteed(Survived, String),
    Tolerated(Survived),
    Normal,
}

/// What a run has survived.
#[derive(Default)]
pub(super) struct Survived {
    /// The faults that had an effect.
    pub(super) faults: Vec<Cause>,
    pub(super) failover: Option<Failover>,
}

impl Finding {
    pub(super) const fn kind(&self) -> OutcomeKind {
        match self {
            Self::NoQuorum(..) => OutcomeKind::NoQuorum,
            Self::TimeoutTooShort(..) => OutcomeKind::TimeoutTooShort,
            Self::OutOfTime(..) => OutcomeKind::OutOfTime,
            Self::Stuck(..) => OutcomeKind::Stuck,
            Self::RequestsFailed(_) => OutcomeKind::RequestsFailed,
            Self::Recovered(_) => OutcomeKind::Recovered,
            Self::NotAttacked(_) | Self::TooLate(_) => OutcomeKind::NotAttacked,
            Self::Unguaranteed(..) => OutcomeKind::Unguaranteed,
            Self::Tolerated(_) => OutcomeKind::Tolerated,
            Self::Normal => OutcomeKind::Normal,
        }
    }

    /// What went wrong, if anything did.
    pub(super) const fn symptom(&self) -> Option<Symptom> {
        Some(match self {
            Self::NoQuorum(..) => Symptom::NoQuorum,
            Self::TimeoutTooShort(leaders, None | Some(Sequel::Finishes(_)))
                if leaders.needless > 0 =>
            {
                Symptom::NeedlessChange
            }
            Self::TimeoutTooShort(..) | Self::OutOfTime(..) | Self::Stuck(_, Sequel::Unknown) => {
                Symptom::Unfinished
            }
            Self::Stuck(..) => Symptom::Stuck,
            Self::RequestsFailed(_) => Symptom::FailedRequests,
            Self::Recovered(_) => Symptom::Outage,
            _ => return None,
        })
    }
}

pub(super) async fn diagnose(world: &dyn World, explainer: &Explainer, trials: &Trials) -> Finding {
    let sequel = match work::is_unfinished(world, explainer) {
        true => Some(work::sequel(world, explainer, trials).await),
        false => None,
    };
    if let Some(sequel) = sequel.filter(|it| it.is_stuck() || *it == Sequel::Unknown)
        && let Some(roll) = shortage(world, explainer)
    {
        return Finding::NoQuorum(roll, sequel);
    }
    let leaders = leaders::history(world, explainer, trials).await;
    let outage = match sequel {
        Some(_) => None,
        None => longest_outage(world, explainer, trials).await,
    };
    // Longer timeouts would also outlast an outage.
    if outage.is_none() && are_timeouts_to_blame(world, explainer, (&leaders, sequel), trials).await
    {
        return Finding::TimeoutTooShort(leaders, sequel);
    }
    match (sequel, work::failures(world).min(), outage) {
        (Some(it), ..) if it.is_stuck() || world.scenario().spec.is_programmable() => {
            Finding::Stuck(leaders, it)
        }
        (_, Some(at), _) => Finding::RequestsFailed(at),
        (Some(it), ..) => Finding::OutOfTime(leaders, it),
        (.., Some(outage)) => Finding::Recovered(outage),
        _ => finished(world, explainer, leaders.failover, trials).await,
    }
}

/// Whether longer timeouts prevent the replacement of correct leaders, or let the run finish.
async fn are_timeouts_to_blame(
    world: &dyn World,
    explainer: &Explainer,
    (leaders, sequel): (&Leaders, Option<Sequel>),
    trials: &Trials,
) -> bool {
    let (scenario, timeouts) = (world.scenario(), explainer.timeouts);
    let is_tight = headroom(scenario, timeouts).is_some_and(|it| it < 1000);
    let fitting = fitting_factor(scenario, timeouts);
    match sequel {
        _ if timeouts.is_empty() => return false,
        _ if leaders.needless > 0 => {}
        Some(Sequel::Stalls(_) | Sequel::Advances(_)) => {}
        Some(_) if is_tight => {
            let trial = trials.run(&scaled(scenario, timeouts, fitting)).await;
            return trial.is_some_and(|it| !work::is_unfinished(&*it, explainer));
        }
        _ => return false,
    }
    // If the latency alone is no reason, one trial might be spared by chance.
    let factors: &[u64] = if is_tight { &[2] } else { &[4, 16] };
    for factor in factors {
        let patient = longer(
            &scaled(scenario, timeouts, fitting * factor),
            fitting * factor,
        );
        let Some(trial) = trials.run(&patient).await else {
            return false;
        };
        let needless = leaders::history(&*trial, explainer, trials).await.needless;
        let has_fewer = needless == 0 || is_tight && 2 * needless < leaders.needless;
        let must_finish = leaders.needless == 0 || sequel.is_some_and(Sequel::is_stuck);
        if !has_fewer || must_finish && work::is_unfinished(&*trial, explainer) {
            return false;
        }
    }
    !trials.is_exceeded()
}

/// The finding for a run that has done its work without trouble.
async fn finished(
    world: &dyn World,
    explainer: &Explainer,
    failover: Option<Failover>,
    trials: &Trials,
) -> Finding {
    let scenario = world.scenario();
    let all = (0..)
        .zip(&scenario.script)
        .filter(|(_, it)| it.fault.family != Family::Control);
    let (acted, idle): (Vec<u32>, Vec<u32>) = all
        .map(|(index, _)| index)
        .partition(|index| no_effect::warning(world, *index).is_none());
    if let ([], [first, ..]) = (&acted[..], &idle[..]) {
        return Finding::NotAttacked(*first);
    }
    let faults = Vec::from_iter(acted.iter().map(|it| Cause::Action(*it as usize)));
    let first = faults
        .iter()
        .filter_map(|it| Some(it.action(scenario)?.at))
        .min();
    if let Some(first) = first.filter(|_| failover.is_none() && explainer.is_consensus)
        && is_done_before(world, explainer, first, trials).await
    {
        return Finding::TooLate(faults);
    }
    let survived = Survived { faults, failover };
    // A fault of the network that met no message voids no guarantee.
    let is_network = |it: &Cause| {
        it.action(scenario)
            .is_some_and(|it| it.fault.family != Family::Byzantine)
    };
    let bystanders = Vec::from_iter(
        idle.iter()
            .map(|it| Cause::Action(*it as usize))
            .filter(is_network),
    );
    let reduced = match without(scenario, &bystanders).filter(|_| !bystanders.is_empty()) {
        Some(reduced) => Trials::of(world).run(&reduced).await,
        None => None,
    };
    match why_unguaranteed(
        reduced.as_deref().unwrap_or(world),
        explainer,
        first.is_some(),
    ) {
        Some(why) => Finding::Unguaranteed(survived, why),
        None if first.is_none() => Finding::Normal,
        None => Finding::Tolerated(survived),
    }
}

/// Whether all work is done before an instant.
async fn is_done_before(
    world: &dyn World,
    explainer: &Explainer,
    at: Time,
    trials: &Trials,
) -> bool {
    let mut later = world.scenario().script.iter().filter(|it| it.at >= at);
    let has_input = later.any(|it| it.fault.family == Family::Control && it.fault.name != "heal");
    if at == Time::ZERO || has_input || work::last_response(world) >= Some(at) {
        return false;
    }
    let past = trials
        .run_until(world.scenario(), Time(at.0 - 1), &|_| false)
        .await;
    past.is_some_and(|it| {
        !work::is_unfinished(&*it, explainer)
            && (explainer.achieved)(&*it) == (explainer.achieved)(world)
    })
}

/// The system's bound on the settings, if the scenario is beyond it.
pub(super) fn exceeded_bound(world: &dyn World, explainer: &Explainer) -> Option<Bound> {
    (explainer.bound)(world.scenario()).filter(|bound| !bound.holds)
}

/// Why theory does not guarantee the system's most severe property, or which bound is exceeded. A
/// property that not even the default scenario guarantees comes last, and counts only after a fault.
fn why_unguaranteed(world: &dyn World, explainer: &Explainer, has_faults: bool) -> Option<String> {
    let spec = world.scenario().spec;
    let default = FaultAssumptions::with_byzantine(&Scenario::of(spec), 0);
    let own = world.properties().iter().take(spec.promises.len()).rev();
    let checked = own.filter(|it| it.judged || explainer.is_consensus);
    let ranked = checked.map(|it| (default.guarantee(it.promise).is_guaranteed(), it.promise));
    let (is_usual, gravest) = ranked.max_by_key(|(is_usual, it)| (*is_usual, it.gravity))?;
    match FaultAssumptions::of(world)
        .guarantee(gravest)
        .why_not()
        .filter(|_| is_usual || has_faults)
    {
        Some(why) => Some(not_guaranteed(world.scenario(), gravest, why)),
        None => Some(exceeded_bound(world, explainer)?.description),
    }
}
