//! Sizes the tiers of a service: all measures follow the largest dot with which they fit.

use crate::geometry::{Rect, at, rect};
use crate::queue::Queue;
use crate::schematic::{at_most, row};
use quorumscope_engine::drawing::schematic::{ServiceMachine, ServiceQueues};
use quorumscope_engine::drawing::stage::{Arrangement, Slot};

/// The distances between the places of a queue that are tried.
const PITCHES: [f32; 9] = [28.0, 24.0, 21.0, 18.0, 16.0, 14.0, 12.0, 10.0, 8.0];
/// The width of a tier with room for whole names, and the least pitch at which they are kept.
const NAMED_SHARE: f32 = 180.0;
const MIN_NAMED_PITCH: f32 = 12.0;
/// The places drawn of an unbounded queue, and the most of a bounded one.
const UNBOUNDED: usize = 5;
const MAX_PLACES: usize = 8;
const MIN_HEIGHT: f32 = 16.0;
const PADDING: f32 = 4.0;
/// The height of the clients' name, and their most results in a row and in all.
pub(super) const HEADER: f32 = 22.0;
const COLUMNS: usize = 6;
const MAX_RESULTS: usize = 60;

pub(super) struct QueuePlan {
    /// By slot.
    pub(super) parts: Vec<Part>,
    /// Whether it leaves room for the frames of the owners.
    pub(super) has_frames: bool,
}

/// The place of a machine with its queue, or of clients.
#[derive(Clone, Copy, Default)]
pub(super) struct Part {
    pub(super) bounds: Rect,
    pub(super) tier: usize,
    pub(super) places: usize,
    pub(super) pitch: f32,
    /// The columns and rows of its cores, or of its results.
    pub(super) grid: (usize, usize),
    /// The distance between its cores.
    pub(super) core: f32,
}

/// How many places of a machine's queue are drawn.
pub(super) fn places(machine: &ServiceMachine) -> usize {
    usize::from(machine.has_queue)
        * machine
            .capacity
            .map_or(UNBOUNDED, |all| all.min(MAX_PLACES))
}

impl QueuePlan {
    pub(super) fn of(
        service: &ServiceQueues,
        arrangement: &Arrangement,
        area: Rect,
    ) -> Option<Self> {
        let within = |area: Rect| {
            let share = area.w / arrangement.tiers.len() as f32;
            // Whole names come before large dots.
            let named = PITCHES
                .into_iter()
                .filter(|pitch| *pitch >= MIN_NAMED_PITCH);
            let named = named.map(|pitch| (pitch, share.max(NAMED_SHARE)));
            let mut tries = named.chain(PITCHES.map(|pitch| (pitch, share)));
            tries.find_map(|(pitch, naming)| Self::with(pitch, naming, service, arrangement, area))
        };
        match super::owners::inner(service, area).and_then(within) {
            Some(plan) => Some(Self {
                has_frames: true,
                ..plan
            }),
            None => within(area),
        }
    }

    /// The radius of a request.
    pub(super) fn radius(&self) -> f32 {
        (self.parts[0].pitch * 0.4).max(4.0)
    }

    /// The plan with a pitch, and with names as wide as on a stage of `naming` pixels for each tier.
    fn with(
        pitch: f32,
        naming: f32,
        service: &ServiceQueues,
        arrangement: &Arrangement,
        area: Rect,
    ) -> Option<Self> {
        let mut parts = Vec::new();
        let mut x = 0.0;
        let share = area.w / arrangement.tiers.len() as f32;
        for (tier, groups) in arrangement.tiers.iter().enumerate() {
            let slots = || groups.iter().flat_map(|group| &group.slots);
            let count = slots().count();
            let mut widest = 0.0_f32;
            for (index, slot) in slots().enumerate() {
                let room = row(area, index, count);
                let height = room.h - (room.h * 0.12).min(12.0);
                let mut part = match service.machines.get(slot.nodes[0].index()) {
                    Some(machine) => Part::machine(machine, pitch, naming, height),
                    None => Part::clients(service, slot, share, height),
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
        let gaps = (arrangement.tiers.len() - 1).max(1) as f32;
        let gap = ((area.w - x) / gaps).min(240.0);
        let left = area.x + (area.w - x - gap * gaps) / 2.0;
        for part in &mut parts {
            part.bounds.x += left + gap * part.tier as f32;
        }
        (gap >= (2.6 * pitch).min(6.0 * (pitch - 5.5))).then_some(Self {
            parts,
            has_frames: false,
        })
    }
}

impl Part {
    /// A machine in a row of this height, on a stage that has this width for each tier.
    fn machine(machine: &ServiceMachine, pitch: f32, share: f32, height: f32) -> Self {
        let count = machine.cores.len();
        let core = pitch * 1.1;
        let places = places(machine);
        let name = match (share, count) {
            (180.0.., 0) => 92.0,
            (220.0.., _) => 96.0,
            (180.0.., _) => 68.0,
            (110.0.., 1..) => 52.0,
            (_, 0) => 28.0,
            _ => 24.0,
        };
        let columns = count.div_ceil((((height - PADDING) / core) as usize).clamp(1, 4));
        let rows = count.div_ceil(columns.max(1));
        let needed = (core * rows.max(1) as f32 + PADDING).max(MIN_HEIGHT);
        let w = pitch * places as f32 + core * columns as f32 + name + 2.0 * PADDING;
        let bounds = rect(
            0.0,
            0.0,
            w,
            (needed + 8.0).max(34.0).min(height).max(needed),
        );
        Self {
            bounds,
            places,
            grid: (columns, rows),
            core,
            ..Self::default()
        }
    }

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

    /// Its box, without the queue.
    pub(super) fn body(&self) -> Rect {
        let x = self.queue().bounds.right();
        Rect {
            x,
            w: self.bounds.right() - x,
            ..self.bounds
        }
    }

    pub(super) fn cores(&self) -> Rect {
        let body = self.body();
        let size = (
            self.core * self.grid.0 as f32,
            self.core * self.grid.1 as f32,
        );
        Rect::from_center(at(body.x + PADDING + size.0 / 2.0, body.center().y), size)
    }
}
