//! What the canvases last showed, which pointer input refers to.

use crate::geometry::{Point, at};
use crate::scene::Scene;
use crate::ui::{Picture, Target};

/// Converts a point to fractions of a chart's width and height.
type ChartAxes = Box<dyn Fn(Point) -> Option<(f64, f64)>>;

/// The painted scenes of the main run.
pub struct Pictures {
    /// The stage.
    pub stage: Scene,
    /// The space-time diagram.
    pub diagram: Scene,
    /// The diagram's width, in scene units.
    pub diagram_width: f32,
    /// The open chart.
    pub chart: Scene,
    /// Its axes. They are a closure, so that their code loads only with the charts.
    pub chart_axes: ChartAxes,
    /// The number of further frames for which the diagram is painted at half rate.
    throttled_frames: u8,
}

impl Default for Pictures {
    fn default() -> Self {
        Self {
            stage: Scene::default(),
            diagram: Scene::default(),
            diagram_width: 1.0,
            chart: Scene::default(),
            chart_axes: Box::new(|_| None),
            throttled_frames: 0,
        }
    }
}

impl Pictures {
    pub(super) fn chart_position(&self, x: f32, y: f32) -> Option<(f64, f64)> {
        (self.chart_axes)(at(x, y))
    }

    /// Records the milliseconds since the last frame. After a slow frame, the space-time diagram is
    /// painted at half rate for a second, since it moves much less than the messages on the stage.
    pub(super) fn record_frame_time(&mut self, elapsed: f64) {
        const LATE_MS: f64 = 25.0;
        self.throttled_frames = match elapsed > LATE_MS {
            true => 61 - self.throttled_frames % 2,
            false => self.throttled_frames.saturating_sub(1),
        };
    }

    /// Whether playback leaves the diagram out of this frame.
    pub const fn skips_diagram(&self) -> bool {
        self.throttled_frames % 2 == 1
    }

    /// The target at a point. If several overlap there, returns the one that follows `last`.
    pub(super) fn target_at(
        &self,
        picture: Picture,
        x: f32,
        y: f32,
        last: Option<Target>,
    ) -> Option<Target> {
        next_target(&self.hits(picture, x, y), last)
    }

    /// All targets under a point of a picture.
    pub(super) fn hits(&self, picture: Picture, x: f32, y: f32) -> Vec<Target> {
        let scene = match picture {
            Picture::Ring => &self.stage,
            Picture::Diagram => &self.diagram,
            Picture::Chart => &self.chart,
        };
        scene.hits(at(x, y))
    }
}

/// The target after `last`, so that repeated clicks cycle through overlapping ones.
pub(super) fn next_target(all: &[Target], last: Option<Target>) -> Option<Target> {
    let after = last.and_then(|last| all.iter().position(|target| *target == last));
    let next = after.map_or(0, |index| (index + 1) % all.len());
    all.get(next).copied()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn late_frames_halve_the_frame_rate_of_the_diagram() {
        let mut pictures = Pictures::default();
        let mut skipped = |ms: f64| {
            (0..100)
                .filter(|_| {
                    pictures.record_frame_time(ms);
                    pictures.skips_diagram()
                })
                .count()
        };
        assert_eq!([16.7, 40.0, 16.7, 16.7].map(&mut skipped), [0, 50, 30, 0]);
    }
}
