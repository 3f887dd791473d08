//! Declares the properties of Tendermint, and works out when and how soon it must make progress.
//!
//! The properties and their checkers are shared with other systems. What is specific to Tendermint
//! is liveness: a round succeeds only if its timeouts are long enough for messages to spread.
//! `progress` decides whether that is guaranteed, and `answers_within` computes a deadline for each
//! request.
//!
//! In the comments, P is the propose timeout and W the vote timeout.

use super::settings::{self, Settings};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::common_properties;
use quorumscope_engine::check::property::{ClaimFilter, Guarantee, Property};
use quorumscope_engine::fault::{Family, names};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::{declare, t, text};

declare!(
    /// All properties, in the order of reports.
    pub(crate) const ALL: &[&Property];

    pub(crate) const AGREEMENT: &Property =
        common_properties::AGREEMENT.source("Buchman, Kwon & Milosevic 2018 (agreement)");

    pub(crate) const VALIDITY: &Property = common_properties::VALIDITY;

    pub(crate) const EXACTLY_ONCE: &Property =
        common_properties::EXACTLY_ONCE.violation(text!("Duplicate execution"));

    pub(crate) const ORDER: &Property = common_properties::ORDER
        // A validator that is behind executes every height, so there are no state transfers to
        // watch.
        .claims(&[ClaimFilter::Applied, ClaimFilter::RolledBack]);

    pub(crate) const ANSWER: &Property = common_properties::ANSWER.violation(text!("Wrong reply"));

    pub(crate) const PROGRESS: &Property = common_properties::PROGRESS
        .source("Buchman, Kwon & Milosevic 2018 (termination)")
        .guarantee(progress);
);

/// Returns the paper's Δ: the time within which a message that one correct validator holds reaches
/// all others. A message that a Byzantine validator shows only to some validators reaches the rest
/// by gossip.
fn spread(settings: &Settings, delay: Span, has_traitor: bool) -> Span {
    delay + settings.gossip.filter(|_| has_traitor).unwrap_or_default()
}

/// Returns whether the timeouts of round 0 meet the paper's condition: W > 2Δ and P > 2Δ + W.
fn suffices(settings: &Settings, spread: Span) -> bool {
    settings.vote_timeout > spread.times(2)
        && settings.propose_timeout > spread.times(2) + settings.vote_timeout
}

/// Returns whether liveness is guaranteed. Besides a quorum, it needs gossip, sound clocks, and
/// timeouts that either grow or are long enough from the start.
fn progress(assumptions: &FaultAssumptions) -> Guarantee {
    let settings = settings::read(&assumptions.settings);
    let spread =
        (assumptions.max_latency).map(|delay| spread(&settings, delay, assumptions.byzantine > 0));
    if settings.gossip.is_none() {
        let why = t!("Without gossip, a validator that misses a vote can wait forever.");
        Guarantee::Never(why.into())
    } else if settings.timeout_step == Span::ZERO
        && !spread.is_some_and(|spread| suffices(&settings, spread))
    {
        let why = t!("The timeouts do not grow, and may be too short for any round to succeed.");
        Guarantee::NotNow(why.into())
    } else if assumptions.faulty_clocks > 0 {
        let why = t!("A validator with a faulty clock may be early or late for every round.");
        Guarantee::NotNow(why.into())
    } else {
        assumptions.liveness_guarantee()
    }
}

/// Returns the time within which a request must be answered while a quorum is available, or `None`
/// if there is no such bound.
///
/// The bound covers a retransmission, the gossip that ends a lag, and the rounds of each height
/// that a request may have to wait for.
pub(super) fn answers_within(scenario: &Scenario) -> Option<Span> {
    let settings = settings::read(&scenario.settings);
    let gossip = settings.gossip?;
    let latency = &scenario.latency;
    if scenario
        .script
        .iter()
        .any(|action| action.fault.name == names::DRIFT)
    {
        return None;
    }
    let has_traitor = scenario.byzantine_by(Time::NEVER).next().is_some();
    let delay = latency.upper_bound().unwrap_or_else(|| latency.p999());
    let spread = spread(&settings, delay, has_traitor);
    let shortest = settings.propose_timeout.min(settings.vote_timeout);
    // The number of rounds that may fail before the timeouts have grown long enough.
    let short_rounds = match settings.timeout_step.0 {
        0 => (latency.upper_bound().is_some() && suffices(&settings, spread)).then_some(0)?,
        step => (spread.times(2).0 + 1)
            .saturating_sub(shortest.0)
            .div_ceil(step),
    };
    // An upper bound on the duration of a height that takes this many rounds.
    let height = |rounds: u64| {
        let timeouts = settings.propose_timeout + settings.vote_timeout.times(2);
        (timeouts + settings.timeout_step.times(3).times(rounds) + spread.times(4)).times(rounds)
    };
    // A lock that only its holder knows blocks every round until that validator proposes.
    let n = u64::from(scenario.servers());
    let f = u64::from(scenario.votes().f);
    let contested_height = height(short_rounds + n + f + 2);
    let later_height = if short_rounds > 0 || has_traitor {
        contested_height
    } else {
        height(f + 2)
    };
    let heights_ahead = backlog(scenario) * (2 * u64::from(scenario.clients()) + f);
    let recovery = settings.client_timeout.times(2) + (gossip + delay).times(3);
    Some(recovery + contested_height + later_height.times(heights_ahead))
        .filter(|bound| *bound < Span::MAX)
}

/// Returns the most requests that can be waiting at one client.
fn backlog(scenario: &Scenario) -> u64 {
    let scripted = scenario
        .script
        .iter()
        .filter(|action| action.fault.family == Family::Control);
    let from_workload = match scenario.workload.name("arrivals") {
        Some("closed") => 1,
        _ => scenario
            .workload
            .number("requests")
            .unwrap_or(0)
            .unsigned_abs(),
    };
    from_workload + scripted.count() as u64
}
