//! Finds the setting that makes a run fail even without its faults.
//!
//! With the faults in place, resetting that setting may cure nothing, since they cause the same
//! failure later. So it is sought in the run without them.

use super::causes::{Contrast, Inquiry, Scope, gain};
use super::diagnosis::Finding;
use crate::outcome::explainer;
use crate::outcome::measure::{Record, violated_at};
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::model::workload::RATE;
use quorumscope_engine::replay::trials::{Trials, longer};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use std::cell::{OnceCell, RefCell};

/// Returns the record of the run without faults, if faults acted and that run fails too, together
/// with the replays of it in which a setting helps.
///
/// If something is already `known` to help the original run, nothing is replayed. The budget
/// therefore cannot run out once a cause has been found.
pub(super) async fn find_first_cause(
    inquiry: &Inquiry<'_>,
    known: &[Contrast],
) -> Option<(Record, Vec<Contrast>)> {
    let Inquiry { run, finding, .. } = *inquiry;
    let is_cured = (known.iter()).any(|contrast| contrast.is_of_faults() && contrast.is_cure);
    if is_cured || !finding.kind().is_failure() || inquiry.trials.is_exceeded() {
        return None;
    }
    // Go on only if the run without faults has the same failure.
    let baseline = inquiry.baseline.get()?.clone();
    if !fails_alike(finding, &baseline)
        || gain(finding, run, &baseline).is_some_and(|(_, is_cure)| is_cure)
    {
        return None;
    }
    if !known.is_empty() {
        return Some((baseline, Vec::new()));
    }
    // Search for settings again, this time in the run without faults.
    let scenario = inquiry.scenario.baseline();
    let without_faults = Inquiry {
        scenario: &scenario,
        run: &baseline,
        broken: OnceCell::new(),
        baseline: OnceCell::new(),
        measured: RefCell::default(),
        ..*inquiry
    };
    let faults = inquiry.actions(|action| !action.is_in_baseline());
    let mut contrasts = without_faults.of_settings(None).await;
    contrasts.retain(|_| !inquiry.trials.is_exceeded());
    for contrast in &mut contrasts {
        contrast.scope = Scope::SettingsWithoutFaults;
        contrast.removed.extend_from_slice(&faults);
    }
    Some((baseline, contrasts))
}

/// Replays an overloaded run without its faults and at one request a second. Returns that scenario
/// and its record if requests fail there too.
pub(super) async fn despite_light_load(
    world: &dyn World,
    run: &Record,
) -> Option<(Scenario, Record)> {
    run.overload()?;
    let rate = run.setup.workload.number(RATE.name)?;
    // The same requests take `rate` times as long to arrive, so the time limit grows by that
    // factor.
    let mut light = longer(&world.scenario().baseline(), rate.unsigned_abs());
    light.workload.0.insert(RATE.name, Value::Number(1));
    let trial = Trials::of(world).run(&light).await?;
    let replay = Record::of(&*trial, explainer(&light));
    (replay.requests.failed > 0).then_some((light, replay))
}

/// Returns whether the run without faults also has the failure of this finding.
fn fails_alike(finding: &Finding, calm: &Record) -> bool {
    match finding {
        Finding::Violated(property) => violated_at(&calm.properties, property).is_some(),
        Finding::RequestsFailed => calm.requests.failed > 0,
        Finding::TimeoutTooShort => calm.leaders.needless > 0 || calm.is_unfinished,
        Finding::Stuck(_) => calm.is_unfinished,
        // Only faults take a quorum away, and any run ends at its time limit.
        _ => false,
    }
}
