//! Explains why a fault leaves the trace unchanged.

use super::{Runs, activity};
use quorumscope_core::analysis::comparable::Comparable;
use quorumscope_core::engine::model::protocol::{Claim, NodeId};
use quorumscope_core::engine::trace::{EventKind, Transit};
use quorumscope_core::t;

/// Why the fault changed nothing, as a clause to embed in a sentence.
pub(super) fn reason(runs: &Runs<'_>) -> String {
    let scenario = runs.with.scenario();
    if activity(runs.events[0]).next().is_none() && runs.until >= scenario.until {
        return t!("the run had already ended").into();
    }
    let ends = ["node", "from", "to"].map(|end| runs.fault.args.node(end));
    let down = |node: &NodeId| !runs.without.node_status(*node).up;
    if let Some(node) = ends.into_iter().flatten().find(down) {
        return t!("{node} was already down", node = scenario.cast.name(node));
    }
    let special = match runs.fault.fault.name {
        "surge" => Some(surge_reason(runs).into()),
        "partition" | "isolate" | "cut" | "slow" | "omit" | "duplicate" | "reorder" => {
            network_reason(runs)
        }
        _ => node_reason(runs),
    };
    special.unwrap_or_else(|| t!("the same events happen with and without this fault").into())
}

/// A load spike changes only the waits for requests that it overlaps.
fn surge_reason(runs: &Runs<'_>) -> &'static str {
    let mut events = runs.events[0].iter();
    if runs.fault.args.number("per_mille") == Some(1000) {
        t!("100 % is the normal request rate")
    } else if !events.any(|event| matches!(event.what, EventKind::Asked { .. })) {
        t!("the clients have no more requests to send")
    } else if runs.fault_end().is_some() {
        t!("the load spike ends before another request is scheduled")
    } else {
        t!("the remaining requests are sent without a think time")
    }
}

fn node_reason(runs: &Runs<'_>) -> Option<String> {
    let (subject, scenario) = (runs.subject()?, runs.with.scenario());
    let node = scenario.cast.name(subject);
    let own = || activity(runs.events[0]).filter(|event| event.node == subject);
    if own().next().is_none() {
        return Some(t!("{node} has nothing left to do", node));
    }
    let behaviour = runs.fault.args.name("behaviour");
    if behaviour.is_none() && runs.fault.fault.name != "silence" {
        return None;
    }
    let lasts = |at| runs.fault_end().is_none_or(|until| at < until);
    if !own().any(|event| lasts(event.at) && matches!(event.what, EventKind::Sent { .. })) {
        return Some(t!("{node} has no message to send", node));
    }
    let lie = Comparable::of(scenario.spec).classify(behaviour?);
    let takes_over = |kind: &EventKind| matches!(kind, EventKind::Claimed(Claim::Entered { leader, .. }) if *leader == Some(subject));
    let leads = runs.with.sketch(subject).leads || own().any(|event| takes_over(&event.what));
    Some(match lie.is_some_and(|lie| lie.leader_only) && !leads {
        true => t!(
            "only a leader can tell this lie, and {node} never leads",
            node
        ),
        false => t!("{node} sends no message that this behaviour changes", node),
    })
}

fn network_reason(runs: &Runs<'_>) -> Option<String> {
    let (mut delivered, mut lost) = (0_u64, 0_u64);
    for event in runs.events[0] {
        match &event.what {
            EventKind::Delivered(transit) if applies_to(runs, transit) => delivered += 1,
            EventKind::Dropped(transit, _) if applies_to(runs, transit) => lost += 1,
            _ => {}
        }
    }
    let (args, name) = (&runs.fault.args, runs.fault.fault.name);
    let link = args.node("from").is_some() && args.node("to").is_some();
    let by_chance = args.number("per_mille").is_some_and(|rate| rate < 1000);
    Some(match (delivered, lost) {
        (0, 0) if matches!(name, "partition" | "isolate") => match runs.clients_reach_all() {
            Some(reach) => t!("no message crosses the partition, and {reach}", reach),
            None => t!("no message crosses the partition").into(),
        },
        (0, 0) if link && args.names("kinds").is_empty() => {
            t!("no message is sent over this link while the fault lasts").into()
        }
        (0, 0) => t!("no message that it applies to is sent while it lasts").into(),
        (0, _) => t!("the messages that it applies to are lost anyway").into(),
        _ if by_chance => t!(
            "by chance it hits no message, out of {count}",
            count = delivered + lost
        ),
        _ => return None,
    })
}

/// Whether the network fault covers this message's send time, link and type.
fn applies_to(runs: &Runs<'_>, transit: &Transit) -> bool {
    let (fault, args) = (runs.fault, &runs.fault.args);
    let lasts =
        transit.sent >= fault.at && runs.fault_end().is_none_or(|until| transit.sent < until);
    let kinds = args.names("kinds");
    let kind = runs.with.kinds().get(usize::from(transit.kind));
    if !lasts || !(kinds.is_empty() || kind.is_some_and(|kind| kinds.contains(&kind.name))) {
        return false;
    }
    let matches_link = |from: &str, to: &str| {
        args.node(from).is_none_or(|node| node == transit.from)
            && args.node(to).is_none_or(|node| node == transit.to)
    };
    match fault.fault.name {
        "partition" => runs.with.severed(transit.from, transit.to),
        "isolate" => runs
            .subject()
            .is_some_and(|node| [transit.from, transit.to].contains(&node)),
        "omit" if args.name("direction") == Some("receive") => matches_link("peer", "node"),
        "omit" => matches_link("node", "peer"),
        _ => matches_link("from", "to") || args.flag("both") && matches_link("to", "from"),
    }
}
