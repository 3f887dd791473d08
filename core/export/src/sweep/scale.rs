//! Computes the scales of a sweep's chart: where values lie on an axis, and which of them are
//! labelled.

use quorumscope_engine::text::language::numeral;
use quorumscope_exploration::sweep::{Varied, written};
use quorumscope_systems::comparison::short_title;
use quorumscope_systems::find;

/// Positive values that span this factor, and are not evenly spaced, get a logarithmic axis.
const WIDE: f64 = 50.0;

/// The positions of a field's values on an axis, from 0 to 1.
pub(super) struct Positions {
    pub(super) of_values: Vec<f64>,
    /// The position of the field's value in the base scenario, if it is within the swept range.
    pub(super) own: Option<f64>,
    /// Whether the values are numbers, between which a line has a meaning.
    pub(super) is_numeric: bool,
}

/// Places a field's values on an axis. Ascending numbers get a linear or logarithmic scale, and any
/// other values are spaced evenly.
pub(super) fn positions(varied: &Varied) -> Positions {
    let count = varied.values.len();
    let numbers: Vec<f64> = varied
        .values
        .iter()
        .filter_map(serde_json::Value::as_f64)
        .collect();
    if numbers.len() < count.max(2) || !numbers.is_sorted() {
        return Positions {
            of_values: (0..count)
                .map(|index| (index as f64 + 0.5) / count as f64)
                .collect(),
            own: None,
            is_numeric: false,
        };
    }
    let min = numbers[0];
    let max = numbers[count - 1];
    // The values count as uneven if the last step is more than four times the first.
    let is_uneven = max - numbers[count - 2] > 4.0 * (numbers[1] - min);
    let is_logarithmic = min > 0.0 && max >= min * WIDE && is_uneven;
    let scaled = |value: f64| {
        if is_logarithmic {
            libm::log(value)
        } else {
            value
        }
    };
    // Leave a margin of 2% at each end of the axis.
    let at = |value: f64| 0.02 + 0.96 * (scaled(value) - scaled(min)) / (scaled(max) - scaled(min));
    Positions {
        own: varied
            .field
            .value
            .filter(|value| (min..=max).contains(value))
            .map(at),
        of_values: numbers.iter().copied().map(at).collect(),
        is_numeric: true,
    }
}

/// Returns the label of each value of a field.
pub(super) fn labels(varied: &Varied) -> Vec<String> {
    let label = |name: String| match find(&name).filter(|_| varied.field.is_protocol()) {
        Some(spec) => short_title(spec).into(),
        None => numeral(&name),
    };
    varied.values.iter().map(written).map(label).collect()
}

/// Returns up to about `most` round values that span zero and the given range, each with its label.
pub(super) fn ticks(least: f64, greatest: f64, most: f64) -> Vec<(f64, String)> {
    let least = least.min(0.0);
    let greatest = greatest.max(0.0);
    let greatest = if greatest > least { greatest } else { 1.0 };
    // The step is the smallest of 1, 2, 5 or 10 times a power of ten that gives few enough ticks.
    let min_step = (greatest - least) / most;
    let power = libm::pow(10.0, libm::floor(libm::log10(min_step)));
    let mut round_steps = [1.0, 2.0, 5.0].into_iter().map(|digit| digit * power);
    let step = round_steps
        .find(|round| *round >= min_step)
        .unwrap_or(10.0 * power);
    // The term 1e-9, here and below, absorbs rounding errors.
    let digits = (-libm::floor(libm::log10(step) + 1e-9)).max(0.0) as usize;
    let first = libm::floor(least / step) as i64;
    let last = (libm::ceil(greatest / step - 1e-9) as i64).max(first + 1);
    let values = (first..=last).map(|index| index as f64 * step);
    values
        .map(|tick| (tick, numeral(&format!("{tick:.digits$}"))))
        .collect()
}
