//! Describes a replica's state for display.
//!
//! `summary` gives the few values that overviews show, such as the view and the votes for the next
//! sequence number. `details` adds the log and the watermarks, for the inspector. Both only read
//! the replica, and play no part in the protocol.

use super::message::hex;
use super::replica::log::{Slot, Stage, Tally};
use super::replica::{Replica, primary};
use super::spec;
use crate::spec::stages;
use quorumscope_engine::model::node_view::{LogSlot, NodeDetails, NodeSummary, Votes, value_name};
use quorumscope_engine::model::protocol::{NodeId, counted};
use quorumscope_engine::{t, text};

/// Returns the state shown in overviews. The phase and votes refer to the next sequence number to
/// execute.
pub(super) fn summary(replica: &Replica) -> NodeSummary {
    let next_sequence = replica.last_executed + 1;
    let slot = replica.log.get(next_sequence);
    let (phase, votes) = progress(replica, slot);
    NodeSummary {
        leads: replica.is_primary(),
        phase,
        round: replica.view,
        slot: slot.map_or(0, |_| next_sequence),
        votes: Some(votes),
        done: replica.last_executed,
        state: replica.service.state,
        behind: replica.is_behind(),
        leader: Some(primary(replica.view, replica.context.quorums.n)),
        suspects: suspects(replica),
        ..NodeSummary::default()
    }
}

/// Returns the primary that this replica is trying to replace, or `None` outside a view change
/// (section 4.4).
fn suspects(replica: &Replica) -> Option<NodeId> {
    let previous_view = replica.view.checked_sub(1).filter(|_| !replica.active)?;
    Some(primary(previous_view, replica.context.quorums.n))
}

/// Returns the replica's phase for `slot`, and the matching votes that it has and needs for the
/// next phase. During a view change, the votes are VIEW-CHANGEs.
fn progress(replica: &Replica, slot: Option<&Slot>) -> (&'static str, Votes) {
    let quorums = replica.context.quorums;
    let votes = |kind, held, needed| Votes { kind, held, needed };
    let idle = (text!("idle"), votes("prepare", 0, quorums.quorum));
    if !replica.active {
        let same = |view| view == replica.view;
        let held = replica
            .view_changes
            .values()
            .filter(|change| same(change.body().view))
            .count();
        let votes = votes(
            "view-change",
            quorums.quorum.min(held as u32),
            quorums.quorum,
        );
        return ("view-change", votes);
    }
    let Some(slot) = slot else {
        return idle;
    };
    let digest = slot.digest().unwrap_or_default();
    // The PRE-PREPARE is the primary's own vote.
    let prepares = votes("prepare", slot.prepares.count(digest) + 1, quorums.quorum);
    let commits = votes("commit", slot.commits.count(digest), quorums.quorum);
    match slot.stage {
        Stage::Empty => idle,
        Stage::PrePrepared => ("pre-prepared", prepares),
        Stage::Prepared => ("prepared", commits),
        Stage::Committed => ("committed", commits),
    }
}

/// Returns the full state shown in the inspector.
pub(super) fn details(replica: &Replica) -> NodeDetails {
    let quorums = replica.context.quorums;
    let changes = replica.view_changes.values();
    let requested_views: Vec<String> = changes
        .map(|change| {
            t!(
                "{replica} → view {view}",
                replica = replica.context.membership.bare_name(change.by()),
                view = change.body().view
            )
        })
        .collect();
    let mut facts = vec![
        counted(spec::STABLE, replica.log.low_watermark()),
        counted("low watermark", replica.log.low_watermark()),
        counted("high watermark", replica.log.high_watermark()),
        (text!("state"), hex(replica.service.state)),
        (
            text!("quorum"),
            t!("{quorum} of {n}", quorum = quorums.quorum, n = quorums.n),
        ),
        ("view timeout", replica.view_timeout().to_string()),
    ];
    if !requested_views.is_empty() {
        facts.push(("VIEW-CHANGEs received", requested_views.join(", ")));
    }
    if !replica.buffered.is_empty() {
        facts.push(("messages set aside", replica.buffered.len().to_string()));
    }
    NodeDetails {
        summary: summary(replica),
        log: replica
            .log
            .iter()
            .map(|(at, slot)| cell(replica, at, slot))
            .collect(),
        waiting: replica.pending.iter().map(ToString::to_string).collect(),
        facts,
        ..NodeDetails::default()
    }
}

/// Describes one slot of the log. A committed batch takes precedence over the batch that the
/// replica accepted.
fn cell(replica: &Replica, sequence: u64, slot: &Slot) -> LogSlot {
    let is_executed = sequence <= replica.last_executed;
    let stage = match slot.stage {
        _ if is_executed => Some(stages::index::EXECUTED),
        _ if slot.committed.is_some() => Some(stages::index::COMMITTED),
        Stage::Empty => None,
        Stage::PrePrepared => Some(stages::index::PRE_PREPARED),
        Stage::Prepared => Some(stages::index::PREPARED),
        Stage::Committed => Some(stages::index::COMMITTED),
    };
    let committed = slot.committed.as_ref();
    let accepted = slot
        .accepted
        .as_ref()
        .map(|(digest, batch)| (*digest, batch));
    let value = committed
        .map(|c| (c.label().digest, c.batch()))
        .or(accepted);
    LogSlot {
        slot: sequence,
        round: committed.map_or(replica.view, |certificate| certificate.label().view),
        stage,
        digest: value.map(|(digest, _)| digest),
        value: value.map(|(_, batch)| value_name(batch)),
        votes: vec![
            ("prepare", votes(&slot.prepares)),
            ("commit", votes(&slot.commits)),
        ],
        ..LogSlot::default()
    }
}

/// Lists the votes in a tally as pairs of voter and digest, sorted by voter.
fn votes(tally: &Tally) -> Vec<(NodeId, u64)> {
    let by_digest = tally.all();
    let mut votes = Vec::new();
    for vote in by_digest.flat_map(|(digest, voters)| voters.iter().map(|voter| (voter, *digest))) {
        // Voters are sorted and usually share one digest, so this mostly appends.
        let position = votes.partition_point(|other| *other < vote);
        votes.insert(position, vote);
    }
    votes
}

#[cfg(test)]
mod tests;
