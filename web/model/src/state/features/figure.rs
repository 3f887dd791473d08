//! Controls a figure: a small embedded simulation with one picture, one sentence and a few
//! controls.
//!
//! A figure rests at its run's *key instant*, which shows the point of the run. When the reader
//! moves a control, the figure goes to the key instant of the new run. *Play* tells the steps that
//! lead there.
//!
//! The steps come from the same function as the still image in the host page, so the two agree. The
//! build has stored the steps of the presets, so only a changed run needs the code that replays it.
//! A replay takes several frames, during which the previous sentence stays and is marked as
//! outdated.

mod film;
pub mod positions;
pub mod prebuilt;
mod presenting;
mod replays;
mod stepping;

pub use replays::{Replaying, needs_replays};

use crate::state::{Controller, LOOK_AHEAD_MS, Signal, State, settings};
use crate::ui::{BottomPanel, Notice, TableKind};
use crate::view::figure::{Button, FigureView, FurtherPositions, KeyInstant};
use crate::view::table_figure::TableFigure;
use crate::view::table_figure::hooks;
use crate::view::telling::Request;
use film::Film;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::replay::slices::{Sliced, advance};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use std::rc::Rc;
use std::task::Poll;

/// The result of a figure's replays: the key instant with its steps, or a sentence about what a
/// setting has changed.
enum ReplayResult {
    Instant(KeyInstant),
    Change(Option<String>),
}

/// The progress of finding the steps of the run on the stage.
#[derive(Default)]
enum StepSearch {
    #[default]
    Done,
    /// The stored steps have not been looked up yet, or are being downloaded.
    Stored,
    /// The code for replays is being downloaded.
    Unstarted,
    /// The code for a table, or its stored results, are being downloaded.
    Table(TableKind),
    /// The next position is a button, and the code that presses it is being downloaded.
    Pressing,
    Replaying(Sliced<'static, ReplayResult>),
}

/// The state of the page's figure.
#[derive(Default)]
pub(crate) struct FigureState {
    shown: Option<Rc<FigureView>>,
    /// The run, and the figure's options, for which the steps are found.
    request: Option<Request>,
    former: Option<Rc<Scenario>>,
    work: StepSearch,
    source: Option<prebuilt::StepsSource>,
    replays: Option<&'static dyn replays::Replays>,
    film: Option<Film>,
    presentation: presenting::Presentation,
    visited: positions::Visited,
    /// Whether the figure sets the pace, instead of playback's clock.
    pub(crate) is_steering: bool,
    /// The wall time that the current frame covers, in milliseconds.
    pub(crate) frame_ms: f64,
    was_playing: bool,
    is_new: bool,
}

impl FigureState {
    pub(crate) fn shown(&self) -> Option<Rc<FigureView>> {
        self.shown.clone()
    }

    /// Returns the instant at which playback must stop.
    pub(crate) fn halt(&self) -> Option<Time> {
        Some(self.shown.as_ref()?.current()?.at)
    }

    /// Returns whether the figure has replays to do, is moving, or has results that the view does
    /// not show yet.
    pub(super) fn has_news(&self) -> bool {
        // On the way to a position, one frame moves a control and the next frame asks for the
        // steps.
        let is_between_runs = matches!(self.work, StepSearch::Done | StepSearch::Stored)
            && (self.shown.as_ref()).is_some_and(|shown| shown.further.goal.is_some());
        matches!(self.work, StepSearch::Replaying(_))
            || self.film.is_some()
            || self.is_new
            || is_between_runs
    }

    /// Modifies the figure's view, and notes that the page must show it again.
    fn change(&mut self, change: impl FnOnce(&mut FigureView)) {
        change(Rc::make_mut(self.shown.get_or_insert_default()));
        self.is_new = true;
    }
}

/// The controller that keeps a figure at its key instant, and plays its steps.
pub struct Illustrating;

impl Controller for Illustrating {
    fn on(&self, state: &mut State, signal: Signal<'_>) {
        if !state.is_restored() {
            return;
        }
        match signal {
            Signal::Advanced => {
                follow_run(state);
                work(state);
                stepping::follow_playback(state);
                stepping::play_frame(state);
            }
            Signal::StepChosen(choice) => stepping::choose(state, choice),
            Signal::Refreshing => {
                follow_run(state);
                stepping::follow_playback(state);
                state.track.features.figure.is_new = false;
            }
            _ => {}
        }
    }
}

/// The controller that lets a figure show a table.
pub struct Tabulating(pub &'static dyn TableFigure);

impl Controller for Tabulating {
    fn start(&self, _: &mut State) {
        hooks::install(self.0);
    }
}

/// Sets the figure up for the author's run, with the controls, positions and chart that the address
/// names. Problems are shown as a notice.
fn open(state: &mut State) {
    let scenario = Rc::clone(&state.track.scenario);
    let options = state.options.figure.clone().unwrap_or_default();
    let mut problems = options.warnings(&scenario);
    let further_positions = positions::read(&options, &scenario).unwrap_or_else(|problem| {
        problems.push(problem);
        Vec::new()
    });
    let mut offered = options.offered(&scenario).unwrap_or_else(|problem| {
        // A wrong name also makes the positions unreadable, so the problem may already be listed.
        if !problems.contains(&problem) {
            problems.push(problem);
        }
        crate::address::figure::Figure::default()
            .offered(&scenario)
            .unwrap_or_default()
    });
    match super::figure_stage::choose(&options, &scenario) {
        Ok(staging) => state.track.session.set_staging(staging),
        Err(problem) => problems.push(problem),
    }
    if let Some(name) = &options.chart {
        let mut names = state.view.charts().iter().map(|chart| chart.name);
        match names.clone().position(|entry| entry == name) {
            Some(index) => state.ui.bottom.panel = BottomPanel::Chart(index as u8),
            None => problems.push(t!(
                "chart={name} is no chart of this run. It has: {names}.",
                name,
                names = Vec::from_iter(&mut names).join(", ")
            )),
        }
    }
    if !problems.is_empty() {
        problems.extend(
            state
                .notice
                .as_ref()
                .map(|earlier| earlier.text.to_string()),
        );
        state.notice = Some(Notice::info(problems.join(" ")));
    }
    // A preset may open a comparison run, for which a figure has no room.
    state.ui.comparison = None;
    let mut buttons = options.buttons(&scenario);
    if state.ui.mode.locked {
        offered.clear();
        buttons.clear();
    }
    let is_presented = state.options.present.is_some();
    state.track.features.figure.change(|shown| {
        shown.is_presented = is_presented;
        if shown.further.all != further_positions {
            shown.further = FurtherPositions {
                all: further_positions,
                ..FurtherPositions::default()
            };
        }
        let ranges = offered
            .iter()
            .map(|entry| Some((entry.field, entry.range?)));
        shown.ranges = ranges.flatten().collect();
        let button = |experiment| Button {
            experiment,
            is_spent: false,
        };
        shown.buttons = buttons.into_iter().map(button).collect();
        shown.fields = offered.iter().map(|entry| entry.field).collect();
    });
}

/// Requests the steps of a new run, once the run's time limit is known.
fn follow_run(state: &mut State) {
    let run = Rc::clone(&state.track.scenario);
    let current_request = state.track.features.figure.request.as_ref();
    // Resolving a name such as "leader" creates a new scenario value, but the run is the same.
    if current_request.is_some_and(|current_request| {
        Rc::ptr_eq(&current_request.run, &run) || current_request.run == run
    }) {
        return;
    }
    let Poll::Ready(twin) = super::twin::current(state) else {
        return;
    };
    if state.options.present.is_some() {
        presenting::note_change(state);
    }
    // A run without an original is the author's own, for which the figure is set up afresh.
    let original = state.ui.side.original.clone();
    if original.is_none() {
        open(state);
    }
    let original = original.filter(|original| original.canonical() != run.canonical());
    positions::follow_run(state, &run, original.is_none());
    // Describe the run whose steps are needed.
    let mut request = Request::of(Rc::clone(&run));
    request.original.clone_from(&original);
    request.twin = twin;
    request.moment = state.options.view.moment;
    request.caption = (state.options.figure.as_ref()).and_then(|options| options.caption.clone());
    let is_searching = settings::is_searching(state);
    request.cost = state
        .options
        .figure
        .as_ref()
        .and_then(|options| options.cost);
    let table = state
        .options
        .figure
        .as_ref()
        .and_then(|options| options.table);
    let figure = &mut state.track.features.figure;
    // Keep the previous run for comparison, and mark what is shown as outdated.
    if figure.halt().is_some() {
        figure.former = figure.request.take().map(|former| former.run);
    }
    figure.change(|shown| {
        shown.is_current = false;
        shown.original = original;
        for button in &mut shown.buttons {
            button.is_spent = button.experiment.plan(&run).is_none();
        }
    });
    figure.film = None;
    figure.request = (!is_searching).then_some(request);
    figure.work = if is_searching {
        StepSearch::Done
    } else {
        table.map_or(StepSearch::Stored, StepSearch::Table)
    };
}

/// Starts the runs of a table. Returns `None` until everything that the runs need has been
/// downloaded.
fn start_table_runs(
    kind: TableKind,
    request: &Request,
    source: Option<prebuilt::StepsSource>,
) -> Option<Sliced<'static, ReplayResult>> {
    // Only the map of n and f has so many runs that the build stores their results.
    let source = source.filter(|_| kind == TableKind::Bound);
    let stored = match source.map(|source| source(request.run.spec.name)) {
        Some(Poll::Pending) => return None,
        Some(Poll::Ready(file)) => file,
        None => None,
    };
    let steps = hooks::installed(kind)?.find_steps(request.clone(), stored);
    Some(Box::pin(async { ReplayResult::Instant(steps.await) }))
}

/// Continues finding the steps. The replays get most of a frame, because nothing moves while the
/// reader waits for them.
fn work(state: &mut State) {
    let deadline = state.deadline(LOOK_AHEAD_MS);
    loop {
        let figure = &mut state.track.features.figure;
        let Some(request) = &figure.request else {
            return;
        };
        match &mut figure.work {
            StepSearch::Done => return,
            StepSearch::Pressing => {
                positions::proceed(state);
                return;
            }
            StepSearch::Stored => match prebuilt::find(figure.source, request) {
                Poll::Ready(Some(instant)) => return arrive(state, instant),
                Poll::Ready(None) => {
                    figure.work = StepSearch::Unstarted;
                    figure.is_new = true;
                }
                Poll::Pending => return,
            },
            StepSearch::Unstarted => match replays::available_replays(figure.replays) {
                Some(replays) => {
                    figure.work = StepSearch::Replaying(replays.find_steps(request.clone()));
                }
                None => return,
            },
            StepSearch::Table(kind) => match start_table_runs(*kind, request, figure.source) {
                Some(work) => figure.work = StepSearch::Replaying(work),
                None => return,
            },
            StepSearch::Replaying(work) => match advance(work) {
                Poll::Ready(ReplayResult::Instant(instant)) => return arrive(state, instant),
                Poll::Ready(ReplayResult::Change(text)) => {
                    figure.change(|shown| shown.change = text.map(Rc::from));
                    figure.work = StepSearch::Done;
                }
                Poll::Pending if deadline.passed() => return,
                Poll::Pending => {}
            },
        }
    }
}

/// Shows the steps that were found for a run, unless the figure only passes through this run on its
/// way to a position.
fn arrive(state: &mut State, instant: KeyInstant) {
    state.track.session.set_min_end(instant.at);
    state.track.session.set_callouts(instant.callouts);
    let figure = &mut state.track.features.figure;
    figure.change(|shown| {
        shown.step = instant.lead.len();
        if shown.further.reached == 0 && !shown.further.is_left {
            shown.further.authors_steps = shown.step + 1;
        }
        shown.instant = Some(instant);
        shown.is_current = true;
        shown.change = None;
    });
    state.rendered_at = f64::NEG_INFINITY;
    if (figure.shown.as_ref()).is_some_and(|shown| shown.further.goal.is_some()) {
        positions::proceed(state);
        return;
    }
    compare(state);
    match state.options.present {
        Some(first_step) => presenting::begin(state, first_step),
        None => stepping::begin(state),
    };
}

/// Starts comparing the run on the stage with an earlier run, to say what a setting has changed.
fn compare(state: &mut State) {
    let figure = &mut state.track.features.figure;
    let comparison =
        replays::available_replays(figure.replays).and_then(|replays| replays.compare(figure));
    figure.work = comparison.map_or(StepSearch::Done, StepSearch::Replaying);
}
