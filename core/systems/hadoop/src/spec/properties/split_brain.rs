//! No split brain: two NameNodes never allocate the same block.

use super::super::super::stages;
use super::base_guarantee;
use crate::names::{block_in, epoch_in};
use quorumscope_engine::base::persistent_list::PersistentList;
use quorumscope_engine::check::property::{CheckContext, Checker, ClaimFilter, Property, Witness};
use quorumscope_engine::declarations::wording::Declared;
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::{t, text};

pub(super) const ONE_MASTER: Declared<Property> = Property::builder(text!("one-master"))
    .title(text!("No split brain"))
    .description(
        "No two NameNodes allocate the same block ID, even while both consider themselves active.",
    )
    .source("Apache Hadoop, HDFS high availability using the quorum journal manager")
    .severity(9)
    .guarantee(base_guarantee)
    .claims(&[ClaimFilter::Reached])
    .checker(|_| Box::new(SplitBrainChecker::default()))
    .violation(text!("Split brain"));

/// Checks that no block is allocated by two NameNodes, by recording the NameNode and epoch that
/// first allocated each block.
#[derive(Clone, Debug, Default)]
struct SplitBrainChecker {
    allocated_by: PersistentList<Option<(NodeId, u32)>>,
}

impl Checker for SplitBrainChecker {
    fn why_unchecked(&self) -> Option<String> {
        Some(t!("No block has been allocated yet.").into())
    }

    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Claim::Reached {
            stage: stages::ALLOCATED,
            label,
            ..
        } = claim
        else {
            return;
        };
        let allocator = (context.node, epoch_in(label));
        let block = block_in(label) as usize;
        self.allocated_by.pad_to(block + 1, &None);
        let allocated_by = self.allocated_by.get_mut(block);
        let first_allocator = allocated_by.map_or(allocator, |allocated_by| {
            *allocated_by.get_or_insert(allocator)
        });
        if first_allocator.0 != allocator.0 {
            let fields = Fields::new(&context.membership)
                .node("who", first_allocator.0)
                .node("node", allocator.0)
                .number("slot", block_in(label));
            context.breaks.push(Witness {
                at: context.now,
                nodes: vec![first_allocator.0, allocator.0],
                sequence: block_in(label),
                values: Vec::new(),
                says: say("{who} and {node} both allocated block {slot}", &fields).text,
            });
        }
    }
}
