//! The properties of elections, and their checkers.
//!
//! `OneLeader` checks at every instant that at most one live node considers itself the leader.
//! `Agreement` checks that all live nodes name the highest live identifier. Nodes disagree while an
//! election is under way, so agreement is checked only at the end of the run, and only if the last
//! election has had time to finish.

use super::guarantee::guarantee;
use crate::kinds::index::{COORDINATOR, ELECTION};
use crate::message::identifier_in;
use crate::rules::COULOURIS;
use crate::spec::settings::{Algorithm, Identifier, Settings};
use crate::spec::stages::index::{ADOPTED, ELECTED, FINISHED, STARTED};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, EnvironmentChange, Evaluation, EvaluationContext, Property,
    RunStatus, Witness,
};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::shared::stages::{claimed, witness};
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::{declare, t, text};
use std::any::Any;
use std::rc::Rc;

declare!(
    pub(crate) const ALL: &[&Property];

    pub(crate) const ONE_LEADER: &Property = Property::builder("one-leader")
        .title(text!("At most one leader"))
        .description("Two live nodes never both consider themselves the leader.")
        .source(COULOURIS)
        .severity(9)
        .guarantee(guarantee)
        .claims(&[ClaimFilter::Reached])
        .checker(|_| Box::new(OneLeader::default()))
        .violation(text!("Two leaders"));

    pub(crate) const AGREEMENT: &Property = Property::builder("agreement")
        .title(text!("Agreement"))
        .description(
            "At the end of the run, all live nodes name the highest live identifier as their \
             leader.",
        )
        .source(COULOURIS)
        .severity(5)
        .guarantee(guarantee)
        .claims(&[ClaimFilter::Reached])
        .checker(|scenario| Box::new(Agreement::new(scenario)))
        .violation(text!("Wrong or missing leader"));
);

// Checks that two live nodes never both consider themselves the leader.
#[derive(Clone, Default)]
pub(super) struct OneLeader {
    /// The nodes whose latest choice of leader is themselves.
    claimants: Vec<NodeId>,
    /// The nodes that are down or silent.
    absent: Vec<NodeId>,
    /// The first time that a leader returned from silence while another node was leading, and those
    /// two nodes.
    rivals: Option<(Time, [NodeId; 2])>,
    has_claim: bool,
}

impl OneLeader {
    /// Returns the live nodes that consider themselves the leader.
    pub(super) fn leaders(&self) -> impl Iterator<Item = NodeId> {
        self.claimants
            .iter()
            .copied()
            .filter(|node| !self.absent.contains(node))
    }
}

impl Checker for OneLeader {
    fn excuses_silence(&self) -> bool {
        true
    }

    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> Option<&dyn Any> {
        Some(self)
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        let previously_absent = std::mem::replace(&mut self.absent, change.down.to_vec());
        // A leader that returns from silence makes no new claim, so a conflict with another leader
        // must be detected here.
        let returned = self.leaders().find(|node| previously_absent.contains(node));
        let rival = self.leaders().find(|node| Some(*node) != returned);
        self.rivals = self
            .rivals
            .or(returned.zip(rival).map(|pair| (change.now, pair.into())));
    }

    fn restarted(&mut self, node: NodeId) {
        self.claimants.retain(|claimant| *claimant != node);
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let node = context.node;
        self.has_claim = true;
        match claimed(claim) {
            Some((ADOPTED, _)) => self.claimants.retain(|claimant| *claimant != node),
            Some((ELECTED, _)) if !self.claimants.contains(&node) => {
                if let Some(other) = self
                    .leaders()
                    .next()
                    .filter(|_| !self.absent.contains(&node))
                {
                    let nodes = [other, node];
                    let [other, node] = nodes.map(|node| context.membership.name(node));
                    let sentence = t!(
                        "{node} became leader while {other} still considered itself the leader",
                        node,
                        other
                    );
                    context
                        .breaks
                        .push(witness(context.now, &nodes, &[], sentence));
                }
                self.claimants.push(node);
            }
            _ => {}
        }
    }

    fn evaluate(&mut self, context: &EvaluationContext<'_>) -> Option<Evaluation> {
        let violation = self.rivals.map(|(at, nodes)| {
            let [node, other] = nodes.map(|node| context.membership.name(node));
            let sentence = t!(
                "{node} ended its silence as a leader while {other} was one too",
                node,
                other
            );
            witness(at, &nodes, &[], sentence)
        });
        Some(Evaluation {
            checked: self.has_claim,
            violations: Vec::from_iter(violation),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(t!("No live node has started an election.").into())
    }
}

/// What the checker knows of one node.
#[derive(Clone, Copy, Default)]
struct Observed {
    is_down: bool,
    leader: Option<Identifier>,
    has_started: bool,
    /// How many of the node's elections have not finished. Only the ring with a list uses this
    /// count.
    open: u32,
    /// The time since which `open` has been positive.
    open_since: Time,
}

// Checks that, in the end, all live nodes name the highest live identifier as their leader.
#[derive(Clone)]
pub(super) struct Agreement {
    settings: Rc<Settings>,
    nodes: Vec<Observed>,
    status: RunStatus,
    unchecked: Option<&'static str>,
    /// When a node last took a different leader.
    pub(super) elected_at: Option<Time>,
    /// Whether a node has crashed while a list was on its way around the ring.
    pub(super) has_crash_during_lap: bool,
}

impl Agreement {
    fn new(scenario: &Scenario) -> Self {
        Self {
            settings: Settings::read(&scenario.settings, &scenario.membership).into(),
            nodes: vec![Observed::default(); scenario.total_nodes().into()],
            status: RunStatus::default(),
            unchecked: None,
            elected_at: None,
            has_crash_during_lap: false,
        }
    }

    fn live(&self) -> impl Iterator<Item = (NodeId, &Observed)> {
        self.settings
            .nodes()
            .zip(&self.nodes)
            .filter(|(_, observed)| !observed.is_down)
    }

    /// Returns whether the run is over, and the nodes have had enough time since the last fault.
    fn is_due(&self, context: &EvaluationContext<'_>) -> bool {
        let settings = &self.settings;
        let status = &self.status;
        let two_laps = settings.timeout.times(2 * self.nodes.len() as u64);
        // Allow time for a probe, for the wait for a winner, and for two laps with a timeout on
        // every hop.
        let bound = settings.probe.unwrap_or_default() + settings.wait + two_laps;
        // No timeout bounds the duration of Chang-Roberts.
        let is_cut_off = settings.algorithm == Algorithm::ChangRoberts
            && [ELECTION, COORDINATOR]
                .into_iter()
                .any(|kind| status.has_cut_off(kind.into()));
        status.is_over
            && !is_cut_off
            && (status.is_drained || context.now.since(context.last_change) >= bound)
    }

    /// Returns why the property cannot be checked now, as an untranslated sentence, or `None` if it
    /// can be.
    fn obstacle(&self, context: &EvaluationContext<'_>) -> Option<&'static str> {
        let has_crashed = |id| {
            self.settings
                .node_with(id)
                .is_some_and(|node| self.nodes[node.index()].is_down)
        };
        // In the bully algorithm, a starter that crashes before it has reached a live node leaves
        // no trace.
        let has_begun = match self.settings.algorithm {
            Algorithm::Bully => self
                .live()
                .any(|(_, observed)| observed.has_started || observed.leader.is_some()),
            _ => self.live().next().is_some() && self.nodes.iter().any(|node| node.has_started),
        };
        if !has_begun {
            Some(text!("No live node has started an election."))
        } else if !self.is_due(context) {
            Some(text!(
                "It is checked at the end of the run, if the last election has had time to finish."
            ))
        } else if self.settings.probe.is_none()
            && self
                .live()
                .any(|(_, observed)| observed.leader.is_some_and(has_crashed))
        {
            Some(text!("The leader has crashed, and no node probes it."))
        } else {
            None
        }
    }

    /// Returns the evidence if a live node has a wrong leader or none. The evidence names the first
    /// such node, and all nodes that share its view.
    fn violation(&self, context: &EvaluationContext<'_>) -> Option<Witness> {
        let highest = self
            .live()
            .map(|(node, _)| self.settings.identifier(node))
            .max()?;
        let wrong_leader = self
            .live()
            .map(|(_, observed)| observed.leader)
            .find(|leader| *leader != Some(highest))?;
        let mistaken = self
            .live()
            .filter(|(_, observed)| observed.leader == wrong_leader);
        let mistaken: Vec<NodeId> = mistaken.map(|(node, _)| node).collect();
        let fields = Fields::new(&context.membership)
            .nodes("who", &mistaken)
            .number("highest", highest);
        let sentence = match wrong_leader {
            Some(id) => say(
                "{who} {who:names|name} {id} as leader, but the highest live identifier is {highest}",
                &fields.number("id", id),
            ),
            None => say(
                "{who} {who:has|have} no leader, although {highest} should have won",
                &fields,
            ),
        };
        Some(witness(context.now, &mistaken, &[], sentence.text))
    }
}

impl Checker for Agreement {
    fn excuses_silence(&self) -> bool {
        true
    }

    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> Option<&dyn Any> {
        Some(self)
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        // An election that starts at this instant has reached no other node yet.
        let is_list_in_flight = self
            .nodes
            .iter()
            .any(|node| node.open > 0 && node.open_since < change.now);
        for (id, node) in (0..).map(NodeId).zip(&mut self.nodes) {
            let is_down = change.down.contains(&id);
            self.has_crash_during_lap |=
                is_down && !node.is_down && (is_list_in_flight || node.open > 0);
            node.is_down = is_down;
        }
    }

    fn restarted(&mut self, node: NodeId) {
        self.nodes[node.index()] = Observed::default();
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let node = &mut self.nodes[context.node.index()];
        match claimed(claim) {
            // Nobody hears of an election that a silent node starts.
            Some((STARTED, _)) if node.is_down => {}
            Some((STARTED, _)) => {
                node.has_started = true;
                if node.open == 0 {
                    node.open_since = context.now;
                }
                node.open += u32::from(self.settings.algorithm == Algorithm::RingList);
            }
            Some((FINISHED, _)) => node.open = node.open.saturating_sub(1),
            Some((ELECTED | ADOPTED, label)) if node.leader != identifier_in(label.digest) => {
                node.leader = identifier_in(label.digest);
                self.elected_at = Some(context.now);
            }
            _ => {}
        }
    }

    fn observe(&mut self, status: &RunStatus) {
        self.status = *status;
    }

    fn evaluate(&mut self, context: &EvaluationContext<'_>) -> Option<Evaluation> {
        self.unchecked = self.obstacle(context);
        Some(match self.unchecked {
            Some(_) => Evaluation::default(),
            None => Evaluation {
                checked: true,
                violations: Vec::from_iter(self.violation(context)),
            },
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        self.unchecked.map(|why| t(why).into())
    }
}
