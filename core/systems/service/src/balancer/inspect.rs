//! Read-only accessors for displaying a load balancer.

use super::Balancer;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::Op;

/// A server's status, as its load balancer sees it.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Rotation {
    /// The server is eligible for requests.
    In,
    /// The server fails its health checks.
    Out,
    /// Autoscaling has added the server, which is not ready yet.
    Booting,
    /// Autoscaling does not need the server.
    Off,
}

impl Balancer {
    /// Returns the history of the number of rented servers, as pairs of the time of a change and
    /// the new number.
    pub(crate) fn rented_sizes(&self) -> &[(Span, u16)] {
        &self.autoscaler.sizes
    }

    pub(crate) fn rotation(&self, index: u16) -> Rotation {
        match (
            self.has_provisioned(index),
            self.autoscaler.is_running(index),
        ) {
            (false, _) => Rotation::Off,
            _ if self.probes.is_unhealthy(index) => Rotation::Out,
            (_, false) => Rotation::Booting,
            (_, true) => Rotation::In,
        }
    }

    pub(crate) fn has_provisioned(&self, index: u16) -> bool {
        self.autoscaler.rented.get(usize::from(index)) == Some(&true)
    }

    pub(crate) const fn in_rotation(&self) -> usize {
        self.pool.ready.len()
    }

    pub(crate) const fn hedges(&self) -> u64 {
        self.stats.hedges
    }

    /// Returns the requests in the central queue, oldest first, each with its attempt number.
    pub(crate) fn queued(&self) -> impl Iterator<Item = (Op, u32)> {
        let requests = self
            .queue
            .iter()
            .filter_map(|(request, _)| self.requests.get(*request));
        requests.map(|request| (request.op, request.attempt))
    }

    /// Returns the attempt to which a dispatched job belongs, and whether the job is a hedged
    /// request.
    pub(crate) fn attempt_of(&self, job: u32) -> (u32, bool) {
        self.jobs.get(job).map_or((1, false), |job| {
            let attempt = self
                .requests
                .get(job.request)
                .map_or(1, |request| request.attempt);
            (attempt, job.server != job.part)
        })
    }
}
