//! The state of the origin, each edge cache and each client, for reports.

use super::super::edge::Edge;
use super::super::lru::Entry;
use super::super::{Cache, Object};
use super::Run;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::{NodeId, Op};
use serde_json::Value;

pub(super) fn state(run: &Run<'_>, node: NodeId) -> Value {
    let condition = run.world.node_status(node);
    let now = run.now().0 as i64 + condition.ahead;
    match run.node(node) {
        Cache::Origin(origin) => {
            let entry = |(key, object): (&u32, &Object)| {
                let fields =
                    object!({ "key": key, "version": object.version, "write": write(*object) });
                with_value(run, *object, fields)
            };
            let entries: Vec<Value> = origin.disk.table.iter().map(entry).collect();
            let waiting = if condition.up {
                origin.waiting_puts()
            } else {
                0
            };
            object!({ "entries": entries, "waiting_puts": waiting, "served": origin.summary().done })
        }
        Cache::Edge(state) if condition.up => edge(run, state, now),
        // A crash loses the entries, which are in memory.
        Cache::Edge(state) => edge(run, &state.rebooted(), now),
        Cache::Client(client) => {
            let avoided = client.avoided.iter().filter(|(_, until)| *until > now);
            let avoided: Vec<u16> = avoided.map(|(edge, _)| edge.0).collect();
            object!({
                "succeeded": client.counters.answered,
                "failed": client.counters.failed,
                "outstanding": client.pending(),
                "failovers": client.counters.failovers,
                "avoided_edges": avoided,
            })
        }
    }
}

/// Returns the name of the PUT that wrote a version, or `None` for the initial value.
fn write(object: Object) -> Option<String> {
    let (client, number) = object.write;
    (number > 0).then(|| Op::plain(client, number, false).to_string())
}

/// Adds the value to an entry, if the script gave one.
fn with_value(run: &Run<'_>, object: Object, mut fields: Value) -> Value {
    if let Some(value) = super::scripted(run, object) {
        fields["value"] = value.into();
    }
    fields
}

/// Describes an edge cache's entries, fetches and counters at its local time `now`.
fn edge(run: &Run<'_>, edge: &Edge, now: i64) -> Value {
    let between = |from: i64, to: i64| Span(to.saturating_sub(from).max(0) as u64).ms();
    let entry = |(key, copy): (u32, &Entry)| {
        let fields = object!({
            "key": key,
            "version": copy.object.version,
            "write": write(copy.object),
            "age_ms": between(copy.fetched_at, now),
            "expires_in_ms": (copy.expires_at < i64::MAX).then(|| between(now, copy.expires_at)),
            "expired": now >= copy.expires_at,
        });
        with_value(run, copy.object, fields)
    };
    let entries: Vec<Value> = edge.entries.iter().map(entry).collect();
    let fetching: Vec<u32> = edge.fetches.values().map(|fetch| fetch.key).collect();
    object!({
        "entries": entries,
        "fetching": fetching,
        "hits": edge.counters.hits,
        "misses": edge.counters.misses,
        "coalesced": edge.counters.coalesced,
        "expired_served": edge.counters.expired,
    })
}
