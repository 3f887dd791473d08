//! No metastable failure: once faults have ended, responses arrive in time again.
//!
//! The checker computes a deadline by which the backlog should have drained and retries should have
//! ended. The property is violated if most requests issued after that deadline still fail.
//!
//! The backlog is the work of all requests that were sent before the faults ended. It is counted as
//! servers process it, so it includes what was held or delayed in the network.

use super::super::super::SERVERS;
use super::super::load::Load;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, EnvironmentChange, Evaluation, EvaluationContext,
    Guarantee, Property, Witness,
};
use quorumscope_engine::declarations::wording::Declared;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::model::protocol::{Claim, Op};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::event_log::RequestRecord;
use quorumscope_engine::{t, text};
use std::rc::Rc;

pub(super) const RECOVERY: Declared<Property> = Property::builder(text!("recovery"))
    .title(text!("No metastable failure"))
    .description(
        "Once all faults are over and the load is below capacity, most requests succeed again \
         within the time needed to drain the backlog, readmit servers and finish retries.",
    )
    .source("Bronson et al., Metastable failures in distributed systems, HotOS 2021")
    .severity(5)
    .guarantee(guarantee)
    .claims(&[ClaimFilter::Worked])
    .checker(|scenario| Box::new(Recovery::new(scenario)))
    .violation(text!("Metastable failure"));

fn guarantee(assumptions: &FaultAssumptions) -> Guarantee {
    let load = Load::new(
        &assumptions.settings,
        &assumptions.workload,
        &assumptions.membership,
    );
    let inapplicable = why_inapplicable(&load, assumptions.max_latency.unwrap_or_default());
    let unpredictable = || {
        let why = "The load is random and exceeds 80 % of capacity, so a backlog may take much \
            longer to drain than on average.";
        (!load.is_predictable()).then(|| t(why).into())
    };
    let why = inapplicable
        .map(|why| t(why).into())
        .or_else(|| load.retry_storm_risk());
    why.or_else(unpredictable)
        .map_or(Guarantee::Promised, Guarantee::Never)
}

/// Returns why the property does not apply to a set-up in which a message takes up to `hop`, or
/// `None` if it applies.
fn why_inapplicable(load: &Load, hop: Span) -> Option<&'static str> {
    if load.settings.scale_every.is_some() {
        Some("Autoscaling changes the capacity, so the time to drain a backlog is not known.")
    } else if !load.is_stable() {
        Some("The load can reach the capacity even without retries, so a backlog may never drain.")
    } else if !load.meets_timeouts(hop) && !load.can_storm(hop) {
        Some("A timeout is so short that requests may fail even without a fault.")
    } else {
        None
    }
}

/// The number of failed or successful requests that counts as enough evidence for a verdict.
const MIN_SAMPLES: usize = 8;

#[derive(Clone, Debug)]
struct Recovery {
    load: Rc<Load>,
    inapplicable: Option<&'static str>,
    can_storm: bool,
    spare_capacity: f64,
    /// When the last fault ended; `None` while one is active.
    faults_end: Option<Time>,
    /// When the backlog that was known at `faults_end` should have drained.
    drained: Time,
    /// For each server, when its backlog should have drained, given the part processed since
    /// `faults_end`.
    drained_by_server: Vec<Time>,
    /// The number of requests processed during the faults, whose calls and state updates may be in
    /// transit.
    follow_ups: u64,
}

/// The outcomes of the requests issued in a period.
#[derive(Default)]
struct Tally {
    answered: usize,
    failed: usize,
    first_failed: Option<Op>,
}

impl Recovery {
    fn new(scenario: &Scenario) -> Self {
        let load = Load::new(&scenario.settings, &scenario.workload, &scenario.membership);
        Self {
            inapplicable: why_inapplicable(&load, scenario.p999_delay()),
            can_storm: load.can_storm(scenario.p999_delay()),
            spare_capacity: load.spare_capacity(),
            load: Rc::new(load),
            faults_end: Some(Time::ZERO),
            drained: Time::ZERO,
            drained_by_server: vec![Time::ZERO; scenario.membership.count(SERVERS).into()],
            follow_ups: 0,
        }
    }

    /// Returns how long it takes to drain `busy` microseconds of work while new requests arrive.
    fn drain_time(&self, busy: f64) -> Span {
        Span((busy / self.spare_capacity) as u64)
    }

    /// Returns the instant from which most requests must succeed.
    fn deadline(&self) -> Time {
        let drained = self
            .drained_by_server
            .iter()
            .copied()
            .fold(self.drained, Time::max);
        drained + self.load.settings.retry_window()
    }

    /// Finds a period after the recovery deadline in which most requests still failed. Returns its
    /// start and its request counts.
    fn failure(
        &self,
        context: &EvaluationContext<'_>,
        faults_end: Time,
        after_deadline: Tally,
    ) -> Option<(Time, Tally)> {
        let from = self.deadline();
        if after_deadline.failed > after_deadline.answered && after_deadline.failed >= MIN_SAMPLES {
            return Some((from, after_deadline));
        }
        // A late recovery must not outweigh the failures before it.
        let from = from + self.load.drain_margin(from.since(faults_end));
        let length = self.load.settings.timeout.max(Span::from_ms(1000));
        let early = tally(context, from, from + length);
        // In this short period, more than three quarters of the requests must fail.
        (early.failed > 3 * early.answered && early.failed >= MIN_SAMPLES).then_some((from, early))
    }
}

impl Checker for Recovery {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        let fault_just_ended = self.faults_end.is_none();
        self.faults_end = (change.fault_free && change.down.is_empty()).then_some(change.now);
        if self.faults_end.is_none() {
            return;
        }
        let follow_ups = std::mem::take(&mut self.follow_ups) as f64 * self.load.follow_up_time();
        let drain = self.drain_time(self.load.cluster_time(change.work) + follow_ups);
        let readmission = self.load.readmission_time().times(fault_just_ended.into());
        self.drained = self.drained.max(change.now + drain + readmission);
        // What remains of the backlog is counted anew as it is processed.
        self.drained_by_server.fill(change.now);
    }

    /// Extends a server's drain time whenever it processes a request from before the end of the
    /// faults.
    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let (Claim::Worked { op }, Some(faults_end)) = (claim, self.faults_end) else {
            self.follow_ups += 1;
            return;
        };
        let requests = &context.event_log.requests[op.client.index()];
        let request = requests.get((op.number as usize).wrapping_sub(1));
        if request.is_none_or(|request| request.at > faults_end) {
            return;
        }
        let first_server = context.membership.nodes_of(SERVERS).start;
        let index = usize::from(context.node.0.wrapping_sub(first_server));
        let extra_time = self.drain_time(self.load.server_time(index, op.work));
        if let Some(drained) = self.drained_by_server.get_mut(index) {
            *drained = context.now.max(*drained) + extra_time;
        }
    }

    fn evaluate(&mut self, context: &EvaluationContext<'_>) -> Option<Evaluation> {
        let Some(faults_end) = self.faults_end.filter(|_| self.inapplicable.is_none()) else {
            return Some(Evaluation::default());
        };
        let after_deadline = tally(context, self.deadline(), Time::NEVER);
        let recovered = match after_deadline.answered + after_deadline.failed {
            0 => recovered_early(context, faults_end),
            _ => after_deadline.answered > after_deadline.failed,
        };
        let failure = self.failure(context, faults_end, after_deadline);
        let violation = failure.and_then(|(from, tally)| witness(from, &tally, self.can_storm));
        Some(Evaluation {
            checked: recovered || violation.is_some(),
            violations: violation.into_iter().collect(),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(match (self.inapplicable, self.faults_end) {
            (Some(why), _) => t(why).into(),
            (_, None) => t!("A fault is still active.").into(),
            _ => t!(
                "The service has until {deadline} to recover, and too few requests have completed since then.",
                deadline = duration(self.deadline().since(Time::ZERO))
            ),
        })
    }
}

fn witness(from: Time, tally: &Tally, is_storm: bool) -> Option<Witness> {
    let op = tally.first_failed?;
    let failed = tally.failed;
    let answered = tally.answered;
    let drained = duration(from.since(Time::ZERO));
    let sentence = if is_storm {
        t!(
            "a retry storm persists: the backlog should have drained by {from}, but of the requests that \
                followed, {failed} failed and {answered} got a response",
            from = drained,
            failed,
            answered
        )
    } else {
        t!(
            "the backlog should have drained by {from}, but of the requests that followed, {failed} failed \
                and {answered} got a response",
            from = drained,
            failed,
            answered
        )
    };
    Some(Witness {
        at: from,
        nodes: vec![op.client],
        sequence: 0,
        values: vec![op.to_string()],
        says: sentence,
    })
}

/// Returns the requests that were first sent at or after `from`, and before `to`.
fn sent<'a>(
    context: &EvaluationContext<'a>,
    from: Time,
    to: Time,
) -> impl Iterator<Item = &'a RequestRecord> {
    let lists = context
        .event_log
        .requests
        .iter()
        .zip(context.request_counts);
    lists.flat_map(move |(list, &count)| {
        let list = &list[..count as usize];
        let since = list.partition_point(|request| request.at < from);
        list[since..]
            .iter()
            .take_while(move |request| request.at < to)
    })
}

/// Counts the answered and the failed requests among those sent in a period.
fn tally(context: &EvaluationContext<'_>, from: Time, to: Time) -> Tally {
    let mut tally = Tally::default();
    for request in sent(context, from, to) {
        match outcome_of(request, context.now) {
            Some(true) => tally.answered += 1,
            Some(false) => {
                tally.failed += 1;
                tally.first_failed.get_or_insert(request.op);
            }
            None => {}
        }
    }
    tally
}

/// Returns whether enough consecutive requests have succeeded after both the end of the faults and
/// the last failed request.
fn recovered_early(context: &EvaluationContext<'_>, faults_end: Time) -> bool {
    let issue_times = |outcome: Option<bool>, from: Time| {
        let requests = sent(context, from, Time::NEVER);
        let matching = requests.filter(move |request| outcome_of(request, context.now) == outcome);
        matching.map(|request| request.at)
    };
    let last_failed = issue_times(Some(false), faults_end).max();
    let from = last_failed.unwrap_or(faults_end);
    // The period ends at the first request that is still outstanding.
    let to = issue_times(None, from).min().unwrap_or(Time::NEVER);
    // If every request since the faults was served, a single one is evidence enough.
    let all_served = last_failed.is_none() && to == Time::NEVER;
    tally(context, from, to).answered >= if all_served { 1 } else { MIN_SAMPLES }
}

/// Returns whether a request was served by `now`, possibly with a fallback, or `None` while it is
/// outstanding.
fn outcome_of(request: &RequestRecord, now: Time) -> Option<bool> {
    let by_now = |at: &Time| *at <= now;
    let answered = request.response.filter(|(at, _)| by_now(at)).map(|_| true);
    answered.or(request
        .failed
        .filter(|(at, _)| by_now(at))
        .map(|(_, degraded)| degraded))
}
