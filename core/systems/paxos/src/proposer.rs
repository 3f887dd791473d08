//! The proposer, which runs ballots until its values are decided.
//!
//! A ballot has two phases. In Phase 1, the proposer collects promises from a quorum of acceptors,
//! which report what they have already accepted. In Phase 2, it asks them to accept a value: the
//! reported one with the highest ballot, or its own if none was reported. If no decision comes in
//! time, it retries with a higher ballot.
//!
//! In Multi-Paxos, one Phase 1 covers all slots and makes the proposer the leader. Each further
//! value then needs only Phase 2, until a higher ballot deposes the leader.
//!
//! Numbers in brackets refer to the rules in `docs/systems/paxos.md`.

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

/// The node's context and the current instant, which most handlers need together.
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
    /// The slot for which the value was last proposed.
    slot: Option<u32>,
    accept_to: To,
}

/// The progress of a ballot's Phase 1.
#[derive(Clone, Debug)]
pub(super) struct Preparing {
    pub(super) promises: Voters,
    /// For each slot, the reported proposal of the highest ballot.
    reported: LiteMap<u32, Proposal>,
    accept_to: To,
}

/// A proposer's state. Only its last ballot number is on disk, so that it never reuses a ballot
/// after a restart.
#[derive(Clone, Debug)]
pub(super) struct Proposer {
    disk: Disk<u32>,
    /// The value to propose at the start of the run, if any.
    initial: Option<Value>,
    /// The highest ballot number in any refusal.
    refused_for: u32,
    /// The current ballot, or `None` before the first.
    pub(super) ballot: Option<Ballot>,
    pub(super) preparing: Option<Preparing>,
    /// The proposals of the current ballot that are in Phase 2, in slot order, each with the
    /// acceptors that have accepted it.
    pub(super) open: VecDeque<(Proposal, Voters)>,
    /// The next free slot. Set only while this proposer is the leader [8].
    pub(super) next_slot: Option<u32>,
    pub(super) pending: VecDeque<Pending>,
    pub(super) decided: Decisions,
    /// The last value that this proposer was asked to propose. Used only for display.
    pub(super) wanted: Option<Value>,
    /// The last proposal for which this proposer counted a quorum of acceptances. Used only for
    /// display.
    pub(super) last_decided: Option<Proposal>,
}

impl Proposer {
    pub(super) fn new(context: &Context) -> Self {
        let proposer_index = context.id().0 - context.membership.nodes_of(PROPOSERS).start;
        Self {
            // Each of the first `starters` proposers begins with a different value.
            initial: (proposer_index < context.settings.starters)
                .then_some(Value(u64::from(proposer_index) + 1)),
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

    /// Returns whether a ballot is waiting for promises or acceptances.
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
    ///
    /// Single-decree Paxos always starts a new ballot. In Multi-Paxos, a leader goes straight to
    /// Phase 2, and a value that arrives during Phase 1 waits for it to end.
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
        let is_multi = step.0.settings.multi;
        if !is_multi {
            self.pending.clear();
        }
        self.pending.push_back(Pending {
            value,
            slot: None,
            accept_to: accept_to.clone(),
        });
        let is_new_ballot = !is_multi || number.is_some_and(|number| number > self.last_number());
        // Start Phase 1 if a new ballot is wanted, or if this proposer is neither leading nor
        // preparing.
        if is_new_ballot || self.next_slot.is_none() && self.preparing.is_none() {
            self.prepare(step, number, prepare_to, accept_to, out);
        } else if self.preparing.is_none() {
            // The leader goes straight to Phase 2. A busy leader's retry timer is already running.
            if !self.is_busy() {
                wait(step, out);
            }
            self.append(self.pending.len() - 1, out);
        }
    }

    /// Handles a timeout by starting a higher ballot, which is sent to all acceptors [7].
    pub(super) fn retry(&mut self, step: Step<'_>, out: &mut Out<Node>) {
        out.record_rule(rules::RETRY, self.ballot.unwrap_or_default().label());
        self.pending
            .iter_mut()
            .for_each(|pending| pending.accept_to = ALL_ACCEPTORS);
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
        // Use the scripted number, or else outbid every refusal. Never reuse a number.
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
        // Keep the report with the highest ballot for each slot.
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
            let highest = preparing.reported.entry(report.slot).or_insert(report);
            if report.ballot != highest.ballot {
                *highest = prefer(context, *highest, report);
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
            self.lead(&prepared, out);
        } else {
            // Single-decree Paxos has only slot 1. A reported value takes precedence over the
            // proposer's own.
            let own_value = self.pending.front().map(|pending| pending.value);
            let value = adopt(prepared.reported.get(&1), out).or(own_value);
            self.request_acceptance(1, value.unwrap_or_default(), prepared.accept_to, out);
        }
    }

    /// Takes over as the leader in Multi-Paxos. Completes the slots of earlier leaders, fills gaps
    /// with no-ops, and then proposes the pending values in the following slots [8].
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
        // A pending value needs a new slot, unless a promise reported it in the slot where it was
        // last proposed.
        for index in 0..self.pending.len() {
            let Pending { value, slot, .. } = self.pending[index];
            if slot
                .and_then(|slot| reported.get(&slot))
                .is_none_or(|report| report.value != value)
            {
                self.append(index, out);
            }
        }
        if !self.is_busy() {
            out.cancel_timer(());
        }
    }

    /// Proposes the pending value at `index` for the next free slot, by Phase 2 alone [8].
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

    /// Phase 2a: asks the acceptors in `to` to accept `value` for `slot` in the current ballot.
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

    /// Counts an acceptance, and decides the slot once a quorum has accepted. Only replies to the
    /// current ballot count [6, 7].
    fn count_acceptance(
        &mut self,
        step: Step<'_>,
        from: AuthenticatedSender,
        proposal: Proposal,
        out: &mut Out<Node>,
    ) {
        let (context, _) = step;
        let index = self
            .open
            .partition_point(|(open, _)| open.slot < proposal.slot);
        let Some((_, voters)) = self
            .open
            .get_mut(index)
            .filter(|(open, _)| *open == proposal)
        else {
            return;
        };
        voters.insert(from);
        if voters.count() < context.settings.quorums.accept {
            return;
        }
        self.open.remove(index);
        self.decided.insert(proposal);
        self.last_decided = Some(proposal);
        // In single-decree Paxos, any decision settles the pending value, even if another value
        // won.
        let is_settled =
            |pending: &Pending| !context.settings.multi || pending.slot == Some(proposal.slot);
        if let Some(settled_index) = self.pending.iter().position(is_settled) {
            self.pending.remove(settled_index);
        }
        out.claim(reached(DECIDED, proposal.label()));
        if !context.settings.all_learn && context.membership.count(LEARNERS) > 0 {
            out.send_to(To::Role(LEARNERS as u8), Msg::Decided(proposal));
        }
        if self.is_busy() {
            wait(step, out);
        } else {
            out.cancel_timer(());
        }
    }

    /// Returns the progress towards the awaited quorum: the reply's index in `KINDS`, the replies
    /// received, and the replies needed. Returns `None` if the proposer awaits nothing.
    pub(super) fn tally(&self, quorums: Quorums) -> Option<(usize, u32, u32)> {
        let promises = self.preparing.as_ref().map(|preparing| {
            (
                usize::from(PROMISE),
                preparing.promises.count(),
                quorums.prepare,
            )
        });
        let oldest_open = self.open.front();
        promises
            .or(oldest_open
                .map(|(_, voters)| (usize::from(ACCEPTED), voters.count(), quorums.accept)))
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
            round: self.ballot.map_or(0, |ballot| ballot.number),
            slot: self
                .open
                .front()
                .map_or(0, |(proposal, _)| proposal.slot.into()),
            waiting: (self.pending.len() as u32).max(self.is_busy().into()),
            votes,
            ..idle
        }
    }
}

/// Returns the value of the reported proposal, if there is one, and records that it replaces the
/// proposer's own [3].
fn adopt(reported: Option<&Proposal>, out: &mut Out<Node>) -> Option<Value> {
    out.record_rule(rules::ADOPT, reported?.label());
    Some(reported?.value)
}

/// Returns whichever of two reported proposals has the higher ballot.
fn prefer(context: &Context, first: Proposal, other: Proposal) -> Proposal {
    let (low, high) = if first.ballot < other.ballot {
        (first, other)
    } else {
        (other, first)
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

/// Sends a message, unless the script has given an empty list of recipients.
fn send(to: To, msg: Msg, out: &mut Out<Node>) {
    if !matches!(&to, To::These(none) if none.is_empty()) {
        out.send_to(to, msg);
    }
}

/// Restarts the retry timer with a random backoff, if retries are on [7].
fn wait(step: Step<'_>, out: &mut Out<Node>) {
    let (context, moment) = step;
    if let Some(retry) = context.settings.retry {
        out.set_timer(
            (),
            retry + moment.between(Span::ZERO, context.settings.backoff, 0),
        );
    }
}
