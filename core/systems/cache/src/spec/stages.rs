//! The stages that nodes report, in the order in which traces number them.

use quorumscope_engine::model::spec::Stage;
use quorumscope_engine::{declare, text};

declare!(
    /// Narration for each step of handling a key, indexed by the constants in `stages`.
    pub(crate) const STAGES: &[Stage];
    type Index = u8;

    pub(crate) const ASKED_FOR: Stage = Stage::new("asked for")
        .description("{Who} {who:fetches|fetch} key {slot}.")
        .title(text!("fetching"))
        .caption(text!("Fetch: {who} {who:requests|request} key {slot}."));

    pub(crate) const KEPT: Stage = Stage::new(text!("kept"))
        .description("{Who} {who:caches|cache} key {slot}.")
        .title(text!("cached"));

    pub(crate) const GIVEN: Stage = Stage::new(text!("given"))
        .description("{Who} {who:serves|serve} key {slot} from {who:its cache|their caches}.")
        .title(text!("served from cache"))
        .caption(text!("Hit: {who} {who:serves|serve} key {slot}."));

    pub(crate) const NOT_KEPT: Stage = Stage::new("not kept")
        .description("{Who} no longer {who:waits|wait} for key {slot}.")
        .title(text!("not cached"));
);
