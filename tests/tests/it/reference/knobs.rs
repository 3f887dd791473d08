//! Describes a knob (a setting, or a field of an action): its type, default and meaning.

use super::markdown::{code, codes, commas, plain, table};
use quorumscope_core::engine::model::knob::{
    DefaultValue, Knob, KnobType, MOST_CHARACTERS, NodeFilter, filled,
};
use quorumscope_core::engine::model::spec::Spec;
use quorumscope_core::engine::scenario::write_value;
use quorumscope_core::engine::text::template::capital;

/// The values that a knob accepts.
pub(super) fn type_of(spec: &Spec, knob: &Knob) -> String {
    let unit = match knob.name.ends_with("per_mille") {
        true => "thousandths",
        false => "integer",
    };
    match knob.takes {
        KnobType::Node(NodeFilter::Any) => "node".into(),
        KnobType::Node(NodeFilter::Corruptible) => "node that can be Byzantine".into(),
        KnobType::Node(NodeFilter::Serving) => "server node".into(),
        KnobType::Node(NodeFilter::Asking) => "client node".into(),
        KnobType::NodeOrAll => "node, or `null` for all".into(),
        KnobType::Nodes => "list of nodes".into(),
        KnobType::Members => "list of server nodes".into(),
        KnobType::Groups => "list of disjoint lists of nodes".into(),
        KnobType::Paths => "list of paths, each a list of distinct nodes".into(),
        KnobType::Span => "ms".into(),
        KnobType::Period => "ms, more than 0".into(),
        KnobType::Number { min, max } => format!("{unit}, {min} to {max}"),
        KnobType::SEQUENCES => "list of sequences, each a list of up to 100 integers from 1 to \
            65535, or one integer whose digits are the items"
            .into(),
        KnobType::Numbers { min, max } => format!("{unit}, {min} to {max}, or a list of them"),
        KnobType::Votes => "integer, 1 to the number of server nodes".into(),
        KnobType::TEXT => format!("text, up to {MOST_CHARACTERS} characters"),
        KnobType::Choice(names) => commas(names.iter().map(|name| choice(spec, knob, name))),
        KnobType::Answer => "one of the choices on the system's page".into(),
        KnobType::Disk => {
            let shared = spec.disk_names();
            let shared = shared.filter(|name| spec.disks.iter().all(|own| own.name != *name));
            format!("{}, or a disk state on the system's page", codes(shared))
        }
        KnobType::Kinds => "list of message kinds".into(),
        KnobType::Behaviour => "name of a Byzantine behaviour".into(),
        KnobType::Flag => "boolean".into(),
    }
}

/// A value's identifier, followed by its label if that says more.
fn choice(spec: &Spec, knob: &Knob, name: &str) -> String {
    let label = spec.choice_label(knob.name, name);
    match label.replace(' ', "-").eq_ignore_ascii_case(name) {
        true => code(name),
        false => format!("`{name}` ({})", plain(&label)),
    }
}

/// The default of a knob among `siblings`, and its description without the sentence on the default.
pub(super) fn default_and_meaning(knob: &Knob, siblings: &[Knob]) -> [String; 2] {
    let value = knob.default(&filled(siblings));
    let value = value.map(|value| code(write_value(&value).to_string().trim_matches('"')));
    if let Some((meaning, rest)) = knob.says.split_once(" Default: ") {
        let (default, more) = rest.split_once(". ").unwrap_or((rest, ""));
        let meaning = format!("{meaning} {more}");
        return [default.trim_end_matches('.'), meaning.trim_end()].map(plain);
    }
    let default = match (value, knob.usual, knob.takes) {
        (Some(value), ..) => value,
        (None, DefaultValue::Required, _) => "**required**".into(),
        // The one flag whose absence means true; its description does not say so.
        (None, _, KnobType::Flag) => code(knob.name == "checksum"),
        (None, ..) => "none".into(),
    };
    [default, plain(knob.says)]
}

/// A table of settings, which have labels in the page's forms.
pub(super) fn settings(spec: &Spec, knobs: &[Knob]) -> String {
    let row = |knob: &Knob| {
        let [default, meaning] = default_and_meaning(knob, knobs);
        let label = plain(&capital(knob.title));
        [
            code(knob.name),
            label,
            type_of(spec, knob),
            default,
            meaning,
        ]
    };
    let head = ["name", "label", "type", "default", "meaning"];
    table(head, knobs.iter().map(row))
}

/// A table of the fields of an action.
pub(super) fn fields(spec: &Spec, knobs: &[Knob]) -> String {
    let row = |knob: &Knob| {
        let [default, meaning] = default_and_meaning(knob, knobs);
        [code(knob.name), type_of(spec, knob), default, meaning]
    };
    let head = ["field", "type", "default", "meaning"];
    table(head, knobs.iter().map(row))
}
