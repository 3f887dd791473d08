//! The table of the timers that nodes have set.
//!
//! A timer's number is its slot in the table. Cancellation is lazy: stopping a timer only marks its
//! slot, and its entry is discarded when the event queue reaches it.
//!
//! A number is in the event queue exactly once, and is reused only after it has left the queue, so
//! a stale entry cannot fire another timer.

use crate::base::time::Time;
use crate::model::protocol::NodeId;
use crate::trace::EventId;

/// A timer that a node has set. Resetting a timer creates a new `Timer`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Timer {
    pub(crate) node: NodeId,
    /// The copy of the node that set the timer. A two-faced Byzantine node runs as several twins.
    pub(crate) twin: u8,
    /// Whether the timer has been neither stopped nor reset.
    pub(crate) running: bool,
    /// When the timer was set.
    pub(crate) since: Time,
    /// When the timer expires.
    pub(crate) due: Time,
    /// The timer's display name.
    pub(crate) name: &'static str,
    /// The event that set the timer.
    pub(crate) cause: EventId,
}

/// All timers that have an entry in the queue.
#[derive(Clone, Debug, Default)]
pub(crate) struct Timers {
    slots: Vec<Timer>,
    free: Vec<u32>,
}

impl Timers {
    /// Adds a timer and returns its number.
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

    /// Notes that a timer's entry has moved in the queue.
    pub(crate) fn set_due(&mut self, number: u32, due: Time) {
        self.slots[number as usize].due = due;
    }

    /// Stops a timer. The timer's entry stays in the event queue.
    pub(crate) fn stop(&mut self, number: u32) {
        self.slots[number as usize].running = false;
    }

    /// Stops the timers of a node's twins from `twin` on, and returns how many were running.
    pub(crate) fn stop_all(&mut self, node: NodeId, twin: u8) -> usize {
        let timers = self.slots.iter_mut();
        let timers = timers.filter(|timer| timer.node == node && timer.twin >= twin);
        // Clear each timer's flag, and count the flags that were set.
        timers
            .filter_map(|timer| std::mem::take(&mut timer.running).then_some(()))
            .count()
    }

    /// Returns whether a timer whose entry has left the queue was stopped, and frees its slot if
    /// so.
    pub(crate) fn free_stopped(&mut self, number: u32) -> bool {
        let stopped = !self.slots[number as usize].running;
        self.free.extend(stopped.then_some(number));
        stopped
    }

    /// Frees the slot of a timer whose entry has left the queue, and returns the timer.
    pub(crate) fn take(&mut self, number: u32) -> Timer {
        self.free.push(number);
        let timer = &mut self.slots[number as usize];
        let taken = *timer;
        timer.running = false;
        taken
    }

    /// Returns how many bytes the timers take.
    pub(crate) fn bytes(&self) -> usize {
        self.slots.len() * size_of::<Timer>()
    }

    /// Returns the peak number of slots in use.
    #[cfg(feature = "test-support")]
    pub(crate) fn peak_len(&self) -> usize {
        self.slots.len()
    }
}
