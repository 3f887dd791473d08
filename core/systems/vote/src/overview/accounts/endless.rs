//! The account (a few captioned steps that explain a run) of a vote that slow links alone keep from
//! deciding.
//!
//! The steps go through the first round, and then show that later rounds begin with the same split
//! of values. Each step checks its statement against the run, and returns `None` if the run does
//! not bear it out.

use crate::kinds;
use crate::overview::voting::{awaited, tolerated, voters};
use crate::spec::settings;
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::model::removable::removed;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(super) const ACCOUNT: WrittenAccount = WrittenAccount::new(&["four-slow-links"], &[undecided])
    .given(|world| {
        let scenario = world.scenario();
        let mut script = scenario.script.iter();
        !scenario.script.is_empty()
            && script.all(|action| action.fault.name == "slow")
            && !settings(&scenario.settings, &scenario.membership).coin
            && removed(&scenario.settings).is_none()
    })
    .after(STEPS)
    .concluding();

const STEPS: &[WrittenStep] = &[
    WrittenStep::showing(Trigger::Start, reports),
    WrittenStep::showing(Trigger::Send(kinds::PROPOSE_1.name), proposals),
    WrittenStep::showing(Trigger::Where(|event, _| begins(event, 2)), adoption),
    WrittenStep::showing(
        Trigger::Where(|event, _| begins(event, 3)),
        |StepContext { at, .. }| {
            let sentence = t!(
                "The same links stay slow, so each new round begins with the same split of values."
            );
            Some(AccountStep::new(at, sentence))
        },
    ),
];

/// Returns whether the event is a process beginning the round `wanted`.
fn begins(event: &Event, wanted: u32) -> bool {
    matches!(event.kind, EventKind::Claimed(Claim::Entered { round, .. }) if round == wanted)
}

/// Returns the processes that send a message of this kind in the first round.
fn senders(world: &dyn World, kind: &'static str) -> Vec<NodeId> {
    let events = world.event_log().events.iter();
    let first_round = events
        .filter(|event| matches!(event.kind, EventKind::Sent { label, .. } if label.view == 1));
    let sent = first_round.filter(|event| Trigger::Send(kind).is(event, world));
    let mut senders = Vec::from_iter(sent.map(|event| event.node));
    senders.sort_unstable();
    senders
}

/// Returns the opening step, which explains why a process does not wait for all reports.
fn reports(StepContext { world, at, .. }: StepContext<'_>) -> Option<AccountStep> {
    let sentence = match (awaited(world), tolerated(world)) {
        (1, 1) => t!(
            "Some links are slow. Each process reports its value, and waits for only one other: the third may have crashed."
        )
        .into(),
        (count, _) => t!(
            "Some links are slow. Each process reports its value, and waits for only {count:one other report|# other reports}: the rest may have crashed.",
            count
        ),
    };
    (tolerated(world) > 0).then(|| AccountStep::new(at, sentence))
}

/// Returns the step in which only some processes see a majority, or `None` if all do.
fn proposals(StepContext { world, event, .. }: StepContext<'_>) -> Option<AccountStep> {
    let fields = Fields::new(&world.scenario().membership)
        .nodes("who", &senders(world, kinds::PROPOSE_1.name));
    let template = text!(
        "The delays determine which reports count. Only {who} {who:sees|see} a majority, and {who:proposes|propose} 1."
    );
    let mut step = AccountStep::naming(event.at, say(template, &fields));
    if let EventKind::Sent { message, .. } = event.kind {
        step.messages.push(message);
    }
    (!senders(world, kinds::PROPOSE_NONE.name).is_empty()).then_some(step)
}

/// Returns the step in which the proposal of 1 comes too late for the processes that began with 0.
/// The closing step checks that they report 0 again, so they cannot have counted such a proposal.
fn adoption(StepContext { world, at, .. }: StepContext<'_>) -> Option<AccountStep> {
    let zeros = senders(world, kinds::REPORT_0.name);
    let fields = Fields::new(&world.scenario().membership)
        .nodes("who", &zeros)
        .number("count", tolerated(world) as u64 + 1);
    let template = text!(
        "A decision needs {count} equal proposals. But 1 comes too late for {who}, which {who:falls|fall} back to 0."
    );
    let kinds = world.scenario().spec.kinds;
    let step = AccountStep::naming(at, say(template, &fields)).with_messages(world, &|transit| {
        let is_proposal = kinds[usize::from(transit.kind)].name == kinds::PROPOSE_1.name;
        is_proposal && transit.label.view == 1 && zeros.contains(&transit.to)
    });
    (!zeros.is_empty()).then_some(step)
}

/// Returns the closing step, if no message is lost, and no process decides or ever changes its
/// estimate.
fn undecided(world: &dyn World) -> Option<AccountStep> {
    let mut rounds = usize::MAX;
    for node in voters(world) {
        let log = world.details(node).log;
        let initial = log.first()?.stage;
        if world.summary(node).done > 0 || log.iter().any(|round| round.stage != initial) {
            return None;
        }
        // The last round in the log has begun, but is not complete.
        rounds = rounds.min(log.len() - 1);
    }
    let sentence = t!(
        "No crash, no loss, and no decision in {rounds} rounds. No process can tell slow from crashed, so timing alone can keep a vote split forever.",
        rounds
    );
    let is_lossless = world.stats().dropped.iter().sum::<u64>() == 0;
    (is_lossless && rounds > 1).then(|| AccountStep::new(world.now(), sentence))
}
