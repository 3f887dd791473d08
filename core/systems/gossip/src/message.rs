//! The messages of anti-entropy and rumour mongering.

use crate::state::State;
use quorumscope_engine::model::protocol::{Label, Message};
use serde_json::{Map, Value};
use std::rc::Rc;

#[derive(Clone, Debug)]
pub enum Msg {
    Push(Rc<State>),
    Pull,
    PushPull(Rc<State>),
    Reply(Rc<State>),
    Rumour(Rc<State>),
    Known,
}

/// The kinds that carry a state, as indices into [`KINDS`].
pub(crate) const WITH_STATE: [usize; 4] = [0, 2, 3, 4];

impl Msg {
    pub(crate) const fn state(&self) -> Option<&Rc<State>> {
        match self {
            Self::Push(state)
            | Self::PushPull(state)
            | Self::Reply(state)
            | Self::Rumour(state) => Some(state),
            Self::Pull | Self::Known => None,
        }
    }
}

impl Message for Msg {
    fn kind(&self) -> usize {
        match self {
            Self::Push(_) => 0,
            Self::Pull => 1,
            Self::PushPull(_) => 2,
            Self::Reply(_) => 3,
            Self::Rumour(_) => 4,
            Self::Known => 5,
        }
    }

    fn label(&self) -> Label {
        self.state().map(|state| state.label()).unwrap_or_default()
    }

    fn contents(&self) -> Value {
        self.state()
            .map_or_else(|| Map::new().into(), |state| state.to_json())
    }
}
