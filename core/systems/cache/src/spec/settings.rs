//! The settings of the caching system: their definitions and their parsed values.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/cache.md`.

use super::super::EDGES;
use super::super::route::{Points, Routing, points};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::demo;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::model::parameter::{
    Args, DefaultValue, Parameter, ParameterType, ValidationError, Value,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::workload;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::{declare, t, text};

/// The cache coherence mechanism [5].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Coherence {
    /// Entries only expire after their TTL.
    Ttl,
    /// The origin sends invalidations to the edge caches that may hold the key.
    Invalidate,
    /// Invalidation, and a PUT is acknowledged only once all leases on older versions have ended.
    Lease,
}

/// The settings of one run.
#[derive(Clone, Debug)]
pub struct Settings {
    /// The time to live of an entry; `None` is unlimited [2].
    pub ttl: Option<Span>,
    /// The maximum number of entries per edge cache; `None` is unlimited [3].
    pub capacity: Option<usize>,
    /// Whether concurrent misses for a key share one fetch [4].
    pub coalesce: bool,
    /// The coherence mechanism [5].
    pub coherence: Coherence,
    /// The lease duration [5].
    pub lease: Span,
    /// How long after expiry an entry may be served if the origin times out [6].
    pub stale_if_error: Span,
    /// For how long after expiry an entry is served while it is fetched in the background [9].
    pub stale_while_revalidate: Span,
    /// How long an edge waits for the origin [6].
    pub fetch_timeout: Span,
    /// How long a client waits for an answer [7].
    pub timeout: Span,
    /// Whether a client fails over to the origin instead of another edge cache [7].
    pub to_origin: bool,
    /// How long a client avoids an edge cache after a timeout [7].
    pub retry: Span,
    /// How keys are assigned to edge caches [8].
    pub routing: Routing,
    /// The hash ring; empty without consistent hashing [8].
    pub(crate) points: Points,
}

impl Settings {
    /// Returns how long an entry is valid, which is the shorter of the TTL and the lease. `None`
    /// means that the entry is valid until it is invalidated.
    #[must_use]
    pub fn lifetime(&self) -> Option<Span> {
        let lease = (self.coherence == Coherence::Lease).then_some(self.lease);
        match (self.ttl, lease) {
            (Some(ttl), Some(lease)) => Some(ttl.min(lease)),
            (ttl, lease) => ttl.or(lease),
        }
    }

    /// Returns the longest time after expiry for which an entry may be served. The stale-if-error
    /// and stale-while-revalidate windows both start at expiry, so they overlap [6, 9].
    pub(crate) fn grace(&self) -> Span {
        self.stale_if_error.max(self.stale_while_revalidate)
    }

    /// Returns the time until which an entry that expires at `expiry` is served without waiting for
    /// a fetch [9].
    pub(crate) const fn usable_until(&self, expiry: i64) -> i64 {
        expiry.saturating_add_unsigned(self.stale_while_revalidate.0)
    }

    /// Returns the expiry time of an entry whose fetch was sent at the local time `asked` [2].
    pub(crate) fn expiry(&self, asked: i64) -> i64 {
        let lifetime = self.lifetime();
        lifetime.map_or(i64::MAX, |lifetime| {
            asked.saturating_add_unsigned(lifetime.0)
        })
    }

    /// Returns the time until which the origin must assume that a version fetched now may be served
    /// [5].
    pub(crate) fn lease_until(&self, now: i64) -> i64 {
        match self.coherence {
            Coherence::Lease => now.saturating_add_unsigned(self.lease.0),
            _ => i64::MAX,
        }
    }

    /// Returns the client's timeout for a GET (`reads`) or a PUT. A PUT may also have to wait for a
    /// whole lease.
    pub(crate) fn client_timeout(&self, reads: bool) -> Span {
        if !reads && self.coherence == Coherence::Lease {
            self.timeout + self.lease
        } else {
            self.timeout
        }
    }
}

const fn count(min: i64, max: i64) -> ParameterType {
    ParameterType::Number { min, max }
}

/// The workload parameters. The default is GETs of a few Zipf-distributed keys.
pub(super) const WORKLOAD: &[Parameter] = &[
    workload::REQUESTS.default_value(DefaultValue::Number(20)),
    workload::GAP,
    workload::READS.default_value(DefaultValue::Number(1000)),
    workload::ARRIVALS,
    workload::RATE,
    workload::KEYS
        .value_type(count(1, 10_000))
        .default_value(DefaultValue::Number(10)),
    workload::ZIPF.default_value(DefaultValue::Number(800)),
];

declare!(
    /// The settings, in display order.
    pub(crate) const PARAMETERS: &[Parameter];

    pub(crate) const COHERENCE: Parameter = Parameter::new(
        "coherence",
        ParameterType::Choice(&["ttl", text!("invalidate"), text!("lease")]),
    )
    .title("Coherence")
    .description(
        "How caches learn of writes. TTL only: entries simply expire. Invalidation: the origin \
         notifies the edge caches that may hold the key. Leases: it also delays the PUT ack until \
         no older entry is valid.",
    )
    .default_value(DefaultValue::Name("ttl"))
    .labels(&[
        ("ttl", text!("TTL only")),
        ("invalidate", text!("Invalidation")),
        ("lease", text!("Leases")),
    ]);

    pub(crate) const TTL_MS: Parameter = Parameter::new("ttl_ms", ParameterType::Period)
        .title(text!("Time to live"))
        .description(
            "Time to live: how long a cache entry is valid, from the start of its fetch. Default: \
             10 s with TTL only, otherwise unlimited.",
        )
        .default_value(DefaultValue::Nothing);

    pub(crate) const CAPACITY: Parameter = Parameter::new("capacity", count(1, 10_000))
        .title("Capacity (LRU)")
        .description(
            "How many entries an edge cache holds. When it is full, the least recently used (LRU) \
             entry is evicted. Default: unlimited.",
        )
        .default_value(DefaultValue::Nothing);

    pub(crate) const COALESCE: Parameter = Parameter::new("coalesce", ParameterType::Flag)
        .title("Request coalescing")
        .description(
            "Concurrent cache misses for the same key share one origin fetch. Otherwise, each \
             causes its own.",
        )
        .default_value(DefaultValue::Flag(true));

    pub(crate) const LEASE_MS: Parameter = Parameter::new("lease_ms", ParameterType::Period)
        .title("Lease duration")
        .description(
            "With leases: how long an edge cache may serve an entry before it must fetch it again.",
        )
        .default_value(DefaultValue::Ms(10_000))
        .needs(&[COHERENCE.is(&["lease"])]);

    pub(crate) const STALE_IF_ERROR_MS: Parameter =
        Parameter::new("stale_if_error_ms", ParameterType::Span)
            .title("Stale-if-error")
            .description(
                "How long after expiry an edge cache may still serve an entry if the origin does \
                 not respond.",
            )
            .default_value(DefaultValue::Ms(0));

    pub(crate) const STALE_WHILE_REVALIDATE_MS: Parameter =
        Parameter::new("stale_while_revalidate_ms", ParameterType::Span)
            .title("Stale-while-revalidate")
            .description(
                "How long after expiry an edge cache still serves an entry at once, while it \
                 fetches the key in the background. Default: not at all.",
            )
            .default_value(DefaultValue::Nothing);

    pub(crate) const FETCH_TIMEOUT_MS: Parameter =
        Parameter::new("fetch_timeout_ms", ParameterType::Period)
            .title("Origin timeout")
            .description("How long an edge cache waits for the origin's reply.")
            .default_value(DefaultValue::Ms(500))
            .means(Meaning::Timeout);

    pub(crate) const TIMEOUT_MS: Parameter = Parameter::new("timeout_ms", ParameterType::Period)
        .title("Client timeout")
        .description("How long a client waits for a response before it fails over or gives up.")
        .default_value(DefaultValue::Ms(1000))
        .means(Meaning::Timeout);

    pub(crate) const FALLBACK: Parameter = Parameter::new(
        "fallback",
        ParameterType::Choice(&[text!("edge"), text!("origin")]),
    )
    .title("Fallback")
    .description(
        "Where a client sends a GET when its edge cache times out: to the next edge cache, or to \
         the origin.",
    )
    .default_value(DefaultValue::Name("edge"))
    .labels(&[
        ("edge", text!("Next edge cache")),
        ("origin", text!("origin server")),
    ]);

    pub(crate) const RETRY_MS: Parameter = Parameter::new("retry_ms", ParameterType::Period)
        .title("Retry cache after")
        .description("How long a client avoids an edge cache after a timeout.")
        .default_value(DefaultValue::Ms(10_000));

    pub(crate) const ROUTING: Parameter = Parameter::new(
        "routing",
        ParameterType::Choice(&[text!("near"), "mod", text!("ring")]),
    )
    .title("Routing")
    .description(
        "Which edge cache a GET goes to. Nearest cache: the one closest to the client. Modulo \
         hashing: the key modulo the number of caches. Consistent hashing: the next cache on a \
         hash ring.",
    )
    .default_value(DefaultValue::Name("near"))
    .labels(&[
        ("near", text!("Nearest cache")),
        ("mod", text!("Modulo hashing")),
        ("ring", text!("Consistent hashing")),
    ]);

    pub(crate) const POINTS: Parameter = Parameter::new("points", count(1, 1000))
        .title("Virtual nodes")
        .description(
            "How many positions each edge cache has on the hash ring. More virtual nodes spread \
             the keys more evenly.",
        )
        .default_value(DefaultValue::Number(100))
        .needs(&[ROUTING.is(&["ring"])]);

    pub(crate) const DEMO: Parameter = demo::setting(&["caching"]);

    pub(crate) const BROKEN: Parameter = crate::flaw::SETTING;
);

/// The default TTL with [`Coherence::Ttl`].
const DEFAULT_TTL: Span = Span::from_ms(10_000);

/// Reads the settings of a scenario from `args`, in which the defaults are filled in.
pub(crate) fn read(args: &Args, membership: &Membership) -> Settings {
    let span = |name| args.span(name).unwrap_or_default();
    let coherence = match args.name(COHERENCE.name) {
        Some("invalidate") => Coherence::Invalidate,
        Some("lease") => Coherence::Lease,
        _ => Coherence::Ttl,
    };
    let default_ttl = (coherence == Coherence::Ttl).then_some(DEFAULT_TTL);
    let routing = match args.name(ROUTING.name) {
        Some("mod") => Routing::Mod,
        Some("ring") => Routing::Ring,
        _ => Routing::Near,
    };
    let virtual_nodes = args.number(POINTS.name).unwrap_or(1) as u32;
    let edges = membership.nodes_of(EDGES).map(NodeId);
    Settings {
        ttl: args.span(TTL_MS.name).or(default_ttl),
        capacity: args.number(CAPACITY.name).map(|capacity| capacity as usize),
        coalesce: args.flag(COALESCE.name),
        coherence,
        lease: span(LEASE_MS.name),
        stale_if_error: span(STALE_IF_ERROR_MS.name),
        stale_while_revalidate: span(STALE_WHILE_REVALIDATE_MS.name),
        fetch_timeout: span(FETCH_TIMEOUT_MS.name),
        timeout: span(TIMEOUT_MS.name),
        to_origin: args.name(FALLBACK.name) == Some("origin"),
        retry: span(RETRY_MS.name),
        routing,
        points: points(
            edges,
            if routing == Routing::Ring {
                virtual_nodes
            } else {
                0
            },
        ),
    }
}

/// Returns the effective value of `ttl_ms` when it is omitted, and `None` for any other setting.
pub(super) fn implied_default(name: &str, args: &Args, membership: &Membership) -> Option<Value> {
    let ttl = read(args, membership).ttl.filter(|_| name == TTL_MS.name);
    ttl.map(Value::Span)
}

/// Rejects settings that have no effect with the others or conflict with them.
pub(super) fn check(args: &Args, _: &Membership) -> Result<(), ValidationError> {
    // A setting counts as set only if its value differs from the default.
    let set = |name: &str| {
        let parameter = PARAMETERS.iter().find(|parameter| parameter.name == name);
        let default = parameter.and_then(|parameter| parameter.default(args));
        args.0.get(name).is_some() && args.0.get(name) != default.as_ref()
    };
    let is = |name, value| args.name(name) == Some(value);
    if set(LEASE_MS.name) && !is(COHERENCE.name, "lease") {
        return Err(ValidationError::new(
            LEASE_MS.name,
            t!("applies only to leases: set coherence to \"lease\""),
        ));
    }
    if set(POINTS.name) && !is(ROUTING.name, "ring") {
        return Err(ValidationError::new(
            POINTS.name,
            t!("applies only to consistent hashing: set routing to \"ring\""),
        ));
    }
    for name in [STALE_IF_ERROR_MS.name, STALE_WHILE_REVALIDATE_MS.name] {
        if args.span(name).unwrap_or_default() == Span::ZERO {
            continue;
        }
        if is(COHERENCE.name, "lease") {
            let message = "must be 0 with coherence \"lease\", which guarantees no stale reads";
            return Err(ValidationError::new(name, t(message)));
        }
        if is(COHERENCE.name, "invalidate") && args.span(TTL_MS.name).is_none() {
            let message = "needs a ttl_ms: without a TTL, entries never expire";
            return Err(ValidationError::new(name, t(message)));
        }
    }
    Ok(())
}
