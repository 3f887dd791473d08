//! A server as observers see it: its log, its commit index and what it knows of its peers.

use super::server::{APPLIED, Role, Server, WRITTEN};
use quorumscope_engine::base::sorted::ascending;
use quorumscope_engine::model::node_view::Progress;
use quorumscope_engine::model::protocol::{
    Cell, NodeDetails, NodeId, NodeSummary, Votes, counted, value_name,
};
use quorumscope_engine::{t, text};

/// So many entries are shown: the last ones.
const SHOWN: u64 = 64;

/// The row of a cell that says who has its entry.
const HAVE: &str = "stored on";

impl Server {
    pub(super) fn sketch(&self) -> NodeSummary {
        let votes = match &self.role {
            Role::Candidate(voters) => Some(("vote", voters)),
            Role::Asking(voters) => Some(("would-vote", voters)),
            _ => None,
        };
        NodeSummary {
            leads: self.leads(),
            phase: match self.role {
                Role::Follower => text!("follows"),
                Role::Asking(_) => "asks first",
                Role::Candidate(_) => text!("candidate"),
                Role::Leader(_) => text!("leads"),
            },
            round: self.term,
            slot: if self.log.last() > self.commit {
                self.log.last()
            } else {
                0
            },
            votes: votes.map(|(kind, voters)| Votes {
                kind,
                // A removed server does not count its own vote [38].
                held: voters.count() - u32::from(!self.takes_part()),
                needed: self.members().quorum(),
            }),
            done: self.commit,
            state: self.log.digest(self.commit),
            leader: self.leader,
            ..NodeSummary::default()
        }
    }

    pub(super) fn portrait(&self) -> NodeDetails {
        let last = self.log.last();
        let first = last.saturating_sub(SHOWN).max(self.log.base()) + 1;
        let mut facts = vec![
            counted(text!("term"), self.term.into()),
            ("voted for", self.name_of(self.vote)),
            counted("last index", last),
            counted("commit index", self.commit),
        ];
        if self.log.base() > 0 {
            facts.push(counted("snapshot up to", self.log.base()));
        }
        if self.members.len() > 1 {
            let all = self.members().all();
            let names = all.iter().map(|node| self.context.cast.short(*node));
            facts.push((text!("members"), names.collect::<Vec<_>>().join(" ")));
        }
        NodeDetails {
            sketch: self.sketch(),
            log: (first..=last)
                .filter_map(|index| self.cell(index))
                .collect(),
            waiting: Vec::new(),
            facts,
            knows: self.knows(),
        }
    }

    /// What a leader knows of the others [12].
    fn knows(&self) -> Vec<Progress> {
        let Role::Leader(lead) = &self.role else {
            return Vec::new();
        };
        let progress = |node: &NodeId| {
            let peer = &lead.peers[node.index()];
            Progress {
                node: *node,
                has: peer.matched,
                next: peer.next,
            }
        };
        lead.others.iter().map(progress).collect()
    }

    fn name_of(&self, node: Option<NodeId>) -> String {
        node.map_or_else(|| t!("nobody").into(), |node| self.context.cast.short(node))
    }

    fn cell(&self, index: u64) -> Option<Cell> {
        let entry = self.log.get(index)?;
        let digest = entry.digest;
        let have = match &self.role {
            Role::Leader(lead) => {
                let others = lead.others.iter();
                let have = others.filter(|node| lead.peers[node.index()].matched >= index);
                let have = ascending(have.chain([&self.context.id()]).map(|node| node.0.into()));
                let have = have.into_iter().map(|node| (NodeId(node as u16), digest));
                vec![(HAVE, have.collect())]
            }
            _ => Vec::new(),
        };
        Some(Cell {
            slot: index,
            round: entry.term,
            stage: Some(if index <= self.commit {
                APPLIED
            } else {
                WRITTEN
            }),
            digest: Some(digest),
            value: Some(value_name(&entry.ops)),
            votes: have,
            ..Cell::default()
        })
    }
}
