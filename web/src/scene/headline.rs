//! The top of the stage: its title, the live figures, and what is wrong.

use super::pen::{Fitted, Pen};
use super::{Align, Ink, Scene};
use crate::geometry::at;
use crate::run::present::Present;
use quorumscope_core::engine::model::stage::{Figure, Text, Tone};

const MARGIN: f32 = 12.0;
/// The least room between two figures.
const APART: f32 = 16.0;
/// On a narrower stage the figures stand below the title, not beside it.
const NARROW: f32 = 500.0;
const TITLE: Pen = Pen::new(14.0, true, Ink::Ink);

/// How much of the top of a stage of this width the headline takes.
pub(super) fn height(width: f32) -> f32 {
    if width < NARROW { 60.0 } else { 42.0 }
}

/// Draws the headline. One node knows neither the figures nor why the system stalls.
pub(super) fn draw(scene: &mut Scene, present: &Present, width: f32, observer: bool) {
    let headline = &present.board.headline;
    let figures = if observer { &*headline.figures } else { &[] };
    let alert = headline.alert.clone().filter(|_| observer);
    let alert = alert.map(|alert| alert.toned(Tone::Bad).observed());
    let notes = Text::from(if observer { present.notes() } else { "".into() });
    let (room, left) = (width - 2.0 * MARGIN, at(MARGIN, 15.0));
    if width < NARROW {
        let first = alert.and_then(|alert| line(Pen::TITLE, &alert, room));
        let first = first.or_else(|| line(TITLE, &headline.title, room));
        let taken = first.as_ref().map_or(0.0, |first| first.width + APART);
        put(scene, first, (left.x, 13.0), Align::Start);
        let notes = Pen::NOTE.fit(&notes, room - taken);
        put(scene, notes, (width - MARGIN, 13.0), Align::End);
        row(scene, figures, (MARGIN, room), 34.0, Align::Start);
        return;
    }
    // The figures leave room for the shortest forms of the title and the alert.
    let least = |pen: Pen, text: &Text| match text.short.as_str() {
        "" => pen.form(text, &text.full).width,
        short => pen.form(text, short).width,
    };
    let kept = alert.as_ref().map_or(0.0, |alert| least(Pen::TAG, alert));
    let kept = kept.max(least(Pen::TAG, &headline.title)).min(room / 2.0);
    let span = (width - MARGIN, room - kept - APART);
    let room = room - row(scene, figures, span, left.y, Align::End) - 4.0;
    let title = line(TITLE, &headline.title, room);
    put(scene, title, (left.x, left.y), Align::Start);
    let second = match &alert {
        Some(alert) => line(Pen::TAG, alert, room),
        None => Pen::NOTE.fit(&notes, room),
    };
    put(scene, second, (left.x, left.y + 17.0), Align::Start);
}

fn line(pen: Pen, text: &Text, room: f32) -> Option<Fitted> {
    pen.shrink(text, room).or_else(|| pen.elide(text, room))
}

fn put(scene: &mut Scene, text: Option<Fitted>, (x, y): (f32, f32), align: Align) {
    if let Some(text) = text {
        text.draw(scene, at(x, y), align);
    }
}

/// Draws as many figures as fit, from or up to an edge, and says how much room they take.
fn row(scene: &mut Scene, all: &[Figure], (edge, room): (f32, f32), y: f32, align: Align) -> f32 {
    let (mut shown, mut taken) = (Vec::new(), 0.0);
    for figure in all {
        let value = Pen::VALUE.form(&figure.value, &figure.value.full);
        let label = Pen::NOTE.form(&Text::default(), &figure.label);
        // In steps, so that a figure that changes does not push its neighbours about.
        let width = label.width.max((value.width / 12.0).ceil() * 12.0) + APART;
        if taken + width - APART > room {
            break;
        }
        taken += width;
        shown.push((value, label, width));
    }
    let mut x = match align {
        Align::End => edge - taken,
        _ => edge,
    };
    for (value, label, width) in shown {
        let anchor = if align == Align::End { x + width } else { x };
        value.draw(scene, at(anchor, y), align);
        label.draw(scene, at(anchor, y + 16.0), align);
        x += width;
    }
    taken
}
