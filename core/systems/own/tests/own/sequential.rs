//! `seq-kv` is sequentially consistent: a search finds an order that explains every history.

use super::document;
use proptest::prelude::*;
use quorumscope_testkit::inspect::state;
use quorumscope_testkit::{read, run};
use serde_json::Value;
use std::collections::BTreeSet;

/// Each server makes twelve random requests to `SERVICE`, one after the other.
const PROGRAM: &str = "const node = require('quorumscope'), history = [];
    const below = (bound) => Math.floor(Math.random() * bound);
    (async () => {
      while (history.length < 12) {
        const type = ['read', 'read', 'write', 'cas'][below(4)];
        const body = { type, key: below(2), value: below(4), from: below(4), to: below(4), create_if_not_exists: !below(2) };
        const { value, code } = await node.rpc('SERVICE', body).catch((error) => error);
        history.push({ ...body, got: value, code });
      }
      node.disk.set('history', history);
    })();";

/// The values of the two keys.
type State = [Option<u64>; 2];

/// The state after an operation, if an ordinary store in this state gives the recorded reply.
fn apply(mut state: State, operation: &Value) -> Option<State> {
    let number = |name: &str| operation[name].as_u64();
    let value = &mut state[number("key")? as usize];
    let mut got = None;
    let mut code = None;
    match (operation["type"].as_str()?, *value) {
        ("write", _) => *value = number("value"),
        ("cas", None) if operation["create_if_not_exists"] == true => *value = number("to"),
        (_, None) => code = Some(20),
        ("read", found) => got = found,
        (_, found) if found == number("from") => *value = number("to"),
        _ => code = Some(22),
    }
    ((got, code) == (number("got"), number("code"))).then_some(state)
}

/// Whether some interleaving of the servers' histories with this service is legal.
fn is_sequential(service: &str, seed: u64) -> bool {
    let mut document = document("echo", &PROGRAM.replace("SERVICE", service), 900, &[]);
    document["seed"] = seed.into();
    let world = run(&read(&document));
    let histories = [0, 1, 2].map(|node| state(&*world, node)["disk"]["history"].clone());
    assert!(histories.iter().all(|history| history[11].is_object()));
    let mut open = vec![([0; 3], [None; 2])];
    let mut seen = BTreeSet::new();
    while let Some((positions, state)) = open.pop() {
        if positions == [12; 3] {
            return true;
        }
        for (server, history) in histories.iter().enumerate() {
            let mut next = positions;
            next[server] += 1;
            let after = apply(state, &history[positions[server]]).map(|state| (next, state));
            open.extend(after.filter(|successor| seen.insert(*successor)));
        }
    }
    false
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    #[ignore = "slow tier"]
    fn every_history_of_seq_kv_has_a_legal_order(seed in 0..1_000_000_u64) {
        prop_assert!(is_sequential("seq-kv", seed));
    }
}

#[test]
fn some_history_of_lww_kv_has_none() {
    assert!(!(0..10).all(|seed| is_sequential("lww-kv", seed)));
}
