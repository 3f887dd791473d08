//! Samples continuous probability distributions, in whole microseconds.
//!
//! Each function takes its randomness as the argument `bits`, so the same bits always give the same
//! sample. Published links depend on the exact numbers. Logarithms and similar functions therefore
//! come from `libm`, which gives the same results on every platform.

use crate::base::rng::{mix, unit};
use crate::base::time::{MAX_MS, Span};

/// Rounds microseconds to a span, clamped between zero and the maximum.
fn rounded(micros: f64) -> Span {
    Span(libm::round(micros.clamp(0.0, MAX_MS * 1000.0)) as u64)
}

/// Samples a normal distribution with the Box-Muller transform. A negative sample is drawn again,
/// and the mean is returned if 32 attempts fail.
#[inline(never)]
pub(crate) fn normal(mean: Span, sd: Span, mut bits: u64) -> Span {
    const TURN: f64 = 2.0 * std::f64::consts::PI;
    for _ in 0..32 {
        // The transform turns two uniform samples into one sample of the standard normal
        // distribution.
        let u = unit(bits);
        let v = unit(mix(bits ^ 1));
        let deviate = libm::sqrt(-2.0 * libm::log(u)) * libm::cos(TURN * v);
        let micros = mean.0 as f64 + sd.0 as f64 * deviate;
        if micros >= 0.0 {
            return rounded(micros);
        }
        bits = mix(bits.wrapping_add(2));
    }
    mean
}

/// Samples an exponential distribution.
#[inline(never)]
pub(crate) fn exponential(mean: Span, bits: u64) -> Span {
    let micros = mean.0 as f64 * -libm::log(unit(bits));
    // With so large a mean, clamping would put most samples on the last instant of the longest run.
    if mean > Span::MAX {
        return Span(libm::round(micros) as u64);
    }
    rounded(micros)
}

/// Samples a Pareto distribution, by dividing `min` by a root of a uniform variate. `shape` is the
/// degree of that root, in thousandths.
#[inline(never)]
pub(crate) fn pareto(min: Span, shape: u32, bits: u64) -> Span {
    let power = -1000.0 / f64::from(shape.max(1));
    rounded(min.0 as f64 * libm::pow(unit(bits), power))
}
