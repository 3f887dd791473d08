//! Draws the schematic of a MapReduce job that counts words.
//!
//! Each DataNode has a horizontal lane, and each phase has a column: store, map, shuffle and
//! reduce. The client stands at the right. A word keeps its colour all the way from its block to
//! its final count, so the reader can follow it across the picture.
//!
//! The `plan` module computes the positions, `words` draws the contents of blocks and tasks, and
//! `shuffle` draws the paths between them.

mod plan;
mod shuffle;
mod words;

use super::arrow;
use super::canvas::{Canvas, Node, glyph, plain_key};
use super::chip::Chip;
use super::{Picture, arrange, at_most, sample};
use crate::card::bar;
use crate::geometry::{Rect, at, rect};
use crate::lane::Lane;
use crate::layout::Layout;
use crate::legend::{Entry, Key};
use crate::pen::{Pen, observer_icon};
use crate::{Align, Ink, Scene};
use plan::{AttemptPlace, ItemGrid, JobPlan};
use quorumscope_engine::drawing::schematic::{Job, TaskAttempt, TaskState};
use quorumscope_engine::drawing::shape::{CROSS, DOT};
use quorumscope_engine::drawing::stage::{Arrangement, Flow, Text, Tone};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::{t, text};
use quorumscope_session::present::Present;
use quorumscope_session::schematic::Sizes;
use quorumscope_session::target::Target;

/// The words and counts for the sample stripes in the legend. Real ones cannot be used, because a
/// block has none before the job begins.
const SAMPLE: &[(usize, u32)] = &[(0, 3), (1, 2), (2, 1)];

impl Picture for Job {
    fn sizes(&self) -> Sizes {
        // The client's box has the width of a block.
        let block = words::whole_widths(self).map_or(0, |(block, _)| block as usize);
        [plan::lane_rows(self), plan::client_rows(self), block]
    }

    fn fits(&self, _: &Arrangement, area: Rect) -> bool {
        JobPlan::of(self, area).is_some()
    }

    fn place(&self, present: &Present, layout: &mut Layout) -> Option<()> {
        let plan = JobPlan::of(self, layout.area())?;
        arrange(
            present,
            layout,
            Flow::Across,
            &mut |_, slot| match slot.nodes[0] {
                node if present.membership.is_client(node) => (plan.client, 1),
                node => (plan.name(node), 0),
            },
        );
        layout.schematic = Some(plan.lanes);
        Some(())
    }

    fn draw(&self, canvas: &mut Canvas<'_>) {
        let Some(plan) = JobPlan::of(self, canvas.layout.area()) else {
            return;
        };
        let titles = [
            text!("phase" | "Store"),
            text!("phase" | "Map"),
            text!("Shuffle"),
            text!("Reduce"),
        ];
        for (title, column) in titles.into_iter().zip(plan.titles()) {
            if let Some(title) = Pen::TAG.fit(&t(title).into(), column.w + 4.0) {
                title.draw(
                    canvas.above,
                    at(column.center().x, column.y - 9.0),
                    Align::Middle,
                );
            }
        }
        let places = plan.tasks(self);
        for node in canvas.nodes() {
            canvas.frame(&node, node.bounds);
            let index = node.ids[0].index();
            let inner = node.bounds.inflate(-1.5);
            // The NameNodes have the lowest IDs, followed by the DataNodes and the client.
            if let Some(note) = self.masters.get(index) {
                canvas.name(&node, &node.card.title, note, inner);
            } else if let Some(worker) = self.workers.get(index - self.masters.len()) {
                canvas.name(&node, &node.card.title, &worker.note, inner);
                draw_lane(canvas, &node, self, &plan, &places);
            } else {
                draw_client(canvas, &node, self);
            }
        }
        shuffle::draw_paths(canvas.below, self, &places, result_area(plan.client));
        for (index, (task, place)) in self.tasks.iter().zip(&places).enumerate() {
            draw_task(canvas.above, self, task, *place);
            if let Some(earlier) = predecessor(self, index) {
                draw_move(
                    canvas.below,
                    places[earlier].bounds,
                    place.bounds,
                    self.tasks[earlier].state,
                );
            }
        }
        shuffle::draw_messages(canvas, self, &places);
    }

    fn describe(&self, present: &Present) -> Vec<String> {
        Vec::from_iter(self.tasks.iter().map(|attempt| {
            let counts = attempt
                .counts
                .iter()
                .map(|(word, count)| format!("{} {count}", self.words[*word]));
            let state = match attempt.state {
                TaskState::Done if attempt.counts.is_empty() => t!("no words").into(),
                TaskState::Done => Vec::from_iter(counts).join(", "),
                TaskState::Running(_) => t!("in progress").into(),
                _ => t!("lost").into(),
            };
            let task = &attempt.name;
            let node = present.membership.short(attempt.node);
            format!("{}: {state}.", t!("{task} on {node}", task, node))
        }))
    }

    fn keys(&self, _: &Present) -> Vec<Key> {
        let sized = |middle| Rect::from_center(middle, (18.0, 12.0));
        vec![
            plain_key(t!("control message"), DOT),
            Key::new(t!("data, with a stripe for each word"), &|scene, middle| {
                words::stripes(scene, SAMPLE, sized(middle), 1.0);
            }),
        ]
    }

    fn legend(&self, _: &Present) -> Vec<Entry> {
        let sized = |middle| Rect::from_center(middle, (60.0, 20.0));
        let word = self.words.first().copied().unwrap_or_default();
        vec![
            sample(
                t!("a word, which keeps its colour from its block to its count"),
                &|scene, middle| Chip::word(0).draw(scene, sized(middle), &[word, "…"]),
            ),
            sample(
                t!("a word that is not counted yet, or in a spare copy of its block"),
                &|scene, middle| {
                    Chip::word(0)
                        .solid_if(false)
                        .draw(scene, sized(middle), &[word, "…"]);
                },
            ),
            sample(
                t!("the shares of the words, where they are too many to list"),
                &|scene, middle| {
                    words::stripes(scene, SAMPLE, sized(middle), 1.0);
                },
            ),
            sample(
                t!("a task that was lost or stopped; an arrow leads to its next attempt"),
                &|scene, middle| draw_lost(scene, "", sized(middle)),
            ),
        ]
    }
}

/// Returns the index of the previous attempt at the same task, if there is one.
fn predecessor(job: &Job, index: usize) -> Option<usize> {
    let attempt = &job.tasks[index];
    job.tasks[..index]
        .iter()
        .rposition(|other| (other.is_reduce, other.number) == (attempt.is_reduce, attempt.number))
}

/// Draws a DataNode's lane and its blocks. A block whose map task read another replica is pale, as
/// a spare copy.
fn draw_lane(
    canvas: &mut Canvas<'_>,
    node: &Node<'_>,
    job: &Job,
    plan: &JobPlan,
    places: &[AttemptPlace],
) {
    let id = node.ids[0];
    let is_down = node.status.down;
    let fill = if is_down { Ink::BadWash } else { Ink::Node };
    canvas
        .below
        .rounded_rect(plan.lane(id), 7.0, Some(fill), Some((Ink::Line, 1.0)));
    canvas.above.hit_line(
        node.bounds.center(),
        at(plan.lanes.right(), node.bounds.center().y),
        plan.lane(id).h / 2.0,
        Target::Node(id),
    );
    let replicas = &job.workers[id.index() - job.masters.len()].replicas;
    let blocks_per_node = (job.blocks.len() * job.replication).div_ceil(job.workers.len());
    let grid = ItemGrid::of(
        plan.cell(id, plan::STORE),
        blocks_per_node.max(replicas.len()),
        words::block_width(job),
    );
    // Dashed outlines show the blocks that are still to come, and the places for tasks.
    if !is_down {
        let awaited = (replicas.len()..blocks_per_node).filter(|_| job.is_storing);
        let blocks = awaited.map(|index| grid.chip(index));
        for place in blocks.chain(idle_columns(job, plan, id)) {
            let edge = Some((Ink::Faint, 1.0));
            let outline = canvas.below.rounded_rect(place, 4.0, None, edge);
            outline.dashed().faded(0.6);
        }
    }
    let mut reads = Vec::new();
    for (index, replica) in replicas.iter().enumerate() {
        let map_tasks = job
            .tasks
            .iter()
            .zip(places)
            .filter(|(task, _)| !task.is_reduce && task.number == replica.block)
            .filter(|(task, _)| task.state != TaskState::Lost);
        let is_mapped = map_tasks.clone().next().is_some();
        let bounds = grid.chip(index);
        let readers = map_tasks.filter(|(task, _)| task.source == Some(id));
        let is_read = readers.clone().next().is_some();
        words::draw_block(
            canvas.above,
            job,
            replica.block,
            bounds,
            !is_down && (is_read || !is_mapped),
        );
        if replica.is_corrupted {
            canvas
                .above
                .rounded_rect(bounds, 3.5, None, Some((Ink::Bad, 2.0)));
            observer_icon(canvas.above, at(bounds.right(), bounds.y));
        }
        // A local read gets a line only if the blocks stand in one column.
        let visible_readers = readers.filter(|(task, _)| task.node != id || grid.is_one_column());
        reads.extend(visible_readers.map(|(task, map)| (bounds, map.bounds, task.node != id)));
    }
    // Draw the lines last, because a line that passed behind a block would seem to begin at that
    // block.
    for (block, map, is_remote) in reads {
        draw_read(canvas.above, block, map, is_remote);
    }
}

/// Returns the places where a DataNode's map and reduce tasks will stand, while it has none. Their
/// outlines show that the node has room for work, which an empty lane would not.
fn idle_columns(job: &Job, plan: &JobPlan, node: NodeId) -> impl Iterator<Item = Rect> {
    let columns = [(plan::MAP, false), (plan::REDUCE, true)].into_iter();
    let idle = columns.filter(move |(_, is_reduce)| {
        let mut tasks = job.tasks.iter();
        !tasks.any(|task| task.node == node && task.is_reduce == *is_reduce)
    });
    idle.map(move |(column, _)| plan.cell(node, column))
}

/// Draws the line from a block to its map task. A remote read begins with a dot, at the corner that
/// faces the task.
fn draw_read(scene: &mut Scene, block: Rect, map: Rect, is_remote: bool) {
    let mut from = at(block.right(), block.center().y);
    let to = at(map.x, map.center().y);
    if is_remote {
        let y = if to.y < from.y {
            block.y
        } else {
            block.bottom()
        };
        from = at(from.x - (block.w / 2.0).min(6.0), y);
        scene.disc(from, 2.5, Some(Ink::Edge), None);
    }
    scene.path(
        shuffle::ShuffleCurve(from, to).up_to(1.0),
        None,
        Some((Ink::Edge, 1.25)),
    );
}

/// Returns the part of the client's box below its name.
fn result_area(client: Rect) -> Rect {
    rect(
        client.x + 3.0,
        client.y + 30.0,
        client.w - 6.0,
        client.h - 33.0,
    )
}

/// Draws the client, with the file's blocks until they are stored, and the final counts once they
/// have been read.
fn draw_client(canvas: &mut Canvas<'_>, node: &Node<'_>, job: &Job) {
    let area = result_area(node.bounds);
    canvas.name(
        node,
        &node.card.title,
        &Text::default(),
        rect(area.x, node.bounds.y + 2.0, area.w, 28.0),
    );
    if job.is_storing {
        let count = job.blocks.len();
        let grid = ItemGrid::of(at_most(area, area.w, 26.0 * count as f32), count, area.w);
        (0..count)
            .for_each(|block| words::draw_block(canvas.above, job, block, grid.chip(block), true));
    }
    let grid = words::grid(area, job.words.len());
    for &(word, count) in &job.result {
        words::draw_count(canvas.above, job, word, Some(count), grid.chip(word));
    }
}

/// Draws one attempt at a task, with a progress bar while it runs.
fn draw_task(scene: &mut Scene, job: &Job, task: &TaskAttempt, place: AttemptPlace) {
    let bounds = place.bounds;
    if task.state == TaskState::Lost {
        return draw_lost(scene, &task.name, at_most(bounds, bounds.w, 24.0));
    }
    words::draw_task(scene, job, task, place);
    if let TaskState::Running(done) = task.state {
        scene.rounded_rect(bounds.inflate(1.0), 4.0, None, Some((Ink::Accent, 1.0)));
        bar(
            scene,
            rect(bounds.x, bounds.bottom() - 0.5, bounds.w, 3.5),
            Some(done),
            Ink::Accent,
        );
    }
}

/// Draws a lost attempt as a dashed red box with a cross.
fn draw_lost(scene: &mut Scene, name: &str, place: Rect) {
    scene
        .rounded_rect(place, 4.0, Some(Ink::BadWash), Some((Ink::Bad, 1.25)))
        .dashed();
    let name = Pen::TAG
        .fit(&Text::from(name).toned(Tone::Bad), place.w - 20.0)
        .filter(|_| place.h >= 12.0);
    let cross = place.center().offset(
        name.as_ref().map_or(0.0, |name| -name.width / 2.0 - 2.0),
        0.0,
    );
    glyph(scene, CROSS, Ink::Bad, cross, (place.h * 0.4).min(5.0));
    if let Some(name) = name {
        name.draw(scene, cross.offset(9.0, 0.0), Align::Start);
    }
}

/// Draws the arrow from one attempt to the next. The arrow is red if the `first` was lost, and has
/// the warning colour if the next is a backup.
fn draw_move(scene: &mut Scene, from: Rect, to: Rect, first: TaskState) {
    let [from, to] = [from, to].map(|task| at(task.x - 2.0, task.center().y));
    // Dividing by the vertical distance makes the arrow bulge equally far whatever its length, and
    // always to the same side.
    let lane = Lane::bent(from, to, 34.0 / (to.y - from.y));
    arrow(
        scene,
        &lane,
        (
            if first == TaskState::Lost {
                Ink::Bad
            } else {
                Ink::Warn
            },
            2.5,
        ),
        1.0,
    );
}
