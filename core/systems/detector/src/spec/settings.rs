//! The settings of the failure detectors: their definitions and their parsed values.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/detector.md`.

use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::model::parameter::{
    Args, DefaultValue, Parameter, ParameterType, ValidationError, Value,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::{declare, t, text};
use std::ops::Deref;

/// The detection algorithm.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// Heartbeats with a fixed timeout [14].
    Fixed,
    /// Heartbeats with a timeout that grows after each false positive [14].
    Adaptive,
    /// Phi accrual: the timeout is estimated from heartbeat inter-arrival times [16].
    Phi,
    /// SWIM: direct and indirect probes [17].
    Swim,
}

/// The settings of one run.
#[derive(Clone, Debug)]
pub struct Settings {
    /// The detection algorithm.
    pub mode: Mode,
    /// The heartbeat interval, or SWIM's protocol period.
    pub heartbeat_interval: Span,
    /// The heartbeat timeout. For the adaptive and phi accrual detectors, this is only the initial
    /// value.
    pub timeout: Span,
    /// The increase of an adaptive timeout after a false positive.
    pub adapt: Span,
    /// The phi threshold, which aims at one false positive in 10^phi heartbeats.
    pub phi: u32,
    /// The number of inter-arrival times in the phi accrual estimate.
    pub window: u32,
    /// The lower limit for the estimated standard deviation.
    pub min_sigma: Span,
    /// SWIM's ping timeout.
    pub ack: Span,
    /// The number of indirect probes.
    pub k: u32,
}

/// The [`Settings`], plus Akka's additions to phi accrual and the choice of a central monitor.
#[derive(Clone, Debug)]
pub struct Config {
    settings: Settings,
    /// The acceptable pause, which phi accrual adds to the mean inter-arrival time; zero for other
    /// detectors.
    pub(crate) pause: Span,
    /// Whether a gap that led to a suspicion is left out of the history.
    pub(crate) skip_outages: bool,
    /// Whether node 0 monitors the others, and nobody else monitors anyone [25].
    pub(crate) is_central: bool,
}

impl Config {
    /// Returns the central monitor, which alone monitors the others, if the run has one.
    pub(crate) fn central_monitor(&self) -> Option<NodeId> {
        self.is_central.then_some(NodeId(0))
    }

    /// Returns whether `observer` monitors `peer`.
    pub(crate) fn monitors(&self, observer: NodeId, peer: NodeId) -> bool {
        observer != peer && self.central_monitor().is_none_or(|only| only == observer)
    }
}

impl Deref for Config {
    type Target = Settings;

    fn deref(&self) -> &Settings {
        &self.settings
    }
}

/// SWIM's default ping timeout: just above the longest round trip of the default latency.
const SWIM_ACK: Span = Span::from_ms(125);
/// SWIM's default protocol period. It lasts three round trips, since an indirect probe takes two
/// (Das et al., section 3.1).
const SWIM_PERIOD: Span = Span::from_ms(375);

fn default_period(args: &Args) -> Value {
    Value::Span(match args.name(MODE.name) {
        Some("swim") => SWIM_PERIOD,
        _ => Span::from_ms(100),
    })
}

fn default_ack(args: &Args) -> Value {
    Value::Span(match (args.name(MODE.name), args.span(BEAT_MS.name)) {
        (Some("swim"), Some(SWIM_PERIOD)) => SWIM_ACK,
        _ => Span::from_ms(50),
    })
}

declare!(
    /// The settings, in display order.
    pub(crate) const PARAMETERS: &[Parameter];

    pub(crate) const MODE: Parameter = Parameter::new(
        "mode",
        ParameterType::Choice(&[text!("fixed"), text!("adaptive"), "phi", "swim"]),
    )
    .title("Detector")
    .description(
        "Fixed: a constant heartbeat timeout. Adaptive: the timeout grows with each false \
         positive. Phi accrual: it is estimated from past heartbeats. SWIM: pings, indirect probes \
         and gossip.",
    )
    .default_value(DefaultValue::Name("fixed"))
    .labels(&[
        ("fixed", text!("Fixed timeout")),
        ("adaptive", text!("Adaptive timeout")),
        ("phi", text!("Phi accrual")),
        ("swim", text!("SWIM")),
    ]);

    pub(crate) const BEAT_MS: Parameter = Parameter::new("beat_ms", ParameterType::Period)
        .title("Heartbeat interval")
        .description(
            "How often each node sends a heartbeat; in SWIM, the length of a protocol period, \
             which should be at least three round-trip times. Default: 100 ms, or 375 ms for SWIM.",
        )
        .default_value(DefaultValue::Of(default_period));

    pub(crate) const TIMEOUT_MS: Parameter = Parameter::new("timeout_ms", ParameterType::Period)
        .title("Timeout")
        .description(
            "How long a node may go without a heartbeat before it is suspected. For the adaptive \
             and phi accrual detectors, the initial value.",
        )
        .default_value(DefaultValue::Ms(250))
        .needs(&[MODE.is(&["fixed", "adaptive", "phi"])])
        .means(Meaning::Timeout);

    pub(crate) const ADAPT_MS: Parameter = Parameter::new("adapt_ms", ParameterType::Span)
        .title("Timeout step")
        .description("Adaptive detector: how much each false positive adds to the timeout.")
        .default_value(DefaultValue::Ms(50))
        .needs(&[MODE.is(&["adaptive"])]);

    pub(crate) const PHI: Parameter =
        Parameter::new("phi", ParameterType::Number { min: 1, max: 16 })
            .title("Phi threshold")
            .description(
                "Phi accrual: the suspicion level at which a node is suspected. A threshold of 3 \
                 aims at one false positive in 1,000 heartbeats.",
            )
            .default_value(DefaultValue::Number(8))
            .needs(&[MODE.is(&["phi"])]);

    pub(crate) const WINDOW: Parameter = Parameter::new(
        "window",
        ParameterType::Number {
            min: 1,
            max: 10_000,
        },
    )
    .title("Window size")
    .description("Phi accrual: how many recent heartbeat inter-arrival times the estimate uses.")
    .default_value(DefaultValue::Number(100))
    .needs(&[MODE.is(&["phi"])]);

    pub(crate) const MIN_SIGMA_MS: Parameter =
        Parameter::new("min_sigma_ms", ParameterType::Period)
            .title("Minimum deviation")
            .description(
                "Phi accrual: the lower limit for the estimated jitter, the standard deviation of \
                 inter-arrival times.",
            )
            .default_value(DefaultValue::Ms(10))
            .needs(&[MODE.is(&["phi"])]);

    pub(crate) const PAUSE_MS: Parameter = Parameter::new("pause_ms", ParameterType::Span)
        .title("Acceptable pause")
        .description(
            "Phi accrual: a pause in heartbeats that is tolerated, such as for garbage collection. \
             It is added to the mean inter-arrival time, as in Akka.",
        )
        .default_value(DefaultValue::Ms(0))
        .needs(&[MODE.is(&["phi"])]);

    pub(crate) const SKIP_OUTAGES: Parameter = Parameter::new("skip_outages", ParameterType::Flag)
        .title("Ignore outages")
        .description(
            "Phi accrual: a gap that led to a suspicion is left out of the heartbeat history, as \
             in Akka.",
        )
        .default_value(DefaultValue::Flag(false))
        .needs(&[MODE.is(&["phi"])]);

    pub(crate) const ACK_MS: Parameter = Parameter::new("ack_ms", ParameterType::Period)
        .title("Ping timeout")
        .description(
            "SWIM: how long a node waits for an ack before it starts indirect probes. Default: 125 \
             ms with the default period, otherwise 50 ms.",
        )
        .default_value(DefaultValue::Of(default_ack))
        .needs(&[MODE.is(&["swim"])])
        .means(Meaning::Timeout);

    pub(crate) const K: Parameter = Parameter::new("k", ParameterType::Number { min: 0, max: 10 })
        .title("Indirect probes")
        .description("SWIM: how many other nodes receive a ping-req (k).")
        .default_value(DefaultValue::Number(3))
        .needs(&[MODE.is(&["swim"])]);

    pub(crate) const CENTRAL: Parameter = Parameter::new("central", ParameterType::Flag)
        .title("Central monitor")
        .description("Only node 0 monitors the others, which send their heartbeats to it alone.")
        .default_value(DefaultValue::Nothing)
        .needs(&[MODE.is(&["fixed", "adaptive", "phi"])]);

    pub(crate) const BROKEN: Parameter = crate::flaw::SETTING;
);

/// Parses the settings of a scenario. The defaults must already be filled in.
pub(crate) fn read(args: &Args) -> Config {
    let span = |name| args.span(name).unwrap_or_default();
    let number = |name| args.number(name).unwrap_or(0).unsigned_abs() as u32;
    let settings = Settings {
        mode: match args.name(MODE.name) {
            Some("adaptive") => Mode::Adaptive,
            Some("phi") => Mode::Phi,
            Some("swim") => Mode::Swim,
            _ => Mode::Fixed,
        },
        heartbeat_interval: span(BEAT_MS.name),
        timeout: span(TIMEOUT_MS.name),
        adapt: span(ADAPT_MS.name),
        phi: number(PHI.name),
        window: number(WINDOW.name),
        min_sigma: span(MIN_SIGMA_MS.name),
        ack: span(ACK_MS.name),
        k: number(K.name),
    };
    Config {
        pause: match settings.mode {
            Mode::Phi => span(PAUSE_MS.name),
            _ => Span::ZERO,
        },
        skip_outages: args.flag(SKIP_OUTAGES.name),
        is_central: args.flag(CENTRAL.name) && settings.mode != Mode::Swim,
        settings,
    }
}

/// The shortest period allowed. A shorter period would flood the network.
const MIN_PERIOD: Span = Span::from_ms(1);

/// Rejects a period that would flood the network, and a ping timeout that is not shorter than the
/// period.
pub(super) fn check(args: &Args, _: &Membership) -> Result<(), ValidationError> {
    let settings = read(args);
    if settings.heartbeat_interval < MIN_PERIOD {
        return Err(ValidationError::new(
            BEAT_MS.name,
            t!("must be at least 1 ms"),
        ));
    }
    if settings.mode == Mode::Swim && settings.ack >= settings.heartbeat_interval {
        let message =
            "must be less than beat_ms, the protocol period, to leave time for indirect probes";
        return Err(ValidationError::new(ACK_MS.name, t(message)));
    }
    Ok(())
}
