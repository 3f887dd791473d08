//! Failure detectors: each node guesses from silence who is down, and can only guess.
//!
//! The numbers beside the code name the rules; where they come from is said in `detector/rules.rs`.
//! `beats` hears heartbeats and waits a time, that it may learn [14-16]; `probes` asks one after another,
//! and others before it gives up, with `gossip` of who is suspected [17].

mod beats;
mod charts;
pub(super) mod display;
pub mod flaw;
mod gossip;
mod kinds;
mod presets;
mod probes;
mod reasons;
mod rules;
mod spec;
pub(super) mod stage;

use crate::cast::Cast;
use crate::history::Deed;
use crate::json::object::object;
use crate::knob::Args;
use crate::protocol::{
    Cell, Claim, Input, Kept, Label, Message, Moment, NodeId, Out, Portrait, Protocol, Sketch,
    counted,
};
use crate::spec::Spec;
use crate::stage::Staging;
use crate::systems::System;
use crate::{t, text};
use beats::Beats;
pub use beats::threshold;
pub use gossip::{Gossip, News};
use probes::Probes;
use serde_json::Value;
pub use spec::{Config, Mode, SPEC, Settings};
use std::rc::Rc;

/// The detectors and their prepared runs.
pub const SYSTEM: System = System {
    presets: presets::ALL,
    reasons: reasons::REASONS,
    lessons: spec::LESSONS,
    metrics: spec::METRICS,
    charts: charts::ALL,
    ..System::bare(SPEC)
};

type Seat = crate::protocol::Seat<Rc<Config>>;

/// What monitors say to each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Msg {
    /// It is there [14].
    Beat(u32),
    /// Is the recipient there? [17]
    Ping {
        /// The period.
        period: u32,
        /// Who wants to know, if it is another than the sender.
        by: Option<NodeId>,
        /// Who is suspected, and who denies it.
        news: Gossip,
    },
    /// It is.
    Ack {
        /// The period.
        period: u32,
        /// Who is there.
        whom: NodeId,
        /// Who wants to know, if it is another than the recipient.
        by: Option<NodeId>,
        /// Who is suspected, and who denies it.
        news: Gossip,
    },
    /// The recipient is to ask another one [17].
    Ask {
        /// The period.
        period: u32,
        /// Whom.
        whom: NodeId,
        /// Who is suspected, and who denies it.
        news: Gossip,
    },
}

impl Msg {
    /// What is said beside it.
    const fn news(&self) -> Gossip {
        match *self {
            Self::Beat(_) => [None; 2],
            Self::Ping { news, .. } | Self::Ack { news, .. } | Self::Ask { news, .. } => news,
        }
    }
}

impl Message for Msg {
    fn kind(&self) -> usize {
        match self {
            Self::Beat(_) => 0,
            Self::Ping { .. } => 1,
            Self::Ack { .. } => 2,
            Self::Ask { .. } => 3,
        }
    }

    fn label(&self) -> Label {
        let (Self::Beat(number)
        | Self::Ping { period: number, .. }
        | Self::Ack { period: number, .. }
        | Self::Ask { period: number, .. }) = *self;
        about(number)
    }

    fn contents(&self) -> Value {
        let fields = match self {
            Self::Beat(number) => object!({ "beat": number }),
            Self::Ping { period, by, .. } => object!({ "period": period, "asked_by": by }),
            Self::Ack { period, whom, .. } => object!({ "period": period, "alive": whom }),
            Self::Ask { period, whom, .. } => object!({ "period": period, "ask": whom }),
        };
        gossip::written(fields, self.news())
    }
}

/// Timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Timer {
    /// The next beat, or the next period, is due.
    Beat,
    /// The next of all silences is too long.
    Silence,
    /// No answer to a ping came in time.
    Ack,
}

/// A monitor.
#[derive(Clone, Debug)]
pub struct Monitor {
    seat: Seat,
    /// Whom it suspects, by number.
    suspects: Vec<bool>,
    /// How many beats it sent, or periods it began.
    count: u32,
    /// When its present period began, by its monotonic clock; only the stage reads it.
    period_start: i64,
    way: Way,
}

/// How it guesses.
#[derive(Clone, Debug)]
enum Way {
    Beats(Beats),
    Probes(Probes),
}

impl Protocol for Monitor {
    type Msg = Msg;
    type Timer = Timer;
    type Settings = Rc<Config>;
    const SPEC: &'static Spec = SPEC;
    const STAGING: Staging<Self> = stage::STAGING;

    fn settings(args: &Args, _: &Cast) -> Rc<Config> {
        spec::settings(args).into()
    }

    fn new(seat: Seat) -> Self {
        let total = seat.cast.total();
        Self {
            suspects: vec![false; total.into()],
            count: 0,
            period_start: 0,
            way: match seat.settings.mode {
                Mode::Swim => Way::Probes(Probes::new(total)),
                _ => Way::Beats(Beats::new(total, &seat.settings)),
            },
            seat,
        }
    }

    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        match input {
            Input::Start => self.start(moment, out),
            Input::Message { from, msg } => match *msg {
                Msg::Beat(number) => self.hear_beat(from.sender(), number, moment, out),
                msg => self.hear_probe(from.sender(), msg, out),
            },
            Input::Timer(Timer::Beat) => self.beat(moment, out),
            Input::Timer(Timer::Silence) => self.look_around(moment, out),
            Input::Timer(Timer::Ack) => self.ask_others(out),
            _ => {}
        }
    }

    /// Who comes back has heard nobody yet, and goes on counting.
    fn rebooted(&self, kept: Kept) -> Self {
        let fresh = Self::new(self.seat.clone());
        Self {
            count: if kept == Kept::Nothing { 0 } else { self.count },
            ..fresh
        }
    }

    fn sketch(&self) -> Sketch {
        let suspected = self.suspects.iter().position(|suspected| *suspected);
        Sketch {
            phase: if suspected.is_some() {
                text!("suspects")
            } else {
                text!("idle")
            },
            done: self.count.into(),
            suspects: suspected.map(|place| NodeId(place as u16)),
            waiting: self.suspects.iter().filter(|suspected| **suspected).count() as u32,
            ..Sketch::default()
        }
    }

    fn portrait(&self) -> Portrait {
        let others = (0..self.seat.cast.total()).map(NodeId);
        let others = others.filter(|other| *other != self.seat.id());
        let cell = |other: NodeId| Cell {
            slot: u64::from(other.0) + 1,
            name: Some(self.seat.cast.name(other)),
            stage: Some(u8::from(self.suspects[other.index()])),
            value: Some(
                if self.suspects[other.index()] {
                    t!("suspected")
                } else {
                    t!("trusted")
                }
                .into(),
            ),
            digest: match &self.way {
                Way::Beats(beats) => Some(beats.patience(other).0),
                Way::Probes(_) => None,
            },
            rhythm: match &self.way {
                Way::Beats(beats) => beats.rhythm(other, &self.seat.settings),
                Way::Probes(_) => None,
            },
            ..Cell::default()
        };
        Portrait {
            sketch: self.sketch(),
            log: others.map(cell).collect(),
            waiting: Vec::new(),
            facts: vec![counted(text!("beats"), self.count.into())],
            ..Portrait::default()
        }
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Beat => text!("beat"),
            Timer::Silence => text!("silence"),
            Timer::Ack => text!("ack"),
        }
    }
}

impl Monitor {
    /// It takes a node for faulty from now on, or no longer.
    fn judge(&mut self, node: NodeId, on: bool, out: &mut Out<Self>) {
        self.suspects[node.index()] = on;
        out.claim(Claim::Suspects { node, on });
        out.note(Deed::Suspects(node, on));
    }
}

/// What a step is about.
const fn about(number: u32) -> Label {
    Label {
        view: number,
        sequence: 0,
        digest: 0,
    }
}
