//! Tests programs that use the modules of Node.js in a whole cluster.

use quorumscope_own::errors;
use quorumscope_testkit::assertions::sent;
use quorumscope_testkit::{broken, read, run};
use serde_json::json;

const IDS: &str = "const node = require('quorumscope');
const [assert, EventEmitter, fs, util] = ['assert', 'events', 'fs', 'util'].map((it) => require(it));
const { createHash, randomUUID } = require('crypto');
setTimeout(() => new AbortController().abort(), 100).unref();
node.on('generate', (msg) => {
  const id = createHash('sha256').update(new TextEncoder().encode(randomUUID())).digest('hex');
  node.reply(msg, structuredClone({ id }));
});";

#[test]
fn all_polyfills_fit_the_smallest_limits_of_the_largest_cluster_with_restarts() {
    let script = (0..25).flat_map(|node| {
        [("crash", 300), ("restart", 301)]
            .map(|(action, at_ms)| json!({ "at_ms": at_ms, "do": action, "node": node }))
    });
    let world = run(&read(&json!({
        "protocol": "own", "code": IDS, "cast": { "servers": 25, "clients": 25 },
        "settings": { "step_limit": 1, "memory_mb": 4 }, "workload": { "type": "unique-ids" },
        "until_ms": 4000, "script": script.collect::<Vec<_>>(),
    })));
    assert_eq!(errors(&*world), []);
    assert!(broken(&*world).is_empty());
    // Each client makes five requests, and the crash loses at most one.
    assert!(sent(&*world, "generate_ok") >= 100);
}
