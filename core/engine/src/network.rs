//! The network model, which tracks the faults in effect and decides the fate of each packet.
//!
//! A packet is one copy of a message, addressed to one recipient. When a fault begins, it installs
//! a rule, a partition or a queue in the [`Network`]. The simulation then calls
//! [`Network::decide_fate`] when a packet is sent, and [`Network::arrive`] when it reaches a
//! receive buffer. The `Network` also holds the faults of clocks, machines and load.
//!
//! All state is plain data, so a snapshot is a clone. Random numbers are keyed by the script
//! action, the link and the packet's number on that link, so one fault's random choices do not
//! depend on another's.
//!
//! Throughout this module, a field or parameter named `action` or `order` holds the index of an
//! action in the script.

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
    /// The sender.
    pub from: NodeId,
    /// The recipient.
    pub to: NodeId,
    /// The index of the message's kind.
    pub kind: u8,
    /// How many packets preceded this packet on the same link.
    pub count: u32,
}

/// The fate of a packet, decided when it is sent.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PacketFate {
    /// The reason why the packet is lost, or `None` if it is not lost.
    pub lost: Option<DropReason>,
    /// The delay that faults add to the packet's latency.
    pub extra: Span,
    /// How long after the packet its duplicate arrives, if the packet is duplicated.
    pub duplicate: Option<Span>,
    /// The script action that holds the packet back until that action ends, if any.
    pub held_by: Option<u32>,
    /// The random bits with which to corrupt the packet, if it is corrupted without detection.
    pub garble: Option<u64>,
}

/// The fate of a packet on arrival.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrival {
    /// The packet is delivered now.
    Delivered,
    /// The packet waits in the receive buffer until this instant.
    Waits(Time),
    /// The packet is lost.
    Lost(DropReason),
}

/// The network, clock, machine and load faults currently in effect.
#[derive(Clone, Debug)]
pub struct Network {
    seed: u64,
    /// The cached result of [`Self::is_fault_free`].
    fault_free: bool,
    /// The cached result of [`Self::buffers`].
    buffers: bool,
    /// Whether `buffers` stays set after the last buffer has ended.
    keeps_buffers: bool,
    rules: Rules,
    partitions: Vec<Partition>,
    /// The partitions that packets are checked against, oldest first. A duplicate of an older
    /// partition is dropped once it has affected a packet.
    effective_partitions: Vec<Partition>,
    queues: Vec<Queue>,
    /// The fail-silent nodes, each as (script action, node).
    silenced: Vec<(u32, NodeId)>,
    /// The paused processes, each as (script action, node).
    pauses: Vec<(u32, NodeId)>,
    /// The clock drifts, each as (script action, node, rate in parts per million).
    drifts: Vec<(u32, NodeId, i64)>,
    /// The lowest speed that any clock has had, as [`Self::speed`] gives it.
    slowest: i64,
    /// The clocks that have ever drifted or been set.
    clocks: Vec<Clock>,
    /// The slowed CPUs, each as (script action, node, speed in thousandths).
    cpu_slowdowns: Vec<(u32, NodeId, u32)>,
    /// The load spikes, each as (script action, arrival rate in thousandths).
    load_spikes: Vec<(u32, u32)>,
    /// The script actions that are causing random crashes.
    random_crashes: Vec<u32>,
    /// The script actions whose faults have not affected a message or a node yet.
    pub(crate) unused: Unused,
    /// The first node whose links faults spare, unless the sender is silenced. All later nodes are
    /// spared too. A programmable system uses this to keep its client links reliable.
    pub(crate) first_spared: NodeId,
}

impl Network {
    /// Creates a network without faults.
    #[must_use]
    pub fn new(seed: u64) -> Self {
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

    /// Returns whether no fault can affect a packet as it is sent. This is checked before every
    /// multicast.
    #[inline]
    #[must_use]
    pub const fn is_fault_free(&self) -> bool {
        self.fault_free
    }

    /// Returns whether no network, clock, machine or load fault is active.
    #[must_use]
    pub fn quiet(&self) -> bool {
        self.fault_free && self.has_normal_timing() && self.random_crashes.is_empty()
    }

    /// Returns whether any node has a finite receive buffer. This is checked before every delivery.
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

    /// Adds a partition. Several partitions may be active at once.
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

    /// Makes a node fail-silent, so that it sends nothing.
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

    /// Returns whether a script action still causes random crashes.
    #[must_use]
    pub(crate) fn causes_random_crashes(&self, action: u32) -> bool {
        self.random_crashes.contains(&action)
    }

    /// Returns the speed of a node's machine, in thousandths of its normal speed.
    #[must_use]
    pub(crate) fn cpu_speed(&self, node: NodeId) -> u64 {
        let slowdowns = self
            .cpu_slowdowns
            .iter()
            .filter(|(_, slowed, _)| *slowed == node);
        slowdowns.fold(1000, |speed, (_, _, per_mille)| {
            speed * u64::from(*per_mille) / 1000
        })
    }

    /// Returns the arrival rate of requests relative to the normal rate. The result is 0 while the
    /// clients pause.
    pub(crate) fn arrival_rate(&self) -> f64 {
        let factors = self
            .load_spikes
            .iter()
            .map(|spike| f64::from(spike.1) / 1000.0);
        factors.product()
    }

    /// Scales an inter-arrival time by the active load spikes.
    #[must_use]
    pub(crate) fn scale_inter_arrival(&self, interval: Span) -> Span {
        let apply_spike = |span: u64, (_, per_mille): &(u32, u32)| {
            (u128::from(span) * 1000 / u128::from((*per_mille).max(1))) as u64
        };
        Span(self.load_spikes.iter().fold(interval.0, apply_spike))
    }

    /// Returns whether faults spare the link between two nodes.
    fn spares(&self, from: NodeId, to: NodeId) -> bool {
        from.max(to) >= self.first_spared
    }

    /// Recomputes the cached flags that are read for every message.
    fn refresh_flags(&mut self) {
        let at = |wanted| move |queue: &Queue| queue.at == wanted;
        self.buffers = self.keeps_buffers || self.queues.iter().any(at(QueueAt::Ingress));
        let has_router_queues = self.queues.iter().any(at(QueueAt::Egress));
        self.fault_free = self.rules.is_empty()
            && self.partitions.is_empty()
            && self.silenced.is_empty()
            && !has_router_queues;
    }

    /// Decides the fate of a packet that is sent now.
    ///
    /// The packet passes its sender's router first, then the partitions, and then the link rules in
    /// the order in which they were added. If several faults would lose the packet, the first gives
    /// the reason.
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
        // Each router queue delays the packet, or drops it if the queue is full.
        for queue in self
            .queues
            .iter_mut()
            .filter(|q| q.is_at(packet.from, QueueAt::Egress))
        {
            self.unused.remove(queue.action);
            match queue.enqueue(now + fate.extra) {
                Some(departure) => fate.extra = departure.since(now),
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
                // A duplicate of an older partition cannot change a packet's fate. It was checked
                // only to learn whether it affects any packet, so it can now be dropped.
                if self.unused.remove(partition.action)
                    && self.effective_partitions[..index]
                        .iter()
                        .any(|older| older.acts_like(partition))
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

    /// Returns the first recipient in `to` whose next packet a fault may affect, or the end of the
    /// range if there is none.
    ///
    /// The sender is skipped, and must not be silenced. `count` returns the number of packets that
    /// the sender has sent to a recipient.
    #[inline(never)]
    pub(crate) fn first_affected(
        &self,
        from: NodeId,
        kind: u8,
        to: Range<u16>,
        count: impl Fn(NodeId) -> u32,
    ) -> u16 {
        let has_router_queue = self
            .queues
            .iter()
            .any(|queue| queue.is_at(from, QueueAt::Egress));
        let is_affected = |&to: &NodeId| {
            let packet = Packet {
                from,
                to,
                kind,
                count: count(to),
            };
            has_router_queue
                || self
                    .effective_partitions
                    .iter()
                    .any(|partition| partition.separates(from, to))
                || self.rules.affect(&packet)
        };
        let mut others = to.clone().map(NodeId).filter(|to| *to != from);
        others
            .find(is_affected)
            .map_or(to.end, |recipient| recipient.0)
    }

    /// Returns the length and the capacity of a node's queue at `now`. If the node has several
    /// queues, this describes the queue with the least room left.
    #[must_use]
    pub fn queue(&self, node: NodeId, at: QueueAt, now: Time) -> Option<(u64, u64)> {
        let queues = self.queues.iter().filter(|queue| queue.is_at(node, at));
        let occupancies = queues.map(|queue| queue.occupancy(now));
        occupancies.min_by_key(|(length, capacity)| capacity - length)
    }

    /// Decides the fate of a packet that arrives now. `waited` says that the packet has already
    /// passed through the receive buffer.
    pub fn arrive(&mut self, now: Time, packet: &Packet, waited: bool) -> Arrival {
        if waited || self.spares(packet.from, packet.to) {
            return Arrival::Delivered;
        }
        let mut delivery_time = now;
        let is_receive_buffer = |queue: &&mut Queue| queue.is_at(packet.to, QueueAt::Ingress);
        for queue in self.queues.iter_mut().filter(is_receive_buffer) {
            self.unused.remove(queue.action);
            match queue.enqueue(delivery_time) {
                Some(departure) => delivery_time = departure,
                None => return Arrival::Lost(DropReason::ReceiveBufferOverflow),
            }
        }
        if delivery_time > now {
            return Arrival::Waits(delivery_time);
        }
        Arrival::Delivered
    }

    /// Returns whether a partition, a link failure or total loss blocks the link from `from` to
    /// `to`.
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

    /// Returns whether there is a partition, or a link on which nothing passes.
    pub(crate) fn is_partitioned(&self) -> bool {
        !self.partitions.is_empty() || self.rules.iter().any(LinkRule::blocks_everything)
    }

    /// Returns the active link faults, oldest first. For partitions, see [`Self::side`].
    #[must_use]
    pub fn impairments(&self) -> Vec<Impairment> {
        self.rules.iter().map(LinkRule::impairment).collect()
    }

    /// Returns whether a node is fail-silent.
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

    /// Returns the minimum delay that faults add to a node's outgoing messages.
    #[must_use]
    pub fn added_delay(&self, node: NodeId) -> Span {
        let slowed = self.rules.iter().filter_map(|rule| rule.slows(node));
        slowed.fold(Span::ZERO, |sum, extra| sum + extra)
    }

    /// Returns a node's group in the newest partition that lists the node.
    #[must_use]
    pub fn side(&self, node: NodeId) -> Option<u8> {
        let newest_first = self.partitions.iter().rev();
        newest_first
            .filter_map(|partition| partition.side(node))
            .next()
    }

    /// Ends the faults of one script action.
    pub fn end_faults(&mut self, action: u32, now: Time) {
        self.keep_readings(now, |owner| owner == action);
        self.cpu_slowdowns.retain(|(owner, _, _)| *owner != action);
        self.load_spikes.retain(|(owner, _)| *owner != action);
        self.random_crashes.retain(|owner| *owner != action);
        self.rules.remove(self.seed, action);
        let partition_count = self.partitions.len();
        self.partitions
            .retain(|partition| partition.action != action);
        // A duplicate of the partition that ended may matter again, so restore the full list.
        if self.partitions.len() < partition_count {
            self.effective_partitions = self.partitions.clone();
        }
        self.queues.retain(|queue| queue.action != action);
        self.silenced.retain(|(owner, _)| *owner != action);
        self.pauses.retain(|(owner, _)| *owner != action);
        self.drifts.retain(|(owner, _, _)| *owner != action);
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
        let link_actions = rules.chain(partitions).chain(queues).chain(silenced);
        let node_actions = drifts
            .chain(pauses)
            .chain(cpu_slowdowns)
            .chain(load_spikes)
            .chain(self.random_crashes.drain(..));
        // An action may have installed several faults, so keep the list sorted and free of
        // duplicates.
        let mut ended: Vec<u32> = Vec::new();
        for action in link_actions.chain(node_actions) {
            if let Err(place) = ended.binary_search(&action) {
                ended.insert(place, action);
            }
        }
        self.refresh_flags();
        ended
    }
}

impl PacketFate {
    /// Blocks the packet at a partition or a failed link. With `hold`, the packet waits until that
    /// fault ends instead of being lost.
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
