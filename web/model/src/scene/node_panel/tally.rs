//! Draws the [`Tally`]: a row for each value, with a place for each voter and a line at the quorum.

#[cfg(test)]
mod tests;

use super::marks::{PLAIN, STRONG, TITLE, write};
use crate::geometry::{Rect, at, rect};
use crate::run::conflict::Look;
use crate::run::present::Present;
use crate::run::tally::{Row, Tally, threshold};
use crate::scene::pen::Pen;
use crate::scene::shapes::colour;
use crate::scene::stage_view::StageView;
use crate::scene::{Align, Ink, Scene, conflict};
use quorumscope_engine::declarations::overview::Subject;
use quorumscope_engine::model::stage::{Hue, Text};
use quorumscope_engine::t;

/// The height of the title with the quorum's label, and that of the words below a row.
const HEAD: f32 = 35.0;
const WORDS: f32 = 22.0;
/// The least and the greatest height of a row's boxes.
const HEIGHTS: (f32, f32) = (14.0, 22.0);
/// With less room for each voter, a row is a bar.
const MIN_PITCH: f32 = 5.5;

pub(super) fn draw(
    scene: &mut Scene,
    tally: &Tally,
    area: Rect,
    (present, view): (&Present, &StageView<'_>),
) {
    let height = ((area.h - HEAD) / 3.0 - WORDS)
        .clamp(HEIGHTS.0, HEIGHTS.1)
        .floor();
    let each = height + WORDS;
    // It does not move when a second or a third value appears.
    let top = area.y
        + (area.h - HEAD - 3.0 * each)
            .min((area.h - HEAD) / 2.0 - each)
            .max(0.0)
            .floor();
    let mut rows = Vec::from_iter(&tally.rows);
    while rows.len() > ((area.bottom() - top - HEAD) / each) as usize {
        let least = (0..rows.len()).rev().min_by_key(|it| rows[*it].votes);
        rows.remove(least.unwrap_or(0));
    }
    let more = match tally.rows.len() - rows.len() {
        0 => Text::default(),
        count => Text::from(t!("+{count} more", count)).or(format!("+{count}")),
    };
    let corner = (at(area.right(), top + 9.0), Align::End);
    let room = area.w - write(scene, Pen::NOTE, &more, corner, area.w / 4.0);
    if let Some(title) = TITLE
        .shrink(&tally.title, room)
        .or_else(|| TITLE.elide(&tally.title, room))
    {
        title.draw(scene, at(area.x, top + 9.0), Align::Start);
    }
    let pitch = (area.w / tally.voters.len().max(1) as f32).min(height + 6.0);
    let line = (area.x + pitch * tally.quorum as f32).min(area.right());
    if let Some(label) = Pen::NOTE.fit(
        &threshold(tally.voting, tally.quorum, tally.voters.len()).into(),
        area.w,
    ) {
        let half = label.width / 2.0;
        let x = line.min(area.right() - half).max(area.x + half);
        label.draw(scene, at(x, top + 24.0), Align::Middle);
    }
    let conflict = conflict::shown(present, view)
        .filter(|it| it.has_values() && matches!(tally.voting.subject, Subject::Value));
    for index in 0..rows.len().max(1) {
        let (row, y) = (rows.get(index), top + HEAD + each * index as f32);
        let hue = row.map_or(Hue::SLATE, |row| {
            conflict.map_or(row.hue, |it| {
                it.look_named(&row.name).unwrap_or(Look::Other).hue()
            })
        });
        let (traitors, votes) = row.map_or((0, 0), |it| (it.traitors, it.votes));
        boxes(
            scene,
            rect(area.x, y, pitch, height),
            hue,
            [traitors, votes, tally.voters.len()],
        );
        let (from, to) = (at(line, y - 4.0), at(line, y + height + 3.0));
        scene.line(from, to, Ink::Ink, 2.0);
        if let Some(row) = row {
            words(scene, row, rect(area.x, y + height, area.w, WORDS), tally);
        }
    }
}

/// Writes a row's value and its count, which stands out once it is a quorum.
fn words(scene: &mut Scene, row: &Row, area: Rect, tally: &Tally) {
    let colon = if row.traitors == 0 { ":" } else { "" };
    let (name, y) = (Text::from(format!("{}{colon}", row.name)), area.y + 10.0);
    let mut x = area.x;
    if let Some(name) = STRONG
        .fit(&name, area.w / 2.0)
        .or_else(|| STRONG.elide(&name, area.w / 2.0))
    {
        x += name.width + 4.0;
        name.draw(scene, at(area.x, y), Align::Start);
    }
    let pen = if row.votes >= tally.quorum {
        PLAIN
    } else {
        Pen::NOTE
    };
    write(
        scene,
        pen,
        &row.text(tally),
        (at(x, y), Align::Start),
        area.right() + 6.0 - x,
    );
}

/// Draws the places of all voters from the `first` on, with the traitors' votes at the left.
fn boxes(scene: &mut Scene, first: Rect, hue: Hue, [traitors, votes, voters]: [usize; 3]) {
    let (fill, outline) = (Some(Ink::Kind(colour(hue.0))), Some((Ink::Edge, 1.0)));
    let (dark, rim) = (Some(Ink::Traitor), Some((Ink::OnTraitor, 0.75)));
    // The shapes are those of the nodes.
    let roundness = match hue {
        Hue::ORANGE => 0.5,
        Hue::BLUE => 0.1,
        _ => 0.27,
    };
    if first.w < MIN_PITCH {
        let (bar, corner) = (
            |count: usize| Rect {
                w: first.w * count as f32,
                ..first
            },
            first.h * roundness,
        );
        scene.rounded_rect(bar(voters).inflate(-0.5), corner, None, outline);
        if votes > 0 {
            scene.rounded_rect(bar(votes), corner, fill, None);
        }
        if traitors > 0 {
            let core = Rect::from_center(bar(traitors).center(), (bar(traitors).w, first.h * 0.4));
            scene.rounded_rect(core, corner, dark, rim);
        }
        return;
    }
    let width = (first.w * 0.8).min(first.h);
    for index in 0..voters {
        let middle = first.center().offset(first.w * index as f32, 0.0);
        let height = if width < 12.0 { first.h } else { width };
        let place = Rect::from_center(middle, (width, height));
        match index < votes {
            true => scene.rounded_rect(place, width * roundness, fill, None),
            false => scene.rounded_rect(place.inflate(-0.5), width * roundness, None, outline),
        };
        if index < traitors {
            let core = Rect::from_center(middle, ((width * 0.5).max(4.0), height * 0.5));
            scene.rounded_rect(core, width, dark, rim);
        }
    }
}
