//! Durability and block availability: acknowledged blocks stay stored and readable.
//!
//! Both properties use `ReplicaChecker`, which follows the replicas that are really on the disks,
//! not those that the NameNode knows of. Durability counts a replica on a crashed DataNode, and a
//! loss is permanent. Availability needs a live DataNode, and holds again when one returns.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/hadoop.md`.

use super::super::super::{DATANODES, stages};
use super::super::settings;
use super::base_guarantee;
use crate::names::block_in;
use quorumscope_engine::base::persistent_list::PersistentList;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::common_properties::MAX_WITNESSES;
use quorumscope_engine::check::property::{
    ByzantineEvent, CheckContext, Checker, ClaimFilter, EnvironmentChange, Evaluation,
    EvaluationContext, Guarantee, Property, Witness,
};
use quorumscope_engine::declarations::wording::Declared;
use quorumscope_engine::model::protocol::{AuthenticatedSender, Claim, NodeId};
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::shared::timeouts::suffices;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::{t, text};
use std::collections::BTreeSet;

pub(super) const DURABLE: Declared<Property> = Property::builder(text!("durable"))
    .title(text!("Durability"))
    .description(
        "Every acknowledged input block and every committed reduce output stays on at least one \
         disk. Corrupted replicas count as stored.",
    )
    .source("Ghemawat, Gobioff & Leung, The Google file system, SOSP 2003, section 5.1.2")
    .severity(9)
    .guarantee(guarantee)
    .claims(&[ClaimFilter::Reached])
    .checker(|scenario| Box::new(ReplicaChecker::new(scenario, false)))
    .violation(text!("Block lost"));

pub(super) const READABLE: Declared<Property> = Property::builder(text!("readable"))
    .title(text!("Block availability"))
    .description(
        "At the end of the run so far, every acknowledged input block and every committed reduce \
         output has a replica on a live DataNode. An earlier outage does not count. Corrupted \
         replicas count as stored.",
    )
    .source("Ghemawat, Gobioff & Leung, The Google file system, SOSP 2003, section 5.1")
    .severity(7)
    .guarantee(guarantee)
    .claims(&[ClaimFilter::Reached])
    .checker(|scenario| Box::new(ReplicaChecker::new(scenario, true)))
    .violation(text!("Block unavailable"));

/// Returns whether the properties are guaranteed, which requires that fewer nodes have failed than
/// a block has replicas. Even then at most one may have failed, because a failed write pipeline can
/// leave a block with a single replica [2].
fn guarantee(assumptions: &FaultAssumptions) -> Guarantee {
    let settings = settings::read(&assumptions.settings, &assumptions.membership);
    let replication = settings.replication;
    let failed = u32::from(assumptions.membership.servers())
        .saturating_sub(assumptions.available + assumptions.active_byzantine);
    if failed >= replication {
        return Guarantee::NotNow(t!(
            "{gone:# node is down or has lost data|# nodes are down or have lost data}, and the \
                replication factor is {copies}.",
            gone = failed,
            copies = replication
        ));
    }
    let writers = u64::from(assumptions.membership.clients()) + u64::from(settings.reduces);
    let timeouts_suffice = assumptions.max_latency.is_some_and(|max_delay| {
        suffices(settings.ack, settings.store.times(writers), 2, max_delay)
            && suffices(settings.dead_after, settings.heartbeat, 1, max_delay)
    });
    if failed == 0 || failed == 1 && timeouts_suffice && !assumptions.disturbed {
        return base_guarantee(assumptions);
    }
    Guarantee::NotNow(t!(
        "{gone:# node is down or has lost data|# nodes are down or have lost data}. Fully replicated \
            blocks survive that, but a failed write pipeline can leave a block with a single replica.",
        gone = failed
    ))
}

/// Tracks replica locations from the `Claim`s that DataNodes emit when they store or delete a
/// block.
#[derive(Clone, Debug)]
pub(super) struct ReplicaChecker {
    membership: Membership,
    /// True to check availability, false to check durability.
    requires_live: bool,
    down: Vec<NodeId>,
    /// The record of each block, indexed by block ID.
    blocks: PersistentList<BlockRecord>,
    /// Whether any block has been acknowledged.
    any_acknowledged: bool,
    /// Acknowledged or committed blocks without a replica.
    missing: BTreeSet<u64>,
    /// Witnesses for the lost blocks whose last replica was held by a Byzantine node.
    lost_at_traitors: Vec<Witness>,
}

/// The DataNodes that store a block, and the reasons why the block must be kept.
#[derive(Clone, Debug, Default)]
struct BlockRecord {
    nodes: Vec<NodeId>,
    acknowledged: bool,
    /// Whether the block was committed as the output of a reduce.
    committed: bool,
    /// Whether a NameNode discarded the block with its job, which then runs again [7].
    abandoned: bool,
}

impl ReplicaChecker {
    pub(super) fn new(scenario: &Scenario, requires_live: bool) -> Self {
        Self {
            membership: scenario.membership,
            requires_live,
            down: Vec::new(),
            blocks: PersistentList::default(),
            any_acknowledged: false,
            missing: BTreeSet::new(),
            lost_at_traitors: Vec::new(),
        }
    }

    /// Returns whether a block that must be kept has no usable replica.
    fn is_missing(&self, record: &BlockRecord) -> bool {
        let is_usable = |node: &NodeId| !self.requires_live || !self.down.contains(node);
        let needed = record.acknowledged || record.committed && !record.abandoned;
        needed && !record.nodes.iter().any(is_usable)
    }

    /// Returns whether every acknowledged or committed block has a usable replica.
    pub(super) fn none_missing(&self) -> bool {
        self.missing.is_empty()
    }

    /// Applies a claim by the node `by`. If durability is checked and the claim removes a block's
    /// last replica, returns a witness of that loss.
    fn record(&mut self, by: NodeId, claim: &Claim, now: Time) -> Option<Witness> {
        let Claim::Reached { stage, label, .. } = claim else {
            return None;
        };
        let block = block_in(label);
        self.blocks
            .pad_to(block as usize + 1, &BlockRecord::default());
        let holders = self.blocks.get_mut(block as usize)?;
        let by_datanode = self.membership.role_index(by) == DATANODES;
        match *stage {
            stages::STORED => holders.nodes.push(by),
            stages::DELETED if by_datanode => holders.nodes.retain(|node| *node != by),
            stages::DELETED => holders.abandoned = true,
            stages::COMMITTED => holders.committed = true,
            stages::ACKNOWLEDGED => {
                holders.acknowledged = true;
                self.any_acknowledged = true;
            }
            _ => return None,
        }
        let holders = self.blocks.get(block as usize);
        let newly_missing = if holders.is_some_and(|holders| self.is_missing(holders)) {
            self.missing.insert(block)
        } else {
            self.missing.remove(&block);
            false
        };
        // Data loss is permanent, so it is reported once.
        (!self.requires_live && newly_missing).then(|| self.witness(block, now))
    }

    fn witness(&self, block: u64, now: Time) -> Witness {
        let holders = self.blocks.get(block as usize);
        let fields = Fields::new(&self.membership).number("slot", block);
        let is_output = holders.is_some_and(|holders| holders.committed);
        let template = match (self.requires_live, is_output) {
            (true, false) => "no live DataNode has a replica of block {slot}",
            (false, false) => "all replicas of block {slot} are lost",
            (true, true) => {
                "no live DataNode has a replica of block {slot}, the output of a reduce task"
            }
            (false, true) => "all replicas of block {slot}, the output of a reduce task, are lost",
        };
        Witness {
            at: now,
            nodes: holders.map_or_else(Vec::new, |holders| holders.nodes.clone()),
            sequence: block,
            values: Vec::new(),
            says: say(template, &fields).text,
        }
    }
}

impl Checker for ReplicaChecker {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        self.down = change.down.to_vec();
        let blocks = (0..).zip(self.blocks.iter());
        let missing = blocks.filter(|(_, holders)| self.is_missing(holders));
        // `collect` would add a sort routine to the wasm binary.
        let mut missing_blocks = BTreeSet::new();
        missing_blocks.extend(missing.map(|(block, _)| block));
        self.missing = missing_blocks;
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        context
            .breaks
            .extend(self.record(context.node, claim, context.now));
    }

    /// Records a Byzantine node's claims too, because a replica on its disk still counts.
    fn overheard(&mut self, traitor: AuthenticatedSender, event: ByzantineEvent<'_>) {
        if let ByzantineEvent::Claim(claim, now) = event
            && let Some(loss) = self.record(traitor.sender(), claim, now)
            && self.lost_at_traitors.len() < MAX_WITNESSES
        {
            self.lost_at_traitors.push(loss);
        }
    }

    /// Reports the blocks that are unavailable now. Availability is judged on the present state,
    /// because DataNodes can return.
    fn evaluate(&mut self, present: &EvaluationContext<'_>) -> Option<Evaluation> {
        // The newest block comes first: it is the one that a stalled job waits for.
        let missing = self.missing.iter().rev().filter(|_| self.requires_live);
        let breaks = missing.map(|block| self.witness(*block, present.now));
        let breaks = breaks.chain(self.lost_at_traitors.iter().cloned());
        Some(Evaluation {
            checked: self.any_acknowledged,
            violations: breaks.take(MAX_WITNESSES).collect(),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(t!("No block has been acknowledged yet.").into())
    }
}
