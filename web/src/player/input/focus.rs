//! Keeps the keyboard's focus in the page.
//!
//! When the focused control is removed, hidden or disabled, a keyboard user would lose their place.
//! The [`FocusKeeper`] notices this, and moves the focus to the nearest enclosing section, or else
//! to the verdict.

use crate::browser::window::document;
use gloo_events::{EventListener, EventListenerOptions};
use gloo_render::{AnimationFrame, request_animation_frame};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Document, Element, FocusOptions, HtmlElement};

/// The attribute that marks an element which has taken over the focus. A component that renders
/// later and knows a better place may take the focus from such an element, as it would from the
/// body.
const PARKED: &str = "data-parked";

/// Remembers where the focus was, since a removed control no longer has ancestors.
#[derive(Default)]
pub(crate) struct FocusKeeper {
    /// The control that got the focus last, followed by the sections around it.
    path: RefCell<Vec<Element>>,
    frame: Cell<Option<AnimationFrame>>,
}

impl FocusKeeper {
    /// Installs listeners that track the focus. They also check it after each click or key press,
    /// because a component may then render on its own.
    pub(super) fn listen(self: &Rc<Self>, document: &Document) -> [EventListener; 3] {
        ["focusin", "click", "keydown"].map(|name| {
            let keeper = Rc::clone(self);
            let options = EventListenerOptions::run_in_capture_phase();
            EventListener::new_with_options(document, name, options, move |event| {
                if name == "focusin" {
                    let control = event.target().and_then(|target| target.dyn_into().ok());
                    let path = std::iter::successors(control, section_around).collect();
                    if let Some(previous_control) = keeper.path.replace(path).first() {
                        drop(previous_control.remove_attribute(PARKED));
                    }
                }
                keeper.check_soon();
            })
        })
    }

    /// Checks the focus in the next frame, so that a component that knows a better place can act
    /// first.
    pub(crate) fn check_soon(self: &Rc<Self>) {
        let keeper = Rc::clone(self);
        let check = move |_| {
            let _frame = keeper.frame.take();
            keeper.check();
        };
        // Request a frame only if none is pending.
        let frame = self
            .frame
            .take()
            .unwrap_or_else(|| request_animation_frame(check));
        self.frame.set(Some(frame));
    }

    /// Moves the focus to a fallback if the control that had it is gone.
    fn check(&self) -> Option<()> {
        let document = document()?;
        let control = self.path.borrow().first()?.clone();
        let active = document.active_element()?;
        let has_gone = !is_usable(&control);
        if active == control && !has_gone {
            return None;
        }
        let path = self.path.take();
        let is_lost = has_gone && (active == control || active.tag_name() == "BODY");
        // A frame must not take the focus from its host page.
        (is_lost && document.has_focus().ok()?).then_some(())?;
        // Try the sections around the lost control, innermost first, and then these parts of the
        // page.
        let fallbacks = [".phase-bar .verdict", ".main", ".page"].into_iter();
        let fallbacks = fallbacks.filter_map(|fallback| document.query_selector(fallback).ok()?);
        let mut candidates = path.into_iter().chain(fallbacks).filter(is_usable);
        let next = candidates.find(|place| takes_focus(&document, place))?;
        next.set_attribute(PARKED, "").ok()
    }
}

/// Offers the focus to an element, and returns whether the element took it. An inert or invisible
/// element refuses.
fn takes_focus(document: &Document, place: &Element) -> bool {
    let Some(element) = place.dyn_ref::<HtmlElement>() else {
        return false;
    };
    // A section can take the focus only once it has an explicit tab index.
    element.set_tab_index(element.tab_index());
    let options = FocusOptions::new();
    options.set_prevent_scroll(true);
    drop(element.focus_with_options(&options));
    place.contains(document.active_element().as_deref())
}

fn section_around(element: &Element) -> Option<Element> {
    element
        .parent_element()?
        .closest("section, aside, dialog")
        .ok()?
}

/// Returns whether an element is visible and enabled.
fn is_usable(element: &Element) -> bool {
    let rect = element.get_bounding_client_rect();
    rect.width() + rect.height() > 0.0 && element.matches(":disabled") == Ok(false)
}
