//! The field `fifo`: whether every channel delivers its messages in the order of sending.

use super::Scenario;

impl Scenario {
    /// Whether channels are FIFO.
    #[must_use]
    pub fn is_fifo(&self) -> bool {
        self.fifo.unwrap_or_else(|| self.is_fifo_by_default())
    }

    /// Whether channels are FIFO in this system, with these settings, if `fifo` is left out.
    #[must_use]
    pub fn is_fifo_by_default(&self) -> bool {
        (self.spec.fifo)(&self.settings)
    }

    /// Turns FIFO channels on or off.
    pub fn set_fifo(&mut self, on: bool) {
        self.fifo = (on != self.is_fifo_by_default()).then_some(on);
    }
}
