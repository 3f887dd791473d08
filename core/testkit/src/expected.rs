//! Reads what the generic tests expect of a system, from `tests/expected.json` in the system's
//! crate.
//!
//! The generic tests run on every system, and this file is where a system declares how it differs
//! from the rest. The file is read at run time, so an edit needs no rebuild. Every field is
//! optional.

use crate::channels::with;
use serde::Deserialize;
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;
use std::io::ErrorKind;
use std::path::Path;

/// The expectations for one system. Properties are listed in the order of the system's `Spec`.
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Expected {
    /// The properties that the default algorithm or architecture does not provide, by design.
    pub not_guaranteed: Vec<String>,
    /// The guaranteed properties for which the default run has no evidence.
    pub unchecked_without_faults: Vec<String>,
    /// The properties that are checked even if all servers are down from the start.
    pub checked_without_servers: Vec<String>,
    /// Whether the channels are FIFO by default.
    pub fifo: bool,
    /// Whether the system gives its nodes names of its own.
    pub names_nodes: bool,
    /// Whether the quorums are sized for Byzantine faults.
    pub byzantine_quorums: bool,
    /// Whether the number of Byzantine nodes is among the system's first settings.
    pub byzantine_setting_first: bool,
    /// The message delays of one consensus decision, by cluster size.
    pub decision_delays: BTreeMap<u16, f64>,
    /// The fields of further configurations to test. See [`configurations`].
    variants: Vec<Value>,
    /// Scenarios with a message kind, rule or claim that presets and random scenarios miss.
    pub rare_scenarios: Vec<Value>,
    /// For random scenarios, a valid value of each text parameter that has a syntax.
    pub text_samples: Map<String, Value>,
    /// The offered faults that need not change any run, each with the reason.
    pub ineffective_faults: BTreeMap<String, String>,
    /// The inputs that apply without a warning, although the contract test would see no run change,
    /// each with the reason. `NAME under SETTING` means only the other values of that setting.
    pub inputs_without_trace: BTreeMap<String, String>,
    /// The length of an exported run, if two seconds have too many messages for some format.
    pub export_until_ms: Option<u64>,
    /// The objects in a node's `state` whose keys are data, and so are not documented.
    pub opaque_state: Vec<String>,
    /// Whether chance alone can violate a property, so that a search counts only guarantees.
    pub probabilistic_safety: bool,
    /// Whether a short search must cause a change of leader.
    pub search_changes_leader: bool,
    /// Whether the quick tier searches for a counterexample of each removable rule.
    pub quick_counterexamples: bool,
    /// The removable rules whose counterexamples need clock faults or membership changes.
    pub rules_with_complex_faults: Vec<String>,
    /// The terms of consensus, such as "vote", that the system's narration may use.
    pub consensus_terms: Vec<String>,
    /// The terms that another system may use only if it lists them too.
    pub reserved_terms: Vec<String>,
    /// Whether some preset goes without news for so long that the caption shows a finer level.
    pub needs_finer_captions: bool,
    /// For each experiment that the system's opening run does not lead to, a preset that offers it.
    pub experiment_presets: BTreeMap<String, String>,
    /// What the caption says when playback rests at the outcome, if that is not the number of
    /// answered requests. Each pair has a condition and a phrase about the finished run, and the
    /// phrase has its queries in `{{ }}`.
    pub conclusions: Vec<(String, String)>,
    /// A phrase from the legend of the system's illustration, if it has one.
    pub legend: Option<String>,
    /// The system's load in the benchmark `scaling`.
    pub scaling: Scaling,
}

/// A load that keeps a system busy for any duration.
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Scaling {
    /// The fields of the scenario that do not depend on the duration.
    pub fields: Map<String, Value>,
    /// The count that grows with the duration: its object, its name, and its value for ten seconds.
    pub grows: Option<(String, String, u64)>,
    /// The script actions that repeat every second.
    pub each_second: Vec<Value>,
    /// Whether a single lost message would end the system's work.
    pub needs_every_message: bool,
}

/// Returns the expectations for the system with this name, or the defaults if it has no file.
///
/// # Panics
/// If the file is invalid.
#[must_use]
pub fn expected(system: &str) -> Expected {
    let systems = Path::new(env!("CARGO_MANIFEST_DIR")).with_file_name("systems");
    let path = systems.join(system).join("tests/expected.json");
    let parsed = match std::fs::read_to_string(&path) {
        Ok(text) => serde_json::from_str(&text).map_err(Into::into),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(Expected::default()),
        Err(error) => Err(error),
    };
    parsed.unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Returns the documents of a system's default scenario and of its `variants`. The variants are the
/// configurations whose channels, roles or picture differ from the default.
#[must_use]
pub fn configurations(system: &str) -> Vec<Value> {
    let variants = std::iter::once(json!({})).chain(expected(system).variants);
    variants
        .map(|fields| with(fields, &json!({ "protocol": system })))
        .collect()
}
