//! Reuses WebAssembly instances and bounds their number, because Chromium allows only about 120 at
//! a time.
//!
//! Between steps, each server's sandbox waits in a `Slot`. When no further instance may be created,
//! the sandbox that has waited longest is dropped, and its instance is reused. Its `Process` can
//! rebuild the lost state by repeating its inputs.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;

use crate::sandbox::Sandbox;
use crate::{Instance, host};

/// The maximum number of waiting sandboxes, which is enough for two runs of the largest cluster
/// side by side.
const MAX_INSTANCES: usize = 52;
/// The maximum size of an idle instance, in pages (8 MB). Memory never shrinks, so a larger
/// instance is not kept.
const MAX_IDLE_PAGES: i32 = 128;

thread_local! {
    static IDLE: RefCell<Vec<Box<dyn Instance>>> = const { RefCell::new(Vec::new()) };
    /// Programs between steps, the least recently used first.
    static WAITING: RefCell<BTreeMap<u64, Sandbox>> = const { RefCell::new(BTreeMap::new()) };
    static LAST_KEY: Cell<u64> = const { Cell::new(0) };
}

/// Holds a sandbox until its instance is needed for another.
#[derive(Default)]
pub(crate) struct Slot(Option<u64>);

impl Slot {
    pub(crate) fn put(&mut self, sandbox: Sandbox) {
        let key = LAST_KEY.get() + 1;
        LAST_KEY.set(key);
        WAITING.with_borrow_mut(|waiting| waiting.insert(key, sandbox));
        self.0 = Some(key);
    }

    pub(crate) fn take(&mut self) -> Option<Sandbox> {
        let key = self.0.take()?;
        WAITING
            .try_with(|waiting| waiting.borrow_mut().remove(&key))
            .ok()?
    }
}

impl Drop for Slot {
    fn drop(&mut self) {
        self.take();
    }
}

/// Returns an instance, whose memory may hold anything. Evicts waiting sandboxes if necessary, and
/// returns `None` if even that does not help.
pub(crate) fn acquire() -> Option<Box<dyn Instance>> {
    loop {
        if let Some(instance) = IDLE.with_borrow_mut(Vec::pop) {
            if instance.is_reusable() {
                return Some(instance);
            }
            continue;
        }
        if WAITING.with_borrow(BTreeMap::len) < MAX_INSTANCES
            && let Some(instance) = host::current().ok()?.instantiate()
        {
            return Some(instance);
        }
        // Dropping a sandbox releases its instance.
        WAITING.with_borrow_mut(BTreeMap::pop_first)?;
    }
}

/// Returns an instance to the pool, unless its memory has grown too large.
pub(crate) fn release(mut instance: Box<dyn Instance>) {
    if instance
        .call("sandbox_real_pages", &[])
        .is_ok_and(|pages| pages <= MAX_IDLE_PAGES)
    {
        // The pool is gone when the thread ends.
        let _ = IDLE.try_with(|idle| idle.borrow_mut().push(instance));
    }
}
