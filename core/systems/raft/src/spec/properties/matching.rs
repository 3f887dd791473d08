//! Checks Log Matching: two logs that have an entry with the same index and term are identical up
//! to that entry.
//!
//! The checker records every append in [`Histories`], a prefix tree of all logs. The property is
//! violated if the same index and term appear at two places in that tree, or if the terms within a
//! log decrease.

use super::histories::Histories;
use super::safety_guarantee;
use quorumscope_engine::check::property::{CheckContext, Checker, ClaimFilter, Property, Witness};
use quorumscope_engine::model::protocol::{Claim, Label};
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, say};

pub(super) const MATCHING: Property = Property::builder(text!("log-matching"))
    .title(text!("Log Matching"))
    .description(
        "If two logs have an entry with the same index and term, they are identical up to that \
         index. Terms never decrease within a log.",
    )
    .source("Raft §5.3")
    .severity(7)
    .guarantee(safety_guarantee)
    .claims(&[
        ClaimFilter::Reached,
        ClaimFilter::Truncated,
        ClaimFilter::StateTransferred,
    ])
    .checker(|scenario| Box::new(Matching(Histories::new(scenario.servers()))));

#[derive(Clone, Debug)]
struct Matching(Histories);

impl Checker for Matching {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        match claim {
            Claim::Reached { label, .. } => self.written(*label, context),
            Claim::Truncated { label } => self.0.truncate(context.node, label.sequence),
            Claim::StateTransferred { label } => self.0.install_snapshot(context.node, *label),
            _ => {}
        }
    }
}

impl Matching {
    /// Records an appended entry, and reports it if it conflicts with another log or follows an
    /// entry of a later term.
    fn written(&mut self, label: Label, context: &mut CheckContext<'_>) {
        let before = self.0.label(self.0.end(context.node));
        let conflict = self.0.append(context.node, label);
        let term_decreases = before.view > label.view;
        if conflict.is_none() && !term_decreases {
            return;
        }
        let fields = Fields::new(&context.membership)
            .node("who", context.node)
            .number("slot", label.sequence)
            .number("round", label.view)
            .number("before", before.view);
        let template = if term_decreases {
            "{who} has an entry of term {round} at index {slot}, after one of term {before}"
        } else {
            "{who} has an entry of term {round} at index {slot}, but its log up to there differs from \
                    another log with that index and term"
        };
        context.breaks.push(Witness {
            at: context.now,
            nodes: vec![context.node],
            sequence: label.sequence,
            values: Vec::new(),
            says: say(template, &fields).text,
        });
    }
}
