//! Introductory explanations of why the caching system sends each kind of message.

use quorumscope_engine::declarations::lesson::Reason;
use quorumscope_engine::t;

/// The explanations, in the order in which a request causes the messages.
pub(super) const REASONS: &[Reason] = &[
    Reason::new("fetch", |_| {
        t!(
            "Cache miss: the edge cache has no valid entry for the key, so it fetches it from \
             the origin."
        )
        .into()
    }),
    Reason::new("object", |scenario| {
        let settings = super::spec::settings(&scenario.settings, &scenario.membership);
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
    }),
];
