//! Long computations in slices. They are futures that wait for nothing: each poll does one slice,
//! so the page can paint in between, and the result does not depend on who polls when.

use std::pin::Pin;
use std::task::{Context, Poll, Waker};

/// A computation in progress.
pub type Sliced<'a, T> = Pin<Box<dyn Future<Output = T> + 'a>>;

/// Does one slice, and returns the result if that was the last.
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
    let mut has_paused = false;
    std::future::poll_fn(move |_| {
        if std::mem::replace(&mut has_paused, true) {
            Poll::Ready(())
        } else {
            Poll::Pending
        }
    })
}
