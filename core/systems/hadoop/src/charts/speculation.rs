//! The chart of the effect of speculative execution, which runs one scenario over many seeds, with
//! and without speculation, and compares the completion times.

use super::super::spec::METRICS;
use quorumscope_engine::declarations::chart::sweep::{Sweep, valid};
use quorumscope_engine::declarations::chart::{
    Axis, Chart, ChartShape, ChartSource, Curve, Curves, Key, Look, Plot, Stroke,
};
use quorumscope_engine::declarations::metric::{Unit, issued_requests};
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::text::language::decimal;
use quorumscope_engine::world::World;

pub(super) const BACKUPS: Chart = Chart::new(
    "backups",
    ChartSource::Sweep(Sweep {
        adjustable: None,
        runs,
        can_stop: all_jobs_done,
        measure,
        plot,
    }),
)
.title("Speculation")
.question("How much time does speculative execution save, over 100 random seeds?");

const SEEDS: u64 = 100;
const PARAMETER: &str = "backups";

/// Returns two scenarios for each seed: first without speculative execution, then with it.
fn runs(scenario: &Scenario) -> Vec<Scenario> {
    let configured = scenario
        .settings
        .name(PARAMETER)
        .filter(|policy| *policy != "none");
    let policies = ["none", configured.unwrap_or("near-end")];
    let seeds = (0..SEEDS).map(|offset| scenario.seed.saturating_add(offset));
    let run = |(seed, policy)| Scenario {
        seed,
        settings: scenario
            .spec
            .with(&scenario.settings, PARAMETER, Some(Value::Name(policy))),
        ..scenario.clone()
    };
    valid(
        seeds
            .flat_map(|seed| policies.map(|policy| (seed, policy)))
            .map(run),
    )
    .collect()
}

/// Returns whether every job of the workload has completed.
fn all_jobs_done(world: &dyn World) -> bool {
    let scenario = world.scenario();
    let per_client = scenario.workload.number("requests").unwrap_or(0);
    let answered = issued_requests(world).filter(|request| request.response.is_some());
    answered.count() as i64 >= per_client * i64::from(scenario.clients())
}

/// Returns the job's completion time in milliseconds, or the run's end if the job never completes.
fn measure(world: &dyn World) -> f64 {
    let finished = METRICS.iter().find(|metric| metric.name == "finished_ms");
    let finished = finished.and_then(|metric| (metric.measure)(world));
    finished.unwrap_or_else(|| world.now().ms())
}

/// Plots the two distributions. `samples` alternate between runs without and with speculation.
fn plot(_: &Scenario, _: &[Scenario], samples: &[f64]) -> Plot {
    let times_of =
        |policy: usize| -> Vec<f64> { samples.iter().skip(policy).step_by(2).copied().collect() };
    let without = times_of(0);
    let with = times_of(1);
    let curve = |name, style, times: &[f64]| Curve {
        key: Key { name, style },
        stroke: Stroke::Steps,
        points: cdf(times),
    };
    Plot {
        caption: description(&without, &with),
        shape: ChartShape::Curves(Curves {
            logarithmic: false,
            x: Axis {
                title: "job completion time",
                unit: Unit::Ms,
            },
            y: Axis {
                title: "of jobs",
                unit: Unit::Share,
            },
            curves: vec![
                curve("without speculation", Look::Warn, &without),
                curve("with speculation", Look::Main, &with),
            ],
            marks: Vec::new(),
        }),
    }
}

/// Returns the points of the cumulative distribution of `times`.
fn cdf(times: &[f64]) -> Vec<(f64, f64)> {
    let mut sorted = times.to_vec();
    sorted.sort_by(f64::total_cmp);
    let total = sorted.len().max(1) as f64;
    let share = |(index, time): (usize, f64)| (time, (index + 1) as f64 / total);
    sorted.into_iter().enumerate().map(share).collect()
}

/// Returns the caption, which compares the mean completion times without and with speculation.
fn description(without: &[f64], with: &[f64]) -> String {
    if with.is_empty() {
        return t!("The first run is under way.").into();
    }
    let mean = |times: &[f64]| times.iter().sum::<f64>() / times.len() as f64 / 1000.0;
    let mean_without = mean(without);
    let mean_with = mean(with);
    let seeds = with.len();
    // The gain is in percent. A difference of less than 1 % counts as none.
    let gain = 100.0 * (1.0 - mean_with / mean_without.max(1e-9));
    let gain = match gain {
        1.0.. => t!("{gain} % sooner", gain = format!("{gain:.0}")),
        ..=-1.0 => t!("{loss} % later", loss = format!("{:.0}", -gain)),
        _ => t!("no gain").into(),
    };
    t!(
        "Over {seeds} random seeds, a job takes {slow} s on average without speculative execution \
            and {fast} s with it: {gain}.",
        seeds,
        slow = decimal(mean_without, 1),
        fast = decimal(mean_with, 1),
        gain
    )
}
