//! Checks agreement: no two correct nodes execute different values at the same log position.
//!
//! The event log keeps the first execution of each position. The checker compares every later
//! execution of that position with the first.

use crate::check::assumptions::FaultAssumptions;
use crate::check::property::{CheckContext, Checker, ClaimFilter, Property, Witness};
use crate::model::protocol::{Claim, Label, NodeId, Op, value_name};
use crate::text;
use crate::text::template::{Fields, say};
use crate::trace::event_log::{Decided, Executed};
use std::rc::Rc;

/// The agreement property, which is the central safety property of a replicated log.
pub const AGREEMENT: Property = Property {
    name: text!("agreement"),
    title: text!("Agreement"),
    description: "No two correct nodes execute different values at the same log position.",
    source: "Lamport, Time, clocks, and the ordering of events, CACM 1978 (state machines)",
    severity: 9,
    guarantee: FaultAssumptions::agreement,
    claims: &[ClaimFilter::Applied],
    checker: |_| Box::new(Agreement),
};

/// The checker of [`AGREEMENT`]. It needs no state, because the event log holds the first execution
/// of each sequence number.
#[derive(Clone, Debug)]
struct Agreement;

impl Checker for Agreement {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        if let Claim::Applied { label, ops, .. } = claim {
            check_execution(*label, ops, context);
        }
    }
}

/// Compares an execution with the first execution of the same sequence number, and reports a
/// violation if they differ.
fn check_execution(label: Label, ops: &Rc<[Op]>, context: &mut CheckContext<'_>) {
    let now = context.now;
    let node = context.node;
    // Fast path: most executions are of the newest log position, and agree.
    let newest = context.event_log.decided.last();
    let newest = newest.filter(|(sequence, _)| **sequence == label.sequence);
    if newest.is_some_and(|(_, first)| first.at <= now && first.digest == label.digest) {
        return;
    }
    let execution = Decided {
        digest: label.digest,
        node,
        at: now,
        ops: ops.clone(),
    };
    let decided = &mut context.event_log.decided;
    // A position beyond all others is appended, and has no earlier execution to compare with.
    let Some((sequence, execution)) = decided.try_append(label.sequence, execution) else {
        return;
    };
    let first = decided.entry(sequence).or_insert_with(|| execution.clone());
    // The event log keeps its later entries when a run is rewound. An entry from the future is not
    // an earlier execution, so replace it.
    if first.at > now {
        *first = execution;
        return;
    }
    if first.digest == label.digest {
        return;
    }
    if !context.honest[first.node.index()] {
        // The node that executed first has since turned Byzantine, so its value no longer counts.
        // However, a correct node may have executed a conflicting value too.
        let Some(rival) = correct_rival(
            &context.event_log.executed,
            context.honest,
            sequence,
            &execution,
        ) else {
            *first = execution;
            return;
        };
        *first = rival;
    }
    // The two executions conflict, so report the violation.
    let values = vec![value_name(&first.ops), value_name(ops)];
    let fields = Fields::new(&context.membership)
        .node("first", first.node)
        .text("one", describe_value(&first.ops))
        .number("slot", label.sequence)
        .node("second", node)
        .text("other", describe_value(ops));
    // A node that has lost its log can contradict itself.
    let template = match (first.node == node, first.ops == *ops) {
        (true, true) => {
            "{first} executed two different log entries at position {slot}, although both \
                contain {one}"
        }
        (true, false) => "{first} executed {one} at position {slot}, and later {other}",
        (false, true) => {
            "{first} and {second} executed different log entries at position {slot}, although \
                both contain {one}"
        }
        (false, false) => "{first} executed {one} at position {slot}, {second} executed {other}",
    };
    let description = say(template, &fields);
    context.breaks.push(Witness {
        at: now,
        nodes: vec![first.node, node],
        sequence: label.sequence,
        values,
        says: description.text,
    });
}

/// Finds an earlier execution of a different value at this position, by another node that is still
/// correct.
#[cold]
fn correct_rival(
    logs: &[Vec<Executed>],
    honest: &[bool],
    sequence: u64,
    execution: &Decided,
) -> Option<Decided> {
    let conflicts = |entry: &&Executed| {
        entry.sequence == sequence && entry.at < execution.at && entry.digest != execution.digest
    };
    let nodes = (0..).map(NodeId).zip(logs);
    let mut others = nodes.filter(|(node, _)| *node != execution.node && honest[node.index()]);
    others.find_map(|(node, log)| {
        let entry = log.iter().find(conflicts)?;
        Some(Decided {
            digest: entry.digest,
            node,
            at: entry.at,
            ops: entry.ops.clone(),
        })
    })
}

/// Formats a value for use in a sentence.
fn describe_value(ops: &[Op]) -> String {
    match ops {
        [] => "a no-op".into(),
        some => value_name(some),
    }
}
