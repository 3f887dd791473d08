//! Describes processes for the round style of drawing, in which rings around a node fill up as
//! messages arrive.
//!
//! A process has a ring of reports and a ring of proposals, whose slots show the values received. A
//! closed ring only ends a phase. The process has decided when its body is solid.

use super::{Run, VALUES};
use crate::labels::round_label;
use crate::{Msg, SPEC, Voter, kinds};
use quorumscope_engine::drawing::stage::{
    Cell, Fill, Hue, InputSource, MainValue, Ring, RingInput, RingSource, Rings, Text,
};
use quorumscope_engine::model::protocol::{Message, NodeId};
use quorumscope_engine::text::template::capital;
use quorumscope_engine::{t, text};

pub(crate) const RINGS: RingSource<Voter> = RingSource {
    kinds: &[
        kinds::REPORT_0.name,
        kinds::REPORT_1.name,
        kinds::PROPOSE_0.name,
        kinds::PROPOSE_1.name,
        kinds::PROPOSE_NONE.name,
    ],
    of_node,
};

fn of_node(run: &Run<'_>, node: NodeId, _: Option<u64>) -> Rings {
    let voter = run.node(node);
    let value = voter.decided.unwrap_or(voter.estimate);
    let state = super::state_text(voter);
    let note = if voter.last_round() == 0 && voter.round > 0 {
        Text::from(capital(t!("not participating"))).or(t!("out"))
    } else {
        Text::from(capital(&state.full)).or(&state.short)
    };
    let hue = SPEC.kind_hue(value.into());
    Rings {
        slot: voter.last_round().into(),
        value: MainValue::new(state, hue, f32::from(voter.decided.is_some())),
        rounds: vec![ring(voter, false), ring(voter, true)],
        note,
        cells: Vec::from_iter(failed_round(voter)),
        is_square: !value,
        ..Rings::default()
    }
}

/// Returns the ring of reports or of proposals. The ring of the previous round stays until the
/// process counts the first message of the same phase in its present round.
fn ring(voter: &Voter, proposes: bool) -> Ring {
    let tally = voter.tally(proposes);
    let round = if tally.total() == 0 {
        voter.last_round()
    } else {
        tally.round
    };
    let source = if round < voter.last_round() {
        InputSource::Provisional
    } else {
        InputSource::Counted
    };
    let mut inputs = Vec::new();
    for (senders, (value, letter)) in tally.senders.iter().zip(VALUES) {
        let msg = Msg {
            round,
            proposes,
            value,
        };
        let input = RingInput::new(letter, SPEC.kind_hue(msg.kind() as u8), source);
        for sender in senders.iter() {
            let is_own = sender == voter.context.id();
            inputs.insert(if is_own { 0 } else { inputs.len() }, input);
        }
    }
    let ring = if proposes {
        Ring {
            other_kinds: &[kinds::PROPOSE_1.name, kinds::PROPOSE_NONE.name],
            title: text!("proposals"),
            ..Ring::new(&kinds::PROPOSE_0, round_label(round), voter.quorum())
        }
    } else {
        Ring {
            other_kinds: &[kinds::REPORT_1.name],
            title: text!("reports"),
            ..Ring::new(&kinds::REPORT_0, round_label(round), voter.quorum())
        }
    };
    ring.with_inputs(inputs)
}

/// Returns a cell that says how the last completed round ended, if the process is still undecided.
fn failed_round(voter: &Voter) -> Option<Cell> {
    let round = voter.counted[1].round;
    if round == 0 || voter.decided.is_some() {
        return None;
    }
    let mut values = voter.counted[1].senders[..2].iter();
    let has_tossed = voter.context.settings.coin && values.all(|senders| senders.count() == 0);
    let text = if has_tossed {
        Text::from(t!("round {round}: coin toss", round)).or(t!("coin toss"))
    } else {
        Text::from(t!("round {round}: no decision", round)).or(t!("no decision"))
    };
    let description = text.full.clone();
    Some(Cell::new(text, Hue::SLATE, Fill::Empty, description))
}
