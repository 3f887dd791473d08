//! The scalability chart: the same scenario with fewer and with more servers.

use super::super::SERVERS;
use quorumscope_engine::declarations::chart::sweep::{Sweep, valid};
use quorumscope_engine::declarations::chart::{
    Axis, Chart, ChartShape, ChartSource, Curve, Curves, Key, Look, Plot, Stroke,
};
use quorumscope_engine::declarations::metric::{THROUGHPUT, Unit};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::{t, text};

pub(super) const SCALING: Chart = Chart::new(
    "scaling",
    ChartSource::Sweep(Sweep {
        adjustable: None,
        runs,
        can_stop: |_| false,
        measure: |world| (THROUGHPUT.measure)(world).unwrap_or(0.0),
        plot,
    }),
)
.title("Scalability")
.question("Does horizontal scaling raise throughput?");

/// The maximum number of cluster sizes.
const SIZES: u32 = 24;

/// Returns the cluster sizes to measure around the current size, smallest first.
fn sizes(current: u16) -> impl Iterator<Item = u16> {
    // Go up to twice the current size, but at least to 16 and at most to the limit of 900 servers.
    let largest = (2 * u32::from(current)).clamp(16, 900);
    let size = move |step: u32| (step * largest).div_ceil(SIZES.min(largest)) as u16;
    (1..=SIZES.min(largest)).map(size)
}

/// Returns the scenario at each cluster size. The script is removed, because its node IDs would
/// shift with the size.
fn runs(scenario: &Scenario) -> Vec<Scenario> {
    let sized = sizes(scenario.membership.count(SERVERS)).map(|servers| Scenario {
        membership: scenario.membership.with(SERVERS, servers),
        script: Vec::new(),
        ..scenario.clone()
    });
    valid(sized).collect()
}

fn plot(scenario: &Scenario, runs: &[Scenario], rates: &[f64]) -> Plot {
    let sizes: Vec<f64> = runs
        .iter()
        .map(|run| run.membership.count(SERVERS).into())
        .collect();
    let points: Vec<(f64, f64)> = sizes.iter().copied().zip(rates.iter().copied()).collect();
    let current = scenario.membership.count(SERVERS);
    Plot {
        caption: describe(&points, sizes.len()),
        shape: ChartShape::Curves(Curves {
            logarithmic: false,
            x: Axis {
                title: text!("servers"),
                unit: Unit::Count,
            },
            y: Axis {
                title: "throughput",
                unit: Unit::PerSecond,
            },
            curves: vec![Curve {
                key: Key {
                    name: text!("answered"),
                    style: Look::Main,
                },
                stroke: Stroke::Joined,
                points,
            }],
            marks: vec![(f64::from(current), t!("now").into())],
        }),
    }
}

/// Describes where throughput peaks, and whether more servers lower it.
fn describe(points: &[(f64, f64)], size_count: usize) -> String {
    let best_rate = points.iter().map(|point| point.1).fold(0.0, f64::max);
    // The peak is the smallest size that comes within 1 % of the best throughput.
    let peak = points.iter().find(|point| point.1 >= 0.99 * best_rate);
    let (Some((servers, _)), Some(last)) = (peak, points.last()) else {
        return t!("The first run is under way.").into();
    };
    if points.len() < size_count {
        return t!(
            "{tried} of {all} cluster sizes measured.",
            tried = points.len(),
            all = size_count
        );
    }
    let text = t!(
        "Throughput peaks at {most} requests per second, with {servers:# server|# servers}.",
        most = format!("{best_rate:.0}"),
        servers
    );
    if *servers == last.0 {
        return text;
    }
    let beyond_peak = if last.1 < 0.9 * best_rate {
        t!("Beyond that, more servers lower it.")
    } else {
        t!("Beyond that, more servers add no throughput.")
    };
    format!("{text} {beyond_peak}")
}
