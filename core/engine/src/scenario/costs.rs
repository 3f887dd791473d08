//! The fields `processing_ms` and `bandwidth_mbit`, which say what a message costs a server.
//!
//! Both fields describe the servers, so they are stored in the
//! [`Membership`](crate::primitives::membership::Membership).

use super::Scenario;
use crate::base::json::{Field, Object, ms};
use crate::base::problem::Problem;
use crate::base::time::Span;
use crate::model::protocol::NodeId;
use crate::model::spec::Spec;
use crate::model::workload::{self, CONCURRENCY, REQUEST_BYTES};
use crate::registry;
use crate::t;
use serde_json::{Map, Value};

/// The name of the field for the processing time.
pub const PROCESSING: &str = "processing_ms";
/// The name of the field for the bandwidth.
pub const BANDWIDTH: &str = "bandwidth_mbit";
/// The greatest value of either field.
pub const MAX: u32 = 1_000_000;

impl Scenario {
    /// Returns how long a server takes to handle one received message.
    #[must_use]
    pub const fn processing(&self) -> Span {
        Span(self.membership.processing as u64)
    }

    /// Sets the processing time per message, capped at 1,000 seconds.
    pub fn set_processing(&mut self, time: Span) {
        self.membership.processing = time.0.min(u64::from(MAX) * 1000) as u32;
    }

    /// Returns the bandwidth of a server's uplink in kbit/s, or `None` if it is unlimited.
    #[must_use]
    pub fn bandwidth_kbit(&self) -> Option<u32> {
        Some(self.membership.bandwidth).filter(|bandwidth| *bandwidth > 0)
    }

    /// Sets the bandwidth of a server's uplink in kbit/s. Documents allow a limit only in systems
    /// whose messages have sizes.
    pub fn set_bandwidth_kbit(&mut self, bandwidth: Option<u32>) {
        self.membership.bandwidth = bandwidth.unwrap_or(0);
    }

    /// Returns whether messages can queue for a server's processor or uplink.
    #[must_use]
    pub const fn has_message_costs(&self) -> bool {
        self.membership.processing > 0 || self.membership.bandwidth > 0
    }

    /// Returns whether a node spends time on work or on messages, so that a slow CPU would affect
    /// it.
    #[must_use]
    pub fn uses_cpu(&self, node: NodeId) -> bool {
        self.spec.uses.work || self.membership.processing > 0 && !self.membership.is_client(node)
    }

    /// Returns how many requests a client may have in flight.
    #[must_use]
    pub fn concurrency(&self) -> u16 {
        self.workload.number(CONCURRENCY.name).unwrap_or(1).max(1) as u16
    }

    /// Returns the wait for a processor that timeouts and checkers allow for, which is the time to
    /// handle two messages from each node.
    pub(crate) fn queue_allowance(&self) -> Span {
        self.processing().times(2 * u64::from(self.total_nodes()))
    }

    /// Returns the longest time until a message is handled, unless a server is overloaded. Returns
    /// `None` if the latency has no bound.
    #[must_use]
    pub fn max_delay(&self) -> Option<Span> {
        Some(self.latency.upper_bound()? + self.queue_allowance())
    }

    /// Works like [`Self::max_delay`], but uses the 99.9th percentile of the latency.
    #[must_use]
    pub fn p999_delay(&self) -> Span {
        self.latency.p999() + self.queue_allowance()
    }
}

/// Rejects the fields that only systems with message sizes support, with an error that lists those
/// systems.
pub(super) fn check_support(document: &Value, spec: &Spec) -> Result<(), Problem> {
    let size_fields = [
        ("", document, BANDWIDTH),
        ("workload.", &document["workload"], REQUEST_BYTES.name),
        ("workload.", &document["workload"], CONCURRENCY.name),
    ];
    for (section, object, name) in size_fields {
        let is_in_workload = spec.workload.iter().any(|parameter| parameter.name == name);
        if !object[name].is_null() && !is_in_workload && !workload::has_sizes(spec.workload) {
            let listed = registry::listed_names().iter().copied();
            let sized_systems = listed.filter(|system| registry::system(system).has_sizes());
            let names = Vec::from_iter(sized_systems).join(", ");
            let message = t!("applies only to these systems: {names}", names);
            return Err(Problem::new([section, name].concat(), message));
        }
    }
    Ok(())
}

/// Reads the processing time and the bandwidth into a scenario, if the document gives them.
pub(super) fn read(scenario: &mut Scenario, object: &Object<'_>) -> Result<(), Problem> {
    let given = |name| object.get(name).filter(|field| !field.is_null());
    if let Some(field) = given(PROCESSING) {
        scenario.membership.processing = thousandths(&field, 0)?;
    }
    if let Some(field) = given(BANDWIDTH).filter(|field| field.value != "unlimited") {
        scenario.membership.bandwidth = thousandths(&field, 1)?;
    }
    Ok(())
}

/// Reads a number with up to three decimals, and returns it in thousandths. The result must be at
/// least `least`.
fn thousandths(field: &Field<'_>, least: u32) -> Result<u32, Problem> {
    // Reading the number as milliseconds gives microseconds, which are its thousandths.
    let number = field
        .span()
        .ok()
        .and_then(|span| u32::try_from(span.0).ok());
    number
        .filter(|number| (least..=MAX * 1000).contains(number))
        .ok_or_else(|| {
            let min = ms(Span(least.into())).to_string();
            field.must_be(&t!(
                "a number from {min} to {max} with at most three decimals",
                min,
                max = MAX
            ))
        })
}

/// Writes the fields that differ from their defaults.
pub(super) fn write(scenario: &Scenario, fields: &mut Map<String, Value>) {
    let membership = &scenario.membership;
    for (name, value) in [
        (PROCESSING, membership.processing),
        (BANDWIDTH, membership.bandwidth),
    ] {
        if value > 0 {
            fields.insert(name.into(), ms(Span(value.into())));
        }
    }
}
