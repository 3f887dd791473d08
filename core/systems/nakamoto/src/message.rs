//! The messages between miners.

use crate::block::{Block, BlockId};
use crate::kinds::index;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::{Label, Message};
use serde_json::Value;

/// A block, or a request for a block that the sender lacks.
#[derive(Clone, Debug)]
pub enum Msg {
    Block(Block),
    GetBlock(BlockId),
}

impl Msg {
    /// Returns the ID of the block that this message carries or asks for.
    pub(crate) fn id(&self) -> BlockId {
        match self {
            Self::Block(block) => block.id(),
            Self::GetBlock(id) => *id,
        }
    }
}

impl Message for Msg {
    fn kind(&self) -> usize {
        usize::from(match self {
            Self::Block(_) => index::BLOCK,
            Self::GetBlock(_) => index::GET_BLOCK,
        })
    }

    fn label(&self) -> Label {
        self.id().label()
    }

    fn contents(&self) -> Value {
        let name = self.id().to_string();
        match self {
            Self::Block(block) => {
                object!({ "block": name, "height": block.height(), "parent": block.parent().id().to_string() })
            }
            Self::GetBlock(_) => object!({ "block": name }),
        }
    }
}
