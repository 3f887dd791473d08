//! Defines what the model reads from the browser, and budgets the wall time of its work.
//!
//! The model reads through the `Environment` trait, which tests can replace, and writes only
//! through effects. Simulation and replays run in time slices, each of which ends at a `Deadline`.

use super::{BEFORE_PAINT_MS, Effect, SLICE_MS, State};
use std::rc::Rc;

/// The maximum wall time of a frame's background work while playback has a deadline, in
/// milliseconds.
const MAX_PUNCTUAL_SLICE_MS: f64 = 100.0;

/// The browser, or a test's substitute.
pub trait Environment {
    /// Returns the wall time, in milliseconds.
    fn now_ms(&self) -> f64;
    /// Returns the page's full URL.
    fn address(&self) -> String;
    /// Returns the state of the current [history entry](super::HistoryEntry), if the page has
    /// written one.
    fn entry_state(&self) -> Option<String>;
    /// Returns whether the page was loaded by Back or Forward, or as a restored or duplicated tab.
    fn is_loaded_from_history(&self) -> bool {
        false
    }
    /// Returns the value under `key` in local storage.
    fn stored(&self, key: &str) -> Option<String>;
    /// Returns whether the page is in a frame.
    fn is_framed(&self) -> bool;
    /// Returns the device's memory in gigabytes, if it is known.
    fn device_memory(&self) -> Option<f64>;
    /// Returns whether the user's system asks for reduced motion.
    fn prefers_reduced_motion(&self) -> bool;
    /// Returns the colour theme in use.
    fn theme(&self) -> quorumscope_scene::theme::Theme;
}

/// The end of a time slice, in wall time.
pub(super) struct Deadline(Rc<dyn Environment>, f64);

impl Deadline {
    pub(super) fn passed(&self) -> bool {
        self.0.now_ms() >= self.1
    }
}

impl State {
    /// Returns a deadline `ms` milliseconds from now.
    pub(super) fn deadline(&self, ms: f64) -> Deadline {
        Deadline(Rc::clone(&self.environment), self.environment.now_ms() + ms)
    }

    /// Returns the deadline that all background work of a frame shares. The time budget starts with
    /// the first call in the frame.
    pub(super) fn background_deadline(&self) -> Deadline {
        let budget_ms = match (self.paints_first, self.playback.is_playing()) {
            (true, _) => BEFORE_PAINT_MS,
            // Playback needs the replays to meet its deadline, so they get half of each frame, even
            // when frames are slow.
            (false, true) if self.playback.has_deadline() => {
                (self.playback.frame_ms() / 2.0).clamp(SLICE_MS, MAX_PUNCTUAL_SLICE_MS)
            }
            (false, true) => SLICE_MS,
            (false, false) => 2.0 * SLICE_MS,
        };
        let end = self
            .background_ends
            .get()
            .unwrap_or_else(|| self.deadline(budget_ms).1);
        self.background_ends.set(Some(end));
        Deadline(Rc::clone(&self.environment), end)
    }

    /// Returns the value under `key` in local storage, as it will be after the pending effects.
    pub(super) fn stored(&self, key: &str) -> Option<String> {
        let pending = self.effects.iter().rev().find_map(|effect| match effect {
            Effect::Store(written_key, value) if written_key == key => Some((*value).into()),
            _ => None,
        });
        pending.or_else(|| self.environment.stored(key))
    }

    /// Returns whether the page is in a frame.
    #[must_use]
    pub fn is_framed(&self) -> bool {
        self.environment.is_framed()
    }
}
