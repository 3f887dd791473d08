//! The functions of queries that measure a whole run or read its scenario.
//!
//! These functions, such as `holds`, `messages` and `all_answered`, exist for every system. A
//! system's own metrics are looked up in the registry instead.

use super::Value;
use super::functions::{Function, MANY, function};
use super::scope::Context;
use crate::finding;
use quorumscope_engine::base::json::{clipped, quoted};
use quorumscope_engine::check::property::PropertyStatus;
use quorumscope_engine::fault::{Family, actions};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::workload::REQUESTS;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::{World, issued_requests};
use quorumscope_engine::{t, text};
use quorumscope_export::report::without_outcome;

/// All measures, each with its name and its allowed numbers of arguments.
pub(super) const ALL: &[Function] = &[
    function("holds", 0..=MANY, |call| {
        let named = properties(call)?;
        let properties = call.world()?.properties();
        let mut chosen = properties
            .iter()
            .filter(|property| named.contains(&property.promise.name));
        Ok(Value::Flag(chosen.all(PropertyStatus::holds)))
    }),
    function("violated", 0..=MANY, violations),
    function("messages", 0..=MANY, |call| {
        let world = call.world()?;
        let kinds: Vec<_> = world.kinds().iter().map(|kind| kind.name).collect();
        let count = call.call.arguments.len();
        // A user's program may never send a type that the query names, so an unknown name is not an
        // error.
        let named: Vec<&str> = if count > 0 && world.scenario().spec.is_programmable() {
            (0..count)
                .map(|index| call.word(index))
                .collect::<Result<_, _>>()?
        } else {
            named_or_all(call, text!("message type"), &kinds)?
        };
        let sent = kinds.iter().zip(&world.stats().sent);
        let sent = sent.filter(|(kind, _)| named.contains(kind));
        Ok((sent.map(|(_, count)| *count).sum::<u64>() as f64).into())
    }),
    function("faults", 0..=MANY, |call| {
        let known: Vec<_> = actions::names().collect();
        let named = call.names(text!("action"), &known)?;
        let script = call.world()?.scenario().script.iter();
        let counted = script.filter(|action| {
            if named.is_empty() {
                action.fault.family != Family::Control
            } else {
                named.contains(&action.fault.name)
            }
        });
        Ok(Value::count(counted.count()))
    }),
    function("actions", 0..=0, |call| {
        Ok(Value::count(call.world()?.scenario().script.len()))
    }),
    function("byzantine", 0..=0, |call| {
        Ok(f64::from(finding::traitors(call.world()?.scenario())).into())
    }),
    function("servers", 0..=0, |call| {
        Ok(f64::from(call.world()?.scenario().servers()).into())
    }),
    function("down", 0..=0, |call| {
        let world = call.world()?;
        let down = nodes(world).filter(|node| !world.node_status(*node).up);
        Ok(Value::count(down.count()))
    }),
    function("blocked_links", 0..=0, |call| {
        let world = call.world()?;
        let blocked = |from| nodes(world).filter(|to| world.severed(from, *to)).count();
        Ok(Value::count(nodes(world).map(blocked).sum()))
    }),
    function("awaited", 0..=0, |call| {
        Ok(Value::count(call.world()?.awaited().len()))
    }),
    function("end_ms", 0..=0, |call| Ok(call.world()?.now().ms().into())),
    function("all_answered", 0..=0, |call| {
        let world = call.world()?;
        // The workload gives the number of requests per client. A run without any response never
        // counts as answered.
        let each = world.scenario().workload.number(REQUESTS.name).unwrap_or(0);
        let planned = (each * i64::from(world.scenario().clients())).max(1);
        let answered = finding::took(world).len();
        Ok(Value::Flag(
            answered == issued_requests(world).count() && answered as i64 >= planned,
        ))
    }),
    function("longest_wait_ms", 0..=0, |call| {
        let world = call.world()?;
        let now = world.now();
        let waits = issued_requests(world).map(|asked| {
            let answered = asked.response.map_or(now, |(at, _)| at.min(now));
            answered.since(asked.at).ms()
        });
        Ok(waits.fold(0.0, f64::max).into())
    }),
    function("uptime", 1..=3, |call| {
        let world = call.world()?;
        let last = f64::from(world.scenario().servers()) - 1.0;
        let nodes = call.number(1)?.unwrap_or(0.0) as u16..=call.number(2)?.unwrap_or(last) as u16;
        Ok(call
            .number(0)?
            .map(|least| uptime(world, least as usize, nodes))
            .into())
    }),
    function("crashes_of", 1..=2, |call| {
        let world = call.world()?;
        let first = call.number(0)?.unwrap_or(0.0);
        let nodes = first as u16..=call.number(1)?.unwrap_or(first) as u16;
        let nodes = (0..world.scenario().total_nodes()).filter(|node| nodes.contains(node));
        Ok(nodes
            .map(|node| f64::from(world.node_status(NodeId(node)).crashes))
            .sum::<f64>()
            .into())
    }),
    function("scenario", 1..=1, |call| {
        at_path(&call.world()?.scenario().to_value(), call.word(0)?)
    }),
    function("report", 1..=1, |call| {
        at_path(&without_outcome(call.world()?), call.word(0)?)
    }),
];

/// Returns all nodes of a run, including the clients.
fn nodes(world: &dyn World) -> impl Iterator<Item = NodeId> {
    (0..world.scenario().total_nodes()).map(NodeId)
}

/// Returns the events that violate the named properties. If a property fails without such an event,
/// because it is judged at the end, returns the run's last event.
fn violations<'a>(call: &Context<'_, 'a>) -> Result<Value<'a>, String> {
    let property_names = properties(call)?;
    let world = call.world()?;
    let fails =
        |status: &PropertyStatus| property_names.contains(&status.promise.name) && !status.holds();
    let events = finding::events(world);
    let violations = events.iter().filter(|event| match event.kind {
        EventKind::Violated { property, .. } => fails(&world.properties()[usize::from(property)]),
        _ => false,
    });
    let mut violations: Vec<_> = violations.collect();
    if violations.is_empty() && world.properties().iter().any(fails) {
        violations.extend(events.last());
    }
    Ok(Value::Events(call.run, violations.into()))
}

fn properties(call: &Context<'_, '_>) -> Result<Vec<&'static str>, String> {
    let known = call
        .world()?
        .properties()
        .iter()
        .map(|status| status.promise.name);
    named_or_all(call, text!("property"), &known.collect::<Vec<_>>())
}

/// Resolves the call's arguments to some of the `known` names, or returns all of those names if
/// there is no argument.
fn named_or_all(
    call: &Context<'_, '_>,
    what: &str,
    known: &[&'static str],
) -> Result<Vec<&'static str>, String> {
    let named = call.names(what, known)?;
    Ok(if named.is_empty() {
        known.into()
    } else {
        named
    })
}

/// Returns the fraction of a run during which at least `min_up` of the `nodes` were up. Only random
/// crashes count.
fn uptime(world: &dyn World, min_up: usize, nodes: std::ops::RangeInclusive<u16>) -> f64 {
    let mut up_count = nodes.len();
    let mut last_change = 0;
    let mut time_available = 0;
    for event in finding::events(world)
        .iter()
        .filter(|event| nodes.contains(&event.node.0))
    {
        let new_up_count = match event.kind {
            EventKind::RandomCrash => up_count.saturating_sub(1),
            EventKind::Repaired => up_count + 1,
            _ => continue,
        };
        time_available += if up_count >= min_up {
            event.at.0 - last_change
        } else {
            0
        };
        (up_count, last_change) = (new_up_count, event.at.0);
    }
    time_available += if up_count >= min_up {
        world.now().0 - last_change
    } else {
        0
    };
    time_available as f64 / world.now().0 as f64
}

/// Returns the values at a dotted path of a JSON document. In the path, `*` stands for every item
/// of a list.
fn at_path<'a>(document: &serde_json::Value, path: &str) -> Result<Value<'a>, String> {
    use serde_json::Value as Json;
    let mut found = vec![document];
    let mut in_list = false;
    for key in path.split('.') {
        in_list |= found.iter().any(|value| value.is_array());
        let children = found
            .into_iter()
            .flat_map(|value| match (value, key.parse::<usize>()) {
                (Json::Array(items), _) if key == "*" => items.iter().collect(),
                (_, Ok(index)) if value.is_array() => Vec::from_iter(value.get(index)),
                _ => Vec::from_iter(value.get(key)),
            });
        found = children.collect();
        // The contents of a list depend on the run, so they may be missing. Any other field must
        // exist.
        if found.is_empty() && !in_list {
            return Err(t!("there is no field {key}", key = quoted(&clipped(key))));
        }
    }
    let value = |json: &Json| match json {
        Json::Bool(flag) => Value::Flag(*flag),
        Json::Number(number) => number.as_f64().into(),
        Json::String(text) => text.as_str().into(),
        Json::Null => Value::Missing,
        _ => json.to_string().as_str().into(),
    };
    Ok(Value::List(found.into_iter().map(value).collect()))
}
