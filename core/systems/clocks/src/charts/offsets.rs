//! The chart of each clock's offset from true time, over the run so far.
//!
//! Each node carries an `Offsets` history, which the simulator's measurements fill and which serves
//! only for display. The history is thinned out to keep long runs cheap. Jumps are recorded with
//! both ends, so that a correction appears as a vertical step.

use crate::ClockNode;
use crate::node::SLEW_PER_TICK;
use crate::spec::{Mode, error};
use quorumscope_engine::base::persistent_list::PersistentList;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::chart::{
    Axis, Chart, ChartShape, ChartSource, Curve, Curves, Key, Look, Plot, Stroke,
};
use quorumscope_engine::declarations::metric::Unit;
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};
use std::cmp::Reverse;

pub(super) const OFFSETS: Chart = Chart::new("offsets", ChartSource::Run(plot))
    .title("Offset over time")
    .question("How do the clocks drift and get corrected?");

/// The styles of the curves. If there are more clocks than styles, the chart shows the clocks that
/// were furthest off.
const LOOKS: [Look; 5] = [Look::Main, Look::Warn, Look::Good, Look::Second, Look::Bad];
/// The number of periods after which a curve omits the time before its first synchronization. The
/// initial offset would otherwise dwarf the later ones.
const SETTLED_PERIODS: u64 = 3;

/// An instant, and how many microseconds a clock was ahead of true time.
type OffsetReading = (Time, i64);

/// The past offsets of one clock. Samples get sparser as the run goes on, so their number grows
/// only with the logarithm of its length.
#[derive(Clone, Debug, Default)]
pub(crate) struct Offsets {
    kept: PersistentList<OffsetReading>,
    latest: OffsetReading,
    /// The time of the last jump that was kept.
    jumped: Time,
    /// The index of the sample just after the clock's first jump, if it has jumped since the start.
    first_jump: Option<usize>,
    /// The largest absolute offset since the first jump, in microseconds.
    peak: u64,
}

impl Offsets {
    /// Records that the clock is `ahead` microseconds ahead of true time. Two measurements at one
    /// instant that differ by more than a tick of slewing are the ends of a jump.
    pub(crate) fn record(&mut self, now: Time, ahead: i64) {
        const JUMPS_PER_RUN: u64 = 256;
        const SAMPLES_PER_RUN: u64 = 64;
        let previous = std::mem::replace(&mut self.latest, (now, ahead));
        let is_jump =
            previous.0 == now && previous.1.abs_diff(ahead) > SLEW_PER_TICK.unsigned_abs();
        // The minimum spacing is a fixed fraction of the time so far, so it grows with the run.
        let is_due = |last: Time, count| now.since(last).0 >= now.0 / count;
        self.peak = self.peak.max(ahead.unsigned_abs());
        // At time zero, only the latest measurement is kept.
        if now == Time::ZERO {
            self.kept.truncate(0);
        } else if is_jump && is_due(self.jumped, JUMPS_PER_RUN) {
            // The jump starts a microsecond early, because a table has one row for each instant.
            while self.kept.last().is_some_and(|sample| sample.0 == now) {
                self.kept.truncate(self.kept.len() - 1);
            }
            self.kept.push((Time(now.0 - 1), previous.1));
            self.jumped = now;
            if self.first_jump.is_none() {
                (self.first_jump, self.peak) = (Some(self.kept.len()), ahead.unsigned_abs());
            }
        } else if is_jump
            || self
                .kept
                .last()
                .is_some_and(|sample| !is_due(sample.0, SAMPLES_PER_RUN))
        {
            return;
        }
        self.kept.push(self.latest);
    }
}

/// Plots true time and the offsets of the clocks that were furthest off.
fn plot(world: &dyn World) -> Plot {
    let nodes = world.node_states::<ClockNode>().unwrap_or_default();
    let present = |node: &ClockNode| error(world, node.context.id());
    let peak = |node: &ClockNode| node.offsets.peak.max(present(node).unsigned_abs());
    // An exact time server would only repeat the line of true time.
    let mut shown = Vec::from_iter(
        nodes
            .iter()
            .filter(|node| !node.is_server() || peak(node) > 0),
    );
    let candidates = shown.len();
    shown.sort_unstable_by_key(|node| (Reverse(peak(node)), node.context.id()));
    shown.truncate(LOOKS.len());
    shown.sort_unstable_by_key(|node| node.context.id());
    let mut caption_text = super::caption(world);
    if shown.len() < candidates {
        let note = t!(
            "The chart has the {count} clocks that were furthest off.",
            count = shown.len()
        );
        caption_text = format!("{caption_text} {note}");
    }
    let mut curves = vec![Curve {
        key: Key {
            name: text!("true time"),
            style: Look::Faint,
        },
        stroke: Stroke::Theory,
        points: vec![(0.0, 0.0), (world.now().ms(), 0.0)],
    }];
    curves.extend(
        shown
            .into_iter()
            .zip(LOOKS)
            .map(|(node, look)| curve(world, node, look)),
    );
    let axis = |title| Axis {
        title,
        unit: Unit::Ms,
    };
    Plot {
        caption: caption_text,
        shape: ChartShape::Curves(Curves {
            x: axis(text!("time")),
            y: axis(text!("ms ahead of true time")),
            logarithmic: false,
            curves,
            marks: Vec::new(),
        }),
    }
}

/// Builds the curve of one clock, up to its present offset.
fn curve(world: &dyn World, node: &ClockNode, style: Look) -> Curve {
    let id = node.context.id();
    let settings = &node.context.settings;
    let offsets = &node.offsets;
    let period = settings.period;
    // Once a polling clock has settled, the curve starts after its first jump, provided that the
    // jump came in the first period.
    let is_settled = matches!(settings.mode, Mode::Cristian | Mode::Ntp)
        && !node.is_server()
        && world.now().0 > period.times(SETTLED_PERIODS).0;
    let is_early = |index: &usize| {
        offsets
            .kept
            .get(*index)
            .is_some_and(|sample| sample.0.0 <= period.0)
    };
    let first_shown = offsets
        .first_jump
        .filter(|index| is_settled && is_early(index));
    let samples = offsets.kept.since(first_shown.unwrap_or(0)).copied();
    let samples = samples.chain([(world.now(), error(world, id))]);
    // A curve's name must be a static string, and `Value::text` provides one by interning the text.
    let name = match Value::text(&node.context.membership.short(id)) {
        Value::Name(name) => name,
        _ => "",
    };
    Curve {
        key: Key { name, style },
        stroke: Stroke::Joined,
        points: samples
            .map(|(at, ahead)| (at.ms(), ahead as f64 / 1000.0))
            .collect(),
    }
}
