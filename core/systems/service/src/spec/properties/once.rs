//! Deduplication: a client completes each request at most once, even if messages are duplicated.

use quorumscope_engine::check::common_properties::always;
use quorumscope_engine::check::property::{CheckContext, Checker, ClaimFilter, Property, Witness};
use quorumscope_engine::model::protocol::Claim;
use quorumscope_engine::shared::numbers::SequenceSet;
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, say};

pub(super) const ONCE: Property = Property::builder(text!("once"))
    .title(text!("Deduplication"))
    .description("A client completes each request at most once, even if messages are duplicated.")
    .source("Birrell & Nelson, Implementing remote procedure calls, TOCS 1984")
    .severity(7)
    .guarantee(always)
    .claims(&[ClaimFilter::Answered, ClaimFilter::Failed])
    .checker(|scenario| {
        Box::new(Once {
            completed: vec![SequenceSet::default(); scenario.total_nodes().into()],
        })
    });

/// The checker, which records the completed requests of each client.
#[derive(Clone, Debug)]
struct Once {
    completed: Vec<SequenceSet>,
}

impl Checker for Once {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let (Claim::Answered { op, .. } | Claim::Failed { op, .. }) = claim else {
            return;
        };
        if self.completed[op.client.index()].insert(op.number) {
            return;
        }
        let fields = Fields::new(&context.membership).node("who", op.client);
        let fields = fields.text("op", op.to_string());
        context.breaks.push(Witness {
            at: context.now,
            nodes: vec![op.client],
            sequence: 0,
            values: vec![op.to_string()],
            says: say("{who} completed {op} a second time", &fields).text,
        });
    }
}
