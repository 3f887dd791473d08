//! The round nodes of atomic commit: the coordinator's ring, which needs every vote, and the
//! participants that wait in doubt.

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

/// A run has one transaction.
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

fn note(run: &Run<'_>, id: NodeId) -> Text {
    let node = run.node(id);
    let phase = capital(t(node.phase.name()));
    if let Some(tally) = node.tally.as_ref().filter(|_| node.is_collecting()) {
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

/// Returns the last phase that the node has logged, which is the one that it would restart in.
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
