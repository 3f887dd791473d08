//! Tells the auditor how to find proof of misbehaviour in pBFT's messages.
//!
//! A *statement* is something that a replica has signed, such as a PREPARE. An *offence* is a
//! statement, or a pair of statements, that no correct replica would sign, such as two votes for
//! different requests at one view and sequence number. This module declares both, as
//! `docs/reference/audit.md` lists them.
//!
//! `reading` extracts the statements from messages, and `wording` describes them in reports.

mod reading;
mod wording;

use crate::certificate::Prepared;
use crate::message::{NewView, ViewChange};
use crate::replica::new_view::is_valid_new_view;
use crate::spec;
use quorumscope_engine::audit::properties::{
    ACCOUNTABLE_SAFETY, NO_FALSE_ACCUSATION, accountable_safety,
};
use quorumscope_engine::audit::{Accountability, Offence, Pattern, Statement, StatementKind};
use quorumscope_engine::base::quorum::Quorums;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::Guarantee;
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::{t, text};

/// The kinds of statement, as indices into `ACCOUNTABILITY.kinds`.
const PRE_PREPARE: u8 = 0;
const PREPARE: u8 = 1;
pub(crate) const COMMIT: u8 = 2;
const VIEW_CHANGE: u8 = 3;
const NEW_VIEW: u8 = 4;

/// Everything that the auditor needs to know about pBFT.
pub(crate) const ACCOUNTABILITY: Accountability = Accountability {
    kinds: &[
        kind("pre-prepare", "PRE-PREPARE", true),
        kind("prepare", "PREPARE", true),
        kind("commit", "COMMIT", true),
        kind("view-change", "VIEW-CHANGE", false),
        kind("new-view", "NEW-VIEW", false),
    ],
    offences: OFFENCES,
    unexamined: &[
        "request",
        "reply",
        "checkpoint",
        "state-request",
        "state-reply",
        "relay",
        "status",
    ],
    properties: &[
        &NO_FALSE_ACCUSATION,
        &ACCOUNTABLE_SAFETY.guarantee(with_signatures),
    ],
    is_signed: |settings| !settings.flag(spec::MACS.name),
    read: reading::read,
    value_name: wording::value_name,
    describe: wording::describe,
    details: wording::details,
    ..Accountability::NONE
};

const fn kind(name: &'static str, title: &'static str, has_sequence: bool) -> StatementKind {
    StatementKind {
        name,
        title,
        has_sequence,
    }
}

/// The kinds of misbehaviour that signed statements can prove.
const OFFENCES: &[Offence] = &[
    Offence {
        name: "double-proposal",
        title: text!("Double proposal"),
        pattern: Pattern::Equivocation(&[PRE_PREPARE]),
        describe: wording::two_values,
    },
    Offence {
        name: "double-vote",
        title: text!("Double vote"),
        pattern: Pattern::Equivocation(&[PREPARE, COMMIT]),
        describe: wording::two_values,
    },
    Offence {
        name: "hidden-certificate",
        title: text!("Hidden certificate"),
        pattern: Pattern::Contradiction([COMMIT, VIEW_CHANGE], hides_certificate),
        describe: wording::hidden_certificate,
    },
    Offence {
        name: "invalid-new-view",
        title: text!("Invalid NEW-VIEW"),
        pattern: Pattern::Invalid(NEW_VIEW, does_not_follow),
        describe: wording::invalid_new_view,
    },
];

/// Returns whether a VIEW-CHANGE leaves out a certificate that its sender's earlier COMMIT proves
/// it to hold.
///
/// A replica that sent COMMIT holds a prepared certificate. Each later VIEW-CHANGE must carry that
/// certificate or a newer one, until a stable checkpoint covers the sequence number (section 4.4).
fn hides_certificate(commit: &Statement, change: &Statement) -> bool {
    change.body::<ViewChange>().is_some_and(|change| {
        let mut labels = change.prepared.iter().map(Prepared::label);
        change.view > commit.view
            && change.stable.sequence() < commit.sequence
            && !labels.any(|label| label.sequence == commit.sequence && label.view >= commit.view)
    })
}

/// Returns whether a NEW-VIEW does not follow from the VIEW-CHANGEs inside it. The auditor applies
/// the same test as every backup.
fn does_not_follow(statement: &Statement, quorums: Quorums, settings: &Args) -> bool {
    let window = spec::settings(settings).window;
    let body = statement.body::<NewView>();
    body.is_some_and(|new_view| !is_valid_new_view(new_view, quorums, window))
}

/// Returns when accountable safety is guaranteed. The guarantee needs signatures, so it never
/// applies to a run with MACs.
fn with_signatures(assumptions: &FaultAssumptions) -> Guarantee {
    if assumptions.settings.flag(spec::MACS.name) {
        Guarantee::Never(
            t!("A MAC convinces only its recipient, so nothing can be proved to others.").into(),
        )
    } else {
        accountable_safety(assumptions)
    }
}
