//! Builds the sections that `describe` prints for a system.
//!
//! Each function turns one kind of declaration, such as the settings or the message kinds, into a
//! [`Section`]. The sections about what a scenario can contain come first, followed by the sections
//! about what a run reports.

use super::outline::{Entry, Section};
use crate::reference::actions::{NODE_WORDS, accepted, accepted_fields, example, note};
use crate::reference::latency::{LatencyField, MODELS, Model};
use crate::reference::parameters::{default_and_meaning, derived_from, says_more, type_of};
use crate::reference::removable;
use crate::reference::rules::{legend, sentence};
use crate::reference::top_level::MAIN_FIELDS;
use quorumscope_engine::fault::{Behaviour, Fault};
use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::network::latency::KNOWN_REGIONS;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::{Scenario, action_from_value};
use quorumscope_engine::text::language::t;
use quorumscope_engine::text::template::capital;
use serde_json::Value;

/// Returns all sections that have at least one entry for this system.
pub(super) fn system_sections(spec: &'static Spec) -> Vec<Section> {
    let mut sections = vec![
        file(spec),
        membership(spec),
        settings(spec),
        removable_rules(spec),
        workload(spec),
        latency(),
        actions(spec),
        behaviours(spec),
        kinds(spec),
        properties(spec),
        metrics(spec),
        rules(spec),
        stages(spec),
    ];
    sections.retain(|section| !section.entries.is_empty());
    sections
}

fn section(
    topics: &'static [&'static str],
    heading: &'static str,
    introduction: &str,
    entries: impl Iterator<Item = Entry>,
) -> Section {
    Section {
        topics,
        heading,
        introduction: vec![introduction.into()],
        entries: entries.collect(),
    }
}

/// Builds an entry. The title is omitted if it only repeats the identifier.
fn entry(name: &'static str, title: &str, description: &str) -> Entry {
    Entry {
        name,
        summary: if says_more(title, name) {
            format!(" \"{title}\"")
        } else {
            String::new()
        },
        paragraphs: vec![description.into()],
        fields: Vec::new(),
        remarks: Vec::new(),
    }
}

/// Adds a remark that cites `source`, unless the source is empty.
fn cited(mut entry: Entry, source: &str) -> Entry {
    if !source.is_empty() {
        let source = source.trim_end_matches('.');
        entry.remarks.push(format!("Source: {source}."));
    }
    entry
}

/// Formats a type with its default, such as `ms; default: 400` or `node; required`.
fn type_and_default(type_name: &str, default: Option<&str>) -> String {
    let default = default.map_or("required".into(), |default| format!("default: {default}"));
    format!("{type_name}; {default}").replace('`', "")
}

/// Returns two texts for a parameter: its type and default, and its meaning. `siblings` are the
/// parameters from which the default may be derived.
fn parameter_texts(spec: &Spec, parameter: &Parameter, siblings: &[Parameter]) -> (String, String) {
    let (default, meaning) = default_and_meaning(parameter, siblings);
    let mut facts = type_and_default(&type_of(spec, parameter), default.as_deref());
    let sources = derived_from(parameter, siblings);
    if !sources.is_empty() {
        facts += &format!(", derived from {}", sources.join(", "));
    }
    (facts, meaning)
}

fn setting(spec: &Spec, parameter: &Parameter, siblings: &[Parameter]) -> Entry {
    let (facts, meaning) = parameter_texts(spec, parameter, siblings);
    let mut entry = entry(parameter.name, t(parameter.title), &meaning);
    entry.summary += &format!(": {facts}");
    if !parameter.voids_guarantees.is_empty() {
        entry
            .remarks
            .push("It voids the system's guarantees.".into());
    }
    entry
}

fn fields(spec: &Spec, parameters: &[Parameter]) -> Vec<(&'static str, String)> {
    let field = |parameter: &Parameter| {
        let (facts, meaning) = parameter_texts(spec, parameter, parameters);
        (parameter.name, format!("{facts}. {meaning}"))
    };
    parameters.iter().map(field).collect()
}

/// Describes the top-level fields of a scenario file.
fn file(spec: &'static Spec) -> Section {
    let defaults = Scenario::of(spec).to_value();
    let fields = MAIN_FIELDS.into_iter();
    let fields = fields.filter(|(name, _)| *name != "workload" || !spec.workload.is_empty());
    let entries = fields.map(|(name, description)| Entry {
        summary: match &defaults[name] {
            _ if name == "protocol" => format!(": {}", spec.name),
            Value::Number(default) => format!(": default {default}"),
            _ => String::new(),
        },
        ..entry(name, "", description)
    });
    let introduction = "The top-level fields of a scenario in YAML or JSON. All but `protocol` \
        can be left out.";
    section(
        &["file", "scenario"],
        "Scenario file",
        introduction,
        entries,
    )
}

/// Describes the system's roles, with the node numbers that each role has by default.
fn membership(spec: &Spec) -> Section {
    let membership = Membership::with_default_counts(spec.roles);
    let entries = membership.role_ranges().map(|(role, nodes)| {
        let short = |node| membership.short(NodeId(node));
        let first_node = nodes.start;
        let last_node = nodes.end.saturating_sub(1);
        let numbers = match nodes.len() {
            0 => "By default there are none.".into(),
            1 => format!(
                "By default node {first_node}, shown as {}.",
                short(first_node)
            ),
            _ => format!(
                "By default nodes {first_node} to {last_node}, shown as {} to {}.",
                short(first_node),
                short(last_node)
            ),
        };
        let mut entry = entry(role.plural, &capital(t(role.nouns())), &numbers);
        let (min, max) = role.bounds;
        let default = role.default_count;
        entry.summary += &if min == max {
            format!(": always {min}")
        } else {
            format!(": {min} to {max}; default: {default}")
        };
        entry
    });
    let roles = spec.roles.iter();
    let counts = roles.map(|role| format!("{}: {}", role.plural, role.default_count));
    let introduction = format!(
        "The fields of `cast`: how many nodes have each role. Nodes are numbered from 0, in the \
         order below. Example: `cast: {{ {} }}`.",
        counts.collect::<Vec<_>>().join(", ")
    );
    section(&["cast", "roles"], "Roles", &introduction, entries)
}

fn settings(spec: &Spec) -> Section {
    let parameters = spec.parameters;
    let entries = parameters
        .iter()
        .map(|parameter| setting(spec, parameter, parameters));
    let introduction = "The fields of `settings`. Times are milliseconds (ms) of simulated time.";
    section(&["settings"], "Settings", introduction, entries)
}

fn removable_rules(spec: &Spec) -> Section {
    let entries = registry::system(spec.name)
        .removable()
        .iter()
        .map(|rule| Entry {
            paragraphs: Vec::new(),
            fields: removable::fields(spec, rule),
            ..entry(rule.name, t(rule.title), "")
        });
    let topics = &["broken", "removable"];
    section(
        topics,
        "Removable rules",
        &removable::introduction(),
        entries,
    )
}

fn workload(spec: &Spec) -> Section {
    let parameters = spec.workload;
    let entries = parameters
        .iter()
        .map(|parameter| setting(spec, parameter, parameters));
    let introduction = "The fields of `workload`: the requests that clients issue.";
    section(&["workload"], "Workload", introduction, entries)
}

fn latency() -> Section {
    let field = |field: &LatencyField| {
        let facts = type_and_default(field.takes.in_words(), field.default);
        (field.name, format!("{facts}. {}", field.description))
    };
    let model = |model: &Model| {
        let regions = format!("Built-in regions: {}.", KNOWN_REGIONS.join(", "));
        Entry {
            fields: model.fields.iter().map(field).collect(),
            remarks: Vec::from_iter((model.name == "regions").then_some(regions)),
            ..entry(model.name, "", model.description)
        }
    };
    let introduction = "`latency` names a `model` for the one-way delay of messages, beside that \
        model's fields. Example: `latency: { model: uniform, min_ms: 20, max_ms: 60 }`.";
    let entries = MODELS.iter().map(model);
    section(&["latency"], "Latency models", introduction, entries)
}

/// Describes the script actions that the system accepts. An example is shown only if it is valid
/// for this system.
fn actions(spec: &'static Spec) -> Section {
    let scenario = Scenario::of(spec);
    let is_accepted = |example: &&str| {
        let value = serde_json::from_str(example);
        value.is_ok_and(|value| action_from_value(&value, &scenario, "").is_ok())
    };
    let action = |action: &Fault| {
        let mut entry = entry(action.name, t(action.title), t(action.description));
        entry.fields = fields(spec, &accepted_fields(spec, action));
        if action.has_duration {
            let description = "ms; default: never. When it ends.";
            entry.fields.push(("until_ms", description.into()));
        }
        entry.remarks.extend(note(action).map(String::from));
        let example = example(action).filter(is_accepted);
        entry
            .remarks
            .extend(example.map(|one| format!("Example: {one}")));
        entry
    };
    let introduction = "The entries of the list `script`. Each has `do` (the name of an action), \
        `at_ms` (when it happens; default 0) and the action's own fields.";
    let topics = &["actions", "script", "faults"];
    let entries = accepted(spec).map(action);
    let mut section = section(topics, "Script actions", introduction, entries);
    section.introduction.push(node_references(spec));
    section
}

/// Returns the paragraph that explains how a script can refer to nodes.
fn node_references(spec: &Spec) -> String {
    let applies = |(word, _): &&(&str, &str)| *word == "crashed" || spec.words.leads.is_some();
    let words = NODE_WORDS.iter().filter(applies);
    let words = words.map(|(word, meaning)| format!("\"{word}\" ({meaning})"));
    format!(
        "A node is given by its number, its display name, a name from `names`, or a role that has \
         one node. In a list of nodes, a field of `cast` stands for all nodes of that role. These \
         words are resolved when the action runs: {}.",
        words.collect::<Vec<_>>().join(", ")
    )
}

fn behaviours(spec: &Spec) -> Section {
    let behaviour = |one: &&Behaviour| {
        let mut entry = entry(one.name, t(one.title), t(one.description));
        entry.fields = fields(spec, one.parameters);
        let capable_roles = spec.roles.iter();
        let capable_roles = capable_roles.filter(|role| role.corruptible && role.allows(one.by));
        let capable_roles: Vec<&str> = capable_roles.map(|role| role.plural).collect();
        entry.summary += &format!(": for {}", capable_roles.join(", "));
        entry
    };
    let mut introduction = String::from(
        "The values of `behaviour` in the action `corrupt`. A behaviour's fields go into the same \
         script entry.",
    );
    if !spec.why_no_false_messages.is_empty() {
        introduction += &format!(
            " None of them forges messages: {}.",
            t(spec.why_no_false_messages)
        );
    }
    let topics = &["behaviours", "behaviors", "byzantine"];
    let entries = spec.behaviours.iter().map(behaviour);
    section(topics, "Byzantine behaviours", &introduction, entries)
}

fn kinds(spec: &Spec) -> Section {
    let entries = spec.kinds.iter().map(|kind| {
        let purpose = format!("{}.", capital(t(kind.description)));
        entry(kind.name, t(kind.title), &purpose)
    });
    let introduction = "The values of `kinds` in script actions, and of `messages` in a report.";
    section(
        &["messages", "kinds"],
        "Message kinds",
        introduction,
        entries,
    )
}

fn properties(spec: &Spec) -> Section {
    let entries = spec.properties.iter().map(|property| {
        let entry = entry(
            property.name,
            &spec.property_title(property.name),
            t(property.description),
        );
        cited(entry, property.source)
    });
    let introduction = "Each run is checked against these, and its report gives the verdicts.";
    section(&["properties"], "Properties", introduction, entries)
}

fn metrics(spec: &Spec) -> Section {
    let entries = registry::system(spec.name).metrics().iter();
    let entries = entries.map(|metric| entry(metric.name, t(metric.title), t(metric.description)));
    let introduction = "The fields of `metrics` in a report.";
    section(&["metrics"], "Metrics", introduction, entries)
}

fn rules(spec: &Spec) -> Section {
    let entries = spec.rules.iter().map(|rule| {
        let entry = entry(
            rule.name,
            spec.rule_term(rule.name),
            &sentence(spec, rule.description, ""),
        );
        cited(entry, rule.source)
    });
    let legend = legend(spec, "");
    let introduction = format!("The protocol steps that a trace records by name.{legend}");
    section(&["rules"], "Rules", &introduction, entries)
}

fn stages(spec: &Spec) -> Section {
    let entries = spec.stages.iter().map(|stage| {
        let title = capital(t(spec.word(stage.name)));
        entry(stage.name, &title, &sentence(spec, stage.description, ""))
    });
    let introduction = "The stages that a trace records for a value at a node. Single letters \
        stand for numbers.";
    section(&["stages"], "Stages", introduction, entries)
}
