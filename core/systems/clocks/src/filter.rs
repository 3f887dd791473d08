//! NTP's clock filter and selection algorithm, which decide what measurements to trust [7].
//!
//! Each reply from a time server yields a sample, with a correctness interval that contains the
//! true offset if the server is right. The filter picks each server's sample with the smallest
//! error bound. The selection then finds an interval on which a majority of the servers agree.
//! Those servers are the truechimers, and the others are falsetickers.
//!
//! This follows RFC 5905, sections 10 and 11.2.1, without jitter and clustering.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/clocks.md`.

use super::ClockNode;
use super::spec::SERVERS;
use quorumscope_engine::model::protocol::NodeId;

/// The measurement from one request. Times are in microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Sample {
    pub(super) server: NodeId,
    /// When the request was sent, by the hardware clock.
    pub(super) sent: i64,
    /// When the request was sent, by the monotonic clock.
    pub(super) steady: i64,
    /// The number of the poll.
    pub(super) poll: u32,
    /// The estimated correction to the hardware clock.
    pub(super) offset: i64,
    /// The round-trip delay.
    pub(super) delay: i64,
    /// Whether this sample has been used to set the clock.
    pub(super) used: bool,
}

/// The number of polls whose samples are kept. A server that misses that many drops out of the
/// selection.
pub(super) const FILTER_SIZE: u32 = 8;
/// The drift that NTP allows for, in ppm: the error of a sample grows at this rate.
const TOLERANCE: i64 = 15;
const MILLION: i64 = 1_000_000;

impl Sample {
    /// Returns half the round-trip delay, rounded up.
    pub(super) const fn half_delay(&self) -> i64 {
        (self.delay + 1) / 2
    }

    /// Returns the sample's correctness interval: the range of possible offsets at monotonic time
    /// `now`.
    fn interval(&self, now: i64) -> (i64, i64) {
        // The dispersion is the drift that may have built up since the request. The extra
        // microsecond covers rounding.
        let dispersion = (now - self.steady).max(0).saturating_mul(TOLERANCE) / MILLION + 1;
        let distance = self.half_delay() + dispersion;
        (self.offset - distance, self.offset + distance)
    }

    /// Returns a key that sorts samples by their error bound. All bounds grow at the same rate, so
    /// the order never changes.
    fn rank(&self) -> i128 {
        // The key is the error bound times a million, without the term that all samples share.
        i128::from(self.delay) * i128::from(MILLION / 2)
            - i128::from(self.steady) * i128::from(TOLERANCE)
    }
}

/// The result of the selection algorithm.
pub(super) struct Selection {
    /// The intersection of the truechimers' correctness intervals.
    pub(super) interval: (i64, i64),
    /// The best sample of each truechimer; the other servers that replied are falsetickers.
    pub(super) truechimers: Vec<Sample>,
}

impl ClockNode {
    /// Returns the server's sample with the smallest error bound. The newest sample wins a tie.
    pub(super) fn best_of(&self, server: NodeId) -> Option<&Sample> {
        let server_samples = self.samples.iter().filter(|sample| sample.server == server);
        server_samples.rev().min_by_key(|sample| sample.rank())
    }

    /// Returns the best sample of each server that has replied.
    pub(super) fn candidates(&self) -> Vec<Sample> {
        let servers = self.context.membership.nodes_of(SERVERS).map(NodeId);
        let best = servers.filter_map(|server| self.best_of(server));
        best.copied().collect()
    }

    /// Selects the interval on which a majority of all servers agree, or returns `None` if there is
    /// no majority. Servers that have not replied count towards the total.
    pub(super) fn select(&self, now: i64) -> Option<Selection> {
        let mut truechimers = self.candidates();
        let intervals: Vec<(i64, i64)> = truechimers
            .iter()
            .map(|sample| sample.interval(now))
            .collect();
        let interval = marzullo(&intervals, self.context.membership.count(SERVERS).into())?;
        // Keep the servers whose interval contains the agreed one.
        truechimers.retain(|sample| {
            let (low, high) = sample.interval(now);
            (low..=high).contains(&interval.0)
        });
        Some(Selection {
            interval,
            truechimers,
        })
    }
}

/// Returns the range that the largest number of `intervals` share, if that number is more than half
/// of `servers` (Marzullo's algorithm).
fn marzullo(intervals: &[(i64, i64)], servers: usize) -> Option<(i64, i64)> {
    let containing = |at: i64| {
        let all = intervals.iter();
        all.filter(move |(low, high)| (*low..=*high).contains(&at))
    };
    // The largest overlap always begins at the lower end of some interval.
    let lows = || intervals.iter().map(|(low, _)| *low);
    let max_overlap = lows().map(|low| containing(low).count()).max()?;
    let begin = lows()
        .filter(|low| containing(*low).count() == max_overlap)
        .min()?;
    let end = containing(begin).map(|(_, high)| *high).min()?;
    (2 * max_overlap > servers).then_some((begin, end))
}

#[cfg(test)]
mod tests {
    use super::marzullo;

    #[test]
    fn selection_needs_a_majority_of_all_servers() {
        assert_eq!(marzullo(&[(8, 12), (11, 13), (14, 15)], 3), Some((11, 12)));
        assert_eq!(marzullo(&[(8, 9), (11, 13), (14, 15)], 3), None);
        assert_eq!(marzullo(&[(0, 10)], 1), Some((0, 10)));
        assert_eq!(marzullo(&[(0, 10)], 3), None);
    }
}
