//! Defines the properties through which a component reads the `View` and emits `Action`s.

use crate::browser::app;
use quorumscope_model::action::Action;
use quorumscope_model::state::State;
use quorumscope_model::view::View;
use std::rc::Rc;
use yew::prelude::*;

/// The properties that every component receives.
#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct PageContext {
    /// The state to show.
    pub(crate) view: Rc<View>,
    /// Dispatches an action.
    pub(crate) act: Callback<Action>,
}

impl PageContext {
    /// Returns the context for the state's present view.
    pub(crate) fn of(state: &State) -> Self {
        Self {
            view: Rc::clone(&state.view),
            act: Callback::from(|action: Action| app::send(action)),
        }
    }

    /// Returns a callback that dispatches these actions in order.
    pub(crate) fn on_all<E: 'static>(&self, actions: Vec<Action>) -> Callback<E> {
        let act = self.act.clone();
        Callback::from(move |_| actions.iter().for_each(|action| act.emit(action.clone())))
    }

    /// Returns a callback that dispatches this action.
    pub(crate) fn on<E: 'static>(&self, action: impl Into<Action>) -> Callback<E> {
        let act = self.act.clone();
        let action = action.into();
        Callback::from(move |_| act.emit(action.clone()))
    }
}
