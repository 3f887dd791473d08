//! Theoretical predictions for stale blocks, double spends and selfish mining.
//!
//! Sweeps plot these formulas beside the measured metrics. Each function returns `None` if the
//! scenario does not meet the formula's assumptions.

use crate::spec::settings::Settings;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::closed_form::ClosedForm;
use quorumscope_engine::fault::names;
use quorumscope_engine::model::removable::removed;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;

pub(crate) const ALL: &[ClosedForm] = &[
    ClosedForm::new("blocks", blocks).written(|_| "t/T"),
    ClosedForm::new("stale_rate", stale_rate).written(|_| "d/(d + T), n → ∞"),
    ClosedForm::new("attack_success", rosenfeld).written(|_| "Rosenfeld"),
    ClosedForm::new("attack_success", nakamoto).written(|_| "Nakamoto"),
    ClosedForm::new("attacker_share", eyal_sirer).written(|_| "Eyal & Sirer"),
    ClosedForm::new("attacker_share", |scenario| {
        Some(attack(scenario, "selfish")?.0)
    })
    .written(|_| t!("honest mining")),
];

/// The formulas for attacks ignore latency, so the block interval must be this many times as long.
const MIN_LATENCIES_PER_BLOCK: u64 = 50;

/// Returns the settings, if miners find blocks at random and no rule is removed.
fn random_mining(scenario: &Scenario) -> Option<Settings> {
    let settings = Settings::of(scenario);
    (settings.interval > Span::ZERO && removed(&scenario.settings).is_none()).then_some(settings)
}

fn blocks(scenario: &Scenario) -> Option<f64> {
    let interval = random_mining(scenario)?.interval;
    let keeps_rate = scenario
        .script
        .iter()
        .all(|action| action.fault.name == names::CORRUPT);
    keeps_rate.then(|| scenario.until.ms() / interval.ms())
}

/// Predicts the fraction of stale blocks for a constant delay and many miners.
fn stale_rate(scenario: &Scenario) -> Option<f64> {
    let delay = scenario.latency.constant()?;
    let interval = random_mining(scenario)?.interval;
    scenario
        .script
        .is_empty()
        .then(|| delay.ms() / (delay + interval).ms())
}

/// Returns the attacker's share of the power and the settings, if the only fault is one minority
/// attacker with this behaviour and the network is fast enough.
fn attack(scenario: &Scenario, behaviour: &str) -> Option<(f64, Settings)> {
    let [action] = &scenario.script[..] else {
        return None;
    };
    let settings = random_mining(scenario)?;
    let node = action.args.fixed_node("node")?;
    let is_fast = scenario
        .latency
        .upper_bound()?
        .times(MIN_LATENCIES_PER_BLOCK)
        <= settings.interval;
    let attacks = action.at == Time::ZERO && action.corrupts(node) == Some(behaviour);
    let share = settings.share([node]);
    (is_fast && attacks && share < 0.5).then_some((share, settings))
}

/// Predicts the success rate of a double spend by Rosenfeld's equation (1), in which the number of
/// the attacker's blocks during z honest ones is negative binomial.
fn rosenfeld(scenario: &Scenario) -> Option<f64> {
    let (q, settings) = attack(scenario, "double-spend")?;
    let z = f64::from(settings.confirmations);
    Some(catch_up(
        q,
        settings.confirmations,
        z * libm::log(1.0 - q),
        |m| q * (m + z) / (m + 1.0),
    ))
}

/// Predicts the success rate of a double spend by section 11 of Nakamoto's paper, which
/// approximates the number of the attacker's blocks by a Poisson distribution.
fn nakamoto(scenario: &Scenario) -> Option<f64> {
    let (q, settings) = attack(scenario, "double-spend")?;
    let mean = f64::from(settings.confirmations) * q / (1.0 - q);
    Some(catch_up(q, settings.confirmations, -mean, |m| {
        mean / (m + 1.0)
    }))
}

/// Returns the probability that an attacker with share `q` ever makes up for `z` honest blocks.
///
/// The attacker finds m blocks meanwhile with probability P(m), where ln P(0) = `log_none` and P(m + 1)
/// = P(m) · `ratio(m)`.
fn catch_up(q: f64, z: u32, log_none: f64, ratio: impl Fn(f64) -> f64) -> f64 {
    // Work with logarithms, because for a large z, P(0) is too small for a floating-point number.
    let mut log_probability = log_none;
    let mut success_probability = 1.0;
    // Subtract each way to fail. An attacker that is z − m blocks behind catches up with
    // probability (q / (1 − q))^(z − m).
    for m in 0..z {
        let stays_behind = 1.0 - libm::pow(q / (1.0 - q), (z - m).into());
        success_probability -= libm::exp(log_probability) * stays_behind;
        log_probability += libm::log(ratio(m.into()));
    }
    f64::max(success_probability, 0.0)
}

/// Predicts a selfish miner's share of the chain by Eyal and Sirer's equation (8).
fn eyal_sirer(scenario: &Scenario) -> Option<f64> {
    let (alpha, settings) = attack(scenario, "selfish")?;
    let gamma = f64::from(settings.switch_per_mille) / 1000.0;
    let revenue =
        alpha * (1.0 - alpha) * (1.0 - alpha) * (4.0 * alpha + gamma * (1.0 - 2.0 * alpha))
            - alpha * alpha * alpha;
    Some(revenue / (1.0 - alpha * (1.0 + (2.0 - alpha) * alpha)))
}
