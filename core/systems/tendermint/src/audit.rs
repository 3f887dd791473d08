//! Tells the auditor how to find proof of misbehaviour in Tendermint's messages.
//!
//! A *statement* is a signed proposal, prevote or precommit. An *offence* is a pair of statements
//! that no correct validator would sign: two proposals or two votes for different values in one
//! round, or *amnesia*, which is a prevote against the validator's own lock without a polka that
//! justifies it. `docs/reference/audit.md` lists them.
//!
//! This module also extracts the statements from messages, and describes statements and offences in
//! words.

use crate::kinds::{self, KINDS};
use crate::message::{Msg, NIL, Proposal, VoteKind, digest_name, label};
use quorumscope_bft::request::NULL;
use quorumscope_engine::audit::properties::{ACCOUNTABLE_SAFETY, NO_FALSE_ACCUSATION};
use quorumscope_engine::audit::{
    Accountability, Audit, Offence, Pattern, Statement, StatementKind, Statements,
};
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::{Label, NodeId, Signed, Voters};
use quorumscope_engine::{t, text};
use std::any::Any;

// The kinds of statement, as indices into `ACCOUNTABILITY.kinds`.
const PROPOSAL: u8 = 0;
const PREVOTE: u8 = 1;
pub(crate) const PRECOMMIT: u8 = 2;

/// Returns the kind of statement that a proposal, a prevote or a precommit makes.
const fn of_message(kind: u8) -> u8 {
    match kind {
        kinds::index::PROPOSAL => PROPOSAL,
        kinds::index::PREVOTE => PREVOTE,
        _ => PRECOMMIT,
    }
}

/// Everything that the auditor needs to know about Tendermint.
pub(crate) const ACCOUNTABILITY: Accountability = Accountability {
    kinds: &[
        kind(kinds::index::PROPOSAL),
        kind(kinds::index::PREVOTE),
        kind(kinds::index::PRECOMMIT),
    ],
    offences: OFFENCES,
    unexamined: &["request", "reply", "gossip", "decision"],
    properties: &[&NO_FALSE_ACCUSATION, &ACCOUNTABLE_SAFETY],
    read,
    value_name: |audit, statement| Some(name_of(audit, statement)),
    describe,
    details: |_, statement| object!({ "digest": digest_name(statement.value) }),
    ..Accountability::NONE
};

const fn kind(message: u8) -> StatementKind {
    StatementKind {
        name: KINDS[message as usize].name,
        title: KINDS[message as usize].title,
        has_sequence: true,
    }
}

/// The kinds of misbehaviour that signed statements can prove.
const OFFENCES: &[Offence] = &[
    Offence {
        name: "double-proposal",
        title: text!("Double proposal"),
        pattern: Pattern::Equivocation(&[PROPOSAL]),
        describe: two_values,
    },
    Offence {
        name: "double-vote",
        title: text!("Double vote"),
        pattern: Pattern::Equivocation(&[PREVOTE, PRECOMMIT]),
        describe: two_values,
    },
    Offence {
        name: "amnesia",
        title: text!("Amnesia"),
        pattern: Pattern::Unjustified([PRECOMMIT, PREVOTE], |locked, prevote| {
            locked.value != NIL && prevote.value != NIL && prevote.value != locked.value
        }),
        describe: amnesia,
    },
];

/// Builds the statement that `signer` makes with a proposal or a vote. `message` is the index of
/// the message's kind.
pub(crate) const fn statement(signer: NodeId, message: u8, label: Label) -> Statement {
    Statement {
        signer,
        kind: of_message(message),
        view: label.view,
        sequence: label.sequence,
        value: label.digest,
        body: None,
    }
}

/// Adds the statements in a message to `out`, including other validators' statements that the
/// message passes on.
fn read(message: &dyn Any, out: &mut Statements<'_>) {
    match message.downcast_ref() {
        Some(Msg::Proposal(signed)) => proposal(signed, out),
        Some(Msg::Vote(kind, label)) => out.add(statement(out.sender(), kind.index(), *label)),
        Some(Msg::Gossip(height, gossip)) => {
            for (number, round) in gossip.rounds.iter() {
                round
                    .proposals
                    .iter()
                    .for_each(|signed| proposal(signed, out));
                for kind in [VoteKind::Prevote, VoteKind::Precommit] {
                    for (digest, voters) in round.votes(kind).iter() {
                        votes(kind, label(*height, number, digest), voters, out);
                    }
                }
            }
        }
        Some(Msg::Decision(first, body)) => {
            for decided in body.all.since(*first as usize - 1) {
                proposal(&decided.proposal, out);
                votes(
                    decided.kind,
                    decided.proposal.body().label(),
                    &decided.voters,
                    out,
                );
            }
        }
        Some(Msg::Request(_) | Msg::Reply(..)) | None => {}
    }
}

/// Adds a proposal, and the prevotes of the polka that is attached to it.
fn proposal(signed: &Signed<Proposal>, out: &mut Statements<'_>) {
    let Proposal {
        height,
        value,
        polka,
        ..
    } = signed.body();
    out.name(value.digest, &value.batch);
    out.add(statement(
        signed.by(),
        kinds::index::PROPOSAL,
        signed.body().label(),
    ));
    if let Some((round, voters)) = polka {
        votes(
            VoteKind::Prevote,
            label(*height, *round, value.digest),
            voters,
            out,
        );
    }
}

fn votes(kind: VoteKind, label: Label, voters: &Voters, out: &mut Statements<'_>) {
    for voter in voters.iter() {
        out.add(statement(voter, kind.index(), label));
    }
}

fn name_of(audit: &Audit<'_>, statement: &Statement) -> String {
    match statement.value {
        NIL => "nil".into(),
        NULL => "no-op".into(),
        digest => quorumscope_bft::audit::name_of(audit, digest),
    }
}

/// Returns the words for a statement's value, for use in a sentence.
fn phrase_of(audit: &Audit<'_>, statement: &Statement) -> String {
    match statement.value {
        NIL | NULL => name_of(audit, statement),
        digest => quorumscope_bft::audit::phrase_of(audit, digest),
    }
}

fn describe(audit: &Audit<'_>, statement: &Statement) -> String {
    t!(
        "{kind} for {value} at height {slot} in round {round}",
        kind = audit.kind(statement).title,
        value = phrase_of(audit, statement),
        slot = statement.sequence,
        round = statement.view
    )
}

/// Explains a double proposal or a double vote, given the two conflicting statements.
fn two_values(audit: &Audit<'_>, statements: &[&Statement]) -> String {
    let [first, second] = statements else {
        return String::new();
    };
    t!(
        "{Who} sent two different {kind}s at height {slot} in round {round}: one for {first}, and one for {second}.",
        who = audit.scenario().membership.name(first.signer),
        kind = audit.kind(first).title,
        slot = first.sequence,
        round = first.view,
        first = phrase_of(audit, first),
        second = phrase_of(audit, second)
    )
}

/// Explains amnesia, given the precommit that shows the lock and the later prevote against it.
fn amnesia(audit: &Audit<'_>, statements: &[&Statement]) -> String {
    let [precommit, prevote] = statements else {
        return String::new();
    };
    t!(
        "{Who} locked {first} at height {slot} in round {round}, and prevoted for {second} in round {next}. It could not show a polka for {second} that would allow this.",
        who = audit.scenario().membership.name(prevote.signer),
        first = phrase_of(audit, precommit),
        slot = precommit.sequence,
        round = precommit.view,
        second = phrase_of(audit, prevote),
        next = prevote.view
    )
}
