//! The chart of the detection trade-off: a longer timeout means slower detection but fewer false
//! positives.
//!
//! The chart sweeps a range of fixed timeouts. It runs each timeout with many seeds, on two nodes
//! that never crash but lose some messages, so every suspicion is a false positive. The measured
//! rate is plotted against the worst-case detection time, beside the rate that theory predicts.

use super::key;
use crate::spec::{self, Mode, false_positives_per_hour, settings};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::chart::sweep::{AdjustableSetting, Sweep, valid};
use quorumscope_engine::declarations::chart::{
    Axis, Chart, ChartShape, ChartSource, Curve, Curves, Look, Plot, Stroke,
};
use quorumscope_engine::declarations::closed_form::ClosedForm;
use quorumscope_engine::declarations::metric::Unit;
use quorumscope_engine::fault::names;
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::scenario::{Scenario, action_from_value};
use quorumscope_engine::{t, text};
use serde_json::json;

pub(super) const CURVE: Chart = Chart::new(
    "curve",
    ChartSource::Sweep(Sweep {
        adjustable: Some(AdjustableSetting {
            parameter: settings::TIMEOUT_MS.name,
            range: |scenario| [0, TIMEOUTS - 1].map(|step| timeout(scenario, step)),
        }),
        runs,
        can_stop: |_| false,
        measure: |world| false_positives_per_hour(world).unwrap_or_default(),
        plot,
    }),
)
.title("Detection trade-off")
.question("How does the timeout trade detection time against false positives?");

/// The number of timeouts in the sweep, a fifth of a heartbeat interval apart.
const TIMEOUTS: u64 = 20;
const SEEDS: u64 = 50;
/// The rate of message loss in the sweep, which causes the false positives.
const LOSS_PER_MILLE: u64 = 100;
/// The length of a run, in heartbeat intervals.
const HEARTBEATS: u64 = 400;

/// Returns the timeout at this step of the sweep, starting from 1.5 heartbeat intervals.
fn timeout(scenario: &Scenario, step: u64) -> Span {
    let beat = spec::settings(&scenario.settings).heartbeat_interval;
    Span(beat.0 * (2 * step + 15) / 10)
}

/// Returns the runs of the sweep, each with two nodes and message loss. All timeouts are run with
/// one seed before the next seed, so that a rough curve appears early.
fn runs(scenario: &Scenario) -> Vec<Scenario> {
    let interval = spec::settings(&scenario.settings).heartbeat_interval;
    // Removing the setting `mode` restores its default, the fixed timeout.
    let fixed_timeout_settings = scenario
        .spec
        .with(&scenario.settings, settings::MODE.name, None);
    let mut base = Scenario {
        membership: scenario.membership.with(0, 2),
        script: Vec::new(),
        until: Time::ZERO + interval.times(HEARTBEATS),
        ..scenario.clone()
    };
    let loss = action_from_value(
        &json!({ "do": "omit", "per_mille": LOSS_PER_MILLE }),
        &base,
        "",
    );
    base.script.extend(loss.ok());
    let run = |index: u64| {
        let seed = index / TIMEOUTS;
        let step = index % TIMEOUTS;
        let timeout = Value::Span(timeout(scenario, step));
        Scenario {
            seed: scenario.seed.wrapping_add(seed),
            settings: scenario.spec.with(
                &fixed_timeout_settings,
                settings::TIMEOUT_MS.name,
                Some(timeout),
            ),
            ..base.clone()
        }
    };
    valid((0..SEEDS * TIMEOUTS).map(run)).collect()
}

/// Returns the expected false positives per pair of nodes and per hour. A false positive occurs
/// when a delivered heartbeat is followed by as many consecutive losses as fit in the timeout.
fn predicted_rate(run: &Scenario, per_mille: u64) -> f64 {
    let settings = spec::settings(&run.settings);
    let loss_probability = per_mille as f64 / 1000.0;
    let losses_needed = settings.timeout.0 / settings.heartbeat_interval.0;
    let heartbeats_per_hour = 3_600_000.0 / settings.heartbeat_interval.ms();
    heartbeats_per_hour
        * (1.0 - loss_probability)
        * libm::pow(loss_probability, losses_needed as f64)
}

pub(crate) const CLOSED_FORMS: &[ClosedForm] =
    &[ClosedForm::new("mistakes_per_hour", closed_form)
        .written(|_| t!("(1 − p) pᵏ per heartbeat"))];

/// Returns the predicted rate of false positives for a run with a fixed timeout. Returns `None`
/// unless uniform loss is the only fault, and jitter cannot affect whether a timeout expires.
fn closed_form(run: &Scenario) -> Option<f64> {
    let jitter = match run.latency {
        Latency::Constant(_) => 0,
        Latency::Uniform { min, max } => max.0 - min.0,
        _ => return None,
    };
    let [loss] = &run.script[..] else {
        return None;
    };
    let is_uniform = loss.fault.name == names::OMIT
        && loss.args.0.len() == 1
        && loss.at == Time::ZERO
        && loss.until.is_none();
    let config = spec::settings(&run.settings);
    // The timeout must be further than the jitter from the nearest multiple of the heartbeat
    // interval.
    let slack = config.timeout.0 % config.heartbeat_interval.0;
    let is_jitter_harmless = config.timeout > config.heartbeat_interval
        && jitter < slack.min(config.heartbeat_interval.0 - slack);
    let per_mille = loss.args.number("per_mille")?.unsigned_abs();
    (is_uniform && is_jitter_harmless && config.mode == Mode::Fixed)
        .then(|| predicted_rate(run, per_mille))
}

/// Plots the measured and the predicted rates. `results` holds the rates of the runs that have
/// finished so far.
fn plot(scenario: &Scenario, runs: &[Scenario], results: &[f64]) -> Plot {
    let config = spec::settings(&scenario.settings);
    let max_delay = scenario.latency.upper_bound().unwrap_or_default();
    // The worst case: a crash just after a heartbeat was sent.
    let detection_time = |run: &Scenario| (spec::settings(&run.settings).timeout + max_delay).ms();
    let first_seed_runs = &runs[..runs.len().min(TIMEOUTS as usize)];
    // The results of one timeout are a whole sweep of timeouts apart, one for each seed.
    let mean = |index: usize| {
        let rates = results
            .iter()
            .skip(index)
            .step_by(first_seed_runs.len().max(1));
        let (count, sum) = rates.fold((0u32, 0.0), |(count, sum), rate| (count + 1, sum + rate));
        (count > 0).then(|| sum / f64::from(count))
    };
    let measured = first_seed_runs.iter().enumerate();
    let measured = measured.filter_map(|(index, run)| Some((detection_time(run), mean(index)?)));
    let curve = |name, look, stroke, points| Curve {
        key: key(name, look),
        stroke,
        points,
    };
    Plot {
        caption: if results.len() == runs.len() {
            t!(
                "With 10 % message loss, each heartbeat interval added to the timeout delays detection by \
                    that interval and makes false positives ten times rarer. A fraction of an interval helps \
                    little."
            )
            .into()
        } else {
            t!(
                "Testing timeouts: {tried} of {all} runs.",
                tried = results.len(),
                all = runs.len()
            )
        },
        shape: ChartShape::Curves(Curves {
            logarithmic: true,
            x: Axis {
                title: "detection time",
                unit: Unit::Ms,
            },
            y: Axis {
                title: "false positives per hour",
                unit: Unit::Count,
            },
            curves: vec![
                curve(
                    text!("measured"),
                    Look::Main,
                    Stroke::Joined,
                    measured.collect(),
                ),
                curve(
                    "in theory",
                    Look::Second,
                    Stroke::Theory,
                    first_seed_runs
                        .iter()
                        .map(|run| (detection_time(run), predicted_rate(run, LOSS_PER_MILLE)))
                        .collect(),
                ),
            ],
            marks: vec![((config.timeout + max_delay).ms(), t!("this run").into())],
        }),
    }
}
