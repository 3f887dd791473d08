//! Sets the pace of a figure: which stretch of the run each step covers, and how much wall time it
//! gets.
//!
//! A `Film` is a queue of *legs*, each of which plays at an even speed. A step has one leg for its
//! own events, which lasts as long as the step's sentence needs, and a second leg for the gap up to
//! the next step.

use crate::view::figure::KeyInstant;
use quorumscope_engine::base::time::{Span, Time};
use std::collections::VecDeque;

/// The maximum wall time between the end of a step and the next step, in milliseconds.
const GAP_MS: f64 = 1_400.0;
/// The factor by which a gap is sped up while no message moves.
const IDLE_HASTE: f64 = 4.0;
/// The wall time of the move to a step that the reader has chosen, in milliseconds.
const GLIDE_MS: f64 = 700.0;
/// How long a looping figure shows its point, in milliseconds.
const POINT_MS: f64 = 5_000.0;

/// A stretch of the run that passes at an even speed, under the sentence of one step.
struct Leg {
    step: usize,
    from: Time,
    to: Time,
    ms: f64,
    /// Whether the leg only leads to the next step.
    is_gap: bool,
}

/// How a figure plays.
#[derive(Clone, Copy)]
pub(super) struct Manner {
    /// The usual speed of the figure's run, in simulated milliseconds per second.
    pub(super) speed: f64,
    /// Whether the figure jumps from step to step, without playing the time between them.
    pub(super) jumps: bool,
    pub(super) loops: bool,
}

/// The legs that a figure has yet to play.
pub(super) struct Film {
    legs: VecDeque<Leg>,
    /// The wall time that has been spent on the first leg, in milliseconds.
    elapsed: f64,
    /// The instant at which the film left the run. If the run is at any other instant, something
    /// else has moved it.
    pub(super) reached: Time,
}

impl Film {
    /// Creates a film of the steps from the index `first_step` on. The step at that index has
    /// already been played up to `now`.
    pub(super) fn of_steps(
        instant: &KeyInstant,
        first_step: usize,
        now: Time,
        manner: Manner,
    ) -> Self {
        let mut legs = VecDeque::new();
        let mut add = |step, (from, to): (Time, Time), ms: f64, is_gap| {
            legs.push_back(Leg {
                step,
                from: from.max(now),
                to: to.max(now),
                ms,
                is_gap,
            });
        };
        for (index, step) in instant.lead.iter().enumerate().skip(first_step) {
            let ms = f64::from(step.ms);
            if manner.jumps {
                add(index, (step.at, step.at), ms, false);
                continue;
            }
            if now <= step.end {
                let played_share =
                    now.since(step.from).0 as f64 / step.end.since(step.from).0.max(1) as f64;
                add(
                    index,
                    (step.from, step.end),
                    ms * (1.0 - played_share),
                    false,
                );
            }
            let next_start = instant
                .lead
                .get(index + 1)
                .map_or(instant.at, |next| next.from);
            let gap_ms = (next_start.since(step.end.max(now)).0 as f64 / manner.speed).min(GAP_MS);
            // Stop just before the next step, so that its events appear together with its sentence.
            add(
                index,
                (step.end, Time(next_start.0.saturating_sub(1))),
                gap_ms,
                true,
            );
        }
        if instant.lead.is_empty() && !manner.jumps {
            add(0, (now, instant.at), GAP_MS, false);
        }
        if manner.loops {
            add(
                instant.lead.len(),
                (instant.at, instant.at),
                POINT_MS,
                false,
            );
        }
        Self {
            legs,
            elapsed: 0.0,
            reached: now,
        }
    }

    /// Creates a film that moves from `now` to a step's instant `to`. At most the last `max_span`
    /// of the way is shown.
    pub(super) fn of_glide(step: usize, now: Time, to: Time, max_span: Span) -> Self {
        let leg = Leg {
            step,
            from: Time(to.0.saturating_sub(max_span.0)).max(now),
            to,
            ms: GLIDE_MS,
            is_gap: false,
        };
        Self {
            legs: [leg].into(),
            elapsed: 0.0,
            reached: now,
        }
    }

    /// Returns the current step and its speed in simulated milliseconds per second, or `None` at
    /// the end of the film.
    pub(super) fn step(&self) -> Option<(usize, f64)> {
        let leg = self.legs.front()?;
        Some((leg.step, leg.to.since(leg.from).0 as f64 / leg.ms.max(1.0)))
    }

    /// Lets `ms` milliseconds of wall time pass, and returns the instant that the run should reach,
    /// or `None` at the end of the film.
    ///
    /// A leg ends only once the run has caught up with it (`has_followed`), so a slow device skips
    /// no step.
    pub(super) fn advance(&mut self, ms: f64, has_followed: bool, is_idle: bool) -> Option<Time> {
        if has_followed && self.elapsed >= self.legs.front()?.ms {
            self.legs.pop_front();
            self.elapsed = 0.0;
        }
        let leg = self.legs.front()?;
        self.elapsed += ms
            * if leg.is_gap && is_idle {
                IDLE_HASTE
            } else {
                1.0
            };
        let played_share = if self.elapsed < leg.ms {
            self.elapsed / leg.ms
        } else {
            1.0
        };
        Some(leg.from + Span((leg.to.since(leg.from).0 as f64 * played_share) as u64))
    }

    /// Returns the instant at which the current leg ends.
    pub(super) fn goal(&self) -> Time {
        self.legs.front().map_or(Time::ZERO, |leg| leg.to)
    }
}
