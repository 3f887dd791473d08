//! Computes the lanes and columns of a MapReduce job's schematic, and the places of its tasks.
//!
//! The plan leaves room for each DataNode's share of the blocks and tasks from the start, so that
//! little moves while the job runs. Columns and gaps give up spare room if that lets the words be
//! spelt out.

use super::words;
use crate::geometry::{Rect, at, rect};
use crate::schematic::chip::{HEIGHT, MIN_HEIGHT};
use crate::schematic::{at_most, column, row};
use quorumscope_engine::drawing::schematic::{Job, TaskAttempt};
use quorumscope_engine::model::protocol::NodeId;

/// Indices into [`JobPlan::columns`].
pub(super) const STORE: usize = 0;
pub(super) const MAP: usize = 1;
const SHUFFLE: usize = 2;
pub(super) const REDUCE: usize = 3;
/// The room before each column and its usual width, as fractions of a lane without its name.
const COLUMNS: [(f32, f32); 4] = [(0.005, 0.31), (0.035, 0.21), (0.01, 0.17), (0.01, 0.24)];
/// The minimum width in which the paths of the shuffle can be told apart.
const MIN_SHUFFLE: f32 = 30.0;
const SHUFFLE_TITLE: f32 = 40.0;
const MIN_LANE: f32 = 20.0;
const GAP: f32 = 2.0;
/// The height of a row of chips, and the height that a lane and the client's box need besides their
/// rows.
const ROW: f32 = HEIGHT + 6.0;
const LANE_MARGIN: f32 = 16.0;
const CLIENT_MARGIN: f32 = 36.0;
/// The width that the client's box needs besides the width of a chip.
const CLIENT_PADDING: f32 = 8.0;
/// The height of a box with a name and a note.
const NAME_HEIGHT: f32 = 42.0;

/// Returns the number of rows that a lane can use, for its share of the blocks, of the map outputs
/// or of the sums.
pub(super) fn lane_rows(job: &Job) -> usize {
    let share = |count: usize| count.div_ceil(job.workers.len().max(1));
    let replicas = share(job.blocks.len() * job.replication).min(job.blocks.len());
    let outputs = share(job.blocks.len()) * longest_output(job);
    let sums = share(job.reduces) * job.words.len().div_ceil(job.reduces.max(1));
    replicas.max(outputs).max(sums).max(2)
}

/// Returns the widths of the columns in a lane of this size.
///
/// Columns with room to spare give it to the others, if that lets all words be spelt out. `whole`
/// holds the [widths that whole words need](words::whole_widths).
fn widths(job: &Job, whole: Option<(f32, f32)>, w: f32, h: f32) -> [f32; 4] {
    let usual = COLUMNS.map(|(_, share)| share * w);
    let Some((block_width, count_width)) = whole else {
        return usual;
    };
    // Returns widths that hold this many chips side by side in the map and reduce columns, if the
    // spare room suffices. Each column gives up the same fraction of its spare room.
    let shared = |(mapped, reduced): (usize, usize)| {
        let tasks = |chips: usize| (count_width + GAP) * chips as f32 + GAP;
        let min_widths = [
            block_width + GAP,
            tasks(mapped),
            MIN_SHUFFLE,
            tasks(reduced),
        ];
        let spare: [f32; 4] = std::array::from_fn(|index| usual[index] - min_widths[index]);
        let lacking: f32 = spare
            .iter()
            .map(|column_spare| (-column_spare).max(0.0))
            .sum();
        let offered: f32 = spare.iter().map(|column_spare| column_spare.max(0.0)).sum();
        (lacking < offered).then(|| {
            let kept_fraction = 1.0 - lacking / offered;
            std::array::from_fn(|index| min_widths[index] + spare[index].max(0.0) * kept_fraction)
        })
    };
    // In a low lane, words stand side by side, and one reduce task may get all of them. Try to fit
    // all those chips, and then settle for fewer.
    let maps = job.blocks.len().div_ceil(job.workers.len().max(1));
    let mapped = longest_output(job).div_ceil(text_rows(h / maps.max(1) as f32));
    let reduced = job.words.len().div_ceil(text_rows(h));
    let chip_counts = [(mapped, reduced), (mapped, 1), (1, reduced), (1, 1)];
    chip_counts.into_iter().find_map(shared).unwrap_or(usual)
}

/// Returns the largest number of distinct words in any block.
fn longest_output(job: &Job) -> usize {
    let lengths = job.blocks.iter().map(|block| block.counts.len());
    lengths.max().unwrap_or(0)
}

/// Returns how many rows of chips with a text fit in this height, but at least one.
fn text_rows(h: f32) -> usize {
    ((h / (MIN_HEIGHT + GAP)) as usize).max(1)
}

/// Returns the usual gap between two rows of this height.
fn usual_gap(h: f32) -> f32 {
    (h * 0.12).min(7.0)
}

/// Returns the gap between two lanes of this height. The gap shrinks if that lets each word have
/// its own row.
fn lane_gap(job: &Job, h: f32) -> f32 {
    let default_gap = usual_gap(h);
    let spare = h - GAP - (MIN_HEIGHT + GAP) * lane_rows(job) as f32 - 0.1;
    if spare < 0.0 {
        default_gap
    } else {
        default_gap.min(spare)
    }
}

/// Returns the number of rows that the client can use, first for its blocks and later for the
/// counts.
pub(super) fn client_rows(job: &Job) -> usize {
    job.blocks.len().max(job.words.len())
}

/// The positions of a job's lanes, columns and client.
pub(super) struct JobPlan {
    /// The area for the NameNodes' boxes, and the number of NameNodes.
    masters: (Rect, usize),
    pub(super) lanes: Rect,
    count: usize,
    /// The room between two lanes.
    gap: f32,
    columns: [Rect; 4],
    pub(super) client: Rect,
}

impl JobPlan {
    /// Lays out a job in an area, or returns `None` if the area is too small.
    pub(super) fn of(job: &Job, area: Rect) -> Option<Self> {
        let whole = words::whole_widths(job);
        let (name_width, client) = if area.w >= 560.0 {
            // The client holds the blocks at first, so its box grows a little if that lets them be
            // spelt out.
            let spelt_width = whole.map_or(0.0, |(block, _)| block + CLIENT_PADDING);
            let is_modest = spelt_width <= area.w * 0.2;
            (
                92.0,
                (area.w * 0.13).max(if is_modest { spelt_width } else { 0.0 }),
            )
        } else {
            (36.0, area.w * 0.16)
        };
        let masters_height = job.masters.len() as f32 * if area.h >= 240.0 { 35.0 } else { 23.0 };
        let lane_height = ROW * lane_rows(job) as f32 + LANE_MARGIN;
        let used = at_most(
            area,
            area.w,
            masters_height + lane_height * job.workers.len() as f32,
        );
        // On a phone, the words of the blocks need all the room there is.
        let width_share = if area.w < 360.0 { 0.98 } else { 0.97 };
        let lanes = rect(
            used.x,
            used.y + masters_height,
            used.w * width_share - client,
            used.h - masters_height,
        );
        // Leave a gap after the servers' names, where the messages between servers pass.
        let left = name_width + (area.w - 340.0).clamp(0.0, 400.0) * 0.07;
        let count = job.workers.len();
        let inner = lanes.w - left;
        let row_height = lanes.h / count as f32;
        let gap = lane_gap(job, row_height);
        let widths = widths(job, whole, inner, row_height - gap - GAP);
        let mut right = lanes.x + left;
        let columns = std::array::from_fn(|index| {
            let x = right + inner * COLUMNS[index].0;
            let w = widths[index];
            right = x + w;
            Rect { x, w, ..lanes }
        });
        let height = ROW * client_rows(job) as f32 + CLIENT_MARGIN;
        let middle = at(area.right() - client / 2.0, lanes.center().y);
        let client = Rect::from_center(middle, (client, height.min(area.h))).clamp_to(area);
        (row_height >= MIN_LANE && area.w >= 280.0).then_some(Self {
            masters: (
                rect(used.x, used.y, name_width, masters_height),
                job.masters.len(),
            ),
            lanes,
            count,
            gap,
            columns,
            client,
        })
    }

    /// Returns the room for each column's title. The title of a narrow shuffle column reaches over
    /// the map column, whose own title is short.
    pub(super) fn titles(&self) -> [Rect; 4] {
        let mut titles = self.columns;
        let shuffle = &mut titles[SHUFFLE];
        let w = shuffle.w.max(SHUFFLE_TITLE);
        (shuffle.x, shuffle.w) = (shuffle.right() - w, w);
        titles
    }

    /// Returns the row of a server.
    pub(super) fn lane(&self, node: NodeId) -> Rect {
        let (room, masters) = self.masters;
        let (lane_row, gap) = match node.index().checked_sub(masters) {
            Some(index) => (row(self.lanes, index, self.count), self.gap),
            None => (
                row(room, node.index(), masters),
                usual_gap(room.h / masters as f32),
            ),
        };
        at_most(lane_row, lane_row.w, lane_row.h - gap)
    }

    /// Returns the box with a server's name.
    pub(super) fn name(&self, node: NodeId) -> Rect {
        let start = Rect {
            w: self.masters.0.w,
            ..self.lane(node)
        };
        at_most(start, start.w, NAME_HEIGHT)
    }

    /// Returns the area where a DataNode's lane crosses a column.
    pub(super) fn cell(&self, node: NodeId, column: usize) -> Rect {
        let lane = self.lane(node);
        Rect {
            y: lane.y + 1.0,
            h: lane.h - 2.0,
            ..self.columns[column]
        }
    }

    /// Returns the place of each attempt. A lane keeps room for its share of the tasks even before
    /// they begin.
    pub(super) fn tasks(&self, job: &Job) -> Vec<AttemptPlace> {
        Vec::from_iter(job.tasks.iter().enumerate().map(|(index, task)| {
            let is_beside =
                |other: &&TaskAttempt| (other.node, other.is_reduce) == (task.node, task.is_reduce);
            let (column, phase_tasks) = if task.is_reduce {
                (REDUCE, job.reduces)
            } else {
                (MAP, job.blocks.len())
            };
            let count = job
                .tasks
                .iter()
                .filter(is_beside)
                .count()
                .max(phase_tasks.div_ceil(self.count));
            let cell = self.cell(task.node, column);
            let room = ItemGrid::of(cell, count, cell.w)
                .cell(job.tasks[..index].iter().filter(is_beside).count());
            // Shrink the gap between tasks if that gives the words another row.
            let rows = task.counts.len().min(text_rows(room.h));
            let spare = room.h - (MIN_HEIGHT + GAP) * rows as f32 - 0.01;
            let usual = (room.h * 0.14).min(8.0);
            let gap = if spare < 0.0 { usual } else { usual.min(spare) };
            let room = at_most(room, room.w - GAP, room.h - gap);
            let height = (HEIGHT + GAP) * words::rows(job, task, room) as f32;
            let bounds = at_most(room, room.w, height);
            AttemptPlace {
                bounds,
                words: words::listed(job, task, bounds),
            }
        }))
    }
}

/// Where an attempt is drawn.
#[derive(Clone, Copy)]
pub(super) struct AttemptPlace {
    pub(super) bounds: Rect,
    /// The grid for the chips of the attempt's words, or `None` if the words are drawn as stripes.
    pub(super) words: Option<ItemGrid>,
}

/// A grid of places for equal items, in as few columns as leave each item the height of a text.
#[derive(Clone, Copy)]
pub(super) struct ItemGrid {
    area: Rect,
    columns: usize,
    pub(super) rows: usize,
}

impl ItemGrid {
    /// Returns a grid for `count` items that need no more than `width` pixels each.
    pub(super) fn of(area: Rect, count: usize, width: f32) -> Self {
        let fitting = |height: f32| count.div_ceil(((area.h / (height + GAP)) as usize).max(1));
        let columns = fitting(HEIGHT)
            .min((area.w / width) as usize)
            .max(fitting(MIN_HEIGHT))
            .max(1);
        Self {
            area,
            columns,
            rows: count.div_ceil(columns).max(1),
        }
    }

    pub(super) const fn is_one_column(self) -> bool {
        self.columns == 1
    }

    /// Returns the y coordinate at which a line meets a chip. Chips in the same row get different
    /// heights, so that their lines stay apart.
    pub(super) fn level(self, index: usize) -> f32 {
        let band = row(self.chip(index), index % self.columns, self.columns);
        band.center().y
    }

    fn cell(self, index: usize) -> Rect {
        column(
            row(self.area, index / self.columns, self.rows),
            index % self.columns,
            self.columns,
        )
    }

    /// Returns the bounds of the chip with this index, with a gap to its neighbours.
    pub(super) fn chip(self, index: usize) -> Rect {
        let cell = self.cell(index);
        at_most(cell, (cell.w - GAP).max(1.0), HEIGHT.min(cell.h - GAP))
    }
}
