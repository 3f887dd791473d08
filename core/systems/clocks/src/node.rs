//! The state machine of a node, and the clock that the node corrects.
//!
//! A node never changes its hardware clock, but adds a correction to each reading. A clock that is
//! behind is stepped forward at once. If slewing is on, a clock that is ahead is instead slowed
//! down in small ticks, so that it is not set back.
//!
//! All roles and algorithms share this one state machine. The modules `polling` and `average`
//! estimate the correction, and pass it to `set_clock`.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/clocks.md`.

use crate::average::AnsweredPoll;
use crate::charts::Offsets;
use crate::filter::Sample;
use crate::message::Msg;
use crate::polling::Reply;
use crate::spec::{self, Config, Mode, SPEC};
use crate::{flaw, rules, stage};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::drawing::stage::{MainValue, Observer, Staging};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    Claim, DiskState, Input, Label, Moment, NodeDetails, NodeId, NodeSummary, Out, Protocol,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::{skips, text};
use std::rc::Rc;

type NodeContext = quorumscope_engine::model::protocol::NodeContext<Rc<Config>>;

/// The timers of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Timer {
    /// The next synchronization is due.
    Period,
    /// The next slewing step is due [5].
    Slew,
    /// On a server, the reply to the given node is due. On a requester, the given server's reply is
    /// due, after being held back to match a configured round-trip time.
    Answer(NodeId),
    /// The deadline for the replies to a Berkeley poll.
    Close,
}

/// A node with a clock.
#[derive(Clone, Debug)]
pub(crate) struct ClockNode {
    pub(crate) context: NodeContext,
    /// The correction that is added to the hardware clock, in microseconds.
    pub(crate) offset: i64,
    /// The amount that slewing has yet to subtract from `offset`.
    pub(crate) slew_remaining: i64,
    /// How often the clock was stepped.
    adjustments: u32,
    /// The error bound at the last synchronization, if known.
    pub(crate) error_bound: Option<Span>,
    /// Whether the clock has been given its initial offset.
    started: bool,
    /// How many synchronizations this node has begun since it started.
    pub(crate) polls: u32,
    /// The last poll that got a reply in time.
    pub(crate) last_answered_poll: u32,
    /// The samples from all servers, oldest first.
    pub(crate) samples: Vec<Sample>,
    /// The hardware timestamp of the latest request; replies to earlier ones are ignored.
    pub(crate) request_sent: Option<i64>,
    /// When the latest request was sent, by the monotonic clock.
    pub(crate) request_sent_steady: i64,
    /// Replies that wait for a given round-trip time to pass.
    pub(crate) held: Vec<Reply>,
    /// The latest Berkeley polls that this node has answered [8].
    pub(crate) polled: Vec<AnsweredPoll>,
    /// The round-trip time of Cristian's last synchronization; for display only.
    pub(crate) round_trip: Option<Span>,
    /// The latest estimate of the correct time; for display only.
    pub(crate) estimate: Option<i64>,
    /// Requests being processed: the requester, its send timestamp and the receive timestamp.
    pub(crate) pending_replies: Vec<(NodeId, i64, i64)>,
    /// Each node's offset from the coordinator in the current Berkeley round.
    pub(crate) round: Vec<(NodeId, i64)>,
    /// Each node's offset in the last completed Berkeley round; for display only.
    pub(crate) last_round: Vec<(NodeId, i64)>,
    /// How far the clock was last stepped, in microseconds; for display only.
    pub(crate) last_step: Option<i64>,
    /// The history of the clock's true offset, which only the observer measures; for display only.
    pub(crate) offsets: Offsets,
}

impl Protocol for ClockNode {
    type Msg = Msg;
    type Timer = Timer;
    type Settings = Rc<Config>;
    const SPEC: &'static Spec = SPEC;
    const MAIN_VALUE: fn(&Observer<'_, Self>, NodeId) -> Option<MainValue> =
        |run, node| Some(stage::main_value(run, node));
    const STAGING: Staging<Self> = stage::STAGING;
    const CONCLUSION: fn(&Observer<'_, Self>) -> Option<String> = stage::conclusion::conclusion;

    fn settings(args: &Args, _: &Membership) -> Rc<Config> {
        spec::settings(args).into()
    }

    fn new(context: NodeContext) -> Self {
        Self {
            context,
            offset: 0,
            slew_remaining: 0,
            adjustments: 0,
            error_bound: None,
            started: false,
            polls: 0,
            last_answered_poll: 0,
            samples: Vec::new(),
            request_sent: None,
            request_sent_steady: 0,
            held: Vec::new(),
            polled: Vec::new(),
            round_trip: None,
            estimate: None,
            pending_replies: Vec::new(),
            round: Vec::new(),
            last_round: Vec::new(),
            last_step: None,
            offsets: Offsets::default(),
        }
    }

    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        match input {
            Input::Start => self.start(moment, out),
            Input::Message { from, msg } => self.on_message(from.sender(), *msg, moment, out),
            Input::Timer(Timer::Period) => self.synchronize(moment, out),
            Input::Timer(Timer::Slew) => self.slew(out),
            Input::Timer(Timer::Answer(to)) if self.is_server() => self.send_reply(to, moment, out),
            Input::Timer(Timer::Answer(server)) => self.release(server, moment, out),
            Input::Timer(Timer::Close) => self.close_round(moment, out),
            _ => {}
        }
    }

    /// Returns the node after a restart. The hardware clock keeps running during a crash, and the
    /// correction and the remaining slew are persistent.
    fn rebooted(&self, kept: DiskState) -> Self {
        let fresh = Self {
            adjustments: self.adjustments,
            offsets: self.offsets.clone(),
            ..Self::new(self.context.clone())
        };
        match kept {
            DiskState::Nothing => fresh,
            _ => Self {
                offset: self.offset,
                slew_remaining: self.slew_remaining,
                started: self.started,
                estimate: self.estimate,
                ..fresh
            },
        }
    }

    fn clock_correction(&self) -> Option<i64> {
        Some(self.offset)
    }

    fn observe_clock(&mut self, now: Time, ahead: i64) {
        self.offsets.record(now, ahead);
    }

    fn sketch(&self) -> NodeSummary {
        NodeSummary {
            leads: self.is_server(),
            phase: if self.slew_remaining > 0 {
                text!("slowed")
            } else {
                text!("idle")
            },
            done: self.adjustments.into(),
            ..NodeSummary::default()
        }
    }

    fn details(&self) -> NodeDetails {
        let mut facts = vec![(spec::OFFSET, self.offset.to_string())];
        let within = self
            .error_bound
            .map(|within| (spec::ERROR_BOUND, within.0.to_string()));
        facts.extend(within);
        NodeDetails {
            summary: self.sketch(),
            facts,
            ..NodeDetails::default()
        }
    }

    fn is_deadline(&self, timer: Timer) -> bool {
        timer == Timer::Close
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Period => text!("period"),
            Timer::Slew => text!("slew"),
            Timer::Answer(_) => text!("answer"),
            Timer::Close => text!("close"),
        }
    }
}

/// The maximum slew per tick, in microseconds: 500 ppm [5].
pub(crate) const SLEW_PER_TICK: i64 = 50;
const TICK: Span = Span::from_ms(100);

impl ClockNode {
    /// Returns whether this node has the time server role, which includes the Berkeley coordinator.
    pub(crate) fn is_server(&self) -> bool {
        self.context.membership.role_index(self.context.id()) == spec::SERVERS
    }

    /// Returns the corrected clock reading, in microseconds.
    pub(crate) const fn reading(&self, moment: &Moment) -> i64 {
        moment.local() + self.offset
    }

    /// Returns the correction that will apply once slewing is done.
    pub(crate) const fn target(&self) -> i64 {
        self.offset - self.slew_remaining
    }

    /// Gives a new clock its random initial offset, resumes any slewing, and starts the first
    /// synchronization.
    fn start(&mut self, moment: &Moment, out: &mut Out<Self>) {
        let settings = Rc::clone(&self.context.settings);
        let is_reference = self.is_server() && settings.mode != Mode::Berkeley;
        if !self.started && !is_reference && settings.spread > Span::ZERO {
            // An unsynchronized clock starts behind true time.
            let behind = moment.between(Span(settings.spread.0 / 2), settings.spread, 0);
            self.offset = -(behind.0 as i64);
        }
        self.started = true;
        if self.slew_remaining > 0 {
            out.set_timer(Timer::Slew, TICK);
        }
        self.synchronize(moment, out);
    }

    /// Starts a synchronization, if this node initiates them.
    fn synchronize(&mut self, moment: &Moment, out: &mut Out<Self>) {
        let mode = self.context.settings.mode;
        let initiates = match mode {
            // The timer only keeps simulated time advancing.
            Mode::None => return out.set_timer(Timer::Period, self.context.settings.period),
            Mode::Berkeley => self.context.id().0 == 0,
            _ => !self.is_server(),
        };
        if !initiates {
            return;
        }
        out.set_timer(Timer::Period, self.context.settings.period);
        self.polls += 1;
        match mode {
            Mode::Berkeley => self.poll(moment, out),
            _ => self.send_requests(moment, out),
        }
    }

    /// Steps the clock to a new correction `offset`, or slews the clock if it is ahead and slewing
    /// is on [5]. `within` is the error bound of the estimate, if known.
    pub(crate) fn set_clock(
        &mut self,
        offset: i64,
        within: Option<Span>,
        moment: &Moment,
        out: &mut Out<Self>,
    ) {
        let before = self.reading(moment);
        let was_slewing = self.slew_remaining > 0;
        self.estimate = Some(moment.local() + offset);
        (self.slew_remaining, self.error_bound) = (0, within);
        if offset < self.offset
            && self.context.settings.slew
            && !skips!(
                self.context,
                flaw::STEPS_BACK,
                [ahead = Span(self.offset.abs_diff(offset))]
            )
        {
            (self.slew_remaining, self.last_step) = (self.offset - offset, None);
            debug_assert!(
                self.slew_remaining > 0 && self.target() == offset,
                "slewing ends at the estimated offset"
            );
            out.record_rule(rules::SLEW, Label::default());
            // The timer is already running if the clock was being slewed.
            if !was_slewing {
                out.set_timer(Timer::Slew, TICK);
            }
            return;
        }
        debug_assert!(
            offset >= self.offset
                || !self.context.settings.slew
                || self.context.flawed(flaw::STEPS_BACK),
            "with slewing, a clock is never stepped back"
        );
        self.last_step = Some(offset - self.offset);
        // A step of zero is reported only if it is the clock's first.
        if offset == self.offset && self.adjustments > 0 {
            return;
        }
        self.offset = offset;
        self.adjustments += 1;
        out.claim(Claim::SetClock {
            before,
            after: self.reading(moment),
            within,
        });
    }

    /// Applies one tick of slewing.
    fn slew(&mut self, out: &mut Out<Self>) {
        debug_assert!(self.slew_remaining >= 0, "slewing never overshoots");
        let amount = self.slew_remaining.min(SLEW_PER_TICK);
        self.offset -= amount;
        self.slew_remaining -= amount;
        if self.slew_remaining > 0 {
            out.set_timer(Timer::Slew, TICK);
        }
    }

    fn on_message(&mut self, from: NodeId, msg: Msg, moment: &Moment, out: &mut Out<Self>) {
        match msg {
            Msg::TimeRequest { sent } => self.on_request(from, sent, moment, out),
            Msg::Time { sent, server } => {
                let reply = Reply { from, sent, server };
                self.on_reply(reply, moment, out);
            }
            Msg::Poll { sent } => self.on_poll(from, sent, moment, out),
            Msg::Reading { sent, clock } => self.on_reading(from, sent, clock, moment),
            Msg::Adjust { round, by } => self.on_adjust(round, by, moment, out),
        }
    }
}
