//! The settings of the key-value store: their definitions and their parsed values.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/store.md`.

use crate::{Stored, Version};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::model::parameter::{
    Args, DefaultValue, Parameter, ParameterType, ValidationError, Value,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::workload;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::{declare, t, text};
use std::ops::Deref;

/// When a primary acknowledges a write [24].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Acks {
    /// At once, when only the primary stores the write.
    One,
    /// When a majority of replicas stores the write.
    Majority,
    /// When all replicas store the write.
    All,
}

/// The settings of one run.
#[derive(Clone, Debug)]
pub struct Settings {
    /// N, the number of regular replicas. Fallback replicas have the node IDs after them [23].
    pub replicas: u16,
    /// The number of fallback replicas.
    pub fallbacks: u16,
    /// R, the read quorum [20].
    pub r: u16,
    /// W, the write quorum [20].
    pub w: u16,
    /// Whether only a quorum is contacted [20].
    pub exact: bool,
    /// How long an operation may take.
    pub timeout: Span,
    /// Whether a writer asks for the newest version first [21].
    pub read_first: bool,
    /// Whether reads repair stale replicas [22].
    pub repair: bool,
    /// Whether a read writes its result back before it returns [22].
    pub write_back: bool,
    /// The anti-entropy interval, if any [22].
    pub anti_entropy_interval: Option<Span>,
    /// The timeout before a fallback is used, if there are any [23].
    pub hint: Option<Span>,
    /// Whether replication is primary-backup [24].
    pub primary: bool,
    /// When the primary acknowledges a write.
    pub acks: Acks,
    /// The replication interval; 0 replicates at once.
    pub replication_interval: Span,
    /// The failover timeout, if any.
    pub failover: Option<Span>,
    /// The primary's heartbeat interval.
    pub heartbeat_interval: Span,
}

impl Settings {
    /// Returns how many replicas, including the primary, must store a write before the primary
    /// acknowledges it.
    pub(crate) const fn required_replicas(&self) -> u16 {
        match self.acks {
            Acks::One => 1,
            Acks::Majority => self.replicas / 2 + 1,
            Acks::All => self.replicas,
        }
    }
}

/// Where the version of a write comes from [21].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Versioning {
    /// A counter, taken from the client itself, a read quorum, or the primary.
    Counter,
    /// The client's physical clock.
    Timestamp,
    /// A vector clock.
    Vector,
}

/// The [`Settings`] of one run, and its versioning scheme.
#[derive(Clone, Debug)]
pub struct Setup {
    settings: Settings,
    pub(crate) versioning: Versioning,
}

impl Deref for Setup {
    type Target = Settings;

    fn deref(&self) -> &Settings {
        &self.settings
    }
}

impl Setup {
    /// Returns whether versions have vector clocks, so that a key can have siblings.
    pub(crate) fn vectors(&self) -> bool {
        self.versioning == Versioning::Vector
    }

    /// Returns the key by which versions are ordered. A client may use a timestamp twice, and then
    /// its later write wins.
    pub(crate) fn rank(&self, stored: Stored) -> (i32, NodeId, u32) {
        let Version { counter, writer } = stored.version;
        let uses_timestamps = self.versioning == Versioning::Timestamp;
        let number = if uses_timestamps { stored.write.1 } else { 0 };
        (counter.cast_signed(), writer, number)
    }

    /// Returns how many read replies and how many acknowledgements a read or a write needs.
    pub(crate) fn quorums(&self, read: bool) -> (u16, u16) {
        if read {
            (self.r, if self.write_back { self.w } else { 0 })
        } else if self.read_first && self.fallbacks == 0 {
            (self.r, self.w)
        } else {
            (0, self.w)
        }
    }
}

const fn count(min: i64, max: i64) -> ParameterType {
    ParameterType::Number { min, max }
}

/// The workload: reads and writes of a few keys.
pub(super) const WORKLOAD: &[Parameter] = &[
    workload::REQUESTS,
    workload::GAP,
    workload::READS.default_value(DefaultValue::Number(500)),
    workload::ARRIVALS,
    workload::RATE,
    workload::KEYS.value_type(count(1, 10_000)),
    workload::ZIPF,
];

declare!(
    /// The parameters, in display order.
    pub(crate) const PARAMETERS: &[Parameter];

    pub(crate) const MODE: Parameter = Parameter::new(
        "mode",
        ParameterType::Choice(&[text!("quorum"), text!("primary")]),
    )
    .title("Replication mode")
    .description(
        "Quorum: clients write to W replicas and read from R. Primary-backup: the primary orders \
         all writes and replicates them to the backups.",
    )
    .default_value(DefaultValue::Name("quorum"))
    .labels(&[
        ("quorum", text!("Quorum")),
        ("primary", text!("Primary-backup")),
    ]);

    pub(crate) const R: Parameter = Parameter::new("r", count(1, 64))
        .title("Read quorum, R")
        .description("R: how many replicas must reply to a read. Default: a majority.")
        .default_value(DefaultValue::Nothing)
        .needs(&[MODE.is(&["quorum"])]);

    pub(crate) const W: Parameter = Parameter::new("w", count(1, 64))
        .title("Write quorum, W")
        .description("W: how many replicas must acknowledge a write. Default: a majority.")
        .default_value(DefaultValue::Nothing)
        .needs(&[MODE.is(&["quorum"])]);

    pub(crate) const ASK: Parameter = Parameter::new(
        "ask",
        ParameterType::Choice(&[text!("all"), text!("exact")]),
    )
    .title("Fan-out")
    .description(
        "All replicas: a request goes to all, and the first R or W replies count. Exact quorum: it \
         goes to only R or W replicas, chosen at random.",
    )
    .default_value(DefaultValue::Name("all"))
    .labels(&[
        ("all", text!("All replicas")),
        ("exact", text!("Exact quorum")),
    ])
    .needs(&[MODE.is(&["quorum"])]);

    pub(crate) const TIMEOUT_MS: Parameter = Parameter::new("timeout_ms", ParameterType::Period)
        .title("Timeout")
        .description("How long a client waits before an operation fails.")
        .default_value(DefaultValue::Ms(1000))
        .means(Meaning::Timeout);

    pub(crate) const STAMP: Parameter = Parameter::new(
        "stamp",
        ParameterType::Choice(&[
            text!("read-first"),
            text!("own"),
            text!("clock"),
            text!("vector"),
        ]),
    )
    .title("Versioning")
    .description(
        "Read before write: the client gets the highest version from a read quorum and increments \
         it, so a write needs R replicas too. Client counter: it increments the highest version it \
         has seen itself. Timestamp: the client's clock in whole milliseconds; the last write \
         wins. Vector clock: a write supersedes what its client has read or written, and \
         concurrent versions stay as siblings.",
    )
    .default_value(DefaultValue::Name("read-first"))
    .labels(&[
        ("read-first", text!("Read before write")),
        ("own", text!("Client counter")),
        ("clock", text!("Timestamp")),
        ("vector", text!("Vector clock")),
    ])
    .needs(&[MODE.is(&["quorum"])]);

    pub(crate) const REPAIR: Parameter = Parameter::new("repair", ParameterType::Flag)
        .title("Read repair")
        .description(
            "After a read, the client sends the latest version to the replicas that returned a \
             stale one.",
        )
        .default_value(DefaultValue::Flag(false))
        .needs(&[MODE.is(&["quorum"])]);

    pub(crate) const WRITE_BACK: Parameter = Parameter::new("write_back", ParameterType::Flag)
        .title("Write-back (ABD)")
        .description("Before a read returns, the client writes its value back to W replicas.")
        .default_value(DefaultValue::Flag(false))
        .needs(&[MODE.is(&["quorum"])]);

    pub(crate) const ANTI_ENTROPY_MS: Parameter =
        Parameter::new("anti_entropy_ms", ParameterType::Span)
            .title("Anti-entropy interval")
            .description(
                "How often each replica reconciles all its keys with another replica; 0 for never.",
            )
            .default_value(DefaultValue::Ms(0))
            .needs(&[MODE.is(&["quorum"])]);

    pub(crate) const SLOPPY: Parameter = Parameter::new("sloppy", count(0, 63))
        .title("Fallback replicas")
        .description(
            "Sloppy quorum: how many of the replicas store no keys of their own, but accept writes \
             for unresponsive replicas.",
        )
        .default_value(DefaultValue::Number(0))
        .needs(&[MODE.is(&["quorum"])]);

    pub(crate) const HINT_MS: Parameter = Parameter::new("hint_ms", ParameterType::Period)
        .title("Hint timeout")
        .description(
            "How long a client waits for a replica's ack before it writes to a fallback replica, \
             and for a read quorum before it writes without one. Hinted handoff is retried at the \
             same interval.",
        )
        .default_value(DefaultValue::Ms(200))
        .needs(&[MODE.is(&["quorum"])])
        .needs(&[SLOPPY.is_on()])
        .means(Meaning::Timeout);

    pub(crate) const ACK: Parameter = Parameter::new(
        "ack",
        ParameterType::Choice(&[text!("one"), text!("majority"), text!("all")]),
    )
    .title("Write acks")
    .description(
        "When the primary acknowledges a write: at once (asynchronous replication), or once a \
         majority or all replicas store it (synchronous).",
    )
    .default_value(DefaultValue::Name("majority"))
    .labels(&[
        ("one", text!("Primary only")),
        ("majority", text!("Majority")),
        ("all", text!("All replicas")),
    ])
    .needs(&[MODE.is(&["primary"])]);

    pub(crate) const SHIP_MS: Parameter = Parameter::new("ship_ms", ParameterType::Span)
        .title("Replication interval")
        .description("How often the primary sends new writes to the backups; 0 for at once.")
        .default_value(DefaultValue::Ms(0))
        .needs(&[MODE.is(&["primary"])]);

    pub(crate) const FAILOVER: Parameter = Parameter::new(
        "failover",
        ParameterType::Choice(&[text!("none"), text!("timeout")]),
    )
    .title("Failover")
    .description(
        "On timeout: when the primary's heartbeats stop, the next backup becomes the primary.",
    )
    .default_value(DefaultValue::Name("none"))
    .labels(&[
        ("none", text!("No failover")),
        ("timeout", text!("On timeout")),
    ])
    .needs(&[MODE.is(&["primary"])]);

    pub(crate) const FAILOVER_MS: Parameter = Parameter::new("failover_ms", ParameterType::Period)
        .title("Failover timeout")
        .description("How long the next backup waits without a heartbeat before it takes over.")
        .default_value(DefaultValue::Ms(500))
        .needs(&[MODE.is(&["primary"])])
        .needs(&[FAILOVER.is(&["timeout"])])
        .means(Meaning::Timeout);

    pub(crate) const BEAT_MS: Parameter = Parameter::new("beat_ms", ParameterType::Period)
        .title("Heartbeat interval")
        .description("How often the primary sends a heartbeat.")
        .default_value(DefaultValue::Ms(100))
        .needs(&[MODE.is(&["primary"])]);

    pub(crate) const BROKEN: Parameter = crate::flaw::SETTING;
);

/// Parses a scenario's settings. `args` must already include the defaults.
pub(crate) fn read(args: &Args, membership: &Membership) -> Setup {
    let span = |name| args.span(name).unwrap_or_default();
    let nonzero = |name| Some(span(name)).filter(|span| span.0 > 0);
    let number = |name| args.number(name).map(|count| count.unsigned_abs() as u16);
    let fallbacks = number(SLOPPY.name).unwrap_or(0);
    let replicas = membership.servers().saturating_sub(fallbacks).max(1);
    let majority = replicas / 2 + 1;
    let is = |name, value| args.name(name) == Some(value);
    let settings = Settings {
        replicas,
        fallbacks,
        r: number(R.name).unwrap_or(majority).clamp(1, replicas),
        w: number(W.name).unwrap_or(majority).clamp(1, replicas),
        exact: is(ASK.name, "exact"),
        timeout: span(TIMEOUT_MS.name),
        read_first: is(STAMP.name, "read-first"),
        repair: args.flag(REPAIR.name),
        write_back: args.flag(WRITE_BACK.name),
        anti_entropy_interval: nonzero(ANTI_ENTROPY_MS.name),
        hint: (fallbacks > 0).then_some(span(HINT_MS.name)),
        primary: is(MODE.name, "primary"),
        acks: match args.name(ACK.name) {
            Some("one") => Acks::One,
            Some("all") => Acks::All,
            _ => Acks::Majority,
        },
        replication_interval: span(SHIP_MS.name),
        failover: is(FAILOVER.name, "timeout").then_some(span(FAILOVER_MS.name)),
        heartbeat_interval: span(BEAT_MS.name),
    };
    let versioning = match args.name(STAMP.name) {
        Some("clock") => Versioning::Timestamp,
        Some("vector") => Versioning::Vector,
        _ => Versioning::Counter,
    };
    Setup {
        settings,
        versioning,
    }
}

/// Returns the default of R or W, or `None` for any other setting.
pub(super) fn derived_default(name: &str, args: &Args, membership: &Membership) -> Option<Value> {
    let settings = read(args, membership);
    match name {
        name::R => Some(Value::Number(settings.r.into())),
        name::W => Some(Value::Number(settings.w.into())),
        _ => None,
    }
}

/// The parameters that apply only to primary-backup, and only to quorums.
const PRIMARY_ONLY: &[&str] = &[
    ACK.name,
    SHIP_MS.name,
    FAILOVER.name,
    FAILOVER_MS.name,
    BEAT_MS.name,
];
const QUORUM_ONLY: &[&str] = &[
    R.name,
    W.name,
    ASK.name,
    STAMP.name,
    REPAIR.name,
    WRITE_BACK.name,
    ANTI_ENTROPY_MS.name,
    SLOPPY.name,
    HINT_MS.name,
];

/// The shortest period allowed. A shorter one would flood the network.
const MIN_PERIOD: Span = Span::from_ms(1);

/// Rejects impossible settings, and those without effect.
pub(super) fn check(args: &Args, membership: &Membership) -> Result<(), ValidationError> {
    let settings = read(args, membership);
    let is_set = |name: &&&str| {
        let parameter = PARAMETERS.iter().find(|parameter| parameter.name == **name);
        let default = parameter.and_then(|parameter| parameter.default(args));
        args.0.get(**name).is_some() && args.0.get(**name) != default.as_ref()
    };
    let (unused, mode) = if settings.primary {
        (QUORUM_ONLY, "quorum")
    } else {
        (PRIMARY_ONLY, "primary")
    };
    if let Some(name) = unused.iter().find(is_set) {
        let message = t!("applies only to mode {mode}", mode = format!("{mode:?}"));
        return Err(ValidationError::new(name, message));
    }
    let replicas = i64::from(settings.replicas);
    let nodes = i64::from(membership.servers());
    let fallbacks = args.number(SLOPPY.name).unwrap_or(0);
    if fallbacks >= nodes {
        let message = t!(
            "must be at most {most}, not {stand_ins}: one replica has to store the keys",
            most = nodes - 1,
            stand_ins = fallbacks
        );
        return Err(ValidationError::new(SLOPPY.name, message));
    }
    for name in [R.name, W.name] {
        if let Some(count) = args.number(name).filter(|count| *count > replicas) {
            let message = t!(
                "must be at most {homes}, the number of replicas that store keys, not {count}",
                homes = replicas,
                count
            );
            return Err(ValidationError::new(name, message));
        }
    }
    if fallbacks == 0 && is_set(&&HINT_MS.name) {
        return Err(ValidationError::new(
            HINT_MS.name,
            t!("applies only to a sloppy quorum: set sloppy to 1 or more"),
        ));
    }
    if settings.vectors() && settings.write_back {
        let message =
            t!("cannot be combined with stamp \"vector\": ABD needs totally ordered versions");
        return Err(ValidationError::new(WRITE_BACK.name, message));
    }
    if settings.failover.is_none() && is_set(&&FAILOVER_MS.name) {
        return Err(ValidationError::new(
            FAILOVER_MS.name,
            t!("applies only to failover \"timeout\""),
        ));
    }
    if settings
        .failover
        .is_some_and(|timeout| settings.heartbeat_interval.times(2) > timeout)
    {
        let message = "must be at most half of failover_ms, or a live primary will be suspected";
        return Err(ValidationError::new(BEAT_MS.name, t(message)));
    }
    check_periods(args)
}

fn check_periods(args: &Args) -> Result<(), ValidationError> {
    for name in [
        ANTI_ENTROPY_MS.name,
        SHIP_MS.name,
        BEAT_MS.name,
        HINT_MS.name,
        FAILOVER_MS.name,
    ] {
        let period = args.span(name).unwrap_or_default();
        if period.0 > 0 && period < MIN_PERIOD {
            return Err(ValidationError::new(
                name,
                t!("must be 0, or at least 1 ms"),
            ));
        }
    }
    Ok(())
}
