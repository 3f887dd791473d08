//! A server of the crate `raft` that has no clock and no network: it does what it is told to.

use quorumscope_core::engine::model::protocol::{NodeId, value_name};
use raft::eraftpb::{Entry, Message, MessageType};
use raft::storage::MemStorage;
use raft::{Config, RawNode, StateRole};
use slog::{Discard, Logger, o};

/// What two servers have to agree on.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct State {
    pub(super) term: u64,
    pub(super) vote: String,
    pub(super) leads: bool,
    pub(super) commit: u64,
    /// The term and the command of each entry.
    pub(super) log: Vec<(u64, String)>,
}

pub(super) struct Reference {
    node: RawNode<MemStorage>,
    /// What it has said and nobody has taken to the network yet.
    said: Vec<Message>,
}

/// The crate counts servers from 1 on.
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

/// A client's command on its way.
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
            said: Vec::new(),
        }
    }

    /// It crashes and comes back with its term, vote and log. The crate would keep the commit index, too.
    pub(super) fn restart(&mut self) {
        let disk = self.node.store().clone();
        disk.wl().mut_hard_state().commit = 0;
        self.node = start(self.node.raft.id, disk);
    }

    /// It has heard no leader for too long.
    pub(super) fn stand(&mut self) {
        self.node.campaign().expect("it may always stand");
        self.settle();
    }

    /// A message arrives.
    pub(super) fn hear(&mut self, mut message: Message) {
        match message.msg_type {
            MessageType::MsgPropose => return self.write(message),
            MessageType::MsgAppend => self.skip_committed(&mut message),
            // The crate gives no first vote to others once it knows the leader; the paper does.
            MessageType::MsgRequestVote => self.node.raft.leader_id = 0,
            _ => {}
        }
        self.refuse_old_term(&message);
        self.node.step(message).expect("a message of a server");
        self.settle();
    }

    /// A leader writes a command, but not twice.
    fn write(&mut self, request: Message) {
        let raft = &self.node.raft;
        let log = raft.raft_log.all_entries();
        let known = log.iter().any(|entry| {
            let counts = entry.term == raft.term || entry.index <= raft.raft_log.committed;
            counts && entry.data == request.entries[0].data
        });
        if raft.state == StateRole::Leader && !known {
            self.node.step(request).expect("it leads");
            self.settle();
        }
    }

    /// The crate takes nothing of a message that begins before its commit index.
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

    /// The paper has requests of an old term refused (5.1). The crate answers them only where leaders
    /// check their quorum: then with this.
    fn refuse_old_term(&mut self, message: &Message) {
        let asks = matches!(
            message.msg_type,
            MessageType::MsgAppend | MessageType::MsgRequestVote
        );
        if asks && message.term < self.node.raft.term {
            self.said.push(Message {
                msg_type: MessageType::MsgAppendResponse,
                from: message.to,
                to: message.from,
                term: self.node.raft.term,
                ..Message::default()
            });
        }
    }

    /// Writes to disk what has to be there, and collects what it says.
    fn settle(&mut self) {
        while self.node.has_ready() {
            let mut ready = self.node.ready();
            let mut said = ready.take_messages();
            let disk = self.node.store().clone();
            disk.wl().append(ready.entries()).expect("no gap");
            if let Some(state) = ready.hs() {
                disk.wl().set_hardstate(state.clone());
            }
            said.extend(ready.take_persisted_messages());
            said.extend(self.node.advance(ready).take_messages());
            self.node.advance_apply();
            // When a leader sends entries is up to the schedule.
            said.retain(|message| message.msg_type != MessageType::MsgAppend);
            self.said.extend(said);
        }
    }

    /// What it says to another server, if it does: a question for a vote, or an answer.
    pub(super) fn say(&mut self, to: NodeId) -> Option<Message> {
        let place = self.said.iter().position(|message| message.to == id(to))?;
        let message = self.said.remove(place);
        // The crate tells commit indexes with votes, too; the paper does not.
        Some(Message {
            commit: 0,
            commit_term: 0,
            ..message
        })
    }

    /// What it says as a leader to another server: the entries after this one, or only that it is there.
    pub(super) fn lead(&mut self, to: NodeId, before: u64, entries: bool) -> Option<Message> {
        let raft = &mut self.node.raft;
        let progress = raft.mut_prs().get_mut(id(to))?;
        progress.become_probe();
        progress.next_idx = before + 1;
        raft.send_append(id(to));
        let mut message = raft.msgs.pop()?;
        if !entries {
            message.entries.clear();
        }
        Some(message)
    }

    /// Whether it said something that nobody took to the network.
    pub(super) fn has_more_to_say(&self) -> bool {
        !self.said.is_empty()
    }

    pub(super) fn state(&self) -> State {
        let raft = &self.node.raft;
        let log = raft.raft_log.all_entries().into_iter();
        let command = |entry: &Entry| match entry.data.is_empty() {
            true => value_name(&[]),
            false => String::from_utf8_lossy(&entry.data).into_owned(),
        };
        State {
            term: raft.term,
            vote: match raft.vote {
                0 => "nobody".into(),
                id => format!("S{}", id - 1),
            },
            leads: raft.state == StateRole::Leader,
            commit: raft.raft_log.committed,
            log: log.map(|entry| (entry.term, command(&entry))).collect(),
        }
    }
}
