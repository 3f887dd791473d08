//! The state machine of a node that runs a failure detector.
//!
//! The detector's output is the set of peers that the node suspects, and every change of that set
//! is reported to the checkers. This module holds the state that all detectors share, and
//! dispatches the inputs. The detection itself is in `heartbeats` or, for SWIM, in `probes` and
//! `gossip`.

use crate::heartbeats::Heartbeats;
use crate::message::Msg;
use crate::probes::Probes;
use crate::spec::{self, Config, Mode, SPEC};
use crate::stage;
use quorumscope_engine::drawing::stage::{MainValue, Observer, Staging};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    Claim, DiskState, Input, LogSlot, Moment, NodeDetails, NodeId, NodeSummary, Out, Protocol,
    counted,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::trace::annotation::Annotation;
use quorumscope_engine::{t, text};
use std::rc::Rc;

type NodeContext = quorumscope_engine::model::protocol::NodeContext<Rc<Config>>;

/// The timers of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Timer {
    /// The next heartbeat or protocol period is due.
    Beat,
    /// The earliest heartbeat timeout expires.
    Silence,
    /// The ping timeout expires.
    Ack,
}

/// A node that runs a failure detector.
#[derive(Clone, Debug)]
pub(crate) struct Monitor {
    pub(crate) context: NodeContext,
    /// Whether each node is suspected, indexed by node ID.
    pub(crate) suspects: Vec<bool>,
    /// The heartbeat or protocol period counter.
    pub(crate) count: u32,
    /// When the current period began, by the monotonic clock; for display only.
    pub(crate) period_start: i64,
    pub(crate) algorithm: Algorithm,
}

/// The state that depends on the detection algorithm.
#[derive(Clone, Debug)]
pub(crate) enum Algorithm {
    Heartbeats(Heartbeats),
    Probes(Probes),
}

impl Protocol for Monitor {
    type Msg = Msg;
    type Timer = Timer;
    type Settings = Rc<Config>;
    const SPEC: &'static Spec = SPEC;
    const MAIN_VALUE: fn(&Observer<'_, Self>, NodeId) -> Option<MainValue> =
        |run, node| Some(stage::main_value(run, node));
    const TIMEOUT: fn(&Observer<'_, Self>, NodeId) -> Option<f32> = stage::timeout_left;
    const STAGING: Staging<Self> = stage::STAGING;
    const CONCLUSION: fn(&Observer<'_, Self>) -> Option<String> = stage::conclusion::conclusion;

    fn settings(args: &Args, _: &Membership) -> Rc<Config> {
        spec::settings(args).into()
    }

    fn new(context: NodeContext) -> Self {
        let total = context.membership.total();
        Self {
            suspects: vec![false; total.into()],
            count: 0,
            period_start: 0,
            algorithm: match context.settings.mode {
                Mode::Swim => Algorithm::Probes(Probes::new(total)),
                _ => Algorithm::Heartbeats(Heartbeats::new(total, &context.settings)),
            },
            context,
        }
    }

    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        match input {
            Input::Start => self.start(moment, out),
            Input::Message { from, msg } => match *msg {
                Msg::Heartbeat(number) => self.on_heartbeat(from.sender(), number, moment, out),
                msg => self.on_swim_message(from.sender(), msg, out),
            },
            Input::Timer(Timer::Beat) => self.on_period(moment, out),
            Input::Timer(Timer::Silence) => self.check_timeouts(moment, out),
            Input::Timer(Timer::Ack) => self.probe_indirectly(out),
            _ => {}
        }
    }

    /// Returns the node after a restart. Only the period counter is persistent, so all knowledge of
    /// peers is lost.
    fn rebooted(&self, kept: DiskState) -> Self {
        let fresh = Self::new(self.context.clone());
        Self {
            count: if kept == DiskState::Nothing {
                0
            } else {
                self.count
            },
            ..fresh
        }
    }

    fn sketch(&self) -> NodeSummary {
        let suspected = self.suspects.iter().position(|suspected| *suspected);
        NodeSummary {
            phase: if suspected.is_some() {
                text!("suspects")
            } else {
                text!("idle")
            },
            done: self.count.into(),
            suspects: suspected.map(|index| NodeId(index as u16)),
            waiting: self.suspects.iter().filter(|suspected| **suspected).count() as u32,
            ..NodeSummary::default()
        }
    }

    fn details(&self) -> NodeDetails {
        let others = (0..self.context.membership.total()).map(NodeId);
        let others =
            others.filter(|other| self.context.settings.monitors(self.context.id(), *other));
        // The charts read these slots: stage 1 marks a suspected peer.
        let cell = |other: NodeId| LogSlot {
            slot: u64::from(other.0) + 1,
            name: Some(self.context.membership.name(other)),
            stage: Some(u8::from(self.suspects[other.index()])),
            value: Some(
                if self.suspects[other.index()] {
                    t!("suspected")
                } else {
                    t!("trusted")
                }
                .into(),
            ),
            digest: match &self.algorithm {
                Algorithm::Heartbeats(beats) => Some(beats.timeout(other).0),
                Algorithm::Probes(_) => None,
            },
            arrival_stats: match &self.algorithm {
                Algorithm::Heartbeats(beats) => beats.arrival_stats(other, &self.context.settings),
                Algorithm::Probes(_) => None,
            },
            ..LogSlot::default()
        };
        NodeDetails {
            summary: self.sketch(),
            log: others.map(cell).collect(),
            waiting: Vec::new(),
            facts: vec![counted(text!("beats"), self.count.into())],
            ..NodeDetails::default()
        }
    }

    /// Returns whether a timer is a deadline. In SWIM, even the end of a period is one, because the
    /// probe's ack is due by then.
    fn is_deadline(&self, timer: Timer) -> bool {
        timer != Timer::Beat || matches!(self.algorithm, Algorithm::Probes(_))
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
    /// Starts or stops suspecting a node, and reports the change to the checkers.
    pub(crate) fn set_suspected(&mut self, node: NodeId, on: bool, out: &mut Out<Self>) {
        debug_assert!(
            !on || node != self.context.id(),
            "a node never suspects itself"
        );
        self.suspects[node.index()] = on;
        out.claim(Claim::Suspects { node, on });
        out.note(Annotation::Suspects(node, on));
    }
}
