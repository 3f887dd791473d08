//! Renders a JSON value as nested lists or as raw text.

use quorumscope_engine::base::sorted::insertion_sort_by_key;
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
            // List shallow fields first, so that what a message says comes before the certificates
            // that prove it.
            let mut fields = Vec::from_iter(fields);
            insertion_sort_by_key(&mut fields, |(_, value)| depth(value));
            let field = |(name, value): (&String, &Value)| {
                html! { <><dt>{ title(name) }</dt><dd>{ inner(view, value) }</dd></> }
            };
            html! { <dl class="facts">{ for fields.into_iter().map(field) }</dl> }
        }
        Value::Array(parts) if parts.iter().any(Value::is_object) => {
            let part = |part: &Value| html! { <li>{ inner(view, part) }</li> };
            let omitted = parts.len().saturating_sub(MAX_PARTS);
            html! {
                <ol class="parts">
                    { for parts.iter().take(MAX_PARTS).map(part) }
                    <li hidden={omitted == 0}>{ t!("and {more} more", more = omitted) }</li>
                </ol>
            }
        }
        other => html! { view.with_operations(&plain(other)) },
    }
}

/// Renders a part of a value. An object without nested objects is written on one line.
fn inner(view: &View, value: &Value) -> Html {
    let Some(fields) = value.as_object().filter(|_| depth(value) == 1) else {
        return readable(view, value);
    };
    let field = |(name, value): (&String, &Value)| format!("{}: {}", title(name), plain(value));
    let line = Vec::from_iter(fields.iter().map(field)).join(" · ");
    html! { view.with_operations(&line) }
}

/// Returns how deeply objects are nested in a value.
fn depth(value: &Value) -> usize {
    match value {
        Value::Object(fields) => 1 + fields.values().map(depth).max().unwrap_or(0),
        Value::Array(parts) => parts.iter().map(depth).max().unwrap_or(0),
        _ => 0,
    }
}

fn title(field: &str) -> String {
    t(&field.replace('_', " ")).into()
}

fn plain(value: &Value) -> String {
    match value {
        Value::Null => t!("nothing").into(),
        Value::Bool(true) => t!("yes").into(),
        Value::Bool(false) => t!("no").into(),
        Value::String(text) => t(text).into(),
        Value::Array(parts) if parts.is_empty() => t!("nothing").into(),
        Value::Array(parts) => Vec::from_iter(parts.iter().map(plain)).join(", "),
        other => other.to_string(),
    }
}

/// Renders the raw JSON in a collapsed section.
pub(super) fn raw(text: String) -> Html {
    html! { <details><summary>{ t!("As JSON") }</summary><pre tabindex="0">{ text }</pre></details> }
}
