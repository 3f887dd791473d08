//! The kinds of message, in the order in which traces number them.

use quorumscope_engine::model::protocol::About::Number;
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::{declare, t, text};

declare!(
    /// All kinds.
    pub(crate) const KINDS: &[Kind];
    type Index = u8;

    pub(crate) const BLOCK: Kind = Kind::new(
        text!("block"),
        'B',
        Number,
        "carries a block, which names its parent",
    )
    .with_article("a block")
    .purpose(|_| t!("There is no vote: a miner accepts a block by mining on top of it.").into());

    pub(crate) const GET_BLOCK: Kind = Kind::new(
        text!("get-block"),
        'G',
        Number,
        "asks for a missing ancestor of a block",
    )
    .with_article("a get-block request");
);
