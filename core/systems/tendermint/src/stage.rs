//! Describes how the stage shows Tendermint: as a ring of validators with their rounds, locks and
//! decisions.
//!
//! This code draws nothing itself. It reads the nodes' state and returns plain data, which the
//! front ends turn into shapes. The submodules supply the cards, the headline, the vote table and
//! the rings of votes. This file ties them together in `STAGING`, labels the messages in flight,
//! and reports each node's state.

mod cards;
mod headline;
mod illustration;
mod logs;
mod rings;
mod values;

use crate::Node;
use crate::log::{Polka, Round, WhyNil};
use crate::message::{Msg, NIL, VoteKind, reported};
use crate::spec::settings;
pub(super) use cards::main_value;
pub(crate) use illustration::vote_table;
pub(crate) use logs::LOG_FORMAT;
use quorumscope_bft::request::hex;
use quorumscope_bft::stage::batch_hue;
use quorumscope_bft::stage::stored;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::declarations::opening::Opening;
use quorumscope_engine::drawing::stage::{Hue, MessageLabel, Observer, Staging, Text};
use quorumscope_engine::model::protocol::{Label, NodeId, Op};
use quorumscope_engine::shared::stage::ring;
use quorumscope_engine::t;
use quorumscope_engine::trace::Transit;
use quorumscope_engine::world::World;
pub(crate) use rings::RINGS;
use serde_json::Value as Json;
pub(crate) use values::VALUES;

type Run<'a> = Observer<'a, Node>;

pub(crate) const STAGING: Staging<Node> = Staging {
    arrangement: |run| ring(run.membership(), 152, 152),
    headline: headline::headline,
    card: |run, node| stored::card(run, node, cards::card(run, node)),
    label: |run, transit, msg| {
        stored::label(run.world, transit).unwrap_or_else(|| label(run, transit, msg))
    },
    state: |run, node| stored::state(run, node, state(run, node)),
    ..Staging::DEFAULT
};

pub(crate) const OPENING: Opening = Opening {
    preset: Some("tendermint-takeover"),
    thumbnail_ms: 1890,
    settings: &[
        "validators",
        "byzantine",
        "latency",
        settings::PROPOSE_TIMEOUT_MS.name,
    ],
    ..Opening::DEFAULT
};

/// The name of the empty value.
pub(crate) const EMPTY: &str = "no-op";

/// Returns the short name of a value, such as `m3`.
pub(crate) fn batch_name(world: &dyn World, batch: &[Op]) -> String {
    quorumscope_bft::stage::batch_name(world, batch, EMPTY)
}

/// Returns the reason for a nil prevote in words, such as `locked on m1 since round 0`.
pub(crate) fn why_nil(world: &dyn World, why: &WhyNil) -> Text {
    match why {
        WhyNil::Timeout => Text::from(t!("no proposal in time")).or(t!("no proposal")),
        WhyNil::FalsePolka => Text::from(t!("false polka")).or(t!("false polka")),
        WhyNil::Invalid => Text::from(t!("invalid block")).or(t!("invalid")),
        WhyNil::Locked(Polka { value, round }) => {
            let value = batch_name(world, &value.batch);
            Text::from(t!("locked on {value} since round {round}", value, round))
                .or(t!("locked on {value}", value))
        }
    }
}

/// Returns a node's state as a JSON object, for reports.
fn state(run: &Run<'_>, node: NodeId) -> Json {
    let Some(validator) = run.node(node).replica() else {
        return object!({ "answered": run.world.summary(node).done });
    };
    let round = |polka: &Option<Polka>| reported(polka.as_ref().map(|polka| polka.round));
    let value = |polka: &Option<Polka>| polka.as_ref().map(|polka| polka.value.name());
    object!({
        "height": validator.height,
        "round": validator.round,
        "step": validator.step.name(),
        "locked_round": round(&validator.locked),
        "locked_value": value(&validator.locked),
        "valid_round": round(&validator.valid),
        "valid_value": value(&validator.valid),
        "state_digest": hex(validator.service.state),
    })
}

/// Returns the label of a message in flight: its kind and its subject, such as `PREVOTE m3`. The
/// label has the colour of that value, or is grey if the message names no value.
fn label(run: &Run<'_>, transit: &Transit, msg: &Msg) -> MessageLabel {
    let (subject, hue) = match msg {
        Msg::Request(op) | Msg::Reply(op, _) => name_and_hue(run.world, &[*op]),
        Msg::Proposal(proposal) => name_and_hue(run.world, &proposal.body().value.batch),
        Msg::Vote(_, vote) => voted_for(run, transit.from, *vote),
        Msg::Gossip(height, _) | Msg::Decision(height, _) => (format!("h{height}"), Hue::SLATE),
    };
    let mut text = format!("{} {subject}", run.world.default_label(transit).text.full);
    if let Msg::Vote(VoteKind::Prevote, vote @ Label { digest: NIL, .. }) = msg
        && let Some(why) =
            round_at(run, transit.from, *vote).and_then(|round| round.why_nil.as_ref())
    {
        text = format!("{text} · {}", why_nil(run.world, why).short);
    }
    MessageLabel {
        hue: Some(hue),
        text: Text::from(text).or(subject),
        faint: matches!(msg, Msg::Gossip(..)),
    }
}

/// Returns the messages that a validator still holds for the round of a vote. Only the current and
/// the previous height are kept.
fn round_at<'a>(run: &Run<'a>, node: NodeId, vote: Label) -> Option<&'a Round> {
    let validator = run.node(node).replica()?;
    match validator.height.checked_sub(vote.sequence)? {
        0 => validator.log.get(vote.view),
        1 => validator.previous.as_ref()?.log.get(vote.view),
        _ => None,
    }
}

/// Returns the name and colour of the value that a vote is for. The sender's log is tried first,
/// because it is available even when events are not recorded.
fn voted_for(run: &Run<'_>, sender: NodeId, vote: Label) -> (String, Hue) {
    let mut proposals = round_at(run, sender, vote)
        .into_iter()
        .flat_map(Round::proposals);
    match proposals.find(|proposal| proposal.value.digest == vote.digest) {
        Some(proposal) => name_and_hue(run.world, &proposal.value.batch),
        None => digest_name_and_hue(run.world, vote.digest),
    }
}

/// Returns the name and the colour of a value.
fn name_and_hue(world: &dyn World, batch: &[Op]) -> (String, Hue) {
    (batch_name(world, batch), batch_hue(world, batch))
}

/// Returns the name and the colour of the value with this digest, for when its proposal is not at
/// hand.
fn digest_name_and_hue(world: &dyn World, digest: u64) -> (String, Hue) {
    let batch = world.event_log().value(digest);
    let hue = batch.map_or(Hue::SLATE, |batch| batch_hue(world, batch));
    ((VALUES.name)(world, digest).1.full, hue)
}
