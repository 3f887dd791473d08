//! The account of a map task whose DataNode crashes. An account explains a run in a few captioned
//! steps; here they are the assignment, the crash, the timeout and the second attempt.

use crate::rules;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::declarations::demo::applies_rule;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(crate) const ACCOUNTS: &[WrittenAccount] =
    &[WrittenAccount::new(&["worker-dies-mapping"], &[runs_again])
        .given(|world| crash(world).is_some())
        .after(STEPS)];

const STEPS: &[WrittenStep] = &[
    WrittenStep::at(Trigger::Rule(rules::MAP.name), |_| {
        Some(t!("The NameNode gives each block's map task to a DataNode.").into())
    }),
    WrittenStep::showing(Trigger::Action(names::CRASH), |moment| {
        about_crashed(
            moment,
            text!("{Node} crashes before it finishes its map task. No other node is told."),
        )
    }),
    WrittenStep::showing(Trigger::Where(is_declared_dead), |moment| {
        about_crashed(
            moment,
            text!("Timeout. {Who} has had no heartbeat from {node}, and declares it dead."),
        )
    }),
];

/// Returns the time and the node of the script's only action, if that action is a crash.
fn crash(world: &dyn World) -> Option<(Time, NodeId)> {
    match &world.scenario().script[..] {
        [action] if action.fault.name == names::CRASH => {
            Some((action.at, action.args.node("node")?))
        }
        _ => None,
    }
}

fn is_declared_dead(event: &Event, world: &dyn World) -> bool {
    matches!(event.kind, EventKind::Claimed(Claim::Suspects { node, on: true })
        if crash(world).is_some_and(|(_, crashed)| crashed == node))
}

/// Returns a step whose caption fills `template` with the event's node and the crashed node.
fn about_crashed(
    StepContext {
        world, event, at, ..
    }: StepContext<'_>,
    template: &str,
) -> Option<AccountStep> {
    let fields = Fields::new(&world.scenario().membership)
        .node("who", event.node)
        .node("node", crash(world)?.1);
    Some(AccountStep::naming(at, say(template, &fields)))
}

/// Returns the closing step, placed in the middle of the task's second attempt. Returns `None`
/// unless the crash cost exactly one task, which the crashed node had not finished.
fn runs_again(world: &dyn World) -> Option<AccountStep> {
    let (crashed_at, node) = crash(world)?;
    let events = &world.event_log().events;
    let uses = |rule| events.iter().filter(move |event| applies_rule(event, rule));
    let task = |event: &Event| match event.kind {
        EventKind::RuleApplied(_, label) => Some(label),
        _ => None,
    };
    // Exactly one task must have been rescheduled, with two attempts of which one finished.
    let [retry] = Vec::from_iter(uses(rules::AGAIN.name))[..] else {
        return None;
    };
    let of_task = |rule| Vec::from_iter(uses(rule).filter(|event| task(event) == task(retry)));
    let attempts = of_task(rules::MAP.name);
    let ends = of_task(rules::MAPPED.name);
    let ([first_attempt, second_attempt], [done]) = (&attempts[..], &ends[..]) else {
        return None;
    };
    let declared = events.iter().find(|event| is_declared_dead(event, world))?;
    let fields = Fields::new(&world.scenario().membership)
        .node("node", node)
        .node("other", done.node)
        .text("time", duration(second_attempt.at.since(crashed_at)));
    let template = text!(
        "The map task of {node} runs again on {other}, {time} after the crash. No other task is repeated."
    );
    let is_cause = first_attempt.at <= crashed_at
        && declared.at == retry.at
        && retry.at <= second_attempt.at
        && second_attempt.at < done.at;
    is_cause.then(|| {
        AccountStep::naming(
            Time(second_attempt.at.0.midpoint(done.at.0)),
            say(template, &fields),
        )
    })
}
