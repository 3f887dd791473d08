//! Labels the servers that are involved in a violated property of Raft.
//!
//! A *fact* is a short text that the stage shows beside a node, such as "leader of term 2". A
//! violation is usually shown as two facts that contradict each other. Properties that Raft shares
//! with other systems are left to `common::facts`.

use crate::spec::properties;
use crate::spec::stages::index::WRITTEN;
use quorumscope_engine::declarations::facts::{Fact, Facts, Violation, common, fact};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::t;

/// Returns the facts to show for a violation, or `None` if there are none to show.
pub(crate) fn for_violation(violation: &Violation<'_>) -> Option<Facts> {
    let slot = violation.witness.sequence;
    let deleted = || {
        let text = t!("deleted entry {slot}", slot);
        Some(fact(violation.node(0)?, text).or(t!("deleted")))
    };
    match violation.property {
        properties::name::ONE_LEADER
        | properties::name::ONE_VOTE
        | properties::name::MONOTONIC_TERMS => of_election(violation),
        properties::name::APPENDS_ONLY => {
            Some(fact(violation.node(0)?, t!("was leader")).and(deleted()?))
        }
        properties::name::MATCHING => mismatch(violation),
        properties::name::COMPLETENESS => {
            let leader = fact(violation.node(0)?, t!("was elected without it"));
            Some(committed(violation)?.but(leader.or(t!("lacked it"))))
        }
        properties::name::COMMITTED_STAYS => Some(committed(violation)?.but(deleted()?)),
        _ => common::facts(violation),
    }
}

/// Returns the fact that the entry in question was committed, placed at the server that first
/// applied it.
fn committed(violation: &Violation<'_>) -> Option<Fact> {
    let slot = violation.witness.sequence;
    let first = violation.world.event_log().decided.get(&slot)?;
    Some(fact(first.node, t!("committed entry {slot}", slot)).or(t!("committed")))
}

/// Returns the term in which a server makes a claim, if the claim has a term.
const fn term_of(claim: &Claim) -> Option<u32> {
    match claim {
        Claim::Voted { round, .. }
        | Claim::Entered { round, .. }
        | Claim::RoundChangeRequested { round, .. } => Some(*round),
        _ => None,
    }
}

/// Returns the facts for two leaders in one term, two votes in one term, or a term that went
/// backwards.
fn of_election(violation: &Violation<'_>) -> Option<Facts> {
    let (node, claim) = violation.cause()?;
    let round = term_of(claim)?;
    let first = violation.node(0)?;
    let second = violation.node(1)?;
    let led = |leader| fact(leader, t!("leader of term {round}", round)).or(t!("leader"));
    let voted = |candidate: NodeId| {
        let who = violation.name(candidate);
        fact(node, t!("voted for {who} in term {round}", who, round)).or(t!("for {who}", who))
    };
    let reached = |round: u32| fact(node, t!("term {round}", round));
    Some(match violation.property {
        properties::name::ONE_LEADER => led(first).and(led(second)),
        properties::name::ONE_VOTE => voted(first).but(voted(second)),
        _ => {
            // The term went backwards. Contrast the term of another of the server's claims with
            // this one.
            let mut own_claims = violation.claims().filter(|claim| claim.0.node == node);
            let back = fact(node, t!("back in term {round}", round));
            reached(own_claims.find_map(|entry| term_of(entry.1))?)
                .and(back.or(reached(round).text.full))
        }
    })
}

/// Returns the facts for a violation of log matching. Either an entry follows an entry of a later
/// term, or another log already had an entry with the same index and term.
fn mismatch(violation: &Violation<'_>) -> Option<Facts> {
    let (node, label) = violation.cause_label()?;
    let entry = |node, slot: u64, round: u32| {
        fact(node, t!("entry {slot} of term {round}", slot, round)).or(t!("entry {slot}", slot))
    };
    let written = || violation.reached(WRITTEN);
    let previous =
        written().find(|write| write.0.node == node && write.1.sequence + 1 == label.sequence);
    if let Some((_, previous)) = previous.filter(|write| write.1.view > label.view) {
        let later = entry(node, label.sequence, label.view);
        return Some(entry(node, previous.sequence, previous.view).and(later));
    }
    let same_entry =
        written().filter(|write| (write.1.sequence, write.1.view) == (label.sequence, label.view));
    let other = fact(node, t!("has it in a different log")).or(t!("other log"));
    Some(entry(same_entry.last()?.0.node, label.sequence, label.view).but(other))
}
