//! What is never deleted: anything by a leader, and what is committed by anyone.

use super::{remembers, safe};
use crate::outlook::Outlook;
use crate::promise::{Given, Hearing, Hears, Judge, Promise, Witness};
use crate::protocol::{Claim, Label, NodeId};
use crate::say::{Fields, say};
use crate::text;

pub(super) const APPENDS_ONLY: Promise = Promise {
    name: text!("leader-append-only"),
    says: "A leader never overwrites or deletes entries in its own log.",
    source: "Raft §5.3",
    gravity: 5,
    given: by_all,
    hears: &[Hears::Entered, Hears::GaveUp, Hears::Erased],
    judge: |scenario| Box::new(AppendsOnly(vec![false; scenario.servers().into()])),
};

/// Each server sees to it by itself.
const fn by_all(_: &Outlook) -> Given {
    Given::Promised
}

/// Who leads.
#[derive(Clone, Debug)]
struct AppendsOnly(Vec<bool>);

impl Judge for AppendsOnly {
    fn boxed(&self) -> Box<dyn Judge> {
        Box::new(self.clone())
    }

    /// Whoever begins anew follows.
    fn restarted(&mut self, node: NodeId) {
        if let Some(leads) = self.0.get_mut(node.index()) {
            *leads = false;
        }
    }

    fn claim(&mut self, claim: &Claim, hearing: &mut Hearing<'_>) {
        let node = hearing.node;
        let Some(leads) = self.0.get_mut(node.index()) else {
            return;
        };
        match claim {
            Claim::Entered { leader, .. } => *leads = *leader == Some(node),
            Claim::GaveUp { .. } => *leads = false,
            Claim::Erased { label } if *leads => {
                broken(
                    "{who} deletes entries from index {slot} on while it is leader",
                    *label,
                    hearing,
                );
            }
            _ => {}
        }
    }
}

fn broken(template: &'static str, label: Label, hearing: &mut Hearing<'_>) {
    let fields = Fields::new(&hearing.cast)
        .node("who", hearing.node)
        .number("slot", label.sequence);
    hearing.breaks.push(Witness {
        at: hearing.now,
        nodes: vec![hearing.node],
        sequence: label.sequence,
        values: Vec::new(),
        says: say(template, &fields).text,
    });
}

pub(super) const COMMITTED_STAYS: Promise = Promise {
    name: text!("committed-stays"),
    says: "No server deletes a committed entry.",
    source: "Raft §5.4",
    gravity: 8,
    given: |outlook| match remembers(outlook) {
        Given::Promised => safe(outlook),
        forgets => forgets,
    },
    // It applies from the first commit on, whether or not anything is deleted.
    hears: &[Hears::Applied, Hears::Erased],
    judge: |_| Box::new(CommittedStays),
};

/// What was applied first at each index is in the chronicle, so nothing is kept here.
#[derive(Clone, Debug)]
struct CommittedStays;

impl Judge for CommittedStays {
    fn boxed(&self) -> Box<dyn Judge> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, hearing: &mut Hearing<'_>) {
        let Claim::Erased { label } = claim else {
            return;
        };
        let decided = hearing.chronicle.decided.get(&label.sequence);
        let same =
            decided.is_some_and(|first| first.digest == label.digest && first.at <= hearing.now);
        if same {
            broken(
                "{who} deletes committed entries from index {slot} on",
                *label,
                hearing,
            );
        }
    }
}
