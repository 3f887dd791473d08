//! Tracks which writes each replica stores, from the `Claim`s that it reports to the checkers.

use super::{Write, settings};
use litemap::LiteMap;
use quorumscope_engine::check::common_properties::write_of;
use quorumscope_engine::check::property::CheckContext;
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::scenario::Scenario;
use std::rc::Rc;

/// The writes that one replica stores, indexed by key and, with vector clocks, also by the writing
/// client.
pub(super) type StoredWrites = Rc<LiteMap<(u32, Option<NodeId>), Write>>;

#[derive(Clone, Debug)]
pub(super) struct ReplicaContents {
    /// The stored writes, by replica.
    pub(super) replicas: Vec<StoredWrites>,
    /// Whether vector clocks are in use, so that a key can have one concurrent version per client.
    siblings: bool,
}

impl ReplicaContents {
    pub(super) fn new(scenario: &Scenario) -> Self {
        Self {
            replicas: (0..scenario.servers()).map(|_| Rc::default()).collect(),
            siblings: settings::read(&scenario.settings, &scenario.membership).vectors(),
        }
    }

    /// Returns the writes to a key that a replica stores.
    pub(super) fn writes_to(&self, replica: usize, key: u32) -> impl Iterator<Item = Write> {
        let stored = &self.replicas[replica];
        // `(key, None)` sorts before every other entry of the key, so the search finds where its
        // entries begin.
        let (Ok(start) | Err(start)) = stored.find_index(&(key, None));
        let entries = (start..).map_while(|index| stored.get_indexed(index));
        entries.map_while(move |((other, _), write)| (*other == key).then_some(*write))
    }

    pub(super) fn on_claim(&mut self, claim: &Claim, context: &CheckContext<'_>) {
        let node = context.node.index();
        let Some(stored) = self.replicas.get_mut(node) else {
            return;
        };
        match claim {
            Claim::Worked { op } => {
                let writer = self.siblings.then_some(op.client);
                Rc::make_mut(stored).insert((op.key, writer), (op.client, op.number));
            }
            Claim::Truncated { label } => {
                let issued = |(client, number): Write| {
                    let requests = context.event_log.requests.get(client.index())?;
                    Some(requests.get((number as usize).checked_sub(1)?)?.op)
                };
                if let Some(op) = write_of(label.digest).and_then(issued) {
                    Rc::make_mut(stored).remove(&(op.key, Some(op.client)));
                }
            }
            // After a rollback, the replica reports each version that it still has again.
            Claim::RolledBack { .. } => *stored = Rc::default(),
            // A backup that enters an epoch adopts its primary's data.
            Claim::Entered {
                leader: Some(leader),
                ..
            } => self.replicas[node] = Rc::clone(&self.replicas[leader.index()]),
            _ => {}
        }
    }
}
