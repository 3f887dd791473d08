//! Words as chips with their counts. Too many become stripes, whose widths are their shares.

use super::plan::Grid;
use crate::geometry::{Rect, at, rect};
use crate::scene::measure::{SMALL, abridged, width};
use crate::scene::schematic::canvas::ink;
use crate::scene::schematic::chip::{Chip, MIN_HEIGHT};
use crate::scene::schematic::column;
use crate::scene::{Ink, Scene};
use quorumscope_core::engine::model::schematic::{Job, Task, TaskState};

/// The width of a chip with a word and its count, and the least with an initial.
const WIDTH: f32 = 56.0;
const MIN_WIDTH: f32 = 12.0;
/// A task with more words lists them only if they can be read.
const FEW: usize = 4;

pub(super) fn grid(area: Rect, count: usize) -> Grid {
    Grid::of(area, count, WIDTH * 1.5)
}

/// The places of a task's words, unless they are stripes.
pub(super) fn listed(task: &Task, place: Rect) -> Option<Grid> {
    let (count, grid) = (task.counts.len(), grid(place, task.counts.len()));
    (count > 0 && grid.chip(0).w >= if count > FEW { WIDTH * 0.8 } else { MIN_WIDTH })
        .then_some(grid)
}

/// The rows that a task takes of this room.
pub(super) fn rows(task: &Task, room: Rect) -> usize {
    listed(task, room).map_or(1, |grid| grid.rows)
}

/// The width that a block can use.
pub(super) fn block_width(job: &Job) -> f32 {
    WIDTH
        * job
            .blocks
            .iter()
            .map(|block| block.text.len() as f32)
            .fold(0.7, f32::max)
}

fn initial(word: &str) -> &str {
    word.split_inclusive(|_| true).next().unwrap_or_default()
}

pub(super) fn draw_block(scene: &mut Scene, job: &Job, index: usize, bounds: Rect, is_used: bool) {
    let block = &job.blocks[index];
    let widths = block
        .text
        .iter()
        .map(|word| width(job.words[*word], SMALL, true) + 5.0);
    let (count, needed) = (block.text.len(), widths.clone().sum::<f32>());
    if count == 0 || bounds.w < MIN_WIDTH * count as f32 {
        return draw_summary(
            scene,
            &[
                &block.name,
                block.name.trim_start_matches(char::is_alphabetic),
            ],
            &block.counts,
            bounds,
            is_used,
        );
    }
    let share = bounds.w / count as f32;
    let has_long_word = block.text.iter().any(|word| is_long(job.words[*word]));
    let mut x = bounds.x;
    for (&word, own) in block.text.iter().zip(widths) {
        let full = job.words[word];
        let (w, text) = match needed <= bounds.w {
            true => (own + (bounds.w - needed) / count as f32, full.into()),
            false => (share, shortened(full, share - 5.0, has_long_word)),
        };
        Chip::word(word).solid_if(is_used).draw(
            scene,
            Rect {
                x,
                w: w - 1.0,
                ..bounds
            },
            &[&text],
        );
        x += w;
    }
}

/// A word of a block that has no room for all its words. If all are short, all become initials.
fn shortened(word: &str, room: f32, has_long_word: bool) -> String {
    let spelled = abridged(word, (SMALL, true), room);
    let spelled = spelled.filter(|form| is_long(word) || has_long_word && form == word);
    spelled.unwrap_or_else(|| initial(word).into())
}

/// Draws stripes, and before them the first of these names that has room.
fn draw_summary(
    scene: &mut Scene,
    names: &[&str],
    counts: &[(usize, u32)],
    bounds: Rect,
    is_final: bool,
) {
    scene.rounded_rect(bounds, 3.0, Some(Ink::Node), Some((Ink::Edge, 1.0)));
    let mut sized = names
        .iter()
        .map(|name| (*name, width(name, SMALL, true) + 5.0));
    let name = sized.find(|(name, w)| !name.is_empty() && *w <= bounds.w && bounds.h >= MIN_HEIGHT);
    let w = name.map_or(2.0, |(_, w)| w);
    if let Some((name, _)) = name {
        scene.plain_text(
            Rect { w, ..bounds }.center(),
            name,
            (SMALL, is_final),
            Ink::Ink,
        );
    }
    stripes(
        scene,
        counts,
        rect(
            bounds.x + w,
            bounds.y + 2.0,
            bounds.w - w - 2.0,
            bounds.h - 4.0,
        ),
        if is_final { 1.0 } else { 0.25 },
    );
}

/// Draws a stripe for each word. Those that would be hairlines are left out.
pub(super) fn stripes(scene: &mut Scene, counts: &[(usize, u32)], bounds: Rect, alpha: f32) {
    let all: u32 = counts.iter().map(|(_, count)| count).sum();
    let visible = || {
        counts
            .iter()
            .filter(|(_, count)| *count as f32 * bounds.w >= 2.0 * all.max(1) as f32)
    };
    let (mut x, shown) = (bounds.x, visible().map(|(_, count)| count).sum::<u32>());
    for (word, count) in visible() {
        let (w, h) = (bounds.w * *count as f32 / shown as f32, bounds.h);
        let corners = [(0.0, 0.0), (w, 0.0), (w, h), (0.0, h)];
        scene
            .polygon(
                at(x, bounds.y),
                1.0,
                &corners,
                Some(ink(Chip::word(*word).hue)),
                None,
            )
            .faded(alpha);
        x += w;
    }
}

/// A word of so few letters is spelled out somewhere, so that its initial and colour identify it.
const MAX_SHORT_WORD: usize = 8;

fn is_long(word: &str) -> bool {
    word.chars().nth(MAX_SHORT_WORD).is_some()
}

/// Draws a word, with its count once it has one.
pub(super) fn draw_count(
    scene: &mut Scene,
    job: &Job,
    (word, count): (usize, Option<u32>),
    bounds: Rect,
) {
    let text = job.words[word];
    let count_text = count.map_or(String::new(), |count| format!(" {count}"));
    let mut forms = vec![format!("{text}{count_text}")];
    if is_long(text) {
        let room = bounds.w - width(&count_text, SMALL, true) - 5.0;
        forms.extend(abridged(text, (SMALL, true), room).map(|short| short + &count_text));
    }
    forms.push(format!("{}{}", initial(text), count_text.trim_start()));
    forms.push(initial(text).into());
    let forms = Vec::from_iter(forms.iter().map(String::as_str));
    Chip::word(word)
        .solid_if(count.is_some())
        .draw(scene, bounds, &forms);
}

/// Draws the words of a task. A reduce task also shows the counts that it adds, where they fit.
pub(super) fn draw_task(scene: &mut Scene, job: &Job, task: &Task, place: Rect) {
    let is_done = task.state == TaskState::Done;
    let Some(grid) = listed(task, place) else {
        return draw_summary(
            scene,
            &[&task.name, &(task.number + 1).to_string()],
            &task.counts,
            place,
            is_done,
        );
    };
    for (index, &(word, count)) in task.counts.iter().enumerate() {
        let mut bounds = grid.chip(index);
        if task.is_reduce && bounds.w >= 1.8 * WIDTH && job.blocks.len() <= FEW {
            let parts = task
                .inputs
                .iter()
                .flat_map(|(_, counts)| counts)
                .filter(|(other, _)| *other == word);
            let sum = Vec::from_iter(parts.map(|(_, count)| count.to_string())).join("+");
            let (terms, sum) = (
                column(bounds, 0, 2),
                if is_done { format!("{sum} =") } else { sum },
            );
            Chip::word(word)
                .solid_if(false)
                .draw(scene, terms, &[&sum.replace('+', " + "), &sum]);
            bounds = column(bounds, 1, 2);
        }
        draw_count(scene, job, (word, is_done.then_some(count)), bounds);
    }
}
