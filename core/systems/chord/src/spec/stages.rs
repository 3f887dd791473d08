//! The stages that nodes report, in the order in which traces number them.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::model::spec::Stage;
use quorumscope_engine::{declare, text};

declare!(
    /// The steps that nodes report. For `ANSWERED`, the label's `view` is
    /// the number of hops.
    pub(crate) const STAGES: &[Stage];
    type Index = u8;

    pub(crate) const JOINED: Stage = Stage::new(text!("joined"))
        .description("{Who} {who:joins|join} the ring, with {value} as successor.")
        .is_final(true);

    pub(crate) const NEW_SUCCESSOR: Stage = Stage::new(text!("new-successor"))
        .description("{Who} {who:adopts|adopt} {value} as successor.")
        .is_final(true)
        .cue(Cue::recovery("{Who} {who:adopts|adopt} a new successor."));

    pub(crate) const NEW_PREDECESSOR: Stage = Stage::new(text!("new-predecessor"))
        .description("{Who} {who:adopts|adopt} {value} as predecessor.")
        .is_final(true);

    pub(crate) const STORED: Stage = Stage::new(text!("stored"))
        .description("{Who} now {who:stores|store} key {slot}.")
        .is_final(true);

    pub(crate) const ANSWERED: Stage = Stage::new(text!("answered"))
        .description(
            "{Who} {who:learns|learn} that {value} owns key {slot}, after {round:# hop|# hops}.",
        )
        .is_final(true);

    pub(crate) const DEPARTED: Stage = Stage::new(text!("departed"))
        .description("{Who} {who:leaves|leave} the ring.")
        .is_final(true);
);
