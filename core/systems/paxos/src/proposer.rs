//! A proposer: it runs ballots until its values are decided, and leads in Multi-Paxos.

use super::learner::Decisions;
use super::message::{Table, accepted};
use super::node::Context;
use super::quorums::Quorums;
use super::spec::{ACCEPTORS, LEARNERS, PROPOSERS};
use super::{Ballot, Msg, Node, Proposal, Value, flaw, rules};
use crate::kinds::KINDS;
use crate::kinds::index::{ACCEPTED, PROMISE};
use crate::spec::stages::index::{DECIDED, PREPARING, PROPOSED};
use litemap::LiteMap;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    AuthenticatedSender, DiskState, Moment, NodeSummary, Out, To, Voters, Votes,
};
use quorumscope_engine::shared::disk::Disk;
use quorumscope_engine::shared::stages::reached;
use quorumscope_engine::{skips, text};
use std::collections::VecDeque;

const ALL_ACCEPTORS: To = To::Role(ACCEPTORS as u8);
/// The key of the last ballot number on disk.
const LAST: u32 = 0;

type Step<'a> = (&'a Context, &'a Moment);

/// A value to propose, with the options of the action `propose`.
pub(super) struct Request {
    value: Value,
    number: Option<u32>,
    prepare_to: To,
    accept_to: To,
}

impl Request {
    pub(super) fn of(args: &Args) -> Self {
        let to = |parameter| {
            if args.0.contains_key(parameter) {
                To::These(args.nodes(parameter).into())
            } else {
                ALL_ACCEPTORS
            }
        };
        Self {
            value: Value::of(args).unwrap_or_default(),
            number: args.number("ballot").map(|number| number as u32),
            prepare_to: to("prepare_to"),
            accept_to: to("accept_to"),
        }
    }
}

/// A value submitted to this proposer that is not decided yet.
#[derive(Clone, Debug)]
pub(super) struct Pending {
    pub(super) value: Value,
    /// The slot for which it was last proposed.
    slot: Option<u32>,
    accept_to: To,
}

/// Phase 1 of a ballot.
#[derive(Clone, Debug)]
pub(super) struct Preparing {
    pub(super) promises: Voters,
    /// For each slot, the reported proposal of the highest ballot.
    reported: LiteMap<u32, Proposal>,
    accept_to: To,
}

#[derive(Clone, Debug)]
pub(super) struct Proposer {
    disk: Disk<u32>,
    /// The value that it proposes at the start of the run.
    initial: Option<Value>,
    /// The highest ballot number in any refusal.
    refused_for: u32,
    /// Its current ballot.
    pub(super) ballot: Option<Ballot>,
    pub(super) preparing: Option<Preparing>,
    /// Phase 2 of its ballot: the undecided slots, each with its acceptances.
    pub(super) open: VecDeque<(Proposal, Voters)>,
    /// The next free slot, while it leads [8].
    pub(super) next_slot: Option<u32>,
    pub(super) pending: VecDeque<Pending>,
    pub(super) decided: Decisions,
    /// The last value that it was asked to propose; for display only.
    pub(super) wanted: Option<Value>,
    /// The last proposal for which it has counted a quorum of acceptances; for display only.
    pub(super) last_decided: Option<Proposal>,
}

impl Proposer {
    pub(super) fn new(context: &Context) -> Self {
        let place = context.id().0 - context.membership.nodes_of(PROPOSERS).start;
        Self {
            initial: (place < context.settings.starters).then_some(Value(u64::from(place) + 1)),
            ..Self::idle(Disk::new())
        }
    }

    fn idle(disk: Disk<u32>) -> Self {
        Self {
            disk,
            initial: None,
            refused_for: 0,
            ballot: None,
            preparing: None,
            open: VecDeque::new(),
            next_slot: None,
            pending: VecDeque::new(),
            decided: Decisions::default(),
            wanted: None,
            last_decided: None,
        }
    }

    pub(super) fn rebooted(&self, kept: DiskState) -> Self {
        Self::idle(self.disk.rebooted(kept).0)
    }

    fn last_number(&self) -> u32 {
        self.disk.get(LAST).unwrap_or(0)
    }

    pub(super) fn is_busy(&self) -> bool {
        self.preparing.is_some() || !self.open.is_empty()
    }

    pub(super) fn start(&mut self, step: Step<'_>, out: &mut Out<Node>) {
        if let Some(value) = self.initial.take() {
            let request = Request {
                value,
                ..Request::of(&Args::default())
            };
            self.propose(step, request, out);
        }
    }

    /// Handles a request to propose a value [1, 8].
    pub(super) fn propose(&mut self, step: Step<'_>, request: Request, out: &mut Out<Node>) {
        let Request {
            value,
            number,
            prepare_to,
            accept_to,
        } = request;
        let proposed = Proposal {
            value,
            ..Proposal::default()
        };
        out.claim(reached(PROPOSED, proposed.label()));
        self.wanted = Some(value);
        let multi = step.0.settings.multi;
        if !multi {
            self.pending.clear();
        }
        self.pending.push_back(Pending {
            value,
            slot: None,
            accept_to: accept_to.clone(),
        });
        let is_new_ballot = !multi || number.is_some_and(|number| number > self.last_number());
        if is_new_ballot || self.next_slot.is_none() && self.preparing.is_none() {
            self.prepare(step, number, prepare_to, accept_to, out);
        } else if self.preparing.is_none() {
            if !self.is_busy() {
                wait(step, out);
            }
            self.append(self.pending.len() - 1, out);
        }
    }

    /// Starts a higher ballot, with all acceptors [7].
    pub(super) fn retry(&mut self, step: Step<'_>, out: &mut Out<Node>) {
        out.record_rule(rules::RETRY, self.ballot.unwrap_or_default().label());
        self.pending
            .iter_mut()
            .for_each(|it| it.accept_to = ALL_ACCEPTORS);
        self.prepare(step, None, ALL_ACCEPTORS, ALL_ACCEPTORS, out);
    }

    /// Phase 1a: persists a new, higher ballot number and sends `Prepare` [1].
    fn prepare(
        &mut self,
        step: Step<'_>,
        number: Option<u32>,
        to: To,
        accept_to: To,
        out: &mut Out<Node>,
    ) {
        let number = number
            .unwrap_or(self.refused_for + 1)
            .max(self.last_number() + 1);
        self.disk.put(LAST, Some(number));
        let ballot = Ballot {
            number,
            proposer: step.0.id(),
        };
        debug_assert!(Some(ballot) > self.ballot, "a proposer's ballots only rise");
        (self.ballot, self.next_slot) = (Some(ballot), None);
        self.open.clear();
        self.preparing = Some(Preparing {
            promises: Voters::default(),
            reported: LiteMap::new(),
            accept_to,
        });
        out.claim(reached(PREPARING, ballot.label()));
        send(to, Msg::Prepare(ballot), out);
        wait(step, out);
    }

    pub(super) fn receive(
        &mut self,
        step: Step<'_>,
        from: AuthenticatedSender,
        msg: &Msg,
        out: &mut Out<Node>,
    ) {
        match msg {
            Msg::Promise(ballot, table) if self.ballot == Some(*ballot) => {
                self.count_promise(step, from, table, out);
            }
            Msg::Accepted(proposal) => self.count_acceptance(step, from, *proposal, out),
            // A nack with a higher ballot ends leadership, but does not abort the current ballot
            // [7, 8].
            Msg::Nack(promised) => {
                self.refused_for = self.refused_for.max(promised.number);
                if Some(*promised) > self.ballot && self.next_slot.take().is_some() {
                    out.record_rule(rules::DEPOSED, promised.label());
                }
            }
            _ => {}
        }
    }

    /// Counts a promise, and starts Phase 2 once a quorum has promised [3].
    fn count_promise(
        &mut self,
        step: Step<'_>,
        from: AuthenticatedSender,
        table: &Table,
        out: &mut Out<Node>,
    ) {
        let (context, _) = step;
        let Some(preparing) = self.preparing.as_mut() else {
            return;
        };
        debug_assert!(
            self.open.is_empty() && self.next_slot.is_none(),
            "nothing is proposed during Phase 1"
        );
        preparing.promises.insert(from);
        for report in accepted(table) {
            if skips!(
                context,
                flaw::OWN_VALUE,
                [
                    from = from.sender(),
                    value = report.value.name(),
                    ballot = &*report.ballot.name(&context.membership)
                ]
            ) {
                continue;
            }
            let best = preparing.reported.entry(report.slot).or_insert(report);
            if report.ballot != best.ballot {
                *best = prefer(context, *best, report);
            }
        }
        let has_quorum = |preparing: &mut Preparing| {
            preparing.promises.count() >= context.settings.quorums.prepare
        };
        let Some(prepared) = self.preparing.take_if(has_quorum) else {
            return;
        };
        if prepared.reported.is_empty() {
            out.record_rule(rules::FREE, self.ballot.unwrap_or_default().label());
        }
        if context.settings.multi {
            self.lead(&prepared, out)
        } else {
            let own = self.pending.front().map(|it| it.value);
            let value = adopt(prepared.reported.get(&1), out).or(own);
            self.request_acceptance(1, value.unwrap_or_default(), prepared.accept_to, out);
        }
    }

    /// As the new leader: completes the slots of earlier leaders, then proposes its own pending
    /// values in the following slots [8].
    fn lead(
        &mut self,
        Preparing {
            reported,
            accept_to,
            ..
        }: &Preparing,
        out: &mut Out<Node>,
    ) {
        let highest = reported.last().map_or(0, |(slot, _)| *slot);
        for slot in 1..=highest {
            if self.decided.get(slot).is_none() {
                let value = adopt(reported.get(&slot), out).unwrap_or_else(|| {
                    out.record_rule(
                        rules::GAP,
                        Proposal {
                            slot,
                            ..Proposal::default()
                        }
                        .label(),
                    );
                    Value::NO_OP
                });
                self.request_acceptance(slot, value, accept_to.clone(), out);
            }
        }
        self.next_slot = Some(highest.max(self.decided.slots.len() as u32) + 1);
        for index in 0..self.pending.len() {
            let Pending { value, slot, .. } = self.pending[index];
            if slot
                .and_then(|slot| reported.get(&slot))
                .is_none_or(|it| it.value != value)
            {
                self.append(index, out);
            }
        }
        if !self.is_busy() {
            out.cancel_timer(());
        }
    }

    /// Proposes a pending value for the next slot, by Phase 2 alone [8].
    fn append(&mut self, index: usize, out: &mut Out<Node>) {
        if let Some(slot) = self.next_slot {
            self.next_slot = Some(slot + 1);
            self.pending[index].slot = Some(slot);
            let Pending {
                value, accept_to, ..
            } = self.pending[index].clone();
            self.request_acceptance(slot, value, accept_to, out);
        }
    }

    fn request_acceptance(&mut self, slot: u32, value: Value, to: To, out: &mut Out<Node>) {
        debug_assert!(
            self.ballot.is_some() && self.preparing.is_none(),
            "Phase 2 follows a completed Phase 1"
        );
        let ballot = self.ballot.unwrap_or_default();
        let proposal = Proposal {
            slot,
            ballot,
            value,
        };
        debug_assert!(
            self.open.back().is_none_or(|(last, _)| last.slot < slot),
            "a ballot proposes each slot once, in ascending order"
        );
        self.open.push_back((proposal, Voters::default()));
        send(to, Msg::Accept(proposal), out);
    }

    /// Only replies to its current ballot count [6, 7].
    fn count_acceptance(
        &mut self,
        step: Step<'_>,
        from: AuthenticatedSender,
        proposal: Proposal,
        out: &mut Out<Node>,
    ) {
        let (context, _) = step;
        let place = self.open.partition_point(|(it, _)| it.slot < proposal.slot);
        let Some((_, voters)) = self.open.get_mut(place).filter(|(it, _)| *it == proposal) else {
            return;
        };
        voters.insert(from);
        if voters.count() < context.settings.quorums.accept {
            return;
        }
        self.open.remove(place);
        self.decided.insert(proposal);
        self.last_decided = Some(proposal);
        let is_settled = |it: &Pending| !context.settings.multi || it.slot == Some(proposal.slot);
        if let Some(own) = self.pending.iter().position(is_settled) {
            self.pending.remove(own);
        }
        out.claim(reached(DECIDED, proposal.label()));
        if !context.settings.all_learn && context.membership.count(LEARNERS) > 0 {
            out.send_to(To::Role(LEARNERS as u8), Msg::Decided(proposal));
        }
        if self.is_busy() {
            wait(step, out)
        } else {
            out.cancel_timer(())
        }
    }

    /// Progress towards a quorum: the awaited reply's index in `KINDS`, the replies received, and
    /// the replies needed.
    pub(super) fn tally(&self, quorums: Quorums) -> Option<(usize, u32, u32)> {
        let promises = self
            .preparing
            .as_ref()
            .map(|it| (usize::from(PROMISE), it.promises.count(), quorums.prepare));
        let first = self.open.front();
        promises
            .or(first.map(|(_, voters)| (usize::from(ACCEPTED), voters.count(), quorums.accept)))
    }

    pub(super) fn sketch(&self, context: &Context, idle: NodeSummary) -> NodeSummary {
        let tally = self.tally(context.settings.quorums);
        let votes = tally.map(|(kind, held, needed)| Votes {
            kind: KINDS[kind].name,
            held,
            needed,
        });
        NodeSummary {
            leads: self.next_slot.is_some() || !context.settings.multi && self.is_busy(),
            phase: match (&self.preparing, self.open.is_empty()) {
                (Some(_), _) => text!("preparing"),
                (None, false) => text!("accepting"),
                (None, true) => idle.phase,
            },
            round: self.ballot.map_or(0, |it| it.number),
            slot: self.open.front().map_or(0, |(it, _)| it.slot.into()),
            waiting: (self.pending.len() as u32).max(self.is_busy().into()),
            votes,
            ..idle
        }
    }
}

/// The reported value, which replaces the proposer's own [3].
fn adopt(reported: Option<&Proposal>, out: &mut Out<Node>) -> Option<Value> {
    out.record_rule(rules::ADOPT, reported?.label());
    Some(reported?.value)
}

/// Of two reported proposals, the one from the higher ballot.
fn prefer(context: &Context, one: Proposal, other: Proposal) -> Proposal {
    let (low, high) = if one.ballot < other.ballot {
        (one, other)
    } else {
        (other, one)
    };
    let prefers_low = skips!(
        context,
        flaw::LOWEST_BALLOT,
        [
            value = low.value.name(),
            ballot = &*low.ballot.name(&context.membership),
            other = high.value.name(),
            higher = &*high.ballot.name(&context.membership)
        ]
    );
    if prefers_low { low } else { high }
}

fn send(to: To, msg: Msg, out: &mut Out<Node>) {
    if !matches!(&to, To::These(none) if none.is_empty()) {
        out.send_to(to, msg);
    }
}

/// Starts the retry timer anew [7].
fn wait(step: Step<'_>, out: &mut Out<Node>) {
    let (context, moment) = step;
    if let Some(retry) = context.settings.retry {
        out.set_timer(
            (),
            retry + moment.between(Span::ZERO, context.settings.backoff, 0),
        );
    }
}
