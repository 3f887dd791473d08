//! Runs the same workload on our Raft and on the `raft` crate.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::open;
use raft::eraftpb::Message;
use raft::storage::MemStorage;
use raft::{Config, RawNode};
use slog::{Discard, Logger, o};
use std::collections::VecDeque;
use std::time::Instant;

const SERVERS: u64 = 5;
const REQUESTS: u64 = 10_000;
const ROUNDS: usize = 61;

/// Serves sequential requests, and returns the number of messages sent.
fn ours() -> u64 {
    let text = format!(
        r#"{{"protocol":"raft","nodes":{SERVERS},"until_ms":1000000000,"latency":{{"model":"constant","ms":20}},
            "workload":{{"requests":{REQUESTS},"gap_ms":0}},"settings":{{"tell_commits":true}}}}"#
    );
    let scenario = Scenario::parse(&text).expect("a valid scenario");
    let mut world = open(&scenario);
    while world.summary(NodeId(scenario.servers())).done < REQUESTS {
        world.run_until(Time::NEVER, 1 << 12);
    }
    world.stats().total_sent()
}

/// Persists a node's pending state and queues its outgoing messages.
fn handle_ready(node: &mut RawNode<MemStorage>, outbox: &mut VecDeque<Message>) {
    if !node.has_ready() {
        return;
    }
    let mut ready = node.ready();
    outbox.extend(ready.take_messages());
    let disk = node.store().clone();
    disk.wl().append(ready.entries()).expect("no gap");
    if let Some(state) = ready.hs() {
        disk.wl().set_hardstate(state.clone());
    }
    outbox.extend(ready.take_persisted_messages());
    outbox.extend(node.advance(ready).take_messages());
    node.advance_apply();
}

/// Runs the workload on the `raft` crate, without simulated time, network or clients.
fn theirs() -> u64 {
    let server = |id| {
        let disk = MemStorage::new_with_conf_state(((1..=SERVERS).collect::<Vec<_>>(), vec![]));
        RawNode::new(&Config::new(id), disk, &Logger::root(Discard, o!())).expect("a server")
    };
    let mut servers: Vec<_> = (1..=SERVERS).map(server).collect();
    let mut outbox = VecDeque::new();
    let mut sent = 0;
    servers[0].campaign().expect("it may always stand");
    for request in 0..=REQUESTS {
        if request > 0 {
            let command = request.to_le_bytes().to_vec();
            servers[0].propose(vec![], command).expect("it leads");
        }
        handle_ready(&mut servers[0], &mut outbox);
        while let Some(message) = outbox.pop_front() {
            sent += 1;
            let to = &mut servers[message.to as usize - 1];
            to.step(message).expect("a message of a server");
            handle_ready(to, &mut outbox);
        }
    }
    sent
}

/// Times a run, and returns its throughput in millions of messages per second.
fn rate(run: fn() -> u64) -> f64 {
    let began = Instant::now();
    run() as f64 / began.elapsed().as_secs_f64() / 1e6
}

/// Compares the two implementations. They run alternately, so that changes in machine speed affect
/// both alike.
pub(crate) fn compare() {
    let rounds = [(); ROUNDS].map(|()| (rate(ours), rate(theirs)));
    for (name, mut all) in [
        (
            "ours, million messages a second",
            rounds.map(|round| round.0),
        ),
        ("the crate's", rounds.map(|round| round.1)),
        (
            "ours in parts of the crate's",
            rounds.map(|round| round.0 / round.1),
        ),
    ] {
        all.sort_by(f64::total_cmp);
        let [low, median, high] = [1, 2, 3].map(|quarter| all[ROUNDS * quarter / 4]);
        println!("{name:<32} median {median:.2}, quartiles {low:.2} and {high:.2}");
    }
}
