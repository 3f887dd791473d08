//! Reads what each system's `tests/report.json` says about its reports, and generates a section of
//! the reference from it.

use super::markdown::{codes, section, table};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::text::template::capital;
use quorumscope_tests::files::read;
use serde::Deserialize;
use serde_json::Value;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Description {
    pub(super) states: Vec<State>,
    /// Scenarios whose reports have the fields that those of the presets lack.
    #[serde(default)]
    pub(super) scenarios: Vec<Value>,
}

/// The `state` of the nodes of some roles.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct State {
    /// The report's lists that hold these nodes.
    pub(super) roles: Vec<String>,
    /// The rows of the table: paths, separated by spaces, and their meaning in Markdown.
    fields: Vec<(String, String)>,
}

impl State {
    pub(super) fn paths(&self) -> impl Iterator<Item = &str> {
        self.fields.iter().flat_map(|(paths, _)| paths.split(' '))
    }

    fn markdown(&self, spec: &Spec) -> String {
        let title = |list: &String| {
            let role = spec.roles.iter().find(|role| role.plural == list);
            let noun = role.map_or_else(|| capital(list), |role| capital(role.noun()));
            format!("{noun} (`{list}`)")
        };
        let titles: Vec<String> = self.roles.iter().map(title).collect();
        let rows = self.fields.iter();
        let rows = rows.map(|(paths, meaning)| [codes(paths.split(' ')), meaning.clone()]);
        format!(
            "### {}\n\n{}",
            titles.join(", "),
            table(["field", "meaning"], rows)
        )
    }
}

pub(super) fn file(spec: &Spec) -> String {
    format!("core/systems/{}/tests/report.json", spec.name)
}

pub(super) fn description(spec: &Spec) -> Description {
    let file = file(spec);
    serde_json::from_str(&read(&file)).unwrap_or_else(|error| panic!("{file}: {error}"))
}

/// Returns the section on node states for a system's reference page.
pub(super) fn node_states(spec: &Spec) -> String {
    let states = description(spec).states;
    let tables: String = states.iter().map(|state| state.markdown(spec)).collect();
    section(
        "Node states",
        "The fields of each node's `state` in a [report](../report.md#nodes).",
        &tables,
    )
}
