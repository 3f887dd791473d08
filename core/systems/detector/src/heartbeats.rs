//! The failure detectors that use heartbeats, with a fixed, adaptive or phi accrual timeout
//! [14-16].
//!
//! Each monitored node sends a numbered heartbeat in every period. A monitor keeps a deadline for
//! each peer, which every new heartbeat moves, and suspects the peer when the deadline passes. A
//! single timer serves all peers, and is set to the earliest deadline.
//!
//! The detectors differ in how they choose the timeout. An adaptive timeout grows each time a
//! suspicion is withdrawn. Phi accrual estimates the distribution of recent gaps between
//! heartbeats, and sets the timeout to the silence at which the suspicion level phi reaches its
//! threshold.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/detector.md`.

use super::{Algorithm, Config, Monitor, Msg, Timer, flaw, rules};
use crate::spec::Mode;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::node_view::ArrivalStats;
use quorumscope_engine::model::protocol::{Moment, NodeId, Out};
use quorumscope_engine::{skipped, skips};
use std::collections::VecDeque;

/// The state of a heartbeat detector.
#[derive(Clone, Debug)]
pub(super) struct Heartbeats {
    peers: Vec<Peer>,
    /// The local expiry time of the suspicion timer, if it is set.
    armed: Option<i64>,
}

// What a monitor knows about one peer's heartbeats.
#[derive(Clone, Debug)]
struct Peer {
    /// The number and local arrival time of the latest heartbeat.
    last: Option<(u32, i64)>,
    timeout: Span,
    /// The local time at which the peer will be suspected.
    deadline: i64,
    /// Recent heartbeat inter-arrival times, in microseconds.
    gaps: VecDeque<u64>,
}

impl Heartbeats {
    pub(super) fn new(total: u16, settings: &Config) -> Self {
        let peer = Peer {
            last: None,
            timeout: settings.timeout + settings.pause,
            deadline: 0,
            gaps: VecDeque::new(),
        };
        Self {
            peers: vec![peer; total.into()],
            armed: None,
        }
    }

    pub(super) fn timeout(&self, other: NodeId) -> Span {
        self.peers[other.index()].timeout
    }

    /// Returns the time since a peer's last heartbeat, or since this node's start if none has come.
    pub(super) fn silence(&self, peer: NodeId, now: i64) -> Span {
        let peer_state = &self.peers[peer.index()];
        // Before the node starts, it has no deadline yet.
        let last_heard = (peer_state.deadline - peer_state.timeout.0 as i64).max(0);
        Span(now.saturating_sub(last_heard).max(0).unsigned_abs())
    }

    /// Returns the statistics of a peer's inter-arrival times, or `None` unless phi accrual has
    /// measured a gap. The mean includes the acceptable pause.
    pub(super) fn arrival_stats(&self, other: NodeId, settings: &Config) -> Option<ArrivalStats> {
        let peer_state = &self.peers[other.index()];
        let (_, last) = peer_state.last?;
        let has_estimate = settings.mode == Mode::Phi && !peer_state.gaps.is_empty();
        has_estimate.then(|| {
            let (mean, sigma) = mean_and_deviation(&peer_state.gaps);
            let sigma = sigma.max(settings.min_sigma.0 as f64);
            let mean = mean + settings.pause.0 as f64;
            ArrivalStats { mean, sigma, last }
        })
    }
}

impl Monitor {
    /// Reads the clock on which timeouts are measured. This is the monotonic clock, unless the bug
    /// `wall-clock` is on.
    fn clock(&self, moment: &Moment) -> i64 {
        if self.context.flawed(flaw::WALL_CLOCK) {
            moment.local()
        } else {
            moment.monotonic()
        }
    }

    /// Starts the detector: gives every peer its first deadline, and begins the first period.
    pub(super) fn start(&mut self, moment: &Moment, out: &mut Out<Self>) {
        let now = self.clock(moment);
        // After a lost disk, derive the heartbeat number from the clock, or peers would ignore the
        // heartbeats as old.
        let elapsed_intervals =
            now.max(0).unsigned_abs() / self.context.settings.heartbeat_interval.0.max(1);
        self.count = self.count.max(elapsed_intervals as u32);
        if let Algorithm::Heartbeats(heartbeats) = &mut self.algorithm {
            for (peer, peer_state) in (0..).map(NodeId).zip(&mut heartbeats.peers) {
                let is_untimed = skips!(
                    self.context,
                    flaw::FIRST_GAP,
                    self.context.settings.monitors(self.context.id(), peer),
                    [peer]
                );
                peer_state.deadline = if is_untimed {
                    i64::MAX
                } else {
                    now + peer_state.timeout.0 as i64
                };
            }
        }
        self.on_period(moment, out);
        self.arm_timer(moment, out);
    }

    /// Starts a period: sends a heartbeat or, with SWIM, a probe.
    pub(super) fn on_period(&mut self, moment: &Moment, out: &mut Out<Self>) {
        self.period_start = moment.monotonic();
        out.set_timer(Timer::Beat, self.context.settings.heartbeat_interval);
        if let Algorithm::Probes(_) = self.algorithm {
            return self.probe(out);
        }
        match self.context.settings.central_monitor() {
            Some(monitor) if monitor == self.context.id() => return,
            Some(monitor) => out.send(monitor, Msg::Heartbeat(self.count)),
            None => out.multicast(Msg::Heartbeat(self.count)),
        }
        self.count += 1;
    }

    /// Handles a heartbeat: restarts its sender's timeout, and ends any suspicion of the sender. A
    /// heartbeat that is not newer than the last is ignored.
    pub(super) fn on_heartbeat(
        &mut self,
        from: NodeId,
        number: u32,
        moment: &Moment,
        out: &mut Out<Self>,
    ) {
        let now = self.clock(moment);
        let was_suspected = self.suspects[from.index()];
        let (context, Algorithm::Heartbeats(heartbeats)) = (&self.context, &mut self.algorithm)
        else {
            return;
        };
        let settings = &context.settings;
        let other = &mut heartbeats.peers[from.index()];
        let is_newer = other.last.is_none_or(|(last, _)| number > last);
        if !is_newer && !context.flawed(flaw::OLD_BEATS) {
            return;
        }
        let is_first = other.last.is_none();
        // With `skip_outages`, a gap that led to a suspicion stays out of phi accrual's history.
        let skips_gap = was_suspected && settings.skip_outages;
        if let (Mode::Phi, Some((_, previous_arrival)), false) =
            (settings.mode, other.last, skips_gap)
        {
            other.gaps.push_back(now.abs_diff(previous_arrival));
            if other.gaps.len() > settings.window as usize {
                other.gaps.pop_front();
            }
        }
        debug_assert!(
            other.gaps.len() <= settings.window as usize,
            "the heartbeat history stays within its window"
        );
        other.last = Some((number, now));
        // Update the timeout, and then the deadline.
        match settings.mode {
            Mode::Adaptive if was_suspected => {
                other.timeout = other.timeout + settings.adapt;
            }
            Mode::Phi if !other.gaps.is_empty() => {
                let (mean, sigma) = mean_and_deviation(&other.gaps);
                let min_sigma = if context.flawed(flaw::NO_DEVIATION) {
                    0.0
                } else {
                    settings.min_sigma.0 as f64
                };
                other.timeout =
                    threshold(mean, sigma.max(min_sigma), settings.phi) + settings.pause;
            }
            _ => {}
        }
        if !(other.gaps.is_empty() && skips!(context, flaw::FIRST_GAP, [peer = from])) {
            other.deadline = now + other.timeout.0 as i64;
        }
        // Trust is reported after a peer's first heartbeat, and whenever a suspicion ends.
        if was_suspected || is_first {
            if was_suspected {
                out.record_rule(rules::MISTAKE, super::period_label(number));
            }
            self.set_suspected(from, false, out);
        }
        self.arm_timer(moment, out);
    }

    /// Suspects every peer whose timeout has expired.
    pub(super) fn check_timeouts(&mut self, moment: &Moment, out: &mut Out<Self>) {
        let now = self.clock(moment);
        let Algorithm::Heartbeats(heartbeats) = &mut self.algorithm else {
            return;
        };
        // The timer has fired, so treat its deadline as reached despite clock rounding.
        let now = heartbeats.armed.take().unwrap_or(now).max(now);
        let own_id = self.context.id();
        let peers = (0..).map(NodeId).zip(&heartbeats.peers);
        let silent = peers.filter(|(other, known)| {
            self.context.settings.monitors(own_id, *other)
                && known.deadline <= now
                && !self.suspects[other.index()]
        });
        let silent: Vec<NodeId> = silent.map(|(other, _)| other).collect();
        // This loop only records the effect of the bug `wall-clock`.
        for &peer in &silent {
            let known = &heartbeats.peers[peer.index()];
            let jump = Span(moment.local().abs_diff(moment.monotonic()));
            skipped!(
                self.context,
                flaw::WALL_CLOCK,
                jump > Span::ZERO,
                [
                    peer,
                    jump,
                    silence = known.timeout + Span(now.abs_diff(known.deadline))
                ]
            );
        }
        for other in silent {
            self.set_suspected(other, true, out);
        }
        self.arm_timer(moment, out);
    }

    /// Sets the one suspicion timer to the earliest deadline of a trusted peer.
    fn arm_timer(&mut self, moment: &Moment, out: &mut Out<Self>) {
        let now = self.clock(moment);
        let own_id = self.context.id();
        let Algorithm::Heartbeats(heartbeats) = &mut self.algorithm else {
            return;
        };
        // Heartbeats only postpone deadlines, except with phi accrual, whose timeout can shrink.
        if heartbeats.armed.is_some() && self.context.settings.mode != Mode::Phi {
            return;
        }
        let peers = (0..).map(NodeId).zip(&heartbeats.peers);
        let trusted = peers.filter(|(other, _)| {
            self.context.settings.monitors(own_id, *other) && !self.suspects[other.index()]
        });
        let earliest = trusted.map(|(_, peer_state)| peer_state.deadline).min();
        if earliest.is_some_and(|earliest| heartbeats.armed.is_none_or(|armed| earliest < armed)) {
            heartbeats.armed = earliest;
            let wait = earliest.map_or(0, |earliest| earliest.saturating_sub(now).max(0));
            out.set_timer(Timer::Silence, Span(wait.unsigned_abs()));
        }
    }
}

/// Returns the mean and the standard deviation of heartbeat inter-arrival times, in microseconds
/// [16].
fn mean_and_deviation(gaps: &VecDeque<u64>) -> (f64, f64) {
    debug_assert!(!gaps.is_empty(), "an estimate needs a sample");
    let count = gaps.len() as f64;
    let mean = gaps.iter().sum::<u64>() as f64 / count;
    let squared_error = |gap: &u64| (*gap as f64 - mean) * (*gap as f64 - mean);
    (
        mean,
        libm::sqrt(gaps.iter().map(squared_error).sum::<f64>() / count),
    )
}

/// Returns the suspicion level phi: -log10 of the probability of an inter-arrival time longer than
/// `silence`, under a normal distribution (Hayashibara et al. 2004).
pub(super) fn phi(silence: f64, arrival_stats: &ArrivalStats) -> f64 {
    let z = (silence - arrival_stats.mean) / arrival_stats.sigma;
    let probability = libm::erfc(z / std::f64::consts::SQRT_2) / 2.0;
    // The lower limit keeps phi finite when the probability underflows.
    -libm::log10(probability.max(1e-300))
}

/// Returns the silence at which the suspicion level reaches `phi`, given the mean and the standard
/// deviation of inter-arrival times in microseconds (Hayashibara et al. 2004).
#[must_use]
pub(crate) fn threshold(mean: f64, sigma: f64, phi: u32) -> Span {
    let probability = libm::pow(10.0, -f64::from(phi));
    // Bisect for the number of standard deviations at which the normal tail has this probability.
    let mut low = 0.0;
    let mut high = 40.0;
    for _ in 0..60 {
        let z = (low + high) / 2.0;
        if libm::erfc(z / std::f64::consts::SQRT_2) / 2.0 > probability {
            low = z;
        } else {
            high = z;
        }
    }
    Span((mean + sigma * low).max(0.0) as u64)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_higher_phi_threshold_gives_a_longer_timeout() {
        for (phi, ms) in [(1, 1128.2), (3, 1309.0), (8, 1561.2), (12, 1703.4)] {
            let found = threshold(1_000_000.0, 100_000.0, phi).ms();
            assert!((found - ms).abs() < 0.06, "{phi}: {found}");
        }
        for wanted in [1, 8, 12] {
            let arrival_stats = ArrivalStats {
                mean: 1e6,
                sigma: 1e5,
                last: 0,
            };
            let silence = threshold(arrival_stats.mean, arrival_stats.sigma, wanted).0 as f64;
            assert!((phi(silence, &arrival_stats) - f64::from(wanted)).abs() < 0.01);
        }
        let steady = threshold(100_000.0, 10_000.0, 8).ms();
        assert!((steady - 156.12).abs() < 0.01, "{steady}");
    }
}
