//! Health checks, by which a load balancer decides which servers are in rotation [15].
//!
//! The balancer probes all servers in numbered rounds, and a reply counts only if it arrives before
//! the next round. A server leaves the rotation after `fall` consecutive misses, and returns after
//! `rise` consecutive replies.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/service.md`.

use super::super::{NO_LABEL, Timer, flaw};
use super::{Balancer, Msg, SERVERS, Service, rules};
use crate::labels::probe_label;
use quorumscope_engine::model::protocol::{Claim, NodeId, Out, To};

/// The results of health checks, by server index.
#[derive(Clone, Debug)]
pub(super) struct HealthChecks {
    /// The number of the latest round of health checks; 0 before the first.
    round: u32,
    servers: Vec<Health>,
}

#[derive(Clone, Copy, Debug, Default)]
struct Health {
    /// The latest round that the server replied to.
    last_reply: u32,
    /// The number of consecutive health checks that the server has passed.
    successes: u32,
    /// The number of consecutive health checks that the server has missed.
    misses: u32,
    unhealthy: bool,
}

impl HealthChecks {
    pub(super) fn new(servers: u16) -> Self {
        Self {
            round: 0,
            servers: vec![Health::default(); servers.into()],
        }
    }

    pub(super) fn is_unhealthy(&self, index: u16) -> bool {
        let health = self.servers.get(usize::from(index));
        health.is_some_and(|health| health.unhealthy)
    }
}

impl Balancer {
    /// Returns whether any server has not yet replied to the latest health check.
    pub(crate) fn awaits_health_reply(&self) -> bool {
        let HealthChecks { round, servers } = &self.probes;
        servers.iter().any(|server| server.last_reply != *round)
    }

    /// Returns the fraction that is left of the time until a silent server leaves the rotation, or
    /// `None` if no server in rotation is silent. `next_check` is the fraction that is left of the
    /// current interval.
    pub(crate) fn patience_left(&self, next_check: f32) -> Option<f32> {
        let HealthChecks { round, servers } = &self.probes;
        let silent = servers
            .iter()
            .filter(|server| server.last_reply != *round && !server.unhealthy);
        // Add the part of the current interval that has passed to the completed misses.
        let missed = silent.map(|server| server.misses).max()? as f32 + 1.0 - next_check;
        Some(1.0 - missed / self.context.settings.fall.max(1) as f32)
    }

    /// Sends each server a health check; an unanswered previous one counts as a miss.
    pub(super) fn send_health_checks(&mut self, out: &mut Out<Service>) {
        let Some(interval) = self.context.settings.probe else {
            return;
        };
        let previous_round = self.probes.round;
        let ignores_misses = self.context.flawed(flaw::TRUSTS_SILENCE);
        let mut unhealthy = Vec::new();
        for (index, health) in (0..).zip(&mut self.probes.servers) {
            if previous_round == 0 || health.last_reply == previous_round || ignores_misses {
                continue;
            }
            health.successes = 0;
            health.misses += 1;
            if !health.unhealthy && health.misses >= self.context.settings.fall {
                health.unhealthy = true;
                unhealthy.push(index);
            }
        }
        for index in unhealthy {
            self.remove_from_rotation(index, out);
        }
        self.probes.round += 1;
        let round = self.probes.round;
        out.record_rule(rules::PROBE, probe_label(round));
        out.send_to(To::Role(SERVERS as u8), Msg::Probe { round });
        out.set_timer(Timer::Probe, interval);
    }

    /// Counts a passed health check. After `settings.rise` consecutive passes, the server returns
    /// to rotation.
    pub(super) fn on_health_reply(&mut self, index: u16, round: u32, out: &mut Out<Service>) {
        let rise = self.context.settings.rise;
        let Some(health) = self.probes.servers.get_mut(usize::from(index)) else {
            return;
        };
        if round != self.probes.round || health.last_reply == round {
            return;
        }
        health.last_reply = round;
        health.misses = 0;
        health.successes += 1;
        if health.unhealthy && health.successes >= rise && !self.context.flawed(flaw::NEVER_IN) {
            health.unhealthy = false;
            self.report_health(index, rules::IN, false, out);
        }
    }

    /// Takes a server out of rotation and gives up its outstanding jobs.
    fn remove_from_rotation(&mut self, index: u16, out: &mut Out<Service>) {
        self.report_health(index, rules::OUT, true, out);
        let jobs = self.jobs.iter().filter(|(_, job)| job.server == index);
        let lost: Vec<u32> = jobs.map(|(number, _)| number).collect();
        for number in lost {
            if let Some(job) = self.remove_job(number) {
                self.on_job_lost(job.request);
            }
        }
    }

    fn report_health(
        &mut self,
        index: u16,
        rule: &'static quorumscope_engine::model::protocol::Rule,
        suspected: bool,
        out: &mut Out<Service>,
    ) {
        out.record_rule(rule, NO_LABEL);
        let node = NodeId(self.context.membership.nodes_of(SERVERS).start + index);
        out.claim(Claim::Suspects {
            node,
            on: suspected,
        });
        self.update_rotation();
    }
}
