//! Load-balancing policies: which server gets a request [11].
//!
//! A load balancer has no random number generator: it derives its choices from random bits that
//! each request carries [2].
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/service.md`.

use super::super::{Settings, random_bits};
use quorumscope_engine::base::rng::below;
use quorumscope_engine::model::protocol::Op;
use quorumscope_engine::text;

/// A load-balancing policy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Policy {
    /// Each client addresses one fixed server directly.
    ByName,
    /// Requests wait at the balancer until a server is idle.
    Central,
    /// Each server in turn.
    RoundRobin,
    /// A uniformly random server.
    Random,
    /// The less loaded of two random servers.
    TwoChoices,
    /// The server with the fewest outstanding requests.
    LeastLoaded,
    /// The server with the shortest expected delay.
    Fastest,
    /// Each request goes to all servers.
    FanOut,
}

impl Policy {
    /// The policies' identifiers, in menu order.
    pub(crate) const NAMES: &[&str] = &[
        text!("by-name"),
        text!("central"),
        text!("round-robin"),
        text!("random"),
        text!("two-choices"),
        text!("least-loaded"),
        text!("fastest"),
        text!("fan-out"),
    ];

    /// Parses an identifier; an unknown one gives round robin.
    pub(crate) fn from_name(name: &str) -> Self {
        match name {
            "by-name" => Self::ByName,
            "central" => Self::Central,
            "random" => Self::Random,
            "two-choices" => Self::TwoChoices,
            "least-loaded" => Self::LeastLoaded,
            "fastest" => Self::Fastest,
            "fan-out" => Self::FanOut,
            _ => Self::RoundRobin,
        }
    }
}

/// The balancer's view of the servers, by index.
#[derive(Clone, Debug)]
pub(super) struct Pool {
    /// The servers in rotation, in order.
    pub(super) ready: Vec<u16>,
    /// The number of outstanding jobs at each server.
    pub(super) outstanding: Vec<u32>,
    /// The round-robin position.
    cursor: u16,
}

impl Pool {
    pub(super) fn new(servers: u16) -> Self {
        Self {
            ready: Vec::new(),
            outstanding: vec![0; servers.into()],
            cursor: 0,
        }
    }

    /// Chooses a server other than `exclude` for a request, or returns `None` if there is no
    /// candidate.
    ///
    /// `attempt` and `part` select the random numbers. `part` identifies the balancer, or the part
    /// of a fan-out request.
    pub(super) fn choose(
        &mut self,
        settings: &Settings,
        op: Op,
        attempt: u32,
        part: u16,
        exclude: Option<u16>,
    ) -> Option<u16> {
        let candidates = Candidates {
            ready: &self.ready,
            skip: exclude.and_then(|exclude| self.ready.iter().position(|index| *index == exclude)),
        };
        let count = candidates.count();
        // A hedged request uses different random numbers from the original choice.
        let stream = if exclude.is_some() { 2 } else { 0 };
        if count == 0 {
            return None;
        }
        let draw =
            |stream, bound| below(random_bits(op, attempt, part, stream), bound as u64) as usize;
        let outstanding = |index: u16| self.outstanding[usize::from(index)];
        Some(match settings.policy {
            Policy::RoundRobin => {
                let next = candidates.iter().find(|index| *index >= self.cursor);
                let next = next.or_else(|| candidates.iter().next())?;
                self.cursor = next + 1;
                next
            }
            Policy::TwoChoices if count > 1 => {
                let first = draw(stream, count);
                // Choose the second server at random from the others, so that the two differ.
                let second = draw(stream + 1, count - 1);
                let second = second + usize::from(second >= first);
                let first = candidates.get(first);
                let second = candidates.get(second);
                if outstanding(second) < outstanding(first) {
                    second
                } else {
                    first
                }
            }
            Policy::LeastLoaded | Policy::Central => {
                candidates.iter().min_by_key(|index| outstanding(*index))?
            }
            Policy::Fastest => {
                // Compare jobs divided by speed, cross-multiplied to stay in integers.
                let speed = |index: u16| u64::from(settings.speed(index.into()));
                let jobs = |index: u16| u64::from(outstanding(index)) + 1;
                candidates
                    .iter()
                    .min_by(|a, b| (jobs(*a) * speed(*b)).cmp(&(jobs(*b) * speed(*a))))?
            }
            _ => candidates.get(draw(stream, count)),
        })
    }

    /// Returns the least loaded server, if it has a free core by the balancer's own count.
    pub(super) fn idle_server(&self, cores: u16) -> Option<u16> {
        let outstanding = |index: &u16| self.outstanding[usize::from(*index)];
        let best = self.ready.iter().copied().min_by_key(outstanding)?;
        (outstanding(&best) < cores.into()).then_some(best)
    }
}

/// The servers in rotation, with at most one excluded.
struct Candidates<'a> {
    ready: &'a [u16],
    skip: Option<usize>,
}

impl Candidates<'_> {
    fn count(&self) -> usize {
        self.ready.len() - usize::from(self.skip.is_some())
    }

    fn get(&self, index: usize) -> u16 {
        let is_past_skipped = self.skip.is_some_and(|skip| index >= skip);
        self.ready[index + usize::from(is_past_skipped)]
    }

    fn iter(&self) -> impl Iterator<Item = u16> + '_ {
        (0..self.count()).map(|index| self.get(index))
    }
}
