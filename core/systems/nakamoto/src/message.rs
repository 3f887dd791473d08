//! The messages between miners.

use crate::block::{Block, BlockId};
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::{Label, Message};
use serde_json::Value;

#[derive(Clone, Debug)]
pub enum Msg {
    Block(Block),
    GetBlock(BlockId),
}

impl Msg {
    pub(crate) fn id(&self) -> BlockId {
        match self {
            Self::Block(block) => block.id(),
            Self::GetBlock(id) => *id,
        }
    }
}

impl Message for Msg {
    fn kind(&self) -> usize {
        match self {
            Self::Block(_) => 0,
            Self::GetBlock(_) => 1,
        }
    }

    fn label(&self) -> Label {
        self.id().label()
    }

    fn contents(&self) -> Value {
        let name = self.id().to_string();
        match self {
            Self::Block(it) => {
                object!({ "block": name, "height": it.height(), "parent": it.parent().id().to_string() })
            }
            Self::GetBlock(_) => object!({ "block": name }),
        }
    }
}
