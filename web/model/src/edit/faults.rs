//! Defines how faults are grouped in menus, and the default strength of those that need no form.
//!
//! A node's buttons, the context menu, the *Faults* panel and the table of failure models all read
//! these definitions. A fault's name is its `Fault::title`.

use quorumscope_engine::base::time::Span;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::fault::{Family, Fault, names};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::{t, text};
use serde_json::{Value, json};

/// Slow messages take this many message delays longer, which is more than a timeout.
const SLOW_DELAYS: u64 = 50;
/// The percentage of messages that a lossy node or link loses.
pub(crate) const LOSS_PERCENT: u16 = 50;
const _: () = assert!(LOSS_PERCENT == 50, "the descriptions say \"half\"");
/// What a user's program handles first after a pause, as it would under Node.js.
const PROGRAM_RESUMES_WITH: &str = "timers";

/// A fault of one node that needs no further input.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NodeFault {
    Crash,
    Pause,
    CutOff,
    SlowDown(Span),
    LoseMessages,
}

impl NodeFault {
    /// Returns the script action that applies this fault to a node of `scenario`.
    pub(crate) fn entry(self, NodeId(node): NodeId, scenario: &Scenario) -> Value {
        match self {
            Self::Crash => json!({ "do": "crash", "node": node }),
            Self::Pause if scenario.spec.is_programmable() => {
                json!({ "do": "pause", "node": node, "first": PROGRAM_RESUMES_WITH })
            }
            Self::Pause => json!({ "do": "pause", "node": node }),
            Self::CutOff => json!({ "do": "isolate", "node": node }),
            Self::SlowDown(extra) => json!({ "do": "slow", "from": node, "extra_ms": extra.ms() }),
            Self::LoseMessages => {
                json!({ "do": "omit", "node": node, "per_mille": 10 * LOSS_PERCENT })
            }
        }
    }

    /// Describes the fault's effect in one line.
    pub(crate) fn description(self) -> String {
        match self {
            Self::Crash => t!("It stops until you restart it.").into(),
            Self::Pause => {
                t!("It takes no step until you resume it, and its messages wait.").into()
            }
            Self::CutOff => t!("It keeps running, but reaches no other node.").into(),
            Self::SlowDown(extra) => {
                t!("Its messages take {delay} longer.", delay = duration(extra))
            }
            Self::LoseMessages => t!("Half of the messages it sends are lost.").into(),
        }
    }
}

/// Returns `count` times the mean message delay, rounded to one significant digit.
pub(crate) fn delays(scenario: &Scenario, count: u64) -> Span {
    let micros = scenario.latency.sampled_mean().0 * count;
    // The unit is the place value of the leading digit. Adding half a unit makes the division round
    // to the nearest.
    let unit = 10_u64.pow(micros.ilog10());
    Span((micros + unit / 2) / unit * unit).min(Span::MAX)
}

/// How much longer the messages of a slow node or link take.
pub(crate) fn slowdown(scenario: &Scenario) -> Span {
    delays(scenario, SLOW_DELAYS)
}

/// Returns the name and the initial text of the form field that sets a fault's strength.
pub(crate) fn strength(fault: &Fault, scenario: &Scenario) -> Option<(&'static str, String)> {
    match fault.name {
        names::SLOW => Some(("extra_ms", slowdown(scenario).ms().to_string())),
        names::OMIT => Some(("per_mille", LOSS_PERCENT.to_string())),
        names::PAUSE if scenario.spec.is_programmable() => {
            Some(("first", PROGRAM_RESUMES_WITH.into()))
        }
        _ => None,
    }
}

/// Whether a fault can have an effect in a run.
#[must_use]
pub fn is_offered(fault: &Fault, scenario: &Scenario) -> bool {
    (fault.applies_to)(scenario.spec)
        && (fault.name != names::WEAKEN || scenario.uses_cpu(NodeId(0)))
}

/// Groups the faults under headings: first the common faults, then the rest by failure model.
#[must_use]
pub fn grouped(faults: &[&'static Fault]) -> Vec<(&'static str, Vec<&'static Fault>)> {
    const COMMON: [&str; 7] = [
        names::CRASH,
        names::ISOLATE,
        names::SLOW,
        names::OMIT,
        names::PAUSE,
        names::CORRUPT,
        names::PARTITION,
    ];
    const MODELS: [(Family, &str); 6] = [
        (Family::Node, text!("Crash failures")),
        (Family::Omission, text!("Omission failures")),
        (Family::Timing, text!("Timing failures")),
        (Family::Partition, text!("Network partitions")),
        (Family::Byzantine, text!("Byzantine failures")),
        (Family::Control, text!("Operations")),
    ];
    let common = COMMON
        .iter()
        .filter_map(|name| faults.iter().find(|fault| fault.name == *name));
    let mut groups = vec![(text!("Common faults"), common.copied().collect())];
    for (family, title) in MODELS {
        let in_family = faults
            .iter()
            .filter(|fault| fault.family == family && !COMMON.contains(&fault.name));
        groups.push((title, in_family.copied().collect::<Vec<_>>()));
    }
    groups.retain(|group| !group.1.is_empty());
    groups
}
