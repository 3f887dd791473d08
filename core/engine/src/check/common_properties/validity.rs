//! Checks validity: correct nodes execute only operations that a client requested.

use super::always;
use crate::base::time::Time;
use crate::check::property::{CheckContext, Checker, ClaimFilter, Property, Witness};
use crate::model::protocol::{Claim, Op};
use crate::text;
use crate::text::template::{Fields, say};

/// The validity property.
pub const VALIDITY: Property = Property {
    name: text!("validity"),
    title: text!("Validity"),
    description: "Only operations that a client requested, or no-ops, are executed.",
    source: "Lamport, Shostak & Pease, The Byzantine generals problem, TOPLAS 1982",
    severity: 8,
    guarantee: always,
    claims: &[ClaimFilter::Requested, ClaimFilter::Applied],
    checker: |scenario| {
        Box::new(Validity {
            issued: vec![0; scenario.total_nodes().into()],
        })
    },
};

/// The checker of [`VALIDITY`], which holds how many requests each node has issued.
#[derive(Clone, Debug)]
struct Validity {
    issued: Vec<u32>,
}

impl Checker for Validity {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn on_request(&mut self, op: Op, _: Time) {
        if let Some(issued_count) = self.issued.get_mut(op.client.index()) {
            *issued_count = op.number;
        }
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Claim::Applied { label, ops, .. } = claim else {
            return;
        };
        for op in ops.iter() {
            let issued_count = self.issued.get(op.client.index()).copied().unwrap_or(0);
            if op.number == 0 || op.number > issued_count {
                let node = context.node;
                let fields = Fields::new(&context.membership).node("who", node);
                let fields = fields.text("op", op.to_string());
                let sentence = say("{who} executed {op}, which no client requested", &fields);
                context.breaks.push(Witness {
                    at: context.now,
                    nodes: vec![node],
                    sequence: label.sequence,
                    values: vec![op.to_string()],
                    says: sentence.text,
                });
            }
        }
    }
}
