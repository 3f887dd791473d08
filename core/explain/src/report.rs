//! Builds the JSON report of a run, in a stable format that other programs rely on.
//!
//! The report holds the scenario, counts of messages, metrics, verdicts, the outcome and the state
//! of each node. The lists of executions and requests grow with the run, so `streamed` converts
//! them only while they are being written.

use crate::outcome;
use quorumscope_engine::analysis::verdict::{Stall, Verdict, stall, verdicts};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::property::{Property, PropertyStatus, Witness};
use quorumscope_engine::model::protocol::{NodeId, value_name};
use quorumscope_engine::primitives::membership::Role;
use quorumscope_engine::registry;
use quorumscope_engine::replay::ignored;
use quorumscope_engine::trace::DropReason;
use quorumscope_engine::trace::event_log::{Executed, RequestRecord};
use quorumscope_engine::world::World;
use serde::{Serialize, Serializer};
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;

/// Returns the report on a run so far.
#[must_use]
pub fn report(world: &dyn World) -> Value {
    serde_json::to_value(streamed(world)).unwrap_or_default()
}

/// Returns the same report in a form for a serialiser. Nodes, executions and requests are converted
/// one at a time, so writing the report takes little memory however long the run is.
#[must_use]
pub fn streamed(world: &dyn World) -> impl Serialize {
    let mut report = measurements(world);
    let outcome = outcome::explain_blocking(world).map(|outcome| outcome.to_value());
    report.insert("outcome".into(), FieldValue::Ready(outcome.into()));
    let ignored = ignored::inputs(world.scenario()).into_iter();
    let ignored = ignored.map(|input| json!({ "field": input.path, "reason": input.reason }));
    report.insert("warnings".into(), FieldValue::Ready(ignored.collect()));
    report
}

/// Returns the report without `outcome` and `warnings`, which replay the run and link the data of
/// all systems.
#[must_use]
pub fn without_outcome(world: &dyn World) -> Value {
    serde_json::to_value(measurements(world)).unwrap_or_default()
}

/// Returns the fields of the report that can be read from the run without a replay.
fn measurements(world: &dyn World) -> Fields<'_> {
    let scenario = world.scenario();
    let properties = world.properties().iter().zip(verdicts(world));
    let mut report = fields(json!({
        "scenario": scenario.to_value(),
        "ended_at_ms": world.now().ms(),
        "events": world.stats().events(),
        "trace_hash": trace_hash(world),
        "messages": messages(world),
        "metrics": metrics(world),
        "properties": properties.map(|(status, verdict)| property(status, &verdict)).collect::<Vec<_>>(),
        "stalled": stall(world).as_ref().map(stalled),
        "no_effect": no_effect(world),
    }));
    if let Some(findings) = world.audit_report() {
        report.insert("accountability".into(), FieldValue::Ready(findings));
    }
    for (role, nodes) in scenario.membership.role_ranges() {
        let nodes = FieldValue::Nodes(world, role, nodes.map(NodeId).collect());
        report.insert(role.plural.into(), nodes);
    }
    // After a step back, the scenario also lists the services of the future.
    let services = scenario.membership.services().map(NodeId);
    let used = Vec::from_iter(services.filter(|node| world.summary(*node).done > 0));
    if !used.is_empty() {
        report.insert(
            "services".into(),
            FieldValue::Nodes(world, &Role::SERVICE, used),
        );
    }
    report
}

/// The value of a field; lists that grow with the run are read from it when they are written.
enum FieldValue<'a> {
    Ready(Value),
    Nodes(&'a dyn World, &'a Role, Vec<NodeId>),
    Executed(Vec<&'a Executed>),
    /// A client's requests, as far as they were answered by a time.
    Requests(&'a [RequestRecord], Time),
}

impl Serialize for FieldValue<'_> {
    fn serialize<S: Serializer>(&self, out: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Ready(value) => value.serialize(out),
            Self::Nodes(world, role, ids) => {
                out.collect_seq(ids.iter().map(|id| node(*world, *id, role)))
            }
            Self::Executed(list) => out.collect_seq(list.iter().copied().map(executed)),
            Self::Requests(list, now) => out.collect_seq(list.iter().map(|one| request(one, *now))),
        }
    }
}

/// An object's fields in alphabetical order, as in a [`Value`].
type Fields<'a> = BTreeMap<String, FieldValue<'a>>;

fn fields<'a>(object: Value) -> Fields<'a> {
    let mut fields = Fields::new();
    if let Value::Object(object) = object {
        for (name, value) in object {
            fields.insert(name, FieldValue::Ready(value));
        }
    }
    fields
}

/// Formats the trace hash as reports and links print it, in 16 hexadecimal digits.
#[must_use]
pub fn trace_hash(world: &dyn World) -> String {
    format!("{:016x}", world.trace_hash())
}

/// Returns the system's metrics by name. A metric is `null` if there is nothing to measure.
fn metrics(world: &dyn World) -> Value {
    let declared = registry::system(world.scenario().spec.name)
        .metrics()
        .iter();
    let measured = declared.map(|metric| (metric.name.to_owned(), number((metric.measure)(world))));
    Value::Object(measured.collect())
}

/// Converts a value to a JSON number, which is written as an integer if it is whole.
pub fn number(value: Option<f64>) -> Value {
    // A float represents every integer below 10^15 exactly.
    match value {
        Some(value) if value == libm::trunc(value) && value.abs() < 1e15 => json!(value as i64),
        value => json!(value),
    }
}

fn messages(world: &dyn World) -> Value {
    let stats = world.stats();
    let kinds = world.kinds().iter().zip(&stats.sent);
    let sent: Map<String, Value> = kinds
        .filter(|(_, count)| **count > 0)
        .map(|(kind, count)| (kind.name.to_owned(), (*count).into()))
        .collect();
    let reasons = DropReason::ALL.iter().zip(&stats.dropped);
    let dropped: Map<String, Value> = reasons
        .filter(|(_, count)| **count > 0)
        .map(|(reason, count)| (reason.name().to_owned(), (*count).into()))
        .collect();
    json!({ "sent": sent, "total": stats.total_sent(), "dropped": dropped })
}

/// Returns a node's entry in the report: what it executed if it is a server, and its requests if it
/// is a client.
fn node<'a>(world: &'a dyn World, id: NodeId, role: &Role) -> Fields<'a> {
    let mut node = json!({ "id": id });
    if role.serves {
        server(world, id, &mut node);
    }
    node["state"] = world.visuals().state(id);
    let mut node = fields(node);
    if role.serves {
        node.insert("executed".into(), FieldValue::Executed(world.executed(id)));
    }
    if role.issues_requests {
        let list = &world.event_log().requests[id.index()][..world.request_count(id)];
        node.insert("requests".into(), FieldValue::Requests(list, world.now()));
    }
    node
}

fn server(world: &dyn World, id: NodeId, node: &mut Value) {
    let status = world.node_status(id);
    node["honest"] = status.honest.into();
    node["up"] = status.up.into();
    node["view"] = world.summary(id).round.into();
    let reported = world.scenario().spec.reported;
    let details = (!reported.is_empty()).then(|| world.details(id));
    for name in reported {
        let fact = details.as_ref().and_then(|details| details.fact(name));
        let fact = fact.and_then(|fact| fact.parse::<u64>().ok());
        node[name.replace(' ', "_")] = fact.into();
    }
}

fn executed(entry: &Executed) -> Value {
    let value = (!entry.ops.is_empty()).then(|| value_name(&entry.ops));
    json!({ "sequence": entry.sequence, "value": value, "view": entry.view,
        "at_ms": entry.at.ms() })
}

fn request(asked: &RequestRecord, now: Time) -> Value {
    let answer = asked.response.filter(|(at, _)| *at <= now);
    json!({
        "number": asked.op.number,
        "sent_at_ms": asked.at.ms(),
        "result": answer.map(|(_, result)| format!("{result:016x}")),
        "accepted_at_ms": answer.map(|(at, _)| at.ms()),
        "latency_ms": answer.map(|(at, _)| at.since(asked.at).ms()),
    })
}

fn property(status: &PropertyStatus, verdict: &Verdict) -> Value {
    let property = status.promise;
    let first = status.witnesses.first();
    json!({ "name": property.name, "holds": status.holds(), "judged": status.checked,
        "status": verdict.status.name(), "reason": verdict.status.reason(),
        "guaranteed": verdict.given.is_guaranteed(), "why_not_guaranteed": verdict.given.why_not(),
        "witness": first.map(|witness| self::witness(witness, property)) })
}

/// Lists the script actions that had no effect, each with the reason.
fn no_effect(world: &dyn World) -> Value {
    let warnings = quorumscope_engine::analysis::no_effect::warnings(world).into_iter();
    let entries = warnings.map(|(action, reason)| json!({ "action": action, "reason": reason }));
    entries.collect()
}

fn stalled(stall: &Stall) -> Value {
    json!({ "since_ms": stall.since.ms(), "waiting": stall.waiting, "reason": stall.why })
}

fn witness(witness: &Witness, property: &Property) -> Value {
    json!({ "at_ms": witness.at.ms(), "nodes": witness.nodes, "sequence": witness.sequence,
        "values": witness.values, "says": witness.says, "source": property.source })
}
