//! Lists the script's actions in order of time, each with buttons to go to its moment and to remove
//! it.

use crate::browser::icons::icon;
use crate::widgets::PageContext;
use quorumscope_engine::analysis::no_effect::warning;
use quorumscope_engine::base::sorted::insertion_sort_by_key;
use quorumscope_engine::scenario::{Scenario, action_to_value};
use quorumscope_engine::t;
use quorumscope_explain::narrator::ms;
use quorumscope_model::action::{Action, Edit, Navigation};
use quorumscope_model::view::View;
use quorumscope_session::visibility::Fact;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The script as a list.
#[component]
pub(super) fn Script(context: &PageContext) -> Html {
    let list = use_node_ref();
    // The position of the row that was just removed. The row that takes its place gets the focus.
    let removed_row = use_mut_ref(|| None::<usize>);
    // The script is not part of any node's local knowledge.
    let rows = if context.view.ui.allows(Fact::OtherNodes) {
        rows(&context.view)
    } else {
        Vec::new()
    };
    use_effect_with(rows.len(), {
        let list = list.clone();
        let removed_row = removed_row.clone();
        move |_| {
            if let Some(position) = removed_row.take() {
                focus(&list, position);
            }
        }
    });
    let row = |(position, (index, key)): (usize, &(usize, String))| {
        let removed_row = removed_row.clone();
        let index = *index;
        let remove = context.act.reform(move |_: MouseEvent| {
            removed_row.replace(Some(position));
            Action::Edit(Edit::standalone(move |scenario| without(scenario, index)))
        });
        html! { <li key={key.clone()} class={classes!(is_future(&context.view, index).then_some("later"))}>{ entry(context, index, remove) }</li> }
    };
    html! {
        <ul ref={list} class="script" tabindex="-1" aria-label={t!("Faults in this run")}>{ for rows.iter().enumerate().map(row) }</ul>
    }
}

/// Returns the indices of the script's actions in order of time, each with a key that stays the
/// same when other actions are removed.
fn rows(view: &View) -> Vec<(usize, String)> {
    let script = &view.scenario.script;
    let mut indices: Vec<usize> = (0..script.len()).collect();
    insertion_sort_by_key(&mut indices, |script_index| script[*script_index].at);
    let mut rows: Vec<(usize, String)> = Vec::new();
    for script_index in indices {
        let description = action_to_value(&script[script_index]).to_string();
        // Equal actions are numbered, so that their keys differ.
        let duplicates = rows
            .iter()
            .filter(|(other, _)| script[*other] == script[script_index])
            .count();
        rows.push((script_index, format!("{description} {duplicates}")));
    }
    rows
}

fn without(scenario: &Scenario, index: usize) -> Scenario {
    let mut without = scenario.clone();
    if index < without.script.len() {
        without.script.remove(index);
    }
    without
}

fn is_future(view: &View, index: usize) -> bool {
    view.scenario.script[index].at > view.present.now
}

/// Renders an action's time and description, and its remove button.
fn entry(context: &PageContext, index: usize, remove: Callback<MouseEvent>) -> Html {
    let view = &context.view;
    let action = &view.scenario.script[index];
    let is_ahead = is_future(view, index);
    // Until the action has begun, show a reference such as "leader" instead of the node that it
    // resolves to.
    let action = &if is_ahead {
        action.unbound()
    } else {
        action.clone()
    };
    let description = view.describe_action(action);
    let until = action.until.map(|until| t!("Until {at}.", at = ms(until)));
    let note = if is_ahead && action.at <= view.scenario.until {
        Some(t!("Not yet.").into())
    } else {
        view.world(|run| warning(run, index as u32)).flatten()
    };
    let label = t!("Remove: {says}", says = description);
    html! {
        <>
            <button key="go" type="button" class="button bare go" title={t!("Go to this moment")} onclick={context.on(Navigation::Seek(action.at))}>
                <span class="when">{ ms(action.at) }</span>
                <span>{ description }{ until.map(|until| format!(" {until}")).unwrap_or_default() }<span class="hint" hidden={note.is_none()}>{ " " }{ note.unwrap_or_default() }</span></span>
            </button>
            <button key="out" type="button" class="button bare icon" aria-label={label} title={t!("Remove")} onclick={remove}>{ icon("cross") }</button>
        </>
    }
}

/// Focuses the remove button that is now at `position`, or the list itself if it is empty.
fn focus(list: &NodeRef, position: usize) {
    let Some(element) = list.cast::<Element>() else {
        return;
    };
    let Ok(buttons) = element.query_selector_all("button.icon") else {
        return;
    };
    let last = buttons.length().saturating_sub(1);
    let next = buttons.item((position as u32).min(last));
    let next = next.and_then(|button| button.dyn_into::<HtmlElement>().ok());
    if let Some(next) = next.or_else(|| list.cast::<HtmlElement>()) {
        let _ = next.focus();
    }
}
