//! Lists the metrics that are measured in a run of pBFT, and gives a formula that predicts the
//! number of messages per request.

use super::settings;
use quorumscope_engine::audit;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::closed_form::ClosedForm;
use quorumscope_engine::declarations::metric::{
    ANSWERED, ASKED, AVAILABILITY, BYTES_PER_ANSWER, CULPRITS, DROPPED, LATENCY_MEAN, LATENCY_P50,
    LATENCY_P90, LATENCY_P99, MESSAGES_PER_ANSWER, Metric, PROCESSOR_UTILIZATION, THROUGHPUT,
    UPLINK_UTILIZATION,
};
use quorumscope_engine::scenario::Scenario;

/// All metrics, in the order in which reports list them.
pub(crate) const ALL: &[&Metric] = &[
    &ASKED,
    &ANSWERED,
    &THROUGHPUT,
    &LATENCY_MEAN,
    &LATENCY_P50,
    &LATENCY_P90,
    &LATENCY_P99,
    &MESSAGES_PER_ANSWER,
    &DROPPED,
    &AVAILABILITY,
    &CULPRITS,
    &PROCESSOR_UTILIZATION,
    &UPLINK_UTILIZATION,
    &BYTES_PER_ANSWER,
];

/// The metrics that a formula can predict without running the scenario.
pub(crate) const CLOSED_FORMS: &[ClosedForm] =
    &[ClosedForm::new(MESSAGES_PER_ANSWER.name, messages).written(|_| "2n² − n + 1")];

/// Returns the expected number of messages per request, or `None` unless the run stays in the
/// normal case, without any fault, timeout or checkpoint.
fn messages(scenario: &Scenario) -> Option<f64> {
    let spec = scenario.spec;
    let workload = &scenario.workload;
    let config = settings(&scenario.settings);
    // Only these settings may differ from their defaults.
    let may_differ = [
        "view_timeout_ms",
        "client_timeout_ms",
        "checkpoint_interval",
        "window",
        audit::SETTING.name,
        super::MACS.name,
    ];
    let reset = |args, name| spec.with(&args, name, None);
    let is_plain = scenario.script.is_empty()
        && may_differ
            .into_iter()
            .fold(scenario.settings.clone(), reset)
            == spec.defaults()
        && workload.name("arrivals") == Some("closed");
    let requests = workload.number("requests")?.unsigned_abs();
    // An answer takes five message delays, from REQUEST to REPLY.
    let answer_time = scenario.latency.upper_bound()?.times(5);
    let total_requests = requests * u64::from(scenario.clients());
    // The run must reach no checkpoint, let no timer expire, and finish all requests in time.
    let is_calm = (1..config.checkpoint_interval).contains(&total_requests)
        && answer_time < config.view_timeout.min(config.client_timeout)
        && Time::ZERO + (answer_time + workload.span("gap_ms")?).times(requests) < scenario.until;
    let decision = spec.decision.filter(|_| is_plain && is_calm)?;
    Some((decision.messages)(scenario.servers()))
}
