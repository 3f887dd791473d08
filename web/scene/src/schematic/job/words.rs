//! Draws the words in the blocks and tasks of a MapReduce job.
//!
//! Where there is room, each word is a chip with its text and its count. Otherwise the whole block
//! or task becomes a row of *stripes*, one for each word, whose widths show the words' shares.

use super::plan::{AttemptPlace, ItemGrid};
use crate::geometry::{Rect, at, rect};
use crate::measure::{SMALL, abridged, width};
use crate::schematic::canvas::ink;
use crate::schematic::chip::{Chip, MIN_HEIGHT};
use crate::schematic::column;
use crate::{Ink, Scene};
use quorumscope_engine::drawing::schematic::{Job, TaskAttempt, TaskState};

/// The usual width of a chip with a word and its count, and the minimum width of the stripes beside
/// a name.
pub(super) const WIDTH: f32 = 56.0;
const MIN_WIDTH: f32 = 12.0;
/// A chip narrower than this shows either a whole word or only its colour.
const MIN_ABRIDGED: f32 = WIDTH * 0.8;
/// The width that a chip needs besides its text.
const PADDING: f32 = 3.5;
/// The width that a name before stripes needs besides its text.
const NAME_PADDING: f32 = 5.0;
/// With more blocks than this, a reduce task does not show the terms of its sums.
const FEW: usize = 4;

pub(super) fn grid(area: Rect, count: usize) -> ItemGrid {
    ItemGrid::of(area, count, WIDTH * 1.5)
}

/// Returns the grid for a task's words, or `None` if any word has no room, in which case all become
/// stripes.
pub(super) fn listed(job: &Job, task: &TaskAttempt, place: Rect) -> Option<ItemGrid> {
    let grid = grid(place, task.counts.len());
    let has_room =
        |&(word, count): &(usize, u32)| label(job, word, Some(count), grid.chip(0).w).is_some();
    (!task.counts.is_empty() && task.counts.iter().all(has_room)).then_some(grid)
}

/// Returns the number of rows that a task takes in this room.
pub(super) fn rows(job: &Job, task: &TaskAttempt, room: Rect) -> usize {
    listed(job, task, room).map_or(1, |grid| grid.rows)
}

/// Returns the text for a chip of width `w`: a word, with its count once it has one. A word is
/// abridged only on a chip of about the usual width. Returns `None` if no text fits.
pub(super) fn label(job: &Job, word: usize, count: Option<u32>, w: f32) -> Option<String> {
    let suffix = count.map_or(String::new(), |count| format!(" {count}"));
    let room = w - width(&suffix, SMALL, true) - PADDING;
    let whole = job.words[word];
    let short = abridged(whole, SMALL, true, room)?;
    (short == whole || w >= MIN_ABRIDGED).then(|| short + &suffix)
}

/// Returns the most width that a block can use.
pub(super) fn block_width(job: &Job) -> f32 {
    WIDTH
        * job
            .blocks
            .iter()
            .map(|block| block.text.len() as f32)
            .fold(0.7, f32::max)
}

/// Returns the width of a word within a block.
fn needed(word: &str) -> f32 {
    width(word, SMALL, true) + PADDING + 1.0
}

/// Returns the minimum widths at which every block, and every count, shows whole words. Returns
/// `None` unless all blocks are short enough to be written out.
pub(super) fn whole_widths(job: &Job) -> Option<(f32, f32)> {
    /// Extra width, so that a rounding error never shortens a word.
    const SLACK: f32 = 0.1;
    let mut widest = 0.0_f32;
    for block in &job.blocks {
        if block.text.is_empty() {
            return None;
        }
        widest = widest.max(block.text.iter().map(|word| needed(job.words[*word])).sum());
    }
    let words = job.words.iter().map(|word| width(word, SMALL, true));
    let count = words.fold(0.0, f32::max) + width(" 0", SMALL, true) + PADDING;
    Some((widest + SLACK, count + SLACK))
}

/// Returns the text and the width of each word of a block, stretched to fill `room`. Returns `None`
/// unless every word fits, either whole or with an ellipsis.
fn fitted_words(job: &Job, text: &[usize], room: f32) -> Option<Vec<(String, f32)>> {
    /// The minimum width to which a word is abridged.
    const ABRIDGED: f32 = 40.0;
    let words = text.iter().map(|word| job.words[*word]);
    let max_word_width = if words.clone().map(needed).sum::<f32>() <= room {
        room
    } else {
        (room / text.len() as f32).max(ABRIDGED)
    };
    let mut spare = room;
    let mut fitted = Vec::new();
    for word in words {
        let text_room = max_word_width.min(spare) - PADDING - 1.0;
        let form = abridged(word, SMALL, true, text_room + 0.01)?;
        let word_width = needed(&form);
        spare -= word_width;
        fitted.push((form, word_width));
    }
    // Share the remaining room equally among the words.
    for (_, word_width) in &mut fitted {
        *word_width += spare / text.len() as f32;
    }
    (!fitted.is_empty()).then_some(fitted)
}

/// Draws a block as its words, or as stripes if they do not fit. The block is pale unless it
/// `is_used`.
pub(super) fn draw_block(scene: &mut Scene, job: &Job, index: usize, bounds: Rect, is_used: bool) {
    let block = &job.blocks[index];
    let Some(words) = fitted_words(job, &block.text, bounds.w) else {
        // The short name is "#3" and not "3", because a bare number would read as a count.
        let number = match block.name.trim_start_matches(char::is_alphabetic) {
            "" => String::new(),
            digits => format!("#{digits}"),
        };
        return draw_summary(
            scene,
            &[&block.name, &number],
            &block.counts,
            bounds,
            is_used,
        );
    };
    let mut x = bounds.x;
    for (&word, (text, w)) in block.text.iter().zip(words) {
        let place = rect(x, bounds.y, w - 1.0, bounds.h);
        Chip::word(word)
            .solid_if(is_used)
            .draw(scene, place, &[&text]);
        x += w;
    }
}

/// Draws stripes in a box, preceded by the first of `names` that has room.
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
        .map(|name| (*name, width(name, SMALL, true) + NAME_PADDING));
    let name = sized.find(|(name, w)| !name.is_empty() && *w <= bounds.w && bounds.h >= MIN_HEIGHT);
    let w = name.map_or(2.0, |(_, w)| w);
    if let Some((name, _)) = name {
        scene.plain_text(
            Rect { w, ..bounds }.center(),
            name,
            SMALL,
            is_final,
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

/// Draws a stripe for each word, as wide as the word's share. Stripes under two pixels wide are
/// left out.
pub(super) fn stripes(scene: &mut Scene, counts: &[(usize, u32)], bounds: Rect, alpha: f32) {
    let total: u32 = counts.iter().map(|(_, count)| count).sum();
    let visible = || {
        counts
            .iter()
            .filter(|(_, count)| *count as f32 * bounds.w >= 2.0 * total.max(1) as f32)
    };
    let mut x = bounds.x;
    let visible_total = visible().map(|(_, count)| count).sum::<u32>();
    for (word, count) in visible() {
        let w = bounds.w * *count as f32 / visible_total as f32;
        let h = bounds.h;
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

/// Draws a word, with its count once it has one.
pub(super) fn draw_count(
    scene: &mut Scene,
    job: &Job,
    word: usize,
    count: Option<u32>,
    bounds: Rect,
) {
    // A count alone would say nothing, so keep the word's initial. If that has no room either, only
    // the colour identifies the word.
    let initial = || {
        let letter = job.words[word].chars().next()?;
        (bounds.w >= MIN_ABRIDGED).then_some(format!("{letter}… {}", count?))
    };
    let text = label(job, word, count, bounds.w).or_else(initial);
    Chip::word(word)
        .solid_if(count.is_some())
        .draw(scene, bounds, &[&text.unwrap_or_default()]);
}

/// Draws the words of a task. A reduce task also shows the counts that it adds, where they fit.
pub(super) fn draw_task(scene: &mut Scene, job: &Job, task: &TaskAttempt, place: AttemptPlace) {
    let is_done = task.state == TaskState::Done;
    let Some(grid) = place.words else {
        // A bare number would read as a count, and a name must leave room for the stripes.
        let number = format!("#{}", task.number + 1);
        let stripes_width = if task.counts.is_empty() {
            0.0
        } else {
            MIN_WIDTH
        };
        let has_room =
            width(&task.name, SMALL, true) + NAME_PADDING + stripes_width <= place.bounds.w;
        let name = if has_room { &task.name } else { &number };
        return draw_summary(scene, &[name], &task.counts, place.bounds, is_done);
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
            let terms = column(bounds, 0, 2);
            // The equals sign ties even a single term to its word.
            let sum = if sum.is_empty() {
                sum
            } else {
                format!("{sum} =")
            };
            Chip::word(word)
                .solid_if(false)
                .draw(scene, terms, &[&sum.replace('+', " + "), &sum]);
            bounds = column(bounds, 1, 2);
        }
        draw_count(scene, job, word, is_done.then_some(count), bounds);
    }
}
