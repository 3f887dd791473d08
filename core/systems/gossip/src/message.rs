//! The messages of anti-entropy and rumour mongering.

use crate::kinds::index;
use crate::state::State;
use quorumscope_engine::model::protocol::{Label, Message};
use serde_json::{Map, Value};
use std::rc::Rc;

/// A message between two replicas. The `kinds` module describes each variant.
#[derive(Clone, Debug)]
pub enum Msg {
    Push(Rc<State>),
    Pull,
    PushPull(Rc<State>),
    Reply(Rc<State>),
    Rumour(Rc<State>),
    Known,
}

/// The indices of the message kinds that carry a replica's state.
pub(crate) const WITH_STATE: [u8; 4] = [index::PUSH, index::PUSH_PULL, index::REPLY, index::RUMOUR];

impl Msg {
    /// Returns the replica state that this message carries, if any.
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
        usize::from(match self {
            Self::Push(_) => index::PUSH,
            Self::Pull => index::PULL,
            Self::PushPull(_) => index::PUSH_PULL,
            Self::Reply(_) => index::REPLY,
            Self::Rumour(_) => index::RUMOUR,
            Self::Known => index::KNOWN,
        })
    }

    fn label(&self) -> Label {
        self.state().map(|state| state.label()).unwrap_or_default()
    }

    fn contents(&self) -> Value {
        self.state()
            .map_or_else(|| Map::new().into(), |state| state.to_json())
    }
}
