//! What the page's first screen says about a system: its topic, phases, bound and violations.

mod voting;

#[doc(hidden)]
pub use voting::{Subject, Vote, VoteCount, Voting};

use crate::base::time::Time;
use crate::fault::FaultInjection;
use crate::model::protocol::NodeId;
use crate::scenario::Scenario;
use crate::{t, text};

/// The first screen of a system.
#[derive(Clone, Copy, Debug)]
pub struct Overview {
    /// Its group in the list of systems.
    pub topic: Topic,
    /// The phases of its protocol, in order. Without any, the page shows a plain legend.
    pub phases: &'static [Phase],
    /// The captions during playback. Those of the phases are in the order of the protocol, with one
    /// for each phase that lists a kind.
    pub briefs: &'static [Brief],
    /// The steps in which votes are counted, in order.
    #[doc(hidden)]
    pub votings: &'static [Voting],
    /// The condition on the settings that its algorithm needs.
    pub bound: fn(&Scenario) -> Option<Bound>,
    /// For a property, the name of a violation: "Stale read" for "No stale reads".
    pub violations: &'static [(&'static str, &'static str)],
}

impl Overview {
    /// An overview with only a topic; a base for struct updates.
    #[must_use]
    pub const fn of(topic: Topic) -> Self {
        Self {
            topic,
            phases: &[],
            briefs: &[],
            votings: &[],
            bound: |_| None,
            violations: &[],
        }
    }

    /// The name of a violation of a property, given that property's identifier and title.
    #[must_use]
    pub fn violation(&self, name: &str, title: &str) -> String {
        let own = self.violations.iter().find(|(known, _)| *known == name);
        own.map_or_else(
            || t!("{title} violated", title),
            |(_, description)| t(description).into(),
        )
    }
}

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

/// The few words that name a step during playback.
#[doc(hidden)]
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Brief {
    /// The kinds of message that it is for, or other events: `rule:NAME`, `stage:NAME`,
    /// `timer:NAME`, `work:NAME`, `action:NAME`, or one such as `event:answered`.
    /// `event:lie` is a traitor's message. Within a phase, a rule's caption replaces the phase's.
    pub names: &'static [&'static str],
    /// A template with the fields of the event's narration. That of a phase follows its title.
    /// If it is empty, the step is not told.
    pub says: &'static str,
    /// What its messages say about a value.
    pub speech: Speech,
}

impl Brief {
    /// The caption of a client's message of the kind `request`.
    pub const REQUEST: Self = Self::new(
        &["request"],
        text!("{who:a client sends a request|clients send requests}."),
    );

    /// A caption that conflicting values do not change.
    #[must_use]
    pub const fn new(names: &'static [&'static str], says: &'static str) -> Self {
        Self::of(Speech::Other, names, says)
    }

    /// The caption of a proposal or a vote while no values conflict. `{first}` is the value.
    #[must_use]
    pub const fn of(speech: Speech, names: &'static [&'static str], says: &'static str) -> Self {
        Self {
            names,
            says,
            speech,
        }
    }
}

/// What a message says about a value.
#[doc(hidden)]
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
    /// The names of its message kinds.
    pub kinds: &'static [&'static str],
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
            occurs: Occurs::Always,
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
    /// The bound n ≥ `factor` · f + `extra` on the servers that are Byzantine from the start, or
    /// crash for good.
    #[must_use]
    pub fn byzantine(scenario: &Scenario, factor: u32, extra: u32) -> Self {
        let (n, f) = (u32::from(scenario.servers()), byzantine_count(scenario));
        let crashes = lasting_crashes(scenario);
        let (max, needed) = (
            n.saturating_sub(extra) / factor,
            factor * (f + crashes) + extra,
        );
        let formula = match factor {
            1 => format!("n ≥ f + {extra}"),
            _ => format!("n ≥ {factor}f + {extra}"),
        };
        let description = match n >= needed {
            true if crashes > 0 => t!(
                "{formula} holds: f = {f}, counting {crashes:a crash|# crashes}.",
                formula,
                f = f + crashes,
                crashes
            ),
            false if crashes > 0 => t!(
                "{formula} fails: f = {f}, counting {crashes:a crash|# crashes}, needs n = {needed}.",
                formula,
                f = f + crashes,
                crashes,
                needed
            ),
            true => t!(
                "{formula} holds: n = {n} tolerates {most:# traitor|# traitors}.",
                formula,
                n,
                most = max
            ),
            false => t!(
                "{formula} fails: {f:# traitor needs|# traitors need} n = {needed}.",
                formula,
                f,
                needed
            ),
        };
        Self {
            setting: "byzantine",
            threshold: Some(max.saturating_sub(crashes)),
            holds: n >= needed,
            description,
        }
    }

    /// The crashes that quorums of this size among `n` nodes tolerate.
    #[must_use]
    pub fn quorum(setting: &'static str, quorum: u32, n: u32) -> Self {
        let holds = 2 * quorum > n;
        let description = match holds {
            true => t!(
                "A quorum is {quorum} of {n}, which tolerates {most:# crash|# crashes}.",
                quorum,
                n,
                most = n.saturating_sub(quorum)
            ),
            false => t!(
                "Two quorums of {quorum} out of {n} need not intersect.",
                quorum,
                n
            ),
        };
        Self {
            setting,
            threshold: None,
            holds,
            description,
        }
    }
}

/// How many correct servers the script crashes and does not restart.
fn lasting_crashes(scenario: &Scenario) -> u32 {
    let actions = |name| {
        scenario
            .script
            .iter()
            .filter(move |it| it.fault.name == name && it.at <= scenario.until)
    };
    // A reference such as `leader` is bound only when its action begins.
    let node = |action: &FaultInjection| action.args.fixed_node("node");
    let is_down = |server: &NodeId| {
        let last = |name| {
            actions(name)
                .filter(|it| node(it) == Some(*server))
                .map(|it| it.at)
                .max()
        };
        last("crash") > last("restart") && scenario.behaviour_of(*server, Time::ZERO).is_none()
    };
    let unbound = |name| actions(name).filter(|it| node(it).is_none()).count();
    let known = (0..scenario.servers()).map(NodeId).filter(is_down).count();
    (known + unbound("crash")).saturating_sub(unbound("restart")) as u32
}

/// How many servers are Byzantine from the start.
#[must_use]
pub fn byzantine_count(scenario: &Scenario) -> u32 {
    let all = scenario.byzantine_by(Time::ZERO);
    all.filter(|node| !scenario.cast.is_client(*node)).count() as u32
}

#[doc(hidden)]
#[deprecated = "use `byzantine_count`"]
pub fn traitors(scenario: &Scenario) -> u32 {
    byzantine_count(scenario)
}
