//! Finds which nodes a script makes Byzantine, and from when.
//!
//! [`Scenario::behaviour_of`] reads the whole script for each question. Code that asks about every
//! node or every event reads the script once into [`Traitors`] instead, so that its cost does not
//! grow with the product of both.

use super::Scenario;
use crate::base::time::Time;
use crate::model::protocol::NodeId;
use crate::primitives::membership::NodeFilter;

/// The nodes that a script makes Byzantine, each with the earliest instant at which that happens.
#[derive(Clone, Debug)]
pub struct Traitors(Vec<(NodeId, Time)>);

impl Traitors {
    /// Collects the traitors from a scenario's script.
    #[must_use]
    pub fn of(scenario: &Scenario) -> Self {
        let can_lie = |node: &NodeId| scenario.membership.allows(*node, NodeFilter::Corruptible);
        let mut traitors: Vec<(NodeId, Time)> = Vec::new();
        for action in &scenario.script {
            let target = action.args.node("node");
            let corrupted = target.filter(|node| action.corrupts(*node).is_some());
            let Some(node) = corrupted.or_else(|| action.liar().filter(can_lie)) else {
                continue;
            };
            match traitors.iter_mut().find(|(traitor, _)| *traitor == node) {
                Some((_, since)) => *since = action.at.min(*since),
                None => traitors.push((node, action.at)),
            }
        }
        Self(traitors)
    }

    /// Returns whether the script has made `node` Byzantine by the instant `by`.
    #[must_use]
    pub fn includes(&self, node: NodeId, by: Time) -> bool {
        let mut traitors = self.0.iter();
        traitors.any(|(traitor, since)| *traitor == node && *since <= by)
    }
}
