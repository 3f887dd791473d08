//! Computes the plot of the open chart, within a time limit for each frame.

use super::{Controller, Signal, State};
use crate::scene::chart;
use crate::ui::BottomPanel;
use quorumscope_core::analysis::chart::Source;
use quorumscope_core::analysis::chart::sweep::{Sweep, Sweeping};
use quorumscope_core::analysis::comparable::family;
use quorumscope_core::systems;
use std::rc::Rc;

/// Keeps the plots up to date.
pub struct Charts;

impl Controller for Charts {
    fn on(&self, state: &mut State, signal: Signal<'_>) {
        match signal {
            Signal::Refreshing => {
                update_plots(state);
                share_bins(state);
            }
            Signal::Painting if state.track.is_sweeping() => {
                let stop = state.background_deadline();
                if let Some((_, runs)) = &mut state.track.sweep {
                    runs.resume(&mut || !stop.passed());
                }
            }
            _ => {}
        }
    }
}

/// A chart that takes longer than this, in milliseconds, skips some updates during playback.
const SLOW_PLOT_MS: f64 = 10.0;
const PLOTS_SKIPPED: u8 = 10;

/// The chart that compares systems, which must be loaded for it.
const COST_CHART: &str = quorumscope_core::analysis::common_charts::COST.name;
const LATENCY_CHART: &str = quorumscope_core::analysis::common_charts::LATENCIES.name;

/// Continues a chart's background runs; restarts them if the scenario has changed.
fn plot_sweep(state: &mut State, name: &'static str, sweep: Sweep) {
    let (stop, track) = (state.background_deadline(), &mut state.track);
    let scenario = &track.scenario;
    let runs = track.sweep.as_mut().filter(|(chart, _)| *chart == name);
    if !runs.is_some_and(|(_, runs)| runs.follow(scenario)) {
        track.sweep = Some((name, Sweeping::new(sweep, scenario)));
    } else if track.plot.is_some() && !track.is_sweeping() {
        return;
    }
    track.plot_key = None;
    if let Some((_, runs)) = &mut track.sweep {
        runs.resume(&mut || !stop.passed());
        track.plot = Some(Rc::new(runs.plot()));
    }
}

/// Plots the open chart for each run whose state has changed.
fn update_plots(state: &mut State) {
    let open = state.ui.selection.viewpoint.is_none()
        && !state.ui.mode.hides_faults
        && !state.ui.withholds_chart();
    let charts = systems::charts_of(state.track.scenario.spec.name);
    let chart = match state.ui.bottom.panel {
        BottomPanel::Chart(index) if open => charts.get(usize::from(index)),
        _ => None,
    };
    if let Some(comparison) = &mut state.comparison {
        let both = chart.filter(|_| state.ui.place.study.is_some());
        comparison.update_plot(both.map(|chart| chart.name), state.ui.bottom.revealed);
    }
    if let Some((name, Source::Sweep(sweep))) = chart.map(|chart| (chart.name, chart.plot)) {
        if name == COST_CHART && state.track.sweep.as_ref().is_none_or(|it| it.0 != name) {
            state.fetch_in_background(match &family(state.track.scenario.spec.name)[..] {
                [] => systems::absent_deciders(),
                all => all.iter().filter_map(|it| systems::absent(it)).collect(),
            });
        }
        return plot_sweep(state, name, sweep);
    }
    if state.track.sweep.take().is_some() {
        state.track.plot = None;
    }
    let pick = state.ui.pick();
    let key = chart.map(|chart| (chart.name, state.track.present.progress(), pick));
    let cached = state.track.plot_key;
    // During playback, a slow chart is recomputed less often.
    let throttled = state.playback.is_playing()
        && state.track.plot_skips > 0
        && cached.map(|cached| (cached.0, cached.2)) == key.map(|key| (key.0, key.2));
    if key == cached || throttled {
        state.track.plot_skips = state.track.plot_skips.saturating_sub(1);
        return;
    }
    let stop = state.deadline(SLOW_PLOT_MS);
    let reader = state.track.session.reader();
    state.track.plot = match chart.map(|chart| chart.plot) {
        Some(Source::Run(plot)) => Some(Rc::new(reader.with_world(plot))),
        Some(Source::Picked(plot)) => Some(Rc::new(reader.with_world(|world| plot(world, pick)))),
        _ => None,
    };
    state.track.plot_key = key;
    state.track.plot_skips = if stop.passed() { PLOTS_SKIPPED } else { 0 };
}

/// Gives the latency histograms of two runs the same bins.
fn share_bins(state: &mut State) {
    let second = state.comparison.as_mut().and_then(|it| it.plot.as_mut());
    let (Some(first), Some(((LATENCY_CHART, ..), second))) = (&mut state.track.plot, second) else {
        return;
    };
    if let Some(merged) = chart::with_common_bins(first, second) {
        *first = Rc::new(merged);
    }
    if let Some(merged) = chart::with_common_bins(second, first) {
        *second = Rc::new(merged);
    }
}
