//! Draws one dial for each clock, whose hand shows the clock's offset from true time. The hand of
//! an exact clock points straight up.

use super::{Frame, LINE, SMALL, number, text_width};
use crate::geometry::{Point, at, sin_cos};
use crate::{Align, Ink, Scene, Seg};
use quorumscope_engine::declarations::chart::{OffsetDial, scale, step};
use quorumscope_engine::t;
use quorumscope_session::target::Target;
use std::f32::consts::TAU;

/// The minimum width of a dial with its name.
const MIN_WIDTH: f32 = 30.0;
/// A dial with a smaller radius than this has no tick marks and no second line of text.
const MIN_DETAIL_RADIUS: f32 = 14.0;

/// Draws the dials in a grid, each with its name and offset, above a caption that gives their
/// common scale.
pub(super) fn draw(scene: &mut Scene, dials: &[OffsetDial], frame: Frame) {
    // Use as few rows as possible, and spread the dials evenly over them.
    let count = dials.len().max(1);
    let rows = count.div_ceil((frame.width() / MIN_WIDTH).max(1.0) as usize);
    let columns = count.div_ceil(rows);
    let cell = (
        frame.width() / columns as f32,
        (frame.bottom - 2.0) / rows as f32,
    );
    let text_lines = if cell.1 >= 2.0 * (MIN_DETAIL_RADIUS + LINE) + 6.0 {
        2.0
    } else {
        1.0
    };
    let text_height = text_lines * LINE + 6.0;
    let radius = ((cell.1 - text_height) / 2.0).min(cell.0 / 2.4).max(4.0);

    let fits = |text: &str| text_lines > 1.0 && text_width(text) + 4.0 <= cell.0;
    // Choose a scale on which the widest error bound fits, as well as every offset.
    let error_bounds = dials.iter().filter_map(|dial| dial.within);
    // The function `step` rounds whole numbers, so twice the widest bound is passed in
    // microseconds.
    let bound_scale = step((2000.0 * error_bounds.fold(0.0, f64::max)) as u64, 1) as f64 / 1000.0;
    let full_scale = scale(dials).max(bound_scale).max(1.0);
    let notes_fit = dials.iter().all(|dial| fits(t(&dial.head.note)));
    for (index, dial) in dials.iter().enumerate() {
        let middle = at(
            frame.left + cell.0 * ((index % columns) as f32 + 0.5),
            4.0 + cell.1 * ((index / columns) as f32 + 0.5) - text_height / 2.0,
        );
        draw_dial(scene, dial, middle, radius, full_scale);
        let below = middle.offset(0.0, radius + 9.0);
        let name = crate::measure::short_name(&dial.head.name);
        scene.text(below, name, SMALL, Ink::Ink, Align::Middle);
        // An offset that rounds to zero has no sign.
        let sign = match dial.value {
            ..=-0.5 => "−",
            0.5.. => "+",
            _ => "",
        };
        let note = if notes_fit {
            t(&dial.head.note).into()
        } else {
            format!("{sign}{} ms", number(dial.value.abs().round()))
        };
        if fits(&note) {
            let anchor = below.offset(0.0, LINE);
            scene.text(anchor, note, SMALL, Ink::Muted, Align::Middle);
        }
    }
    let caption = t!(
        "top: true time · half a turn: {ms} ms",
        ms = number(full_scale)
    );
    let anchor = at(4.0, frame.bottom + 13.0);
    scene.text(anchor, caption, SMALL, Ink::Muted, Align::Start);
}

/// Returns the point at `length` from `middle`, at an angle given in turns clockwise from the top.
fn polar(middle: Point, turn: f32, length: f32) -> Point {
    let (sin, cos) = sin_cos(turn * TAU);
    middle.offset(sin * length, -cos * length)
}

/// Draws one dial. `full_scale` is the offset in milliseconds that moves the hand by half a turn.
fn draw_dial(scene: &mut Scene, dial: &OffsetDial, middle: Point, radius: f32, full_scale: f64) {
    scene.disc(middle, radius, Some(Ink::Node), Some((Ink::Edge, 1.25)));
    let turn = OffsetDial::turn(dial.value, full_scale) as f32;
    if let Some(within) = dial.within {
        // A wedge shows the error bound on both sides of the hand. Subtract a quarter turn, because
        // arc angles start at the x axis.
        let bound_turn = OffsetDial::turn(within, full_scale) as f32;
        let from = (turn - bound_turn - 0.25) * TAU;
        let to = (turn + bound_turn - 0.25) * TAU;
        let arc = Seg::Arc(middle, radius - 1.0, from, to);
        let wedge = vec![arc, Seg::Line(middle), Seg::Close];
        scene.path(wedge, Some(Ink::Kind(0)), None).faded(0.45);
    }
    for hour in (1..12_u8).filter(|_| radius >= MIN_DETAIL_RADIUS) {
        let point = |length| polar(middle, f32::from(hour) / 12.0, length);
        scene.line(point(radius * 0.88), point(radius), Ink::Edge, 1.0);
    }
    let true_time_tip = polar(middle, 0.0, radius);
    scene.line(middle, true_time_tip, Ink::Observer, 1.5);
    scene.disc(true_time_tip, 2.5, Some(Ink::Observer), None);
    scene.line(middle, polar(middle, turn, radius * 0.82), Ink::Ink, 2.0);
    scene.disc(middle, 2.0, Some(Ink::Ink), None);
    if let Some(node) = dial.head.node {
        scene.hit_line(middle, middle, radius, Target::Node(node));
    }
}
