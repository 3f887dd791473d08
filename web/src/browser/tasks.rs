//! Counts the downloads and short asynchronous tasks that keep the page from being idle.

use js_sys::Promise;
use quorumscope_engine::replay::slices::{Sliced, advance};
use std::cell::Cell;
use std::task::Poll;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;

thread_local! {
    static PENDING: Cell<u32> = const { Cell::new(0) };
}

/// A guard that counts as a pending task until it is dropped.
#[must_use]
pub(crate) struct TaskGuard(());

impl TaskGuard {
    pub(crate) fn new() -> Self {
        PENDING.set(PENDING.get() + 1);
        Self(())
    }
}

impl Drop for TaskGuard {
    fn drop(&mut self) {
        PENDING.set(PENDING.get() - 1);
    }
}

/// Returns whether any task is unfinished.
pub(crate) fn any_pending() -> bool {
    PENDING.get() > 0
}

/// Runs a task, which counts as pending until it ends.
///
/// A job that the user can cancel, or that waits for the user, uses `spawn_local` instead.
pub(crate) fn spawn(task: impl Future<Output = ()> + 'static) {
    wasm_bindgen_futures::spawn_local(tracked(task));
}

/// Counts a future as pending from now until it ends or is dropped.
pub(crate) fn tracked<T>(task: impl Future<Output = T>) -> impl Future<Output = T> {
    let guard = TaskGuard::new();
    async move {
        let _guard = guard;
        task.await
    }
}

/// Yields to the browser's event loop.
pub(crate) async fn pause() {
    let timeout = Promise::new(&mut |resolve, _| {
        if let Some(window) = web_sys::window() {
            let _: Result<i32, JsValue> = window.set_timeout_with_callback(&resolve);
        }
    });
    drop(JsFuture::from(timeout).await);
}

/// Runs a sliced computation, and lets the browser draw between the slices. Returns `None` as soon
/// as `is_wanted` returns false.
pub(crate) async fn in_slices<T>(
    mut work: Sliced<'_, T>,
    is_wanted: &dyn Fn() -> bool,
) -> Option<T> {
    /// The milliseconds of work between two turns of the event loop.
    const SLICE_MS: f64 = 10.0;
    loop {
        pause().await;
        is_wanted().then_some(())?;
        let deadline = super::window::deadline(SLICE_MS);
        while !deadline.passed() {
            if let Poll::Ready(result) = advance(&mut work) {
                return Some(result);
            }
        }
    }
}
