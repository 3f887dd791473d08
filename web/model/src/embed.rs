//! Implements the `postMessage` API between an embedded page and its host.
//!
//! Two protocols are supported: the native protocol (`docs/reference/embedding.md`) and player.js.
//! The `context` field of a message says which protocol it belongs to. A malformed message gets at
//! most an error in reply, and an unrelated message is ignored.
//!
//! This module only parses and builds messages. `state::host` applies the calls.

pub mod calls;

pub mod height;

pub mod notifications;

pub mod player;

pub mod status;

use quorumscope_engine::base::json;
use quorumscope_export::link;
use quorumscope_systems::Absent;

/// A message from the host page.
#[derive(Clone, Debug, PartialEq)]
pub enum HostMessage {
    /// The native protocol.
    Native(calls::NativeMessage),
    /// The player.js protocol.
    Player(player::PlayerJsMessage),
}

impl HostMessage {
    /// Returns whether the message loads a scenario or injects a fault.
    pub fn edits_run(&self) -> bool {
        use calls::Call::{Inject, Load};
        matches!(self, Self::Native(message) if matches!(message.call, Ok(Load(_) | Inject(..))))
    }
}

/// Returns the systems that must be loaded before [`read`] can parse a posted message.
#[must_use]
pub fn missing_systems(text: &str) -> Vec<Absent> {
    if !text.contains(calls::LOAD) {
        return Vec::new();
    }
    calls::missing_systems(&json::parse(text).unwrap_or_default())
}

/// Checks whether a posted message has a link that seems to have been damaged in transit. If so,
/// returns the parsed message and the link.
#[must_use]
pub fn damaged_link(text: &str) -> Option<(serde_json::Value, String)> {
    let message = json::parse(Some(text).filter(|text| text.contains(calls::LOAD))?).ok()?;
    let given_link = String::from(message["params"]["link"].as_str()?);
    (!link::is_link(&given_link) || link::needs_repair(&given_link))
        .then_some((message, given_link))
}

/// Parses a posted JSON message. Returns `None` if the message belongs to neither protocol.
#[must_use]
pub fn read(text: &str) -> Option<HostMessage> {
    // Other scripts post messages too; skip those that contain neither protocol's `context` value.
    if !text.contains(calls::CONTEXT) && !text.contains(player::CONTEXT) {
        return None;
    }
    let message = match json::parse(text) {
        Ok(message) => message,
        Err(problem) => return calls::reject_unparsed(text, problem).map(HostMessage::Native),
    };
    match message["context"].as_str()? {
        calls::CONTEXT => Some(HostMessage::Native(calls::read(&message))),
        player::CONTEXT => player::read(&message).map(HostMessage::Player),
        _ => None,
    }
}

#[cfg(test)]
mod tests;
