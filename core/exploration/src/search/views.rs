//! Generates a random schedule view by view: who misses the leader, whose votes are lost, and what
//! fails next.
//!
//! A lock matters only if a view ends with a quorum that few servers have seen, and some bugs need
//! two such views in a row. Faults at random events rarely achieve that. Choosing the faults by
//! view follows Bano et al., *Twins: BFT Systems Made Robust*, OPODIS 2021.
//!
//! Each run shows when the next view starts, and who leads it. Runs are deterministic, so a later
//! run with the same earlier faults reaches that view too, and can add faults to it.

use super::rng::TrialRng;
use super::{FaultClass, FaultModel};
use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::protocol::Claim;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::World;
use serde_json::{Value, json};

/// The maximum number of views in one schedule.
const MAX_VIEWS: usize = 3;
/// The number of clients. Two clients give two leaders different requests to propose.
const CLIENTS: u16 = 2;

/// The start of a view.
#[derive(Clone, Debug, Default)]
pub(super) struct View {
    number: u32,
    pub(super) at_ms: u64,
    pub(super) leader: u16,
    /// The faults of the earlier views.
    script: Vec<Value>,
}

impl View {
    /// Returns the first view of a run that is later than this one, with an empty script.
    pub(super) fn next_in(&self, world: &dyn World) -> Option<Self> {
        let mut events = world.event_log().events.iter();
        events.find_map(|event| match event.kind {
            EventKind::Claimed(Claim::Entered { round, leader }) if round > self.number => {
                Some(Self {
                    number: round,
                    at_ms: event.at.0 / 1000,
                    leader: leader?.0,
                    script: Vec::new(),
                })
            }
            _ => None,
        })
    }
}

/// Returns the document of a scenario with two competing requests and a constant latency. Returns
/// `None` unless its links may fail.
pub(super) fn contest(given: &Scenario, faults: &FaultModel) -> Option<Value> {
    let is_applicable = given.servers() > 1
        && faults.limit(FaultClass::Partitions) > 0
        && !matches!(given.latency, Latency::Regions(_));
    is_applicable.then(|| {
        // The constant latency is a third of the given worst case, converted from microseconds to
        // milliseconds.
        let hop_ms = given.latency.p999().0.div_ceil(3000).max(1);
        let mut document = given.canonical();
        document["latency"] = json!({ "model": "constant", "ms": hop_ms });
        document["workload"] = json!({ "requests": 1 });
        document["clients"] = CLIENTS.into();
        document["script"] = json!([]);
        document
    })
}

/// Picks a random Byzantine behaviour of servers that needs no argument.
pub(super) fn any_behaviour(given: &Scenario, rng: &mut TrialRng) -> Option<&'static str> {
    let eligible = given.spec.behaviours.iter().filter(|behaviour| {
        behaviour.by != NodeFilter::Requesting
            && behaviour.name != "puppet"
            && !behaviour.parameters.iter().any(Parameter::is_required)
    });
    rng.pick(&Vec::from_iter(eligible.map(|behaviour| behaviour.name)))
}

/// How the first request is ordered without faults.
#[derive(Debug)]
pub(super) struct NormalCase {
    /// The kinds of message between servers.
    pub(super) kinds: Vec<&'static str>,
    /// The time until the request is answered, in milliseconds.
    span: u64,
}

impl NormalCase {
    pub(super) fn of(world: &dyn World) -> Option<Self> {
        let scenario = world.scenario();
        let mut kinds = Vec::new();
        let is_server = |node| !scenario.membership.is_client(node);
        for event in &world.event_log().events {
            match event.kind {
                EventKind::Delivered(transit)
                    if is_server(transit.from) && is_server(event.node) =>
                {
                    let name = scenario.spec.kinds.get(usize::from(transit.kind))?.name;
                    kinds.extend(Some(name).filter(|name| !kinds.contains(name)));
                }
                EventKind::Claimed(Claim::Answered { .. }) => {
                    let span = event.at.0.div_ceil(1000);
                    return Some(Self { kinds, span });
                }
                _ => {}
            }
        }
        None
    }
}

/// The schedules of one trial.
#[derive(Debug)]
pub(super) struct Views {
    /// The scenario, without its script.
    document: Value,
    faults: FaultModel,
    /// What the first run, which has no faults, has shown.
    normal: Option<NormalCase>,
    /// The views that the runs so far have reached. Each follows faults in the view before it.
    reached: Vec<View>,
    /// The script of the last run, unless it has ended with a crash.
    last: Option<Vec<Value>>,
}

impl Views {
    /// Prepares the schedules for a scenario, if its system supports them and links may fail.
    pub(super) fn of(given: &Scenario, faults: FaultModel) -> Option<Self> {
        if !given.spec.view_schedules {
            return None;
        }
        Some(Self {
            document: contest(given, &faults)?,
            faults,
            normal: None,
            reached: vec![View::default()],
            last: None,
        })
    }

    /// Returns the scenario of the next run, which usually adds faults to the latest view that was
    /// reached. The caller must then pass that run to [`Self::observe`].
    pub(super) fn draw(&mut self, given: &Scenario, rng: &mut TrialRng) -> Option<Scenario> {
        // The first run has no faults, and shows the normal case.
        let Some(normal) = &self.normal else {
            return Scenario::from_value(&self.document).ok();
        };
        // Sometimes go back to an earlier view, to try other faults there.
        if rng.one_in(4) {
            self.reached.truncate(1 + rng.index(self.reached.len()));
        }
        let view = self.reached.last()?;
        let mut draft = Draft {
            rng,
            given,
            faults: &self.faults,
            view,
            end: view.at_ms + normal.span,
            script: view.script.clone(),
        };
        let witness = draft.hide_quorum(&normal.kinds);
        let can_continue = draft.add_sequel(witness);
        let mut document = self.document.clone();
        document["script"] = draft.script.clone().into();
        self.last = can_continue.then_some(draft.script);
        let scenario = Scenario::from_value(&document).ok();
        let scenario = scenario.filter(|scenario| self.faults.admits(scenario));
        if scenario.is_none() {
            self.last = None;
        }
        scenario
    }

    /// Notes the view that followed the faults of the last run, if they made their view fail.
    pub(super) fn observe(&mut self, world: &dyn World) {
        if self.normal.is_none() {
            self.normal = NormalCase::of(world);
        }
        let (Some(script), Some(failed)) = (self.last.take(), self.reached.last()) else {
            return;
        };
        if let Some(next) = failed
            .next_in(world)
            .filter(|_| self.reached.len() < MAX_VIEWS)
        {
            self.reached.push(View { script, ..next });
        }
    }
}

/// The faults of one view, while they are being chosen. Times are in milliseconds.
struct Draft<'a> {
    rng: &'a mut TrialRng,
    given: &'a Scenario,
    faults: &'a FaultModel,
    view: &'a View,
    /// When the view's messages have been sent, unless a timer expires first.
    end: u64,
    script: Vec<Value>,
}

impl Draft<'_> {
    /// Leaves a bare quorum in touch with the leader, and loses one kind of message of one member.
    /// That member alone completes the phase, and is returned.
    fn hide_quorum(&mut self, kinds: &[&str]) -> u16 {
        let leader = self.view.leader;
        let servers = self.given.servers();
        let spare = u32::from(servers).saturating_sub(self.given.votes().quorum) as usize;
        // In a later view, a lock can take the place of a lost proposal.
        let absent_count = if self.view.script.is_empty() || self.rng.one_in(3) {
            spare
        } else {
            0
        };
        let successors = Vec::from_iter((1..servers).map(|offset| (leader + offset) % servers));
        // Usually the absent servers are those that lead next.
        let absent = if self.rng.one_in(3) {
            self.rng.sample(successors, absent_count)
        } else {
            Vec::from_iter(successors.into_iter().take(absent_count))
        };
        for node in &absent {
            self.cut(json!({ "from": leader, "to": node }));
            if self.view.script.is_empty() {
                // If this server is the next leader, it then proposes the other client's request.
                self.script
                    .push(json!({ "do": "cut", "from": servers, "to": node, "until_ms": 1 }));
            }
        }
        let present = Vec::from_iter((0..servers).filter(|server| !absent.contains(server)));
        let random_server = self.rng.pick(&present).unwrap_or(leader);
        let witness = self.rng.choose([leader, random_server]);
        if let Some(kind) = self.rng.pick(kinds) {
            self.cut(json!({ "from": witness, "kinds": [kind] }));
        }
        witness
    }

    fn cut(&mut self, mut action: Value) {
        action["do"] = "cut".into();
        action["at_ms"] = self.view.at_ms.into();
        action["until_ms"] = self.end.into();
        self.script.push(action);
    }

    /// Adds a fault that follows the view, or none. `witness` is the server that has seen the
    /// quorum. Returns `false` if a server is down for good.
    fn add_sequel(&mut self, witness: u16) -> bool {
        let servers = self.given.servers();
        let at = self.end;
        let allows = |class| self.faults.limit(class) > 0;
        // Of the six equally likely cases, two add no fault.
        match self.rng.index(6) {
            0 => {
                // The isolation lasts for a quarter of the run, in milliseconds.
                let until = at + self.given.until.0.div_ceil(4000).max(1);
                self.script.push(
                    json!({ "at_ms": at, "do": "isolate", "node": witness, "until_ms": until }),
                );
            }
            1 if allows(FaultClass::Crashes) => {
                let count = 1 + self.rng.index(servers.into());
                let nodes = self.rng.sample((0..servers).collect(), count).into_iter();
                let restart = |node| json!({ "at_ms": at, "do": "restart", "node": node });
                self.script.extend(nodes.map(restart));
            }
            2 if allows(FaultClass::Crashes) => {
                let node = self.rng.index(servers.into());
                self.script
                    .push(json!({ "at_ms": at, "do": "crash", "node": node }));
                return false;
            }
            3 if allows(FaultClass::Byzantine) => self.corrupt_next_leader(),
            _ => {}
        }
        true
    }

    /// Makes the leader's successor Byzantine.
    fn corrupt_next_leader(&mut self) {
        let node = (self.view.leader + 1) % self.given.servers();
        if let Some(name) = any_behaviour(self.given, self.rng) {
            self.script.push(
                json!({ "at_ms": self.end, "do": "corrupt", "node": node, "behaviour": name }),
            );
        }
    }
}
