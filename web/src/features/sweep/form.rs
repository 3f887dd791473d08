//! The form of a sweep, with the metric, one or two varied fields and their values, the number of
//! seeds and the title.
//!
//! A sweep is described by a JSON document, which every control edits directly.

use super::{Plan, Props};
use crate::widgets::Choice;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::model::workload;
use quorumscope_engine::registry;
use quorumscope_engine::t;
use quorumscope_exploration::sweep::{DEFAULT_SEEDS, SweepField, VIOLATIONS, fields, written};
use quorumscope_export::sweep::MAX_LINES;
use quorumscope_model::action::UiAction;
use quorumscope_model::ui::SweepRequest;
use serde_json::{Value, json};
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Returns a callback that applies `change` to the sweep's document. An invalid document is kept,
/// and its error is shown.
fn edit<T: 'static>(props: &Props, change: impl Fn(&mut Value, T) + 'static) -> Callback<T> {
    let request = Rc::clone(&props.request);
    props.context.act.reform(move |value| {
        // Rebuild the document, dropping any fields from a link that the form cannot show.
        let mut document = json!({ "vary": entries(&request) });
        for name in ["seeds", "metrics", "heat_map", "title"] {
            if let Some(kept) = request.document.get(name) {
                document[name] = kept.clone();
            }
        }
        change(&mut document, value);
        UiAction::Sweep(Some(Rc::new(SweepRequest {
            document,
            ..(*request).clone()
        })))
        .into()
    })
}

/// Returns the first two entries of the document's `vary` list.
fn entries(request: &SweepRequest) -> Vec<Value> {
    let items = request.document["vary"].as_array().into_iter().flatten();
    items
        .filter(|entry| entry.is_object())
        .take(2)
        .cloned()
        .collect()
}

pub(super) fn form(props: &Props, plan: &Result<Rc<Plan>, Problem>) -> Html {
    let request = &props.request;
    let metrics = plan
        .as_ref()
        .map_or(
            registry::system(request.scenario.spec.name).metrics(),
            |plan| plan.empty.sweep().metrics(),
        )
        .iter()
        .copied();
    let metrics = metrics
        .chain([&VIOLATIONS])
        .map(|set_metric| (set_metric.name.into(), t(set_metric.title).into()));
    let options: Rc<[(AttrValue, AttrValue)]> = metrics.collect();
    let (value, hint) = match plan {
        Ok(plan) => (plan.metric.name.to_owned(), t(plan.metric.description)),
        Err(_) => (written(&request.document["metrics"][0]), ""),
    };
    let set_metric = edit(props, |document, name: String| {
        document["metrics"] = json!([name]);
    });
    let seeds = request
        .document
        .get("seeds")
        .map_or(DEFAULT_SEEDS.to_string(), written);
    let set_seeds = edit(props, |document, text: String| {
        document["seeds"] = text.trim().parse::<u64>().map_or(text.into(), Value::from);
    });
    // A second field with few enough values can be drawn either as lines or as a heat map.
    let second_field = plan
        .as_ref()
        .ok()
        .and_then(|plan| plan.empty.sweep().varied().get(1));
    let offers_heat_map = second_field.is_some_and(|varied| varied.values.len() <= MAX_LINES);
    let onchange = edit(props, |document, event: Event| {
        document["heat_map"] = event
            .target_unchecked_into::<HtmlInputElement>()
            .checked()
            .into();
    });
    let title = request
        .document
        .get("title")
        .map(written)
        .unwrap_or_default();
    let set_title = edit(props, |document, text: String| {
        document["title"] = text.into();
    });
    let problem = plan.as_ref().err();
    html! {
        <div class="sweep-form" role="group" aria-label={t!("What to plot")}>
            <Choice id="sweep-metric" label={t!("Metric")} {options} {value} {hint} stack=true change={set_metric} />
            { varied(props, 0, problem) }
            { varied(props, 1, problem) }
            if offers_heat_map {
                <label class="box"><input type="checkbox" checked={request.document["heat_map"] == true} {onchange} />{ t!("Heat map") }</label>
            }
            <TextField id="sweep-seeds" label={t!("Seeds")} value={seeds} change={set_seeds} hint={t!("Runs for each point.")}
                is_invalid={problem.is_some_and(|problem| problem.path == "seeds")} />
            <TextField id="sweep-title" label={t!("Title")} value={title} change={set_title} hint=""
                is_invalid={problem.is_some_and(|problem| problem.path == "title")} />
        </div>
    }
}

/// Renders the controls for the first (`index` 0) or the second varied field and its values.
fn varied(props: &Props, index: usize, problem: Option<&Problem>) -> Html {
    let scenario = &props.request.scenario;
    let entries = entries(&props.request);
    let path_at = |index: usize| entries.get(index).and_then(|entry| entry["field"].as_str());
    let path = path_at(index).unwrap_or_default().to_owned();
    let applies = |field: &SweepField| {
        let parameter = field.path.strip_prefix("workload.");
        parameter.is_none_or(|name| workload::applies(&scenario.workload, name))
    };
    let mut offered = fields(scenario);
    // If the request names a field by an alias, list the field under that alias.
    for given in (0..2).filter_map(|index| SweepField::find(scenario, path_at(index)?).ok()) {
        if let Some(listed) = offered
            .iter_mut()
            .find(|field| field.standard_path() == given.standard_path())
        {
            *listed = given;
        }
    }
    // Offer the chosen field, and every applicable field that the other list has not chosen.
    offered.retain(|field| {
        field.path == path || applies(field) && path_at(1 - index) != Some(field.path.as_str())
    });
    let chosen_field = offered.iter().find(|field| field.path == path);
    let none_option = (index == 1).then(|| (String::new(), t!("None").into()));
    let unknown_option =
        (chosen_field.is_none() && !path.is_empty()).then(|| (path.clone(), path.clone()));
    let options = none_option.into_iter().chain(unknown_option).chain(
        offered
            .iter()
            .map(|field| (field.path.clone(), field.label())),
    );
    let options: Rc<[(AttrValue, AttrValue)]> = options
        .map(|(path, title)| (path.into(), title.into()))
        .collect();
    // Replace, add or remove the entry at `index`. An empty path removes it.
    let choose = edit(props, move |document, path: String| {
        if let Some(vary) = document["vary"].as_array_mut() {
            let replaced = index.min(vary.len())..(index + 1).min(vary.len());
            vary.splice(
                replaced,
                (!path.is_empty()).then(|| json!({ "field": path })),
            );
        }
    });
    let given = entries
        .get(index)
        .and_then(|entry| entry.get("values"))
        .map(written);
    let values = given
        .or(chosen_field.map(|field| field.suggested.clone()))
        .unwrap_or_default();
    let change = edit(props, move |document, text: String| {
        if let Some(entry) = document["vary"].get_mut(index) {
            entry["values"] = text.into();
        }
    });
    let (label, values_label, hint) = match index {
        0 => (
            t!("Setting"),
            t!("Values"),
            t!("A range with its step, 60..400:20, or a list, 3,5,7."),
        ),
        _ => (t!("Second setting"), t!("Values of the second setting"), ""),
    };
    let is_invalid =
        problem.is_some_and(|problem| problem.message.starts_with(&format!("{path}:")));
    html! {
        <>
            <Choice id={format!("sweep-field-{index}")} {label} {options} value={path.clone()} stack=true change={choose} />
            if !path.is_empty() {
                <TextField id={format!("sweep-values-{index}")} label={values_label} value={values} {hint} {is_invalid} {change} />
            }
        </>
    }
}

#[derive(PartialEq, Properties)]
struct TextProps {
    id: AttrValue,
    label: AttrValue,
    value: AttrValue,
    hint: AttrValue,
    is_invalid: bool,
    change: Callback<String>,
}

/// A text field that commits its value on Enter or when it loses the focus.
#[component]
fn TextField(props: &TextProps) -> Html {
    let draft = use_state(|| None::<String>);
    let text = |event: &Event| event.target_unchecked_into::<HtmlInputElement>().value();
    let oninput = Callback::from({
        let draft = draft.clone();
        move |event: InputEvent| draft.set(Some(text(&event)))
    });
    let onchange = Callback::from({
        let draft = draft.clone();
        let change = props.change.clone();
        move |event: Event| {
            change.emit(text(&event));
            draft.set(None);
        }
    });
    let hint = format!("{}-hint", props.id);
    let described_by = if props.is_invalid {
        "sweep-problem".into()
    } else {
        hint.clone()
    };
    let value = (*draft).clone().unwrap_or_else(|| props.value.to_string());
    html! {
        <div class="field stack">
            <label for={props.id.clone()}>{ &props.label }</label>
            <input id={props.id.clone()} type="text" autocomplete="off" autocapitalize="off" spellcheck="false" maxlength="2000" {value}
                aria-invalid={props.is_invalid.to_string()} aria-describedby={described_by} {oninput} {onchange} />
            <span class="hint" id={hint}>{ &props.hint }</span>
        </div>
    }
}
