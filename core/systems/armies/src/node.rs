//! The state machine of a general.
//!
//! The first general sends the order to attack. The two generals then take turns to acknowledge the
//! previous message, until the configured number of messages has been sent. Nothing is
//! retransmitted, so one lost message ends the exchange.
//!
//! At dawn, each general attacks only if he has received every message that was meant for him. The
//! sender of the last message cannot know whether it arrived, so he attacks alone if it was lost.
//!
//! Numbers in brackets refer to the rules in `docs/systems/armies.md`.

use crate::message::{Msg, label};
use crate::spec::SPEC;
use crate::spec::settings::Settings;
use crate::spec::stages::index::{ATTACKS, STAYS};
use crate::{flaw, rules, stage};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::drawing::stage::{MainValue, Observer, Staging};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    DiskState, Input, Label, Moment, NodeContext, NodeId, NodeSummary, Out, Protocol,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::shared::stages::reached;
use quorumscope_engine::{skips, text};

/// The general who sends the order.
pub(crate) const FIRST: NodeId = NodeId(0);

/// The tolerance for lateness. A drifting clock may read this much past dawn even when its timer
/// fires on time.
const GRACE: Span = Span::from_ms(1);

/// Returns the ID of the other general.
pub(crate) const fn other(general: NodeId) -> NodeId {
    NodeId(1 - general.0)
}

// The state of a general.
#[derive(Clone, Debug)]
pub(crate) struct General {
    pub(crate) context: NodeContext<Settings>,
    /// The number of the next message that this general expects, or 0 before he has started.
    awaited: u16,
    /// Whether this general attacks. `None` until he decides at dawn.
    pub(crate) attacks: Option<bool>,
}

impl Protocol for General {
    type Msg = Msg;
    type Timer = ();
    type Settings = Settings;
    const SPEC: &'static Spec = SPEC;
    const STAGING: Staging<Self> = stage::STAGING;
    const MAIN_VALUE: fn(&Observer<'_, Self>, NodeId) -> Option<MainValue> = stage::main_value;
    const CONCLUSION: fn(&Observer<'_, Self>) -> Option<String> = stage::conclusion;

    fn settings(args: &Args, _: &Membership) -> Settings {
        Settings::of(args)
    }

    fn new(context: NodeContext<Settings>) -> Self {
        Self {
            context,
            awaited: 0,
            attacks: None,
        }
    }

    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        let is_late = passed(moment).0 > self.context.settings.dawn.0 + GRACE.0;
        match input {
            // A general's decision is final, so he ignores all later input [4].
            _ if self.attacks.is_some() => {}
            Input::Start => self.begin(moment, out),
            Input::Message { msg, .. } if msg.number == self.awaited && !is_late => {
                self.receive(*msg, out);
            }
            Input::Timer(()) => self.decide(is_late, out),
            _ => {}
        }
    }

    fn rebooted(&self, kept: DiskState) -> Self {
        match kept {
            DiskState::Nothing => Self::new(self.context.clone()),
            _ => self.clone(),
        }
    }

    fn sketch(&self) -> NodeSummary {
        NodeSummary {
            phase: match (self.attacks, self.has_all()) {
                (Some(true), _) => text!("attacks"),
                (Some(false), _) => text!("stays"),
                (None, true) => text!("ready"),
                (None, false) => text!("waiting"),
            },
            done: self.attacks.is_some().into(),
            ..NodeSummary::default()
        }
    }

    fn timer_name(_timer: ()) -> &'static str {
        text!("dawn")
    }

    fn is_deadline(&self, _timer: ()) -> bool {
        true
    }
}

impl General {
    /// Returns the numbers of all messages that are meant for this general.
    pub(crate) fn expected(&self) -> impl Iterator<Item = u16> + use<> {
        (self.first_number()..=self.context.settings.messages).step_by(2)
    }

    /// Returns the number of the first message that can be meant for this general, even if the
    /// exchange ends before it.
    fn first_number(&self) -> u16 {
        if self.context.id() == FIRST { 2 } else { 1 }
    }

    pub(crate) const fn has_received(&self, number: u16) -> bool {
        number < self.awaited
    }

    fn has_all(&self) -> bool {
        self.has_received(self.expected().last().unwrap_or_default())
    }

    /// Sets the timer for dawn, which is also needed after a restart [5]. On his first start, the
    /// first general sends the order [1].
    fn begin(&mut self, moment: &Moment, out: &mut Out<Self>) {
        let dawn = self.context.settings.dawn;
        out.set_timer((), Span(dawn.0.saturating_sub(passed(moment).0)));
        if self.awaited == 0 {
            self.awaited = self.first_number();
            if self.context.id() == FIRST {
                self.send(1, out);
            }
        }
    }

    /// Accepts the awaited message, and acknowledges it unless it is the last [2].
    fn receive(&mut self, msg: Msg, out: &mut Out<Self>) {
        // The generals alternate, so each receives every second message.
        self.awaited += 2;
        if !msg.is_last {
            out.record_rule(rules::ACKNOWLEDGE, label(msg.number));
            self.send(msg.number + 1, out);
        }
    }

    fn send(&self, number: u16, out: &mut Out<Self>) {
        let is_last = number == self.context.settings.messages;
        out.send(other(self.context.id()), Msg { number, is_last });
    }

    /// Makes the final decision. The general attacks only if he has every message that was meant
    /// for him, and has not missed dawn [3].
    fn decide(&mut self, is_late: bool, out: &mut Out<Self>) {
        let is_last_sender = self.context.id() == self.context.settings.last_sender();
        let attacks = !is_late
            && self.has_all()
            && !(is_last_sender && skips!(self.context, flaw::AWAITS_PROOF, []));
        if !self.has_all() {
            out.record_rule(rules::DOUBT, label(self.awaited));
        }
        self.attacks = Some(attacks);
        let stage = if attacks { ATTACKS } else { STAYS };
        out.claim(reached(stage, Label::default()));
    }
}

/// Returns the time since the start of the run, by the general's own clock.
fn passed(moment: &Moment) -> Span {
    Span(moment.local().max(0).unsigned_abs())
}
