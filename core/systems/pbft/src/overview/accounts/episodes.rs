//! Writes *episodes*: short passages that the step-by-step explanation of a run includes wherever a
//! certain mechanism comes into play.
//!
//! There are three: a read-only request that has to be ordered, a false VIEW-CHANGE that is
//! ignored, and a null request that fills a gap. Each function searches the recorded run, and
//! returns `None` if its episode did not happen.

use super::reading::{fields, first_execution, including, is_honest, request_of, servers, step};
use crate::outcome::split_read::SplitRead;
use crate::replica::primary;
use crate::rules;
use quorumscope_bft::request::NULL;
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::declarations::account::AccountStep;
use quorumscope_engine::model::protocol::{Label, Rule};
use quorumscope_engine::model::removable::removed;
use quorumscope_engine::text;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;

/// Returns the events in which honest replicas applied `rule`, in order.
fn applied<'a>(
    world: &'a dyn World,
    rule: &'static Rule,
) -> impl Iterator<Item = (&'a Event, Label)> {
    let events = world.event_log().events.iter();
    events.filter_map(move |event| match event.kind {
        EventKind::RuleApplied(applied_rule, label) if applied_rule.name == rule.name => {
            is_honest(world, event.node).then_some((event, label))
        }
        _ => None,
    })
}

/// Returns the steps in which the replies to a read-only request differ, so that the client has the
/// request ordered.
pub(super) fn split_read(world: &dyn World) -> Option<Vec<AccountStep>> {
    let mut read = SplitRead::of_slowest(world)?;
    for event in &world.event_log().events {
        read.read(event);
    }
    let fields = fields(world)
        .node("client", read.op.client)
        .text("op", Operations::of(world).name(read.op));
    let mut nodes = servers(world, &|_| true);
    nodes.push(read.op.client);
    let told = |at, template| including(step(world, at, template, &fields, &[]), &nodes);
    let request_template = text!(
        "{Client} sends {op} to all replicas as a read-only request, which they answer without ordering it."
    );
    let replies_template = text!(
        "The replies differ, and no result has the {quorum} equal replies that {client} needs."
    );
    let retry_template =
        text!("Timeout. {Client} sends {op} again, and now the replicas order it like a write.");
    Some(vec![
        told(read.sent_at, request_template),
        told(read.replied_at, replies_template),
        told(read.given_up_at()?, retry_template),
    ])
}

/// Returns a step for the first VIEW-CHANGE that a replica ignores because of a false certificate.
pub(super) fn false_report(world: &dyn World) -> Option<AccountStep> {
    let (event, label) = applied(world, rules::REJECT_CHANGE).next()?;
    let EventKind::Delivered(report) = world.event_log().event(event.cause)?.kind else {
        return None;
    };
    let fields = fields(world)
        .node("who", event.node)
        .node("traitor", report.from)
        .number("slot", label.sequence);
    let template = text!(
        "{Who} ignores the VIEW-CHANGE of {traitor}: it reports sequence number {slot} as prepared, but has too few PREPAREs to prove that."
    );
    let mut rejection = step(world, event.at, template, &fields, &[]);
    rejection.messages.push(report.message);
    Some(rejection)
}

/// Returns the steps for the first null request of an honest primary, and for what becomes of the
/// requests around it.
pub(super) fn gap(world: &dyn World) -> Option<Vec<AccountStep>> {
    let mut accepted = applied(world, rules::PRE_PREPARED);
    let (event, null) = accepted.find(|(_, label)| label.digest == NULL)?;
    // An honest primary proposes a null request only in its NEW-VIEW, below a prepared number.
    let new_primary = primary(null.view, world.scenario().votes().n);
    if !is_honest(world, new_primary) || removed(&world.scenario().settings).is_some() {
        return None;
    }
    // Find a real request that the same replica accepted from the same NEW-VIEW.
    let (_, kept) = accepted.find(|(other, label)| {
        (other.at, other.node, label.view) == (event.at, event.node, null.view)
            && label.digest != NULL
    })?;
    let names = Operations::of(world);
    let fields = fields(world)
        .number("slot", null.sequence)
        .number("kept", kept.sequence)
        .text("request", names.name(request_of(world, kept)?));
    let template = text!(
        "No VIEW-CHANGE reports sequence number {slot} as prepared, so it gets a null request. Number {kept} keeps the prepared {request}."
    );
    let mut steps = vec![step(world, event.at, template, &fields, &[])];
    steps.extend(ordered_again(world, null));
    Some(steps)
}

/// Returns the step in which the request that lost its sequence number to the null request is
/// executed at a later number.
fn ordered_again(world: &dyn World, null: Label) -> Option<AccountStep> {
    let mut proposals = applied(world, rules::PROPOSE);
    let (_, lost) =
        proposals.find(|(_, label)| label.sequence == null.sequence && label.view < null.view)?;
    let op = request_of(world, lost)?;
    let entry = first_execution(world, op).filter(|entry| entry.sequence > null.sequence)?;
    let fields = fields(world)
        .text("op", Operations::of(world).name(op))
        .number("slot", null.sequence)
        .number("later", entry.sequence);
    let template = text!(
        "The old primary had proposed {op} at sequence number {slot}. It is now executed at sequence number {later}."
    );
    Some(step(world, entry.at, template, &fields, &[]))
}
