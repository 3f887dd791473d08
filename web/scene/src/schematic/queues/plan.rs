//! Lays out the tiers of a service.
//!
//! Most measures follow from one number, the *pitch*, which is the distance between two places of a
//! queue. The plan uses the largest pitch at which all tiers fit, and so has the largest possible
//! dots.

use crate::geometry::{Rect, at, rect};
use crate::queue::Queue;
use crate::schematic::{at_most, row};
use quorumscope_engine::drawing::schematic::{ServiceMachine, ServiceQueues};
use quorumscope_engine::drawing::stage::{Arrangement, Slot};

/// The pitches that are tried, the largest first.
const PITCHES: [f32; 9] = [28.0, 24.0, 21.0, 18.0, 16.0, 14.0, 12.0, 10.0, 8.0];
/// The width that a tier needs for whole names, and the smallest pitch that is accepted in order to
/// keep them.
const NAMED_SHARE: f32 = 180.0;
const MIN_NAMED_PITCH: f32 = 12.0;
/// The number of places drawn for an unbounded queue, and the maximum for a bounded one.
const UNBOUNDED: usize = 5;
const MAX_PLACES: usize = 8;
const MIN_HEIGHT: f32 = 16.0;
const PADDING: f32 = 4.0;
/// The height of the clients' name, the number of results in a row, and the maximum number of
/// results.
pub(super) const HEADER: f32 = 22.0;
const COLUMNS: usize = 6;
const MAX_RESULTS: usize = 60;

/// The places of all machines and clients of a service.
pub(super) struct QueuePlan {
    /// The place of each slot.
    pub(super) parts: Vec<Part>,
    /// Whether the plan leaves room for the frames of the owners.
    pub(super) has_frames: bool,
}

/// The place of a machine with its queue, or of a box of clients.
#[derive(Clone, Copy, Default)]
pub(super) struct Part {
    pub(super) bounds: Rect,
    pub(super) tier: usize,
    pub(super) places: usize,
    pub(super) pitch: f32,
    /// The numbers of columns and rows of the machine's cores, or of the clients' results.
    pub(super) grid: (usize, usize),
    /// The distance between the centres of neighbouring cores.
    pub(super) core: f32,
}

/// Returns how many places of a machine's queue are drawn.
pub(super) fn places(machine: &ServiceMachine) -> usize {
    usize::from(machine.has_queue)
        * machine
            .capacity
            .map_or(UNBOUNDED, |capacity| capacity.min(MAX_PLACES))
}

impl QueuePlan {
    /// Lays out a service in an area, with room for the owners' frames if possible. Returns `None`
    /// if it does not fit at any pitch.
    pub(super) fn of(
        service: &ServiceQueues,
        arrangement: &Arrangement,
        area: Rect,
    ) -> Option<Self> {
        let within = |area: Rect| {
            let tier_width = area.w / arrangement.tiers.len() as f32;
            // Whole names matter more than large dots, so first try the pitches with wide names.
            let with_wide_names = PITCHES
                .into_iter()
                .filter(|pitch| *pitch >= MIN_NAMED_PITCH);
            let with_wide_names = with_wide_names.map(|pitch| (pitch, tier_width.max(NAMED_SHARE)));
            let mut attempts = with_wide_names.chain(PITCHES.map(|pitch| (pitch, tier_width)));
            attempts.find_map(|(pitch, name_share)| {
                Self::with(pitch, name_share, service, arrangement, area)
            })
        };
        match super::owners::inner(service, area).and_then(within) {
            Some(plan) => Some(Self {
                has_frames: true,
                ..plan
            }),
            None => within(area),
        }
    }

    /// Returns the radius of a request's dot.
    pub(super) fn radius(&self) -> f32 {
        (self.parts[0].pitch * 0.4).max(4.0)
    }

    /// Tries a plan with this pitch. Names get the width that they would have with `naming` pixels
    /// for each tier. Returns `None` if a part is too high, or the gaps between tiers are too
    /// narrow.
    fn with(
        pitch: f32,
        naming: f32,
        service: &ServiceQueues,
        arrangement: &Arrangement,
        area: Rect,
    ) -> Option<Self> {
        let mut parts = Vec::new();
        let mut x = 0.0;
        let tier_width = area.w / arrangement.tiers.len() as f32;
        for (tier, groups) in arrangement.tiers.iter().enumerate() {
            let slots = || groups.iter().flat_map(|group| &group.slots);
            let count = slots().count();
            let mut widest = 0.0_f32;
            for (index, slot) in slots().enumerate() {
                let room = row(area, index, count);
                let height = room.h - (room.h * 0.12).min(12.0);
                let mut part = match service.machines.get(slot.nodes[0].index()) {
                    Some(machine) => Part::machine(machine, pitch, naming, height),
                    None => Part::clients(service, slot, tier_width, height),
                };
                if part.bounds.h > height {
                    return None;
                }
                (part.tier, part.pitch, part.bounds.x) = (tier, pitch, x);
                part.bounds.y = room.center().y - part.bounds.h / 2.0;
                widest = widest.max(part.bounds.w);
                parts.push(part);
            }
            x += widest;
        }
        // Share the remaining width among the gaps, and centre the tiers.
        let gap_count = (arrangement.tiers.len() - 1).max(1) as f32;
        let gap = ((area.w - x) / gap_count).min(240.0);
        let left = area.x + (area.w - x - gap * gap_count) / 2.0;
        for part in &mut parts {
            part.bounds.x += left + gap * part.tier as f32;
        }
        // The gaps must leave the dots room to travel, so larger dots need wider gaps.
        (gap >= (2.6 * pitch).min(6.0 * (pitch - 5.5))).then_some(Self {
            parts,
            has_frames: false,
        })
    }
}

impl Part {
    /// Returns the unpositioned part of a machine, for a row of this height and a tier that is
    /// `share` pixels wide.
    fn machine(machine: &ServiceMachine, pitch: f32, share: f32, height: f32) -> Self {
        let core_count = machine.cores.len();
        let core = pitch * 1.1;
        let places = places(machine);
        // The wider the tier, the more room the name gets beside the cores.
        let name_width = match (share, core_count) {
            (180.0.., 0) => 92.0,
            (220.0.., _) => 96.0,
            (180.0.., _) => 68.0,
            (110.0.., 1..) => 52.0,
            (_, 0) => 28.0,
            _ => 24.0,
        };
        // The cores stand in at most four rows.
        let columns = core_count.div_ceil((((height - PADDING) / core) as usize).clamp(1, 4));
        let rows = core_count.div_ceil(columns.max(1));
        let min_height = (core * rows.max(1) as f32 + PADDING).max(MIN_HEIGHT);
        let w = pitch * places as f32 + core * columns as f32 + name_width + 2.0 * PADDING;
        let bounds = rect(
            0.0,
            0.0,
            w,
            (min_height + 8.0).max(34.0).min(height).max(min_height),
        );
        Self {
            bounds,
            places,
            grid: (columns, rows),
            core,
            ..Self::default()
        }
    }

    /// Returns the unpositioned part of a box of clients, with as many rows of results as fit in
    /// `height`.
    fn clients(service: &ServiceQueues, slot: &Slot, share: f32, height: f32) -> Self {
        let pitch = (share / 11.0).clamp(9.5, 20.0);
        let results = (service.kept * slot.nodes.len()).clamp(2 * COLUMNS, MAX_RESULTS);
        let rows = results
            .div_ceil(COLUMNS)
            .min(((height - HEADER - PADDING) / pitch) as usize);
        let h = if rows == 0 {
            height.max(MIN_HEIGHT)
        } else {
            HEADER + pitch * rows as f32 + PADDING
        };
        Self {
            bounds: rect(0.0, 0.0, pitch * COLUMNS as f32 + 2.0 * PADDING, h),
            grid: (COLUMNS, rows),
            ..Self::default()
        }
    }

    /// Returns the machine's queue, which takes the left of the part.
    pub(super) fn queue(&self) -> Queue {
        let room = Rect {
            w: self.pitch * self.places as f32,
            ..self.bounds
        };
        Queue {
            bounds: at_most(room, room.w, (self.pitch * 1.18).max(13.0)),
            places: self.places,
        }
    }

    /// Returns the machine's box, without the queue.
    pub(super) fn body(&self) -> Rect {
        let x = self.queue().bounds.right();
        Rect {
            x,
            w: self.bounds.right() - x,
            ..self.bounds
        }
    }

    /// Returns the area of the cores, at the left of the machine's box.
    pub(super) fn cores(&self) -> Rect {
        let body = self.body();
        let size = (
            self.core * self.grid.0 as f32,
            self.core * self.grid.1 as f32,
        );
        Rect::from_center(at(body.x + PADDING + size.0 / 2.0, body.center().y), size)
    }
}
