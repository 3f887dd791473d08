//! Builds the cards that show acceptors, proposers and learners on the stage.
//!
//! An acceptor's card shows what it has accepted and promised. A proposer's card shows its value
//! and its progress towards a quorum, and a learner's card shows what it has learned. In
//! Multi-Paxos, single values become rows of slots. Most texts have a short alternative for small
//! cards.

use super::super::acceptor::Acceptor;
use super::super::learner::Decisions;
use super::super::message::accepted;
use super::super::node::Role;
use super::super::proposer::Proposer;
use super::super::spec::properties::Agreement;
use super::super::{Ballot, Proposal, Value};
use super::{Run, is_multi, quorums};
use crate::kinds::KINDS;
use quorumscope_engine::drawing::stage::{
    Card, Cell, Cells, Fill, Hue, MainValue, Row, Text, Tone,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;

/// The most slots that a card shows.
const MAX_SLOTS: usize = 12;

pub(super) fn card(run: &Run<'_>, id: NodeId) -> Card {
    let mut card = run.card(id);
    match &run.node(id).role {
        Role::Acceptor(acceptor) => {
            card.rows = vec![accepted_row(run, acceptor), promised_row(run, acceptor)];
        }
        Role::Proposer(proposer) => fill_proposer(run, proposer, &mut card),
        Role::Learner(learner) => card.rows = vec![decided_row(run, &learner.decided)],
    }
    card
}

/// Writes a ballot by its number alone, as messages and the diagram do.
fn written(Ballot { number, .. }: Ballot) -> Text {
    Text::from(t!("ballot {number}", number)).or(number.to_string())
}

/// Returns the dash that stands in a row until the row has a value.
fn nothing() -> Text {
    "–".into()
}

/// Builds the row with the promised ballot and its proposer, which breaks ties between equal
/// numbers.
fn promised_row(run: &Run<'_>, acceptor: &Acceptor) -> Row {
    let Some(Ballot { number, proposer }) = acceptor.promised() else {
        return Row::Line(t!("promised").into(), nothing());
    };
    let node = run.membership().short(proposer);
    Row::Line(
        Text::from(t!("promised ballot {number}", number)).or(t!("promised {number}", number)),
        Text::from(t!("to {node}", node)).or(node),
    )
}

/// Builds the row of an acceptor's latest accepted proposals. In single-decree Paxos, a note says
/// whether the value is chosen, which the acceptor itself cannot know.
fn accepted_row(run: &Run<'_>, acceptor: &Acceptor) -> Row {
    let agreement = run.world.checker::<Agreement>();
    let is_chosen = |proposal: &Proposal| {
        agreement.is_some_and(|checker| {
            checker
                .votes
                .is_chosen(proposal.slot, proposal.value, quorums(run).accept)
        })
    };
    let mut latest: Vec<Proposal> = accepted(acceptor.table()).rev().take(MAX_SLOTS).collect();
    latest.reverse();
    let entry = |proposal: &Proposal| {
        let value = proposal.value.shown();
        let number = proposal.ballot.number;
        let slot = proposal.slot;
        let description = t!(
            "{some} for slot {slot} in ballot {number}",
            some = value,
            slot,
            number
        );
        Cell {
            heading: slot.to_string().into(),
            ..cell(proposal.value, slot, in_ballot(*proposal), description)
        }
    };
    let note = match latest.last() {
        None => nothing(),
        Some(proposal) if is_chosen(proposal) && !is_multi(run) => {
            Text::from(t!("chosen")).observed()
        }
        Some(_) => Text::default(),
    };
    Row::Cells(Cells {
        label: if is_multi(run) { "" } else { t!("accepted") }.into(),
        cells: latest.iter().map(entry).collect(),
        more: acceptor.slots() - latest.len(),
        note,
        keep_last: true,
        headings: is_multi(run),
        ..Cells::default()
    })
}

/// Returns the value of a proposal together with its ballot: `X in ballot 2`.
pub(super) fn in_ballot(proposal: Proposal) -> Text {
    let number = proposal.ballot.number;
    let value = proposal.value.shown();
    let brief = t!("{some} in {number}", some = short(proposal.value), number);
    Text::from(t!("{some} in ballot {number}", some = value, number)).or(brief)
}

/// Shortens a value's name to at most six characters, for small cards.
pub(super) fn short(value: Value) -> String {
    let name = value.name();
    match name.chars().count() {
        _ if value == Value::NO_OP => "∅".into(),
        ..=6 => name.into(),
        _ => name.chars().take(5).chain(['…']).collect(),
    }
}

impl Value {
    /// Returns the colour that this value has on every card and message.
    pub(crate) fn hue(self) -> Hue {
        match self {
            Self::NO_OP => Hue::SLATE,
            // X, Y and Z take the colours of A, B and C. X would otherwise be yellow, in which thin
            // lines are hard to see.
            Self(letter @ 24..=26) => Hue::nth(letter - 23),
            Self(code) => Hue::nth(code),
        }
    }
}

fn cell(value: Value, slot: u32, text: Text, description: String) -> Cell {
    Cell {
        key: Some(slot.into()),
        ..Cell::new(text, value.hue(), Fill::Solid, description)
    }
}

fn decided(value: Value) -> Text {
    let name = value.shown();
    Text::from(t!("decided {some}", some = name))
        .or(format!("✓ {}", short(value)))
        .toned(Tone::Good)
}

/// Builds the row with the decided value, or in Multi-Paxos with the latest slots.
fn decided_row(run: &Run<'_>, decisions: &Decisions) -> Row {
    if !is_multi(run) {
        return Row::value(
            decisions
                .get(1)
                .map_or_else(|| Text::from(t!("undecided")).or("?"), decided),
        );
    }
    let hidden = decisions.slots.len().saturating_sub(MAX_SLOTS);
    let entry = |(slot, value): (u32, &Option<Value>)| match value {
        Some(value) => {
            let name = value.shown();
            cell(
                *value,
                slot,
                Text::from(name).or(short(*value)),
                t!("{some} in slot {slot}", some = name, slot),
            )
        }
        None => Cell::new(" ", Hue::SLATE, Fill::Empty, t!("undecided").into()),
    };
    Row::Cells(Cells {
        cells: (hidden as u32 + 1..)
            .zip(decisions.slots.since(hidden))
            .map(entry)
            .collect(),
        more: hidden,
        note: if decisions.count() == 0 {
            t!("nothing decided")
        } else {
            ""
        }
        .into(),
        keep_last: true,
        ..Cells::default()
    })
}

/// Fills in a proposer's card with its ballot, its value, the votes that it has counted, and its
/// phase.
fn fill_proposer(run: &Run<'_>, proposer: &Proposer, card: &mut Card) {
    let own_value = proposer.pending.front().map(|pending| pending.value);
    let proposed = proposer.open.front().map(|(proposal, _)| proposal.value);
    card.central = proposer.next_slot.is_some();
    let phase = match (&proposer.preparing, proposed) {
        _ if card.central => t!("leader").into(),
        (Some(_), _) => Text::from(t!("phase 1")).toned(Tone::Active),
        (None, Some(_)) => Text::from(t!("phase 2")).toned(Tone::Active),
        (None, None) => Text::default(),
    };
    let value = match proposed
        .or(own_value)
        .map(|value| (value.shown(), short(value)))
    {
        Some((name, brief)) if proposed.is_some() => {
            Text::from(t!("proposes {some}", some = name)).or(brief)
        }
        Some((name, brief)) => Text::from(t!("wants {some}", some = name)).or(brief),
        None => (proposer.decided.get(1).filter(|_| !is_multi(run)))
            .map_or_else(|| t!("idle").into(), decided),
    };
    let counted = proposer.tally(quorums(run)).map(|(kind, held, needed)| {
        let text = t!(
            "{title} {held} of {needed}",
            title = KINDS[kind].title,
            held,
            needed
        );
        (
            held,
            needed,
            Hue::SLATE,
            Text::from(text).or(format!("{held}/{needed}")),
        )
    });
    let (held, of, hue, text) = counted.unwrap_or_default();
    card.tag = proposer.ballot.map(written).unwrap_or_default();
    // Point out when the proposer has had to adopt another value in place of its own.
    let replaced = own_value
        .filter(|own_value| !is_multi(run) && proposed.is_some_and(|other| other != *own_value));
    let replaced = replaced.map(|own_value| {
        Text::from(t!("not its own {some}", some = own_value.name()))
            .or(t!("not {some}", some = short(own_value)))
            .toned(Tone::Warn)
    });
    // Once a single-decree proposer is done, show what it had wanted, with a warning if another
    // value won.
    let is_done = proposed.or(own_value).is_none() && !is_multi(run);
    let wanted = proposer
        .wanted
        .zip(proposer.decided.get(1))
        .filter(|_| is_done);
    let wanted = wanted.map(|(own_value, decided)| {
        let tone = if own_value == decided {
            Tone::Plain
        } else {
            Tone::Warn
        };
        Text::from(t!("wanted {some}", some = short(own_value))).toned(tone)
    });
    card.rows = vec![
        Row::Value(value, replaced.or(wanted).unwrap_or_default()),
        Row::Arc {
            held,
            of,
            hue,
            text,
        },
    ];
    card.rows
        .extend(is_multi(run).then(|| decided_row(run, &proposer.decided)));
    card.rows.push(Row::line(phase));
}

/// Returns a node's latest value with a fill level. The fill is empty while the value is only
/// wanted, half full once it is proposed or accepted, and full once the node knows that it is
/// decided.
pub(crate) fn main_value(run: &Run<'_>, node: NodeId) -> MainValue {
    let of = |value: Value, level| {
        MainValue::new(
            Text::from(value.shown()).or(short(value)),
            value.hue(),
            level,
        )
    };
    let last = |decisions: &Decisions| Some(of((*decisions.slots.last()?)?, 1.0));
    let shown = match &run.node(node).role {
        Role::Acceptor(acceptor) => {
            let value = accepted(acceptor.table())
                .next_back()
                .map(|proposal| of(proposal.value, 0.5));
            value.or_else(|| {
                Some(MainValue::new(
                    written(acceptor.promised()?),
                    Hue::SLATE,
                    0.0,
                ))
            })
        }
        Role::Proposer(proposer) => match (proposer.open.front(), proposer.pending.front()) {
            (Some((proposal, _)), _) => Some(of(proposal.value, 0.5)),
            (None, Some(pending)) => Some(of(pending.value, 0.0)),
            (None, None) => last(&proposer.decided),
        },
        Role::Learner(learner) => last(&learner.decided),
    };
    shown.unwrap_or_default()
}
