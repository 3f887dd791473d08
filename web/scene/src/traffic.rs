//! Decides how far along its lane each message in flight is drawn, and draws the traces of messages
//! that are not in flight.
//!
//! A message's position mostly follows simulated time, with exceptions that keep the picture
//! readable. A blocked message stops at the line of a partition, held messages wait at staggered
//! places, and a resting picture shows its messages in mid-flight. The traces are the *ghosts* (the
//! messages of the comparison run), the path of the selected message, and the crosses where
//! messages were lost.

pub(super) mod crowd;
#[cfg(test)]
mod tests;

use super::lane::Lane;
use super::layout::Layout;
use super::signs::Symbol;
use super::stage_view::StageView;
use super::{Ink, Scene, conflict};
use crate::geometry::Rect;
use crate::shapes::{colour, shape, style};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::trace::{DropReason, Transit};
use quorumscope_engine::world::InFlight;
use quorumscope_session::present::{FlashKind, Present};
use quorumscope_session::target::Target;

/// With more lost messages or ghosts than this, their marks are small.
const MAX_LARGE: usize = 16;

fn lane(layout: &Layout, transit: &Transit) -> Option<Lane> {
    Lane::between(layout, transit.from, transit.to)
}

/// Returns the colour of the message in flight with this index.
pub(super) fn flight_hue(present: &Present, index: usize) -> u8 {
    let board_hue = present.board.hues.get(index);
    board_hue.map_or_else(
        || style(present.spec, present.flights[index].transit.kind).0,
        |hue| colour(hue.0),
    )
}

/// Returns the fraction of its lane at which a message is drawn. Held messages, and all messages
/// under reduced motion, get fixed, staggered positions.
pub(super) fn progress(
    flight: &InFlight,
    lane: &Lane,
    present: &Present,
    layout: &Layout,
    view: &StageView<'_>,
) -> f32 {
    let is_blocked = flight.lost == Some(DropReason::Partition) || flight.arrives_at == Time::NEVER;
    let wall = is_blocked
        .then(|| wall(lane, present, layout, view))
        .flatten();
    let fraction = wall.map_or_else(
        || unblocked_progress(flight, flight.lost.map_or(1.0, drop_progress), view),
        |wall| unblocked_progress(flight, wall, view).min(wall),
    );
    // Push a covered message ahead in mid-flight, without changing where it starts and ends.
    if is_covered(flight, present) {
        fraction + 1.4 * fraction * (1.0 - fraction) * (1.0 - fraction)
    } else {
        fraction
    }
}

/// Returns whether a traitor has sent a later message on the same lane with the same times, as when
/// it votes twice. This message then runs ahead, so that both are visible.
fn is_covered(flight: &InFlight, present: &Present) -> bool {
    let course = |message: &InFlight| {
        (
            message.transit.from,
            message.transit.to,
            message.transit.sent,
            message.arrives_at,
        )
    };
    let sender = present.actors.get(flight.transit.from.index());
    sender.is_some_and(|actor| !actor.status.honest)
        && flight.lost.is_none()
        && !present.is_dense()
        && simultaneous(flight, present).iter().any(|other| {
            course(other) == course(flight) && other.transit.message.0 > flight.transit.message.0
        })
}

/// Returns the messages that arrive at the same time as `flight`. This relies on the flights being
/// sorted by arrival, which holds unless traffic is dense.
fn simultaneous<'a>(flight: &InFlight, present: &'a Present) -> &'a [InFlight] {
    let later = &present.flights[present
        .flights
        .partition_point(|other| other.arrives_at < flight.arrives_at)..];
    &later[..later.partition_point(|other| other.arrives_at == flight.arrives_at)]
}

/// Returns the fraction of a lane at which a message stops before the line of a partition, if the
/// lane meets that line.
fn wall(lane: &Lane, present: &Present, layout: &Layout, view: &StageView<'_>) -> Option<f32> {
    let painter = conflict::painter().filter(|_| view.viewpoint.is_none())?;
    painter.wall(lane, present, layout)
}

/// Returns the fraction of its lane that a message has covered, ignoring the line of a partition. A
/// moving message goes no further than `max_progress`.
fn unblocked_progress(flight: &InFlight, max_progress: f32, view: &StageView<'_>) -> f32 {
    // The message's ID picks one of five offsets, so that messages that stand still rarely
    // coincide.
    let stagger = (flight.transit.message.0 % 5) as f32;
    if flight.arrives_at == Time::NEVER {
        // A message that waits for a paused node has arrived, and stands at the end. A message that
        // a partition holds stands part of the way.
        return if flight.waits {
            max_progress.min(1.0) - 0.04 * stagger
        } else {
            0.26 + 0.06 * stagger
        };
    }
    if flight.waits {
        return 1.0;
    }
    if view.reduced_motion && !view.is_resting {
        return 0.2 + 0.05 * stagger;
    }
    let duration = flight.arrives_at.since(flight.transit.sent).0.max(1) as f32;
    let elapsed = view.now.since(flight.transit.sent).0 as f32;
    let time = if view.is_resting {
        // In a resting picture, keep the messages clear of both ends, but still in their order.
        0.5 + 0.35 * elapsed / duration
    } else {
        elapsed / duration
    };
    travelled(time).min(max_progress)
}

/// Returns the fraction of its path that a message covers in this fraction of its time.
///
/// A message starts slowly. Playback waits at half time, and messages would then all be in the
/// middles of their lanes, where the lanes cross.
fn travelled(time: f32) -> f32 {
    time * (0.36 + 0.64 * time)
}

/// Returns the fraction of its path at which a message is dropped: near the sender, on the link, or
/// near the recipient.
fn drop_progress(reason: DropReason) -> f32 {
    0.05 + 0.88 * reason.place()
}

/// Returns whether a message may be shown. From one node's viewpoint, only that node's outgoing
/// messages are visible.
pub(super) fn is_visible(flight: &InFlight, view: &StageView<'_>) -> bool {
    view.knows(flight.transit.from)
}

/// Draws the comparison run's messages as hollow glyphs on dashed paths.
pub(super) fn ghosts(scene: &mut Scene, present: &Present, layout: &Layout, view: &StageView<'_>) {
    for ghost in present.ghosts.iter().filter(|_| view.viewpoint.is_none()) {
        if let Some(lane) = lane(layout, &ghost.transit) {
            let (hue, outline) = style(present.spec, ghost.transit.kind);
            let fraction = progress(ghost, &lane, present, layout, view);
            let ink = Ink::Kind(hue);
            if present.ghosts.len() > MAX_LARGE {
                scene
                    .disc(lane.at(fraction), 2.5, None, Some((ink, 1.0)))
                    .faded(0.5);
                continue;
            }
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
    let ink = Ink::Kind(hue);
    let outline = shape(outline);
    scene.polygon(centre, 8.5, &outline, Some(Ink::Paper), Some((ink, 2.0)));
}

/// Returns the position of a message that is not in flight: at its sender before it is sent, and at
/// its recipient after delivery.
fn resting_progress(view: &StageView<'_>, transit: &Transit) -> f32 {
    match view.focus.arrival {
        _ if transit.sent > view.now => 0.08,
        Some((_, at)) if at > transit.sent => 0.92,
        _ => 0.2,
    }
}

/// Draws a fading cross wherever a message was recently lost, and adds the crosses to `taken`.
pub(super) fn flashes(
    scene: &mut Scene,
    present: &Present,
    layout: &Layout,
    view: &StageView<'_>,
    taken: &mut Vec<Rect>,
) {
    if view.viewpoint.is_some() || present.is_dense() {
        return;
    }
    let losses = present.flashes.iter().filter_map(|flash| match flash.kind {
        FlashKind::Lost(transit, reason) if view.age(flash.at) < 1.0 => {
            Some((flash.at, transit, reason))
        }
        _ => None,
    });
    let is_large = losses.clone().count() <= MAX_LARGE;
    for (at, transit, reason) in losses {
        let Some(lane) = lane(layout, &transit) else {
            continue;
        };
        let opacity = if view.is_faint(&transit, false) {
            0.35
        } else {
            1.0
        };
        let fade = opacity * (1.0 - view.age(at));
        let radius = if is_large { 5.0 } else { 2.5 };
        // The cross stands at the line of a partition, or else where the user dropped the message,
        // or else at the usual place for the reason.
        let place = manual_drop_progress(present, at, &transit);
        let wall = (reason == DropReason::Partition).then(|| wall(&lane, present, layout, view));
        let usual = || lane.inset(place.unwrap_or_else(|| drop_progress(reason)), radius);
        let place = wall.flatten().unwrap_or_else(usual);
        if is_large {
            let ink = Ink::Kind(style(present.spec, transit.kind).0);
            let trail = scene.path(lane.up_to(place), None, Some((ink, 1.5)));
            trail.dashed().faded(fade * 0.6);
        }
        let centre = lane.at(place);
        scene.sign(centre, Symbol::Loss);
        taken.push(Rect::from_center(centre, (2.0 * radius, 2.0 * radius)));
        for y in [radius, -radius] {
            let line = scene.line(
                centre.offset(-radius, -y),
                centre.offset(radius, y),
                Ink::Bad,
                radius / 2.0,
            );
            line.faded(fade);
        }
    }
}

/// Returns how far a message had come when the user dropped it. Its planned arrival is taken from
/// the comparison run.
fn manual_drop_progress(present: &Present, at: Time, transit: &Transit) -> Option<f32> {
    let same = |ghost: &&InFlight| {
        (ghost.transit.message, ghost.transit.to) == (transit.message, transit.to)
    };
    let ghost = present.ghosts.iter().find(same)?;
    let duration = ghost.arrives_at.since(transit.sent).0.max(1) as f32;
    Some(travelled(at.since(transit.sent).0 as f32 / duration).min(1.0))
}
