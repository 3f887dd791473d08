//! The current phase, as a function of the run and the instant. The bar, the diagram and the caption
//! all read it.
//!
//! A cluster has no phase of its own. Its nodes are in different ones, requests overlap, and a
//! traitor sends what it likes. The page still names one, and it must match the messages that the
//! user sees. So the phase is read from the traffic and not from the nodes, and a system declares
//! only which kinds of message each phase has.
//!
//! 1. `waves` groups messages into waves: those of one step of one slot and round. At most one wave
//!    leads at a time.
//! 2. Each time of leading is recorded as a `Stretch`. The list grows as the run is simulated, and
//!    the stretch of an instant is found by binary search. Seeking therefore gives the same phase as
//!    playing.
//! 3. `Phases::states` takes the stretches around the instant that pass the phases in order, which
//!    are one request or round, and marks each phase as done, current or ahead.
//!
//! A job is different: its phases consist of work, so `work` reads them from the rules that begin it.
//!
//! The index covers what was simulated ahead, so a phase may know when it will start. The view
//! removes that while the future is hidden.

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
    /// Its system.
    pub spec: &'static Spec,
    /// The present instant.
    pub now: Time,
    /// How many events have happened.
    pub events: u64,
    /// Whether it has ended.
    pub ended: bool,
}

/// Where a phase is, relative to the current instant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PhaseProgress {
    /// It has not begun.
    Ahead,
    /// It is under way.
    Current,
    /// It is over.
    Done,
}

/// A phase of the request or round that is followed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PhaseState {
    /// The phase.
    pub phase: &'static Phase,
    /// How far it is.
    pub progress: PhaseProgress,
    /// When it began, or will begin if that is known.
    pub start: Option<Time>,
    /// The kinds of message that it lists but this run's variant does not use, as a bit mask.
    pub unused: u64,
}

impl PhaseState {
    /// The kinds of message that it has in this run, each with its index.
    pub fn kinds(self, all: &'static [Kind]) -> impl Iterator<Item = (u8, &'static Kind)> + Clone {
        (0u8..).zip(all).filter(move |(index, kind)| {
            self.phase.kinds.contains(&kind.name) && self.unused >> index & 1 == 0
        })
    }
}

/// A stretch of the run in which one exchange of messages leads. A phase has one or two.
#[derive(Clone, Copy, Debug)]
pub struct Stretch {
    /// The index of its phase.
    pub phase: usize,
    /// Its caption, and its kinds of message.
    pub brief: &'static Brief,
    /// The sending of its first message.
    pub event: EventId,
    /// The kind of that message.
    pub kind: u8,
    /// Its label.
    pub label: Label,
    /// When the stretch begins.
    pub from: Time,
    /// When its messages have arrived, or the next stretch begins.
    pub to: Time,
    /// Whether the phase ends with it. Otherwise it stays current while the nodes wait.
    pub is_final: bool,
}

impl Stretch {
    /// The step whose votes it casts or asks for, with its index. The later proposals of a pipeline
    /// are told as certificates, and so ask for none.
    pub fn voting(&self, spec: &Spec) -> Option<(usize, &'static Voting)> {
        let name = &spec.kinds.get(usize::from(self.kind))?.name;
        let is_first = !registry::system(spec.name).phases()[..self.phase]
            .iter()
            .any(|phase| phase.kinds.contains(name));
        let mut all = registry::system(spec.name).votings().iter().enumerate();
        all.find(|(_, it)| it.votes.contains(name) || is_first && it.calls.contains(name))
    }

    /// Whether an event sends one of these kinds, a bit mask, in its round and slot.
    pub fn shares_slot(&self, event: &Event, kinds: u64) -> bool {
        let EventKind::Sent { kind, label, .. } = event.kind else {
            return false;
        };
        kinds >> kind & 1 == 1
            && (label.view, label.sequence) == (self.label.view, self.label.sequence)
    }
}

/// An incremental index of a run's phases. That of an instant depends on no later event.
#[derive(Default)]
pub struct Phases {
    /// In order of time.
    pub stretches: Vec<Stretch>,
    traffic: waves::Traffic,
    work: work::Starts,
}

impl Phases {
    /// How many stretches have begun.
    pub fn begun(&self, present: Position) -> usize {
        (self.stretches).partition_point(|stretch| {
            stretch.from <= present.now && stretch.event < present.events
        })
    }

    /// The stretch whose phase is current.
    pub fn current(&self, present: Position) -> Option<&Stretch> {
        let latest = self.stretches[..self.begun(present)].last();
        latest.filter(|it| present.now < it.to || !it.is_final && !present.ended)
    }

    /// The phases of the normal case, and any other that has begun; empty if the system has none.
    pub fn states(&self, present: Position) -> Vec<PhaseState> {
        let phases = registry::system(present.spec.name).phases();
        let mut states = Vec::from_iter(phases.iter().map(|phase| PhaseState {
            phase,
            progress: PhaseProgress::Ahead,
            start: None,
            unused: self.traffic.unused(present.spec.mask_of(phase.kinds)),
        }));
        if phases.first().is_some_and(|phase| phase.rule.is_some()) {
            self.work.mark(&mut states, present);
            return states;
        }
        // One request or round passes the phases in order, but a leader change may interrupt it.
        let interrupts = |stretch: &Stretch| phases[stretch.phase].occurs == Occurs::LeaderChange;
        let continues = |a: &Stretch, b: &Stretch| {
            if interrupts(a) {
                b.phase > 0
            } else {
                !a.is_final && a.phase <= b.phase
            }
        };
        let all = &self.stretches;
        let begun = self.begun(present);
        let first = (1..begun)
            .rfind(|it| !continues(&all[it - 1], &all[*it]))
            .unwrap_or(0);
        let pass = all[first..].chunk_by(continues).next().unwrap_or_default();
        for (index, stretch) in (first..).zip(pass) {
            let state = &mut states[stretch.phase];
            if index >= begun {
                state.start.get_or_insert(stretch.from);
            } else if index == first || all[index - 1].phase != stretch.phase {
                (state.start, state.progress) = (Some(stretch.from), PhaseProgress::Done);
            }
        }
        let is_normal = |index: &usize| phases[*index].occurs == Occurs::Always;
        if let Some(latest) = all[first..begun].iter().map(|it| it.phase).rfind(is_normal) {
            for index in (0..phases.len()).filter(is_normal) {
                states[index].progress = if index <= latest {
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
