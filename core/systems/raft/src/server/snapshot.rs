//! Implements restarts [20], log compaction and InstallSnapshot [25].
//!
//! To keep its log from growing without limit, a server can replace the applied entries with a
//! *snapshot* of its state machine. A follower that needs entries which the leader has already
//! discarded gets the leader's snapshot instead.
//!
//! After a restart, a server's state machine returns to its last snapshot, and later entries are
//! applied again as the server learns that they are committed. A scenario can also make a restart
//! lose persistent state, which Raft assumes never happens.
//!
//! Numbers in brackets refer to the rules in `docs/systems/raft.md`.

use super::log::Log;
use super::{Role, Server, Snapshot, StartupClaims};
use crate::message::{AppendEntriesReply, Msg};
use crate::{Raft, flaw, rules};
use quorumscope_engine::model::protocol::{Claim, DiskState, Label, Moment, NodeId, Out};
use quorumscope_engine::skips;
use std::collections::VecDeque;
use std::rc::Rc;

/// The name of the disk state in which a restart loses only `votedFor`.
pub(crate) const NO_VOTE: &str = "no-vote";

impl Server {
    /// Returns the server as it is after a restart in which the disk has retained `kept`.
    ///
    /// The term, vote, log and snapshot are persisted before any reply, and all other state is
    /// volatile [20].
    pub(crate) fn rebooted(&self, kept: DiskState) -> Self {
        // First restore the persistent state, less whatever the disk has lost.
        let mut server = match kept {
            DiskState::Nothing => Self::new(self.context.clone()).with_empty_disk(),
            _ => self.clone(),
        };
        match kept {
            DiskState::AllBut(lost) => {
                let last_index = self.log.last_index().saturating_sub(lost.into());
                server
                    .log
                    .truncate(last_index.max(self.log.snapshot_index()));
            }
            DiskState::Image(NO_VOTE) => server.voted_for = None,
            _ => {}
        }
        let last_index = server.log.last_index();
        server
            .configurations
            .retain(|(index, _)| *index <= last_index);
        let first_lost =
            (last_index < self.log.last_index()).then(|| self.log.label(last_index + 1));
        // Then reset the volatile state, and note what the checkers must be told at the start.
        Self {
            role: Role::Follower,
            leader: None,
            machine: Rc::clone(&server.snapshot.machine),
            commit_index: server.snapshot.last_index,
            last_leader_contact: None,
            held: VecDeque::new(),
            startup: StartupClaims {
                initial_log: self.startup.initial_log,
                first_lost: first_lost.or(self.startup.first_lost),
                rolled_back: self.commit_index > server.snapshot.last_index
                    || self.is_leader()
                    || self.startup.rolled_back,
            },
            ..server
        }
    }

    /// Returns the server with no term, no vote and no log.
    fn with_empty_disk(self) -> Self {
        Self {
            term: 0,
            voted_for: None,
            log: Log::new(),
            ..self
        }
    }

    /// Takes a snapshot and compacts the log once `snapshot_every` more entries are applied [25].
    pub(crate) fn maybe_compact(&mut self, out: &mut Out<Raft>) {
        let interval = self.context.settings.snapshot_every;
        if interval == 0 || self.commit_index < self.snapshot.last_index + interval {
            return;
        }
        let label = self.log.label(self.commit_index);
        out.record_rule(rules::COMPACT, label);
        // The snapshot keeps the latest configuration that it covers.
        let members = self.configurations.iter().rev();
        let mut members = members.filter(|(index, _)| *index <= self.commit_index);
        let members = members.next().map(|(_, members)| Rc::clone(members));
        self.snapshot = Rc::new(Snapshot {
            last_index: self.commit_index,
            term: label.view,
            digest: label.digest,
            machine: Rc::clone(&self.machine),
            members: members.unwrap_or_else(|| Rc::clone(&self.snapshot.members)),
        });
        self.log.compact(self.commit_index);
    }

    /// Handles InstallSnapshot [25]. A snapshot that covers only committed entries is acknowledged,
    /// but not installed.
    pub(crate) fn on_install_snapshot(
        &mut self,
        from: NodeId,
        term: u32,
        number: u32,
        snapshot: &Rc<Snapshot>,
        moment: &Moment,
        out: &mut Out<Raft>,
    ) {
        let accepted = self.accept_leader(from, term, moment, out);
        let is_stale = snapshot.last_index <= self.commit_index
            && !skips!(
                self.context,
                flaw::OLD_SNAPSHOT,
                accepted && snapshot.last_index < self.commit_index,
                [
                    from,
                    index = snapshot.last_index,
                    commit = self.commit_index
                ]
            );
        if accepted && !is_stale {
            let could_campaign = self.can_campaign();
            self.restore_snapshot(snapshot, out);
            return self.acknowledge(
                from,
                snapshot.last_index,
                number,
                could_campaign,
                moment,
                out,
            );
        }
        let reply = AppendEntriesReply {
            term: self.term,
            match_index: accepted.then_some(snapshot.last_index),
            conflict: (0, 0),
            number,
        };
        out.send(from, Msg::AppendEntriesReply(reply));
    }

    /// Replaces the state machine with a snapshot. If the log contains the snapshot's last entry,
    /// the later entries are kept. Otherwise the whole log is discarded.
    fn restore_snapshot(&mut self, snapshot: &Rc<Snapshot>, out: &mut Out<Raft>) {
        let last = snapshot.last_index;
        if self.log.term(last) == Some(snapshot.term) {
            self.log.compact(last);
        } else {
            if self.log.last_index() > last {
                let label = self.log.label(last + 1);
                out.claim(Claim::Truncated { label });
            }
            self.log = Log::after_snapshot(last, snapshot.term, snapshot.digest);
            self.configurations.clear();
        }
        self.configurations.retain(|(index, _)| *index > last);
        self.configurations
            .insert(0, (last, Rc::clone(&snapshot.members)));
        self.machine = Rc::clone(&snapshot.machine);
        self.commit_index = last;
        self.snapshot = Rc::clone(snapshot);
        out.claim(Claim::StateTransferred {
            label: Label {
                view: snapshot.term,
                sequence: last,
                digest: snapshot.digest,
            },
        });
    }
}
