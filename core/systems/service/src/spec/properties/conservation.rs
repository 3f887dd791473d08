//! Conservation of requests and Little's law.
//!
//! Arrivals come from the workload, completions from the clients' reports, and pending requests
//! from the clients' state: the three counts must agree. Time in the system is also counted twice:
//! as the integral of the number of requests, and as the sum of their response times.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::common_properties::always;
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, Evaluation, EvaluationContext, Property, Witness,
};
use quorumscope_engine::model::protocol::{Claim, NodeId, Op};
use quorumscope_engine::{t, text};

pub(super) const CONSERVATION: Property = Property::builder(text!("conservation"))
    .title(text!("Little's law"))
    .description(
        "Every request has succeeded, received a fallback, failed or is outstanding. The mean \
         number outstanding equals the arrival rate times the mean time in the system (L = λW).",
    )
    .source("Little, A proof for the queuing formula L = λW, Operations Research 1961")
    .severity(9)
    .guarantee(always)
    .claims(&[
        ClaimFilter::Requested,
        ClaimFilter::Answered,
        ClaimFilter::Failed,
    ])
    .checker(|_| Box::new(Conservation::default()));

/// The checker's request counts and time integrals, in microseconds.
#[derive(Clone, Debug, Default)]
struct Conservation {
    issued: u64,
    answered: u64,
    degraded: u64,
    failed: u64,
    /// The integral of the number of requests in the system, up to its last change.
    area: u128,
    changed_at: Time,
    /// The sum of the times that finished requests spent in the system.
    residence_sum: u128,
    /// The sum of the arrival times of outstanding requests.
    arrival_sum: u128,
}

impl Conservation {
    /// Returns the number of requests in the system.
    fn outstanding(&self) -> u64 {
        let ended = self.answered + self.degraded + self.failed;
        self.issued.saturating_sub(ended)
    }

    fn advance(&mut self, now: Time) {
        self.area = self.area_at(now);
        self.changed_at = now;
    }

    fn area_at(&self, now: Time) -> u128 {
        self.area + u128::from(self.outstanding()) * u128::from(now.since(self.changed_at).0)
    }

    /// Returns the total time that all requests have spent in the system by `now`.
    fn residence_at(&self, now: Time) -> u128 {
        let outstanding = u128::from(self.outstanding()) * u128::from(now.0);
        self.residence_sum + outstanding.saturating_sub(self.arrival_sum)
    }

    /// Describes how the counts contradict each other, or returns `None` if they agree.
    /// `outstanding` is the number of open requests in the clients' own state.
    fn discrepancy(&self, outstanding: u64, now: Time) -> Option<String> {
        let Self {
            issued: asked,
            answered,
            degraded,
            failed,
            ..
        } = self;
        if answered + degraded + failed + outstanding != *asked {
            return Some(t!(
                "{asked} requests were sent, but {answered} succeeded, {degraded} received a fallback, \
                    {failed} failed and {open} are outstanding",
                asked,
                answered,
                degraded,
                failed,
                open = outstanding
            ));
        }
        (self.area_at(now) != self.residence_at(now))
            .then(|| t!("the mean number of outstanding requests differs from the arrival rate times the mean time \
                in the system").into())
    }
}

impl Checker for Conservation {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn on_request(&mut self, _: Op, now: Time) {
        self.advance(now);
        self.issued += 1;
        self.arrival_sum += u128::from(now.0);
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        self.advance(context.now);
        let op = match claim {
            Claim::Answered { op, .. } => {
                self.answered += 1;
                op
            }
            Claim::Failed { op, degraded: true } => {
                self.degraded += 1;
                op
            }
            Claim::Failed { op, .. } => {
                self.failed += 1;
                op
            }
            _ => return,
        };
        let requests = &context.event_log.requests[op.client.index()];
        let request = requests.get((op.number as usize).wrapping_sub(1));
        let at = request.map_or(context.now, |request| request.at);
        self.residence_sum += u128::from(context.now.since(at).0);
        self.arrival_sum = self.arrival_sum.saturating_sub(u128::from(at.0));
    }

    fn evaluate(&mut self, context: &EvaluationContext<'_>) -> Option<Evaluation> {
        let nodes = (0..).map(NodeId).zip(context.waiting);
        let clients = nodes.filter(|(node, _)| context.membership.is_client(*node));
        let outstanding = clients.map(|(_, waiting)| u64::from(*waiting)).sum();
        let discrepancy = self.discrepancy(outstanding, context.now);
        let witness = discrepancy.map(|description| Witness {
            at: context.now,
            nodes: Vec::new(),
            sequence: 0,
            values: Vec::new(),
            says: description,
        });
        Some(Evaluation {
            checked: self.issued > 0,
            violations: witness.into_iter().collect(),
        })
    }
}
