//! Explains a fork: finds the two QCs behind the conflicting commits of two correct replicas, as in
//! the proof of Theorem 2.
//!
//! No correct replica can have voted in both QCs. The explanation therefore shows their voters side
//! by side.

use super::{named, replica};
use crate::block::Qc;
use quorumscope_bft::outcome::{Side, fork};
use quorumscope_engine::check::common_properties::AGREEMENT;
use quorumscope_engine::check::property::{Property, Witness};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::outcome::explainer::{Reason, fields};
use quorumscope_engine::replay::{replay, until};
use quorumscope_engine::t;
use quorumscope_engine::text::template::say;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::World;

/// What a replica executed at the height of the violation, and the QCs that it held then.
struct Commit {
    holder: NodeId,
    /// The digest of the requests that the replica executed at that height.
    digest: u64,
    /// The view of the newest block that the replica committed in that step.
    view: u32,
    /// The QC that caused the commit. Its voters are locked on that block.
    qc: Qc,
    /// The replica's high QC after the commit.
    high_qc: Qc,
}

/// Explains a violation of agreement by replaying the run up to it. Returns `None` for any other
/// property.
pub(super) async fn explain(
    world: &dyn World,
    property: &Property,
    witness: &Witness,
) -> Option<Reason> {
    if property.name != AGREEMENT.name {
        return None;
    }
    let mut commits = Vec::new();
    let replayed = replay(world, &mut |replayed, events| {
        for event in events
            .iter()
            .filter(|event| witness.nodes.contains(&event.node))
        {
            if let EventKind::Claimed(Claim::Applied { label, .. }) = event.kind
                && label.sequence == witness.sequence
            {
                commits.extend(commit(replayed, event.node, label.digest));
            }
        }
        let mut properties = replayed.properties().iter();
        until(properties.any(|status| status.promise.name == property.name && !status.holds()))
    })
    .await;
    // Take the commit that broke agreement and the latest one that conflicts with it, and order
    // them by view.
    let second = commits.last()?;
    let first = commits
        .iter()
        .rfind(|commit| commit.digest != second.digest)?;
    let (early, late) = if first.view <= second.view {
        (first, second)
    } else {
        (second, first)
    };
    let [early_qc, late_qc] = conflicting(early, late)?;
    // Build one side of the table from each QC, in the order of the values' ranks.
    let mut sides = [(early, early_qc), (late, late_qc)].map(|(commit, qc)| {
        let (rank, name) = named(&*replayed, commit.digest);
        let voters = qc.voters.iter().collect();
        (commit.holder, Side { rank, name, voters })
    });
    if sides[1].1.rank < sides[0].1.rank {
        sides.swap(0, 1);
    }
    let [(who, first), (peer, second)] = &sides;
    let fields = (fields(world).node("who", *who).node("peer", *peer))
        .number("slot", witness.sequence)
        .text("first", &first.name)
        .text("second", &second.name);
    let template = "{Who} executed {first} at height {slot}, and {peer} executed {second}.";
    let heading = match [early_qc.view(), late_qc.view()] {
        [view, next] if view == next => t!("Votes in the two QCs of view {view}, from", view),
        [view, next] => t!(
            "Votes in the QCs of views {view} and {next}, from",
            view,
            next
        ),
    };
    let table = fork::table(&*replayed, heading, &sides, &|count, name| {
        t!("{count:# vote|# votes}: executes {name}", count, name)
    });
    let fact = say(template, &fields).text;
    Some(Reason::two_quorums(world, fact, table))
}

fn commit(past: &dyn World, holder: NodeId, digest: u64) -> Option<Commit> {
    let replica = replica(past, holder)?;
    Some(Commit {
        holder,
        digest,
        view: replica.log.last()?.view,
        qc: replica.commit_qc.clone()?,
        high_qc: replica.high_qc.clone(),
    })
}

/// Returns a QC from each branch, such that no correct replica votes in both.
///
/// The certificates are either two QCs of one view, or the QC that locked the earlier block and the
/// first QC that abandoned it.
fn conflicting<'a>(early: &'a Commit, late: &'a Commit) -> Option<[&'a Qc; 2]> {
    let is_since_early = |qc: &&Qc| qc.view() >= early.view;
    // Find the oldest QC of the late branch that is no older than the early commit.
    let late_qc = late.qc.chain().take_while(is_since_early).last()?;
    let mut early_qc = early.qc.chain().take_while(is_since_early);
    let same_view = early_qc.find(|qc| qc.view() == late_qc.view());
    // Only a block's first votes depend on the lock, so basic HotStuff needs its first QC.
    let first_qc = |commit: &'a Commit, qc: &'a Qc| {
        if commit.high_qc.block.id == qc.block.id {
            &commit.high_qc
        } else {
            qc
        }
    };
    Some(match same_view {
        Some(early_qc) if early_qc.phase == late_qc.phase => [early_qc, late_qc],
        Some(early_qc) => [first_qc(early, early_qc), first_qc(late, late_qc)],
        None => [&early.qc, first_qc(late, late_qc)],
    })
}
