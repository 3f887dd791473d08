//! Generates the reference of script actions and Byzantine behaviours from their registries.

use super::markdown::{code, codes, plain, table};
use super::parameters::{self, default_and_meaning, type_of};
use super::{specs, systems_where};
use quorumscope::reference::actions::{example, note};
use quorumscope_engine::fault::{Behaviour, Fault, actions};
use quorumscope_engine::model::spec::Spec;
use quorumscope_systems as systems;

/// Returns a table with a row for each action, which links to the action's section.
pub(super) fn overview() -> String {
    let row = |action: &Fault| {
        [
            format!("[`{0}`](#{0})", action.name),
            plain(action.title),
            if action.has_duration { "yes" } else { "no" }.into(),
            systems_where(action.applies_to),
        ]
    };
    let head = ["`do`", "label", "takes `until_ms`", "systems"];
    table(head, actions::known().map(row))
}

/// Returns a section for each action.
pub(super) fn sections() -> String {
    actions::known().map(section).collect()
}

fn section(action: &Fault) -> String {
    let Fault {
        name,
        description: says,
        ..
    } = action;
    let until = if action.has_duration {
        "Lasts until `until_ms`, if given."
    } else {
        "Takes no `until_ms`."
    };
    let says = plain(says);
    let accepted = systems_where(action.applies_to);
    let mut text = format!("### `{name}`\n\n{says}\n\n{until} Systems: {accepted}.\n\n");
    text += &parameters::fields(systems::first(), action.parameters);
    if let Some(note) = note(action) {
        let note = note.replace(
            "of the behaviour",
            "of the [behaviour](#byzantine-behaviours)",
        );
        text += &format!("{note}\n\n");
    }
    if let Some(example) = example(action) {
        text += &format!("```json\n{example}\n```\n\n");
    }
    text
}

/// Describes the behaviours that more than one system offers, and their fields.
pub(super) fn shared_behaviours() -> String {
    let offers = |spec: &Spec, one: &Behaviour| {
        let own = spec.behaviour(one.name);
        own.is_some_and(|own| own.description == one.description)
    };
    let mut shared: Vec<&Behaviour> = Vec::new();
    for one in specs().flat_map(|spec| spec.behaviours) {
        let offered = specs().filter(|spec| offers(spec, one)).count();
        if offered > 1 && shared.iter().all(|other| other.name != one.name) {
            shared.push(one);
        }
    }
    let offered_by = |one: &Behaviour| systems_where(|spec| offers(spec, one));
    behaviours(systems::first(), &shared, "systems", offered_by)
}

/// Returns a table of behaviours with an extra `column` filled by `cell`, and then a table of their
/// fields.
pub(super) fn behaviours(
    spec: &Spec,
    all: &[&Behaviour],
    column: &str,
    cell: impl Fn(&Behaviour) -> String,
) -> String {
    let row = |one: &&Behaviour| {
        let fields = codes(one.parameters.iter().map(|parameter| parameter.name));
        let label = plain(one.title);
        let effect = plain(one.description);
        [code(one.name), label, effect, fields, cell(one)]
    };
    let head = ["`behaviour`", "label", "effect", "fields", column];
    table(head, all.iter().map(row)) + &behaviour_fields(spec, all)
}

/// Returns a table with a row for each distinct field, and the behaviours that take that field.
fn behaviour_fields(spec: &Spec, all: &[&Behaviour]) -> String {
    let mut fields: Vec<([String; 4], Vec<&str>)> = Vec::new();
    for one in all {
        for parameter in one.parameters {
            let [default, meaning] = default_and_meaning(parameter, one.parameters);
            let cells = [
                code(parameter.name),
                type_of(spec, parameter),
                default,
                meaning,
            ];
            match fields.iter_mut().find(|(known, _)| *known == cells) {
                Some((_, owners)) => owners.push(one.name),
                None => fields.push((cells, vec![one.name])),
            }
        }
    }
    fields.sort();
    let rows = fields.into_iter().map(|(cells, owners)| {
        let [name, takes, default, meaning] = cells;
        [name, takes, default, meaning, codes(owners)]
    });
    table(["field", "type", "default", "meaning", "behaviours"], rows)
}
