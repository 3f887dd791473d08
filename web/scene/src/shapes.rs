//! A shape and a colour for each kind of message, the same in canvas and page.
//!
//! Kinds differ in shape and letter, and in colour unless that stands for values. Every shape is a
//! polygon of about unit radius around (0, 0), with a letter at its centre.

use crate::geometry::sin_cos;
use quorumscope_engine::drawing::shape::CROSS;
use quorumscope_engine::model::spec::Spec;
use quorumscope_session::conflict::Look;
use std::f32::consts::TAU;

/// How many different shapes there are.
pub(crate) const SHAPES: usize = 8;
/// How many different colours there are for kinds.
pub const COLOURS: usize = 8;

/// The corners of the shape for a kind of message.
#[must_use]
pub fn shape(kind: u8) -> Vec<(f32, f32)> {
    match usize::from(kind) % SHAPES {
        _ if kind == CROSS => cross(),
        0 => polygon(24, 0.0, 0.94),
        1 => polygon(4, 0.125, 1.16),
        2 => polygon(3, 0.0, 1.24),
        3 => polygon(4, 0.0, 1.16),
        4 => polygon(6, 0.0, 1.04),
        5 => polygon(5, 0.0, 1.1),
        6 => star(8, 1.2, 0.86),
        _ => polygon(3, 0.5, 1.24),
    }
}

/// The colour of a kind of message: an index into the theme's kinds.
#[must_use]
pub fn colour(kind: u8) -> u8 {
    (usize::from(kind) % COLOURS) as u8
}

/// The colour and the shape of a system's kind of message, as arguments of [`colour`] and [`shape`].
#[must_use]
pub fn style(spec: &Spec, kind: u8) -> (u8, u8) {
    let hue = colour(spec.kind_hue(kind).0);
    let own = spec.kinds.get(usize::from(kind));
    let shape = own.and_then(|own| own.shape).unwrap_or(kind);
    Look::of_kind(spec, kind).map_or((hue, shape), |look| (look.hue().0, look.shape()))
}

/// The downward offset of the letter from the shape's centre, in radii.
#[must_use]
pub fn letter_offset(kind: u8) -> f32 {
    match usize::from(kind) % SHAPES {
        2 => 0.1,
        7 => -0.1,
        _ => 0.0,
    }
}

/// The font size of the letter, in radii.
#[must_use]
pub fn letter_size(kind: u8) -> f32 {
    match usize::from(kind) % SHAPES {
        2 | 7 => 0.95,
        _ => 1.15,
    }
}

/// A polygon with its first corner up, turned by `turn` of a full turn.
#[must_use]
pub(crate) fn polygon(corners: usize, turn: f32, radius: f32) -> Vec<(f32, f32)> {
    (0..corners)
        .map(|corner| on_circle(corner as f32 / corners as f32 + turn, radius))
        .collect()
}

/// A diagonal cross with broad arms.
fn cross() -> Vec<(f32, f32)> {
    let corner = |index: u8| {
        let (turn, radius) = [(0.0, 0.42), (0.085, 1.2), (0.165, 1.2)][usize::from(index % 3)];
        on_circle(f32::from(index / 3) / 4.0 + turn, radius)
    };
    (0..12).map(corner).collect()
}

/// A star, its first point up.
#[must_use]
pub fn star(points: usize, outer: f32, inner: f32) -> Vec<(f32, f32)> {
    (0..2 * points)
        .map(|corner| {
            let radius = if corner % 2 == 0 { outer } else { inner };
            on_circle(corner as f32 / (2 * points) as f32, radius)
        })
        .collect()
}

/// The point at an angle, in turns clockwise from the top.
#[must_use]
pub(crate) fn on_circle(turn: f32, radius: f32) -> (f32, f32) {
    let (sin, cos) = sin_cos(turn * TAU);
    (radius * sin, -radius * cos)
}

/// A polygon as the `points` of an SVG polygon of this size.
#[must_use]
pub fn svg_points(corners: &[(f32, f32)], middle: f32, radius: f32) -> String {
    let point =
        |(x, y): &(f32, f32)| format!("{:.1},{:.1}", middle + x * radius, middle + y * radius);
    let points: Vec<String> = corners.iter().map(point).collect();
    points.join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_two_of_the_first_kinds_share_a_shape_or_a_colour() {
        for a in 0..SHAPES as u8 {
            for b in 0..a {
                assert_ne!(shape(a), shape(b));
                assert_ne!(colour(a), colour(b));
            }
        }
    }
}
