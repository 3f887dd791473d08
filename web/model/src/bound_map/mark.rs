//! The signs that stand for outcomes on the map.

use quorumscope_engine::t;
use quorumscope_explain::outcome::OutcomeKind;
use quorumscope_scene::geometry::{Point, at};
use quorumscope_scene::{Ink, Seg, svg};
use quorumscope_systems::bound_map::Measurement;

/// The side of the square in which the strokes of a sign are given.
const BOX: f32 = 24.0;

/// A group of outcomes that share a sign and a colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// The run completed, and no property was violated.
    Tolerated,
    /// The run did not complete.
    NoProgress,
    /// A safety property was violated.
    Violated,
    /// The latency alone lets timeouts expire.
    Timeout,
    /// The run went well, although theory does not guarantee that.
    Unguaranteed,
    /// The attack changed nothing.
    NoEffect,
    /// The run was not made, or not finished.
    Unknown,
}

impl Mark {
    /// All marks, in the order of the legend.
    pub(super) const ALL: [Self; 7] = [
        Self::Tolerated,
        Self::NoProgress,
        Self::Violated,
        Self::Timeout,
        Self::Unguaranteed,
        Self::NoEffect,
        Self::Unknown,
    ];

    pub(super) const fn of(measurement: Measurement) -> Self {
        match measurement.kind() {
            Some(OutcomeKind::Violated) => Self::Violated,
            Some(OutcomeKind::TimeoutTooShort) => Self::Timeout,
            Some(OutcomeKind::NotAttacked) => Self::NoEffect,
            Some(OutcomeKind::Unguaranteed) => Self::Unguaranteed,
            Some(OutcomeKind::Tolerated | OutcomeKind::Normal) => Self::Tolerated,
            Some(_) => Self::NoProgress,
            None => Self::Unknown,
        }
    }

    /// Returns the mark's name in the style sheet.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Tolerated => "tolerated",
            Self::NoProgress => "no-progress",
            Self::Violated => "violated",
            Self::Timeout => "timeout",
            Self::Unguaranteed => "unguaranteed",
            Self::NoEffect => "no-effect",
            Self::Unknown => "unknown",
        }
    }

    /// Returns the legend's explanation of the mark.
    #[must_use]
    pub fn meaning(self) -> &'static str {
        match self {
            Self::Tolerated => t!("Every attack tried was tolerated"),
            Self::NoProgress => t!("No progress"),
            Self::Violated => t!("Disagreement or a wrong result"),
            Self::Timeout => t(OutcomeKind::TimeoutTooShort.title()),
            Self::Unguaranteed => t(OutcomeKind::Unguaranteed.title()),
            Self::NoEffect => t!("No attack had an effect"),
            Self::Unknown => t!("Not measured"),
        }
    }

    /// Returns the mark's colour in a picture.
    pub(super) const fn ink(self) -> Ink {
        match self {
            Self::Tolerated => Ink::Good,
            Self::Violated => Ink::Bad,
            Self::NoProgress | Self::Timeout => Ink::Warn,
            Self::Unguaranteed | Self::NoEffect | Self::Unknown => Ink::Muted,
        }
    }

    /// Returns the lines of the mark's sign, each as a list of points in a square whose side is
    /// [`BOX`].
    const fn strokes(self) -> &'static [&'static [[u8; 2]]] {
        match self {
            Self::Tolerated => &[&[[5, 12], [10, 17], [19, 7]]],
            Self::NoProgress => &[
                &[[4, 12], [5, 12]],
                &[[11, 12], [12, 12]],
                &[[18, 12], [19, 12]],
            ],
            Self::Violated => &[
                &[[4, 9], [20, 9]],
                &[[4, 15], [20, 15]],
                &[[16, 4], [8, 20]],
            ],
            Self::Timeout => &[&[[7, 4], [17, 4], [7, 20], [17, 20], [7, 4]]],
            Self::Unguaranteed => &[
                &[[8, 13], [11, 16], [16, 9]],
                &[[4, 5], [2, 9], [2, 15], [4, 19]],
                &[[20, 5], [22, 9], [22, 15], [20, 19]],
            ],
            Self::NoEffect => &[&[[12, 6], [18, 12], [12, 18], [6, 12], [12, 6]]],
            Self::Unknown => &[&[[8, 12], [16, 12]]],
        }
    }

    /// Returns the path of the mark's sign, in a square of length `side` that is centred on
    /// `middle`.
    pub(super) fn sign(self, middle: Point, side: f32) -> Vec<Seg> {
        // Converts a coordinate of `strokes` to a distance from the centre.
        let offset = |value: u8| (f32::from(value) / BOX - 0.5) * side;
        let mut segments = Vec::new();
        for stroke in self.strokes() {
            for (index, [x, y]) in stroke.iter().enumerate() {
                let point = middle.offset(offset(*x), offset(*y));
                segments.push(if index == 0 {
                    Seg::Move(point)
                } else {
                    Seg::Line(point)
                });
            }
        }
        segments
    }

    /// Returns the mark's sign as the path of an SVG whose view box is 24 by 24.
    #[must_use]
    pub fn svg_path(self) -> String {
        svg::path(&self.sign(at(BOX / 2.0, BOX / 2.0), BOX))
    }
}
