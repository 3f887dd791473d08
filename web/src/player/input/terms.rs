//! Opens the glossary at a term that is clicked in any text.

use crate::browser::app;
use gloo_events::{EventListener, EventListenerOptions};
use quorumscope_model::action::UiAction;
use wasm_bindgen::JsCast;
use web_sys::{Document, Element, MouseEvent};

/// Installs the listener, which lasts until it is dropped.
pub(crate) fn listen(document: &Document) -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(document, "click", options, |event| {
        let target = event
            .target()
            .and_then(|target| target.dyn_into::<Element>().ok());
        // A browser's translator wraps the text of a link in elements of its own, so the target may
        // be a descendant.
        let target = target.and_then(|target| target.closest("[data-term]").ok()?);
        let new_tab = event
            .dyn_ref::<MouseEvent>()
            .is_some_and(|click| click.ctrl_key() || click.meta_key());
        if let Some(id) = target.and_then(|target| target.get_attribute("data-term"))
            && !new_tab
        {
            event.prevent_default();
            app::send(UiAction::Define(id));
        }
    })
}
