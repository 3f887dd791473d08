//! Lets the user play a Byzantine node.
//!
//! When a node under the user's control is about to send a message, the message is held back and a
//! prompt appears. The user chooses on the stage what each recipient gets, and then sends it.

mod messages;

use crate::browser::window;
use crate::features::{Feature, Slot};
use crate::widgets::PageContext;
use quorumscope_engine::fault::names;
use quorumscope_engine::{t, text};
use quorumscope_model::action::{Action, Change};
use quorumscope_model::narration::puppet::{describe_search, question};
use quorumscope_model::state::Controller;
use quorumscope_model::state::features::adversary::Adversary;
use quorumscope_session::intercepted::{actions, first};
use std::rc::Rc;
use web_sys::HtmlElement;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&Adversary)
    }

    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        match slot {
            Slot::Prompt => Some(html! { <ByzantinePrompt ..context.clone() /> }),
            Slot::Overlay => messages::on_stage(context),
            _ => None,
        }
    }
}

/// The hint that the choice can be postponed.
const MAY_WAIT: &str = text!("Or press play: until you decide, it sends nothing.");

/// The prompt, with its question and the buttons that send the answer.
#[component]
fn ByzantinePrompt(props: &PageContext) -> Html {
    let awaited = props.view.pending_choices();
    let pending = first(awaited);
    let element = use_node_ref();
    let id = pending.first().map(|held| held.transit.message);
    use_effect_with(id.is_some(), {
        let element = element.clone();
        move |shown| {
            if let Some(element) = element.cast::<HtmlElement>().filter(|_| *shown) {
                scroll_and_focus(&element);
            }
        }
    });
    let onsubmit = {
        let send = send(props, messages::chosen(&props.view));
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            send.emit(());
        })
    };
    let send_unchanged = send(props, vec!["genuine"; pending.len()]).reform(|_: MouseEvent| ());
    let more = awaited.len() - pending.len();
    html! {
        <section ref={element} class="puppet" tabindex="-1" aria-labelledby="puppet-asks" hidden={pending.is_empty()}>
            <h2 id="puppet-asks">{ question(awaited, &props.view.scenario).unwrap_or_default() }</h2>
            { win_status(props) }
            <p class="hint">{ " " }{ t(MAY_WAIT) }</p>
            <form {onsubmit}>
                { messages::in_row(props) }
                <span class="send">
                    <button type="submit" class="button strong">{ t!("Send") }</button>
                    <button type="button" class="button" onclick={send_unchanged}>{ t!("Send all unchanged") }</button>
                </span>
                <span class="hint">{ t!("Tap a message to change it.") }</span>
                <span class="hint" hidden={more == 0}>{ t!("{more} more waiting", more) }</span>
            </form>
        </section>
    }
}

/// Says whether the Byzantine node can still violate a property. This is not revealed before the
/// node's first move, nor in a lesson, where it would give the answer away.
fn win_status(context: &PageContext) -> Html {
    // The status is also hidden once the user has won.
    let present = &context.view.present;
    let has_won = present
        .properties
        .iter()
        .any(|property| !property.holds() && !property.promise.is_state_based());
    let mut script = context.view.scenario.script.iter();
    let has_moved = script.any(|action| action.fault.name == names::DICTATE);
    let in_lesson = context.view.ui.place.study.is_some();
    let search = context
        .view
        .choice_outcomes
        .filter(|_| !has_won && !in_lesson);
    let live = if search.is_some_and(|search| search.finished) {
        "polite"
    } else {
        "off"
    };
    let text = search.map(|search| {
        if has_moved {
            describe_search(search)
        } else {
            t!("You win if a property is violated.").into()
        }
    });
    html! { <p class="odds" aria-live={live} hidden={text.is_none()}>{ text }</p> }
}

/// Returns a callback that sends the held message, with the given content for each recipient.
fn send(props: &PageContext, choices: Vec<&'static str>) -> Callback<()> {
    let view = Rc::clone(&props.view);
    let act = props.act.clone();
    Callback::from(move |()| {
        let pending = first(view.pending_choices());
        act.emit(Action::Change(Change::Dictate(actions(pending, &choices))));
    })
}

/// Scrolls the prompt into view, and focuses it if no other element has the focus.
fn scroll_and_focus(element: &HtmlElement) {
    // In a frame that is not in use, scrolling or focusing would move the host page, which the
    // visitor may be reading.
    let is_in_use = window::document().is_some_and(|document| document.has_focus() == Ok(true));
    if window::parent().is_some() && !is_in_use {
        return;
    }
    if is_off_screen(element) {
        element.scroll_into_view_with_bool(false);
    }
    if nothing_has_the_focus() {
        let _ = element.focus();
    }
}

/// Returns whether the element is partly outside the viewport.
fn is_off_screen(element: &HtmlElement) -> bool {
    let root = web_sys::window()
        .and_then(|window| window.document())
        .and_then(|document| document.document_element());
    let height = root.map_or(0, |root| root.client_height());
    let edges = element.get_bounding_client_rect();
    edges.top() < 0.0 || edges.bottom() > f64::from(height)
}

fn nothing_has_the_focus() -> bool {
    let document = web_sys::window().and_then(|window| window.document());
    let focused = document.and_then(|document| document.active_element());
    focused.is_none_or(|focused| focused.matches("body, [data-parked]") == Ok(true))
}
