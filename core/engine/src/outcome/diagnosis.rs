//! Decides which kind of outcome a run has, and keeps the evidence for it.

use super::OutcomeKind;
use super::explainer::Explainer;
use super::figure::Roll;
use super::leaders::{self, Leaders, Suspicion};
use super::responders::shortage;
use crate::analysis::no_effect;
use crate::check::assumptions::FaultAssumptions;
use crate::check::common_properties::PROGRESS;
use crate::check::property::{Property, Witness};
use crate::declarations::overview::Bound;
use crate::fault::{Family, FaultInjection};
use crate::model::protocol::NodeId;
use crate::world::World;

/// A kind of outcome, with the evidence for it.
pub(super) enum Finding<'a> {
    Violated(&'static Property, &'a Witness),
    NoQuorum(NodeId, Roll),
    /// The first needless timeout, and how many leader changes were needless.
    TimeoutTooShort(Suspicion, u32),
    OutOfTime(Vec<NodeId>, Leaders),
    Stuck(Vec<NodeId>),
    /// The faults, by their index in the script.
    NotAttacked(Vec<u32>),
    /// Why theory guarantees nothing, in a sentence.
    Unguaranteed(Survived, String),
    Tolerated(Survived),
    Normal,
}

/// What a run has survived.
pub(super) struct Survived {
    /// The faults that had an effect, by their index in the script.
    pub(super) faults: Vec<u32>,
    pub(super) leaders: Leaders,
}

impl Finding<'_> {
    pub(super) const fn kind(&self) -> OutcomeKind {
        match self {
            Self::Violated(..) => OutcomeKind::Violated,
            Self::NoQuorum(..) => OutcomeKind::NoQuorum,
            Self::TimeoutTooShort(..) => OutcomeKind::TimeoutTooShort,
            Self::OutOfTime(..) => OutcomeKind::OutOfTime,
            Self::Stuck(_) => OutcomeKind::Stuck,
            Self::NotAttacked(_) => OutcomeKind::NotAttacked,
            Self::Unguaranteed(..) => OutcomeKind::Unguaranteed,
            Self::Tolerated(_) => OutcomeKind::Tolerated,
            Self::Normal => OutcomeKind::Normal,
        }
    }
}

/// The most severe violation of a safety property; of equally severe ones, that listed first.
pub(super) fn gravest_violation(world: &dyn World) -> Option<(&'static Property, &Witness)> {
    let all = world.properties().iter().rev();
    let safety = all.filter(|it| it.promise.name != PROGRESS.name);
    let violated = safety.filter_map(|it| Some((it.promise, it.witnesses.first()?)));
    violated.max_by_key(|(property, _)| property.gravity)
}

pub(super) fn diagnose<'a>(world: &'a dyn World, explainer: &Explainer) -> Finding<'a> {
    if let Some((property, witness)) = gravest_violation(world) {
        return Finding::Violated(property, witness);
    }
    if let Some(witness) = late_answer_of_program(world) {
        return Finding::Stuck(witness.nodes.clone());
    }
    let waiting = (explainer.waiting)(world);
    if !may_recover(world)
        && let Some((asker, roll)) = shortage(world, explainer, &waiting)
    {
        return Finding::NoQuorum(asker, roll);
    }
    let mut leaders = leaders::history(world, explainer);
    if let Some(suspicion) = leaders.first_needless.take() {
        return Finding::TimeoutTooShort(suspicion, leaders.needless);
    }
    if !waiting.is_empty() {
        return match world.now() < world.scenario().until {
            true => Finding::Stuck(waiting),
            false => Finding::OutOfTime(waiting, leaders),
        };
    }
    let script = (0..).zip(&world.scenario().script);
    let all = script.filter(|(_, action)| action.fault.family != Family::Control);
    let (faults, idle): (Vec<u32>, Vec<u32>) = all
        .map(|(index, _)| index)
        .partition(|index| no_effect::warning(world, *index).is_none());
    if faults.is_empty() && !idle.is_empty() {
        return Finding::NotAttacked(idle);
    }
    let survived = Survived { faults, leaders };
    match why_unguaranteed(world, explainer) {
        Some(why) => Finding::Unguaranteed(survived, why),
        None if survived.faults.is_empty() => Finding::Normal,
        None => Finding::Tolerated(survived),
    }
}

/// A violation of liveness by a program, whose clients give up instead of waiting.
fn late_answer_of_program(world: &dyn World) -> Option<&Witness> {
    let mut all = world.properties().iter();
    let progress = all.find(|it| it.promise.name == PROGRESS.name)?;
    (progress.witnesses.first()).filter(|_| world.scenario().spec.is_programmable())
}

/// Whether nodes or links may come back after the time limit.
pub(super) fn may_recover(world: &dyn World) -> bool {
    let now = world.now();
    let recovers = |action: &FaultInjection| match action.fault.name {
        "restart" | "heal" => action.at > now,
        "wear" => action.at <= now && action.until.is_none_or(|end| end > now),
        _ => action.at <= now && action.until.is_some_and(|end| end > now),
    };
    world.scenario().script.iter().any(recovers)
}

/// The system's bound on the settings, if the scenario is beyond it.
pub(super) fn exceeded_bound(world: &dyn World, explainer: &Explainer) -> Option<Bound> {
    (explainer.bound)(world.scenario()).filter(|bound| !bound.holds)
}

/// Why theory does not guarantee the system's most severe property, or which bound is exceeded.
fn why_unguaranteed(world: &dyn World, explainer: &Explainer) -> Option<String> {
    let properties = world.scenario().spec.promises.iter().rev();
    let gravest = properties.max_by_key(|property| property.gravity)?;
    let guarantee = FaultAssumptions::of(world).guarantee(gravest);
    let why = guarantee.why_not().map(String::from);
    why.or_else(|| Some(exceeded_bound(world, explainer)?.description))
}
