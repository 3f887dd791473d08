//! Defines the state of a Raft server, and dispatches its inputs.
//!
//! A server is a follower, a candidate or the leader of its current term. It is a state machine
//! without I/O: [`Server::step`] takes one message, timer or command, and writes the resulting
//! messages and timers to `out`. This file also holds what all roles share, such as the election
//! timer and the rule that a higher term turns any server into a follower.
//!
//! The submodules add the rest. Read `election`, `leader` and `follower` first, because they are
//! the core of Raft. `reads`, `snapshot` and `reconfiguration` are extensions. Bracketed numbers
//! refer to the rules in `docs/systems/raft.md`.

pub(super) mod election;
pub(super) mod follower;
pub(super) mod leader;
pub(super) mod lies;
pub(super) mod log;
pub(super) mod machine;
pub(super) mod members;
pub(super) mod progress;
pub(super) mod reads;
pub(super) mod reconfiguration;
pub(super) mod snapshot;

use super::message::{AppendEntries, Msg};
use super::{NodeContext, Raft, Timer, rules, term_label};
use crate::history::ElectionEvent;
use crate::spec::stages::index::WRITTEN;
use leader::LeaderState;
use log::Log;
use machine::StateMachine;
use members::Configuration;
use quorumscope_engine::model::protocol::{Claim, Input, Label, Moment, NodeId, Op, Out, Voters};
use std::collections::VecDeque;
use std::rc::Rc;

/// A snapshot of the state machine, which replaces a prefix of the log [25].
#[derive(Debug)]
pub struct Snapshot {
    /// `lastIncludedIndex`: the index of the last entry that the snapshot replaces, or 0 for the
    /// initial state.
    pub(super) last_index: u64,
    /// `lastIncludedTerm`: the term of the entry at `last_index`.
    pub(super) term: u32,
    /// The digest of the log up to `last_index`.
    pub(super) digest: u64,
    pub(super) machine: Rc<StateMachine>,
    pub(super) members: Rc<Configuration>,
}

/// A server's role in its current term.
#[derive(Clone, Debug)]
pub(super) enum Role {
    Follower,
    /// The server is running PreVote. Holds the pre-votes granted so far [35].
    PreCandidate(Voters),
    /// The server is standing for election. Holds the votes granted so far.
    Candidate(Voters),
    Leader(Box<LeaderState>),
}

/// The state of one Raft server.
#[derive(Clone, Debug)]
pub struct Server {
    pub(super) context: NodeContext,
    /// `currentTerm`: the highest term seen [1].
    pub(super) term: u32,
    /// `votedFor`: the candidate that got this server's vote in the current term [3].
    pub(super) voted_for: Option<NodeId>,
    pub(super) log: Log,
    pub(super) snapshot: Rc<Snapshot>,
    /// The cluster's configurations, each with its log index. The last configuration is in effect
    /// [38].
    pub(super) configurations: Vec<(u64, Rc<Configuration>)>,
    pub(super) role: Role,
    /// The leader of the current term, if known.
    pub(super) leader: Option<NodeId>,
    pub(super) machine: Rc<StateMachine>,
    /// `commitIndex`. It also serves as `lastApplied`, because entries are applied as soon as they
    /// commit.
    pub(super) commit_index: u64,
    /// When the last message from a leader arrived, by the monotonic clock.
    pub(super) last_leader_contact: Option<i64>,
    /// Pipelined messages from the current leader that overtook their predecessors, in log order
    /// and with their arrival times [16].
    held: VecDeque<(i64, AppendEntries)>,
    pub(super) startup: StartupClaims,
}

/// State changes that a server reports to the checkers when it starts.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct StartupClaims {
    /// Whether the initial log from the scenario is still to be reported.
    pub(super) initial_log: bool,
    /// The first entry that the server's log lost in a restart.
    pub(super) first_lost: Option<Label>,
    /// Whether a restart rolled the state machine back to the snapshot.
    pub(super) rolled_back: bool,
}

impl Server {
    /// Creates a follower with the term, vote and log that the scenario gives it.
    pub(super) fn new(context: NodeContext) -> Self {
        let me = context.id();
        let settings = Rc::clone(&context.settings);
        let members = Rc::clone(&settings.members);
        let mut log = Log::new();
        let no_ops: Rc<[Op]> = Rc::new([]);
        for term in settings.log_of(me) {
            log.push(*term, Rc::clone(&no_ops), None);
        }
        let snapshot = Rc::new(Snapshot {
            last_index: 0,
            term: 0,
            digest: 0,
            machine: Rc::default(),
            members: Rc::clone(&members),
        });
        Self {
            term: settings.term_of(me),
            voted_for: settings.vote_of(me),
            context,
            log,
            configurations: vec![(0, members)],
            role: Role::Follower,
            leader: None,
            machine: Rc::clone(&snapshot.machine),
            snapshot,
            commit_index: 0,
            last_leader_contact: None,
            held: VecDeque::new(),
            startup: StartupClaims {
                initial_log: true,
                ..StartupClaims::default()
            },
        }
    }

    /// Handles one input, and writes the resulting messages and timers to `out`.
    pub(super) fn step(&mut self, input: Input<'_, Raft>, moment: &Moment, out: &mut Out<Raft>) {
        debug_assert!(
            self.log.snapshot_index() == self.snapshot.last_index
                && self.snapshot.last_index <= self.commit_index,
            "the log starts at the snapshot, which covers only committed entries"
        );
        match input {
            Input::Message { from, msg } => match msg {
                Msg::AppendEntries(append) => {
                    self.on_append_entries(from.sender(), append, moment, out);
                }
                Msg::AppendEntriesReply(appended) => {
                    self.on_append_reply(from.sender(), appended, moment, out);
                }
                Msg::Request(op) => self.on_client_request(from.sender(), *op, moment, out),
                Msg::RequestVote(request) => {
                    self.on_request_vote(from.sender(), request, moment, out);
                }
                Msg::RequestVoteReply(vote) => self.on_vote_reply(from, vote, moment, out),
                Msg::InstallSnapshot {
                    term,
                    snapshot,
                    number,
                } => {
                    self.on_install_snapshot(from.sender(), *term, *number, snapshot, moment, out);
                }
                Msg::TimeoutNow { term } if *term == self.term => {
                    self.start_election(true, moment, out);
                }
                _ => {}
            },
            Input::Timer(Timer::Election) => self.on_election_timeout(moment, out),
            Input::Timer(Timer::Heartbeat) => self.on_heartbeat_timer(moment, out),
            Input::Timer(Timer::CheckQuorum) => self.check_quorum(moment, out),
            Input::Start => self.start(moment, out),
            Input::Command(command) => self.on_command(command, moment, out),
            _ => {}
        }
    }

    /// Starts or restarts the server: reports its initial or lost state to the checkers, and sets
    /// the election timer.
    fn start(&mut self, moment: &Moment, out: &mut Out<Raft>) {
        let startup = std::mem::take(&mut self.startup);
        if startup.rolled_back {
            out.claim(Claim::RolledBack {
                to: self.commit_index,
            });
        }
        if let Some(label) = startup.first_lost {
            out.claim(Claim::Truncated { label });
        }
        if startup.initial_log {
            (1..=self.log.last_index()).for_each(|index| self.claim_appended(index, out));
        }
        self.reset_election_timer(moment, out);
    }

    /// Reports an appended entry to the checkers.
    pub(super) fn claim_appended(&self, index: u64, out: &mut Out<Raft>) {
        out.claim(Claim::Reached {
            stage: WRITTEN,
            label: self.log.label(index),
            votes: 1,
        });
    }

    /// Returns the latest configuration in the log, whether or not it is committed [38].
    pub(super) fn members(&self) -> &Rc<Configuration> {
        &self.configurations[self.configurations.len() - 1].1
    }

    pub(super) fn is_member(&self) -> bool {
        self.members().contains(self.context.id())
    }

    /// Returns whether this server may start an election: it is a member, or its removal is not
    /// known to be committed [38, 40].
    ///
    /// Until the removal commits, this may be the only server that can be elected. The other
    /// servers may need its vote, which it denies to any log that is less up to date than its own.
    pub(super) fn can_campaign(&self) -> bool {
        // The second case holds if the latest configuration is uncommitted, and the one before it
        // included this server.
        self.is_member()
            || matches!(&self.configurations[..], [.., (_, before), (since, _)]
                if *since > self.commit_index && before.contains(self.context.id()))
    }

    pub(super) const fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }

    /// Restarts the election timer with a new random timeout, unless the scenario fixes it [5, 6].
    pub(super) fn reset_election_timer(&self, moment: &Moment, out: &mut Out<Raft>) {
        let settings = &self.context.settings;
        let random = moment.between(settings.election.0, settings.election.1, 0);
        let span = settings
            .fixed_timeout_of(self.context.id())
            .unwrap_or(random);
        if self.can_campaign() {
            out.set_timer(Timer::Election, span);
        }
    }

    /// Starts or stops the election timer if a leader's message has changed the result of
    /// `can_campaign` [38]. `could_campaign` is the result from before the message.
    pub(super) fn update_election_timer(
        &self,
        could_campaign: bool,
        moment: &Moment,
        out: &mut Out<Raft>,
    ) {
        match (could_campaign, self.can_campaign()) {
            (false, true) => self.reset_election_timer(moment, out),
            (true, false) => out.cancel_timer(Timer::Election),
            _ => {}
        }
    }

    /// Adopts `term` and becomes a follower, if `term` is higher than the current term [1].
    pub(super) fn observe_term(&mut self, term: u32, moment: &Moment, out: &mut Out<Raft>) {
        if term > self.term {
            out.record_rule(rules::HIGHER_TERM, term_label(term));
            self.become_follower(None, moment, out);
            self.term = term;
            self.voted_for = None;
        }
    }

    /// Becomes a follower in the current term. `leader` is that term's leader, if known.
    pub(super) fn become_follower(
        &mut self,
        leader: Option<NodeId>,
        moment: &Moment,
        out: &mut Out<Raft>,
    ) {
        self.leader = leader;
        self.held.clear();
        match std::mem::replace(&mut self.role, Role::Follower) {
            Role::Leader(leader_state) => {
                out.note(
                    ElectionEvent::SteppedDown {
                        term: leader_state.term,
                    }
                    .encode(),
                );
                out.cancel_timer(Timer::Heartbeat);
                out.cancel_timer(Timer::CheckQuorum);
                // A leader has no election timer running, so start one.
                self.reset_election_timer(moment, out);
            }
            Role::Candidate(_) => {
                let term = self.term;
                out.note(ElectionEvent::CandidacyEnded { term, won: false }.encode());
            }
            Role::Follower | Role::PreCandidate(_) => {}
        }
    }
}
