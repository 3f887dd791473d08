//! The `postMessage` channel to the host page: origin checks, and conversion between JavaScript
//! values and Rust values.

use crate::browser::window::parent;
use js_sys::Reflect;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::t;
use quorumscope_model::address::options::Options;
use quorumscope_model::embed::calls::{self, CallError};
use quorumscope_model::embed::player;
use serde::{Deserialize, Serialize, Serializer};
use serde_json::Value;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use web_sys::{MessageEvent, Window};

/// The channel to the parent window.
#[derive(Clone)]
pub(crate) struct Channel {
    parent: Window,
    /// The only origin that may send and receive; `*` for any.
    pub(crate) origin: Rc<str>,
    /// The host page's name for this frame.
    instance: Option<Rc<str>>,
}

/// A message from the host page.
pub(crate) enum PostedMessage {
    /// The message's JSON text, for the bounded parser of `embed::read`.
    Text(String),
    /// The error response to a call that has no JSON form.
    Refused(Value),
}

/// The addressing fields of a posted object. Only these fields are read at first, since the rest
/// may belong to another library, be large, or contain a cycle.
#[derive(Deserialize)]
struct Envelope {
    context: String,
    #[serde(default, with = "serde_wasm_bindgen::preserve")]
    id: JsValue,
}

impl Channel {
    /// Opens the channel. Returns `None` if the page is not in a frame, or if its address names an
    /// invalid origin.
    pub(crate) fn open(options: &Options) -> Option<Self> {
        Some(Self {
            parent: parent().filter(|_| !options.is_host_refused)?,
            origin: options.origin.as_deref().unwrap_or("*").into(),
            instance: options.instance.as_deref().map(Rc::from),
        })
    }

    /// Returns an event's message and its origin, if the host page sent the message and addressed
    /// it to this page.
    pub(crate) fn receive(&self, event: &MessageEvent) -> Option<(PostedMessage, String)> {
        let is_from_parent = JsValue::from(event.source()) == JsValue::from(&self.parent);
        let origin = event.origin();
        if !is_from_parent || !matches!(&*self.origin, "*") && *self.origin != *origin {
            return None;
        }
        Some((from_js(&event.data())?, origin))
    }

    /// Returns whether the host page has the same origin as this page. The browser hides the
    /// address of a page with any other origin.
    pub(crate) fn is_same_origin(&self) -> bool {
        self.parent.location().href().is_ok()
    }

    /// Moves the keyboard focus to the host page, where the browser allows that.
    pub(crate) fn focus_parent(&self) {
        let _: Result<(), JsValue> = self.parent.focus();
    }

    /// Posts a string as a string, and anything else as an object.
    pub(crate) fn post(&self, message: &Value, origin: &str) {
        if let Some(message) = to_js(message) {
            self.send(&message, origin);
        }
    }

    /// Posts a JavaScript value, tagged with this frame's name.
    pub(crate) fn send(&self, message: &JsValue, origin: &str) {
        if let Some(instance) = &self.instance {
            // Setting the field fails for strings, whose protocols have no such field.
            let _: Result<bool, JsValue> =
                Reflect::set(message, &"instance".into(), &(&**instance).into());
        }
        // A sandboxed host has the origin "null", which is not a valid target.
        let origin = if origin == "null" { "*" } else { origin };
        let _: Result<(), JsValue> = self.parent.post_message(message, origin);
    }
}

/// Reads a posted value. Returns `None` if the value is not addressed to this page.
fn from_js(data: &JsValue) -> Option<PostedMessage> {
    if let Some(text) = data.as_string() {
        return Some(PostedMessage::Text(text));
    }
    let Envelope { context, id } = serde_wasm_bindgen::from_value(data.clone()).ok()?;
    if context != calls::CONTEXT && context != player::CONTEXT {
        return None;
    }
    // Serialise the object, so that it goes through the parser that limits size and depth.
    if let Ok(text) = js_sys::JSON::stringify(data) {
        return text.as_string().map(PostedMessage::Text);
    }
    // The object has no JSON form. Only a call in the native protocol gets an error response.
    let id = match id.as_f64() {
        Some(number) => Value::from(number),
        None => id.as_string().into(),
    };
    let message = t!("is not JSON: it has a cycle or a BigInt, or is nested too deeply");
    let error = CallError {
        code: "bad-message",
        problem: Problem::new("", message),
    };
    (context == calls::CONTEXT).then(|| PostedMessage::Refused(calls::response(&id, Err(error))))
}

/// Converts `value` to the JavaScript value that `JSON.parse` would give.
pub(crate) fn to_js(value: &Value) -> Option<JsValue> {
    let serializer = serde_wasm_bindgen::Serializer::json_compatible();
    Doubles(value).serialize(&serializer).ok()
}

/// Serialises a JSON value with every number as a double, because the serialiser rejects integers
/// beyond 2^53.
struct Doubles<'a>(&'a Value);

impl Serialize for Doubles<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self.0 {
            Value::Null => serializer.serialize_unit(),
            Value::Bool(flag) => serializer.serialize_bool(*flag),
            Value::Number(number) => number.as_f64().serialize(serializer),
            Value::String(text) => serializer.serialize_str(text),
            Value::Array(items) => serializer.collect_seq(items.iter().map(Doubles)),
            Value::Object(fields) => {
                serializer.collect_map(fields.iter().map(|(name, value)| (name, Doubles(value))))
            }
        }
    }
}
