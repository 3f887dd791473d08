//! Explains step by step why pBFT needs the COMMIT phase.
//!
//! Cut links let only one replica prepare a request. The view change that follows does not hear
//! from that replica, so the new primary gives the sequence number to another request. With COMMIT
//! this is harmless, because the lone replica has not executed yet. Without COMMIT it has, and the
//! replicas disagree.
//!
//! The same steps serve the presets `with-commit` and `without-commit`. A step returns `None` if
//! the run does not fit its sentence.

use super::handover::{CALLS, opening, received};
use super::reading::{
    described, fields, including, is_textbook_up_to_commit, name, request_of, sent, servers,
    settled, step,
};
use crate::spec::settings;
use crate::{kinds, rules};
use quorumscope_engine::declarations::account::{AccountStep, StepContext, Trigger, WrittenStep};
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::{Label, NodeId};
use quorumscope_engine::text;
use quorumscope_engine::text::template::Fields;
use quorumscope_engine::trace::event_log::Executed;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;

pub(super) const STEPS: &[WrittenStep] = &[
    WrittenStep::showing(Trigger::Send(kinds::PRE_PREPARE.name), proposal),
    WrittenStep::showing(Trigger::Rule(rules::PREPARED.name), alone),
    CALLS,
    WrittenStep::showing(Trigger::Send(kinds::NEW_VIEW.name), unheard),
    WrittenStep::showing(Trigger::Rule(rules::ENTER.name), reused),
];

/// Returns whether the only faults are cut links.
pub(super) fn has_only_cuts(world: &dyn World) -> bool {
    let scenario = world.scenario();
    let mut script = scenario.script.iter();
    script.len() > 0
        && script.all(|action| action.fault.name == names::CUT)
        && is_textbook_up_to_commit(scenario)
}

fn has_commit(world: &dyn World) -> bool {
    !world
        .scenario()
        .settings
        .flag(settings::WITHOUT_COMMIT.name)
}

/// Returns the replica and the label, if exactly one replica prepares exactly one proposal in the
/// first view.
fn lone(world: &dyn World) -> Option<(NodeId, Label)> {
    let events = world.event_log().events.iter();
    let mut prepared = events.filter_map(|event| match event.kind {
        EventKind::RuleApplied(rule, label)
            if rule.name == rules::PREPARED.name && label.view == 0 =>
        {
            Some((event.node, label))
        }
        _ => None,
    });
    // Take the first event, but only if there is no second.
    prepared.next().filter(|_| prepared.next().is_none())
}

/// Returns what a replica has executed at a sequence number.
fn entry(world: &dyn World, node: NodeId, sequence: u64) -> Option<&Executed> {
    let mut log = world.executed(node).into_iter();
    log.find(|entry| entry.sequence == sequence)
}

/// Returns the template fields that all of the account's sentences share, or `None` unless the
/// second view gives the sequence number to a different batch.
fn about(world: &dyn World) -> Option<Fields<'_>> {
    let (node, label) = lone(world)?;
    let new_primary = sent(world, kinds::NEW_VIEW.name, &|_| true).first()?.from;
    let rival_entry =
        entry(world, new_primary, label.sequence).filter(|entry| entry.digest != label.digest)?;
    let fields = fields(world)
        .node("who", node)
        .node("primary", new_primary)
        .number("slot", label.sequence)
        .text("first", name(world, request_of(world, label)?))
        .text("second", described(world, &rival_entry.ops));
    Some(fields)
}

/// Returns the step in which the primary proposes the request, and some votes are lost.
fn proposal(StepContext { world, at, .. }: StepContext<'_>) -> Option<AccountStep> {
    let (_, lone_label) = lone(world)?;
    let messages = [kinds::PRE_PREPARE.name, kinds::PREPARE.name]
        .map(|kind| sent(world, kind, &|label| label == lone_label));
    let template = text!(
        "The primary proposes request {first} at sequence number {slot}, but the network loses some of the votes."
    );
    let is_lost = |event: &Event| {
        matches!(event.kind, EventKind::Dropped(lost, _)
            if messages[1].iter().any(|vote| vote.message == lost.message))
    };
    let has_lost_vote = world.event_log().events.iter().any(is_lost);
    let step = step(world, at, template, &about(world)?, &messages.concat());
    has_lost_vote.then_some(step)
}

/// Returns the step in which a single replica prepares the request.
fn alone(StepContext { world, at, .. }: StepContext<'_>) -> Option<AccountStep> {
    let (_, lone_label) = lone(world)?;
    let template = if has_commit(world) {
        text!(
            "Only {who} hears a quorum for {first}. It does not execute yet: it sends COMMIT, and waits for {quorum} of them."
        )
    } else {
        text!(
            "Only {who} hears a quorum for {first}. Without COMMIT it executes at once, although nobody else knows of that quorum."
        )
    };
    let commits = sent(world, kinds::COMMIT.name, &|label| label == lone_label);
    Some(step(world, at, template, &about(world)?, &commits))
}

/// Returns the step in which the new primary opens its view without having heard from that replica.
fn unheard(StepContext { world, at, .. }: StepContext<'_>) -> Option<AccountStep> {
    let (node, _) = lone(world)?;
    let new_view = opening(world)?;
    let reporters = Vec::from_iter(received(world)?.iter().map(|view_change| view_change.from));
    let template = text!(
        "{Primary} cannot wait for more than {quorum} reports. None is from {who}, the only one that has prepared {first}."
    );
    let step = step(world, at, template, &about(world)?, &[new_view]);
    (!reporters.contains(&node) && node != new_view.from).then(|| including(step, &reporters))
}

/// Returns the step in which the new primary gives the sequence number to another request.
fn reused(StepContext { world, at, .. }: StepContext<'_>) -> Option<AccountStep> {
    let slot = (opening(world)?.label.view, lone(world)?.1.sequence);
    let messages = [kinds::PRE_PREPARE.name, kinds::PREPARE.name]
        .map(|kind| sent(world, kind, &|label| (label.view, label.sequence) == slot));
    let template = text!(
        "No report says that sequence number {slot} is taken, so {primary} gives it to {second}."
    );
    let at = at.max(messages[0].first()?.at);
    Some(step(
        world,
        at,
        template,
        &about(world)?,
        &messages.concat(),
    ))
}

/// Returns the closing step, once all replicas have executed the sequence number. With COMMIT they
/// all agree, and without COMMIT the lone replica differs.
pub(super) fn lost_number(world: &dyn World) -> Option<AccountStep> {
    let (node, label) = lone(world)?;
    // Check that only the lone replica has executed the first request, and only if there is no
    // COMMIT.
    for replica in servers(world, &|_| true) {
        let entry = entry(world, replica, label.sequence)?;
        let has_first = entry.digest == label.digest;
        if has_first != (replica == node && !has_commit(world)) {
            return None;
        }
    }
    let template = if has_commit(world) {
        text!(
            "All execute {second} at sequence number {slot}. That is safe, since {who} had not executed {first}. Had {quorum} replicas sent COMMIT, the new primary would have heard of {first}."
        )
    } else {
        text!(
            "At sequence number {slot}, {who} has executed {first}, but the others execute {second}. With COMMIT it would wait until {quorum} have prepared {first}, and any {quorum} reports include one of those."
        )
    };
    let conclusion = step(world, settled(world), template, &about(world)?, &[]);
    Some(including(conclusion, &servers(world, &|_| true)))
}
