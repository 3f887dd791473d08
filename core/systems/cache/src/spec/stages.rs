//! The stages that nodes report, in the order in which traces number them.

use quorumscope_engine::model::spec::Stage;
use quorumscope_engine::{declare, text};

declare!(
    /// The stages of a key at an edge cache.
    pub(crate) const STAGES: &[Stage];
    type Index = u8;

    pub(crate) const FETCHING: Stage = Stage::new("asked for")
        .description("{Who} {who:fetches|fetch} key {slot}.")
        .title(text!("fetching"))
        .caption(text!("Fetch: {who} {who:requests|request} key {slot}."));

    pub(crate) const CACHED: Stage = Stage::new(text!("kept"))
        .description("{Who} {who:caches|cache} key {slot}.")
        .title(text!("cached"));

    pub(crate) const SERVED: Stage = Stage::new(text!("given"))
        .description("{Who} {who:serves|serve} key {slot} from {who:its cache|their caches}.")
        .title(text!("served from cache"))
        .caption(text!("Hit: {who} {who:serves|serve} key {slot}."));

    pub(crate) const CLOSED: Stage = Stage::new("not kept")
        .description("{Who} no longer {who:waits|wait} for key {slot}.")
        .title(text!("not cached"));
);
