//! Checks the two properties that forbid deleting log entries.
//!
//! Leader Append-Only says that a leader never deletes entries from its own log. Durable commits
//! says that no server ever deletes a committed entry. Both checkers watch for `Claim::Truncated`,
//! which a server reports whenever its log loses entries.

use super::{if_state_persists, safety_guarantee};
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, Guarantee, Property, Witness,
};
use quorumscope_engine::declarations::wording::Declared;
use quorumscope_engine::model::protocol::{Claim, Label, NodeId};
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, say};

pub(super) const APPENDS_ONLY: Property = Property::builder(text!("leader-append-only"))
    .title(text!("Leader Append-Only"))
    .description("A leader never overwrites or deletes entries in its own log.")
    .source("Raft §5.3")
    .severity(5)
    .guarantee(always_guaranteed)
    .claims(&[
        ClaimFilter::Entered,
        ClaimFilter::RoundChangeRequested,
        ClaimFilter::Truncated,
    ])
    .checker(|scenario| Box::new(LeaderAppendOnly(vec![false; scenario.servers().into()])));

/// Guarantees a property under any faults, because each server enforces it locally.
const fn always_guaranteed(_: &FaultAssumptions) -> Guarantee {
    Guarantee::Promised
}

/// Checks Leader Append-Only. Holds a flag for each server that says whether the server is a
/// leader.
#[derive(Clone, Debug)]
struct LeaderAppendOnly(Vec<bool>);

impl Checker for LeaderAppendOnly {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    /// Clears the server's flag, because a server restarts as a follower.
    fn restarted(&mut self, node: NodeId) {
        if let Some(leads) = self.0.get_mut(node.index()) {
            *leads = false;
        }
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let node = context.node;
        let Some(leads) = self.0.get_mut(node.index()) else {
            return;
        };
        match claim {
            Claim::Entered { leader, .. } => *leads = *leader == Some(node),
            Claim::RoundChangeRequested { .. } => *leads = false,
            Claim::Truncated { label } if *leads => {
                report_violation(
                    "{who} deletes entries from index {slot} on while it is leader",
                    *label,
                    context,
                );
            }
            _ => {}
        }
    }
}

fn report_violation(template: &'static str, label: Label, context: &mut CheckContext<'_>) {
    let fields = Fields::new(&context.membership)
        .node("who", context.node)
        .number("slot", label.sequence);
    context.breaks.push(Witness {
        at: context.now,
        nodes: vec![context.node],
        sequence: label.sequence,
        values: Vec::new(),
        says: say(template, &fields).text,
    });
}

pub(super) const COMMITTED_STAYS: Declared<Property> = Property::builder(text!("committed-stays"))
    .title(text!("Durable commits"))
    .description("No server deletes a committed entry.")
    .source("Raft §5.4")
    .severity(8)
    .guarantee(|assumptions| match if_state_persists(assumptions) {
        Guarantee::Promised => safety_guarantee(assumptions),
        forgets => forgets,
    })
    // `Applied` makes the property count as checked from the first commit, even if no entry is ever
    // deleted.
    .claims(&[ClaimFilter::Applied, ClaimFilter::Truncated])
    .checker(|_| Box::new(DurableCommits))
    .violation(text!("Committed entry lost"));

/// Checks that no committed entry is deleted. It needs no state, because the event log has the
/// first entry applied at each index.
#[derive(Clone, Debug)]
struct DurableCommits;

impl Checker for DurableCommits {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Claim::Truncated { label } = claim else {
            return;
        };
        let decided = context.event_log.decided.get(&label.sequence);
        let is_committed =
            decided.is_some_and(|first| first.digest == label.digest && first.at <= context.now);
        if is_committed {
            report_violation(
                "{who} deletes committed entries from index {slot} on",
                *label,
                context,
            );
        }
    }
}
