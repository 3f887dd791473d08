//! The state machine of a node that transfers money and takes part in snapshots.
//!
//! In the Chandy-Lamport algorithm, a node records its balance when it starts a snapshot or
//! receives the first marker, and at once sends a marker on every outgoing channel. It then records
//! the transfers that arrive on each incoming channel until that channel's marker comes. These
//! transfers are the money that was in flight.
//!
//! The naive algorithm only asks every node to record its balance, and so can miscount. Several
//! snapshots can run at once, each under its own ID.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/snapshot.md`.

use super::message::{label, receipt_label};
use super::spec::settings;
use super::{Msg, SPEC, Settings, flaw, rules, stage};
use crate::spec::stages::index::{COMPLETE, IN_CHANNEL, RECEIVED, RECORDED};
use litemap::LiteMap;
use quorumscope_engine::base::rng::below;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::drawing::stage::{MainValue, Observer, Staging};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    DiskState, Input, Moment, NodeContext, NodeDetails, NodeId, NodeSummary, Out, Protocol, To,
    counted,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::shared::disk::Disk;
use quorumscope_engine::shared::stages::reached;
use quorumscope_engine::{skips, text};
use std::rc::Rc;

/// The delay of the bug [`flaw::LATE_MARKER`].
const LATE: Span = Span::from_ms(20);
/// The key of the balance on disk.
const BALANCE: u32 = 0;

/// A node's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Timer {
    /// Sends the node's next automatic transfer.
    Transfer,
    /// Initiates the snapshot that the settings schedule.
    Snapshot,
    /// With the bug `LATE_MARKER`, sends the delayed markers of the snapshot with this ID.
    Marker(u32),
}

/// What a node has recorded for one snapshot.
#[derive(Clone, Debug)]
pub(super) struct Recording {
    pub(super) balance: u64,
    /// The amounts recorded on each incoming channel, indexed by sender.
    pub(super) channels: Vec<Vec<u64>>,
    /// A bit set of the senders whose marker has not arrived yet.
    open: u32,
}

impl Recording {
    pub(super) const fn is_open(&self, from: NodeId) -> bool {
        self.open >> from.0 & 1 == 1
    }

    pub(super) const fn is_complete(&self) -> bool {
        self.open == 0
    }
}

/// A node with a bank account.
#[derive(Clone, Debug)]
pub struct Node {
    pub(super) context: NodeContext<Rc<Settings>>,
    disk: Disk<u64>,
    /// The state that this node has recorded, by snapshot ID.
    pub(super) recordings: LiteMap<u32, Rc<Recording>>,
    /// The IDs of the snapshots for which this node is still recording a channel.
    pub(super) incomplete: Vec<u32>,
    /// The number of transfers that this node has sent.
    sent: u64,
    /// The number of automatic transfers still to come.
    left: u32,
}

impl Protocol for Node {
    type Msg = Msg;
    type Timer = Timer;
    type Settings = Rc<Settings>;
    const SPEC: &'static Spec = SPEC;
    const MAIN_VALUE: fn(&Observer<'_, Self>, NodeId) -> Option<MainValue> =
        |run, node| Some(stage::main_value(run, node));
    const STAGING: Staging<Self> = stage::STAGING;
    const CONCLUSION: fn(&Observer<'_, Self>) -> Option<String> = stage::conclusion::conclusion;

    fn settings(args: &Args, membership: &Membership) -> Rc<Settings> {
        settings::read(args, membership).into()
    }

    fn new(context: NodeContext<Rc<Settings>>) -> Self {
        Self {
            disk: Disk::new(),
            recordings: LiteMap::new(),
            incomplete: Vec::new(),
            sent: 0,
            left: context.settings.transfers,
            context,
        }
    }

    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        match input {
            Input::Start => self.start(moment, out),
            Input::Timer(Timer::Transfer) => {
                self.left -= 1;
                // The amount is random, from 1 to 10.
                self.transfer(
                    self.any_neighbour(moment.bits(1)),
                    1 + below(moment.bits(2), 10),
                    out,
                );
                self.schedule(moment, out);
            }
            Input::Timer(Timer::Snapshot) => self.initiate(1, out),
            Input::Timer(Timer::Marker(id)) => self.send_markers(id, out),
            Input::Message { from, msg } => match *msg {
                Msg::Transfer { amount, serial } => self.credit(from.sender(), amount, serial, out),
                Msg::Marker(id) => self.receive_marker(from.sender(), id, out),
                Msg::Record(id) if !self.recordings.contains_key(&id) => self.record(id, out),
                Msg::Record(_) => {}
            },
            _ => {}
        }
    }

    fn perform(&mut self, _: &str, args: &Args, _: &Moment, out: &mut Out<Self>) {
        // The action `transfer` has a recipient and an amount, and the action `snapshot` has
        // neither.
        match args.node("to").zip(args.number("amount")) {
            Some((to, amount)) => self.transfer(to, amount.unsigned_abs(), out),
            None => self.initiate(args.number("id").unwrap_or(1) as u32, out),
        }
    }

    /// Returns the node after a restart. A stale disk loses the latest balance changes, and an
    /// empty disk also loses the recorded snapshots.
    fn rebooted(&self, kept: DiskState) -> Self {
        let mut node = self.clone();
        node.disk = self.disk.rebooted(kept).0;
        if kept == DiskState::Nothing {
            (node.recordings, node.incomplete) = Default::default();
        }
        node
    }

    fn sketch(&self) -> NodeSummary {
        NodeSummary {
            phase: if self.incomplete.is_empty() {
                text!("idle")
            } else {
                text!("recording")
            },
            done: (self.recordings.len() - self.incomplete.len()) as u64,
            state: self.balance(),
            ..NodeSummary::default()
        }
    }

    fn details(&self) -> NodeDetails {
        NodeDetails {
            summary: self.sketch(),
            facts: vec![
                counted(text!("balance"), self.balance()),
                counted(text!("transfers sent"), self.sent),
            ],
            ..NodeDetails::default()
        }
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Transfer => text!("next transfer"),
            Timer::Snapshot => text!("snapshot"),
            Timer::Marker(_) => text!("marker"),
        }
    }
}

impl Node {
    pub(super) fn balance(&self) -> u64 {
        let initial = || self.context.settings.balances[self.context.id().index()];
        self.disk.get(BALANCE).unwrap_or_else(initial)
    }

    /// Returns the nodes that have a channel to this node.
    pub(super) fn senders(&self) -> impl Iterator<Item = NodeId> {
        let nodes = (0..self.context.membership.total()).map(NodeId);
        let topology = &self.context.settings.topology;
        nodes.filter(|from| topology.has_channel(*from, self.context.id()))
    }

    /// Returns the nodes to which this node has a channel.
    fn recipients(&self) -> &[NodeId] {
        self.context.settings.topology.recipients(self.context.id())
    }

    /// Schedules the first automatic transfer, and at node 0 the automatic snapshot, unless its
    /// time has passed.
    fn start(&self, moment: &Moment, out: &mut Out<Self>) {
        self.schedule(moment, out);
        let due = self
            .context
            .settings
            .snapshot_at
            .filter(|_| self.context.id() == NodeId(0));
        // After a restart, the time may have passed, and then the subtraction gives `None`.
        if let Some(wait) = due.and_then(|at| at.0.checked_sub(moment.monotonic().unsigned_abs())) {
            out.set_timer(Timer::Snapshot, Span(wait));
        }
    }

    fn schedule(&self, moment: &Moment, out: &mut Out<Self>) {
        if self.left > 0 {
            let longest = self.context.settings.gap.times(2);
            out.set_timer(Timer::Transfer, moment.between(Span::ZERO, longest, 0));
        }
    }

    /// Picks the recipient of an outgoing channel, using the random `bits`.
    fn any_neighbour(&self, bits: u64) -> NodeId {
        let recipients = self.recipients();
        let chosen = recipients.get(below(bits, recipients.len() as u64) as usize);
        chosen.copied().unwrap_or(self.context.id())
    }

    /// Sends `amount` to `to`, unless there is no such channel or the balance is too low [1].
    fn transfer(&mut self, to: NodeId, amount: u64, out: &mut Out<Self>) {
        if !self.recipients().contains(&to) {
            return out.record_rule(rules::NO_CHANNEL, label(0, amount, 0));
        }
        let Some(new_balance) = self.balance().checked_sub(amount) else {
            return out.record_rule(rules::OVERDRAWN, label(0, amount, 0));
        };
        self.disk.put(BALANCE, Some(new_balance));
        self.sent += 1;
        let serial = self.sent;
        out.send(to, Msg::Transfer { amount, serial });
    }

    /// Adds a received transfer to the balance, and to each snapshot that is still recording its
    /// channel [1, 5].
    fn credit(&mut self, from: NodeId, amount: u64, serial: u64, out: &mut Out<Self>) {
        self.disk.put(BALANCE, Some(self.balance() + amount));
        out.claim(reached(RECEIVED, receipt_label(from, amount, serial)));
        for id in &self.incomplete {
            if let Some(recording) = self.recordings.get_mut(id)
                && recording.is_open(from)
                && !skips!(self.context, flaw::NO_CHANNEL_STATE, [from, amount])
            {
                Rc::make_mut(recording).channels[from.index()].push(amount);
                out.claim(reached(IN_CHANNEL, label(*id, amount, serial)));
            }
        }
    }

    /// Starts snapshot `id`, unless this node has already recorded its state for it [2, 7].
    fn initiate(&mut self, id: u32, out: &mut Out<Self>) {
        if self.recordings.contains_key(&id) {
            return;
        }
        out.record_rule(rules::INITIATE, label(id, 0, 0));
        self.record(id, out);
        if self.context.settings.is_naive {
            out.multicast(Msg::Record(id));
        }
    }

    /// Records the balance, and sends the markers before any other message [3, 7].
    fn record(&mut self, id: u32, out: &mut Out<Self>) {
        debug_assert!(
            !self.recordings.contains_key(&id),
            "a node records its state once per snapshot"
        );
        let is_naive = self.context.settings.is_naive;
        // The naive algorithm records no channels.
        let senders = self.senders().filter(|_| !is_naive);
        let recording = Recording {
            balance: self.balance(),
            channels: vec![Vec::new(); self.context.membership.total().into()],
            open: senders.fold(0, |open, from| open | 1 << from.0),
        };
        out.claim(reached(RECORDED, label(id, recording.balance, self.sent)));
        self.recordings.insert(id, Rc::new(recording));
        if is_naive {
            return out.claim(reached(COMPLETE, label(id, 0, 0)));
        }
        debug_assert!(
            !self.incomplete.contains(&id),
            "channel recording starts once per snapshot"
        );
        self.incomplete.push(id);
        let is_late = skips!(
            self.context,
            flaw::LATE_MARKER,
            [balance = self.balance(), delay = LATE]
        );
        if is_late {
            out.set_timer(Timer::Marker(id), LATE);
        } else {
            self.send_markers(id, out);
        }
    }

    /// Sends a marker of snapshot `id` on every outgoing channel.
    fn send_markers(&self, id: u32, out: &mut Out<Self>) {
        debug_assert!(
            self.recordings.contains_key(&id),
            "a node records its state before it sends markers"
        );
        let recipients = self.recipients();
        let marker = Msg::Marker(id);
        if self.context.settings.is_ring {
            recipients.iter().for_each(|to| out.send(*to, marker));
        } else if recipients.len() + 1 == usize::from(self.context.membership.total()) {
            out.multicast(marker);
        } else {
            out.send_to(To::These(recipients.into()), marker);
        }
    }

    /// Handles a marker: records the node's state if it is the snapshot's first, and stops
    /// recording the sender's channel [4, 5, 6].
    fn receive_marker(&mut self, from: NodeId, id: u32, out: &mut Out<Self>) {
        match self.recordings.get(&id) {
            None => {
                out.record_rule(rules::FIRST_MARKER, label(id, 0, 0));
                self.record(id, out);
            }
            Some(recording) if recording.is_open(from) => {
                debug_assert!(
                    self.incomplete.contains(&id),
                    "a snapshot with an open channel is incomplete"
                );
                out.record_rule(rules::LATER_MARKER, label(id, 0, 0));
            }
            Some(_) => return,
        }
        if let Some(recording) = self.recordings.get_mut(&id).map(Rc::make_mut) {
            recording.open &= !(1 << from.0);
            if recording.is_complete() {
                self.incomplete.retain(|other| *other != id);
                out.claim(reached(COMPLETE, label(id, 0, 0)));
            }
        }
    }
}
