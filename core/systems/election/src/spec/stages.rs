//! The stages that nodes report, in the order in which traces number them.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::model::spec::Stage;
use quorumscope_engine::{declare, text};

declare!(
    /// The steps that nodes report to the checkers. The label holds the
    /// starter's identifier for `STARTED`, and otherwise the leader's.
    pub(crate) const STAGES: &[Stage];
    type Index = u8;

    pub(crate) const STARTED: Stage =
        Stage::new(text!("started")).description("{Who} {who:starts|start} an election.");

    pub(crate) const ELECTED: Stage = Stage::new(text!("elected"))
        .description("{Who} {who:wins|win} the election.")
        .is_final(true)
        .cue(Cue::recovery("{Who} {who:wins|win} the election.").means(text!("new leader")));

    pub(crate) const ADOPTED: Stage = Stage::new(text!("adopted"))
        .description("{Who} {who:takes|take} {value} as leader.")
        .is_final(true);

    pub(crate) const FINISHED: Stage = Stage::new(text!("finished"))
        .description("{Who} {who:gets|get} the announcement back, which ends that election.");
);
