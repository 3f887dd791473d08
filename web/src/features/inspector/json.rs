//! Renders a JSON value as nested lists or as raw text.

use quorumscope_engine::t;
use quorumscope_model::view::View;
use serde_json::Value;
use yew::prelude::*;

/// The maximum number of array items shown.
const MAX_PARTS: usize = 40;

/// Renders a value as nested lists.
pub(super) fn readable(view: &View, value: &Value) -> Html {
    match value {
        Value::Object(fields) => {
            let field = |(name, value): (&String, &Value)| {
                let name = name.replace('_', " ");
                html! { <><dt>{ t(&name) }</dt><dd>{ readable(view, value) }</dd></> }
            };
            html! { <dl class="facts">{ for fields.iter().map(field) }</dl> }
        }
        Value::Array(parts) if parts.iter().any(Value::is_object) => {
            let part = |part: &Value| html! { <li>{ readable(view, part) }</li> };
            let more = parts.len().saturating_sub(MAX_PARTS);
            html! {
                <ol class="parts">
                    { for parts.iter().take(MAX_PARTS).map(part) }
                    <li hidden={more == 0}>{ t!("and {more} more", more) }</li>
                </ol>
            }
        }
        Value::Array(parts) if parts.is_empty() => html! { t!("nothing") },
        Value::Array(parts) => {
            let all: Vec<String> = parts.iter().map(plain).collect();
            html! { view.with_operations(&all.join(", ")) }
        }
        other => html! { view.with_operations(&plain(other)) },
    }
}

fn plain(value: &Value) -> String {
    match value {
        Value::Null => t!("nothing").into(),
        Value::Bool(true) => t!("yes").into(),
        Value::Bool(false) => t!("no").into(),
        Value::String(text) => t(text).into(),
        other => other.to_string(),
    }
}

/// The raw JSON, collapsed.
pub(super) fn raw(text: String) -> Html {
    html! { <details><summary>{ t!("As JSON") }</summary><pre tabindex="0">{ text }</pre></details> }
}
