//! What may be set about clocks: the knobs, and their values as nodes read them.

use crate::cast::Cast;
use crate::knob::{Args, Knob, Misfit, Takes, Usual};
use crate::time::Span;
use crate::{t, text};

/// How clocks are set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    /// Not at all.
    None,
    /// By a server that knows the time [6].
    Cristian,
    /// By several, and what they needed to answer does not count [7].
    Ntp,
    /// By the average of all [8].
    Berkeley,
}

/// The settings of one run.
#[derive(Clone, Debug)]
pub struct Settings {
    /// How clocks are set.
    pub mode: Mode,
    /// How often.
    pub period: Span,
    /// How many questions a node asks each time: the fastest answer counts.
    pub tries: u32,
    /// Clocks that are further apart do not count in the average.
    pub gamma: Option<Span>,
    /// Whether a clock that is ahead is slowed, and never set back [5].
    pub slew: bool,
    /// How long a server needs to answer.
    pub process: Span,
    /// How far clocks are behind as it begins, at most.
    pub spread: Span,
}

/// What may be set, in the order of forms.
pub(super) const KNOBS: &[Knob] = &[
    Knob::setting(
        "mode",
        "Algorithm",
        "Cristian's algorithm: query one time server. NTP: query all time servers and filter the \
            samples. Berkeley: average all clocks, with no external time source. None: no \
            synchronization.",
        Takes::Choice(&[text!("none"), "cristian", "ntp", "berkeley"]),
        Usual::Name("cristian"),
    ),
    Knob::setting(
        "period_ms",
        "Sync interval",
        "How often the clocks are synchronized.",
        Takes::Period,
        Usual::Ms(1000),
    ),
    Knob::setting(
        "tries",
        "Samples",
        "Cristian's algorithm: how many time requests a node sends per synchronization. It uses the \
            reply with the shortest round-trip time.",
        Takes::Number { min: 1, max: 20 },
        Usual::Number(1),
    ),
    Knob::setting(
        "gamma_ms",
        "Outlier threshold",
        "Berkeley algorithm: only the largest group of clocks within this distance of each other is \
            averaged; 0 averages all.",
        Takes::Span,
        Usual::Ms(0),
    ),
    Knob::setting(
        "slew",
        "Slewing",
        "A clock that is ahead runs 0.05 % slower until it is on time. Without slewing, it is \
            stepped back at once.",
        Takes::Flag,
        Usual::Flag(true),
    ),
    Knob::setting(
        "process_ms",
        "Server processing time",
        "How long a time server takes to reply. NTP subtracts this from the round-trip time.",
        Takes::Span,
        Usual::Ms(0),
    ),
    Knob::setting(
        "spread_ms",
        "Initial offset",
        "Each clock starts behind by between half of this and all of it. Time servers start on time, \
            except with the Berkeley algorithm.",
        Takes::Span,
        Usual::Ms(500),
    ),
];

/// The settings of a scenario, whose defaults are filled in.
pub(in crate::systems::clocks) fn read(args: &Args) -> Settings {
    let span = |name| args.span(name).unwrap_or_default();
    Settings {
        mode: match args.name("mode") {
            Some("none") => Mode::None,
            Some("ntp") => Mode::Ntp,
            Some("berkeley") => Mode::Berkeley,
            _ => Mode::Cristian,
        },
        period: span("period_ms"),
        tries: args.number("tries").unwrap_or(1).unsigned_abs() as u32,
        gamma: Some(span("gamma_ms")).filter(|gamma| *gamma > Span::ZERO),
        slew: args.flag("slew"),
        process: span("process_ms"),
        spread: span("spread_ms"),
    }
}

/// Refuses what floods the network.
pub(super) fn check(args: &Args, _: &Cast) -> Result<(), Misfit> {
    match read(args).period < Span::from_ms(10) {
        true => Err(Misfit::new("period_ms", t!("must be at least 10 ms"))),
        false => Ok(()),
    }
}
