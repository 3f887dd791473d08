//! Combines two runs, called *twins*, into one picture, so that a figure can compare them.
//!
//! Each half has a title, a picture and optionally a verdict. [`Halves::of`] divides the room, the
//! caller draws each run at [`Halves::picture_size`], and [`Halves::draw`] joins the results.

use super::look::Look;
use super::measure::abridged;
use super::{Align, Ink, Mark, Scene, Seg};
use crate::geometry::{Point, Rect, at, rect};
use quorumscope_explain::outcome::Grade;

/// From this width on, two stages stand side by side, and a plot's title shares a line with its
/// verdict.
const WIDE: f32 = 480.0;
/// The margin at both ends of a line of text.
const MARGIN: f32 = 10.0;

/// The maximum height of a table with its title and verdict. In more room, the three would drift
/// apart.
const TABLE_HEIGHT: f32 = 280.0;

/// What each half shows.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum TwinContent {
    /// The stage with its nodes.
    Stage,
    /// The table of who voted for what.
    Table,
    /// A diagram or a chart. Two plots stand above each other at any width, so that they share an
    /// axis.
    Plot,
}

/// The title and the verdict of one run.
pub struct Heading<'a> {
    /// The name of the run.
    pub title: &'a str,
    /// Whether the run passes its test, and the text that says so.
    pub verdict: Option<(bool, &'a str)>,
}

/// The places of one run's title, picture and verdict.
struct Half {
    title: (Rect, Align),
    picture: Rect,
    verdict: (Rect, Align),
}

/// The arrangement of both runs.
pub struct Halves {
    halves: [Half; 2],
    divider: [Point; 2],
    text_size: f32,
}

impl Halves {
    /// Divides a picture between two runs. With `has_verdicts`, the room for the verdicts is kept
    /// from the start, so that nothing moves when they appear.
    pub fn of((width, height): (f32, f32), content: TwinContent, has_verdicts: bool) -> Self {
        let is_stacked = content == TwinContent::Plot;
        let used_height = match content {
            TwinContent::Table => height.min(TABLE_HEIGHT),
            _ => height,
        };
        let is_wide = width >= WIDE;
        let is_beside = is_wide && !is_stacked;
        let (text_size, line_height) = match (is_beside, is_wide) {
            (true, _) => (15.0, 36.0),
            (false, true) => (14.0, 26.0),
            (false, false) => (13.0, 22.0),
        };
        let half = |index: f32| {
            let area = if is_beside {
                rect(
                    index * width / 2.0,
                    (height - used_height) / 2.0,
                    width / 2.0,
                    used_height,
                )
            } else {
                rect(0.0, index * height / 2.0, width, height / 2.0)
            };
            let header = rect(area.x + MARGIN, area.y, area.w - 2.0 * MARGIN, line_height);
            let shares_line = is_wide && is_stacked;
            let footer_height = if has_verdicts && !shares_line {
                line_height
            } else {
                0.0
            };
            let picture = rect(
                area.x,
                area.y + line_height,
                area.w,
                area.h - line_height - footer_height,
            );
            let (title, verdict) = match (shares_line, has_verdicts) {
                (true, true) => {
                    let left = rect(header.x, header.y, header.w / 2.0, line_height);
                    let right = rect(left.right(), header.y, left.w, line_height);
                    ((left, Align::Start), (right, Align::End))
                }
                (true, false) => ((header, Align::Start), (header, Align::End)),
                (false, _) => {
                    let below = rect(header.x, picture.bottom(), header.w, line_height);
                    ((header, Align::Middle), (below, Align::Middle))
                }
            };
            Half {
                title,
                picture,
                verdict,
            }
        };
        Self {
            halves: [half(0.0), half(1.0)],
            divider: if is_beside {
                [at(width / 2.0, MARGIN), at(width / 2.0, height - MARGIN)]
            } else {
                [at(0.0, height / 2.0), at(width, height / 2.0)]
            },
            text_size,
        }
    }

    /// Returns the size of each run's picture.
    pub fn picture_size(&self) -> (f32, f32) {
        let picture = self.halves[0].picture;
        (picture.w.max(1.0), picture.h.max(1.0))
    }

    /// Puts two pictures of [`Self::picture_size`] in their places, with their titles and verdicts.
    pub fn draw(&self, pictures: [Scene; 2], headings: &[Heading<'_>; 2]) -> Scene {
        let mut scene = Scene::default();
        scene
            .line(self.divider[0], self.divider[1], Ink::Edge, 1.0)
            .faded(0.5);
        for ((half, picture), heading) in self.halves.iter().zip(pictures).zip(headings) {
            let corner = at(half.picture.x, half.picture.y);
            let marks = picture.marks.into_iter();
            scene.marks.extend(marks.map(|mark| moved(mark, corner)));
            let (line, align) = half.title;
            self.write(&mut scene, heading.title, line, align, Ink::Ink);
            if let Some((holds, verdict)) = heading.verdict {
                let look = Look::in_table(if holds { Grade::Good } else { Grade::Violated });
                let text = format!("{} {verdict}", look.icon);
                let (line, align) = half.verdict;
                self.write(&mut scene, &text, line, align, look.ink);
            }
        }
        scene
    }

    /// Writes a bold line of text, in a smaller font and then abridged if it is too long.
    fn write(&self, scene: &mut Scene, text: &str, line: Rect, align: Align, ink: Ink) {
        const SMALLEST: f32 = 12.0;
        let is_whole = |size| abridged(text, size, true, line.w).as_deref() == Some(text);
        let size = if is_whole(self.text_size) {
            self.text_size
        } else {
            SMALLEST
        };
        let x = match align {
            Align::Start => line.x,
            Align::Middle => line.center().x,
            Align::End => line.right(),
        };
        scene.marks.push(Mark::Text {
            at: at(x, line.center().y),
            text: abridged(text, size, true, line.w).unwrap_or_default(),
            size,
            ink,
            bold: true,
            align,
            halo: false,
        });
    }
}

/// Returns a placeholder that gives the reason why a run cannot have its picture.
pub fn absent(reason: &str, (width, height): (f32, f32)) -> Scene {
    let mut scene = Scene::default();
    scene.plain_text(
        at(width / 2.0, height / 2.0),
        reason,
        13.0,
        false,
        Ink::Muted,
    );
    scene
}

/// Returns a mark translated by an offset.
fn moved(mut mark: Mark, by: Point) -> Mark {
    let shift = |point: &mut Point| *point = point.offset(by.x, by.y);
    match &mut mark {
        Mark::Text { at, .. } => shift(at),
        Mark::Path { segs, .. } => {
            for seg in segs {
                match seg {
                    Seg::Move(point) | Seg::Line(point) | Seg::Arc(point, ..) => shift(point),
                    Seg::Quad(control, end) => [control, end].into_iter().for_each(shift),
                    Seg::Close => {}
                }
            }
        }
    }
    mark
}
