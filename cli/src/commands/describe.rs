//! `quorumscope describe`: what a system says about itself, for people or for programs.

use super::{Outcome, print};
use quorumscope_core::engine::base::time::Span;
use quorumscope_core::engine::model::knob::{self, Knob, KnobType, filled};
use quorumscope_core::engine::model::spec::Spec;
use quorumscope_core::engine::scenario::write_value;
use quorumscope_core::engine::text::language::t;
use quorumscope_core::engine::text::template::capital;
use quorumscope_core::systems;
use serde_json::{Value, json};
use std::process::ExitCode;

#[derive(clap::Args)]
pub(crate) struct Args {
    /// The system to describe; omit it to list all systems
    #[arg(value_name = "SYSTEM")]
    system: Option<String>,
    /// Print JSON: one object for each system
    #[arg(long)]
    json: bool,
}

impl Args {
    pub(super) fn perform(self) -> Outcome {
        let known = systems::known();
        let Some(name) = &self.system else {
            print(|out| {
                known.iter().try_for_each(|spec| match self.json {
                    true => writeln!(out, "{}", as_json(spec)),
                    false => writeln!(out, "{}  {}", spec.name, t(spec.title)),
                })
            })?;
            return Ok(ExitCode::SUCCESS);
        };
        let names: Vec<&str> = known.iter().map(|spec| spec.name).collect();
        let unknown = || {
            format!(
                "unknown system \"{name}\"; choose from {}",
                names.join(", ")
            )
        };
        let spec = systems::find(name).ok_or_else(unknown)?;
        print(|out| match self.json {
            true => writeln!(out, "{:#}", as_json(spec)),
            false => write!(out, "{}", as_text(spec)),
        })?;
        Ok(ExitCode::SUCCESS)
    }
}

/// Everything by its identifier, with its display name and description.
fn as_json(spec: &'static Spec) -> Value {
    let roles = spec.roles.iter().map(|role| {
        json!({ "name": role.name, "title": capital(t(role.noun())), "plural": role.plural,
            "least": role.bounds.0, "most": role.bounds.1, "usual": role.usual, "asks": role.asks,
            "serves": role.serves, "corruptible": role.corruptible })
    });
    let behaviours = spec.behaviours.iter().map(|one| {
        let by = spec.roles.iter().filter(|role| role.allows(one.by));
        json!({ "name": one.name, "title": t(one.title), "says": t(one.says),
            "knobs": knobs(spec, one.knobs), "by": by.map(|role| role.name).collect::<Value>() })
    });
    let kinds = spec
        .kinds
        .iter()
        .map(|kind| json!({ "name": kind.name, "title": t(kind.title), "says": t(kind.story) }));
    let rules = spec.rules.iter().map(|rule| {
        let mut entry = json!(rule);
        entry["says"] = t(rule.says).into();
        entry
    });
    let stages = spec.stages.iter().map(|one| {
        json!({ "name": one.name, "title": capital(t(spec.word(one.name))), "says": t(one.says),
            "firm": one.firm })
    });
    let promises = spec.promises.iter().map(|one| {
        json!({ "name": one.name, "title": spec.property_title(one.name), "says": t(one.says),
            "source": one.source })
    });
    let metrics = systems::metrics_of(spec.name)
        .iter()
        .map(|one| json!({ "name": one.name, "title": t(one.title), "says": t(one.says) }));
    json!({
        "name": spec.name, "title": t(spec.title), "says": t(spec.says), "source": spec.source,
        "roles": roles.collect::<Value>(),
        "settings": knobs(spec, spec.knobs),
        "workload": knobs(spec, spec.workload),
        "kinds": kinds.collect::<Value>(),
        "rules": rules.collect::<Value>(),
        "stages": stages.collect::<Value>(),
        "promises": promises.collect::<Value>(),
        "behaviours": behaviours.collect::<Value>(),
        "disks": spec.disk_names().collect::<Value>(),
        "metrics": metrics.collect::<Value>(),
    })
}

fn knobs(spec: &'static Spec, knobs: &[Knob]) -> Value {
    let entry = |knob: &Knob| {
        let mut entry =
            json!({ "name": knob.name, "says": t(knob.says), "takes": takes(spec, knob) });
        if !knob.title.is_empty() {
            entry["title"] = t(knob.title).into();
        }
        if let Some(choices) = choices(spec, knob) {
            entry["choices"] = choices;
        }
        if let Some(usual) = usual(knob, knobs) {
            entry["usual"] = usual;
        }
        if !knob.breaks.is_empty() {
            entry["breaks"] = t(knob.breaks).into();
        }
        let from = follows(knob, knobs);
        if !from.is_empty() {
            entry["follows"] = json!(from);
        }
        entry
    };
    knobs.iter().map(entry).collect()
}

/// The values of a knob that is a choice, each with its display name.
fn choices(spec: &Spec, knob: &Knob) -> Option<Value> {
    let entry = |name: &str| {
        let title = match (knob.takes, spec.title_of(name)) {
            (KnobType::Answer | KnobType::Disk, Some(title)) => t(title).to_owned(),
            _ => spec.choice_label(knob.name, name),
        };
        json!({ "name": name, "title": title })
    };
    let is_choice = matches!(
        knob.takes,
        KnobType::Choice(_) | KnobType::Answer | KnobType::Disk
    );
    let is_choice = is_choice && knob.takes != KnobType::TEXT;
    is_choice.then(|| spec.names(knob.takes).into_iter().map(entry).collect())
}

/// What a knob takes, in words.
fn takes(spec: &Spec, knob: &Knob) -> String {
    match knob.takes {
        KnobType::Node(_) => "a node".into(),
        KnobType::NodeOrAll => "a node, or null for all".into(),
        KnobType::Nodes => "a list of nodes".into(),
        KnobType::Members => "a list of server nodes".into(),
        KnobType::Groups => "lists of nodes".into(),
        KnobType::Paths => "a list of paths, each a list of different nodes".into(),
        KnobType::Span => "milliseconds".into(),
        KnobType::Period => "milliseconds, more than 0".into(),
        KnobType::Number { min, max } => format!("{min} to {max}"),
        KnobType::SEQUENCES => {
            "lists of up to 100 numbers from 1 to 65535, or digit strings".into()
        }
        KnobType::Numbers { min, max } => format!("{min} to {max}, or a list of such numbers"),
        KnobType::Votes => "1 to the number of server nodes".into(),
        KnobType::Kinds => "a list of message kinds".into(),
        KnobType::Flag => "true or false".into(),
        KnobType::TEXT => "a text".into(),
        takes => spec.names(takes).join(", "),
    }
}

/// What holds where all of these are left out, as documents spell it.
fn usual(knob: &Knob, knobs: &[Knob]) -> Option<Value> {
    knob.default(&filled(knobs))
        .map(|usual| write_value(&usual))
}

/// Which of the others a knob follows from where it is left out: those that change it.
fn follows(knob: &Knob, knobs: &[Knob]) -> Vec<&'static str> {
    let usual = filled(knobs);
    let changes = |other: &&Knob| {
        let mut changed = usual.clone();
        let value = usual.0.get(other.name).and_then(another);
        changed.0.extend(value.map(|value| (other.name, value)));
        knob.default(&changed) != knob.default(&usual)
    };
    let those = knobs.iter().filter(changes);
    those.map(|other| other.name).collect()
}

/// A value unlike this one.
fn another(value: &knob::Value) -> Option<knob::Value> {
    Some(match value {
        knob::Value::Number(number) => knob::Value::Number(number + 1),
        knob::Value::Span(span) => knob::Value::Span(Span(span.0 + 1)),
        knob::Value::Flag(flag) => knob::Value::Flag(!flag),
        _ => return None,
    })
}

/// The same for people: a line for each name.
fn as_text(spec: &'static Spec) -> String {
    let described = as_json(spec);
    let mut text = format!("{}: {}\n{}\n", t(spec.title), t(spec.says), spec.source);
    for (part, entries) in described.as_object().into_iter().flatten() {
        let entries = entries.as_array().filter(|entries| !entries.is_empty());
        let Some(entries) = entries else {
            continue;
        };
        text += &format!("\n{}\n", heading(part));
        text.extend(entries.iter().map(|entry| format!("  {}\n", line(entry))));
    }
    text
}

/// The heading for a field of the JSON form.
fn heading(field: &str) -> &str {
    match field {
        "behaviours" => "Byzantine behaviours",
        "disks" => "disk states after a restart",
        "kinds" => "message kinds",
        "promises" => "properties",
        other => other,
    }
}

/// An identifier with its display name and description, then a line for each of its choices.
fn line(entry: &Value) -> String {
    let text = |field: &str| entry[field].as_str();
    let Some(name) = text("name") else {
        return entry.as_str().unwrap_or_default().to_owned();
    };
    let from = entry["follows"].as_array().map(|from| {
        let from = from.iter().filter_map(Value::as_str);
        format!(", derived from {}", from.collect::<Vec<_>>().join(", "))
    });
    let from = from.unwrap_or_default();
    let given = match (text("takes"), &entry["usual"], &entry["least"]) {
        (Some(takes), Value::Null, _) => format!(" ({takes})"),
        (Some(takes), usual, _) => format!(" ({takes}; default {usual}{from})"),
        (None, usual, Value::Number(least)) => {
            format!(" ({least} to {}; default {usual})", entry["most"])
        }
        _ => String::new(),
    };
    let says = text("says").map(|says| format!(": {says}"));
    let title = text("title").map(|title| format!(" \"{title}\""));
    let (title, says) = (title.unwrap_or_default(), says.unwrap_or_default());
    let choices = entry["choices"].as_array().into_iter().flatten();
    let mut lines = vec![format!("{name}{title}{given}{says}")];
    lines.extend(choices.map(line));
    let knobs = entry["knobs"].as_array().into_iter().flatten();
    lines.extend(knobs.map(|knob| line(knob).replace('\n', "\n  ")));
    lines.join("\n    ")
}
