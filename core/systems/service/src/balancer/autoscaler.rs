//! Autoscaling, which decides how many servers a load balancer uses, modelled on Kubernetes [18].
//!
//! At each check, the autoscaler divides the recent arrival rate by the target rate per server. It
//! adds servers at once, but removes them only after a cooldown. A newly rented server is billed
//! while it boots, and joins the rotation when it reports that it is ready.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/service.md`.

use super::super::{NO_LABEL, Settings, Timer};
use super::{Balancer, Msg, SERVERS, Service, rules};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::{NodeId, Out, counted};
use quorumscope_engine::text;
use std::collections::VecDeque;

/// The autoscaler's state.
#[derive(Clone, Debug)]
pub(super) struct Autoscaler {
    provisioned: u16,
    /// For each server, whether it is one of the `provisioned` servers that are rented.
    pub(super) rented: Vec<bool>,
    /// For each server, whether it has booted.
    ready: Vec<bool>,
    /// For each server, how long its ready message has been awaited, in whole check intervals.
    boot_wait: Vec<Span>,
    /// Arrivals since the last check.
    arrivals: u64,
    /// Recent recommended sizes, newest last.
    recommendations: VecDeque<u16>,
    /// The number of checks so far.
    checks: u64,
    billed: Span,
    /// The history of the number of servers, as pairs of the billed time of a change and the new
    /// number. The list is empty without autoscaling.
    pub(super) sizes: Vec<(Span, u16)>,
    /// The check interval, if autoscaling is on.
    interval: Option<Span>,
}

impl Autoscaler {
    pub(super) fn new(settings: &Settings, servers: u16) -> Self {
        let provisioned = match settings.scale_every {
            Some(_) => settings.start_servers.min(servers),
            None => servers,
        };
        Self {
            provisioned,
            rented: (0..servers).map(|index| index < provisioned).collect(),
            ready: (0..servers).map(|index| index < provisioned).collect(),
            boot_wait: vec![Span::ZERO; servers.into()],
            arrivals: 0,
            // As in Kubernetes, the initial size holds for the first cooldown.
            recommendations: [provisioned].into(),
            checks: 0,
            billed: Span::ZERO,
            sizes: Vec::from_iter(settings.scale_every.map(|_| (Span::ZERO, provisioned))),
            interval: settings.scale_every,
        }
    }

    /// Keeps the accumulated cost across a restart.
    pub(super) fn restore_billing(&mut self, before: &Self) {
        self.checks = before.checks;
        self.billed = before.billed;
        self.sizes.clone_from(&before.sizes);
        self.record_size();
    }

    /// Notes the number of servers, if it has changed.
    fn record_size(&mut self) {
        if let Some(interval) = self.interval
            && self.sizes.last().map(|size| size.1) != Some(self.provisioned)
        {
            self.sizes
                .push((interval.times(self.checks), self.provisioned));
        }
    }

    pub(super) const fn record_arrival(&mut self) {
        self.arrivals += 1;
    }

    /// Returns whether a server is provisioned and has booted.
    pub(super) fn is_running(&self, index: u16) -> bool {
        self.ready.get(usize::from(index)) == Some(&true)
    }

    /// Returns the names and values that the node inspector shows, which are empty without
    /// autoscaling.
    pub(super) fn facts(&self) -> Vec<(&'static str, String)> {
        if self.interval.is_none() {
            return Vec::new();
        }
        vec![
            counted(text!("rented"), self.provisioned.into()),
            counted(text!("looks"), self.checks),
            counted("paid, µs", self.billed.0),
        ]
    }

    /// Returns the number of servers needed for the arrival rate of the last interval. `target` is
    /// in requests per second per server.
    fn recommendation(&self, interval: Span, target: u32) -> u16 {
        // The request rate divided by the target rate per server, as an exact fraction.
        let numerator = u128::from(self.arrivals) * 1_000_000;
        let denominator = u128::from(interval.0.max(1)) * u128::from(target);
        let current = u128::from(self.provisioned);
        // Tolerance: no change within 10 % of the current size.
        if numerator * 10 >= denominator * current * 9
            && numerator * 10 <= denominator * current * 11
        {
            return self.provisioned;
        }
        let desired = numerator
            .div_ceil(denominator)
            .clamp(1, self.ready.len() as u128);
        desired as u16
    }
}

impl Balancer {
    /// Schedules the next check.
    pub(super) fn schedule_autoscaling(&self, out: &mut Out<Service>) {
        if let Some(interval) = self.autoscaler.interval {
            out.set_timer(Timer::Scale, interval);
        }
    }

    /// Runs one check. Servers are added at once if needed, but removed only down to the largest
    /// size recommended during the cooldown period.
    pub(super) fn autoscale(&mut self, out: &mut Out<Service>) {
        let Some(interval) = self.autoscaler.interval else {
            return;
        };
        let settings = &self.context.settings;
        // The cooldown, as a number of checks.
        let window = settings.cooldown.0.div_ceil(interval.0.max(1)).max(1) as usize;
        let autoscaler = &mut self.autoscaler;
        let current = autoscaler.provisioned;
        autoscaler.billed = autoscaler.billed + interval.times(current.into());
        autoscaler.checks += 1;
        let recommendation = autoscaler.recommendation(interval, settings.target);
        autoscaler.arrivals = 0;
        autoscaler.recommendations.push_back(recommendation);
        while autoscaler.recommendations.len() > window {
            autoscaler.recommendations.pop_front();
        }
        let largest = autoscaler
            .recommendations
            .iter()
            .copied()
            .max()
            .unwrap_or(current);
        self.retry_overdue_starts(interval, out);
        if recommendation > current {
            out.record_rule(rules::GROW, NO_LABEL);
            self.autoscaler.provisioned = recommendation;
        } else if largest < current {
            out.record_rule(rules::SHRINK, NO_LABEL);
            self.autoscaler.provisioned = largest;
        }
        self.choose_servers(out);
        self.autoscaler.record_size();
        self.schedule_autoscaling(out);
    }

    /// Resends `Msg::Start` to each server whose boot is overdue: a message was lost, or the server
    /// crashed while booting.
    fn retry_overdue_starts(&mut self, interval: Span, out: &mut Out<Service>) {
        let timeout = self.context.settings.boot + self.context.settings.timeout;
        let first_server = self.context.membership.nodes_of(SERVERS).start;
        for index in 0..self.context.membership.count(SERVERS) {
            if !self.has_provisioned(index) || self.autoscaler.is_running(index) {
                continue;
            }
            let boot_wait = &mut self.autoscaler.boot_wait[usize::from(index)];
            *boot_wait = *boot_wait + interval;
            if *boot_wait > timeout {
                *boot_wait = Span::ZERO;
                out.send(NodeId(first_server + index), Msg::Start);
            }
        }
    }

    /// Rents as many servers as are wanted, the healthy ones first, so that a spare replaces a
    /// server that is out of rotation. A released server finishes its requests.
    fn choose_servers(&mut self, out: &mut Out<Service>) {
        let servers = self.context.membership.nodes_of(SERVERS);
        let autoscaler = &mut self.autoscaler;
        let rented_before = autoscaler.rented.clone();
        let mut still_wanted = autoscaler.provisioned;
        // Among equally healthy servers, prefer those that are already rented.
        for (is_healthy, was_rented) in [(true, true), (true, false), (false, true), (false, false)]
        {
            for (index, node) in servers.clone().enumerate() {
                if self.probes.is_unhealthy(index as u16) == is_healthy
                    || rented_before[index] != was_rented
                {
                    continue;
                }
                autoscaler.rented[index] = still_wanted > 0;
                autoscaler.ready[index] &= still_wanted > 0;
                if still_wanted > 0 && !was_rented {
                    autoscaler.boot_wait[index] = Span::ZERO;
                    out.send(NodeId(node), Msg::Start);
                }
                still_wanted = still_wanted.saturating_sub(1);
            }
        }
        self.update_rotation();
    }

    /// Marks a server as booted, unless it was released meanwhile.
    pub(super) fn on_server_ready(&mut self, index: u16) {
        if self.has_provisioned(index)
            && let Some(ready) = self.autoscaler.ready.get_mut(usize::from(index))
        {
            *ready = true;
            self.update_rotation();
        }
    }
}
