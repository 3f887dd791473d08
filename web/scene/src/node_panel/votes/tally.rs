//! Draws the votes of one kind in a table of votes, and the bar that counts them towards a quorum.
//!
//! Each voter has a cell if there is room. Otherwise the votes merge into a stripe for each value.

use super::super::marks::{Palette, padlock};
use crate::geometry::{Rect, at, rect};
use crate::legend::{Entry, SIZE, entry};
use crate::measure::{SMALL, width};
use crate::{Ink, Scene, Seg};
use quorumscope_engine::drawing::illustration::{NamedValue, VoteTally};
use quorumscope_engine::drawing::stage::Hue;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;

/// The least width and height that a voter needs for a cell with a name.
const MIN_CELL: (f32, f32) = (22.0, 13.0);

/// An area that is divided evenly among the voters.
#[derive(Clone, Copy)]
pub(super) struct Line {
    pub(super) area: Rect,
    pub(super) is_vertical: bool,
    pub(super) voters: usize,
}

impl Line {
    /// Returns the area of `count` consecutive voters, starting at `index`.
    pub(super) fn span(self, index: usize, count: usize) -> Rect {
        let Rect { x, y, w, h } = self.area;
        let [start, length] = [index, count].map(|number| number as f32 / self.voters as f32);
        if self.is_vertical {
            rect(x, y + h * start, w, h * length)
        } else {
            rect(x + w * start, y, w * length, h)
        }
    }

    /// Returns whether each voter has room for a cell.
    pub(super) fn has_cells(self) -> bool {
        let single_span = self.span(0, 1);
        single_span.w >= MIN_CELL.0 && single_span.h >= MIN_CELL.1
    }

    /// Returns the cell of a voter, with a gap to its neighbours.
    fn cell(self, index: usize) -> Rect {
        let single_span = self.span(index, 1);
        let size = if self.is_vertical {
            (
                single_span.w,
                single_span.h - (single_span.h * 0.14).floor().max(1.0),
            )
        } else {
            (single_span.w - 3.0, single_span.h)
        };
        Rect::from_center(single_span.center(), size)
    }
}

/// Draws the frame of a quorum.
pub(super) fn frame(scene: &mut Scene, area: Rect) {
    scene.rounded_rect(area, 5.0, Some(Ink::Wash), Some((Ink::Ink, 1.5)));
}

/// Draws each voter's vote. `own` is the node that holds the votes, whose own vote may carry a
/// padlock.
pub(super) fn votes(
    scene: &mut Scene,
    palette: Palette<'_>,
    tally: &VoteTally,
    line: Line,
    own: NodeId,
) {
    if !line.has_cells() {
        return stripes(scene, palette, tally, line);
    }
    for index in 0..line.voters {
        let voter = NodeId(index as u16);
        let area = line.cell(index);
        let cast_votes = tally
            .votes
            .iter()
            .filter(|vote| vote.1.binary_search(&voter).is_ok());
        let values = Vec::from_iter(cast_votes.map(|vote| vote.0.as_ref()).take(2));
        let lock = values.first().copied().flatten();
        let lock = lock.filter(|_| tally.has_lock && voter == own && area.h >= 14.0);
        // The padlock takes the end of the cell, if the name leaves room.
        match lock.filter(|lock| width(&lock.name, SMALL, true) + 15.0 <= area.w) {
            Some(value) => {
                cell(
                    scene,
                    palette,
                    &values,
                    Rect {
                        w: area.w - 14.0,
                        ..area
                    },
                );
                padlock(
                    scene,
                    at(area.right() - 5.5, area.center().y),
                    palette.hue(value),
                );
            }
            None => cell(scene, palette, &values, area),
        }
    }
}

/// Draws a cell with the given votes, where `None` is a vote for nil. No vote gives a dashed
/// outline, and a double vote gives two halves in a red frame.
pub(super) fn cell(
    scene: &mut Scene,
    palette: Palette<'_>,
    values: &[Option<&NamedValue>],
    area: Rect,
) {
    let mut vote = |value: Option<&NamedValue>, area: Rect| match value {
        Some(value) => palette.chip(scene, value, area),
        None => {
            scene.rounded_rect(area, 4.0, Some(Ink::Client), None);
            let end = |side: f32| area.center().offset(side * (area.w / 4.0).min(6.0), 0.0);
            scene.line(end(-1.0), end(1.0), Ink::Ink, 2.0);
        }
    };
    match *values {
        [] => {
            let edge = Some((Ink::Faint, 1.0));
            (scene
                .rounded_rect(area.inflate(-0.5), 4.0, None, edge)
                .dashed())
            .faded(0.6);
        }
        [only] => vote(only, area),
        [first, second, ..] => {
            let Rect { x, y, w, h } = area;
            // Stack the halves if the cell has room for two lines. Otherwise divide its width in
            // proportion to the names.
            if h >= 2.0 * SMALL + 2.0 {
                vote(first, rect(x, y, w, h / 2.0 - 0.5));
                vote(second, rect(x, y + h / 2.0 + 0.5, w, h / 2.0 - 0.5));
            } else {
                let needed = |value: Option<&NamedValue>| {
                    value.map_or(12.0, |value| width(&value.name, SMALL, true)) + 4.0
                };
                let left = w * needed(first) / (needed(first) + needed(second));
                vote(first, rect(x, y, left - 0.5, h));
                vote(second, rect(x + left + 0.5, y, w - left - 0.5, h));
            }
            scene.rounded_rect(area.inflate(0.75), 3.0, None, Some((Ink::Bad, 1.5)));
        }
    }
}

/// Draws the votes of many voters as one shape for each value. The values lie side by side, so that
/// position tells them apart and a double vote shows as two stripes.
fn stripes(scene: &mut Scene, palette: Palette<'_>, tally: &VoteTally, line: Line) {
    const MAX_VALUES: usize = 3;
    scene.rounded_rect(line.area, 0.0, None, Some((Ink::Line, 1.0)));
    let lanes = tally.votes.len().min(MAX_VALUES);
    for (lane, (value, voters)) in tally.votes[..lanes].iter().enumerate() {
        let mut segs = Vec::new();
        // Consecutive voters form one rectangle, which takes this value's lane of the line.
        for run in voters.chunk_by(|a, b| a.0 + 1 == b.0) {
            let across = Line {
                area: line.span(run[0].index(), run.len()),
                is_vertical: !line.is_vertical,
                voters: lanes,
            };
            let Rect { x, y, w, h } = across.span(lane, 1);
            let corners = [at(x + w, y), at(x + w, y + h), at(x, y + h)];
            segs.push(Seg::Move(at(x, y)));
            segs.extend(corners.map(Seg::Line));
            segs.push(Seg::Close);
        }
        scene.path(segs, Some(ink(palette, value.as_ref())), None);
    }
}

fn ink(palette: Palette<'_>, value: Option<&NamedValue>) -> Ink {
    value.map_or(Ink::Faint, |value| Ink::Kind(palette.hue(value)))
}

/// Draws the counts of all values end to end, with a mark at the quorum.
pub(super) fn bar(
    scene: &mut Scene,
    palette: Palette<'_>,
    tally: &VoteTally,
    area: Rect,
    quorum: u32,
    voters: usize,
) {
    scene.rounded_rect(area, 1.0, Some(Ink::Line), None);
    let vote_width = area.w / voters as f32;
    let mut x = area.x;
    for (value, voters) in &tally.votes {
        let w = (vote_width * voters.len() as f32).min(area.right() - x);
        if w > 0.0 {
            let fill = ink(palette, value.as_ref());
            let gap = (Ink::Raised, 0.75);
            scene.rounded_rect(Rect { x, w, ..area }, 1.0, Some(fill), Some(gap));
        }
        x += w;
    }
    let quorum_x = area.x + (vote_width * quorum as f32).min(area.w);
    let ends = (
        at(quorum_x, area.y - 2.0),
        at(quorum_x, area.bottom() + 2.0),
    );
    scene.line(ends.0, ends.1, Ink::Ink, 2.0);
}

/// Returns the legend entries for the marks of a table of votes.
pub(super) fn legend() -> Vec<Entry> {
    let value = |name: &str, hue| NamedValue::new(name.into(), hue);
    let first = value("m1", Hue::BLUE);
    let second = value("m2", Hue::ORANGE);
    let middle = at(SIZE.0 / 2.0, SIZE.1 / 2.0);
    let palette = Palette::default();
    let sample = |values: &[Option<&NamedValue>]| {
        let mut scene = Scene::default();
        cell(
            &mut scene,
            palette,
            values,
            Rect::from_center(middle, (52.0, 26.0)),
        );
        scene
    };
    let mut quorum = Scene::default();
    let mut lock = Scene::default();
    let mut tally = VoteTally::default();
    tally.votes = vec![(Some(first.clone()), (0..3).map(NodeId).collect())];
    frame(&mut quorum, Rect::from_center(middle, (64.0, 26.0)));
    bar(
        &mut quorum,
        palette,
        &tally,
        Rect::from_center(middle, (52.0, 7.0)),
        3,
        4,
    );
    padlock(&mut lock, middle, first.hue.0);
    vec![
        entry(
            sample(&[Some(&first)]),
            t!("a vote for this value, in the row of its voter"),
        ),
        entry(sample(&[None]), t!("a vote for no value (nil)")),
        entry(
            sample(&[]),
            t!("a vote that the table's node has not received"),
        ),
        entry(sample(&[Some(&first), Some(&second)]), t!("a double vote")),
        entry(
            quorum,
            t!("the votes so far; framed once one value reaches the mark, a quorum"),
        ),
        entry(lock, t!("a lock, in the colour of its value")),
    ]
}
