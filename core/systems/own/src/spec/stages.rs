//! The stages that nodes report, in the order in which traces number them.

use quorumscope_engine::model::spec::Stage;
use quorumscope_engine::{declare, text};

declare!(
    /// All stages.
    pub(crate) const STAGES: &[Stage];
    type Index = u8;

    pub(crate) const COMPLETED: Stage =
        Stage::new(text!("completed")).description("{Who} {who:completes|complete} a request.");

    pub(crate) const STOPPED: Stage =
        Stage::new(text!("stopped")).description("{Who} {who:stops|stop} with an error.");

    pub(crate) const STALE: Stage = Stage::new(text!("stale reply"))
        .description("{Who} {who:answers|answer} from a stale state.");
);
