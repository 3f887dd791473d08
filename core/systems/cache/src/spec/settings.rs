//! The settings of the caching system: their definitions and their parsed values.

use super::super::EDGES;
use super::super::route::{Points, Routing, points};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::knob::{Args, DefaultValue, Knob, KnobType, ValidationError, Value};
use quorumscope_engine::model::membership::Membership;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::workload;
use quorumscope_engine::{t, text};

/// What is done so that copies are not too old [5].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Coherence {
    /// Nothing: a copy counts for a time.
    Ttl,
    /// The origin tells those that may have one.
    Invalidate,
    /// And acknowledges a put when no older copy counts.
    Lease,
}

/// The settings of one run.
#[derive(Clone, Debug)]
pub struct Settings {
    /// How long a copy counts, if not for ever [2].
    pub ttl: Option<Span>,
    /// How many copies an edge has room for, if not for all [3].
    pub capacity: Option<usize>,
    /// Whether gets wait with the first that wants the same [4].
    pub coalesce: bool,
    /// Who hears of changes [5].
    pub coherence: Coherence,
    /// How long an edge may give a copy without asking again, with leases [5].
    pub lease: Span,
    /// For how much longer an old copy may be given when the origin is silent [6].
    pub stale_if_error: Span,
    /// For how long after expiry an entry is served while it is fetched in the background [9].
    pub stale_while_revalidate: Span,
    /// How long an edge waits for the origin [6].
    pub fetch_timeout: Span,
    /// How long a client waits for an answer [7].
    pub timeout: Span,
    /// Whether it turns to the origin then, not to another edge [7].
    pub to_origin: bool,
    /// How long it does without an edge that was silent [7].
    pub retry: Span,
    /// Which edge has which key [8].
    pub routing: Routing,
    /// The ring of hashes, if there is one [8].
    pub(crate) points: Points,
}

impl Settings {
    /// How long a copy counts, if not until its edge hears of a change.
    #[must_use]
    pub fn counts(&self) -> Option<Span> {
        let lease = (self.coherence == Coherence::Lease).then_some(self.lease);
        match (self.ttl, lease) {
            (Some(ttl), Some(lease)) => Some(ttl.min(lease)),
            (ttl, lease) => ttl.or(lease),
        }
    }

    /// For how long after expiry an entry may be served at most; both periods start then [6, 9].
    pub(crate) fn grace(&self) -> Span {
        self.stale_if_error.max(self.stale_while_revalidate)
    }

    /// Until when an entry that expires at this instant is served without waiting [9].
    pub(crate) const fn usable_until(&self, expiry: i64) -> i64 {
        expiry.saturating_add_unsigned(self.stale_while_revalidate.0)
    }

    /// Until when a copy counts that was asked for at this instant of a clock [2].
    pub(crate) fn counts_until(&self, asked: i64) -> i64 {
        let span = self.counts();
        span.map_or(i64::MAX, |span| asked.saturating_add_unsigned(span.0))
    }

    /// Until when the origin must take it that a copy is given which it serves now [5].
    pub(crate) fn lease_until(&self, now: i64) -> i64 {
        match self.coherence {
            Coherence::Lease => now.saturating_add_unsigned(self.lease.0),
            _ => i64::MAX,
        }
    }

    /// How long a client waits: for a put as long as a lease may run, too.
    pub(crate) fn patience(&self, reads: bool) -> Span {
        match !reads && self.coherence == Coherence::Lease {
            true => self.timeout + self.lease,
            false => self.timeout,
        }
    }
}

const fn count(min: i64, max: i64) -> KnobType {
    KnobType::Number { min, max }
}

/// What is asked: gets of a few popular keys.
pub(super) const WORKLOAD: &[Knob] = &[
    Knob {
        usual: DefaultValue::Number(20),
        ..workload::REQUESTS
    },
    workload::GAP,
    Knob {
        usual: DefaultValue::Number(1000),
        ..workload::READS
    },
    workload::ARRIVALS,
    workload::RATE,
    Knob {
        takes: count(1, 10_000),
        usual: DefaultValue::Number(10),
        ..workload::KEYS
    },
    Knob {
        usual: DefaultValue::Number(800),
        ..workload::ZIPF
    },
];

/// What may be set, in the order of forms.
pub(super) const KNOBS: &[Knob] = &[
    Knob::setting(
        "coherence",
        "Coherence",
        "How caches learn of writes. TTL only: entries simply expire. Invalidation: the origin \
            notifies the edge caches that may hold the key. Leases: it also delays the PUT ack until no \
            older entry is valid.",
        KnobType::Choice(&["ttl", text!("invalidate"), text!("lease")]),
        DefaultValue::Name("ttl"),
    ),
    Knob::optional(
        "ttl_ms",
        KnobType::Period,
        "Time to live: how long a cache entry is valid, from the start of its fetch. Default: 10 s \
            with TTL only, otherwise unlimited.",
    )
    .titled(text!("TTL")),
    Knob::optional(
        "capacity",
        count(1, 10_000),
        "How many entries an edge cache holds. When it is full, the least recently used (LRU) entry \
            is evicted. Default: unlimited.",
    )
    .titled("Capacity (LRU)"),
    Knob::setting(
        "coalesce",
        "Request coalescing",
        "Concurrent cache misses for the same key share one origin fetch. Otherwise, each causes its own.",
        KnobType::Flag,
        DefaultValue::Flag(true),
    ),
    Knob::setting(
        "lease_ms",
        "Lease duration",
        "With leases: how long an edge cache may serve an entry before it must fetch it again.",
        KnobType::Period,
        DefaultValue::Ms(10_000),
    ),
    Knob::setting(
        "stale_if_error_ms",
        "Stale-if-error",
        "How long after expiry an edge cache may still serve an entry if the origin does not respond.",
        KnobType::Span,
        DefaultValue::Ms(0),
    ),
    Knob::optional(
        "stale_while_revalidate_ms",
        KnobType::Span,
        "How long after expiry an edge cache still serves an entry at once, while it fetches the key \
            in the background. Default: not at all.",
    )
    .titled("Stale-while-revalidate"),
    Knob::setting(
        "fetch_timeout_ms",
        "Origin timeout",
        "How long an edge cache waits for the origin's reply.",
        KnobType::Period,
        DefaultValue::Ms(500),
    ),
    Knob::setting(
        "timeout_ms",
        "Client timeout",
        "How long a client waits for a response before it fails over or gives up.",
        KnobType::Period,
        DefaultValue::Ms(1000),
    ),
    Knob::setting(
        "fallback",
        "Fallback",
        "Where a client sends a GET when its edge cache times out: to the next edge cache, or to the origin.",
        KnobType::Choice(&[text!("edge"), text!("origin")]),
        DefaultValue::Name("edge"),
    ),
    Knob::setting(
        "retry_ms",
        "Retry cache after",
        "How long a client avoids an edge cache after a timeout.",
        KnobType::Period,
        DefaultValue::Ms(10_000),
    ),
    Knob::setting(
        "routing",
        "Routing",
        "Which edge cache a GET goes to. Nearest cache: the one closest to the client. Modulo \
            hashing: the key modulo the number of caches. Consistent hashing: the next cache on a hash \
            ring.",
        KnobType::Choice(&[text!("near"), "mod", text!("ring")]),
        DefaultValue::Name("near"),
    ),
    Knob::setting(
        "points",
        "Virtual nodes",
        "How many positions each edge cache has on the hash ring. More virtual nodes spread the keys \
            more evenly.",
        count(1, 1000),
        DefaultValue::Number(100),
    ),
    super::super::flaw::SETTING,
];

/// How long a copy counts where nobody is told of changes and nothing else is said.
const USUAL_TTL: Span = Span::from_ms(10_000);

/// The settings of a scenario, whose defaults are filled in.
pub(crate) fn read(args: &Args, cast: &Membership) -> Settings {
    let span = |name| args.span(name).unwrap_or_default();
    let coherence = match args.name("coherence") {
        Some("invalidate") => Coherence::Invalidate,
        Some("lease") => Coherence::Lease,
        _ => Coherence::Ttl,
    };
    let usual = (coherence == Coherence::Ttl).then_some(USUAL_TTL);
    let routing = match args.name("routing") {
        Some("mod") => Routing::Mod,
        Some("ring") => Routing::Ring,
        _ => Routing::Near,
    };
    let each = args.number("points").unwrap_or(1) as u32;
    let edges = cast.nodes_of(EDGES).map(NodeId);
    Settings {
        ttl: args.span("ttl_ms").or(usual),
        capacity: args.number("capacity").map(|room| room as usize),
        coalesce: args.flag("coalesce"),
        coherence,
        lease: span("lease_ms"),
        stale_if_error: span("stale_if_error_ms"),
        stale_while_revalidate: span("stale_while_revalidate_ms"),
        fetch_timeout: span("fetch_timeout_ms"),
        timeout: span("timeout_ms"),
        to_origin: args.name("fallback") == Some("origin"),
        retry: span("retry_ms"),
        routing,
        points: points(edges, if routing == Routing::Ring { each } else { 0 }),
    }
}

/// How long a copy counts where that is left out.
pub(super) fn meant(name: &str, args: &Args, cast: &Membership) -> Option<Value> {
    let ttl = read(args, cast).ttl.filter(|_| name == "ttl_ms");
    ttl.map(Value::Span)
}

/// Refuses what would have no effect beside the rest.
pub(super) fn check(args: &Args, _: &Membership) -> Result<(), ValidationError> {
    let set = |name: &str| {
        let knob = KNOBS.iter().find(|knob| knob.name == name);
        let usual = knob.and_then(|knob| knob.default(args));
        args.0.get(name).is_some() && args.0.get(name) != usual.as_ref()
    };
    let is = |name, value| args.name(name) == Some(value);
    if set("lease_ms") && !is("coherence", "lease") {
        return Err(ValidationError::new(
            "lease_ms",
            t!("applies only to leases: set coherence to \"lease\""),
        ));
    }
    if set("points") && !is("routing", "ring") {
        return Err(ValidationError::new(
            "points",
            t!("applies only to consistent hashing: set routing to \"ring\""),
        ));
    }
    for name in ["stale_if_error_ms", "stale_while_revalidate_ms"] {
        if args.span(name).unwrap_or_default() == Span::ZERO {
            continue;
        }
        if is("coherence", "lease") {
            let message = "must be 0 with coherence \"lease\", which guarantees no stale reads";
            return Err(ValidationError::new(name, t(message)));
        }
        if is("coherence", "invalidate") && args.span("ttl_ms").is_none() {
            let message = "needs a ttl_ms: without a TTL, entries never expire";
            return Err(ValidationError::new(name, t(message)));
        }
    }
    Ok(())
}
