//! Describes how atomic commit's nodes look when they are drawn as circles.
//!
//! A coordinator or its backup has a ring for each round of replies that it collects. The ring
//! closes only when every reply has arrived, and a no vote breaks it. The node's colour shows its
//! phase, and a note gives the count of replies or the time spent in doubt.

use super::{Run, look, time_in_doubt};
use crate::kinds::{self, KINDS};
use crate::node::{Record, Tally, Timer};
use crate::{Msg, Node, Phase};
use quorumscope_engine::drawing::stage::{
    Cell, Fill, Hue, MainValue, Ring, RingSource, Rings, Text, Tone,
};
use quorumscope_engine::model::protocol::{Label, Message, NodeId};
use quorumscope_engine::t;
use quorumscope_engine::text::template::capital;

/// The slot number of the transaction. A run has only one transaction.
const TRANSACTION: u64 = 1;

pub(crate) const RINGS: RingSource<Node> = RingSource {
    kinds: &[
        kinds::VOTE_YES.name,
        kinds::VOTE_NO.name,
        kinds::PRECOMMIT_ACK.name,
        kinds::STATE_REPORT.name,
    ],
    of_node,
};

/// Describes a node's circle: its phase, its rings, its note and its last logged phase.
fn of_node(run: &Run<'_>, id: NodeId, _: Option<u64>) -> Rings {
    let node = run.node(id);
    let mut value = MainValue::plain(t(node.phase.name()));
    if node.phase != Phase::Working {
        value.hue = Some(look(node.phase).0);
        value.level = f32::from(node.phase.is_final());
    }
    let tallies = node.earlier_tallies.iter().chain(&node.tally);
    // An acknowledgement of the decision is no vote, and its closed ring would look like a commit.
    let rounds = tallies.filter(|tally| tally.reply != Msg::Ack).map(ring);
    Rings {
        slot: TRANSACTION,
        value,
        rounds: rounds.collect(),
        note: note(run, id),
        cells: Vec::from_iter(last_record(node)),
        is_square: node.phase == Phase::Aborted,
        is_in_doubt: node.phase.is_in_doubt() && !node.is_collecting(),
        ..Rings::default()
    }
}

/// Builds the ring for one round of replies.
fn ring(tally: &Tally) -> Ring {
    let held = tally.heard.count();
    let mut ring = Ring::new(&KINDS[tally.reply.kind()], Label::default(), tally.needed)
        .with_votes(held, held == tally.needed);
    // The votes keep their colour, so that a yes does not turn into the colour of an abort.
    ring.hue = Some(match tally.reply {
        Msg::VoteYes => look(Phase::Prepared).0,
        Msg::PrecommitAck => look(Phase::Precommitted).0,
        _ => Hue::SLATE,
    });
    if tally.reply == Msg::VoteYes {
        ring.other_kinds = &[kinds::VOTE_NO.name];
        ring.is_broken = tally.is_vetoed;
    }
    ring
}

/// Returns a node's note: the count of replies while it collects them, or else its decision or its
/// time in doubt.
fn note(run: &Run<'_>, id: NodeId) -> Text {
    let node = run.node(id);
    let phase = capital(t(node.phase.name()));
    if let Some(tally) = node.tally.as_ref()
        && node.is_collecting()
    {
        let held = tally.heard.count();
        let needed = tally.needed;
        let text = match node.timer {
            Some(Timer::Votes) => t!("{held} of {needed:# yes vote|# yes votes}", held, needed),
            Some(Timer::Reports) => t!("Backup · {held} of {needed} reports", held, needed),
            _ if node.is_coordinator() => t!(
                "{phase} · {held} of {needed} acks",
                phase = &phase,
                held,
                needed
            ),
            _ => t!("Backup · {held} of {needed} acks", held, needed),
        };
        // Where space is short, a decision matters more than the count.
        let short = if node.phase.is_final() {
            phase
        } else {
            format!("{held}/{needed}")
        };
        return Text::from(text).or(short);
    }
    match node.phase {
        Phase::Working => Text::default(),
        Phase::Committed | Phase::Aborted => Text::from(phase).or(look(node.phase).1),
        Phase::Prepared | Phase::Precommitted => {
            let doubt = capital(t!("in doubt"));
            let full = format!("{doubt} {}", time_in_doubt(run, id).full);
            Text::from(full.trim_end()).or(doubt).toned(Tone::Warn)
        }
    }
}

/// Returns a cell with the last phase that the node has logged, which is the phase that it would
/// restart in.
fn last_record(node: &Node) -> Option<Cell> {
    let phase = node.log.iter().rev().find_map(|record| match record {
        Record::Entered(phase) => Some(*phase),
        Record::Start | Record::End => None,
    })?;
    let record = t(phase.name());
    let text = t!("log: {record}", record);
    let cell = Cell::new(
        Text::from(&*text).or(record),
        look(phase).0,
        Fill::Solid,
        text,
    );
    Some(Cell {
        key: Some(TRANSACTION),
        ..cell
    })
}
