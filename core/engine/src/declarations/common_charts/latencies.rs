//! The latency chart: a histogram of response times, with their mean, three percentiles and an
//! optional theoretical prediction.

use crate::base::time::{Span, Time};
use crate::declarations::chart::{
    Axis, Chart, ChartShape, ChartSource, Curve, Curves, Key, Look, Plot, Stroke, step,
};
use crate::declarations::metric::{self, Unit, rank};
use crate::text::language::decimal;
use crate::world::World;
use crate::{t, text};

/// The maximum number of bins up to the 99th percentile.
const MAX_BINS: u64 = 40;

/// The chart of the distribution of response latencies.
pub const LATENCIES: Chart = Chart {
    name: "latencies",
    title: "Latency",
    question: "How long does a response take?",
    plot: ChartSource::Run(|world| latencies(world, None)),
};

/// A theoretical model: its name, and a function that gives the fraction of responses slower than a
/// latency in milliseconds.
pub type Theory<'a> = (&'static str, &'a dyn Fn(f64) -> f64);

/// Plots the latency histogram, with a theoretical prediction if one is given. The histogram ends
/// at the 99th percentile.
pub fn latencies(world: &dyn World, theory: Option<Theory<'_>>) -> Plot {
    let sorted = metric::latencies(world);
    let max = rank(&sorted, 99).unwrap_or_default();
    let width = step(max.0.max(1), MAX_BINS);
    let shares = shares(&sorted, width, max);
    let bin_start = |bin: usize| Time(bin as u64 * width).ms();
    let mut points: Vec<(f64, f64)> = (0..).map(bin_start).zip(shares.iter().copied()).collect();
    points.push((bin_start(shares.len()), 0.0));
    let mut curves = vec![Curve {
        key: Key {
            name: text!("answers"),
            style: Look::Main,
        },
        stroke: Stroke::Steps,
        points,
    }];
    let mut caption_text = caption(&sorted);
    if let Some((name, longer)) = theory
        && !sorted.is_empty()
    {
        // A bin's predicted share is the difference between the tails at its two edges, and is
        // drawn at the bin's middle.
        let share = |bin: usize| {
            let from = bin_start(bin);
            let to = bin_start(bin + 1);
            ((from + to) / 2.0, longer(from) - longer(to))
        };
        caption_text = format!(
            "{caption_text} {}",
            t!("Dashed: the theoretical prediction, {name}.", name)
        );
        curves.push(Curve {
            key: Key {
                name: text!("theory"),
                style: Look::Second,
            },
            stroke: Stroke::Theory,
            points: (0..shares.len()).map(share).collect(),
        });
    }
    // The marks are in order of priority. Where labels overlap, the one listed first is shown.
    let marks = [(50, t!("median")), (99, "99 %"), (90, "90 %")];
    let marks = marks.into_iter().filter_map(|(share, name)| {
        let span = rank(&sorted, share)?;
        Some((span.ms(), name.to_owned()))
    });
    Plot {
        caption: caption_text,
        shape: ChartShape::Curves(Curves {
            logarithmic: false,
            x: Axis {
                title: text!("latency"),
                unit: Unit::Ms,
            },
            y: Axis {
                title: "of responses",
                unit: Unit::Share,
            },
            curves,
            marks: mean(&sorted)
                .filter(|mean| *mean <= bin_start(shares.len()))
                .map(|mean| (mean, t!("mean").into()))
                .into_iter()
                .chain(marks)
                .collect(),
        }),
    }
}

/// Returns the fraction of all responses that falls in each bin of `width` microseconds, up to the
/// latency `max`.
fn shares(sorted: &[Span], width: u64, max: Span) -> Vec<f64> {
    let mut counts = vec![0u32; (max.0 / width + 1) as usize];
    for span in sorted.iter().take_while(|span| **span <= max) {
        counts[(span.0 / width) as usize] += 1;
    }
    let total = sorted.len().max(1) as f64;
    counts
        .iter()
        .map(|count| f64::from(*count) / total)
        .collect()
}

/// Returns the mean in milliseconds, or `None` if there are no latencies.
fn mean(latencies: &[Span]) -> Option<f64> {
    (!latencies.is_empty())
        .then(|| latencies.iter().map(|latency| latency.ms()).sum::<f64>() / latencies.len() as f64)
}

fn caption(sorted: &[Span]) -> String {
    let (Some(median), Some(percentile_99)) = (rank(sorted, 50), rank(sorted, 99)) else {
        return t!("No response yet.").into();
    };
    t!(
        "Responses: {count}. Median latency: {half} ms. 99th percentile: {most} ms.",
        count = sorted.len(),
        half = decimal(median.ms(), 1),
        most = decimal(percentile_99.ms(), 1)
    )
}
