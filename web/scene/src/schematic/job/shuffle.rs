//! Draws the shuffle of a MapReduce job: the paths of the words from map tasks to reduce tasks, and
//! on to the client.
//!
//! Each path has the colour of its word, and stays in the picture once the word has arrived. A word
//! that is still in flight travels along its path as a chip. This module draws the job's other
//! messages too.

use super::plan::AttemptPlace;
use super::words;
use crate::geometry::{Point, Rect, at};
use crate::schematic::canvas::{Canvas, ink};
use crate::schematic::chip::Chip;
use crate::schematic::row;
use crate::{Scene, Seg};
use quorumscope_engine::drawing::schematic::{Job, TaskState};
use quorumscope_engine::drawing::shape::DOT;

/// With more paths than this, the paths become thin, and the words on them become dots.
const MAX_BOLD: usize = 24;

/// An S-shaped path between two points, which leaves and arrives horizontally.
#[derive(Clone, Copy)]
pub(super) struct ShuffleCurve(pub(super) Point, pub(super) Point);

impl ShuffleCurve {
    fn at(self, fraction: f32) -> Point {
        // The vertical motion accelerates over the first half and slows over the second.
        let rise = if fraction < 0.5 {
            2.0 * fraction * fraction
        } else {
            1.0 - 2.0 * (1.0 - fraction) * (1.0 - fraction)
        };
        at(self.0.lerp(self.1, fraction).x, self.0.lerp(self.1, rise).y)
    }

    /// Returns the path up to a fraction of its width. The path consists of two parabolas that meet
    /// in the middle.
    pub(super) fn up_to(self, fraction: f32) -> Vec<Seg> {
        let mut path = vec![Seg::Move(self.0)];
        for (from, to) in [(0.0, fraction.min(0.5)), (0.5, fraction)] {
            if from < to {
                // A quadratic curve passes halfway between the middle of its chord and its control
                // point.
                let chord = self.at(from).lerp(self.at(to), 0.5);
                path.push(Seg::Quad(
                    chord.lerp(self.at(f32::midpoint(from, to)), 2.0),
                    self.at(to),
                ));
            }
        }
        path
    }
}

/// Returns the point at which a word leaves a task: at the right of its chip, or of the stripes.
fn exit(job: &Job, places: &[AttemptPlace], task: usize, word: usize) -> Point {
    let counts = &job.tasks[task].counts;
    let index = counts
        .iter()
        .position(|(counted_word, _)| *counted_word == word)
        .unwrap_or(0);
    let AttemptPlace { bounds, words } = places[task];
    match words {
        Some(grid) => at(grid.chip(index).right(), grid.level(index)),
        None => at(bounds.right(), row(bounds, index, counts.len()).center().y),
    }
}

/// Returns the path of a word from the edge of a map task to the edge of a reduce task.
fn path(job: &Job, places: &[AttemptPlace], ends: (usize, usize), word: usize) -> ShuffleCurve {
    let (map, reduce) = ends;
    ShuffleCurve(
        at(places[map].bounds.right(), exit(job, places, map, word).y),
        at(places[reduce].bounds.x, exit(job, places, reduce, word).y),
    )
}

/// Returns a curve up to a fraction, preceded by a straight line from `start`. The line passes
/// behind the other chips in the word's row.
fn led_from(start: Point, curve: ShuffleCurve, fraction: f32) -> Vec<Seg> {
    let mut path = curve.up_to(fraction);
    path[0] = Seg::Line(curve.0);
    path.insert(0, Seg::Move(start));
    path
}

fn is_crowded(job: &Job) -> bool {
    job.blocks
        .iter()
        .map(|block| block.counts.len())
        .sum::<usize>()
        > MAX_BOLD
}

fn draw_word(scene: &mut Scene, job: &Job, word: usize, path: Vec<Seg>) {
    let (width, alpha) = if is_crowded(job) {
        (1.0, 0.55)
    } else {
        (2.25, 0.9)
    };
    scene
        .path(path, None, Some((ink(Chip::word(word).hue), width)))
        .faded(alpha);
}

/// Draws the route of every count that has arrived, as one path for each word.
pub(super) fn draw_paths(scene: &mut Scene, job: &Job, places: &[AttemptPlace], result: Rect) {
    let mut paths = vec![Vec::new(); job.words.len()];
    let results = words::grid(result, job.words.len());
    for (reduce, task) in job
        .tasks
        .iter()
        .enumerate()
        .filter(|(_, task)| task.is_reduce && task.state != TaskState::Lost)
    {
        for (map, counts) in &task.inputs {
            for &(word, _) in counts {
                let curve = path(job, places, (*map, reduce), word);
                paths[word].extend(led_from(exit(job, places, *map, word), curve, 1.0));
            }
        }
        for &(word, _) in task
            .counts
            .iter()
            .filter(|count| task.state == TaskState::Done && job.result.contains(count))
        {
            let start = exit(job, places, reduce, word);
            let edge = at(places[reduce].bounds.right(), start.y);
            let curve = ShuffleCurve(edge, at(result.x, results.level(word)));
            paths[word].extend(led_from(start, curve, 1.0));
        }
    }
    for (word, path) in paths
        .into_iter()
        .enumerate()
        .filter(|(_, path)| !path.is_empty())
    {
        draw_word(scene, job, word, path);
    }
}

/// Draws the messages in flight: blocks as stripes, map outputs as words on their paths, and all
/// others as grey dots.
pub(super) fn draw_messages(canvas: &mut Canvas<'_>, job: &Job, places: &[AttemptPlace]) {
    for message in canvas.begin_messages() {
        let message = message.plain(DOT);
        let middle = message.lane.at(message.lane.inset(message.fraction, 10.0));
        // A message without cargo is a control message.
        let Some(cargo) = &job.cargo[message.index] else {
            canvas.glyph(&message, middle, 4.5);
            continue;
        };
        // Cargo that does not travel between two tasks is drawn as stripes on the message's lane.
        let Some(ends) = cargo.between else {
            canvas.mark(&message, middle, 9.0);
            words::stripes(
                canvas.messages,
                &cargo.counts,
                Rect::from_center(middle, (36.0, 13.0)),
                1.0,
            );
            continue;
        };
        // A fetch without words is a dot on the shuffle's path. A request travels backwards, from
        // the reduce task.
        if cargo.counts.is_empty() {
            let is_request = message.flight.transit.from == job.tasks[ends.1].node;
            let along = if is_request {
                1.0 - message.fraction
            } else {
                message.fraction
            };
            canvas.glyph(&message, path(job, places, ends, 0).at(along), 4.5);
        }
        for &(word, count) in &cargo.counts {
            let curve = path(job, places, ends, word);
            let head = curve.at(message.fraction);
            let chip = Chip::word(word);
            let behind = led_from(exit(job, places, ends.0, word), curve, message.fraction);
            draw_word(canvas.below, job, word, behind);
            if is_crowded(job) {
                canvas.mark(&message, head, 3.0);
                canvas.messages.disc(head, 3.0, Some(ink(chip.hue)), None);
            } else {
                // Limit the chip's text near either end of the path, where it would cover the
                // task's own words.
                let room = 2.0 * (head.x - curve.0.x).min(curve.1.x - head.x);
                let text = words::label(job, word, Some(count), room.min(words::WIDTH));
                canvas.flying_chip(&message, head, chip, &text.unwrap_or_default());
            }
        }
    }
}
