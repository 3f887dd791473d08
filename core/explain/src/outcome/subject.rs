//! Which violation a run is about, if any.
//!
//! A cache serves stale reads by design. That is the subject of a run in which nothing else
//! happens, but it must not hide a crash or failed requests.

use super::measure::{violated_at, work};
use super::story_explainer;
use quorumscope_engine::analysis::situation::FirstViolation;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{Guarantee, Property};
use quorumscope_engine::fault::{ActionKind, Family};
use quorumscope_engine::replay::trials::Trials;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;

/// Whether a scenario's settings give a property up, before any fault.
pub(super) fn is_given_up(scenario: &Scenario, property: &Property) -> bool {
    let design = FaultAssumptions::with_byzantine(scenario, 0);
    !story_explainer(scenario).is_consensus
        && !scenario.spec.is_programmable()
        && design.void_reason.is_none()
        && matches!(design.guarantee(property), Guarantee::Never(_))
}

/// A service trades a property for its responses. Without clients the properties are the work
/// itself, so two leaders are never incidental, however short the timeouts are.
fn may_yield(scenario: &Scenario, property: &Property) -> bool {
    scenario.clients() > 0 && is_given_up(scenario, property)
}

/// The violation that a run is about.
pub(super) async fn main_violation(world: &dyn World) -> Option<FirstViolation<'_>> {
    let leading = FirstViolation::leading(world)?;
    let scenario = world.scenario();
    if !may_yield(scenario, leading.property) {
        return Some(leading);
    }
    if !has_failure(world) {
        return beside(world, world);
    }
    // The baseline is about as long as the run. A budget would decide the verdict.
    let baseline = Trials::with_budget(u64::MAX)
        .run(&scenario.baseline())
        .await?;
    beside(world, &*baseline)
}

/// [`main_violation`], given the run without faults.
pub(super) fn beside<'a>(world: &'a dyn World, baseline: &dyn World) -> Option<FirstViolation<'a>> {
    let scenario = world.scenario();
    let is_incidental = |property: &Property| {
        let is_calm = || {
            scenario
                .script
                .iter()
                .all(|action| action.kind() != ActionKind::Stress || action.at > world.now())
        };
        violated_at(baseline.properties(), property).is_some()
            && may_yield(scenario, property)
            // A load spike that causes both, as in a retry storm, has the violation as its subject.
            && (has_failure(world) || work::requests(world).failed > 0 && is_calm())
    };
    FirstViolation::gravest(world.properties(), &|it| {
        it.may_lead(scenario) && !is_incidental(it.property)
    })
}

/// The violation that a run is about, if what its baseline gives up by design never counts.
pub(super) fn added<'a>(world: &'a dyn World, baseline: &dyn World) -> Option<FirstViolation<'a>> {
    let scenario = world.scenario();
    FirstViolation::gravest(world.properties(), &|violation| {
        let is_usual = violated_at(baseline.properties(), violation.property).is_some();
        violation.may_lead(scenario) && !(is_usual && may_yield(scenario, violation.property))
    })
}

/// Whether a node has failed, or a fault of the network has met a message.
fn has_failure(world: &dyn World) -> bool {
    world.begun_actions().iter().any(|begun| {
        begun.action.is_failure() && (begun.has_acted || begun.action.fault.family == Family::Node)
    })
}
