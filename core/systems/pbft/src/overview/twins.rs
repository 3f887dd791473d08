//! Explains why pBFT needs 3f + 1 replicas, by showing two runs side by side (*twins*).
//!
//! One quorum size must pass two tests. In the first run, a traitor votes for two payments of the
//! same coin, and at most one may pass (safety). In the second run, the traitor stays silent, and
//! the payment must still go through (liveness). Among three replicas no quorum size passes both
//! tests, but among four a quorum of three does.
//!
//! The functions check that the quorum sizes really explain both results, and return `None`
//! otherwise.

use super::voting::PREPARE;
use crate::kinds;
use crate::spec::properties;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::account::{
    AccountStep, Side, Trigger, Twins, WrittenAccount,
};
use quorumscope_engine::declarations::overview::VoteCount;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::{World, issued_requests};
use quorumscope_engine::{t, text};

pub(super) const TWO_TESTS: WrittenAccount =
    WrittenAccount::of_twins(["votes-for-both", "stays-silent"], two_tests);

/// The view and the sequence number that the payments compete for.
const FIRST_SLOT: (u32, u64) = (0, 1);
const PAYMENTS: [&str; 2] = [
    text!("request name" | "pay A"),
    text!("request name" | "pay B"),
];

/// Compares the run with a lying traitor and the run with a silent traitor, and words the
/// conclusion.
fn two_tests([lying, silent]: [&dyn World; 2]) -> Option<Twins> {
    let sizes = lying.scenario().votes();
    let silent_sizes = silent.scenario().votes();
    if (sizes.n, sizes.quorum) != (silent_sizes.n, silent_sizes.quorum) {
        return None;
    }
    let n = sizes.n as usize;
    let quorum = sizes.quorum as usize;
    // Playback pauses before the first timeout, because what follows, such as a view change,
    // belongs to neither test.
    let pause_at = [lying, silent].map(|world| before_timeouts(world).last().map(|event| event.at));
    let pause_at = pause_at[0]?.max(pause_at[1]?);
    let (is_safe, safety) = safety(lying, n, quorum, pause_at)?;
    let is_live = is_live(silent, n, quorum, pause_at)?;
    let sentence = match (is_safe, is_live) {
        (false, true) if (n, quorum) == (3, 2) => t!(
            "Quorums of 2 among 3 share only the traitor, so both payments pass. With a fourth replica, two quorums of 3 would share an honest one."
        )
        .into(),
        (false, true) => t!(
            "A quorum of {quorum} among {n} does not need the traitor. But both payments get a quorum, and these share only the traitor.",
            quorum,
            n
        ),
        (true, false) if n == 3 => t!(
            "Two quorums of 3 share an honest replica, but each needs the traitor's vote. Among 3 replicas, no quorum passes both tests."
        )
        .into(),
        (true, false) => t!(
            "Two quorums of {quorum} share an honest replica, but each needs the traitor's vote.",
            quorum
        ),
        (true, true) if n == 4 => t!(
            "Two quorums of 3 among 4 share an honest replica, and 3 are left without the traitor. One traitor takes 3f + 1 = 4 replicas."
        )
        .into(),
        (true, true) => t!(
            "Two quorums of {quorum} among {n} share an honest replica, and {honest} are left without the traitor.",
            quorum,
            n,
            honest = n - 1
        ),
        (false, false) => return None,
    };
    let liveness = if is_live {
        t!("The payment goes through")
    } else {
        t!("The payment is stuck")
    };
    let sides = [
        Side::new(t!("The traitor votes for both"), is_safe, safety),
        Side::new(t!("The traitor stays silent"), is_live, liveness),
    ];
    let lead = lead(lying, quorum)?;
    Some(Twins::new(
        lead,
        AccountStep::new(pause_at, sentence),
        sides,
    ))
}

/// Returns the introductory steps, which lead up to the conclusion.
fn lead(lying: &dyn World, quorum: usize) -> Option<Vec<AccountStep>> {
    let first = |kind| {
        let is_sent = |event: &&Event| Trigger::Send(kind).is(event, lying);
        Some(before_timeouts(lying).iter().find(is_sent)?.at)
    };
    Some(vec![
        AccountStep::new(
            Time::ZERO,
            t!(
                "One replica is a traitor. A coin must not be spent twice, and a single payment must go through."
            ),
        ),
        AccountStep::new(
            first(kinds::PRE_PREPARE.name)?,
            t!(
                "In one run, the traitor votes for two payments of the same coin. In the other, it does not vote at all."
            ),
        ),
        AccountStep::new(
            first(kinds::PREPARE.name)?,
            t!(
                "Each honest replica votes only once. A payment needs a quorum of {quorum:# vote|# votes}.",
                quorum
            ),
        ),
    ])
}

/// Returns whether at most one payment passes, and a sentence that says so. Returns `None` if the
/// quorums do not explain the result, or if the fork comes after the time `rest`.
fn safety(world: &dyn World, n: usize, quorum: usize, rest: Time) -> Option<(bool, &'static str)> {
    let traitor = only_traitor(world, "two-faced", &PAYMENTS)?;
    let [(_, first_voters), (_, second_voters)] = &votes(world).0[..] else {
        return None;
    };
    // The traitor alone must have voted for both payments, and every other replica for exactly one.
    let shared = first_voters
        .iter()
        .filter(|voter| second_voters.contains(voter));
    if !shared.eq([&traitor]) || first_voters.len() + second_voters.len() != n + 1 {
        return None;
    }
    let mut properties = world.properties().iter();
    let agreement = properties.find(|status| status.promise.name == properties::AGREEMENT.name)?;
    // Two quorums overlap in at least 2Q − n replicas, and only one replica is a traitor.
    let share_honest = 2 * quorum > n + 1;
    let passed =
        usize::from(first_voters.len() >= quorum) + usize::from(second_voters.len() >= quorum);
    match (passed, agreement.witnesses.first()) {
        (2, Some(fork)) if fork.at <= rest => Some((false, t!("The coin is spent twice"))),
        (1, None) if share_honest => Some((true, t!("Only one payment passes"))),
        (0, None) if share_honest => Some((true, t!("The coin is not spent twice"))),
        _ => None,
    }
}

/// Returns whether the payment is answered by the time `rest`, or `None` if the number of honest
/// replicas does not explain the result.
fn is_live(world: &dyn World, n: usize, quorum: usize, rest: Time) -> Option<bool> {
    let traitor = only_traitor(world, "silent", &PAYMENTS[..1])?;
    let [(_, voters)] = &votes(world).0[..] else {
        return None;
    };
    if voters.iter().filter(|voter| **voter != traitor).count() != n - 1 {
        return None;
    }
    // Without the traitor there are n − 1 votes, which suffice only if the quorum is below n.
    match issued_requests(world).next()?.response {
        Some((at, _)) => (at <= rest && quorum < n).then_some(true),
        None => (quorum == n).then_some(false),
    }
}

/// Returns the traitor, provided that it is the only fault, that it has this behaviour, and that
/// the run's requests are exactly `payments`.
fn only_traitor(world: &dyn World, behaviour: &str, payments: &[&str]) -> Option<NodeId> {
    let scenario = world.scenario();
    let [action] = &scenario.script[..] else {
        return None;
    };
    let names = scenario
        .membership
        .shown_request_names()
        .map(|(_, name)| name);
    let is_paying = names.eq(payments.iter().map(|name| t(name)))
        && issued_requests(world).count() == payments.len();
    let traitor = action.args.node("node").filter(|_| is_paying)?;
    (scenario.behaviour_of(traitor, Time::ZERO) == Some(behaviour)).then_some(traitor)
}

/// Returns the events before the first timeout.
fn before_timeouts(world: &dyn World) -> &[Event] {
    let events = &world.event_log().events[..];
    let is_timeout = |event: &Event| matches!(event.kind, EventKind::TimerFired { .. });
    &events[..events.iter().position(is_timeout).unwrap_or(events.len())]
}

/// Counts the votes for each proposal at the first sequence number, up to the first timeout.
fn votes(world: &dyn World) -> VoteCount {
    let mut count = VoteCount::default();
    let events = before_timeouts(world).iter();
    for vote in events.filter_map(|event| PREPARE.cast(world, event)) {
        if PREPARE.slot(vote.label) == FIRST_SLOT {
            count.add(vote.voter, vote.label.digest);
        }
    }
    count
}
