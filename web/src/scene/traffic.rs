//! Messages under way, and what became of those that were.

use super::lane::Lane;
use super::layout::Layout;
use super::ring_view::RingView;
use super::{Ink, Scene};
use crate::geometry::Point;
use crate::run::present::{Present, Spark};
use crate::scene::shapes::{COLOURS, colour, shape};
use crate::ui::Target;
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::trace::{DropReason, Transit};
use quorumscope_core::engine::world::InFlight;

fn lane(layout: &Layout, transit: &Transit) -> Option<Lane> {
    Lane::between(layout, transit.from, transit.to)
}

/// How far along its way a message is; what is held back, or not to move, stands still beside its like.
pub(super) fn progress(flight: &InFlight, view: &RingView<'_>) -> f32 {
    let apart = (flight.transit.message.0 % 5) as f32;
    if flight.lands == Time::NEVER {
        return 0.26 + 0.06 * apart;
    }
    if flight.waits {
        return 1.0;
    }
    if view.reduced_motion {
        return 0.34 + 0.08 * apart;
    }
    let whole = flight.lands.since(flight.transit.sent).0.max(1) as f32;
    let gone = view.now.since(flight.transit.sent).0 as f32;
    let most = flight.lost.map_or(1.0, place_of_loss);
    (gone / whole).min(most)
}

/// How far along its way a message is lost: beside its sender, on the link, or before its recipient.
fn place_of_loss(reason: DropReason) -> f32 {
    0.05 + 0.88 * reason.place()
}

/// Nobody knows of a message that has not come but its sender.
pub(super) fn shown(flight: &InFlight, view: &RingView<'_>) -> bool {
    view.knows(flight.transit.from)
}

/// What would be under way on the way not taken: hollow glyphs on faint, dashed ways.
pub(super) fn ghosts(scene: &mut Scene, present: &Present, layout: &Layout, view: &RingView<'_>) {
    for ghost in present.ghosts.iter().filter(|_| view.through.is_none()) {
        if let Some(lane) = lane(layout, &ghost.transit) {
            let (part, ink) = (progress(ghost, view), Ink::Kind(colour(ghost.transit.kind)));
            let trail = scene.path(lane.up_to(part), None, Some((ink, 1.25)));
            trail.dashed().faded(0.35);
            let outline = shape(ghost.transit.kind);
            let glyph = scene.polygon(lane.at(part), 8.0, &outline, None, Some((ink, 1.75)));
            glyph.dashed().faded(0.6);
        }
    }
}

/// The selected message where it is not under way now: its way, from end to end.
pub(super) fn elsewhere(
    scene: &mut Scene,
    present: &Present,
    layout: &Layout,
    view: &RingView<'_>,
) {
    let Some(transit) = view.focus.transit else {
        return;
    };
    let here = |flight: &InFlight| view.focus.is_copy(&flight.transit);
    if present.flights.iter().any(here) {
        return;
    }
    let Some(lane) = lane(layout, &transit) else {
        return;
    };
    scene
        .path(lane.up_to(1.0), None, Some((Ink::Accent, 2.0)))
        .dashed();
    scene.path(lane.head(), None, Some((Ink::Accent, 2.5)));
    let spot = lane.at(resting(view, &transit));
    let what = Target::Message(transit.message, transit.to);
    scene.spot(spot, 12.0, what);
    let ink = Ink::Kind(colour(transit.kind));
    let outline = shape(transit.kind);
    scene.polygon(spot, 8.5, &outline, Some(Ink::Paper), Some((ink, 2.0)));
}

/// Where a message rests that is not under way: at its sender before it leaves, at its recipient once it came.
fn resting(view: &RingView<'_>, transit: &Transit) -> f32 {
    match view.focus.came {
        _ if transit.sent > view.now => 0.08,
        Some((_, at)) if at > transit.sent => 0.92,
        _ => 0.2,
    }
}

/// Nobody follows a thousand glyphs: each is a dot, and its colour tells its kind.
pub(super) fn density(scene: &mut Scene, present: &Present, layout: &Layout, view: &RingView<'_>) {
    let mut dots: [Vec<Point>; COLOURS] = Default::default();
    for flight in &present.flights {
        if let Some(lane) = lane(layout, &flight.transit).filter(|_| shown(flight, view)) {
            let hue = colour(flight.transit.kind);
            dots[usize::from(hue)].push(lane.at(progress(flight, view)));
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
}

/// What happened a moment ago: a cross where a message was lost, and an outline where a property
/// was violated. A card shows what it executed by itself; a dot has a ring for that.
pub(super) fn flashes(scene: &mut Scene, present: &Present, layout: &Layout, view: &RingView<'_>) {
    let observer = view.through.is_none();
    for flash in &present.flashes {
        let age = view.age(flash.at);
        let fade = 1.0 - age;
        match flash.what {
            _ if fade <= 0.0 => {}
            Spark::Lost(transit, reason) if observer && !present.is_dense() => {
                let place = picked_out(present, flash.at, &transit);
                let place = place.unwrap_or_else(|| place_of_loss(reason));
                lost(scene, layout, &transit, place, fade);
            }
            Spark::Decided(node) if view.knows(node) && layout.cards.is_empty() => {
                let place = layout.nodes[node.index()];
                let radius = place.radius + 3.0 + if view.reduced_motion { 0.0 } else { 6.0 * age };
                (scene.disc(place.at, radius, None, Some((Ink::Good, 2.0)))).faded(fade);
            }
            Spark::Broken(node) if observer => {
                let place = layout.nodes[node.index()];
                let corner = place.card.map_or(f32::MAX, |_| 12.0);
                let outline = Some((Ink::Bad, 4.0));
                (scene.rounded(place.bounds().grown(6.0), corner, None, outline)).faded(fade);
            }
            _ => {}
        }
    }
}

/// How far a message was that somebody has just picked out by hand: without that it would be under way still.
fn picked_out(present: &Present, at: Time, transit: &Transit) -> Option<f32> {
    let same = |ghost: &&InFlight| {
        (ghost.transit.message, ghost.transit.to) == (transit.message, transit.to)
    };
    let ghost = present.ghosts.iter().find(same)?;
    let whole = ghost.lands.since(transit.sent).0.max(1) as f32;
    Some((at.since(transit.sent).0 as f32 / whole).clamp(0.0, 1.0))
}

fn lost(scene: &mut Scene, layout: &Layout, transit: &Transit, place: f32, fade: f32) {
    let Some(lane) = lane(layout, transit) else {
        return;
    };
    let ink = Ink::Kind(colour(transit.kind));
    scene
        .path(lane.up_to(place), None, Some((ink, 1.5)))
        .dashed()
        .faded(fade * 0.6);
    let spot = lane.at(place);
    for (x, y) in [(5.0, 5.0), (5.0, -5.0)] {
        scene
            .line(spot.plus(-x, -y), spot.plus(x, y), Ink::Bad, 2.5)
            .faded(fade);
    }
}
