//! The named rules of the caching system, as traces and narration cite them.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/cache.md`.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::model::protocol::About::{Number, Request};
use quorumscope_engine::model::protocol::Rule;
use quorumscope_engine::{declare, text};

const HTTP: &str = "RFC 9111, HTTP caching, section 4.2";
const REUSE: &str = "RFC 9111, HTTP caching, section 4";
const GET: &str = "RFC 9110, HTTP semantics, section 9.3.1";
const PUT: &str = "RFC 9110, HTTP semantics, section 9.3.4";
const BACKGROUND: &str = "RFC 5861, HTTP Cache-Control extensions for stale content, section 3";
const STALE: &str = "RFC 5861, HTTP Cache-Control extensions for stale content, section 4";
const HERDS: &str = "Nishtala et al., Scaling Memcache at Facebook, NSDI 2013, section 3.2.1";
const LEASES: &str = "Gray & Cheriton, Leases: an efficient fault-tolerant mechanism for distributed file cache consistency, SOSP 1989";
const CALLBACKS: &str =
    "Howard et al., Scale and performance in a distributed file system, TOCS 1988";
const FAILOVER: &str = "Nishtala et al., Scaling Memcache at Facebook, NSDI 2013, section 3.3";
const TIMEOUT: &str = "A simplification: HTTP leaves timeouts and retries to the client";

declare!(
    /// All rules, in the order in which an operation encounters them.
    pub(crate) const ALL: &[&Rule];

    pub(crate) const ASK: &Rule = Rule::new(text!("ask"), Request)
        .description("{Who} sends a request for a key.")
        .source(GET)
        .term("Request");

    pub(crate) const HIT: &Rule = Rule::new(text!("hit"), Request)
        .description("{Who} has a cache hit.")
        .source(HTTP)
        .term("Cache hit");

    pub(crate) const JOIN: &Rule = Rule::new(text!("join"), Request)
        .description(
            "{Who} {who:is|are} already fetching this key and {who:coalesces|coalesce} the GET \
             with that fetch.",
        )
        .source(REUSE)
        .narrated(true)
        .term("Request coalescing");

    pub(crate) const MISS: &Rule = Rule::new(text!("miss"), Request)
        .description("{Who} has a cache miss and fetches from the origin.")
        .source(REUSE)
        .term("Cache miss");

    pub(crate) const SERVE: &Rule = Rule::new(text!("serve"), Request)
        .description("{Who} returns the latest version.")
        .source(GET)
        .term("Origin read");

    pub(crate) const LATE: &Rule = Rule::new(text!("late"), Request)
        .description(
            "{Who} fetches again for the coalesced GETs: the reply had expired before it arrived.",
        )
        .source(LEASES)
        .term("Refetch after expiry");

    pub(crate) const OVERTAKEN: &Rule = Rule::new(text!("overtaken"), Number)
        .description(
            "{Who} received an invalidation during the fetch, so {who:it forwards|they forward} \
             the reply without caching it.",
        )
        .source(HERDS)
        .narrated(true)
        .term("Stale set prevention");

    pub(crate) const OLD: &Rule = Rule::new(text!("old-copy"), Request)
        .description(
            "{Who} {who:times|time} out on the origin and {who:serves|serve} the expired entry \
             (stale-if-error).",
        )
        .source(STALE)
        .narrated(true)
        .term("Stale-if-error")
        .cue(
            Cue::detection(
                "{Who} {who:waits|wait} for the origin.",
                "Timeout. {Who} {who:serves|serve} an expired entry instead.",
            )
            .summary(
                "When the origin did not answer in time, an edge cache served an expired entry \
                 instead.",
            ),
        );

    pub(crate) const NOTHING: &Rule = Rule::new(text!("nothing"), Request)
        .description("{Who} {who:times|time} out on the origin and {who:has|have} no valid entry.")
        .source(STALE)
        .narrated(true)
        .term("Failed fetch")
        .caption(text!("Timeout: the origin has not answered."))
        .cue(Cue::detection(
            "{Who} {who:waits|wait} for the origin.",
            "Timeout. {Who} {who:gets|get} no answer from the origin, and {who:has|have} no valid \
             entry.",
        ));

    pub(crate) const CHANGE: &Rule = Rule::new(text!("change"), Request)
        .description("{Who} {who:writes|write} a new version of the key.")
        .source(PUT)
        .term("Origin write");

    pub(crate) const TELL: &Rule = Rule::new(text!("tell"), Number)
        .description(
            "{Who} {who:sends|send} an invalidation to each edge cache that may hold the key.",
        )
        .source(CALLBACKS)
        .term("Invalidation by the origin");

    pub(crate) const FORGET: &Rule = Rule::new(text!("forget"), Number)
        .description("{Who} {who:invalidates|invalidate} any older entry for the key.")
        .source(CALLBACKS)
        .term("Entry invalidation");

    pub(crate) const WAIT: &Rule = Rule::new(text!("wait"), Request)
        .description(
            "{Who} {who:delays|delay} the PUT ack until every lease on an older version is \
             released or expires.",
        )
        .source(LEASES)
        .narrated(true)
        .term("Lease revocation");

    pub(crate) const NEXT: &Rule = Rule::new(text!("next"), Request)
        .description(
            "{Who} {who:times|time} out and {who:fails|fail} over to another server; the paper \
             uses a spare pool instead.",
        )
        .source(FAILOVER)
        .narrated(true)
        .term("Client failover")
        .caption(text!("Timeout: {who} {who:tries|try} another server."))
        .cue(
            Cue::detection(
                "{Who} {who:has|have} no reply yet.",
                "Timeout. {Who} {who:tries|try} another server.",
            )
            .summary("When a client got no response in time, it tried another server."),
        );

    pub(crate) const GIVE_UP: &Rule = Rule::new(text!("give-up"), Request)
        .description("{Who} {who:times|time} out on the origin and {who:gives|give} up.")
        .source(TIMEOUT)
        .term("Client timeout")
        .cue(
            Cue::detection(
                "{Who} {who:has|have} no reply yet.",
                "Timeout. {Who} {who:has|have} no other server to try.",
            )
            .minor(),
        );

    pub(crate) const REVALIDATE: &Rule = Rule::new(text!("revalidate"), Request)
        .description(
            "{Who} {who:serves|serve} the expired entry at once, while a full fetch refreshes it \
             in the background (stale-while-revalidate).",
        )
        .source(BACKGROUND)
        .narrated(true)
        .term("Stale-while-revalidate");
);
