//! The statements of Tendermint and the offences among them, as `docs/reference/audit.md` lists them.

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

/// The kind of statement in a proposal, a prevote or a precommit.
const fn of_message(kind: u8) -> u8 {
    match kind {
        kinds::index::PROPOSAL => PROPOSAL,
        kinds::index::PREVOTE => PREVOTE,
        _ => PRECOMMIT,
    }
}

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
    value_name: |audit, it| Some(name_of(audit, it)),
    describe,
    details: |_, it| object!({ "digest": digest_name(it.value) }),
    ..Accountability::NONE
};

const fn kind(message: u8) -> StatementKind {
    StatementKind {
        name: KINDS[message as usize].name,
        title: KINDS[message as usize].title,
        has_sequence: true,
    }
}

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

/// The statement in a proposal or a vote, by its kind of message.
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

/// Finds the statements in a message, including those that it passes on.
fn read(message: &dyn Any, out: &mut Statements<'_>) {
    match message.downcast_ref() {
        Some(Msg::Proposal(signed)) => proposal(signed, out),
        Some(Msg::Vote(kind, label)) => out.add(statement(out.sender(), kind.index(), *label)),
        Some(Msg::Gossip(height, gossip)) => {
            for (number, round) in gossip.rounds.iter() {
                round.proposals.iter().for_each(|it| proposal(it, out));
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

/// A statement's value in a sentence.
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
