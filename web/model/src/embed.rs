//! The `postMessage` API between an embedded page and its host.
//!
//! Supports the native protocol (`docs/reference/embedding.md`) and player.js. Malformed messages get at most
//! an error; unrelated ones are ignored.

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
    /// Whether it loads a scenario or injects a fault.
    pub fn edits_run(&self) -> bool {
        use calls::Call::{Inject, Load};
        matches!(self, Self::Native(it) if matches!(it.call, Ok(Load(_) | Inject(..))))
    }
}

/// The systems to load before [`read`] can parse a posted message.
#[must_use]
pub fn missing_systems(text: &str) -> Vec<Absent> {
    if !text.contains(calls::LOAD) {
        return Vec::new();
    }
    calls::missing_systems(&json::parse(text).unwrap_or_default())
}

/// A posted message whose link seems to have been changed on its way, and that link.
#[must_use]
pub fn damaged_link(text: &str) -> Option<(serde_json::Value, String)> {
    let message = json::parse(Some(text).filter(|it| it.contains(calls::LOAD))?).ok()?;
    let given = String::from(message["params"]["link"].as_str()?);
    (!link::is_link(&given) || link::needs_repair(&given)).then_some((message, given))
}

/// Parses a posted JSON message; `None` if it belongs to neither protocol.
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
