//! Handles Ctrl-C during a long command.
//!
//! The first Ctrl-C sets a flag that the command polls, so that it can print its result so far. The
//! second Ctrl-C ends the process. Running out of memory on a worker thread can interrupt the
//! command in the same way.

use signal_hook::consts::SIGINT;
use signal_hook::flag;
use std::cell::Cell;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};

/// The exit status of an interrupted command: 128 plus the number of `SIGINT`, as in shells.
pub(super) const EXIT: u8 = 130;

static REQUESTED: OnceLock<Arc<AtomicBool>> = OnceLock::new();
static LACKS_MEMORY: AtomicBool = AtomicBool::new(false);

thread_local! {
    static IS_DISCARDABLE: Cell<bool> = const { Cell::new(false) };
}

/// Catches Ctrl-C from now on. Call it after reading the input, and then poll [`requested`].
pub(super) fn watch() {
    REQUESTED.get_or_init(|| {
        let requested = Arc::new(AtomicBool::new(false));
        // Handlers run in this order, so only a second signal finds the flag set.
        // If none can be installed, Ctrl-C ends the process as usual.
        let _ = flag::register_conditional_shutdown(SIGINT, EXIT.into(), Arc::clone(&requested))
            .and_then(|_| flag::register(SIGINT, Arc::clone(&requested)));
        requested
    });
}

/// Declares that this thread's results are discarded after an interruption, so that a lack of
/// memory on it need not end the process.
pub(super) fn mark_thread_discardable() {
    IS_DISCARDABLE.set(true);
}

/// Interrupts the command because memory has run out, if this thread [is
/// discardable](mark_thread_discardable). Returns whether it did.
pub(super) fn for_lack_of_memory() -> bool {
    LACKS_MEMORY.fetch_or(IS_DISCARDABLE.get(), Ordering::Release);
    IS_DISCARDABLE.get()
}

/// Returns whether a lack of memory has interrupted the command.
pub(super) fn lacks_memory() -> bool {
    LACKS_MEMORY.load(Ordering::Acquire)
}

/// Returns whether Ctrl-C was pressed since [`watch`], or memory has run out.
pub(super) fn requested() -> bool {
    lacks_memory()
        || REQUESTED
            .get()
            .is_some_and(|flag| flag.load(Ordering::Relaxed))
}
