//! Finds the node numbers in a scenario that could be mistaken for another node's name.
//!
//! Nodes are numbered from 0, but their display names may contain other numbers. When a file is
//! read, such a number causes a warning. When a file is written, it is replaced by the node's name.

use super::SourceError;
use super::tree::Node;
use crate::values::identifiers::{Confusable, takes_nodes};
use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::scenario::Scenario;
use serde_json::Value;

/// A callback that receives the path of a confusable number, the number itself, and what it may be
/// confused with.
type Visitor<'a> = dyn FnMut(&str, &mut Value, Confusable) + 'a;

/// Returns the warnings about a scenario file's confusable node numbers.
pub(super) fn warnings(root: &Node, scenario: &Scenario) -> Vec<SourceError> {
    let mut warnings = Vec::new();
    visit(&mut root.to_value(), scenario, &mut |path, _, found| {
        let warning = root.locate(path).0.refuse(found.warning());
        if warnings.last() != Some(&warning) {
            warnings.push(warning);
        }
    });
    warnings
}

/// Replaces the confusable node numbers in a scenario's document by names.
pub(crate) fn name_confusable_nodes(document: &mut Value, scenario: &Scenario) {
    visit(document, scenario, &mut |_, node, found| {
        *node = found.selected.into();
    });
}

/// Calls `visitor` for each confusable node number in the settings and the script.
fn visit(document: &mut Value, scenario: &Scenario, visitor: &mut Visitor<'_>) {
    let mut fields = |object: Option<&mut Value>, path: &str, parameters: &[Parameter]| {
        let fields = object.and_then(Value::as_object_mut).into_iter().flatten();
        for (name, value) in fields {
            if parameters
                .iter()
                .any(|parameter| parameter.name == name && takes_nodes(parameter.value_type))
            {
                nodes(value, &format!("{path}.{name}"), scenario, visitor);
            }
        }
    };
    fields(
        document.get_mut("settings"),
        "settings",
        scenario.spec.parameters,
    );
    for (index, action) in scenario.script.iter().enumerate() {
        let name = action.args.name("behaviour");
        let behaviour = name.and_then(|name| scenario.spec.behaviour(name));
        for parameters in [
            action.fault.parameters,
            behaviour.map_or(&[], |behaviour| behaviour.parameters),
        ] {
            let entry = document
                .get_mut("script")
                .and_then(|document| document.get_mut(index));
            fields(entry, &format!("script[{index}]"), parameters);
        }
    }
}

/// Visits the confusable numbers in one field, which holds a node or nested lists of nodes.
fn nodes(value: &mut Value, path: &str, scenario: &Scenario, visitor: &mut Visitor<'_>) {
    if let Value::Array(items) = value {
        for (index, item) in items.iter_mut().enumerate() {
            nodes(item, &format!("{path}[{index}]"), scenario, visitor);
        }
        return;
    }
    let text = value
        .as_str()
        .map_or_else(|| value.to_string(), String::from);
    if let Some(found) = Confusable::of(&text, &scenario.membership) {
        visitor(path, value, found);
    }
}
