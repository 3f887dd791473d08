//! Theoretical predictions of how one update spreads.
//!
//! Sweeps compare their measurements with these closed forms, and the stage draws the predicted
//! curve beside the measured one. The number of rounds comes from a Markov chain on the number of
//! infected nodes. The residue and the curve come from approximations for large populations.

use crate::spec::settings::{self, Settings, Spread};
use libm::{exp, log, log2};
use quorumscope_engine::declarations::closed_form::ClosedForm;
use quorumscope_engine::scenario::Scenario;

pub(crate) const ALL: &[ClosedForm] = &[
    ClosedForm::new("rounds", rounds).written(|scenario| {
        match scenario.settings.name(settings::SPREAD.name) {
            Some("push") => "log₂ n + ln n + O(1)",
            _ => "log₂ n + log₂ ln n + O(1)",
        }
    }),
    ClosedForm::new("residue", residue).written(|_| "s = exp(−(k + 1)(1 − s))"),
    ClosedForm::new("traffic", |scenario| Some(-log(residue(scenario)?))).written(|_| "−ln s"),
];

/// The largest population for which the Markov chain is solved. Solving takes cubic time, so larger
/// populations are extrapolated.
const MAX_EXACT: u16 = 256;

/// Returns the settings if the scenario meets the theory's assumptions: one update, no faults, and
/// calls that end within their round.
fn regular(scenario: &Scenario) -> Option<Settings> {
    let settings = Settings::read(&scenario.settings, &scenario.membership);
    let round_trip = scenario.latency.upper_bound()?.times(2);
    (settings.updates == 1 && scenario.script.is_empty() && settings.period? > round_trip)
        .then_some(settings)
}

/// Returns the fraction of a large population that a rumour never reaches, by iterating s = exp(−(k +
/// 1)(1 − s)) towards its fixed point.
fn residue(scenario: &Scenario) -> Option<f64> {
    let settings = regular(scenario).filter(|settings| settings.spread == Spread::Rumour)?;
    Some((0..50).fold(0.0, |s, _| exp(-f64::from(settings.k + 1) * (1.0 - s))))
}

/// Returns the expected number of rounds until push or pull gossip reaches every node. Beyond
/// `MAX_EXACT` nodes, the exact result is extended by the asymptotic formula.
fn rounds(scenario: &Scenario) -> Option<f64> {
    let Settings { spread, nodes, .. } = regular(scenario)?;
    let growth: fn(f64) -> f64 = match spread {
        Spread::Push => |n| log2(n) + log(n),
        Spread::Pull => |n| log2(n) + log2(log(n)),
        Spread::PushPull | Spread::Rumour => return None,
    };
    let exact_nodes = nodes.min(MAX_EXACT);
    Some(
        mean_rounds(spread, exact_nodes.into()) + growth(nodes.into()) - growth(exact_nodes.into()),
    )
}

/// Returns the mean number of rounds from one infected node to all. This is the time to absorption
/// of the Markov chain on the number of infected nodes.
fn mean_rounds(spread: Spread, nodes: usize) -> f64 {
    // `remaining[i]` is the expected number of further rounds when `i` nodes are infected.
    let mut remaining = vec![0.0; nodes + 1];
    for infected in (1..nodes).rev() {
        let gains = new_infections(spread, infected, nodes - infected);
        let rounds_after: f64 = gains
            .iter()
            .zip(&remaining[infected..])
            .map(|(p, rounds)| p * rounds)
            .sum();
        // A round may infect nobody, so `remaining[infected]` occurs on both sides of its equation.
        // The division solves for it.
        remaining[infected] = (1.0 + rounds_after) / (1.0 - gains[0]);
    }
    remaining[1]
}

/// Returns the probability that one round of push or pull infects 0, 1, 2, … more nodes.
fn new_infections(spread: Spread, infected: usize, susceptible: usize) -> Vec<f64> {
    let is_push = spread == Spread::Push;
    let peers = (infected + susceptible - 1) as f64;
    let mut gains = vec![0.0; susceptible + 1];
    gains[0] = 1.0;
    // Add the calls one at a time. Each call moves some probability from `gain` to `gain + 1`, and
    // the descending order keeps it from moving twice.
    for call in 1..=if is_push { infected } else { susceptible } {
        for gain in (0..call.min(susceptible)).rev() {
            let useful_peers = if is_push {
                susceptible - gain
            } else {
                infected
            };
            let moved = gains[gain] * useful_peers as f64 / peers;
            gains[gain] -= moved;
            gains[gain + 1] += moved;
        }
    }
    gains
}

/// Returns the mean-field prediction of how many nodes have an update after each round, from round
/// 0 until the number stops growing.
pub(crate) fn predicted_curve(settings: Settings) -> Vec<f32> {
    let n = f64::from(settings.nodes);
    let mut susceptible = n - 1.0;
    let mut infective = 1.0;
    let mut curve = vec![1.0];
    loop {
        let infective_share = infective / (n - 1.0);
        let not_pushed = libm::pow(1.0 - 1.0 / (n - 1.0), infective);
        let not_pulled = (1.0 - infective_share).max(0.0);
        let stays_susceptible = match settings.spread {
            Spread::Push | Spread::Rumour => not_pushed,
            Spread::Pull => not_pulled,
            // A reply also passes on what was pushed to its sender earlier in the round.
            Spread::PushPull => {
                not_pushed * not_pulled * (1.0 - exp(-infective_share)) / infective_share
            }
        };
        let gain = susceptible * (1.0 - stays_susceptible);
        // Each call that brought no news makes its caller lose interest with probability 1/k.
        if settings.spread == Spread::Rumour {
            infective -= (infective - gain) / f64::from(settings.k);
        }
        (susceptible, infective) = (susceptible - gain, infective + gain);
        curve.push((n - susceptible) as f32);
        // The curve ends once a round infects only a small fraction of a node.
        if gain < 0.2 {
            return curve;
        }
    }
}
