//! Writes the audit section of the summary.
//!
//! The audit examines the transcripts of the correct nodes for misbehaviour. The section lists the
//! culprits with their proofs, followed by the nodes that are only known to be faulty or merely
//! suspected.

use super::sheet::{Sheet, listed};
use crate::commands::style::{BAD, CAUTION, FAINT, PLAIN, STRONG};
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::audit::{self, Audit, Proof, Servers};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;

/// The maximum number of proofs shown, and of lines of each other kind. The JSON report has all of
/// them.
const MOST: usize = 6;
/// The maximum number of lines for one sentence or list.
const LINES: usize = 4;
const INDENT: &str = "               ";

/// Adds the findings of the audit, if the run has one.
pub(super) fn add(sheet: &mut Sheet, world: &dyn World) {
    let Some(audit) = audit::run_audit(world) else {
        return;
    };
    let culprits = audit.culprits(audit.correct());
    sheet.blank();
    sheet.paragraph(STRONG, "Audit", 1);
    let culprit_text = match (culprits.is_empty(), audit.is_signed()) {
        (false, _) => names(&audit, culprits),
        (true, true) => "none: the transcripts of the correct nodes show no offence".into(),
        (true, false) => "none: without signatures, nothing can be proved to others".into(),
    };
    sheet.row((PLAIN, "  culprits     "), STRONG, &culprit_text, LINES);
    for kind in audit.unexamined_lies() {
        let lie = format!(
            "a false {}: the audit does not check such messages",
            kind.title
        );
        sheet.row((CAUTION, "  not examined "), STRONG, &lie, LINES);
    }
    let proofs = audit.proofs(audit.correct());
    for proof in proofs.iter().take(MOST) {
        add_proof(sheet, &audit, proof, Operations::of(world));
    }
    if proofs.len() > MOST {
        let more = format!(
            "The report's accountability has all {} proofs.",
            proofs.len()
        );
        sheet.row((PLAIN, INDENT), FAINT, &more, 1);
    }
    // Each node is listed only under the strongest finding against it: proved, known or suspected.
    let known = audit.known_to_any(audit.correct());
    let lines = opinions(&audit, culprits, "is known to be faulty by", Audit::knows);
    add_lines(sheet, "  known        ", &lines);
    let lines = opinions(&audit, culprits | known, "is suspected by", Audit::suspects);
    add_lines(sheet, "  suspected    ", &lines);
    if !lines.is_empty() {
        let caveat = "A timeout proves nothing: silence, a crash and a slow link look alike.";
        sheet.row((PLAIN, INDENT), FAINT, caveat, 2);
    }
    sheet.blank();
}

/// Adds one proof: the offence, and each statement with the nodes that hold it.
fn add_proof(sheet: &mut Sheet, audit: &Audit<'_>, proof: &Proof, requests: Operations<'_>) {
    let text = format!(
        "{}: {}",
        proof.offence.title,
        requests.compact(&proof.description)
    );
    sheet.row((BAD, "  PROVED       "), PLAIN, &text, LINES);
    for exhibit in &proof.statements {
        let statement = requests.compact(&audit.describe(&exhibit.receipt.statement));
        let text = format!("{statement}, held by {}", names(audit, exhibit.held_by));
        sheet.row((PLAIN, INDENT), FAINT, &text, LINES);
    }
    if proof.witnesses.is_empty() {
        let text = "No node can prove this alone.";
        sheet.row((PLAIN, INDENT), FAINT, text, 1);
    }
}

/// Returns one line for each server that some correct node accuses, except for the servers in
/// `settled`. `opinion` returns the servers that a node accuses.
fn opinions<'a>(
    audit: &Audit<'a>,
    settled: Servers,
    verb: &str,
    opinion: fn(&Audit<'a>, NodeId) -> Servers,
) -> Vec<String> {
    let accusations: Vec<_> = (audit.correct().iter())
        .map(|node| (node, opinion(audit, node)))
        .collect();
    let all_accused = accusations
        .iter()
        .fold(Servers::NONE, |all_accused, accusation| {
            all_accused | accusation.1
        });
    let line = |target| {
        let accusers = accusations
            .iter()
            .filter(|accusation| accusation.1.contains(target));
        let accusers = names(audit, accusers.map(|holder| holder.0).collect());
        format!(
            "{} {verb} {accusers}",
            audit.scenario().membership.name(target)
        )
    };
    all_accused.without(settled).iter().map(line).collect()
}

fn add_lines(sheet: &mut Sheet, label: &str, lines: &[String]) {
    for line in lines.iter().take(MOST) {
        sheet.row((CAUTION, label), PLAIN, line, LINES);
    }
    if lines.len() > MOST {
        let more = format!("and {} more", lines.len() - MOST);
        sheet.row((PLAIN, INDENT), FAINT, &more, 1);
    }
}

fn names(audit: &Audit<'_>, nodes: Servers) -> String {
    let membership = audit.scenario().membership;
    listed(nodes.iter().map(|node| membership.short(node)), ", ")
}
