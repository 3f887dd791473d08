//! Tracks who is in the critical section and who waits for it.
//!
//! No node has this global view. The checkers build it from the stages that nodes report, and the
//! metrics and the stage read it.

use crate::message::{Request, number_in};
use crate::spec::stages::index::{ENTERED, EXITED, FORGOT, REQUESTED};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::property::{CheckContext, EnvironmentChange};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::shared::stages::claimed;

/// A request, and the time at which it began to wait or entered.
pub(crate) type Since = (Request, Time);

/// The requests that are waiting or inside, and the nodes that are down.
#[derive(Clone, Default)]
pub(crate) struct Occupancy {
    waiting: Vec<Since>,
    inside: Vec<Since>,
    down: Vec<NodeId>,
}

impl Occupancy {
    /// Returns the waiting requests of live nodes, longest wait first.
    pub(crate) fn waiting(&self) -> impl Iterator<Item = Since> {
        self.waiting
            .iter()
            .copied()
            .filter(|(request, _)| self.is_up(request.node))
    }

    /// Returns the requests of the live nodes that are inside, in order of entry.
    pub(crate) fn inside(&self) -> &[Since] {
        &self.inside
    }

    fn is_up(&self, node: NodeId) -> bool {
        !self.down.contains(&node)
    }

    /// Notes which nodes are down. A crash ends a stay for good, but a waiting request survives it.
    pub(super) fn change(&mut self, change: &EnvironmentChange<'_>) {
        change.down.clone_into(&mut self.down);
        self.inside
            .retain(|(request, _)| !change.down.contains(&request.node));
    }

    /// Records a stage that a node has reached. For an entry, returns the request and the time at
    /// which it was made.
    pub(super) fn record(&mut self, claim: &Claim, context: &CheckContext<'_>) -> Option<Since> {
        let (stage, label) = claimed(claim)?;
        let node = context.node;
        let entry = (
            Request {
                timestamp: number_in(label),
                node,
            },
            context.now,
        );
        match stage {
            REQUESTED => self.waiting.push(entry),
            ENTERED => {
                self.inside.push(entry);
                return take(&mut self.waiting, node);
            }
            EXITED => drop(take(&mut self.inside, node)),
            FORGOT => {
                take(&mut self.inside, node);
                take(&mut self.waiting, node);
            }
            _ => {}
        }
        None
    }
}

/// Removes and returns the node's request from `list`, if it has one there.
fn take(list: &mut Vec<Since>, node: NodeId) -> Option<Since> {
    let position = list.iter().position(|(request, _)| request.node == node)?;
    Some(list.remove(position))
}
