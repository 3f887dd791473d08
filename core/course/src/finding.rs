//! Queries over runs for course chapters: events, counts and times.

use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::metric;
use quorumscope_engine::fault::Family;
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::model::workload::REQUESTS;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::text::language::decimal;
use quorumscope_engine::text::template::filled;
use quorumscope_engine::trace::{Event, EventKind, Recipients, event_index};
use quorumscope_engine::world::World;
use quorumscope_systems as systems;

/// The events so far that are still in the event log.
#[must_use]
pub fn events(world: &dyn World) -> &[Event] {
    let events = &world.event_log().events;
    &events[..event_index(events, world.events())]
}

/// The first event that satisfies a predicate.
pub fn first<'a>(world: &'a dyn World, so: &dyn Fn(&Event) -> bool) -> Option<&'a Event> {
    events(world).iter().find(|event| so(event))
}

/// The last event that satisfies a predicate.
pub fn last<'a>(world: &'a dyn World, so: &dyn Fn(&Event) -> bool) -> Option<&'a Event> {
    events(world).iter().rfind(|event| so(event))
}

/// How many events satisfy a predicate.
pub fn count(world: &dyn World, so: &dyn Fn(&Event) -> bool) -> usize {
    events(world).iter().filter(|event| so(event)).count()
}

/// An instant, in milliseconds.
#[must_use]
pub const fn ms(ms: u64) -> Time {
    Time(ms * 1000)
}

/// Whether a client accepts a response.
#[must_use]
pub const fn answers(event: &Event) -> bool {
    matches!(event.what, EventKind::Claimed(Claim::Answered { .. }))
}

/// Whether a client gives up on an operation, or uses a fallback.
#[must_use]
pub const fn fails(event: &Event) -> bool {
    matches!(event.what, EventKind::Claimed(Claim::Failed { .. }))
}

/// Whether a node executes something.
#[must_use]
pub const fn executes(event: &Event) -> bool {
    matches!(event.what, EventKind::Claimed(Claim::Applied { .. }))
}

/// Whether a message is sent.
#[must_use]
pub const fn sends(event: &Event) -> bool {
    matches!(event.what, EventKind::Sent { .. })
}

/// Whether the timer with this name expires.
#[must_use]
pub fn runs_out(event: &Event, name: &str) -> bool {
    matches!(event.what, EventKind::TimerFired { timer } if timer == name)
}

/// Whether a node starts to suspect another.
#[must_use]
pub const fn suspects(event: &Event) -> bool {
    matches!(
        event.what,
        EventKind::Claimed(Claim::Suspects { on: true, .. })
    )
}

/// Whether a node reaches the stage with this name.
#[must_use]
pub fn reaches(world: &dyn World, event: &Event, name: &str) -> bool {
    let EventKind::Claimed(Claim::Reached { stage, .. }) = event.what else {
        return false;
    };
    let stages = world.scenario().spec.stages;
    stages
        .get(usize::from(stage))
        .is_some_and(|stage| stage.name == name)
}

/// Whether a message of the kind with this name is sent.
#[must_use]
pub fn sends_kind(world: &dyn World, event: &Event, name: &str) -> bool {
    let EventKind::Sent { kind, .. } = event.what else {
        return false;
    };
    let kinds = world.kinds();
    kinds
        .get(usize::from(kind))
        .is_some_and(|kind| kind.name == name)
}

/// The `nth` response that any client accepts, counting from 1.
#[must_use]
pub fn answer(world: &dyn World, nth: usize) -> Option<&Event> {
    events(world)
        .iter()
        .filter(|event| answers(event))
        .nth(nth - 1)
}

/// The last response so far.
#[must_use]
pub fn last_answer(world: &dyn World) -> Option<&Event> {
    last(world, &answers)
}

/// The first response after an instant.
#[must_use]
pub fn answer_after(world: &dyn World, after: Time) -> Option<&Event> {
    first(world, &|event| event.at > after && answers(event))
}

/// How many responses clients accept between two instants, inclusive.
#[must_use]
pub fn answered_within(world: &dyn World, from: Time, to: Time) -> usize {
    count(world, &|event| {
        (from..=to).contains(&event.at) && answers(event)
    })
}

/// The latency of each response in milliseconds, by client and then in request order.
#[must_use]
pub fn took(world: &dyn World) -> Vec<f64> {
    metric::response_times(world).map(Span::ms).collect()
}

/// The response with the highest latency.
#[must_use]
pub fn slowest(world: &dyn World) -> Option<&Event> {
    let slowest = took(world).into_iter().fold(0.0, f64::max);
    let asked = metric::issued_requests(world).find(|asked| {
        let took = asked.answered.map(|(at, _)| at.since(asked.at).ms());
        took == Some(slowest)
    })?;
    let op = asked.op;
    first(
        world,
        &|event| matches!(&event.what, EventKind::Claimed(Claim::Answered { op: answered, .. }) if *answered == op),
    )
}

/// The value of the metric with this name; 0 if there is nothing to measure.
#[must_use]
pub fn measured(world: &dyn World, name: &str) -> f64 {
    let mut metrics = systems::metrics_of(world.scenario().spec.name).iter();
    let metric = metrics.find(|metric| metric.name == name);
    metric
        .and_then(|metric| (metric.measure)(world))
        .unwrap_or(0.0)
}

/// The first violation of the property with this name, if any.
#[must_use]
pub fn broke<'a>(world: &'a dyn World, name: &str) -> Option<&'a Event> {
    let promises = world.properties();
    first(world, &|event| match event.what {
        EventKind::Broken {
            promise: property, ..
        } => promises[usize::from(property)].promise.name == name,
        _ => false,
    })
}

/// The first violation of any property.
#[must_use]
pub fn breaks(world: &dyn World) -> Option<&Event> {
    first(world, &|event| {
        matches!(event.what, EventKind::Broken { .. })
    })
}

/// Whether every request of the workload has been answered.
#[must_use]
pub fn all_answered(world: &dyn World) -> bool {
    let scenario = world.scenario();
    let each = scenario.workload.number(REQUESTS.name).unwrap_or(0);
    let all = each * i64::from(scenario.clients());
    all > 0 && took(world).len() as i64 == all
}

/// Whether any request has waited at least `long` for its response.
#[must_use]
pub fn waits(world: &dyn World, long: Span) -> bool {
    let now = world.now();
    metric::issued_requests(world).any(|asked| {
        let answered = asked.answered.filter(|(at, _)| *at <= now);
        answered.map_or(now, |(at, _)| at).since(asked.at) >= long
    })
}

/// How many script actions inject the fault with this name.
#[must_use]
pub fn orders(scenario: &Scenario, fault: &str) -> u32 {
    let orders = scenario.script.iter();
    orders.filter(|order| order.fault.name == fault).count() as u32
}

/// Whether the script has only the named faults and control actions.
#[must_use]
pub fn only(scenario: &Scenario, faults: &[&str]) -> bool {
    let mut orders = scenario.script.iter();
    orders.all(|order| faults.contains(&order.fault.name) || order.fault.family == Family::Control)
}

/// How many nodes the script makes Byzantine.
#[must_use]
pub fn traitors(scenario: &Scenario) -> u32 {
    scenario.byzantine_by(Time::NEVER).count() as u32
}

/// The last script action that has taken effect.
#[must_use]
pub fn last_order(world: &dyn World) -> Option<&Event> {
    last(world, &|event| matches!(event.what, EventKind::Ordered(_)))
}

/// The recipient of a unicast send.
#[must_use]
pub const fn recipient(event: &Event) -> Option<NodeId> {
    match event.what {
        EventKind::Sent {
            to: Recipients::One(node),
            ..
        } => Some(node),
        _ => None,
    }
}

/// Describes each run with `says`, prefixed with its name.
#[must_use]
pub fn each(runs: &[&dyn World], names: &[&str], says: &dyn Fn(&dyn World) -> String) -> String {
    let each = names.iter().zip(runs);
    let each: Vec<String> = each
        .map(|(name, run)| format!("{}: {}", t(name), says(*run)))
        .collect();
    format!("{}.", each.join("; "))
}

/// Describes a metric for each run; `says` is a template with a `{value}` placeholder.
#[must_use]
pub fn compared(runs: &[&dyn World], names: &[&str], metric: &str, says: &str) -> String {
    each(runs, names, &|run| {
        let value = format!("{:.0}", measured(run, metric));
        filled(says, &[("value", &value)])
    })
}

/// Describes the maximum latency of each run.
#[must_use]
pub fn waited(runs: &[&dyn World], names: &[&str]) -> String {
    let slowest = |run: &dyn World| took(run).into_iter().fold(0.0, f64::max);
    each(runs, names, &|run| {
        format!("{} ms", decimal(slowest(run), 1))
    })
}

/// How many messages of each kind were sent.
#[must_use]
pub fn by_kind(world: &dyn World) -> String {
    let sent = world.kinds().iter().zip(&world.stats().sent);
    let sent = sent.filter(|(_, count)| **count > 0);
    let kinds: Vec<String> = sent
        .map(|(kind, count)| format!("{} {count}", t(kind.title)))
        .collect();
    let (kinds, count) = (kinds.join(", "), world.stats().total_sent());
    t!("{kinds}: {count} in all.", kinds, count)
}

/// The index of `value` among the options.
#[must_use]
pub fn one_of(value: u64, options: [u64; 3]) -> Option<usize> {
    options.iter().position(|option| *option == value)
}

/// The index of the option closest to `value` by ratio. No number may be negative.
#[must_use]
pub fn closest(value: f64, options: [f64; 3]) -> Option<usize> {
    /// An epsilon that keeps ratios with zero finite.
    const NOTHING: f64 = 1e-3;
    let far = |option: f64| libm::log((value + NOTHING) / (option + NOTHING)).abs();
    let places = 0..options.len();
    places.min_by(|a, b| far(options[*a]).total_cmp(&far(options[*b])))
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_engine::world::open;

    #[test]
    fn the_closest_is_a_matter_of_ratio() {
        assert_eq!(closest(30.0, [10.0, 29.0, 100.0]), Some(1));
        assert_eq!(closest(0.0, [10.0, 0.0, 1.0]), Some(1));
        assert_eq!(closest(2000.0, [36.0, 3240.0, 324.0]), Some(1));
        assert_eq!(one_of(5, [29, 5, 8]), Some(1));
        assert_eq!(one_of(6, [29, 5, 8]), None);
    }

    #[test]
    fn only_what_has_happened_is_found() {
        let mut world = open(&Scenario::default());
        world.record(true);
        world.run_until(Time::NEVER, u64::MAX);
        assert!(all_answered(&*world));
        assert_eq!(took(&*world).len(), 5);
        let answered = answer(&*world, 1).map(|event| event.at);
        assert_eq!(
            answered,
            Some(Time(world.event_log().asked[4][0].answered.unwrap().0.0))
        );
        let start = open(&Scenario::default()).save();
        world.load(&start);
        assert!(answer(&*world, 1).is_none() && took(&*world).is_empty());
    }
}
