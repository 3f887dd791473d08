//! The stages that nodes report, in the order in which traces number them.

use quorumscope_engine::model::spec::Stage;
use quorumscope_engine::{declare, text};

declare!(
    /// The stages of a block.
    pub(crate) const STAGES: &[Stage];
    type Index = u8;

    pub(crate) const ALLOCATED: Stage = Stage::new(text!("placed"))
        .description("{Who} {who:allocates|allocate} block {slot}.")
        .title(text!("allocated"))
        .caption(text!("Store: the NameNode places each block."));

    pub(crate) const STORED: Stage = Stage::new(text!("stored"))
        .description("{Who} {who:stores|store} block {slot}.")
        .caption(text!(
            "Store: DataNodes keep copies of each block, in case one fails."
        ));

    pub(crate) const ACKNOWLEDGED: Stage = Stage::new(text!("acknowledged"))
        .description("{Who} {who:receives|receive} the acknowledgement for block {slot}.")
        .is_final(true)
        .untold();

    pub(crate) const COMMITTED: Stage = Stage::new(text!("counted"))
        .description("{Who} commits block {slot} as the output of a reduce task.")
        .is_final(true)
        .title(text!("output committed"))
        .untold();

    pub(crate) const DELETED: Stage =
        Stage::new(text!("deleted")).description("{Who} no longer {who:has|have} block {slot}.");
);
