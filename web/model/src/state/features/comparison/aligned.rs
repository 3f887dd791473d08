//! Draws the space-time diagrams of compared runs on a common time axis.
//!
//! Each run gets one horizontal *strip*. If all runs have clients, the strips show the same
//! request, each from the moment it was sent. Otherwise they show the same interval of time.

use crate::state::State;
use crate::view::View;
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::trace::event_log::{EventLog, RequestRecord};
use quorumscope_explain::narrator::ms;
use quorumscope_scene::Scene;
use quorumscope_scene::spacetime::Sources;
use quorumscope_scene::spacetime::aligned::{Sheet, Strip};
use quorumscope_session::present::RunReader;
use std::iter::once;

/// The width of the picture in mean message delays, unless the responses determine the width.
const DELAYS: u64 = 12;

/// The data of one compared run that the alignment needs.
struct AlignedRun<'a> {
    title: &'a str,
    scenario: &'a Scenario,
    reader: &'a RunReader,
    now: Time,
    message_delays: Option<usize>,
}

impl<'a> AlignedRun<'a> {
    /// Returns the main run, followed by the comparison runs.
    fn all(view: &'a View) -> Vec<Self> {
        let first = Self {
            title: view.compared_system().unwrap_or_else(|| t!("This run")),
            scenario: &view.scenario,
            reader: &view.reader,
            now: view.present.now,
            message_delays: view
                .comparison
                .as_ref()
                .and_then(|comparison| comparison.message_delays[0]),
        };
        let others = view.compared_runs().map(|run| Self {
            title: &run.title,
            scenario: &run.scenario,
            reader: &run.reader,
            now: run.present.now,
            message_delays: run.message_delays[1],
        });
        once(first).chain(others).collect()
    }

    /// Reads the requests of the client with this index.
    fn requests<T>(&self, client: u16, read: impl FnOnce(&[RequestRecord]) -> T) -> T {
        let node = usize::from(self.scenario.servers() + client);
        self.reader
            .event_log(|log| read(log.requests.get(node).map_or(&[], Vec::as_slice)))
    }

    /// Returns this run's strip for a request. A request without a response is shown for at least
    /// the span `least`.
    fn strip(&self, request: &RequestRecord, least: Span) -> Strip {
        let (end, result) = match (request.response, request.failed) {
            (Some((end, _)), _) => (end, ms(Time(end.since(request.at).0))),
            (_, Some((end, _))) => (end, t!("failed").into()),
            _ => (self.now.max(request.at + least), t!("no response").into()),
        };
        // A fault may add phases, so the number of message delays is stated only for a run without
        // a script.
        let delays = self
            .message_delays
            .filter(|_| self.scenario.script.is_empty());
        let delays = delays.map(|count| t!("{count:# message delay|# message delays}", count));
        let mut strip = self.between(request.at, end);
        strip
            .figures
            .splice(..0, delays.into_iter().chain([result]));
        strip
    }

    /// Returns this run's strip for an interval. The strip states the number of messages if the log
    /// still has all of them.
    fn between(&self, from: Time, to: Time) -> Strip {
        let count = |log: &EventLog| {
            // The count would be too low if the log has dropped events of the interval.
            log.events
                .first()
                .filter(|event| event.id == 0 || event.at < from)?;
            let [start_index, end_index] =
                [from, to].map(|at| log.events.partition_point(|event| event.at < at));
            let copies = log.events[start_index..end_index]
                .iter()
                .map(|event| match &event.kind {
                    EventKind::Sent { to, .. } => to.copies(),
                    _ => 0,
                });
            Some(t!(
                "{messages:one message|# messages}",
                messages = copies.sum::<u64>()
            ))
        };
        Strip {
            title: self.title.into(),
            figures: Vec::from_iter(self.reader.event_log(count)),
            interval: (from, to),
        }
    }

    /// Returns when this run's latest message up to `now` was sent.
    fn last_send(&self, now: Time) -> Option<Time> {
        self.reader.event_log(|log| {
            let mut past = log.events[..log.events.partition_point(|event| event.at <= now)].iter();
            past.rfind(|event| matches!(event.kind, EventKind::Sent { .. }))
                .map(|event| event.at)
        })
    }
}

/// What the aligned diagrams show.
#[derive(Clone, Debug, PartialEq)]
pub struct Alignment {
    /// The name of the request, if the diagrams show one.
    request: Option<String>,
    pub(crate) strips: Vec<Strip>,
}

impl Alignment {
    /// Aligns the runs at the latest request that all of them have issued, or otherwise at the
    /// interval that has the latest message.
    #[must_use]
    pub fn of(view: &View) -> Self {
        let runs = AlignedRun::all(view);
        let span = view.scenario.latency.sampled_mean().times(DELAYS);
        let selected_client = view
            .focus
            .node
            .and_then(|node| node.0.checked_sub(view.scenario.servers()));
        let mut clients = selected_client
            .into_iter()
            .chain(0..view.scenario.clients());
        clients
            .find_map(|client| Self::of_request(&runs, client, span))
            .unwrap_or_else(|| {
                let last_send = runs
                    .iter()
                    .filter_map(|run| run.last_send(view.present.now))
                    .max();
                // The latest message lies five sixths of the way along the interval.
                let from = Time(
                    last_send
                        .unwrap_or_default()
                        .0
                        .saturating_sub(span.0 * 5 / 6),
                );
                Self {
                    request: None,
                    strips: runs
                        .iter()
                        .map(|run| run.between(from, from + span))
                        .collect(),
                }
            })
    }

    /// Aligns the runs at the latest request of `client` that all of them have issued. Returns
    /// `None` if a run has no such request.
    fn of_request(runs: &[AlignedRun<'_>], client: u16, min_span: Span) -> Option<Self> {
        let issued = |run: &AlignedRun<'_>| {
            run.requests(client, |requests| {
                requests.partition_point(|request| request.at <= run.now)
            })
        };
        let index = runs.iter().map(issued).min()?.saturating_sub(1);
        let request =
            |run: &AlignedRun<'_>| run.requests(client, |requests| requests.get(index).copied());
        let main_run = &runs[0];
        let strips = runs
            .iter()
            .map(|run| Some(run.strip(&request(run)?, min_span)));
        let op = request(main_run)?.op;
        Some(Self {
            request: Some(
                main_run
                    .reader
                    .event_log(|log| Operations::new(main_run.scenario, Some(log)).name(op)),
            ),
            strips: strips.collect::<Option<_>>()?,
        })
    }

    /// Says in a few words what the diagrams show.
    #[must_use]
    pub fn subject(&self) -> String {
        match &self.request {
            Some(op) => t!("Time since {op} was sent", op),
            None => t!("The same interval in each run").into(),
        }
    }

    /// Describes the picture in words.
    #[must_use]
    pub fn description(&self) -> String {
        let runs = self
            .strips
            .iter()
            .map(|strip| format!(" {}: {}.", strip.title, strip.figures.join(", ")));
        format!("{}.{}", self.subject(), String::from_iter(runs))
    }
}

/// Draws the aligned diagrams.
#[must_use]
pub fn scene(state: &mut State, size: (f32, f32)) -> Scene {
    for run in &mut state.compared.runs {
        run.marks.update(&run.session.reader());
    }
    let Alignment { request, strips } = Alignment::of(&state.view);
    let track = &state.track;
    // The axis covers the longest strip, or at least 100 microseconds, plus a margin of 4 %.
    let longest_micros = strips
        .iter()
        .map(|strip| strip.interval.1.since(strip.interval.0).0)
        .fold(100, u64::max);
    let sheet = Sheet {
        size,
        strips: strips.len(),
        span: Span(longest_micros + longest_micros / 25),
    };
    let mut scene = Scene::default();
    let origin = request.map_or(strips[0].interval.0, |_| Time::ZERO);
    sheet.draw_axis(&mut scene, origin, track.present.membership);
    let main_run = (
        &track.session,
        &track.visible_scenario,
        &track.present,
        &track.marks,
    );
    let others = state
        .compared
        .iter()
        .map(|run| (&run.session, &run.scenario, &run.present, &run.marks));
    for ((index, strip), (session, scenario, present, marks)) in
        strips.iter().enumerate().zip(once(main_run).chain(others))
    {
        session.reader().event_log(|log| {
            sheet.draw(
                &mut scene,
                index,
                strip,
                &Sources::plain(scenario, present, log, marks, session.now()),
            );
        });
    }
    scene
}
