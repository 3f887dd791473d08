//! Explains step by step why a prepared request survives a view change, even if a traitor tries to
//! drop it.
//!
//! A quorum prepares a request, and then the primary crashes. In `HIDING`, a backup leaves the
//! request out of its VIEW-CHANGE, but an honest replica reports it anyway. In `OMITTING`, the new
//! primary leaves the request out of its NEW-VIEW, and the backups reject that message.
//!
//! The captions call a VIEW-CHANGE a *report*. A step returns `None` if the recorded run does not
//! fit its sentence.

use super::failover;
use super::reading::{
    Sent, fields, honest, including, is_honest, is_textbook, name, request_of, senders, sent,
    servers, step,
};
use crate::replica::primary;
use crate::{kinds, rules};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::account::{AccountStep, StepContext, Trigger, WrittenStep};
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::{Label, NodeId, Rule};
use quorumscope_engine::text;
use quorumscope_engine::text::template::Fields;
use quorumscope_engine::trace::{Event, EventKind, Transit};
use quorumscope_engine::world::World;

const PREPARED: WrittenStep = WrittenStep::showing(Trigger::Start, prepared);
const CRASH: WrittenStep = failover::CRASH[0];
pub(super) const CALLS: WrittenStep =
    WrittenStep::showing(Trigger::Send(kinds::VIEW_CHANGE.name), calls);
const OPENS: Trigger = Trigger::Send(kinds::NEW_VIEW.name);

pub(super) const HIDING: &[WrittenStep] =
    &[PREPARED, CRASH, CALLS, WrittenStep::showing(OPENS, hidden)];
pub(super) const OMITTING: &[WrittenStep] =
    &[PREPARED, CRASH, CALLS, WrittenStep::showing(OPENS, bound)];

/// Returns whether the faults are one tolerated traitor with this behaviour, one crash, and any
/// number of cut links.
pub(super) fn has_traitor_and_crash(world: &dyn World, behaviour: &str) -> bool {
    let scenario = world.scenario();
    let count = |name: &str| {
        let script = scenario.script.iter();
        script.filter(|action| action.fault.name == name).count()
    };
    let behaves = |node| scenario.behaviour_of(node, scenario.until) == Some(behaviour);
    (count(names::CORRUPT), count(names::CRASH)) == (1, 1)
        && count(names::CUT) + 2 == scenario.script.len()
        && !servers(world, &behaves).is_empty()
        && scenario.votes().weak() > 1
        && is_textbook(scenario)
}

/// Returns the events in which a replica applied `rule` in `view`.
fn applied<'a>(world: &'a dyn World, rule: &Rule, view: u32) -> Vec<(&'a Event, Label)> {
    let events = world.event_log().events.iter();
    Vec::from_iter(events.filter_map(|event| match event.kind {
        EventKind::RuleApplied(applied_rule, label)
            if applied_rule.name == rule.name && label.view == view =>
        {
            Some((event, label))
        }
        _ => None,
    }))
}

/// Returns the first NEW-VIEW of the run, if it opens view 1.
pub(super) fn opening(world: &dyn World) -> Option<Sent> {
    let first = *sent(world, kinds::NEW_VIEW.name, &|_| true).first()?;
    (first.label.view == 1).then_some(first)
}

/// Returns when a backup first accepts the NEW-VIEW for view 1.
pub(super) fn accepted(world: &dyn World) -> Option<Time> {
    Some(applied(world, rules::ENTER, 1).first()?.0.at)
}

/// Returns the VIEW-CHANGEs that the primary of view 1 has received when it opens its view.
pub(super) fn received(world: &dyn World) -> Option<Vec<Transit>> {
    let new_view = opening(world)?;
    let events = world.event_log().events.iter();
    let before = events.take_while(|event| Sent::by(event, kinds::NEW_VIEW.name).is_none());
    Some(Vec::from_iter(before.filter_map(
        |event| match event.kind {
            EventKind::Delivered(view_change)
                if world.kinds()[usize::from(view_change.kind)].name == kinds::VIEW_CHANGE.name
                    && (view_change.to, view_change.label.view) == (new_view.from, 1) =>
            {
                Some(view_change)
            }
            _ => None,
        },
    )))
}

/// The request at stake in the view change: the last request that is prepared in the first view.
struct Stake {
    label: Label,
    /// The replicas that prepare the request, which form a quorum.
    holders: Vec<NodeId>,
    /// When the last of the holders prepares the request.
    at: Time,
}

impl Stake {
    /// Finds the request at stake. Returns `None` if the first primary is still running, or if a
    /// checkpoint covers the request, because no VIEW-CHANGE then mentions it.
    fn of(world: &dyn World) -> Option<Self> {
        let mut preparations = applied(world, rules::PREPARED, 0);
        let label = preparations
            .iter()
            .max_by_key(|(_, label)| label.sequence)?
            .1;
        preparations.retain(|(_, prepared_label)| *prepared_label == label);
        let holders = servers(world, &|node| {
            preparations.iter().any(|(event, _)| event.node == node)
        });
        let at = preparations.last()?.0.at;
        let new_view = opening(world)?;
        let covering = sent(world, kinds::CHECKPOINT.name, &|checkpoint| {
            checkpoint.sequence >= label.sequence
        });
        let is_uncovered = covering
            .iter()
            .all(|checkpoint| checkpoint.at > new_view.at);
        let is_quorum = holders.len() >= world.scenario().votes().quorum as usize;
        let is_primary_gone = at <= new_view.at && !world.node_status(NodeId(0)).up;
        (is_uncovered && is_quorum && is_primary_gone).then_some(Self { label, holders, at })
    }

    /// Returns the honest holders whose VIEW-CHANGEs the new primary has, or `None` if there are
    /// none.
    fn witnesses(&self, world: &dyn World) -> Option<Vec<NodeId>> {
        let view_changes = received(world)?;
        let new_primary = opening(world)?.from;
        let mut witnesses = self.holders.clone();
        witnesses.retain(|node| {
            let has_reported =
                *node == new_primary || view_changes.iter().any(|call| call.from == *node);
            has_reported && is_honest(world, *node)
        });
        (!witnesses.is_empty()).then_some(witnesses)
    }
}

/// Returns the template fields for all sentences about the request at stake.
fn about(world: &dyn World) -> Option<Fields<'_>> {
    let stake = Stake::of(world)?;
    let fields = fields(world)
        .text("request", name(world, request_of(world, stake.label)?))
        .number("slot", stake.label.sequence)
        .number("count", stake.holders.len() as u64)
        .node("primary", opening(world)?.from);
    Some(fields)
}

/// Returns the step in which a quorum prepares the request.
fn prepared(StepContext { world, .. }: StepContext<'_>) -> Option<AccountStep> {
    let stake = Stake::of(world)?;
    let template = text!(
        "{count} replicas prepare {request} at sequence number {slot}. That is a quorum, so no later primary may give that number to another request."
    );
    let step = step(world, stake.at, template, &about(world)?, &[]);
    Some(including(step, &stake.holders))
}

/// Returns the step in which f + 1 replicas have called for view 1, which makes all others join.
fn calls(StepContext { world, .. }: StepContext<'_>) -> Option<AccountStep> {
    let sizes = world.scenario().votes();
    let new_view = opening(world)?;
    let mut calls = sent(world, kinds::VIEW_CHANGE.name, &|label| label.view == 1);
    calls.retain(|call| call.at <= new_view.at);
    let is_enough = |last: &usize| senders(world, &calls[..=*last]).len() >= sizes.weak() as usize;
    let at = calls[(0..calls.len()).find(is_enough)?].at;
    let template = text!(
        "Replicas time out, and report what they have prepared to the next primary, {primary}: VIEW-CHANGE."
    );
    let fields = fields(world).node("primary", primary(1, sizes.n));
    Some(step(world, at, template, &fields, &calls))
}

/// Returns the step in which the new primary counts a traitor's VIEW-CHANGE that hides the request.
fn hidden(StepContext { world, at, .. }: StepContext<'_>) -> Option<AccountStep> {
    let lie = received(world)?.into_iter().find(|call| call.forged)?;
    let fields = about(world)?.node("who", lie.from);
    let template = text!(
        "{Primary} cannot wait for more than {quorum} reports. One is from the traitor, {who}, which hides {request}."
    );
    let stake = Stake::of(world).filter(|stake| stake.holders.contains(&lie.from))?;
    let step = step(world, at, template, &fields, &[]);
    Some(including(step, &stake.witnesses(world)?))
}

/// Returns the closing step in which the backups vote for the request again, at its old sequence
/// number.
pub(super) fn kept(world: &dyn World) -> Option<AccountStep> {
    let stake = Stake::of(world)?;
    let label_in_new_view = Label {
        view: 1,
        ..stake.label
    };
    // Return `None` unless some backup really votes for the request again.
    sent(world, kinds::PREPARE.name, &|label| {
        label == label_in_new_view
    })
    .first()?;
    let fields = about(world)?.nodes("who", &stake.witnesses(world)?);
    let template = text!(
        "{count} replicas prepared {request}, and the new primary hears from {quorum}. Two quorums always share an honest replica, here {who}. So {request} keeps number {slot}."
    );
    let conclusion = step(world, accepted(world)?, template, &fields, &[]);
    Some(including(conclusion, &servers(world, &|_| true)))
}

/// Returns the step that explains why the VIEW-CHANGEs oblige the new primary to keep the request.
fn bound(StepContext { world, at, .. }: StepContext<'_>) -> Option<AccountStep> {
    let witnesses = Stake::of(world)?.witnesses(world)?;
    let template = text!(
        "{Primary} has {quorum} reports. Any {quorum} include an honest replica that prepared {request}, so {request} must keep number {slot}."
    );
    let step = step(world, at, template, &about(world)?, &[opening(world)?]);
    Some(including(step, &witnesses))
}

/// Returns the closing step, if every running honest backup has rejected the NEW-VIEW.
pub(super) fn rejected(world: &dyn World) -> Option<AccountStep> {
    let rejections = applied(world, rules::REJECT_VIEW, 1);
    let mut backups = honest(world);
    backups.retain(|backup| world.node_status(*backup).up);
    // The step is shown when the last of these backups has rejected the message.
    let mut at = Time::ZERO;
    for backup in &backups {
        let (rejection, _) = rejections.iter().find(|(event, _)| event.node == *backup)?;
        at = at.max(rejection.at);
    }
    let template = text!(
        "{Primary}, a traitor, omits {request} from its NEW-VIEW. But it must enclose the signed reports, so every honest backup sees the lie, and rejects it."
    );
    let conclusion = step(world, at, template, &about(world)?, &[]);
    Some(including(conclusion, &backups))
}
