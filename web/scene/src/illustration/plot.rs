//! Draws an illustration's plot, which compares a curve measured in this run with its theoretical
//! prediction.

use super::IllustrationDrawing;
use crate::geometry::{Point, Rect, at, rect};
use crate::measure::{SMALL, width};
use crate::pen::Pen;
use crate::shapes::colour;
use crate::{Align, Ink, Scene, Seg};
use quorumscope_engine::drawing::illustration::PredictionPlot;
use quorumscope_engine::drawing::stage::{Hue, Text};
use quorumscope_engine::t;

const LINE: f32 = 15.0;
/// The minimum distance between two labels of the x axis.
const TICK_SPACING: f32 = 30.0;

/// Draws a measured curve in the colour `hue`, with a dot at its end. Without a hue, draws a dashed
/// prediction.
pub(super) fn curve(scene: &mut Scene, points: &[Point], hue: Option<Hue>) {
    let [first, others @ ..] = points else {
        return;
    };
    let mut segs = vec![Seg::Move(*first)];
    segs.extend(others.iter().map(|other| Seg::Line(*other)));
    if let Some(hue) = hue {
        let ink = Ink::Kind(colour(hue.0));
        scene.path(segs, None, Some((ink, 2.5)));
        scene.disc(*others.last().unwrap_or(first), 3.5, Some(ink), None);
    } else {
        scene.path(segs, None, Some((Ink::Muted, 1.25))).dashed();
    }
}

impl IllustrationDrawing<'_> {
    /// Draws the plot with its title, key and axes.
    pub(super) fn plot(&mut self, area: Rect, plot: &PredictionPlot) {
        let area = Rect::from_center(area.center(), (area.w, area.h.min(area.w + 70.0)));
        let title = at(area.center().x, area.y + 7.0);
        self.write(Pen::new(12.0, true, Ink::Ink), &plot.title, title, area.w);
        let top = self.plot_key(area, plot) + LINE;
        let left = area.x + width(&plot.max_y.to_string(), SMALL, false) + 5.0;
        let frame = rect(
            left,
            top,
            area.right() - left - 8.0,
            area.bottom() - top - 2.0 * LINE,
        );
        // The x axis spans at least five steps, even while the curves are shorter.
        let steps = plot.measured.len().max(plot.predicted.len()).max(6) - 1;
        let point = |step: usize, value: f32| {
            let level = (value / plot.max_y.max(1) as f32).min(1.0);
            at(
                frame.x + frame.w * step as f32 / steps as f32,
                frame.bottom() - frame.h * level,
            )
        };
        for value in [plot.max_y, 0, plot.max_y / 2] {
            let [start, end] = [0, steps].map(|step| point(step, value as f32));
            self.below.line(
                start,
                end,
                if value == 0 { Ink::Edge } else { Ink::Line },
                1.0,
            );
            self.axis_label(start.offset(-5.0, 0.0), &value.to_string(), Align::End);
        }
        // Label the x axis at the smallest round interval that keeps the labels apart.
        let is_sparse = |interval: &u32| *interval as f32 * frame.w >= TICK_SPACING * steps as f32;
        let interval = [1, 2, 5, 10, 20, 50, 100]
            .into_iter()
            .find(is_sparse)
            .unwrap_or(200);
        for (step, x) in (0..=steps)
            .zip(plot.first_x..)
            .filter(|tick| tick.1 % interval == 0)
        {
            let foot = point(step, 0.0);
            self.below.line(foot, foot.offset(0.0, 3.0), Ink::Edge, 1.0);
            self.axis_label(foot.offset(0.0, 11.0), &x.to_string(), Align::Middle);
        }
        self.axis_label(
            at(frame.center().x, area.bottom() - 5.0),
            &plot.x_label,
            Align::Middle,
        );
        for (values, hue) in [(&plot.predicted, None), (&plot.measured, Some(plot.hue))] {
            let points = values
                .iter()
                .enumerate()
                .map(|(step, value)| point(step, *value));
            curve(self.above, &Vec::from_iter(points), hue);
        }
        self.taken.push(area);
    }

    /// Draws the key of the two curves below the title, and returns the y coordinate of its last
    /// line. A plot without a prediction has no key.
    fn plot_key(&mut self, area: Rect, plot: &PredictionPlot) -> f32 {
        const SAMPLE: f32 = 24.0;
        let mut y = area.y + 7.0;
        if plot.predicted.is_empty() {
            return y;
        }
        let entries = [(t!("this run"), Some(plot.hue)), (t!("predicted"), None)];
        let entries = entries.map(|(name, hue)| (Pen::NOTE.measure(&Text::default(), name), hue));
        let total_width = entries[0].0.width + entries[1].0.width + 2.0 * SAMPLE + 12.0;
        // Starting beyond the right edge makes the first entry begin a new line.
        let mut x = f32::MAX;
        for (name, hue) in entries {
            if x + SAMPLE + name.width > area.right() {
                (x, y) = (area.x + (area.w - total_width).max(0.0) / 2.0, y + LINE);
            }
            curve(self.above, &[at(x, y), at(x + SAMPLE - 8.0, y)], hue);
            let anchor = at(x + SAMPLE, y);
            x += SAMPLE + name.width + 12.0;
            name.draw(self.above, anchor, Align::Start);
        }
        y
    }

    /// Writes a small label if its place is free.
    pub(super) fn axis_label(&mut self, anchor: Point, label: &str, align: Align) {
        if self.reserve(crate::measure::bounds(anchor, label, SMALL, false, align)) {
            Pen::NOTE
                .measure(&Text::default(), label)
                .draw(self.above, anchor, align);
        }
    }
}
