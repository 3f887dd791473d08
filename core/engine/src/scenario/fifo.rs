//! The field `fifo`, which says whether every channel delivers its messages in the order of
//! sending.

use super::Scenario;

impl Scenario {
    /// Returns whether channels are FIFO.
    #[must_use]
    pub fn is_fifo(&self) -> bool {
        self.fifo.unwrap_or_else(|| self.is_fifo_by_default())
    }

    /// Returns whether channels are FIFO by default, for this system and these settings.
    #[must_use]
    pub fn is_fifo_by_default(&self) -> bool {
        (self.spec.fifo)(&self.settings)
    }

    /// Turns FIFO channels on or off.
    pub fn set_fifo(&mut self, on: bool) {
        self.fifo = (on != self.is_fifo_by_default()).then_some(on);
    }
}
