//! Connects an embedded page to its host page, by `postMessage`.
//!
//! The host page can send calls, such as to play, seek or export, which `calling` executes. In the
//! other direction, this page posts events when its state changes, the student's answers as xAPI
//! statements, and the frame's height.
//!
//! Messages are accepted only from the parent window. If the page's address names an origin, they
//! must also come from that origin.

mod calling;
mod channel;
mod keys;

use crate::browser::{app, loader, parts, repair, tasks};
use crate::features::{Feature, Id};
use channel::{Channel, PostedMessage};
use gloo_events::EventListener;
use quorumscope_model::action::{Action, External};
use quorumscope_model::address::options::Options;
use quorumscope_model::embed::calls::{self};
use quorumscope_model::embed::notifications::Notifier;
use quorumscope_model::embed::{self, height, player};
use quorumscope_model::state::{Controller, Signal, State};
use quorumscope_model::study::work::Statements;
use quorumscope_model::ui::Notice;
use quorumscope_model::view::mode::Appearance;
use serde_json::json;
use std::cell::Cell;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, MessageEvent, ResizeObserver};

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&Connection)
    }
}

thread_local! {
    /// The connection. It is taken out of the cell while it executes a call, because the call may
    /// raise signals.
    static HOST: Cell<Option<HostPage>> = const { Cell::new(None) };
}

struct Connection;

impl Controller for Connection {
    fn apply(&self, page: &mut State, action: &Action) -> bool {
        let Action::External(External::HostMessage(message, origin)) = action else {
            return false;
        };
        // The reply must say whether the change was accepted, so the call is not handled until the
        // editing code has loaded.
        if action.edits_run() && !page.has_controller(Id::Editing as usize) {
            return false;
        }
        if let Some(mut host) = HOST.take() {
            calling::Calling {
                page,
                host: &mut host,
            }
            .handle_host_message(message, origin);
            HOST.set(Some(host));
        }
        true
    }

    fn on(&self, page: &mut State, signal: Signal<'_>) {
        let mut host = HOST.take();
        match (signal, &mut host) {
            (Signal::ViewChanged, Some(host)) => host.post_changes(page),
            // Try to connect after each change, until the page is ready.
            (Signal::ViewChanged, None) => host = connect(page),
            (Signal::Answered(answer), Some(host)) => host.post_answer(answer),
            _ => {}
        }
        HOST.set(host);
    }
}

/// Connects to the host page and announces `ready`, once the state that the host can ask for is
/// complete.
fn connect(page: &State) -> Option<HostPage> {
    let narrator = if page.ui.mode.appearance == Appearance::Figure {
        Id::Figure
    } else {
        Id::Captions
    };
    if !page.is_restored() || !page.has_controller(narrator as usize) {
        return None;
    }
    let mut host = HostPage::new(&page.options)?;
    host.announce_ready(page.notice.as_ref());
    host.post_changes(page);
    Some(host)
}

/// The connection to the embedding page.
pub(crate) struct HostPage {
    channel: Channel,
    notifier: Notifier,
    reports_height: bool,
    height: Option<(ResizeObserver, Closure<dyn FnMut()>)>,
    _messages: EventListener,
    _keys: Option<EventListener>,
}

/// Repairs a message's link if necessary, and passes the message on.
fn receive(text: String, origin: String) {
    let Some((mut message, link)) = embed::damaged_link(&text) else {
        return load_and_deliver(text, origin);
    };
    tasks::spawn(async move {
        // The host page gets the parser's error for a text without exactly one link.
        message["params"]["link"] = repair::link_in(&link).await.unwrap_or_default().into();
        load_and_deliver(message.to_string(), origin);
    });
}

/// Loads the systems that a message names, then parses it and passes it to the app.
fn load_and_deliver(text: String, origin: String) {
    let missing = embed::missing_systems(&text);

    let deliver = move || {
        if let Some(host_message) = embed::read(&text) {
            app::send(Action::from(External::HostMessage(
                host_message.into(),
                origin.into(),
            )));
        }
    };
    if missing.is_empty() {
        return deliver();
    }
    tasks::spawn(async move {
        // The host page gets the parser's error for a system that did not load.
        parts::fetch_all(missing).await;
        deliver();
    });
}

impl HostPage {
    /// Connects to the embedding page, if there is one.
    pub(crate) fn new(options: &Options) -> Option<Self> {
        let channel = Channel::open(options)?;
        let messages = {
            let channel = channel.clone();
            let window = web_sys::window()?;
            EventListener::new(&window, "message", move |event| {
                let event = event.dyn_ref::<MessageEvent>();
                match event.and_then(|event| channel.receive(event)) {
                    Some((PostedMessage::Text(text), origin)) => receive(text, origin),
                    Some((PostedMessage::Refused(response), origin)) => {
                        channel.post(&response, &origin);
                    }
                    None => {}
                }
            })
        };
        // A lesson handles the keys of a presenter's remote itself.
        let in_slides = options.embed && options.lesson.is_none();
        let keys = in_slides
            .then(|| keys::listen(channel.clone(), options.present.is_some()))
            .flatten();
        Some(Self {
            channel,
            notifier: Notifier::default(),
            reports_height: options.autoresize,
            height: None,
            _messages: messages,
            _keys: keys,
        })
    }

    /// Posts `ready` and any error in the address, and starts reporting the page's height.
    pub(crate) fn announce_ready(&mut self, notice: Option<&Notice>) {
        let channel = &self.channel;
        // Unless the loader has done so, announce readiness in both protocols.
        if !loader::hand_over_host() {
            let ready = json!({ "engine": quorumscope_export::link::ENGINE });
            channel.post(&calls::event("ready", &ready), &channel.origin);
            let ready = player::ready(&loader::initial_address());
            let ready = player::event_message("ready", ready, None).to_string();
            channel.post(&ready.into(), &channel.origin);
        }
        if let Some(notice) = notice {
            let error = json!({ "code": "bad-address", "message": notice.text });
            channel.post(&calls::event("error", &error), &channel.origin);
        }
        if self.reports_height {
            self.height = watch_height(channel.clone());
        }
    }

    /// Posts an answer as an xAPI statement.
    ///
    /// Any page can embed this one and name itself in `origin`. A student's name that was only read
    /// from storage is therefore never sent to another site.
    fn post_answer(&self, answer: &Statements) {
        let channel = &self.channel;
        let is_trusted =
            channel.is_same_origin() || answer.is_name_given && &*channel.origin != "*";
        let statement = if is_trusted {
            &answer.named
        } else {
            &answer.anonymous
        };
        channel.post(&calls::event("xapi", statement), &channel.origin);
    }

    /// Posts the changes since the last call.
    pub(crate) fn post_changes(&mut self, page: &State) {
        let channel = &self.channel;
        let (native, player_js) = self.notifier.poll(&page.view, &page.playback);
        for message in native {
            channel.post(&message, &channel.origin);
        }
        for message in player_js {
            channel.post(&message.to_string().into(), &channel.origin);
        }
    }
}

/// Posts the size of the page's content, not of the window, whenever it changes.
fn watch_height(channel: Channel) -> Option<(ResizeObserver, Closure<dyn FnMut()>)> {
    let document = web_sys::window()?.document()?;
    let _: Result<(), JsValue> = document
        .document_element()?
        .class_list()
        .add_1("autoheight");
    let page = document.get_element_by_id("page")?;
    let measured = page.clone();
    let mut last_size = (0, 0);
    let on_resize = Closure::<dyn FnMut()>::new(move || {
        let size = size(&measured);
        if size != last_size {
            last_size = size;
            for message in height::messages(&loader::initial_address(), size.0, size.1) {
                channel.post(&message, &channel.origin);
            }
        }
    });
    let observer = ResizeObserver::new(on_resize.as_ref().unchecked_ref()).ok()?;
    observer.observe(&page);
    Some((observer, on_resize))
}

fn size(element: &Element) -> (u32, u32) {
    let rect = element.get_bounding_client_rect();
    (rect.width().ceil() as u32, rect.height().ceil() as u32)
}

impl Drop for HostPage {
    fn drop(&mut self) {
        if let Some((observer, _)) = &self.height {
            observer.disconnect();
        }
    }
}
