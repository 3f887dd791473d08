//! When each version of a key was overwritten at the origin server, for the property checkers.

use litemap::LiteMap;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::consistency::name_of;
use quorumscope_engine::model::protocol::{Claim, Op};
use std::collections::VecDeque;

/// At least so many versions of a key are remembered.
const FEWEST: usize = 32;

/// The recent versions of each key.
#[derive(Clone, Debug)]
pub(super) struct Changes {
    /// By key, its versions by name, and since when each is the newest.
    versions: LiteMap<u32, VecDeque<(u64, Time)>>,
    /// A version is forgotten only when it has been stale for longer than this.
    horizon: Span,
}

impl Changes {
    pub(super) const fn new(horizon: Span) -> Self {
        let versions = LiteMap::new();
        Self { versions, horizon }
    }

    /// Takes note of what the origin claims.
    pub(super) fn hear(&mut self, claim: &Claim, now: Time) {
        match claim {
            Claim::Worked { op } if !op.read => self.change(*op, now),
            // It is not known any more what is newest.
            Claim::RolledBack { .. } => self.versions = LiteMap::new(),
            _ => {}
        }
    }

    fn change(&mut self, op: Op, now: Time) {
        if !self.written(op.key) {
            self.versions.insert(op.key, VecDeque::new());
        }
        if let Some(versions) = self.versions.get_mut(&op.key) {
            versions.push_back((name_of(op.client, op.number), now));
            while versions.len() > FEWEST && versions[1].1 + self.horizon < now {
                versions.pop_front();
            }
        }
    }

    /// Whether a key was ever written.
    pub(super) fn written(&self, key: u32) -> bool {
        self.versions.contains_key(&key)
    }

    /// When a version of a key was replaced, if it was; one that is not known any more, before the
    /// oldest that is.
    pub(super) fn replaced(&self, key: u32, version: u64) -> Option<Time> {
        let versions = self.versions.get(&key)?;
        let place = versions.iter().rposition(|(known, _)| *known == version);
        let next = versions.get(place.map_or(0, |place| place + 1))?;
        Some(next.1)
    }
}
