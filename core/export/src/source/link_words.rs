//! Reads the parameters of a link, such as `n`, `f` and `loss`, at the top level of a file.
//!
//! Most parameters stand for a single field, and are moved to that field. The others stand for
//! script actions. Those actions are added by the same code that reads links, so a file and a link
//! with the same parameters give the same trace.

use super::spelling::{self, same};
use super::tree::{Content, Entry, Node, check_unique};
use super::{SourceError, shorthands};
use crate::link::names;
use crate::link::query::{self, FAULTS};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::scenario::{Scenario, TOP_LEVEL_FIELDS, top_level};
use serde_json::{Value, json};

/// The objects whose fields a dotted name can set.
const SECTIONS: [&str; 4] = ["settings", "workload", "cast", "latency"];

/// Rewrites the top-level synonyms that mean the same in every system, and lifts the fields of
/// `network` to the top level.
pub(super) fn flatten(root: &mut Node) {
    let mut fields = Vec::new();
    for entry in root.entries_mut().map(std::mem::take).unwrap_or_default() {
        match entry.value.content {
            Content::Object(inner) if same(&entry.key, "network") => fields.extend(inner),
            _ => fields.push(entry),
        }
    }
    for entry in &mut fields {
        if same(&entry.key, "system") {
            entry.key = "protocol".into();
        } else if same(&entry.key, "latency_ms") {
            entry.key = "latency".into();
        } else if same(&entry.key, "duration_ms")
            || shorthands::time(entry, &["duration_ms"]).is_some()
        {
            entry.key = "until".into();
        }
    }
    root.content = Content::Object(fields);
}

/// The parameters of a file that stand for actions.
#[derive(Default)]
pub(super) struct Faults {
    fields: Vec<Entry>,
    /// Whether the author wrote the script. `behaviour` changes only the traitors of a preset.
    has_own_script: bool,
    /// How many actions at the start of the script are a preset's.
    preset_actions: usize,
}

/// Moves each link parameter to its field, and removes and returns the parameters that stand for
/// actions.
pub(super) fn place(root: &mut Node, spec: &'static Spec) -> Result<Faults, SourceError> {
    // Take out every entry that is not a top-level field. An entry that fits nowhere else is put
    // back.
    let is_other = |entry: &mut Entry| spelling::find(&entry.key, TOP_LEVEL_FIELDS).is_none();
    let other_entries = root
        .entries_mut()
        .map(|all| Vec::from_iter(all.extract_if(.., is_other)));
    let mut fields = Vec::new();
    for mut entry in other_entries.unwrap_or_default() {
        let word = spelling::bare(&entry.key).to_owned();
        let name = names::parameter(&word, spec);
        if let Some(name) = name.filter(|name| FAULTS.contains(name)) {
            entry.key = name.into();
            fields.push(entry);
            continue;
        }
        let dotted = word.split_once('.');
        let dotted =
            dotted.and_then(|(section, key)| Some((spelling::find(section, &SECTIONS)?, key)));
        let field = name.and_then(|name| query::field_of(name, spec)).or(dotted);
        let is_moved = field
            .and_then(|(section, key)| move_to(root, section, key, &entry, spec))
            .is_some();
        if let Some(all) = root.entries_mut()
            && !is_moved
        {
            all.push(entry);
        }
    }
    check_unique(&fields)?;
    drop_replaced_sizes(root, spec);
    // Record which part of the script comes from a preset, and which from the author.
    let mut entries = root.entries().iter();
    let script = entries.find(|entry| same(&entry.key, "script"));
    let preset_actions = match script.map(|entry| &entry.value.content) {
        Some(Content::List(actions)) => actions
            .iter()
            .take_while(|action| !action.is_written())
            .count(),
        _ => 0,
    };
    Ok(Faults {
        fields,
        has_own_script: script.is_some_and(|entry| entry.value.is_written()),
        preset_actions,
    })
}

/// Removes those sizes from a preset's `cast` that the author gives by their shorthands.
fn drop_replaced_sizes(root: &mut Node, spec: &Spec) {
    let written = root
        .entries()
        .iter()
        .filter(|entry| entry.value.is_written());
    let roles = written.filter_map(|entry| {
        top_level::find(spelling::find(&entry.key, TOP_LEVEL_FIELDS)?)?.role(spec)
    });
    let replaced = Vec::from_iter(roles.map(|role| spec.roles[role].plural));
    if let Some(membership) = root.get_mut("cast").and_then(Node::entries_mut) {
        membership.retain(|size| size.value.is_written() || !replaced.contains(&&*size.key));
    }
}

/// Adds an entry to a section, where it replaces a preset's value. Returns `None` if the section is
/// not an object.
fn move_to(root: &mut Node, section: &str, key: &str, entry: &Entry, spec: &Spec) -> Option<()> {
    if section == "cast"
        && spec
            .roles
            .iter()
            .any(|role| role.serves && role.plural == key)
    {
        root.entries_mut()?
            .retain(|field| field.key != "nodes" || field.value.is_written());
    }
    let fields = match section {
        "" => root.entries_mut()?,
        _ => shorthands::section(root, section)?,
    };
    fields.retain(|field| field.key != key || field.value.is_written());
    fields.push(Entry::new(key.into(), entry.at, entry.value.clone()));
    Some(())
}

impl Faults {
    /// Adds the actions that these parameters stand for to a scenario, which was read from
    /// `document`.
    pub(super) fn add_to(
        &self,
        mut scenario: Scenario,
        mut document: Value,
    ) -> Result<Scenario, SourceError> {
        // The author's script is taken out, so that the parameters cannot change it. Their actions
        // are appended to it for each validation.
        let authors_script = self
            .has_own_script
            .then(|| std::mem::replace(&mut document["script"], json!([])));
        let field = |name: &str| self.fields.iter().find(|field| field.key == name);
        let given = |name: &str| {
            field(name).map(|field| match &field.value.content {
                Content::List(nodes) if nodes.is_empty() => "0",
                _ => field.value.text().map_or("[…]", spelling::bare),
            })
        };
        let mut preset_part = scenario.clone();
        preset_part.script.truncate(self.preset_actions);
        let is_count = field("f").is_some_and(|entry| entry.value.text().is_some());
        let is_recount = is_count && query::recounts(&preset_part, &given);
        for entry in FAULTS.into_iter().filter_map(field) {
            if is_recount && entry.key == "f" || query::is_void(&entry.key, &given, &document) {
                continue;
            }
            let refuse = |problem: Problem| {
                entry
                    .at
                    .with(Problem::new(&entry.key, &problem.message).lacking(problem.absent))
            };
            apply(&mut document, entry).map_err(refuse)?;
            let mut combined = document.clone();
            let scripts = authors_script
                .iter()
                .chain([&document["script"]])
                .filter_map(Value::as_array);
            combined["script"] = scripts.flatten().cloned().collect();
            scenario = Scenario::from_value(&combined).map_err(refuse)?;
        }
        let changed = if is_recount {
            // The author's own actions are set aside and restored, so that the traitors they add
            // are kept.
            let added = scenario.script.split_off(preset_part.script.len());
            query::recounted(&scenario, &given).map(|mut changed| {
                changed.script.extend(added);
                changed
            })
        } else {
            query::attacked(&scenario, &given)
        };
        changed.map_err(|problem| SourceError {
            position: field(&problem.path).map(|field| field.at),
            problem,
        })
    }
}

/// Applies a parameter as a link does. In a file, `f` may also list its nodes.
fn apply(document: &mut Value, Entry { key, value, .. }: &Entry) -> Result<(), Problem> {
    let (Content::List(nodes), "f") = (&value.content, key.as_str()) else {
        let text = value.text().map_or_else(
            || value.to_value().to_string(),
            |text| text.replace(" %", "%"),
        );
        return query::apply(document, key, spelling::bare(&text));
    };
    // Add as many traitors as the list has, and then put the listed nodes into those last actions.
    query::apply(document, key, &nodes.len().to_string())?;
    let script = document
        .get_mut("script")
        .and_then(Value::as_array_mut)
        .into_iter()
        .flatten();
    for (action, node) in script.rev().zip(nodes.iter().rev()) {
        action["node"] = node.to_value();
    }
    Ok(())
}
