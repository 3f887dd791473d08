//! The properties of clock synchronization: error bound, monotonicity and bounded skew.
//!
//! A node reports a `SetClock` claim whenever it steps its clock. The three checkers test these
//! claims, using the true time that only an observer knows. Slewing makes no such claim, so each
//! checker can also explain why it had nothing to check.

use super::MONOTONIC_SOURCE;
use super::settings::{self, Config, Mode};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, Evaluation, EvaluationContext, Guarantee, Property, Witness,
};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::{declare, t, text};
use std::rc::Rc;

declare!(
    /// All properties, in the order in which reports list them.
    pub(crate) const ALL: &[&Property];

    pub(crate) const BOUND: &Property = Property::builder(text!("bound"))
        .title(text!("Error bound"))
        .description(
            "Right after a clock is stepped, its error is at most its error bound: half the \
             round-trip time, minus the minimum delay (Cristian) or plus 15 ppm of the sample's \
             age (NTP).",
        )
        .source("Cristian, Probabilistic clock synchronization, Distributed Computing 1989")
        .severity(6)
        .guarantee(bound_guarantee)
        .claims(&[ClaimFilter::SetClock])
        .checker(|scenario| {
            Box::new(ErrorBound {
                config: settings::read(&scenario.settings).into(),
                checked: false,
            })
        })
        .violation(text!("Error bound exceeded"));

    pub(crate) const MONOTONIC: &Property = Property::builder(text!("monotonic"))
        .title(text!("Monotonicity"))
        .description(
            "Synchronization never steps a clock back. Real NTP does, above an offset of 125 ms.",
        )
        .source(MONOTONIC_SOURCE)
        .severity(5)
        .guarantee(|assumptions| {
            if settings::read(&assumptions.settings).slew {
                Guarantee::Promised
            } else {
                Guarantee::Never(
                    t!("Without slewing, a clock that is ahead is stepped back.").into(),
                )
            }
        })
        .claims(&[ClaimFilter::SetClock])
        .checker(|scenario| Box::new(Monotonic(settings::read(&scenario.settings).into())))
        .violation(text!("Clock set back"));

    pub(crate) const CLOSE: &Property = Property::builder(text!("close"))
        .title(text!("Bounded clock skew"))
        .description(
            "The skew between clocks that were just stepped in the same round is within a bound \
             that follows from the maximum message delay.",
        )
        .source(
            "Gusella & Zatti, The accuracy of the clock synchronization achieved by TEMPO in \
             Berkeley UNIX 4.3BSD, IEEE TSE 1989",
        )
        .severity(5)
        .guarantee(|assumptions| {
            let settings = settings::read(&assumptions.settings);
            if settings.mode == Mode::None || max_skew(&settings, assumptions.max_latency).is_none()
            {
                return Guarantee::Never(
                    t!("The clocks are not synchronized, or message delay is unbounded.").into(),
                );
            }
            // The error from a one-way delay remains with or without slewing, so report it in
            // preference to the other reasons.
            let asymmetry = assumptions.one_way_delay.map(|delay| {
                t!(
                    "A delay of {time} in one direction causes a clock error of half that.",
                    time = delay.to_string()
                )
            });
            if settings.slew {
                return Guarantee::Never(asymmetry.unwrap_or_else(|| {
                    t!("Slewing corrects a clock that is ahead only gradually.").into()
                }));
            }
            // The coordinator waits half a period for a round trip of two messages.
            let late = |max_delay: Span| max_delay.times(4) > settings.period;
            if settings.mode == Mode::Berkeley && assumptions.max_latency.is_some_and(late) {
                return Guarantee::Never(
                    t!("A poll reply may miss the coordinator's deadline.").into(),
                );
            }
            if assumptions.disturbed || assumptions.byzantine > 0 || assumptions.faulty_clocks > 0 {
                return Guarantee::NotNow(asymmetry.unwrap_or_else(|| {
                    t!("A fault has disturbed the messages or the clocks.").into()
                }));
            }
            Guarantee::Promised
        })
        .claims(&[ClaimFilter::SetClock])
        .checker(|scenario| {
            let settings = settings::read(&scenario.settings);
            Box::new(BoundedSkew {
                max_skew: max_skew(&settings, scenario.max_delay()),
                round: Span(settings.period.0 / 2),
                last: vec![None; scenario.membership.total().into()],
                compared: false,
                config: settings.into(),
            })
        });
);

/// Returns whether the error bound is guaranteed, which needs an external time source, no faulty
/// clock, and no assumed minimum delay.
fn bound_guarantee(assumptions: &FaultAssumptions) -> Guarantee {
    let config = settings::read(&assumptions.settings);
    match config.mode {
        Mode::None | Mode::Berkeley => Guarantee::Never(no_time_source()),
        _ if assumptions.faulty_clocks > 0 => Guarantee::NotNow(
            t!("A clock drifts or was set by hand, possibly the time server's.").into(),
        ),
        Mode::Cristian if config.min_delay > Span::ZERO => Guarantee::NotNow(
            t!("The bound holds only if no message is faster than the assumed minimum delay.")
                .into(),
        ),
        _ => Guarantee::Promised,
    }
}

fn no_time_source() -> String {
    t!("The clocks are not synchronized with an external time source.").into()
}

/// Explains why no clock has been stepped in a run with these settings.
fn never_stepped(mode: Mode, slew: bool) -> String {
    match (mode, slew) {
        (Mode::None, _) => t!("The clocks are not synchronized."),
        (Mode::Ntp, false) => t!(
            "NTP has never set a clock: that takes a majority of the time servers that reply within \
                the sync interval and agree."
        ),
        (Mode::Ntp, true) => t!(
            "NTP has never stepped a clock: that takes a majority of the time servers that reply \
                within the sync interval and agree, and a clock that is not ahead."
        ),
        (_, false) => t!("No clock has been set: no synchronization was completed in time."),
        (_, true) => t!(
            "No clock has been stepped: no synchronization was completed in time, or the clocks are \
                ahead and only slewed."
        ),
    }
    .into()
}

/// Returns the bound on the skew of two clocks that were just set, or `None` if message delay is
/// unbounded. Each clock's estimate is off by at most half a round trip.
fn max_skew(settings: &Config, max_delay: Option<Span>) -> Option<Span> {
    // Slack for integer division.
    let rounding = Span(4);
    let longest_configured = settings.round_trips.iter().copied().max();
    max_delay.map(|max_delay| match settings.mode {
        Mode::Berkeley => max_delay + rounding,
        mode => {
            let round_trip =
                (max_delay.times(2) + settings.process).max(longest_configured.unwrap_or_default());
            // NTP may use a sample of up to 8 polls ago, whose interval has grown by 15 ppm each
            // way. The total, 8 × 2 × 15 ppm of a period, is just under 1/4000 of it.
            let dispersion = Span(settings.period.0 / 4000 * u64::from(mode == Mode::Ntp));
            round_trip + dispersion + rounding
        }
    })
}

/// The time of a clock's last step, and its error then in microseconds.
type LastStep = (Time, i64);

// Checks that two clocks that are stepped in the same round differ by at most `max_skew`.
#[derive(Clone, Debug)]
struct BoundedSkew {
    max_skew: Option<Span>,
    /// Steps within this time of each other belong to the same round.
    round: Span,
    last: Vec<Option<LastStep>>,
    /// Whether two clocks were ever set in the same round.
    compared: bool,
    config: Rc<Config>,
}

impl Checker for BoundedSkew {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let (Claim::SetClock { after, .. }, Some(bound)) = (claim, self.max_skew) else {
            return;
        };
        let now = context.now;
        let error = after - context.now.0 as i64;
        self.last[context.node.index()] = Some((now, error));
        let others = (0..).map(NodeId).zip(&self.last);
        let same_round = others.filter_map(|(node, last_step)| {
            let (at, other) = (*last_step)?;
            let skew = Span(error.abs_diff(other));
            (node != context.node && now <= at + self.round).then_some((node, skew))
        });
        let mut same_round = same_round.peekable();
        self.compared |= same_round.peek().is_some();
        let Some((other, skew)) = same_round.find(|(_, skew)| *skew > bound) else {
            return;
        };
        let fields = Fields::new(&context.membership)
            .node("who", context.node)
            .node("other", other)
            .text("apart", skew.to_string())
            .text("most", bound.to_string());
        context.breaks.push(Witness {
            at: now,
            nodes: vec![context.node, other],
            sequence: 0,
            values: Vec::new(),
            says: say(
                "{who} and {other} have just synchronized, but their clock skew is {apart}, above \
                    the bound of {most}",
                &fields,
            )
            .text,
        });
    }

    fn evaluate(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        Some(checked(self.compared && !self.config.slew))
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(match self.max_skew {
            None => t!("Message delay is unbounded, so no bound on the skew follows.").into(),
            Some(_) if self.config.slew && self.compared => {
                t!("Slewing corrects a clock that is ahead only gradually.").into()
            }
            Some(_) if self.last.iter().any(Option::is_some) => {
                t!("No two clocks have been stepped in the same round.").into()
            }
            Some(_) => never_stepped(self.config.mode, self.config.slew),
        })
    }
}

/// Returns an evaluation without violations, which only records whether the property was checked.
const fn checked(judged: bool) -> Evaluation {
    Evaluation {
        checked: judged,
        violations: Vec::new(),
    }
}

// Checks that a clock's error just after a step is within the bound that its node claims.
#[derive(Clone, Debug)]
struct ErrorBound {
    config: Rc<Config>,
    /// Whether any clock was stepped with an error bound.
    checked: bool,
}

impl Checker for ErrorBound {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Claim::SetClock {
            after,
            within: Some(within),
            ..
        } = claim
        else {
            return;
        };
        let error = Span(after.abs_diff(context.now.0 as i64));
        self.checked = true;
        if error <= *within {
            return;
        }
        let fields = Fields::new(&context.membership)
            .node("who", context.node)
            .text("off", error.to_string())
            .text("within", within.to_string());
        context.breaks.push(Witness {
            at: context.now,
            nodes: vec![context.node],
            sequence: 0,
            values: Vec::new(),
            says: say(
                "{who} has a clock error of {off}, above its error bound of {within}",
                &fields,
            )
            .text,
        });
    }

    fn evaluate(&mut self, _: &EvaluationContext<'_>) -> Option<Evaluation> {
        Some(checked(self.checked))
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(match self.config.mode {
            Mode::None | Mode::Berkeley => no_time_source(),
            mode => never_stepped(mode, self.config.slew),
        })
    }
}

// Checks that synchronization never steps a clock back.
#[derive(Clone, Debug)]
struct Monotonic(Rc<Config>);

impl Checker for Monotonic {
    fn why_unchecked(&self) -> Option<String> {
        Some(never_stepped(self.0.mode, self.0.slew))
    }

    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Claim::SetClock { before, after, .. } = claim else {
            return;
        };
        if after >= before {
            return;
        }
        let fields = Fields::new(&context.membership)
            .node("who", context.node)
            .text("by", Span(before.abs_diff(*after)).to_string());
        context.breaks.push(Witness {
            at: context.now,
            nodes: vec![context.node],
            sequence: 0,
            values: Vec::new(),
            says: say(
                "the clock of {who} steps back by {by}, so later events can get earlier timestamps",
                &fields,
            )
            .text,
        });
    }
}
