//! The way into the player for event listeners and asynchronous tasks.

use quorumscope_model::action::Action;
use std::cell::RefCell;
use yew::Callback;

thread_local! {
    static DISPATCH: RefCell<Callback<Action>> = RefCell::default();
}

/// Sends all further actions to this callback.
pub(crate) fn connect(dispatch: Callback<Action>) {
    DISPATCH.set(dispatch);
}

/// Dispatches an action, after the one that is being applied.
pub(crate) fn send(action: impl Into<Action>) {
    DISPATCH.with_borrow(Clone::clone).emit(action.into());
}
