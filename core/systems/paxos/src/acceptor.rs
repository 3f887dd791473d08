//! The acceptor, which promises ballots and accepts proposals.
//!
//! Acceptors are the memory of Paxos: a value is chosen once a quorum of them has accepted it in
//! one ballot. An acceptor only ever answers. It promises a ballot that is higher than any before,
//! and accepts a proposal unless it has promised a higher ballot. It writes both to disk before it
//! replies, so that a restart cannot make it break its word.
//!
//! Numbers in brackets refer to the rules in `docs/systems/paxos.md`.

use super::message::Table;
use super::node::Context;
use super::spec::LEARNERS;
use super::{Ballot, Msg, Node, Proposal, flaw};
use crate::spec::stages::index::{ACCEPTED, PROMISED};
use quorumscope_engine::model::protocol::{DiskState, NodeId, Out, To};
use quorumscope_engine::shared::disk::Disk;
use quorumscope_engine::shared::stages::reached;
use quorumscope_engine::skips;
use std::rc::Rc;

/// The disk key under which the promise is stored. The other keys are slots, which begin at 1.
const PROMISE: u32 = 0;

#[derive(Clone, Debug)]
pub(super) struct Acceptor {
    disk: Disk<Proposal>,
}

impl Acceptor {
    pub(super) fn new() -> Self {
        Self { disk: Disk::new() }
    }

    /// Returns the highest ballot that this acceptor has promised, if any.
    pub(super) fn promised(&self) -> Option<Ballot> {
        self.disk.get(PROMISE).map(|promise| promise.ballot)
    }

    pub(super) const fn table(&self) -> &Table {
        &self.disk.table
    }

    /// Counts the slots for which this acceptor has accepted a proposal.
    pub(super) fn slots(&self) -> usize {
        self.disk.table.len() - usize::from(self.promised().is_some())
    }

    /// Answers a `Prepare` or an `Accept`. A refusal is a `Nack` that names the promised ballot.
    pub(super) fn receive(
        &mut self,
        context: &Context,
        from: NodeId,
        msg: &Msg,
        out: &mut Out<Node>,
    ) {
        let promised = self.promised().unwrap_or_default();
        let skips = |rule, proposal: Proposal| {
            skips!(
                context,
                rule,
                [
                    value = proposal.value.name(),
                    ballot = &*proposal.ballot.name(&context.membership),
                    promised = &*promised.name(&context.membership)
                ]
            )
        };
        match *msg {
            // Phase 1b: promise a higher ballot, and report the accepted proposals [2].
            Msg::Prepare(ballot) if ballot > promised => {
                self.promise(ballot);
                out.claim(reached(PROMISED, ballot.label()));
                out.send(from, Msg::Promise(ballot, Rc::clone(self.table())));
            }
            // Phase 2b: accept unless a higher ballot was promised [4].
            Msg::Accept(proposal)
                if proposal.ballot >= promised || skips(flaw::ACCEPT_ALWAYS, proposal) =>
            {
                if proposal.ballot > promised && !skips(flaw::NO_RAISE, proposal) {
                    self.promise(proposal.ballot);
                }
                debug_assert!(proposal.slot != PROMISE, "slots begin at 1");
                self.disk.put(proposal.slot, Some(proposal));
                debug_assert!(
                    self.promised() >= Some(proposal.ballot) || context.flawed(flaw::NO_RAISE),
                    "no accepted ballot exceeds the promise"
                );
                out.claim(reached(ACCEPTED, proposal.label()));
                out.send(from, Msg::Accepted(proposal));
                if context.settings.all_learn && context.membership.count(LEARNERS) > 0 {
                    out.send_to(To::Role(LEARNERS as u8), Msg::Accepted(proposal));
                }
            }
            Msg::Prepare(_) | Msg::Accept(_) => out.send(from, Msg::Nack(promised)),
            _ => {}
        }
    }

    fn promise(&mut self, ballot: Ballot) {
        debug_assert!(Some(ballot) > self.promised(), "promises only rise");
        let promise = Proposal {
            ballot,
            ..Proposal::default()
        };
        self.disk.put(PROMISE, Some(promise));
    }

    /// Returns the acceptor after a restart, with what its disk has kept. The deliberate `FORGET_*`
    /// bugs erase or alter further records here.
    pub(super) fn rebooted(&self, context: &Context, kept: DiskState) -> Self {
        let (mut disk, _) = self.disk.rebooted(kept);
        let table = Rc::make_mut(&mut disk.table);
        table.retain(|key, record| {
            let rule = match *key {
                PROMISE => flaw::FORGET_PROMISE,
                _ => flaw::FORGET_ACCEPTED,
            };
            !skips!(
                context,
                rule,
                [
                    value = record.value.name(),
                    ballot = &*record.ballot.name(&context.membership)
                ]
            )
        });
        // With `FORGET_BALLOT`, the accepted proposals take on the promised ballot.
        let promised = table
            .get(&PROMISE)
            .map(|promise| promise.ballot)
            .unwrap_or_default();
        for (_, proposal) in table
            .iter_mut()
            .filter(|(_, proposal)| proposal.ballot < promised)
        {
            if skips!(
                context,
                flaw::FORGET_BALLOT,
                [
                    value = proposal.value.name(),
                    ballot = &*proposal.ballot.name(&context.membership),
                    promised = &*promised.name(&context.membership)
                ]
            ) {
                proposal.ballot = promised;
            }
        }
        Self { disk }
    }
}
