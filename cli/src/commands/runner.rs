//! Runs one scenario to its end, within the limits on events and memory, and with a progress bar.
//!
//! The limits are enforced twice. Before the run, a forecast refuses a scenario that is clearly too
//! large. During the run, the simulation advances in small batches of steps, and the limits are
//! checked after each batch.

use super::limits::{Exceeded, Finding, Limits, Resource};
use super::progress::Progress;
use indicatif::HumanCount;
use quorumscope_engine::analysis::budget::{history_bytes, recorded_bytes};
use quorumscope_engine::analysis::forecast::{Measure, beyond, requests};
use quorumscope_engine::analysis::load;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::replay::slices::{Sliced, advance};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::{Event, event_index};
use quorumscope_engine::world::{World, open};
use quorumscope_model::state::snippet::Snippet;
use std::task::Poll;

/// The maximum number of steps between two checks of the limits.
const STEPS: u64 = 1 << 10;
/// The maximum number of steps between two checks for a user's program, whose steps can be slow.
const PROGRAM_STEPS: u64 = 4;

/// Runs scenarios within the limits given on the command line.
#[derive(Clone, Copy)]
pub(super) struct Runner {
    limits: Limits,
    /// Returns the bytes in use on the heap. The runner polls this, because a limit in the
    /// allocator would abort the process.
    allocated: fn() -> usize,
    with_bar: bool,
}

impl Runner {
    pub(super) const fn new(limits: Limits, allocated: fn() -> usize) -> Self {
        Self {
            limits,
            allocated,
            with_bar: true,
        }
    }

    /// Disables the progress bar if standard output is a terminal, for callers that print during
    /// the run.
    pub(super) fn printing(self) -> Self {
        Self {
            with_bar: !super::output::is_terminal(),
            ..self
        }
    }

    pub(super) fn progress(self) -> Progress {
        Progress::new(self.with_bar)
    }

    /// Runs without recording events.
    pub(super) fn run(self, scenario: &Scenario) -> Result<Box<dyn World>, Exceeded> {
        self.admit(scenario, history_bytes)?;
        self.finish(open(scenario), |_| ())
    }

    /// Runs a figure's scenario, and the run that it is compared with, if any. Returns the main
    /// run.
    pub(super) fn run_figure(self, snippet: &Snippet) -> Result<Box<dyn World>, Exceeded> {
        let request = snippet.request();
        if let Some(twin) = &request.twin {
            self.run(&twin.scenario)?;
        }
        self.run(&request.run)
    }

    /// Drives a task that replays a scenario, such as drawing it, to completion within the memory
    /// limit.
    pub(super) fn complete<T>(
        self,
        scenario: &Scenario,
        work: impl Future<Output = T>,
    ) -> Result<T, Exceeded> {
        let mut work: Sliced<'_, T> = Box::pin(work);
        loop {
            let result = advance(&mut work);
            self.check(scenario, scenario.until, 0, || 1.0)?;
            if let Poll::Ready(result) = result {
                return Ok(result);
            }
        }
    }

    /// Runs a scenario, and records all events up to the time `to`.
    pub(super) fn record(self, scenario: &Scenario, to: Time) -> Result<Box<dyn World>, Exceeded> {
        if to < scenario.until {
            self.admit(scenario, history_bytes)?;
        } else {
            self.admit(scenario, recorded_bytes)?;
        }
        let mut world = open(scenario);
        world.record(true);
        self.finish(world, |world| world.record(world.now() <= to))
    }

    /// Runs a scenario, and passes its events to `read` in batches without keeping them. The first
    /// call has no events, and shows the initial state.
    pub(super) fn follow(
        self,
        scenario: &Scenario,
        mut read: impl FnMut(&dyn World, &[Event]),
    ) -> Result<Box<dyn World>, Exceeded> {
        self.admit(scenario, history_bytes)?;
        let mut world = open(scenario);
        world.record(true);
        read(world.as_ref(), &[]);
        let mut next_event = 0;
        self.finish(world, |world| {
            let events = &world.event_log().events;
            read(world, &events[event_index(events, next_event)..]);
            next_event = world.events();
            // Discard the events that were just read. A permanent limit could evict events before
            // they are read.
            world.set_event_limit(1);
            world.set_event_limit(usize::MAX);
        })
    }

    /// Refuses a run if the forecast shows that it will exceed a limit. `bytes` estimates the run's
    /// memory.
    fn admit(self, scenario: &Scenario, bytes: Measure) -> Result<(), Exceeded> {
        let events: Measure = |world| world.stats().events();
        for (resource, measure) in [(Resource::Events, events), (Resource::Memory, bytes)] {
            let limit = self.limits.of(resource);
            let is_limited = limit < u64::MAX;
            if is_limited && let Some(estimate) = beyond(scenario, measure, limit) {
                // The forecast ends at the first script action.
                let actions = scenario.script.iter().map(|action| action.at);
                let fraction_forecast =
                    actions.fold(scenario.until, Time::min).ms() / scenario.until.ms();
                return Err(self.exceeded(
                    resource,
                    Finding::Forecast,
                    estimate,
                    fraction_forecast,
                ));
            }
        }
        Ok(())
    }

    /// Runs to the end or to a limit, and calls `between` after each batch of steps.
    fn finish(
        self,
        mut world: Box<dyn World>,
        mut between: impl FnMut(&mut dyn World),
    ) -> Result<Box<dyn World>, Exceeded> {
        let mut progress = self.progress();
        let mut events_left = self.limits.of(Resource::Events);
        let max_steps = if world.scenario().spec.is_programmable() {
            PROGRAM_STEPS
        } else {
            STEPS
        };
        loop {
            // A single step may send a message to every node, so take fewer steps near the limit.
            let steps = (events_left / world.nodes().max(1) as u64).clamp(1, max_steps);
            let ended = world.run_until(Time::NEVER, steps);
            between(world.as_mut());
            let events = world.stats().events();
            let done = || {
                if ended {
                    1.0
                } else {
                    how_far(world.as_ref()).0
                }
            };
            self.check(world.scenario(), world.now(), events, done)
                .map_err(|exceeded| Exceeded {
                    overload: load::overload(&*world),
                    ..exceeded
                })?;
            if ended {
                return Ok(world);
            }
            events_left = self.limits.of(Resource::Events) - events;
            progress.show(|| {
                let (fraction, done) = how_far(world.as_ref());
                let events = Resource::Events.words(events);
                let bytes = Resource::Memory.words((self.allocated)() as u64);
                (fraction, format!("{done}, {events}, {bytes}"))
            });
        }
    }

    /// Checks the limits for a run that has reached the time `now` after `events` events. `done`
    /// returns the fraction of the run that is complete.
    pub(super) fn check(
        self,
        scenario: &Scenario,
        now: Time,
        events: u64,
        done: impl FnOnce() -> f64,
    ) -> Result<(), Exceeded> {
        let bytes = (self.allocated)() as u64;
        for (resource, used) in [(Resource::Events, events), (Resource::Memory, bytes)] {
            if used > self.limits.of(resource) {
                let finding = Finding::Reached(now, scenario.until);
                return Err(self.exceeded(resource, finding, used, done()));
            }
        }
        Ok(())
    }

    const fn exceeded(
        self,
        resource: Resource,
        finding: Finding,
        used: u64,
        done: f64,
    ) -> Exceeded {
        Exceeded {
            resource,
            limit: self.limits.of(resource),
            finding,
            used,
            done,
            overload: None,
        }
    }
}

/// Estimates the fraction of a run that is done, and describes it for the progress bar. The
/// estimate uses the requests if they will end first, and otherwise the simulated time.
fn how_far(world: &dyn World) -> (f64, String) {
    let scenario = world.scenario();
    let now = world.now();
    let nodes = (0..scenario.total_nodes()).map(NodeId);
    let issued: u64 = nodes.map(|node| world.request_count(node) as u64).sum();
    let planned = requests(scenario);
    let by_time = now.ms() / scenario.until.ms();
    let by_requests = issued as f64 / planned as f64;
    if issued < planned && by_requests > by_time {
        let issued = HumanCount(issued);
        let planned = HumanCount(planned);
        return (by_requests, format!("request {issued} of {planned}"));
    }
    let [now, until] = [now, scenario.until].map(|at| duration(at.since(Time::ZERO)));
    (by_time, format!("{now} of {until}"))
}
