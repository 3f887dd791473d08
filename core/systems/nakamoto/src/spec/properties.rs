//! The properties of Nakamoto consensus and their checkers: confirmed blocks stay, and miners agree
//! on them.
//!
//! A block is confirmed once it is deep enough in a miner's chain. Neither property is ever
//! guaranteed, because another branch can always become the longest.

use crate::block::{Block, Reorganization};
use crate::rules::NAKAMOTO;
use crate::spec::settings::Settings;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, EnvironmentChange, Evaluation, EvaluationContext,
    Guarantee, Property, RunStatus, Witness,
};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::shared::stages::witness;
use quorumscope_engine::{declare, t, text};
use std::any::Any;

declare!(
    pub(crate) const ALL: &[&Property];

    pub(crate) const FINALITY: &Property = Property::builder("finality")
        .description("No honest miner drops a confirmed block.")
        .source(NAKAMOTO)
        .severity(9)
        .guarantee(only_likely)
        .claims(&[ClaimFilter::Reached])
        .checker(|scenario| {
            Box::new(Finality {
                confirmations: confirmations(scenario),
                deepest_reorg: 0,
                absent: Vec::new(),
            })
        })
        .violation(text!("Confirmed block dropped"));

    pub(crate) const AGREEMENT: &Property = Property::builder("agreement")
        .title(text!("Agreement"))
        .description(
            "At the end of the run, no two live honest miners have different confirmed blocks at \
             one height.",
        )
        .source(NAKAMOTO)
        .severity(8)
        .guarantee(only_likely)
        .checker(|scenario| {
            Box::new(Agreement {
                confirmations: confirmations(scenario),
                tips: vec![None; scenario.total_nodes().into()],
                absent: Vec::new(),
                status: RunStatus::default(),
            })
        })
        .violation(text!("Conflicting confirmed blocks"));
);

fn only_likely(_: &FaultAssumptions) -> Guarantee {
    Guarantee::Never(
        t!("Another branch can always become the longest, so no block is ever certain.").into(),
    )
}

fn confirmations(scenario: &Scenario) -> u32 {
    Settings::read(&scenario.settings, &scenario.membership).confirmations
}

/// Checks that no reorganization drops a confirmed block, and records the deepest reorganization.
#[derive(Clone)]
pub(super) struct Finality {
    confirmations: u32,
    pub(super) deepest_reorg: u32,
    absent: Vec<NodeId>,
}

impl Checker for Finality {
    fn excuses_silence(&self) -> bool {
        true
    }

    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> Option<&dyn Any> {
        Some(self)
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        self.absent = change.down.to_vec();
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Some(Reorganization { dropped, depth }) = Reorganization::in_claim(claim) else {
            return;
        };
        self.deepest_reorg = self.deepest_reorg.max(depth);
        if depth >= self.confirmations && !self.absent.contains(&context.node) {
            let block = dropped.to_string();
            let description = t!(
                "{node} dropped block {block} at height {height}, which had {depth:# confirmation|# confirmations}",
                height = dropped.height,
                node = context.membership.name(context.node),
                block,
                depth
            );
            context.breaks.push(Witness {
                sequence: dropped.height.into(),
                ..witness(context.now, &[context.node], &[&block], description)
            });
        }
    }

    fn evaluate(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        Some(Evaluation {
            checked: true,
            violations: Vec::new(),
        })
    }
}

/// Checks at the end of the run that live honest miners have confirmed the same blocks.
#[derive(Clone)]
struct Agreement {
    confirmations: u32,
    /// The tip of each honest miner.
    tips: Vec<Option<Block>>,
    absent: Vec<NodeId>,
    status: RunStatus,
}

impl Agreement {
    /// Returns the evidence of a disagreement, if there is one. The miners agree if the confirmed
    /// blocks of each are a prefix of the longest confirmed chain.
    fn violation(&self, context: &EvaluationContext<'_>) -> Option<Witness> {
        // Find each live miner's highest confirmed block.
        let mut confirmed = self.tips.iter().zip(0..).filter_map(|(tip, node)| {
            let tip = tip
                .as_ref()
                .filter(|_| !self.absent.contains(&NodeId(node)))?;
            Some((
                NodeId(node),
                tip.at((tip.height() + 1).saturating_sub(self.confirmations)),
            ))
        });
        let longest = confirmed.clone().max_by_key(|(_, block)| block.height())?;
        let rival = confirmed.find(|(_, block)| longest.1.at(block.height()).id() != block.id())?;
        let height = longest.1.fork_height(rival.1) + 1;
        let nodes = [rival.0, longest.0];
        let [node, other] = nodes.map(|node| context.membership.name(node));
        let [first, second] = [rival.1, longest.1].map(|tip| tip.at(height).id().to_string());
        let description = t!(
            "at height {height}, {node} has confirmed block {first}, but {other} has confirmed {second}",
            height,
            node,
            first,
            other,
            second
        );
        Some(Witness {
            sequence: height.into(),
            ..witness(context.now, &nodes, &[&first, &second], description)
        })
    }
}

impl Checker for Agreement {
    fn excuses_silence(&self) -> bool {
        true
    }

    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn informed(&mut self, _: Time, node: NodeId, tip: &dyn Any) {
        self.tips[node.index()] = tip.downcast_ref().cloned();
    }

    fn corrupted(&mut self, node: NodeId) {
        self.tips[node.index()] = None;
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        self.absent = change.down.to_vec();
    }

    fn observe(&mut self, status: &RunStatus) {
        self.status = *status;
    }

    fn evaluate(&mut self, context: &EvaluationContext<'_>) -> Option<Evaluation> {
        let checked = self.status.is_over && !self.status.is_partitioned;
        let violations = Vec::from_iter(checked.then(|| self.violation(context)).flatten());
        Some(Evaluation {
            checked,
            violations,
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(
            t!("It is checked at the end of the run, unless the network is partitioned then.")
                .into(),
        )
    }
}
