//! Reconstructs the history of a run's leaders: who was replaced, and whether a fault explains it.
//!
//! A `Reader` follows a replay event by event, and tracks the current round and its leader. When
//! another round begins, the reader asks whether the old leader could still have led. If it could,
//! and a timeout began the change, the change was *needless*, which suggests that the timeout is
//! too short. If the old leader was faulty, the change is a *failover*.
//!
//! A node that is cut off from the leader times out with good reason. Such a node is a *stray*, and
//! its higher round may make a working leader step down later.

use super::voters::shortage;
use crate::outcome::explainer::{Explainer, Leadership};
use quorumscope_engine::analysis::voters::roll;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::condition::NodeCondition;
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::replay::trials::Trials;
use quorumscope_engine::replay::{replay, until};
use quorumscope_engine::shared::stage::Connectivity;
use quorumscope_engine::text::template::Fields;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::{InFlight, World};

/// The number of disruptions from which a run has no stable leader. Any partition causes one or
/// two.
const UNSTABLE: u32 = 3;

/// The leader changes of a run.
#[derive(Clone, Debug, Default)]
pub(crate) struct Leaders {
    /// How often a correct, reachable leader was replaced after a timeout.
    pub(crate) needless: u32,
    /// Each working leader that was replaced after a timeout, and when. Proposers that compete
    /// replace nobody.
    pub(crate) deposed: Vec<(NodeId, Time)>,
    /// The timeout that began the first needless change.
    pub(crate) first_needless: Option<Suspicion>,
    /// How often a leader took office, apart from one that leads from the start.
    pub(crate) elections: u32,
    /// How many elections replaced a leader that could have gone on, and that no timeout suspected.
    disruptions: u32,
    /// The first replacement of a faulty leader since the latest fault that led to such a
    /// replacement.
    pub(crate) failover: Option<Failover>,
    /// Each time that another node took over, for whatever reason.
    pub(crate) changes: Vec<Failover>,
    /// The first working leader that stepped down for the round of a node that had been cut off.
    pub(crate) disturbance: Option<Disturbance>,
    /// Each round after the first leader's, with the time at which a correct node first turned to it.
    pub(crate) rounds: Vec<(u32, Time)>,
    /// For each working server, when it will give up its round, if the replay has reached the end of the run.
    pub(crate) deadlines: Vec<Option<Time>>,
}

impl Leaders {
    /// Returns whether working leaders are deposed again and again, for example by a follower that
    /// hears nothing.
    pub(crate) const fn is_unstable(&self) -> bool {
        self.disruptions >= UNSTABLE
    }
}

/// A timeout that expired at a node although its leader was working.
#[derive(Clone, Debug)]
pub(crate) struct Suspicion {
    pub(crate) node: NodeId,
    pub(crate) leader: NodeId,
    /// When the node's timer was set, and when it expired.
    pub(crate) timer: (Time, Time),
    /// The messages that were then on their way to the node or, if there were none, between any
    /// nodes.
    pub(crate) late: Vec<InFlight>,
}

/// The replacement of a leader.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Failover {
    /// The leader just before, which may be the last of several faulty ones.
    pub(crate) old: NodeId,
    pub(crate) new: NodeId,
    pub(crate) round: u32,
    /// The slot, if each slot counts its rounds anew; otherwise 0.
    pub(crate) slot: u64,
    pub(crate) at: Time,
    /// Whether the turn has passed to a node that is down, paused or silent.
    pub(crate) is_idle: bool,
}

impl Failover {
    /// Adds the template fields `old`, `new` and `round`, and `height` for any slot after the
    /// first.
    pub(crate) fn named_in<'a>(&self, fields: Fields<'a>) -> Fields<'a> {
        let nodes = fields.node("old", self.old).node("new", self.new);
        let fields = nodes.number("round", self.round);
        match self.slot {
            ..=1 => fields,
            height => fields.number("height", height),
        }
    }
}

/// A working leader hears of a round that a node has reached by itself.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Disturbance {
    pub(crate) leader: NodeId,
    pub(crate) stray: NodeId,
    pub(crate) round: u32,
    pub(crate) at: Time,
}

/// The state that is tracked while the events of a replay are read.
struct Reader<'a> {
    explainer: &'a Explainer,
    /// When each fault that acted began.
    onsets: Vec<Time>,
    leaders: Leaders,
    /// The latest slot that a correct node has begun, if each slot counts its rounds anew.
    slot: u64,
    /// The latest round that a correct node has entered, and its leader.
    current: Option<(u32, NodeId)>,
    /// The first timeout that asked for each later round.
    suspicions: Vec<(u32, Suspicion)>,
    /// Whether a failed leader has no working successor yet.
    is_vacant: bool,
    /// When the current leader came back from a crash or an isolation, unless it has served a request
    /// since; [`Time::NEVER`] while it is away.
    returned: Option<Time>,
    /// The later rounds that nodes have asked for because they were cut off from the leader.
    strays: Vec<(u32, NodeId)>,
    /// For each node, until when it was last cut off from the leader; [`Time::NEVER`] while it is.
    cut_off: Vec<Time>,
    /// Whether the round of a stray node has made the current leader step down. Timeouts then
    /// replace nobody.
    is_deposed: bool,
    /// For each node, when each of its timers was last set.
    timers: Vec<Vec<(&'static str, Time)>>,
    /// For each node, when its last expired timer was set, and when it expired.
    expired: Vec<Option<(Time, Time)>>,
}

/// Returns the history of a run's leaders, by replaying the run up to the last change. The history
/// is empty if the run never leaves its first round, or if `trials` cannot afford the replay.
pub(crate) async fn history(world: &dyn World, explainer: &Explainer, trials: &Trials) -> Leaders {
    let servers = (0..world.scenario().servers()).map(NodeId);
    let correct = servers.filter(|node| world.node_status(*node).honest);
    let last_round = match explainer.slots {
        Some(slots) => (slots.highest_round)(world),
        None => correct.map(|node| world.summary(node).round).max(),
    };
    let (Some(first_round), Some(last_round)) = (explainer.first_round, last_round) else {
        return Leaders::default();
    };
    if last_round <= first_round || !trials.afford(world) {
        return Leaders::default();
    }
    let acted = super::faults(world)
        .into_iter()
        .filter(|fault| fault.has_acted);
    let mut reader = Reader {
        explainer,
        onsets: acted.map(|begun| begun.action.at).collect(),
        leaders: Leaders {
            deadlines: vec![None; world.nodes()],
            ..Leaders::default()
        },
        slot: 0,
        current: None,
        suspicions: Vec::new(),
        is_vacant: false,
        returned: None,
        strays: Vec::new(),
        cut_off: vec![Time::ZERO; world.nodes()],
        is_deposed: false,
        timers: vec![Vec::new(); world.nodes()],
        expired: vec![None; world.nodes()],
    };
    let mut is_first_step = true;
    replay(world, &mut |past, events| {
        // Some systems have a leader from the start, without any election.
        if std::mem::take(&mut is_first_step) {
            let mut servers = (0..past.scenario().servers()).map(NodeId);
            let leader = servers.find(|node| past.summary(*node).leads);
            reader.current = leader.map(|node| (past.summary(node).round, node));
        }
        reader.read(past, events);
        // Stop at the last round, unless rounds begin anew in each slot.
        let is_last = reader.current.is_some_and(|(round, _)| round >= last_round);
        until(is_last && explainer.slots.is_none())
    })
    .await;
    // Keep only the deadlines of correct servers.
    for (node, deadline) in (0..).map(NodeId).zip(&mut reader.leaders.deadlines) {
        deadline.take_if(|_| {
            node.0 >= world.scenario().servers() || !NodeCondition::of(world, node).is_correct()
        });
    }
    reader.leaders
}

impl Reader<'_> {
    /// Handles the events of one step of the replay. `past` is the replay after that step.
    fn read(&mut self, past: &dyn World, events: &[Event]) {
        // A script action can make a timer expire at once.
        let is_scripted =
            (events.iter()).any(|event| matches!(event.kind, EventKind::ActionStarted(_)));
        for event in events {
            // Track the node's timers. The first of the system's timeouts is the one that makes a
            // node give up its round.
            let timers = &mut self.timers[event.node.index()];
            let is_alarm = |timer| past.scenario().spec.timeouts.first() == Some(&timer);
            let deadline = &mut self.leaders.deadlines[event.node.index()];
            match event.kind {
                EventKind::TimerCancelled { timer } if is_alarm(timer) => *deadline = None,
                // A deadline that only yields to a message of its instant is still the same timer.
                EventKind::TimerSet { until, .. } if until == event.at => {}
                EventKind::TimerSet { timer, until } => {
                    *deadline = is_alarm(timer).then_some(until).or(*deadline);
                    timers.retain(|(name, _)| *name != timer);
                    timers.push((timer, event.at));
                }
                EventKind::TimerFired { timer } => {
                    let set_at = timers.iter().find(|(name, _)| *name == timer);
                    let set_at = set_at.filter(|_| !is_scripted);
                    self.expired[event.node.index()] =
                        set_at.map(|(_, set_at)| (*set_at, event.at));
                }
                _ => {}
            }
            // Follow the changes of leader that correct nodes report.
            if let Some(leadership) = (self.explainer.leadership)(past, event)
                && past.node_status(event.node).honest
            {
                let previous_leader = self.current;
                self.follow(past, event, leadership);
                // The round has changed, so forget what was known about the old leader.
                if self.current != previous_leader {
                    (self.returned, self.is_deposed) = (None, false);
                    for until in self
                        .cut_off
                        .iter_mut()
                        .filter(|until| **until == Time::NEVER)
                    {
                        *until = Time::ZERO;
                    }
                    self.note_absence(past);
                }
            }
            self.watch_leader(past, event);
        }
    }

    /// Tracks whether the current leader is away, has returned or steps down. A leader that is back
    /// when its successor takes over still counts as replaced for its absence.
    fn watch_leader(&mut self, past: &dyn World, event: &Event) {
        match event.kind {
            EventKind::ActionStarted(index) => {
                let action = &past.scenario().script[index as usize];
                let leader = self.current.map(|current| current.1);
                if action.fault.name == names::RESTART && action.args.node("node") == leader {
                    self.returned = Some(event.at);
                }
                self.note_absence(past);
            }
            EventKind::ActionEnded(_) | EventKind::RandomCrash | EventKind::Repaired => {
                self.note_absence(past);
            }
            EventKind::Delivered(_)
                if self.suspicions.is_empty() && !self.explainer.collects_votes =>
            {
                self.note_step_down(past, event);
            }
            // A leader that joins a view change has heard from more than one node.
            EventKind::Claimed(Claim::RoundChangeRequested { .. } | Claim::Entered { .. }) => {
                (self.leaders.disturbance).take_if(|disturbance| {
                    (disturbance.leader, disturbance.at) == (event.node, event.at)
                });
            }
            EventKind::Claimed(Claim::Answered { op, .. }) => {
                // A response to a request that was issued after the leader's return shows that the
                // leader works again.
                let mut requests = past.event_log().requests[op.client.index()].iter().rev();
                self.returned.take_if(|returned_at| {
                    requests
                        .find(|request| request.op.number == op.number)
                        .is_some_and(|request| request.at >= *returned_at)
                });
            }
            _ => {}
        }
    }

    /// Records a disturbance if the working leader has just moved to the round of a stray node.
    fn note_step_down(&mut self, past: &dyn World, event: &Event) {
        let Some((leader_round, leader)) = self.current.filter(|(_, leader)| *leader == event.node)
        else {
            return;
        };
        self.strays
            .retain(|(stray_round, _)| *stray_round > leader_round);
        if self.is_deposed || self.strays.is_empty() {
            return;
        }
        let round = past.summary(leader).round;
        self.is_deposed = round > leader_round;
        if let Some(&(_, stray)) = self
            .strays
            .iter()
            .find(|(stray_round, _)| *stray_round == round)
            && self.explainer.slots.is_none()
            && self.returned.is_none()
            && self.can_lead(past, leader)
        {
            self.leaders.disturbance.get_or_insert(Disturbance {
                leader,
                stray,
                round,
                at: event.at,
            });
        }
    }

    /// Updates which nodes are cut off from the leader, and whether the leader itself is away.
    fn note_absence(&mut self, past: &dyn World) {
        let network = Connectivity::of(past);
        for (node, until) in (0..).map(NodeId).zip(&mut self.cut_off) {
            let is_cut_off = self
                .current
                .is_some_and(|current| !network.connected(node, current.1));
            // For a connected node, the minimum replaces `Time::NEVER` with the present, and keeps
            // an earlier time.
            *until = if is_cut_off {
                Time::NEVER
            } else {
                past.now().min(*until)
            };
        }
        let others_can = || shortage(past, self.explainer, &[]).is_none();
        let is_away = |(_, leader)| {
            !NodeCondition::of(past, leader).is_correct()
                || !self.can_lead(past, leader) && others_can()
        };
        // For a leader that is present, the minimum records a return now, and keeps `None` or an
        // earlier return.
        self.returned = if self.current.is_some_and(is_away) {
            Some(Time::NEVER)
        } else {
            self.returned.min(Some(past.now()))
        };
    }

    /// Handles an event that concerns leadership. A new slot resets the rounds, and events of
    /// earlier slots are ignored.
    fn follow(&mut self, past: &dyn World, event: &Event, leadership: Leadership) {
        let slot = self.explainer.slots.map_or(0, |slot| (slot.of)(event));
        match leadership {
            Leadership::Entered(round, leader) if slot > self.slot => {
                (self.slot, self.current) = (slot, Some((round, leader)));
                self.is_vacant = false;
                self.strays.clear();
                self.suspicions.clear();
                self.leaders.rounds.clear();
            }
            _ if slot != self.slot => {}
            Leadership::TimedOut(round) => self.time_out(past, event, round),
            Leadership::Entered(round, leader) => self.enter(past, round, leader),
            Leadership::Rotated(round, leader) => self.rotate(round, leader),
        }
    }

    fn note_round(&mut self, round: u32, at: Time) {
        if self.leaders.rounds.last().is_none_or(|last| last.0 < round) {
            self.leaders.rounds.push((round, at));
        }
    }

    /// Handles a timeout that asks for `round`. The node is a stray if it was cut off from the
    /// leader. Otherwise the timeout is a suspicion, if the leader could still lead.
    fn time_out(&mut self, past: &dyn World, event: &Event, round: u32) {
        self.note_round(round, event.at);
        if self.suspicions.iter().any(|suspicion| suspicion.0 == round) {
            return;
        }
        let node = event.node;
        let (Some((_, leader)), Some(timer)) = (self.current, self.expired[node.index()]) else {
            return;
        };
        if self.cut_off[node.index()] > timer.0 || !Connectivity::of(past).connected(node, leader) {
            self.strays.push((round, node));
            return;
        }
        if self.is_deposed || !self.can_lead(past, leader) {
            return;
        }
        // Collect the messages that are still on their way, and prefer those to this node.
        let mut late = Vec::new();
        past.in_flight(&mut |message| {
            if message.lost.is_none()
                && message.arrives_at < Time::NEVER
                && message.transit.sent < event.at
            {
                late.push(message);
            }
        });
        if late.iter().any(|message| message.transit.to == node) {
            late.retain(|message| message.transit.to == node);
        }
        let suspicion = Suspicion {
            node,
            leader,
            timer,
            late,
        };
        self.suspicions.push((round, suspicion));
    }

    /// Follows a regular change of leader, which no earlier timeout has caused.
    fn rotate(&mut self, round: u32, leader: NodeId) {
        if self.current.is_none_or(|(current, _)| current < round) {
            self.current = Some((round, leader));
            self.suspicions.retain(|suspicion| suspicion.0 > round);
        }
    }

    /// Handles the start of `round` under the leader `new`, and classifies the change as needless,
    /// as a disruption or as a failover.
    fn enter(&mut self, past: &dyn World, round: u32, new: NodeId) {
        if self.current.is_some_and(|(current, _)| round <= current) {
            return;
        }
        let at = past.now();
        self.note_round(round, at);
        // Take the first timeout that asked for this round or an earlier one.
        let suspicion = self
            .suspicions
            .iter()
            .find(|suspicion| suspicion.0 <= round);
        let suspicion = suspicion.map(|entry| entry.1.clone());
        self.suspicions.retain(|suspicion| suspicion.0 > round);
        self.leaders.elections += 1;
        let Some((_, old)) = self.current.replace((round, new)) else {
            return;
        };
        let change = Failover {
            old,
            new,
            round,
            slot: self.slot,
            at,
            is_idle: !matches!(
                NodeCondition::of(past, new),
                NodeCondition::Correct | NodeCondition::Lying
            ),
        };
        if old != new && !self.explainer.collects_votes {
            self.leaders.changes.push(change);
        }
        // If the old leader could have gone on, the change is needless after a timeout, and a
        // disruption otherwise.
        if self.returned.is_none() && self.can_lead(past, old) {
            // Proposers that compete, and rounds within a slot, depose nobody.
            let holds_office = !self.explainer.collects_votes && self.explainer.slots.is_none();
            self.leaders.disruptions += u32::from(suspicion.is_none() && holds_office);
            self.leaders.needless += u32::from(suspicion.is_some());
            self.leaders.deposed.extend(
                suspicion
                    .as_ref()
                    .filter(|_| !self.explainer.collects_votes)
                    .map(|_| (old, at)),
            );
            self.leaders.first_needless = self.leaders.first_needless.take().or(suspicion);
        } else if !NodeCondition::of(past, old).is_correct() || self.can_lead(past, new) {
            self.is_vacant = true;
        }
        // A correct node that fills a vacancy is a failover. A recorded failover is replaced only
        // if another fault has begun since.
        if NodeCondition::of(past, new).is_correct()
            && std::mem::take(&mut self.is_vacant)
            && old != new
        {
            let is_outdated = |failover: Failover| {
                self.onsets
                    .iter()
                    .any(|onset| failover.at < *onset && *onset <= at)
            };
            if self.leaders.failover.is_none_or(is_outdated) {
                self.leaders.failover = Some(change);
            }
        }
    }

    /// Returns whether a leader is correct, up, able to propose, and connected to a quorum of nodes
    /// that may vote.
    fn can_lead(&self, past: &dyn World, leader: NodeId) -> bool {
        let groups = (self.explainer.electorates)(past);
        let mut rolls = groups.iter().map(|group| roll(past, leader, group));
        NodeCondition::of(past, leader).is_correct()
            && !loses_proposals(past, leader)
            && rolls.all(|roll| roll.votes(past) >= roll.needed)
    }
}

/// Returns whether a fault drops every proposal of a leader (the message that follows a request).
/// Such a leader is replaced because of that fault, and not because of a short timeout.
fn loses_proposals(past: &dyn World, leader: NodeId) -> bool {
    let spec = past.scenario().spec;
    let proposal = spec.mask_of(spec.normal_path.get(1..2).unwrap_or_default());
    past.impairments().iter().any(|rule| {
        rule.blocks && rule.from == Some(leader) && rule.to.is_none() && rule.kinds & proposal != 0
    })
}
