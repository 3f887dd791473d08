//! A server of the `raft` crate, driven step by step without a clock or network.

use quorumscope_engine::model::protocol::{NodeId, value_name};
use raft::eraftpb::{Entry, Message, MessageType};
use raft::storage::MemStorage;
use raft::{Config, RawNode, StateRole};
use slog::{Discard, Logger, o};

/// The state that both implementations must agree on.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct State {
    pub(super) term: u64,
    pub(super) vote: String,
    pub(super) is_leader: bool,
    pub(super) commit: u64,
    /// The term and the command of each entry.
    pub(super) log: Vec<(u64, String)>,
}

pub(super) struct Reference {
    node: RawNode<MemStorage>,
    /// Outgoing messages that are not yet matched with one of ours.
    outbox: Vec<Message>,
}

/// Converts a node's number to the crate's server ID, which starts at 1.
fn id(server: NodeId) -> u64 {
    u64::from(server.0) + 1
}

fn start(id: u64, disk: MemStorage) -> RawNode<MemStorage> {
    let config = Config {
        max_size_per_msg: u64::MAX,
        ..Config::new(id)
    };
    RawNode::new(&config, disk, &Logger::root(Discard, o!())).expect("a server")
}

/// Returns a proposal message for a client's command.
pub(super) fn request(command: &str) -> Message {
    let entry = Entry {
        data: command.as_bytes().to_vec().into(),
        ..Entry::default()
    };
    Message {
        msg_type: MessageType::MsgPropose,
        entries: vec![entry].into(),
        ..Message::default()
    }
}

impl Reference {
    pub(super) fn new(server: NodeId, servers: u16) -> Self {
        let all: Vec<u64> = (0..servers).map(|server| id(NodeId(server))).collect();
        let disk = MemStorage::new_with_conf_state((all, vec![]));
        Self {
            node: start(id(server), disk),
            outbox: Vec::new(),
        }
    }

    /// Restarts with term, vote and log. The commit index, which the crate would persist, is reset.
    pub(super) fn restart(&mut self) {
        let disk = self.node.store().clone();
        disk.wl().mut_hard_state().commit = 0;
        self.node = start(self.node.raft.id, disk);
    }

    /// Starts an election, as after an election timeout.
    pub(super) fn campaign(&mut self) {
        self.node.campaign().expect("it may always stand");
        self.handle_ready();
    }

    pub(super) fn receive(&mut self, mut message: Message) {
        match message.msg_type {
            MessageType::MsgPropose => return self.propose(message),
            MessageType::MsgAppend => self.skip_committed(&mut message),
            // Once it knows the leader, the crate rejects candidates even if it has not voted; the
            // paper does not.
            MessageType::MsgRequestVote => self.node.raft.leader_id = 0,
            _ => {}
        }
        self.reject_old_term(&message);
        self.node.step(message).expect("a message of a server");
        self.handle_ready();
    }

    /// Lets a leader append a command, unless the command is a duplicate.
    fn propose(&mut self, request: Message) {
        let raft = &self.node.raft;
        let log = raft.raft_log.all_entries();
        let known = log.iter().any(|entry| {
            let counts = entry.term == raft.term || entry.index <= raft.raft_log.committed;
            counts && entry.data == request.entries[0].data
        });
        if raft.state == StateRole::Leader && !known {
            self.node.step(request).expect("it leads");
            self.handle_ready();
        }
    }

    /// Trims committed entries, because the crate ignores an AppendEntries that starts before its
    /// commit index.
    fn skip_committed(&self, message: &mut Message) {
        let committed = self.node.raft.raft_log.committed;
        let known = committed.saturating_sub(message.index) as usize;
        if known > 0 && known <= message.entries.len() {
            message.log_term = message.entries[known - 1].term;
            message.index = committed;
            let mut entries = message.take_entries().into_vec();
            message.set_entries(entries.split_off(known).into());
        }
    }

    /// The paper rejects requests from an old term (5.1). The crate replies to them only with
    /// CheckQuorum, so this adds that reply.
    fn reject_old_term(&mut self, message: &Message) {
        let is_request = matches!(
            message.msg_type,
            MessageType::MsgAppend | MessageType::MsgRequestVote
        );
        if is_request && message.term < self.node.raft.term {
            self.outbox.push(Message {
                msg_type: MessageType::MsgAppendResponse,
                from: message.to,
                to: message.from,
                term: self.node.raft.term,
                ..Message::default()
            });
        }
    }

    /// Persists pending state and collects outgoing messages.
    fn handle_ready(&mut self) {
        while self.node.has_ready() {
            let mut ready = self.node.ready();
            let mut outbox = ready.take_messages();
            let disk = self.node.store().clone();
            disk.wl().append(ready.entries()).expect("no gap");
            if let Some(state) = ready.hs() {
                disk.wl().set_hardstate(state.clone());
            }
            outbox.extend(ready.take_persisted_messages());
            outbox.extend(self.node.advance(ready).take_messages());
            self.node.advance_apply();
            // The test schedule decides when a leader sends entries.
            outbox.retain(|message| message.msg_type != MessageType::MsgAppend);
            self.outbox.extend(outbox);
        }
    }

    /// Takes the next RequestVote or response for a server from the outbox.
    pub(super) fn take_message(&mut self, to: NodeId) -> Option<Message> {
        let index = self
            .outbox
            .iter()
            .position(|message| message.to == id(to))?;
        let message = self.outbox.remove(index);
        // The crate piggybacks commit indexes on vote messages; the paper does not.
        Some(Message {
            commit: 0,
            commit_term: 0,
            ..message
        })
    }

    /// Delivers a message as [`Self::receive`] does. The crate does not hold back pipelined
    /// messages, so a message that it rejects is delivered again after its predecessors. All of
    /// them then get a single response.
    pub(super) fn deliver(
        &mut self,
        message: &Message,
        is_pipelined: bool,
        held: &mut Vec<Message>,
        responds: bool,
    ) {
        self.receive(message.clone());
        let term = self.node.raft.term;
        held.retain(|waiting| waiting.term == term);
        if message.msg_type != MessageType::MsgAppend || message.term != term {
            return;
        }
        let mut response = self.outbox.pop().expect("a response");
        if response.reject && is_pipelined {
            if !responds || !message.entries.is_empty() {
                held.push(message.clone());
                held.sort_by_key(|waiting| waiting.index);
            }
            if !responds {
                return;
            }
        }
        let end = |message: &Message| message.index + message.entries.len() as u64;
        let mut matched = end(message);
        while !response.reject && held.first().is_some_and(|waiting| waiting.index <= matched) {
            matched = matched.max(end(&held[0]));
            self.receive(held.remove(0));
            let next = self.outbox.pop().expect("a response");
            response = std::cmp::max_by_key(response, next, |reply| reply.index);
        }
        self.outbox.push(response);
    }

    /// Builds an AppendEntries with this many entries after `prev_index`.
    pub(super) fn append_entries(
        &mut self,
        to: NodeId,
        prev_index: u64,
        entries: u64,
    ) -> Option<Message> {
        let raft = &mut self.node.raft;
        let progress = raft.mut_prs().get_mut(id(to))?;
        progress.become_probe();
        progress.next_idx = prev_index + 1;
        raft.send_append(id(to));
        let mut message = raft.msgs.pop()?;
        message.entries.truncate(entries as usize);
        Some(message)
    }

    pub(super) fn has_unsent_messages(&self) -> bool {
        !self.outbox.is_empty()
    }

    pub(super) fn state(&self) -> State {
        let raft = &self.node.raft;
        let log = raft.raft_log.all_entries().into_iter();
        let command = |entry: &Entry| {
            if entry.data.is_empty() {
                value_name(&[])
            } else {
                String::from_utf8_lossy(&entry.data).into_owned()
            }
        };
        State {
            term: raft.term,
            vote: match raft.vote {
                0 => "nobody".into(),
                id => format!("S{}", id - 1),
            },
            is_leader: raft.state == StateRole::Leader,
            commit: raft.raft_log.committed,
            log: log.map(|entry| (entry.term, command(&entry))).collect(),
        }
    }
}
