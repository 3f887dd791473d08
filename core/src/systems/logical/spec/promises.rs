//! What stamps promise: that effects have higher numbers, and that vectors tell all there is to tell.

use super::super::hashed;
use crate::outlook::Outlook;
use crate::promise::{Given, Hearing, Hears, Judge, Promise, Witness};
use crate::protocol::{Claim, Label, NodeId};
use crate::say::{Fields, say};
use crate::{t, text};

/// In the order of reports.
pub(super) const ALL: &[&Promise] = &[&CONDITION, &EXACT];

const CONDITION: Promise = Promise {
    name: text!("clock-condition"),
    says: "If event a happened before event b, then a has the lower Lamport timestamp.",
    source: "Lamport, Time, clocks, and the ordering of events in a distributed system, CACM 1978",
    gravity: 7,
    given: honest,
    hears: &[Hears::Reached],
    judge: |scenario| Box::new(Truth::new(scenario.cast.total(), false)),
};

const EXACT: Promise = Promise {
    name: text!("vector-exact"),
    says: "An event's vector clock counts exactly that event and those that happened before it.",
    source: "Mattern, Virtual time and global states of distributed systems, 1989",
    gravity: 6,
    given: honest,
    hears: &[Hears::Reached],
    judge: |scenario| Box::new(Truth::new(scenario.cast.total(), true)),
};

fn honest(outlook: &Outlook) -> Given {
    match outlook.traitors {
        0 => Given::Promised,
        _ => Given::NotNow(t!("The timestamps of a Byzantine node are not checked.").into()),
    }
}

/// What really was known at each event: by node, its number and its vector.
#[derive(Clone, Debug)]
struct Truth {
    /// Whether vectors are held against it; else numbers.
    vectors: bool,
    known: Vec<Vec<(u32, Vec<u32>)>>,
}

impl Truth {
    fn new(nodes: u16, vectors: bool) -> Self {
        Self {
            vectors,
            known: vec![Vec::new(); nodes.into()],
        }
    }

    /// The number and the vector of the sending that a label names, if it names one.
    fn sent(&self, label: &Label) -> Option<&(u32, Vec<u32>)> {
        let from = (label.digest >> 32).checked_sub(1)? as usize;
        let count = (label.digest as u32).checked_sub(1)? as usize;
        self.known.get(from)?.get(count)
    }
}

impl Judge for Truth {
    fn boxed(&self) -> Box<dyn Judge> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, hearing: &mut Hearing<'_>) {
        let Claim::Reached { label, votes, .. } = claim else {
            return;
        };
        let own = hearing.node.index();
        let nothing = (0, vec![0; self.known.len()]);
        let last = self.known[own].last().unwrap_or(&nothing);
        let sent = self.sent(label).unwrap_or(&nothing);
        let mut vector: Vec<u32> = last
            .1
            .iter()
            .zip(&sent.1)
            .map(|(one, other)| *one.max(other))
            .collect();
        vector[own] += 1;
        let least = last.0.max(sent.0);
        let wrong = match self.vectors {
            true => hashed(&vector) != *votes,
            false => label.view <= least,
        };
        self.known[own].push((label.view, vector));
        if wrong {
            let says = match self.vectors {
                true => "the vector clock of {who} does not match its causal history",
                false => {
                    "{who} gives timestamp {number} to an event that happened after one with timestamp {least}"
                }
            };
            let fields = Fields::new(&hearing.cast)
                .node("who", hearing.node)
                .number("number", label.view)
                .number("least", least);
            hearing.breaks.push(Witness {
                at: hearing.now,
                nodes: vec![NodeId(own as u16)],
                sequence: 0,
                values: Vec::new(),
                says: say(says, &fields).text,
            });
        }
    }
}
