//! Draws the space-time diagram: one lane per node, time from left to right, and messages as
//! arrows.
//!
//! A [`Window`] says which range of time is visible, and a `Grid` maps times and nodes to points.
//! The `sketch` module first collects the arrows and markers in the window. [`spacetime_with`] then
//! draws the layers in order, each with its own submodule, and ends with the labels, which take
//! whatever room is still free.
//!
//! Only the visible window is read, and dense windows are sampled, so the cost of drawing is
//! bounded. Long idle periods may be compressed, so a position on the axis is not always a time; a
//! [`TimeScale`] converts between the two.

pub mod aligned;

mod arrows;

mod bands;

mod cone;

mod cuts;

mod exhibits;
mod sketch;

mod fit;

mod labels;

mod notes;

mod markers;

pub mod plain;

mod playhead;

mod stays;

mod time_axis;

mod timestamps;

use super::measure::{SMALL, abridged, width, with_estimates};
use super::overlay::Overlay;
use super::{Align, Ink, Mark, Scene};
use crate::geometry::{Point, at, rect};
pub use exhibits::Exhibit;
pub use fit::Extent;
use labels::{LINE, Labels};
pub(super) use markers::marker_style;
use quorumscope_engine::analysis::logical_time::LogicalTime;
use quorumscope_engine::analysis::space_time;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::trace::event_log::EventLog;
use quorumscope_session::focus::Focus;
use quorumscope_session::marks::Marks;
use quorumscope_session::present::{Actor, Present};
use quorumscope_session::spotlight::Spotlight;
use quorumscope_session::target::Target;
use quorumscope_session::time_scale::TimeScale;
use quorumscope_session::visibility::{Fact, Visibility};
use sketch::Sketch;
use timestamps::Detail;

/// The minimum width of the node name column.
const GUTTER: f32 = 46.0;
/// The height of the phase labels at the top.
pub const HEADER: f32 = 26.0;
/// The height of the time axis at the bottom.
pub const FOOTER: f32 = 18.0;
/// The narrowest and the widest window, in microseconds.
const SPAN_LIMITS: (f64, f64) = (50.0, 3.6e9);

/// The visible range, in positions on the diagram's [`TimeScale`].
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Window {
    /// The position of the left edge, in microseconds.
    pub from: f64,
    /// The width, in microseconds.
    pub span: f64,
    /// Whether the window scrolls with the playhead.
    pub follow: bool,
    /// The default width while the window fits itself to the events, or `None` once the user has
    /// zoomed.
    pub default_span: Option<f64>,
}

impl Window {
    /// The playhead's position in a following window, as a fraction of its width.
    pub const PLAYHEAD: f64 = 0.72;

    /// Creates a window of `span` microseconds from time 0 that follows the playhead.
    #[must_use]
    pub fn following(span: f64) -> Self {
        Self {
            from: 0.0,
            span,
            follow: true,
            default_span: None,
        }
    }

    /// Creates the initial window of a run whose typical message delay is `latency`.
    #[must_use]
    pub fn initial(scenario: &Scenario, latency: Span) -> Self {
        // The window's width, in message delays.
        let delays = if scenario.spec.uses.events { 8.5 } else { 7.0 };
        let span = latency.0 as f64 * delays;
        Self {
            default_span: Some(span),
            ..Self::following(span)
        }
    }

    /// Scrolls to keep `now` visible, if the window follows and is not [fitted](Self::fitted).
    #[must_use]
    pub fn at(self, now: Time, scale: &TimeScale) -> Self {
        if !self.follow || self.default_span.is_some() {
            return self;
        }
        let from = (scale.position(now.0 as f64) - self.span * Self::PLAYHEAD).max(0.0);
        Self { from, ..self }
    }

    /// Zooms by a factor, keeping the point at the fraction `around` of the width in place.
    #[must_use]
    pub fn zoomed(self, factor: f64, around: f64) -> Self {
        let span = (self.span * factor).clamp(SPAN_LIMITS.0, SPAN_LIMITS.1);
        let from = (self.from + (self.span - span) * around).max(0.0);
        Self {
            from,
            span,
            default_span: None,
            ..self
        }
    }

    /// Pans by a fraction of the width, and stops following.
    #[must_use]
    pub fn panned(self, fraction: f64) -> Self {
        Self {
            from: (self.from + self.span * fraction).max(0.0),
            follow: false,
            ..self
        }
    }

    /// Converts an x coordinate to a fraction of the lanes' width, in a diagram that is `width`
    /// pixels wide.
    #[must_use]
    pub fn fraction(x: f32, width: f32, membership: &Membership) -> f64 {
        let left = gutter(membership, width);
        f64::from((x - left) / (width - left).max(1.0))
    }

    /// Returns the time at a fraction of the window's width, in microseconds.
    #[must_use]
    pub fn time_at(self, fraction: f64, scale: &TimeScale) -> f64 {
        scale.time((self.from + fraction * self.span).max(0.0))
    }

    /// Creates a window that stands still over an interval, with a little room after it.
    pub fn over(from: Time, to: Time, scale: &TimeScale) -> Self {
        let first = scale.position(from.0 as f64);
        Self {
            from: first,
            span: (scale.position(to.0 as f64) - first).max(1.0) * 1.06,
            follow: false,
            default_span: None,
        }
    }

    /// Returns the window on `scale` that shows the same times as this window does at true scale.
    pub fn on(self, scale: &TimeScale) -> Self {
        let from = scale.position(self.from);
        let span = scale.position(self.from + self.span) - from;
        Self { from, span, ..self }
    }
}

/// The inputs of the diagram.
#[derive(Clone, Copy)]
pub struct Sources<'a> {
    /// The current state of the run.
    pub present: &'a Present,
    /// The event log, with the simulated future.
    pub event_log: &'a EventLog,
    /// The event log of the comparison run, if there is one.
    pub ghost: Option<&'a EventLog>,
    /// The time of the playhead.
    pub now: Time,
    /// The logical timestamps, if they are shown.
    pub timestamps: Option<&'a LogicalTime>,
    /// The index of events that get a marker.
    pub marks: &'a Marks,
    /// The scenario, for its script and its system's terminology.
    pub scenario: &'a Scenario,
    /// When the comparison run diverged.
    pub diverged_at: Time,
    /// The selection.
    pub focus: Focus,
    /// What may be shown.
    pub visibility: Visibility,
    /// The messages, events and intervals that a lesson highlights in this run.
    pub exhibits: &'a [Exhibit<'a>],
    /// The subject of a figure's current sentence. The arrows of all other messages are drawn
    /// faintly.
    pub spotlight: Option<&'a Spotlight>,
}

impl<'a> Sources<'a> {
    /// Creates the inputs for a run with nothing selected, hidden or added.
    pub fn plain(
        scenario: &'a Scenario,
        present: &'a Present,
        event_log: &'a EventLog,
        marks: &'a Marks,
        now: Time,
    ) -> Self {
        Self {
            present,
            event_log,
            ghost: None,
            now,
            timestamps: None,
            marks,
            scenario,
            diverged_at: Time::ZERO,
            focus: Focus::default(),
            visibility: Visibility::default(),
            exhibits: &[],
            spotlight: None,
        }
    }

    /// Returns whether message losses and faults are shown.
    fn shows_faults(&self) -> bool {
        self.visibility.allows(Fact::GlobalState)
    }
}

/// Returns the width of the column of node names. Custom names may take up to a quarter of the
/// diagram.
fn gutter(membership: &Membership, diagram: f32) -> f32 {
    // Use estimated text widths, because the code that locates the pointer computes the same width
    // outside the canvas.
    let names = membership
        .given_names()
        .map(|(_, name)| with_estimates(|| width(name, 12.0, false)) + 12.0);
    names
        .fold(0.0, f32::max)
        .min(diagram / 4.0)
        .max(GUTTER)
        .ceil()
}

/// The mapping from time and node to coordinates.
#[derive(Clone, Debug)]
pub(super) struct Grid {
    /// The lanes, and the times at both edges. The x coordinates of this inner grid ignore the
    /// compression of idle time.
    lanes: space_time::Grid,
    window: Window,
    scale: TimeScale,
    size: (f32, f32),
}

impl Grid {
    fn new(window: Window, size: (f32, f32), sources: &Sources<'_>) -> Self {
        let left = gutter(&sources.present.membership, size.0);
        Self::with(window, sources.marks.scale.clone(), left, size, sources)
    }

    /// Creates a grid whose lanes begin at `left`.
    fn with(
        window: Window,
        scale: TimeScale,
        left: f32,
        size: (f32, f32),
        sources: &Sources<'_>,
    ) -> Self {
        let membership = sources.present.membership;
        let from = window.time_at(0.0, &scale);
        let gap = f64::from(size.1 - HEADER - FOOTER) / f64::from(membership.services().end.max(1));
        let lanes = space_time::Grid {
            from,
            span: window.time_at(1.0, &scale) - from,
            left: left.into(),
            width: f64::from((size.0 - left).max(1.0)),
            top: f64::from(HEADER) + gap / 2.0,
            gap,
            membership,
        };
        Self {
            lanes,
            window,
            scale,
            size,
        }
    }

    /// Returns the x coordinate at which the lanes begin, to the right of their names.
    fn left(&self) -> f32 {
        self.lanes.left as f32
    }

    fn x(&self, at: Time) -> f32 {
        let offset = self.scale.position(at.0 as f64) - self.window.from;
        (self.lanes.left + offset / self.window.span * self.lanes.width) as f32
    }

    fn y(&self, node: NodeId) -> f32 {
        self.lanes.y(node) as f32
    }

    fn lane_height(&self) -> f32 {
        self.lanes.gap as f32
    }

    fn point(&self, when: Time, node: NodeId) -> Point {
        at(self.x(when), self.y(node))
    }

    fn end(&self) -> Time {
        self.lanes.end()
    }
}

/// Draws the part of the diagram that `window` shows.
#[must_use]
pub fn spacetime(sources: &Sources<'_>, window: Window, size: (f32, f32)) -> Scene {
    spacetime_with(sources, None, window, size)
}

/// Draws the diagram like [`spacetime`], with an overlay that a feature adds.
pub fn spacetime_with(
    sources: &Sources<'_>,
    overlay: Option<&dyn Overlay>,
    window: Window,
    size: (f32, f32),
) -> Scene {
    let window = window.at(sources.now, &sources.marks.scale);
    let mut sketch = Sketch::new(Grid::new(window, size, sources), sources);
    let cone = cone::of_selection(sources);
    // Footnotes reduce the height of the lanes. Timestamps always need one footnote line.
    let shorter = |by: f32| Grid::new(window, (size.0, size.1 - by), sources);
    let detail = Detail::of(sources, &shorter(LINE + 1.0));
    let every = sketch.stride;
    let cuts = cuts::visible(&sketch);
    let footnotes = [
        (every > 1).then(|| t!("one arrow for every {every} events", every)),
        (sources.ghost.is_some()).then(|| t!("dashed: the comparison run").into()),
        (time_axis::breaks(&sketch.grid).next())
            .map(|_| t!("zigzag: idle time, compressed").into()),
        cone.is_some().then(|| t(cone::LEGEND).into()),
        (sketch.shows_only_news()).then(|| t!("only the messages that brought news").into()),
        detail.map(|detail| detail.note(&shorter(LINE + 1.0)).into()),
    ];
    let footnotes = footnotes.into_iter().flatten().chain(cuts::legend(&cuts));
    let stays = stays::visible(&sketch);
    let footnotes = footnotes.chain(stays::legend(&stays));
    let footnotes = notes::wrap(&Vec::from_iter(footnotes), size);
    let grid = shorter(notes::height(&footnotes));
    sketch.grid = grid.clone();
    // Draw the layers from back to front.
    let mut scene = Scene::default();
    let mut labels = Labels::new(&grid);
    let band_names = sketch.draw_bands(&mut scene);
    highlight_selection(&mut scene, sources, &grid);
    draw_lanes(&mut scene, &mut labels, sources, &grid);
    if let Some(cone) = &cone {
        cone::draw(&mut scene, cone, &grid);
    }
    time_axis::draw(&mut scene, &grid);
    stays::draw(&mut scene, &sketch, &stays);
    cuts::draw(&mut scene, &sketch, &cuts);
    exhibits::dim_others(&mut sketch, overlay.is_some());
    sketch.draw(&mut scene);
    exhibits::draw(&mut scene, &mut labels, &sketch);
    // The playhead is inserted here later, above the arrows and below all labels.
    let playhead_layer = scene.marks.len();
    if let Some(overlay) = overlay {
        let first_overlay_mark = scene.marks.len();
        overlay.on_diagram(&mut scene, &|at, node| grid.point(at, node), grid.left());
        let texts = scene.marks[first_overlay_mark..]
            .iter()
            .filter_map(Mark::text_bounds);
        texts.for_each(|text| labels.reserve(text.inflate(3.0)));
    }
    let intervals = exhibits::intervals(&mut scene, &mut labels, sources.exhibits, &grid);
    if let Some(detail) = detail {
        // In a crowded diagram only the selected event has a timestamp, which may cover markers.
        if detail != Detail::Crowded {
            markers::reserve(&mut labels, &sketch);
        }
        timestamps::draw(&mut scene, &mut labels, sources, &grid, detail);
    }
    markers::label_stages(&mut scene, &mut labels, &sketch);
    markers::label_events(&mut scene, &mut labels, &sketch);
    bands::draw_labels(&mut scene, &band_names, &intervals);
    notes::draw(&mut scene, &footnotes, size);
    playhead::draw(&mut scene, playhead_layer, sources.now, &grid);
    scene
}

/// Highlights the selected nodes' lanes and the selected event's time, in the background.
fn highlight_selection(scene: &mut Scene, sources: &Sources<'_>, grid: &Grid) {
    let focus = &sources.focus;
    let ends = focus.link.map(|(from, to)| [Some(from), Some(to)]);
    for node in ends.unwrap_or([focus.node, None]).into_iter().flatten() {
        let half_height = (grid.lane_height() / 2.0).clamp(2.0, 13.0);
        let y = grid.y(node);
        bands::rect(
            scene,
            0.0,
            y - half_height,
            grid.size.0,
            y + half_height,
            Ink::Wash,
            1.0,
        );
    }
    if let Some((_, when)) = focus.event {
        let x = grid.x(when);
        if x >= grid.left() && x <= grid.size.0 {
            let line = scene.line(at(x, HEADER), at(x, grid.size.1 - FOOTER), Ink::Accent, 1.0);
            line.dashed();
        }
    }
}

/// Draws a line for each node, with its name where there is room. Lanes under three pixels apart
/// are thinned out.
fn draw_lanes(scene: &mut Scene, labels: &mut Labels, sources: &Sources<'_>, grid: &Grid) {
    let stride = (3.0 / grid.lane_height()).ceil().max(1.0) as usize;
    let mut last_label_y = f32::NEG_INFINITY;
    // If one column has too little room for all names, every second name stands further left.
    let column_width = (grid.left() - 2.0) / 2.0;
    let fits = |actor| width(&sources.present.short(actor), SMALL, false) <= column_width;
    let is_staggered =
        (LINE / 2.0..LINE).contains(&grid.lane_height()) && sources.present.actors.iter().all(fits);
    for (row, node) in sources
        .present
        .membership
        .lanes()
        .step_by(stride)
        .enumerate()
    {
        let Some(actor) = sources.present.actors.get(node.index()) else {
            continue;
        };
        lifeline(scene, sources, grid, actor);
        let y = grid.y(node);
        if is_staggered {
            let end = at(grid.left() - 1.0 - column_width * (row % 2) as f32, y);
            scene
                .line(end, at(grid.left(), y), Ink::Edge, 1.0)
                .faded(0.5);
            scene.text(
                end,
                sources.present.short(actor),
                SMALL,
                Ink::Ink,
                Align::End,
            );
            labels.reserve(rect(0.0, y - LINE / 2.0, grid.left(), LINE));
        } else if y - last_label_y >= LINE && y + LINE / 4.0 <= grid.size.1 - FOOTER {
            last_label_y = y;
            let name = sources.present.short(actor);
            let (size, margin) = if width(&name, 12.0, false) <= grid.left() - 9.0 {
                (12.0, 8.0)
            } else {
                (SMALL, 3.0)
            };
            let room = grid.left() - margin;
            let given_name = sources.present.membership.given_name(node);
            let name = given_name
                .and_then(|name| abridged(name, size, false, room - 2.0))
                .unwrap_or(name);
            scene.text(at(room, y), name, size, Ink::Ink, Align::End);
            labels.reserve(rect(0.0, y - LINE / 2.0, room, LINE));
        }
    }
}

/// Draws a node's lifeline, dashed from the crash onwards if the node is down.
fn lifeline(scene: &mut Scene, sources: &Sources<'_>, grid: &Grid, actor: &Actor) {
    let y = grid.y(actor.id);
    let end = grid.size.0;
    let is_known = sources.visibility.shows_node(actor.id);
    let crash = actor.status.crashed.filter(|_| is_known);
    let crash = crash.and_then(|id| sources.event_log.event(id));
    let crash_x = crash.map_or(end, |event| grid.x(event.at).clamp(grid.left(), end));
    // The denser the lanes are, the more they fade into the background.
    let alpha = (grid.lane_height() / 20.0).clamp(0.2, 0.6);
    if crash_x > grid.left() {
        scene
            .line(at(grid.left(), y), at(crash_x, y), Ink::Edge, 1.0)
            .faded(alpha);
    }
    if crash_x < end {
        let line = scene.line(at(crash_x, y), at(end, y), Ink::Edge, 1.0);
        line.dashed().faded(alpha);
    }
    let half_height = (grid.lane_height() / 2.0).clamp(3.0, 12.0);
    scene.hit_disc(
        at(grid.left() / 2.0, y),
        half_height
            .max(grid.left() / 2.0 - 4.0)
            .min(half_height + 6.0),
        Target::Node(actor.id),
    );
}

#[cfg(test)]
mod tests;
