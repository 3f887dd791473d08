//! What the page's first screen says about a system: its topic, phases, captions and bound.
//!
//! A [`Topic`] places the system in the menu. [`Phase`]s and [`Brief`]s supply the captions that
//! accompany playback. A [`Bound`] tells the user whether the settings meet the protocol's
//! requirement, such as n ≥ 3f + 1.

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

/// A group of related systems in the menu.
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
    /// Systems of equal nodes, each of which knows only some of the others.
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

/// A function that tests whether a caption suits the events of a step.
pub type BriefCondition = fn(&EventLog, &[&Event]) -> bool;

/// A short caption that names a step during playback.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Brief {
    /// The class of the events that the caption is for, such as [`Self::RULE`]. Within a phase, a
    /// rule's caption replaces the phase's.
    pub class: &'static str,
    /// The name of those events within their class.
    pub name: &'static str,
    /// The caption, as a template with the fields of the event's narration. A phase's caption
    /// follows the phase's title. An empty caption means that the step is not mentioned.
    pub caption: &'static str,
    /// For the caption of a phase, a short sentence that says why the phase is needed. The page adds
    /// it when a run without faults enters the phase for the first time.
    pub reason: &'static str,
    /// What the step's messages say about a value.
    pub speech: Speech,
    /// A test that restricts the caption to some of these events.
    pub condition: Option<BriefCondition>,
}

impl Brief {
    /// The class for a message that is sent.
    pub const MESSAGE: &str = "";
    /// The class for a rule that a node applies.
    pub const RULE: &str = "rule:";
    /// The class for a stage that a node reaches.
    pub const STAGE: &str = "stage:";
    /// The class for a script action that begins.
    pub const ACTION: &str = "action:";
    /// The class for the other [shared](super::wording::shared) events.
    pub const EVENT: &str = "event:";

    /// The caption of a client's request, in a system with phases.
    pub const REQUEST: &str =
        text!("{who:a client submits an operation|clients submit operations}.");

    /// Returns whether this caption is for messages of the named kind.
    #[must_use]
    pub fn is_for(&self, kind: &str) -> bool {
        (self.class, self.name) == (Self::MESSAGE, kind)
    }

    /// Returns whether both captions are the same, so that their messages are described together.
    #[must_use]
    pub fn is_like(&self, other: &Self) -> bool {
        (self.class, self.caption, self.speech) == (other.class, other.caption, other.speech)
    }

    /// Returns the kinds of message that share this caption, as a bit mask.
    #[must_use]
    pub fn kinds(&self, spec: &Spec) -> u64 {
        let briefs = registry::system(spec.name).briefs().iter();
        briefs
            .filter(|other| self.is_like(other))
            .fold(0, |mask, other| mask | spec.mask_of(&[other.name]))
    }
}

/// What a message says about a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Speech {
    /// The leader proposes the value.
    Proposal,
    /// The sender votes for the value.
    Vote,
    /// The sender has a quorum of votes for the value, and votes again.
    Confirmation,
    /// The message is neither a proposal nor a vote.
    Other,
}

/// A phase of a protocol. A phase begins when most correct nodes have moved on to its messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Phase {
    /// The title of the phase.
    pub title: &'static str,
    /// The names of the phase's message kinds. If several occur at once, the caption describes the
    /// first.
    pub kinds: &'static [&'static str],
    /// The name of the rule that begins the phase, if the phase consists of work rather than
    /// messages.
    pub rule: Option<&'static str>,
    /// When the phase occurs.
    pub occurs: Occurs,
}

/// When a phase occurs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Occurs {
    /// The phase is part of the normal case.
    Always,
    /// The phase occurs only with some settings or faults.
    Sometimes,
    /// The phase occurs when a leader is chosen. It belongs to no request, and ends when a node
    /// enters the new round.
    LeaderChange,
}

impl Phase {
    /// Creates a phase of the normal case.
    #[must_use]
    pub const fn new(title: &'static str, kinds: &'static [&'static str]) -> Self {
        Self {
            title,
            kinds,
            rule: None,
            occurs: Occurs::Always,
        }
    }

    /// Creates a phase that consists of work, and that `rule` begins.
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
    /// The setting beside which the bound is shown, by its name in `Opening::settings`.
    pub setting: &'static str,
    /// The last value of that setting before the condition changes.
    pub threshold: Option<u32>,
    /// Whether the condition holds.
    pub holds: bool,
    /// The condition and its consequence, in a sentence.
    pub description: String,
}

impl Bound {
    /// Creates the bound n ≥ `factor` · f + `extra` on Byzantine servers.
    ///
    /// In a system with quorums, the bound holds if [`FaultAssumptions::progress`] is guaranteed
    /// with the script's traitors. [`Self::amid`] takes other faults into account.
    #[must_use]
    pub fn byzantine(scenario: &Scenario, factor: u32, extra: u32) -> Self {
        let n = u32::from(scenario.servers());
        if scenario.quorums().is_none() {
            return Self::by_formula(n, byzantine_count(scenario), factor, extra);
        }
        // Count the servers that turn Byzantine at any time. Silent traitors are unavailable, but
        // tell no lies.
        let servers = (0..scenario.servers()).map(NodeId);
        let behaviours = servers.filter_map(|server| scenario.behaviour_of(server, scenario.until));
        let mut faults =
            FaultAssumptions::with_byzantine(scenario, behaviours.clone().count() as u32);
        faults.active_byzantine = behaviours
            .filter(|behaviour| *behaviour != SILENT.name)
            .count() as u32;
        Self::by_formula(n, faults.byzantine, factor, extra).by_quorums(&faults)
    }

    /// Adjusts the bound for the nodes that are absent at the present instant of a run.
    ///
    /// The resulting sentences fit one line of a narrow frame, so that a crash does not move the
    /// stage.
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

    /// Adjusts the bound for the voters that are down or unreachable.
    fn by_voters(self, roll: &VoterRoll) -> Self {
        let answering = roll.answering() as u32;
        let quorum = roll.needed as u32;
        let present = answering + roll.count(Presence::Traitor) as u32;
        // The bound stays as it is while no voter is down or unreachable.
        if present == roll.members.len() as u32 {
            return self;
        }
        Self {
            threshold: self
                .threshold
                .map(|threshold| threshold.min(present.saturating_sub(quorum))),
            holds: !roll.is_short(),
            description: match self.threshold {
                _ if roll.is_short() => too_few(answering, quorum),
                Some(_) => enough(answering, quorum),
                None => self.description,
            },
            ..self
        }
    }

    /// Adjusts the bound in a system without quorums, where every faulty node counts towards f.
    fn by_faulty_nodes(self, world: &dyn World) -> Self {
        let Some(tolerated) = self.threshold.filter(|_| self.setting == "byzantine") else {
            return self;
        };
        let faults = FaultAssumptions::of(world);
        let spec = world.scenario().spec;
        let f = faults.byzantine + faults.down;
        let down = faults.down;
        if down == 0 {
            return self;
        }
        // Also ask the main property, since the algorithm may be configured for fewer faults than n
        // allows.
        let main_property = spec.properties.first().filter(|_| !spec.is_programmable());
        let holds = f <= tolerated
            && main_property.is_none_or(|property| faults.guarantee(property).is_guaranteed());
        Self {
            threshold: Some(tolerated.saturating_sub(down)),
            holds,
            description: if holds {
                t!("{f:# faulty node is|# faulty nodes are} tolerated.", f)
            } else {
                t!("{f:# faulty node is|# faulty nodes are} too many.", f)
            },
            ..self
        }
    }

    /// Decides the bound by the actual quorums. The formula's sentence is kept if it reaches the
    /// same conclusion.
    fn by_quorums(self, faults: &FaultAssumptions) -> Self {
        let Quorums { n, quorum, .. } = faults.quorums;
        let available = faults.available;
        let holds = faults.progress() == LivenessExpectation::Guaranteed;
        let description = if holds == self.holds {
            self.description
        } else if holds {
            enough(available, quorum)
        } else if faults.safe() {
            too_few(available, quorum)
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

    /// Evaluates the formula n ≥ `factor` · f + `extra`.
    fn by_formula(n: u32, f: u32, factor: u32, extra: u32) -> Self {
        let tolerated = n.saturating_sub(extra) / factor;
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
                most = tolerated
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
            threshold: Some(tolerated),
            holds: n >= needed,
            description,
        }
    }

    /// Creates the bound that quorums among `n` nodes must intersect. Its description says how many
    /// crashes they tolerate.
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

/// Returns how many servers are Byzantine from the start.
#[must_use]
pub fn byzantine_count(scenario: &Scenario) -> u32 {
    let traitors = scenario.byzantine_by(Time::ZERO);
    traitors
        .filter(|node| !scenario.membership.is_client(*node))
        .count() as u32
}
