//! An entry of a client's history: a request, its reply and its outcome.
//!
//! The checkers judge a program by these operations. As in Maelstrom, only some error codes promise
//! that a request had no effect. After a timeout or any other error, the outcome is unknown, and
//! the request may still take effect.

use crate::spec::workload::Workload;
use quorumscope_engine::base::json;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_sandbox::Address;
use serde_json::{Value, json};
use std::rc::Rc;

/// Maelstrom's error code for a key that does not exist.
pub(crate) const NO_SUCH_KEY: u64 = 20;
/// Maelstrom's error code for a failed precondition, as of a compare-and-set.
pub(crate) const PRECONDITION_FAILED: u64 = 22;
/// Maelstrom's error codes that say that a request has had no effect.
const DEFINITE_FAILURES: [u64; 9] = [1, 10, 11, 12, 14, 20, 21, 22, 30];
/// The most characters of a value or a body in a witness.
const MAX_QUOTED: usize = 120;

/// What a client knows about the effect of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    /// The request took effect.
    Ok,
    /// The request has no effect.
    Fail,
    /// The request may take effect at any time after it was sent, or never.
    Unknown,
}

/// A request of a client, with its reply once that has arrived.
#[derive(Clone, Debug)]
pub(crate) struct Operation {
    pub(crate) node: NodeId,
    pub(crate) client: Address,
    pub(crate) server: NodeId,
    /// The operation's index in the client's history.
    pub(crate) index: usize,
    pub(crate) is_probe: bool,
    /// Whether a traitor has received or answered the request. Only the checkers know this, and
    /// they then drop the reply.
    pub(crate) by_traitor: bool,
    pub(crate) at: Time,
    /// The time of the reply or the timeout; `Time::NEVER` before that.
    pub(crate) ended: Time,
    pub(crate) request: Rc<Value>,
    pub(crate) reply: Option<Rc<Value>>,
}

/// What a node tells the checkers. A node does not know the true time, so the checkers fill it in.
#[derive(Clone, Debug)]
pub(crate) enum Event {
    Began(Operation),
    /// An operation has ended. The node is the server that replied, or else the server that was
    /// asked.
    Ended(Operation, NodeId),
    /// A traitor runs a program of its own, which can make up any request in a client's name.
    ArbitraryRequests,
}

impl Operation {
    /// Returns a number that no other operation of the run has.
    pub(crate) fn id(&self) -> u64 {
        // The node's ID fits into the low 16 bits.
        (self.index as u64) << 16 | u64::from(self.node.0)
    }

    pub(crate) fn request_type(&self) -> &str {
        self.request["type"].as_str().unwrap_or_default()
    }

    pub(crate) fn server_address(&self) -> Address {
        Address::Server(self.server.0.into())
    }

    pub(crate) fn error_code(&self) -> Option<u64> {
        self.reply
            .as_ref()
            .filter(|reply| reply["type"] == "error")?["code"]
            .as_u64()
    }

    pub(crate) fn outcome(&self) -> Outcome {
        match (&self.reply, self.error_code()) {
            (Some(reply), _) if reply["type"] != "error" => Outcome::Ok,
            (_, Some(code)) if DEFINITE_FAILURES.contains(&code) => Outcome::Fail,
            _ => Outcome::Unknown,
        }
    }

    /// Returns whether the request succeeded, or got an error that is a regular answer to such a
    /// request.
    pub(crate) fn is_answered(&self) -> bool {
        match (self.request_type(), self.error_code()) {
            ("read" | "cas", Some(NO_SUCH_KEY)) => self.request.get("key").is_some(),
            ("cas" | "acquire", Some(PRECONDITION_FAILED)) => true,
            _ => self.outcome() == Outcome::Ok,
        }
    }

    /// Returns the value in the reply, if the request succeeded and has a result.
    pub(crate) fn result(&self, workload: Workload) -> Option<&Value> {
        let reply = self
            .reply
            .as_ref()
            .filter(|_| self.outcome() == Outcome::Ok)?;
        reply.get(workload.result_field(self.request_type())?)
    }

    /// Returns the operation's entry in a report.
    pub(crate) fn to_json(&self) -> Value {
        let outcome = match self.outcome() {
            Outcome::Ok => "ok",
            Outcome::Fail => "fail",
            Outcome::Unknown => "unknown",
        };
        json!({ "at_ms": json::ms(self.at.since(Time::ZERO)), "request": *self.request,
            "reply": self.reply.as_deref(), "outcome": outcome })
    }

    /// Describes the operation in one line, for the witness of a violation.
    pub(crate) fn describe(&self) -> String {
        let client = self.client;
        let server = self.server_address();
        let at = self.at;
        let request = summary(&self.request);
        let ended = self.ended;
        match self.reply.as_deref().map(summary) {
            Some(reply) => t!(
                "{client} to {server} at {at}: {request} → {reply} at {ended}",
                client,
                server,
                at,
                request,
                reply,
                ended
            ),
            None => t!(
                "{client} to {server} at {at}: {request} → no reply",
                client,
                server,
                at,
                request
            ),
        }
    }
}

/// Formats a body without its message IDs, as in `write key=0 value=3`.
pub(crate) fn summary(body: &Value) -> String {
    let mut text = body["type"].as_str().unwrap_or_default().to_owned();
    for (name, value) in body.as_object().into_iter().flatten() {
        if !["type", "msg_id", "in_reply_to"].contains(&name.as_str()) {
            text += &format!(" {name}={value}");
        }
        let code = value
            .as_u64()
            .filter(|_| name == "code" && body["type"] == "error");
        if let Some(meaning) = code.and_then(crate::error_code::meaning) {
            text += &format!(" ({meaning})");
        }
    }
    shortened(&text)
}

/// Formats a value as JSON, shortened to fit a sentence.
pub(crate) fn quoted(value: &Value) -> String {
    shortened(&value.to_string())
}

/// Removes control characters from a text, and shortens it to fit a sentence.
pub(crate) fn shortened(text: &str) -> String {
    let mut characters = text.chars().filter(|character| !character.is_control());
    let mut short: String = characters.by_ref().take(MAX_QUOTED).collect();
    // Add an ellipsis only if characters are left over.
    short.extend(characters.next().map(|_| '…'));
    short
}
