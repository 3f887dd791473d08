//! The properties of a lock, and their checkers: mutual exclusion, progress, fairness and fenced
//! writes.
//!
//! The checkers watch the stages that nodes report, such as requesting, entering and leaving, and
//! so work for every algorithm. The `guarantees` module says when each property is promised.

use super::guarantees;
use super::occupancy::Occupancy;
use crate::message::{Request, number_in};
use crate::rules::{KLEPPMANN, LAMPORT, TEXTBOOK};
use crate::spec::settings::Algorithm;
use crate::spec::stages::index::{ACCEPTED, ENTERED};
use quorumscope_engine::base::persistent_list::PersistentList;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, EnvironmentChange, Evaluation, EvaluationContext, Property,
    RunStatus,
};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::shared::stages::{claimed, witness};
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::{declare, t, text};
use std::any::Any;

declare!(
    pub(crate) const ALL: &[&Property];

    pub(crate) const MUTUAL_EXCLUSION: &Property = Property::builder("mutual-exclusion")
        .title(text!("Mutual exclusion"))
        .description("At most one live node is in the critical section at a time.")
        .source(TEXTBOOK)
        .severity(9)
        .guarantee(guarantees::mutual_exclusion)
        .claims(&[ClaimFilter::Reached])
        .checker(|_| Box::new(MutualExclusion::default()))
        .violation(text!("Two nodes inside"));

    pub(crate) const PROGRESS: &Property = MUTUAL_EXCLUSION
        .name(text!("progress"))
        .title(text!("Liveness"))
        .description(
            "No live node is still waiting for the critical section when no event is left.",
        )
        .severity(1)
        .guarantee(guarantees::progress)
        .checker(|_| Box::new(Progress::default()));

    pub(crate) const FAIRNESS: &Property = MUTUAL_EXCLUSION
        .name(text!("fairness"))
        .description(
            "Nodes enter in the order of their requests: by timestamp, and then by node number.",
        )
        .source(LAMPORT)
        .severity(4)
        .guarantee(guarantees::fairness)
        .checker(|scenario| {
            Box::new(Fairness {
                applies: Algorithm::of(&scenario.settings).is_fair(),
                latest: None,
            })
        })
        .violation(text!("Entry out of order"));

    pub(crate) const FENCED_WRITES: &Property = MUTUAL_EXCLUSION
        .name("fenced-writes")
        .title(text!("Fenced writes"))
        .description("The fencing tokens of the writes that the storage accepts never decrease.")
        .source(KLEPPMANN)
        .severity(10)
        .guarantee(guarantees::fenced_writes)
        .checker(|scenario| {
            Box::new(FencedWrites {
                applies: Algorithm::of(&scenario.settings) == Algorithm::Lease,
                highest: 0,
            })
        })
        .violation(text!("Stale write accepted"));
);

const NO_REQUEST: &str = text!("No node has requested the critical section.");

/// Checks at each entry that no other live node is inside. The metrics and the stage also read this
/// checker's record.
#[derive(Clone, Default)]
pub(crate) struct MutualExclusion {
    pub(crate) occupancy: Occupancy,
    pub(crate) entries: PersistentList<(NodeId, Time)>,
    pub(crate) most_inside: usize,
    pub(crate) total_wait: Span,
}

impl Checker for MutualExclusion {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> Option<&dyn Any> {
        Some(self)
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        self.occupancy.change(change);
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Some((_, requested_at)) = self.occupancy.record(claim, context) else {
            return;
        };
        self.entries.push((context.node, context.now));
        self.total_wait.0 += context.now.since(requested_at).0;
        self.most_inside = self.most_inside.max(self.occupancy.inside().len());
        // The pattern matches only if at least two nodes are inside.
        if let [(earlier, entered_at), _, ..] = self.occupancy.inside() {
            let nodes = [earlier.node, context.node];
            let [holder, node] = nodes.map(|node| context.membership.name(node));
            let time = duration(entered_at.since(Time::ZERO));
            let sentence = t!(
                "{node} entered the critical section while {holder}, which had entered at {time}, was still inside",
                node,
                holder,
                time
            );
            context
                .breaks
                .push(witness(context.now, &nodes, &[], sentence));
        }
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(t(NO_REQUEST).into())
    }
}

/// Reports nodes that are still waiting when no message or timer is left.
#[derive(Clone, Default)]
struct Progress {
    occupancy: Occupancy,
    has_entries: bool,
    status: RunStatus,
}

impl Checker for Progress {
    fn excuses_silence(&self) -> bool {
        true
    }

    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        self.occupancy.change(change);
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        self.has_entries |= self.occupancy.record(claim, context).is_some();
    }

    fn observe(&mut self, status: &RunStatus) {
        self.status = *status;
    }

    fn evaluate(&mut self, present: &EvaluationContext<'_>) -> Option<Evaluation> {
        let waiting: Vec<NodeId> = self
            .occupancy
            .waiting()
            .map(|(request, _)| request.node)
            .collect();
        let is_stuck = !waiting.is_empty() && self.status.is_quiescent() && self.status.is_drained;
        let violation = is_stuck.then(|| {
            let mut in_order = waiting.clone();
            in_order.sort_unstable();
            let fields = Fields::new(&present.membership).nodes("who", &in_order);
            let sentence = say("{who} {who:waits|wait} for the critical section forever: no message or timer is left", &fields);
            witness(present.now, &waiting, &[], sentence.text)
        });
        Some(Evaluation {
            checked: is_stuck || waiting.is_empty() && self.has_entries,
            violations: Vec::from_iter(violation),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(match self.occupancy.waiting().next() {
            Some(_) => {
                t!("A node is waiting, but a message or a timer may still let it enter.").into()
            }
            None => t!("No node has entered the critical section.").into(),
        })
    }
}

/// Checks that requests enter in timestamp order, for the algorithms that promise this.
#[derive(Clone)]
struct Fairness {
    applies: bool,
    /// The request that entered last.
    latest: Option<Request>,
}

impl Checker for Fairness {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Some((ENTERED, label)) = claimed(claim).filter(|_| self.applies) else {
            return;
        };
        let request = Request {
            timestamp: number_in(label),
            node: context.node,
        };
        if let Some(previous) = self
            .latest
            .replace(request)
            .filter(|previous| *previous > request)
        {
            let [entered_first, asked_first] =
                [previous, request].map(|request| request.name(&context.membership));
            let sentence = t!(
                "{node} entered with request {some} before {by}, whose request {last} precedes it",
                node = context.membership.name(previous.node),
                by = context.membership.name(request.node),
                some = entered_first,
                last = asked_first
            );
            let nodes = [previous.node, request.node];
            context.breaks.push(witness(
                context.now,
                &nodes,
                &[&entered_first, &asked_first],
                sentence,
            ));
        }
    }

    fn evaluate(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        Some(Evaluation {
            checked: self.latest.is_some(),
            violations: Vec::new(),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(if self.applies {
            t!("No node has entered the critical section.").into()
        } else {
            t(guarantees::NOT_FAIR).into()
        })
    }
}

/// Checks that the storage never accepts a lower fencing token after a higher one.
#[derive(Clone)]
struct FencedWrites {
    applies: bool,
    highest: u32,
}

impl Checker for FencedWrites {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Some((ACCEPTED, label)) = claimed(claim) else {
            return;
        };
        if number_in(label) < self.highest {
            let [token, highest] = [number_in(label), self.highest].map(|token| token.to_string());
            let sentence = t!(
                "the storage accepted a write with token {token} after one with token {highest}",
                token,
                highest
            );
            context.breaks.push(witness(
                context.now,
                &[context.node],
                &[&highest, &token],
                sentence,
            ));
        }
        self.highest = self.highest.max(number_in(label));
    }

    fn evaluate(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        Some(Evaluation {
            checked: self.highest > 0,
            violations: Vec::new(),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(if self.applies {
            t!("No write has reached the storage.").into()
        } else {
            t(guarantees::NO_STORAGE).into()
        })
    }
}
