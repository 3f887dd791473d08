//! Formats times, and computes positions on the timeline.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::text::language::decimal;

/// Half the thumb's width in pixels, by which the track is inset at each end.
pub(crate) const THUMB: f64 = 8.0;

/// Returns the CSS position of the point at the fraction `part` of the track.
pub(crate) fn x(part: f64) -> String {
    format!("calc({THUMB}px + {part:.5} * (100% - 16px))")
}

/// Formats a time in milliseconds, or in seconds from 10 s.
pub(crate) fn instant(at: Time) -> String {
    let ms = at.ms();
    if ms >= 10_000.0 {
        format!("{} s", decimal(ms / 1000.0, 2))
    } else {
        format!("{} ms", decimal(ms, 1))
    }
}
