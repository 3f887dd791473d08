//! The properties of logical clocks, the clock condition and exact causal history, and their
//! checker.
//!
//! The checker does not trust the nodes' clocks. It rebuilds the happened-before relation from the
//! order of events at each node and from the messages, and then compares each reported timestamp
//! with that relation.

use super::super::{format_vector, hash_vector};
use crate::labels::StampedEvent;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, Evaluation, EvaluationContext, Guarantee, Property, Witness,
};
use quorumscope_engine::model::protocol::Claim;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::{declare, t, text};

declare!(
    /// All properties, in the order in which reports list them.
    pub(crate) const ALL: &[&Property];

    pub(crate) const CONDITION: &Property = Property::builder(text!("clock-condition"))
        .title(text!("Clock condition"))
        .description("If event a happened before event b, then a has the lower Lamport timestamp.")
        .source(
            "Lamport, Time, clocks, and the ordering of events in a distributed system, CACM 1978",
        )
        .severity(7)
        .guarantee(honest)
        .claims(&[ClaimFilter::Reached])
        .checker(|scenario| Box::new(CausalityChecker::new(scenario.membership.total(), false)));

    pub(crate) const EXACT: &Property = Property::builder(text!("vector-exact"))
        .title(text!("Exact causal history"))
        .description(
            "An event's vector clock counts exactly that event and those that happened before it.",
        )
        .source("Mattern, Virtual time and global states of distributed systems, 1989")
        .severity(6)
        .guarantee(honest)
        .claims(&[ClaimFilter::Reached])
        .checker(|scenario| Box::new(CausalityChecker::new(scenario.membership.total(), true)));
);

/// Promises a property only if no node is Byzantine.
fn honest(assumptions: &FaultAssumptions) -> Guarantee {
    match assumptions.byzantine {
        0 => Guarantee::Promised,
        _ => Guarantee::NotNow(t!("The timestamps of a Byzantine node are not checked.").into()),
    }
}

/// An event as the checker knows it.
#[derive(Clone, Debug)]
struct ObservedEvent {
    /// The Lamport timestamp that the node gave the event.
    lamport: u32,
    /// The event's true causal history, as a count of events per node. `None` if the history
    /// includes an unobserved event of a Byzantine node.
    history: Option<Vec<u32>>,
}

/// Checks timestamps against the true causal history of each event, which it derives from node
/// order and messages alone.
#[derive(Clone, Debug)]
struct CausalityChecker {
    /// Whether this checker tests vector clocks. Otherwise it tests Lamport timestamps.
    vectors: bool,
    /// The events of each node.
    events: Vec<Vec<ObservedEvent>>,
    /// Whether a correct node has received a message whose send event was not observed.
    incomplete: bool,
}

impl CausalityChecker {
    fn new(nodes: u16, vectors: bool) -> Self {
        Self {
            vectors,
            events: vec![Vec::new(); nodes.into()],
            incomplete: false,
        }
    }

    /// Returns the send event that a receive event refers to, if the checker observed it.
    fn sent(&self, event: &StampedEvent) -> Option<&ObservedEvent> {
        let (from, number) = event.send?;
        self.events
            .get(from.index())?
            .get(number.checked_sub(1)? as usize)
    }

    /// Returns the highest Lamport timestamp among the direct predecessors of a node's next event,
    /// and that event's causal history.
    fn next(&self, node: usize, event: &StampedEvent) -> (u32, Option<Vec<u32>>) {
        let sent = self.sent(event);
        let is_fully_observed = event.send.is_none() || sent.is_some();
        let mut max_before = 0;
        let mut history = is_fully_observed.then(|| vec![0; self.events.len()]);
        // The direct predecessors are the node's previous event and, for a receipt, the send event.
        // The history is the entry-wise maximum of theirs.
        for predecessor in self.events[node].last().into_iter().chain(sent) {
            max_before = max_before.max(predecessor.lamport);
            history = history
                .zip(predecessor.history.as_ref())
                .map(|(own, other)| {
                    let entries = own.iter().zip(other);
                    entries.map(|(one, other)| *one.max(other)).collect()
                });
        }
        if let Some(history) = &mut history {
            history[node] += 1;
        }
        (max_before, history)
    }
}

impl Checker for CausalityChecker {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Some(event) = StampedEvent::in_claim(claim) else {
            return;
        };
        let node_index = context.node.index();
        let (max_before, history) = self.next(node_index, &event);
        let template = match &history {
            Some(history) if self.vectors && hash_vector(history) != event.vector_hash => Some(
                "event {event} of {who} has the causal history {history}, but a different vector clock",
            ),
            _ if !self.vectors && event.lamport <= max_before => Some(
                "{who} gives timestamp {number} to an event that happened after one with timestamp {least}",
            ),
            _ => None,
        };
        if let Some(template) = template {
            let fields = Fields::new(&context.membership)
                .node("who", context.node)
                .number("event", event.number)
                .maybe("history", history.as_deref().map(format_vector))
                .number("number", event.lamport)
                .number("least", max_before);
            context.breaks.push(Witness {
                at: context.now,
                nodes: vec![context.node],
                sequence: 0,
                values: Vec::new(),
                says: say(template, &fields).text,
            });
        }
        self.incomplete |= history.is_none();
        let lamport = event.lamport;
        self.events[node_index].push(ObservedEvent { lamport, history });
    }

    fn evaluate(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        self.incomplete.then(Evaluation::default)
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(if self.incomplete {
            t!(
                "A correct node has received a message from a Byzantine node, whose events are not known to the checker."
            )
        } else {
            t!("No correct node has had an event.")
        }
        .into())
    }
}
