//! The model of CPUs and disks, on which nodes do timed work.
//!
//! A step of a node takes no time. To model a computation or a disk access, the node submits a
//! piece of work to its machine, and gets `Input::Done` when the piece completes. Pieces queue for
//! a core or for the disk, first come, first served.
//!
//! Script actions may change a machine's speed while it works, and the remainder of each piece is
//! then rescheduled. The old completion entry stays in the event queue, where its serial number
//! marks it as stale. During a pause the speed is zero, and no completion is scheduled. A crash
//! loses all queued and running work.

use super::{Nodes, StepInput, TwinId};
use crate::base::time::{Span, Time};
use crate::model::protocol::{NodeId, Resource};
use crate::simulation::Simulation;
use crate::simulation::counters::Tag;
use crate::simulation::item::Item;
use crate::simulation::run::Run;
use crate::trace::{EventId, EventKind};
use crate::world::World;
use std::any::Any;
use std::collections::VecDeque;
use std::rc::Rc;

/// The work of all machines. This is empty if no node submits any work.
#[derive(Clone, Debug, Default)]
pub(crate) struct Machines {
    /// The machine of each node. Snapshots share the machines that have not changed.
    of: Vec<Option<Rc<Resources>>>,
    /// Work item IDs that are free for reuse.
    free: Vec<u32>,
    /// How many work item IDs have been allocated.
    numbers: u32,
    /// The serial number of the latest completion entry in the event queue.
    serial: u32,
}

/// The cores and the disk of one machine.
#[derive(Clone, Debug)]
struct Resources {
    /// The machine's own speed, in thousandths of the standard speed.
    speed: u64,
    cores: WorkQueue,
    disk: WorkQueue,
}

/// The running and waiting work items of one resource.
#[derive(Clone, Debug)]
struct WorkQueue {
    /// How many work items can run at once.
    capacity: usize,
    running: Vec<RunningWork>,
    waiting: VecDeque<WorkItem>,
}

/// A piece of work.
#[derive(Clone, Copy, Debug)]
struct WorkItem {
    number: u32,
    /// The twin of an equivocating node that submitted the work (see `TwinId`), or 0 for any other
    /// node.
    twin: u8,
    name: &'static str,
    /// The remaining work, in thousandths of a microsecond at the standard speed.
    left: u64,
    /// The event that submitted or started the work.
    cause: EventId,
}

/// A work item that is running.
#[derive(Clone, Copy, Debug)]
struct RunningWork {
    piece: WorkItem,
    /// The instant since which the item has run at `speed`.
    since: Time,
    speed: u64,
    /// The serial number of the item's completion entry. Any other entry for the item is stale.
    serial: u32,
}

/// Returns how many of these work items have a completion entry in the event queue.
fn scheduled<'a>(pieces: impl Iterator<Item = &'a RunningWork>) -> usize {
    pieces.filter(|running| running.speed > 0).count()
}

impl WorkQueue {
    const fn new(capacity: usize) -> Self {
        Self {
            capacity,
            running: Vec::new(),
            waiting: VecDeque::new(),
        }
    }
}

impl Resources {
    fn queue(&mut self, on: Resource) -> &mut WorkQueue {
        match on {
            Resource::Core => &mut self.cores,
            Resource::Disk => &mut self.disk,
        }
    }

    fn running(&self) -> impl Iterator<Item = &RunningWork> {
        self.cores.running.iter().chain(&self.disk.running)
    }
}

impl Machines {
    fn resources(&self, node: NodeId) -> Option<&Resources> {
        self.of.get(node.index())?.as_deref()
    }

    fn resources_mut(&mut self, node: NodeId) -> Option<&mut Resources> {
        self.of.get_mut(node.index())?.as_mut().map(Rc::make_mut)
    }

    /// Returns whether the completion entry with this serial number is still valid.
    pub(crate) fn awaits(&self, node: NodeId, serial: u32) -> bool {
        let resources = self.resources(node);
        resources
            .is_some_and(|resources| resources.running().any(|running| running.serial == serial))
    }

    /// Returns how many work items are running on a node's machine, and how many are queued.
    pub(crate) fn load(&self, node: NodeId) -> (u32, u32) {
        let Some(resources) = self.resources(node) else {
            return (0, 0);
        };
        let waiting = resources.cores.waiting.len() + resources.disk.waiting.len();
        (resources.running().count() as u32, waiting as u32)
    }

    /// Returns the work items on a node's cores, oldest first. Each comes with its number, and its
    /// remaining time at the standard speed.
    pub(super) fn on_cores(&self, node: NodeId, now: Time) -> impl Iterator<Item = (u32, Span)> {
        let items = self
            .resources(node)
            .map_or(&[][..], |machine| &machine.cores.running);
        items.iter().map(move |running| {
            let work_done = now.since(running.since).0.saturating_mul(running.speed);
            (
                running.piece.number,
                Span(running.piece.left.saturating_sub(work_done) / 1000),
            )
        })
    }

    fn next_number(&mut self) -> u32 {
        self.free.pop().unwrap_or_else(|| {
            self.numbers += 1;
            self.numbers - 1
        })
    }
}

impl dyn World {
    /// Returns a node's current CPU speed under faults, in thousandths of its normal speed.
    pub fn cpu_per_mille(&self, node: NodeId) -> u64 {
        let simulation = (self as &dyn Any).downcast_ref::<Simulation>();
        simulation.map_or(1000, |simulation| {
            simulation.run.state.network.cpu_speed(node)
        })
    }

    /// Returns the remaining time, at the standard speed, of the oldest work item that is running
    /// on a node's CPU.
    pub fn work_left(&self, node: NodeId) -> Span {
        let simulation = (self as &dyn Any).downcast_ref::<Simulation>();
        let oldest = simulation.and_then(|simulation| {
            simulation
                .run
                .state
                .machines
                .on_cores(node, self.now())
                .next()
        });
        oldest.map_or(Span::ZERO, |(_, left)| left)
    }
}

impl Run {
    /// Submits a piece of work to a node's machine, and returns the piece's number.
    pub(crate) fn work(
        &mut self,
        who: TwinId,
        name: &'static str,
        span: Span,
        on: Resource,
        cause: EventId,
    ) -> u32 {
        let (node, twin) = who;
        let scenario = &self.scenario;
        let machines = &mut self.state.machines;
        let number = machines.next_number();
        if machines.of.is_empty() {
            machines.of = vec![None; self.state.nodes.len()];
        }
        // A machine is created when its node first submits work.
        let resources = machines.of[node.index()].get_or_insert_with(|| {
            let machine = (scenario.spec.machine)(scenario, node);
            Rc::new(Resources {
                speed: machine.speed_per_mille.into(),
                cores: WorkQueue::new(machine.cores.max(1).into()),
                disk: WorkQueue::new(1),
            })
        });
        Rc::make_mut(resources)
            .queue(on)
            .waiting
            .push_back(WorkItem {
                number,
                twin,
                name,
                left: span.0.saturating_mul(1000),
                cause,
            });
        self.begin_work(node, on);
        number
    }

    /// Starts waiting work items while the resource has free capacity.
    fn begin_work(&mut self, node: NodeId, on: Resource) {
        loop {
            let speed = self.speed_of(node);
            let Some(resources) = self.state.machines.resources_mut(node) else {
                return;
            };
            let queue = resources.queue(on);
            if queue.running.len() >= queue.capacity {
                return;
            }
            let Some(mut piece) = queue.waiting.pop_front() else {
                return;
            };
            let until = self.state.now + Span(piece.left.div_ceil(speed));
            let event = self.count(Tag::WorkBegun, node, until.0, 0);
            if self.recording {
                let name = piece.name;
                let kind = EventKind::WorkBegun { piece: name, until };
                self.log_event(event, node, piece.cause, kind);
            }
            piece.cause = event;
            self.run_piece(node, on, piece, speed);
        }
    }

    /// Marks a piece of work as running at this speed, and schedules its completion unless the
    /// speed is zero.
    fn run_piece(&mut self, node: NodeId, on: Resource, piece: WorkItem, speed: u64) {
        let machines = &mut self.state.machines;
        machines.serial = (machines.serial + 1) % Item::NUMBERS;
        let serial = machines.serial;
        if let Some(resources) = machines.resources_mut(node) {
            resources.queue(on).running.push(RunningWork {
                piece,
                since: self.state.now,
                speed,
                serial,
            });
        }
        if speed == 0 {
            return self.state.network.use_pause(node);
        }
        self.state.network.use_cpu(node);
        let until = self.state.now + Span(piece.left.div_ceil(speed));
        self.schedule(until, Item::Finish { node, serial });
    }

    /// Returns the current speed of a node's machine, in thousandths of the standard speed.
    fn speed_of(&self, node: NodeId) -> u64 {
        if self.state.nodes[node.index()].paused {
            return 0;
        }
        let resources = self.state.machines.resources(node);
        let machine_speed = resources.map_or(1000, |resources| resources.speed);
        (machine_speed * self.state.network.cpu_speed(node) / 1000).max(1)
    }

    /// Completes a piece of work: the node takes a step, and the next piece starts.
    pub(crate) fn finish_work(&mut self, nodes: &mut dyn Nodes, node: NodeId, serial: u32) {
        let Some(resources) = self.state.machines.resources_mut(node) else {
            return;
        };
        let finished = [Resource::Core, Resource::Disk].into_iter().find_map(|on| {
            let running = &mut resources.queue(on).running;
            let index = running
                .iter()
                .position(|running| running.serial == serial)?;
            Some((on, running.remove(index).piece))
        });
        let Some((on, piece)) = finished else { return };
        self.state.machines.free.push(piece.number);
        let event = self.count(Tag::WorkDone, node, 0, 0);
        if self.recording {
            let name = piece.name;
            self.log_event(
                event,
                node,
                piece.cause,
                EventKind::WorkDone { piece: name },
            );
        }
        nodes.step(
            self,
            (node, piece.twin),
            StepInput::Done(piece.number),
            event,
        );
        self.begin_work(node, on);
    }

    /// Discards all work of a node that has crashed.
    pub(crate) fn drop_work(&mut self, node: NodeId) {
        let machines = &mut self.state.machines;
        let Some(resources) = machines.of.get_mut(node.index()).and_then(Option::take) else {
            return;
        };
        self.state.live -= scheduled(resources.running());
        let running = resources.running().map(|running| running.piece.number);
        machines.free.extend(running);
        let waiting = resources
            .cores
            .waiting
            .iter()
            .chain(&resources.disk.waiting);
        machines.free.extend(waiting.map(|piece| piece.number));
    }

    /// Reschedules running work after a change of speed.
    pub(crate) fn retime_work(&mut self) {
        let nodes = self.state.machines.of.len() as u16;
        for node in (0..nodes).map(NodeId) {
            let speed = self.speed_of(node);
            for on in [Resource::Core, Resource::Disk] {
                self.retime_queue(node, on, speed);
            }
        }
    }

    /// Continues the running work of one resource at a new speed, after deducting the work done so
    /// far.
    fn retime_queue(&mut self, node: NodeId, on: Resource, speed: u64) {
        let now = self.state.now;
        let Some(resources) = self.state.machines.resources_mut(node) else {
            return;
        };
        let queue = resources.queue(on);
        if queue.running.iter().all(|running| running.speed == speed) {
            return;
        }
        let running = std::mem::take(&mut queue.running);
        self.state.live -= scheduled(running.iter());
        for RunningWork {
            mut piece,
            since,
            speed: was,
            ..
        } in running
        {
            piece.left = piece
                .left
                .saturating_sub(now.since(since).0.saturating_mul(was));
            self.run_piece(node, on, piece, speed);
        }
    }
}
