//! The state machine of a replica that spreads its state by gossip.
//!
//! Time is divided into rounds, and in each round a node calls one random peer. In anti-entropy,
//! every node calls, to push its state, pull the peer's state, or both. In rumour mongering, a node
//! calls only while it is infective, which means that it has news and has not yet lost interest.
//!
//! This module decides when states are exchanged. The `state` module defines how each data type is
//! updated and merged.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/gossip.md`.

use crate::message::Msg;
use crate::spec::settings::{Settings, Spread};
use crate::spec::stages::index::{MERGED, RECOVERED, UPDATED};
use crate::state::{Operation, State, UpdateId};
use crate::{SPEC, rules, stage};
use quorumscope_engine::base::rng::below;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::drawing::stage::{Observer, Staging};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    DiskState, Input, Label, Moment, NodeContext, NodeDetails, NodeId, NodeSummary, Out, Protocol,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::shared::stages::reached;
use quorumscope_engine::text;
use std::rc::Rc;

pub(crate) type Context = NodeContext<Settings>;

/// Limits the size of the undo log: the earlier states in it hold about this many updates in total.
pub(crate) const UNDO_BUDGET: usize = 1024;

/// The timer for the start of the next round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct NextRound;

/// A node's part in the epidemic: susceptible until it gets news, infective while it spreads the
/// news, and removed once it has lost interest. Only rumour mongering acts on the status [4].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Status {
    Susceptible,
    Infective,
    Removed,
}

impl Status {
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Susceptible => text!("susceptible"),
            Self::Infective => text!("infective"),
            Self::Removed => text!("removed"),
        }
    }
}

/// Why a node has a new state.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Cause {
    Update(UpdateId, Operation),
    Merge(NodeId),
    Restart,
}

/// A node's new state and its cause. The checkers receive this just before the node's `Claim` about
/// the state.
pub(crate) struct Change {
    pub(crate) state: Rc<State>,
    pub(crate) cause: Cause,
}

/// A replica that gossips.
#[derive(Clone, Debug)]
pub struct Node {
    pub(crate) context: Context,
    pub(crate) state: Rc<State>,
    pub(crate) status: Status,
    /// The states that the latest disk writes replaced, oldest first. A restart that loses writes
    /// rolls back to one of them.
    undo_log: Vec<(Rc<State>, Status)>,
    /// The number of updates that this node has made. The count survives the loss of the disk, and
    /// so stands in for a random nonce that keeps update IDs unique.
    serial: u32,
    has_restarted: bool,
}

impl Protocol for Node {
    type Msg = Msg;
    type Timer = NextRound;
    type Settings = Settings;
    const SPEC: &'static Spec = SPEC;
    const STAGING: Staging<Self> = stage::STAGING;
    const CONCLUSION: fn(&Observer<'_, Self>) -> Option<String> = stage::conclusion::conclusion;

    fn settings(args: &Args, membership: &Membership) -> Settings {
        Settings::read(args, membership)
    }

    fn new(context: Context) -> Self {
        Self {
            state: State::initial(context.settings.data_type).into(),
            status: Status::Susceptible,
            undo_log: Vec::new(),
            serial: 0,
            has_restarted: false,
            context,
        }
    }

    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        match input {
            Input::Start => self.start(moment, out),
            Input::Timer(NextRound) => self.begin_round(moment, out),
            Input::Message { from, msg } => self.receive(from.sender(), msg, moment, out),
            _ => {}
        }
    }

    fn perform(&mut self, action: &str, args: &Args, moment: &Moment, out: &mut Out<Self>) {
        self.make_initial_update(moment, out);
        match (action, args.node("to")) {
            ("update", _) => self.update(args, moment, out),
            (_, Some(peer)) if self.makes_calls() => self.call(peer, out),
            _ => {}
        }
    }

    fn rebooted(&self, kept: DiskState) -> Self {
        let mut node = match kept {
            DiskState::Everything | DiskState::AllBut(_) => self.clone(),
            DiskState::Image(_) | DiskState::Nothing => Self::new(self.context.clone()),
        };
        if let DiskState::AllBut(lost) = kept {
            let first_lost = node.undo_log.len().saturating_sub(lost as usize);
            // The oldest of the lost writes holds the state to return to.
            if let Some(earlier) = node.undo_log.drain(first_lost..).next() {
                (node.state, node.status) = earlier;
            }
        }
        (node.serial, node.has_restarted) = (self.serial, true);
        node
    }

    fn sketch(&self) -> NodeSummary {
        NodeSummary {
            phase: self.status.name(),
            done: self.state.seen.len() as u64,
            state: self.state.digest,
            ..NodeSummary::default()
        }
    }

    fn details(&self) -> NodeDetails {
        NodeDetails {
            summary: self.sketch(),
            facts: vec![(text!("value"), self.state.value.to_string())],
            ..NodeDetails::default()
        }
    }

    fn bytes(&self) -> usize {
        let is_counter = self.context.settings.data_type.is_counter();
        // A rough estimate of the bytes that each update adds to a state.
        let per_update = if is_counter { 24 } else { 40 };
        size_of::<Self>()
            + (size_of::<State>() + per_update * self.state.seen.len()) * (1 + self.undo_log.len())
    }

    fn timer_name(_: NextRound) -> &'static str {
        text!("round")
    }
}

impl Node {
    pub(crate) fn spreads_rumours(&self) -> bool {
        self.context.settings.spread == Spread::Rumour
    }

    /// Returns whether this node calls peers: always in anti-entropy, but only while infective in
    /// rumour mongering.
    fn makes_calls(&self) -> bool {
        !self.spreads_rumours() || self.status == Status::Infective
    }

    fn start(&mut self, moment: &Moment, out: &mut Out<Self>) {
        if self.makes_calls() {
            self.await_round(true, moment, out);
        }
        if self.has_restarted {
            self.report(Cause::Restart, out);
        }
        self.make_initial_update(moment, out);
    }

    /// Makes the node's initial update, if the setting `updates` gives it one and it has not made
    /// it yet.
    ///
    /// The update belongs in the node's first step, which may be a script action at 0 ms.
    fn make_initial_update(&mut self, moment: &Moment, out: &mut Out<Self>) {
        if self.serial == 0
            && !self.has_restarted
            && self.context.id().0 < self.context.settings.updates
        {
            self.update(&Args::default(), moment, out);
        }
    }

    /// Sets the round timer for the next multiple of the period [1]. The current instant counts
    /// only if `may_be_now` is true.
    fn await_round(&self, may_be_now: bool, moment: &Moment, out: &mut Out<Self>) {
        if let Some(period) = self.context.settings.period {
            let now = moment.monotonic().unsigned_abs();
            let earliest = if may_be_now { now.max(1) } else { now + 1 };
            out.set_timer(NextRound, Span(earliest.next_multiple_of(period.0) - now));
        }
    }

    /// Starts a round by calling another node, chosen uniformly at random [1].
    fn begin_round(&self, moment: &Moment, out: &mut Out<Self>) {
        let Settings { nodes, period, .. } = self.context.settings;
        // An offset from 1 to n - 1 never selects this node itself.
        let offset = 1 + below(moment.bits(0), u64::from(nodes - 1)) as u16;
        out.record_rule(rules::CALL, Label::default());
        if let Some(period) = period {
            out.set_timer(NextRound, period);
        }
        self.call(NodeId((self.context.id().0 + offset) % nodes), out);
    }

    /// Sends `peer` the message that opens an exchange in the configured way of spreading.
    fn call(&self, peer: NodeId, out: &mut Out<Self>) {
        debug_assert!(self.makes_calls(), "only an infective node sends rumours");
        let state = Rc::clone(&self.state);
        let msg = match self.context.settings.spread {
            Spread::Push => Msg::Push(state),
            Spread::Pull => Msg::Pull,
            Spread::PushPull => Msg::PushPull(state),
            Spread::Rumour => Msg::Rumour(state),
        };
        out.send(peer, msg);
    }

    /// Merges the state that a message carries, and then replies if its kind requires it [2, 4].
    fn receive(&mut self, from: NodeId, msg: &Msg, moment: &Moment, out: &mut Out<Self>) {
        let seen_before = self.state.seen.len();
        if let Some(merged) = msg
            .state()
            .and_then(|state| self.state.merged(state, &self.context))
        {
            self.adopt(merged, Cause::Merge(from), moment, out);
        }
        match msg {
            Msg::Pull | Msg::PushPull(_) => out.send(from, Msg::Reply(Rc::clone(&self.state))),
            Msg::Rumour(_) if self.state.seen.len() == seen_before => {
                out.record_rule(rules::FEEDBACK, Label::default());
                out.send(from, Msg::Known);
            }
            // The call brought no news, so lose interest with probability 1/k.
            Msg::Known
                if self.status == Status::Infective
                    && below(moment.bits(0), self.context.settings.k.into()) == 0 =>
            {
                out.record_rule(rules::LOSE_INTEREST, Label::default());
                out.cancel_timer(NextRound);
                self.write(Rc::clone(&self.state), Status::Removed);
            }
            _ => {}
        }
    }

    /// Applies the operation that `args` describes to the local replica, under a fresh update ID.
    fn update(&mut self, args: &Args, moment: &Moment, out: &mut Out<Self>) {
        self.serial += 1;
        let id = UpdateId {
            node: self.context.id(),
            serial: self.serial,
        };
        let operation = self.context.settings.data_type.operation(args);
        let state = self.state.updated(id, operation, &self.context);
        self.adopt(state, Cause::Update(id, operation), moment, out);
    }

    /// Stores and reports a new state. If the state contains an unseen update, the node becomes
    /// infective [4].
    fn adopt(&mut self, state: State, cause: Cause, moment: &Moment, out: &mut Out<Self>) {
        debug_assert_eq!(
            state.missing_from(&self.state),
            None,
            "no update is forgotten"
        );
        let has_news = state.seen.len() > self.state.seen.len();
        if has_news && !self.makes_calls() {
            // Within one instant, script actions precede the round's calls, and messages follow them.
            self.await_round(matches!(cause, Cause::Update(..)), moment, out);
        }
        let status = if has_news {
            Status::Infective
        } else {
            self.status
        };
        self.write(state.into(), status);
        self.report(cause, out);
    }

    /// Replaces the state and status on disk, and saves the old ones in the undo log.
    fn write(&mut self, state: Rc<State>, status: Status) {
        let max_entries = UNDO_BUDGET / (state.seen.len() + 1);
        self.undo_log
            .drain(..self.undo_log.len().saturating_sub(max_entries));
        self.undo_log.push((Rc::clone(&self.state), self.status));
        (self.state, self.status) = (state, status);
    }

    /// Tells the checkers about the current state, and records the change in the trace.
    fn report(&self, cause: Cause, out: &mut Out<Self>) {
        let state = Rc::clone(&self.state);
        out.inform(&Change { state, cause });
        let stage = match cause {
            Cause::Update(..) => UPDATED,
            Cause::Merge(_) => MERGED,
            Cause::Restart => RECOVERED,
        };
        out.claim(reached(stage, self.state.label()));
    }
}
