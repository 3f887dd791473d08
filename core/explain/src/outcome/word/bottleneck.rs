//! Describes what limits the throughput of a run, for the ending and for the report.

use super::fields;
use crate::outcome::compare::bottleneck::{Bottleneck, Limit};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text::template::say;
use quorumscope_engine::world::Device::{Processor, Uplink};

/// Returns the bottleneck's name in reports, and its sentence. For a growing queue the sentence is
/// empty, because `Bottleneck::overload` describes it.
pub(super) fn told(setup: &Scenario, bottleneck: &Bottleneck) -> (&'static str, String) {
    let (name, template) = match bottleneck.limit {
        Limit::Saturated(Processor) => (
            "processor",
            "The bottleneck is the processor of {who}: it handles messages {share} % of the time.",
        ),
        Limit::Saturated(Uplink) => (
            "uplink",
            "The bottleneck is the uplink of {who}: it sends {share} % of the time.",
        ),
        Limit::Overloaded(Processor) => ("processor", ""),
        Limit::Overloaded(Uplink) => ("uplink", ""),
        Limit::Client => (
            "client",
            "The bottleneck is the client, which has at most {count:# request|# requests} in flight: with twice as many, throughput rises.",
        ),
        Limit::Contended(Processor) => (
            "processor",
            "The bottleneck is processing: no node is busy throughout, but {share} % of the time messages queue for some processor.",
        ),
        Limit::Contended(Uplink) => (
            "uplink",
            "The bottleneck is bandwidth: no node is busy throughout, but {share} % of the time messages queue for some uplink.",
        ),
        Limit::Rounds => (
            "rounds",
            "The bottleneck is the latency of the protocol's rounds: no node is saturated, and more requests in flight gain little.",
        ),
        Limit::Unknown => (
            "none",
            "No processor or uplink is saturated with messages: the busiest works {share} % of the time.",
        ),
    };
    let fields = (fields(setup).nodes("who", bottleneck.node.as_slice()))
        .number("count", u32::from(setup.concurrency()))
        .number("share", libm::round(bottleneck.share * 100.0) as u32);
    (name, say(template, &fields).text)
}
