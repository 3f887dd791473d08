//! Determines which phase of the protocol a run is in at any instant. The phase bar, the diagram
//! and the caption all read it from here.
//!
//! A cluster has no phase of its own. Its nodes are in different phases, requests overlap, and a
//! traitor sends what it likes. The page still names one phase, which must match the messages that
//! the user sees. So the phase is read from the traffic and not from the nodes, and a system
//! declares only which kinds of message each phase has. There are three steps:
//!
//! - `waves` groups messages into waves, each with the messages of one step of one slot and round.
//!   At most one wave leads at a time.
//! - Each period in which a wave leads is recorded as a `Stretch`. The list grows as the run is
//!   simulated, and the stretch of an instant is found by binary search. Seeking therefore gives
//!   the same phase as playing.
//! - `Phases::states` takes the stretches around the instant that go through the phases in order,
//!   and so form one request or round. It marks each phase as done, current or ahead.
//!
//! A job is different: its phases consist of work, so `work` reads them from the rules that begin
//! that work.
//!
//! The index covers what has been simulated ahead, so the start of a future phase may be known. The
//! view removes that information while the future is hidden.

mod waves;
mod work;

use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::overview::{Brief, Occurs, Phase, Voting};
use quorumscope_engine::model::protocol::{Kind, Label};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry;
use quorumscope_engine::trace::{Event, EventId, EventKind};

/// How far a run has come.
#[derive(Clone, Copy, Debug)]
pub struct Position {
    /// The run's system.
    pub spec: &'static Spec,
    /// The present instant.
    pub now: Time,
    /// How many events have happened.
    pub events: u64,
    /// Whether the run has ended.
    pub ended: bool,
}

/// Where a phase is, relative to the current instant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PhaseProgress {
    /// The phase has not begun.
    Ahead,
    /// The phase is under way.
    Current,
    /// The phase is over.
    Done,
}

/// The state of one phase in the request or round that is being followed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PhaseState {
    /// The phase.
    pub phase: &'static Phase,
    /// Whether the phase is ahead, current or done.
    pub progress: PhaseProgress,
    /// When the phase began, or when it will begin if that is known.
    pub start: Option<Time>,
    /// The kinds of message that the phase lists but that this run's variant of the protocol does
    /// not use, as a bit mask.
    pub unused: u64,
}

impl PhaseState {
    /// Returns the kinds of message that the phase has in this run, each with its index.
    pub fn kinds(self, all: &'static [Kind]) -> impl Iterator<Item = (u8, &'static Kind)> + Clone {
        (0u8..).zip(all).filter(move |(index, kind)| {
            self.phase.kinds.contains(&kind.name) && self.unused >> index & 1 == 0
        })
    }
}

/// A period of the run in which one exchange of messages leads. A phase has one or two stretches.
#[derive(Clone, Copy, Debug)]
pub struct Stretch {
    /// The index of the stretch's phase.
    pub phase: usize,
    /// The declared caption of the exchange, which also determines its kinds of message.
    pub brief: &'static Brief,
    /// The event that sent the first message.
    pub event: EventId,
    /// The kind of the first message.
    pub kind: u8,
    /// The label of the first message.
    pub label: Label,
    /// When the stretch begins.
    pub from: Time,
    /// When the stretch ends: its messages have arrived, or the next stretch begins.
    pub to: Time,
    /// Whether the phase ends with this stretch. Otherwise the phase stays current while the nodes
    /// wait.
    pub is_final: bool,
}

impl Stretch {
    /// Returns the step of voting whose votes this stretch casts or asks for, with its index. The
    /// later proposals of a pipeline are presented as certificates, and so ask for no votes.
    pub fn voting(&self, spec: &Spec) -> Option<(usize, &'static Voting)> {
        let name = &spec.kinds.get(usize::from(self.kind))?.name;
        let is_first_use = !registry::system(spec.name).phases()[..self.phase]
            .iter()
            .any(|phase| phase.kinds.contains(name));
        let mut votings = registry::system(spec.name).votings().iter().enumerate();
        votings.find(|(_, voting)| {
            voting.votes.contains(name) || is_first_use && voting.calls.contains(name)
        })
    }

    /// Returns whether an event sends a message of one of `kinds` (a bit mask) in this stretch's
    /// round and slot.
    pub fn shares_slot(&self, event: &Event, kinds: u64) -> bool {
        let EventKind::Sent { kind, label, .. } = event.kind else {
            return false;
        };
        kinds >> kind & 1 == 1
            && (label.view, label.sequence) == (self.label.view, self.label.sequence)
    }
}

/// An incremental index of a run's phases. The phase at an instant depends on no later event.
#[derive(Default)]
pub struct Phases {
    /// The stretches, in order of time.
    pub stretches: Vec<Stretch>,
    traffic: waves::Traffic,
    work: work::Starts,
}

impl Phases {
    /// Returns how many stretches have begun by `present`.
    pub fn begun(&self, present: Position) -> usize {
        (self.stretches).partition_point(|stretch| {
            stretch.from <= present.now && stretch.event < present.events
        })
    }

    /// Returns the stretch whose phase is current, if any.
    pub fn current(&self, present: Position) -> Option<&Stretch> {
        let latest = self.stretches[..self.begun(present)].last();
        latest.filter(|stretch| present.now < stretch.to || !stretch.is_final && !present.ended)
    }

    /// Returns the state of each phase of the normal case, and of any other phase that has begun.
    /// The list is empty if the system has no phases.
    pub fn states(&self, present: Position) -> Vec<PhaseState> {
        let phases = registry::system(present.spec.name).phases();
        let mut states = Vec::from_iter(phases.iter().map(|phase| PhaseState {
            phase,
            progress: PhaseProgress::Ahead,
            start: None,
            unused: self.traffic.unused(present.spec.mask_of(phase.kinds)),
        }));
        // Phases that consist of work are tracked separately.
        if phases.first().is_some_and(|phase| phase.rule.is_some()) {
            self.work.mark(&mut states, present);
            return states;
        }
        // A request or round goes through the phases in order, but a leader change may interrupt
        // it.
        let interrupts = |stretch: &Stretch| phases[stretch.phase].occurs == Occurs::LeaderChange;
        let continues = |earlier: &Stretch, later: &Stretch| {
            if interrupts(earlier) {
                later.phase > 0
            } else {
                !earlier.is_final && earlier.phase <= later.phase
            }
        };
        // Find the run of consecutive stretches around the present that forms one request or round.
        let stretches = &self.stretches;
        let begun = self.begun(present);
        let pass_start = (1..begun)
            .rfind(|index| !continues(&stretches[index - 1], &stretches[*index]))
            .unwrap_or(0);
        let pass = stretches[pass_start..]
            .chunk_by(continues)
            .next()
            .unwrap_or_default();
        // A stretch that is still to come only gives its phase a start time. Any other marks its
        // phase as done.
        for (index, stretch) in (pass_start..).zip(pass) {
            let state = &mut states[stretch.phase];
            if index >= begun {
                state.start.get_or_insert(stretch.from);
            } else if index == pass_start || stretches[index - 1].phase != stretch.phase {
                (state.start, state.progress) = (Some(stretch.from), PhaseProgress::Done);
            }
        }
        // In the normal case, the phases up to the latest are done, even if they had no stretch,
        // and the later ones are ahead.
        let is_normal = |index: &usize| phases[*index].occurs == Occurs::Always;
        if let Some(latest_normal) = stretches[pass_start..begun]
            .iter()
            .map(|stretch| stretch.phase)
            .rfind(is_normal)
        {
            for index in (0..phases.len()).filter(is_normal) {
                states[index].progress = if index <= latest_normal {
                    PhaseProgress::Done
                } else {
                    PhaseProgress::Ahead
                };
            }
        }
        if let Some(current) = self.current(present) {
            states[current.phase].progress = PhaseProgress::Current;
        }
        states.retain(|state| {
            state.phase.occurs == Occurs::Always || state.progress != PhaseProgress::Ahead
        });
        states
    }
}
