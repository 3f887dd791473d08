//! Draws the headline at the top of the stage: a title or an alert at the left, and live metrics at
//! the right.
//!
//! The line is often too short for everything. An alert gets its room first, then as many metrics
//! as fit, and a plain title only what is left.

use super::pen::Pen;
use super::stage_view::StageView;
use super::{Align, Ink, Scene};
use crate::geometry::at;
use quorumscope_engine::drawing::stage::{Text, Tone};
use quorumscope_engine::t;
use quorumscope_session::present::Present;

/// The height of the headline.
pub(super) const HEIGHT: f32 = 20.0;
const CENTRE_Y: f32 = 12.0;
const MARGIN: f32 = 10.0;
/// The minimum gap between metrics, and the gap between a label and its value.
const METRIC_GAP: f32 = 12.0;
const VALUE_GAP: f32 = 4.0;
/// The text that systems write for a metric that has no value yet.
const NO_VALUE: &str = "–";
const VALUE: Pen = Pen {
    ink: Ink::Ink,
    ..Pen::TAG
};

/// Draws the headline. From one node's viewpoint, there are no metrics, alerts or notes. A figure
/// omits a plain title, and any metric that has no value yet.
pub(super) fn draw(scene: &mut Scene, present: &Present, width: f32, view: &StageView<'_>) {
    let is_observer = view.viewpoint.is_none();
    let headline = &present.board.headline;
    let notes = if is_observer {
        present.notes()
    } else {
        String::new()
    };
    let is_violated = headline.title.tone == Tone::Bad;
    let (heading, is_urgent) = match &headline.alert {
        Some(alert) if is_observer => (alert.clone().toned(Tone::Bad).observed(), true),
        _ if is_violated || notes.is_empty() => (headline.title.clone(), is_violated),
        _ => (notes.into(), true),
    };
    // Space goes first to an alert or note, then to metrics, then to a plain title.
    let room = width - 2.0 * MARGIN;
    let urgent_text = Pen::NOTE
        .fit(&heading, room * 0.6)
        .or_else(|| Pen::NOTE.fit(&heading, room));
    let urgent_text = urgent_text.filter(|_| is_urgent);
    let reserved = urgent_text.map_or(0.0, |text| text.width + METRIC_GAP);
    let mut shown_metrics = Vec::new();
    let mut metrics_width = 0.0;
    for metric in headline.figures.iter().filter(|_| is_observer) {
        if view.is_figure && metric.value.full == NO_VALUE {
            continue;
        }
        let value = VALUE.measure(&metric.value, &metric.value.full);
        let label = Pen::NOTE.measure(&Text::default(), &metric.label);
        // Round up to 8 px, so that a changing value does not move its neighbours.
        let needed = label.width + VALUE_GAP + (value.width / 8.0).ceil() * 8.0;
        if reserved + metrics_width + needed > room {
            break;
        }
        shown_metrics.push((metrics_width + label.width, label, value));
        metrics_width += needed + METRIC_GAP;
    }
    // The metrics are aligned to the right, so their total width must be known before they are
    // drawn.
    for (offset, label, value) in shown_metrics {
        let x = width - MARGIN + METRIC_GAP - metrics_width + offset;
        label.draw(scene, at(x, CENTRE_Y), Align::End);
        value.draw(scene, at(x + VALUE_GAP, CENTRE_Y), Align::Start);
    }
    let fitted = Pen::NOTE.fit(&heading, room - metrics_width);
    // The page and an export already name the system, so a plain title is drawn only if it names a
    // variant.
    let names_variant = !view.is_figure && heading.full != t(present.spec.title);
    if let Some(heading) = fitted.filter(|_| is_urgent || names_variant) {
        heading.draw(scene, at(MARGIN, CENTRE_Y), Align::Start);
    }
}
