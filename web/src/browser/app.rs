//! Lets event listeners and asynchronous tasks send actions to the player, without holding a
//! reference to it.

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

/// Dispatches an action. If another action is being applied, the new action follows it.
pub(crate) fn send(action: impl Into<Action>) {
    DISPATCH.with_borrow(Clone::clone).emit(action.into());
}
