//! The form with which the user sets up a fault and applies it.
//!
//! No fault has a form written for it. The fields are generated from the parameters that the fault
//! declares, and submitting the form inserts a script action at the current time.

use super::choices::{DropdownOptions, options_for, selected_message};
use crate::widgets::wrapping;
use quorumscope_engine::fault::{Fault, actions};
use quorumscope_engine::model::parameter::{Parameter, ParameterType};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::text::language::decimal;
use quorumscope_engine::{t, text};
use quorumscope_model::action::{Action, Change, UiAction};
use quorumscope_model::edit::by_hand::Intervention;
use quorumscope_model::edit::forms::{
    DURATION_FIELD, FormDraft, entry, initial_draft, labels, node_lists, parameters,
};
use quorumscope_model::view::View;
use quorumscope_session::target::Target;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct FormProps {
    pub(super) view: Rc<View>,
    pub(super) act: Callback<Action>,
    /// The fault's name.
    pub(super) fault: &'static str,
}

/// An invalid parameter's name and error message.
type FieldError = (&'static str, String);

/// The form of one fault. Its values live in the page state, so they survive switching panels.
#[component]
pub(super) fn FaultForm(props: &FormProps) -> Html {
    let parse_error = use_state(|| None::<(FormDraft, FieldError)>);
    let form = use_node_ref();
    use_effect_with(props.fault, {
        let form = form.clone();
        move |&fault| {
            scroll_into_panel(&form);
            move || restore_focus(fault)
        }
    });
    let Some(fault) = actions::find(props.fault) else {
        return html! { <form hidden=true></form> };
    };
    let view = &props.view;
    // A selected event is not a fault target.
    let is_event = |target: &Target| matches!(target, Target::Event(_));
    let selected = view.ui.selection.current.filter(|target| !is_event(target));
    let draft = view.ui.tools.draft.clone();
    let draft = draft.unwrap_or_else(|| initial_draft(fault, selected, &view.scenario));
    let set = setter(&props.act, draft.clone());
    let onsubmit = {
        let draft = draft.clone();
        let parse_error = parse_error.clone();
        let props = props.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            match read(&props.view, fault, &draft) {
                Ok(entry) => {
                    parse_error.set(None);
                    let change = Change::ByHand(Intervention::Insert(entry));
                    props.act.emit(Action::Change(change));
                }
                Err(field_error) => parse_error.set(Some((draft.clone(), field_error))),
            }
        })
    };
    // An error applies only to the values that caused it.
    let current_error = parse_error
        .as_ref()
        .filter(|(failed_draft, _)| *failed_draft == draft);
    // The form's own parse error takes precedence over the model's refusal of the action.
    let field_error = current_error
        .map(|(_, field_error)| field_error.clone())
        .or_else(|| {
            let refusal = view.action_error.as_ref()?;
            let explanation = labels::error_message(&refusal.message);
            Some((
                field_of_path(fault, &draft, view.scenario.spec, &refusal.path),
                explanation,
            ))
        });
    let error = |name: &str| match &field_error {
        Some((field_name, message)) if *field_name == name => message.clone(),
        _ => String::new(),
    };
    let duration_parameter: &'static [Parameter] = if fault.has_duration { &DURATION } else { &[] };
    let fields = parameters(fault, &draft, view.scenario.spec)
        .into_iter()
        .chain(duration_parameter);
    let picking = node_lists::active(fault, view.ui.tools.picking, &view.scenario);
    let how = instruction(picking.is_some(), view.ui.tools.partitioning);
    let field = |parameter: &'static Parameter| {
        let error = error(parameter.name);
        let is_active = picking.is_some_and(|list| list.name == parameter.name);
        node_list(props, parameter, &draft, &error, is_active)
            .unwrap_or_else(|| field(view, fault, parameter, &draft, &error, &set))
    };
    html! {
        <form ref={form} class="theory" {onsubmit}>
            <h2>{ t(fault.title) }</h2>
            <p class="lead">{ t(fault.description) }{ " " }{ how }</p>
            { for fields.map(field) }
            <p key="whole" class="error" role="alert" hidden={!field_error.as_ref().is_some_and(|(field_name, _)| field_name.is_empty())}>{ error("") }</p>
            <button key="do" type="submit" class="button strong">{ t!("Apply now, at {at} ms", at = decimal(view.present.now.ms(), 1)) }</button>
        </form>
    }
}

/// Scrolls the panel until the form, which lies below all the buttons, is visible. The page itself
/// does not scroll, because the stage must stay visible too.
fn scroll_into_panel(form: &NodeRef) -> Option<()> {
    /// The room that is left around the form, in pixels.
    const MARGIN: f64 = 8.0;
    let form = form.cast::<Element>()?;
    let panel = form.closest(".pane").ok()??;
    let form_bounds = form.get_bounding_client_rect();
    let panel_bounds = panel.get_bounding_client_rect();
    // If the form is taller than the panel, show its top.
    let distance = (form_bounds.bottom() + MARGIN - panel_bounds.bottom())
        .min(form_bounds.top() - MARGIN - panel_bounds.top());
    panel.set_scroll_top(panel.scroll_top() + distance.max(0.0) as i32);
    Some(())
}

/// Returns the instruction that says how the stage can be used to fill in the form.
fn instruction(is_picking: bool, is_drawing: bool) -> &'static str {
    if is_picking {
        t!("Pick the nodes here or on the stage.")
    } else if is_drawing {
        t!("Draw a line between the nodes on the stage, or enter the groups here.")
    } else {
        t!("Click a target to apply it now, with these values.")
    }
}

/// Returns a callback that replaces the given values of the form.
fn setter(act: &Callback<Action>, draft: FormDraft) -> Callback<Vec<(&'static str, String)>> {
    act.reform(move |typed: Vec<(&'static str, String)>| {
        let mut changed = draft.clone();
        for (name, text) in typed {
            changed.set(name, text);
        }
        UiAction::EditFault(changed).into()
    })
}

/// Renders a list of nodes as toggle buttons, or returns `None` if the parameter is not such a
/// list. Clicks on the stage add nodes to the list that `is_active`.
fn node_list(
    props: &FormProps,
    parameter: &'static Parameter,
    draft: &FormDraft,
    error: &str,
    is_active: bool,
) -> Option<Html> {
    let candidates = node_lists::candidates(parameter, &props.view.scenario)?;
    let listed = node_lists::listed(draft, parameter.name);
    let set = setter(&props.act, draft.clone());
    let button = |node: NodeId| {
        let text = node_lists::toggled(draft, parameter.name, node);
        let onclick = set.reform(move |_| vec![(parameter.name, text.clone())]);
        html! { <button type="button" class="button" aria-pressed={listed.contains(&node).to_string()} {onclick}>{ props.view.short_name(node) }</button> }
    };
    let onclick = props
        .act
        .reform(|_| UiAction::PickInto(parameter.name).into());
    Some(html! {
        <div key={parameter.name} id={format!("knob-{}", parameter.name)} class={classes!("field", "node-list", is_active.then_some("active"))} role="group" aria-label={labels::label(parameter)} {onclick}>
            <span class="label">{ labels::label(parameter) }</span>
            <div class="who">{ for candidates.into_iter().map(button) }</div>
            <span class="error" role="alert" hidden={error.is_empty()}>{ error.to_string() }</span>
            <span class="hint">{ t(parameter.description) }</span>
        </div>
    })
}

/// Returns the focus from a closing form to the button that opened it.
fn restore_focus(fault: &str) {
    let document = web_sys::window().and_then(|window| window.document());
    let is_focus_in_form = |document: &web_sys::Document| {
        let focused = document.active_element();
        focused.is_some_and(|focused| {
            focused
                .closest("form.theory")
                .is_ok_and(|form| form.is_some())
        })
    };
    let button = document.filter(is_focus_in_form).and_then(|document| {
        let button = document.query_selector(&format!("[data-fault={fault}]"));
        button.ok()?
    });
    if let Some(button) = button.and_then(|button| button.dyn_into::<HtmlElement>().ok()) {
        let _ = button.focus();
    }
}

/// Converts the form to a script action at the current time.
fn read(
    view: &View,
    fault: &'static Fault,
    draft: &FormDraft,
) -> Result<serde_json::Value, FieldError> {
    let entry = entry(fault, draft, view.scenario.spec, view.present.now)?;
    if fault.targets_message() && selected_message(view, fault, draft).is_none() {
        let message = t!("That message is no longer in flight: choose another.");
        return Err(("message", message.into()));
    }
    Ok(entry)
}

/// The duration parameter of a lasting fault.
static DURATION: [Parameter; 1] = [Parameter::optional(
    DURATION_FIELD,
    ParameterType::Period,
    text!("How long it lasts from now. Default: to the end of the run."),
)];

/// Returns the name of the field that an error's path refers to, or an empty string for the whole
/// form.
fn field_of_path(
    fault: &'static Fault,
    draft: &FormDraft,
    spec: &Spec,
    path: &str,
) -> &'static str {
    let names = parameters(fault, draft, spec)
        .into_iter()
        .map(|parameter| parameter.name);
    let mut names = names.chain(std::iter::once(DURATION_FIELD));
    names.find(|name| path.starts_with(name)).unwrap_or("")
}

/// Renders a parameter as a dropdown or a text field, with its label, error and description.
fn field(
    view: &View,
    fault: &'static Fault,
    parameter: &'static Parameter,
    draft: &FormDraft,
    error: &str,
    set: &Callback<Vec<(&'static str, String)>>,
) -> Html {
    let id = format!("knob-{}", parameter.name);
    let hint_id = format!("{id}-hint");
    let error_id = format!("{id}-error");
    let described_by = if error.is_empty() {
        hint_id.clone()
    } else {
        format!("{error_id} {hint_id}")
    };
    let name = parameter.name;
    let invalid = (!error.is_empty()).to_string();
    let on_typed = set.reform(move |event: InputEvent| {
        let input = event.target_unchecked_into::<HtmlInputElement>();
        vec![(name, input.value())]
    });
    let input = match options_for(view, fault, parameter, draft) {
        Some(options) => list(&id, &options, described_by, invalid, set),
        None => html! {
            <input id={id.clone()} type="text" autocomplete="off" value={draft.get(name).to_string()} placeholder={example(parameter, view.scenario.spec)}
                aria-describedby={described_by} aria-invalid={invalid} oninput={on_typed} />
        },
    };
    html! {
        <div key={parameter.name} class="field stack">
            <label for={id}>{ labels::label(parameter) }</label>
            { input }
            <span class="error" id={error_id} role="alert" hidden={error.is_empty()}>{ error.to_string() }</span>
            <span class="hint" id={hint_id}>{ t(parameter.description) }</span>
        </div>
    }
}

/// Renders a dropdown. `describes` holds the ids of the elements that describe it.
fn list(
    id: &str,
    options: &DropdownOptions,
    describes: String,
    invalid: String,
    set: &Callback<Vec<(&'static str, String)>>,
) -> Html {
    let writes: Vec<_> = options
        .all
        .iter()
        .map(|entry| entry.writes.clone())
        .collect();
    let onchange = set.reform(move |event: Event| {
        let list = event.target_unchecked_into::<HtmlSelectElement>();
        let index = list.selected_index().max(0) as usize;
        writes.get(index).cloned().unwrap_or_default()
    });
    let option = |(index, entry): (usize, &super::choices::SelectOption)| {
        html! { <option key={entry.key.clone()} value={entry.key.clone()} selected={index == options.selected}>{ &entry.title }</option> }
    };
    let select = html! {
        <select id={id.to_string()} aria-describedby={describes} aria-invalid={invalid} {onchange}>
            { for options.all.iter().enumerate().map(option) }
        </select>
    };
    let chosen = options.all.get(options.selected);
    wrapping(chosen.map_or("", |entry| &entry.title), select)
}

/// Returns the placeholder of a text field, which gives an example of a list of nodes.
fn example(parameter: &Parameter, spec: &Spec) -> String {
    let letter = labels::prefix(spec);
    let nodes = match parameter.value_type {
        ParameterType::Groups if !parameter.is_required() => {
            format!("{letter}0, {letter}1 | {letter}2")
        }
        ParameterType::Paths => {
            format!("{letter}0, {letter}3, {letter}1 | {letter}0, {letter}3, {letter}2")
        }
        ParameterType::Nodes | ParameterType::Members => format!("{letter}0, {letter}1"),
        _ => return String::new(),
    };
    t!("such as {nodes}", nodes)
}
