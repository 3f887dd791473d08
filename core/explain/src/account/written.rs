//! Finds the account that an author has written for a run, and proves that its claims hold.
//!
//! Written words come from the scenario's notes, from a preset, or from the accounts that a demo or
//! a system declares. A declared account is used only if the recorded run bears it out. Nothing
//! here replays a different scenario, so callers do not link the code for such replays.

use super::count;
use super::recording::{Recording, whole_run};
use crate::repeats::Repeats;
use quorumscope_engine::analysis::situation::FirstViolation;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::account::{
    Account, AccountStep, Callouts, PointSource, Twins, WrittenAccount,
};
use quorumscope_engine::declarations::demo;
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::registry::{self, presets};
use quorumscope_engine::replay::trials::{LONGEST_RUN, Trials};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};

/// The maximum number of events in a run whose claims are checked. A demo has no other words to
/// fall back on, so its limit is higher.
pub(super) const MAX_EVENTS: u64 = 50_000;

/// Returns the written account of a scenario's run, if there is one. The work is done in
/// [`slices`](quorumscope_engine::replay::slices).
///
/// The sources, in order of preference, are:
/// - the scenario's notes;
/// - the point of an unchanged preset;
/// - the count of a vote that the last fault has struck;
/// - the first account of the demo or system whose claims hold.
pub async fn written(scenario: &Scenario) -> Option<Account> {
    let notes = scenario.reached_notes().into_iter();
    let mut notes = Vec::from_iter(notes.map(|note| AccountStep::new(note.at, &*note.text)));
    if let Some(last) = notes.pop() {
        return Some(Account::new(notes, last, PointSource::Notes));
    }
    let proved = match count::vote_count_account(scenario).await {
        None => of_system(scenario).await,
        counted => counted,
    };
    // A preset's point replaces the point of the proved account, whose earlier steps are kept.
    let Some((point, callouts)) = of_preset(scenario).await else {
        return proved;
    };
    let mut account =
        proved.unwrap_or(Account::new(Vec::new(), point.clone(), PointSource::Preset));
    account.lead.retain(|step| step.at <= point.at);
    (account.point, account.callouts) = (point, callouts);
    (account.source, account.concludes) = (PointSource::Preset, false);
    Some(account)
}

/// Returns the declared point of the preset that `scenario` matches, and which violations to call
/// out.
async fn of_preset(scenario: &Scenario) -> Option<(AccountStep, Callouts)> {
    let preset = presets::matching(scenario)?;
    let point = registry::system(scenario.spec.name).point(preset.name)?;
    // The sentence uses the preset's own names for nodes and requests, so the membership must be
    // unchanged.
    let statement =
        (point.statement).filter(|_| preset.scenario().membership == scenario.membership)?;
    let trials = Trials::default();
    let world = trials.run_until(scenario, statement.at, &|_| false).await?;
    let callouts = if statement.tells_violation {
        Callouts::Any
    } else {
        Callouts::Off
    };
    Some((point.step(&*world)?, callouts))
}

/// Returns the first declared account of the demo or system whose claims hold for this run.
async fn of_system(scenario: &Scenario) -> Option<Account> {
    let demo = demo::find_demo(scenario);
    let (declared, max_events) = match demo {
        Some(demo) => (std::slice::from_ref(&demo.account), LONGEST_RUN),
        None => (registry::system(scenario.spec.name).accounts(), MAX_EVENTS),
    };
    let single_run_accounts = declared
        .iter()
        .filter(|written| !written.endings.is_empty());
    // Give up if no account is about a single run.
    single_run_accounts.clone().next()?;
    // A premise reads only the scenario, so checking it first may avoid simulating the run.
    let start = open(scenario);
    let may_fit = |written: &&WrittenAccount| (written.premise)(&*start);
    single_run_accounts.clone().find(may_fit)?;
    let mut world = whole_run(scenario, max_events).await?;
    let prove = |world: &dyn World| {
        single_run_accounts
            .clone()
            .find_map(|written| written.prove(world))
    };
    let mut account = prove(&*world);
    // A demo ends at its first violation, so prove the account again for the run up to that
    // instant.
    if let Some(at) = demo.and_then(|_| first_violation(&*world)) {
        world = Recording::until(scenario, at).await.world;
        let mut at_violation = prove(&*world)?;
        // If the rest of the run makes the sentence outdated, it is given with the time of the
        // violation, as the verdict is.
        if account.is_none_or(|at_end| at_end.point.sentence != at_violation.point.sentence) {
            at_violation.concludes = false;
            return Some(at_violation);
        }
        account = Some(at_violation);
    }
    let mut account = account?;
    if demo.is_some() {
        account.point.at = account.point.at.min(last_news(&*world));
    }
    Some(account)
}

/// Returns the time of the first violation, unless the last action is a failure or comes later.
///
/// A demo ends at that violation, where playback pauses by itself. After a failure, however, a demo
/// counts the cost up to the end of the run.
fn first_violation(world: &dyn World) -> Option<Time> {
    let script = &world.scenario().script;
    let last_action = script.iter().max_by_key(|action| action.at);
    let violated_at = FirstViolation::leading(world)?.witness.at;
    let is_pending = |action: &FaultInjection| action.at > violated_at || action.is_failure();
    (!last_action.is_some_and(is_pending)).then_some(violated_at)
}

/// Returns the time from which a run has no events, or only repeats earlier ones. That time may be
/// long before the run's time limit.
fn last_news(world: &dyn World) -> Time {
    let events = &world.event_log().events;
    let last = events.last().map_or(Time::NEVER, |event| event.at);
    Repeats::of(events).steady_from().unwrap_or(last)
}

/// Returns the first declared account that fits two runs in either order, together with the
/// recorded runs.
pub(super) async fn of_twins(runs: [&Scenario; 2]) -> Option<(Twins, [Box<dyn World>; 2])> {
    let declared = registry::system(runs[0].spec.name).accounts().iter();
    let mut proofs = declared.filter_map(|written| Some(written.twins?.1));
    // Simulate the runs only if there is an account of twins, and both runs are of the same system.
    (proofs.clone().next()).filter(|_| runs[0].spec == runs[1].spec)?;
    let first = whole_run(runs[0], MAX_EVENTS).await?;
    let second = whole_run(runs[1], MAX_EVENTS).await?;
    let twins = proofs.find_map(|proof| {
        proof([&*first, &*second]).or_else(|| {
            let mut swapped = proof([&*second, &*first])?;
            swapped.sides.reverse();
            Some(swapped)
        })
    })?;
    Some((twins, [first, second]))
}

/// Cuts an account off at `moment`. Returns the steps before that moment, and the rest of the
/// account if it has words for the moment.
pub(super) fn until(
    mut account: Account,
    moment: Option<Time>,
) -> (Vec<AccountStep>, Option<Account>) {
    let mut steps = std::mem::take(&mut account.lead);
    let Some(moment) = moment else {
        return (steps, Some(account));
    };
    let is_of_notes = account.source == PointSource::Notes;
    // A point about one instant says nothing about a later moment.
    if moment > account.point.at && !account.concludes && !is_of_notes {
        return (Vec::new(), None);
    }
    // An account that is cut short no longer concludes the run.
    if moment < account.point.at {
        (account.concludes, account.callouts) = (false, Callouts::Any);
    }
    steps.push(account.point.clone());
    steps.retain(|step| step.at <= moment);
    // A note is about its own instant, while a step lasts until the next.
    let Some(last) = steps.pop_if(|step| step.at == moment || !is_of_notes) else {
        return (steps, None);
    };
    account.point = last;
    account.point.at = moment;
    (steps, Some(account))
}
