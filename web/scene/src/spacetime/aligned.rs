//! Draws the diagrams of several runs one above the other, on a common scale of time, so that their
//! lengths can be compared.
//!
//! Each run is a *strip*: a small diagram with a title and a few statistics. A [`Sheet`] divides
//! the picture evenly among the strips, above one shared time axis.

use super::labels::LINE;
use super::sketch::Sketch;
use super::{FOOTER, Grid, Sources, Window, arrows, lifeline, marker_style, time_axis};
use crate::geometry::at;
use crate::measure::{SMALL, abridged, width};
use crate::{Align, Ink, Scene};
use quorumscope_engine::analysis::space_time::{self, MarkerKind};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::t;
use quorumscope_session::time_scale::TimeScale;

/// From this width on, a run's title and statistics stand beside its diagram instead of above it.
const WIDE: f32 = 560.0;
/// The widths of the column of titles, and of the column of the nodes' names.
const TITLES: f32 = 172.0;
const NAMES: f32 = 30.0;
const MARGIN: f32 = 12.0;

/// The description of one run's strip.
#[derive(Clone, Debug, PartialEq)]
pub struct Strip {
    /// The name of the run.
    pub title: String,
    /// The run's statistics as text, the most important first.
    pub figures: Vec<String>,
    /// The interval to show. Only the messages sent within it are drawn.
    pub interval: (Time, Time),
}

/// The picture that the strips share.
#[derive(Clone, Copy)]
pub struct Sheet {
    /// The width and the height of the picture.
    pub size: (f32, f32),
    /// The number of strips.
    pub strips: usize,
    /// The length of time across the picture.
    pub span: Span,
}

impl Sheet {
    fn is_wide(self) -> bool {
        self.size.0 >= WIDE
    }

    fn strip_height(self) -> f32 {
        (self.size.1 - FOOTER) / self.strips as f32
    }

    /// Returns the grid of the strip with this index, whose left edge is at the time `from`.
    fn grid(self, index: usize, from: Time, membership: Membership) -> Grid {
        let (left, top_margin) = if self.is_wide() {
            (TITLES + NAMES, 4.0)
        } else {
            (NAMES + 4.0, LINE + 8.0)
        };
        let gap = (self.strip_height() - top_margin - 4.0).max(1.0)
            / f32::from(membership.services().end.max(1));
        let from = from.0 as f64;
        let span = self.span.0 as f64;
        Grid {
            lanes: space_time::Grid {
                from,
                span,
                left: left.into(),
                width: (self.size.0 - left).max(1.0).into(),
                top: (self.strip_height() * index as f32 + top_margin + gap / 2.0).into(),
                gap: gap.into(),
                membership,
            },
            window: Window {
                from,
                ..Window::following(span)
            },
            scale: TimeScale::default(),
            size: self.size,
        }
    }

    /// Draws the time axis, which begins at `from`.
    pub fn draw_axis(self, scene: &mut Scene, from: Time, membership: Membership) {
        time_axis::draw(scene, &self.grid(0, from, membership));
    }

    /// Draws the strip with this index: its title, lanes, arrows, main markers and playhead.
    pub fn draw(self, scene: &mut Scene, index: usize, strip: &Strip, sources: &Sources<'_>) {
        let top = self.strip_height() * index as f32;
        scene.line(at(0.0, top), at(self.size.0, top), Ink::Line, 1.0);
        self.draw_title(scene, top, strip);
        let (from, to) = strip.interval;
        let grid = self.grid(index, from, sources.present.membership);
        draw_lanes(scene, sources, &grid);
        let mut sketch = Sketch::new(grid.clone(), sources);
        sketch
            .arrows
            .retain(|arrow| (from..to).contains(&arrow.transit.sent));
        arrows::draw(scene, &sketch);
        for item in sketch
            .markers
            .iter()
            .filter(|marker| (from..=to).contains(&marker.marker.at))
        {
            let marker = &item.marker;
            let (corners, radius, ink) = marker_style(item.marker.kind);
            let radius = match marker.kind {
                MarkerKind::Reached(_)
                | MarkerKind::Final(_)
                | MarkerKind::Noted
                | MarkerKind::Entered(_) => continue,
                MarkerKind::Answered | MarkerKind::Violated | MarkerKind::Action => radius,
                _ => radius.min(grid.lane_height() * 0.4),
            };
            let y = marker
                .node
                .map_or(grid.lanes.top as f32, |node| grid.y(node));
            scene
                .polygon(at(grid.x(marker.at), y), radius, &corners, Some(ink), None)
                .faded(item.alpha);
        }
        if (from..=to).contains(&sources.now) {
            let x = grid.x(sources.now);
            let bottom = top + self.strip_height() - 3.0;
            scene.line(
                at(x, grid.lanes.top as f32 - 4.0),
                at(x, bottom),
                Ink::Accent,
                1.75,
            );
        }
        if sketch.stride > 1 {
            let note = t!("one arrow for every {every} events", every = sketch.stride);
            scene.text(
                at(self.size.0 - 4.0, top + self.strip_height() - 8.0),
                note,
                SMALL,
                Ink::Muted,
                Align::End,
            );
        }
    }

    /// Writes the title, and as many of the statistics as fit.
    fn draw_title(self, scene: &mut Scene, top: f32, strip: &Strip) {
        const TITLE_SIZE: f32 = 12.0;
        let right = if self.is_wide() { TITLES } else { self.size.0 };
        let title = abridged(&strip.title, TITLE_SIZE, true, right - MARGIN).unwrap_or_default();
        let mut anchor = at(MARGIN, top + 11.0);
        let mut previous_width = width(&title, TITLE_SIZE, true);
        scene.bold(
            anchor.offset(previous_width / 2.0, 0.0),
            title,
            TITLE_SIZE,
            Ink::Ink,
        );
        for text in &strip.figures {
            let next = if self.is_wide() {
                anchor.offset(0.0, 14.0)
            } else {
                anchor.offset(previous_width + 10.0, 0.0)
            };
            let text_width = width(text, SMALL, false);
            if next.x + text_width <= right && next.y + SMALL / 2.0 <= top + self.strip_height() {
                scene.text(next, text, SMALL, Ink::Muted, Align::Start);
                (anchor, previous_width) = (next, text_width);
            }
        }
    }
}

/// Draws a line for each node, with its name where there is room.
fn draw_lanes(scene: &mut Scene, sources: &Sources<'_>, grid: &Grid) {
    let present = sources.present;
    let mut next_free_y = f32::MIN;
    let stride = (3.0 / grid.lane_height()).ceil().max(1.0) as usize;
    let lanes = present.membership.lanes().step_by(stride);
    for actor in lanes.filter_map(|node| present.actors.get(node.index())) {
        lifeline(scene, sources, grid, actor);
        let y = grid.y(actor.id);
        let name = abridged(&present.short(actor), SMALL, false, NAMES);
        if let Some(name) = name.filter(|_| y >= next_free_y) {
            scene.text(
                at(grid.left() - 4.0, y),
                name,
                SMALL,
                Ink::Muted,
                Align::End,
            );
            next_free_y = y + SMALL;
        }
    }
}
