//! Tracks what a leader knows of one follower's log, and decides what to send to that follower next
//! [10, 12, 16, 17].
//!
//! As in the paper, the leader keeps a nextIndex and a matchIndex for each follower. The entries
//! from nextIndex on are the follower's *backlog*. How they are sent depends on the backlog's size:
//! - A small backlog is repeated in full in each AppendEntries, other than a heartbeat [10].
//! - With a larger backlog, each new command is *pipelined*: it is sent once, without waiting for
//!   earlier entries to be acknowledged [16].
//! - A follower that is behind gets one *batch* at a time, and the size of the batches adapts to
//!   their round-trip time [17].
//!
//! Times are readings of the leader's monotonic clock.
//!
//! Numbers in brackets refer to the rules in `docs/systems/raft.md`.

use crate::Settings;

/// The largest backlog, in bytes, that is repeated in every AppendEntries [10].
pub(crate) const SMALL_BACKLOG: u64 = 256;
/// Repeating a small backlog to all followers counts as cheap if the uplink could do so this many
/// times between two heartbeats [10].
pub(crate) const CHEAP_REPEATS: u64 = 500;
/// The size in bytes of the first batch to a follower that is behind [17].
const FIRST_BATCH: u64 = 4096;
/// The most entries in one AppendEntries [17].
const MAX_BATCH: u64 = 1024;

/// Why the leader sends AppendEntries.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Occasion {
    Heartbeat,
    /// The leader has appended a client's command.
    Command,
    /// Any other reason, such as a timeout or a reply.
    Update,
}

/// What a message to a follower carries.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Payload {
    /// The entries after `before` up to `last`. There are none if the two are equal.
    Entries {
        before: u64,
        last: u64,
        pipelined: bool,
    },
    Snapshot,
}

/// The last indexes and the sizes of the leader's snapshot and log.
#[derive(Clone, Copy)]
pub(crate) struct Extent {
    pub(crate) snapshot_index: u64,
    pub(crate) snapshot_bytes: u64,
    pub(crate) last_index: u64,
    pub(crate) entry_bytes: u64,
    /// Whether repeated entries would take bandwidth from new ones [10].
    pub(crate) is_repeating_costly: bool,
}

/// An unacknowledged batch or snapshot [17].
#[derive(Clone, Copy, Debug)]
struct Batch {
    rpc: u32,
    sent_at: i64,
    entries: u64,
}

/// The leader's replication state for one follower.
#[derive(Clone, Copy, Debug)]
pub(crate) struct FollowerProgress {
    /// `nextIndex`: the index of the first entry that the follower is not assumed to store.
    pub(crate) next_index: u64,
    /// `matchIndex`: the highest index known to be replicated on the follower.
    pub(crate) match_index: u64,
    /// The index of the last entry sent. The entries from nextIndex up to this index are in flight.
    sent_index: u64,
    /// The sequence number of the last RPC sent before nextIndex changed. Replies to later RPCs are
    /// about the current nextIndex, even if further heartbeats have been sent meanwhile.
    pub(crate) outdated_rpc: u32,
    /// The highest RPC that the follower has answered while accepting this leader, which ReadIndex
    /// relies on.
    pub(crate) acked_rpc: u32,
    last_sent_at: i64,
    pub(crate) last_reply_at: i64,
    /// When entries were last sent or probed for, if they are still unacknowledged.
    unacked_since: Option<i64>,
    /// Whether the leader is still searching for the index at which the logs match.
    is_backtracking: bool,
    batch: Option<Batch>,
    /// The most entries in the next batch.
    batch_limit: u64,
    /// The shortest round trip of a batch so far.
    fastest_batch: u64,
}

impl FollowerProgress {
    /// Returns the progress of a follower that is assumed to have the leader's whole log, as after
    /// an election.
    pub(crate) fn new(log: Extent, now: i64) -> Self {
        Self {
            next_index: log.last_index + 1,
            match_index: 0,
            sent_index: log.last_index,
            outdated_rpc: 0,
            acked_rpc: 0,
            last_sent_at: now,
            last_reply_at: now,
            unacked_since: None,
            is_backtracking: false,
            batch: None,
            batch_limit: (FIRST_BATCH / log.entry_bytes).max(1),
            fastest_batch: u64::MAX,
        }
    }

    /// Chooses the payload of the RPC numbered `rpc`, and records it as sent.
    pub(crate) fn send(
        &mut self,
        occasion: Occasion,
        log: Extent,
        rpc: u32,
        now: i64,
        settings: &Settings,
    ) -> Payload {
        debug_assert!(
            self.match_index <= log.last_index,
            "matchIndex is within the leader's log"
        );
        debug_assert!(
            (1..=log.last_index + 1).contains(&self.next_index),
            "nextIndex is at most one past the leader's log"
        );
        self.last_sent_at = now;
        if occasion != Occasion::Heartbeat && self.next_index <= log.last_index {
            self.unacked_since = Some(now);
        }
        let is_backlog_small = self.has_small_backlog(log);
        // A small backlog is repeated from nextIndex. A larger one continues after the last entry
        // sent.
        let before = if is_backlog_small {
            self.next_index - 1
        } else {
            self.sent_index
        };
        let unsent = log.last_index - before;
        let is_compacted = before < log.snapshot_index;
        let is_silent = now.abs_diff(self.last_reply_at) > settings.election.0.0;
        // Send no large backlog to a follower that has fallen silent, or while still searching for
        // the index at which the logs match.
        let is_paused = is_silent || self.is_backtracking && !is_compacted;
        // Decide how many entries to send. A snapshot counts as one entry.
        let entries = match occasion {
            Occasion::Heartbeat if is_backlog_small && !is_compacted => 0,
            _ if is_backlog_small => unsent,
            _ if is_paused => 0,
            // The follower is behind, and no batch is on its way, so start one.
            _ if self.batch.is_none() && (unsent > 1 || is_compacted) => {
                let entries = if is_compacted {
                    1
                } else {
                    unsent.min(self.batch_limit)
                };
                self.batch = Some(Batch {
                    rpc,
                    sent_at: now,
                    entries,
                });
                entries
            }
            // The follower needs the snapshot, but a batch is still in flight.
            _ if is_compacted => 0,
            // Pipeline a single entry, if a command has just been appended or only one entry is
            // unsent.
            _ => u64::from(occasion == Occasion::Command || unsent == 1),
        };
        if is_compacted && entries > 0 {
            self.sent_index = self.sent_index.max(log.snapshot_index);
            return Payload::Snapshot;
        }
        self.sent_index = self.sent_index.max(before + entries);
        let before = before.max(log.snapshot_index);
        Payload::Entries {
            before,
            last: before + entries,
            pipelined: before >= self.next_index,
        }
    }

    /// Returns whether the unacknowledged data is small enough to be repeated in every
    /// AppendEntries.
    fn has_small_backlog(&self, log: Extent) -> bool {
        let entries = log.last_index - log.snapshot_index.max(self.next_index - 1);
        let snapshots = u64::from(self.next_index <= log.snapshot_index);
        entries * log.entry_bytes + snapshots * log.snapshot_bytes <= SMALL_BACKLOG
            && (entries <= 1 || !log.is_repeating_costly)
    }

    /// Returns whether the follower is behind, and no batch is on its way [17].
    pub(crate) fn awaits_batch(&self, log: Extent) -> bool {
        self.sent_index < log.last_index
            && self.batch.is_none()
            && !self.is_backtracking
            && !self.has_small_backlog(log)
    }

    /// Moves nextIndex past the acknowledged entry `upto`. If nextIndex changes, all RPCs up to
    /// `last_rpc` become outdated.
    pub(crate) fn advance(&mut self, upto: u64, last_index: u64, last_rpc: u32) {
        if upto + 1 != self.next_index {
            (self.next_index, self.outdated_rpc) = (upto + 1, last_rpc);
        }
        self.sent_index = self.sent_index.max(upto);
        self.unacked_since = self.unacked_since.filter(|_| upto < last_index);
        self.is_backtracking = false;
    }

    /// Ends the batch in flight if the successful reply to `rpc` covers it, and adapts the size of
    /// the next batch.
    ///
    /// Batches grow until they delay other messages by a quarter of the election timeout [17].
    pub(crate) fn end_batch(&mut self, rpc: u32, now: i64, settings: &Settings) {
        let Some(batch) = self.batch.take_if(|batch| batch.rpc <= rpc) else {
            return;
        };
        let round_trip = now.abs_diff(batch.sent_at);
        self.fastest_batch = self.fastest_batch.min(round_trip);
        // The time beyond the fastest round trip measures the delay. Halve the limit if that is too
        // long, and otherwise allow twice this batch.
        self.batch_limit = if round_trip - self.fastest_batch > settings.election.0.0 / 4 {
            self.batch_limit.div_ceil(2)
        } else {
            (2 * batch.entries).clamp(self.batch_limit, MAX_BATCH)
        };
    }

    /// Treats everything from `next_index` on as lost, after a rejection [12, 16].
    pub(crate) const fn rewind(&mut self, next_index: u64, last_rpc: u32) {
        self.is_backtracking = next_index < self.next_index;
        (self.next_index, self.sent_index) = (next_index, next_index - 1);
        (self.outdated_rpc, self.batch) = (last_rpc, None);
    }

    /// Returns when the unacknowledged entries are due for retransmission, or `i64::MAX` if there
    /// are none.
    pub(crate) fn retransmit_at(&self, settings: &Settings) -> i64 {
        let after = |sent: i64| sent.saturating_add_unsigned(settings.rpc_timeout.0);
        self.unacked_since.map_or(i64::MAX, after)
    }

    /// Returns when the next heartbeat is due.
    pub(crate) const fn heartbeat_at(&self, settings: &Settings) -> i64 {
        self.last_sent_at
            .saturating_add_unsigned(settings.heartbeat.0)
    }
}
