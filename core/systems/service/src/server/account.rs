//! A server's application state: a balance, and the table of calls that it has executed [21, 22].
//!
//! Each call changes the balance and the table in one atomic write. The disk is modelled as a
//! checkpoint plus a log of recent writes, so that a restart with a stale disk can drop the last
//! few. A table that is kept in memory is left out of the log, and is therefore lost in a crash.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/service.md`.

use crate::spec::settings;
use litemap::LiteMap;
use quorumscope_engine::model::parameter::{Args, ValidationError};
use quorumscope_engine::model::protocol::{DiskState, NodeId, Op};
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::shared::numbers::SequenceSet;
use quorumscope_engine::t;
use std::collections::VecDeque;

/// The default argument of the first client's calls.
const AMOUNT: u64 = 10;
/// A stale disk loses at most this many writes.
pub(crate) const MAX_LOST_WRITES: usize = 256;

/// What a request does to the balance [21].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Procedure {
    Add,
    Set,
}

impl Procedure {
    /// Returns the argument of a call: the call's own, or else 10 for the first client, 20 for the
    /// second, and so on.
    pub(crate) fn argument(op: Op, membership: &Membership) -> u64 {
        let default = AMOUNT * u64::from(op.client.0 - membership.servers() + 1);
        op.argument.map_or(default, u64::from)
    }

    /// Rejects the `value` of a `write` unless a procedure can take it as its argument.
    pub(crate) fn check_argument(args: &Args, settings: &Args) -> Result<(), ValidationError> {
        let fits = |number| u32::try_from(number).is_ok();
        let message = if !args.0.contains_key("value") {
            return Ok(());
        } else if matches!(settings.name(settings::PROCEDURE.name), None | Some("none")) {
            t!("is the argument of a remote procedure: set procedure to add or set").into()
        } else if !args.number("value").is_some_and(fits) {
            t!("must be a whole number from 0 to {most}", most = u32::MAX)
        } else {
            return Ok(());
        };
        Err(ValidationError::new("value", message))
    }
}

/// Where a server keeps its duplicate table [22].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Storage {
    Memory,
    Disk,
}

/// The effect of one call, which is written atomically.
#[derive(Clone, Copy, Debug)]
pub(super) struct Write {
    pub(super) balance: u64,
    /// The new entry of the duplicate table, if there is a table.
    pub(super) entry: Option<Op>,
}

/// A balance and a duplicate table.
#[derive(Clone, Debug, Default)]
pub(crate) struct Contents {
    pub(crate) balance: u64,
    /// The numbers of each client's executed calls.
    table: LiteMap<NodeId, SequenceSet>,
    /// The number of calls in the table.
    pub(crate) entries: u64,
    /// The call that was last entered in the table.
    pub(crate) latest: Option<Op>,
}

impl Contents {
    pub(super) fn has_executed(&self, op: Op) -> bool {
        let calls = self.table.get(&op.client);
        calls.is_some_and(|calls| calls.contains(op.number))
    }

    fn apply(&mut self, write: Write) {
        self.balance = write.balance;
        if let Some(op) = write.entry {
            let mut calls = self.table.remove(&op.client).unwrap_or_default();
            let is_new = calls.insert(op.number);
            debug_assert!(is_new, "a call in the table is not executed again");
            self.table.insert(op.client, calls);
            self.entries += 1;
            self.latest = Some(op);
        }
    }
}

/// The current contents, and the log from which a restart recovers them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Account {
    pub(crate) current: Contents,
    checkpoint: Contents,
    /// The writes to disk since the checkpoint.
    log: VecDeque<Write>,
}

impl Account {
    /// Applies a write and logs it. The table entry is logged only if the table is kept on disk.
    pub(super) fn write(&mut self, write: Write, table: Option<Storage>) {
        self.current.apply(write);
        let entry = write.entry.filter(|_| table == Some(Storage::Disk));
        self.log.push_back(Write { entry, ..write });
        if self.log.len() > MAX_LOST_WRITES
            && let Some(oldest) = self.log.pop_front()
        {
            self.checkpoint.apply(oldest);
        }
    }

    /// Returns the state after a restart, by replaying the writes that survived on the disk.
    pub(crate) fn recovered(&self, disk: DiskState) -> Self {
        let lost = match disk {
            DiskState::Everything | DiskState::Image(_) => 0,
            DiskState::AllBut(writes) => writes as usize,
            DiskState::Nothing => return Self::default(),
        };
        let mut current = self.checkpoint.clone();
        let mut log = self.log.clone();
        log.truncate(log.len().saturating_sub(lost));
        for write in &log {
            current.apply(*write);
        }
        Self {
            current,
            checkpoint: self.checkpoint.clone(),
            log,
        }
    }
}
