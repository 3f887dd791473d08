//! The account of a transaction that is blocked by the coordinator's crash.
//!
//! An account explains a run in a few captioned steps. Here the participants vote yes, the
//! coordinator crashes, and the participants ask each other in vain until the coordinator restarts
//! and aborts. Each step appears only if the run supports what it says.

use crate::node::COORDINATOR;
use crate::spec::properties::Termination;
use crate::spec::settings;
use crate::{kinds, rules};
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::fault::names;
use quorumscope_engine::t;
use quorumscope_engine::world::World;

pub(crate) const ACCOUNTS: &[WrittenAccount] =
    &[
        WrittenAccount::new(&["commit-blocked"], &[blocked_until_restart])
            .given(restarts_only_the_coordinator)
            .after(BLOCKING)
            .concluding(),
    ];

const BLOCKING: &[WrittenStep] = &[
    WrittenStep::showing(Trigger::Send(kinds::PREPARE.name), |moment| {
        let sentence = t!("The coordinator asks every participant to vote on the transaction.");
        Some(AccountStep::new(moment.at, sentence))
    }),
    WrittenStep::showing(Trigger::Send(kinds::VOTE_YES.name), |moment| {
        let sentence = t!(
            "A yes vote is a promise: the participant keeps its locks, and may no longer abort on its own."
        );
        Some(AccountStep::new(moment.at, sentence))
    }),
    WrittenStep::showing(Trigger::Action(names::CRASH), crash_after_all_votes),
    WrittenStep::showing(Trigger::Rule(rules::ASK.name), |moment| {
        let sentence = t!(
            "The participants ask each other in vain. None can tell whether the coordinator has committed or aborted."
        );
        Some(AccountStep::new(moment.at, sentence))
    }),
    // The recovery rule also proves that the coordinator had not decided, so no node could have
    // answered the participants.
    WrittenStep::showing(Trigger::Rule(rules::RECOVER.name), |moment| {
        let sentence = t!("The coordinator restarts, finds no decision in its log, and aborts.");
        Some(AccountStep::new(moment.at, sentence))
    }),
];

/// Returns whether the run is two-phase commit in which participants can ask each other, and the
/// coordinator's crash and restart are its only faults.
fn restarts_only_the_coordinator(world: &dyn World) -> bool {
    let scenario = world.scenario();
    let settings = settings::read(&scenario.settings);
    let script = scenario.script.iter();
    let faults = script.map(|action| (action.fault.name, action.args.node("node")));
    !settings.three_phases
        && settings.cooperative
        && scenario.membership.total() > 2
        && scenario
            .settings
            .name(settings::BROKEN.name)
            .is_none_or(|rule| rule == "none")
        && faults.eq([names::CRASH, names::RESTART].map(|name| (name, Some(COORDINATOR))))
}

/// Returns the step for the coordinator's crash, if every participant had voted yes by then.
fn crash_after_all_votes(StepContext { world, at, .. }: StepContext<'_>) -> Option<AccountStep> {
    // Skip node 0, the coordinator.
    let mut vote_times = world.checker::<Termination>()?.in_doubt_since[1..].iter();
    let sentence = t!(
        "The coordinator crashes. The participants have all voted yes, so they are in doubt and must wait."
    );
    vote_times
        .all(|vote_time| vote_time.is_some_and(|since| since <= at))
        .then(|| AccountStep::new(at, sentence))
}

/// Returns the closing step, which says how long the participants were blocked, if their last
/// decision came after the restart.
fn blocked_until_restart(world: &dyn World) -> Option<AccountStep> {
    let mut script = world.scenario().script.iter();
    let restart = script.find(|action| action.fault.name == names::RESTART)?;
    let termination = world.checker::<Termination>()?;
    let first_vote = termination.in_doubt_since.iter().flatten().min()?;
    let decided = termination.last_decision.filter(|at| *at > restart.at)?;
    let sentence = t!(
        "After a yes vote, only the coordinator may decide. So its crash blocked the participants for {time}, with their locks held.",
        time = duration(decided.since(*first_vote))
    );
    Some(AccountStep::new(decided, sentence))
}
