//! Leader Completeness: a committed entry is in the log of every later leader.

use super::histories::{Histories, Place};
use super::safe;
use quorumscope_engine::check::property::{CheckContext, Checker, ClaimFilter, Property, Witness};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, say};

pub(super) const COMPLETENESS: Property = Property {
    name: text!("leader-completeness"),
    says: "An entry committed in one term is in the log of every leader of a later term.",
    source: "Raft §5.4",
    gravity: 8,
    given: safe,
    hears: &[
        ClaimFilter::Reached,
        ClaimFilter::Erased,
        ClaimFilter::TookOver,
        ClaimFilter::Applied,
        ClaimFilter::Entered,
    ],
    judge: |scenario| {
        Box::new(Completeness {
            logs: Histories::new(scenario.servers()),
            terms: vec![0; scenario.servers().into()],
            committed: (0, 0),
            leaders: Vec::new(),
        })
    },
};

/// Looked at whenever a leader is elected, and whenever more is committed.
#[derive(Clone, Debug)]
struct Completeness {
    logs: Histories,
    /// The term of each server.
    terms: Vec<u32>,
    /// The last entry that was committed, and in which term.
    committed: (Place, u32),
    /// The leaders so far, with their terms and their logs as they were elected.
    leaders: Vec<(u32, NodeId, Place)>,
}

impl Checker for Completeness {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let node = context.node;
        match claim {
            Claim::Reached { label, .. } => {
                let _ = self.logs.write(node, *label);
            }
            Claim::Erased { label } => self.logs.erase(node, label.sequence),
            Claim::TookOver { label } => self.logs.take_over(node, *label),
            Claim::Entered { round, leader } => {
                if let Some(term) = self.terms.get_mut(node.index()) {
                    *term = *round;
                }
                if *leader == Some(node) {
                    let log = self.logs.end(node);
                    self.leaders.push((*round, node, log));
                    self.hold((*round, node, log), context);
                }
            }
            Claim::Applied { label, .. } => self.commits(label.sequence, context),
            _ => {}
        }
    }
}

impl Completeness {
    /// Somebody applies an entry: if nobody did before, it is committed now.
    fn commits(&mut self, index: u64, context: &mut CheckContext<'_>) {
        if index <= self.logs.label(self.committed.0).sequence {
            return;
        }
        let place = self.logs.upto(self.logs.end(context.node), index);
        let term = self.terms.get(context.node.index()).copied().unwrap_or(0);
        self.committed = (place, term);
        // Those who were elected before it was committed, for a term after this one.
        let later = self.leaders.iter().rev();
        let later: Vec<_> = later
            .take_while(|leader| leader.0 > term)
            .copied()
            .collect();
        for leader in later {
            self.hold(leader, context);
        }
    }

    /// Holds the log of a leader against what is committed.
    fn hold(&self, (term, node, log): (u32, NodeId, Place), context: &mut CheckContext<'_>) {
        let (committed, in_term) = self.committed;
        let label = self.logs.label(committed);
        if term <= in_term || self.logs.upto(log, label.sequence) == committed {
            return;
        }
        let fields = Fields::new(&context.cast)
            .node("who", node)
            .number("round", term)
            .number("slot", label.sequence)
            .number("before", in_term);
        let template = "{who} is leader of term {round} but lacks entries committed in term {before} up to index {slot}";
        context.breaks.push(Witness {
            at: context.now,
            nodes: vec![node],
            sequence: label.sequence,
            values: Vec::new(),
            says: say(template, &fields).text,
        });
    }
}
