//! Improves the messages of validation errors in scenario files.
//!
//! The engine's parser knows only that a field is unknown or invalid. With the file's tree at hand,
//! these hints can say where a misplaced field belongs, which field a synonym stands for, or what
//! form a value should have.

use super::fields::{is_without_unit, paths_of, role};
use super::spelling::same;
use super::tree::{Entry, Node};
use quorumscope_engine::base::json::{clipped, closest, quoted, unknown};
use quorumscope_engine::fault::actions;
use quorumscope_engine::model::parameter::ParameterType;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::TOP_LEVEL_FIELDS;
use quorumscope_engine::{t, text};

/// Common synonyms of field names, as pairs of a field and its synonyms. They differ too much for
/// typo detection to find them.
const SYNONYMS: [(&str, &[&str]); 17] = [
    ("from", &["node"]),
    ("to", &["node"]),
    ("protocol", &["system", "algorithm"]),
    ("cast", &["roles"]),
    ("nodes", &["n", "servers", "replicas", "processes"]),
    ("script", &["actions", "events", "faults", "steps"]),
    (
        "until_ms",
        &["for", "for_ms", "duration", "duration_ms", "end", "end_ms"],
    ),
    ("at_ms", &["time", "time_ms", "start", "start_ms"]),
    ("description", &["comment", "remarks", "story"]),
    ("per_mille", &["probability", "rate", "loss", "percent"]),
    ("content", &["value", "message", "text"]),
    ("starts", &["inputs", "values", "initial_values"]),
    ("bits", &["m"]),
    ("beat_ms", &["period_ms", "heartbeat_ms", "interval_ms"]),
    ("spread_ms", &["offset_ms", "offsets_ms", "skew_ms"]),
    (
        "election_min_ms",
        &["election_timeout", "election_timeout_ms"],
    ),
    (
        "election_max_ms",
        &["election_timeout", "election_timeout_ms"],
    ),
];

/// Returns a better message for the error in the field at `path`, if there is one.
pub(super) fn message(
    root: &Node,
    spec: &'static Spec,
    path: &str,
    entry: &Entry,
) -> Option<String> {
    let Some(expected) = &entry.expected else {
        return misused(spec, path, entry);
    };
    let name = quoted(&clipped(&entry.key));
    let meant = meant(spec, path, &entry.key, expected);
    match meant.as_slice() {
        [] if path.contains('[') => None,
        [] => of_another_system(root, spec, &entry.key).or_else(|| misspelt_word(spec, path)),
        [meant] if same(meant, &entry.key) => Some(t!(
            "unknown field {name} here; it belongs at the top level of the scenario",
            name
        )),
        [meant] => Some(t!(
            "unknown field {name}; did you mean {meant}?",
            name,
            meant = quoted(meant)
        )),
        [one, other, ..] => Some(t!(
            "unknown field {name}; did you mean {one} or {other}?",
            name,
            one = quoted(one),
            other = quoted(other)
        )),
    }
}

/// Returns a better message for an action that lacks a field. The message lists the system's
/// behaviours, or names the stray key that was probably meant.
pub(super) fn missing(
    root: &Node,
    spec: &Spec,
    path: &str,
    entry: Option<&Entry>,
) -> Option<String> {
    let (action, name) = path
        .strip_prefix("script")
        .filter(|_| entry.is_none())?
        .split_once('.')?;
    if name == "behaviour" {
        let names =
            Vec::from_iter(spec.behaviours.iter().map(|behaviour| behaviour.name)).join(", ");
        return Some(t!("is missing: choose one of {names}", names));
    }
    let fields = root.locate("script").1?.value.item(action)?.0.entries();
    let mut stray = Vec::from_iter(fields.iter().filter(|field| field.expected.is_some()));
    // If a time is missing, only the stray keys that look like times are candidates.
    if stray.len() > 1 && name.ends_with("_ms") {
        stray.retain(|field| field.key.ends_with("_ms"));
    }
    match stray[..] {
        [only] if name != "do" && only.expected.as_ref()?.contains(&name) => Some(t!(
            "is missing: did you mean {meant} in place of {name}?",
            meant = quoted(name),
            name = quoted(&clipped(&only.key))
        )),
        _ => None,
    }
}

/// Returns the fields that an unknown key may stand for. `expected` holds the keys that its object
/// accepts.
fn meant(spec: &Spec, path: &str, key: &str, expected: &[&'static str]) -> Vec<String> {
    if let Some(name) = expected.iter().find(|name| is_without_unit(key, name)) {
        return vec![(*name).into()];
    }
    // A stray field of an action or a note is not a misplaced setting.
    let mut paths = if path.contains('[') {
        Vec::new()
    } else {
        paths_of(key, spec)
    };
    if path.starts_with("settings.") && paths.is_empty() && same(key, "n") {
        paths.push("nodes".into());
    }
    if paths.is_empty() {
        let synonyms = SYNONYMS.iter().filter(|(name, words)| {
            expected.contains(name) && words.iter().any(|word| same(word, key))
        });
        paths.extend(synonyms.map(|(name, _)| String::from(*name)));
    }
    paths
}

/// Returns the message for an unknown top-level key, which may be a misspelt setting or link
/// parameter.
fn misspelt_word(spec: &Spec, key: &str) -> Option<String> {
    let parameter_names = spec
        .parameters
        .iter()
        .chain(spec.workload)
        .map(|parameter| parameter.name)
        .filter(|name| !TOP_LEVEL_FIELDS.contains(name));
    let mut words = Vec::from_iter(TOP_LEVEL_FIELDS.iter().copied().chain(parameter_names));
    words.extend(["attack", "behaviour", "loss", "preset", "traitors"]);
    (!key.contains('.')).then(|| unknown(text!("field"), key, &words))
}

/// Returns the message for a field that belongs to another system, if the scenario omits
/// `protocol`.
fn of_another_system(root: &Node, spec: &Spec, key: &str) -> Option<String> {
    let name = quoted(&clipped(key));
    if root.entries().iter().any(|entry| entry.key == "protocol") {
        return None;
    }
    let mut systems = registry::known().into_iter();
    let owner = systems.find(|other| !paths_of(key, other).is_empty());
    let owner = owner.filter(|owner| owner.name != spec.name)?;
    Some(t!(
        "unknown field {name} in {system}, the default protocol; did you mean {meant} with the protocol {owner}?",
        name,
        system = quoted(spec.name),
        meant = quoted(paths_of(key, owner).first()?),
        owner = quoted(owner.name)
    ))
}

/// Returns a message that shows the expected form, for a known field whose value has the wrong
/// shape.
fn misused(spec: &'static Spec, path: &str, entry: &Entry) -> Option<String> {
    match path {
        _ if path.ends_with("].do") => unknown_action(spec, entry.value.text()?),
        "latency" if !entry.value.is_object() => Some(t!(
            "must be a time such as 40, a range such as 20..60, or a latency model such as {example}",
            example = r#"{"model": "constant", "ms": 40}"#
        )),
        _ if path.starts_with("settings.") => size_of_role(spec, entry),
        "script" | "notes" if entry.value.is_object() => Some(
            t!("must be a list: put its items in square brackets, or in YAML begin each with a dash")
                .into(),
        ),
        _ => None,
    }
}

/// Returns the message for an action whose name resembles no known action. The message lists only
/// this system's actions.
fn unknown_action(spec: &'static Spec, name: &str) -> Option<String> {
    let accepted = Vec::from_iter(actions::accepted_by(spec).map(|action| action.name));
    let resembles_none =
        !accepted.contains(&name) && closest(name, &Vec::from_iter(actions::names())).is_none();
    resembles_none.then(|| unknown(text!("action"), name, &accepted))
}

/// Returns the message for a number given to a choice setting that has the name of a role, where
/// the role's size was probably meant.
fn size_of_role(spec: &Spec, entry: &Entry) -> Option<String> {
    let setting = spec
        .parameters
        .iter()
        .find(|parameter| parameter.name == entry.key)?;
    let meant = quoted(&format!("cast.{}", role(&entry.key, spec)?.plural));
    (matches!(setting.value_type, ParameterType::Choice(_)) && entry.value.to_value().is_number())
        .then(|| {
            t!(
                "cannot be this number; for a number of nodes, write {meant}",
                meant
            )
        })
}
