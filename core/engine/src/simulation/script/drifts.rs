//! Reschedules a node's timers when its clock changes speed.
//!
//! A timer runs on its node's own clock, but the event queue holds true times. When a drift begins
//! or ends, the rest of each wait must therefore be stretched or shrunk.

use crate::base::time::{Span, Time};
use crate::model::protocol::NodeId;
use crate::network::TRUE_SPEED;
use crate::simulation::item::Item;
use crate::simulation::queue::Word;
use crate::simulation::run::Run;

impl Run {
    /// Moves the timers of each clock that no longer has its `former` speed.
    pub(super) fn retime_timers(&mut self, former: &[(NodeId, i64)]) {
        for (node, speed) in self.state.network.clock_speeds() {
            let former_entry = former.iter().find(|(owner, _)| *owner == node);
            let former_speed = former_entry.map_or(TRUE_SPEED, |(_, speed)| *speed);
            if former_speed != speed {
                self.stretch_timers(node, former_speed.unsigned_abs(), speed.unsigned_abs());
            }
        }
    }

    /// Rescales the remaining wait of each of a node's timers from one clock speed to another.
    fn stretch_timers(&mut self, node: NodeId, former_speed: u64, speed: u64) {
        let state = &mut self.state;
        let mut moved: Vec<(Time, u32)> = Vec::new();
        let mut entries: Vec<(Time, Word)> = Vec::new();
        for (at, word) in state.queue.entries() {
            match Item::of(word) {
                // Keep the timers sorted by time. Rounding can merge two instants, and the order of
                // their timers must not depend on the queue's layout.
                Item::Expire(number) if state.timers.get(number).node == node => {
                    let position = moved.partition_point(|(earlier, _)| *earlier <= at);
                    moved.insert(position, (at, number));
                }
                _ => entries.push((at, word)),
            }
        }
        // The wait on the node's own clock stays the same, so the true wait scales inversely with
        // the speed.
        for (at, number) in moved {
            let local_wait = u128::from(at.since(state.now).0) * u128::from(former_speed);
            let remaining = u64::try_from(local_wait / u128::from(speed)).unwrap_or(u64::MAX);
            let due = state.now + Span(remaining);
            state.timers.set_due(number, due);
            entries.push((due, Item::Expire(number).packed()));
        }
        state.queue.replace(&entries);
    }
}
