//! Decides how a story ends: what became of the work that its fault concerned.
//!
//! In a system with clients, a story follows one request, preferably one that suffers from the
//! fault. In a system without clients, the work is the nodes' decisions. Either is compared with
//! the run without faults (`calm`), to tell whether the work was on time, late, failed or stalled.
//!
//! `Plot::finale` makes that comparison, and `Plot::closing` turns the result into the story's last
//! beats.

use super::plot::{CueWave, Plot};
use super::watch::Seen;
use super::{About, Beat, BeatRole, StoryEnding, words};
use crate::outcome::explainer::Explainer;
use crate::outcome::measure::voters::BrokenClient;
use crate::outcome::measure::{voters, work};
use crate::outcome::word::broken_client;
use quorumscope_engine::analysis::voters::VoterRoll;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::condition::NodeCondition;
use quorumscope_engine::declarations::cue::{CueRole, Sign};
use quorumscope_engine::fault::names;
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{self, NodeId, Op};
use quorumscope_engine::replay::slices::pause;
use quorumscope_engine::replay::trials::SLICE;
use quorumscope_engine::shared::stage::Connectivity;
use quorumscope_engine::trace::event_log::RequestRecord;
use quorumscope_engine::world::{World, issued_requests};
use std::ops::Range;

/// The number of message delays from which work counts as late. A different quorum or cache can
/// cause smaller differences.
const LATE_DELAYS: u64 = 2;

/// The state of the run at the end of a story's time: just before the next story, or at the end of
/// the run.
pub(super) struct State {
    /// The instant that this state describes.
    pub(super) at: Time,
    pub(super) roll: Option<VoterRoll>,
    broken_client: Option<BrokenClient>,
    /// The system's own reason for a stall.
    alert: Option<String>,
    /// Whether a running node waits for work to finish.
    is_waiting: bool,
    /// The result in the system's words, taken after the last decision, or else at `at`.
    conclusion: String,
    /// Whether some of the running nodes cannot reach each other.
    is_split: bool,
    /// The nodes that are up and are not traitors.
    pub(super) running: Vec<NodeId>,
}

impl State {
    pub(super) fn lacks_quorum(&self) -> bool {
        self.roll.as_ref().is_some_and(VoterRoll::is_short)
    }
}

/// How and when the work that a story follows has ended.
pub(super) struct Finale {
    pub(super) ending: Option<StoryEnding>,
    /// When the work was done or given up; [`Time::NEVER`] if it was neither.
    pub(super) done: Time,
    /// When clients were served again, which is later than `done` if the work failed.
    pub(super) served: Time,
    /// The request that the story follows.
    request: Option<RequestRecord>,
}

/// Returns the time of the last decision within `span`, ignoring the nodes in `except`.
fn last_decision(seen: &Seen, span: Range<Time>, except: &[NodeId]) -> Option<Time> {
    let mut latest_first = seen.decisions.iter().rev();
    let found = latest_first.find(|(at, node)| span.contains(at) && !except.contains(node));
    found.map(|decision| decision.0)
}

/// Sorts `beats` and the `closing` beat by their start times.
///
/// A wait that lies mostly after the start of the closing beat is moved to begin just after that
/// start. Otherwise the closing beat would be shown only when the wait is over.
fn in_order(beats: Vec<Beat>, closing: Beat) -> Vec<Beat> {
    let at = closing.during.start;
    let mut sorted = Vec::with_capacity(beats.len() + 1);
    for mut beat in beats.into_iter().chain([closing]) {
        let Range { start, end } = beat.during;
        if beat.during.contains(&at) && end.since(at) > at.since(start) {
            beat.during.start = at + Span(1);
        }
        let place = sorted.partition_point(|other: &Beat| other.during.start <= beat.during.start);
        sorted.insert(place, beat);
    }
    sorted
}

/// Returns the latency of a request in the `calm` run without faults. If the request does not end
/// there, the last earlier request that does is used.
fn usual_latency(request: &RequestRecord, calm: &dyn World) -> Option<Span> {
    let client_requests = calm.event_log().requests.get(request.op.client.index())?;
    let mut earlier = client_requests
        .iter()
        .take(request.op.number as usize)
        .rev();
    earlier.find_map(|usual| Some(usual.end()?.since(usual.at)))
}

/// Returns how late a request is at its end, or at `now` if it is still open. Returns `None` if the
/// request is not late.
pub(super) fn lateness(
    request: &RequestRecord,
    now: Time,
    calm: &dyn World,
    delay: Span,
) -> Option<Span> {
    let latency = request.end().unwrap_or(now).min(now).since(request.at);
    let late = Span(latency.0.saturating_sub(usual_latency(request, calm)?.0));
    (late > delay.times(LATE_DELAYS)).then_some(late)
}

/// Returns whether the message that an action's arguments describe belongs to the request `op`.
fn belongs_to(message: &Args, op: Op, world: &dyn World) -> bool {
    let mut kinds = world.kinds().iter();
    let kind = kinds.find(|kind| message.names("kinds").contains(&kind.name));
    let Some((kind, sequence)) = kind.zip(message.number("sequence")) else {
        return false;
    };
    match kind.about {
        protocol::About::Request => {
            sequence == i64::from(op.number)
                && [message.node("from"), message.node("to")].contains(&Some(op.client))
        }
        protocol::About::Number => {
            let decided = world.event_log().decided.get(&sequence.unsigned_abs());
            let mut ops = decided.into_iter().flat_map(|decided| decided.ops.iter());
            ops.any(|decided_op| decided_op.client == op.client && decided_op.number == op.number)
        }
        protocol::About::State | protocol::About::View => false,
    }
}

async fn advance(world: &mut dyn World, to: Time) {
    while !world.run_until(to, SLICE) {
        pause().await;
    }
}

impl Plot<'_> {
    /// Advances a replay of the run to the end of this story, and returns its state there.
    pub(super) async fn state(&self, world: &mut dyn World, explainer: &Explainer) -> State {
        // On the way, stop at the story's last decision to read the result there.
        let mut conclusion = None;
        if let Some(at) = last_decision(self.run, self.onset.at..self.next, &[]) {
            advance(world, at).await;
            conclusion = Some(work::conclusion(world));
        }
        let at = Time(self.next.0 - 1).min(self.run.world.now());
        advance(world, at).await;
        let world = &*world;
        let membership = &self.scenario().membership;
        // Count the voters as a waiting node sees them, or else as a correct client does.
        let waiting = (explainer.waiting)(world);
        let mut clients = (membership.servers()..membership.total()).map(NodeId);
        let asker = (waiting.first().copied())
            .or(clients.find(|client| NodeCondition::of(world, *client).is_correct()));
        let nodes = (0..membership.total()).map(NodeId);
        let running = Vec::from_iter(
            nodes.filter(|node| NodeCondition::runs_program(&world.node_status(*node))),
        );
        let network = Connectivity::of(world);
        let is_cut_off = |node: &NodeId| !network.connected(running[0], *node);
        State {
            at,
            roll: voters::roll_for(world, explainer, asker.as_slice()),
            broken_client: BrokenClient::of(world, &waiting),
            alert: work::alert(world),
            is_waiting: !waiting.is_empty(),
            conclusion: conclusion.unwrap_or_else(|| work::conclusion(world)),
            is_split: running.iter().skip(1).any(is_cut_off),
            running,
        }
    }

    /// Returns whether the run is over at the end of this story.
    pub(super) fn is_final(&self) -> bool {
        self.next == Time::NEVER && self.run.world.ended()
    }

    fn detections(&self) -> impl Iterator<Item = &CueWave<'_>> {
        let waves = self.waves.iter();
        waves.filter(|wave| wave.cue.role == CueRole::Detection)
    }

    fn lateness(&self, request: &RequestRecord, now: Time) -> Option<Span> {
        lateness(request, now, &*self.calm.world, self.delay)
    }

    /// Returns whether a request has failed by `now`, although it does not fail without faults.
    pub(super) fn has_failed(&self, request: &RequestRecord, now: Time) -> bool {
        let baseline_requests = &self.calm.world.event_log().requests[request.op.client.index()];
        let in_baseline = baseline_requests.get(request.op.number as usize - 1);
        self.whole.adds_failures
            && request.failed.is_some_and(|failure| failure.0 <= now)
            && in_baseline.is_none_or(|in_baseline| in_baseline.failed.is_none())
    }

    /// Chooses the request that the story follows.
    ///
    /// If requests suffer from the faults, the choice is the request that the first timeout was
    /// for, or else the earliest of them. Otherwise it is the first request that shows that nobody
    /// has to wait.
    fn request(&self, state: &State) -> Option<RequestRecord> {
        // The requests of other clients say nothing about a client that is down.
        if state
            .broken_client
            .is_some_and(|client| client.is_down && self.subjects == [client.node])
        {
            return None;
        }
        let open_requests = issued_requests(&*self.run.world).filter(|request| {
            request.at <= state.at
                && request.end().is_none_or(|at| at >= self.onset.at)
                && state.running.contains(&request.op.client)
        });
        let open_requests = Vec::from_iter(open_requests);
        // Look for a victim. A request that was open at the client that timed out first ranks
        // first, because `false` sorts before `true`.
        let timeout = self.detections().next().map(|detection| detection.first);
        let rank = |request: &&&RequestRecord| {
            let is_awaited = timeout.is_some_and(|timeout| {
                timeout.node == request.op.client
                    && request.at < timeout.at
                    && request.end().is_none_or(|at| at >= timeout.at)
            });
            (!is_awaited, request.at)
        };
        let suffers = |request: &&&RequestRecord| {
            (!self.is_repair() || request.at < self.onset.at)
                && (self.has_failed(request, state.at)
                    || self.lateness(request, state.at).is_some())
        };
        let victim = open_requests
            .iter()
            .filter(suffers)
            .min_by_key(rank)
            .map(|request| **request);
        // A request that fails after a repair was lost to the fault before it.
        if victim.is_some_and(|request| !self.is_repair() || request.failed.is_none()) {
            return victim;
        }
        // Otherwise look for a request that was answered within the story.
        let answered = open_requests
            .iter()
            .filter_map(|request| Some((request.response?.0, **request)));
        let answered = answered.filter(|response| response.0 <= state.at);
        // Prefer a later request, since one that was under way may have passed the faulty node
        // already.
        let witness = answered.min_by_key(|(end, request)| {
            (!self.strikes(request), request.at < self.onset.at, *end)
        });
        witness.map(|witness| witness.1).or(victim)
    }

    /// Returns whether the story's fault strikes a single message that belongs to `request`.
    fn strikes(&self, request: &RequestRecord) -> bool {
        let scenario = self.scenario();
        let mut actions = self.onset.changes.iter().filter_map(|change| change.action);
        actions.any(|index| {
            let action = &scenario.script[index];
            matches!(action.fault.name, names::TAMPER | names::DICTATE)
                && belongs_to(&action.args, request.op, &*self.run.world)
        })
    }

    /// Returns the ending for work that still waits at the end of the story, or `None` if the run
    /// does not show that the work is stalled.
    fn stall(&self, state: &State) -> Option<StoryEnding> {
        // Before the next story, only a timeout that comes again in vain is evidence.
        let has_repeated = || {
            let mut detection_marks = self.detections().map(|detection| detection.first);
            let first = detection_marks.next();
            first.is_some_and(|first| detection_marks.any(|mark| mark.cue == first.cue))
                && self
                    .waves
                    .iter()
                    .all(|wave| wave.cue.role != CueRole::Recovery)
                && self.own_words(CueRole::Blocked).is_some()
        };
        if self.is_final() {
            self.unfinished(state).or(Some(StoryEnding::Idle))
        } else if state.lacks_quorum() {
            Some(StoryEnding::NoQuorum)
        } else {
            has_repeated().then_some(StoryEnding::Blocked)
        }
    }

    /// Determines how and when the story's work ends.
    pub(super) fn finale(&self, state: &State) -> Finale {
        let mut done = Time::NEVER;
        let mut request = None;
        let ending = if self.scenario().spec.is_programmable() {
            Some(StoryEnding::Idle)
        } else if self.scenario().clients() == 0 {
            self.decided(state, &mut done)
        } else if let Some(followed) = self.request(state) {
            request = Some(followed);
            done = followed.end().filter(|at| *at <= state.at).unwrap_or(done);
            match self.lateness(&followed, state.at) {
                _ if done == Time::NEVER => self.stall(state),
                _ if followed.failed.is_some() => Some(StoryEnding::Failed),
                Some(late) => Some(StoryEnding::Late(late)),
                _ => Some(StoryEnding::OnTime),
            }
        } else if self.is_final() || state.lacks_quorum() && state.alert.is_some() {
            self.stall(state)
        } else {
            None
        };
        // After a failure, service resumes with the first response to a later request.
        let later_requests = issued_requests(&*self.run.world).filter(|request| request.at >= done);
        let responses = later_requests.filter_map(|request| Some(request.response?.0));
        Finale {
            served: match ending {
                Some(StoryEnding::Failed) => responses.min().unwrap_or(Time::NEVER),
                _ => done,
            },
            ending,
            done,
            request,
        }
    }

    /// Returns the ending in a system without clients, whose work is its nodes' decisions. Sets
    /// `done` to the time of the last decision, if the work is done.
    fn decided(&self, state: &State, done: &mut Time) -> Option<StoryEnding> {
        let span = self.onset.at..self.next;
        let is_still_waiting = !self.is_final() && (state.is_waiting || state.alert.is_some());
        if is_still_waiting || self.unfinished(state).is_some() {
            return self.stall(state);
        }
        let Some(at) = last_decision(self.run, span, &[]) else {
            return self.is_final().then_some(StoryEnding::Idle);
        };
        // The messages of that decision are still under way, so a count would be no result yet.
        if self.next <= at + self.delay {
            return None;
        }
        *done = at;
        let usual_decision_at = last_decision(self.calm, Time::ZERO..Time::NEVER, &self.subjects);
        // A decision that only the faults have made necessary is late from their beginning.
        let late = at.since(usual_decision_at.unwrap_or_default().max(self.onset.at));
        let decides =
            |seen: &Seen, node: &NodeId| seen.decisions.iter().any(|decision| decision.1 == *node);
        let is_left_out = |node: &NodeId| decides(self.calm, node) && !decides(self.run, node);
        Some(if late <= self.delay.times(LATE_DELAYS) {
            StoryEnding::OnTime
        } else if state.running.iter().any(is_left_out) {
            StoryEnding::Idle
        } else {
            StoryEnding::Late(late)
        })
    }

    /// Returns the system's own sentence for a story whose faulty nodes are masked or block the
    /// work, according to `role`.
    fn own_words(&self, role: CueRole) -> Option<String> {
        let scenario = self.scenario();
        let is_slow = |index: &usize| {
            matches!(
                scenario.script[*index].fault.name,
                names::SLOW | names::WEAKEN
            )
        };
        let mut actions = self.onset.changes.iter().filter_map(|change| change.action);
        let is_repair = self.is_repair();
        if is_repair
            || self.loses_some()
            || role == CueRole::Blocked && actions.any(|action| is_slow(&action))
        {
            return None;
        }
        let sign = Sign::Absent(scenario.membership.role_index(*self.subjects.first()?));
        let mut cues = self.cues.iter();
        let cue = cues.find(|cue| (cue.sign, cue.role) == (sign, role))?;
        Some(words::about(scenario, cue.caption, &self.subjects))
    }

    /// Returns the sentence for a story about a client that stays down or cut off.
    fn client_words(&self, state: &State) -> Option<String> {
        let client = state
            .broken_client
            .filter(|client| self.subjects.contains(&client.node))?;
        Some(broken_client(self.scenario(), client))
    }

    /// Returns the beats that close the story, in order. `told` holds the waves of events that the
    /// story tells.
    pub(super) fn closing(
        &self,
        finale: &Finale,
        state: &State,
        told: &[CueWave<'_>],
    ) -> Vec<Beat> {
        let mut beats = self.catching_up(state);
        let is_reacting = told
            .iter()
            .any(|wave| wave.is_reaction() && wave.first.at <= finale.done);
        let world = &*self.run.world;
        let request = finale.request.as_ref();
        let mut at = finale.done;
        let subjects = &self.subjects[..];
        let is_repair = self.is_repair();
        // Choose the role and the sentence of the closing beat. Some arms also move its time `at`.
        let (role, sentence) = match finale.ending {
            Some(StoryEnding::OnTime | StoryEnding::Idle) if !beats.is_empty() => return beats,
            Some(StoryEnding::Idle) if !told.is_empty() && at == Time::NEVER => return beats,
            None => return beats,
            Some(StoryEnding::Idle) if self.scenario().clients() > 0 => {
                at = self.onset.at;
                let idle = || words::idle(world, self.onset.at, state.lacks_quorum());
                (
                    BeatRole::Result,
                    self.client_words(state).unwrap_or_else(idle),
                )
            }
            Some(StoryEnding::Idle) => {
                at = at.min(state.at);
                (BeatRole::Result, state.conclusion.clone())
            }
            Some(StoryEnding::OnTime) if self.is_masked(finale, state) => {
                self.masking(state, request)
            }
            Some(StoryEnding::OutOfTime) => {
                at = state.at;
                (BeatRole::Result, words::out_of_time(world))
            }
            Some(ending @ (StoryEnding::OnTime | StoryEnding::Late(_) | StoryEnding::Failed)) => {
                if let (StoryEnding::Late(late), false) = (ending, is_reacting) {
                    beats.extend(self.holdup(finale, late));
                }
                let has_given_up =
                    request.is_some_and(|request| matches!(request.failed, Some((_, false))));
                // A result about all nodes is no recovery while they are apart or in conflict.
                let is_partial = request.is_none() && (state.is_split || self.is_violated_by(at));
                let role =
                    if is_partial || has_given_up && told.iter().any(|wave| wave.first.at > at) {
                        BeatRole::Result
                    } else if has_given_up {
                        BeatRole::NoRecovery
                    } else if is_reacting || is_repair && ending != StoryEnding::OnTime {
                        BeatRole::Recovery
                    } else {
                        BeatRole::Result
                    };
                let is_extra_decision = !is_partial
                    && last_decision(self.calm, self.onset.at..Time::NEVER, subjects).is_none();
                (
                    role,
                    words::done(world, request, ending, &state.conclusion, is_extra_decision),
                )
            }
            Some(ending) => {
                // The work is stalled. Name the missing quorum, or else a specific cause, or else
                // only the stall.
                at = self.stall_time(finale, told).min(state.at);
                let roll = state
                    .roll
                    .as_ref()
                    .filter(|_| ending == StoryEnding::NoQuorum);
                let own = || {
                    self.client_words(state)
                        .or_else(|| self.own_words(CueRole::Blocked))
                };
                let sentence = (roll.map(|roll| words::no_quorum(self.scenario(), roll)))
                    .or_else(own)
                    .unwrap_or_else(|| words::stalled(world, request, state.alert.as_deref()));
                (BeatRole::NoRecovery, sentence)
            }
        };
        let nodes = request.map_or(subjects.to_vec(), |request| vec![request.op.client]);
        let closing = Beat::new(role, at..at, sentence, nodes).about(self.subject(
            finale,
            state,
            request.is_some(),
        ));
        in_order(beats, closing)
    }

    /// Returns what the closing beat is about.
    fn subject(&self, finale: &Finale, state: &State, has_request: bool) -> About {
        let cause = || {
            (state.alert.clone().filter(|_| !has_request))
                .or_else(|| self.client_words(state))
                .or_else(|| self.own_words(CueRole::Blocked))
        };
        match finale.ending {
            Some(StoryEnding::Idle | StoryEnding::OutOfTime) => About::WholeRun,
            Some(StoryEnding::Late(_) | StoryEnding::Failed) => About::Cost,
            Some(StoryEnding::Blocked) if cause().is_none() => About::WholeRun,
            Some(StoryEnding::OnTime) => About::Work,
            _ => About::Event,
        }
    }

    /// Returns the role and the sentence of the closing beat for a masked fault.
    fn masking(&self, state: &State, request: Option<&RequestRecord>) -> (BeatRole, String) {
        let world = &*self.run.world;
        let roll = state.roll.as_ref().filter(|_| !self.loses_some());
        let why = self
            .own_words(CueRole::Masked)
            .or_else(|| words::masked(world, &self.subjects, roll?));
        let role = if why.is_some() || request.is_some() {
            BeatRole::Masked
        } else {
            BeatRole::Result
        };
        let done = || {
            words::done(
                world,
                request,
                StoryEnding::OnTime,
                &state.conclusion,
                false,
            )
        };
        (role, why.unwrap_or_else(done))
    }

    /// Returns whether the fault is masked: the other nodes work on time, notice nothing, and
    /// decide as they do without faults.
    pub(super) fn is_masked(&self, finale: &Finale, state: &State) -> bool {
        let is_other = |node: &NodeId| !self.subjects.contains(node);
        let mut reactions = self
            .waves
            .iter()
            .filter(|wave| wave.is_reaction())
            .filter(|wave| wave.first.at <= finale.done || wave.cue.role == CueRole::Detection);
        let mut others = state.running.iter().copied().filter(is_other);
        // A request that was under way may no longer have needed the node, while the next one does.
        let is_new = |request: &RequestRecord| request.at >= self.onset.at;
        let is_untested = self.next != Time::NEVER
            && finale
                .request
                .as_ref()
                .is_some_and(|followed| !is_new(followed))
            && issued_requests(&*self.run.world).any(is_new);
        finale.ending == Some(StoryEnding::OnTime)
            && !is_untested
            && !self.is_repair()
            && !self.is_violated_by(Time::NEVER)
            && self.worse_than(finale.ending, state).is_none()
            && !reactions.any(|wave| wave.nodes.iter().any(is_other))
            && others.all(|node| {
                self.run.decided.get(node.index()) == self.calm.decided.get(node.index())
            })
    }

    /// Returns whether the fault is partial, so that its node is neither fully reachable nor fully
    /// absent.
    fn loses_some(&self) -> bool {
        let mut actions = self.onset.changes.iter().filter_map(|change| change.action);
        actions.any(|index| {
            let action = &self.scenario().script[index];
            !matches!(
                action.fault.name,
                names::CRASH
                    | names::SILENCE
                    | names::PAUSE
                    | names::ISOLATE
                    | names::PARTITION
                    | names::SLOW
            ) || ["to", "kinds", "per_mille"]
                .iter()
                .any(|argument| action.args.0.contains_key(argument))
        })
    }

    /// Returns when a stall becomes visible: once the story's last timeout has gone unanswered, or
    /// else once the work is overdue.
    fn stall_time(&self, finale: &Finale, told: &[CueWave<'_>]) -> Time {
        let due = |request: RequestRecord| {
            request.at + usual_latency(&request, &*self.calm.world).unwrap_or_default()
        };
        let usual_decision_at = last_decision(self.calm, self.onset.at..self.next, &[]);
        let last_wave_at = told.last().map(|wave| wave.first.at);
        let since = last_wave_at
            .or(finale.request.map(due))
            .or(usual_decision_at.filter(|_| self.is_brief()));
        let decided_at = last_decision(self.run, self.onset.at..self.next, &[]);
        let since = since.max(decided_at).unwrap_or_default().max(self.onset.at);
        since + self.delay.times(LATE_DELAYS)
    }

    /// Returns whether the run without faults ends by itself, after one round of decisions.
    fn is_brief(&self) -> bool {
        self.calm.decisions.len() <= self.calm.world.nodes()
    }

    /// Returns the beat that shows the wait for a slow node. The beat covers the longest span for
    /// which that node held up a message or a piece of the late work.
    fn holdup(&self, finale: &Finale, late: Span) -> Option<Beat> {
        let from = (finale.request).map_or(self.onset.at, |request| request.at.max(self.onset.at));
        let candidates = self.run.holdups.iter().rev().filter(|(node, span)| {
            self.subjects.contains(node) && from < span.end && span.end <= finale.done
        });
        let (node, span) = candidates.max_by_key(|(_, span)| span.end.since(span.start))?;
        let held_for = span.end.since(span.start).min(late);
        Some(Beat::new(
            BeatRole::Wait,
            Time(span.end.0 - held_for.0)..span.end,
            words::held_up(self.scenario(), *node),
            vec![*node],
        ))
    }

    /// Returns the beats in which a node that has returned is stale, and then catches up or fails
    /// to.
    fn catching_up(&self, state: &State) -> Vec<Beat> {
        let Some((node, caught_up)) = self.onset.laggard else {
            return Vec::new();
        };
        let scenario = self.scenario();
        let beat = |part, during, sentence| Beat::new(part, during, sentence, vec![node]);
        let at = self.onset.at;
        let first_wave_at = self.waves.first().map(|wave| wave.first.at);
        // The wait lasts until the first wave or until the node has caught up. If neither happens,
        // it lasts two message delays.
        let until =
            (first_wave_at.into_iter().chain(caught_up).min()).unwrap_or(at + self.delay.times(2));
        let mut beats = vec![beat(
            BeatRole::Wait,
            at..until,
            words::behind(scenario, node),
        )];
        match caught_up {
            Some(at) => beats.push(beat(
                BeatRole::Recovery,
                at..at,
                words::caught_up(scenario, node),
            )),
            None if self.is_final() && !state.is_waiting => {
                let sentence = words::stays_behind(scenario, node);
                beats.push(beat(BeatRole::NoRecovery, until..until, sentence));
            }
            None => {}
        }
        beats
    }
}
