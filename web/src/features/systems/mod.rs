//! The system switcher: a thumbnail and a question for each system.

mod demos;

use crate::features::{Feature, Slot};
use crate::widgets::dialog::{dismissed, use_dialog};
use crate::widgets::{PageContext, icon_button};
use quorumscope_engine::declarations::overview::Topic;
use quorumscope_engine::registry;
use quorumscope_engine::t;
use quorumscope_model::action::{Action, Change, UiAction};
use quorumscope_model::ui::Dialog;
use quorumscope_systems::{LISTED, Listed};
use std::rc::Rc;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        (slot == Slot::Dialogs && context.view.ui.may_open(Dialog::Systems))
            .then(|| html! { <Systems ..context.clone() /> })
    }
}

/// A thumbnail for each system, in the order of `LISTED`; `page/stills.rs` generates them.
const PICTURES: &str = include_str!("pictures.html");

/// The dialog with all systems.
#[component]
fn Systems(context: &PageContext) -> Html {
    let open = context.view.ui.place.dialog == Some(Dialog::Systems);
    let dialog = use_dialog(open);
    html! {
        <dialog ref={dialog} class="systems" aria-labelledby="systems-title" oncancel={dismissed(context)} onclose={dismissed(context)}>
            <div class="systems-top">
                <h2 id="systems-title" tabindex="-1">{ t!("Choose a system") }</h2>
                { icon_button("cross", t!("Close"), false, context.on(UiAction::ShowDialog(None))) }
            </div>
            if open { { demos::list(context) } }
            <div class="topics">{ for Topic::ALL.iter().filter(|_| open).map(|(topic, title)| group(context, *topic, title)) }</div>
        </dialog>
    }
}

/// Renders the systems of one topic.
fn group(context: &PageContext, topic: Topic, title: &'static str) -> Html {
    let systems = LISTED
        .iter()
        .filter(|listed| registry::system(listed.name).topic() == topic);
    html! { <section><h3>{ t(title) }</h3>{ for systems.map(|listed| card(context, listed)) }</section> }
}

fn card(context: &PageContext, listed: &'static Listed) -> Html {
    let current = context.view.scenario.spec.name == listed.name;
    let act = context.act.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        act.emit(Action::Ui(UiAction::ShowDialog(None)));
        if !current {
            act.emit(Action::Change(Change::System(Rc::from(listed.name))));
        }
    });
    html! {
        <button key={listed.name} type="button" class={classes!("card", current.then_some("current"))} aria-pressed={current.to_string()} {onclick}>
            { picture(listed) }
            <b>{ t(listed.title) }</b>
            <span>{ t(listed.question) }</span>
        </button>
    }
}

/// Returns a thumbnail of the system's opening run, which has bars in place of text.
fn picture(listed: &Listed) -> Html {
    let mut pictures = LISTED.iter().zip(PICTURES.split("\n\n"));
    let found = pictures.find(|(other, _)| other.name == listed.name);
    Html::from_html_unchecked(found.map_or("", |(_, picture)| picture).into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_system_has_a_question_and_a_picture() {
        assert_eq!(PICTURES.split("\n\n").count(), LISTED.len());
        for listed in LISTED {
            assert!(listed.question.ends_with('?'), "{}", listed.name);
        }
    }
}
