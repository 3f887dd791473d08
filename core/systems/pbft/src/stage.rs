//! Describes how the stage shows pBFT: as a ring of replicas, each with its votes and the requests
//! in its recent slots.
//!
//! This code draws nothing itself. It reads the nodes' state and returns plain data, which the
//! front ends turn into shapes. The submodules supply the status cards, the headline, the rings of
//! votes and the names of values. This file ties them together in `STAGING`, and labels the
//! messages in flight.

mod cards;
mod headline;
mod logs;
mod rings;
mod state;
mod values;

use super::Pbft;
use super::message::{Msg, NULL};
use crate::spec::settings;
pub(super) use cards::main_value;
pub(super) use logs::LOG_FORMAT;
use quorumscope_bft::stage::stored;
use quorumscope_engine::declarations::opening::Opening;
use quorumscope_engine::drawing::stage::{MessageLabel, Observer, Staging, Text};
use quorumscope_engine::model::protocol::Op;
use quorumscope_engine::shared::stage::ring;
use quorumscope_engine::t;
use quorumscope_engine::trace::Transit;
use quorumscope_engine::world::World;
pub(super) use rings::RINGS;
pub(super) use values::VALUES;

pub(super) const STAGING: Staging<Pbft> = Staging {
    arrangement: |run| ring(run.membership(), 152, 152),
    headline: headline::headline,
    card: |run, node| stored::card(run, node, cards::card(run, node)),
    label: |run, transit, msg| {
        stored::label(run.world, transit).unwrap_or_else(|| label(run, transit, msg))
    },
    state: |run, node| stored::state(run, node, state::state(run, node)),
    ..Staging::DEFAULT
};

pub(crate) const OPENING: Opening = Opening {
    thumbnail_ms: 100,
    settings: &[
        "replicas",
        "byzantine",
        "latency",
        settings::VIEW_TIMEOUT_MS.name,
    ],
    ..Opening::DEFAULT
};

type Run<'a> = Observer<'a, Pbft>;

/// Returns the short name of a batch in this run. See [`batch_name`].
fn request_name(run: &Run<'_>, batch: &[Op]) -> String {
    batch_name(run.world, batch)
}

/// The name of the empty batch. The paper's "null" would read as a missing value.
pub(crate) const EMPTY: &str = "no-op";

/// Returns the short name of a request or a batch, such as `m3`.
pub(crate) fn batch_name(world: &dyn World, batch: &[Op]) -> String {
    quorumscope_bft::stage::batch_name(world, batch, EMPTY)
}

/// Returns the label of a message in flight: its kind and its subject, such as `PREPARE m3`.
fn label(run: &Run<'_>, transit: &Transit, msg: &Msg) -> MessageLabel {
    let label = transit.label;
    let subject = match msg {
        Msg::Request(op) | Msg::Read(op) | Msg::Relay(op) | Msg::Reply { op, .. } => {
            request_name(run, &[*op])
        }
        // Show the sequence number only if the primary lies about it.
        Msg::PrePrepare(_, batch) if is_above_window(run, transit) => {
            t!(
                "{request} at sequence number {slot}",
                request = request_name(run, batch),
                slot = label.sequence
            )
        }
        Msg::PrePrepare(_, batch) => request_name(run, batch),
        Msg::Prepare(_) | Msg::Commit(_) => voted_for(run, transit),
        Msg::ViewChange(_) | Msg::NewView(_) => t!("view {view}", view = label.view),
        Msg::Checkpoint { .. } | Msg::StateRequest(_) | Msg::StateReply(_) | Msg::Status(_) => {
            label.sequence.to_string()
        }
    };
    let kind = run.world.default_label(transit).text.full;
    MessageLabel {
        text: Text::from(format!("{kind} {subject}")).or(subject),
        faint: matches!(msg, Msg::Status(_)),
        hue: None,
    }
}

/// Returns whether a message's sequence number exceeds its own sender's high watermark.
fn is_above_window(run: &Run<'_>, transit: &Transit) -> bool {
    matches!(run.node(transit.from), Pbft::Replica(sender)
        if transit.label.sequence > sender.log.high_watermark())
}

/// Returns the name of the request that a vote is for, or `?` if the request is unknown. The
/// sender's log is tried first, because it is available even when events are not recorded.
fn voted_for(run: &Run<'_>, transit: &Transit) -> String {
    let digest = transit.label.digest;
    if let Pbft::Replica(sender) = run.node(transit.from)
        && let Some(slot) = sender.log.get(transit.label.sequence)
        && let Some((accepted, batch)) = &slot.accepted
        && *accepted == digest
    {
        return request_name(run, batch);
    }
    match run.world.event_log().value(digest) {
        Some(batch) => request_name(run, batch),
        None if digest == NULL => request_name(run, &[]),
        None if !run.world.node_status(transit.from).honest => {
            quorumscope_bft::stage::forged().into()
        }
        None => "?".into(),
    }
}
