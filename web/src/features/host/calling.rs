//! Executes the calls of the host page, which is the page that embeds this one in a frame, and
//! sends the replies.
//!
//! Calls arrive in two protocols: Quorumscope's own, and player.js, a common interface for embedded
//! media players. Most calls become an `Action` on the page's state. Exports run in the background,
//! and reply when the file is ready.

use super::HostPage;
use super::channel::to_js;
use crate::browser::{loader, tasks, window, worker};
use js_sys::Reflect;
use quorumscope_engine::base::json;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_export::Stretch;
use quorumscope_model::action::{Action, Change, Navigation, StepChoice, UiAction};
use quorumscope_model::embed::calls::{self, Call, CallError};
use quorumscope_model::embed::{HostMessage, player, status};
use quorumscope_model::state::State;
use quorumscope_model::state::host;
use quorumscope_model::ui::Picture;
use quorumscope_session::playback::{Pause, PlaybackCommand};
use serde_json::{Value, json};
use std::rc::Rc;
use wasm_bindgen::JsValue;

/// A call in progress.
pub(super) struct Calling<'a> {
    pub(super) page: &'a mut State,
    pub(super) host: &'a mut HostPage,
}

impl Calling<'_> {
    /// Executes a call from the host page, and replies.
    pub(crate) fn handle_host_message(&mut self, host_message: &HostMessage, origin: &str) {
        match host_message {
            HostMessage::Native(calls::NativeMessage {
                id,
                call: Ok(Call::GetMetrics(range)),
            }) => {
                self.export(id, origin, "metrics-json", *range);
            }
            HostMessage::Native(calls::NativeMessage {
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
        self.host.channel.post(message, origin);
    }

    /// Executes a call of the native protocol, and returns its result. For most calls, that is the
    /// page's state afterwards.
    fn handle_call(&mut self, call: Call) -> Result<Value, CallError> {
        let stays_paused = matches!(call, Call::Load(_)) && !self.page.playback.is_playing();
        // A call either becomes an action, which is dispatched below, or is answered at once.
        let action = match call {
            Call::Load(scenario) => {
                quorumscope_model::edit::setup::check(&scenario).map_err(refused)?;
                Action::Change(Change::Propose(Rc::new(*scenario)))
            }
            Call::Inject(_) if self.page.ui.mode.locked => {
                let message = t!("is refused: this run is read-only");
                return Err(refused(Problem::new("action", message)));
            }
            Call::Inject(entry) => Action::Change(Change::Inject(entry)),
            Call::Step(unit, direction, count) => {
                Action::Navigation(Navigation::Step(unit, direction, count))
            }
            Call::Turn(..) if self.page.options.figure.is_none() => {
                let message = t!("{name} has an effect only with figure.", name = "sentence");
                return Err(refused(Problem::new("unit", message)));
            }
            Call::Turn(direction, count) => {
                for _ in 0..count {
                    (self.page).dispatch(UiAction::ShowStep(StepChoice::Beside(direction)).into());
                }
                // Post the changes before the reply. A presentation sends its next key press after
                // the reply, and must know by then whether this press has led to another figure.
                let state = self.state();
                self.host.post_changes(self.page);
                return Ok(state);
            }
            Call::Reset => Action::Navigation(Navigation::Restart),
            Call::Play(should_play) if should_play == self.page.playback.is_playing() => {
                return Ok(self.state());
            }
            Call::Play(_) => Action::Navigation(Navigation::Toggle),
            Call::Seek(at) => Action::Navigation(Navigation::Seek(at)),
            Call::GetState => return Ok(self.state()),
            Call::GetScenario => return Ok(host::scenario_for_host(self.page)),
            // `handle_host_message` answers these calls itself, so they do not arrive here.
            Call::GetMetrics(_) | Call::Export(..) => return Ok(Value::Null),
            Call::Screenshot => return Self::screenshot().map_err(refused),
            Call::Subscribe(topics) => {
                self.host.notifier.subscribe(&topics);
                return Ok(self.state());
            }
        };
        // Clear any earlier error, so that an error found below belongs to this action.
        self.page.edits.action_error = None;
        self.page.dispatch(action);
        // The page plays a preset as soon as it is opened, but a host page starts playback itself,
        // with `play`.
        if stays_paused {
            self.page
                .playback
                .apply(PlaybackCommand::Pause(Pause::Automatic));
        }
        match self.page.edits.action_error.take() {
            Some(problem) => Err(refused(problem)),
            None => Ok(self.state()),
        }
    }

    fn state(&mut self) -> Value {
        self.page.refresh();
        status::state(&self.page.view)
    }

    /// Exports in time slices, and replies with the file.
    fn export(&self, id: &Value, origin: &str, format: &'static str, range: Stretch) {
        let channel = self.host.channel.clone();
        let Some((scenario, format)) = host::export_for_host(self.page, format) else {
            let problem = Problem::new("", t!("it would reveal the hidden faults"));
            return self.reply(&calls::response(id, Err(refused(problem))), origin);
        };
        let id = id.clone();
        let origin = origin.to_owned();
        tasks::spawn(async move {
            let (result, text) = match export_reply(&scenario, format, range).await {
                Ok((result, text)) => (Ok(result), text),
                Err(problem) => (Err(refused(problem)), None),
            };
            let Some(response) = to_js(&calls::response(&id, result)) else {
                return;
            };
            // The text is added to the finished reply, so that it is never copied into Rust.
            if let (Some(text), Ok(result)) = (text, Reflect::get(&response, &"result".into())) {
                let _: Result<bool, JsValue> = Reflect::set(&result, &"text".into(), &text);
            }
            channel.send(&response, &origin);
        });
    }

    fn screenshot() -> Result<Value, Problem> {
        let canvas = window::canvas(Picture::Stage);
        let url = canvas.and_then(|canvas| canvas.to_data_url().ok());
        let url = url.ok_or_else(|| Problem::new("", t!("there is no picture yet")))?;
        Ok(json!({ "mime": "image/png", "url": url }))
    }

    /// Executes a player.js call, and returns its reply, if any.
    fn handle_player_call(
        &mut self,
        host_message: &player::PlayerJsMessage,
    ) -> Option<(&'static str, Value)> {
        let seconds = |at: Time| Value::from(status::seconds(at));
        match host_message.call {
            player::PlayerJsCall::Play(on) => {
                if on != self.page.playback.is_playing() {
                    self.page.dispatch(Action::Navigation(Navigation::Toggle));
                }
            }
            player::PlayerJsCall::SetCurrentTime(at) => {
                self.page.dispatch(Action::Navigation(Navigation::Seek(at)));
            }
            player::PlayerJsCall::SetLoop(on) => {
                self.page.playback.apply(PlaybackCommand::Loop(on));
            }
            player::PlayerJsCall::Listen(event) => {
                self.host
                    .notifier
                    .listen(event, host_message.listener.clone());
                // `ready` was posted before the host could subscribe, so repeat it.
                let ready = || player::ready(&loader::initial_address());
                return (event == "ready").then(|| ("ready", ready()));
            }
            player::PlayerJsCall::Unlisten(event) => {
                self.host
                    .notifier
                    .unlisten(event, host_message.listener.as_deref());
            }
            player::PlayerJsCall::GetPaused => {
                return Some(("getPaused", (!self.page.playback.is_playing()).into()));
            }
            player::PlayerJsCall::GetLoop => {
                return Some(("getLoop", self.page.playback.is_looping().into()));
            }
            player::PlayerJsCall::GetDuration => {
                return Some(("getDuration", seconds(status::duration(&self.page.view))));
            }
            player::PlayerJsCall::GetCurrentTime => {
                return Some(("getCurrentTime", seconds(self.page.track.session.now())));
            }
            player::PlayerJsCall::Unknown => {
                return Some(("error", player::unsupported_method_error()));
            }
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

/// Exports the run, and returns the reply: either the metrics, or a file's name and type. A file's
/// text may be long, so it is returned separately.
async fn export_reply(
    scenario: &Scenario,
    format: &'static str,
    range: Stretch,
) -> Result<(Value, Option<JsValue>), Problem> {
    let to_problem = |message| Problem::new("", message);
    let file = worker::export(scenario, format, range, None, &|_| true).await;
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
