//! Builds the `accountability` field of a run's JSON report.

use super::{Audit, Exhibit, Proof, Servers};
use crate::base::json::object::object;
use crate::model::protocol::NodeId;
use serde_json::Value;

/// Returns what each correct node concludes on its own, and what their pooled transcripts prove.
pub(super) fn accountability(audit: &Audit<'_>) -> Value {
    let correct = audit.correct();
    let node = |id| {
        object!({ "id": id, "suspects": list(audit.suspects(id)), "knows": list(audit.knows(id)),
            "proves": list(audit.proves(id)) })
    };
    let proofs = audit.proofs(correct);
    object!({
        "nodes": correct.iter().map(node).collect::<Vec<_>>(),
        "culprits": list(audit.culprits(correct)),
        "proofs": proofs.iter().map(|found| proof(audit, found)).collect::<Vec<_>>(),
    })
}

fn list(nodes: Servers) -> Vec<NodeId> {
    nodes.iter().collect()
}

fn proof(audit: &Audit<'_>, proof: &Proof) -> Value {
    let statements = proof
        .statements
        .iter()
        .map(|exhibit| statement(audit, exhibit));
    object!({ "culprit": proof.culprit, "offence": proof.offence.name, "at_ms": proof.at.ms(),
        "statements": statements.collect::<Vec<_>>(), "says": proof.description,
        "witnesses": list(proof.witnesses) })
}

/// Returns a statement as JSON: the system's own fields, plus those that every statement has.
fn statement(audit: &Audit<'_>, exhibit: &Exhibit) -> Value {
    let statement = &exhibit.receipt.statement;
    let kind = audit.kind(statement);
    let mut fields = audit.details(statement);
    fields["signer"] = statement.signer.0.into();
    fields["kind"] = kind.name.into();
    fields["view"] = statement.view.into();
    fields["sequence"] = kind.has_sequence.then_some(statement.sequence).into();
    fields["value"] = audit.value_name(statement).into();
    fields["held_by"] = exhibit.held_by.iter().map(|node| node.0).collect();
    fields
}
