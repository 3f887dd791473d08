//! Describes a property violation as short facts, which the stage shows beside the nodes involved.

use crate::names::{block_in, task_in};
use crate::spec::properties;
use crate::spec::stages::index::{ACKNOWLEDGED, COMMITTED, DELETED};
use quorumscope_engine::declarations::facts::{Facts, Violation, common, fact};
use quorumscope_engine::drawing::stage::Text;
use quorumscope_engine::model::protocol::Claim;
use quorumscope_engine::t;

/// Returns the facts that explain a violation of any of Hadoop's properties.
pub(crate) fn for_violation(violation: &Violation<'_>) -> Option<Facts> {
    let block_id = violation.witness.sequence;
    match violation.property {
        properties::name::DURABLE | properties::name::READABLE => missing_block(violation),
        properties::name::COUNTS => {
            violation.at_each(Text::from(t!("read wrong word counts")).or(t!("wrong")))
        }
        properties::name::COUNTED_ONCE => {
            let (node, label) = violation.cause_label()?;
            let mut commits = violation.reached(COMMITTED);
            let (first_commit, _) = commits.find(|commit| task_in(&commit.1) == task_in(&label))?;
            let text = t!("committed reduce task {round}", round = task_in(&label).1);
            let again = fact(node, t!("committed it again")).or(t!("again"));
            Some(fact(first_commit.node, text).or(t!("committed")).and(again))
        }
        properties::name::ONE_MASTER => {
            let block = t!("block {slot}", slot = block_id);
            let allocated =
                |node| fact(node, t!("allocated block {slot}", slot = block_id)).or(&block);
            Some(allocated(violation.node(0)?).and(allocated(violation.node(1)?)))
        }
        _ => common::facts(violation),
    }
}

/// Returns the facts of a lost or unreadable block, which name the node that relies on the block
/// and the last DataNode that had a replica.
fn missing_block(violation: &Violation<'_>) -> Option<Facts> {
    let slot = violation.witness.sequence;
    // This closure finds the node that reported a stage of the block, in the violation's cause or
    // else in an earlier claim.
    let reporter = |stage| {
        let cause = violation
            .cause()
            .filter(|cause| matches!(cause.1, Claim::Reached { stage: own, .. } if *own == stage));
        let earlier = || {
            violation
                .reached(stage)
                .find(|report| block_in(&report.1) == slot)
        };
        (cause.map(|cause| cause.0)).or_else(|| Some(earlier()?.0.node))
    };
    let lost = match violation.node(0) {
        Some(holder) => fact(holder, t!("crashed with block {slot}", slot)),
        None => fact(reporter(DELETED)?, t!("lost block {slot}", slot)),
    };
    let lost = lost.or(t!("no replica"));
    let Some(writer) = reporter(ACKNOWLEDGED).or_else(|| reporter(COMMITTED)) else {
        return Some(lost.alone());
    };
    let written = fact(writer, t!("block {slot} was written", slot));
    Some(written.or(t!("block {slot}", slot)).but(lost))
}
