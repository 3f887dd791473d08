//! Exports a run incrementally, writing the file while the run is simulated.
//!
//! The caller advances a [`Writing`] a few steps at a time, so it can show progress or cancel.
//! Line-based formats return their text piece by piece, and other formats return it all at the end.
//! The submodules hold helpers that the formats share.

pub(super) mod arrows;
pub(super) mod lines;
pub(super) mod metrics;
pub(super) mod names;
pub(super) mod notes;
pub(super) mod signs;
pub(super) mod text;

use super::{Format, Size, Stretch, Way, export_at};
use lines::Lines;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};

/// The maximum number of steps per call, so that their events fit into the event log of `MAX_HELD`
/// events.
const MAX_STEPS: u64 = 1 << 12;
const MAX_HELD: usize = 1 << 20;

/// An export in progress.
pub struct Writing {
    world: Box<dyn World>,
    format: &'static Format,
    stretch: Stretch,
    lines: Lines,
    size: Option<Size>,
    warnings: Vec<String>,
}

/// The output of one call to [`Writing::go_on`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Piece {
    /// The next part of the text; more is to come.
    More(String),
    /// The last part of the text, and the header that goes before all parts.
    Last(String, String),
}

impl Writing {
    /// Starts the export of a time range of a run.
    ///
    /// # Errors
    /// Rejects a range that ends before it begins.
    pub fn new(
        scenario: &Scenario,
        format: &'static Format,
        stretch: Stretch,
    ) -> Result<Self, Problem> {
        stretch.check()?;
        let mut world = open(scenario);
        world.record(true);
        if let Way::Lines(..) = format.write {
            // Events that have been written can be evicted.
            world.set_event_limit(MAX_HELD);
        }
        Ok(Self {
            world,
            format,
            stretch,
            lines: Lines::new(format, scenario),
            size: None,
            warnings: Vec::new(),
        })
    }

    /// Fits a figure to a size; other formats ignore it.
    #[must_use]
    pub fn with_size(self, size: Option<Size>) -> Self {
        Self { size, ..self }
    }

    /// Returns the warnings about the file, once it is complete.
    #[must_use]
    pub fn warnings(&self) -> &[String] {
        &self.warnings
    }

    /// Advances the run by at most `steps` steps.
    ///
    /// # Errors
    /// Fails if the format cannot hold the time range.
    pub fn go_on(&mut self, steps: u64) -> Result<Piece, Problem> {
        let is_range_over = self.world.run_until(self.stretch.to, steps.min(MAX_STEPS));
        let Way::Lines(head, _) = self.format.write else {
            return Ok(if is_range_over && self.ends(steps) {
                Piece::Last(self.whole()?, String::new())
            } else {
                Piece::More(String::new())
            });
        };
        let lines = self.lines.more(self.world.as_ref(), self.stretch);
        Ok(if is_range_over {
            Piece::Last(lines, head(self.world.as_ref()))
        } else {
            Piece::More(lines)
        })
    }

    /// Continues the run without recording, and returns whether it has ended. The export of a range
    /// needs the whole run's hash.
    fn ends(&mut self, steps: u64) -> bool {
        self.world.record(false);
        self.world.run_until(Time::NEVER, steps)
    }

    /// Returns the progress through the time range, from 0 to 1.
    #[must_use]
    pub fn part(&self) -> f64 {
        let end = self.stretch.to.min(self.world.scenario().until);
        (self.world.now().ms() / end.ms().max(f64::MIN_POSITIVE)).min(1.0)
    }

    /// Returns the number of events that the run has had so far.
    #[must_use]
    pub fn events(&self) -> u64 {
        self.world.events()
    }

    fn whole(&mut self) -> Result<String, Problem> {
        let file = export_at(self.format, self.world.as_ref(), self.stretch, self.size);
        let file = file.map_err(|refusal| refusal.problem)?;
        self.warnings = file.warnings;
        Ok(file.text)
    }
}
