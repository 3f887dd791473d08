//! Makes the charts of two compared runs comparable, by giving them the same axes and the same
//! histogram bins.

use super::bars;
use quorumscope_engine::declarations::chart::{ChartShape, Plot, Stroke};

/// The ranges of a chart's axes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct AxisRanges {
    /// The maxima of the x and y axes.
    pub(super) x: f64,
    pub(super) y: f64,
    /// The minimum of the y axis, which is at most zero.
    pub(super) min_y: f64,
    /// The smallest positive value, where a logarithmic axis starts.
    pub(super) min_positive: f64,
}

impl AxisRanges {
    /// Returns axes that hold both `plot` and the `other` plot that it is compared with.
    pub(super) fn of(plot: &Plot, other: Option<&Plot>) -> Self {
        let own = Self::of_shape(&plot.shape);
        let other = other.map_or(own, |other| Self::of_shape(&other.shape));
        Self {
            x: own.x.max(other.x),
            y: own.y.max(other.y),
            min_y: own.min_y.min(other.min_y),
            min_positive: own.min_positive.min(other.min_positive),
        }
    }

    fn of_shape(shape: &ChartShape) -> Self {
        let horizontal = |x| Self {
            x,
            y: 1.0,
            min_y: 0.0,
            min_positive: 1.0,
        };
        match shape {
            ChartShape::Curves(shape) => {
                let (x, y) = shape.extent();
                let values = shape
                    .curves
                    .iter()
                    .flat_map(|curve| &curve.points)
                    .map(|point| point.1);
                Self {
                    x,
                    y,
                    min_y: values.clone().fold(0.0, f64::min),
                    min_positive: values.filter(|value| *value > 0.0).fold(y, f64::min),
                }
            }
            ChartShape::Bars(shape) => horizontal(bars::longest(shape).max(1.0)),
            ChartShape::Lanes(shape) => horizontal(shape.until.ms().max(0.001)),
            _ => horizontal(1.0),
        }
    }
}

/// Merges a histogram's bins to a common multiple of both plots' bin widths, so that their heights
/// are comparable. Returns `None` if no merging is needed.
#[must_use]
pub fn with_common_bins(plot: &Plot, other: &Plot) -> Option<Plot> {
    let own_width = bin_micros(plot)?;
    let other_width = bin_micros(other)?;
    // Widths are 1, 2 or 5 times a power of ten, so either the wider one or its double is a common
    // multiple.
    let wider = own_width.max(other_width);
    let common_width = if wider.is_multiple_of(own_width.min(other_width)) {
        wider
    } else {
        2 * wider
    };
    // A plot whose bins already have the common width needs no merging.
    let mut plot = (common_width > own_width).then(|| plot.clone())?;
    let ChartShape::Curves(shape) = &mut plot.shape else {
        return None;
    };
    let common_ms = common_width as f64 / 1000.0;
    for curve in &mut shape.curves {
        // A step curve has a point at the start of each bin, plus a final one. Other curves have
        // one at each bin's centre.
        let is_steps = curve.stroke == Stroke::Steps;
        let (bins, offset) = if is_steps {
            (curve.points.split_last()?.1, 0.0)
        } else {
            (&curve.points[..], 0.5)
        };
        let sums = bins
            .chunks((common_width / own_width) as usize)
            .map(|bins| bins.iter().map(|bin| bin.1).sum());
        // A step curve gets its final point back, at height zero.
        let heights = sums.chain(is_steps.then_some(0.0)).enumerate();
        curve.points = heights
            .map(|(bin, height)| ((bin as f64 + offset) * common_ms, height))
            .collect();
    }
    Some(plot)
}

/// Returns the width of a histogram's bins in microseconds, or `None` if the plot has no curve with
/// two points.
fn bin_micros(plot: &Plot) -> Option<u64> {
    let ChartShape::Curves(shape) = &plot.shape else {
        return None;
    };
    // The second point of a step curve lies one bin from the origin.
    let width = shape.curves.first()?.points.get(1)?.0;
    Some(((width * 1000.0).round() as u64).max(1))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Mark, chart};
    use quorumscope_engine::base::time::Time;
    use quorumscope_engine::declarations::common_charts::latencies;
    use quorumscope_engine::scenario::Scenario;
    use quorumscope_engine::world::open;

    /// Returns the histogram of pBFT's latency, which is five message delays.
    fn histogram(delay_ms: u32) -> Plot {
        let text = format!(r#"{{"latency": {{"model": "constant", "ms": {delay_ms}}}}}"#);
        let mut world = open(&Scenario::parse(&text).unwrap());
        world.record(true);
        world.run_until(Time::NEVER, u64::MAX);
        latencies(&*world, None)
    }

    #[test]
    fn compared_histograms_have_the_same_bins_and_keep_every_response() {
        let fast = histogram(11);
        let slow = histogram(31);
        assert_eq!([&fast, &slow].map(bin_micros), [Some(2000), Some(5000)]);
        let merged = [(&fast, &slow), (&slow, &fast)].map(|(a, b)| with_common_bins(a, b).unwrap());
        for (plot, bin) in merged.iter().zip([50.0, 150.0]) {
            let ChartShape::Curves(shape) = &plot.shape else {
                unreachable!()
            };
            assert!(
                shape.curves[0]
                    .points
                    .ends_with(&[(bin, 1.0), (bin + 10.0, 0.0)])
            );
        }
        assert_eq!(with_common_bins(&merged[0], &merged[1]), None);
    }

    #[test]
    fn compared_charts_have_the_same_ticks_in_the_same_places() {
        let fast = histogram(11);
        let slow = histogram(31);
        let ticks = |plot, other| {
            let mut marks = chart::compared_chart(plot, other, (460.0, 160.0), None).marks;
            marks.retain(|mark| matches!(mark, Mark::Text { text, .. } if text.ends_with(" ms")));
            marks
        };
        assert_ne!(ticks(&fast, None), ticks(&slow, None));
        assert_eq!(ticks(&fast, Some(&slow)), ticks(&slow, Some(&fast)));
    }
}
