//! The hooks through which a system helps to explain the outcomes of its runs.
//!
//! Explaining a run is mostly the same for all systems. An [`Explainer`] supplies the parts that
//! differ, such as who is waiting, whose votes are needed, and the [`Reason`] why a property failed
//! or held.

use super::figure::{Figure, VoteCounts};
use super::timeouts::Timeout;
use super::work;
use crate::analysis::operations::Operations;
use crate::analysis::requests::{are_abandoned, unissued, waiting_clients};
pub use crate::analysis::voters::Electorate;
use crate::check::property::{Property, Witness};
use crate::model::protocol::{About, Claim, Label, NodeId, Op, Rule};
use crate::replay::slices::Sliced;
use crate::scenario::Scenario;
use crate::t;
use crate::text::template::{Fields, say};
use crate::trace::{Event, EventKind};
use crate::world::World;

/// A reason that is still being computed, because it may need a replay.
pub type Explaining<'a> = Sliced<'a, Option<Reason>>;

/// A system's part in the explanation of a run.
///
/// A function that returns `None` leaves the explanation to the general sentences that fit all
/// systems.
#[derive(Clone, Copy, Debug)]
pub struct Explainer {
    /// Whether the system's work ends with its decisions, and all its properties except `progress`
    /// are about safety.
    pub is_consensus: bool,
    /// The system's timeouts that can expire because of high latency.
    pub timeouts: &'static [Timeout],
    /// The settings that define the system's task. A run with other values answers a different
    /// question.
    pub task: &'static [&'static str],
    /// Returns the correct, running nodes that are waiting for work to finish.
    pub waiting: fn(&dyn World) -> Vec<NodeId>,
    /// Returns whether work is left for which no running node is waiting.
    pub is_incomplete: fn(&dyn World) -> bool,
    /// Returns the groups of voters. Progress needs a quorum in each group.
    pub electorates: fn(&dyn World) -> Vec<Electorate>,
    /// Whether a waiting node collects the votes itself, rather than through a leader.
    pub collects_votes: bool,
    /// The round of the first leader, or `None` if leaders are never replaced.
    pub first_round: Option<u32>,
    /// How to follow the leaders, if each slot counts its rounds anew.
    pub slots: Option<Slots>,
    /// Returns what an event means for leadership. The run is positioned just after the event's
    /// step.
    pub leadership: fn(&dyn World, &Event) -> Option<Leadership>,
    /// Computes the reason for a violation. If the reason's `cause` is empty, the assumption that
    /// failed is given instead.
    pub violated: for<'a> fn(&'a dyn World, &'a Property, &'a Witness) -> Explaining<'a>,
    /// Computes why all properties held in a run that has finished its work.
    pub held: fn(&dyn World) -> Explaining<'_>,
    /// Returns a sentence that says what a run with work left is waiting for.
    pub awaited: fn(&dyn World) -> Option<String>,
    /// Returns a sentence that says what stops all further work, even though a quorum may answer.
    pub obstacle: fn(&dyn World) -> Option<String>,
    /// Returns a sentence that says what a run has achieved.
    pub achieved: fn(&dyn World) -> String,
}

/// The part of an [`Explainer`] that says whether work is left, and who votes on it. Code that uses
/// only this part links none of the explainer's sentences.
#[derive(Clone, Copy, Debug)]
pub struct Backlog {
    waiting: fn(&dyn World) -> Vec<NodeId>,
    is_incomplete: fn(&dyn World) -> bool,
    /// Returns the groups of nodes whose votes the work needs.
    pub electorates: fn(&dyn World) -> Vec<Electorate>,
}

impl Backlog {
    /// Extracts the backlog from a system's own explainer, or from [`Explainer::GENERAL`] if it has
    /// none.
    #[must_use]
    pub const fn of(explainer: Option<&Explainer>) -> Self {
        let (waiting, is_incomplete) = match explainer {
            Some(declared) => (declared.waiting, declared.is_incomplete),
            None => const { (Explainer::GENERAL.waiting, Explainer::GENERAL.is_incomplete) },
        };
        Self {
            waiting,
            is_incomplete,
            electorates: match explainer {
                Some(declared) => declared.electorates,
                None => const { Explainer::GENERAL.electorates },
            },
        }
    }

    /// Returns whether a run has work left.
    pub fn remains(self, world: &dyn World) -> bool {
        let has_work = || {
            !(self.waiting)(world).is_empty() || (self.is_incomplete)(world) || are_abandoned(world)
        };
        work::late_response(world).is_some()
            || !world.scenario().spec.is_programmable() && has_work()
    }
}

impl Explainer {
    /// The explainer for servers that vote and clients that wait for responses. Use it as the base
    /// of a struct update.
    pub const PLAIN: Self = Self {
        timeouts: &[],
        task: &[],
        is_consensus: true,
        waiting: waiting_clients,
        is_incomplete: |world| unissued(world) > 0,
        electorates: all_servers,
        collects_votes: false,
        first_round: None,
        slots: None,
        leadership: |_, event| claimed_leadership(event),
        violated: |_, _, _| Box::pin(async { None }),
        held: |_| Box::pin(async { None }),
        awaited: |_| None,
        obstacle: |_| None,
        achieved: |world| {
            work::answered(world).unwrap_or_else(|| {
                t!("No request was sent, so there was nothing to agree on.").into()
            })
        },
    };

    /// The explainer for a system that declares none. It reads from the system's stage what the run
    /// has achieved, and why it stalls.
    pub const GENERAL: Self = Self {
        is_consensus: false,
        is_incomplete: |world| match work::answered(world) {
            Some(_) => unissued(world) > 0,
            None => work::is_undecided(world) || work::alert(world).is_some(),
        },
        electorates: |_| Vec::new(),
        awaited: work::alert,
        achieved: work::conclusion,
        ..Self::PLAIN
    };

    /// Returns a system's own explainer, or else the general one, without the functions that
    /// compute reasons.
    #[must_use]
    pub const fn without_reasons(explainer: Option<&Self>) -> Self {
        Self {
            violated: Self::PLAIN.violated,
            held: Self::PLAIN.held,
            awaited: Self::PLAIN.awaited,
            obstacle: Self::PLAIN.obstacle,
            ..match explainer {
                Some(declared) => *declared,
                None => Self::GENERAL,
            }
        }
    }
}

/// How to follow the leaders of a system in which each slot counts its rounds anew.
#[derive(Clone, Copy, Debug)]
pub struct Slots {
    /// Returns the slot of an event that matters for leadership.
    pub of: fn(&Event) -> u64,
    /// Returns the highest round that a correct node has entered, in any slot.
    pub highest_round: fn(&dyn World) -> Option<u32>,
}

/// What an event means for leadership.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Leadership {
    /// The node's timer has expired, and it asks for this round.
    TimedOut(u32),
    /// The node has entered this round, which has this leader.
    Entered(u32, NodeId),
    /// The node is in this round, whose leader may have taken its turn without any failure.
    Rotated(u32, NodeId),
}

/// The explanation of an outcome: what happened, why, and an optional picture.
#[derive(Clone, Debug, PartialEq)]
pub struct Reason {
    /// A sentence that says what happened.
    pub fact: String,
    /// A sentence that says why, which is empty if there is nothing to explain.
    pub cause: String,
    /// A further sentence, which is shown if there is room.
    pub details: String,
    /// The picture that illustrates the reason.
    pub figure: Option<Figure>,
    /// The voters for each of two conflicting values.
    pub quorums: Option<[Vec<NodeId>; 2]>,
    /// The traitors whose misdeed `fact` describes, if any. A closing caption then uses `fact` in
    /// place of its general sentence about these traitors.
    pub traitors: Vec<NodeId>,
}

impl Reason {
    /// Creates a reason without a picture.
    #[must_use]
    pub const fn new(fact: String, cause: String) -> Self {
        Self {
            fact,
            cause,
            details: String::new(),
            figure: None,
            quorums: None,
            traitors: Vec::new(),
        }
    }

    /// Declares that `fact` describes what these traitors did.
    #[must_use]
    pub fn about_traitors(self, traitors: Vec<NodeId>) -> Self {
        Self { traitors, ..self }
    }

    /// Adds a picture.
    #[must_use]
    pub fn showing(self, figure: Figure) -> Self {
        Self {
            figure: Some(figure),
            ..self
        }
    }

    /// Creates the reason for a violation in which two values each got a quorum.
    ///
    /// Row `k` of `table` must hold the votes for value `k`. The cause depends on who is in both
    /// quorums: no one, only traitors, or nodes that lost their state in between.
    #[must_use]
    pub fn two_quorums(world: &dyn World, fact: String, table: VoteCounts) -> Self {
        let table = table.marking_overlap(t!("in both quorums"));
        let quorums = [0, 1].map(|value| table.rows[value].voters_for(value));
        let mut correct_in_both = table.marked.clone();
        correct_in_both.retain(|node| !table.traitors.contains(node));
        let mut forgetful = correct_in_both.clone();
        forgetful.retain(|node| world.node_status(*node).stale);
        let sizes = world.scenario().votes();
        // The argument about overlap applies only if both sides really have a quorum, and quorums
        // must intersect.
        let are_full_quorums = world.scenario().quorums().is_some()
            && sizes.overlap() > 0
            && quorums
                .iter()
                .all(|voters| voters.len() >= sizes.quorum as usize);
        let template = if table.marked.is_empty() {
            "The two quorums share no {one}, so nobody had to choose between {first} and {second}."
        } else if correct_in_both.is_empty() && are_full_quorums {
            "Two quorums of {quorum} among {n} {many} share at least {overlap}, but here \
                {shared:only a traitor is|only traitors are} in both, so no correct {one} had to \
                choose."
        } else if correct_in_both.is_empty() {
            "{shared:Only a traitor is|Only traitors are} in both quorums, so no correct {one} had \
                to choose between {first} and {second}."
        } else if forgetful == correct_in_both {
            "{Who} {who:is|are} in both quorums, but lost {who:its|their} state in between."
        } else {
            ""
        };
        let fields = fields(world)
            .number("quorum", sizes.quorum)
            .number("n", sizes.n)
            .number("overlap", sizes.overlap().unsigned_abs())
            .number("shared", table.marked.len() as u64)
            .nodes("who", &correct_in_both)
            .text("first", &table.values[0])
            .text("second", &table.values[1]);
        let cause = say(template, &fields).text;
        Self {
            quorums: Some(quorums),
            ..Self::new(fact, cause).showing(Figure::Votes(table))
        }
    }
}

/// Returns the template fields that every sentence may use: `one` and `many` for the voters' noun,
/// and `term` and `leader` for the system's words for a round and its leader.
#[must_use]
pub fn fields(world: &dyn World) -> Fields<'_> {
    scenario_fields(world.scenario())
}

/// Returns the same fields as [`fields`], given only a scenario.
#[must_use]
pub fn scenario_fields(scenario: &Scenario) -> Fields<'_> {
    let role = scenario.membership.role(NodeId(0));
    let words = scenario.spec.words;
    Fields::new(&scenario.membership)
        .text("one", role.noun())
        .text("many", role.nouns())
        .maybe("term", words.round)
        .maybe("leader", words.leads)
}

/// Returns the sentence that describes a node applying a rule.
#[must_use]
pub fn applied(world: &dyn World, node: NodeId, rule: &Rule, label: Label) -> String {
    let scenario = world.scenario();
    let names = Operations::of(world);
    let is_own_request =
        rule.about == About::Request && scenario.membership.role(node).issues_requests;
    let op = is_own_request.then(|| names.name(Op::plain(node, label.sequence as u32, false)));
    let votes = scenario.votes();
    let fields = Fields::new(&scenario.membership)
        .node("who", node)
        .maybe("op", op)
        .number("quorum", votes.quorum)
        .number("prepares", votes.prepares())
        .number("weak", votes.weak());
    let fields = scenario.spec.labelled(fields, rule.about, label);
    say(rule.description, &fields).text
}

/// Returns all servers as a single electorate, or no electorate if the system uses no quorums.
#[must_use]
pub fn all_servers(world: &dyn World) -> Vec<Electorate> {
    let scenario = world.scenario();
    let servers = Vec::from_iter((0..scenario.servers()).map(NodeId));
    Vec::from_iter(
        scenario
            .quorums()
            .map(|quorums| (servers, quorums.quorum as usize)),
    )
}

/// Returns what a node's claim means for leadership, if anything.
#[must_use]
pub const fn claimed_leadership(event: &Event) -> Option<Leadership> {
    match event.kind {
        EventKind::Claimed(Claim::RoundChangeRequested {
            round,
            timed_out: true,
        }) => Some(Leadership::TimedOut(round)),
        EventKind::Claimed(Claim::Entered {
            round,
            leader: Some(leader),
        }) => Some(Leadership::Entered(round, leader)),
        _ => None,
    }
}
