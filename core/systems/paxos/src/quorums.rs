//! The quorum sizes of the two phases [9].
//!
//! Both default to a majority of the acceptors, but they can be set separately. Agreement requires
//! only that every Phase 1 quorum overlaps every Phase 2 quorum.
//!
//! Numbers in brackets refer to the rules in `docs/systems/paxos.md`.

use super::spec::ACCEPTORS;
use crate::spec::settings;
use quorumscope_engine::declarations::overview::Bound;
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::t;

/// How many of the acceptors each phase needs.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Quorums {
    pub(super) prepare: u32,
    pub(super) accept: u32,
    pub(super) acceptors: u32,
}

impl Quorums {
    pub(super) fn of(args: &Args, membership: &Membership) -> Self {
        Self {
            prepare: size(settings::PREPARE_QUORUM.name, args, membership),
            accept: size(settings::ACCEPT_QUORUM.name, args, membership),
            acceptors: membership.count(ACCEPTORS).into(),
        }
    }

    /// Returns whether every Phase 1 quorum shares an acceptor with every Phase 2 quorum.
    pub(super) const fn intersect(self) -> bool {
        self.prepare + self.accept > self.acceptors
    }

    /// Returns how many acceptors a new ballot needs to complete both phases.
    pub(super) fn larger(self) -> u32 {
        self.prepare.max(self.accept)
    }

    /// Says whether these sizes are safe, and how many crashes they tolerate.
    pub(super) fn bound(self) -> Bound {
        let prepare = self.prepare;
        let accept = self.accept;
        let n = self.acceptors;
        let symmetric_bound = Bound::quorum("acceptors", prepare, n);
        if prepare == accept {
            return symmetric_bound;
        }
        let sentence = if self.intersect() {
            t!(
                "Quorums of {prepare} and {accept} out of {n} intersect, and tolerate {most:# crash|# crashes}.",
                prepare,
                accept,
                n,
                most = n.saturating_sub(self.larger())
            )
        } else {
            t!(
                "Quorums of {prepare} and {accept} out of {n} need not intersect.",
                prepare,
                accept,
                n
            )
        };
        Bound {
            holds: self.intersect(),
            description: sentence,
            ..symmetric_bound
        }
    }
}

/// Returns the quorum size that `setting` gives. It defaults to the setting `quorum`, and then to a
/// majority.
pub(super) fn size(setting: &str, args: &Args, membership: &Membership) -> u32 {
    let given = args.number(setting).or(args.number("quorum"));
    given.map_or(u32::from(membership.count(ACCEPTORS)) / 2 + 1, |size| {
        size as u32
    })
}
