//! Explains step by step how a leader crashes, is replaced and comes back.
//!
//! An *account* is a series of captions for a whole run. Each step in `FAILOVER` waits for an
//! event, such as a candidacy, and words a caption for it. `caught_up` gives the closing caption.
//! Visitors can edit the scenario, so each step checks its sentence against the recorded run, and
//! returns `None` if the sentence would be false.

use crate::rules;
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::fault::{FaultInjection, names};
use quorumscope_engine::model::protocol::{Label, NodeId, Rule};
use quorumscope_engine::model::removable;
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::{World, issued_requests};

pub(crate) const ACCOUNTS: &[WrittenAccount] =
    &[WrittenAccount::new(&["raft-failover"], &[caught_up])
        .given(|world| outage(world).is_some())
        .after(FAILOVER)
        .concluding()];

const FAILOVER: &[WrittenStep] = &[
    WrittenStep::showing(Trigger::Rule(rules::BECOME_CANDIDATE.name), |moment| {
        let template = text!(
            "{Node} times out first, and asks for votes. A majority makes it the leader of term {round}."
        );
        by_leader(moment, 0, template)
    }),
    WrittenStep::showing(Trigger::Rule(rules::APPEND.name), |moment| {
        let template = text!(
            "{Node} replicates a command. It is committed once {quorum} of the {count} servers store it."
        );
        by_leader(moment, 0, template)
    }),
    WrittenStep::showing(Trigger::Action(names::CRASH), leader_crashes),
    WrittenStep::showing(Trigger::Rule(rules::BECOME_CANDIDATE.name), |moment| {
        let template = text!(
            "{Node} times out, and asks for votes in term {round}. A voter with a newer log would refuse."
        );
        by_leader(moment, 1, template)
    }),
    WrittenStep::showing(Trigger::Rule(rules::BECOME_LEADER.name), |moment| {
        let template = text!(
            "{Node} wins and takes over. The running servers are still a majority, so entries commit again."
        );
        by_leader(moment, 1, template)
    }),
];

/// Returns the crash and the restart of one server, provided that nothing else fails and quorums
/// are majorities.
fn outage(world: &dyn World) -> Option<[&FaultInjection; 2]> {
    let scenario = world.scenario();
    let script = scenario.script.iter();
    let mut faults = script.filter(|action| action.fault.name != names::REQUEST);
    let crash = faults.next()?;
    let restart = faults.next()?;
    let votes = scenario.quorums()?;
    let is_plain = (crash.fault.name, restart.fault.name) == (names::CRASH, names::RESTART)
        && crash.args.node("node") == restart.args.node("node")
        && faults.next().is_none()
        && votes.n == u32::from(scenario.servers())
        && votes.quorum == votes.n / 2 + 1
        && scenario
            .settings
            .name(removable::SETTING)
            .is_none_or(|rule| rule == "none");
    is_plain.then_some([crash, restart])
}

/// Returns the event's label, if the event is an application of `rule`.
fn applied(event: &Event, rule: &Rule) -> Option<Label> {
    match event.kind {
        EventKind::RuleApplied(applied_rule, label) if applied_rule.name == rule.name => {
            Some(label)
        }
        _ => None,
    }
}

/// Returns the winner and term of each election, or `None` unless exactly two elections were won.
fn leaders(world: &dyn World) -> Option<[(NodeId, u32); 2]> {
    let events = world.event_log().events.iter();
    let winners = events.filter_map(|event| {
        applied(event, rules::BECOME_LEADER).map(|label| (event.node, label.view))
    });
    Vec::from_iter(winners).try_into().ok()
}

/// Returns a step about all servers, if the event is by the first (`index` 0) or second (`index` 1)
/// leader, in the term that this leader wins.
fn by_leader(
    StepContext {
        world, event, at, ..
    }: StepContext<'_>,
    index: usize,
    template: &str,
) -> Option<AccountStep> {
    let EventKind::RuleApplied(_, label) = event.kind else {
        return None;
    };
    let scenario = world.scenario();
    let fields = Fields::new(&scenario.membership)
        .node("node", event.node)
        .number("round", label.view)
        .number("quorum", scenario.quorums()?.quorum)
        .number("count", scenario.servers());
    let mut step = AccountStep::new(at, say(template, &fields).text);
    step.nodes.extend((0..scenario.servers()).map(NodeId));
    (leaders(world)?[index] == (event.node, label.view)).then_some(step)
}

/// Returns the step for the crash, if the crashed server is the first leader.
fn leader_crashes(StepContext { world, at, .. }: StepContext<'_>) -> Option<AccountStep> {
    let [(leader, _), _] = leaders(world)?;
    let [crash, _] = outage(world)?;
    let fields = Fields::new(&world.scenario().membership).node("node", leader);
    let template = text!(
        "The leader ({node}) crashes. Its heartbeats stop, so nothing resets the followers' election timers."
    );
    let mut step = AccountStep::new(at, say(template, &fields).text);
    step.nodes
        .extend((0..world.scenario().servers()).map(NodeId));
    (crash.args.node("node") == Some(leader)).then_some(step)
}

/// Returns the closing step, if the first leader ends with the same committed log as its successor,
/// and every request is answered.
fn caught_up(world: &dyn World) -> Option<AccountStep> {
    let [(old_leader, _), (new_leader, _)] = leaders(world)?;
    let [_, restart] = outage(world)?;
    let log = |node| world.executed(node).into_iter().map(|entry| entry.digest);
    let at = world.executed(old_leader).last()?.at;
    let has_recovered = old_leader != new_leader
        && at > restart.at
        && log(old_leader).eq(log(new_leader))
        && issued_requests(world).all(|request| request.response.is_some());
    let fields = Fields::new(&world.scenario().membership).node("node", old_leader);
    let template = text!(
        "{Node} is back as a follower, and has caught up. No committed entry is lost: the majority that stores it overlaps any majority of voters."
    );
    has_recovered.then(|| AccountStep::new(at, say(template, &fields).text))
}
