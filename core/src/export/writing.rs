//! A run written as a file while it is computed: piece by piece, so that whoever waits for it can
//! be told how far it is, and can give it up.

pub(super) mod arrows;
pub(super) mod lines;
pub(super) mod metrics;
pub(super) mod names;
pub(super) mod signs;

use super::{Format, Stretch, Way, export};
use crate::engine::base::problem::Problem;
use crate::engine::base::time::Time;
use crate::engine::scenario::Scenario;
use crate::engine::world::{World, open};
use lines::Lines;

/// No more steps of a run are taken at once than their events can be held.
const MOST_STEPS: u64 = 1 << 12;
const MOST_HELD: usize = 1 << 20;

/// A file of a run that is being written.
pub struct Writing {
    world: Box<dyn World>,
    format: &'static Format,
    stretch: Stretch,
    lines: Lines,
}

/// What came of a while of writing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Piece {
    /// The next part of the text; more is to come.
    More(String),
    /// The last part of it, and what stands before all others.
    Last(String, String),
}

impl Writing {
    /// Begins to write a stretch of a run.
    ///
    /// # Errors
    /// Refuses a stretch that ends before it begins.
    pub fn new(
        scenario: &Scenario,
        format: &'static Format,
        stretch: Stretch,
    ) -> Result<Self, Problem> {
        stretch.check()?;
        let mut world = open(scenario);
        world.record(true);
        if let Way::Lines(..) = format.write {
            // What is written need not be remembered.
            world.remember(MOST_HELD);
        }
        Ok(Self {
            world,
            format,
            stretch,
            lines: Lines::new(format, scenario),
        })
    }

    /// Goes on for so many steps of the run, or fewer.
    ///
    /// # Errors
    /// Refuses what the format cannot hold.
    pub fn go_on(&mut self, steps: u64) -> Result<Piece, Problem> {
        let over = self.world.run_until(self.stretch.to, steps.min(MOST_STEPS));
        let Way::Lines(head, _) = self.format.write else {
            return Ok(match over && self.ends(steps) {
                true => Piece::Last(self.whole()?, String::new()),
                false => Piece::More(String::new()),
            });
        };
        let lines = self.lines.more(self.world.as_ref(), self.stretch);
        Ok(match over {
            true => Piece::Last(lines, head(self.world.as_ref())),
            false => Piece::More(lines),
        })
    }

    /// Goes on to the end, without a record: what is written of a stretch bears the name of the whole run.
    fn ends(&mut self, steps: u64) -> bool {
        self.world.record(false);
        self.world.run_until(Time::NEVER, steps)
    }

    /// How much of the stretch is done, from 0 to 1.
    #[must_use]
    pub fn part(&self) -> f64 {
        let end = self.stretch.to.min(self.world.scenario().until);
        (self.world.now().ms() / end.ms().max(f64::MIN_POSITIVE)).min(1.0)
    }

    /// How many events the run had so far.
    #[must_use]
    pub fn events(&self) -> u64 {
        self.world.events()
    }

    fn whole(&self) -> Result<String, Problem> {
        export(self.format, self.world.as_ref(), self.stretch)
    }
}
