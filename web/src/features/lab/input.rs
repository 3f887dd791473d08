//! The lab's page-wide input: Ctrl+Enter, dropped programs, and leaving with an unsaved draft.

use super::{Lab, Message, store};
use crate::browser::{tasks, window};
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use quorumscope_core::engine::scenario::code::Code;
use quorumscope_core::t;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{DragEvent, Element, Event, File, FileList, KeyboardEvent};
use yew::html::Scope;

type Handler = fn(&Event, &Scope<Lab>) -> Option<()>;

/// Installs the listeners, ahead of the page's own.
pub(super) fn listen(link: &Scope<Lab>) -> Option<[EventListener; 4]> {
    let window = web_sys::window()?;
    let handlers: [(&str, Handler); 4] = [
        ("keydown", on_key),
        ("drop", on_drop),
        ("click", on_click),
        ("beforeunload", |event, _| {
            store::has_unsaved().then(|| event.prevent_default())
        }),
    ];
    let options = EventListenerOptions {
        phase: EventListenerPhase::Capture,
        passive: false,
    };
    Some(handlers.map(|(name, handle)| {
        let link = link.clone();
        EventListener::new_with_options(&window, name, options, move |event| {
            handle(event, &link);
        })
    }))
}

fn is_within(event: &Event, selector: &str) -> bool {
    let target = event.target().and_then(|it| it.dyn_into::<Element>().ok());
    target.is_some_and(|it| matches!(it.closest(selector), Ok(Some(_))))
}

fn on_key(event: &Event, link: &Scope<Lab>) -> Option<()> {
    let key = event.dyn_ref::<KeyboardEvent>()?;
    let runs = (key.ctrl_key() || key.meta_key()) && key.key() == "Enter";
    (runs && !is_within(event, "dialog, a")).then(|| {
        event.prevent_default();
        event.stop_propagation();
        link.send_message(Message::Run);
    })
}

/// A button with `data-needs-program` acts on the run, so the edited program is put on stage first.
fn on_click(event: &Event, link: &Scope<Lab>) -> Option<()> {
    if is_within(event, "[data-needs-program]") && link.get_component()?.prepare(link).is_none() {
        event.stop_propagation();
    }
    Some(())
}

fn on_drop(event: &Event, link: &Scope<Lab>) -> Option<()> {
    let files = list(&event.dyn_ref::<DragEvent>()?.data_transfer()?.files()?);
    let is_program = |file: &File| matches!(file.name().rsplit('.').next(), Some("js" | "cjs"));
    if !files.iter().any(is_program) || is_within(event, "dialog") {
        return None;
    }
    event.prevent_default();
    event.stop_propagation();
    read(files, link.clone());
    let root = window::document()?.document_element()?;
    root.class_list().remove_1("dropping").ok()
}

pub(super) fn list(files: &FileList) -> Vec<File> {
    (0..files.length()).filter_map(|at| files.get(at)).collect()
}

/// Reads files, and adds them to the program.
pub(super) fn read(files: Vec<File>, link: Scope<Lab>) {
    tasks::spawn(async move {
        let mut all = Vec::new();
        for file in files {
            match text(&file).await {
                Ok(text) => all.push((file.name(), text)),
                Err(problem) => return link.send_message(Message::Refuse(problem)),
            }
        }
        link.send_message(Message::Add(all));
    });
}

async fn text(file: &File) -> Result<String, String> {
    let name = file.name();
    if file.size() > Code::MAX_BYTES as f64 {
        return Err(t!(
            "{name} is too large: a program has at most 200 kB.",
            name
        ));
    }
    let text = JsFuture::from(file.text()).await.ok();
    text.and_then(|it| it.as_string())
        .filter(|it| !it.contains('\0'))
        .ok_or_else(|| t!("{name} could not be read as text.", name))
}
