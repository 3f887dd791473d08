//! The cost of a failed leader: how much later a request is answered, and with how many more
//! messages, if the first leader is dead when the client asks.
//!
//! Messages are counted until the client has its response, because heartbeats never end.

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
    /// The additional messages; negative if the dead node saves more than its replacement takes.
    pub messages: i64,
    /// The additional bytes, if the runs have a bandwidth.
    pub bytes: Option<i64>,
    /// The timeouts that the cost depends on, with their values in the runs.
    pub timeouts: Vec<(&'static str, Span)>,
}

impl Failover {
    /// The leader is dead from the start of the run of [`Spec::decision`]. The cost depends on the
    /// settings with these names.
    #[must_use]
    pub const fn new(timeouts: &'static [&'static str]) -> Self {
        Self {
            timeouts,
            document: None,
            crash_ms: 0,
        }
    }

    /// For a system that starts without a leader: the JSON of a fault-free scenario with this many
    /// nodes, in which node 0 is elected before the only request is sent at `request_ms`.
    #[must_use]
    pub const fn after_election(self, document: fn(u16) -> String, request_ms: u64) -> Self {
        Self {
            document: Some(document),
            crash_ms: request_ms,
            ..self
        }
    }

    /// The two scenarios to compare, if they exist: with the crash, and without.
    #[must_use]
    pub fn runs(&self, spec: &Spec, nodes: u16) -> Option<[Scenario; 2]> {
        let document = match self.document {
            Some(document) => document(nodes),
            None => (spec.decision?.run)(nodes, true)?,
        };
        let without = Scenario::parse(&document).ok()?;
        let crash = serde_json::json!({ "at_ms": self.crash_ms, "do": "crash", "node": 0 });
        let mut with = without.clone();
        with.script
            .push(action_from_value(&crash, &without, "").ok()?);
        Some([with, without])
    }

    /// Measures the cost with this many nodes; `finish` runs a scenario to its end. `None` if the
    /// system does not support that size, or does not answer.
    ///
    /// # Errors
    /// Returns the first error of `finish`.
    pub fn cost<E>(
        &self,
        spec: &Spec,
        nodes: u16,
        finish: impl Fn(&Scenario) -> Result<Box<dyn World>, E>,
    ) -> Result<Option<FailoverCost>, E> {
        let Some([with, without]) = self.runs(spec, nodes) else {
            return Ok(None);
        };
        let both = until_response(&with, &finish)?.zip(until_response(&without, &finish)?);
        let value = |name: &&'static str| Some((*name, with.settings.span(name)?));
        Ok(
            both.map(|((late, many, large), (soon, few, small))| FailoverCost {
                bytes: large
                    .zip(small)
                    .map(|(large, small)| large.cast_signed() - small.cast_signed()),
                time: late.since(soon),
                messages: many.cast_signed() - few.cast_signed(),
                timeouts: self.timeouts.iter().filter_map(value).collect(),
            }),
        )
    }
}

/// A time, and the messages and bytes that were sent until then.
type Traffic = (Time, u64, Option<u64>);

/// The traffic until the first response, if there is one.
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
