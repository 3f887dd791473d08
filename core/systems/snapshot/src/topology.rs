//! The directed graph of channels between the nodes.
//!
//! The graph is complete, a ring, or listed in the setting `channels`. Markers travel only along
//! channels, so a listed graph must have a path from every node to every other.

use quorumscope_engine::model::parameter::{Args, ValidationError};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::t;

/// For each node, the recipients of its outgoing channels, in ring order from its successor.
#[derive(Clone, Debug)]
pub(super) struct Topology(Vec<Vec<NodeId>>);

impl Topology {
    pub(super) fn of(args: &Args, membership: &Membership) -> Self {
        let paths = args.groups("channels");
        let nodes = membership.total();
        // A node's candidate recipients are the nodes that follow it: only the next in a ring, and
        // otherwise all.
        let reach = if is_ring(args) { 1 } else { nodes - 1 };
        let is_listed = |channel: [NodeId; 2]| {
            let mut listed = paths.iter().flat_map(|path| path.windows(2));
            paths.is_empty() || listed.any(|pair| pair == channel)
        };
        let recipients = |from| {
            let others = (1..=reach).map(|step| NodeId((from + step) % nodes));
            others.filter(|to| is_listed([NodeId(from), *to])).collect()
        };
        Self((0..nodes).map(recipients).collect())
    }

    pub(super) fn recipients(&self, from: NodeId) -> &[NodeId] {
        &self.0[from.index()]
    }

    pub(super) fn has_channel(&self, from: NodeId, to: NodeId) -> bool {
        self.recipients(from).contains(&to)
    }

    /// Returns each pair of nodes that has a channel in either direction, once.
    pub(super) fn pairs(&self) -> impl Iterator<Item = (NodeId, NodeId)> {
        let outgoing = |from| self.recipients(from).iter().map(move |to| (from, *to));
        let channels = self.nodes().flat_map(outgoing);
        channels.filter(|(from, to)| from < to || !self.has_channel(*to, *from))
    }

    fn nodes(&self) -> impl Iterator<Item = NodeId> {
        (0..self.0.len() as u16).map(NodeId)
    }

    /// Returns a node that no path from `start` reaches, if there is one.
    fn unreachable_from(&self, start: NodeId) -> Option<NodeId> {
        let mut reached = Vec::new();
        let mut to_visit = vec![start];
        while let Some(node) = to_visit.pop() {
            if !reached.contains(&node) {
                reached.push(node);
                to_visit.extend(self.recipients(node));
            }
        }
        self.nodes().find(|node| !reached.contains(node))
    }
}

fn is_ring(args: &Args) -> bool {
    args.name("topology") == Some("ring")
}

/// Rejects a list of channels that is not a strongly connected graph.
pub(super) fn check(args: &Args, membership: &Membership) -> Result<(), ValidationError> {
    let refuse = |message: &str| Err(ValidationError::new("channels", message));
    let paths = args.groups("channels");
    if paths.is_empty() {
        return Ok(());
    } else if is_ring(args) {
        return refuse(t!("cannot be combined with the ring topology"));
    } else if paths.iter().any(|path| path.len() < 2) {
        return refuse(t!(
            "must name a sender and a recipient in each entry, as in 0, 1"
        ));
    }
    let topology = Topology::of(args, membership);
    for from in topology.nodes() {
        if let Some(to) = topology.unreachable_from(from) {
            let [from, to] = [from, to].map(|node| membership.name(node));
            return refuse(&t!(
                "must lead from every node to every other, but no path leads from {from} to {to}: each channel has one direction",
                from,
                to
            ));
        }
    }
    Ok(())
}
