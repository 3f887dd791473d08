//! The settings of clock synchronization: their definitions and their parsed values.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/clocks.md`.

use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::parameter::{
    Args, DefaultValue, Parameter, ParameterType, ValidationError, Value,
};
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::{declare, t, text};
use std::ops::Deref;

/// The synchronization algorithm.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// No synchronization.
    None,
    /// Cristian's algorithm: one time server [6].
    Cristian,
    /// NTP: several time servers, whose processing time is excluded from the delay [7].
    Ntp,
    /// The Berkeley algorithm: the average of all clocks [8].
    Berkeley,
}

/// The settings of one run.
#[derive(Clone, Debug)]
pub struct Settings {
    /// The synchronization algorithm.
    pub mode: Mode,
    /// The sync interval.
    pub period: Span,
    /// Cristian's samples per synchronization; the one with the shortest round trip is used.
    pub tries: u32,
    /// Berkeley's outlier threshold: clocks further apart are not averaged together.
    pub gamma: Option<Span>,
    /// Whether a clock that is ahead is slowed down instead of being set back [5].
    pub slew: bool,
    /// A time server's processing time.
    pub process: Span,
    /// The maximum initial offset behind true time.
    pub spread: Span,
}

/// The [`Settings`], plus the values that textbook exercises specify.
#[derive(Clone, Debug)]
pub struct Config {
    settings: Settings,
    /// The shortest one-way delay that Cristian's algorithm assumes.
    pub(crate) min_delay: Span,
    /// The true time of day at the start, since midnight, if it is given.
    pub(crate) time_of_day: Option<Span>,
    /// The minimum round-trip times of successive requests.
    pub(crate) round_trips: Vec<Span>,
}

impl Deref for Config {
    type Target = Settings;

    fn deref(&self) -> &Settings {
        &self.settings
    }
}

/// The limit on samples per synchronization, and on configured round-trip times.
const MAX_TRIES: i64 = 20;
const MAX_ROUND_TRIP: Span = Span::from_ms(60_000);

declare!(
    /// The settings, in display order.
    pub(crate) const PARAMETERS: &[Parameter];

    pub(crate) const MODE: Parameter = Parameter::new(
        "mode",
        ParameterType::Choice(&[text!("none"), "cristian", "ntp", "berkeley"]),
    )
    .title("Algorithm")
    .description(
        "Cristian's algorithm: query one time server. NTP: query all time servers and filter the \
         samples. Berkeley: average all clocks, with no external time source. None: no \
         synchronization.",
    )
    .default_value(DefaultValue::Name("cristian"))
    .labels(&[
        ("none", text!("No sync")),
        ("cristian", text!("Cristian's algorithm")),
        ("ntp", text!("NTP")),
        ("berkeley", text!("Berkeley algorithm")),
    ]);

    pub(crate) const PERIOD_MS: Parameter = Parameter::new("period_ms", ParameterType::Period)
        .title("Sync interval")
        .description("How often the clocks are synchronized.")
        .default_value(DefaultValue::Ms(1000));

    pub(crate) const ROUND_TRIPS: Parameter = Parameter::new("round_trips", ParameterType::TEXT)
        .title("Round-trip times")
        .description(
            "The round-trip times of successive time requests in ms, such as 22, 25, 20. A reply \
             that arrives earlier is held back until then, so choose a latency of at most half the \
             shortest.",
        )
        .default_value(DefaultValue::Nothing)
        .needs(&[MODE.is(&["cristian", "ntp"])]);

    pub(crate) const TRIES: Parameter = Parameter::new(
        "tries",
        ParameterType::Number {
            min: 1,
            max: MAX_TRIES,
        },
    )
    .title("Samples")
    .description(
        "Cristian's algorithm: how many time requests a node sends per synchronization. It uses \
         the reply with the shortest round-trip time. Default: one, or one for each given \
         round-trip time.",
    )
    .default_value(DefaultValue::Of(default_tries))
    .needs(&[MODE.is(&["cristian"])]);

    pub(crate) const MIN_DELAY_MS: Parameter = Parameter::new("min_delay_ms", ParameterType::Span)
        .title("Minimum delay")
        .description(
            "Cristian's algorithm: the shortest one-way delay that a node assumes. Its error bound \
             is half the round-trip time minus this.",
        )
        .default_value(DefaultValue::Ms(0))
        .needs(&[MODE.is(&["cristian"])]);

    pub(crate) const GAMMA_MS: Parameter = Parameter::new("gamma_ms", ParameterType::Span)
        .title("Outlier threshold")
        .description(
            "Berkeley algorithm: only the largest group of clocks within this distance of each \
             other is averaged; 0 averages all.",
        )
        .default_value(DefaultValue::Ms(0))
        .needs(&[MODE.is(&["berkeley"])]);

    pub(crate) const SLEW: Parameter = Parameter::new("slew", ParameterType::Flag)
        .title("Slewing")
        .description(
            "A clock that is ahead runs 0.05 % slower until it is on time. Without slewing, it is \
             stepped back at once. Real NTP slews only offsets of up to 125 ms, and steps larger \
             ones.",
        )
        .default_value(DefaultValue::Flag(true))
        .needs(&[MODE.is(&["cristian", "ntp", "berkeley"])]);

    pub(crate) const PROCESS_MS: Parameter = Parameter::new("process_ms", ParameterType::Span)
        .title("Server processing time")
        .description(
            "How long a time server takes to reply. NTP subtracts this from the round-trip time.",
        )
        .default_value(DefaultValue::Ms(0))
        .needs(&[MODE.is(&["cristian", "ntp"])]);

    pub(crate) const SPREAD_MS: Parameter = Parameter::new("spread_ms", ParameterType::Span)
        .title("Initial offset")
        .description(
            "Each clock starts behind by between half of this and all of it. Time servers start on \
             time, except with the Berkeley algorithm.",
        )
        .default_value(DefaultValue::Ms(500));

    pub(crate) const TIME_OF_DAY: Parameter = Parameter::new("time_of_day", ParameterType::TEXT)
        .title("Time of day")
        .description(
            "The true time of day at which the run starts, such as 10:54:28.285. Default: noon.",
        )
        .default_value(DefaultValue::Nothing);

    pub(crate) const BROKEN: Parameter = crate::flaw::SETTING;
);

/// Returns the default number of samples: one for each given round-trip time, or else one.
fn default_tries(args: &Args) -> Value {
    let given = args.name(ROUND_TRIPS.name).and_then(round_trips);
    Value::Number(given.map_or(1, |times| times.len() as i64))
}

/// Parses a whole number of one to six digits.
fn digits(text: &str) -> Option<u64> {
    let is_plain = text.len() <= 6 && text.bytes().all(|byte| byte.is_ascii_digit());
    text.parse().ok().filter(|_| is_plain)
}

/// Parses a number with up to three decimals, and returns it in thousandths.
fn thousandths(text: &str) -> Option<u64> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, "0"));
    let missing_decimals = 3usize.checked_sub(fraction.len())?;
    Some(digits(whole)? * 1000 + digits(fraction)? * 10u64.pow(missing_decimals as u32))
}

/// Parses a list of round-trip times in milliseconds, such as `22, 25, 20`.
fn round_trips(text: &str) -> Option<Vec<Span>> {
    let parts = text.split(|c: char| c == ',' || c.is_whitespace());
    let parts = parts.filter(|part| !part.is_empty());
    // A thousandth of a millisecond is a microsecond, the unit of a `Span`.
    let spans = parts.map(|part| thousandths(part).map(Span));
    let spans = spans.map(|span| span.filter(|span| *span <= MAX_ROUND_TRIP));
    let times: Vec<Span> = spans.collect::<Option<_>>()?;
    (1..=MAX_TRIES)
        .contains(&(times.len() as i64))
        .then_some(times)
}

/// Parses a time of day, such as `10:54`, `10:54:28` or `10:54:28.285`, into the time since
/// midnight.
fn time_of_day(text: &str) -> Option<Span> {
    let mut parts = text.trim().splitn(3, ':');
    let hours = digits(parts.next()?)?;
    let minutes = digits(parts.next()?)?;
    let ms = parts.next().map_or(Some(0), thousandths)?;
    (hours < 24 && minutes < 60 && ms < 60_000)
        .then(|| Span::from_ms((hours * 60 + minutes) * 60_000 + ms))
}

/// Parses the settings of a scenario. The defaults must already be filled in.
pub(crate) fn read(args: &Args) -> Config {
    let span = |name| args.span(name).unwrap_or_default();
    let settings = Settings {
        mode: match args.name(MODE.name) {
            Some("none") => Mode::None,
            Some("ntp") => Mode::Ntp,
            Some("berkeley") => Mode::Berkeley,
            _ => Mode::Cristian,
        },
        period: span(PERIOD_MS.name),
        tries: args.number(TRIES.name).unwrap_or(1).unsigned_abs() as u32,
        gamma: Some(span(GAMMA_MS.name)).filter(|gamma| *gamma > Span::ZERO),
        slew: args.flag(SLEW.name),
        process: span(PROCESS_MS.name),
        spread: span(SPREAD_MS.name),
    };
    let given = args.name(ROUND_TRIPS.name).and_then(round_trips);
    Config {
        settings,
        min_delay: span(MIN_DELAY_MS.name),
        time_of_day: args.name(TIME_OF_DAY.name).and_then(time_of_day),
        round_trips: given.unwrap_or_default(),
    }
}

/// Rejects a sync interval that would flood the network, and unparsable times.
pub(super) fn check(args: &Args, _: &Membership) -> Result<(), ValidationError> {
    let config = read(args);
    if config.period < Span::from_ms(10) {
        return Err(ValidationError::new(
            PERIOD_MS.name,
            t!("must be at least 10 ms"),
        ));
    }
    if args.name(ROUND_TRIPS.name).is_some() && config.round_trips.is_empty() {
        let message = t!("must be 1 to 20 times in ms, each at most 60000, such as 22, 25, 20");
        return Err(ValidationError::new(ROUND_TRIPS.name, message));
    }
    if args.name(TIME_OF_DAY.name).is_some() && config.time_of_day.is_none() {
        let message = t!("must be a time from 00:00 to 23:59:59.999, such as 10:54:28.285");
        return Err(ValidationError::new(TIME_OF_DAY.name, message));
    }
    Ok(())
}
