//! Writes the state of replicas and clients as JSON for reports.

use super::super::client::{Client, Outcome, Pending};
use super::super::replica::{Hint, Replica};
use super::super::siblings::{Clock, Sibling};
use super::super::spec::Versioning;
use super::super::{Store, Stored};
use super::{Run, settings, value};
use quorumscope_engine::analysis::operations::key_name;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::model::protocol::NodeId;
use serde_json::Value;

pub(super) fn state(run: &Run<'_>, node: NodeId) -> Value {
    match run.node(node) {
        Store::Replica(replica) => replica_state(run, replica),
        Store::Client(client) => client_state(run, client),
    }
}

/// Converts a stored value to JSON, with the operation that wrote it and its counter, timestamp or
/// vector clock.
fn version(run: &Run<'_>, stored: Stored, clock: Option<&Clock>) -> Value {
    let writer = stored.write.0;
    let write = stored.op(0).to_string();
    let mut fields =
        object!({ "value": Value::from(value(run, stored)), "write": write, "writer": writer });
    let counter = stored.version.counter;
    match (clock, settings(run).versioning) {
        (Some(clock), _) => fields["clock"] = clock.to_json(),
        (_, Versioning::Timestamp) => fields["timestamp_ms"] = counter.cast_signed().into(),
        _ => fields["version"] = counter.into(),
    }
    fields
}

/// Converts the siblings to JSON, or without vector clocks the `single` version.
fn versions(run: &Run<'_>, siblings: &[Sibling], single: Option<Stored>) -> Vec<Value> {
    let sibling = |item: &Sibling| version(run, item.stored, Some(&item.clock));
    match siblings {
        [] => single
            .iter()
            .map(|item| version(run, *item, None))
            .collect(),
        several => several.iter().map(sibling).collect(),
    }
}

fn replica_state(run: &Run<'_>, replica: &Replica) -> Value {
    let key = |(key, stored): (&u32, &Stored)| {
        let siblings = replica.siblings.get(*key).unwrap_or_default();
        let versions = versions(run, siblings.all(), Some(*stored));
        object!({ "key": key, "name": key_name(*key), "siblings": versions.len() > 1, "versions": versions })
    };
    let hint = |entry: &Hint| {
        let mut fields = version(run, entry.stored, entry.clock.as_ref());
        fields["key"] = entry.op.key.into();
        fields["for"] = entry.home.0.into();
        fields
    };
    let keys: Vec<Value> = replica.disk.table.iter().map(key).collect();
    let hints: Vec<Value> = replica.hints.iter().map(hint).collect();
    let replication = &replica.replication;
    let has_primary = settings(run).primary;
    let role = if has_primary {
        if replica.is_primary() {
            "primary"
        } else if replication.primary == replica.context.id() {
            "candidate"
        } else {
            "backup"
        }
    } else if replica.is_home() {
        "replica"
    } else {
        "fallback"
    };
    let mut fields = object!({ "role": role, "keys": keys, "hints": hints });
    if has_primary {
        fields["epoch"] = replication.epoch.into();
        fields["primary"] = replication.primary.0.into();
    }
    fields
}

fn client_state(run: &Run<'_>, client: &Client) -> Value {
    let last = |(pending, outcome): &(Pending, Outcome)| {
        let values: Vec<Value> = match (outcome, pending.siblings.all()) {
            (Outcome::TimedOut, _) => Vec::new(),
            (Outcome::Done(stored), []) => {
                stored.iter().map(|one| value(run, *one).into()).collect()
            }
            (_, all) => all
                .iter()
                .map(|one| value(run, one.stored).into())
                .collect(),
        };
        let op = pending.op;
        let completed = *outcome != Outcome::TimedOut;
        object!({ "op": op.to_string(), "read": op.read, "key": op.key, "completed": completed, "values": values })
    };
    let counters = client.counters;
    let mut fields = object!({
        "completed": counters.completed,
        "timed_out": counters.failed,
        "pending": client.pending.len(),
        "read_repairs": counters.repairs,
        "last": client.last.as_ref().map(last),
    });
    if settings(run).vectors() {
        let context =
            |(key, clock): (&u32, &Clock)| object!({ "key": key, "clock": clock.to_json() });
        fields["contexts"] = client.contexts.iter().map(context).collect();
    }
    if settings(run).primary {
        fields["primary"] = client.primary.presumed().0.into();
    }
    fields
}
