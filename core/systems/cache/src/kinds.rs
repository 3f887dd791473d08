//! The message kinds of the caching system, as the page, reports and narration name them.

use quorumscope_engine::model::protocol::About::{Number, Request};
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::text;

/// The message kinds of a GET that misses, in order.
pub(super) const PATH: &[&str] = &["get", "fetch", "fetched", "object"];

/// All kinds, indexed by `Message::kind`.
pub(super) const KINDS: &[Kind] = &[
    Kind::new(text!("get"), 'G', Request, "requests the value of a key")
        .titled(text!("GET"))
        .with_article("a GET"),
    Kind::new(
        text!("fetch"),
        'F',
        Request,
        "requests a key from the origin after a cache miss",
    )
    .titled(text!("origin fetch"))
    .with_article("an origin fetch"),
    Kind::new(
        text!("fetched"),
        'B',
        Request,
        "carries the origin's current version of a key to an edge cache",
    )
    .titled(text!("origin reply"))
    .with_article("an origin reply"),
    Kind::new(
        text!("object"),
        'O',
        Request,
        "returns a version of the key to the client",
    )
    .titled(text!("response"))
    .with_article("a response"),
    Kind::new(
        text!("put"),
        'P',
        Request,
        "writes a new version of a key at the origin",
    )
    .titled(text!("PUT"))
    .with_article("a PUT"),
    Kind::new(
        text!("stored"),
        'S',
        Request,
        "confirms that the write is complete",
    )
    .titled(text!("PUT ack"))
    .with_article("a PUT ack"),
    Kind::new(
        text!("invalidate"),
        'I',
        Number,
        "tells an edge cache to drop its entry for a key that has changed",
    )
    .with_article("an invalidation"),
    Kind::new(
        text!("invalidated"),
        'D',
        Number,
        "confirms that the edge cache no longer serves an older version",
    )
    .titled(text!("invalidation ack"))
    .with_article("an invalidation ack"),
];
