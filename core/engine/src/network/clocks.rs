//! The nodes' own clocks, which faults can make drift or jump.
//!
//! A node's clock shows true time until a fault affects it. From then on, the clock is stored as
//! its reading at some instant, and later readings are extrapolated at the clock's current rate.
//! Whenever the rate changes or the clock is set, the clock is *rebased*: its stored reading is
//! brought up to the present.

use super::Network;
use crate::base::time::{Span, Time};
use crate::primitives::node::NodeId;

/// The [speed](Network::speed) of a clock that does not drift.
pub(crate) const TRUE_SPEED: i64 = 1_000_000;

/// A clock's reading at an instant, from which it advances at its own rate.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Clock {
    node: NodeId,
    since: Time,
    reading: i64,
    /// The sum of the offsets by which the clock has been set, in microseconds.
    set: i64,
}

impl Clock {
    /// Returns the clock's reading at `now`, given its rate in microseconds per second.
    const fn reading(&self, now: Time, speed: i64) -> i64 {
        let elapsed = now.0.saturating_sub(self.since.0) as i128 * speed as i128 / 1_000_000;
        self.reading.saturating_add(elapsed as i64)
    }
}

impl Network {
    /// Makes a node's clock run fast by `millionths` from now on. A negative value makes it run
    /// slow.
    pub fn drift(&mut self, action: u32, node: NodeId, millionths: i64, now: Time) {
        self.rebase(node, now, 0);
        self.drifts.push((action, node, millionths));
        self.update_slowest();
    }

    /// Sets a node's clock forward by `ahead` microseconds. A negative value sets it back.
    pub fn set_clock(&mut self, node: NodeId, ahead: i64, now: Time) {
        self.rebase(node, now, ahead);
    }

    /// Returns the reading of a node's own clock, in microseconds.
    #[inline]
    #[must_use]
    pub fn reading(&self, node: NodeId, now: Time) -> i64 {
        let clock = self.clocks.iter().find(|clock| clock.node == node);
        clock.map_or(now.0 as i64, |clock| clock.reading(now, self.speed(node)))
    }

    /// Returns the readings of a node's own clock and of its monotonic clock, which has the same
    /// rate but is never set.
    #[inline(always)]
    pub(crate) fn readings(&self, node: NodeId, now: Time) -> (i64, i64) {
        if self.clocks.is_empty() {
            (now.0 as i64, now.0 as i64)
        } else {
            self.skewed_readings(node, now)
        }
    }

    #[inline(never)]
    fn skewed_readings(&self, node: NodeId, now: Time) -> (i64, i64) {
        let local = self.reading(node, now);
        (local, local.saturating_sub(self.set_ahead(node)))
    }

    /// Returns the sum of the offsets by which a node's clock has been set, in microseconds.
    pub fn set_ahead(&self, node: NodeId) -> i64 {
        let clock = self.clocks.iter().find(|clock| clock.node == node);
        clock.map_or(0, |clock| clock.set)
    }

    /// Restarts a clock from its current reading plus `ahead` microseconds.
    fn rebase(&mut self, node: NodeId, now: Time, ahead: i64) {
        let reading = self.reading(node, now).saturating_add(ahead);
        let set = self.set_ahead(node).saturating_add(ahead);
        self.clocks.retain(|clock| clock.node != node);
        self.clocks.push(Clock {
            node,
            since: now,
            reading,
            set,
        });
    }

    /// Returns the rate of a node's clock, in local microseconds per true second.
    pub(crate) fn speed(&self, node: NodeId) -> i64 {
        let node_drifts = self
            .drifts
            .iter()
            .filter(|(_, drifting, _)| *drifting == node);
        let total_drift: i64 = node_drifts.map(|(_, _, millionths)| millionths).sum();
        (TRUE_SPEED + total_drift).max(1)
    }

    /// Lowers the record of the slowest speed so far, if some clock is now slower.
    pub(super) fn update_slowest(&mut self) {
        let speeds = self.drifts.iter().map(|(_, node, _)| self.speed(*node));
        self.slowest = speeds.fold(self.slowest, i64::min);
    }

    /// Returns the true time that a timer of this length takes if it is set on the slowest clock so
    /// far.
    pub(crate) fn by_slowest_clock(&self, span: Span) -> Span {
        Span(span.0.saturating_mul(1_000_000) / self.slowest.unsigned_abs()).max(span)
    }

    /// Converts a span on a node's own clock to real time.
    #[must_use]
    pub fn by_clock_of(&self, node: NodeId, span: Span) -> Span {
        if self.drifts.is_empty() {
            return span;
        }
        let speed = self.speed(node) as u128;
        let micros = u128::from(span.0) * 1_000_000 / speed;
        Span(u64::try_from(micros).unwrap_or(u64::MAX))
    }

    /// Rebases the clocks whose drift ends, so that they continue from their current reading.
    pub(super) fn keep_readings(&mut self, now: Time, ends: impl Fn(u32) -> bool) {
        let drifting: Vec<NodeId> = self
            .drifts
            .iter()
            .filter(|(action, _, _)| ends(*action))
            .map(|(_, node, _)| *node)
            .collect();
        drifting
            .into_iter()
            .for_each(|node| self.rebase(node, now, 0));
    }

    /// Returns the nodes whose clocks have ever drifted or been set, each with its [`Self::speed`].
    pub(crate) fn clock_speeds(&self) -> Vec<(NodeId, i64)> {
        let nodes = self.clocks.iter().map(|clock| clock.node);
        nodes.map(|node| (node, self.speed(node))).collect()
    }
}
