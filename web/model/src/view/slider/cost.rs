//! Says what a fault or a traitor has cost, in one comparison such as "Failed requests: 24 (0
//! without the fault)".
//!
//! The gravest harm is reported: failed requests first, then a violation, and then delay. A number
//! that looks better with the fault is left out, because it is either chance or a mean over only
//! the requests that survived.

use super::change::Cause;
use super::violated;
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::metric::{LATENCY_MEAN, Metric, Unit};
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::trace::event_log::RequestRecord;
use quorumscope_engine::world::{World, issued_requests};
use quorumscope_scene::text::quantity;
use quorumscope_session::session::point::Point;
use quorumscope_systems::{Presentation, bound};
use std::rc::Rc;

/// A number as measured with and without the fault.
struct Cost {
    title: &'static str,
    with: String,
    without: String,
}

/// Describes the cost up to the rest. Returns `None` if there is no cost to state, or if a run is
/// too long to replay.
pub(super) async fn until(
    [plain, faulty]: &[Rc<Scenario>; 2],
    point: Point,
    now: Time,
    cause: Cause,
) -> Option<String> {
    let is_over = point == Point::End;
    let point = if is_over { point } else { Point::Instant(now) };
    let with_fault = point.replay(faulty).await?;
    let without_fault = point.replay(plain).await?;
    let [so_far, usual] = [&with_fault, &without_fault].map(|world| Requests::of(&**world));
    if let Some(failures) = failures(so_far, usual) {
        return Some(failures.describe(cause));
    }
    if let Some(property) = violated(&*with_fault) {
        let is_new = !property.is_violated_in(&*without_fault);
        let what = property.title;
        return is_new.then(|| t!("{what}: violated, but held without the fault", what));
    }
    let is_behind = so_far.answered < usual.answered;
    // A response that is missing at the rest may only be late. Replay both runs to their ends to
    // find out.
    let ends = if !is_over && (is_behind || so_far.open() > 0) {
        (Point::End.replay(faulty).await).zip(Point::End.replay(plain).await)
    } else {
        None
    };
    // Use the ends of the runs if they were replayed, and otherwise the runs at the rest.
    let (last_with, last_without) = ends
        .as_ref()
        .map_or((&*with_fault, &*without_fault), |ends| (&*ends.0, &*ends.1));
    if is_behind && Requests::of(last_with).answered < Requests::of(last_without).answered {
        let answered = Cost::of_counts(t!("Answered requests"), so_far.answered, usual.answered);
        return (is_over || ends.is_some()).then(|| answered.describe(cause));
    }
    // State no delay if another fault came earlier, unless the run plays whole. A story measures
    // its delay against a run without any fault, and a second delay would compete with it.
    let mut begun = (plain.script.iter()).filter(|action| is_over || action.at <= now);
    let is_only_fault = begun.all(FaultInjection::is_in_baseline);
    if so_far.failed > 0 || !is_only_fault && !Presentation::of(faulty).plays_whole() {
        return None;
    }
    let delay = match own_time(&*with_fault, &*without_fault) {
        Some(own) => Some(own).filter(Cost::differs),
        None => slowest(last_with, last_without, now),
    };
    if let Some(Cost {
        title,
        with: with_fault,
        without: without_fault,
    }) = delay
    {
        return Some(t!(
            "{what}: {now} instead of {before}",
            what = title,
            now = with_fault,
            before = without_fault
        ));
    }
    // An unchanged time reads as if the run had come to no harm. Only responses can show that, and
    // they cannot if too many traitors have given them.
    let bound = bound(faulty);
    let is_trusted = !matches!(cause, Cause::Traitors) || bound.is_none_or(|bound| bound.holds);
    let is_harmless = is_only_fault && is_trusted && !is_behind && so_far.answered > 0;
    let usual = own_time(&*with_fault, &*without_fault)
        .or_else(|| time(&LATENCY_MEAN, &*with_fault, &*without_fault))?;
    (is_harmless && !usual.differs()).then(|| usual.describe(cause))
}

impl Cost {
    fn of_counts(title: &'static str, with: usize, without: usize) -> Self {
        Self {
            title,
            with: with.to_string(),
            without: without.to_string(),
        }
    }

    /// Compares two times in milliseconds. Returns `None` if the time with the fault is shorter.
    fn of_times(title: &'static str, with: f64, without: f64) -> Option<Self> {
        let cost = Self {
            title,
            with: quantity(Unit::Ms, with),
            without: quantity(Unit::Ms, without),
        };
        (with >= without || !cost.differs()).then_some(cost)
    }

    fn differs(&self) -> bool {
        self.with != self.without
    }

    fn describe(&self, cause: Cause) -> String {
        let what = self.title;
        let now = &self.with;
        let before = &self.without;
        match (cause, now == before) {
            (Cause::Traitors, true) => t!("{what}: {now}, as without traitors", what, now),
            (Cause::Traitors, false) => {
                t!(
                    "{what}: {now} ({before} without traitors)",
                    what,
                    now,
                    before
                )
            }
            (_, true) => t!("{what}: {now}, as without the fault", what, now),
            (_, false) => t!(
                "{what}: {now} ({before} without the fault)",
                what,
                now,
                before
            ),
        }
    }
}

/// Returns the gravest kind of failed request of which there are more with the fault.
fn failures(with: Requests, without: Requests) -> Option<Cost> {
    let given_up = |requests: Requests| requests.failed - requests.degraded;
    let kinds = [
        (t!("Failed requests"), given_up(with), given_up(without)),
        (t!("Fallbacks"), with.degraded, without.degraded),
    ];
    let (title, with, without) = kinds
        .into_iter()
        .find(|(_, with, without)| with > without)?;
    Some(Cost::of_counts(title, with, without))
}

/// Compares a metric in both runs, if the metric is a time.
fn time(metric: &Metric, with: &dyn World, without: &dyn World) -> Option<Cost> {
    let measure = (metric.unit == Unit::Ms).then_some(metric.measure)?;
    Cost::of_times(t(metric.title), measure(with)?, measure(without)?)
}

/// Compares the system's own measure of time, in a run that is not a series of requests.
fn own_time(with: &dyn World, without: &dyn World) -> Option<Cost> {
    let run = with.scenario();
    let is_series = Requests::of(without).asked > 1 && !run.spec.words.jobs;
    let declared_metrics = Presentation::of(run).figures("").filter(|_| !is_series)?;
    declared_metrics
        .into_iter()
        .find_map(|metric| time(metric, with, without))
}

/// Compares the latency of the slowest request that was sent by `now` with that of the same request
/// without the fault.
///
/// This difference is the delay that a story tells. The difference of two means would not be.
fn slowest(with: &dyn World, without: &dyn World, now: Time) -> Option<Cost> {
    let latency = |request: &RequestRecord| Some(request.response?.0.since(request.at));
    let compared = |title, request: &RequestRecord| {
        let same_request = issued_requests(without).find(|other| other.op == request.op)?;
        Cost::of_times(title, latency(request)?.ms(), latency(same_request)?.ms())
            .filter(Cost::differs)
    };
    let sent = || issued_requests(with).filter(|request| request.at <= now);
    let slowest = sent().max_by_key(|request| latency(request))?;
    // If a late response has arrived while a slower one is still awaited, the caption tells of the
    // one that has arrived.
    let ended = sent().filter(|request| slowest.is_open_at(now) && !request.is_open_at(now));
    let slowest_ended = ended.max_by_key(|request| latency(request));
    slowest_ended
        .and_then(|request| compared(t!("Response time"), request))
        .or_else(|| compared(t!("Slowest request"), slowest))
}
