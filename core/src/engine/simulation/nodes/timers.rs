//! The timers that nodes have set, by number.
//!
//! A number stands in the queue exactly once, and is given anew only after it has
//! left the queue: an entry that is no longer awaited can fire no other timer.

use crate::engine::base::time::Time;
use crate::engine::model::protocol::NodeId;
use crate::engine::trace::EventId;

/// A timer as it was set once.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Timer {
    pub(crate) node: NodeId,
    /// Which twin of the node set it.
    pub(crate) face: u8,
    /// Whether it was neither stopped nor set anew since.
    pub(crate) running: bool,
    /// When it was set, and when it runs out.
    pub(crate) since: Time,
    pub(crate) due: Time,
    /// How it is called on screen.
    pub(crate) name: &'static str,
    /// The event that set it.
    pub(crate) cause: EventId,
}

/// All timers that have an entry in the queue.
#[derive(Clone, Debug, Default)]
pub(crate) struct Timers {
    slots: Vec<Timer>,
    free: Vec<u32>,
}

impl Timers {
    /// Adds a timer: its number.
    pub(crate) fn add(&mut self, timer: Timer) -> u32 {
        match self.free.pop() {
            Some(number) => {
                self.slots[number as usize] = timer;
                number
            }
            None => {
                self.slots.push(timer);
                (self.slots.len() - 1) as u32
            }
        }
    }

    pub(crate) fn get(&self, number: u32) -> &Timer {
        &self.slots[number as usize]
    }

    /// Stops a timer; its entry stays in the queue.
    pub(crate) fn stop(&mut self, number: u32) {
        self.slots[number as usize].running = false;
    }

    /// Stops a node's timers, those of its twins from `face` on: how many ran.
    pub(crate) fn stop_all(&mut self, node: NodeId, face: u8) -> usize {
        let theirs = self.slots.iter_mut();
        let theirs = theirs.filter(|timer| timer.node == node && timer.face >= face);
        theirs
            .filter_map(|timer| std::mem::take(&mut timer.running).then_some(()))
            .count()
    }

    /// Frees the number of a timer whose entry is to leave the queue, if it was stopped: whether it was.
    pub(crate) fn free_stopped(&mut self, number: u32) -> bool {
        let stopped = !self.slots[number as usize].running;
        self.free.extend(stopped.then_some(number));
        stopped
    }

    /// Takes a timer whose entry has left the queue.
    pub(crate) fn take(&mut self, number: u32) -> Timer {
        self.free.push(number);
        let timer = &mut self.slots[number as usize];
        let taken = *timer;
        timer.running = false;
        taken
    }

    /// How many bytes the timers take.
    pub(crate) fn bytes(&self) -> usize {
        self.slots.len() * size_of::<Timer>()
    }

    /// How many numbers were ever needed at once.
    #[cfg(test)]
    pub(crate) fn most(&self) -> usize {
        self.slots.len()
    }
}
