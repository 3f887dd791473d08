//! Compares the rings of votes on the stage with the trace, after every step of every preset.
//!
//! A ring must be closed exactly when its node has had that quorum or certificate, in that view and
//! since its last restart. The trace shows most quorums directly. It does not show the votes and
//! certificates that travel inside another message, so after such a message either state is
//! allowed.

use quorumscope_engine::drawing::stage::{Ring, Rings};
use quorumscope_engine::model::protocol::{Claim, Label, NodeId};
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::{Event, EventKind, Transit};
use quorumscope_engine::world::{World, open};
use quorumscope_testkit::read;
use quorumscope_tests::systems;
use serde_json::json;
use std::collections::BTreeSet;

/// A run is followed for this many steps.
const MAX_STEPS: usize = 1_500;

/// What the trace has shown of one node since its last restart.
#[derive(Clone, Default)]
struct Evidence {
    crashes: u32,
    received: Vec<(&'static str, Transit)>,
    sent: Vec<(&'static str, Label)>,
    reached: Vec<(&'static str, Label)>,
    applied: Vec<u64>,
    entered: Vec<u32>,
    answered: Vec<u64>,
}

impl Evidence {
    fn add(&mut self, event: &Event, world: &dyn World) {
        let name = |kind: u8| world.kinds()[usize::from(kind)].name;
        match &event.kind {
            EventKind::Delivered(transit) => self.received.push((name(transit.kind), *transit)),
            EventKind::Sent { kind, label, .. } => self.sent.push((name(*kind), *label)),
            EventKind::Claimed(Claim::Reached { stage, label, .. }) => {
                let stage = world.scenario().spec.stages[usize::from(*stage)].name;
                self.reached.push((stage, *label));
            }
            EventKind::Claimed(Claim::Applied { label, .. }) => self.applied.push(label.sequence),
            EventKind::Claimed(Claim::Entered { round, .. }) => self.entered.push(*round),
            EventKind::Claimed(Claim::Answered { op, .. }) => self.answered.push(op.number.into()),
            _ => {}
        }
    }

    /// Returns the different nodes from which a matching message has arrived.
    fn senders(&self, kind: &str, matches: impl Fn(&Transit) -> bool) -> BTreeSet<NodeId> {
        let received = self.received.iter();
        let matching = received.filter(|(name, transit)| *name == kind && matches(transit));
        matching.map(|(_, transit)| transit.from).collect()
    }

    fn has_received(&self, kinds: &[&str], matches: impl Fn(&Transit) -> bool) -> bool {
        kinds
            .iter()
            .any(|kind| !self.senders(kind, &matches).is_empty())
    }

    /// Returns whether a ring is closed, or `None` if the trace cannot tell.
    fn expects(&self, system: &str, rings: &Rings, index: usize) -> Option<bool> {
        let ring = &rings.rounds[index];
        let label = ring.label;
        match (system, ring.kind.name) {
            (_, "reply") => Some(self.answered.contains(&label.sequence)),
            ("pbft", "prepare") => Some(self.reached.contains(&("prepared", label))),
            ("pbft", "commit") => Some(self.reached.contains(&("committed", label))),
            ("pbft", "view-change") => self.has_view_changes(ring),
            ("tendermint", "prevote" | "precommit") => self.has_votes(ring),
            ("hotstuff", "timeout") => Some(self.entered.contains(&label.view)),
            ("hotstuff", "vote") => self.has_chained_certificate(label.sequence),
            ("hotstuff", _) => self.has_certificate(rings, index),
            ("raft", _) => self.has_majority(rings, index),
            ("paxos", _) | ("commit", "precommit-ack" | "state-report") => {
                Some(self.has_replies(ring))
            }
            ("commit", "vote-yes") => Some(self.has_every_vote()),
            ("vote", _) => self.has_finished_phase(ring),
            ("generals", _) => Some(false),
            (system, kind) => panic!("no rule tells when {system}'s ring of {kind} closes"),
        }
    }

    /// In Raft, a majority of votes elects a leader, and a majority of copies commits an entry. A
    /// majority of pre-votes starts the election, so that ring is never seen closed.
    fn has_majority(&self, rings: &Rings, index: usize) -> Option<bool> {
        let ring = &rings.rounds[index];
        let has_effect = match ring.kind.name {
            "vote" => self.entered.contains(&ring.label.view),
            "appended" => self.applied.contains(&ring.label.sequence),
            _ => false,
        };
        // During joint consensus, one of the two majorities has no effect by itself.
        let is_other_open = |other: &Ring| other.kind == ring.kind && !other.is_closed;
        let is_half = ring.is_closed && rings.rounds.iter().any(is_other_open);
        (has_effect || !is_half).then_some(has_effect)
    }

    /// Returns whether as many nodes have sent the reply that a ring counts as it has slots.
    fn has_replies(&self, ring: &Ring) -> bool {
        // The reports of three-phase commit differ in their digests, and all of them count.
        let is_matching =
            |transit: &Transit| transit.label == ring.label || ring.label == Label::default();
        self.senders(ring.kind.name, is_matching).len() as u32 >= ring.needed
    }

    /// The coordinator of atomic commit goes on towards a commit only with every vote.
    fn has_every_vote(&self) -> bool {
        let mut sent = self.sent.iter();
        sent.any(|(kind, _)| ["commit", "precommit"].contains(kind))
    }

    /// A process of the vote counts its own message and those of others, whatever their values.
    fn has_finished_phase(&self, ring: &Ring) -> Option<bool> {
        let is_counted =
            |kind: &str, label: Label| ring.counts_kind(kind) && label.view == ring.label.view;
        let has_own = self
            .sent
            .iter()
            .any(|(kind, label)| is_counted(kind, *label));
        let received = self.received.iter();
        let others = received.filter(|(kind, transit)| is_counted(kind, transit.label));
        let others = BTreeSet::from_iter(others.map(|(_, transit)| transit.from));
        // A process keeps its tallies on disk, so they are older than its last restart.
        (self.crashes == 0).then_some(has_own && others.len() as u32 + 1 >= ring.needed)
    }

    fn has_view_changes(&self, ring: &Ring) -> Option<bool> {
        let view = ring.label.view;
        let others = self.senders("view-change", |transit| transit.label.view == view);
        // A replica drops an invalid VIEW-CHANGE, and keeps only the highest of each sender.
        let is_doubtful = |transit: &Transit| transit.forged || transit.label.view > view;
        let has_quorum = others.len() as u32 + 1 >= ring.needed;
        (!has_quorum || !self.has_received(&["view-change"], is_doubtful)).then_some(has_quorum)
    }

    fn has_votes(&self, ring: &Ring) -> Option<bool> {
        let others = self.senders(ring.kind.name, |transit| transit.label == ring.label);
        let own = self.sent.contains(&(ring.kind.name, ring.label));
        let has_quorum = others.len() as u32 + u32::from(own) >= ring.needed;
        let is_of_height = |transit: &Transit| transit.label.sequence == ring.label.sequence;
        let is_later =
            |transit: &Transit| is_of_height(transit) && transit.label.view > ring.label.view;
        let may_hold_more = self.crashes > 0
            || self.has_received(&["gossip", "decision"], |_| true)
            || self.has_received(&["proposal"], is_later);
        (has_quorum || !may_hold_more).then_some(has_quorum)
    }

    /// In basic HotStuff, the leader's next message carries the certificate of a phase.
    fn has_certificate(&self, rings: &Rings, index: usize) -> Option<bool> {
        let label = rings.rounds[index].label;
        let next = rings.rounds.get(index + 1);
        let carrier = next.map_or("decide", |ring| ring.kind.name.trim_end_matches("-vote"));
        let formed = self
            .reached
            .iter()
            .filter(|own| **own == ("certified", label));
        let has_it = formed.count() > index
            || self.has_received(&[carrier], |transit| {
                transit.label == label && !transit.forged
            });
        let is_later = |transit: &Transit| transit.label.view > label.view || transit.forged;
        let may_have_it = self.has_received(&["prepare", "new-view", "timeout", carrier], is_later);
        (has_it || !may_have_it).then_some(has_it)
    }

    /// In chained HotStuff, the proposal at the next height carries a block's certificate.
    fn has_chained_certificate(&self, height: u64) -> Option<bool> {
        let mut reached = self.reached.iter();
        let has_it = reached
            .any(|(stage, label)| *stage == "certified" && label.sequence >= height)
            || self.has_received(&["proposal"], |transit| transit.label.sequence > height);
        // After a timeout or a lie, the tree of blocks may have several branches.
        let is_irregular = self.crashes > 0 && has_it
            || self.has_received(&["timeout", "new-view", "decide"], |_| true);
        (!is_irregular).then_some(has_it)
    }
}

/// How many rings were found open and closed as the trace demands, and how many it could not judge.
#[derive(Debug, Default)]
struct Counts {
    open: usize,
    closed: usize,
    undecided: usize,
}

/// Follows a run, and returns its first ring that contradicts the trace.
fn first_wrong_ring(scenario: &Scenario, counts: &mut Counts) -> Option<String> {
    let mut world = open(scenario);
    world.record(true);
    let mut evidence = vec![Evidence::default(); world.nodes()];
    let mut read = 0;
    for _ in 0..MAX_STEPS {
        if !world.step() {
            break;
        }
        for (node, own) in (0..).map(NodeId).zip(&mut evidence) {
            let crashes = world.node_status(node).crashes;
            if crashes != own.crashes {
                *own = Evidence {
                    crashes,
                    ..Evidence::default()
                };
            }
        }
        let mut active = BTreeSet::new();
        for event in &world.event_log().events[read..] {
            if let Some(own) = evidence.get_mut(event.node.index()) {
                own.add(event, &*world);
                active.insert(event.node);
            }
        }
        read = world.event_log().events.len();
        let has_traitor =
            (0..world.nodes() as u16).any(|node| !world.node_status(NodeId(node)).honest);
        for node in active {
            let status = world.node_status(node);
            if !status.up || !status.honest {
                continue;
            }
            let rings = world.visuals().rings(node, None);
            for (index, ring) in rings.rounds.iter().enumerate() {
                let expected = evidence[node.index()].expects(scenario.spec.name, &rings, index);
                // A traitor's proposal may carry the certificate of another branch.
                let may_be_elsewhere = has_traitor && ring.kind.title == "VOTE" && !ring.is_closed;
                match expected.filter(|_| !may_be_elsewhere) {
                    None => counts.undecided += 1,
                    Some(true) if ring.is_closed => counts.closed += 1,
                    Some(false) if !ring.is_closed && ring.held <= ring.needed => counts.open += 1,
                    Some(_) => {
                        let count = ring.count().full;
                        let label = ring.label;
                        return Some(format!(
                            "node {node} at {}: {count}, {label:?}",
                            world.now()
                        ));
                    }
                }
            }
        }
    }
    None
}

/// Returns runs in which a server restarts at each phase of the first request.
fn restarts(system: &str) -> impl Iterator<Item = (String, Scenario)> {
    (50..400).step_by(40).map(move |at_ms| {
        let script = json!([{ "at_ms": at_ms, "do": "restart", "node": 2 }]);
        let latency = json!({ "model": "constant", "ms": 40 });
        let document = json!({ "protocol": system, "latency": latency, "script": script });
        (format!("{system}, restart at {at_ms} ms"), read(&document))
    })
}

#[test]
fn a_ring_is_closed_exactly_when_its_node_has_had_the_quorum() {
    let mut wrong = Vec::new();
    let mut with_rings = 0;
    for spec in systems() {
        if open(&Scenario::of(spec)).visuals().ring_kinds().is_empty() {
            continue;
        }
        with_rings += 1;
        let presets = registry::system(spec.name).presets().iter();
        let presets = presets.map(|preset| (preset.name.to_owned(), preset.scenario()));
        let mut counts = Counts::default();
        for (name, scenario) in presets.chain(restarts(spec.name)) {
            let found = first_wrong_ring(&scenario, &mut counts);
            wrong.extend(found.map(|ring| format!("{name}: {ring}")));
        }
        let decided = counts.open + counts.closed;
        // A run without clients makes a single decision, in few steps.
        let start = open(&Scenario::of(spec));
        let has_clients = start.scenario().membership.clients() > 0;
        let least = if has_clients { 500 } else { 50 };
        let never_closes = start
            .visuals()
            .rings(NodeId(1), None)
            .rounds
            .iter()
            .any(|ring| !ring.has_quorum);
        let is_telling = counts.open > least
            && (counts.closed > least || never_closes)
            && counts.undecided < decided;
        assert!(is_telling, "{}: {counts:?}", spec.name);
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    assert!(with_rings >= 3);
}

#[test]
fn a_closed_ring_stays_closed_until_the_next_request() {
    for spec in systems() {
        let scenario = Scenario::of(spec);
        if scenario.membership.clients() == 0 || open(&scenario).visuals().ring_kinds().is_empty() {
            continue;
        }
        // The tenth request is followed by a checkpoint, which discards its votes.
        let document = json!({ "protocol": spec.name, "workload": { "requests": 10 } });
        let mut world = open(&read(&document));
        world.record(true);
        while world.step() {}
        for node in (0..world.nodes() as u16).map(NodeId) {
            let rings = world.visuals().rings(node, None);
            let is_closed = rings.rounds.iter().all(|ring| ring.is_closed);
            let is_final = rings.value.level >= 1.0;
            let has_rings = !rings.rounds.is_empty();
            let shows_last_request = if spec.numbers_requests {
                is_final && has_rings && rings.value.text.full == "m10"
            } else if node.0 < scenario.servers() {
                // Where the leader alone counts, its followers have no rings.
                is_final && has_rings == world.summary(node).leads
            } else {
                has_rings && rings.slot == 10
            };
            assert!(is_closed && shows_last_request, "{}: {rings:?}", spec.name);
        }
    }
}
