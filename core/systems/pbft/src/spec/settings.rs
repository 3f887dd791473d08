//! Declares the settings of pBFT, and parses their values.
//!
//! `PARAMETERS` describes each setting for forms and scenario files, and `read` turns the chosen
//! values into the [`Settings`] that nodes use. The functions at the end validate the settings, and
//! derive the quorum sizes and the liveness bound from them.

use super::behaviours::UNVERIFIABLE;
use quorumscope_engine::base::quorum::Quorums;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::check::assumptions;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::model::parameter::{
    Args, DefaultValue, Parameter, ParameterType, ValidationError, Value,
};
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::{audit, declare, t};

/// The settings of one run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Settings {
    /// How long a backup waits for a request to execute.
    pub view_timeout: Span,
    /// How long a client waits for a result before it resends its request to all replicas.
    pub client_timeout: Span,
    /// The number of sequence numbers between checkpoints (K).
    pub checkpoint_interval: u64,
    /// How far the high watermark lies above the low one (L).
    pub window: u64,
    /// How many requests the primary may put under one sequence number.
    pub batch: u32,
    /// Whether replicas execute a request as soon as it is prepared, before it commits (section
    /// 5.1).
    pub tentative: bool,
    /// Whether replicas answer reads without ordering them (section 5.1).
    pub read_only: bool,
    /// Whether clients wait for a full quorum of matching replies instead of f + 1.
    pub reply_quorum: bool,
    /// The interval of STATUS messages; zero disables them.
    pub status: Span,
    /// A broken variant: prepared requests execute without a COMMIT phase.
    pub without_commit: bool,
    /// A broken variant: each replica assigns sequence numbers itself.
    pub without_pre_prepare: bool,
}

impl Default for Settings {
    fn default() -> Self {
        read(&super::SPEC.defaults())
    }
}

/// The maximum checkpoint interval, window size and batch size.
const MAX_COUNT: i64 = 1_000_000;

const COUNT: ParameterType = ParameterType::Number {
    min: 1,
    max: MAX_COUNT,
};

declare!(
    /// The parameters, in the order of the settings form.
    pub(crate) const PARAMETERS: &[Parameter];

    pub(crate) const QUORUM: Parameter = Parameter::new("quorum", ParameterType::Votes)
        .title("Quorum")
        .description(
            "Matching votes needed to prepare and to commit. Default: the smallest safe quorum, 2f \
             + 1 when n = 3f + 1.",
        )
        .default_value(DefaultValue::Nothing)
        .means(Meaning::MovesBound);

    pub(crate) const VIEW_TIMEOUT_MS: Parameter =
        Parameter::new("view_timeout_ms", ParameterType::Period)
            .title("View-change timeout")
            .description(
                "How long a backup waits for a request to execute before it starts a view change.",
            )
            .default_value(DefaultValue::Ms(500));

    pub(crate) const CLIENT_TIMEOUT_MS: Parameter =
        Parameter::new("client_timeout_ms", ParameterType::Period)
            .title("Client timeout")
            .description(
                "How long a client waits for a result before it broadcasts its request to all \
                 replicas.",
            )
            .default_value(DefaultValue::Ms(1000));

    pub(crate) const CHECKPOINT_INTERVAL: Parameter = Parameter::new("checkpoint_interval", COUNT)
        .title("Checkpoint interval (K)")
        .description(
            "Replicas take a checkpoint every K sequence numbers. A stable checkpoint lets them \
             truncate the log.",
        )
        .default_value(DefaultValue::Number(10));

    pub(crate) const WINDOW: Parameter = Parameter::new("window", COUNT)
        .title("Watermark window (L)")
        .description(
            "The distance from the low watermark (the last stable checkpoint) to the high \
             watermark: at least K. Default: 2K, but at most 1000000.",
        )
        .default_value(DefaultValue::Of(twice_the_interval));

    pub(crate) const BATCH: Parameter = Parameter::new("batch", COUNT)
        .title("Batch size")
        .description("The most requests that the primary orders under one sequence number.")
        .default_value(DefaultValue::Number(1));

    pub(crate) const TENTATIVE: Parameter = Parameter::new("tentative", ParameterType::Flag)
        .title("Tentative execution")
        .description("Execute when prepared, before commit (section 5.1).")
        .default_value(DefaultValue::Flag(false));

    pub(crate) const READ_ONLY: Parameter = Parameter::new("read_only", ParameterType::Flag)
        .title("Read-only requests")
        .description(
            "Answer reads without ordering them, once what they reflect is committed (section \
             5.1).",
        )
        .default_value(DefaultValue::Flag(false));

    pub(crate) const REPLY_QUORUM: Parameter =
        assumptions::REPLY_QUORUM.default_value(DefaultValue::Of(default_reply_quorum));

    pub(crate) const STATUS_MS: Parameter = Parameter::new("status_ms", ParameterType::Span)
        .title("STATUS interval")
        .description(
            "How often replicas report their progress, so that a lagging replica learns what it \
             missed (Castro 2001). 0: never.",
        )
        .default_value(DefaultValue::Ms(0));

    pub(crate) const AUDIT: Parameter = audit::SETTING;

    pub(crate) const MACS: Parameter = Parameter::new("macs", ParameterType::Flag)
        .title("MACs instead of signatures")
        .description(
            "For the audit: a message authentication code (MAC) convinces only its recipient, so a \
             replica may know that another is faulty, but cannot prove it. The run stays the same.",
        )
        .default_value(DefaultValue::Flag(false))
        .needs(&[AUDIT.is_on()]);

    pub(crate) const WITHOUT_COMMIT: Parameter =
        Parameter::new("without_commit", ParameterType::Flag)
            .title("Leave out COMMIT")
            .description(
                "Replicas execute a request as soon as it is prepared. This broken variant shows \
                 why pBFT needs the COMMIT phase.",
            )
            .default_value(DefaultValue::Flag(false))
            .voids_guarantees(
                "Without the COMMIT phase nothing is guaranteed: a view change may lose a request \
                 that one replica has executed.",
            );

    pub(crate) const WITHOUT_PRE_PREPARE: Parameter =
        Parameter::new("without_pre_prepare", ParameterType::Flag)
            .title("Leave out PRE-PREPARE")
            .description(
                "Clients broadcast, and each replica numbers requests as they arrive. This broken \
                 variant shows why pBFT needs a primary.",
            )
            .default_value(DefaultValue::Flag(false))
            .voids_guarantees(
                "Without the PRE-PREPARE phase nothing is guaranteed: replicas that receive \
                 requests in different orders agree on a sequence number only by chance.",
            );

    pub(crate) const BROKEN: Parameter = crate::flaw::SETTING;
);

/// Returns the default window, which is twice the checkpoint interval (section 4.3).
fn twice_the_interval(args: &Args) -> Value {
    let interval = args.number(CHECKPOINT_INTERVAL.name).unwrap_or(10);
    Value::Number((2 * interval).min(MAX_COUNT))
}

/// Returns the default of `reply_quorum`, which is on if read-only requests are.
///
/// Read-only requests are linearizable only if every result needs a quorum of replies (Berger,
/// Reiser & Bessani, Making reads in BFT state machine replication fast, linearizable, and live,
/// SRDS 2021).
fn default_reply_quorum(args: &Args) -> Value {
    Value::Flag(args.flag(READ_ONLY.name))
}

/// Parses a scenario's settings. `args` must already include the defaults.
pub(crate) fn read(args: &Args) -> Settings {
    let span = |name| args.span(name).unwrap_or_default();
    let count = |name| args.number(name).unwrap_or(1).unsigned_abs();
    Settings {
        view_timeout: span(VIEW_TIMEOUT_MS.name),
        client_timeout: span(CLIENT_TIMEOUT_MS.name),
        checkpoint_interval: count(CHECKPOINT_INTERVAL.name),
        window: count(WINDOW.name),
        batch: count(BATCH.name) as u32,
        tentative: args.flag(TENTATIVE.name),
        read_only: args.flag(READ_ONLY.name),
        reply_quorum: args.flag(REPLY_QUORUM.name),
        status: span(STATUS_MS.name),
        without_commit: args.flag(WITHOUT_COMMIT.name),
        without_pre_prepare: args.flag(WITHOUT_PRE_PREPARE.name),
    }
}

/// Rejects an audit of too many replicas, and a window below the checkpoint interval.
pub(super) fn check(args: &Args, membership: &Membership) -> Result<(), ValidationError> {
    audit::check(args, membership)?;
    let Settings {
        checkpoint_interval,
        window,
        ..
    } = read(args);
    if window >= checkpoint_interval {
        return Ok(());
    }
    let message = t!(
        "must be at least checkpoint_interval, which is {interval}, not {window}: \
         no checkpoint would ever fit",
        interval = checkpoint_interval,
        window
    );
    Err(ValidationError::new(WINDOW.name, message))
}

/// Returns the time within which a request must be answered while a quorum is available. The bound
/// is four client timeouts, plus the doubling view-change timeouts of f consecutive faulty
/// primaries (section 4.5.2).
///
/// Returns `None` if delays are long relative to the view-change timeout, or if a client sends
/// requests that only some replicas can verify.
pub(super) fn answers_within(scenario: &Scenario) -> Option<Span> {
    let settings = read(&scenario.settings);
    // The bound applies only if the timeout covers eight message delays at the 99.9th percentile.
    let is_synchronous = settings.view_timeout >= scenario.latency.p999().times(8);
    // Allow 4 · 2ᶠ view-change timeouts. Limiting f keeps the shift from overflowing.
    let view_change_time = settings
        .view_timeout
        .times(4u64 << scenario.votes().f.min(40));
    let is_unverifiable =
        |action: &FaultInjection| action.args.name("behaviour") == Some(UNVERIFIABLE.name);
    let is_bounded = is_synchronous && !scenario.script.iter().any(is_unverifiable);
    is_bounded.then(|| settings.client_timeout.times(4) + view_change_time.min(Span::MAX))
}

/// Returns the quorum sizes for the number of replicas, unless the setting `quorum` overrides them.
pub(super) fn quorums(args: &Args, membership: &Membership) -> Quorums {
    let set = args.number(QUORUM.name).map(|quorum| quorum as u32);
    Quorums::byzantine(membership.servers().into()).overridden(set)
}
