//! A recorded run for the laws to inspect. The run is read with none of the code that explains it.

use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::protocol::{Claim, Label, NodeId};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::event_log::RequestRecord;
use quorumscope_engine::trace::{Event, EventKind, Transit};
use quorumscope_engine::world::{NodeStatus, World, issued_requests, open};
use std::cell::OnceCell;
use std::ops::RangeBounds;

/// The maximum number of steps in a replay for a law.
const MAX_STEPS: u64 = 400_000;

pub(super) struct Run {
    pub(super) world: Box<dyn World>,
    states: OnceCell<Vec<State>>,
    baseline: OnceCell<Box<Self>>,
}

/// The state of the nodes and the links from an instant on.
pub(super) struct State {
    pub(super) at: Time,
    pub(super) nodes: Vec<NodeStatus>,
    pub(super) paused: Vec<bool>,
    /// Whether what one node sends can reach another, and be understood.
    links: Vec<Vec<bool>>,
    /// The traitors that send nothing.
    mute: Vec<bool>,
}

impl State {
    fn of(world: &dyn World) -> Self {
        let nodes = || (0..world.scenario().total_nodes()).map(NodeId);
        let begun = world.begun_actions();
        let lasting = Vec::from_iter(begun.iter().filter(|begun| begun.ended.is_none()));
        let is_garbled = |node: NodeId| {
            lasting.iter().map(|begun| begun.action).any(|action| {
                action.delivers_corruption(world.scenario().spec)
                    && action.args.node("node") == Some(node)
                    && action.args.number("per_mille").is_none()
            })
        };
        let reaches = |from: NodeId, to: NodeId| {
            let status = world.node_status(from);
            // A link that fails only for some kinds of message still carries votes.
            let is_open = !is_garbled(from) && !world.is_link_down(from, to);
            status.up && !status.silent && !world.is_paused(from) && (from == to || is_open)
        };
        let is_mute = |node| world.scenario().behaviour_of(node, world.now()) == Some("silent");
        Self {
            at: world.now(),
            nodes: nodes().map(|node| world.node_status(node)).collect(),
            links: Vec::from_iter(
                nodes().map(|from| nodes().map(|to| reaches(from, to)).collect()),
            ),
            paused: nodes().map(|node| world.is_paused(node)).collect(),
            mute: nodes().map(is_mute).collect(),
        }
    }

    pub(super) fn joins(&self, one: NodeId, other: NodeId) -> bool {
        self.links[one.index()][other.index()] && self.links[other.index()][one.index()]
    }

    /// Counts the voters that a node can exchange messages with: first the correct voters, and then
    /// all that vote.
    pub(super) fn reach(&self, collector: NodeId, voters: &[NodeId]) -> (u64, u64) {
        let reached = voters.iter().filter(|voter| self.joins(collector, **voter));
        let voting = reached.filter(|voter| !self.mute[voter.index()]);
        let correct = voting
            .clone()
            .filter(|voter| self.nodes[voter.index()].honest);
        (correct.count() as u64, voting.count() as u64)
    }
}

impl Run {
    pub(super) fn of(scenario: &Scenario) -> Self {
        Self::until(scenario, Time::NEVER)
    }

    pub(super) fn until(scenario: &Scenario, end: Time) -> Self {
        let mut world = open(scenario);
        world.record(true);
        world.run_until(end, MAX_STEPS);
        Self {
            world,
            states: OnceCell::new(),
            baseline: OnceCell::new(),
        }
    }

    pub(super) fn scenario(&self) -> &Scenario {
        self.world.scenario()
    }

    pub(super) fn baseline(&self) -> &Self {
        (self.baseline).get_or_init(|| Box::new(Self::of(&self.scenario().baseline())))
    }

    /// Runs the same scenario with its time limit multiplied by `factor`.
    pub(super) fn longer(&self, factor: u64) -> Self {
        Self::of(&Scenario {
            until: Time(self.scenario().until.0 * factor),
            ..self.scenario().clone()
        })
    }

    pub(super) fn events(&self) -> &[Event] {
        &self.world.event_log().events
    }

    pub(super) fn during(&self, span: impl RangeBounds<Time>) -> impl Iterator<Item = &Event> {
        self.events()
            .iter()
            .filter(move |event| span.contains(&event.at))
    }

    pub(super) fn claims(&self) -> impl Iterator<Item = (&Event, &Claim)> {
        self.events().iter().filter_map(|event| match &event.kind {
            EventKind::Claimed(claim) => Some((event, claim)),
            _ => None,
        })
    }

    pub(super) fn delivered(&self) -> impl Iterator<Item = (Time, &Transit)> {
        self.events().iter().filter_map(|event| match &event.kind {
            EventKind::Delivered(transit) => Some((event.at, transit)),
            _ => None,
        })
    }

    /// Returns the uses of the rule with this name.
    pub(super) fn uses(&self, name: &str) -> impl Iterator<Item = (&Event, Label)> {
        self.events()
            .iter()
            .filter_map(move |event| match event.kind {
                EventKind::RuleApplied(rule, label) if rule.name == name => Some((event, label)),
                _ => None,
            })
    }

    /// Returns each event in which a node reached the stage with this name.
    pub(super) fn reached(&self, name: &str) -> impl Iterator<Item = (&Event, Label)> {
        let stages = self.scenario().spec.stages;
        self.claims()
            .filter_map(move |(event, claim)| match *claim {
                Claim::Reached { stage, label, .. } if stages[usize::from(stage)].name == name => {
                    Some((event, label))
                }
                _ => None,
            })
    }

    /// Returns the events in which a node reached a final stage, or executed something.
    pub(super) fn decisions(&self) -> impl Iterator<Item = &Event> {
        let stages = self.scenario().spec.stages;
        let decisions = self.claims().filter(move |(_, claim)| match claim {
            Claim::Reached { stage, .. } => stages[usize::from(*stage)].is_final,
            claim => matches!(claim, Claim::Applied { .. }),
        });
        decisions.map(|(event, _)| event)
    }

    /// Returns each round that a correct node entered with a leader, the time when that first
    /// happened, and the leader.
    pub(super) fn offices(&self) -> Vec<(u32, Time, NodeId)> {
        let mut all: Vec<(u32, Time, NodeId)> = Vec::new();
        for (event, claim) in self
            .claims()
            .filter(|(event, _)| self.is_honest(event.node))
        {
            if let Claim::Entered {
                round,
                leader: Some(leader),
            } = *claim
                && all
                    .iter()
                    .all(|known| (known.0, known.2) != (round, leader))
            {
                all.push((round, event.at, leader));
            }
        }
        all
    }

    pub(super) fn kind(&self, transit: &Transit) -> &'static str {
        self.scenario().spec.kinds[usize::from(transit.kind)].name
    }

    pub(super) fn requests(&self) -> impl Iterator<Item = &RequestRecord> {
        issued_requests(&*self.world)
    }

    pub(super) fn answered(&self) -> u64 {
        self.requests()
            .filter(|request| request.response.is_some())
            .count() as u64
    }

    pub(super) fn failed(&self) -> u64 {
        self.requests()
            .filter(|request| request.failed.is_some())
            .count() as u64
    }

    pub(super) fn latencies(&self) -> impl Iterator<Item = Span> {
        (self.requests()).filter_map(|request| Some(request.response?.0.since(request.at)))
    }

    /// Returns how much later a request ends than in the run without faults. A request that is not
    /// made in that run is measured against the last request that is.
    pub(super) fn delay(&self, request: &RequestRecord) -> Option<Span> {
        let latency = |request: &RequestRecord| Some(request.end()?.since(request.at).0);
        let own = (self.baseline().requests()).filter(|usual| {
            usual.op.client == request.op.client && usual.op.number <= request.op.number
        });
        let usual = own.filter_map(latency).last()?;
        Some(Span(latency(request)?.saturating_sub(usual)))
    }

    pub(super) fn is_honest(&self, node: NodeId) -> bool {
        self.world.node_status(node).honest
    }

    pub(super) fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.scenario().total_nodes()).map(NodeId)
    }

    pub(super) fn voters(&self) -> Vec<NodeId> {
        self.scenario().membership.nodes_of(0).map(NodeId).collect()
    }

    pub(super) fn traitors(&self) -> u64 {
        self.voters()
            .into_iter()
            .filter(|node| !self.is_honest(*node))
            .count() as u64
    }

    /// Returns the titles of the violated properties.
    pub(super) fn violated(&self) -> Vec<String> {
        let broken = self
            .world
            .properties()
            .iter()
            .filter(|status| !status.witnesses.is_empty());
        Vec::from_iter(
            broken.map(|status| self.scenario().spec.property_title(status.promise.name)),
        )
    }

    /// Returns whether the run has done its work. For a run without requests, this means that the
    /// stage reports no stall and everything has ended.
    pub(super) fn is_done(&self) -> bool {
        let scenario = self.scenario();
        let each = scenario.workload.number("requests").unwrap_or(0) as usize;
        // A steady load goes on until the time limit.
        let is_steady = each >= 100;
        let is_due = |request: &&RequestRecord| {
            !is_steady || self.world.now().since(request.at) > Span::from_ms(2000)
        };
        let mut open = self
            .requests()
            .filter(|request| request.end().is_none())
            .filter(is_due);
        let mut clients = (scenario.servers()..scenario.total_nodes()).map(NodeId);
        let mut liveness = (self.world.properties().iter())
            .filter(|status| ["progress", "termination"].contains(&status.promise.name));
        liveness.all(|status| status.witnesses.is_empty())
            && open.all(|request| {
                !self.is_honest(request.op.client)
                    || is_steady && !self.world.node_status(request.op.client).up
            })
            && clients.all(|client| {
                is_steady || !self.is_honest(client) || self.world.request_count(client) >= each
            })
            && (scenario.clients() > 0 || self.world.visuals().headline().alert.is_none())
    }

    /// Returns the state at the start, and after each instant at which a fault began or ended.
    pub(super) fn states(&self) -> &[State] {
        self.states.get_or_init(|| {
            let changes = self.events().iter().filter(|event| {
                use EventKind::{ActionEnded, ActionStarted, RandomCrash, Repaired};
                matches!(
                    event.kind,
                    ActionStarted(_) | ActionEnded(_) | RandomCrash | Repaired
                )
            });
            let mut instants = Vec::from_iter(
                [Time::ZERO]
                    .into_iter()
                    .chain(changes.map(|event| event.at)),
            );
            instants.dedup();
            let mut world = open(self.scenario());
            Vec::from_iter(instants.into_iter().map(|at| {
                world.run_until(at, u64::MAX);
                State::of(&*world)
            }))
        })
    }

    pub(super) fn state(&self, at: Time) -> &State {
        let mut earlier = self.states().iter().rev();
        earlier
            .find(|state| state.at <= at)
            .unwrap_or(&self.states()[0])
    }

    /// Returns whether a node has a timer that was set by an instant, and has not ended before that
    /// instant.
    pub(super) fn has_timer(&self, node: NodeId, at: Time) -> bool {
        let mut running = Vec::new();
        for event in self.during(..=at).filter(|event| event.node == node) {
            match event.kind {
                EventKind::TimerSet { timer, .. } => running.push(timer),
                EventKind::TimerCancelled { timer } | EventKind::TimerFired { timer } => {
                    running.retain(|other| *other != timer);
                }
                _ => {}
            }
        }
        !running.is_empty() && self.state(at).nodes[node.index()].up
    }
}
