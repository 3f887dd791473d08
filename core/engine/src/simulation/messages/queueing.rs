//! The servers' processors and uplinks, each of which serves one message at a time.
//!
//! By default, handling and sending a message take no time. A scenario can give the servers a
//! processing time or a limited bandwidth, so that a busy server becomes a bottleneck. Each such
//! device is modelled as a [`Station`] with a FIFO queue.
//!
//! A message's turn is computed when it joins the queue, as in a receive buffer or a router's
//! queue. The stations also record how long they have been busy, from which their utilisation is
//! reported.

use crate::base::time::{Span, Time};
use crate::model::protocol::NodeId;
use crate::model::sizes::Sizes;
use crate::network::{Arrival, ServerBacklog};
use crate::scenario::Scenario;
use crate::simulation::Simulation;
use crate::simulation::item::Item;
use crate::simulation::nodes::{Bodies, Nodes};
use crate::simulation::run::{Run, State};
use crate::trace::meter::Meter;
use crate::trace::waits::LinkStay;
use crate::trace::{DropReason, EventId, MessageId, NO_CAUSE};
use crate::world::{Device, Usage, World};
use std::any::Any;
use std::collections::VecDeque;

/// The processor or the uplink of one server.
#[derive(Clone, Debug, Default)]
struct Station {
    backlog: ServerBacklog,
    /// The total duration of all work that the station has accepted.
    accepted: Span,
    /// For each message, the time when it is done, its send event and its recipient. Old entries
    /// are removed lazily.
    messages: VecDeque<(Time, EventId, NodeId)>,
    /// For an uplink, the thousandths of a bit that rounding to microseconds has left unsent.
    remainder: u64,
}

impl Station {
    fn add(&mut self, now: Time, work: Span) -> Time {
        self.accepted = self.accepted + work;
        self.backlog.add(now, work)
    }

    /// Returns how long the station has worked so far, in microseconds.
    fn worked(&self, now: Time) -> u64 {
        self.accepted.0.saturating_sub(self.backlog.left(now).0)
    }

    /// Returns the index of the first message that is not done.
    fn first_pending(&self, now: Time) -> usize {
        self.messages.partition_point(|message| message.0 <= now)
    }
}

/// The stations of one kind of device, across all servers.
#[derive(Clone, Debug, Default)]
struct Stations {
    /// The station of each server. The list is empty if the device costs nothing.
    each: Vec<Station>,
    /// A pseudo-station that counts as busy while a message waits behind another at any server.
    contention: Station,
    /// The longest stay of a message so far.
    longest: Span,
}

impl Stations {
    /// Accepts a message that is ready for service at `ready`, and returns how long it waits and is
    /// served.
    fn serve(
        &mut self,
        node: NodeId,
        now: Time,
        ready: Time,
        service: Span,
        send: EventId,
        to: NodeId,
    ) -> LinkStay {
        let station = &mut self.each[node.index()];
        let done = station.add(ready, service);
        while station
            .messages
            .front()
            .is_some_and(|message| message.0 <= now)
        {
            station.messages.pop_front();
        }
        station.messages.push_back((done, send, to));
        let queue = done.since(ready) - service;
        // Extend the period of contention so that it covers this message's wait.
        let contended_for = self.contention.backlog.left(now);
        self.contention
            .add(now, queue.max(contended_for) - contended_for);
        self.longest = self.longest.max(queue + service);
        LinkStay { queue, service }
    }
}

/// The queues of a run in which messages have a cost.
#[derive(Clone, Debug)]
pub(crate) struct Queues {
    /// The stations, indexed by [`Device`].
    devices: [Stations; 2],
    sizes: Sizes,
    /// The send event and the size of the last message, cached because all its copies have the same
    /// size.
    last_size: (EventId, u64),
    bytes_sent: u64,
    meter: Meter,
}

impl Queues {
    pub(crate) fn new(scenario: &Scenario) -> Self {
        let stations = |cost: u32| Stations {
            each: vec![Station::default(); usize::from(cost > 0) * usize::from(scenario.servers())],
            ..Stations::default()
        };
        Self {
            devices: [
                stations(scenario.membership.processing),
                stations(scenario.membership.bandwidth),
            ],
            sizes: Sizes::of(scenario),
            last_size: (NO_CAUSE, 0),
            bytes_sent: 0,
            meter: Meter::default(),
        }
    }

    /// Returns how long each station has worked. For each device, the list has its contention and
    /// then its servers.
    fn busy(&self, now: Time) -> Vec<u64> {
        let mut busy = Vec::new();
        for device in &self.devices {
            busy.push(device.contention.worked(now));
            busy.extend(device.each.iter().map(|station| station.worked(now)));
        }
        busy
    }

    pub(crate) fn begin_request(&mut self, now: Time) {
        self.meter.begin(now, self.busy(now));
    }

    pub(crate) fn end_request(&mut self, now: Time, is_response: bool) {
        self.meter.end(now, is_response, self.busy(now));
    }

    /// Returns the fraction of the measured period in which a server's device was busy. Without a
    /// `node`, returns the fraction in which the device was contended at any server.
    fn utilization(&self, device: Device, node: Option<NodeId>, now: Time) -> f64 {
        let stations = &self.devices[device as usize];
        let station = node.map_or(&stations.contention, |node| &stations.each[node.index()]);
        // The index follows the layout of the list that `busy` returns.
        let index = device as usize * (1 + self.devices[0].each.len())
            + node.map_or(0, |node| 1 + node.index());
        let (from, to) = self.meter.period();
        // A measured period that has not ended yet lasts until now.
        let (end, busy) = to.map_or((now, station.worked(now)), |sample| {
            (sample.at, sample.busy[index])
        });
        let busy = busy.saturating_sub(from.busy.get(index).copied().unwrap_or(0));
        (busy as f64 / end.since(from.at).0.max(1) as f64).min(1.0)
    }

    /// Returns the approximate size of a clone in bytes.
    pub(crate) fn bytes(&self) -> usize {
        let mut bytes = 0;
        for device in &self.devices {
            for station in &device.each {
                bytes += size_of::<Station>()
                    + station.messages.len() * size_of::<(Time, EventId, NodeId)>();
            }
        }
        bytes
    }
}

impl State {
    /// Returns the stations of a device, if this node has such a device.
    fn stations(&mut self, device: Device, node: NodeId) -> Option<&mut Stations> {
        let stations = &mut self.servers.as_mut()?.devices[device as usize];
        (node.index() < stations.each.len()).then_some(stations)
    }
}

impl Run {
    /// Queues one copy of a message for its sender's uplink, and returns its stay there. A copy
    /// that a partition has held since it was sent does not queue again.
    #[inline(never)]
    pub(super) fn pass_uplink(&mut self, bodies: &dyn Bodies, body: u32, to: NodeId) -> LinkStay {
        let now = self.state.now;
        let sent = self.state.envelopes.at(body);
        let Some(queues) = self
            .state
            .servers
            .as_deref_mut()
            .filter(|_| sent.sent == now)
        else {
            return LinkStay::default();
        };
        let uplinks = &mut queues.devices[Device::Uplink as usize];
        let Some(uplink) = uplinks.each.get_mut(sent.from.index()) else {
            return LinkStay::default();
        };
        if queues.last_size.0 != sent.cause {
            queues.last_size = (sent.cause, bodies.size(body, &queues.sizes));
        }
        queues.bytes_sent = queues.bytes_sent.saturating_add(queues.last_size.1);
        // The amount is in thousandths of a bit, because 1 kbit/s sends one of those per
        // microsecond.
        let amount = queues
            .last_size
            .1
            .saturating_mul(8000)
            .saturating_add(uplink.remainder);
        let rate = u64::from(self.scenario.membership.bandwidth);
        uplink.remainder = amount % rate;
        // What would be sent after the end of any run takes no further time.
        let service = Span(amount / rate).min(Span::MAX.times(2) - uplink.backlog.left(now));
        let stay = uplinks.serve(sent.from, now, now, service, sent.cause, to);
        if self.recording {
            self.event_log.note_departure(sent.cause, to, stay);
        }
        stay
    }

    /// Queues an arriving copy for its recipient's processor. `arrival` is the result of the
    /// receive buffer, and the return value adds the time at the processor.
    pub(super) fn pass_processor(
        &mut self,
        nodes: &dyn Nodes,
        send: EventId,
        to: NodeId,
        arrival: Arrival,
    ) -> Arrival {
        let now = self.state.now;
        let was_overloaded = self.is_overloaded();
        let ready = match arrival {
            Arrival::Delivered => now,
            Arrival::Waits(until) => until,
            Arrival::Lost(_) => return arrival,
        };
        // The speed is in thousandths of the normal speed.
        let speed = self.state.network.cpu_speed(to).max(1);
        let service = Span((self.scenario.processing().0 * 1000).div_ceil(speed));
        let processors = self.state.stations(Device::Processor, to);
        let mut stay = processors.map_or_else(LinkStay::default, |processor| {
            processor.serve(to, now, ready, service, send, to)
        });
        stay.queue = stay.queue + ready.since(now);
        if self.recording {
            self.event_log
                .note_arrival(send, to, now + stay.total(), stay);
        }
        if self.is_overloaded() && !was_overloaded {
            self.notify_checkers(nodes);
        }
        if stay.service == Span::ZERO {
            return arrival;
        }
        self.state.network.use_cpu(to);
        Arrival::Waits(now + stay.total())
    }

    /// Drops the messages that a crashing server has not yet handled or not yet sent.
    pub(crate) fn drop_queued_messages(&mut self, node: NodeId) {
        let now = self.state.now;
        let mut unsent = Vec::new();
        let mut was_idle = true;
        // Empty the node's stations, and note which copies had not left its uplink yet.
        for device in Device::ALL {
            if let Some(stations) = self.state.stations(device, node) {
                let station = &mut stations.each[node.index()];
                was_idle &= station.backlog.left(now) == Span::ZERO;
                (station.accepted, station.backlog) =
                    (Span(station.worked(now)), ServerBacklog::default());
                while let Some((done, send, to)) = station.messages.pop_front() {
                    if device == Device::Uplink && done > now {
                        unsent.push((send, to));
                    }
                }
            }
        }
        if was_idle {
            return;
        }
        let is_unsent = |envelope, to| {
            let send = self.state.envelopes.at(envelope).cause;
            let from_this_send = &unsent[unsent.partition_point(|message| message.0 < send)..];
            from_this_send
                .iter()
                .take_while(|message| message.0 == send)
                .any(|message| message.1 == to)
        };
        // Turn the queue entries of those messages into losses at the current instant.
        let mut entries = self.state.queue.entries();
        for entry in &mut entries {
            let (envelope, to) = Item::parts(entry.1);
            let why = match Item::of(entry.1) {
                Item::LeaveBuffer { .. } if to == node => DropReason::Crashed as u8,
                Item::Arrive { .. } if is_unsent(envelope, to) => DropReason::Silent as u8,
                _ => continue,
            };
            *entry = (now, Item::Lose { envelope, to, why }.packed());
        }
        self.state.queue.replace(&entries);
        self.restore_order(MessageId(u64::MAX), &|from, _| from == node);
    }

    /// Returns the most that queues have added to the delay of a message so far.
    pub(crate) fn queueing_delay(&self) -> Span {
        let queues = self.state.servers.as_ref();
        queues.map_or(Span::ZERO, |queue| {
            queue.devices[0].longest + queue.devices[1].longest
        })
    }

    /// Returns whether a message has waited for a processor for longer than the checkers allow.
    pub(crate) fn is_overloaded(&self) -> bool {
        let queues = self.state.servers.as_ref();
        queues.is_some_and(|queue| {
            queue.devices[Device::Processor as usize].longest > self.scenario.queue_allowance()
        })
    }
}

impl dyn World {
    fn run(&self) -> Option<&Run> {
        Some(&(self as &dyn Any).downcast_ref::<Simulation>()?.run)
    }

    fn queues(&self) -> Option<&Queues> {
        self.run()?.state.servers.as_deref()
    }

    /// Returns the load on a server's device, or `None` if that device costs nothing.
    #[must_use]
    pub fn usage(&self, node: NodeId, device: Device) -> Option<Usage> {
        let queues = self.queues()?;
        let now = self.now();
        let station = queues.devices[device as usize].each.get(node.index())?;
        Some(Usage {
            queued: (station.messages.len() - station.first_pending(now)) as u32,
            backlog: station.backlog.left(now),
            utilization: queues.utilization(device, Some(node), now),
        })
    }

    /// Like [`Usage::utilization`], for the time in which a message waited for this device anywhere.
    pub fn contention(&self, device: Device) -> f64 {
        let share = |queues: &Queues| queues.utilization(device, None, self.now());
        self.queues().map_or(0.0, share)
    }

    /// Returns the number of bytes that servers have handed to their uplinks, or `None` if
    /// bandwidth is unlimited.
    #[must_use]
    pub fn bytes_sent(&self) -> Option<u64> {
        self.scenario().bandwidth_kbit()?;
        Some(self.queues()?.bytes_sent)
    }

    /// Returns the most that queues have added to a message's delay, and whether that exceeds what
    /// the checkers allow.
    pub(crate) fn queueing(&self) -> (Span, bool) {
        self.run().map_or((Span::ZERO, false), |run| {
            (run.queueing_delay(), run.is_overloaded())
        })
    }
}
