//! The message kinds of the caching system, as the page, reports and narration name them.

use quorumscope_engine::drawing::shape;
use quorumscope_engine::model::protocol::About::{Number, Request};
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::{declare, t, text};

/// The message kinds of a GET that misses, in order.
pub(super) const PATH: &[&str] = &[GET.name, FETCH.name, FETCHED.name, OBJECT.name];

declare!(
    /// All message kinds of the system.
    pub(crate) const KINDS: &[Kind];
    type Index = u8;

    pub(crate) const GET: Kind =
        Kind::new(text!("get"), 'G', Request, "requests the value of a key")
            .titled(text!("GET"))
            .with_article("a GET")
            .shape(shape::DOT);

    pub(crate) const FETCH: Kind = Kind::new(
        text!("fetch"),
        'F',
        Request,
        "requests a key from the origin after a cache miss",
    )
    .titled(text!("origin fetch"))
    .with_article("an origin fetch")
    .shape(shape::DOT)
    .purpose(|_| {
        t!(
            "Cache miss: the edge cache has no valid entry for the key, so it fetches it from the \
             origin."
        )
        .into()
    });

    pub(crate) const FETCHED: Kind = Kind::new(
        text!("fetched"),
        'B',
        Request,
        "carries the origin's current version of a key to an edge cache",
    )
    .titled(text!("origin reply"))
    .with_article("an origin reply")
    .shape(shape::DIAMOND);

    pub(crate) const OBJECT: Kind = Kind::new(
        text!("object"),
        'O',
        Request,
        "returns a version of the key to the client",
    )
    .titled(text!("response"))
    .with_article("a response")
    .shape(shape::DIAMOND)
    .purpose(|scenario| {
        let settings = crate::spec::settings(&scenario.settings, &scenario.membership);
        match settings.lifetime() {
            Some(span) => t!(
                "The cache entry is valid for up to {span}. While it is, GETs for this key are \
                 cache hits and do not reach the origin.",
                span
            ),
            None => t!(
                "The cache entry is valid until the origin invalidates it. Until then, GETs for \
                 this key are cache hits."
            )
            .into(),
        }
    });

    pub(crate) const PUT: Kind = Kind::new(
        text!("put"),
        'P',
        Request,
        "writes a new version of a key at the origin",
    )
    .titled(text!("PUT"))
    .with_article("a PUT");

    pub(crate) const STORED: Kind = Kind::new(
        text!("stored"),
        'S',
        Request,
        "confirms that the write is complete",
    )
    .titled(text!("PUT ack"))
    .with_article("a PUT ack");

    pub(crate) const INVALIDATE: Kind = Kind::new(
        text!("invalidate"),
        'I',
        Number,
        "tells an edge cache to drop its entry for a key that has changed",
    )
    .with_article("an invalidation");

    pub(crate) const INVALIDATED: Kind = Kind::new(
        text!("invalidated"),
        'D',
        Number,
        "confirms that the edge cache no longer serves an older version",
    )
    .titled(text!("invalidation ack"))
    .with_article("an invalidation ack");
);
