//! What the generic tests expect of a system, from `tests/expected.json` in its crate.
//!
//! The file is read at run time, so an edit needs no rebuild. Every field is optional.

use crate::channels::with;
use serde::Deserialize;
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;
use std::io::ErrorKind;
use std::path::Path;

/// The expectations of one system. Properties are listed in the order of its `Spec`.
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Expected {
    /// The properties that its default algorithm or architecture does not provide by design.
    pub not_guaranteed: Vec<String>,
    /// The guaranteed properties for which its default run has no evidence.
    pub unchecked_without_faults: Vec<String>,
    /// The properties that are checked even if all servers are down from the start.
    pub checked_without_servers: Vec<String>,
    /// Whether its channels are FIFO by default.
    pub fifo: bool,
    /// Whether it gives its nodes names of its own.
    pub names_nodes: bool,
    /// Whether its quorums are sized for Byzantine faults.
    pub byzantine_quorums: bool,
    /// Whether the number of Byzantine nodes is among its first settings.
    pub byzantine_setting_first: bool,
    /// The message delays of one consensus decision, by cluster size.
    pub decision_delays: BTreeMap<u16, f64>,
    /// See [`configurations`].
    variants: Vec<Value>,
    /// Scenarios with a message kind, rule or claim that presets and random scenarios miss.
    pub rare_scenarios: Vec<Value>,
    /// For random scenarios, a valid value of each text parameter that has a syntax.
    pub text_samples: Map<String, Value>,
    /// The offered faults that need not change any run, each with the reason.
    pub ineffective_faults: BTreeMap<String, String>,
    /// The inputs that apply without a warning, although the contract test would see no run change;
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
    /// The terms of consensus, such as "vote", that its narration may use.
    pub consensus_terms: Vec<String>,
    /// The terms that a system may use only if it lists them too.
    pub reserved_terms: Vec<String>,
    /// Whether some preset goes without news for so long that the caption shows a finer level.
    pub needs_finer_captions: bool,
    /// For each experiment that its opening run does not lead to, a preset that offers it.
    pub experiment_presets: BTreeMap<String, String>,
    /// What the caption says at rest, if not how many requests were answered: pairs of a condition
    /// and a phrase. Both are about the finished run, and the phrase has its queries in `{{ }}`.
    pub conclusions: Vec<(String, String)>,
    /// A phrase from the legend of its illustration, if it has one.
    pub legend: Option<String>,
    /// Its load in the benchmark `scaling`.
    pub scaling: Scaling,
}

/// A load that keeps a system busy for any duration.
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Scaling {
    /// The fields of the scenario that do not depend on the duration.
    pub fields: Map<String, Value>,
    /// The count that does: its object, its name, and its value for ten seconds.
    pub grows: Option<(String, String, u64)>,
    /// The script actions that repeat every second.
    pub each_second: Vec<Value>,
    /// Whether one lost message would end its work.
    pub needs_every_message: bool,
}

/// The expectations of the system with this name; the defaults if it has no file.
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

/// The documents of a system's default scenario and of its `variants`: the configurations whose
/// channels, roles or picture differ from the default.
#[must_use]
pub fn configurations(system: &str) -> Vec<Value> {
    let all = std::iter::once(json!({})).chain(expected(system).variants);
    all.map(|fields| with(fields, &json!({ "protocol": system })))
        .collect()
}
