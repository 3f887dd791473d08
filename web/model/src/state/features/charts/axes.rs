//! Computes fixed axes for the chart of a figure.
//!
//! If the axes grew with the run, every frame would look the same. The run is therefore replayed in
//! the background up to the instant at which the figure rests, and the chart keeps the axes of that
//! final plot.

use crate::edit::setup::Field;
use crate::state::State;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::chart::{Chart, ChartShape, ChartSource, Pick, Plot};
use quorumscope_engine::replay::slices::{Sliced, advance, pause};
use quorumscope_engine::scenario::Scenario;
use quorumscope_session::session::Session;
use std::rc::Rc;
use std::task::Poll;

/// The plot whose axes a figure's chart keeps, and the work of computing it.
#[derive(Default)]
pub(super) struct FixedAxes {
    pub(super) plot: Option<Rc<Plot>>,
    /// The runs and the resting instant for which the axes are computed.
    source: Option<(Vec<Rc<Scenario>>, Time)>,
    pub(super) work: Option<Sliced<'static, Option<Plot>>>,
}

/// Recomputes the axes when a figure has another run. The old axes stay until the new ones are
/// ready.
pub(super) fn follow(state: &mut State, chart: Option<&'static Chart>) {
    let figure = state.track.features.figure.shown();
    let instant = figure.as_ref().and_then(|figure| figure.current());
    let (Some(figure), Some(instant), Some(chart)) = (&figure, instant, chart) else {
        return;
    };
    let deadline = state.background_deadline();
    let source = (runs(state), instant.at);
    let axes = &mut state.track.features.chart.axes;
    let is_known = |(known_runs, rest): &(Vec<Rc<Scenario>>, Time)| {
        *rest == source.1
            && known_runs
                .iter()
                .map(Rc::as_ptr)
                .eq(source.0.iter().map(Rc::as_ptr))
    };
    if !axes.source.as_ref().is_some_and(is_known) {
        axes.source = Some(source.clone());
        let ranges = figure.ranges.clone();
        let (runs, rest) = source;
        axes.work = Some(Box::pin(async move {
            widest(chart, &runs, rest, &ranges).await
        }));
    }
    while let Some(work) = &mut axes.work {
        match advance(work) {
            Poll::Ready(plot) => (axes.plot, axes.work) = (plot.map(Rc::new), None),
            Poll::Pending if deadline.passed() => break,
            Poll::Pending => {}
        }
    }
}

/// Computes the axes for a still image, whose page has no figure of its own.
pub(crate) async fn fix(state: &mut State, rest: Time, ranges: &[(Field, [u32; 2])]) {
    if let Some(chart) = super::shown_chart(state) {
        let plot = widest(chart, &runs(state), rest, ranges).await;
        state.track.features.chart.axes.plot = plot.map(Rc::new);
    }
}

/// Returns a figure's run, followed by its twin (the second run) if it has one.
fn runs(state: &State) -> Vec<Rc<Scenario>> {
    let twin = state.compared.second().map(|twin| &twin.scenario);
    let scenarios = std::iter::once(&state.track.scenario).chain(twin);
    scenarios.cloned().collect()
}

/// Returns a plot whose axes fit all of `runs` at the instant `rest`.
///
/// If the figure's only range belongs to a number in the script, the axes also fit the first run at
/// the top of that range. The slider then changes the curves and not the axes.
async fn widest(
    chart: &Chart,
    runs: &[Rc<Scenario>],
    rest: Time,
    ranges: &[(Field, [u32; 2])],
) -> Option<Plot> {
    let (first, twins) = runs.split_first()?;
    let at_top_of_range = match *ranges {
        [(Field::Script(field), [_, top])] => Some(Rc::new(field.with(first, top.into()))),
        _ => None,
    };
    // A chart can read only the runs of its own system.
    if twins.iter().any(|twin| twin.spec.name != first.spec.name) {
        return None;
    }
    let mut plot = plot_at(chart, first, rest).await?;
    for run in twins.iter().chain(&at_top_of_range) {
        match (&mut plot.shape, plot_at(chart, run, rest).await?.shape) {
            (ChartShape::Curves(combined), ChartShape::Curves(other)) => {
                combined.curves.extend(other.curves);
            }
            (ChartShape::Bars(combined), ChartShape::Bars(other)) => {
                combined.rows.extend(other.rows);
            }
            _ => {}
        }
    }
    Some(plot)
}

/// Replays a run up to `at` and plots the chart there. Returns `None` for a chart of many runs.
async fn plot_at(chart: &Chart, run: &Scenario, at: Time) -> Option<Plot> {
    if let ChartSource::Sweep(_) = chart.plot {
        return None;
    }
    let mut session = Session::open(run);
    session.seek(at);
    while session.busy() {
        // The callback is true only once, so the seek does a single batch of work between pauses.
        let mut is_first = true;
        session.continue_move(&mut || std::mem::take(&mut is_first));
        pause().await;
    }
    super::plot(chart, &session.reader(), Pick::default())
}
