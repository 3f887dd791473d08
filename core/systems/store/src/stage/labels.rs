//! The labels of the store's messages in flight.

use super::super::{Msg, Packet, Updates};
use super::{Run, empty, entry, siblings, version};
use quorumscope_engine::analysis::operations::{Operations, key_name};
use quorumscope_engine::drawing::stage::{MessageLabel, Text};
use quorumscope_engine::t;
use quorumscope_engine::trace::Transit;

/// Labels a message. A message that carries a single version has that version's colour.
pub(super) fn label(run: &Run<'_>, transit: &Transit, packet: &Packet) -> MessageLabel {
    let carried = match &packet.msg {
        Msg::Value { stored, .. } => *stored,
        Msg::Write { stored, .. } | Msg::Hint { stored, .. } => Some(*stored),
        Msg::Repair { updates } | Msg::Append { updates, .. } if updates.len() == 1 => {
            Some(updates[0].1)
        }
        _ => None,
    };
    MessageLabel {
        hue: carried.map(|stored| super::hue(run, stored)),
        ..uncoloured(run, transit, packet)
    }
}

fn uncoloured(run: &Run<'_>, transit: &Transit, packet: &Packet) -> MessageLabel {
    let kind = run.world.default_label(transit).text.full;
    let with_short = |text: String, short: String| MessageLabel::new(Text::from(text).or(short));
    let versions = packet.versions();
    match &packet.msg {
        Msg::Read { op } if op.read => MessageLabel::new(Operations::of(run.world).name(*op)),
        Msg::Read { op } => {
            with_short(t!("version of {key}?", key = key_name(op.key)), "v?".into())
        }
        Msg::Value { stored: None, .. } => MessageLabel::new(empty(run)),
        Msg::Value { op, .. } if !versions.is_empty() => {
            let values = siblings::values(run, versions.iter().map(|(_, one)| one));
            with_short(format!("{} = {values}", key_name(op.key)), values)
        }
        Msg::Value {
            op,
            stored: Some(stored),
        } => {
            let version = version(run, *stored);
            if op.read {
                with_short(
                    format!("{} ({version})", entry(run, op.key, *stored)),
                    version,
                )
            } else {
                MessageLabel::new(version)
            }
        }
        Msg::Write { op, stored, .. } => {
            let entry = entry(run, op.key, *stored);
            let text = match (run.membership().is_client(transit.from), op.read) {
                (false, _) => t!("handoff {entry}", entry),
                (true, true) => t!("write back {entry}", entry),
                (true, false) => format!("put {entry}"),
            };
            with_short(text, entry)
        }
        Msg::Hint { op, stored, home } => {
            let entry = entry(run, op.key, *stored);
            let home = run.membership().short(*home);
            with_short(t!("{entry} for {home}", entry, home), entry)
        }
        Msg::Repair { updates } | Msg::Append { updates, .. } if !updates.is_empty() => {
            let updates = summary(run, updates);
            with_short(format!("{kind} {updates}"), updates)
        }
        Msg::Redirect { primary, .. } => with_short(
            t!(
                "primary is {primary}",
                primary = run.membership().short(*primary)
            ),
            kind,
        ),
        Msg::TakeOver { epoch } => {
            with_short(t!("{role} · epoch {epoch}", role = kind, epoch), kind)
        }
        Msg::Ack { .. } | Msg::Appended { .. } => MessageLabel::faint(t!("ack")),
        Msg::Heartbeat { .. } => MessageLabel::faint(kind),
        _ => MessageLabel::new(kind),
    }
}

/// Describes the only entry that a message carries, or says how many keys it carries.
fn summary(run: &Run<'_>, updates: &Updates) -> String {
    match **updates {
        [(key, stored)] => entry(run, key, stored),
        _ => {
            let keys = updates.chunk_by(|one, next| one.0 == next.0);
            t!("{count:# key|# keys}", count = keys.count())
        }
    }
}
