//! Deliberate bugs of the caching system, each of which is switched on alone.
//!
//! Tests inject any of them (feature `flaws`); the setting `broken` offers those in `REMOVABLE`.

use crate::spec::{properties, settings};
use quorumscope_engine::declare;
use quorumscope_engine::model::removable::RemovableRule;

/// A restarted edge cache keeps its entries.
pub const WAKES_WARM: &str = "wakes-warm";

/// The names of all these bugs.
pub const ALL: &[&str] = &[
    AGE_FROM_ANSWER,
    HITS_RENEW,
    KEEPS_OVERTAKEN,
    HERD,
    WAKES_WARM,
    EARLY_ACK,
];

declare!(
    /// The bugs that users can choose, with their descriptions.
    pub const REMOVABLE: &[RemovableRule];

    /// A cache hit renews the entry's TTL.
    pub const HITS_RENEW: RemovableRule = RemovableRule::new("hits-renew", properties::BOUNDED)
        .term("Absolute expiration")
        .counterexample(include_str!("../counterexamples/hits-renew.json"))
        .title("Renew the TTL on every cache hit")
        .rule("An entry expires one TTL after it was fetched, however often it is served.")
        .omission(
            "{Who} serves its copy of {key}, which had {left} left to live, and gives it another \
             {ttl} without asking the origin.",
        )
        .source("RFC 9111, HTTP caching, section 4.2")
        .hint(
            "Write a key that is cached, and keep reading it through the same edge cache for \
             longer than the TTL.",
        );

    /// An entry's TTL starts when the reply arrives, not when the fetch was sent.
    pub const AGE_FROM_ANSWER: RemovableRule =
        RemovableRule::new("age-from-answer", properties::BOUNDED)
            .term("Age calculation")
            .counterexample(include_str!("../counterexamples/age-from-answer.json"))
            .title("Start the TTL when the reply arrives")
            .rule("The age of an entry includes the time that its fetch took.")
            .omission(
                "{Who} receives the value of {key} that it requested {age} ago, and gives it a \
                 full TTL as if it were new.",
            )
            .source("RFC 9111, HTTP caching, section 4.2.3")
            .hint(
                "Delay the reply to a fetch, and write the key meanwhile. Read it again just \
                 before the entry expires.",
            )
            .setup(r#"{ "settings": { "ttl_ms": 500 } }"#);

    /// Every cache miss causes a fetch, even if one is in progress.
    pub const HERD: RemovableRule = RemovableRule::new("herd", properties::ONE_FETCH)
        .term("Request coalescing")
        .counterexample(include_str!("../counterexamples/herd.json"))
        .title("Fetch once for every cache miss")
        .rule("A GET for a key that is already being fetched waits for that fetch.")
        .omission(
            "{Who} fetches {key} again, although {count:# fetch of it is|# fetches of it are} \
             under way.",
        )
        .source("Nishtala et al., Scaling Memcache at Facebook, NSDI 2013, section 3.2.1")
        .hint("Let two clients read the same uncached key through one edge cache at the same time.")
        .needs(&[settings::COALESCE.is_on()]);

    /// A fetched value is cached although its key was invalidated during the fetch.
    pub const KEEPS_OVERTAKEN: RemovableRule =
        RemovableRule::new("keeps-overtaken", properties::FRESH)
            .term("Stale set prevention")
            .counterexample(include_str!("../counterexamples/keeps-overtaken.json"))
            .title("Cache a reply that an invalidation has overtaken")
            .rule(
                "An edge cache does not store a fetched value if the key was invalidated during \
                 the fetch.",
            )
            .omission(
                "{Who} caches version {version} of {key}, although {key} was invalidated while \
                 that reply was in flight.",
            )
            .source("Nishtala et al., Scaling Memcache at Facebook, NSDI 2013, section 3.2.1")
            .hint(
                "Delay the reply to a fetch, and write the key so that the invalidation arrives \
                 first. Then read the key again.",
            )
            .setup(r#"{ "settings": { "coherence": "lease" } }"#);

    /// A PUT is acknowledged while leases on the old value are outstanding.
    pub const EARLY_ACK: RemovableRule = RemovableRule::new("early-ack", properties::FRESH)
        .term("Lease revocation")
        .counterexample(include_str!("../counterexamples/early-ack.json"))
        .title("Acknowledge a write while leases are outstanding")
        .rule(
            "The origin acknowledges a PUT only after every lease on the old value has been given \
             up or has expired.",
        )
        .omission(
            "{Who} acknowledges {op}, although {edge} holds a lease on the old value for another \
             {left}.",
        )
        .source("Gray & Cheriton, Leases, SOSP 1989, section 2")
        .hint(
            "Read a key, delay the invalidations, and write it. Read it again as soon as the write \
             is acknowledged.",
        )
        .setup(r#"{ "settings": { "coherence": "lease" } }"#)
        .needs(&[settings::COHERENCE.is(&["lease"])]);
);
