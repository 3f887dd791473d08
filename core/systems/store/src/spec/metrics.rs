//! The metrics that are measured in a run of the key-value store.

use quorumscope_engine::declarations::metric::{
    ANSWERED, ASKED, DROPPED, FAILED, LATENCY_MEAN, LATENCY_P50, LATENCY_P90, LATENCY_P99,
    MESSAGES_PER_ANSWER, Metric, STALE, THROUGHPUT,
};

/// The metrics, in report order.
pub(crate) const ALL: &[&Metric] = &[
    &ASKED,
    &ANSWERED,
    &FAILED,
    &STALE,
    &THROUGHPUT,
    &LATENCY_MEAN,
    &LATENCY_P50,
    &LATENCY_P90,
    &LATENCY_P99,
    &MESSAGES_PER_ANSWER,
    &DROPPED,
];
