//! Logs side by side: a box for each record, whose colour and form say which round it is from.

use super::{Frame, LETTER, SMALL, heads};
use crate::geometry::at;
use crate::scene::{Align, Ink, Scene, Seg};
use quorumscope_core::chart::{Log, Logs, Record};
use quorumscope_core::t;

/// The colours of rounds, in turn.
const INKS: [Ink; 5] = [Ink::Accent, Ink::Good, Ink::Warn, Ink::Ink, Ink::Bad];

/// A box is no larger than this, however few there are.
const WIDEST: f32 = 64.0;
const HIGHEST: f32 = 40.0;

pub(super) fn draw(scene: &mut Scene, shape: &Logs, frame: Frame) {
    let wide = (frame.width() / shape.count.max(1) as f32).min(WIDEST);
    for (place, (_, log)) in shape.rows.iter().enumerate() {
        let (top, high) = frame.row(place, shape.rows.len());
        let thick = (high * 0.72).min(HIGHEST);
        let top = top + (high - thick) / 2.0;
        for (column, record) in log.records.iter().enumerate() {
            if let Some(record) = record {
                let left = frame.left + wide * column as f32;
                boxed(scene, record, (left + 1.0, top), (wide - 2.0, thick));
            }
        }
    }
    // Above all boxes, where rows are close.
    for (place, (_, log)) in shape.rows.iter().enumerate() {
        let (top, high) = frame.row(place, shape.rows.len());
        let below = top + (high + (high * 0.72).min(HIGHEST)) / 2.0;
        known(scene, shape, log, (wide, below), frame);
    }
    columns(scene, shape, wide, frame);
    legend(scene, frame);
    heads(scene, shape.rows.iter().map(|(head, _)| head), frame);
}

/// A record: full where it can no longer change, dashed where it can.
fn boxed(scene: &mut Scene, record: &Record, (left, top): (f32, f32), (wide, high): (f32, f32)) {
    let ink = INKS[record.round as usize % INKS.len()];
    let (right, bottom) = (left + wide, top + high);
    let outline = vec![
        Seg::Move(at(left, top)),
        Seg::Line(at(right, top)),
        Seg::Line(at(right, bottom)),
        Seg::Line(at(left, bottom)),
        Seg::Close,
    ];
    if record.firm {
        scene.path(outline.clone(), Some(ink), None).faded(0.22);
        scene.path(outline, None, Some((ink, 2.0)));
    } else {
        scene
            .path(outline, Some(Ink::Paper), Some((ink, 1.25)))
            .dashed();
    }
    if record.round == 0 {
        return;
    }
    let middle = left + wide / 2.0;
    let name = wide >= LETTER * (record.name.chars().count() + 1) as f32 && high >= 26.0;
    let line = top + high * if name { 0.32 } else { 0.5 };
    if wide >= LETTER * 2.0 && high >= SMALL {
        let round = record.round.to_string();
        scene.text(at(middle, line), round, SMALL, Ink::Ink, Align::Middle);
    }
    if name {
        let spot = at(middle, top + high * 0.74);
        scene.text(spot, record.name.as_str(), SMALL, Ink::Muted, Align::Middle);
    }
}

/// What the leader knows of a log: a dot under the last record that it has, an arrow under the next.
fn known(scene: &mut Scene, shape: &Logs, log: &Log, (wide, below): (f32, f32), frame: Frame) {
    let Some((has, next)) = log.known else {
        return;
    };
    let x = |place: u64| {
        let column = place.checked_sub(shape.first)? as usize;
        (column <= shape.count).then_some(frame.left + wide * (column as f32 + 0.5))
    };
    if let Some(x) = x(has) {
        scene.disc(at(x - 3.0, below + 5.0), 2.5, Some(Ink::Ink), None);
    }
    if let Some(x) = x(next) {
        let arrow = [(-1.0, 0.8), (1.0, 0.8), (0.0, -0.9)];
        scene.polygon(
            at(x + 3.0, below + 5.0),
            3.5,
            &arrow,
            Some(Ink::Accent),
            None,
        );
    }
}

/// The numbers of places below, where there is room for them.
fn columns(scene: &mut Scene, shape: &Logs, wide: f32, frame: Frame) {
    let last = shape.first + shape.count as u64;
    let apart = LETTER * (last.to_string().len() + 1) as f32 / wide;
    let apart = apart.ceil().max(1.0) as usize;
    for column in (0..shape.count).step_by(apart) {
        let spot = at(
            frame.left + wide * (column as f32 + 0.5),
            frame.bottom + 13.0,
        );
        let place = shape.first + column as u64;
        scene.text(spot, place.to_string(), SMALL, Ink::Muted, Align::Middle);
    }
    let spot = at(frame.right + 6.0, frame.bottom + 13.0);
    scene.text(spot, t(shape.of.0), SMALL, Ink::Muted, Align::Start);
}

/// What is drawn how, above the chart.
fn legend(scene: &mut Scene, frame: Frame) {
    let (wide, high) = (16.0, 11.0);
    let record = |firm| Record {
        round: 0,
        name: String::new(),
        firm,
    };
    let mut x = frame.left;
    for (firm, says) in [(true, t!("committed")), (false, t!("uncommitted"))] {
        boxed(scene, &record(firm), (x, 6.0), (wide, high));
        let spot = at(x + wide + 5.0, 12.0);
        scene.text(spot, says, SMALL, Ink::Muted, Align::Start);
        x += wide + 14.0 + LETTER * says.chars().count() as f32;
    }
    scene.disc(at(x + 3.0, 12.0), 2.5, Some(Ink::Ink), None);
    let says = t!("matchIndex");
    scene.text(at(x + 10.0, 12.0), says, SMALL, Ink::Muted, Align::Start);
    x += 20.0 + LETTER * says.chars().count() as f32;
    let arrow = [(-1.0, 0.8), (1.0, 0.8), (0.0, -0.9)];
    scene.polygon(at(x, 12.0), 3.5, &arrow, Some(Ink::Accent), None);
    scene.text(
        at(x + 8.0, 12.0),
        t!("nextIndex"),
        SMALL,
        Ink::Muted,
        Align::Start,
    );
}
