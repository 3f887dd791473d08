//! Computes the plot of the open chart, within a time limit for each frame.
//!
//! A chart is drawn either from the run on the stage, or from a sweep of many runs that execute in
//! the background. Each plot is stored together with the input from which it was computed, so that
//! neither outlasts the other.
//!
//! The same chart is also plotted for a lesson's second run or a figure's *twin*, which is the run
//! shown beside the main one.

pub(crate) mod axes;

use crate::action::{Action, Edit, UiAction};
use crate::edit::setup::Field;
use crate::edit::sliders::Move;
use crate::state::{Controller, Signal, State};
use crate::ui::BottomPanel;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::chart::sweep::Sweep;
use quorumscope_engine::declarations::chart::{Chart, ChartShape, ChartSource, Pick, Plot};
use quorumscope_engine::declarations::common_charts::{COST, LATENCIES};
use quorumscope_engine::declarations::comparable::family;
use quorumscope_engine::declarations::demo::curve;
use quorumscope_engine::registry;
use quorumscope_exploration::chart::Sweeping;
use quorumscope_scene::chart::with_common_bins;
use quorumscope_session::present::RunReader;
use quorumscope_session::visibility::Fact;
use quorumscope_systems as systems;
use std::rc::Rc;

/// A chart that takes longer than this to plot, in milliseconds, skips some updates during
/// playback.
const SLOW_PLOT_MS: f64 = 10.0;
const PLOTS_SKIPPED: u8 = 10;

/// The name of the chart that compares systems. Those systems must be loaded for it.
const COST_CHART: &str = COST.name;
const LATENCY_CHART: &str = LATENCIES.name;

/// The open chart of one run. Empty while no chart is shown.
#[derive(Default)]
pub(crate) struct OpenChart {
    plotted: Option<Plotted>,
    axes: axes::FixedAxes,
}

/// A plot, with the name of its chart and its input.
struct Plotted {
    name: &'static str,
    plot: Rc<Plot>,
    input: Input,
}

/// What a plot was computed from.
enum Input {
    /// The run on the stage.
    Run {
        progress: u64,
        pick: Pick,
        /// The number of updates that a slow chart will still skip.
        skips: u8,
    },
    /// Many runs in the background.
    Sweep(Box<Sweeping>),
}

impl OpenChart {
    pub(crate) fn plot(&self) -> Option<Rc<Plot>> {
        self.plotted
            .as_ref()
            .map(|plotted| Rc::clone(&plotted.plot))
    }

    /// Returns whether the chart is waiting for its background runs.
    pub(super) fn is_sweeping(&self) -> bool {
        matches!(self.plotted.as_ref().map(|plotted| &plotted.input), Some(Input::Sweep(runs)) if !runs.is_shown())
    }

    /// Returns the plot whose axes a figure keeps.
    pub(crate) fn fixed_axes(&self) -> Option<&Plot> {
        self.axes.plot.as_deref()
    }

    /// Returns whether the axes of a figure are still being computed.
    pub(super) const fn lacks_axes(&self) -> bool {
        self.axes.work.is_some()
    }

    /// Drops the plot of a single run. A sweep is kept, because it decides by itself which changes
    /// affect it.
    pub(super) fn on_run_changed(&mut self) {
        self.plotted
            .take_if(|plotted| matches!(plotted.input, Input::Run { .. }));
    }

    /// Plots a chart of one run, unless the plot is up to date or `may_skip` lets a slow chart skip
    /// this update.
    fn plot_run(
        &mut self,
        chart: &Chart,
        run: &PlottedRun,
        may_skip: bool,
        was_slow: &dyn Fn() -> bool,
    ) {
        // Keep the old plot if it shows the same chart and pick, and is either current or may still
        // skip an update.
        if let Some(old) = &mut self.plotted
            && let Input::Run {
                progress,
                pick,
                skips,
            } = &mut old.input
            && (old.name, *pick) == (chart.name, run.pick)
            && (*progress == run.progress || may_skip && *skips > 0)
        {
            *skips = skips.saturating_sub(1);
            return;
        }
        self.plotted = plot(chart, &run.reader, run.pick).map(|plot| Plotted {
            name: chart.name,
            plot: Rc::new(plot),
            input: Input::Run {
                progress: run.progress,
                pick: run.pick,
                skips: if was_slow() { PLOTS_SKIPPED } else { 0 },
            },
        });
    }
}

/// Computes the plot of a chart of one run. Returns `None` for a chart of many runs.
fn plot(chart: &Chart, reader: &RunReader, pick: Pick) -> Option<Plot> {
    match chart.plot {
        ChartSource::Run(plot) => Some(reader.with_world(plot)),
        ChartSource::Picked(plot) => Some(reader.with_world(|world| plot(world, pick))),
        _ => None,
    }
}

/// Returns the plot with which the open chart shares its axes: a figure's widest plot, or otherwise
/// the plot of the second run.
#[must_use]
pub fn axes_partner(state: &State) -> Option<Rc<Plot>> {
    let second = || state.view.comparison.as_ref()?.plot.clone();
    state.track.features.chart.axes.plot.clone().or_else(second)
}

/// A run to be plotted.
struct PlottedRun {
    reader: RunReader,
    progress: u64,
    pick: Pick,
}

/// The controller that keeps the plots up to date.
pub struct Charts;

impl Controller for Charts {
    fn on(&self, state: &mut State, signal: Signal<'_>) {
        match signal {
            Signal::Refreshing => {
                let chart = shown_chart(state);
                plot_main_run(state, chart);
                plot_second_run(state, chart);
                axes::follow(state, chart);
            }
            Signal::Painting if state.track.features.chart.is_sweeping() => {
                let stop = state.background_deadline();
                if let Some(plotted) = &mut state.track.features.chart.plotted
                    && let Input::Sweep(runs) = &mut plotted.input
                {
                    runs.resume(&mut || !stop.passed());
                }
            }
            Signal::ChartPressed => {
                if let Some(edit) = move_to_point(state) {
                    state.dispatch(Action::Edit(edit));
                    state.dispatch(UiAction::LeaveField.into());
                }
            }
            _ => {}
        }
    }
}

/// Returns the edit that moves a slider to the point of its curve nearest to the cursor. Returns
/// `None` if the slider is already there or may not move.
fn move_to_point(state: &State) -> Option<Edit> {
    let may_edit =
        state.shows_main_settings() && !state.ui.mode.locked && state.ui.place.study.is_none();
    // Only the chart of a slider's curve can move the slider.
    shown_chart(state).filter(|chart| may_edit && chart.name == curve::NAME)?;
    let plot = state.track.features.chart.plot()?;
    let scenario = &state.track.scenario;
    let slider = curve::slider(scenario, state.edits.last_slider);
    let (cursor_x, cursor_y) = state.ui.bottom.cursor?;
    let nearest = match &plot.shape {
        ChartShape::Curves(shape) => shape.nearest_run(cursor_x),
        ChartShape::Bars(shape) => {
            let row = (cursor_y * shape.rows.len() as f64) as usize;
            slider.values.get(row).copied().map(f64::from)
        }
        _ => None,
    };
    let value = nearest.filter(|_| nearest != slider.value(scenario))? as u16;
    Some(match Field::named(scenario.spec, slider.name)? {
        Field::Count(role) if role == scenario.spec.main_role() => {
            Edit::moving(slider.name, Move::Size(value))
        }
        Field::Latency => Edit::moving(slider.name, Move::Latency(Span::from_ms(value.into()))),
        _ => Edit::of_field(
            slider.name.into(),
            Box::new(move |run| slider.with(run, value)),
        ),
    })
}

/// Returns the chart below the stage, if one is open and may be shown.
fn shown_chart(State { ui, track, .. }: &State) -> Option<&'static Chart> {
    let charts = registry::system(track.scenario.spec.name).charts();
    match ui.bottom.panel {
        BottomPanel::Chart(index) if ui.allows(Fact::Chart) => {
            charts.get(usize::from(index)).copied()
        }
        _ => None,
    }
}

/// Updates the plot of the main run, or drops it if no chart is shown.
fn plot_main_run(state: &mut State, chart: Option<&Chart>) {
    let Some(chart) = chart else {
        state.track.features.chart = OpenChart::default();
        return;
    };
    if let ChartSource::Sweep(sweep) = chart.plot {
        // Each slider's curve counts as a chart of its own.
        if chart.name == curve::NAME {
            let index = state.edits.last_slider;
            return plot_sweep(
                state,
                curve::slider(&state.track.scenario, index).name,
                curve::SWEEPS[index],
            );
        }
        return plot_sweep(state, chart.name, sweep);
    }
    let stop = state.deadline(SLOW_PLOT_MS);
    let track = &mut state.track;
    let run = PlottedRun {
        reader: track.session.reader(),
        progress: track.present.progress(),
        pick: state.ui.pick(),
    };
    let open_chart = &mut track.features.chart;
    open_chart.plot_run(chart, &run, state.playback.is_playing(), &|| stop.passed());
}

/// Continues a chart's background runs, and restarts them if the scenario has changed.
fn plot_sweep(state: &mut State, name: &'static str, sweep: Sweep) {
    let deadline = state.background_deadline();
    let scenario = Rc::clone(&state.track.scenario);
    let old = state
        .track
        .features
        .chart
        .plotted
        .as_mut()
        .filter(|plotted| plotted.name == name);
    let is_new = old.is_none();
    // Continue the existing sweep if it still applies to the scenario.
    if let Some(old) = old
        && let Input::Sweep(runs) = &mut old.input
        && runs.follow(&scenario)
    {
        if !runs.is_shown() {
            runs.resume(&mut || !deadline.passed());
            old.plot = Rc::new(runs.plot());
        }
        return;
    }
    if is_new && name == COST_CHART {
        state.fetch_in_background(match &family(scenario.spec.name)[..] {
            [] => systems::absent_deciders(),
            relatives => relatives
                .iter()
                .filter_map(|system| registry::system(system).missing_to_run())
                .collect(),
        });
    }
    // Otherwise start a new sweep, which adopts what it can from the earlier sweep of the same
    // chart.
    let mut runs = Sweeping::new(sweep, &scenario);
    if let Some(old) = &state.track.features.chart.plotted
        && let Input::Sweep(earlier) = &old.input
        && old.name == name
    {
        runs.adopt(earlier);
    }
    let is_curve = shown_chart(state).is_some_and(|chart| chart.name == curve::NAME);
    let mut runs = Box::new(if is_curve {
        runs.extending_limits()
    } else {
        runs
    });
    runs.resume(&mut || !deadline.passed());
    state.track.features.chart.plotted = Some(Plotted {
        name,
        plot: Rc::new(runs.plot()),
        input: Input::Sweep(runs),
    });
}

/// Plots the same chart for a lesson's second run or a twin, if its system has that chart.
fn plot_second_run(state: &mut State, chart: Option<&Chart>) {
    let is_drawn = state.ui.place.study.is_some() || state.has_twin();
    let Some(second) = state.compared.second_mut() else {
        return;
    };
    let mut charts = registry::system(second.scenario.spec.name).charts().iter();
    let chart = chart.and_then(|main_chart| charts.find(|chart| chart.name == main_chart.name));
    let Some(chart) = chart.filter(|_| is_drawn) else {
        second.chart = OpenChart::default();
        return;
    };
    let run = PlottedRun {
        reader: second.session.reader(),
        progress: second.present.progress(),
        pick: Pick {
            node: None,
            ..state.ui.pick()
        },
    };
    second.chart.plot_run(chart, &run, false, &|| false);
    // Two histograms can be compared only if they have the same bins.
    if chart.name == LATENCY_CHART
        && let (Some(first), Some(second)) = (
            &mut state.track.features.chart.plotted,
            &mut second.chart.plotted,
        )
    {
        if let Some(merged) = with_common_bins(&first.plot, &second.plot) {
            first.plot = Rc::new(merged);
        }
        if let Some(merged) = with_common_bins(&second.plot, &first.plot) {
            second.plot = Rc::new(merged);
        }
    }
}
