//! The context menu of the selected node, link or message, which offers every fault that applies to
//! it.
//!
//! The menu has several pages, which `pages` and `messages` render. This module opens and closes
//! the menu, places it and tracks the current page, while `focus` handles the keyboard.

mod focus;
mod messages;
mod pages;

use crate::browser::window::document;
use crate::widgets::{PageContext, icon_button};
use gloo_events::EventListener;
use pages::{FIRST, Pages};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_model::action::UiAction;
use quorumscope_model::view::View;
use quorumscope_model::view::interface::MenuCause;
use quorumscope_scene::geometry::{Point, at};
use quorumscope_scene::node_button;
use quorumscope_session::target::Target;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The width of a node's first page and the height of one of its rows, in CSS pixels at the default
/// text size.
const COMPACT_WIDTH: f32 = 228.0;
const COMPACT_ROW: f32 = 36.0;

/// Shows the menu while it is open.
#[component]
pub(crate) fn Menu(context: &PageContext) -> Html {
    html! { if context.view.ui.tools.menu.is_some() { <OpenMenu ..context.clone() /> } }
}

#[component]
fn OpenMenu(context: &PageContext) -> Html {
    let view = &context.view;
    let menu = use_node_ref();
    // The page that is shown, and the one before it.
    let pages = use_state(|| (FIRST, FIRST));
    let (page, previous_page) = *pages;
    // A menu that a click has opened can be requested again from another element, so the element
    // that gets the focus back is recorded again when the cause changes.
    use_effect_with(view.ui.tools.menu_cause == MenuCause::Click, {
        let close = context.on(UiAction::Menu(None));
        move |_| {
            let focused_before = focus::focused();
            let outside_listener = press_outside(close);
            move || {
                drop(outside_listener);
                focus::restore(focused_before);
            }
        }
    });
    // Return to the first page whenever the menu is opened anew.
    let opening = (
        view.ui.tools.menu,
        view.fault_target(),
        view.ui.tools.menu_cause,
    );
    use_effect_with(opening, {
        let pages = pages.clone();
        move |_| pages.set((FIRST, FIRST))
    });
    // A menu that a click has opened takes the focus only once the user turns a page.
    let takes_focus = view.ui.tools.menu_cause != MenuCause::Click || page != previous_page;
    use_effect_with((opening, page, previous_page), {
        let menu = menu.clone();
        let scale = view.ui.viewport.scale;
        let pressed = view.ui.tools.menu.unwrap_or(at(0.0, 0.0));
        move |_| {
            focus::fit_to_viewport(&menu, at(pressed.x * scale, pressed.y * scale));
            if takes_focus {
                focus::enter(&menu, previous_page);
            }
        }
    });
    let lies = use_memo(
        (messages::selected(view), view.scenario.clone()),
        |(transit, _)| messages::offered_lies(view, *transit),
    );
    let onkeydown = on_key(context, menu.clone());
    let turn = Callback::from(move |next| pages.set((next, page)));
    let pages = Pages {
        context,
        turn,
        lies: &lies,
    };
    // A node's first page is compact, and is placed so that the node and its card stay visible.
    let (items, beside) = match view.fault_target() {
        Some(Target::Node(node)) if page == FIRST => {
            let items = pages.of_node(node);
            let corner = beside(view, node, items.len());
            (Html::from_iter(items), corner)
        }
        _ => (pages.page(page), None),
    };
    let class = classes!(
        "deeds",
        beside.map(|_| "compact"),
        (!view.ui.mode.offers_editors()).then_some("brief")
    );
    let style = beside
        .or(view.ui.tools.menu)
        .map(|point| anchored(view, point));
    let subject = subject(view);
    html! {
        <div ref={menu} {class} {style} tabindex="-1" {onkeydown}>
            <p class="title"><b>{ &subject }</b>{ icon_button("cross", t!("Close"), false, context.on(UiAction::Menu(None))) }</p>
            <div role="menu" aria-label={t!("Actions: {subject}", subject)}>{ items }</div>
        </div>
    }
}

/// Returns a key handler that moves through the items, and closes the menu on Tab.
fn on_key(context: &PageContext, menu: NodeRef) -> Callback<KeyboardEvent> {
    let close = context.on(UiAction::Menu(None));
    Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Tab" {
            close.emit(());
        } else if !focus::key(&menu, &event) {
            return;
        }
        event.prevent_default();
    })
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

/// Returns the top left corner for a node's first page with `count` items, in scene units.
fn beside(view: &View, node: NodeId, count: usize) -> Option<Point> {
    if view.ui.mode.is_figure_without_stage() {
        return view.ui.tools.menu;
    }
    // The items grow with the text size, so convert their size to the scene units in which a place
    // is found.
    let zoom = view.ui.viewport.scale / view.ui.viewport.text_scale;
    // The items are laid out in two columns.
    let height = count.div_ceil(2) as f32 * COMPACT_ROW + 4.0;
    let size = (COMPACT_WIDTH / zoom, height / zoom);
    let place = node_button::place(node, size, &view.present, &view.layout())?;
    Some(at(place.x, place.y))
}

/// Returns the CSS that positions the menu at `point`, which is in scene units.
fn anchored(view: &View, point: Point) -> String {
    let scale = view.ui.viewport.scale;
    format!("left:{:.0}px;top:{:.0}px", point.x * scale, point.y * scale)
}

/// Returns the name of the menu's target.
fn subject(view: &View) -> String {
    let menu_target = view.fault_target();
    menu_target.map_or_else(
        || t!("The whole run").into(),
        |target| view.target_label(target),
    )
}
