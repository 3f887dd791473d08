//! Groups messages into waves, and follows the wave that the bulk of the correct nodes is in.
//!
//! A wave holds the messages of one step of one slot and round. The wave that *leads* determines
//! the current phase.
//!
//! Following the newest message would make the phase flicker, because fast nodes begin a step while
//! slow ones finish the last. So a wave takes the lead only if it comes later in the protocol
//! (`Wave::follows`) and carries enough of the traffic (`Wave::overtakes`). While an ordinary wave
//! is in flight, a leader change needs most of the correct servers, so that one early timeout does
//! not move the phase bar. If the leading wave ends without a successor, the oldest wave that is
//! still mostly in flight takes over. No wave leads twice.
//!
//! The lead passes only after all events of an instant, which the user sees at once. Repeated
//! messages and messages between traitors join no wave, since they are not progress.

use super::{Phases, Stretch};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::overview::{Brief, Occurs, Phase};
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::{About, Claim, Label, NodeId, Op};
use quorumscope_engine::registry;
use quorumscope_engine::trace::event_log::EventLog;
use quorumscope_engine::trace::{Event, EventId, EventKind, MessageId, Recipients, event_index};
use quorumscope_engine::world::World;

/// The maximum number of waves besides the leading one. Under load, the oldest is forgotten.
const MAX_WAVES: usize = 48;
/// The maximum length of the index, which needs a bound because a run may be endless.
const MAX_STRETCHES: usize = 100_000;

/// The messages of one step of one slot and round, while any is in flight.
struct Wave {
    stretch: Stretch,
    /// The wave's place in the protocol: the indices of its phase and of its caption.
    rank: (usize, usize),
    /// The round and the slot, where its messages have them.
    round: Option<u32>,
    slot: Option<u64>,
    is_leader_change: bool,
    /// The wave's messages, in ascending order.
    messages: Vec<MessageId>,
    correct_senders: Vec<NodeId>,
    copies: u64,
    in_flight: u64,
    /// Whether the wave has led already, or was overtaken.
    is_past: bool,
}

impl Wave {
    /// Returns whether this wave comes after `other`: in a later step of the same slot, or in a
    /// later round.
    fn follows(&self, other: &Self) -> bool {
        let is_same_slot = self.slot.zip(other.slot).is_none_or(|(a, b)| a == b);
        let is_later_round = self.round.zip(other.round).is_some_and(|(a, b)| a > b);
        let resumes = other.is_leader_change && !self.is_leader_change && self.rank.0 > 0;
        self.stretch.from >= other.stretch.from
            && (is_same_slot && self.rank > other.rank || is_later_round || resumes)
    }

    /// Returns whether this wave has enough traffic to take the lead from `other`.
    ///
    /// The wave takes the lead if most of the `correct` servers have sent it, or if it outnumbers
    /// what is left of `other`. Only the first condition can end an exchange among all nodes, or
    /// begin a leader change.
    fn overtakes(&self, other: &Self, correct: usize) -> bool {
        let senders = other.correct_senders.len() as u64;
        let is_among_all = other.round.is_some() && senders > 1 && other.copies >= 2 * senders;
        let needs_most = (self.is_leader_change || is_among_all) && !other.is_leader_change;
        // The third case needs at least half of the other wave's copies to have arrived.
        other.in_flight == 0
            || 2 * self.correct_senders.len() > correct
            || !needs_most
                && 2 * other.in_flight <= other.copies
                && self.in_flight >= other.in_flight
    }
}

/// The messages in flight at the end of the indexed events.
#[derive(Default)]
pub(super) struct Traffic {
    /// The first event that is not yet indexed. `now` is the time of the last indexed event.
    after: EventId,
    now: Time,
    /// The waves that do not lead, oldest first.
    waves: Vec<Wave>,
    leading: Option<Wave>,
    /// The number of correct servers.
    correct: usize,
    /// The Byzantine nodes, in ascending order.
    traitors: Vec<NodeId>,
    /// How many requests are open, in a system with clients.
    open: Option<usize>,
    /// Whether the requests wait for a leader change. Retransmitting a request does not end that
    /// wait.
    awaits_leader: bool,
    /// When the latest message of a leader change was sent.
    last_leader_change: Time,
    /// The kinds of message that several phases list, as a bit mask. `sent` has the kinds that were
    /// sent.
    pipelined: u64,
    sent: u64,
    /// The undecided slots of a pipeline that hold requests.
    pipeline: Vec<u64>,
}

impl Traffic {
    /// Returns those of a phase's `kinds` that belong to the variant which this run does not use,
    /// in a system that also has a pipelined variant.
    pub(super) const fn unused(&self, kinds: u64) -> u64 {
        match self.sent & self.pipelined & kinds {
            0 => kinds & self.pipelined,
            used => kinds & !used,
        }
    }

    fn all(&mut self) -> impl Iterator<Item = &mut Wave> {
        self.leading.iter_mut().chain(&mut self.waves)
    }

    /// Returns how many phases the oldest request in a pipeline has advanced.
    ///
    /// Each proposal after the request's own begins the request's next phase. The proposal that is
    /// sent when the request is decided begins the `last` phase.
    fn depth(
        &mut self,
        log: &EventLog,
        label: Label,
        last: usize,
        is_correct: bool,
    ) -> Option<usize> {
        let now = self.now;
        let decided = |slot: &u64| {
            log.decided
                .get(slot)
                .map_or(Time::NEVER, |decision| decision.at)
        };
        // Track the slots that hold requests, and drop those that were decided before this instant.
        if log.value(label.digest).is_some_and(|ops| !ops.is_empty())
            && !self.pipeline.contains(&label.sequence)
        {
            self.pipeline.push(label.sequence);
        }
        self.pipeline
            .retain(|slot| *slot <= label.sequence && now <= decided(slot));
        let slot = self.pipeline.first()?;
        // The log holds no decision of a Byzantine leader.
        let later_proposals =
            ((label.sequence - slot) as usize).min(last - usize::from(is_correct));
        Some(if decided(slot) == now {
            last
        } else {
            later_proposals
        })
    }

    /// Returns a message's rank (its phase, and its place within that phase) and its caption.
    fn rank(
        &mut self,
        world: &dyn World,
        phases: &[Phase],
        kind: u8,
        label: Label,
        is_correct: bool,
    ) -> Option<((usize, usize), &'static Brief)> {
        let name = world.kinds()[usize::from(kind)].name;
        let briefs = registry::system(world.scenario().spec.name).briefs();
        let brief_index = briefs.iter().position(|brief| brief.is_for(name))?;
        // Kinds with one caption share a place. Those that no phase lists come last.
        let ranked = |phase: usize, brief: &'static Brief| {
            let is_alike = |other: &Brief| brief.is_like(other);
            let mut listed_kinds = phases[phase].kinds.iter();
            let place = listed_kinds
                .position(|kind| {
                    briefs
                        .iter()
                        .any(|other| other.is_for(kind) && is_alike(other))
                })
                .or_else(|| Some(phases[phase].kinds.len() + briefs.iter().position(is_alike)?));
            Some(((phase, place?), brief))
        };
        let lists = |phase: &Phase| phase.kinds.contains(&name);
        let Some(first_phase) = phases.iter().position(lists) else {
            // A vote that no phase lists belongs to the proposal that it answers.
            let proposal = self
                .all()
                .filter(|wave| wave.round == Some(label.view) && !wave.is_leader_change)
                .max_by_key(|wave| wave.rank)?;
            let phase = proposal.rank.0;
            return ranked(phase, &briefs[brief_index]).filter(|_| phase + 1 < last_phase(phases));
        };
        // A kind that several phases list belongs to a pipeline, where the oldest request decides
        // the phase.
        let depth = match phases.iter().rposition(lists)? - first_phase {
            0 => 0,
            last => self.depth(world.event_log(), label, last, is_correct)?,
        };
        ranked(first_phase + depth, &briefs[brief_index + depth])
    }

    /// Adds a sent message to its wave, and creates the wave if necessary. Returns `None` if the
    /// message joins no wave.
    fn send(&mut self, world: &dyn World, phases: &[Phase], event: &Event) -> Option<()> {
        let &EventKind::Sent {
            message,
            kind,
            label,
            ref to,
        } = &event.kind
        else {
            return None;
        };
        let scenario = world.scenario();
        let about = world.kinds()[usize::from(kind)].about;
        let is_correct = |node| self.traitors.binary_search(&node).is_err();
        let is_sender_correct = is_correct(event.node);
        let colludes = !is_sender_correct && matches!(to, Recipients::One(to) if !is_correct(*to));
        if colludes {
            return None;
        }
        self.sent |= 1 << kind;
        let (rank, brief) = self.rank(world, phases, kind, label, is_sender_correct)?;
        // In a system with a workload, a message without a slot joins no wave, unless it belongs to
        // a leader change.
        let is_leader_change = phases[rank.0].occurs == Occurs::LeaderChange;
        if is_leader_change {
            self.last_leader_change = event.at;
        } else if label.sequence == 0 && !scenario.spec.workload.is_empty() {
            return None;
        }
        // A wave is identified by its rank, its round and its slot. Messages about a request have
        // no round, so the request's number tells them apart.
        let round = (about != About::Request).then_some(label.view);
        let slot = Some(label.sequence)
            .filter(|slot| about == About::Number && *slot > 0 && !is_leader_change);
        let is_own = |wave: &&mut Wave| {
            let is_same_request = round.is_some() || wave.stretch.label.sequence == label.sequence;
            (wave.rank, wave.round, wave.slot) == (rank, round, slot) && is_same_request
        };
        if !self.all().any(|wave| is_own(&wave)) {
            if self.waves.len() == MAX_WAVES {
                self.waves.remove(0);
            }
            let stretch = Stretch {
                phase: rank.0,
                brief,
                event: event.id,
                kind,
                label,
                from: event.at,
                to: Time::NEVER,
                is_final: !is_leader_change && rank.0 >= last_phase(phases),
            };
            self.waves.push(Wave {
                stretch,
                rank,
                round,
                slot,
                is_leader_change,
                messages: Vec::new(),
                correct_senders: Vec::new(),
                copies: 0,
                in_flight: 0,
                is_past: rank.0 == 0 && self.awaits_leader
                    || slot.is_some() && self.is_settled(world.event_log(), label),
            });
        }
        let wave = self.all().find(is_own)?;
        wave.messages.push(message);
        wave.copies += to.copies();
        wave.in_flight += to.copies();
        if is_sender_correct && !wave.correct_senders.contains(&event.node) {
            wave.correct_senders.push(event.node);
        }
        Some(())
    }

    /// Returns whether a message is about requests that already have their responses, while another
    /// request waits. A new leader proposes such requests again, which is not what the viewer waits
    /// for.
    fn is_settled(&self, log: &EventLog, label: Label) -> bool {
        let is_answered = |op: &Op| {
            let requests = log.requests.get(op.client.index());
            let request = requests.and_then(|client_requests| {
                client_requests.get((op.number as usize).checked_sub(1)?)
            });
            request
                .and_then(|request| request.response)
                .is_some_and(|(at, _)| at < self.last_leader_change)
        };
        self.open > Some(0)
            && log
                .value(label.digest)
                .is_some_and(|ops| !ops.is_empty() && ops.iter().all(is_answered))
    }

    /// Returns the index of the wave that takes the lead now, if any does.
    fn next(&self) -> Option<usize> {
        let waves = self
            .waves
            .iter()
            .enumerate()
            .filter(|(_, wave)| !wave.is_past);
        // The fallback is the oldest wave with more than half of its copies in flight.
        let fresh = || {
            waves
                .clone()
                .find(|(_, wave)| 2 * wave.in_flight > wave.copies)
                .map(|wave| wave.0)
        };
        let Some(leading) = &self.leading else {
            return fresh();
        };
        // Among the waves that may overtake, prefer one of the same phase, and then the earliest in
        // the protocol.
        let next = waves
            .clone()
            .filter(|(_, wave)| wave.follows(leading) && wave.overtakes(leading, self.correct));
        let next = next
            .min_by_key(|(_, wave)| (wave.rank.0 != leading.rank.0, wave.rank))
            .map(|entry| entry.0);
        next.or_else(|| (leading.in_flight == 0).then(fresh)?)
    }
}

/// Returns the index of the last phase of the normal case.
fn last_phase(phases: &[Phase]) -> usize {
    phases
        .iter()
        .rposition(|phase| phase.occurs == Occurs::Always)
        .unwrap_or(0)
}

impl Phases {
    /// Indexes the new events. A server's `repeats`, such as replies to heartbeats, begin no phase.
    pub fn update(&mut self, world: &dyn World, repeats: &[(EventId, u32)]) {
        let scenario = world.scenario();
        let events = &world.event_log().events;
        let phases = registry::system(scenario.spec.name).phases();
        if !registry::system(scenario.spec.name).has_message_phases() {
            return self.work.update(phases, events);
        }
        let events = &events[event_index(events, self.traffic.after)..];
        if events.is_empty() {
            return;
        }
        // Begin to count open requests, if the system has a workload.
        self.traffic.open = self
            .traffic
            .open
            .or((!scenario.spec.workload.is_empty()).then_some(0));
        // Find the kinds of message that more than one phase lists.
        let mut listed = 0;
        for kinds in phases
            .iter()
            .map(|phase| scenario.spec.mask_of(phase.kinds))
        {
            self.traffic.pipelined |= listed & kinds;
            listed |= kinds;
        }
        for event in events {
            if event.at > self.traffic.now {
                self.end_instant();
            }
            let traffic = &mut self.traffic;
            // Read the traitors at the first event, and again whenever another node becomes
            // Byzantine.
            let corrupts =
                |index: u32| scenario.script[index as usize].fault.name == names::CORRUPT;
            if traffic.after == 0
                || matches!(event.kind, EventKind::ActionStarted(action) if corrupts(action) && event.at > Time::ZERO)
            {
                traffic.traitors = Vec::from_iter(scenario.byzantine_by(event.at));
                traffic.correct =
                    usize::from(scenario.servers()).saturating_sub(traffic.traitors.len());
            }
            (traffic.after, traffic.now) = (event.id + 1, event.at);
            match &event.kind {
                EventKind::Sent { .. }
                    if scenario.membership.is_client(event.node)
                        || repeats
                            .binary_search_by_key(&event.id, |repeat| repeat.0)
                            .is_err() =>
                {
                    traffic.send(world, phases, event);
                }
                EventKind::Delivered(transit) | EventKind::Dropped(transit, _) => {
                    let is_own =
                        |wave: &&mut Wave| wave.messages.binary_search(&transit.message).is_ok();
                    if let Some(wave) = traffic.all().find(is_own) {
                        wave.in_flight = wave.in_flight.saturating_sub(1);
                    }
                }
                EventKind::Requested { .. } => {
                    (traffic.open, traffic.awaits_leader) =
                        (traffic.open.map(|open| open + 1), false);
                }
                EventKind::Claimed(Claim::Answered { .. } | Claim::Failed { .. }) => {
                    traffic.open = traffic.open.map(|open| open.saturating_sub(1));
                    // The client needs no further reply.
                    let replies = traffic
                        .leading
                        .take_if(|wave| wave.stretch.is_final && wave.round.is_none());
                    traffic.waves.extend(replies);
                }
                _ => {}
            }
        }
        self.end_instant();
    }

    /// Passes the lead on, after all events of an instant.
    fn end_instant(&mut self) {
        let now = self.traffic.now;
        let traffic = &mut self.traffic;
        // Retire the leading wave if all of its messages have arrived, or if another wave takes
        // over.
        traffic.waves.retain(|wave| wave.in_flight > 0);
        let successor = traffic.next().map(|index| traffic.waves.remove(index));
        let former_leader = traffic
            .leading
            .take_if(|wave| wave.in_flight == 0 || successor.is_some());
        traffic
            .waves
            .extend(former_leader.filter(|wave| wave.in_flight > 0));
        // End the retired wave's stretch. If no request is open and no wave follows, its phase ends
        // too.
        if let Some(last) = self
            .stretches
            .last_mut()
            .filter(|_| traffic.leading.is_none())
        {
            last.is_final |= now <= last.to && successor.is_none() && traffic.open == Some(0);
            last.to = last.to.min(now);
        }
        let Some(mut successor) = successor else {
            return;
        };
        // The waves that the successor has overtaken can no longer lead.
        for wave in &mut traffic.waves {
            wave.is_past |=
                successor.follows(wave) && !wave.is_leader_change && wave.rank < successor.rank;
        }
        (successor.is_past, traffic.awaits_leader) = (true, successor.is_leader_change);
        // Start the successor's stretch, which replaces any stretch of this same instant.
        self.stretches.pop_if(|stretch| stretch.from == now);
        if self.stretches.len() == MAX_STRETCHES {
            self.stretches.drain(..MAX_STRETCHES / 2);
        }
        self.stretches.push(Stretch {
            from: now,
            ..successor.stretch
        });
        traffic.leading = Some(successor);
    }
}
