//! What can be promised of clocks that are set by messages.

use super::settings::{self, Mode};
use crate::promise::{Given, Hearing, Hears, Judge, Promise, Witness};
use crate::protocol::{Claim, NodeId};
use crate::say::{Fields, say};
use crate::time::{Span, Time};
use crate::{t, text};

/// In the order of reports.
pub(super) const ALL: &[&Promise] = &[&BOUND, &MONOTONIC, &CLOSE];

const BOUND: Promise = Promise {
    name: text!("bound"),
    says: "Right after synchronization, a clock's error is at most half the round-trip time.",
    source: "Cristian, Probabilistic clock synchronization, Distributed Computing 1989",
    gravity: 6,
    given: |outlook| {
        let settings = settings::read(&outlook.settings);
        match settings.mode {
            Mode::Cristian | Mode::Ntp if outlook.adrift == 0 && outlook.traitors == 0 => {
                Given::Promised
            }
            Mode::Cristian | Mode::Ntp => Given::NotNow(
                t!("A clock drifts or was set by hand, possibly the time server's.").into(),
            ),
            _ => Given::Never(
                t!("The clocks are not synchronized with an external time source.").into(),
            ),
        }
    },
    hears: &[Hears::SetClock],
    judge: |scenario| {
        let mode = settings::read(&scenario.settings).mode;
        Box::new(Bound(matches!(mode, Mode::Cristian | Mode::Ntp)))
    },
};

const MONOTONIC: Promise = Promise {
    name: text!("monotonic"),
    says: "Synchronization never sets a clock back.",
    source: "Mills et al., Network time protocol version 4, RFC 5905, section 11.3",
    gravity: 5,
    given: |outlook| match settings::read(&outlook.settings).slew {
        true => Given::Promised,
        false => Given::Never(t!("Without slewing, a clock that is ahead is stepped back.").into()),
    },
    hears: &[Hears::SetClock],
    judge: |_| Box::new(Monotonic),
};

const CLOSE: Promise = Promise {
    name: text!("close"),
    says: "The skew between clocks synchronized in the same round stays within a bound that follows \
        from the maximum message delay.",
    source: "Gusella & Zatti, The accuracy of the clock synchronization achieved by TEMPO in Berkeley UNIX 4.3BSD, IEEE TSE 1989",
    gravity: 5,
    given: |outlook| {
        let settings = settings::read(&outlook.settings);
        if settings.mode == Mode::None || apart(&settings, outlook.slowest).is_none() {
            return Given::Never(
                t!("The clocks are not synchronized, or message delay is unbounded.").into(),
            );
        }
        if settings.slew {
            return Given::Never(
                t!("Slewing corrects a clock that is ahead only gradually.").into(),
            );
        }
        match outlook.disturbed || outlook.traitors > 0 || outlook.adrift > 0 {
            true => Given::NotNow(t!("A fault has disturbed the messages or the clocks.").into()),
            false => Given::Promised,
        }
    },
    hears: &[Hears::SetClock],
    judge: |scenario| {
        let settings = settings::read(&scenario.settings);
        Box::new(Close {
            apart: apart(&settings, scenario.latency.longest()),
            round: Span(settings.period.0 / 2),
            last: vec![None; scenario.cast.total().into()],
        })
    },
};

/// How far apart two clocks can be that were just set, if there is a limit: each was read with an error
/// of half of both ways at most.
fn apart(settings: &settings::Settings, slowest: Option<Span>) -> Option<Span> {
    // Halves are rounded down.
    let rounding = Span(4);
    slowest.map(|slowest| match settings.mode {
        Mode::Berkeley => slowest + rounding,
        _ => slowest.times(2) + settings.process + rounding,
    })
}

/// When a clock was set last, and how far it was off then, in microseconds.
type Set = (Time, i64);

#[derive(Clone, Debug)]
struct Close {
    apart: Option<Span>,
    /// What was set within this time was set in the same round.
    round: Span,
    last: Vec<Option<Set>>,
}

impl Judge for Close {
    fn boxed(&self) -> Box<dyn Judge> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, hearing: &mut Hearing<'_>) {
        let (Claim::SetClock { after, .. }, Some(most)) = (claim, self.apart) else {
            return;
        };
        let (now, off) = (hearing.now, after - hearing.now.0 as i64);
        self.last[hearing.node.index()] = Some((now, off));
        let others = (0..).map(NodeId).zip(&self.last);
        let mut far = others.filter_map(|(node, set)| {
            let (at, other) = (*set)?;
            let apart = Span(off.abs_diff(other));
            (now <= at + self.round && apart > most).then_some((node, apart))
        });
        let Some((other, apart)) = far.next() else {
            return;
        };
        let fields = Fields::new(&hearing.cast)
            .node("who", hearing.node)
            .node("other", other)
            .text("apart", apart.to_string());
        hearing.breaks.push(Witness {
            at: now,
            nodes: vec![hearing.node, other],
            sequence: 0,
            values: Vec::new(),
            says: say(
                "{who} and {other} have just synchronized, but their clock skew is {apart}",
                &fields,
            )
            .text,
        });
    }
}

/// Whether there is a server that knows the time.
#[derive(Clone, Debug)]
struct Bound(bool);

impl Judge for Bound {
    fn boxed(&self) -> Box<dyn Judge> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, hearing: &mut Hearing<'_>) {
        let Claim::SetClock {
            after,
            within: Some(within),
            ..
        } = claim
        else {
            return;
        };
        let off = Span(after.abs_diff(hearing.now.0 as i64));
        if !self.0 || off <= *within {
            return;
        }
        let fields = Fields::new(&hearing.cast)
            .node("who", hearing.node)
            .text("off", off.to_string())
            .text("within", within.to_string());
        hearing.breaks.push(Witness {
            at: hearing.now,
            nodes: vec![hearing.node],
            sequence: 0,
            values: Vec::new(),
            says: say(
                "{who} has a clock error of {off}, above its error bound of {within}",
                &fields,
            )
            .text,
        });
    }
}

#[derive(Clone, Debug)]
struct Monotonic;

impl Judge for Monotonic {
    fn boxed(&self) -> Box<dyn Judge> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, hearing: &mut Hearing<'_>) {
        let Claim::SetClock { before, after, .. } = claim else {
            return;
        };
        if after >= before {
            return;
        }
        let fields = Fields::new(&hearing.cast)
            .node("who", hearing.node)
            .text("by", Span(before.abs_diff(*after)).to_string());
        hearing.breaks.push(Witness {
            at: hearing.now,
            nodes: vec![hearing.node],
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
