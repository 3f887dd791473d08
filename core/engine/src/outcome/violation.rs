//! The reason for a violation. It is told from the run up to that instant, so it stays the same
//! however far the run has been played.

use super::causes::{Causes, Inquiry, Symptom, status, violates};
use super::explainer::{Explainer, Reason, fields, why_violated};
use super::factors::{self, Cause, without};
use super::trials::Trials;
use super::{Outcome, OutcomeKind};
use crate::analysis::operations::Operations;
use crate::base::time::Time;
use crate::check::property::{Property, Witness};
use crate::fault::Family;
use crate::text::template::say;
use crate::world::World;

pub(super) async fn explain(
    world: &dyn World,
    explainer: &Explainer,
    (property, witness): (&'static Property, &Witness),
) -> Outcome {
    let past = Trials::of_one_run()
        .run_until(world.scenario(), witness.at, &|_| false)
        .await;
    // Some properties are evaluated only at the end.
    let past = past
        .filter(|it| status(&**it, property).and_then(|it| it.witnesses.first()) == Some(witness));
    let world = past.as_deref().unwrap_or(world);
    let trials = &Trials::of(world);
    let own = match trials.afford(world) {
        true => (explainer.violated)(world, property, witness).await,
        false => None,
    };
    let what = Operations::of(world).witness(witness);
    let mut reason = own.unwrap_or_else(|| {
        Reason::new(
            say("{What}.", &fields(world).text("what", what)).text,
            String::new(),
        )
    });
    let (scenario, symptom) = (world.scenario(), Symptom::Violation(property));
    let causes = Inquiry {
        scenario,
        symptom,
        explainer,
        trials,
    }
    .causes(world.now())
    .await;
    if reason.cause.is_empty() {
        reason.cause = failed_assumption(world, property, &causes, trials)
            .await
            .unwrap_or_default();
    }
    Outcome::new(OutcomeKind::Violated, reason, scenario, causes, trials)
}

/// The assumption that the causes break. It is read from a run without the faults and timeouts that
/// played no part, which may break other assumptions.
async fn failed_assumption(
    world: &dyn World,
    property: &Property,
    causes: &Causes,
    trials: &Trials,
) -> Option<String> {
    let (scenario, causes) = (world.scenario(), causes.all());
    let is_of = |family, it: &Cause| {
        it.action(scenario)
            .is_some_and(|it| it.fault.family == family)
    };
    let involves = |family| causes.iter().any(|it| is_of(family, it));
    let is_timing = |it: &Cause| matches!(it, Cause::Setting(path) if path == "latency" || path.ends_with("_ms"));
    let mut faults = factors::faults(scenario).concat();
    // The sentence may count the traitors or quote a timeout, so those of this run must stay.
    faults.retain(|it| {
        !(causes.contains(it) || is_of(Family::Byzantine, it) && involves(Family::Byzantine))
    });
    let mut timing = factors::settings(scenario)[0].concat();
    timing.retain(|it| is_timing(it) && !involves(Family::Timing) && !causes.iter().any(is_timing));
    for bystanders in [[faults.clone(), timing].concat(), faults] {
        if bystanders.is_empty() {
            return (!trials.is_exceeded()).then(|| why_violated(world, property));
        }
        let Some(reduced) = without(scenario, &bystanders) else {
            continue;
        };
        let trial = trials
            .run_until(&reduced, Time::NEVER, &|it| violates(it, property))
            .await?;
        if violates(&*trial, property) {
            return Some(why_violated(&*trial, property));
        }
    }
    None
}
