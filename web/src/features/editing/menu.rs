//! The context menu of the selection.

mod focus;

mod pages;

use crate::browser::window::document;
use crate::widgets::{PageContext, icon_button};
use gloo_events::EventListener;
use pages::{FIRST, Pages};
use quorumscope_engine::t;
use quorumscope_model::action::UiAction;
use quorumscope_model::geometry::Point;
use quorumscope_model::view::View;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The menu, while it is open.
#[component]
pub(crate) fn Menu(context: &PageContext) -> Html {
    html! { if context.view.ui.tools.menu.is_some() { <OpenMenu ..context.clone() /> } }
}

#[component]
fn OpenMenu(context: &PageContext) -> Html {
    let (view, menu) = (&context.view, use_node_ref());
    // The page that is shown, and the one before it.
    let pages = use_state(|| (FIRST, FIRST));
    let (page, from) = *pages;
    use_effect_with((), {
        let close = context.on(UiAction::Menu(None));
        move |()| {
            let (before, outside) = (focus::focused(), press_outside(close));
            move || {
                drop(outside);
                focus::restore(before);
            }
        }
    });
    use_effect_with(view.ui.tools.menu, {
        let pages = pages.clone();
        move |_| pages.set((FIRST, FIRST))
    });
    use_effect_with((view.ui.tools.menu, page, from), {
        let menu = menu.clone();
        move |_| {
            focus::fit_to_viewport(&menu);
            focus::enter(&menu, from);
        }
    });
    let onkeydown = {
        let (menu, close) = (menu.clone(), context.on(UiAction::Menu(None)));
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Tab" {
                close.emit(());
            } else if !focus::key(&menu, &event) {
                return;
            }
            event.prevent_default();
        })
    };
    let turn = Callback::from(move |next| pages.set((next, page)));
    let (style, subject) = (
        view.ui.tools.menu.map(|point| anchored(view, point)),
        subject(view),
    );
    html! {
        <div ref={menu} class="deeds" {style} tabindex="-1" {onkeydown}>
            <p class="title"><b>{ &subject }</b>{ icon_button("cross", t!("Close"), false, context.on(UiAction::Menu(None))) }</p>
            <div role="menu" aria-label={t!("Actions: {subject}", subject)}>{ Pages { context, turn }.page(page) }</div>
        </div>
    }
}

/// Closes the menu on a pointer press outside it, except on the stage or a canvas, which have their
/// own handlers.
fn press_outside(close: Callback<()>) -> Option<EventListener> {
    let document = document()?;
    Some(EventListener::new(&document, "pointerdown", move |event| {
        let target = event
            .target()
            .and_then(|target| target.dyn_into::<Element>().ok());
        if target
            .is_some_and(|target| target.matches(".deeds, .deeds *, .stage *, canvas") == Ok(false))
        {
            close.emit(());
        }
    }))
}

/// Where the menu opens, in CSS pixels of the stage.
fn anchored(view: &View, point: Point) -> String {
    let scale = view.ui.viewport.scale;
    format!("left:{:.0}px;top:{:.0}px", point.x * scale, point.y * scale)
}

/// The name of the menu's target.
fn subject(view: &View) -> String {
    let aim = view.fault_target();
    aim.map_or_else(
        || t!("The whole run").into(),
        |target| view.target_label(target),
    )
}
