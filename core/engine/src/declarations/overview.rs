//! What the page's first screen says about a system: its topic, phases, captions and bound.

mod handover;
mod voting;

pub use handover::{Handover, Mention, Reports};
pub use voting::{Vote, VoteCount, VoteSubject, Voting};

use crate::analysis::voters::{Electorate, Presence, VoterRoll, best_roll};
use crate::base::quorum::Quorums;
use crate::base::time::Time;
use crate::check::assumptions::{FaultAssumptions, LivenessExpectation};
use crate::fault::FaultInjection;
use crate::fault::behaviours::SILENT;
use crate::model::protocol::{NodeId, Rule};
use crate::model::spec::Spec;
use crate::registry;
use crate::scenario::Scenario;
use crate::trace::Event;
use crate::trace::event_log::EventLog;
use crate::world::World;
use crate::{t, text};

/// A group of systems.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    /// Nodes agree on a value, a log or the outcome of a transaction.
    Consensus,
    /// Services that scale, and replicated data.
    Scaling,
    /// Clocks, the order of events, and failure detection.
    Time,
    /// Mutual exclusion and elections.
    Coordination,
    /// Systems of equal nodes, each of which knows only some others.
    PeerToPeer,
}

impl Topic {
    /// All topics with their titles, in menu order.
    pub const ALL: &[(Self, &str)] = &[
        (Self::Consensus, text!("Consensus and commit")),
        (Self::Scaling, text!("Scaling and replication")),
        (Self::PeerToPeer, text!("Peer-to-peer systems")),
        (Self::Time, text!("Time, order and failures")),
        (Self::Coordination, text!("Coordination")),
    ];
}

/// Whether a caption suits the events of a step.
pub type BriefCondition = fn(&EventLog, &[&Event]) -> bool;

/// The few words that name a step during playback.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Brief {
    /// The class of the events that it is for, such as [`Self::RULE`]. Within a phase, a rule's
    /// caption replaces the phase's.
    pub class: &'static str,
    /// Their name within that class.
    pub name: &'static str,
    /// A template with the fields of the event's narration. That of a phase follows its title.
    /// If it is empty, the step is not told.
    pub caption: &'static str,
    /// For the caption of a phase, a short sentence that says why the phase is needed. The page adds
    /// it when a run without faults enters the phase for the first time.
    pub reason: &'static str,
    /// What its messages say about a value.
    pub speech: Speech,
    /// Which of those events it is for, if not for all.
    pub condition: Option<BriefCondition>,
}

impl Brief {
    /// The class of a message that is sent.
    pub const MESSAGE: &str = "";
    /// That of a rule that a node applies.
    pub const RULE: &str = "rule:";
    /// That of a stage that a node reaches.
    pub const STAGE: &str = "stage:";
    /// That of a script action that begins.
    pub const ACTION: &str = "action:";
    /// That of the other [shared](super::wording::shared) events.
    pub const EVENT: &str = "event:";

    /// The caption of a client's request, in a system with phases.
    pub const REQUEST: &str =
        text!("{who:a client submits an operation|clients submit operations}.");

    /// Whether it is for the messages of a kind.
    #[must_use]
    pub fn is_for(&self, kind: &str) -> bool {
        (self.class, self.name) == (Self::MESSAGE, kind)
    }

    /// Whether the messages of both are told together.
    #[must_use]
    pub fn is_like(&self, other: &Self) -> bool {
        (self.class, self.caption, self.speech) == (other.class, other.caption, other.speech)
    }

    /// The kinds of message that share this caption, as a bit mask.
    #[must_use]
    pub fn kinds(&self, spec: &Spec) -> u64 {
        let all = registry::system(spec.name).briefs().iter();
        all.filter(|other| self.is_like(other))
            .fold(0, |mask, other| mask | spec.mask_of(&[other.name]))
    }
}

/// What a message says about a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Speech {
    /// The leader proposes it.
    Proposal,
    /// The sender votes for it.
    Vote,
    /// The sender has a quorum of votes for it, and votes again.
    Confirmation,
    /// None of these.
    Other,
}

/// A phase of a protocol. It begins when the bulk of the correct nodes has gone on to its messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Phase {
    /// Its title.
    pub title: &'static str,
    /// The names of its message kinds. Of simultaneous ones, the first is told.
    pub kinds: &'static [&'static str],
    /// The name of the rule that begins it, if it consists of work and not of messages.
    pub rule: Option<&'static str>,
    /// When it occurs.
    pub occurs: Occurs,
}

/// When a phase occurs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Occurs {
    /// In the normal case.
    Always,
    /// With some settings or faults.
    Sometimes,
    /// When a leader is chosen. It belongs to no request, and ends when a node enters the new round.
    LeaderChange,
}

impl Phase {
    /// A phase of the normal case.
    #[must_use]
    pub const fn new(title: &'static str, kinds: &'static [&'static str]) -> Self {
        Self {
            title,
            kinds,
            rule: None,
            occurs: Occurs::Always,
        }
    }

    /// A phase of work, which a rule begins.
    #[must_use]
    pub const fn of_work(title: &'static str, rule: &Rule) -> Self {
        Self {
            rule: Some(rule.name),
            ..Self::new(title, &[])
        }
    }

    /// Sets when the phase occurs.
    #[must_use]
    pub const fn occurs(self, occurs: Occurs) -> Self {
        Self { occurs, ..self }
    }
}

/// A condition on the settings, such as n ≥ 3f + 1.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bound {
    /// The setting that it is shown with, by its name in `Opening::settings`.
    pub setting: &'static str,
    /// The value of that setting after which the condition changes.
    pub threshold: Option<u32>,
    /// Whether it holds.
    pub holds: bool,
    /// The condition and its consequence, in a sentence.
    pub description: String,
}

impl Bound {
    /// The bound n ≥ `factor` · f + `extra` on Byzantine servers.
    ///
    /// In a system with quorums, it holds if [`FaultAssumptions::progress`] is guaranteed with the
    /// script's traitors. Other faults are read from the run, by [`Self::amid`].
    #[must_use]
    pub fn byzantine(scenario: &Scenario, factor: u32, extra: u32) -> Self {
        let n = u32::from(scenario.servers());
        if scenario.quorums().is_none() {
            return Self::by_formula(n, byzantine_count(scenario), factor, extra);
        }
        let servers = (0..scenario.servers()).map(NodeId);
        let behaviours = servers.filter_map(|server| scenario.behaviour_of(server, scenario.until));
        let mut faults =
            FaultAssumptions::with_byzantine(scenario, behaviours.clone().count() as u32);
        faults.active_byzantine = behaviours
            .filter(|behaviour| *behaviour != SILENT.name)
            .count() as u32;
        Self::by_formula(n, faults.byzantine, factor, extra).by_quorums(&faults)
    }

    /// The bound at the present instant of a run, with the nodes that are absent then. Its sentences
    /// fit one line of a narrow frame, so that a crash does not move the stage.
    #[must_use]
    pub fn amid(self, world: &dyn World, electorates: fn(&dyn World) -> Vec<Electorate>) -> Self {
        if !self.holds
            || !world
                .scenario()
                .script
                .iter()
                .any(FaultInjection::is_failure)
        {
            return self;
        }
        match best_roll(world, electorates(world), None, false) {
            Some(roll) => self.by_voters(&roll),
            None => self.by_faulty_nodes(world),
        }
    }

    fn by_voters(self, roll: &VoterRoll) -> Self {
        let left = roll.answering() as u32;
        let quorum = roll.needed as u32;
        let present = left + roll.count(Presence::Traitor) as u32;
        if present == roll.members.len() as u32 {
            return self;
        }
        Self {
            threshold: self
                .threshold
                .map(|threshold| threshold.min(present.saturating_sub(quorum))),
            holds: !roll.is_short(),
            description: match self.threshold {
                _ if roll.is_short() => too_few(left, quorum),
                Some(_) => enough(left, quorum),
                None => self.description,
            },
            ..self
        }
    }

    /// Without quorums, every faulty node counts towards f.
    fn by_faulty_nodes(self, world: &dyn World) -> Self {
        let Some(most) = self.threshold.filter(|_| self.setting == "byzantine") else {
            return self;
        };
        let faults = FaultAssumptions::of(world);
        let spec = world.scenario().spec;
        let f = faults.byzantine + faults.down;
        let others = faults.down;
        if others == 0 {
            return self;
        }
        // The algorithm may be configured for fewer than n allows.
        let main = spec.properties.first().filter(|_| !spec.is_programmable());
        let holds = f <= most && main.is_none_or(|it| faults.guarantee(it).is_guaranteed());
        Self {
            threshold: Some(most.saturating_sub(others)),
            holds,
            description: if holds {
                t!("{f:# faulty node is|# faulty nodes are} tolerated.", f)
            } else {
                t!("{f:# faulty node is|# faulty nodes are} too many.", f)
            },
            ..self
        }
    }

    /// Lets the quorums decide, and keeps the formula's sentence where it tells the same.
    fn by_quorums(self, faults: &FaultAssumptions) -> Self {
        let Quorums { n, quorum, .. } = faults.quorums;
        let left = faults.available;
        let holds = faults.progress() == LivenessExpectation::Guaranteed;
        let description = if holds == self.holds {
            self.description
        } else if holds {
            enough(left, quorum)
        } else if faults.safe() {
            too_few(left, quorum)
        } else {
            t!(
                "Two quorums of {quorum} out of {n} need not share a correct node.",
                quorum,
                n
            )
        };
        Self {
            holds,
            description,
            ..self
        }
    }

    fn by_formula(n: u32, f: u32, factor: u32, extra: u32) -> Self {
        let max = n.saturating_sub(extra) / factor;
        let needed = factor * f + extra;
        let formula = match factor {
            1 => format!("n ≥ f + {extra}"),
            _ => format!("n ≥ {factor}f + {extra}"),
        };
        let description = if n >= needed {
            t!(
                "{formula} holds: n = {n} tolerates {most:# traitor|# traitors}.",
                formula,
                n,
                most = max
            )
        } else {
            t!(
                "{formula} fails: {f:# traitor needs|# traitors need} n = {needed}.",
                formula,
                f,
                needed
            )
        };
        Self {
            setting: "byzantine",
            threshold: Some(max),
            holds: n >= needed,
            description,
        }
    }

    /// The crashes that quorums of this size among `n` nodes tolerate.
    #[must_use]
    pub fn quorum(setting: &'static str, quorum: u32, n: u32) -> Self {
        let holds = 2 * quorum > n;
        let description = if holds {
            t!(
                "A quorum is {quorum} of {n}, which tolerates {most:# crash|# crashes}.",
                quorum,
                n,
                most = n.saturating_sub(quorum)
            )
        } else {
            t!(
                "Two quorums of {quorum} out of {n} need not intersect.",
                quorum,
                n
            )
        };
        Self {
            setting,
            threshold: None,
            holds,
            description,
        }
    }
}

fn enough(left: u32, quorum: u32) -> String {
    t!(
        "{left:# correct node suffices|# correct nodes suffice} for a quorum of {quorum}.",
        left,
        quorum
    )
}

fn too_few(left: u32, quorum: u32) -> String {
    t!(
        "{left:# correct node|# correct nodes}, but a quorum is {quorum}.",
        quorum,
        left
    )
}

/// How many servers are Byzantine from the start.
#[must_use]
pub fn byzantine_count(scenario: &Scenario) -> u32 {
    let all = scenario.byzantine_by(Time::ZERO);
    all.filter(|node| !scenario.membership.is_client(*node))
        .count() as u32
}
