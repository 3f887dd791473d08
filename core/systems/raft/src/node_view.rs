//! Describes a Raft server's state for display.
//!
//! `summary` gives the few values that overviews show, such as the role, the term and the commit
//! index. `details` adds the end of the log and, for a leader, each follower's progress. Both only
//! read the server, and play no part in the protocol.
//!
//! Numbers in brackets refer to the rules in `docs/systems/raft.md`.

use super::server::{Role, Server};
use crate::spec::stages::index::{APPLIED, WRITTEN};
use quorumscope_engine::base::sorted::ascending;
use quorumscope_engine::model::node_view::FollowerProgress;
use quorumscope_engine::model::protocol::{
    LogSlot, NodeDetails, NodeId, NodeSummary, Votes, counted, value_name,
};
use quorumscope_engine::{t, text};

/// The most entries shown, counted from the end of the log.
const MAX_ENTRIES: u64 = 64;

/// The label of the list of servers that store an entry.
const STORED_ON: &str = "stored on";

impl Server {
    pub(super) fn summary(&self) -> NodeSummary {
        let votes = match &self.role {
            Role::Candidate(voters) => Some(("vote", voters)),
            Role::PreCandidate(voters) => Some(("would-vote", voters)),
            _ => None,
        };
        NodeSummary {
            leads: self.is_leader(),
            phase: match self.role {
                Role::Follower => text!("follows"),
                Role::PreCandidate(_) => "asks first",
                Role::Candidate(_) => text!("candidate"),
                Role::Leader(_) => text!("leads"),
            },
            round: self.term,
            slot: if self.log.last_index() > self.commit_index {
                self.log.last_index()
            } else {
                0
            },
            votes: votes.map(|(kind, voters)| Votes {
                kind,
                // A removed server does not count its own vote [38, 40].
                held: voters.count() - u32::from(!self.is_member()),
                needed: self.members().quorum(),
            }),
            done: self.commit_index,
            state: self.log.digest(self.commit_index),
            leader: self.leader,
            ..NodeSummary::default()
        }
    }

    pub(super) fn details(&self) -> NodeDetails {
        let last = self.log.last_index();
        let first = last
            .saturating_sub(MAX_ENTRIES)
            .max(self.log.snapshot_index())
            + 1;
        let mut facts = vec![
            counted(text!("term"), self.term.into()),
            ("voted for", self.name_of(self.voted_for)),
            counted("last index", last),
            counted("commit index", self.commit_index),
        ];
        if self.log.snapshot_index() > 0 {
            facts.push(counted("snapshot up to", self.log.snapshot_index()));
        }
        if self.configurations.len() > 1 {
            let members = self.members().all();
            let names = members
                .iter()
                .map(|node| self.context.membership.short(*node));
            facts.push((text!("members"), names.collect::<Vec<_>>().join(" ")));
        }
        NodeDetails {
            summary: self.summary(),
            log: (first..=last)
                .filter_map(|index| self.cell(index))
                .collect(),
            waiting: Vec::new(),
            facts,
            follower_progress: self.follower_progress(),
        }
    }

    /// Returns a leader's match index and next index for each follower [12]. The list is empty for
    /// any other role.
    fn follower_progress(&self) -> Vec<FollowerProgress> {
        let Role::Leader(lead) = &self.role else {
            return Vec::new();
        };
        let progress = |node: &NodeId| {
            let peer = &lead.peers[node.index()];
            FollowerProgress {
                node: *node,
                match_index: peer.match_index,
                next: peer.next_index,
            }
        };
        lead.others.iter().map(progress).collect()
    }

    fn name_of(&self, node: Option<NodeId>) -> String {
        node.map_or_else(
            || t!("nobody").into(),
            |node| self.context.membership.short(node),
        )
    }

    /// Describes the log entry at `index`. A leader also lists the servers that it knows to store
    /// the entry.
    fn cell(&self, index: u64) -> Option<LogSlot> {
        let entry = self.log.get(index)?;
        let digest = entry.digest;
        let holders = match &self.role {
            Role::Leader(lead) => {
                let others = lead.others.iter();
                let holders = others.filter(|node| lead.peers[node.index()].match_index >= index);
                let holders = ascending(
                    holders
                        .chain([&self.context.id()])
                        .map(|node| node.0.into()),
                );
                let holders = holders
                    .into_iter()
                    .map(|node| (NodeId(node as u16), digest));
                vec![(STORED_ON, holders.collect())]
            }
            _ => Vec::new(),
        };
        Some(LogSlot {
            slot: index,
            round: entry.term,
            stage: Some(if index <= self.commit_index {
                APPLIED
            } else {
                WRITTEN
            }),
            digest: Some(digest),
            value: Some(value_name(&entry.ops)),
            votes: holders,
            ..LogSlot::default()
        })
    }
}
