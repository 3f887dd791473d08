//! The search dialog, which finds terms, common questions, systems, presets, chapters, steps,
//! settings, commands and sections of the primer.
//!
//! Without a query, the dialog lists the glossary. It also opens for `?term=` in the address, and
//! when a term in a text is clicked. The other systems and the course's outline are downloaded only
//! once the user starts to type.

mod answers;
mod commands;
mod results;

use crate::browser::{chapters, language, parts, sandbox, tasks};
use crate::features::{Feature, Slot};
use crate::widgets::PageContext;
use crate::widgets::dialog::{dismissed, show};
use quorumscope_course::curriculum::Curriculum;
use quorumscope_course::search::MAX_QUERY;
use quorumscope_course::{glossary, prebuilt};
use quorumscope_engine::registry;
use quorumscope_engine::t;
use quorumscope_model::action::UiAction;
use quorumscope_model::action::commands::failure_table;
use quorumscope_model::study::Shared;
use quorumscope_model::ui::Dialog;
use quorumscope_systems as systems;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        (slot == Slot::Dialogs).then(|| html! { <Search ..context.clone() /> })
    }
}

/// The search dialog.
#[component]
fn Search(context: &PageContext) -> Html {
    let dialog = use_node_ref();
    let field = use_node_ref();
    let query = use_state(String::new);
    let rerender = use_force_update();
    let open = context.view.ui.place.dialog == Some(Dialog::Search);
    use_effect_with(context.view.ui.dialogs.term.clone(), {
        let query = query.setter();
        let field = field.clone();
        move |id| {
            if let Some(id) = id.as_deref() {
                let name = glossary::find(id).map_or(id.as_str(), |term| t(term.name));
                let name: String = name.chars().take(MAX_QUERY).collect();
                // Set the field directly, because the next effect selects its text before the new
                // query is rendered.
                if let Some(field) = field.cast::<HtmlInputElement>() {
                    field.set_value(&name);
                }
                query.set(name);
            }
        }
    });
    use_effect({
        let dialog = dialog.clone();
        let field = field.clone();
        move || {
            let has_just_opened = show(&dialog, open);
            if let Some(field) = field.cast::<HtmlInputElement>()
                && has_just_opened
            {
                let _ = field.focus();
                field.select();
            }
        }
    });
    let set_query = {
        let query = query.setter();
        Callback::from(move |text: String| query.set(text))
    };

    let has_typed = use_state_eq(|| false);
    use_effect_with(*has_typed, move |has_typed| {
        fetch_systems(*has_typed, &rerender);
    });
    let course = use_course(*has_typed);
    let oninput = set_query.reform(move |event: InputEvent| {
        has_typed.set(true);
        event.target_unchecked_into::<HtmlInputElement>().value()
    });
    let close = context.on::<()>(UiAction::ShowDialog(None));
    let systems = systems::LISTED.iter();
    let loaded = systems
        .filter(|listed| registry::system(listed.name).missing_to_show().is_none())
        .count();
    html! {
        <dialog ref={dialog} class="search" aria-label={t!("Search")} oncancel={dismissed(context)} onclose={dismissed(context)} onkeydown={navigate}>
            <div class="query">
                <input ref={field} type="search" aria-label={t!("Search terms, systems, scenarios, chapters and settings")} maxlength={MAX_QUERY.to_string()}
                    placeholder={t!("Search: split brain, CAP, vector clock")} autocomplete="off" value={(*query).clone()} {oninput} />
                <button type="button" class="button" onclick={close.reform(drop)}>{ t!("Close") }</button>
            </div>
            if open {
                <results::Results query={(*query).clone()} {loaded} locked={context.view.ui.mode.locked} ask={set_query} act={context.act.clone()}
                    system={context.view.scenario.spec.name} in_course={context.view.ui.place.study.is_some()}
                    commands={commands::find(&context.view, &query)} failure_table={failure_table(&context.view)} {course} />
            }
        </dialog>
    }
}

/// Returns the outline of the course with the titles of its steps, which is loaded once the user
/// has typed.
#[hook]
fn use_course(typed: bool) -> Option<Shared<Curriculum>> {
    let course = use_state(|| None);
    let setter = course.setter();
    let id = prebuilt::outline_for("");
    use_effect_with((typed, language::current()), move |_| {
        if typed {
            tasks::spawn(async move {
                chapters::fetch(&[id.into()]).await;
                setter.set(chapters::outline(id).map(Shared::new));
            });
        }
    });
    (*course).clone()
}

/// Once somebody types, loads the presets and settings of every system that needs no JavaScript
/// engine.
fn fetch_systems(typed: bool, rerender: &UseForceUpdateHandle) {
    let names = systems::names()
        .into_iter()
        .filter(|name| typed && *name != sandbox::SYSTEM);
    for absent in names.filter_map(|name| registry::system(name).missing_to_show()) {
        let rerender = rerender.clone();
        tasks::spawn(async move {
            parts::fetch(absent).await;
            rerender.force_update();
        });
    }
}

/// Handles keys in the dialog. Enter in the field opens the best result, and the arrow keys move
/// between the field and the results.
#[expect(clippy::needless_pass_by_value, reason = "a listener owns its event")]
fn navigate(event: KeyboardEvent) {
    let target = event.target_unchecked_into::<Element>();
    let Ok(Some(dialog)) = target.closest("dialog") else {
        return;
    };
    let find = |selector: &str| {
        dialog
            .query_selector(selector)
            .ok()??
            .dyn_into::<HtmlElement>()
            .ok()
    };
    let in_field = target.tag_name() == "INPUT";
    let next = match (&*event.key(), in_field) {
        ("Enter", true) => {
            event.prevent_default();
            return find(".result:first-child .open")
                .iter()
                .for_each(HtmlElement::click);
        }
        // By default, Escape would only clear a search field and not close the dialog.
        ("Escape", true) => return find(".query .button").iter().for_each(HtmlElement::click),
        ("ArrowDown", true) => find(".result .open"),
        ("ArrowDown", false) => find(".result:focus-within ~ .result .open"),
        ("ArrowUp", false) => {
            // Go to the nearest earlier result that has a button, or else back to the field.
            let row = target.closest(".result").ok().flatten();
            let earlier_rows =
                std::iter::successors(row, Element::previous_element_sibling).skip(1);
            let mut buttons =
                earlier_rows.filter_map(|row| row.query_selector(".open").ok()??.dyn_into().ok());
            buttons.next().or_else(|| find("input"))
        }
        _ => None,
    };
    if let Some(next) = next {
        event.prevent_default();
        let _ = next.focus();
    }
}
