//! Divides a long computation into slices, so that the page can paint in between.
//!
//! Such a computation is written as an `async` function that awaits [`pause`] from time to time.
//! The future never waits for anything, so it needs no runtime, and each poll simply does one
//! slice. The result does not depend on who polls the future, or when.

use std::pin::Pin;
use std::task::{Context, Poll, Waker};

/// A computation in progress.
pub type Sliced<'a, T> = Pin<Box<dyn Future<Output = T> + 'a>>;

/// Does one slice of the work, and returns the result if that was the last slice.
pub fn advance<T>(work: &mut Sliced<'_, T>) -> Poll<T> {
    work.as_mut().poll(&mut Context::from_waker(Waker::noop()))
}

/// Does all slices at once.
pub fn finish<T>(work: impl Future<Output = T>) -> T {
    let mut work: Sliced<'_, T> = Box::pin(work);
    loop {
        if let Poll::Ready(result) = advance(&mut work) {
            return result;
        }
    }
}

/// Ends the current slice.
pub fn pause() -> impl Future<Output = ()> {
    // The future is pending on its first poll, and ready on its second.
    let mut has_paused = false;
    std::future::poll_fn(move |_| {
        if std::mem::replace(&mut has_paused, true) {
            Poll::Ready(())
        } else {
            Poll::Pending
        }
    })
}
