//! Decides which violation, if any, is the subject of a run's outcome.
//!
//! Some systems give up a property by design: a cache, for example, serves stale reads. Such a
//! violation is the subject of a run in which nothing else happens, but it must not hide a crash or
//! failed requests.

use super::measure::{violated_at, work};
use super::story_explainer;
use quorumscope_engine::analysis::situation::FirstViolation;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{Guarantee, Property};
use quorumscope_engine::fault::{ActionKind, Family};
use quorumscope_engine::replay::trials::Trials;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;

/// Returns whether a scenario's settings give up a property even without any fault.
pub(super) fn is_given_up(scenario: &Scenario, property: &Property) -> bool {
    let design = FaultAssumptions::with_byzantine(scenario, 0);
    !story_explainer(scenario).is_consensus
        && !scenario.spec.is_programmable()
        && design.void_reason.is_none()
        && matches!(design.guarantee(property), Guarantee::Never(_))
}

/// Returns whether a violation of `property` may be incidental, because a service trades the
/// property for its responses.
///
/// Without clients, the properties are the work itself. Two leaders are therefore never incidental,
/// however short the timeouts are.
fn may_yield(scenario: &Scenario, property: &Property) -> bool {
    scenario.clients() > 0 && is_given_up(scenario, property)
}

/// Returns the violation that a run is about, if any.
pub(super) async fn main_violation(world: &dyn World) -> Option<FirstViolation<'_>> {
    let leading = FirstViolation::leading(world)?;
    let scenario = world.scenario();
    if !may_yield(scenario, leading.property) {
        return Some(leading);
    }
    if !has_failure(world) {
        return beside(world, world);
    }
    // The baseline is about as long as the run. Its budget is unlimited, because a limit would
    // decide the verdict.
    let baseline = Trials::with_budget(u64::MAX)
        .run(&scenario.baseline())
        .await?;
    beside(world, &*baseline)
}

/// Like [`main_violation`], for a caller that already has the run without faults.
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
    FirstViolation::gravest(world.properties(), &|violation| {
        violation.may_lead(scenario) && !is_incidental(violation.property)
    })
}

/// Returns the violation that a run is about, always ignoring what its baseline gives up by design.
pub(super) fn added<'a>(world: &'a dyn World, baseline: &dyn World) -> Option<FirstViolation<'a>> {
    let scenario = world.scenario();
    FirstViolation::gravest(world.properties(), &|violation| {
        let is_usual = violated_at(baseline.properties(), violation.property).is_some();
        violation.may_lead(scenario) && !(is_usual && may_yield(scenario, violation.property))
    })
}

/// Returns whether a node has failed, or a fault of the network has affected a message.
fn has_failure(world: &dyn World) -> bool {
    world.begun_actions().iter().any(|begun| {
        begun.action.is_failure() && (begun.has_acted || begun.action.fault.family == Family::Node)
    })
}
