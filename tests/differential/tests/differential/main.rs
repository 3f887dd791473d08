//! Differential test against TiKV's `raft` crate: after every step, both implementations have the
//! same leaders, terms, votes, logs and commit indexes.
//!
//! Our run supplies the schedule: election timeouts, crashes and restarts, who sends to whom, each
//! AppendEntries' previous index and length, and deliveries. The crate computes its own message
//! contents and state changes.
//!
//! PreVote and CheckQuorum are off in both, and both begin a term with a no-op entry.
//!
//! `PROPTEST_CASES=10000 cargo test -p quorumscope-differential` tries more schedules.

#![cfg(not(all(target_os = "macos", target_arch = "aarch64")))]

mod reference;

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::test_runner::{Config, RngAlgorithm, TestError, TestRng, TestRunner};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::{Event, EventKind, MessageId, Recipients};
use quorumscope_engine::world::{World, open};
use quorumscope_systems::raft::flaw;
use quorumscope_tests::{read, replicas};
use raft::eraftpb::Message;
use reference::{Reference, State};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The servers of the `raft` crate, and their sent messages.
struct Cluster {
    servers: Vec<Reference>,
    /// Each message, and whether it is pipelined.
    sent: BTreeMap<(MessageId, NodeId), (Message, bool)>,
    /// The pipelined messages that await their predecessors at each server.
    held: Vec<Vec<Message>>,
}

impl Cluster {
    fn new(servers: u16) -> Self {
        let server = |server| Reference::new(NodeId(server), servers);
        Self {
            servers: (0..servers).map(server).collect(),
            sent: BTreeMap::new(),
            held: vec![Vec::new(); servers.into()],
        }
    }

    /// Applies a timeout, delivery or restart from our run to the crate's server.
    fn replay(&mut self, event: &Event, responds: bool, world: &dyn World) {
        match &event.kind {
            EventKind::TimerFired { timer: "election" } => {
                self.servers[event.node.index()].campaign();
            }
            EventKind::Delivered(transit) => {
                if let Some((message, is_pipelined)) = self.sent.get(&(transit.message, transit.to))
                {
                    let to = transit.to.index();
                    self.servers[to].deliver(message, *is_pipelined, &mut self.held[to], responds);
                }
            }
            EventKind::ActionStarted(index) => {
                let action = &world.scenario().script[*index as usize];
                if let ("restart", Some(node)) = (action.fault.name, action.args.node("node")) {
                    self.servers[node.index()].restart();
                    self.held[node.index()].clear();
                }
            }
            _ => {}
        }
    }

    /// Records the crate's equivalent of a message that we sent; fails if it sends none.
    fn send(&mut self, event: &Event, world: &dyn World) -> Result<(), String> {
        let EventKind::Sent {
            message,
            kind,
            to,
            label,
            ..
        } = &event.kind
        else {
            return Ok(());
        };
        let from = event.node;
        let kind = world.kinds()[usize::from(*kind)].name;
        let contents = world.contents(*message).unwrap_or_default();
        let before = contents["before_index"].as_u64().unwrap_or(0);
        for to in replicas(world).filter(|node| reaches(to, *node, from)) {
            let equivalent = match kind {
                "request" => contents["operation"].as_str().map(reference::request),
                "append" => {
                    self.servers[from.index()].append_entries(to, before, label.sequence - before)
                }
                "heartbeat" => self.servers[from.index()].append_entries(to, before, 0),
                _ => self.servers[from.index()].take_message(to),
            };
            let silent = || format!("{}: only ours sends {kind} from {from} to {to}", event.at);
            let equivalent = equivalent.ok_or_else(silent)?;
            self.sent
                .insert((*message, to), (equivalent, contents["pipelined"] == true));
        }
        Ok(())
    }
}

/// Returns whether a server is among the recipients of a message.
fn reaches(to: &Recipients, server: NodeId, from: NodeId) -> bool {
    match to {
        Recipients::One(node) => *node == server,
        Recipients::These(nodes) => nodes.contains(&server),
        Recipients::Role { .. } => server != from,
    }
}

/// Returns the state of one of our servers.
fn state(world: &dyn World, server: NodeId) -> State {
    let details = world.details(server);
    let log = details.log.iter();
    State {
        term: details.summary.round.into(),
        vote: details.fact("voted for").unwrap_or_default().into(),
        is_leader: details.summary.leads,
        commit: details.summary.done,
        log: log
            .map(|cell| (cell.round.into(), cell.value.clone().unwrap_or_default()))
            .collect(),
    }
}

/// Runs both implementations in lockstep, and reports the first difference.
fn compare(scenario: &Scenario) -> Result<(), String> {
    let mut world = open(scenario);
    world.record(true);
    let mut cluster = Cluster::new(scenario.servers());
    let mut seen = 0;
    while world.step() {
        let world = world.as_ref();
        let now = world.now();
        let events = &world.event_log().events[seen..];
        seen += events.len();
        let responds = events
            .iter()
            .any(|event| matches!(event.kind, EventKind::Sent { .. }));
        for event in events {
            cluster.replay(event, responds, world);
        }
        let took_part = |node: &NodeId| events.iter().any(|event| event.node == *node);
        for node in replicas(world).filter(|node| took_part(node) && world.node_status(*node).up) {
            let ours = state(world, node);
            let other = cluster.servers[node.index()].state();
            if ours != other {
                return Err(format!(
                    "{now}: server {node}\nours  {ours:?}\nother {other:?}"
                ));
            }
        }
        for event in events {
            cluster.send(event, world)?;
        }
        if let Some(node) = cluster
            .servers
            .iter()
            .position(Reference::has_unsent_messages)
        {
            return Err(format!(
                "{now}: only the other server {node} sends something"
            ));
        }
    }
    Ok(())
}

/// Generates a random fault of a server or of the network.
fn action(servers: u16) -> impl Strategy<Value = Value> {
    let one = move || 0..servers;
    let two = move || (one(), 1..servers).prop_map(move |(a, away)| (a, (a + away) % servers));
    let part = move |(a, b)| {
        let rest: Vec<u16> = one().filter(|node| ![a, b].contains(node)).collect();
        json!({ "do": "partition", "groups": [[a, b], rest] })
    };
    let instant_faults = prop_oneof![
        6 => one().prop_map(|node| json!({ "do": "time-out", "node": node })),
        2 => one().prop_map(|node| json!({ "do": "crash", "node": node })),
        3 => one().prop_map(|node| json!({ "do": "restart", "node": node })),
    ];
    let lasting_faults = prop_oneof![
        3 => (two(), any::<bool>()).prop_map(|((from, to), both)| json!({ "do": "cut", "from": from, "to": to, "both": both })),
        2 => two().prop_map(part),
        2 => (1..=1000).prop_map(|share| json!({ "do": "omit", "per_mille": share })),
        1 => Just(json!({ "do": "reorder", "spread_ms": 100 })),
        1 => Just(json!({ "do": "duplicate", "within_ms": 100 })),
    ];
    let lasting_faults =
        (lasting_faults, 1..1000u32).prop_map(|(action, lasts)| (action, Some(lasts)));
    let what = prop_oneof![
        instant_faults.prop_map(|action| (action, None)),
        lasting_faults
    ];
    (what, 0..2000u32).prop_map(|((mut action, lasts), at)| {
        action["at_ms"] = at.into();
        if let Some(lasts) = lasts {
            action["until_ms"] = (at + lasts).into();
        }
        action
    })
}

/// Generates a scenario with three or five servers and random faults.
fn schedules() -> impl Strategy<Value = Scenario> {
    let servers = prop_oneof![Just(3), Just(5)];
    let script = servers.prop_flat_map(|servers| (Just(servers), vec(action(servers), 0..12)));
    let parts = (any::<u32>(), any::<bool>(), any::<bool>(), script);
    parts.prop_map(|(seed, by_term, tell_commits, (servers, script))| {
        // Large requests are pipelined.
        let request_bytes = [0, 0, 100, 2000][seed as usize % 4];
        read(
            &json!({ "protocol": "raft", "nodes": servers, "clients": 2, "seed": seed, "until_ms": 3000,
            "latency": { "model": "uniform", "min_ms": 2, "max_ms": 30 },
            "workload": { "requests": 8, "gap_ms": 100, "request_bytes": request_bytes },
            "settings": { "election_min_ms": 100, "election_max_ms": 200, "heartbeat_ms": 50,
                "client_timeout_ms": 200, "by_term": by_term, "tell_commits": tell_commits },
            "script": script }),
        )
    })
}

/// Runs random schedules, optionally with a planted bug in our Raft, and describes a difference if
/// one is found.
fn difference(flaw: Option<&'static str>) -> Option<String> {
    let config = Config {
        failure_persistence: None,
        // Differences caused by a planted bug are expected, so they need no shrinking.
        max_shrink_iters: if flaw.is_some() { 0 } else { 1000 },
        ..Config::default()
    };
    let rng = TestRng::deterministic_rng(RngAlgorithm::ChaCha);
    let outcome = TestRunner::new_with_rng(config, rng).run(&schedules(), |mut scenario| {
        scenario.flaw = flaw;
        compare(&scenario).map_err(TestCaseError::fail)
    });
    match outcome {
        Ok(()) => None,
        Err(TestError::Fail(why, scenario)) => Some(format!("{why}\n{}", scenario.canonical())),
        Err(TestError::Abort(why)) => panic!("{why}"),
    }
}

#[test]
fn both_have_the_same_leaders_logs_and_commit_indexes() {
    if let Some(difference) = difference(None) {
        panic!("{difference}");
    }
}

/// Bugs in features that this test does not compare: reads, snapshots, membership changes and
/// command execution.
const NOT_COMPARED: &[&str] = &[
    flaw::READS_AT_ONCE,
    flaw::OLD_SNAPSHOT,
    flaw::CHANGES_EARLY,
    flaw::CHANGES_AT_ONCE,
    flaw::RUNS_AGAIN,
];

#[test]
fn every_other_planted_bug_causes_a_difference() {
    for bug in flaw::ALL.iter().filter(|name| !NOT_COMPARED.contains(name)) {
        assert!(difference(Some(bug)).is_some(), "{bug}");
    }
}
