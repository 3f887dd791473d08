//! Samples of continuous distributions, in whole microseconds. Published links depend on the exact
//! numbers, so logarithms and the like come from `libm`.

use crate::base::rng::{mix, unit};
use crate::base::time::{MAX_MS, Span};

/// Rounds microseconds to a span, clamped between zero and the maximum.
fn rounded(micros: f64) -> Span {
    Span(libm::round(micros.clamp(0.0, MAX_MS * 1000.0)) as u64)
}

/// A normal sample by the Box-Muller transform; a negative one is redrawn.
#[inline(never)]
pub(crate) fn normal(mean: Span, sd: Span, mut bits: u64) -> Span {
    const TURN: f64 = 2.0 * std::f64::consts::PI;
    for _ in 0..32 {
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

/// An exponential sample.
#[inline(never)]
pub(crate) fn exponential(mean: Span, bits: u64) -> Span {
    let micros = mean.0 as f64 * -libm::log(unit(bits));
    // Clamped, most of these samples would fall on the last instant of the longest run.
    if mean > Span::MAX {
        return Span(libm::round(micros) as u64);
    }
    rounded(micros)
}

/// A Pareto sample: `min` divided by the `shape`-th root of a uniform variate.
#[inline(never)]
pub(crate) fn pareto(min: Span, shape: u32, bits: u64) -> Span {
    let power = -1000.0 / f64::from(shape.max(1));
    rounded(min.0 as f64 * libm::pow(unit(bits), power))
}
