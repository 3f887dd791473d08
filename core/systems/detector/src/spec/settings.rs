//! The settings of the failure detectors: their definitions and their parsed values.

use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::knob::{Args, DefaultValue, Knob, KnobType, ValidationError, Value};
use quorumscope_engine::model::membership::Membership;
use quorumscope_engine::{t, text};
use std::ops::Deref;

/// How a node guesses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// It waits so long for a heartbeat [14].
    Fixed,
    /// It waits longer after each mistake [14].
    Adaptive,
    /// It learns from the gaps between heartbeats [16].
    Phi,
    /// It probes, and asks others to probe [17].
    Swim,
}

/// The settings of one run.
#[derive(Clone, Debug)]
pub struct Settings {
    /// How it guesses.
    pub mode: Mode,
    /// How often a node says that it is there; with probes, how long a period is.
    pub beat: Span,
    /// How long a silence may last.
    pub timeout: Span,
    /// How much more patience a mistake brings.
    pub adapt: Span,
    /// It wants to be wrong once in 10 to the power of this many beats.
    pub phi: u32,
    /// From so many gaps it learns.
    pub window: u32,
    /// The least deviation that it reckons with.
    pub min_sigma: Span,
    /// How long it waits for the answer to a ping.
    pub ack: Span,
    /// How many others are asked to try.
    pub k: u32,
}

/// The [`Settings`], and what Akka adds to phi accrual.
#[derive(Clone, Debug)]
pub struct Config {
    settings: Settings,
    /// What is added to the mean inter-arrival time; zero for other detectors.
    pub(crate) pause: Span,
    /// Whether a gap that led to a suspicion is left out of the history.
    pub(crate) skip_outages: bool,
}

impl Deref for Config {
    type Target = Settings;

    fn deref(&self) -> &Settings {
        &self.settings
    }
}

/// SWIM's default ping timeout: just above the longest round trip of the default latency.
const SWIM_ACK: Span = Span::from_ms(125);
/// Its default period, three round trips: an indirect probe takes two (Das et al., section 3.1).
const SWIM_PERIOD: Span = Span::from_ms(375);

fn usual_period(args: &Args) -> Value {
    Value::Span(match args.name("mode") {
        Some("swim") => SWIM_PERIOD,
        _ => Span::from_ms(100),
    })
}

fn usual_ack(args: &Args) -> Value {
    Value::Span(match (args.name("mode"), args.span("beat_ms")) {
        (Some("swim"), Some(SWIM_PERIOD)) => SWIM_ACK,
        _ => Span::from_ms(50),
    })
}

/// What may be set, in the order of forms.
pub(super) const KNOBS: &[Knob] = &[
    Knob::setting(
        "mode",
        "Detector",
        "Fixed: a constant heartbeat timeout. Adaptive: the timeout grows with each false positive. \
            Phi accrual: it is estimated from past heartbeats. SWIM: pings, indirect probes and gossip.",
        KnobType::Choice(&[text!("fixed"), text!("adaptive"), "phi", "swim"]),
        DefaultValue::Name("fixed"),
    ),
    Knob::setting(
        "beat_ms",
        "Heartbeat interval",
        "How often each node sends a heartbeat; in SWIM, the length of a protocol period, which should \
            be at least three round-trip times. Default: 100 ms, or 375 ms for SWIM.",
        KnobType::Period,
        DefaultValue::Of(usual_period),
    ),
    Knob::setting(
        "timeout_ms",
        "Timeout",
        "How long a node may go without a heartbeat before it is suspected. For the adaptive and phi \
            accrual detectors, the initial value.",
        KnobType::Period,
        DefaultValue::Ms(250),
    ),
    Knob::setting(
        "adapt_ms",
        "Timeout step",
        "Adaptive detector: how much each false positive adds to the timeout.",
        KnobType::Span,
        DefaultValue::Ms(50),
    ),
    Knob::setting(
        "phi",
        "Phi threshold",
        "Phi accrual: the suspicion level at which a node is suspected. A threshold of 3 aims at one \
            false positive in 1,000 heartbeats.",
        KnobType::Number { min: 1, max: 16 },
        DefaultValue::Number(8),
    ),
    Knob::setting(
        "window",
        "Window size",
        "Phi accrual: how many recent heartbeat inter-arrival times the estimate uses.",
        KnobType::Number { min: 1, max: 1000 },
        DefaultValue::Number(100),
    ),
    Knob::setting(
        "min_sigma_ms",
        "Minimum deviation",
        "Phi accrual: the lower limit for the estimated jitter, the standard deviation of \
            inter-arrival times.",
        KnobType::Period,
        DefaultValue::Ms(10),
    ),
    Knob::setting(
        "pause_ms",
        "Acceptable pause",
        "Phi accrual: a pause in heartbeats that is tolerated, such as for garbage collection. It is \
            added to the mean inter-arrival time, as in Akka.",
        KnobType::Span,
        DefaultValue::Ms(0),
    ),
    Knob::setting(
        "skip_outages",
        "Ignore outages",
        "Phi accrual: a gap that led to a suspicion is left out of the heartbeat history, as in Akka.",
        KnobType::Flag,
        DefaultValue::Flag(false),
    ),
    Knob::setting(
        "ack_ms",
        "Ping timeout",
        "SWIM: how long a node waits for an ack before it starts indirect probes. Default: 125 ms \
            with the default period, otherwise 50 ms.",
        KnobType::Period,
        DefaultValue::Of(usual_ack),
    ),
    Knob::setting(
        "k",
        "Indirect probes",
        "SWIM: how many other nodes receive a ping-req (k).",
        KnobType::Number { min: 0, max: 10 },
        DefaultValue::Number(3),
    ),
    super::super::flaw::SETTING,
];

/// The settings of a scenario, whose defaults are filled in.
pub(crate) fn read(args: &Args) -> Config {
    let span = |name| args.span(name).unwrap_or_default();
    let number = |name| args.number(name).unwrap_or(0).unsigned_abs() as u32;
    let settings = Settings {
        mode: match args.name("mode") {
            Some("adaptive") => Mode::Adaptive,
            Some("phi") => Mode::Phi,
            Some("swim") => Mode::Swim,
            _ => Mode::Fixed,
        },
        beat: span("beat_ms"),
        timeout: span("timeout_ms"),
        adapt: span("adapt_ms"),
        phi: number("phi"),
        window: number("window"),
        min_sigma: span("min_sigma_ms"),
        ack: span("ack_ms"),
        k: number("k"),
    };
    Config {
        pause: match settings.mode {
            Mode::Phi => span("pause_ms"),
            _ => Span::ZERO,
        },
        skip_outages: args.flag("skip_outages"),
        settings,
    }
}

/// Below this a period floods the network.
const SHORTEST: Span = Span::from_ms(1);

/// Refuses what floods the network, and an answer that is waited for longer than the period lasts.
pub(super) fn check(args: &Args, _: &Membership) -> Result<(), ValidationError> {
    let settings = read(args);
    if settings.beat < SHORTEST {
        return Err(ValidationError::new("beat_ms", t!("must be at least 1 ms")));
    }
    if settings.mode == Mode::Swim && settings.ack >= settings.beat {
        let message =
            "must be less than beat_ms, the protocol period, to leave time for indirect probes";
        return Err(ValidationError::new("ack_ms", t(message)));
    }
    Ok(())
}
