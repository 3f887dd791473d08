//! Declares the stages that a value passes through at a validator: proposed, locked and decided.
//! Traces refer to a stage by its position in this list.

use quorumscope_engine::model::spec::Stage;
use quorumscope_engine::{declare, text};

declare!(
    /// All stages, in the order in which a value reaches them.
    pub(crate) const STAGES: &[Stage];
    type Index = u8;

    pub(crate) const PROPOSED: Stage = Stage::new(text!("proposed"))
        .description("{Who} {who:has|have} a proposal for height {slot}.");

    pub(crate) const LOCKED: Stage = Stage::new(text!("locked")).description(
        "{Who} {who:sees|see} a polka of {votes:one prevote|# prevotes}, and {who:locks|lock} its \
         value in round {round}.",
    );

    pub(crate) const DECIDED: Stage = Stage::new(text!("decided"))
        .description(
            "{Who} {who:decides|decide} height {slot}: {votes:one validator has|# validators have} \
             precommitted the same value.",
        )
        .is_final(true);
);
