//! Measures the cost of a failed leader.
//!
//! Two runs with one request are compared. In one of them, the first leader is dead when the client
//! asks. The cost is how much later the request is answered, and how many more messages that takes.
//!
//! Messages are counted only until the client has its response, because heartbeats never end.

use crate::base::time::{Span, Time};
use crate::model::spec::Spec;
use crate::scenario::{Scenario, action_from_value};
use crate::world::World;

/// How to measure the replacement of a system's first leader, which is node 0.
#[derive(Clone, Copy, Debug)]
pub struct Failover {
    timeouts: &'static [&'static str],
    document: Option<fn(u16) -> String>,
    crash_ms: u64,
}

/// What a failed leader adds to one request.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct FailoverCost {
    /// The additional latency.
    pub time: Span,
    /// The additional messages. This is negative if the dead node saves more messages than its
    /// replacement takes.
    pub messages: i64,
    /// The additional bytes, if the runs have a bandwidth.
    pub bytes: Option<i64>,
    /// The timeouts that the cost depends on, with their values in the runs.
    pub timeouts: Vec<(&'static str, Span)>,
}

impl Failover {
    /// Declares a measurement in which the leader is dead from the start of the run of
    /// [`Spec::decision`]. `timeouts` names the settings that the cost depends on.
    #[must_use]
    pub const fn new(timeouts: &'static [&'static str]) -> Self {
        Self {
            timeouts,
            document: None,
            crash_ms: 0,
        }
    }

    /// Adapts the measurement to a system that starts without a leader.
    ///
    /// `document` returns the JSON of a fault-free scenario with a given number of nodes. In that
    /// scenario, node 0 must be elected before the only request is sent at `request_ms`.
    #[must_use]
    pub const fn after_election(self, document: fn(u16) -> String, request_ms: u64) -> Self {
        Self {
            document: Some(document),
            crash_ms: request_ms,
            ..self
        }
    }

    /// Returns the two scenarios to compare, with and without the crash, or `None` if they do not
    /// exist for this number of nodes.
    #[must_use]
    pub fn runs(&self, spec: &Spec, nodes: u16) -> Option<[Scenario; 2]> {
        let document = match self.document {
            Some(document) => document(nodes),
            None => (spec.decision?.run)(nodes, true)?,
        };
        let fault_free = Scenario::parse(&document).ok()?;
        let crash = serde_json::json!({ "at_ms": self.crash_ms, "do": "crash", "node": 0 });
        let mut with_crash = fault_free.clone();
        with_crash
            .script
            .push(action_from_value(&crash, &fault_free, "").ok()?);
        Some([with_crash, fault_free])
    }

    /// Measures the cost in a cluster of `nodes` nodes. `finish` must run a scenario to its end.
    ///
    /// Returns `None` if the system does not support that size, or does not answer.
    ///
    /// # Errors
    /// Returns the first error of `finish`.
    pub fn cost<E>(
        &self,
        spec: &Spec,
        nodes: u16,
        finish: impl Fn(&Scenario) -> Result<Box<dyn World>, E>,
    ) -> Result<Option<FailoverCost>, E> {
        let Some([with_crash, fault_free]) = self.runs(spec, nodes) else {
            return Ok(None);
        };
        let traffic =
            until_response(&with_crash, &finish)?.zip(until_response(&fault_free, &finish)?);
        let value = |name: &&'static str| Some((*name, with_crash.settings.span(name)?));
        Ok(traffic.map(
            |(
                (crash_time, crash_messages, crash_bytes),
                (base_time, base_messages, base_bytes),
            )| FailoverCost {
                bytes: crash_bytes
                    .zip(base_bytes)
                    .map(|(crash_bytes, base_bytes)| {
                        crash_bytes.cast_signed() - base_bytes.cast_signed()
                    }),
                time: crash_time.since(base_time),
                messages: crash_messages.cast_signed() - base_messages.cast_signed(),
                timeouts: self.timeouts.iter().filter_map(value).collect(),
            },
        ))
    }
}

/// A time, and the messages and bytes that were sent until then.
type Traffic = (Time, u64, Option<u64>);

/// Returns the traffic until the first response, if there is one. The scenario runs twice: once to
/// find the time of the response, and once more to stop there.
fn until_response<E>(
    scenario: &Scenario,
    finish: &impl Fn(&Scenario) -> Result<Box<dyn World>, E>,
) -> Result<Option<Traffic>, E> {
    let world = finish(scenario)?;
    let requests = world.event_log().requests.iter().flatten();
    let Some(until) = requests
        .filter_map(|request| Some(request.response?.0))
        .min()
    else {
        return Ok(None);
    };
    let shortened = Scenario {
        until,
        ..scenario.clone()
    };
    let world = finish(&shortened)?;
    Ok(Some((
        until,
        world.stats().total_sent(),
        world.bytes_sent(),
    )))
}
