//! A strip of captioned stills: the phases of a run, or the beats of its failure.

use super::{Screenplay, Shot};
use crate::action::Navigation;
use crate::geometry::{Rect, at};
use crate::scene::layout::Layout;
use crate::scene::measure::{abridged, wrap};
use crate::scene::stage::draw_stage;
use crate::scene::stage_view::StageView;
use crate::scene::{Align, Ink, Mark, Scene, figure};
use quorumscope_core::engine::base::time::Span;
use quorumscope_core::engine::model::stage::duration;
use quorumscope_core::export::Size;
use std::rc::Rc;

/// The least and the greatest number of stills.
const STILLS: (usize, usize) = (3, 6);
/// The width of a page of notes in the units of a scene, and in pixels.
const NOTES: (f32, f32) = (680.0, 720.0);
/// The room between two stills, and around a caption.
const GAP: f32 = 6.0;
/// The height of the title.
const TITLE: f32 = 24.0;
/// The size of a caption's text, and the height of its lines.
const TEXT: f32 = 12.0;
const LINE: f32 = 15.0;
/// A longer caption is cut short.
const MAX_LINES: usize = 5;

impl Screenplay {
    /// One shot for each caption, from the middle of its time, where playback lingers.
    fn scenes(&self) -> Vec<&Shot> {
        let mut scenes: Vec<&Shot> = Vec::new();
        for shots in self
            .shots
            .chunk_by(|one, other| one.caption == other.caption)
        {
            let mut left = shots.iter().map(|it| it.ms).sum::<u32>() / 2;
            let middle = shots.iter().find(|it| {
                left = left.saturating_sub(it.ms);
                left == 0
            });
            let is_new = |shot: &&Shot| scenes.iter().all(|it| it.caption != shot.caption);
            scenes.extend(
                middle
                    .filter(|it| it.is_news && !it.caption.is_empty())
                    .filter(is_new),
            );
        }
        scenes
    }

    /// The instants of the strip, each with its caption.
    #[must_use]
    pub fn stills(&self) -> Vec<Shot> {
        let Some(end) = self.shots.last() else {
            return Vec::new();
        };
        let mut chosen = self.scenes();
        chosen.retain(|it| it.at < end.at && it.caption != self.brief_ending);
        // An attack is told by its phases, and has beats only from its first timeout on.
        if chosen.iter().any(|it| it.beat == Some(super::Part::Fault)) {
            chosen.retain(|it| it.beat.is_some());
        }
        while chosen.len() >= STILLS.1 {
            chosen.remove(least_telling(&chosen));
        }
        // A run with few captions still has a beginning and a middle.
        for part in [0, 2, 1, 3] {
            let shot = &self.shots[self.shots.len() * part / 4];
            if chosen.len() + 1 < STILLS.0
                && shot.at < end.at
                && chosen.iter().all(|it| it.at != shot.at)
            {
                chosen.insert(chosen.partition_point(|it| it.at < shot.at), shot);
            }
        }
        let ending = Shot {
            caption: Rc::clone(&self.brief_ending),
            ..end.clone()
        };
        chosen.into_iter().cloned().chain([ending]).collect()
    }

    /// The strip as an SVG image: for a page of notes, unless it has a size.
    pub async fn strip(mut self, title: &str, size: Option<Size>) -> String {
        let stills = self.stills();
        let (width, pixels) = size.map_or(NOTES, |it| (figure::room(it).0, it.pixels().0 as f32));
        let columns = if size == Some(Size::Slide) && stills.len() != 4 {
            3
        } else {
            2
        };
        let each = (width - GAP) / columns as f32 - GAP;
        let captions = Vec::from_iter(
            (1..)
                .zip(&stills)
                .map(|(number, it)| lines(number, it, each)),
        );
        let heights = captions
            .chunks(columns)
            .map(|row| LINE * row.iter().map(Vec::len).max().unwrap_or(0) as f32 + 2.0 * GAP);
        let heights = Vec::from_iter(heights);
        let used = TITLE + heights.iter().map(|it| it + GAP).sum::<f32>();
        let most = size.map_or(f32::INFINITY, |it| {
            (figure::room(it).1 - used) / heights.len() as f32
        });
        let stage = (each, (each * 0.8).min(most).floor());

        let mut heading = Scene::default();
        let short = abridged(title, (13.0, true), width - 2.0 * GAP).unwrap_or_default();
        write(&mut heading, (GAP, TITLE / 2.0), short, (13.0, true));
        let (mut scenes, mut y) = (vec![(heading, (0.0, 0.0))], TITLE);
        for (index, (still, caption)) in stills.iter().zip(captions).enumerate() {
            let (column, below) = (index % columns, heights[index / columns]);
            self.state.navigate(&Navigation::PauseAt(still.at));
            self.settle().await;
            scenes.push((
                self.draw(stage, caption, below),
                (GAP + column as f32 * (each + GAP), y),
            ));
            if column + 1 == columns || index + 1 == stills.len() {
                y += stage.1 + below + GAP;
            }
        }
        figure::image_of_width(&scenes, (width, y), pixels, title)
    }

    /// The present instant in a frame, above a caption of this height.
    fn draw(&self, (w, h): (f32, f32), caption: Vec<String>, below: f32) -> Scene {
        let view = &self.state.view;
        let shown = StageView {
            viewpoint: view
                .ui
                .visibility()
                .viewpoint()
                .zip(view.last_received.as_deref()),
            ..StageView::still(view.present.now)
        };
        let mut scene = draw_stage(&view.present, &Layout::of((w, h), &view.present), &shown);
        let frame = Rect {
            x: 0.0,
            y: 0.0,
            w,
            h: h + below,
        };
        scene.rounded_rect(frame, 6.0, None, Some((Ink::Edge, 1.0)));
        scene.line(at(0.0, h), at(w, h), Ink::Line, 1.0);
        for (row, line) in caption.into_iter().enumerate() {
            write(
                &mut scene,
                (GAP, h + GAP + LINE * (row as f32 + 0.5)),
                line,
                (TEXT, false),
            );
        }
        scene
    }
}

/// The still to leave out: the first whose title comes again, or else the nearest to its successor.
fn least_telling(stills: &[&Shot]) -> usize {
    let title = |index: usize| stills[index].caption.split_once(": ").map(|it| it.0);
    let recurs = |index: &usize| {
        title(*index).is_some() && (index + 1..stills.len()).any(|it| title(it) == title(*index))
    };
    let nearest =
        || (1..stills.len() - 1).min_by_key(|it| stills[it + 1].at.since(stills[it - 1].at));
    // Of a phase, the first time tells most; of a wait or a timeout, the last.
    let repeated = (1..stills.len())
        .filter(recurs)
        .map(|first| match stills[first].beat {
            Some(_) => first,
            None => (first..stills.len())
                .rfind(|it| title(*it) == title(first))
                .unwrap_or(first),
        });
    repeated.min().or_else(nearest).unwrap_or(0)
}

/// The lines of a numbered caption.
fn lines(number: usize, still: &Shot, width: f32) -> Vec<String> {
    let text = format!(
        "{number}. {} ({})",
        still.caption,
        duration(Span(still.at.0)).replace(' ', "\u{a0}")
    );
    let mut lines = wrap(&text, (TEXT, false), width - 2.0 * GAP);
    if lines.len() > MAX_LINES {
        lines.truncate(MAX_LINES);
        lines[MAX_LINES - 1].push('…');
    }
    lines
}

fn write(scene: &mut Scene, (x, y): (f32, f32), text: String, (size, bold): (f32, bool)) {
    scene.marks.push(Mark::Text {
        at: at(x, y),
        text,
        size,
        ink: Ink::Ink,
        bold,
        align: Align::Start,
        halo: false,
    });
}
