//! Computes the stops of a slider that spans several orders of magnitude. A stop is a value at
//! which the slider can rest.

/// The round values of one decade, in tenths.
const DECADE: [u8; 16] = [
    10, 12, 14, 16, 18, 20, 25, 30, 35, 40, 45, 50, 60, 70, 80, 90,
];

/// Returns round whole numbers from `min` to `reach`, about evenly spaced on a logarithmic scale.
pub fn stops(min: f64, reach: f64) -> Vec<f64> {
    let mut values = Vec::from_iter((min <= 0.0).then_some(0.0));
    let mut decade_start = 1.0;
    while decade_start <= reach {
        for tenths in DECADE {
            let value = f64::from(tenths) * decade_start / 10.0;
            if value.fract() == 0.0 && (min..=reach).contains(&value) {
                values.push(value);
            }
        }
        decade_start *= 10.0;
    }
    values
}

/// The stops of one slider: the round values, and the last non-round value that the slider had.
/// Without that extra stop, a run that opens with 26 ms or 64 nodes could not be reached again.
#[derive(Default)]
pub struct Scale {
    extra: Option<f64>,
}

impl Scale {
    /// Returns the stops from `min` to `reach`, for a slider that is now at `value`.
    pub fn stops(&mut self, min: f64, reach: f64, value: f64) -> Vec<f64> {
        let mut values = stops(min, reach);
        let is_missing = |number: &f64| (min..=reach).contains(number) && !values.contains(number);
        if is_missing(&value) {
            self.extra = Some(value);
        }
        if let Some(extra) = self.extra.filter(is_missing) {
            values.insert(values.partition_point(|stop| *stop < extra), extra);
        }
        values
    }
}

/// Returns the index of the last stop that is not above `value`. NaN counts as above all stops.
pub fn position(stops: &[f64], value: f64) -> usize {
    stops
        .iter()
        .rposition(|stop| *stop <= value || value.is_nan())
        .unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn small_and_large_rates_are_equally_easy_to_set() {
        let all = stops(1.0, 10_000.0);
        assert!(all.is_sorted() && all[..3] == [1.0, 2.0, 3.0]);
        let indices = [10.0, 100.0, 1000.0, 10_000.0].map(|value| position(&all, value));
        assert_eq!(indices, [9, 25, 41, 57]);
        assert_eq!(position(&all, 1e6), all.len() - 1);
        assert_eq!(position(&all, f64::NAN), all.len() - 1);
        assert_eq!(position(&all, f64::NEG_INFINITY), 0);
        assert_eq!(stops(0.0, 2.0), [0.0, 1.0, 2.0]);
    }
}
