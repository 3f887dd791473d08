//! Writes the closing caption for a run with two-faced or silent traitors.
//!
//! Each ending first compares the number of traitors with the number that the cluster tolerates,
//! and then says what followed. The honest replicas were split, or stopped, or unharmed without any
//! guarantee, or they tolerated the lie. An ending returns `None` if it does not describe the run.

use super::reading::{
    described, fields, has_losses, honest, is_textbook, latency, name, sent, settled, step,
    view_changes, without_faults,
};
use crate::kinds;
use quorumscope_bft::stage::execution;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::common_properties::AGREEMENT;
use quorumscope_engine::check::property::PropertyStatus;
use quorumscope_engine::declarations::account::{AccountStep, Ending};
use quorumscope_engine::declarations::overview::byzantine_count;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::fault::behaviours::{SILENT, TWO_FACED};
use quorumscope_engine::model::protocol::{NodeId, Op};
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::world::{World, issued_requests};
use std::cmp::Reverse;

pub(super) const ENDINGS: &[Ending] = &[split, stopped, unguaranteed, tolerated];

/// Returns whether the run has faults, and all of them are replicas that are two-faced from the
/// start, or all are replicas that are silent from the start.
pub(super) fn has_only_traitors(world: &dyn World) -> bool {
    let scenario = world.scenario();
    let traitors = count_of(world, TWO_FACED.name).max(count_of(world, SILENT.name));
    traitors > 0 && traitors == scenario.script.len() && is_textbook(scenario)
}

/// Counts the replicas that have this behaviour from the start.
fn count_of(world: &dyn World, behaviour: &str) -> usize {
    let scenario = world.scenario();
    let has_behaviour = |node: &NodeId| scenario.behaviour_of(*node, Time::ZERO) == Some(behaviour);
    (0..scenario.servers())
        .map(NodeId)
        .filter(has_behaviour)
        .count()
}

/// Returns whether there are at most f traitors.
fn is_within(world: &dyn World) -> bool {
    byzantine_count(world.scenario()) <= world.scenario().votes().f
}

fn agreement(world: &dyn World) -> Option<&PropertyStatus> {
    let mut properties = world.properties().iter();
    properties.find(|status| status.promise.name == AGREEMENT.name && status.checked)
}

/// Builds the closing step: a sentence about the number of traitors tolerated, followed by the
/// sentences in `templates`.
fn point(world: &dyn World, at: Time, templates: &[&str], fields: Fields<'_>) -> AccountStep {
    let bound_sentence = match (is_within(world), world.scenario().votes().f) {
        (true, _) => {
            text!(
                "{n} replicas tolerate {tolerated:one traitor|# traitors}, and there {f:is one|are #}."
            )
        }
        (false, 0) => {
            text!(
                "{n:One replica tolerates|# replicas tolerate} no traitor, but there {f:is one|are #}."
            )
        }
        (false, _) => text!(
            "{n} replicas tolerate only {tolerated:one traitor|# traitors}, but there are {f}."
        ),
    };
    let fields = fields
        .number("f", byzantine_count(world.scenario()))
        .number("tolerated", world.scenario().votes().f)
        .number("honest", honest(world).len() as u64);
    let mut point = step(world, at, bound_sentence, &fields, &[]);
    for template in templates {
        point.sentence.push(' ');
        point.sentence.push_str(&say(template, &fields).text);
    }
    point
}

/// Returns the ending in which too many traitors make two honest replicas execute different
/// requests at one sequence number.
fn split(world: &dyn World) -> Option<AccountStep> {
    let witness = agreement(world)?.witnesses.first()?;
    let side = |index| {
        let entry = execution(world.event_log(), witness, index)?;
        Some((witness.nodes[index], entry))
    };
    let mut sides = [side(0)?, side(1)?];
    // The null request comes last, where its explanation does not interrupt the sentence.
    if sides[0].1.ops.is_empty() || !sides[1].1.ops.is_empty() && sides[1].0 < sides[0].0 {
        sides.swap(0, 1);
    }
    let [(who, first), (peer, second)] = sides;
    let fields = fields(world)
        .node("who", who)
        .node("peer", peer)
        .number("slot", witness.sequence)
        .text("first", described(world, &first.ops))
        .text("second", described(world, &second.ops));
    let template = text!(
        "The honest replicas are split: at sequence number {slot}, {who} executes {first}, but {peer} executes {second}."
    );
    (!is_within(world)).then(|| point(world, witness.at, &[template], fields))
}

/// Returns the ending in which the traitors are silent, and the honest replicas are too few for a
/// quorum.
fn stopped(world: &dyn World) -> Option<AccountStep> {
    let scenario = world.scenario();
    let is_stopped = count_of(world, SILENT.name) > 0
        && honest(world).len() < scenario.votes().quorum as usize
        && issued_requests(world).next().is_some()
        && issued_requests(world).all(|request| request.response.is_none());
    // Show the step when the first VIEW-CHANGE typically arrives.
    let view_changes = sent(world, kinds::VIEW_CHANGE.name, &|_| true);
    let heard = |at| at + scenario.latency.sampled_mean();
    let at = view_changes
        .first()
        .map_or(world.now(), |call| heard(call.at));
    let template = text!(
        "Silence stops all work: a quorum needs {quorum} votes, and only {honest:one replica is|# replicas are} honest."
    );
    is_stopped.then(|| point(world, at, &[template], fields(world)))
}

/// Returns the ending in which there are too many traitors, but they did no harm in this run. The
/// caption says what they could have done.
fn unguaranteed(world: &dyn World) -> Option<AccountStep> {
    let sizes = world.scenario().votes();
    let traitors = byzantine_count(world.scenario());
    let template = if honest(world).len() < 2 {
        text!(
            "No two honest replicas remain to disagree, so agreement proves nothing: the traitors alone decide what is executed."
        )
    } else if traitors >= sizes.quorum {
        text!("The traitors are a quorum by themselves, so they alone decide what is executed.")
    } else if sizes.safe_with(traitors) {
        text!(
            "A lie cannot split the {honest} honest replicas, but silence could stop them: a quorum needs {quorum} votes."
        )
    } else {
        text!(
            "Nobody is split in this run, but a lie could do it: two quorums of {quorum} may share only traitors."
        )
    };
    let holds = !is_within(world) && agreement(world)?.holds();
    holds.then(|| point(world, settled(world), &[template], fields(world)))
}

/// Returns the ending in which a tolerated number of traitors lie, which only costs time.
fn tolerated(world: &dyn World) -> Option<AccountStep> {
    let has_lied =
        (world.begun_actions().iter()).any(|action| action.has_acted && !action.has_only_withheld);
    let is_lie = count_of(world, TWO_FACED.name) > 0 && has_lied && world.scenario().clients() > 1;
    if !(is_lie && is_within(world) && agreement(world)?.holds()) || has_losses(world) {
        return None;
    }
    let issued = issued_requests(world).count() as u64;
    let answered = issued_requests(world).filter_map(latency).count() as u64;
    let mut fields = fields(world)
        .number("all", issued)
        .number("answered", answered);
    if answered < issued {
        let template = text!(
            "The lie splits nobody, but only {answered} of {all} requests are answered within the time limit."
        );
        return Some(point(world, settled(world), &[template], fields));
    }
    let mut result = text!("The lie splits nobody: all {all} requests are answered.");
    if let Some(&[first, second]) = common_log(world).as_deref() {
        result = text!("All honest replicas execute {first}, then {second}.");
        fields = fields
            .text("first", name(world, first))
            .text("second", name(world, second));
    }
    // Measure the cost of the lie by comparing the slowest request with the same run without
    // faults.
    let slowest =
        issued_requests(world).max_by_key(|request| (latency(request), Reverse(request.at)))?;
    let slowest_latency = latency(slowest)?;
    let views = view_changes(world, slowest)?;
    let (usual_latency, usual_views) = without_faults(world, slowest.op)?;
    let cost = match (views, usual_views) {
        _ if slowest_latency <= usual_latency && views == 0 => return None,
        (0, _) if issued > 2 => text!("But {request} takes {time} instead of {usual}."),
        (0, _) => text!("The lie only delays {request}: {time} instead of {usual}."),
        (_, 0) => text!(
            "With {views:a view change|# view changes}, {request} takes {time} instead of {usual}."
        ),
        _ => text!(
            "The timeout is too short: after {views:a view change|# view changes}, {request} takes {time}."
        ),
    };
    let fields = fields
        .text("request", name(world, slowest.op))
        .number("views", views)
        .text("time", duration(slowest_latency))
        .text("usual", duration(usual_latency));
    Some(point(world, settled(world), &[result, cost], fields))
}

/// Returns the requests that the honest replicas have executed, if all of them have the same log.
fn common_log(world: &dyn World) -> Option<Vec<Op>> {
    let mut logs = honest(world).into_iter().map(|node| {
        let entries = world.executed(node).into_iter();
        Vec::from_iter(entries.flat_map(|entry| entry.ops.iter().copied()))
    });
    let first = logs.next()?;
    logs.all(|log| log == first).then_some(first)
}
