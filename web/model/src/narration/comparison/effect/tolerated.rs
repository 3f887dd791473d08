//! Explains why a fault that changes the run is tolerated.

use super::super::{ms, outcome};
use super::Runs;
use crate::narration::ongoing;
use quorumscope_core::analysis::outcome::explainer::all_servers;
use quorumscope_core::analysis::voters::{Presence, best_roll};
use quorumscope_core::engine::check::assumptions::FaultAssumptions;
use quorumscope_core::engine::check::property::Property;
use quorumscope_core::engine::fault::Family;
use quorumscope_core::engine::model::protocol::{Claim, NodeId};
use quorumscope_core::engine::model::workload::ARRIVALS;
use quorumscope_core::engine::trace::{Event, EventKind};
use quorumscope_core::engine::world::World;
use quorumscope_core::systems::declared::{self, Meaning};
use quorumscope_core::t;

/// Explains why the fault is tolerated; `None` if it does harm or is a recovery.
pub(super) fn verdict(runs: &Runs<'_>) -> Option<String> {
    let recovers = runs.fault.fault.name == "restart"
        && (runs.subject()).is_some_and(|node| !runs.without.node_status(node).up);
    if recovers || violates_more(runs) {
        return None;
    }
    let scenario = runs.with.scenario();
    let assumptions = FaultAssumptions::of(runs.with);
    let holds = if scenario.clients() > 0 {
        if let Some(text) = nothing_to_answer(runs) {
            return Some(text.into());
        }
        answered(runs)?
    } else if let without @ [_, ..] = deciders(runs.without).as_slice() {
        decided(runs, without)?.into()
    } else if finishes_less(runs) {
        return None;
    } else {
        return Some(t!("This fault changes the run, but violates no property.").into());
    };
    // Byzantine faults, and any fault in a system without clients, may exceed the theoretical
    // guarantees.
    let risky = runs.fault.fault.family == Family::Byzantine || scenario.clients() == 0;
    let lapsed =
        most_severe_property(runs).filter(|it| risky && !(it.given)(&assumptions).is_guaranteed());
    let text = if let Some(lapsed) = lapsed {
        let property = scenario.spec.property_title(lapsed.name);
        t!(
            "Harmless in this run only: {holds}, but “{property}” is no longer guaranteed.",
            holds,
            property
        )
    } else if let Some(change) = leader_change(runs) {
        match tolerance_reason(runs, &assumptions) {
            Some(why) => t!(
                "Tolerated after {change}: {holds}, because {why}.",
                change,
                holds,
                why
            ),
            None => t!("Tolerated after {change}: {holds}.", change, holds),
        }
    } else if let Some(why) = tolerance_reason(runs, &assumptions) {
        t!("Tolerated: {holds}, because {why}.", holds, why)
    } else if let lost @ 1.. = extra_events(runs, |kind| matches!(kind, EventKind::Dropped(..))) {
        t!(
            "Tolerated: {holds}, although {lost:one message is|# messages are} lost.",
            holds,
            lost
        )
    } else {
        t!("Tolerated: {holds}.", holds)
    };
    Some(text + &slowdown(runs).unwrap_or_default())
}

/// The mechanism that replaces the leader, if the fault leads to a later round.
fn leader_change(runs: &Runs<'_>) -> Option<&'static str> {
    let entered = |event: &Event| match event.what {
        EventKind::Claimed(Claim::Entered { round, .. }) => Some(round),
        _ => None,
    };
    let [without, with] = [runs.without, runs.with].map(|run| {
        run.event_log()
            .events
            .iter()
            .filter_map(entered)
            .max()
            .unwrap_or(0)
    });
    ongoing::leader_change(runs.with.scenario().spec).filter(|_| with > without)
}

/// How many more matching events occur with the fault than without it.
fn extra_events(runs: &Runs<'_>, counts: impl Fn(&EventKind) -> bool) -> usize {
    let count = |events: &[Event]| events.iter().filter(|event| counts(&event.what)).count();
    count(runs.events[1]).saturating_sub(count(runs.events[0]))
}

fn violates_more(runs: &Runs<'_>) -> bool {
    let mut properties = 0..runs.with.properties().len() as u8;
    properties.any(|index| {
        let violation =
            |kind: &EventKind| matches!(kind, EventKind::Broken { promise: property, .. } if *property == index);
        extra_events(runs, violation) > 0
    })
}

/// The verdict if neither run answers a request after the fault.
fn nothing_to_answer(runs: &Runs<'_>) -> Option<&'static str> {
    let before = outcome(runs.with.event_log(), runs.fault.at);
    let [without, with] = [runs.without, runs.with].map(|run| outcome(run.event_log(), runs.until));
    if without.answered.max(with.answered) > before.answered
        || runs.until < runs.with.scenario().until
    {
        return None;
    }
    Some(match with.requests == with.answered {
        true => t!("No effect on clients: every request had already been answered."),
        false => {
            t!("No effect on clients: no more requests are answered, even without this fault.")
        }
    })
}

/// A clause stating that clients get as many responses as without the fault, if true.
fn answered(runs: &Runs<'_>) -> Option<String> {
    let before = outcome(runs.with.event_log(), runs.fault.at);
    let [without, with] = [runs.without, runs.with].map(|run| outcome(run.event_log(), runs.until));
    let failed = |run: &dyn World| {
        let requests = run.event_log().asked.iter().flatten();
        let failed = requests.filter(|op| op.failed.is_some_and(|(at, _)| at <= runs.until));
        failed.count()
    };
    let open = [&without, &with].map(|run| run.requests - run.answered);
    let worse = with.answered < without.answered || open[1] > open[0];
    if worse || failed(runs.with) > failed(runs.without) || with.answered == before.answered {
        return None;
    }
    Some(match open[1] {
        0 => t!("every request is still answered").into(),
        _ => t!(
            "no fewer requests are answered ({answered} of {asked})",
            answered = with.answered,
            asked = with.requests
        ),
    })
}

/// The node of each `Claim::Reached` event whose `Stage` is final, such as decided or delivered.
fn finishers(run: &dyn World) -> impl Iterator<Item = NodeId> {
    let stages = run.scenario().spec.stages;
    let is_final = |event: &&Event| match event.what {
        EventKind::Claimed(Claim::Reached { stage, .. }) => {
            stages.get(usize::from(stage)).is_some_and(|it| it.firm)
        }
        _ => false,
    };
    let events = run.event_log().events.iter();
    events.filter(is_final).map(|event| event.node)
}

/// Whether the fault reduces the number of decisions or deliveries. Liveness is checked only at the
/// end of a run, so no violation event shows this harm.
fn finishes_less(runs: &Runs<'_>) -> bool {
    finishers(runs.with).count() < finishers(runs.without).count()
}

/// The nodes that reach a final decision, in a system whose purpose is to decide.
fn deciders(run: &dyn World) -> Vec<NodeId> {
    let spec = run.scenario().spec;
    let decides = spec.promises.iter().any(|one| one.name == "agreement")
        && !declared::means(spec.name, "agreement", Meaning::AgreementOnMessages);
    finishers(run).filter(|_| decides).collect()
}

/// A clause stating that every correct node that decides without the fault still does, if true.
fn decided(runs: &Runs<'_>, without: &[NodeId]) -> Option<&'static str> {
    let with = deciders(runs.with);
    let faulty = |node: &NodeId| {
        let status = runs.with.node_status(*node);
        !status.up || !status.honest
    };
    let all = (without.iter()).all(|node| faulty(node) || with.contains(node));
    (all && !with.is_empty()).then(|| t!("every correct node still decides"))
}

fn most_severe_property(runs: &Runs<'_>) -> Option<&'static Property> {
    let all = runs.with.scenario().spec.promises.iter().copied();
    all.max_by_key(|property| property.gravity)
}

/// Why the fault is tolerated, as a clause.
fn tolerance_reason(runs: &Runs<'_>, assumptions: &FaultAssumptions) -> Option<String> {
    let (scenario, fault) = (runs.with.scenario(), runs.fault);
    let (membership, name) = (&scenario.cast, fault.fault.name);
    match name {
        "surge" if fault.args.number("per_mille") < Some(1000) => return None,
        "surge" if scenario.workload.name(ARRIVALS.name) == Some("closed") => {
            return Some(t!(
                "each client waits for its response (closed loop): the spike only shortens the \
                think time, and at most {count:one request is|# requests are} in progress",
                count = membership.clients()
            ));
        }
        "surge" => {
            let keeps_up = slowdown(runs).is_none();
            return keeps_up.then(|| t!("the system keeps up with this rate").into());
        }
        "slow" | "reorder" => return Some(t!("messages are only delayed, not lost").into()),
        _ => {}
    }
    let rolls = [runs.without, runs.with].map(|it| best_roll(it, all_servers(it), None, false));
    if let [Some(before), Some(roll)] = rolls
        && (roll.needed..before.answering()).contains(&roll.answering())
    {
        let (connected, all, nodes) = (roll.answering(), roll.members.len(), assumptions.names.1);
        let is_cut_off = |it: &(NodeId, Presence)| {
            it.1 == Presence::Unreachable && !runs.with.node_status(it.0).silent
        };
        return Some(match roll.members.iter().any(is_cut_off) {
            true => t!(
                "{together} of {all} {nodes} still reach each other and form a quorum",
                together = connected,
                all,
                nodes
            ),
            false => t!(
                "the remaining {together} of {all} {nodes} are still a quorum",
                together = connected,
                all,
                nodes
            ),
        });
    }
    if let Some(until) = runs.fault_end().filter(|until| *until < runs.until) {
        return Some(t!(
            "the fault ends at {until}",
            until = crate::text::ms(until)
        ));
    }
    if assumptions.by_votes {
        return None;
    }
    // With several server roles no single threshold applies, and reaching one server is not enough
    // to serve a request.
    let one_role = membership.count(0) == membership.servers();
    if membership.clients() == 0 {
        return within_threshold(runs, assumptions, &FaultAssumptions::of(runs.without))
            .filter(|_| one_role);
    }
    let reach = runs.clients_reach_all().filter(|_| one_role);
    reach.or_else(|| redundancy_reason(runs))
}

/// A clause stating that the extra faulty node voids no guarantee, if true.
fn within_threshold(
    runs: &Runs<'_>,
    assumptions: &FaultAssumptions,
    before: &FaultAssumptions,
) -> Option<String> {
    let mut properties = runs.with.scenario().spec.promises.iter();
    let kept = properties.all(|one| {
        (one.given)(assumptions).is_guaranteed() || !(one.given)(before).is_guaranteed()
    });
    let (all, nodes) = (assumptions.quorums.n, assumptions.names.1);
    let faulty = all - assumptions.left;
    (kept && assumptions.left < before.left).then(|| {
        t!(
            "the algorithm withstands {faulty:one fault|# faults} among {all} {nodes}",
            faulty,
            all,
            nodes
        )
    })
}

/// A clause stating that the remaining nodes of the failed node's role suffice.
fn redundancy_reason(runs: &Runs<'_>) -> Option<String> {
    let (subject, membership) = (runs.subject()?, &runs.with.scenario().cast);
    let works = |node: NodeId| {
        let status = runs.with.node_status(node);
        status.up && status.honest && !status.silent
    };
    let peers = membership.nodes_of(membership.role_index(subject));
    let (all, nodes) = (peers.len(), membership.role(subject).nouns());
    let left = peers.filter(|node| works(NodeId(*node))).count();
    (left > 0 && !works(subject) && !membership.is_client(subject)).then(|| {
        t!(
            "{left} of {all} {nodes} {left:is|are} enough",
            left,
            all,
            nodes
        )
    })
}

/// A sentence on mean latency, if it rises by 10% or more.
fn slowdown(runs: &Runs<'_>) -> Option<String> {
    let latency = |run: &dyn World| outcome(run.event_log(), runs.until).latency;
    let (without, with) = (latency(runs.without)?, latency(runs.with)?);
    let text = t!(
        "Mean latency rises from {before} to {after}.",
        before = ms(without),
        after = ms(with)
    );
    (with > without && with - without >= without / 10).then(|| format!(" {text}"))
}
