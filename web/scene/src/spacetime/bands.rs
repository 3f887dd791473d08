//! Draws the tinted bands behind the space-time diagram, which show the phases of the protocol.
//!
//! Each band has a coloured bar and a label in the header. If the system declares no phases, a band
//! covers one kind of message, from its first send to its last delivery.

use super::super::{Align, Ink, Mark, Scene, Seg};
use super::sketch::Sketch;
use super::{FOOTER, HEADER};
use crate::geometry::{Rect, at};
use crate::measure::{bounds, width};
use crate::shapes::{self, style};
use quorumscope_engine::base::sorted::insertion_sort_by_key;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::registry;
use quorumscope_engine::t;

/// With more visible phases than this, none is drawn, because they could not be told apart.
const MAX_BANDS: usize = 90;

/// The room for the swatch before a label. The swatch has the colour of the label's bar.
const SWATCH: f32 = 9.0;
const BAR_HEIGHT: f32 = 3.0;

/// A phase's name, x coordinate, colour and shape.
pub(super) struct PhaseLabel {
    text: &'static str,
    left: f32,
    ink: Ink,
    shape: u8,
}

/// Identifies a phase: message kind, sequence number and view.
type PhaseKey = (u8, u64, u32);
/// A band: its key, its start, its end and its title.
type PhaseBand = (PhaseKey, Time, Time, &'static str);

/// Draws the bands and their bars. Returns the labels, which the caller draws last.
pub(super) fn draw(scene: &mut Scene, sketch: &Sketch<'_>) -> Vec<PhaseLabel> {
    let mut labels: Vec<PhaseLabel> = Vec::new();
    let mut label_end = sketch.grid.left();
    let mut row_ends = [0.0_f32; 3];
    let bands = bands(sketch);
    // Systems whose events are scripted one by one, such as logical clocks, have no protocol
    // phases.
    if bands.len() > MAX_BANDS || sketch.sources.scenario.spec.uses.events {
        return labels;
    }
    for ((kind, ..), from, to, title) in bands {
        let left = sketch.grid.x(from).max(sketch.grid.left());
        // A gap separates consecutive phases.
        let right = (sketch.grid.x(to) - 2.0).min(sketch.grid.size.0);
        if right - left < 2.0 {
            continue;
        }
        let (hue, shape) = style(sketch.sources.present.spec, kind);
        let ink = Ink::Kind(hue);
        let top = HEADER;
        let bottom = sketch.grid.size.1 - FOOTER;
        // Phases may overlap, so their bars are stacked in up to three rows.
        let free = row_ends.iter().position(|end| *end <= left);
        let row = free.unwrap_or(0);
        // A band without a free row gets no tint. The tints of many concurrent requests would add
        // up, and hide the arrows.
        if free.is_some() {
            rect(scene, left, top, right, bottom, ink, 0.07);
            row_ends[row] = right;
        }
        let bar_top = top - BAR_HEIGHT * (row + 1) as f32;
        rect(scene, left, bar_top, right, bar_top + BAR_HEIGHT, ink, 0.95);
        let text = t(title);
        // Each title is written once. Its label may move right to clear the previous one, but must
        // stay on its bar.
        let free = left.max(label_end);
        let end = free + SWATCH + width(text, 11.0, false);
        let is_on_bar = free == left || free + 2.0 * SWATCH <= right;
        if is_on_bar && end <= sketch.grid.size.0 && labels.iter().all(|name| name.text != text) {
            label_end = end + 6.0;
            labels.push(PhaseLabel {
                text,
                left: free,
                ink,
                shape,
            });
        }
    }
    labels
}

/// Draws the phase labels, except those that would overlap an area in `taken`.
pub(super) fn draw_labels(scene: &mut Scene, names: &[PhaseLabel], taken: &[Rect]) {
    for &PhaseLabel {
        text,
        left,
        ink,
        shape,
    } in names
    {
        let anchor = at(left + SWATCH, HEADER - 16.0);
        let area = bounds(anchor, text, 11.0, false, Align::Start);
        if !taken
            .iter()
            .any(|other| other.intersects(area.inflate(1.0)))
        {
            scene.polygon(
                at(left + 3.0, anchor.y),
                3.75,
                &shapes::shape(shape),
                Some(ink),
                None,
            );
            scene.text(anchor, text, 11.0, Ink::Muted, Align::Start);
        }
    }
}

/// Returns the bands in the window, in the order of their starts. They come from the system's
/// phases if it has any and the viewer may see them, and otherwise from the arrows.
pub(super) fn bands(sketch: &Sketch<'_>) -> Vec<PhaseBand> {
    let sources = &sketch.sources;
    let mut bands = Vec::<PhaseBand>::new();
    let phase_index = &sources.marks.phases;
    let present = sources.present;
    if sources.shows_faults() && !phase_index.stretches.is_empty() {
        let phases = registry::system(present.spec.name).phases();
        let begun = &phase_index.stretches[..phase_index.begun(present.position())];
        let first_visible = begun
            .partition_point(|begun| sketch.grid.x(begun.to.min(sources.now)) < sketch.grid.left());
        let visible = begun[first_visible..]
            .iter()
            .take_while(|begun| sketch.grid.x(begun.from) < sketch.grid.size.0);
        for stretch in visible {
            let title = phases[stretch.phase].title;
            let to = stretch.to.min(sources.now);
            // A stretch that continues the previous band under the same title extends that band.
            match bands
                .last_mut()
                .filter(|previous| (previous.2, previous.3) == (stretch.from, title))
            {
                Some(previous) => previous.2 = to,
                None => bands.push(((stretch.kind, 0, 0), stretch.from, to, title)),
            }
        }
        return bands;
    }
    // Otherwise a band spans the past messages that share a kind, a sequence number and a view.
    let happened = |arrow: &&super::sketch::Arrow| {
        arrow.alpha == 1.0 && !arrow.is_ghost && arrow.arrival != Time::NEVER
    };
    for arrow in sketch.arrows.iter().filter(happened) {
        let label = arrow.transit.label;
        let key = (arrow.transit.kind, label.sequence, label.view);
        let from = arrow.transit.sent;
        let to = arrow.arrival.min(sketch.sources.now);
        match bands.iter_mut().rev().find(|band| band.0 == key) {
            Some(band) => (band.1, band.2) = (band.1.min(from), band.2.max(to)),
            None => bands.push((
                key,
                from,
                to,
                present
                    .kinds
                    .get(usize::from(key.0))
                    .map_or("", |kind| kind.title),
            )),
        }
    }
    insertion_sort_by_key(&mut bands, |band| band.1);
    bands
}

/// Fills a rectangle, given by its four edges, with a tint.
pub(super) fn rect(
    scene: &mut Scene,
    left: f32,
    top: f32,
    right: f32,
    bottom: f32,
    ink: Ink,
    alpha: f32,
) {
    scene.marks.push(Mark::Path {
        segs: vec![
            Seg::Move(at(left, top)),
            Seg::Line(at(right, top)),
            Seg::Line(at(right, bottom)),
            Seg::Line(at(left, bottom)),
            Seg::Close,
        ],
        fill: Some(ink),
        stroke: None,
        dash: false,
        alpha,
    });
}
