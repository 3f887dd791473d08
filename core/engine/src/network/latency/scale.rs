//! Reads and changes the mean of any latency model, so that latency can be treated as a single
//! number.

use crate::base::time::Span;
use crate::network::latency::Latency;
use std::rc::Rc;

/// Returns the mean one-way latency. If the model does not state its mean, the mean is sampled and
/// rounded to a tenth of a millisecond.
#[must_use]
pub fn mean(latency: &Latency) -> Span {
    match latency {
        Latency::Constant(mean) | Latency::Normal { mean, .. } => *mean,
        Latency::Uniform { min, max } => Span(min.0.midpoint(max.0)),
        Latency::Exponential { min, mean } => Span(min.0 + mean.0),
        sampled => Span((sampled.sampled_mean().0 + 50) / 100 * 100),
    }
}

/// Returns the same kind of model, scaled so that its mean is `target`.
#[must_use]
pub fn with_mean(latency: &Latency, target: Span) -> Latency {
    if mean(latency) == target {
        return latency.clone();
    }
    // A sampled mean is used unrounded here.
    let old_mean = match latency {
        Latency::Pareto { .. } | Latency::Regions(_) => latency.sampled_mean(),
        exact => mean(exact),
    };
    if old_mean == Span::ZERO || target == Span::ZERO {
        return Latency::Constant(target);
    }
    let scale = |span: &mut Span| {
        span.0 = (span.0 as f64 * target.0 as f64 / old_mean.0 as f64).round() as u64;
    };
    let mut scaled = latency.clone();
    match &mut scaled {
        Latency::Constant(span) => scale(span),
        Latency::Uniform { min, max } => {
            scale(min);
            // Round the minimum to whole milliseconds, unless that would change the spread by much.
            let unit = if target - *min >= Span::from_ms(4) {
                1000
            } else {
                1
            };
            min.0 = (min.0 + unit / 2) / unit * unit;
            // Mirror the minimum around the target, so that the mean is exact.
            *max = target.times(2) - *min;
        }
        Latency::Normal {
            mean: one,
            sd: other,
        }
        | Latency::Exponential {
            min: one,
            mean: other,
        }
        | Latency::Pareto {
            min: one,
            max: other,
            ..
        } => {
            scale(one);
            scale(other);
        }
        Latency::Regions(regions) => {
            let regions = Rc::make_mut(regions);
            scale(&mut regions.jitter);
            regions.round_trip.iter_mut().flatten().for_each(scale);
        }
    }
    scaled
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::network::latency::Regions;
    use std::mem::discriminant;

    #[test]
    fn every_model_keeps_its_shape_and_gets_the_mean() {
        let [min, max, target] = [20, 60, 90].map(Span::from_ms);
        let uniform = Latency::Uniform { min, max };
        assert_eq!(
            with_mean(&uniform, target),
            Latency::Uniform {
                min: Span::from_ms(45),
                max: Span::from_ms(135)
            }
        );
        for model in [
            uniform,
            Latency::Constant(Span::ZERO),
            Latency::Normal { mean: max, sd: min },
            Latency::Exponential { min, mean: max },
            Latency::Pareto {
                min,
                shape: 2000,
                max,
            },
            Latency::Regions(Rc::new(Regions::known(4, min))),
        ] {
            let scaled = with_mean(&model, target);
            assert_eq!(
                (discriminant(&scaled), mean(&scaled)),
                (discriminant(&model), target)
            );
        }
    }
}
