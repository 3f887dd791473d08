//! The properties of snapshots and their checkers: a consistent cut, conservation of money, and
//! termination.
//!
//! Each node records only its own part of a snapshot, and no node collects the parts. The checkers
//! assemble the global picture from the stages that nodes report.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/snapshot.md`.

use crate::message::{amount_in, sender_in, snapshot_in, transfers_in};
use crate::rules::PAPER;
use crate::spec::stages::index::{COMPLETE, IN_CHANNEL, RECEIVED, RECORDED};
use crate::spec::{money, settings};
use litemap::LiteMap;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::assumptions::{FaultAssumptions, FaultEffect};
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, EnvironmentChange, Evaluation, EvaluationContext,
    Guarantee, Property, RunStatus,
};
use quorumscope_engine::model::protocol::{Claim, NodeId, Voters};
use quorumscope_engine::shared::stages::{claimed, witness};
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::{declare, t, text};
use std::any::Any;

declare!(
    pub(crate) const ALL: &[&Property];

    pub(crate) const CONSISTENT_CUT: &Property = Property::builder("consistent-cut")
        .title(text!("Consistent cut"))
        .description(
            "No transfer that is sent after its sender has recorded is received before its \
             recipient records.",
        )
        .source(PAPER)
        .severity(9)
        .guarantee(consistent)
        .claims(&[ClaimFilter::Reached])
        .checker(|_| Box::new(ConsistentCut::default()))
        .violation(text!("Inconsistent cut"));

    pub(crate) const CONSERVATION: &Property = CONSISTENT_CUT
        .name(text!("conservation"))
        .title(text!("Conservation of money"))
        .description(
            "In a complete snapshot, the balances and the channel states add up to the initial \
             total.",
        )
        .severity(8)
        .checker(|scenario| {
            let balances = settings::read(&scenario.settings, &scenario.membership).balances;
            Box::new(Conservation {
                total: balances.iter().sum(),
                ..Conservation::default()
            })
        })
        .violation(text!("Wrong total"));

    pub(crate) const TERMINATION: &Property = CONSISTENT_CUT
        .name(text!("termination"))
        .title(text!("Termination"))
        .description("At the end of the run, every snapshot that has begun is complete.")
        .severity(1)
        .guarantee(reliable)
        .checker(|_| Box::new(Termination::default()));
);

/// Promises a property unless a node may have crashed or a message may be lost.
fn reliable(faults: &FaultAssumptions) -> Guarantee {
    if faults.may_have_crashed(|_| true) {
        Guarantee::NotNow(t!("The algorithm assumes that no node crashes.").into())
    } else if faults.may_have(FaultEffect::Loss) {
        Guarantee::NotNow(
            t!("The algorithm assumes reliable links: it never retransmits a lost message.").into(),
        )
    } else {
        Guarantee::Promised
    }
}

/// Promises a correct snapshot only for Chandy-Lamport over reliable FIFO channels that duplicate
/// nothing.
fn consistent(faults: &FaultAssumptions) -> Guarantee {
    if faults.settings.name(settings::ALGORITHM.name) == Some("naive") {
        Guarantee::Never(t!("The naive algorithm records no channel state, and does not coordinate the moments of recording.").into())
    } else if !faults.is_fifo {
        Guarantee::Never(t!("The algorithm needs FIFO channels: otherwise a transfer and a marker may overtake each other.").into())
    } else if faults.may_have(FaultEffect::Duplication) {
        Guarantee::NotNow(
            t!("The algorithm assumes that channels do not duplicate messages.").into(),
        )
    } else {
        reliable(faults)
    }
}

/// Checks that no transfer is sent after its sender has recorded, yet received before its recipient
/// records.
#[derive(Clone, Default)]
struct ConsistentCut {
    /// For each snapshot that some node has yet to record: how many transfers each node had sent
    /// when it recorded its state.
    open: LiteMap<u32, Vec<Option<u64>>>,
    /// The snapshots that all nodes have recorded. A node that has lost its disk may record one of
    /// them again.
    closed: LiteMap<u32, ()>,
}

impl Checker for ConsistentCut {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    /// Counts the property as checked only once a snapshot has begun, because transfers alone make
    /// no cut.
    fn evaluate(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        Some(Evaluation {
            checked: !self.open.is_empty() || !self.closed.is_empty(),
            violations: Vec::new(),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(t!("No snapshot has begun.").into())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let node = context.node;
        match claimed(claim) {
            Some((RECORDED, label)) if !self.closed.contains_key(&snapshot_in(label)) => {
                let mut sent = (self.open.remove(&snapshot_in(label)))
                    .unwrap_or_else(|| vec![None; context.membership.total().into()]);
                sent[node.index()].get_or_insert(transfers_in(label));
                if sent.contains(&None) {
                    self.open.insert(snapshot_in(label), sent);
                } else {
                    self.closed.insert(snapshot_in(label), ());
                }
            }
            Some((RECEIVED, label)) => {
                let sender = sender_in(label);
                // The recipient has not recorded yet, but the sender recorded before it sent this
                // transfer.
                let is_from_future = |(_, sent): &(&u32, &Vec<Option<u64>>)| {
                    sent[node.index()].is_none()
                        && sent[sender.index()].is_some_and(|count| count < transfers_in(label))
                };
                if let Some((id, _)) = self.open.iter().find(is_from_future) {
                    let nodes = [sender, node];
                    let [sender_name, node] = nodes.map(|node| context.membership.name(node));
                    let amount = money(amount_in(label));
                    let sentence = t!(
                        "{by} sent {some} after it had recorded snapshot {id}, and {node} received it before recording",
                        by = sender_name,
                        some = amount,
                        id,
                        node
                    );
                    context
                        .breaks
                        .push(witness(context.now, &nodes, &[&amount], sentence));
                }
            }
            _ => {}
        }
    }
}

/// A global snapshot, assembled from the nodes' local recordings [6].
#[derive(Clone)]
pub(crate) struct Assembled {
    pub(crate) in_balances: u64,
    pub(crate) in_channels: u64,
    pub(crate) began: Time,
    pub(crate) ended: Option<Time>,
    recorded: Voters,
    pub(crate) complete: Voters,
}

/// Assembles global snapshots and checks that they conserve money. The metrics and the
/// visualization also read them.
#[derive(Clone, Default)]
pub(crate) struct Conservation {
    /// The sum of the initial balances.
    pub(crate) total: u64,
    pub(crate) snapshots: LiteMap<u32, Assembled>,
    /// The ID of the snapshot that began last.
    pub(crate) latest: Option<u32>,
}

impl Conservation {
    /// Returns the snapshots that every node has finished recording.
    pub(crate) fn complete(&self) -> impl Iterator<Item = &Assembled> {
        self.snapshots
            .values()
            .filter(|snapshot| snapshot.ended.is_some())
    }
}

impl Checker for Conservation {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> Option<&dyn Any> {
        Some(self)
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Some((stage @ (RECORDED | IN_CHANNEL | COMPLETE), label)) = claimed(claim) else {
            return;
        };
        let id = snapshot_in(label);
        let snapshot = self.snapshots.entry(id).or_insert_with(|| {
            self.latest = Some(id);
            Assembled {
                in_balances: 0,
                in_channels: 0,
                began: context.now,
                ended: None,
                recorded: Voters::default(),
                complete: Voters::default(),
            }
        });
        // Count each node's part only once, even if the node records again after losing its disk.
        match stage {
            _ if snapshot.complete.contains(context.node) => return,
            RECORDED if snapshot.recorded.insert(context.sender()) => {
                snapshot.in_balances += amount_in(label);
            }
            IN_CHANNEL => snapshot.in_channels += amount_in(label),
            COMPLETE => drop(snapshot.complete.insert(context.sender())),
            _ => {}
        }
        if snapshot.complete.count() < context.membership.total().into() {
            return;
        }
        snapshot.ended = Some(context.now);
        let recorded = snapshot.in_balances + snapshot.in_channels;
        if recorded != self.total {
            let recorded_total = money(recorded);
            let initial_total = money(self.total);
            let sentence = t!(
                "snapshot {id} records {some}, but the nodes started with {last}",
                id,
                some = recorded_total,
                last = initial_total
            );
            context.breaks.push(witness(
                context.now,
                &[],
                &[&recorded_total, &initial_total],
                sentence,
            ));
        }
    }

    fn evaluate(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        Some(Evaluation {
            checked: self.complete().next().is_some(),
            violations: Vec::new(),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(t!("No snapshot is complete.").into())
    }
}

/// Checks at the end of the run that every snapshot that has begun is complete.
#[derive(Clone, Default)]
struct Termination {
    /// For each snapshot that has begun, the nodes that have finished recording.
    complete: LiteMap<u32, Voters>,
    /// The nodes that are down or silent. Nobody hears of a snapshot that such a node begins.
    absent: Vec<NodeId>,
    status: RunStatus,
}

impl Checker for Termination {
    fn excuses_silence(&self) -> bool {
        true
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        self.absent = change.down.to_vec();
    }

    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        if let Some((stage @ (RECORDED | COMPLETE), label)) = claimed(claim)
            && (stage == COMPLETE || !self.absent.contains(&context.node))
        {
            let complete = self.complete.entry(snapshot_in(label)).or_default();
            if stage == COMPLETE {
                complete.insert(context.sender());
            }
        }
    }

    fn observe(&mut self, status: &RunStatus) {
        self.status = *status;
    }

    fn evaluate(&mut self, present: &EvaluationContext<'_>) -> Option<Evaluation> {
        let nodes = present.membership.total();
        let unfinished = self
            .complete
            .iter()
            .find(|(_, finished)| finished.count() < nodes.into());
        let violation = unfinished
            .filter(|_| self.status.is_quiescent())
            .map(|(id, complete)| {
                let waiting = (0..nodes)
                    .map(NodeId)
                    .filter(|node| !complete.contains(*node));
                let waiting: Vec<NodeId> = waiting.collect();
                let fields = Fields::new(&present.membership)
                    .nodes("who", &waiting)
                    .number("id", *id);
                let sentence = say(
                    "{who} never {who:finishes|finish} recording for snapshot {id}",
                    &fields,
                );
                witness(present.now, &waiting, &[], sentence.text)
            });
        Some(Evaluation {
            checked: violation.is_some() || unfinished.is_none() && !self.complete.is_empty(),
            violations: Vec::from_iter(violation),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(if self.complete.is_empty() {
            t!("No snapshot has begun.").into()
        } else {
            t!("It is checked at the end of the run, if no message is in flight then.").into()
        })
    }
}
