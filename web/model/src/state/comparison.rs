//! The comparison run: kept at the same instant as the main run, and given the same script actions.

use super::environment::Deadline;
use super::{Controller, Signal, State};
use crate::action::UiAction;
use crate::edit::variation::{Variation, VariedScenario, apply_variation, title};
use crate::run::board::ActiveNodes;
use crate::run::focus::Focus;
use crate::run::marks::Marks;
use crate::run::memory;
use crate::run::present::Present;
use crate::run::session::Session;
use crate::scene::Scene;
use crate::scene::spacetime::{Sources, spacetime};
use crate::study::Shared;
use crate::ui::Target;
use crate::view::{ComparisonRun, Ui};
use quorumscope_core::analysis::chart::{Pick, Plot, Source};
use quorumscope_core::analysis::preset::Preset;
use quorumscope_core::engine::base::problem::Problem;
use quorumscope_core::engine::base::time::{Span, Time};
use quorumscope_core::engine::fault::FaultInjection;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::engine::trace::event_log::EventLog;
use quorumscope_core::systems;
use quorumscope_core::systems::comparison::{paired_with, short_title};
use std::rc::Rc;

/// Keeps the comparison run at the instant of the main run.
pub struct Comparing;

impl Controller for Comparing {
    fn start(&self, state: &mut State) {
        state.loading.can_compare = true;
    }

    fn on(&self, state: &mut State, signal: Signal<'_>) {
        match signal {
            Signal::Advanced if state.has_comparison() => state.sync_comparison(),
            Signal::Refreshing => {
                state.derived.comparison = state.comparison.as_ref().map(Comparison::view);
            }
            _ => {}
        }
    }
}

/// The milliseconds of a frame that the comparison run may take.
const SLICE_MS: f64 = 5.0;

/// The source of the comparison run.
#[derive(Clone, PartialEq)]
enum Origin {
    /// It is derived from the main run, and follows its edits.
    Variation(Variation),
    /// A lesson's second run, with its caption.
    Lesson(Shared<Scenario>, Rc<str>),
}

/// The cache key of a plot: chart name, event count and viewpoint.
type PlotKey = (&'static str, u64, Pick);

/// The comparison run.
pub struct Comparison {
    origin: Origin,
    /// The main run's scenario, from which this one was derived.
    main_scenario: Rc<Scenario>,
    scenario: Rc<Scenario>,
    omitted: Rc<[(usize, String)]>,
    adapted: Rc<[(usize, FaultInjection)]>,
    /// The run.
    pub session: Session,
    /// Its snapshot that is painted.
    pub present: Rc<Present>,
    /// The `Marks` for this run's space-time diagram, which is drawn only in lessons.
    marks: Marks,
    /// The highlighted node, event or message.
    pub focus: Focus,
    /// The open chart for this run.
    pub plot: Option<(PlotKey, Rc<Plot>)>,
    present_version: (u64, u64),
}

impl Comparison {
    /// Makes the next frame describe the present instant anew.
    pub(super) const fn invalidate(&mut self) {
        self.present_version = (u64::MAX, u64::MAX);
    }

    fn open(first: &Rc<Scenario>, origin: &Origin) -> Result<Self, Problem> {
        let varied = match origin {
            Origin::Variation(variation) => apply_variation(first, variation)?,
            Origin::Lesson(scenario, _) => VariedScenario {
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
            plot: None,
            main_scenario: Rc::clone(first),
            scenario: Rc::new(varied.scenario),
            omitted: varied.omitted.into(),
            adapted: varied.adapted.into(),
            present: Rc::new(session.present(Span::ZERO)),
            present_version: session.version(),
            session,
        })
    }

    /// Follows an edit of the main run, without a restart if only future actions were added.
    fn follow_edit(self, first: &Rc<Scenario>) -> Result<Self, Problem> {
        if Rc::ptr_eq(&self.main_scenario, first) || matches!(self.origin, Origin::Lesson(..)) {
            return Ok(self);
        }
        let mut next = Self::open(first, &self.origin)?;
        if let Some(new) = appended_actions(&self.scenario, &next.scenario, self.session.now()) {
            next.session = self.session;
            next.session.inject(new);
        }
        Ok(next)
    }

    /// Moves towards an instant for one time slice.
    fn advance_to(&mut self, now: Time, recent: Span, stop: &Deadline) {
        let more = &mut || !stop.passed();
        if !self.session.busy() && now < self.session.now() {
            self.session.seek(now);
        }
        match self.session.busy() {
            true => self.session.continue_move(more),
            false => drop(self.session.advance(now, more)),
        }
        if self.present_version != self.session.version()
            || self.present.is_outdated(self.session.now())
        {
            self.present_version = self.session.version();
            self.present = Rc::new((self.session).present_after(
                &self.present,
                recent,
                ActiveNodes::default(),
            ));
        }
        // The run of a program meets its message kinds as it goes.
        if !std::ptr::eq(self.scenario.spec, self.present.spec) {
            Rc::make_mut(&mut self.scenario).spec = self.present.spec;
        }
    }

    /// Whether this run has yet to reach `now`.
    fn lags(&self, now: Time) -> bool {
        let due = self.session.due();
        self.session.busy() || now < self.session.now() || due.is_some_and(|due| due <= now)
    }

    /// The time of the last response, once the whole run has been simulated.
    fn last_response_time(&self) -> Option<Time> {
        let (_, complete) = self.session.horizon();
        let last_response = |run: &EventLog| {
            let operations = run.asked.iter().flatten();
            operations.filter_map(|op| Some(op.answered?.0)).max()
        };
        complete.then(|| {
            let last = self.session.reader().event_log(last_response);
            last.unwrap_or_default()
        })
    }

    /// Updates the plot of the named chart, if this system has that chart and it is not a sweep.
    pub(crate) fn update_plot(&mut self, name: Option<&str>, reveal: bool) {
        let mut charts = systems::charts_of(self.scenario.spec.name).iter();
        let Some(chart) = charts.find(|chart| Some(chart.name) == name) else {
            self.plot = None;
            return;
        };
        let pick = Pick { node: None, reveal };
        let key = (chart.name, self.present.progress(), pick);
        if self.plot.as_ref().is_some_and(|(cached, _)| *cached == key) {
            return;
        }
        let reader = self.session.reader();
        let plot = match chart.plot {
            Source::Run(plot) => Some(reader.with_world(plot)),
            Source::Picked(plot) => Some(reader.with_world(|world| plot(world, pick))),
            _ => None,
        };
        self.plot = plot.map(|plot| (key, Rc::new(plot)));
    }

    /// Draws its space-time diagram, with the time axis of the first run's.
    pub fn diagram(&mut self, ui: &Ui, now: Time, size: (f32, f32)) -> Scene {
        let reader = self.session.reader();
        self.marks.update(&reader);
        let nodes = self.present.actors.len();
        self.marks
            .update_timestamps(nodes, ui.shows_timestamps(self.scenario.spec));
        reader.event_log(|event_log| {
            let sources = Sources {
                present: &self.present,
                event_log,
                ghost: None,
                now,
                marks: &self.marks,
                timestamps: self.marks.timestamps.as_ref(),
                scenario: &self.scenario,
                diverged_at: Time::ZERO,
                focus: self.focus,
                viewpoint: None,
                hides_faults: false,
                hides_future: ui.hides_future(),
                exhibits: &ui.exhibits()[1],
            };
            spacetime(&sources, ui.bottom.window, size)
        })
    }

    /// The view model of this run.
    pub(crate) fn view(&self) -> ComparisonRun {
        ComparisonRun {
            title: match &self.origin {
                Origin::Variation(Variation::System(_)) => short_title(self.scenario.spec).into(),
                Origin::Variation(variation) => title(&self.main_scenario, variation),
                Origin::Lesson(_, label) => label.to_string(),
            },
            plot: self.plot.as_ref().map(|(_, plot)| Rc::clone(plot)),
            present: Rc::clone(&self.present),
            scenario: Rc::clone(&self.scenario),
            omitted: Rc::clone(&self.omitted),
            adapted: Rc::clone(&self.adapted),
            reader: self.session.reader(),
            final_hash: self.session.final_hash(),
        }
    }
}

/// The actions that `after` appends to `before`, if nothing else differs and all lie in the future.
fn appended_actions(before: &Scenario, after: &Scenario, now: Time) -> Option<Vec<FaultInjection>> {
    let new = after.script.strip_prefix(before.script.as_slice())?;
    let same = Scenario {
        script: before.script.clone(),
        ..after.clone()
    };
    let only_appends = same == *before && new.iter().all(|action| action.at > now);
    only_appends.then(|| new.to_vec())
}

/// The comparison run that a preset opens by default, if any.
pub(crate) fn paired_variation(preset: Option<&Preset>) -> Option<Variation> {
    Some(Variation::System(paired_with(preset?.name)?.into()))
}

impl State {
    /// After another run is opened, opens or closes the comparison that its preset defines.
    pub(crate) fn apply_preset_comparison(&mut self) {
        let previous = paired_variation(self.view.preset);
        let chosen = self.ui.comparison.take().filter(|_| previous.is_none());
        self.ui.comparison = paired_variation(self.track.preset).or(chosen);
    }

    /// Brings the comparison run to the main run's time.
    pub(crate) fn sync_comparison(&mut self) {
        if self.ui.study.is_some() || self.ui.mode.hides_faults {
            self.ui.comparison = None;
        }
        let Some(origin) = self.origin() else {
            self.comparison = None;
            return;
        };
        let first = &self.track.scenario;
        let existing = self.comparison.take();
        if let Origin::Variation(variation @ Variation::System(name)) = &origin
            && let Some(absent) = systems::absent(name)
        {
            self.ui.comparison = None;
            return self.load_then(absent, UiAction::Compare(Some(variation.clone())).into());
        }
        let next = match existing.filter(|comparison| comparison.origin == origin) {
            Some(comparison) => comparison.follow_edit(first),
            None => Comparison::open(first, &origin),
        };
        match next {
            Ok(mut comparison) => {
                comparison.advance_to(
                    self.target_time(&comparison),
                    self.flash_span(),
                    &self.deadline(SLICE_MS),
                );
                let study = self.ui.study.as_ref();
                let event = study.and_then(|study| study.runs.highlighted);
                let flights = &comparison.present.flights;
                let focus = |run: &EventLog| Focus::of(event.map(Target::Event), run, flights);
                comparison.focus = comparison.session.reader().event_log(focus);
                self.comparison = Some(comparison);
            }
            Err(problem) => {
                self.ui.comparison = None;
                self.show_problem(&problem);
            }
        }
    }

    fn origin(&self) -> Option<Origin> {
        match &self.ui.study {
            Some(study) => {
                let label = Rc::clone(&study.runs.labels[1]);
                Some(Origin::Lesson(self.ui.second_run()?.clone(), label))
            }
            None => self.ui.comparison.clone().map(Origin::Variation),
        }
    }

    /// The time to advance the comparison run to: the main run's time or, once the main run has
    /// ended or only repeats itself, that of the comparison run's last response.
    fn target_time(&self, comparison: &Comparison) -> Time {
        let now = self.track.session.now();
        let is_steady = self.track.steady_since().is_some_and(|since| now >= since);
        let is_over =
            self.track.session.due().is_none() || is_steady && comparison.scenario.clients() > 0;
        match !is_over || self.ui.study.is_some() {
            true => now,
            false => comparison
                .last_response_time()
                .map_or(comparison.scenario.until, |last| last.max(now)),
        }
    }

    /// Whether the comparison run has yet to catch up.
    pub(crate) fn comparison_lags(&self) -> bool {
        let wanted = self.ui.comparison.is_some() || self.ui.second_run().is_some();
        match &self.comparison {
            Some(comparison) => !wanted || comparison.lags(self.target_time(comparison)),
            None => wanted && self.loading.can_compare,
        }
    }
}
