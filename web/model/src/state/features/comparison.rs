//! Runs one or two comparison runs beside the main run.
//!
//! A comparison run is either a variation of the main run, which follows its edits and gets the
//! same script actions, or a fixed scenario that a lesson or a figure supplies. A figure's second
//! run is called its *twin*.
//!
//! Each comparison run has its own `Session`, but no clock. After every frame, `sync_comparison`
//! moves it towards the instant of the main run for one time slice.

pub mod aligned;

use super::charts::OpenChart;
use crate::action::UiAction;
use crate::edit::variation::{Variation, VariedScenario, apply_variation, title};
use crate::state::editing;
use crate::state::environment::Deadline;
use crate::state::narration::notes;
use crate::state::{Controller, Signal, State};
use crate::study::Shared;
use crate::view::{ComparisonRun, Ui};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::drawing::stage::Flow;
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::event_log::EventLog;
use quorumscope_scene::Scene;
use quorumscope_scene::layout::partner;
use quorumscope_scene::spacetime::{Sources, spacetime};
use quorumscope_session::board::ActiveNodes;
use quorumscope_session::focus::Focus;
use quorumscope_session::marks::Marks;
use quorumscope_session::memory;
use quorumscope_session::present::Present;
use quorumscope_session::session::Session;
use quorumscope_session::session::hops::message_delays;
use quorumscope_session::target::Target;
use quorumscope_systems::comparison::{paired_with, short_title};
use std::rc::Rc;

/// What playback must know about the other two runs when three are compared. They prolong playback,
/// and keep it from skipping their events.
#[derive(Clone, Copy, Default)]
pub(crate) struct SharedClock {
    /// The time at which the later of the two runs ends.
    pub(crate) end: Time,
    /// The time of the next event in either run, up to `end`.
    pub(crate) due: Option<Time>,
    /// Whether either run has messages in flight.
    pub(crate) has_traffic: bool,
}

/// The runs that are shown beside the main run.
#[derive(Default)]
pub struct ComparedRuns {
    /// The second run, and then the third.
    runs: Vec<Comparison>,
    /// The view models of the runs. The controller builds them, so that the code for their titles
    /// loads with it.
    views: Vec<ComparisonRun>,
    clock: SharedClock,
    /// Whether the controller has loaded.
    is_loaded: bool,
}

impl ComparedRuns {
    /// Returns all comparison runs, in order.
    pub fn iter(&self) -> impl Iterator<Item = &Comparison> {
        self.runs.iter()
    }

    /// Returns the run next to the main run.
    pub(crate) fn second(&self) -> Option<&Comparison> {
        self.runs.first()
    }

    /// Returns the run next to the main run mutably, for drawing.
    pub fn second_mut(&mut self) -> Option<&mut Comparison> {
        self.runs.first_mut()
    }

    /// Returns the view model of the run with this index. The plot is added here, so that the order
    /// of the controllers does not matter.
    pub(crate) fn view(&self, index: usize) -> Option<ComparisonRun> {
        Some(ComparisonRun {
            plot: self.runs.get(index)?.chart.plot(),
            ..self.views.get(index)?.clone()
        })
    }

    /// Returns what playback must know about the comparison runs.
    pub(crate) const fn clock(&self) -> SharedClock {
        self.clock
    }

    /// Closes all comparison runs.
    pub(crate) fn clear(&mut self) {
        *self = Self {
            is_loaded: self.is_loaded,
            ..Self::default()
        };
    }

    /// Makes the next frame rebuild the `Present` of each run.
    pub(crate) fn invalidate(&mut self) {
        for run in &mut self.runs {
            run.present_version = None;
        }
    }
}

/// The controller that keeps the comparison runs at the instant of the main run.
pub struct Comparing;

impl Controller for Comparing {
    fn start(&self, state: &mut State) {
        state.compared.is_loaded = true;
    }

    fn on(&self, state: &mut State, signal: Signal<'_>) {
        match signal {
            Signal::Advanced if state.has_comparison() => sync_comparison(state),
            Signal::Refreshing => {
                state.compared.views = state.compared.iter().map(Comparison::view).collect();
            }
            _ => {}
        }
    }
}

/// The time that each comparison run may take in one frame, in milliseconds.
const SLICE_MS: f64 = 5.0;

/// Where a comparison run comes from.
#[derive(Clone, PartialEq)]
enum ComparisonSource {
    /// The run is derived from the main run, and follows its edits.
    Variation(Variation),
    /// A lesson's second run or a figure's twin, with its caption.
    Given(Shared<Scenario>, Rc<str>),
}

/// A run that is compared with the main run.
pub struct Comparison {
    origin: ComparisonSource,
    /// The main run's scenario, from which this run was derived.
    main_scenario: Rc<Scenario>,
    pub(crate) scenario: Rc<Scenario>,
    omitted: Rc<[(usize, String)]>,
    adapted: Rc<[(usize, FaultInjection)]>,
    message_delays: [Option<usize>; 2],
    /// The session that moves this run.
    pub session: Session,
    /// The snapshot of this run that is painted.
    pub present: Rc<Present>,
    /// The `Marks` for this run's space-time diagram.
    pub(super) marks: Marks,
    /// The highlighted node, event or message.
    pub focus: Focus,
    /// The open chart for this run.
    pub(super) chart: OpenChart,
    /// The version of the session that `present` shows.
    present_version: Option<(u64, u64)>,
    /// Whether [`Self::look_ahead`] has been called.
    has_looked_ahead: bool,
}

impl Comparison {
    /// Opens the run that `origin` describes, given the main run's scenario `first`.
    fn open(first: &Rc<Scenario>, origin: &ComparisonSource) -> Result<Self, Problem> {
        let varied = match origin {
            ComparisonSource::Variation(variation) => apply_variation(first, variation)?,
            ComparisonSource::Given(scenario, _) => VariedScenario {
                scenario: Scenario::clone(scenario),
                omitted: Vec::new(),
                adapted: Vec::new(),
            },
        };
        let session = Session::with_budget(memory::budget(), &varied.scenario);
        Ok(Self {
            origin: origin.clone(),
            focus: Focus::default(),
            marks: Marks::default(),
            chart: OpenChart::default(),
            message_delays: match origin {
                ComparisonSource::Variation(_) => [&**first, &varied.scenario].map(message_delays),
                ComparisonSource::Given(..) => [None; 2],
            },
            main_scenario: Rc::clone(first),
            scenario: Rc::new(varied.scenario),
            omitted: varied.omitted.into(),
            adapted: varied.adapted.into(),
            present: Rc::new(session.present(Span::ZERO)),
            present_version: Some(session.version()),
            has_looked_ahead: false,
            session,
        })
    }

    /// Follows an edit of the main run. The comparison run restarts, unless the edit only added
    /// future actions.
    fn follow_edit(self, main_scenario: &Rc<Scenario>) -> Result<Self, Problem> {
        if Rc::ptr_eq(&self.main_scenario, main_scenario)
            || matches!(self.origin, ComparisonSource::Given(..))
        {
            return Ok(self);
        }
        let mut next = Self::open(main_scenario, &self.origin)?;
        if let Some(appended) = appended_actions(&self.scenario, &next.scenario, self.session.now())
        {
            next.session = self.session;
            next.session.inject(appended);
        }
        Ok(next)
    }

    /// Moves the run towards the instant `now`, for one time slice.
    fn advance_to(&mut self, now: Time, recent: Span, deadline: &Deadline) {
        let has_time = &mut || !deadline.passed();
        if !self.session.busy() && now < self.session.now() {
            self.session.seek(now);
        }
        if self.session.busy() {
            self.session.continue_move(has_time);
        } else {
            self.session.advance(now, has_time);
        }
        if self.present_version != Some(self.session.version())
            || self.present.is_outdated(self.session.now())
        {
            self.present_version = Some(self.session.version());
            self.present = Rc::new((self.session).present_after(
                &self.present,
                recent,
                ActiveNodes::default(),
            ));
        }
        // A user's program reveals its message kinds as it runs, so the scenario adopts the latest
        // `Spec`.
        if !std::ptr::eq(self.scenario.spec, self.present.spec) {
            Rc::make_mut(&mut self.scenario).spec = self.present.spec;
        }
    }

    /// Simulates ahead for one time slice, to find the run's end.
    fn look_ahead(&mut self, deadline: &Deadline) {
        let is_wanted = !self.has_looked_ahead || self.session.is_precomputing();
        if is_wanted && !self.session.busy() {
            // Always simulate at least one batch per frame, so that the look-ahead finishes
            // eventually.
            let mut is_first = true;
            (self.session).precompute(&mut || std::mem::take(&mut is_first) || !deadline.passed());
            self.has_looked_ahead = true;
        }
    }

    /// Returns the end of the run, as far as it is known. Periodic messages after the response to
    /// the last request do not count.
    fn end(&self) -> Time {
        let (horizon, _) = self.session.horizon();
        let is_served = |log: &EventLog| {
            let mut requests = log.requests.iter().flatten().peekable();
            requests.peek().is_some() && requests.all(|request| request.response.is_some())
        };
        let is_endless = horizon >= self.scenario.until;
        match self.last_response_time() {
            Some(last_response) if is_endless && self.session.reader().event_log(is_served) => {
                last_response
            }
            _ => horizon,
        }
    }

    /// Returns whether this run has yet to reach `now`, or is being simulated ahead.
    fn lags(&self, now: Time) -> bool {
        let due = self.session.due();
        let is_busy = self.session.busy() || self.session.is_precomputing();
        is_busy || now < self.session.now() || due.is_some_and(|due| due <= now)
    }

    /// Returns the time of the last response, once the whole run has been simulated.
    fn last_response_time(&self) -> Option<Time> {
        let (_, complete) = self.session.horizon();
        let last_response = |run: &EventLog| {
            let operations = run.requests.iter().flatten();
            operations.filter_map(|op| Some(op.response?.0)).max()
        };
        complete.then(|| {
            let last = self.session.reader().event_log(last_response);
            last.unwrap_or_default()
        })
    }

    /// Draws this run's space-time diagram, with the same time axis as the main run's diagram.
    pub fn diagram(&mut self, ui: &Ui, now: Time, size: (f32, f32)) -> Scene {
        let reader = self.session.reader();
        self.marks.update(&reader);
        let nodes = self.present.actors.len();
        self.marks
            .update_timestamps(nodes, ui.shows_timestamps(self.scenario.spec));
        reader.event_log(|event_log| {
            let sources = Sources {
                timestamps: self.marks.timestamps.as_ref(),
                focus: self.focus,
                visibility: ui.visibility().of_compared_run(),
                exhibits: &ui.exhibits()[1],
                ..Sources::plain(&self.scenario, &self.present, event_log, &self.marks, now)
            };
            spacetime(&sources, ui.bottom.window, size)
        })
    }

    /// Builds the view model of this run, without its plot.
    fn view(&self) -> ComparisonRun {
        ComparisonRun {
            title: match &self.origin {
                ComparisonSource::Variation(Variation::System(_)) => {
                    short_title(self.scenario.spec).into()
                }
                ComparisonSource::Variation(variation) => title(&self.main_scenario, variation),
                ComparisonSource::Given(_, label) => label.to_string(),
            },
            plot: None,
            present: Rc::clone(&self.present),
            scenario: Rc::clone(&self.scenario),
            omitted: Rc::clone(&self.omitted),
            adapted: Rc::clone(&self.adapted),
            message_delays: self.message_delays,
            reader: self.session.reader(),
            final_hash: self.session.final_hash(),
        }
    }
}

/// Returns the actions that `after` appends to `before`. Returns `None` unless nothing else differs
/// and all the actions begin just after `now`, where [`Session::inject`] puts them.
fn appended_actions(before: &Scenario, after: &Scenario, now: Time) -> Option<Vec<FaultInjection>> {
    let appended = after.script.strip_prefix(before.script.as_slice())?;
    let without_appended = Scenario {
        script: before.script.clone(),
        ..after.clone()
    };
    let is_next = |action: &FaultInjection| now > Time::ZERO && action.at == now + Span(1);
    let only_appends = without_appended == *before && appended.iter().all(is_next);
    only_appends.then(|| appended.to_vec())
}

/// Returns the comparison that a preset opens by default, if any.
pub(crate) fn paired_variation(preset: Option<&Preset>) -> Option<Variation> {
    Some(Variation::System(paired_with(preset?.name)?.into()))
}

/// Opens or closes the comparison that a preset defines, after another run has replaced the preset
/// `previous`.
pub(crate) fn apply_preset_comparison(state: &mut State, previous: Option<&Preset>) {
    let paired = paired_variation(state.track.preset);
    // The user's own comparison stays, but a comparison that the previous preset opened is closed.
    if paired.is_some() || paired_variation(previous).is_some() {
        state.ui.comparison = paired;
    }
}

/// Opens or closes the comparison runs as needed, and moves them towards the main run's time.
pub(crate) fn sync_comparison(state: &mut State) {
    // If a compared system is missing, close the comparison, and request it again once the system
    // has loaded.
    if let Some(variation) = state.ui.shown_comparison().cloned()
        && let Some(absent) = variation
            .systems()
            .iter()
            .find_map(|system| registry::system(system).missing_to_run())
    {
        state.ui.comparison = None;
        state.load_then(absent, UiAction::Compare(Some(variation)).into());
    }
    // Pair each wanted run with the existing run at the same position, so that it can be continued.
    let mut existing = std::mem::take(&mut state.compared.runs).into_iter();
    let origins = origins(state).into_iter().flatten();
    match origins
        .map(|origin| synced(state, &origin, existing.next()))
        .collect()
    {
        Ok(runs) => state.compared.runs = runs,
        Err(problem) => {
            state.ui.comparison = None;
            editing::show_problem(state, &problem);
        }
    }
    share_layout(state);
    let clock = clock_of_others(state);
    if std::mem::replace(&mut state.compared.clock, clock).end != clock.end {
        notes::update_min_end(state);
    }
}

/// Gives the two runs of a lesson's step or of a figure the same layout, if they have the same
/// system and shape.
fn share_layout(state: &mut State) {
    let first = &mut state.track.present;
    let runs = &mut state.compared.runs;
    let second = runs
        .first_mut()
        .filter(|run| matches!(run.origin, ComparisonSource::Given(..)));
    let Some(second) = second.map(|run| &mut run.present) else {
        return;
    };
    let shape = |present: &Present| {
        (
            present.spec.name,
            present.board.arrangement.flow == Flow::Ring,
        )
    };
    let is_alike = shape(first) == shape(second);
    // Each board's partner is made from the other run's board, hence the swapped order.
    let partners = [&*second, &*first].map(|present| is_alike.then(|| partner(&present.board)));
    for (present, partner) in [first, second].into_iter().zip(partners) {
        if present.board.partner.as_deref() != partner.as_ref() {
            Rc::make_mut(present).board.partner = partner.map(Rc::new);
        }
    }
}

/// Returns the comparison run for `origin`, advanced for one time slice. The `existing` run is
/// continued if possible.
fn synced(
    state: &State,
    origin: &ComparisonSource,
    existing: Option<Comparison>,
) -> Result<Comparison, Problem> {
    let main_scenario = &state.track.scenario;
    let mut run = match existing.filter(|run| run.origin == *origin) {
        Some(run) => run.follow_edit(main_scenario)?,
        None => Comparison::open(main_scenario, origin)?,
    };
    if state.has_twin() {
        run.session.stage_like(&state.track.session);
        run.session.set_callouts(state.track.features.twin.callouts);
    }
    let deadline = state.deadline(SLICE_MS);
    run.advance_to(target_time(state, &run), state.flash_span(), &deadline);
    if has_three_runs(state) || state.ui.bottom.aligned == Some(true) || state.has_twin() {
        run.look_ahead(&state.background_deadline());
    }
    let study = state.ui.place.study.as_ref();
    let event = study.and_then(|study| study.runs.highlighted);
    let flights = &run.present.flights;
    let focus = |log: &EventLog| Focus::of(event.map(Target::Event), log, flights);
    run.focus = run.session.reader().event_log(focus);
    Ok(run)
}

/// Returns the sources of the second and the third run.
fn origins(state: &State) -> [Option<ComparisonSource>; 2] {
    if let Some((scenario, title)) = state.track.features.twin.given() {
        return [Some(ComparisonSource::Given(scenario, title)), None];
    }
    if let Some(study) = &state.ui.place.study {
        let label = Rc::clone(&study.runs.labels[1]);
        let second = state.ui.second_run().cloned();
        return [
            second.map(|scenario| ComparisonSource::Given(scenario, label)),
            None,
        ];
    }
    let (second, third) = state.ui.shown_comparison().map(Variation::runs).unzip();
    [second, third.flatten()].map(|variation| variation.map(ComparisonSource::Variation))
}

fn has_three_runs(state: &State) -> bool {
    matches!(state.ui.shown_comparison(), Some(Variation::Systems(_)))
}

/// Computes what playback must know about the other runs. The result is empty unless there are
/// three runs.
fn clock_of_others(state: &State) -> SharedClock {
    if !has_three_runs(state) {
        return SharedClock::default();
    }
    let runs = || state.compared.iter();
    let end = runs().map(Comparison::end).max().unwrap_or_default();
    let due = runs().filter_map(|run| run.session.due()).min();
    SharedClock {
        end,
        due: due.filter(|at| *at <= end),
        has_traffic: runs().any(|run| run.session.has_moving_messages()),
    }
}

/// Returns the time to which a comparison run should advance.
///
/// This is normally the main run's time. Once the main run has ended or only repeats itself, the
/// comparison run continues to its last response. Three runs, a lesson's runs and a figure's twins
/// always show the same instant.
fn target_time(state: &State, comparison: &Comparison) -> Time {
    let now = state.track.session.now();
    let is_steady = state.track.steady_since().is_some_and(|since| now >= since);
    let is_over =
        state.track.session.due().is_none() || is_steady && comparison.scenario.clients() > 0;
    if !is_over || state.ui.place.study.is_some() || has_three_runs(state) || state.has_twin() {
        now
    } else {
        comparison
            .last_response_time()
            .map_or(comparison.scenario.until, |last_response| {
                last_response.max(now)
            })
    }
}

/// Returns whether a comparison run has yet to be opened, closed or brought to its target time.
pub(crate) fn comparison_lags(state: &State) -> bool {
    let wanted = state.ui.shown_comparison().is_some()
        || state.ui.second_run().is_some()
        || state.has_twin();
    match state.compared.second() {
        Some(_) => {
            !wanted
                || state
                    .compared
                    .iter()
                    .any(|run| run.lags(target_time(state, run)))
        }
        None => wanted && state.compared.is_loaded,
    }
}
