//! Handles the host page's calls, and sends it events and the frame's height.
//!
//! Only the parent window is listened to, and only from the origin that the
//! address names, if it names one.

use super::channel::{Channel, Posted, to_js};
use super::keys;
use crate::action::{Action, Change, External, Navigation};
use crate::address::options::Options;
use crate::browser::files;
use crate::browser::loader;
use crate::browser::parts;
use crate::browser::tasks;
use crate::browser::window;
use crate::embed::calls::{self, Call, CallError};
use crate::embed::notifications::Notifier;
use crate::embed::{self, HostMessage, height, player, state};
use crate::page::app::App;
use crate::ui::Notice;
use crate::view::View;
use gloo_events::EventListener;
use js_sys::Reflect;
use quorumscope_core::engine::base::json;
use quorumscope_core::engine::base::problem::Problem;
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::export::Stretch;
use quorumscope_core::t;
use serde_json::{Value, json};
use std::rc::Rc;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HtmlCanvasElement, MessageEvent, ResizeObserver};
use yew::html::Scope;

/// The connection to the embedding page.
pub(crate) struct HostPage {
    channel: Channel,
    notifier: Notifier,
    reports_height: bool,
    height: Option<(ResizeObserver, Closure<dyn FnMut()>)>,
    _messages: EventListener,
    _keys: Option<EventListener>,
}

/// Loads the systems that a message names, then parses it and passes it to the app.
fn receive(link: &Scope<App>, text: String, origin: String) {
    let missing = embed::missing_systems(&text);
    let link = link.clone();
    let deliver = move || {
        if let Some(host_message) = embed::read(&text) {
            link.send_message(Action::from(External::HostMessage(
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
    pub(crate) fn new(link: &Scope<App>, options: &Options) -> Option<Self> {
        let channel = Channel::open(options)?;
        let messages = {
            let (link, channel, window) = (link.clone(), channel.clone(), web_sys::window()?);
            EventListener::new(&window, "message", move |event| {
                let event = event.dyn_ref::<MessageEvent>();
                match event.and_then(|event| channel.receive(event)) {
                    Some((Posted::Text(text), origin)) => receive(&link, text, origin),
                    Some((Posted::Refused(response), origin)) => channel.post(&response, &origin),
                    None => {}
                }
            })
        };
        // A lesson handles the keys of a presenter's remote itself.
        let in_slides = options.embed && options.lesson.is_none();
        let keys = in_slides.then(|| keys::listen(channel.clone())).flatten();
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
        if !loader::hand_over_host() {
            let ready = json!({ "engine": quorumscope_core::export::link::ENGINE });
            channel.post(&calls::event("ready", &ready), &channel.origin);
            let ready = player::ready(&window::address());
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

    /// Posts a course event to the host page.
    pub(crate) fn post_event(&self, event: &str, data: &Value) {
        self.channel
            .post(&calls::event(event, data), &self.channel.origin);
    }

    /// Posts the changes since the last call.
    pub(crate) fn post_changes(&mut self, view: &View) {
        let channel = &self.channel;
        let (native, player_js) = self.notifier.poll(view);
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
    let (measured, mut last_size) = (page.clone(), (0, 0));
    let on_resize = Closure::<dyn FnMut()>::new(move || {
        let size = size(&measured);
        if size != last_size {
            last_size = size;
            for message in height::messages(&window::address(), size.0, size.1) {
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

impl App {
    /// Executes a call from the host page, and replies.
    pub(crate) fn handle_host_message(&mut self, host_message: &HostMessage, origin: &str) {
        match host_message {
            HostMessage::Native(calls::HostMessage {
                id,
                call: Ok(Call::GetMetrics(range)),
            }) => {
                self.export(id, origin, "metrics-json", *range);
            }
            HostMessage::Native(calls::HostMessage {
                id,
                call: Ok(Call::Export(format, range)),
            }) => {
                self.export(id, origin, format, *range);
            }
            HostMessage::Native(host_message) => {
                let result = host_message
                    .call
                    .clone()
                    .and_then(|call| self.handle_call(call));
                self.reply(&calls::response(&host_message.id, result), origin);
            }
            HostMessage::Player(host_message) => {
                let listener = host_message.listener.as_deref();
                if let Some((event, value)) = self.handle_player_call(host_message) {
                    let reply = player::event_message(event, value, listener).to_string();
                    self.reply(&reply.into(), origin);
                }
            }
        }
    }

    fn reply(&self, message: &Value, origin: &str) {
        if let Some(host) = &self.host {
            host.channel.post(message, origin);
        }
    }

    fn handle_call(&mut self, call: Call) -> Result<Value, CallError> {
        let action = match call {
            Call::Load(scenario) => {
                crate::edit::setup::check(&scenario).map_err(refused)?;
                Action::Change(Change::Propose(Rc::new(*scenario)))
            }
            Call::Inject(_) if self.ui.mode.locked => {
                let message = t!("is refused: this run is read-only");
                return Err(refused(Problem::new("order", message)));
            }
            Call::Inject(entry) => Action::Change(Change::Inject(entry)),
            Call::Step(unit, direction, count) => {
                Action::Navigation(Navigation::Step(unit, direction, count))
            }
            Call::Reset => Action::Navigation(Navigation::Restart),
            Call::Play(on) if on == self.playback.playing => return Ok(self.state()),
            Call::Play(_) => Action::Navigation(Navigation::Toggle),
            Call::Seek(at) => Action::Navigation(Navigation::Seek(at)),
            Call::GetState => return Ok(self.state()),
            Call::GetScenario => {
                let link = Some(&*self.track.link).filter(|link| !link.is_empty());
                return Ok(json!({ "scenario": self.track.scenario.to_value(), "link": link }));
            }
            Call::GetMetrics(_) | Call::Export(..) => return Ok(Value::Null),
            Call::Screenshot => return self.screenshot().map_err(refused),
            Call::Subscribe(topics) => {
                if let Some(host) = &mut self.host {
                    host.notifier.subscribe(&topics);
                }
                return Ok(self.state());
            }
        };
        self.edits.action_error = None;
        self.dispatch(action);
        match self.edits.action_error.take() {
            Some(problem) => Err(refused(problem)),
            None => Ok(self.state()),
        }
    }

    fn state(&mut self) -> Value {
        self.refresh();
        state::state(&self.view)
    }

    /// Exports in time slices, and replies with the file.
    fn export(&self, id: &Value, origin: &str, format: &'static str, range: Stretch) {
        let Some(channel) = self.host.as_ref().map(|host| host.channel.clone()) else {
            return;
        };
        let scenario = Rc::clone(&self.track.scenario);
        let (id, origin) = (id.clone(), origin.to_owned());
        tasks::spawn(async move {
            let (result, text) = match export_reply(&scenario, format, range).await {
                Ok((result, text)) => (Ok(result), text),
                Err(problem) => (Err(refused(problem)), None),
            };
            let Some(response) = to_js(&calls::response(&id, result)) else {
                return;
            };
            if let (Some(text), Ok(result)) = (text, Reflect::get(&response, &"result".into())) {
                let _: Result<bool, JsValue> = Reflect::set(&result, &"text".into(), &text);
            }
            channel.send(&response, &origin);
        });
    }

    fn screenshot(&self) -> Result<Value, Problem> {
        let canvas = self.painter.ring_canvas.cast::<HtmlCanvasElement>();
        let url = canvas.and_then(|canvas| canvas.to_data_url().ok());
        let url = url.ok_or_else(|| Problem::new("", t!("there is no picture yet")))?;
        Ok(json!({ "mime": "image/png", "url": url }))
    }

    /// Executes a player.js call, and returns its reply, if any.
    fn handle_player_call(
        &mut self,
        host_message: &player::HostMessage,
    ) -> Option<(&'static str, Value)> {
        let seconds = |at: Time| Value::from(state::seconds(at));
        match host_message.call {
            player::Call::Play(on) => {
                if on != self.playback.playing {
                    self.dispatch(Action::Navigation(Navigation::Toggle));
                }
            }
            player::Call::SetCurrentTime(at) => {
                self.dispatch(Action::Navigation(Navigation::Seek(at)));
            }
            player::Call::SetLoop(on) => self.player.looping = on,
            player::Call::Listen(event) => {
                if let Some(host) = &mut self.host {
                    host.notifier.listen(event, host_message.listener.clone());
                }
                // `ready` was posted before the host could subscribe, so repeat it.
                let ready = || player::ready(&window::address());
                return (event == "ready").then(|| ("ready", ready()));
            }
            player::Call::Unlisten(event) => {
                if let Some(host) = &mut self.host {
                    host.notifier
                        .unlisten(event, host_message.listener.as_deref());
                }
            }
            player::Call::GetPaused => return Some(("getPaused", (!self.playback.playing).into())),
            player::Call::GetLoop => return Some(("getLoop", self.player.looping.into())),
            player::Call::GetDuration => {
                return Some(("getDuration", seconds(state::duration(&self.view))));
            }
            player::Call::GetCurrentTime => {
                return Some(("getCurrentTime", seconds(self.track.session.now())));
            }
            player::Call::Unknown => return Some(("error", player::unsupported_method_error())),
        }
        None
    }
}

fn refused(problem: Problem) -> CallError {
    CallError {
        code: "refused",
        problem,
    }
}

/// The reply to an export: the metrics, or a file's name and type, with its possibly long text
/// separate.
async fn export_reply(
    scenario: &Scenario,
    format: &'static str,
    range: Stretch,
) -> Result<(Value, Option<JsValue>), Problem> {
    let to_problem = |message| Problem::new("", message);
    let file = files::write(scenario, format, range, &|_| true).await;
    let file = file.map_err(to_problem)?;
    let text = file.text().await.map_err(to_problem)?;
    if format == "metrics-json" {
        let metrics = json::parse(&text.as_string().unwrap_or_default())?;
        return Ok((metrics, None));
    }
    let name = format!("run.{}", file.extension);
    Ok((
        json!({ "name": name, "mime": file.blob.type_() }),
        Some(text),
    ))
}

impl Drop for HostPage {
    fn drop(&mut self) {
        if let Some((observer, _)) = &self.height {
            observer.disconnect();
        }
    }
}
