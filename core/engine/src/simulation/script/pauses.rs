//! Pauses nodes, and lets them catch up when their pauses end.
//!
//! A paused node takes no steps, but its clock runs on. Each queue entry for the node is set aside
//! when it comes up, and the node's work stands still.
//!
//! When the pause ends, the action says whether the waiting messages or the overdue timers come
//! first. That order decides, for example, whether a follower finds its leader's heartbeats or
//! starts an election.

use crate::model::protocol::NodeId;
use crate::simulation::item::Item;
use crate::simulation::run::Run;

/// The highest value that [`turn`] returns.
const LAST_TURN: u8 = 4;

/// Returns when an entry gets its turn after its node's pause ends. Entries with lower numbers are
/// handled first.
const fn turn(item: Item, timers_first: bool) -> u8 {
    match item {
        Item::Start(_) => 0,
        // Messages that have passed the receive buffer arrived before those that have not.
        Item::LeaveBuffer { .. } => 2,
        Item::Arrive { .. } => 3,
        _ if timers_first => 1,
        _ => LAST_TURN,
    }
}

impl Run {
    /// Sets an entry aside if its node is paused, and returns whether the entry was set aside.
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
        // A node starts only once after a pause, however often it was restarted during the pause.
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

    /// Makes all entries that were set aside for a node due now, ahead of the other entries of this
    /// instant.
    ///
    /// Also call this before stopping the timers of a paused node, because a timer must be in the
    /// queue when it is stopped.
    pub(super) fn requeue_deferred(&mut self, node: NodeId) {
        self.requeue_in_order(node, false);
    }

    /// Like [`Self::requeue_deferred`], with a choice of whether timers come before messages.
    fn requeue_in_order(&mut self, node: NodeId, timers_first: bool) {
        let state = &mut self.state;
        let mut entries = Vec::new();
        for current_turn in 0..=LAST_TURN {
            let deferred = state.deferred.iter().filter(|(owner, _)| *owner == node);
            let items = deferred.map(|(_, item)| *item);
            let due = items.filter(|item| turn(*item, timers_first) == current_turn);
            entries.extend(due.map(|item| (state.now, item.packed())));
        }
        if entries.is_empty() {
            return;
        }
        state.deferred.retain(|(owner, _)| *owner != node);
        state.live += entries.len();
        // Within an instant, entries keep their order, so the deferred entries come first.
        entries.append(&mut state.queue.entries());
        state.queue.replace(&entries);
    }
}
