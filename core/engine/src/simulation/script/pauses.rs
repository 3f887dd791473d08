//! A paused process takes no step, while its clock runs on.
//!
//! A queue entry for it is set aside when it comes up, and its work stands still. When the pause
//! ends, the action says whether the waiting messages or the overdue timers come first. That decides
//! whether a follower finds its leader's heartbeats, or starts an election.

use crate::model::protocol::NodeId;
use crate::simulation::item::Item;
use crate::simulation::run::Run;

const LAST_TURN: u8 = 4;

/// The place of an entry among those that a node handles when its pause ends.
const fn turn(item: Item, timers_first: bool) -> u8 {
    match item {
        Item::Start(_) => 0,
        // These have passed the receive buffer, and so came before those that have not.
        Item::LeaveBuffer { .. } => 2,
        Item::Arrive { .. } => 3,
        _ if timers_first => 1,
        _ => LAST_TURN,
    }
}

impl Run {
    /// Sets an entry aside if its node is paused, and returns whether it did.
    #[inline]
    pub(crate) fn defers(&mut self, node: NodeId, item: Item) -> bool {
        let state = &self.state.nodes[node.index()];
        let is_deferred = state.paused && state.up;
        if is_deferred {
            self.defer(node, item);
        }
        is_deferred
    }

    #[cold]
    fn defer(&mut self, node: NodeId, item: Item) {
        self.state.network.use_pause(node);
        // However often it restarts in a pause, it starts once.
        if item != Item::Start(node) || !self.state.deferred.contains(&(node, item)) {
            self.state.deferred.push((node, item));
        }
    }

    /// Pauses or resumes the node of an action that has just begun or ended.
    pub(super) fn follow_pause(&mut self, action: u32) {
        let args = &self.scenario.script[action as usize].args;
        let Some(node) = args.fixed_node("node") else {
            return;
        };
        let timers_first = args.name("first") == Some("timers");
        let is_paused = self.state.network.is_paused(node);
        if is_paused != self.state.nodes[node.index()].paused {
            self.state.change(node, |state| state.paused = is_paused);
            self.requeue_in_order(node, timers_first);
        }
    }

    /// Makes all that was set aside for a node due now, ahead of the other entries of this instant.
    ///
    /// Call it also before stopping the timers of a paused node, which must be in the queue then.
    pub(super) fn requeue_deferred(&mut self, node: NodeId) {
        self.requeue_in_order(node, false);
    }

    fn requeue_in_order(&mut self, node: NodeId, timers_first: bool) {
        let state = &mut self.state;
        let mut entries = Vec::new();
        for wanted in 0..=LAST_TURN {
            let own = state.deferred.iter().filter(|(owner, _)| *owner == node);
            let items = own.map(|(_, item)| *item);
            let due = items.filter(|item| turn(*item, timers_first) == wanted);
            entries.extend(due.map(|item| (state.now, item.packed())));
        }
        if entries.is_empty() {
            return;
        }
        state.deferred.retain(|(owner, _)| *owner != node);
        state.live += entries.len();
        entries.append(&mut state.queue.entries());
        state.queue.replace(&entries);
    }
}
