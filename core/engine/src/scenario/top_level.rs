//! The table of a scenario's top-level fields.
//!
//! Links, files, the schema, sweeps, forms, the causes of outcomes and the goals of exercises all
//! read this table.

use super::Scenario;
use super::costs::{BANDWIDTH, PROCESSING};
use super::read::{AT_TOP, short_form};
use crate::base::setters::setters;
use crate::model::spec::Spec;
use crate::model::workload::has_sizes;
use crate::text;
use FieldType::{Count, Flag, Latency, Limit, Number, Section, Seed, System, Text};
use Purpose::{Annotation, Format, Input, SetUp};
use serde_json::Value;

/// How a field's value is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FieldType {
    /// The name of a system.
    System,
    /// The size of a role.
    Count,
    /// A number, in the unit with which the field's name ends.
    Number,
    /// A number, or `unlimited`.
    Limit,
    /// A number or any text.
    Seed,
    /// True or false.
    Flag,
    /// A latency model.
    Latency,
    /// The author's own texts, which stay as typed.
    Text,
    /// An object or a list of objects, with fields of its own.
    Section,
}

/// What part a field plays in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// The field configures the system. It can be the cause of an outcome, and a goal can allow
    /// changing it.
    SetUp,
    /// The field affects the run in another way.
    Input,
    /// The field is only displayed.
    Annotation,
    /// The field describes the document itself.
    Format,
}

/// The declaration of a top-level field.
#[derive(Clone, Copy, Debug)]
pub struct TopLevelField {
    /// The key of the field in a document.
    pub name: &'static str,
    /// How the field's value is written.
    pub value_type: FieldType,
    /// What part the field plays in a run.
    pub purpose: Purpose,
    /// The names of the field's parameter in a link, starting with the usual one.
    pub words: &'static [&'static str],
    /// Other names for the first of `words`.
    pub aliases: &'static [&'static str],
    /// The untranslated label of the field. Empty if the field has none, or the system supplies it.
    pub title: &'static str,
    /// The values that a sweep over this field tries first, unless they depend on the scenario.
    pub sweep: &'static str,
}

const fn field(name: &'static str, value_type: FieldType, purpose: Purpose) -> TopLevelField {
    TopLevelField {
        name,
        value_type,
        purpose,
        words: &[],
        aliases: &[],
        title: "",
        sweep: "",
    }
}

/// All fields, in the order in which YAML is written and a link is applied.
pub static ALL: &[TopLevelField] = &[
    field("version", Number, Format),
    field("title", Text, Annotation),
    field("description", Text, Annotation),
    field("protocol", System, Input)
        .words(&["protocol"])
        .aliases(&["system"]),
    field("nodes", Count, SetUp).words(&["n", "nodes"]),
    field("clients", Count, SetUp).words(&["clients"]),
    field("cast", Section, SetUp),
    field("names", Text, Annotation),
    field(super::names::REQUESTS, Text, Annotation),
    field("seed", Seed, Input).words(&["seed"]),
    field(AT_TOP, Number, SetUp).words(&[AT_TOP]),
    field("latency", Latency, SetUp)
        .words(&["latency"])
        .title(text!("Latency")),
    field("fifo", Flag, SetUp)
        .words(&["fifo"])
        .title(text!("FIFO channels"))
        .sweep("false,true"),
    field(PROCESSING, Number, SetUp)
        .words(&[PROCESSING])
        .aliases(&["processing", "processing_time"])
        .title(text!("Processing time"))
        .sweep("0..2:0.1"),
    field(BANDWIDTH, Limit, SetUp)
        .words(&[BANDWIDTH])
        .aliases(&["bandwidth"])
        .title(text!("Uplink bandwidth"))
        .sweep("1,2,5,10,25,50,100"),
    field("workload", Section, SetUp),
    field("settings", Section, SetUp),
    field("until_ms", Number, SetUp)
        .words(&["until"])
        .aliases(&["until_ms"]),
    field("script", Section, Input),
    field("notes", Section, Annotation),
    field(super::code::FIELD, Text, Input),
    field("$schema", Text, Format),
];

/// The names of all fields. Using this list links nothing else from the table.
pub const TOP_LEVEL_FIELDS: &[&str] = &{
    let mut names = [""; ALL.len()];
    let mut at = 0;
    while at < names.len() {
        names[at] = ALL[at].name;
        at += 1;
    }
    names
};

/// Finds the field with this name, link parameter or alias.
#[must_use]
pub fn find(name: &str) -> Option<&'static TopLevelField> {
    ALL.iter().find(|field| {
        field.name == name || field.words.contains(&name) || field.aliases.contains(&name)
    })
}

/// Returns the dotted path at which a system's documents hold a field. For example, `nodes` may be
/// written inside `cast`.
#[must_use]
pub fn written_path(path: &str, spec: &Spec) -> String {
    let main = spec.main_role();
    match spec.roles.get(main) {
        Some(role) if path == "nodes" && short_form(spec, main).is_none() => {
            ["cast.", role.plural].concat()
        }
        _ => path.into(),
    }
}

impl TopLevelField {
    setters! {
            words: &'static [&'static str],
            aliases: &'static [&'static str],
            title: &'static str,
            sweep: &'static str,
    }

    /// Returns the index of the role whose size this field gives, if any.
    #[must_use]
    pub fn role(&self, spec: &Spec) -> Option<usize> {
        match self.name {
            "nodes" => Some(spec.main_role()),
            name => (0..spec.roles.len()).find(|index| short_form(spec, *index) == Some(name)),
        }
    }

    /// Returns whether a system accepts this field.
    #[must_use]
    pub fn applies_to(&self, spec: &Spec) -> bool {
        match self.name {
            AT_TOP => spec
                .parameters
                .iter()
                .any(|parameter| parameter.name == AT_TOP),
            BANDWIDTH => has_sizes(spec.workload),
            super::code::FIELD => spec.is_programmable(),
            super::names::REQUESTS => spec.numbers_requests,
            _ => self.value_type != Count || self.role(spec).is_some(),
        }
    }

    /// Returns the field's value in a scenario, even if documents leave it out, or `null` if it has
    /// none.
    #[must_use]
    pub fn value_in(&self, scenario: &Scenario) -> Value {
        if let Some(role) = self.role(scenario.spec) {
            return scenario.membership.count(role).into();
        }
        // A document leaves some fields out when they are off, unlimited or zero.
        match (scenario.to_value()[self.name].take(), self.value_type) {
            (Value::Null, Flag) => false.into(),
            (Value::Null, Limit) => "unlimited".into(),
            (Value::Null, Number) if self.name != AT_TOP => 0.into(),
            (value, _) => value,
        }
    }
}
