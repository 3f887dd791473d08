//! Reports that the machine is out of memory, which says nothing about the program.

use std::cell::Cell;
use std::sync::OnceLock;

use crate::{Failure, FailureKind};

static HANDLER: OnceLock<fn()> = OnceLock::new();

thread_local! {
    static SHORTAGES: Cell<u64> = const { Cell::new(0) };
}

/// Sets the function that is called at each shortage of memory, on any thread. Only the first call
/// has an effect.
pub fn on_shortage(handler: fn()) {
    HANDLER.get_or_init(|| handler);
}

/// Returns how often the machine has had no memory for a server on this thread. A run during which
/// this number grows proves nothing.
#[must_use]
pub fn shortages() -> u64 {
    SHORTAGES.get()
}

/// Records a shortage, and returns the failure of the step that met it.
pub(crate) fn report() -> Failure {
    SHORTAGES.set(SHORTAGES.get() + 1);
    if let Some(handler) = HANDLER.get() {
        handler();
    }
    Failure::new(
        FailureKind::Machine,
        "This device has run out of memory, which is not an error of the program. Close other tabs or applications, or use fewer servers.",
    )
}
