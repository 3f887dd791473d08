//! Words the verdict and the totals of each run in a side-by-side comparison.
//!
//! The functions take the view, and either one of its comparison runs or `None` for the main run.

use super::{ComparisonRun, View};
use crate::narration::comparison::mean_latency;
use quorumscope_engine::analysis::no_effect::warning;
use quorumscope_engine::check::property::PropertyStatus;
use quorumscope_engine::fault::{FaultInjection, names};
use quorumscope_engine::t;
use quorumscope_engine::world::World;
use quorumscope_explain::narrator::ms;
use quorumscope_session::verdict::{Known, Verdict};

/// Returns a run's verdict.
#[must_use]
pub fn verdict_of(view: &View, other: Option<&ComparisonRun>) -> Verdict {
    let present = other.map_or(&view.present, |run| &run.present);
    let index = other.and_then(|run| {
        view.compared_runs()
            .position(|compared| compared.reader.ptr_eq(&run.reader))
    });
    let explanation = &view.compared_outcomes[index.map_or(0, |index| index + 1)];
    let outcome = explanation.as_ref().map(|explanation| &explanation.outcome);
    let known = Known {
        is_unattacked: is_unattacked(view, other),
        ..view.seen_run(other).known(outcome)
    };
    Verdict::of(present, known)
}

/// Returns the lines under a run's verdict. Three stages are narrow, so they get a second line,
/// which also has room for the latency.
#[must_use]
pub fn totals(view: &View, other: Option<&ComparisonRun>) -> Vec<String> {
    let (present, reader) = other.map_or((&view.present, &view.reader), |run| {
        (&run.present, &run.reader)
    });
    let left_out = other
        .map(|run| run.omitted.len())
        .filter(|left_out| *left_out > 0);
    let left_out =
        left_out.map(|left_out| t!("{left:one fault|# faults} left out", left = left_out));
    let (asked, answered) = present.request_and_response_counts();
    let has_clients = present.membership.clients() > 0;
    let answered = has_clients.then(|| t!("{answered} of {asked} answered", answered, asked));
    let messages = present.stats.total_sent();
    let messages = Some(t!("{messages:one message|# messages}", messages));
    let line =
        |parts: &[Option<String>]| Vec::from_iter(parts.iter().flatten().cloned()).join(" · ");
    if view.third_run.is_none() {
        let is_ahead = present.now > view.present.now;
        let continues = is_ahead.then(|| t!("continues until {at}", at = ms(present.now)));
        return vec![line(&[left_out, answered, messages, continues])];
    }
    let latency = reader.event_log(|log| mean_latency(log, present.now));
    let latency = latency.map(|time| t!("mean latency {time}", time));
    vec![line(&[answered, messages]), line(&[left_out, latency])]
}

/// Returns whether an attack has missed this run, once all three compared runs are over.
///
/// That is the case if the main run has Byzantine nodes, but in this run none of them exists or
/// none has deviated.
pub(crate) fn is_unattacked(view: &View, other: Option<&ComparisonRun>) -> bool {
    let is_attack = |action: &FaultInjection| action.fault.name == names::CORRUPT;
    let (present, reader) = other.map_or((&view.present, &view.reader), |run| {
        (&run.present, &run.reader)
    });
    let all_idle = |world: &dyn World| {
        let mut script = (0..).zip(&world.scenario().script);
        script.all(|(index, action)| !is_attack(action) || warning(world, index).is_some())
    };
    view.third_run.is_some()
        && view.is_over()
        && view.scenario.script.iter().any(is_attack)
        && present.properties.iter().all(PropertyStatus::holds)
        && reader.with_world(all_idle)
}

/// Returns why the main run's action at `index` had no effect in another system, once the runs are
/// over.
#[must_use]
pub fn without_effect(view: &View, other: &ComparisonRun, index: usize) -> Option<String> {
    let is_known = view.is_over() && other.present.ended;
    if !is_known || other.scenario.spec == view.scenario.spec {
        return None;
    }
    let adapted = other
        .adapted
        .iter()
        .find(|(original_index, _)| *original_index == index);
    let action = adapted
        .map(|(_, replacement)| replacement)
        .or(view.scenario.script.get(index))?;
    let (other_index, _) = (0..)
        .zip(&other.scenario.script)
        .find(|(_, candidate)| *candidate == action)?;
    other.reader.with_world(|world| warning(world, other_index))
}
