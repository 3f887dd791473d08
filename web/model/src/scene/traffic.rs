//! Draws in-flight messages, losses and other recent events.

use super::lane::Lane;
use super::layout::Layout;
use super::signs::Symbol;
use super::stage_view::StageView;
use super::{Ink, Scene, conflict};
use crate::geometry::{Point, Rect};
use crate::run::conflict::Look;
use crate::run::present::{FlashKind, Present};
use crate::scene::shapes::{COLOURS, colour, shape, style};
use crate::ui::Target;
use quorumscope_core::engine::base::rng::mix;
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::trace::{DropReason, Transit};
use quorumscope_core::engine::world::InFlight;

/// About how many conflicting messages are glyphs in dense traffic.
const GLYPHS: usize = 160;

fn lane(layout: &Layout, transit: &Transit) -> Option<Lane> {
    Lane::between(layout, transit.from, transit.to)
}

/// The colour of the message in flight with this index.
pub(super) fn flight_hue(present: &Present, index: usize) -> u8 {
    let own = present.board.hues.get(index);
    own.map_or_else(
        || style(present.spec, present.flights[index].transit.kind).0,
        |it| colour(it.0),
    )
}

/// A message's progress along its path. Held messages, and all under reduced motion, get fixed,
/// staggered positions.
pub(super) fn progress(flight: &InFlight, view: &StageView<'_>) -> f32 {
    let stagger = (flight.transit.message.0 % 5) as f32;
    if flight.lands == Time::NEVER {
        return 0.26 + 0.06 * stagger;
    }
    if flight.waits {
        return 1.0;
    }
    if view.reduced_motion {
        return 0.34 + 0.08 * stagger;
    }
    let duration = flight.lands.since(flight.transit.sent).0.max(1) as f32;
    let elapsed = view.now.since(flight.transit.sent).0 as f32;
    let max_progress = flight.lost.map_or(1.0, drop_progress);
    (elapsed / duration).min(max_progress)
}

/// The fraction of its path at which a message is dropped: near the sender, on the link, or near
/// the recipient.
fn drop_progress(reason: DropReason) -> f32 {
    0.05 + 0.88 * reason.place()
}

/// In a node's local view, only its own outgoing messages are visible.
pub(super) fn is_visible(flight: &InFlight, view: &StageView<'_>) -> bool {
    view.knows(flight.transit.from)
}

/// Draws the comparison run's messages as hollow glyphs on dashed paths.
pub(super) fn ghosts(scene: &mut Scene, present: &Present, layout: &Layout, view: &StageView<'_>) {
    for ghost in present.ghosts.iter().filter(|_| view.viewpoint.is_none()) {
        if let Some(lane) = lane(layout, &ghost.transit) {
            let (hue, outline) = style(present.spec, ghost.transit.kind);
            let (fraction, ink) = (progress(ghost, view), Ink::Kind(hue));
            let trail = scene.path(lane.up_to(fraction), None, Some((ink, 1.25)));
            trail.dashed().faded(0.35);
            let outline = shape(outline);
            let glyph = scene.polygon(lane.at(fraction), 8.0, &outline, None, Some((ink, 1.75)));
            glyph.dashed().faded(0.6);
        }
    }
}

/// Draws the full path of the selected message when it is not in flight.
pub(super) fn selected_path(
    scene: &mut Scene,
    present: &Present,
    layout: &Layout,
    view: &StageView<'_>,
) {
    let Some(transit) = view.focus.transit else {
        return;
    };
    let is_selected = |flight: &InFlight| view.focus.is_copy(&flight.transit);
    if present.flights.iter().any(is_selected) {
        return;
    }
    let Some(lane) = lane(layout, &transit) else {
        return;
    };
    scene
        .path(lane.up_to(1.0), None, Some((Ink::Accent, 2.0)))
        .dashed();
    scene.path(lane.head(), None, Some((Ink::Accent, 2.5)));
    let centre = lane.at(resting_progress(view, &transit));
    let target = Target::Message(transit.message, transit.to);
    scene.hit_disc(centre, 12.0, target);
    let (hue, outline) = style(present.spec, transit.kind);
    let (ink, outline) = (Ink::Kind(hue), shape(outline));
    scene.polygon(centre, 8.5, &outline, Some(Ink::Paper), Some((ink, 2.0)));
}

/// The position of a message not in flight: at its sender before sending, at its recipient after
/// delivery.
fn resting_progress(view: &StageView<'_>, transit: &Transit) -> f32 {
    match view.focus.arrival {
        _ if transit.sent > view.now => 0.08,
        Some((_, at)) if at > transit.sent => 0.92,
        _ => 0.2,
    }
}

/// Draws dense traffic as dots in the colours of the messages.
/// A dot is too small for a shape, so a sample of the conflicting messages are glyphs.
pub(super) fn density(scene: &mut Scene, present: &Present, layout: &Layout, view: &StageView<'_>) {
    let mut dots: [Vec<Point>; COLOURS] = Default::default();
    let looks = conflict::shown(present, view).map_or(&[][..], |it| &it.flights);
    let (mut glyphs, stride) = (
        Vec::new(),
        (looks.len() / GLYPHS).next_power_of_two() as u64,
    );
    for (index, flight) in present.flights.iter().enumerate() {
        if let Some(lane) = lane(layout, &flight.transit).filter(|_| is_visible(flight, view)) {
            let look = looks.get(index).copied().flatten();
            let hue = flight_hue(present, index);
            let (point, transit) = (lane.at(progress(flight, view)), flight.transit);
            let key = mix(transit.message.0 << 16 | u64::from(transit.to.0));
            match look.filter(|look| *look != Look::Other && key.is_multiple_of(stride)) {
                Some(look) => glyphs.push((point, look)),
                None => dots[usize::from(hue)].push(point),
            }
        }
    }
    let size = if present.flights.len() > 2_000 {
        2.0
    } else {
        3.5
    };
    for (hue, points) in dots.into_iter().enumerate() {
        scene.marks.push(super::Mark::Dots {
            points,
            size,
            ink: Ink::Kind(hue as u8),
        });
    }
    for (point, look) in glyphs {
        let (bounds, edge) = (
            Rect::from_center(point, (8.0, 8.0)),
            Some((Ink::Paper, 1.0)),
        );
        scene.rounded_rect(bounds, look.corner(bounds.h), Some(look.ink()), edge);
    }
}

/// Draws recent events: a cross for a dropped message, and a ring around a dot that
/// executed a request (cards show that themselves).
pub(super) fn flashes(scene: &mut Scene, present: &Present, layout: &Layout, view: &StageView<'_>) {
    let observer = view.viewpoint.is_none();
    for flash in &present.flashes {
        let age = view.age(flash.at);
        let fade = 1.0 - age;
        match flash.kind {
            _ if fade <= 0.0 => {}
            FlashKind::Lost(transit, reason) if observer && !present.is_dense() => {
                let place = manual_drop_progress(present, flash.at, &transit);
                let place = place.unwrap_or_else(|| drop_progress(reason));
                let ink = Ink::Kind(style(present.spec, transit.kind).0);
                draw_drop(scene, layout, (&transit, ink), place, fade);
            }
            FlashKind::Decided(node) if view.knows(node) && layout.cards.is_empty() => {
                let place = layout.nodes[node.index()];
                let radius = place.radius + 3.0 + if view.reduced_motion { 0.0 } else { 6.0 * age };
                (scene.disc(place.at, radius, None, Some((Ink::Good, 2.0)))).faded(fade);
            }
            _ => {}
        }
    }
}

/// The progress of a message when the user dropped it, taken from the comparison run.
fn manual_drop_progress(present: &Present, at: Time, transit: &Transit) -> Option<f32> {
    let same = |ghost: &&InFlight| {
        (ghost.transit.message, ghost.transit.to) == (transit.message, transit.to)
    };
    let ghost = present.ghosts.iter().find(same)?;
    let duration = ghost.lands.since(transit.sent).0.max(1) as f32;
    Some((at.since(transit.sent).0 as f32 / duration).clamp(0.0, 1.0))
}

fn draw_drop(
    scene: &mut Scene,
    layout: &Layout,
    (transit, ink): (&Transit, Ink),
    fraction: f32,
    fade: f32,
) {
    let Some(lane) = lane(layout, transit) else {
        return;
    };
    scene
        .path(lane.up_to(fraction), None, Some((ink, 1.5)))
        .dashed()
        .faded(fade * 0.6);
    let centre = lane.at(fraction);
    scene.sign(centre, Symbol::Loss);
    for (x, y) in [(5.0, 5.0), (5.0, -5.0)] {
        scene
            .line(centre.offset(-x, -y), centre.offset(x, y), Ink::Bad, 2.5)
            .faded(fade);
    }
}
