//! Log Matching: entries of one term and index say the same, and so does all before them.

use super::histories::Histories;
use super::safe;
use crate::promise::{Hearing, Hears, Judge, Promise, Witness};
use crate::protocol::{Claim, Label};
use crate::say::{Fields, say};
use crate::text;

pub(super) const MATCHING: Promise = Promise {
    name: text!("log-matching"),
    says: "If two logs have an entry with the same index and term, they are identical up to that \
        index. Terms never decrease within a log.",
    source: "Raft §5.3",
    gravity: 7,
    given: safe,
    hears: &[Hears::Reached, Hears::Erased, Hears::TookOver],
    judge: |scenario| Box::new(Matching(Histories::new(scenario.servers()))),
};

#[derive(Clone, Debug)]
struct Matching(Histories);

impl Judge for Matching {
    fn boxed(&self) -> Box<dyn Judge> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, hearing: &mut Hearing<'_>) {
        match claim {
            Claim::Reached { label, .. } => self.written(*label, hearing),
            Claim::Erased { label } => self.0.erase(hearing.node, label.sequence),
            Claim::TookOver { label } => self.0.take_over(hearing.node, *label),
            _ => {}
        }
    }
}

impl Matching {
    fn written(&mut self, label: Label, hearing: &mut Hearing<'_>) {
        let before = self.0.label(self.0.end(hearing.node));
        let clash = self.0.write(hearing.node, label);
        let falls = before.view > label.view;
        if clash.is_none() && !falls {
            return;
        }
        let fields = Fields::new(&hearing.cast)
            .node("who", hearing.node)
            .number("slot", label.sequence)
            .number("round", label.view)
            .number("before", before.view);
        let template = match falls {
            true => {
                "{who} has an entry of term {round} at index {slot}, after one of term {before}"
            }
            false => {
                "{who} has an entry of term {round} at index {slot}, but its log up to there differs from \
                    another log with that index and term"
            }
        };
        hearing.breaks.push(Witness {
            at: hearing.now,
            nodes: vec![hearing.node],
            sequence: label.sequence,
            values: Vec::new(),
            says: say(template, &fields).text,
        });
    }
}
