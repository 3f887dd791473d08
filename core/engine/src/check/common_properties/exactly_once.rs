//! Checks at-most-once execution: no correct node executes an operation twice.
//!
//! A client's *session* has one request outstanding at a time, and its requests are numbered in
//! increasing order. The checker therefore needs to remember only the last number that each node
//! executed for each session.

use super::always;
use crate::base::copy_on_write::make_mut;
use crate::check::property::{CheckContext, Checker, ClaimFilter, Property, Witness};
use crate::model::protocol::{Claim, NodeId, Op};
use crate::text;
use crate::text::template::{Fields, say};
use litemap::LiteMap;
use std::rc::Rc;

/// The property of at-most-once execution.
pub const EXACTLY_ONCE: Property = Property {
    name: text!("exactly-once"),
    title: text!("At-most-once execution"),
    description: "No correct node executes the same operation twice.",
    source: "Birrell & Nelson, Implementing remote procedure calls, TOCS 1984",
    severity: 7,
    guarantee: always,
    claims: &[ClaimFilter::Applied, ClaimFilter::RolledBack],
    checker: |scenario| {
        Box::new(ExactlyOnce {
            last: (0..scenario.servers()).map(|_| Rc::default()).collect(),
            sessions: usize::from(scenario.clients()) * usize::from(scenario.concurrency()),
        })
    },
};

/// The checker of [`EXACTLY_ONCE`]. For each node and session, it holds the number of the last
/// executed request.
#[derive(Clone, Debug)]
struct ExactlyOnce {
    last: Vec<Rc<LiteMap<u32, u32>>>,
    sessions: usize,
}

impl Checker for ExactlyOnce {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let node = context.node;
        let Some(last_numbers) = self.last.get_mut(node.index()).map(make_mut) else {
            return;
        };
        match claim {
            Claim::RolledBack { .. } => {
                last_numbers.clear();
                // Rebuild the numbers from what the node still has, reading its log backwards until
                // each session's last request is found.
                for entry in context.executed.iter().rev() {
                    for op in entry.ops.iter().rev() {
                        if number_of(last_numbers, op) == 0 {
                            last_numbers.insert(op.session(), op.number);
                        }
                    }
                    if last_numbers.len() >= self.sessions {
                        break;
                    }
                }
            }
            Claim::Applied { label, ops, .. } => {
                for op in ops.iter() {
                    // Numbers increase within a session, so any other number counts as a
                    // repetition.
                    if op.number > number_of(last_numbers, op) {
                        last_numbers.insert(op.session(), op.number);
                        continue;
                    }
                    context.breaks.push(Witness {
                        at: context.now,
                        nodes: vec![node],
                        sequence: label.sequence,
                        values: vec![op.to_string()],
                        says: executed_again(node, *op, context),
                    });
                }
            }
            _ => {}
        }
    }
}

fn executed_again(node: NodeId, op: Op, context: &CheckContext<'_>) -> String {
    let fields = Fields::new(&context.membership).node("who", node);
    let fields = fields.text("op", op.to_string());
    say("{who} executed {op} a second time", &fields).text
}

/// Returns the number of the last executed request in the session of `op`, or 0 if there is none.
fn number_of(last: &LiteMap<u32, u32>, op: &Op) -> u32 {
    last.get(&op.session()).copied().unwrap_or(0)
}
