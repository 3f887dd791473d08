//! Checks in-order execution: correct nodes execute the log in order, without gaps.
//!
//! A state transfer or a rollback legitimately moves a node to another position in the log.

use super::always;
use crate::check::property::{CheckContext, Checker, ClaimFilter, Property, Witness};
use crate::model::protocol::{Claim, value_name};
use crate::text;
use crate::text::template::{Fields, say};

/// The property of in-order execution.
pub const ORDER: Property = Property {
    name: text!("order"),
    title: text!("In-order execution"),
    description: "Correct nodes execute operations in log order, without gaps.",
    source: "Schneider, Implementing fault-tolerant services using the state machine approach, Computing Surveys 1990",
    severity: 6,
    guarantee: always,
    claims: &[
        ClaimFilter::Applied,
        ClaimFilter::StateTransferred,
        ClaimFilter::RolledBack,
    ],
    checker: |scenario| {
        Box::new(Order {
            last: vec![0; scenario.servers().into()],
        })
    },
};

/// The checker of [`ORDER`], which holds the last sequence number that each node has reached.
#[derive(Clone, Debug)]
struct Order {
    last: Vec<u64>,
}

impl Checker for Order {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let node = context.node;
        let Some(last_position) = self.last.get_mut(node.index()) else {
            return;
        };
        let (label, ops) = match claim {
            Claim::StateTransferred { label } => {
                *last_position = label.sequence;
                return;
            }
            Claim::RolledBack { to } => {
                *last_position = *to;
                return;
            }
            Claim::Applied { label, ops, .. } => (label, ops),
            _ => return,
        };
        let before = std::mem::replace(last_position, label.sequence);
        if label.sequence != before + 1 {
            let fields = Fields::new(&context.membership)
                .node("who", node)
                .number("slot", label.sequence)
                .number("before", before);
            context.breaks.push(Witness {
                at: context.now,
                nodes: vec![node],
                sequence: label.sequence,
                values: vec![value_name(ops)],
                says: say(
                    "{who} executed position {slot} right after {before}",
                    &fields,
                )
                .text,
            });
        }
    }
}
