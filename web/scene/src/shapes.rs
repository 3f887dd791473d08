//! Gives each kind of message a shape and a colour, which are the same on the canvas and in the
//! rest of the page.
//!
//! Kinds differ in shape and letter, and also in colour unless colours stand for values. Every
//! shape is a polygon of about unit radius around (0, 0), with a letter at its centre.

use crate::geometry::sin_cos;
use quorumscope_engine::drawing::shape::CROSS;
use quorumscope_engine::model::spec::Spec;
use quorumscope_session::conflict::Look;
use std::f32::consts::TAU;

/// How many different shapes there are.
pub(crate) const SHAPES: usize = 8;
/// How many different colours there are for kinds.
pub const COLOURS: usize = 8;

/// Returns the corners of the shape for a kind of message.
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

/// Returns the colour of a kind of message, as an index into the theme's palette.
#[must_use]
pub fn colour(kind: u8) -> u8 {
    (usize::from(kind) % COLOURS) as u8
}

/// Returns the colour and the shape of a system's kind of message, as arguments for [`colour`] and
/// [`shape`].
#[must_use]
pub fn style(spec: &Spec, kind: u8) -> (u8, u8) {
    let hue = colour(spec.kind_hue(kind).0);
    let declared = spec.kinds.get(usize::from(kind));
    let shape = declared.and_then(|declared| declared.shape).unwrap_or(kind);
    Look::of_kind(spec, kind).map_or((hue, shape), |look| (look.hue().0, look.shape()))
}

/// Returns how far the letter sits below the shape's centre, in radii. In a triangle, the letter
/// moves towards the wide side.
#[must_use]
pub fn letter_offset(kind: u8) -> f32 {
    match usize::from(kind) % SHAPES {
        2 => 0.1,
        7 => -0.1,
        _ => 0.0,
    }
}

/// Returns the font size of the letter, in radii. A triangle has less room than the other shapes.
#[must_use]
pub fn letter_size(kind: u8) -> f32 {
    match usize::from(kind) % SHAPES {
        2 | 7 => 0.95,
        _ => 1.15,
    }
}

/// Returns a regular polygon with its first corner at the top, rotated clockwise by the fraction
/// `turn` of a full turn.
#[must_use]
pub(crate) fn polygon(corners: usize, turn: f32, radius: f32) -> Vec<(f32, f32)> {
    (0..corners)
        .map(|corner| on_circle(corner as f32 / corners as f32 + turn, radius))
        .collect()
}

/// Returns a diagonal cross with broad arms.
fn cross() -> Vec<(f32, f32)> {
    // Each of the four arms has three corners: the notch before it, and the two ends of its tip.
    let corner = |index: u8| {
        let (turn, radius) = [(0.0, 0.42), (0.085, 1.2), (0.165, 1.2)][usize::from(index % 3)];
        on_circle(f32::from(index / 3) / 4.0 + turn, radius)
    };
    (0..12).map(corner).collect()
}

/// Returns a star with its first point at the top, whose corners alternate between two radii.
#[must_use]
pub fn star(points: usize, outer: f32, inner: f32) -> Vec<(f32, f32)> {
    (0..2 * points)
        .map(|corner| {
            let radius = if corner % 2 == 0 { outer } else { inner };
            on_circle(corner as f32 / (2 * points) as f32, radius)
        })
        .collect()
}

/// Returns the point at `radius` from the origin, at an angle in turns clockwise from the top.
#[must_use]
pub(crate) fn on_circle(turn: f32, radius: f32) -> (f32, f32) {
    let (sin, cos) = sin_cos(turn * TAU);
    (radius * sin, -radius * cos)
}

/// Formats a polygon as the `points` attribute of an SVG polygon, centred on (`middle`, `middle`)
/// and scaled by `radius`.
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
