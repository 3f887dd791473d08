//! Detects repeated ring messages in bounded memory.
//!
//! A lap is one trip of a message around the ring, and carries a serial number from the node that
//! started it. Instead of keeping every lap, a node keeps a sliding window of the latest 64 serial
//! numbers for each starter and kind of message.

use crate::kinds::index::COORDINATOR;
use crate::message::Lap;

/// The recent serial numbers that have been seen. Bit i of `bits` stands for the number `latest` −
/// i.
#[derive(Clone, Copy, Debug, Default)]
struct Window {
    latest: u32,
    bits: u64,
}

/// The laps that have reached a node, by starter. Each starter has one window for its election
/// messages and one for its coordinator messages.
#[derive(Clone, Debug, Default)]
pub(super) struct SeenLaps(Vec<[Window; 2]>);

impl SeenLaps {
    /// Records a lap, and returns whether it is new. A lap that is older than the window counts as
    /// already seen.
    pub(super) fn insert(&mut self, lap: Lap) -> bool {
        let starter = lap.starter.index();
        if self.0.len() <= starter {
            self.0.resize(starter + 1, Default::default());
        }
        let window = &mut self.0[starter][usize::from(lap.kind == COORDINATOR)];
        // Slide the window forward, so that bit 0 stands for the new serial number.
        if lap.serial > window.latest {
            window.bits = window.bits.unbounded_shl(lap.serial - window.latest);
            window.latest = lap.serial;
        }
        // For a lap older than the window, the shift yields 0, so the lap is not new.
        let bit = 1u64.unbounded_shl(window.latest - lap.serial);
        let is_new = bit & !window.bits != 0;
        window.bits |= bit;
        is_new
    }
}
