//! Describes pBFT's statements and offences for audit reports, both as sentences and as JSON
//! fields.

use super::{NEW_VIEW, VIEW_CHANGE};
use crate::certificate::Prepared;
use crate::message::{NewView, Proposal, ViewChange, hex};
use quorumscope_bft::audit::{name_of, phrase_of};
use quorumscope_engine::audit::{Audit, Statement};
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::t;
use serde_json::Value;

/// Returns the name of the batch that a proposal or vote refers to, or `None` for a VIEW-CHANGE or
/// NEW-VIEW.
pub(super) fn value_name(audit: &Audit<'_>, statement: &Statement) -> Option<String> {
    let has_value = !matches!(statement.kind, VIEW_CHANGE | NEW_VIEW);
    has_value.then(|| name_of(audit, statement.value))
}

/// Describes a statement in one phrase.
pub(super) fn describe(audit: &Audit<'_>, statement: &Statement) -> String {
    let kind = audit.kind(statement).title;
    let view = statement.view;
    if let Some(change) = statement.body::<ViewChange>() {
        let numbers = change
            .prepared
            .iter()
            .map(|certificate| certificate.label().sequence);
        let numbers: Vec<_> = numbers.map(|number| number.to_string()).collect();
        let checkpoint = change.stable.sequence();
        return if numbers.is_empty() {
            t!(
                "{kind} for view {view}, with checkpoint {checkpoint} and no prepared certificate",
                kind,
                view,
                checkpoint
            )
        } else {
            t!(
                "{kind} for view {view}, with checkpoint {checkpoint} and prepared certificates for {numbers}",
                kind,
                view,
                checkpoint,
                numbers = numbers.join(", ")
            )
        };
    }
    if let Some(new_view) = statement.body::<NewView>() {
        let proposal = |proposal: &Proposal| {
            format!(
                "{}: {}",
                proposal.sequence,
                phrase_of(audit, proposal.digest)
            )
        };
        let proposals: Vec<_> = new_view.proposals.iter().map(proposal).collect();
        return if proposals.is_empty() {
            t!(
                "{kind} for view {view}, which carries nothing over",
                kind,
                view
            )
        } else {
            t!(
                "{kind} for view {view}, which carries over {proposals}",
                kind,
                view,
                proposals = proposals.join(", ")
            )
        };
    }
    t!(
        "{kind} for {value} at sequence number {slot} in view {view}",
        kind,
        value = phrase_of(audit, statement.value),
        slot = statement.sequence,
        view
    )
}

/// Returns the JSON fields that are specific to the statement's kind.
pub(super) fn details(audit: &Audit<'_>, statement: &Statement) -> Value {
    if let Some(change) = statement.body() {
        return view_change(change);
    }
    let Some(new_view) = statement.body::<NewView>() else {
        return object!({ "digest": hex(statement.value) });
    };
    let changes = new_view.changes.iter().map(|change| {
        let mut json = view_change(change.body());
        json["signer"] = change.by().0.into();
        json
    });
    let proposals = new_view.proposals.iter().map(|proposal| {
        object!({ "sequence": proposal.sequence, "value": name_of(audit, proposal.digest),
            "digest": hex(proposal.digest) })
    });
    object!({ "view_changes": changes.collect::<Vec<_>>(),
        "proposals": proposals.collect::<Vec<_>>() })
}

fn view_change(change: &ViewChange) -> Value {
    let certificates = change.prepared.iter().map(Prepared::describe);
    object!({ "view": change.view, "checkpoint": change.stable.sequence(),
        "certificates": certificates.collect::<Vec<_>>() })
}

fn signer(audit: &Audit<'_>, statement: &Statement) -> String {
    audit.scenario().membership.name(statement.signer)
}

/// Explains a double proposal or a double vote, given the two conflicting statements.
pub(super) fn two_values(audit: &Audit<'_>, statements: &[&Statement]) -> String {
    let [first, second] = statements else {
        return String::new();
    };
    t!(
        "{Who} sent two different {kind}s for sequence number {slot} in view {view}: one for {first}, and one for {second}.",
        who = signer(audit, first),
        kind = audit.kind(first).title,
        slot = first.sequence,
        view = first.view,
        first = phrase_of(audit, first.value),
        second = phrase_of(audit, second.value)
    )
}

/// Explains a hidden certificate, given the COMMIT and the later VIEW-CHANGE.
pub(super) fn hidden_certificate(audit: &Audit<'_>, statements: &[&Statement]) -> String {
    let [commit, change] = statements else {
        return String::new();
    };
    t!(
        "{Who} sent COMMIT for sequence number {slot} in view {view}, so it held a prepared certificate. Its VIEW-CHANGE for view {next} leaves that out.",
        who = signer(audit, commit),
        slot = commit.sequence,
        view = commit.view,
        next = change.view
    )
}

/// Explains an invalid NEW-VIEW, given that single statement.
pub(super) fn invalid_new_view(audit: &Audit<'_>, statements: &[&Statement]) -> String {
    let [new] = statements else {
        return String::new();
    };
    t!(
        "{Who} sent a NEW-VIEW for view {view} that does not follow from the VIEW-CHANGEs inside it.",
        who = signer(audit, new),
        view = new.view
    )
}
