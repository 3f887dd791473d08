//! Implements the player.js protocol, with which a host page controls a run like a video.
//!
//! Messages are JSON strings. Times are in simulated seconds.

use quorumscope_engine::base::time::Time;
use serde_json::{Value, json};

/// The `context` field of player.js messages.
pub const CONTEXT: &str = "player.js";
const VERSION: &str = "0.0.11";
/// The latest time that can be requested, in seconds.
const MAX_SECONDS: f64 = 1e6;

/// The supported methods.
pub(crate) const METHODS: [&str; 10] = [
    "play",
    "pause",
    "getPaused",
    "getDuration",
    "getCurrentTime",
    "setCurrentTime",
    "getLoop",
    "setLoop",
    "addEventListener",
    "removeEventListener",
];

/// The supported events.
pub(crate) const EVENTS: [&str; 7] = [
    "ready",
    "play",
    "pause",
    "ended",
    "timeupdate",
    "seeked",
    "error",
];

/// A call and its listener id.
#[derive(Clone, Debug, PartialEq)]
pub struct PlayerJsMessage {
    /// The parsed call.
    pub call: PlayerJsCall,
    /// The caller's listener identifier, which replies echo.
    pub listener: Option<String>,
}

/// A player.js method call.
#[derive(Clone, Debug, PartialEq)]
pub enum PlayerJsCall {
    /// Plays or pauses.
    Play(bool),
    /// Asks whether playback is paused.
    GetPaused,
    /// Asks for the duration of the run.
    GetDuration,
    /// Asks for the playback position.
    GetCurrentTime,
    /// Seeks to a time.
    SetCurrentTime(Time),
    /// Asks whether playback loops.
    GetLoop,
    /// Turns looping on or off.
    SetLoop(bool),
    /// Adds an event listener.
    Listen(&'static str),
    /// Removes an event listener.
    Unlisten(&'static str),
    /// An unknown method or an invalid value.
    Unknown,
}

/// Parses a player.js message. Returns `None` if the message has no method.
#[must_use]
pub fn read(message: &Value) -> Option<PlayerJsMessage> {
    let method = message["method"].as_str()?;
    let listener = message["listener"]
        .as_str()
        .filter(|name| name.len() <= 100);
    Some(PlayerJsMessage {
        call: parse_call(method, &message["value"]).unwrap_or(PlayerJsCall::Unknown),
        listener: listener.map(String::from),
    })
}

fn parse_call(method: &str, value: &Value) -> Option<PlayerJsCall> {
    let event = || {
        let event_name = value.as_str()?;
        EVENTS.into_iter().find(|event| *event == event_name)
    };
    Some(match method {
        "play" => PlayerJsCall::Play(true),
        "pause" => PlayerJsCall::Play(false),
        "getPaused" => PlayerJsCall::GetPaused,
        "getDuration" => PlayerJsCall::GetDuration,
        "getCurrentTime" => PlayerJsCall::GetCurrentTime,
        "setCurrentTime" => {
            let seconds = value.as_f64().filter(|s| (0.0..=MAX_SECONDS).contains(s))?;
            PlayerJsCall::SetCurrentTime(Time((seconds * 1e6) as u64))
        }
        "getLoop" => PlayerJsCall::GetLoop,
        "setLoop" => PlayerJsCall::SetLoop(value.as_bool()?),
        "addEventListener" => PlayerJsCall::Listen(event()?),
        "removeEventListener" => PlayerJsCall::Unlisten(event()?),
        _ => return None,
    })
}

/// Builds an event or method response.
#[must_use]
pub fn event_message(event: &str, value: Value, listener: Option<&str>) -> Value {
    let mut message = json!({ "context": CONTEXT, "version": VERSION, "event": event });
    if !value.is_null() {
        message["value"] = value;
    }
    if let Some(listener) = listener {
        message["listener"] = listener.into();
    }
    message
}

/// Builds the value of the `ready` message, which lists the supported methods and events.
#[must_use]
pub fn ready(src: &str) -> Value {
    json!({ "src": src, "events": EVENTS, "methods": METHODS })
}

/// Builds the player.js error for an unsupported call.
#[must_use]
pub fn unsupported_method_error() -> Value {
    json!({ "code": 2, "msg": "Method Not Supported" })
}
