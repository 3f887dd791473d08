//! The options of `compare` that make messages cost time or bandwidth, and the measurement of
//! throughput under those costs.

use crate::commands::limits::Exceeded;
use crate::commands::runner::Runner;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::metric::{THROUGHPUT, response_times};
use quorumscope_engine::model::decision::DELAY;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::replay::trials;
use quorumscope_engine::scenario::Scenario;
use quorumscope_explain::outcome::timeouts;
use serde_json::{Value, json};

/// The default number of requests in flight.
const CONCURRENCY: u32 = 32;
/// How many requests each identity of the client issues. The first and the last are not measured.
const WAVES: u32 = 6;
/// The factor by which all timers are lengthened, so that a queueing delay is not mistaken for a
/// crash or a lost message.
const PATIENCE: u64 = 100;

#[derive(Clone, Copy, Default, PartialEq, clap::Args)]
pub(super) struct Costs {
    /// How long a server takes to handle one message. This option and each of the next three add the throughput to the table
    #[arg(long, value_name = "MS")]
    processing_ms: Option<f64>,
    /// The bandwidth of a server's uplink. With this option, the table also shows how many bytes a decision and a failover take
    #[arg(long, value_name = "MBIT")]
    bandwidth_mbit: Option<f64>,
    /// The size of a request
    #[arg(long, value_name = "BYTES", requires = "bandwidth_mbit")]
    request_bytes: Option<u32>,
    /// The number of requests in flight while throughput is measured. The default is 32
    #[arg(long, value_name = "COUNT")]
    concurrency: Option<u32>,
}

impl Costs {
    pub(super) fn is_given(self) -> bool {
        self != Self::default()
    }

    pub(super) const fn counts_bytes(self) -> bool {
        self.bandwidth_mbit.is_some()
    }

    /// Adds these costs to a scenario document, and parses the result.
    pub(super) fn applied(self, mut document: Value) -> Result<Scenario, Problem> {
        // JSON would turn NaN into null, which stands for the default.
        let number = |number: f64| {
            if number.is_finite() {
                json!(number)
            } else {
                json!(number.to_string())
            }
        };
        document["processing_ms"] = self.processing_ms.map(number).into();
        document["bandwidth_mbit"] = self.bandwidth_mbit.map(number).into();
        if let Some(bytes) = self.request_bytes {
            document["workload"]["request_bytes"] = bytes.into();
        }
        Scenario::from_value(&document)
    }

    /// Rejects a flag that is out of range, or that a system does not take.
    pub(super) fn check(self, spec: &Spec) -> Result<(), String> {
        let mut document = json!({ "protocol": spec.name });
        if let Some(count) = self.concurrency {
            document["workload"]["concurrency"] = count.into();
        }
        self.applied(document).map(drop).map_err(|problem| {
            // Turn a field such as `workload.request_bytes` into the option's name,
            // `request-bytes`.
            let flag = problem
                .path
                .trim_start_matches("workload.")
                .replace('_', "-");
            format!("--{flag}: {}", problem.message)
        })
    }

    /// Measures the responses per second in a closed loop, where each response triggers the next
    /// request. Returns `None` if the system does not accept this workload or does not finish it.
    pub(super) fn throughput(
        self,
        spec: &Spec,
        nodes: u16,
        runner: Runner,
    ) -> Result<Option<f64>, Exceeded> {
        let concurrency = self.concurrency.unwrap_or(CONCURRENCY);
        let Ok(under_load) = self.applied(json!({ "protocol": spec.name, "nodes": nodes, "clients": 1,
            "latency": { "model": "constant", "ms": DELAY.ms() },
            "workload": { "requests": WAVES * concurrency, "concurrency": concurrency, "gap_ms": 0 } }))
        else {
            return Ok(None);
        };
        let timers = Vec::from_iter(
            spec.parameters
                .iter()
                .map(|parameter| timeouts::Timeout::new(parameter.name, 0)),
        );
        let mut scenario = timeouts::scaled(&under_load, &timers, PATIENCE);
        // Heartbeats never end, so the time limit is raised only as far as needed.
        while scenario.until < Time::ZERO + Span::from_ms(10_000_000) {
            let world = runner.run(&scenario)?;
            if response_times(&*world).count() == (WAVES * concurrency) as usize {
                return Ok((THROUGHPUT.measure)(&*world));
            }
            scenario = trials::longer(&scenario, 4);
        }
        Ok(None)
    }

    /// Returns the note below the table that explains how throughput was measured.
    pub(super) fn method(self) -> String {
        let concurrency = self.concurrency.unwrap_or(CONCURRENCY);
        let processing_hint = if self.processing_ms.unwrap_or(0.0) > 0.0 {
            ""
        } else {
            "\nProcessing is free here: set --processing-ms."
        };
        format!(
            "Responses/s: {concurrency} requests in flight, batch size 1, and all timers times {PATIENCE}.{processing_hint}"
        )
    }
}
