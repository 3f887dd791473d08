//! Renders the field for a setting that is a list of numbers, `1, 8, 14`, or of node sets,
//! `0, 1 | 1, 2`.

use super::edit;
use crate::widgets::PageContext;
use crate::widgets::committed::Committed;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::model::parameter::{Parameter, ParameterType, Value};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_model::action::UiAction;
use quorumscope_model::edit::setup::with_nodes;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Renders the text field of a list. The text takes effect when the field is left, and a blank text
/// restores the default.
pub(crate) fn field(context: &PageContext, parameter: &'static Parameter) -> Html {
    let name = parameter.name;
    let value = context.view.scenario.settings.0.get(name).map(written);
    let example = match parameter.value_type {
        ParameterType::Paths => "0, 1 | 1, 2 | 2, 0",
        _ => "1, 8, 14",
    };
    let change = edit(context, name, move |scenario, value: &Option<Value>| {
        with_list(scenario, name, value.clone())
    });
    let onchange = Callback::from(move |event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        let text = input.value();
        let value = parse(parameter.value_type, &text);
        if value.is_some() || text.trim().is_empty() {
            input.set_custom_validity("");
            change.emit(value);
        } else {
            input.set_custom_validity(&t!("Type whole numbers, such as {example}.", example));
            input.report_validity();
        }
    });
    let onblur = context.on(UiAction::LeaveField);
    let field = move |node: NodeRef| {
        html! {
            <input ref={node} id={name} type="text" spellcheck="false" autocomplete="off"
                placeholder={t!("such as {nodes}", nodes = example)} aria-describedby={format!("{name}-hint")}
                onchange={&onchange} onblur={&onblur} />
        }
    };
    html! {
        <div key={name} class="field stack">
            <label for={name}>{ t(parameter.title) }</label>
            <Committed value={value.unwrap_or_default()} {field} />
            <span class="hint" id={format!("{name}-hint")}>{ t(parameter.description) }</span>
        </div>
    }
}

/// Returns the scenario with a list setting changed. A list that has an entry for each node also
/// sets the number of nodes.
fn with_list(scenario: &Scenario, name: &'static str, value: Option<Value>) -> Scenario {
    let system = scenario.spec.name;
    let is = |meaning| registry::system(system).means(name, meaning);
    let is_per_node = is(Meaning::Identifiers)
        && registry::system(system)
            .per_node_settings()
            .any(|setting| setting.0 == name);
    let is_weights = is(Meaning::Weights);
    let is_quorums = is(Meaning::Quorums);
    let nodes = match &value {
        Some(Value::Numbers(ids)) if is_per_node => ids.len(),
        Some(Value::Numbers(weights)) if is_weights && weights.len() > 1 => weights.len(),
        Some(Value::Groups(sets)) if is_quorums => sets.len(),
        _ => scenario.servers().into(),
    };
    let mut changed = with_nodes(scenario, nodes.try_into().unwrap_or(u16::MAX));
    changed.settings = scenario.spec.with(&changed.settings, name, value);
    changed
}

/// Formats a list as the field shows it.
fn written(value: &Value) -> String {
    fn list<T: ToString>(items: &[T]) -> String {
        let items: Vec<_> = items.iter().map(T::to_string).collect();
        items.join(", ")
    }
    match value {
        Value::Numbers(numbers) => list(numbers),
        Value::Groups(sets) => {
            let sets: Vec<_> = sets.iter().map(|set| list(set)).collect();
            sets.join(" | ")
        }
        _ => String::new(),
    }
}

/// Parses the field's text, as node sets if the setting holds paths, and otherwise as numbers.
fn parse(value_type: ParameterType, text: &str) -> Option<Value> {
    if value_type != ParameterType::Paths {
        return numbers(text).map(Value::Numbers);
    }
    let node = |number: i64| number.try_into().ok().map(NodeId);
    let set = |text| numbers(text)?.into_iter().map(node).collect();
    let sets: Option<_> = text.split('|').map(set).collect();
    sets.map(Value::Groups)
}

/// Parses one or more numbers, which may be written as on the stage: `N8`, `K54`.
fn numbers(text: &str) -> Option<Vec<i64>> {
    let words = text.split([',', ';', ' ']).filter(|word| !word.is_empty());
    let number = |word: &str| word.trim_start_matches(['N', 'K']).parse().ok();
    let numbers: Option<Vec<_>> = words.map(number).collect();
    numbers.filter(|number| !number.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn voting_sets_set_the_number_of_nodes_and_channels_do_not() {
        let nodes = |system, name| {
            let spec = quorumscope_systems::find(system).unwrap();
            let sets = parse(ParameterType::Paths, "0 1 | 1 2 | 2 0 | 1 0");
            with_list(&with_nodes(&Scenario::of(spec), 3), name, sets).servers()
        };
        assert_eq!(nodes("mutex", "voting_sets"), 4);
        assert_eq!(nodes("snapshot", "channels"), 3);
    }

    #[test]
    fn lists_are_normalized_or_rejected() {
        let numbers = ParameterType::Numbers { min: 0, max: 63 };
        for (value_type, typed, expected) in [
            (numbers, "N1 8;14, ", Some("1, 8, 14")),
            (numbers, "1, x", None),
            (numbers, "1 | 2", None),
            (ParameterType::Paths, "0 1|1,2", Some("0, 1 | 1, 2")),
            (ParameterType::Paths, "0, 1 |", None),
            (ParameterType::Paths, "65536", None),
        ] {
            let value = parse(value_type, typed);
            assert_eq!(value.as_ref().map(written).as_deref(), expected, "{typed}");
        }
    }
}
