//! Receives the files and texts that are dropped or pasted on the page.
//!
//! An event's data can be read only while the event is dispatched, but the feature that opens the
//! data may not have loaded yet. The data is therefore copied here, and kept until the feature
//! takes it.

use super::app;
use gloo_events::{EventListener, EventListenerOptions};
use quorumscope_engine::text;
use quorumscope_model::action::External;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{ClipboardEvent, DataTransfer, Document, DragEvent, Element, Event, File, FileList};

/// The class that the root element has while something is dragged over the page.
const DROPPING: &str = "dropping";

/// What was dropped or pasted.
pub(crate) struct Transfer {
    /// The English name by which messages refer to the content, such as "The pasted text".
    pub(crate) name: &'static str,
    pub(crate) text: String,
    pub(crate) files: Vec<File>,
}

thread_local! {
    static LATEST: Cell<Option<Transfer>> = const { Cell::new(None) };
}

/// Takes the contents that the last [`External::Transfer`] announced.
pub(crate) fn take() -> Option<Transfer> {
    LATEST.take()
}

/// Returns the files of a `FileList`.
pub(crate) fn files(list: &FileList) -> Vec<File> {
    (0..list.length()).filter_map(|at| list.get(at)).collect()
}

/// Installs the listeners, which last until they are dropped.
pub(crate) fn listen(document: &Document) -> [EventListener; 6] {
    // Drags that start within the page are not imports.
    let is_internal_drag = Rc::new(Cell::new(false));
    let on = |name: &'static str, act: fn(&Event)| {
        let is_internal_drag = Rc::clone(&is_internal_drag);
        let options = EventListenerOptions::enable_prevent_default();
        EventListener::new_with_options(document, name, options, move |event| {
            // The flag is set from `dragstart` until `dragend`.
            is_internal_drag
                .set(name == "dragstart" || is_internal_drag.get() && name != "dragend");
            if name == "paste" || !is_internal_drag.get() {
                act(event);
            }
        })
    };
    [
        on("dragstart", |_| {}),
        on("dragend", |_| {}),
        on("paste", on_paste),
        on("dragover", on_drag_over),
        on("dragleave", |_| set_drop_highlight(false)),
        on("drop", on_drop),
    ]
}

fn set_drop_highlight(on: bool) {
    let document = web_sys::window().and_then(|window| window.document());
    if let Some(root) = document.and_then(|document| document.document_element()) {
        let _ = root.class_list().toggle_with_force(DROPPING, on);
    }
}

fn on_drag_over(event: &Event) {
    event.prevent_default();
    set_drop_highlight(true);
}

fn on_drop(event: &Event) {
    event.prevent_default();
    set_drop_highlight(false);
    let data = event
        .dyn_ref::<DragEvent>()
        .and_then(DragEvent::data_transfer);
    receive(data, text!("The dropped content"));
}

/// Imports pasted content, unless it is pasted into a form field.
fn on_paste(event: &Event) {
    let target_element = event
        .target()
        .and_then(|target| target.dyn_into::<Element>().ok());
    let is_form_field = |element: &Element| {
        element
            .closest("input, textarea, select")
            .ok()
            .flatten()
            .is_some()
    };
    if target_element.as_ref().is_some_and(is_form_field) {
        return;
    }
    let data = event
        .dyn_ref::<ClipboardEvent>()
        .and_then(ClipboardEvent::clipboard_data);
    receive(data, text!("The pasted text"));
}

/// Keeps the data of a drop or a paste, and announces it to the player.
fn receive(data: Option<DataTransfer>, name: &'static str) {
    if let Some(data) = data {
        LATEST.set(Some(Transfer {
            name,
            text: data.get_data("text").unwrap_or_default(),
            files: data.files().as_ref().map(files).unwrap_or_default(),
        }));
        app::send(External::Transfer);
    }
}
