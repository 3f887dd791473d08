//! No two honest nodes execute different values at one place in the order.

use crate::engine::check::assumptions::FaultAssumptions;
use crate::engine::check::property::{CheckContext, Checker, ClaimFilter, Property, Witness};
use crate::engine::model::protocol::{Claim, Label, Op, value_name};
use crate::engine::text::template::{Fields, say};
use crate::engine::trace::event_log::Decided;
use crate::text;
use std::rc::Rc;

/// Agreement, the heart of safety.
pub const AGREEMENT: Property = Property {
    name: text!("agreement"),
    says: "No two correct nodes execute different values at the same log position.",
    source: "Lamport, Time, clocks, and the ordering of events, CACM 1978 (state machines)",
    gravity: 9,
    given: FaultAssumptions::agreement,
    hears: &[ClaimFilter::Applied],
    judge: |_| Box::new(Agreement),
};

/// The first execution of each number is in the chronicle, so nothing is kept here.
#[derive(Clone, Debug)]
struct Agreement;

impl Checker for Agreement {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        if let Claim::Applied { label, ops, .. } = claim {
            hold(*label, ops, context);
        }
    }
}

/// Holds an execution against the first one of its number.
fn hold(label: Label, ops: &Rc<[Op]>, context: &mut CheckContext<'_>) {
    let (now, node) = (context.now, context.node);
    // Most claims are about the newest place, and agree: there is nothing to look for.
    let newest = context.chronicle.decided.last();
    let newest = newest.filter(|(place, _)| **place == label.sequence);
    if newest.is_some_and(|(_, first)| first.at <= now && first.digest == label.digest) {
        return;
    }
    let mine = Decided {
        digest: label.digest,
        node,
        at: now,
        ops: ops.clone(),
    };
    let decided = &mut context.chronicle.decided;
    let Some((place, mine)) = decided.try_append(label.sequence, mine) else {
        return;
    };
    let first = decided.entry(place).or_insert_with(|| mine.clone());
    // The chronicle keeps the future when a run goes back in time.
    if first.at > now {
        *first = mine;
        return;
    }
    if first.digest == label.digest {
        return;
    }
    if !context.honest[first.node.index()] {
        *first = mine;
        return;
    }
    let values = vec![value_name(&first.ops), value_name(ops)];
    let fields = Fields::new(&context.cast)
        .node("first", first.node)
        .text("one", told(&first.ops))
        .number("slot", label.sequence)
        .node("second", node)
        .text("other", told(ops));
    let template = match first.ops == *ops {
        true => {
            "{first} and {second} executed different log entries at position {slot}, although \
                both contain {one}"
        }
        false => "{first} executed {one} at position {slot}, {second} executed {other}",
    };
    let says = say(template, &fields);
    context.breaks.push(Witness {
        at: now,
        nodes: vec![first.node, node],
        sequence: label.sequence,
        values,
        says: says.text,
    });
}

/// A value as sentences have it.
fn told(ops: &[Op]) -> String {
    match ops {
        [] => "a no-op".into(),
        some => value_name(some),
    }
}
