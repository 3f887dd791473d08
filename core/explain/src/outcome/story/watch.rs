//! Replays a run, and notes the few events that a story can tell.
//!
//! A long run has far more events than a story needs, so a `Watcher` reads them during the replay
//! and keeps only notes. An `Onset` notes the faults that begin or end at one instant. A `Mark`
//! notes an event for which the system declares a sentence (a `Cue`), such as a timeout or the
//! arrival of a new leader.
//!
//! The watcher also tracks timers and messages, so that a story can say who has waited, and since
//! when.

use super::dissent::{Correction, Corrections};
use super::succession::Succession;
use crate::outcome::explainer::{Explainer, Leadership, claimed_leadership};
use quorumscope_engine::analysis::staleness;
use quorumscope_engine::base::rng::mix;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::condition::NodeCondition;
use quorumscope_engine::declarations::cue::{Cue, CueRole, Sign};
use quorumscope_engine::fault::{FaultInjection, names};
use quorumscope_engine::model::protocol::{About, Claim, Label, NodeId};
use quorumscope_engine::replay::trials;
use quorumscope_engine::replay::{replay_from_start, until};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::event_log::ActionWarning;
use quorumscope_engine::trace::{Event, EventKind, Transit};
use quorumscope_engine::world::World;
use std::ops::Range;

/// The maximum number of events in one replay.
const MAX_EVENTS: u64 = 2_000_000;
/// The maximum number of notes of each kind, such as marks or holdups.
const MAX_NOTES: usize = 50_000;

/// The notes taken during a replay.
pub(super) struct Seen {
    /// The run, as far as it was replayed.
    pub(super) world: Box<dyn World>,
    pub(super) onsets: Vec<Onset>,
    pub(super) marks: Vec<Mark>,
    /// The spans for which a slow node has kept a message or a piece of work.
    pub(super) holdups: Vec<(NodeId, Range<Time>)>,
    /// When a correct node reached a final stage, such as a decision.
    pub(super) decisions: Vec<(Time, NodeId)>,
    pub(super) succession: Succession,
    /// For each node, a checksum of what it decided, in any order.
    pub(super) decided: Vec<u64>,
    pub(super) corrections: Vec<Correction>,
}

/// The faults that begin or end at one instant.
pub(super) struct Onset {
    pub(super) at: Time,
    pub(super) changes: Vec<Change>,
    /// The server that led just before.
    pub(super) leader: Option<NodeId>,
    /// The node that has returned with a shorter log than others, and when it caught up.
    pub(super) laggard: Option<(NodeId, Option<Time>)>,
}

/// The beginning or the end of one fault.
#[derive(Clone, Copy)]
pub(super) struct Change {
    /// The index of the script action, or `None` for a random crash or its repair.
    pub(super) action: Option<usize>,
    /// Whether the action ends, rather than begins.
    pub(super) is_lifted: bool,
    pub(super) is_repair: bool,
    /// The node at which the change occurs.
    pub(super) node: NodeId,
}

/// An event that has a cue.
pub(super) struct Mark {
    /// The index of the cue.
    pub(super) cue: usize,
    pub(super) at: Time,
    pub(super) node: NodeId,
    /// The node that `node` suspects or trusts.
    pub(super) other: Option<NodeId>,
    pub(super) label: Label,
    /// When `node` last received a message from `other`.
    pub(super) heard: Time,
    /// Whether `node` is a client that has received a reply to the request in `label`.
    pub(super) has_replies: bool,
    /// When the timer whose expiry led to this event was set, and all nodes that ran such a timer.
    pub(super) timer: Option<(Time, Vec<NodeId>)>,
}

/// Takes notes on the events of a replay.
struct Watcher<'a> {
    explainer: &'a Explainer,
    cues: &'a [Cue],
    onsets: Vec<Onset>,
    marks: Vec<Mark>,
    holdups: Vec<(NodeId, Range<Time>)>,
    decisions: Vec<(Time, NodeId)>,
    succession: Succession,
    decided: Vec<u64>,
    /// For each node, its running timers, and when each was set.
    timers: Vec<Vec<(&'static str, Time)>>,
    /// For each node, whether it is down.
    down: Vec<bool>,
    /// In a system that suspects nodes, when each node last got a message from each other.
    heard: Option<Vec<Vec<Time>>>,
    /// For each client, the highest number of a request to which it has received a reply.
    replied: Vec<u64>,
    /// Who suspects whom.
    suspected: Vec<(NodeId, NodeId)>,
    /// The nodes that a fault has slowed down so far.
    slow: Vec<NodeId>,
    /// Whether a node has timed out since a leader last took office.
    seeks_leader: bool,
}

/// Replays a scenario, and returns the notes. The replay stops early if the run has too many events
/// or marks.
pub(super) async fn run(scenario: &Scenario, explainer: &Explainer, cues: &[Cue]) -> Seen {
    let mut watcher = Watcher {
        explainer,
        cues,
        onsets: Vec::new(),
        marks: Vec::new(),
        holdups: Vec::new(),
        decisions: Vec::new(),
        succession: Succession::default(),
        decided: vec![0; scenario.total_nodes().into()],
        timers: Vec::new(),
        down: Vec::new(),
        heard: (cues.iter().any(|cue| cue.sign == Sign::Suspects))
            .then(|| vec![Vec::new(); scenario.total_nodes().into()]),
        replied: vec![0; scenario.total_nodes().into()],
        suspected: Vec::new(),
        slow: Vec::new(),
        seeks_leader: false,
    };
    let max_events = MAX_EVENTS / trials::event_cost(scenario);
    let has_traitors = scenario.byzantine_by(scenario.until).next().is_some();
    let mut corrections = Corrections::default();
    let world = replay_from_start(scenario, max_events, &mut |past, events| {
        watcher.read(past, events);
        if has_traitors && corrections.all.len() < MAX_NOTES {
            for event in events {
                corrections.read(past, event);
            }
        }
        until(watcher.marks.len() > MAX_NOTES)
    })
    .await;
    // A system that runs once gets an added fault at its start. The traitors were there before.
    if let Some(first_onset) = watcher
        .onsets
        .first_mut()
        .filter(|onset| onset.at == Time::ZERO)
    {
        let is_news = |change: &Change| {
            change
                .action
                .is_none_or(|index| scenario.script[index].fault.name != names::CORRUPT)
        };
        let is_last = |change: &Change| change.action == Some(scenario.script.len() - 1);
        if scenario.clients() == 0
            && first_onset
                .changes
                .iter()
                .any(|change| is_news(change) && is_last(change))
        {
            first_onset.changes.retain(is_news);
        }
    }
    Seen {
        world,
        onsets: watcher.onsets,
        marks: watcher.marks,
        holdups: watcher.holdups,
        decisions: watcher.decisions,
        succession: watcher.succession,
        decided: watcher.decided,
        corrections: corrections.all,
    }
}

fn lags(world: &dyn World, node: NodeId) -> bool {
    staleness::lags(world, node, world.now()) == Some(true)
}

/// Returns the most that any other server has executed. A restart may have made that server forget
/// some of it.
fn foremost_other(world: &dyn World, node: NodeId) -> u64 {
    let servers = (0..world.scenario().servers()).map(NodeId);
    let others = servers.filter(|other| *other != node);
    others
        .map(|other| world.summary(other).done)
        .max()
        .unwrap_or(0)
}

/// Returns whether `node` is correct and has executed less than another server.
fn is_laggard(world: &dyn World, node: NodeId) -> bool {
    NodeCondition::of(world, node).is_correct()
        && lags(world, node)
        && world.summary(node).done < foremost_other(world, node)
}

/// Returns whether no other node can hear from `node`.
fn is_unheard(world: &dyn World, node: NodeId) -> bool {
    let mut others = (0..world.scenario().total_nodes())
        .map(NodeId)
        .filter(|other| *other != node);
    world.node_status(node).silent
        || world.is_paused(node)
        || others.all(|other| world.is_link_down(node, other))
}

impl Watcher<'_> {
    /// Handles the events of one step of the replay. `past` is the replay after that step.
    fn read(&mut self, past: &dyn World, events: &[Event]) {
        self.timers.resize(past.nodes(), Vec::new());
        self.down.resize(past.nodes(), false);
        // The timer that this step handles, and when it was set.
        let mut expired = None;
        for event in events {
            self.succession.read(past, event);
            let node = event.node;
            let timers = &mut self.timers[event.node.index()];
            let mut stop = |timer| {
                let place = timers.iter().position(|running| running.0 == timer)?;
                Some(timers.swap_remove(place))
            };
            match &event.kind {
                // A deadline that only yields to a message of its instant is still the same timer.
                EventKind::TimerSet { timer, until } if *until == event.at => {
                    timers.extend(expired.filter(|(name, _)| name == timer));
                }
                EventKind::TimerSet { timer, .. } => {
                    stop(*timer);
                    timers.push((timer, event.at));
                }
                EventKind::TimerCancelled { timer } => drop(stop(*timer)),
                EventKind::TimerFired { timer } => expired = stop(*timer),
                EventKind::Delivered(transit) => {
                    self.hold_up(transit.from, transit.sent..event.at);
                    self.hear(transit.from, event);
                    self.note_reply(past.scenario(), transit);
                }
                EventKind::WorkDone { .. } => {
                    let work_start = past.event_log().event(event.cause);
                    let work_start = work_start.map_or(event.at, |work_start| work_start.at);
                    self.hold_up(node, self.busy_since(node, work_start)..event.at);
                }
                EventKind::ActionStarted(_)
                | EventKind::ActionEnded(_)
                | EventKind::RandomCrash
                | EventKind::Repaired => self.note_change(past, event),
                EventKind::Claimed(claim) => self.note_progress(past, event, claim),
                _ => {}
            }
            // Rule out the many events that cannot have a cue. A client's message counts only as a
            // retry after a timeout.
            let may_have_cue = match event.kind {
                EventKind::RuleApplied(..) | EventKind::Claimed(_) => true,
                EventKind::Sent { .. } => {
                    expired.is_some() && past.scenario().membership.is_client(node)
                }
                EventKind::TimerFired { .. } => {
                    self.cues.iter().any(|cue| cue.sign == Sign::Misses)
                }
                _ => false,
            };
            if may_have_cue && past.node_status(node).honest {
                self.mark(past, event, expired);
            }
        }
    }

    fn hear(&mut self, sender: NodeId, event: &Event) {
        if let Some(heard) = &mut self.heard {
            let last_heard = &mut heard[event.node.index()];
            last_heard.resize(last_heard.len().max(sender.index() + 1), Time::ZERO);
            last_heard[sender.index()] = event.at;
        }
    }

    fn note_reply(&mut self, scenario: &Scenario, transit: &Transit) {
        let kind = scenario.spec.kinds.get(usize::from(transit.kind));
        if kind.is_some_and(|kind| kind.about == About::Request)
            && scenario.membership.is_client(transit.to)
            && let Some(highest) = self.replied.get_mut(transit.to.index())
        {
            *highest = transit.label.sequence.max(*highest);
        }
    }

    fn hold_up(&mut self, node: NodeId, span: Range<Time>) {
        if self.slow.contains(&node) && self.holdups.len() < MAX_NOTES {
            self.holdups.push((node, span));
        }
    }

    /// Returns the start of the work that a slow node continues at `at`. A task may run in several
    /// slices.
    fn busy_since(&self, node: NodeId, at: Time) -> Time {
        if !self.slow.contains(&node) {
            return at;
        }
        let recent = self
            .holdups
            .iter()
            .rev()
            .take_while(|holdup| holdup.1.end >= at);
        let earlier_slices = recent.filter(|holdup| holdup.0 == node && holdup.1.end == at);
        earlier_slices
            .map(|holdup| holdup.1.start)
            .min()
            .unwrap_or(at)
    }

    /// Adds the beginning or end of a fault to the onset of the current instant. Actions that are
    /// not failures, or that have no effect, are ignored.
    fn note_change(&mut self, past: &dyn World, event: &Event) {
        let (action_index, is_lifted) = match event.kind {
            EventKind::ActionStarted(index) => (Some(index as usize), false),
            EventKind::ActionEnded(index) => (Some(index as usize), true),
            _ => (None, false),
        };
        let fault = action_index.map(|index| &past.scenario().script[index]);
        let is_idle = |index: usize| {
            let log = past.event_log();
            let index = &(index as u32);
            log.no_effect.contains_key(index)
                || log.warnings.get(index) == Some(&ActionWarning::NoWork)
        };
        if fault.is_some_and(|fault| {
            !fault.is_failure() || !fault.is_resolved() || fault.fault.name == names::WEAR
        }) || action_index.is_some_and(is_idle)
        {
            return;
        }
        // After the end of one of two such faults, their node is as faulty as before.
        let mut ongoing = past
            .ongoing_faults()
            .into_iter()
            .filter(|(index, _)| Some(*index) != action_index);
        if is_lifted
            && fault.is_some_and(|lifted_fault| {
                ongoing.any(|(_, other)| are_alike(lifted_fault, other))
            })
        {
            return;
        }
        // Update what is known about the node: whether it is down, its timers, and whether it is
        // slow.
        let node = fault.and_then(|action_index| {
            action_index
                .args
                .node("node")
                .or(action_index.args.node("from"))
        });
        let node = node.unwrap_or(event.node);
        let name = fault.map(|action_index| action_index.fault.name);
        let is_up = past.node_status(node).up;
        let was_down = std::mem::replace(&mut self.down[node.index()], !is_up);
        if !is_up || name == Some("restart") {
            self.timers[node.index()].clear();
        }
        if matches!(name, Some(names::SLOW | names::WEAKEN)) {
            self.slow.push(node);
        }
        // The first change of an instant starts a new onset.
        if self.onsets.last().is_none_or(|onset| onset.at < event.at) {
            // A crash leaves a node's state as it was, and a deposed leader may not know it yet.
            let servers = (0..past.scenario().servers()).map(NodeId);
            let leaders = servers.filter(|server| past.summary(*server).leads);
            self.onsets.push(Onset {
                at: event.at,
                changes: Vec::new(),
                leader: leaders.max_by_key(|leader| past.summary(*leader).round),
                laggard: None,
            });
        }
        let Some(onset) = self.onsets.last_mut() else {
            return;
        };
        let is_repair = is_lifted || was_down && is_up;
        // A later change of this instant may crash the laggard, or erase what the others had.
        onset.laggard.take_if(|(node, _)| !is_laggard(past, *node));
        if is_repair || name == Some("restart") {
            let mut returned = fault
                .map_or(vec![node], FaultInjection::subjects)
                .into_iter();
            let laggard = returned.find(|node| is_laggard(past, *node));
            onset.laggard = onset.laggard.or(laggard.map(|node| (node, None)));
        }
        // New faults come before repairs, since the story is theirs.
        let place = onset
            .changes
            .partition_point(|change| is_repair || !change.is_repair);
        onset.changes.insert(
            place,
            Change {
                action: action_index,
                is_lifted,
                is_repair,
                node,
            },
        );
    }

    /// Notes decisions, and the time at which a node that has returned catches up.
    fn note_progress(&mut self, past: &dyn World, event: &Event, claim: &Claim) {
        let stages = past.scenario().spec.stages;
        match claim {
            Claim::Reached { stage, label, .. }
                if past.scenario().clients() == 0
                    && stages
                        .get(usize::from(*stage))
                        .is_some_and(|stage| stage.is_final)
                    && self.decisions.len() < MAX_NOTES
                    && past.node_status(event.node).honest =>
            {
                self.decisions.push((event.at, event.node));
                // Adding the hashes makes the checksum independent of the order of the decisions.
                if let Some(checksum) = self.decided.get_mut(event.node.index()) {
                    *checksum =
                        checksum.wrapping_add(mix(mix(label.digest) ^ (u64::from(*stage) + 1)));
                }
            }
            Claim::Applied { .. } | Claim::StateTransferred { .. } => {
                let node = event.node;
                if let Some(onset) = self.onsets.last_mut()
                    && onset.laggard == Some((node, None))
                    && !lags(past, node)
                {
                    // A node that goes ahead of all has decided by itself, as a new leader does.
                    let has_followed = past.summary(node).done <= foremost_other(past, node);
                    // A node that is still cut off has only read what waited for it.
                    let mut servers = (0..past.scenario().servers()).map(NodeId);
                    let is_back =
                        servers.any(|other| other != node && !past.is_link_down(other, node));
                    onset.laggard = (has_followed && is_back).then_some((node, Some(event.at)));
                }
            }
            _ => {}
        }
    }

    /// Returns the sign by which an event's cue is found, the event's label, and the other node
    /// that the event is about.
    fn sign(&mut self, past: &dyn World, event: &Event) -> Option<(Sign, Label, Option<NodeId>)> {
        Some(match &event.kind {
            EventKind::RuleApplied(rule, label) => (Sign::Rule(rule.name), *label, None),
            EventKind::Sent { label, .. } => (Sign::Retry, *label, None),
            EventKind::Claimed(Claim::Reached { stage, label, .. }) => {
                let stage = past.scenario().spec.stages.get(usize::from(*stage))?;
                (Sign::Stage(stage.name), *label, None)
            }
            EventKind::Claimed(Claim::Suspects { node, on: true }) => {
                self.suspected.push((event.node, *node));
                (Sign::Suspects, Label::default(), Some(*node))
            }
            EventKind::TimerFired { .. } => {
                // A timer marks a missed message, but only once for each pair of nodes.
                let missed = self
                    .cues
                    .iter()
                    .find_map(|cue| (cue.missed)(past, event.node))?;
                let pair =
                    Some((event.node, missed)).filter(|pair| !self.suspected.contains(pair))?;
                self.suspected.push(pair);
                (Sign::Misses, Label::default(), Some(missed))
            }
            // A first registration ends no suspicion.
            EventKind::Claimed(Claim::Suspects { node, on: false }) => {
                let pair = (event.node, *node);
                let place = self.suspected.iter().position(|known| *known == pair)?;
                self.suspected.swap_remove(place);
                (Sign::Trusts, Label::default(), Some(*node))
            }
            _ => return None,
        })
    }

    /// Records a mark if the event has a cue. `expired` is the timer that the current step handles,
    /// and the time at which it was set.
    fn mark(&mut self, past: &dyn World, event: &Event, expired: Option<(&'static str, Time)>) {
        let cues = self.cues;
        let find = |sign| cues.iter().position(|cue| cue.sign == sign);
        let mut mark = Mark {
            cue: 0,
            at: event.at,
            node: event.node,
            other: None,
            label: Label::default(),
            heard: Time::ZERO,
            has_replies: false,
            timer: None,
        };
        // A new leader is marked at the leader's node, whichever node has reported it.
        if let Some((round, leader)) = self.new_leader(past, event) {
            (mark.node, mark.label.view) = (leader, round);
            mark.label.sequence = self.slot_at(past, event).unwrap_or(0);
            self.marks
                .extend(find(Sign::Leader).map(|cue| Mark { cue, ..mark }));
            return;
        }
        let Some((sign, label, other)) = self.sign(past, event) else {
            return;
        };
        let Some(cue) = find(sign) else {
            return;
        };
        // A node that adopts the suspicion of another has neither waited nor timed out.
        if sign == Sign::Suspects && expired.is_none() {
            return;
        }
        // A step of which nobody can hear repairs nothing.
        if cues[cue].role == CueRole::Recovery && is_unheard(past, event.node) {
            return;
        }
        if cues[cue].role == CueRole::Detection {
            // What a node does as it restarts follows from no timeout.
            let onset = self.onsets.last().filter(|onset| onset.at == event.at);
            let mut changes = onset.iter().flat_map(|onset| &onset.changes);
            if changes.any(|change| change.node == event.node && !change.is_lifted) {
                return;
            }
            // After a server's timeout, the next leader to take office gets a mark.
            self.seeks_leader |= !past.scenario().membership.is_client(event.node);
            mark.timer = expired.map(|(timer, set)| (set, self.waiters(past, event, timer, set)));
        }
        let heard = |other: NodeId| self.heard.as_ref()?[event.node.index()].get(other.index());
        mark.heard = other.and_then(heard).copied().unwrap_or_default();
        let replied = self.replied.get(event.node.index());
        mark.has_replies = replied.is_some_and(|highest| *highest >= label.sequence.max(1));
        (mark.cue, mark.label, mark.other) = (cue, label, other);
        self.marks.push(mark);
    }

    /// Returns the slot of an event's node, in a system where each slot counts its rounds anew. A
    /// claim names no slot, so the slot is taken from the rule before it.
    fn slot_at(&self, past: &dyn World, event: &Event) -> Option<u64> {
        let slots = self.explainer.slots?;
        let events = past.event_log().events.iter().rev();
        let node_events = events.filter(|other| other.node == event.node && other.id <= event.id);
        node_events.map(slots.of).find(|slot| *slot > 0)
    }

    /// Returns the round and the working leader that an event installs after a timeout.
    fn new_leader(&mut self, past: &dyn World, event: &Event) -> Option<(u32, NodeId)> {
        // Give up unless a server has timed out since the last change of leader.
        self.seeks_leader.then_some(())?;
        let leadership = (self.explainer.leadership)(past, event).or(claimed_leadership(event))?;
        let Leadership::Entered(round, leader) = leadership else {
            return None;
        };
        // Followers of the old leader enter its round too, as after a restart.
        let is_new = leader == event.node || self.explainer.slots.is_some() || {
            let leader_summary = past.summary(leader);
            leader_summary.round < round || !leader_summary.leads
        };
        (is_new && NodeCondition::of(past, leader).is_correct()).then_some(())?;
        self.seeks_leader = false;
        // Where each slot begins with round 0, that round's leader replaces nobody.
        (round > 0).then_some((round, leader))
    }

    /// Returns the node of an event, and the other servers of its role on which the same timeout
    /// has run for about as long.
    fn waiters(&self, past: &dyn World, event: &Event, timer: &str, set: Time) -> Vec<NodeId> {
        let scenario = past.scenario();
        let node = event.node;
        let is_shared =
            scenario.spec.timeouts.contains(&timer) && !scenario.membership.is_client(node);
        // The peers need to be listed only for the first mark of an instant.
        let is_listed = self.marks.last().is_some_and(|mark| mark.at == event.at);
        if !is_shared || is_listed {
            return vec![node];
        }
        let peers = scenario
            .membership
            .nodes_of(scenario.membership.role_index(node));
        let latest_start = set + delay(scenario);
        let runs = |peer: &NodeId| {
            let mut timers = self.timers[peer.index()].iter();
            timers.any(|(name, since)| *name == timer && *since <= latest_start)
                && NodeCondition::of(past, *peer).is_correct()
        };
        Vec::from_iter(peers.map(NodeId).filter(|peer| *peer == node || runs(peer)))
    }
}

/// Returns the usual time between the events of one wave, such as the timeouts of several nodes.
pub(super) fn delay(scenario: &Scenario) -> Span {
    // The minimum of 4 µs keeps a quarter of the delay above zero.
    scenario.latency.sampled_mean().max(Span(4))
}

/// Returns whether two actions differ at most in how much they delay.
fn are_alike(one: &FaultInjection, other: &FaultInjection) -> bool {
    let without_amount = |action: &FaultInjection| {
        let mut args = action.args.clone();
        args.0.remove("extra_ms");
        (action.fault.name, args)
    };
    without_amount(one) == without_amount(other)
}
