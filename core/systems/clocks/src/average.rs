//! The Berkeley algorithm, in which a coordinator adjusts all clocks to their average [8].
//!
//! In each round, the coordinator polls every node for its clock reading, and estimates how far
//! each clock is ahead of its own. After half a period it averages these offsets, leaving out
//! outliers, and tells each node by how much to adjust. The clocks thus agree with one another, but
//! not necessarily with true time.
//!
//! A node remembers the polls that it has answered, so that a late or duplicated adjustment cannot
//! be applied twice.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/clocks.md`.

use super::{ClockNode, Msg, Timer, flaw};
use quorumscope_engine::base::sorted::ascending;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::{Moment, NodeId, Out};

/// A poll that a node has answered.
#[derive(Clone, Copy, Debug)]
pub(super) struct AnsweredPoll {
    round: i64,
    /// The correction included in the reported reading; `None` once this or a later round has
    /// adjusted the clock.
    target: Option<i64>,
}

/// The number of polls retained; adjustments for older ones are ignored.
const MAX_POLLS: usize = 16;

impl ClockNode {
    /// Answers a poll with the clock as it will read once slewing is done. Otherwise a clock that
    /// is ahead would enter the average again in every round, and drag all others along.
    pub(super) fn on_poll(&mut self, to: NodeId, sent: i64, moment: &Moment, out: &mut Out<Self>) {
        // A duplicated poll is answered with the same correction as before.
        let earlier_answer = self.polled.iter().find(|poll| poll.round == sent);
        let target = earlier_answer
            .and_then(|poll| poll.target)
            .unwrap_or(self.target());
        if earlier_answer.is_none() {
            if self.polled.len() == MAX_POLLS {
                self.polled.remove(0);
            }
            self.polled.push(AnsweredPoll {
                round: sent,
                target: Some(target),
            });
        }
        let clock = moment.local() + target;
        out.send(to, Msg::Reading { sent, clock });
    }

    /// Applies an adjustment relative to the reading of its round, so that late or duplicate
    /// adjustments do not accumulate.
    pub(super) fn on_adjust(&mut self, round: i64, by: i64, moment: &Moment, out: &mut Out<Self>) {
        let Some(index) = self.polled.iter().position(|poll| poll.round == round) else {
            return;
        };
        if let Some(target) = self.polled[index].target {
            // This adjustment supersedes those of all earlier rounds.
            for poll in &mut self.polled[..=index] {
                poll.target = None;
            }
            self.set_clock(target + by, None, moment, out);
        }
    }

    /// Polls all other nodes for their clock readings.
    pub(super) fn poll(&mut self, moment: &Moment, out: &mut Out<Self>) {
        self.round.clear();
        let sent = moment.local();
        self.request_sent = Some(sent);
        for other in (0..self.context.membership.total()).map(NodeId) {
            if other != self.context.id() {
                out.send(other, Msg::Poll { sent });
            }
        }
        out.set_timer(Timer::Close, Span(self.context.settings.period.0 / 2));
    }

    /// Records a node's offset, assuming that its reading is half a round trip old.
    pub(super) fn on_reading(&mut self, from: NodeId, sent: i64, clock: i64, moment: &Moment) {
        let is_duplicate = self.round.iter().any(|(node, _)| *node == from);
        if self.request_sent != Some(sent) || is_duplicate {
            return;
        }
        let age = (moment.local() - sent).div_euclid(2);
        let ahead = clock + age - (moment.local() + self.target());
        self.round.push((from, ahead));
    }

    /// Sends each node its adjustment towards the average, and adjusts the coordinator's clock.
    pub(super) fn close_round(&mut self, moment: &Moment, out: &mut Out<Self>) {
        let ahead: Vec<i64> = self.round.iter().map(|(_, ahead)| *ahead).collect();
        let average_offset = average(&ahead, self.context.settings.gamma);
        let round = self.request_sent.take().unwrap_or_default();
        self.last_round = std::mem::take(&mut self.round);
        for &(node, ahead) in &self.last_round {
            let by = if self.context.flawed(flaw::SAME_FOR_ALL) {
                average_offset
            } else {
                average_offset - ahead
            };
            out.send(node, Msg::Adjust { round, by });
        }
        self.set_clock(self.target() + average_offset, None, moment, out);
    }
}

/// Returns the fault-tolerant average of the clocks' offsets from the coordinator, in microseconds
/// and rounded down.
///
/// The average uses the largest set of clocks within `gamma` of one another. Ties go to the set
/// with the coordinator's clock, and then to the lowest set (Gusella & Zatti 1989).
#[must_use]
pub(crate) fn average(ahead: &[i64], gamma: Option<Span>) -> i64 {
    let counted = inliers(ahead, gamma);
    debug_assert!(!counted.is_empty(), "at least one clock is averaged");
    let sum: i64 = counted.iter().sum();
    sum.div_euclid(counted.len().max(1) as i64)
}

/// Returns the offsets that `average` includes, in ascending order. The coordinator's own clock
/// takes part with the offset 0.
pub(super) fn inliers(ahead: &[i64], gamma: Option<Span>) -> Vec<i64> {
    // Flipping the sign bit makes unsigned order match signed order.
    let flip_sign_bit = |number: u64| number ^ 1 << 63;
    let offsets = ahead.iter().copied().chain([0]).map(i64::cast_unsigned);
    let offsets = ascending(offsets.map(flip_sign_bit)).into_iter();
    let offsets: Vec<i64> = offsets
        .map(|one| flip_sign_bit(one).cast_signed())
        .collect();
    // Each offset starts one candidate set, which holds the offsets that are at most `gamma`
    // higher.
    let width = gamma.map_or(u64::MAX, |gamma| gamma.0);
    let set_starting_at = |from: usize| {
        let near = offsets[from..]
            .iter()
            .take_while(|other| other.abs_diff(offsets[from]) <= width);
        &offsets[from..from + near.count()]
    };
    let sets = (0..offsets.len()).map(set_starting_at);
    let better = |best: &[i64], one: &[i64]| {
        let rank = |set: &[i64]| (set.len(), set.contains(&0));
        rank(one) > rank(best)
    };
    let mut best: &[i64] = &[];
    for set in sets {
        if better(best, set) {
            best = set;
        }
    }
    best.to_vec()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn outliers_are_excluded_from_the_average() {
        let minutes = |many: i64| many * 60_000_000;
        assert_eq!(average(&[minutes(25), minutes(-10)], None), minutes(5));
        let ms = |many: i64| many * 1000;
        let clocks = [ms(30), ms(-20), ms(5000)];
        assert_eq!(average(&clocks, Some(Span::from_ms(100))), 3_333);
        assert_eq!(average(&clocks, None), 1_252_500);
    }
}
