//! Declares the stages that a request passes through at a replica: pre-prepared, prepared,
//! committed and executed. Traces refer to a stage by its position in this list.

use quorumscope_engine::model::spec::Stage;
use quorumscope_engine::{declare, text};

declare!(
    /// All stages, in the order in which a request reaches them.
    pub(crate) const STAGES: &[Stage];
    type Index = u8;

    /// A replica has accepted a proposal.
    pub(crate) const PRE_PREPARED: Stage = Stage::new(text!("pre-prepared"))
        .description("{Who} {who:has|have} accepted a proposal for sequence number {slot}.");

    /// A replica holds a prepared certificate.
    pub(crate) const PREPARED: Stage = Stage::new(text!("prepared")).description(
        "{Who} {who:is|are} prepared for sequence number {slot}: {votes:one replica has|# replicas have} \
         accepted the same request.",
    );

    /// A replica holds a committed certificate.
    pub(crate) const COMMITTED: Stage = Stage::new(text!("committed"))
        .description(
            "{Who} {who:has|have} committed sequence number {slot}: {votes:one replica is|# replicas are} \
             prepared.",
        )
        .is_final(true);

    /// A replica has executed the request.
    pub(crate) const EXECUTED: Stage = Stage::new(text!("executed"))
        .description("{Who} {who:has|have} executed sequence number {slot}.")
        .is_final(true);
);
