//! The network model: the link, clock and machine faults in effect, and the fate of each packet.
//!
//! Faults install rules here, and the simulation asks for the fate of every packet. All state is
//! plain data, so a snapshot is a clone. Random draws are keyed by the script action, the link and
//! the packet's number on that link, so one fault's draws do not depend on another's. Fields and
//! parameters named `action` or `order` hold the index of an action in the script.

use crate::base::time::{Span, Time};
use crate::network::drop_reason::DropReason;
use crate::primitives::node::NodeId;
use std::ops::Range;

mod byzantine;
mod clocks;
mod connectivity;
pub(crate) mod drop_reason;
pub mod latency;
mod links;
mod node_action;
mod partitions;
mod pauses;
mod queues;
mod rules;
mod unused;

pub use byzantine::{ByzantineAct, ByzantinePlan, ByzantineRule};
use clocks::Clock;
pub(crate) use clocks::TRUE_SPEED;
pub use links::{Impairment, LinkFaultKind};
pub(crate) use links::{LinkEffect, LinkRule, Tail};
pub use node_action::{MessagePattern, NodeAction, Tampering};
pub use partitions::Partition;
pub(crate) use queues::ServerBacklog;
pub use queues::{Queue, QueueAt};
use rules::Rules;
use unused::Unused;

/// A packet whose fate is to be decided.
#[derive(Clone, Copy, Debug)]
pub struct Packet {
    /// Sender.
    pub from: NodeId,
    /// Recipient.
    pub to: NodeId,
    /// Index of its kind.
    pub kind: u8,
    /// How many packets preceded it on this link.
    pub count: u32,
}

/// The fate of a packet, decided when it is sent.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PacketFate {
    /// Why it is lost, if it is.
    pub lost: Option<DropReason>,
    /// Its added delay.
    pub extra: Span,
    /// If it is duplicated, the duplicate's further delay.
    pub duplicate: Option<Span>,
    /// The script action that holds it until that action ends, if any.
    pub held_by: Option<u32>,
    /// Random bits to corrupt it with, if it is corrupted undetected.
    pub garble: Option<u64>,
}

/// The fate of a packet on arrival.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrival {
    /// It is delivered now.
    Delivered,
    /// It waits in the receive buffer until this instant.
    Waits(Time),
    /// It is lost.
    Lost(DropReason),
}

/// The network, clock, machine and load faults currently in effect.
#[derive(Clone, Debug)]
pub struct Network {
    seed: u64,
    fault_free: bool,
    buffers: bool,
    /// Whether `buffers` stays set after the last buffer has ended.
    keeps_buffers: bool,
    rules: Rules,
    partitions: Vec<Partition>,
    /// The partitions that packets are checked against, oldest first. A duplicate of an older
    /// partition is dropped once it has affected a packet.
    effective_partitions: Vec<Partition>,
    queues: Vec<Queue>,
    /// Fail-silent nodes: script action and node.
    silenced: Vec<(u32, NodeId)>,
    /// Paused processes: script action and node.
    pauses: Vec<(u32, NodeId)>,
    /// Clock drifts: script action, node, and rate in parts per million.
    drifts: Vec<(u32, NodeId, i64)>,
    /// The lowest speed that any clock has had, as [`Self::speed`] gives it.
    slowest: i64,
    /// The clocks that have ever drifted or been set.
    clocks: Vec<Clock>,
    /// Slow CPUs: script action, node, and speed in thousandths.
    cpu_slowdowns: Vec<(u32, NodeId, u32)>,
    /// Load spikes: script action, and arrival rate in thousandths.
    load_spikes: Vec<(u32, u32)>,
    /// The script actions that are causing random crashes.
    random_crashes: Vec<u32>,
    /// The script actions whose faults have not affected a message or a node yet.
    pub(crate) unused: Unused,
    /// Faults spare the links of this node and all later ones, unless the sender is silenced.
    pub(crate) first_spared: NodeId,
}

impl Network {
    /// A network without faults.
    #[must_use]
    pub fn new(seed: u64, _replicas: u16, _nodes: u16) -> Self {
        Self {
            seed,
            fault_free: true,
            buffers: false,
            keeps_buffers: false,
            rules: Rules::default(),
            partitions: Vec::new(),
            effective_partitions: Vec::new(),
            queues: Vec::new(),
            silenced: Vec::new(),
            pauses: Vec::new(),
            drifts: Vec::new(),
            slowest: TRUE_SPEED,
            clocks: Vec::new(),
            cpu_slowdowns: Vec::new(),
            load_spikes: Vec::new(),
            random_crashes: Vec::new(),
            unused: Unused::default(),
            first_spared: NodeId(u16::MAX),
        }
    }

    /// Whether no fault can affect a packet as it is sent; checked before every multicast.
    #[inline]
    #[must_use]
    pub const fn is_fault_free(&self) -> bool {
        self.fault_free
    }

    /// Whether no network, clock, machine or load fault is active.
    #[must_use]
    pub fn quiet(&self) -> bool {
        self.fault_free && self.has_normal_timing() && self.random_crashes.is_empty()
    }

    /// Whether any node has a finite receive buffer; checked before every delivery.
    #[inline]
    #[must_use]
    pub const fn buffers(&self) -> bool {
        self.buffers
    }

    /// Keeps [`Self::buffers`] true without a buffer fault, so that arrivals can wait for a
    /// processor, or behind buffered messages.
    pub(crate) const fn keep_buffers(&mut self) {
        (self.keeps_buffers, self.buffers) = (true, true);
    }

    /// Adds a link rule.
    pub(crate) fn add_link_rule(&mut self, rule: LinkRule) {
        self.unused.add(rule.action);
        self.rules.add(self.seed, rule);
        self.refresh_flags();
    }

    /// Adds a partition; several may be active at once.
    pub fn add_partition(&mut self, partition: Partition) {
        self.unused.add(partition.action);
        self.effective_partitions.push(partition.clone());
        self.partitions.push(partition);
        self.refresh_flags();
    }

    /// Gives a node a finite queue.
    pub(crate) fn add_queue(&mut self, queue: Queue) {
        self.unused.add(queue.action);
        self.queues.push(queue);
        self.refresh_flags();
    }

    /// Makes a node fail-silent: it sends nothing.
    pub fn silence(&mut self, action: u32, node: NodeId) {
        self.unused.add(action);
        self.silenced.push((action, node));
        self.refresh_flags();
    }

    /// Scales a machine's speed by `per_mille` thousandths.
    pub(crate) fn slow_cpu(&mut self, action: u32, node: NodeId, per_mille: u32) {
        self.unused.add(action);
        self.cpu_slowdowns.push((action, node, per_mille));
    }

    /// Notes that a node computes, so that whatever slows its CPU has had an effect.
    pub(crate) fn use_cpu(&mut self, node: NodeId) {
        for &(action, slowed, per_mille) in &self.cpu_slowdowns {
            if slowed == node && per_mille < 1000 {
                self.unused.remove(action);
            }
        }
    }

    /// Scales the arrival rate of requests by `per_mille` thousandths.
    pub(crate) fn add_load_spike(&mut self, action: u32, per_mille: u32) {
        self.load_spikes.push((action, per_mille));
    }

    /// Enables random crashes until the script action ends.
    pub(crate) fn enable_random_crashes(&mut self, action: u32) {
        self.unused.add(action);
        self.random_crashes.push(action);
    }

    /// Whether a script action still causes random crashes.
    #[must_use]
    pub(crate) fn causes_random_crashes(&self, action: u32) -> bool {
        self.random_crashes.contains(&action)
    }

    /// The speed of a node's machine, in thousandths of its normal speed.
    #[must_use]
    pub(crate) fn cpu_speed(&self, node: NodeId) -> u64 {
        let own = self.cpu_slowdowns.iter().filter(|(_, who, _)| *who == node);
        own.fold(1000, |speed, (_, _, per_mille)| {
            speed * u64::from(*per_mille) / 1000
        })
    }

    /// The arrival rate of requests, relative to the normal one; 0 while the clients pause.
    pub(crate) fn arrival_rate(&self) -> f64 {
        let factors = self.load_spikes.iter().map(|it| f64::from(it.1) / 1000.0);
        factors.product()
    }

    /// Scales an inter-arrival time by the active load spikes.
    #[must_use]
    pub(crate) fn scale_inter_arrival(&self, distance: Span) -> Span {
        let shorter = |span: u64, (_, per_mille): &(u32, u32)| {
            (u128::from(span) * 1000 / u128::from((*per_mille).max(1))) as u64
        };
        Span(self.load_spikes.iter().fold(distance.0, shorter))
    }

    fn spares(&self, from: NodeId, to: NodeId) -> bool {
        from.max(to) >= self.first_spared
    }

    /// Recomputes the cached flags that are read for every message.
    fn refresh_flags(&mut self) {
        let at = |wanted| move |queue: &Queue| queue.at == wanted;
        self.buffers = self.keeps_buffers || self.queues.iter().any(at(QueueAt::Ingress));
        let leaving = self.queues.iter().any(at(QueueAt::Egress));
        self.fault_free = self.rules.is_empty()
            && self.partitions.is_empty()
            && self.silenced.is_empty()
            && !leaving;
    }

    /// Decides the fate of a packet that is sent now.
    ///
    /// It passes its sender's router first, then partitions, then link rules in the order in which
    /// they were added; the first loss decides.
    pub fn decide_fate(&mut self, now: Time, packet: &Packet) -> PacketFate {
        let mut fate = PacketFate::default();
        if self.silent(packet.from) {
            self.silenced_message(packet.from);
            fate.lost = Some(DropReason::Silent);
            return fate;
        }
        if self.spares(packet.from, packet.to) {
            return fate;
        }
        for queue in self
            .queues
            .iter_mut()
            .filter(|q| q.is_at(packet.from, QueueAt::Egress))
        {
            self.unused.remove(queue.action);
            match queue.enqueue(now + fate.extra) {
                Some(out) => fate.extra = out.since(now),
                None => {
                    fate.lost = Some(DropReason::RouterQueueOverflow);
                    return fate;
                }
            }
        }
        let mut index = 0;
        while let Some(partition) = self.effective_partitions.get(index) {
            if partition.separates(packet.from, packet.to) {
                fate.cut_off(partition.action, partition.hold);
                if self.unused.remove(partition.action)
                    && self.effective_partitions[..index]
                        .iter()
                        .any(|it| it.acts_like(partition))
                {
                    self.effective_partitions.remove(index);
                    continue;
                }
            }
            index += 1;
        }
        self.rules.apply(packet, &mut fate, &mut self.unused);
        fate
    }

    /// The first recipient in `to` whose next packet a fault may affect, or the end of the range.
    /// The sender is skipped and must not be silenced; `count` gives the number of packets that it
    /// has sent to each recipient.
    #[inline(never)]
    pub(crate) fn first_affected(
        &self,
        from: NodeId,
        kind: u8,
        to: Range<u16>,
        count: impl Fn(NodeId) -> u32,
    ) -> u16 {
        let queued = self
            .queues
            .iter()
            .any(|queue| queue.is_at(from, QueueAt::Egress));
        let touched = |&to: &NodeId| {
            let packet = Packet {
                from,
                to,
                kind,
                count: count(to),
            };
            queued
                || self
                    .effective_partitions
                    .iter()
                    .any(|partition| partition.separates(from, to))
                || self.rules.affect(&packet)
        };
        let mut others = to.clone().map(NodeId).filter(|to| *to != from);
        others.find(touched).map_or(to.end, |first| first.0)
    }

    /// The length and capacity of a node's queue at `now`; of several queues, the fullest.
    #[must_use]
    pub fn queue(&self, node: NodeId, at: QueueAt, now: Time) -> Option<(u64, u64)> {
        let own = self.queues.iter().filter(|queue| queue.is_at(node, at));
        let held = own.map(|queue| queue.occupancy(now));
        held.min_by_key(|(inside, capacity)| capacity - inside)
    }

    /// Decides the fate of a packet that arrives now; `waited` if it comes out of the buffer.
    pub fn arrive(&mut self, now: Time, packet: &Packet, waited: bool) -> Arrival {
        if waited || self.spares(packet.from, packet.to) {
            return Arrival::Delivered;
        }
        let mut until = now;
        let inward = |queue: &&mut Queue| queue.is_at(packet.to, QueueAt::Ingress);
        for queue in self.queues.iter_mut().filter(inward) {
            self.unused.remove(queue.action);
            match queue.enqueue(until) {
                Some(out) => until = out,
                None => return Arrival::Lost(DropReason::ReceiveBufferOverflow),
            }
        }
        if until > now {
            return Arrival::Waits(until);
        }
        Arrival::Delivered
    }

    /// Whether a partition, a link failure or total loss blocks the link from `from` to `to`.
    #[must_use]
    pub fn severed(&self, from: NodeId, to: NodeId) -> bool {
        if self.spares(from, to) {
            return false;
        }
        self.partitions
            .iter()
            .any(|partition| partition.separates(from, to))
            || self.rules.iter().any(|rule| rule.severs(from, to))
    }

    /// Whether there is a partition, or a link on which nothing passes.
    pub(crate) fn is_partitioned(&self) -> bool {
        !self.partitions.is_empty() || self.rules.iter().any(LinkRule::blocks_everything)
    }

    /// The active link faults, oldest first; for partitions see [`Self::side`].
    #[must_use]
    pub fn impairments(&self) -> Vec<Impairment> {
        self.rules.iter().map(LinkRule::impairment).collect()
    }

    /// Whether a node is fail-silent.
    #[must_use]
    pub fn silent(&self, node: NodeId) -> bool {
        self.silenced.iter().any(|(_, who)| *who == node)
    }

    /// Notes that a fail-silent node would have sent a message.
    pub(crate) fn silenced_message(&mut self, node: NodeId) {
        for (action, _) in self.silenced.iter().filter(|(_, who)| *who == node) {
            self.unused.remove(*action);
        }
    }

    /// The minimum delay added to a node's outgoing messages.
    #[must_use]
    pub fn added_delay(&self, node: NodeId) -> Span {
        let slowed = self.rules.iter().filter_map(|rule| rule.slows(node));
        slowed.fold(Span::ZERO, |sum, extra| sum + extra)
    }

    /// A node's group in the newest partition that lists it.
    #[must_use]
    pub fn side(&self, node: NodeId) -> Option<u8> {
        let newest_first = self.partitions.iter().rev();
        newest_first
            .filter_map(|partition| partition.side(node))
            .next()
    }

    /// Ends the faults of one script action.
    pub fn end_faults(&mut self, action: u32, now: Time) {
        self.keep_readings(now, |by| by == action);
        self.cpu_slowdowns.retain(|(by, _, _)| *by != action);
        self.load_spikes.retain(|(by, _)| *by != action);
        self.random_crashes.retain(|by| *by != action);
        self.rules.remove(self.seed, action);
        let before = self.partitions.len();
        self.partitions
            .retain(|partition| partition.action != action);
        if self.partitions.len() < before {
            self.effective_partitions = self.partitions.clone();
        }
        self.queues.retain(|queue| queue.action != action);
        self.silenced.retain(|(by, _)| *by != action);
        self.pauses.retain(|(by, _)| *by != action);
        self.drifts.retain(|(by, _, _)| *by != action);
        self.update_slowest();
        self.refresh_flags();
    }

    /// Ends all ongoing faults, and returns the indices of their script actions, ascending.
    pub fn heal(&mut self, now: Time) -> Vec<u32> {
        self.keep_readings(now, |_| true);
        let rules = std::mem::take(&mut self.rules);
        let rules = rules.iter().map(|rule| rule.action);
        self.effective_partitions.clear();
        let partitions = self.partitions.drain(..).map(|partition| partition.action);
        let queues = self.queues.drain(..).map(|queue| queue.action);
        let silenced = self.silenced.drain(..).map(|(action, _)| action);
        let pauses = self.pauses.drain(..).map(|(action, _)| action);
        let drifts = self.drifts.drain(..).map(|(action, _, _)| action);
        let cpu_slowdowns = self.cpu_slowdowns.drain(..).map(|(action, _, _)| action);
        let load_spikes = self.load_spikes.drain(..).map(|(action, _)| action);
        let between = rules.chain(partitions).chain(queues).chain(silenced);
        let within = drifts
            .chain(pauses)
            .chain(cpu_slowdowns)
            .chain(load_spikes)
            .chain(self.random_crashes.drain(..));
        let mut ended: Vec<u32> = Vec::new();
        for action in between.chain(within) {
            if let Err(place) = ended.binary_search(&action) {
                ended.insert(place, action);
            }
        }
        self.refresh_flags();
        ended
    }
}

impl PacketFate {
    /// Blocks the packet at a partition or failed link; with `hold` it waits until that fault ends.
    const fn cut_off(&mut self, action: u32, hold: bool) {
        if hold && self.held_by.is_none() {
            self.held_by = Some(action);
        } else if !hold && self.lost.is_none() {
            self.lost = Some(DropReason::Partition);
        }
    }
}

#[cfg(test)]
mod tests;
