//! Records when each version of a key was overwritten at the origin server, so that the property
//! checkers can tell how stale a served value is.

use litemap::LiteMap;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::consistency::write_id;
use quorumscope_engine::model::protocol::{Claim, Op};
use std::collections::VecDeque;

/// The minimum number of versions retained per key.
const MIN_VERSIONS: usize = 32;

/// The recent versions of each key.
#[derive(Clone, Debug)]
pub(super) struct VersionHistory {
    /// For each key, the identifier and time of each write, oldest first.
    versions: LiteMap<u32, VecDeque<(u64, Time)>>,
    /// A version is forgotten only when it has been stale for longer than this.
    horizon: Span,
    /// Whether a rollback has erased versions, so that a stale one may go unnoticed.
    pub(super) has_gaps: bool,
}

impl VersionHistory {
    pub(super) const fn new(horizon: Span) -> Self {
        let versions = LiteMap::new();
        Self {
            versions,
            horizon,
            has_gaps: false,
        }
    }

    /// Records the origin's writes and rollbacks.
    pub(super) fn on_claim(&mut self, claim: &Claim, now: Time) {
        match claim {
            Claim::Worked { op } if !op.read => self.record_write(*op, now),
            // After a rollback, the latest versions are unknown.
            Claim::RolledBack { .. } => {
                self.has_gaps |= !self.versions.is_empty();
                self.versions = LiteMap::new();
            }
            _ => {}
        }
    }

    fn record_write(&mut self, op: Op, now: Time) {
        if !self.written(op.key) {
            self.versions.insert(op.key, VecDeque::new());
        }
        if let Some(versions) = self.versions.get_mut(&op.key) {
            versions.push_back((write_id(op.client, op.number), now));
            // The oldest version became stale when the second oldest was written.
            while versions.len() > MIN_VERSIONS && versions[1].1 + self.horizon < now {
                versions.pop_front();
            }
        }
    }

    /// Returns whether a key has been written.
    pub(super) fn written(&self, key: u32) -> bool {
        self.versions.contains_key(&key)
    }

    /// Returns when a version was overwritten, or `None` if it is still the latest. For a version
    /// that is no longer retained, the result is an upper bound: the time of the oldest retained
    /// write.
    pub(super) fn overwritten_at(&self, key: u32, version: u64) -> Option<Time> {
        let versions = self.versions.get(&key)?;
        let index = versions.iter().rposition(|(known, _)| *known == version);
        let next = versions.get(index.map_or(0, |index| index + 1))?;
        Some(next.1)
    }
}
