//! The context menu's keyboard navigation and positioning.

use crate::browser::window::document;
use quorumscope_scene::geometry::{Point, rect};
use wasm_bindgen::JsCast;
use web_sys::{Element, FocusOptions, HtmlElement, KeyboardEvent};
use yew::NodeRef;

/// Returns the element that has the focus.
pub(super) fn focused() -> Option<HtmlElement> {
    document()?.active_element()?.dyn_into().ok()
}

/// Returns the focus to the element that had it before the menu opened, unless the user has since
/// moved it elsewhere.
pub(super) fn restore(before: Option<HtmlElement>) {
    let is_focus_lost = focused()
        .is_none_or(|current| current.matches("body, [data-parked], .deeds *") == Ok(true));
    if let Some(before) = before
        && is_focus_lost
    {
        focus(&before);
    }
}

/// Focuses an element without scrolling the page.
fn focus(element: &HtmlElement) {
    let options = FocusOptions::new();
    options.set_prevent_scroll(true);
    let _ = element.focus_with_options(&options);
}

fn items(menu: &NodeRef) -> Vec<HtmlElement> {
    let found = menu
        .cast::<Element>()
        .and_then(|menu| menu.query_selector_all("[role=menuitem]").ok());
    let Some(found) = found else {
        return Vec::new();
    };
    let item = |index| found.item(index)?.dyn_into().ok();
    (0..found.length()).filter_map(item).collect()
}

/// Focuses an item, and scrolls the menu to it.
fn go_to(menu: &NodeRef, item: &HtmlElement) {
    focus(item);
    if let Some(menu) = menu.cast::<Element>() {
        let top = item.offset_top();
        let bottom = item.offset_top() + item.offset_height();
        // Scroll as little as possible, leaving 8 pixels below the item and the height of one item
        // above it.
        let min_top = menu.scroll_top().max(bottom + 8 - menu.client_height());
        menu.set_scroll_top(min_top.min(top - item.offset_height()));
    }
}

/// Focuses the item that opens the submenu `from`, or else the first item other than the back
/// button.
pub(super) fn enter(menu: &NodeRef, from: &str) {
    let items = items(menu);
    let opens_submenu =
        |item: &&HtmlElement| item.get_attribute("data-opens").as_deref() == Some(from);
    let is_not_back = |item: &&HtmlElement| !item.has_attribute("data-back");
    let mut candidates = items.iter();
    if let Some(item) = candidates
        .clone()
        .find(opens_submenu)
        .or_else(|| candidates.find(is_not_back))
    {
        go_to(menu, item);
    }
}

/// Handles a key press in the menu. Returns whether the key was handled.
pub(super) fn key(menu: &NodeRef, event: &KeyboardEvent) -> bool {
    let items = items(menu);
    let focused_item = focused();
    let key = event.key();
    let count = items.len();
    if count == 0 || event.ctrl_key() || event.meta_key() || event.alt_key() {
        return false;
    }
    let focused_index = items
        .iter()
        .position(|item| Some(item) == focused_item.as_ref());
    let next_index = focused_index.map_or(0, |focused_index| focused_index + 1);
    let press = |item: Option<&HtmlElement>| item.map(HtmlElement::click).is_some();
    let back = items.iter().find(|item| item.has_attribute("data-back"));
    match &*key {
        "ArrowDown" => go_to(menu, &items[next_index % count]),
        "ArrowUp" => go_to(
            menu,
            &items[(focused_index.unwrap_or(0) + count - 1) % count],
        ),
        "Home" | "PageUp" => go_to(menu, &items[0]),
        "End" | "PageDown" => go_to(menu, &items[count - 1]),
        "ArrowRight" => {
            _ = press(
                focused_item
                    .as_ref()
                    .filter(|item| item.has_attribute("data-opens")),
            );
        }
        "ArrowLeft" => _ = press(back),
        "Escape" => return press(back),
        " " => _ = press(focused_index.map(|focused_index| &items[focused_index])),
        // A letter moves to the next item that begins with it.
        letter if letter.chars().count() == 1 => {
            let begins = |item: &&HtmlElement| {
                let text = item.text_content().unwrap_or_default();
                let start = text.get(..letter.len());
                start.is_some_and(|start| start.eq_ignore_ascii_case(letter))
            };
            if let Some(item) = items
                .iter()
                .cycle()
                .skip(next_index)
                .take(count)
                .find(begins)
            {
                go_to(menu, item);
            }
        }
        _ => return false,
    }
    true
}

/// Moves the menu so that all of it is inside the window, and none of it covers the point
/// `pressed`, where it was opened. A second tap there would otherwise apply a fault.
///
/// `pressed` is in the same CSS pixels as the menu's position.
pub(super) fn fit_to_viewport(menu: &NodeRef, pressed: Point) {
    /// The menu's minimum distances from the window's edges and from the pressed point, in pixels.
    const EDGE: f32 = 8.0;
    const FINGER: f32 = 14.0;
    let root = document().and_then(|document| document.document_element());
    let (Some(menu), Some(root)) = (menu.cast::<HtmlElement>(), root) else {
        return;
    };
    // Measure the menu without the shift of an earlier call.
    let style = menu.style();
    let _ = style.remove_property("transform");
    let bounds = menu.get_bounding_client_rect();
    let wanted = rect(
        bounds.left() as f32,
        bounds.top() as f32,
        bounds.width() as f32,
        bounds.height() as f32,
    );
    // Convert the pressed point to the window's coordinates.
    let x = wanted.x - menu.offset_left() as f32 + pressed.x;
    let y = wanted.y - menu.offset_top() as f32 + pressed.y;
    let finger = rect(x, y, 0.0, 0.0).inflate(FINGER);
    let window = rect(
        0.0,
        0.0,
        root.client_width() as f32,
        root.client_height() as f32,
    );
    let place = wanted.clear_of(finger, window.inflate(-EDGE));
    let shift = format!(
        "translate({:.0}px,{:.0}px)",
        place.x - wanted.x,
        place.y - wanted.y
    );
    let _ = style.set_property("transform", &shift);
}
