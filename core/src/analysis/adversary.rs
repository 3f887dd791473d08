//! Whether a traitor that is played by hand can still win: all that it could say is tried.
//!
//! Each choice is made in a run of its own, from an instant that is kept, so nothing here knows
//! more of a system than its name for the choices that are worth trying.

use crate::engine::world::{Snapshot, World};

/// More ways than this are not tried.
const MOST: u64 = 100_000;

/// A message that was held back, and what of its choices is still to be tried.
struct Fork {
    before: Snapshot,
    choices: Vec<&'static str>,
    next: usize,
}

/// All that traitors who wait to be told could say, as far as it is tried.
pub struct AdversarySearch {
    world: Box<dyn World>,
    /// The choices that are worth trying.
    worth: &'static [&'static str],
    /// The promises that were broken as it began.
    broken: usize,
    forks: Vec<Fork>,
    so_far: SearchOutcome,
}

/// What came of it so far.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct SearchOutcome {
    /// How many ways were tried to the end.
    pub tried: u64,
    /// In how many of them a promise breaks.
    pub won: u64,
    /// How much of all is tried, from 0 to 1.
    pub part: f64,
    /// Whether it goes no further; with less than all of it tried there are too many ways.
    pub over: bool,
}

impl AdversarySearch {
    /// From the present of a run on, if somebody waits there, and can be tried out.
    #[must_use]
    pub fn new(world: &dyn World) -> Option<Self> {
        let scenario = world.scenario();
        let worth = (scenario.spec.tries)(&scenario.settings, &scenario.cast);
        if worth.is_empty() || world.awaited().is_empty() {
            return None;
        }
        let mut world = world.fork(Vec::new())?;
        world.record(false);
        Some(Self {
            broken: broken(&*world),
            world,
            worth,
            forks: Vec::new(),
            so_far: SearchOutcome::default(),
        })
    }

    /// What came of it so far.
    #[must_use]
    pub const fn so_far(&self) -> SearchOutcome {
        self.so_far
    }

    /// Tries on, until all is tried or `more` says that there is no more time.
    pub fn go_on(&mut self, more: &mut dyn FnMut() -> bool) {
        while !self.so_far.over {
            self.finish();
            self.back();
            if !more() {
                return;
            }
        }
    }

    /// Makes the first choice at each message, to the end of the run.
    fn finish(&mut self) {
        loop {
            if self.world.awaited().is_empty() {
                if self.world.step() {
                    continue;
                }
                break;
            }
            let choices = self.choices();
            let before = self.world.save();
            self.world.answer(choices[0]);
            self.forks.push(Fork {
                before,
                choices,
                next: 1,
            });
        }
        self.so_far.tried += 1;
        self.so_far.won += u64::from(broken(&*self.world) > self.broken);
    }

    /// What the first message that is held back could be that is worth trying.
    fn choices(&self) -> Vec<&'static str> {
        let mut choices = self.world.awaited().swap_remove(0).choices;
        choices.retain(|choice| self.worth.contains(choice));
        if choices.is_empty() {
            choices.push("genuine");
        }
        choices
    }

    /// Goes back to the last message at which there is something else to say.
    fn back(&mut self) {
        while self
            .forks
            .last()
            .is_some_and(|fork| fork.next == fork.choices.len())
        {
            self.forks.pop();
        }
        self.so_far.part = self.part();
        let Some(fork) = self.forks.last_mut() else {
            self.so_far.over = true;
            return;
        };
        self.so_far.over = self.so_far.tried >= MOST;
        self.world.load(&fork.before);
        self.world.answer(fork.choices[fork.next]);
        fork.next += 1;
    }

    /// How much of all ways lies behind the present one.
    fn part(&self) -> f64 {
        if self.forks.is_empty() {
            return 1.0;
        }
        let (mut part, mut each) = (0.0, 1.0);
        for (depth, fork) in self.forks.iter().enumerate() {
            each /= fork.choices.len() as f64;
            let last = depth + 1 == self.forks.len();
            let behind = if last { fork.next } else { fork.next - 1 };
            part += each * behind as f64;
        }
        part
    }
}

/// How many promises are broken.
fn broken(world: &dyn World) -> usize {
    let standings = world.properties().iter();
    standings.filter(|standing| !standing.holds()).count()
}
