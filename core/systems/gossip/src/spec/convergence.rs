//! The checker of `strong-convergence`: nodes that have seen the same updates must have the same
//! value.
//!
//! The checker runs whenever a node's state changes. To avoid comparing that node with every other,
//! it keeps the nodes sorted by a hash of the updates that they have seen.

use crate::node::Change;
use crate::state::State;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::property::{CheckContext, Checker, Evaluation, EvaluationContext};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::shared::stages::witness;
use quorumscope_engine::t;
use std::any::Any;
use std::collections::BTreeSet;
use std::rc::Rc;

/// Tracks the latest state of each node, and reports two nodes that have diverged.
#[derive(Clone)]
pub(crate) struct Convergence {
    states: Vec<Option<Rc<State>>>,
    /// The nodes, sorted by the fingerprint of their updates and then by the digest of their value.
    index: BTreeSet<(u64, u64, NodeId)>,
    /// Whether the property has been violated.
    pub(crate) has_diverged: bool,
}

impl Convergence {
    pub(super) fn new(scenario: &Scenario) -> Self {
        Self {
            states: vec![None; scenario.total_nodes().into()],
            index: BTreeSet::new(),
            has_diverged: false,
        }
    }

    /// Finds a node that has seen the same updates as `state` but has a different value, and
    /// returns it with its state.
    pub(crate) fn diverged_from(&self, state: &State) -> Option<(NodeId, &State)> {
        let key = |digest| (state.fingerprint, digest, NodeId(0));
        let mut peers = self.index.range(key(0)..key(u64::MAX));
        // The range is sorted by digest, so if any value differs, the first or the last one does.
        [peers.next(), peers.next_back()]
            .into_iter()
            .flatten()
            .find_map(|&(.., node)| {
                let other = self.states[node.index()].as_ref()?;
                (other.value != state.value && other.seen == state.seen).then_some((node, &**other))
            })
    }
}

impl Checker for Convergence {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> Option<&dyn Any> {
        Some(self)
    }

    fn informed(&mut self, _: Time, node: NodeId, fact: &dyn Any) {
        let Some(Change { state, .. }) = fact.downcast_ref() else {
            return;
        };
        let key = |state: &State| (state.fingerprint, state.digest, node);
        if let Some(old) = self.states[node.index()].replace(Rc::clone(state)) {
            self.index.remove(&key(&old));
        }
        self.index.insert(key(state));
    }

    fn claim(&mut self, _: &Claim, context: &mut CheckContext<'_>) {
        if let Some(state) = &self.states[context.node.index()]
            && let Some((other, other_state)) = self.diverged_from(state)
        {
            let nodes = [other, context.node];
            let [other_name, node] = nodes.map(|node| context.membership.name(node));
            let [other_value, node_value] =
                [other_state, state].map(|state| state.value.to_string());
            self.has_diverged = true;
            let sentence = t!(
                "{by} and {node} have seen the same updates, but have the values {some} and {last}",
                by = other_name,
                node,
                some = other_value.as_str(),
                last = node_value.as_str()
            );
            context.breaks.push(witness(
                context.now,
                &nodes,
                &[&other_value, &node_value],
                sentence,
            ));
        }
    }

    fn evaluate(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        Some(Evaluation {
            checked: true,
            violations: Vec::new(),
        })
    }
}
