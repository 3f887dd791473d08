//! Deliberate bugs of the failure detectors, each of which is switched on alone.
//!
//! Tests inject any of them (feature `flaws`); the setting `broken` offers those in `REMOVABLE`.

use crate::spec::{properties, settings};
use quorumscope_engine::declare;
use quorumscope_engine::model::removable::RemovableRule;

/// A heartbeat counts although a newer one has arrived.
pub const OLD_BEATS: &str = "old-beats";
/// An ack from an earlier protocol period counts for the current one.
pub const OLD_ACKS: &str = "old-acks";
/// A suspected node refutes the suspicion without raising its incarnation number.
pub const OLD_INCARNATION: &str = "old-incarnation";
/// Phi accrual has no minimum standard deviation.
pub const NO_DEVIATION: &str = "no-deviation";

/// The names of all these bugs.
pub const ALL: &[&str] = &[
    OLD_BEATS,
    ASKS_NOBODY,
    OLD_ACKS,
    OLD_INCARNATION,
    WALL_CLOCK,
    FIRST_GAP,
    NO_DEVIATION,
];

declare!(
    /// The bugs that users can choose, with their descriptions.
    pub const REMOVABLE: &[RemovableRule];

    /// A peer is never suspected before its second heartbeat.
    pub const FIRST_GAP: RemovableRule = RemovableRule::new("first-gap", properties::COMPLETENESS)
        .term("Initial timeout")
        .counterexample(include_str!("../counterexamples/first-gap.json"))
        .title("Start no timeout before the second heartbeat")
        .rule(
            "A node times every peer from its own start, even before it has measured an interval \
             between heartbeats.",
        )
        .omission(
            "{Who} has measured no interval between heartbeats of {peer}, and so starts no timeout \
             for it.",
        )
        .source(
            "Chandra & Toueg, Unreliable failure detectors for reliable distributed systems, JACM \
             1996",
        )
        .hint("Crash a node before it sends its second heartbeat.")
        .needs(&[settings::MODE.is(&["fixed", "adaptive", "phi"])]);

    /// Timeouts are measured on the wall clock, which can be set.
    pub const WALL_CLOCK: RemovableRule = RemovableRule::new("wall-clock", properties::ACCURACY)
        .term("Monotonic clock")
        .counterexample(include_str!("../counterexamples/wall-clock.json"))
        .title("Measure timeouts on the wall clock")
        .rule(
            "A node measures silence on a monotonic clock, which is not affected when the time of \
             day is set.",
        )
        .omission(
            "{Who} suspects {peer} after {silence} of silence on its wall clock, which has jumped \
             by {jump}.",
        )
        .source("Kleppmann, Designing Data-Intensive Applications, 2017, chapter 8")
        .hint("Set a node's clock far ahead between two heartbeats. Try several instants.")
        .faults(&["clocks"])
        .needs(&[settings::MODE.is(&["fixed", "adaptive", "phi"])]);

    /// SWIM suspects a node without indirect probes.
    pub const ASKS_NOBODY: RemovableRule = RemovableRule::new("asks-nobody", properties::ACCURACY)
        .term("Indirect probing")
        .counterexample(include_str!("../counterexamples/asks-nobody.json"))
        .title("Suspect a node without indirect probes")
        .rule(
            "If a ping is not acknowledged in time, a node asks others to probe the target before \
             it suspects it.",
        )
        .omission(
            "{Who} has no ack from {peer}, and suspects it without asking other nodes to probe it.",
        )
        .source("Das, Gupta & Motivala, SWIM, DSN 2002, section 3.1")
        .hint("Cut the link between two nodes, and leave all other links intact.")
        .setup(r#"{ "settings": { "mode": "swim", "beat_ms": 500, "ack_ms": 150 } }"#)
        .faults(&["partitions"])
        .needs(&[settings::MODE.is(&["swim"])]);
);
