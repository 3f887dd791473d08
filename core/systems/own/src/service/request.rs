//! The requests and replies of services, and what an operation does to one key.
//!
//! Values stay the JSON texts that programs wrote, so that a read returns exactly those.

use crate::history::{NO_SUCH_KEY, PRECONDITION_FAILED, quoted};
use crate::message::{Msg, fields_in_order, parsed};
use quorumscope_engine::base::json::clipped;
use quorumscope_sandbox::Service;
use serde_json::Value;
use std::rc::Rc;

/// Maelstrom's error codes.
const NOT_SUPPORTED: u64 = 10;
const MALFORMED: u64 = 12;
pub(super) const ABORTED: u64 = 14;
/// The most bytes in the JSON of a key or a value.
const MAX_BYTES: usize = 32_000;

/// A JSON text.
pub(crate) type Json = Rc<str>;

/// What a request does to a key.
pub(super) enum KeyOperation {
    Read,
    Write(Json),
    Cas { from: Json, to: Json, creates: bool },
}

/// The answer of a service.
#[derive(Clone, PartialEq)]
pub(super) enum Reply {
    Done,
    /// A success, with the name and the value of its one field.
    With(&'static str, Json),
    /// A failure, with its error code and text.
    Error(u64, String),
}

impl Reply {
    /// Returns the reply's value, or `ok` if it has none, or its error code.
    pub(super) fn result(&self) -> Result<Json, u64> {
        match self {
            Self::Done => Ok("ok".into()),
            Self::With(_, value) => Ok(Rc::clone(value)),
            Self::Error(code, _) => Err(*code),
        }
    }
}

/// Returns whether two JSON texts are the same value. The order of an object's fields does not
/// count.
pub(super) fn is_equal(one: &str, other: &str) -> bool {
    one == other || parsed(one) == parsed(other)
}

impl KeyOperation {
    /// Evaluates the operation on a key that has `value`. Returns the reply, and the new value to
    /// store, if any.
    pub(super) fn on(&self, value: Option<&Json>) -> (Reply, Option<&Json>) {
        match (self, value) {
            (Self::Read, Some(value)) => (Reply::With("value", Rc::clone(value)), None),
            (Self::Write(to), _) => (Reply::Done, Some(to)),
            (Self::Cas { to, creates, .. }, None) if *creates => (Reply::Done, Some(to)),
            (_, None) => (Reply::Error(NO_SUCH_KEY, "key does not exist".into()), None),
            (Self::Cas { from, to, .. }, Some(value)) if is_equal(from, value) => {
                (Reply::Done, Some(to))
            }
            (Self::Cas { from, .. }, Some(value)) => {
                let [from, value] = [from, value].map(|json| quoted(&parsed(json)));
                let text = format!("expected {from}, but found {value}");
                (Reply::Error(PRECONDITION_FAILED, text), None)
            }
        }
    }
}

/// A message to a service.
pub(super) struct Request<'a> {
    kind: &'a str,
    fields: Vec<(String, &'a str)>,
}

impl<'a> Request<'a> {
    pub(super) fn read(msg: &'a Msg) -> Self {
        Self {
            kind: &msg.kind,
            fields: fields_in_order(&msg.body).collect(),
        }
    }

    fn field(&self, name: &str) -> Option<&'a str> {
        let found = self.fields.iter().find(|(known, _)| known == name);
        found.map(|(_, text)| *text)
    }

    /// Returns a field, or an error reply if the field is missing or too long.
    fn required(&self, name: &str) -> Result<Json, Reply> {
        let Some(text) = self.field(name) else {
            let text = format!("\"{}\" needs the field \"{name}\"", self.kind);
            return Err(Reply::Error(MALFORMED, text));
        };
        if text.len() > MAX_BYTES {
            let text = format!("the field \"{name}\" is longer than {MAX_BYTES} bytes");
            return Err(Reply::Error(ABORTED, text));
        }
        Ok(text.into())
    }

    fn unsupported(&self, service: Service, known: &str) -> Reply {
        let name = service.name();
        let kind = clipped(self.kind);
        Reply::Error(
            NOT_SUPPORTED,
            format!("{name} answers {known}, not \"{kind}\""),
        )
    }

    /// Returns the reply of the timestamp oracle, whose next timestamp is `next`.
    pub(super) fn timestamp(&self, next: u64) -> Reply {
        match self.kind {
            "ts" => Reply::With("ts", next.to_string().into()),
            _ => self.unsupported(Service::LinTso, "ts"),
        }
    }

    /// Returns the request's key and operation, or the error to reply with. The key is normalised,
    /// so that the order of an object's fields does not matter.
    pub(super) fn operation(&self, service: Service) -> Result<(Json, KeyOperation), Reply> {
        let operation = match self.kind {
            "read" => KeyOperation::Read,
            "write" => KeyOperation::Write(self.required("value")?),
            "cas" => {
                let flag = self.field("create_if_not_exists");
                let creates = !matches!(flag, None | Some("false" | "null"));
                // A program that expects no value often has `from: undefined`.
                let from = match self.field("from") {
                    None if creates => "null".into(),
                    _ => self.required("from")?,
                };
                let to = self.required("to")?;
                KeyOperation::Cas { from, to, creates }
            }
            _ => return Err(self.unsupported(service, "read, write and cas")),
        };
        Ok((parsed(&self.required("key")?).to_string().into(), operation))
    }

    /// Builds the message that carries `reply` to this request.
    pub(super) fn answer(&self, reply: &Reply) -> Msg {
        let success = format!("{}_ok", self.kind);
        let (kind, fields) = match reply {
            Reply::Done => (&*success, String::new()),
            Reply::With(name, value) => (&*success, format!(r#","{name}":{value}"#)),
            Reply::Error(code, text) => {
                let text = Value::from(text.as_str());
                ("error", format!(r#","code":{code},"text":{text}"#))
            }
        };
        let id = self.field("msg_id").unwrap_or("null");
        let body = format!(r#"{{"type":"{kind}"{fields},"in_reply_to":{id}}}"#);
        Msg::new(kind.into(), body.into())
    }
}
