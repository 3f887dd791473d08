//! Renders a button that opens a list of commands or options.
//!
//! The list closes on Escape, on a click or focus outside it, and normally after one of its
//! commands is chosen.

use crate::browser::icons::icon;
use crate::browser::window::document;
use crate::widgets::PageContext;
use gloo_events::EventListener;
use quorumscope_engine::t;
use quorumscope_model::action::commands::Command;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, Node};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) class: &'static str,
    /// The accessible name of the button.
    pub(crate) label: AttrValue,
    /// What the button shows.
    pub(crate) face: Html,
    /// Renders the list. The callback is called only while the list is open.
    pub(crate) contents: Callback<(), Html>,
    /// Whether the list stays open after a command.
    #[prop_or_default]
    pub(crate) stays_open: bool,
}

/// Wraps a render function as the callback for `Props::contents`.
pub(crate) fn contents(
    context: &PageContext,
    render: fn(&PageContext) -> Html,
) -> Callback<(), Html> {
    let context = context.clone();
    Callback::from(move |()| render(&context))
}

/// Renders a button for each command.
pub(crate) fn items(context: &PageContext, commands: Vec<Command>) -> Html {
    let item = |command: Command| {
        let onclick = command.enabled.then(|| context.on_all(command.actions));
        html! {
            <button type="button" class="item" aria-pressed={command.checked.map(|checked| checked.to_string())} aria-disabled={(!command.enabled).then_some("true")} {onclick}>
                { t(command.title) }{ (command.checked == Some(true)).then(|| icon("check")) }
            </button>
        }
    };
    commands.into_iter().map(item).collect()
}

/// Renders the button, and the list while it is open.
#[component]
pub(crate) fn Dropdown(props: &Props) -> Html {
    let root = use_node_ref();
    let button = use_node_ref();
    // The CSS that places the list, or `None` while the list is closed.
    let style = use_state_eq(|| None::<String>);
    let is_open = style.is_some();
    use_effect_with(is_open, {
        let root = root.clone();
        let style = style.setter();
        move |is_open| {
            let listeners = is_open.then(|| {
                ["pointerdown", "focusin"]
                    .map(|name| close_outside(name, root.clone(), style.clone()))
            });
            move || drop(listeners)
        }
    });
    // The focus returns to the button first, so that a dialog opened from the list restores the
    // focus to the button.
    let toggle = {
        let button = button.clone();
        let style = style.setter();
        Callback::from(move |()| {
            let Some(button) = button.cast::<HtmlElement>() else {
                return;
            };
            let _ = button.focus();
            style.set(placement(&button).filter(|_| !is_open));
        })
    };
    let onkeydown = toggle.filter_reform(move |event: KeyboardEvent| {
        move_focus(&event);
        (is_open && event.key() == "Escape").then(|| event.prevent_default())
    });
    // A click on an enabled command closes the list.
    let closes_after_command = !props.stays_open;
    let onclick = toggle.filter_reform(move |event: MouseEvent| {
        let item = event
            .target_unchecked_into::<Element>()
            .closest(".item:not([aria-disabled])");
        item.ok()?.filter(|_| closes_after_command).map(drop)
    });
    html! {
        <div class={classes!("dropdown", props.class)} ref={root} onkeydown={move |event| { onkeydown.emit(event); }}>
            <button type="button" class="button" ref={button} aria-label={&props.label} title={&props.label} aria-expanded={is_open.to_string()} onclick={toggle.reform(drop)}>{ props.face.clone() }</button>
            if let Some(style) = (*style).clone() {
                <div class="popup" role="group" aria-label={&props.label} {style} onclick={move |event| { onclick.emit(event); }}>{ props.contents.emit(()) }</div>
            }
        </div>
    }
}

/// Returns the CSS that places the list on the side of the button that has more room.
fn placement(button: &Element) -> Option<String> {
    let rect = button.get_bounding_client_rect();
    let page = document()?.document_element()?;
    let above = rect.top() as i32;
    let below = page.client_height() - rect.bottom() as i32;
    let vertical = if above > below { "bottom" } else { "top" };
    let horizontal = if 2 * rect.right() as i32 > page.client_width() {
        "right"
    } else {
        "left"
    };
    Some(format!(
        "{vertical}:100%;{horizontal}:0;max-height:{}px",
        above.max(below) - 12
    ))
}

/// Installs a listener that closes the list when `event` happens outside `root`.
fn close_outside(
    event: &'static str,
    root: NodeRef,
    style: UseStateSetter<Option<String>>,
) -> Option<EventListener> {
    let document = document()?;
    Some(EventListener::new(&document, event, move |event| {
        let target = event.target_dyn_into::<Node>();
        if root
            .get()
            .is_some_and(|root| !root.contains(target.as_ref()))
        {
            style.set(None);
        }
    }))
}

/// Moves the focus among the commands when the up or down arrow is pressed.
fn move_focus(event: &KeyboardEvent) -> Option<()> {
    let focused = event
        .target_dyn_into::<Element>()
        .filter(|element| matches!(&*element.tag_name(), "BUTTON" | "A"))?;
    let step = match event.key().as_str() {
        "ArrowDown" => Element::next_element_sibling,
        "ArrowUp" => Element::previous_element_sibling,
        _ => return None,
    };
    let next = std::iter::successors(step(&focused), step).find_map(|successor| match successor
        .matches(".item")
    {
        Ok(true) => Some(successor),
        _ => successor.query_selector(".item").ok()?,
    })?;
    event.prevent_default();
    next.unchecked_into::<HtmlElement>().focus().ok()
}
