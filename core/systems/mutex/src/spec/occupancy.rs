//! The observer's record of who is in the critical section and who waits for it.

use crate::message::{Request, number_in};
use crate::spec::stages::index::{ENTERED, EXITED, FORGOT, REQUESTED};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::property::{CheckContext, EnvironmentChange};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::shared::stages::claimed;

/// A request, and since when it has been waiting or inside.
pub(crate) type Since = (Request, Time);

#[derive(Clone, Default)]
pub(crate) struct Occupancy {
    waiting: Vec<Since>,
    inside: Vec<Since>,
    down: Vec<NodeId>,
}

impl Occupancy {
    /// The live nodes that wait, the longest first.
    pub(crate) fn waiting(&self) -> impl Iterator<Item = Since> {
        self.waiting
            .iter()
            .copied()
            .filter(|(it, _)| self.is_up(it.node))
    }

    /// The live nodes inside, in the order of entry.
    pub(crate) fn inside(&self) -> &[Since] {
        &self.inside
    }

    fn is_up(&self, node: NodeId) -> bool {
        !self.down.contains(&node)
    }

    /// A crash ends a stay for good, but a request survives it.
    pub(super) fn change(&mut self, change: &EnvironmentChange<'_>) {
        change.down.clone_into(&mut self.down);
        self.inside
            .retain(|(it, _)| !change.down.contains(&it.node));
    }

    /// Records a step. If it is an entry, returns its request and when that was made.
    pub(super) fn record(&mut self, claim: &Claim, context: &CheckContext<'_>) -> Option<Since> {
        let (stage, label) = claimed(claim)?;
        let node = context.node;
        let since = (
            Request {
                timestamp: number_in(label),
                node,
            },
            context.now,
        );
        match stage {
            REQUESTED => self.waiting.push(since),
            ENTERED => {
                self.inside.push(since);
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

fn take(list: &mut Vec<Since>, node: NodeId) -> Option<Since> {
    let position = list.iter().position(|(it, _)| it.node == node)?;
    Some(list.remove(position))
}
