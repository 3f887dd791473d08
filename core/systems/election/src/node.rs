//! The state machine of a node that takes part in elections.
//!
//! All three algorithms aim to elect the live node with the highest identifier. This module holds
//! their shared state, starts elections, and dispatches each input to `bully`, `chang_roberts` or
//! `ring_list`.
//!
//! This module also detects the failure of a leader. An idle follower pings its leader
//! periodically, and starts a new election if no reply comes in time. A node that restarts has
//! forgotten its leader, and starts an election too.
//!
//! Numbers in brackets refer to the rules in `docs/systems/election.md`.

mod bully;
mod chang_roberts;
mod duplicates;
mod ring_list;

use crate::kinds::index::ELECTION;
use crate::message::{Lap, Msg, label};
use crate::spec::settings::{Algorithm, Identifier, Settings};
use crate::spec::stages::index::{ADOPTED, ELECTED, STARTED};
use crate::{SPEC, rules, stage};
use duplicates::SeenLaps;
use litemap::LiteMap;
use quorumscope_engine::drawing::stage::{Observer, Staging};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    DiskState, Input, Moment, NodeContext, NodeDetails, NodeId, NodeSummary, Out, Protocol, Voters,
    counted,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::shared::stages::reached;
use quorumscope_engine::text;
use std::rc::Rc;

/// A node's timers. All but `Probe` are timeouts, named after the message that they wait for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Timer {
    Ok,
    Coordinator,
    Ack(Lap),
    Pong,
    Probe,
}

// A node's part in an election. Only the bully algorithm uses `Waiting`, for a node that has
// received an `ok` and awaits the winner.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Status {
    Idle,
    Electing,
    Waiting,
}

impl Status {
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Idle => text!("idle"),
            Self::Electing => text!("electing"),
            Self::Waiting => text!("waiting"),
        }
    }
}

/// Recent steps that the stage draws. No algorithm reads them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Recent {
    /// The nodes that have replied `ok` in this node's latest election.
    pub(crate) replied: Voters,
    /// The last identifier that this node dropped, and the time of the drop by its monotonic clock.
    pub(crate) dropped: Option<(Identifier, i64)>,
    /// The node to which this node last sent a list, if it had to skip its successor.
    pub(crate) skipped_to: Option<NodeId>,
}

/// A node that takes part in elections.
#[derive(Clone, Debug)]
pub struct Node {
    pub(crate) context: NodeContext<Rc<Settings>>,
    pub(crate) identifier: Identifier,
    pub(crate) status: Status,
    pub(crate) leader: Option<NodeId>,
    pub(crate) recent: Recent,
    /// The last announced list, in ring order.
    members: Rc<[Identifier]>,
    /// How many elections this node has started. The count survives a restart, as a stand-in for a
    /// random nonce.
    elections: u32,
    seen: SeenLaps,
    /// The recipient and the content of each list that awaits its `ack`.
    unacknowledged: LiteMap<Lap, (NodeId, Rc<[Identifier]>)>,
    awaits_pong: bool,
    has_restarted: bool,
}

impl Protocol for Node {
    type Msg = Msg;
    type Timer = Timer;
    type Settings = Rc<Settings>;
    const SPEC: &'static Spec = SPEC;
    const STAGING: Staging<Self> = stage::STAGING;
    const CONCLUSION: fn(&Observer<'_, Self>) -> Option<String> = stage::conclusion::conclusion;

    fn settings(args: &Args, membership: &Membership) -> Rc<Settings> {
        Settings::read(args, membership).into()
    }

    fn new(context: NodeContext<Rc<Settings>>) -> Self {
        Self {
            identifier: context.settings.identifier(context.id()),
            status: Status::Idle,
            leader: None,
            recent: Recent::default(),
            members: Rc::default(),
            elections: 0,
            seen: SeenLaps::default(),
            unacknowledged: LiteMap::new(),
            awaits_pong: false,
            has_restarted: false,
            context,
        }
    }

    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        match input {
            // The first `starters` nodes start an election at once, and so does any node that has
            // restarted.
            Input::Start => {
                self.schedule_probe(out);
                if self.has_restarted || self.context.id().0 < self.context.settings.starters {
                    self.start_if_idle(out);
                }
            }
            Input::Message { from, msg } => match *msg {
                Msg::Candidate(lap, id) => self.on_candidate(lap, id, moment, out),
                Msg::List(lap, ref list) => self.on_list(from.sender(), lap, list, out),
                Msg::Ack(lap, _) => self.on_ack(from.sender(), lap, out),
                Msg::Election(_) => self.on_election(from.sender(), out),
                Msg::Ok(_) => self.on_ok(from, out),
                Msg::Coordinator(_) => self.on_coordinator(from.sender(), out),
                Msg::Ping(id) => out.send(from.sender(), Msg::Pong(id)),
                Msg::Pong(_) if self.leader == Some(from.sender()) => self.end_probe(out),
                Msg::Pong(_) => {}
            },
            Input::Timer(Timer::Ok) => self.on_ok_timeout(out),
            Input::Timer(Timer::Coordinator) => self.on_coordinator_timeout(out),
            Input::Timer(Timer::Ack(lap)) => self.on_ack_timeout(lap, out),
            Input::Timer(Timer::Pong) => self.on_pong_timeout(out),
            Input::Timer(Timer::Probe) => self.probe(out),
            _ => {}
        }
    }

    fn perform(&mut self, _: &str, _: &Args, _: &Moment, out: &mut Out<Self>) {
        self.start_if_idle(out);
    }

    fn rebooted(&self, _: DiskState) -> Self {
        Self {
            elections: self.elections,
            has_restarted: true,
            ..Self::new(self.context.clone())
        }
    }

    fn sketch(&self) -> NodeSummary {
        NodeSummary {
            leads: self.leads(),
            leader: self.leader,
            phase: self.status.name(),
            done: self.elections.into(),
            state: self
                .leader_identifier()
                .map_or(0, |leader_identifier| label(leader_identifier).digest),
            ..NodeSummary::default()
        }
    }

    fn details(&self) -> NodeDetails {
        let mut facts = vec![counted(text!("identifier"), u64::from(self.identifier))];
        facts.extend(
            self.leader_identifier()
                .map(|leader_identifier| counted(text!("leader"), u64::from(leader_identifier))),
        );
        NodeDetails {
            summary: self.sketch(),
            facts,
            ..NodeDetails::default()
        }
    }

    fn is_deadline(&self, timer: Timer) -> bool {
        timer != Timer::Probe
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Ok => text!("ok"),
            Timer::Coordinator => text!("coordinator"),
            Timer::Ack(_) => text!("ack"),
            Timer::Pong => text!("pong"),
            Timer::Probe => text!("probe"),
        }
    }
}

impl Node {
    pub(crate) fn leads(&self) -> bool {
        self.leader == Some(self.context.id())
    }

    pub(crate) fn leader_identifier(&self) -> Option<Identifier> {
        self.leader
            .map(|leader| self.context.settings.identifier(leader))
    }

    /// Returns the identifiers of the last announced list, in ascending order.
    pub(crate) fn members(&self) -> Vec<Identifier> {
        let mut members = self.members.to_vec();
        members.sort_unstable();
        members
    }

    pub(crate) fn successor(&self) -> NodeId {
        self.context.settings.successor(self.context.id())
    }

    /// Starts an election, unless the node already takes part in one [1, 4, 6].
    fn start_if_idle(&mut self, out: &mut Out<Self>) {
        if self.status != Status::Idle {
            return;
        }
        self.elections += 1;
        out.claim(reached(STARTED, label(self.identifier)));
        let lap = Lap {
            starter: self.context.id(),
            serial: self.elections,
            kind: ELECTION,
        };
        match self.context.settings.algorithm {
            Algorithm::ChangRoberts => self.nominate(lap, self.identifier, out),
            Algorithm::RingList => {
                self.send_list(self.successor(), lap, [self.identifier].into(), out);
            }
            Algorithm::Bully => self.challenge(out),
        }
    }

    /// Accepts `leader`, which may be this node itself, and becomes idle.
    fn adopt(&mut self, leader: NodeId, out: &mut Out<Self>) {
        (self.leader, self.status) = (Some(leader), Status::Idle);
        self.end_probe(out);
        let stage = if self.leads() { ELECTED } else { ADOPTED };
        out.claim(reached(
            stage,
            label(self.context.settings.identifier(leader)),
        ));
    }

    fn schedule_probe(&self, out: &mut Out<Self>) {
        if let Some(interval) = self.context.settings.probe {
            out.set_timer(Timer::Probe, interval);
        }
    }

    /// Pings the leader, if this node is an idle follower. The timeout runs from the first
    /// unanswered ping [9].
    fn probe(&mut self, out: &mut Out<Self>) {
        self.schedule_probe(out);
        if let Some(leader) = self.leader
            && !self.leads()
            && self.status == Status::Idle
        {
            out.send(leader, Msg::Ping(self.context.settings.identifier(leader)));
            if !std::mem::replace(&mut self.awaits_pong, true) {
                out.set_timer(Timer::Pong, self.context.settings.timeout);
            }
        }
    }

    fn end_probe(&mut self, out: &mut Out<Self>) {
        if std::mem::take(&mut self.awaits_pong) {
            out.cancel_timer(Timer::Pong);
        }
    }

    /// Suspects the leader, which has not answered a ping, and starts an election.
    fn on_pong_timeout(&mut self, out: &mut Out<Self>) {
        debug_assert!(
            self.status == Status::Idle && !self.leads(),
            "only an idle follower probes"
        );
        self.awaits_pong = false;
        out.record_rule(
            rules::SUSPECT,
            self.leader_identifier().map(label).unwrap_or_default(),
        );
        self.start_if_idle(out);
    }
}
