//! A HotStuff replica: its state, the dispatch of its inputs, and the rules that both variants
//! share.
//!
//! A replica votes at most once in each phase of a view, and only for a block that its lock allows.
//! Along the way it keeps the highest QC that it has seen, which is what it extends when it leads.
//! The view, the high QC and the lock only ever rise.
//!
//! The submodules add the rest: `basic` and `chained` lock and commit blocks, `leader` proposes,
//! `tally` collects votes, `pacemaker` replaces a failed leader, and `execution` answers clients.
//!
//! A reference such as `[3]` is a rule in `docs/systems/hotstuff.md`, and `[2: 7-10]` means lines 7
//! to 10 of Algorithm 2 in the paper.

pub(crate) mod attacks;
mod basic;
mod chained;
mod disk;
mod execution;
mod guards;
pub(crate) mod history;
mod leader;
pub(crate) mod pacemaker;
pub(crate) mod tally;

use crate::block::{Block, Phase, Qc};
use crate::message::{Certificate, Msg};
use crate::spec::settings::Settings;
use crate::spec::stages::index::LOCKED;
use crate::{Node, flaw, rules};
use attacks::Attack;
use history::History;
use pacemaker::Pacemaker;
use quorumscope_bft::service::Service;
use quorumscope_engine::base::persistent_list::PersistentList;
use quorumscope_engine::model::protocol::{
    AuthenticatedSender, Claim, Input, NodeContext, NodeId, Op, Out, Voters,
};
use quorumscope_engine::shared::stages::reached;
use quorumscope_engine::skips;
use std::rc::Rc;
use tally::Tally;

/// The state of one replica. The fields down to `service` are on its disk.
#[derive(Clone, Debug)]
pub struct Replica {
    pub(crate) context: NodeContext<Settings>,
    /// The current view, counted from 1. The paper calls it `curView`.
    pub(crate) view: u32,
    /// The view and the phase of the replica's last vote. The view is 0 before the first vote.
    pub(crate) voted: (u32, Phase),
    /// The last view in which the replica proposed.
    pub(crate) proposed: u32,
    /// The QC that the replica would extend as leader: the paper's `prepareQC`, or `qc_high`.
    pub(crate) high_qc: Qc,
    /// The block on which the replica is locked: the block of the paper's `lockedQC`, or `b_lock`.
    pub(crate) lock: Rc<Block>,
    /// The executed blocks. The block of height h has the index h - 1.
    pub(crate) log: PersistentList<Rc<Block>>,
    /// The QC that caused the last commit.
    pub(crate) commit_qc: Option<Qc>,
    pub(crate) service: Service,
    pub(crate) pacemaker: Pacemaker,
    /// The unexecuted requests, oldest first [1].
    pub(crate) pending: Vec<Op>,
    /// The votes that the replica is collecting, with the latest collection last.
    pub(crate) tallies: Vec<Tally>,
    /// The senders of `new-view` messages, for each view that the replica is to lead.
    pub(crate) new_views: Vec<(u32, Voters)>,
    /// The last view for which the replica received Q `new-view` messages.
    opened: u32,
    /// The proposals for later views, at most one of each leader [3].
    waiting: Vec<Rc<Block>>,
    /// The length of the log after a restart that lost executed blocks, until it is reported to the
    /// checkers.
    rolled_back_to: Option<u64>,
    /// The blocks and QCs that the replica has seen, for observers only.
    pub(crate) history: History,
    /// How the replica deviates from the protocol, if it is Byzantine.
    pub(crate) attack: Attack,
}

impl Replica {
    pub(crate) fn new(context: NodeContext<Settings>) -> Self {
        let genesis = Qc::genesis(context.settings.phases);
        Self {
            view: 1,
            voted: (0, Phase::Prepare),
            proposed: 0,
            lock: genesis.block.clone(),
            pacemaker: Pacemaker::new(Certificate::Votes(genesis.clone())),
            high_qc: genesis,
            log: PersistentList::default(),
            commit_qc: None,
            service: Service::new(&context),
            pending: Vec::new(),
            tallies: Vec::new(),
            new_views: Vec::new(),
            opened: 0,
            waiting: Vec::new(),
            rolled_back_to: None,
            history: History::default(),
            attack: Attack::default(),
            context,
        }
    }

    // Handles one input. Then takes up waiting proposals, proposes if that is due, and updates the
    // view timer.
    #[inline(always)]
    pub(crate) fn step(&mut self, input: Input<'_, Node>, out: &mut Out<Node>) {
        let before = self.rising();
        match input {
            Input::Message { from, msg } => self.receive(from, msg, out),
            Input::Timer(_) => self.on_expiry(out),
            Input::Start => {
                if let Some(to) = self.rolled_back_to.take() {
                    out.claim(Claim::RolledBack { to });
                }
            }
            _ => {}
        }
        // Voting can begin a new view, which may release another proposal, so repeat until nothing
        // is due.
        while self.resume_proposal(out) || self.try_propose(out) {}
        if self.attack.usurped.is_some() {
            self.usurp(out);
        }
        self.update_timer(out);
        debug_assert!(
            before
                .iter()
                .zip(self.rising())
                .all(|(old, new)| *old <= new),
            "the view, the high QC and the lock only rise"
        );
    }

    /// Returns the views that must never decrease: the current view, the high QC's and the lock's.
    fn rising(&self) -> [u32; 3] {
        [self.view, self.high_qc.view(), self.lock.view]
    }

    #[inline(always)]
    fn receive(&mut self, from: AuthenticatedSender, msg: &Msg, out: &mut Out<Node>) {
        let sender = from.sender();
        match msg {
            Msg::Request(op) if sender == op.client => self.on_request(*op, out),
            // Apart from requests, only messages from replicas count.
            _ if u32::from(sender.0) >= self.context.quorums.n => {}
            _ if !self.is_well_formed(sender, msg) => {}
            Msg::Vote(phase, block, _) => self.on_vote(from, *phase, block, out),
            Msg::Propose(_, block) => match self.objection(block) {
                Some(rule) => out.record_rule(rule, block.label()),
                None => self.on_proposal(block, out),
            },
            Msg::Advance(phase, qc) => self.on_advance(*phase, qc, out),
            Msg::Decide(qc) if self.is_chained() => self.update(qc, out),
            Msg::Decide(qc) => self.on_decide(qc, out),
            Msg::NewView(view, qc) => self.on_new_view(from, *view, qc),
            Msg::TimedOut(timeout) => self.on_timeout(from, timeout, out),
            _ => {}
        }
    }

    /// Handles a proposal from the leader of the block's view. A proposal for a later view waits
    /// [3].
    fn on_proposal(&mut self, block: &Rc<Block>, out: &mut Out<Node>) {
        self.history.see(block, &self.log);
        for op in block.batch.iter() {
            self.hold(*op);
        }
        if let Some(justify) = &block.justify {
            self.advance(justify);
        }
        if block.view <= self.view {
            return self.consider(block, out);
        }
        // Keep only the newest waiting proposal of each leader.
        let waiting = &mut self.waiting;
        waiting.retain(|other| other.proposer != block.proposer || other.view >= block.view);
        if waiting.iter().all(|other| other.proposer != block.proposer) {
            waiting.push(block.clone());
        }
    }

    /// Takes up a waiting proposal whose view has come, and returns whether there was one.
    #[inline]
    fn resume_proposal(&mut self, out: &mut Out<Node>) -> bool {
        let Some(index) = self
            .waiting
            .iter()
            .position(|block| block.view <= self.view)
        else {
            return false;
        };
        let block = self.waiting.remove(index);
        self.consider(&block, out);
        true
    }

    /// Votes for a proposal if it is safe, belongs to the current view, and the replica has not
    /// voted yet [3] [2: 7-10] [4: 16-21].
    ///
    /// In chained HotStuff, the QC that the block carries is processed even if the replica does not
    /// vote.
    fn consider(&mut self, block: &Rc<Block>, out: &mut Out<Node>) {
        let phase = self.first_phase();
        // The replica cannot vote on this block. If it has voted for a rival in the same view, the
        // trace notes the second proposal.
        if block.view != self.view || self.has_voted(block.view, phase) {
            if block.view == self.voted.0 && self.history.has_rival(block) {
                out.record_rule(rules::SECOND_PROPOSAL, block.label());
            }
        } else if self.is_safe(block) || self.ignores_lock(block) {
            out.record_rule(rules::SAFE_NODE, block.label());
            self.vote(phase, block, out);
        } else {
            out.record_rule(rules::REFUSE, self.lock.label());
            self.history.refused = Some((block.clone(), self.lock.clone()));
        }
        if let Some(justify) = block.justify.as_ref()
            && self.is_chained()
        {
            self.update(justify, out);
        }
    }

    /// Returns whether the lock allows a vote for `block`. This is the paper's `safeNode` [1:
    /// 25-27].
    ///
    /// A block is safe if it extends the lock, or if its parent is newer than the lock. Views rise
    /// along a branch, so a block whose parent is no newer than the lock extends the lock only if
    /// the lock is that parent.
    fn is_safe(&self, block: &Rc<Block>) -> bool {
        if self.context.flawed(flaw::NEVER_UNLOCKS) {
            let mut branch = block.branch_above(self.lock.height.saturating_sub(1));
            return self.lock.height == 0 || branch.any(|ancestor| ancestor.id == self.lock.id);
        }
        let parent = block.parent();
        parent.is_some_and(|parent| parent.id == self.lock.id || parent.view > self.lock.view)
    }

    #[cold]
    fn ignores_lock(&mut self, block: &Block) -> bool {
        self.attack.breaks_lock()
            || skips!(
                self.context,
                flaw::NO_LOCK,
                [view = block.view, lock = self.lock.view]
            )
    }

    /// Returns whether the replica has already voted in this phase of the view, or later.
    fn has_voted(&self, view: u32, phase: Phase) -> bool {
        if self.context.flawed(flaw::VOTES_TWICE) {
            self.voted.0 > view
        } else {
            self.voted >= (view, phase)
        }
    }

    /// Sends a vote to its collector, which may be this replica [5, 8].
    fn vote(&mut self, phase: Phase, block: &Rc<Block>, out: &mut Out<Node>) {
        debug_assert!(
            block.view == self.view && !self.has_voted(block.view, phase),
            "a replica votes once in each phase, and only in its view"
        );
        self.voted = (block.view, phase);
        // A chained view has only one round of votes, so the voter moves on at once.
        if phase == Phase::Generic {
            self.enter(block.view + 1);
        }
        // The collector leads the view that the voter is in now.
        match self.leader() {
            own if own == self.id() => self.on_vote(self.context.sender(), phase, block, out),
            collector_id => out.send(collector_id, Msg::Vote(phase, block.clone(), block.digest)),
        }
    }

    /// Moves to `view`, unless the replica is already there or beyond.
    #[inline]
    fn enter(&mut self, view: u32) {
        self.view = self.view.max(view);
    }

    /// Adopts `qc` as the high QC if it is newer. This is the paper's `updateQCHigh` (Algorithm 5).
    #[inline]
    fn raise_high_qc(&mut self, qc: &Qc) {
        self.history.certify(qc, &self.log);
        self.advance(qc);
        if qc.view() > self.high_qc.view() {
            self.high_qc = qc.clone();
        }
    }

    /// Locks on a block if it is newer than the current lock [2: 25] [4: 8-9].
    #[inline]
    fn raise_lock(&mut self, block: &Rc<Block>, out: &mut Out<Node>) {
        if block.view > self.lock.view {
            self.lock = block.clone();
            if !block.batch.is_empty() {
                out.claim(reached(LOCKED, block.label()));
            }
        }
    }

    pub(crate) const fn id(&self) -> NodeId {
        self.context.id()
    }

    pub(crate) const fn is_chained(&self) -> bool {
        self.context.settings.is_chained
    }

    /// Returns the phase of the votes that answer a proposal.
    pub(crate) const fn first_phase(&self) -> Phase {
        if self.is_chained() {
            Phase::Generic
        } else {
            Phase::Prepare
        }
    }

    /// Returns the leader of a view.
    #[inline]
    pub(crate) const fn leader_of(&self, view: u32) -> NodeId {
        self.context.settings.leader(view, self.context.quorums.n)
    }

    /// Returns the leader of the replica's current view.
    #[inline]
    pub(crate) const fn leader(&self) -> NodeId {
        self.leader_of(self.view)
    }

    /// Returns whether the replica holds an unexecuted request [1].
    pub(crate) const fn is_busy(&self) -> bool {
        !self.pending.is_empty()
    }

    /// Returns the number of executed blocks.
    pub(crate) fn executed(&self) -> u64 {
        self.log.len() as u64
    }

    /// Returns roughly how many bytes a copy of the replica takes. Copies share the blocks and most
    /// of the log.
    pub(crate) fn bytes(&self) -> usize {
        /// A flat allowance in bytes for the lists that are not measured.
        const LISTS: usize = 1024;
        size_of::<Self>()
            + LISTS
            + size_of_val(&*self.service.last_replies)
            + size_of_val(&*self.pending)
    }
}
