//! Names faults and settings in the terms in which the user entered them.

use crate::outcome::compare::factors::{Cause, role_at};
use crate::outcome::measure::{Fault, Record};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::{Family, FaultInjection, names};
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::removable;
use quorumscope_engine::model::stage::duration;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::scenario::costs;
use quorumscope_engine::scenario::{Scenario, top_level};
use quorumscope_engine::t;
use quorumscope_engine::text::language::decimal;
use quorumscope_engine::text::template::{Fields, list, say};

/// The most phrases in a sentence.
pub(super) const MAX_PHRASES: usize = 3;

/// The most phrases in a sentence that still have their times.
const MAX_TIMED: usize = 2;

pub(super) fn since_start(time: Time) -> String {
    duration(time.since(Time::ZERO))
}

/// A phrase for each fault. Many go without their times, so that more of them share a phrase.
pub(super) fn phrases(setup: &Scenario, faults: &[&Fault]) -> Vec<String> {
    let timed = grouped(setup, faults, true);
    match timed.len() > MAX_TIMED {
        true => grouped(setup, faults, false),
        false => timed,
    }
}

/// Faults whose phrases differ only in their node share one.
fn grouped(setup: &Scenario, faults: &[&Fault], has_times: bool) -> Vec<String> {
    let phrase = |each: &Fault, nodes: &[NodeId]| {
        let some = with_kinds(setup, &each.action, fault(setup, each, nodes));
        match has_times {
            true => with_times(&each.action, some),
            false => on_links(faults, each).unwrap_or(some),
        }
    };
    let mut groups: Vec<(String, &Fault, Vec<NodeId>)> = Vec::new();
    for each in faults {
        // A reference that named nobody is left out; the warning about its action says so.
        let node = each.action.args.fixed_node("node");
        let shared = phrase(each, node.map(|_| NodeId(0)).as_slice());
        match groups.iter_mut().find(|group| group.0 == shared) {
            Some((.., nodes)) if node.is_some_and(|node| nodes.contains(&node)) => {}
            Some((.., nodes)) => nodes.extend(node),
            None => groups.push((shared, each, Vec::from_iter(node))),
        }
    }
    Vec::from_iter(groups.iter().map(|(_, first, nodes)| phrase(first, nodes)))
}

/// The one phrase for the faults of a kind that each strike a link, if there are several such links.
fn on_links(all: &[&Fault], one: &Fault) -> Option<String> {
    let link = |fault: &Fault| {
        let args = &fault.action.args;
        let ends = (args.fixed_node("from")?, args.fixed_node("to")?);
        (fault.action.noun() == one.action.noun()).then_some(ends)
    };
    let own = link(one)?;
    let mut links = vec![own];
    for other in all.iter().filter_map(|fault| link(fault)) {
        if !links.contains(&other) {
            links.push(other);
        }
    }
    let (some, count) = (t(one.action.noun()), links.len());
    (count > 1).then(|| t!("{some} on {count} links", some, count))
}

/// Lists faults that belong together, such as the many link failures of one schedule.
pub(super) fn faults(setup: &Scenario, faults: &[&Fault]) -> String {
    let mut all = phrases(setup, faults);
    if all.len() > MAX_PHRASES {
        let left = all.drain(1..).count();
        all.push(t!("{left} other faults", left));
    }
    list(&all)
}

fn fault(
    scenario: &Scenario,
    Fault {
        action,
        has_lost_state,
        ..
    }: &Fault,
    nodes: &[NodeId],
) -> String {
    let count = action.args.groups("groups").len();
    let smallest = Some(action.subjects()).filter(|side| count > 0 && !side.is_empty());
    let receives = action.args.name("direction") == Some("receive");
    let far_end = if receives { "from" } else { "to" };
    let node = |end| {
        let is_peer = end == far_end && action.args.node("peer").is_some();
        Vec::from_iter(action.args.fixed_node(if is_peer { "peer" } else { end }))
    };
    let behaviour = action
        .args
        .name("behaviour")
        .and_then(|name| scenario.spec.behaviour(name));
    let share = action
        .args
        .number("per_mille")
        .filter(|_| action.fault.name == names::OMIT);
    let fields = (Fields::new(&scenario.membership).text("fault", action.noun()))
        .maybe(
            "amount",
            action
                .args
                .span("extra_ms")
                .map(duration)
                .or(share.map(percent)),
        )
        .number("groups", count as u64)
        .nodes("who", nodes)
        .nodes("others", smallest.as_deref().unwrap_or_default())
        .nodes("from", &node("from"))
        .nodes("to", &node("to"))
        .maybe("how", behaviour.map(|behaviour| behaviour.title));
    let template = match behaviour {
        Some(_) if !nodes.is_empty() => "{who} as {who:a traitor|traitors} (“{how}”)",
        _ if *has_lost_state => "the crash and loss of state[ of {who}]",
        _ if count > 2 => "the partition into {groups} groups",
        _ if smallest.is_some() => "the partition that cuts off {others}",
        _ if action.args.number("capacity").is_some() => "the limited queue[ at {who}]",
        _ if action.delivers_corruption(scenario.spec) => "the undetected corruption[ at {who}]",
        _ if action.args.flag("both") && !node("from").is_empty() && !node("to").is_empty() => {
            "{fault}[ of {amount}] between {from} and {to}"
        }
        _ if action.fault.name == names::TAMPER => "{fault}[ by {amount}][ from {from}][ to {to}]",
        _ if action.fault.family == Family::Omission => {
            "{fault}[ of {amount}][ at {who}][ from {from}][ to {to}]"
        }
        _ => "{fault}[ of {amount}][ of {who}][ from {from}][ to {to}]",
    };
    say(template, &fields).text
}

/// A fault's name, followed by the kinds of messages to which it is limited.
fn with_kinds(scenario: &Scenario, action: &FaultInjection, some: String) -> String {
    let kinds = scenario
        .spec
        .kinds
        .iter()
        .filter(|kind| action.args.names("kinds").contains(&kind.name));
    let kinds = Vec::from_iter(kinds.map(|kind| t(kind.title)));
    match kinds.is_empty() {
        true => some,
        false => t!("{some} for {kinds}", some, kinds = kinds.join("/")),
    }
}

/// A fault's name, followed by its time.
fn with_times(action: &FaultInjection, some: String) -> String {
    let time = since_start(action.at);
    match action.until.map(since_start) {
        Some(end) if end == time => t!("{some} at {time}", some, time),
        Some(end) => t!("{some} ({time} to {end})", some, time, end),
        None if action.at == Time::ZERO => some,
        None if action.fault.has_duration => t!("{some} since {time}", some, time),
        None => t!("{some} at {time}", some, time),
    }
}

fn percent(per_mille: i64) -> String {
    format!(
        "{} %",
        decimal(per_mille as f64 / 10.0, (per_mille % 10 != 0).into())
    )
}

/// The values that some settings have in a replay, against those of the run.
pub(super) fn settings([run, replay]: [&Record; 2], causes: &[Cause]) -> String {
    list(&Vec::from_iter(causes.iter().filter_map(|cause| {
        let Cause::Setting(path) = cause else {
            return None;
        };
        let some = setting(replay, path);
        // Beside a default whose value is not shown, the run's own would only add words.
        Some(match value(replay, path).and(value(run, path)) {
            Some(other) => t!("{some} instead of {other}", some, other),
            None => some,
        })
    })))
}

pub(super) fn setting(run: &Record, path: &str) -> String {
    let setup = &run.setup;
    let (section, name) = path.split_once('.').unwrap_or(("", path));
    let parameters = if section == "workload" {
        setup.spec.workload
    } else {
        setup.spec.parameters
    };
    let title = parameters
        .iter()
        .find(|parameter| parameter.name == name)
        .map(|parameter| parameter.title);
    let title = top_level::find(path).map(|it| it.title).or(title);
    let title = title.filter(|title| !title.is_empty()).unwrap_or(name);
    let role = role_at(setup, path).map(|it| &setup.spec.roles[it]);
    match (name, value(run, path), role) {
        (_, Some(count), Some(role)) => format!(
            "{count} {}",
            t(if count == "1" {
                role.noun()
            } else {
                role.nouns()
            })
        ),
        ("latency", Some(time), _) => t!("the default latency of {time}", time),
        ("quorum", Some(quorum), _) => t!("a quorum of {quorum}", quorum),
        ("until_ms", ..) => t!("the default time limit").into(),
        (costs::PROCESSING, ..) => t!("no processing time").into(),
        (costs::BANDWIDTH, ..) => t!("unlimited bandwidth").into(),
        (removable::SETTING, ..) => t!("the rule in place").into(),
        (_, Some(some), _) => t!("“{title}” = {some}", title, some),
        _ => t!("the default of “{title}”", title),
    }
}

/// The value of a setting, if it is short.
fn value(run: &Record, path: &str) -> Option<String> {
    let setup = &run.setup;
    if let Some(role) = role_at(setup, path) {
        return Some(setup.membership.count(role).to_string());
    }
    let flag = |is_on| String::from(if is_on { t!("on") } else { t!("off") });
    let Some((section, name)) = path.split_once('.') else {
        return match (path, &setup.latency) {
            ("latency", Latency::Constant(span)) => Some(duration(*span)),
            ("latency", Latency::Uniform { min, max }) => Some(t!(
                "{time} to {end}",
                time = duration(*min),
                end = duration(*max)
            )),
            ("quorum", _) => Some(run.roll.as_ref()?.needed.to_string()),
            ("fifo", _) => Some(flag(setup.is_fifo())),
            _ => None,
        };
    };
    let values = if section == "workload" {
        &setup.workload
    } else {
        &setup.settings
    };
    Some(match values.0.get(name)? {
        Value::Span(span) => span.to_string(),
        Value::Flag(is_on) => flag(*is_on),
        Value::Name(choice) if name != removable::SETTING => setup.spec.choice_label(name, choice),
        Value::Number(it) if name.ends_with("per_mille") => percent(*it),
        Value::Number(it) => it.to_string(),
        _ => return None,
    })
}
