//! Describes HotStuff for the stage: a ring of replicas with their views, high QCs and locks.
//!
//! This module names blocks and labels messages. The submodules describe a replica as a card
//! (`cards`) or as a round node (`rings`), and draw its block tree (`illustration`).

mod cards;
mod fork;
mod headline;
mod illustration;
mod logs;
mod rings;
mod values;

use crate::Node;
use crate::block::Block;
use crate::message::Msg;
use crate::spec::settings;
pub(super) use cards::main_value;
pub(crate) use illustration::chain;
pub(crate) use logs::LOG_FORMAT;
use quorumscope_bft::stage::stored;
use quorumscope_bft::stage::{batch_hue, batch_name};
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::declarations::opening::Opening;
use quorumscope_engine::drawing::stage::{Hue, MessageLabel, Observer, Staging, Text};
use quorumscope_engine::model::protocol::{NodeId, Op};
use quorumscope_engine::shared::stage::ring;
use quorumscope_engine::t;
use quorumscope_engine::trace::Transit;
use quorumscope_engine::world::World;
pub(crate) use rings::RINGS;
use serde_json::Value;
pub(crate) use values::VALUES;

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
    preset: Some("hotstuff-phases"),
    thumbnail_ms: 150,
    settings: &[
        "replicas",
        "byzantine",
        "latency",
        settings::VARIANT.name,
        settings::PHASES.name,
        settings::VIEW_TIMEOUT_MS.name,
    ],
    ..Opening::DEFAULT
};

type Run<'a> = Observer<'a, Node>;

/// The value that reports give to a block without requests.
pub(crate) const EMPTY: &str = "no-op";

/// Returns what a sentence on the stage calls a block without requests.
pub(crate) fn empty_name() -> &'static str {
    t!("an empty block")
}

/// Names a block's requests in a few characters, such as `m3`.
fn contents(world: &dyn World, block: &Block) -> String {
    batch_name(world, &block.batch, empty_name())
}

/// Returns the name written inside the drawing of a block: its requests, "empty" or "genesis".
fn inscription(world: &dyn World, block: &Block) -> String {
    match block.view {
        0 => t!("genesis").into(),
        _ => batch_name(world, &block.batch, t!("empty")),
    }
}

/// Names a block by its requests, or by its view if it has none: `m3`, `view 7`.
fn block_name(world: &dyn World, block: &Block) -> String {
    batch_name(world, &block.batch, &t!("view {view}", view = block.view))
}

/// Returns the block or its nearest ancestor that holds requests, searching only a few blocks back.
fn last_with_requests(block: &Block) -> Option<&Block> {
    const DEPTH: usize = 8;
    let ancestors =
        std::iter::successors(Some(block), |child| child.parent().map(|parent| &**parent));
    ancestors
        .take(DEPTH)
        .find(|ancestor| !ancestor.batch.is_empty())
}

/// Returns a name that tells the empty blocks of two branches apart: `m3`, `empty block after m3`.
fn distinct_name(world: &dyn World, block: &Block) -> String {
    match last_with_requests(block).filter(|_| block.batch.is_empty()) {
        Some(ancestor) => t!(
            "empty block after {request}",
            request = contents(world, ancestor)
        ),
        None => batch_name(world, &block.batch, t!("empty block")),
    }
}

/// Labels a message with its type, its subject and the QC that it carries, as in
/// `PROPOSAL m3 + certificate for m2`. The label has the colour of its block, or else is grey.
fn label(run: &Run<'_>, transit: &Transit, msg: &Msg) -> MessageLabel {
    let world = run.world;
    let named = |batch: &[Op]| {
        (
            batch_name(world, batch, t!("empty block")),
            batch_hue(world, batch),
        )
    };
    let (subject, hue) = match msg {
        Msg::Request(op) | Msg::Reply(op, _) => named(&[*op]),
        Msg::Vote(_, block, digest) if *digest != block.digest => {
            (quorumscope_bft::stage::forged().into(), Hue::SLATE)
        }
        Msg::Propose(_, block) | Msg::Vote(_, block, _) => named(&block.batch),
        Msg::Advance(_, qc) | Msg::Decide(qc) => named(&qc.block.batch),
        _ => (t!("view {view}", view = transit.label.view), Hue::SLATE),
    };
    let kind = world.default_label(transit).text.full;
    let carried = msg.qc().filter(|qc| qc.view() > 0);
    let full = match (msg, carried.map(|qc| block_name(world, &qc.block))) {
        (Msg::Advance(..) | Msg::Decide(_), Some(certified)) => {
            t!("{kind} + certificate for {certified}", kind, certified)
        }
        (_, Some(certified)) => t!(
            "{kind} {about} + certificate for {certified}",
            kind,
            about = subject,
            certified
        ),
        (Msg::Vote(_, block, digest), None) if *digest == block.digest => {
            format!("{kind} {}", distinct_name(world, block))
        }
        (_, None) => format!("{kind} {subject}"),
    };
    MessageLabel {
        hue: Some(hue),
        ..MessageLabel::new(Text::from(full).or(subject))
    }
}

/// Returns the state of a node for reports.
fn state(run: &Run<'_>, node: NodeId) -> Value {
    match run.node(node).replica() {
        Some(replica) => object!({
            "view": replica.view,
            "leader": replica.leader().0,
            "high_qc_view": replica.high_qc.view(),
            "locked_view": replica.lock.view,
            "voted_view": replica.voted.0,
        }),
        None => object!({ "answered": run.world.summary(node).done }),
    }
}
