//! Draws *stays* as bars on the nodes' lines. A stay is a period that a node spends in a special
//! state, such as a critical section. Stays that overlap in time are red.

use super::sketch::Sketch;
use crate::geometry::rect;
use crate::{Ink, Scene};
use quorumscope_engine::analysis::stays::{Stay, find};
use quorumscope_engine::t;
use quorumscope_engine::trace::event_index;

/// The number of events searched before the window. Larger windows show no stays.
const SEARCH_RANGE: usize = 20_000;

/// Returns the stays in the window, up to the current time. Exercises show none, because the end of
/// a bar would reveal a crash.
pub(super) fn visible(sketch: &Sketch<'_>) -> Vec<Stay> {
    let sources = sketch.sources;
    let events = &sources.event_log.events;
    let window = sketch.window(sources.event_log);
    if !sources.shows_faults() || window.len() > SEARCH_RANGE {
        return Vec::new();
    }
    let end = window.end.min(event_index(events, sources.present.events));
    let events = &events[window.start.saturating_sub(SEARCH_RANGE).min(end)..end];
    let mut stays = find(events, sources.scenario, sources.now);
    stays.retain(|stay| sketch.grid.x(stay.times[1]) >= sketch.grid.left());
    stays
}

/// Returns the footnotes that explain the bars.
pub(super) fn legend(stays: &[Stay]) -> impl Iterator<Item = String> {
    let bar = (!stays.is_empty()).then(|| t!("bar: in the critical section").into());
    let overlaps = stays.iter().any(|stay| stay.overlaps);
    bar.into_iter()
        .chain(overlaps.then(|| t!("red: together with another node").into()))
}

/// Draws the bars, beneath the arrows.
pub(super) fn draw(scene: &mut Scene, sketch: &Sketch<'_>, stays: &[Stay]) {
    let grid = &sketch.grid;
    let height = (grid.lane_height() * 0.5).clamp(2.0, 10.0);
    for stay in stays {
        let [left, right] = stay
            .times
            .map(|time| grid.x(time).max(grid.left()).min(grid.size.0));
        let bar = rect(
            left,
            grid.y(stay.node) - height / 2.0,
            (right - left).max(2.0),
            height,
        );
        let ink = if stay.overlaps { Ink::Bad } else { Ink::Good };
        scene.rounded_rect(bar, 2.0, Some(ink), None).faded(0.55);
    }
}
