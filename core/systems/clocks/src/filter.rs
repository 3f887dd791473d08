//! NTP's clock filter and selection: each server's best sample, and the majority's interval [7].
//!
//! This follows RFC 5905, sections 10 and 11.2.1, without jitter and clustering.

use super::Timepiece;
use super::spec::SERVERS;
use quorumscope_engine::model::protocol::NodeId;

/// What came of one request. Times are in microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Sample {
    pub(super) server: NodeId,
    /// When it was requested, by the machine's clock.
    pub(super) sent: i64,
    /// The same instant by the monotonic clock.
    pub(super) steady: i64,
    /// In which synchronization.
    pub(super) poll: u32,
    /// What should be added to the reading of the machine's clock.
    pub(super) offset: i64,
    /// How long the messages were under way.
    pub(super) delay: i64,
    /// Whether the clock was set by it.
    pub(super) used: bool,
}

/// The samples of so many polls are kept, so a server that stays silent for as long has no vote.
pub(super) const KEPT: u32 = 8;
/// The drift that NTP allows for, in ppm: the error of a sample grows at this rate.
const TOLERANCE: i64 = 15;
const MILLION: i64 = 1_000_000;

impl Sample {
    /// Half the round trip, rounded up.
    pub(super) const fn half_delay(&self) -> i64 {
        (self.delay + 1) / 2
    }

    /// The offsets that it allows at an instant of the monotonic clock: its correctness interval.
    fn interval(&self, now: i64) -> (i64, i64) {
        let dispersion = (now - self.steady).max(0).saturating_mul(TOLERANCE) / MILLION + 1;
        let distance = self.half_delay() + dispersion;
        (self.offset - distance, self.offset + distance)
    }

    /// Orders samples by their error bound, which grows alike for all.
    fn rank(&self) -> i128 {
        i128::from(self.delay) * i128::from(MILLION / 2)
            - i128::from(self.steady) * i128::from(TOLERANCE)
    }
}

/// What a majority of the servers agree on.
pub(super) struct Selection {
    /// The offsets that they all allow.
    pub(super) interval: (i64, i64),
    /// Their best samples; the other servers that replied are falsetickers.
    pub(super) truechimers: Vec<Sample>,
}

impl Timepiece {
    /// The sample of a server with the smallest error bound; the newest wins a tie.
    pub(super) fn best_of(&self, server: NodeId) -> Option<&Sample> {
        let own = self.samples.iter().filter(|one| one.server == server);
        own.rev().min_by_key(|one| one.rank())
    }

    /// The best sample of each server that has replied.
    pub(super) fn candidates(&self) -> Vec<Sample> {
        let servers = self.context.cast.nodes_of(SERVERS).map(NodeId);
        let best = servers.filter_map(|server| self.best_of(server));
        best.copied().collect()
    }

    /// What more than half of all servers agree on, whether the others have replied or not.
    pub(super) fn select(&self, now: i64) -> Option<Selection> {
        let mut truechimers = self.candidates();
        let intervals: Vec<(i64, i64)> = truechimers.iter().map(|one| one.interval(now)).collect();
        let interval = shared(&intervals, self.context.cast.count(SERVERS).into())?;
        truechimers.retain(|one| {
            let (low, high) = one.interval(now);
            (low..=high).contains(&interval.0)
        });
        Some(Selection {
            interval,
            truechimers,
        })
    }
}

/// The interval that most of these share, if more than half of all `servers` do (Marzullo).
fn shared(intervals: &[(i64, i64)], servers: usize) -> Option<(i64, i64)> {
    let around = |at: i64| {
        let all = intervals.iter();
        all.filter(move |(low, high)| (*low..=*high).contains(&at))
    };
    let lows = || intervals.iter().map(|(low, _)| *low);
    let most = lows().map(|low| around(low).count()).max()?;
    let begin = lows().filter(|low| around(*low).count() == most).min()?;
    let end = around(begin).map(|(_, high)| *high).min()?;
    (2 * most > servers).then_some((begin, end))
}

#[cfg(test)]
mod tests {
    use super::shared;

    #[test]
    fn a_majority_of_all_servers_shares_an_interval_or_none_is_believed() {
        assert_eq!(shared(&[(8, 12), (11, 13), (14, 15)], 3), Some((11, 12)));
        assert_eq!(shared(&[(8, 9), (11, 13), (14, 15)], 3), None);
        assert_eq!(shared(&[(0, 10)], 1), Some((0, 10)));
        assert_eq!(shared(&[(0, 10)], 3), None);
    }
}
