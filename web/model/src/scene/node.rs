//! Draws a node as a dot, with its role, faults and vote progress, when cards do not fit.
//!
//! Each state has its own shape: a double ring and crown for a leader, spikes and inverted colours
//! for a Byzantine node, a cross for a crash, dashes for silence, and badges for transient states.

use super::layout::{Layout, NAME_RADIUS, NodePlace};
use super::measure::{SMALL, abridged, short_name, width};
use super::stage_view::StageView;
use super::{Align, Ink, Scene, Seg};
use crate::geometry::Point;
use crate::run::conflict::{Look, Part, Told};
use crate::run::present::{Actor, Present};
use crate::scene::shapes::{colour, polygon, star};
use crate::ui::Target;
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::model::protocol::Votes;
use std::f32::consts::TAU;

/// Larger quorums are drawn as a continuous arc.
const MAX_SEGMENTS: u32 = 24;
/// Shorter segments, in pixels, are also merged, because their gaps would be invisible.
const MIN_SEGMENT_LENGTH: f32 = 7.0;

/// A node's status relative to its peers.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct PeerStatus<'a> {
    /// How many nodes suspect it.
    pub(super) suspicions: u32,
    /// Whether the viewpoint node considers it the leader.
    pub(super) leads: bool,
    /// Whether it is far behind the others.
    pub(super) lags: bool,
    /// Its part in a conflict of values.
    pub(super) part: Option<&'a Part>,
}

pub(super) fn draw(
    scene: &mut Scene,
    present: &Present,
    actor: &Actor,
    layout: &Layout,
    view: &StageView<'_>,
    peers: PeerStatus<'_>,
) {
    let place = layout.nodes[actor.id.index()];
    halo(scene, actor, place, view);
    match (actor.client, view.knows(actor.id)) {
        (true, _) => client(scene, present, actor, place, view),
        (false, true) => server(scene, present, actor, place, view, peers),
        (false, false) => remote_node(scene, present, actor, place, peers.leads),
    }
    scene.hit_disc(place.at, place.radius.max(12.0), Target::Node(actor.id));
}

/// Highlights a selected node, or more faintly an endpoint of the selection.
fn halo(scene: &mut Scene, actor: &Actor, place: NodePlace, view: &StageView<'_>) {
    if view.focus.node == Some(actor.id) {
        let ring = Some((Ink::Accent, 2.0));
        scene
            .disc(place.at, place.radius + 14.0, Some(Ink::Wash), ring)
            .faded(0.9);
    } else if view.focus.has_endpoint(actor.id) {
        let ring = Some((Ink::Accent, 1.5));
        scene
            .disc(place.at, place.radius + 13.0, None, ring)
            .dashed();
    }
}

/// A peer as the viewpoint node sees it: its name, and a crown if it is the presumed leader.
fn remote_node(scene: &mut Scene, present: &Present, actor: &Actor, place: NodePlace, leads: bool) {
    let line = if place.radius > NAME_RADIUS { 1.5 } else { 1.0 };
    scene.disc(
        place.at,
        place.radius,
        Some(Ink::Paper),
        Some((Ink::Edge, line)),
    );
    if leads {
        crown(scene, place.at.offset(0.0, -place.radius - 15.0), 1.0);
    }
    name(scene, present, actor, place, Ink::Muted);
}

/// Draws the node's name, or just its number, if it fits inside the dot.
fn name(scene: &mut Scene, present: &Present, actor: &Actor, place: NodePlace, ink: Ink) {
    let size = (place.radius * 0.56).clamp(SMALL, 14.0);
    let room = place.radius * 2.0 - 2.0;
    let if_fits = |name: String| (width(&name, size, true) <= room).then_some((name, size));
    let given = || Some((shortened(present, actor, room)?, SMALL));
    let name = if_fits(present.short(actor)).or_else(given);
    let name = name.or_else(|| if_fits(actor.id.to_string()));
    if let Some((name, size)) = name.filter(|_| place.radius > NAME_RADIUS) {
        scene.bold(place.at, name, size, ink);
    }
}

/// A custom name abbreviated to fit a dot, or its first two letters if they are unique.
fn shortened(present: &Present, actor: &Actor, room: f32) -> Option<String> {
    let name = present.membership.given_name(actor.id)?;
    abridged(name, (SMALL, true), room).or_else(|| {
        let start: String = name.chars().take(2).collect();
        let all = present.membership.given_names();
        let matching = all.filter(|(_, other)| other.starts_with(start.as_str()));
        (matching.count() == 1).then_some(start)
    })
}

fn client(
    scene: &mut Scene,
    present: &Present,
    actor: &Actor,
    place: NodePlace,
    view: &StageView<'_>,
) {
    let waiting = view.knows(actor.id) && actor.requests as u64 > actor.summary.done;
    let edge = if waiting { Ink::Accent } else { Ink::Edge };
    let corner = place.radius * 0.35;
    let (fill, ink) = match actor.status.honest || view.viewpoint.is_some() {
        true => (Ink::Client, Ink::Ink),
        false => (Ink::Traitor, Ink::OnTraitor),
    };
    scene.rounded_rect(place.bounds(), corner, Some(fill), Some((edge, 2.0)));
    name(scene, present, actor, place, ink);
}

fn server(
    scene: &mut Scene,
    present: &Present,
    actor: &Actor,
    place: NodePlace,
    view: &StageView<'_>,
    PeerStatus {
        suspicions,
        lags,
        part,
        ..
    }: PeerStatus<'_>,
) {
    let (middle, r) = (place.at, place.radius);
    let condition = actor.status;
    // Byzantine nodes are unmarked in a node's local view.
    let byzantine = !condition.honest && view.viewpoint.is_none();
    let line = if r > NAME_RADIUS { 2.0 } else { 1.0 };
    if !condition.up {
        scene
            .disc(middle, r, Some(Ink::Paper), Some((Ink::Muted, line)))
            .dashed();
        cross(scene, present, actor, place);
        return;
    }
    let mut ink = Ink::Ink;
    if byzantine {
        let spikes = star(if r > NAME_RADIUS { 18 } else { 8 }, 1.22, 0.98);
        scene.polygon(middle, r, &spikes, Some(Ink::Traitor), None);
        ink = Ink::OnTraitor;
    } else if let Some(look) = part.and_then(|it| it.holds) {
        let (bounds, edge) = (place.bounds().inflate(-r * 0.1), Some((Ink::Paper, 1.0)));
        scene.rounded_rect(bounds, look.corner(bounds.h), Some(look.ink()), edge);
        ink = Ink::OnKind(look.hue().0);
    } else {
        // Among many nodes, colour marks a lagging one.
        let edge = if lags { Ink::Warn } else { Ink::Edge };
        let fill = if lags && r <= NAME_RADIUS {
            Ink::Warn
        } else if actor.summary.work.0 > 0 && r <= NAME_RADIUS {
            Ink::Kind(0)
        } else {
            Ink::Node
        };
        let outline = scene.disc(middle, r, Some(fill), Some((edge, line)));
        if condition.silent {
            outline.dashed();
        }
    }
    if actor.summary.leads {
        leader(scene, place, ink);
    }
    match part.filter(|it| byzantine && !it.tells.is_empty()) {
        Some(part) => told(scene, &part.tells, place),
        None => votes(scene, present, actor, place, part.and_then(|it| it.counts)),
    }
    if actor.summary.work.0 > 0 && actor.summary.waiting > 0 {
        queue(scene, actor.summary.waiting, place);
    }
    if r > NAME_RADIUS {
        timeout_arc(scene, present.now, condition.waits, place);
        name(scene, present, actor, place, ink);
        // The divided arc already shows that it equivocates.
        let is_divided = part.is_some_and(|it| it.tells.len() > 1);
        badges(scene, actor, place, suspicions, byzantine && !is_divided);
    }
}

/// The queue of a busy node, as a bar above it.
fn queue(scene: &mut Scene, length: u32, place: NodePlace) {
    let foot = place.at.offset(0.0, -place.radius - 4.0);
    let top = foot.offset(0.0, -3.0 * length.min(20) as f32);
    scene.line(foot, top, Ink::Warn, place.radius.min(6.0));
}

/// The time left until its timeout, as a shrinking arc.
fn timeout_arc(scene: &mut Scene, now: Time, timer: Option<(Time, Time)>, place: NodePlace) {
    let Some((since, due)) = timer.filter(|(since, due)| due > since) else {
        return;
    };
    let left = due.since(now).0 as f32 / due.since(since).0 as f32;
    let ink = if left < 0.25 { Ink::Warn } else { Ink::Edge };
    let start = -TAU / 4.0;
    let arc = Seg::Arc(place.at, place.radius - 4.0, start, start + TAU * left);
    scene.path(vec![arc], None, Some((ink, 2.5))).faded(0.8);
}

fn cross(scene: &mut Scene, present: &Present, actor: &Actor, place: NodePlace) {
    let (middle, d) = (place.at, place.radius * 0.5);
    let width = (place.radius * 0.12).max(1.2);
    scene.line(
        middle.offset(-d, -d),
        middle.offset(d, d),
        Ink::Muted,
        width,
    );
    scene.line(
        middle.offset(-d, d),
        middle.offset(d, -d),
        Ink::Muted,
        width,
    );
    if place.radius > NAME_RADIUS {
        let name = middle.offset(0.0, -place.radius - 9.0);
        scene.text(
            name,
            short_name(&present.short(actor)),
            12.0,
            Ink::Muted,
            Align::Middle,
        );
    }
}

/// Marks a leader with an inner ring and a crown.
fn leader(scene: &mut Scene, place: NodePlace, ink: Ink) {
    let (middle, r) = (place.at, place.radius);
    scene.disc(middle, r - 3.0_f32.min(r * 0.3), None, Some((ink, 1.25)));
    crown(scene, middle.offset(0.0, -r - 15.0), 1.0);
}

/// Draws the leader's crown.
pub(super) fn crown(scene: &mut Scene, top: Point, scale: f32) {
    scene.sign(top, super::signs::Symbol::Crown);
    let points = [
        (-9.0, 5.0),
        (-10.0, -6.0),
        (-4.5, -1.5),
        (0.0, -9.0),
        (4.5, -1.5),
        (10.0, -6.0),
        (9.0, 5.0),
    ];
    scene.polygon(
        top,
        scale,
        &points,
        Some(Ink::Kind(1)),
        Some((Ink::Ink, 1.25 * scale.sqrt())),
    );
}

/// The radius and the width of the arc around a dot.
fn arc_size(place: NodePlace) -> (f32, f32) {
    match place.radius > NAME_RADIUS {
        true => (place.radius + 6.5, 4.0),
        false => (place.radius + 3.0, 2.0),
    }
}

/// Divides the arc around a Byzantine node among the values that it has sent.
fn told(scene: &mut Scene, all: &[Told], place: NodePlace) {
    let ((radius, width), angle) = (arc_size(place), TAU / all.len() as f32);
    for (index, told) in all.iter().enumerate().filter(|_| place.radius >= 3.5) {
        let from = TAU / 4.0 + angle * index as f32;
        let arc = Seg::Arc(place.at, radius, from + 0.15, from + angle - 0.15);
        scene.path(vec![arc], None, Some((told.look.ink(), width)));
    }
}

/// Draws progress towards a quorum as an arc in the colour of the votes' value or message kind.
fn votes(
    scene: &mut Scene,
    present: &Present,
    actor: &Actor,
    place: NodePlace,
    look: Option<Look>,
) {
    let votes = present.votes(&actor.summary);
    let Some((kind, Votes { held, needed, .. })) = votes.filter(|_| place.radius >= 3.5) else {
        return;
    };
    let (radius, width) = arc_size(place);
    let ink = look.map_or(Ink::Kind(colour(present.spec.kind_hue(kind).0)), Look::ink);
    segments(scene, (place.at, radius), (held, needed), (ink, width));
}

/// Draws a ring of `needed` segments, of which `held` are filled.
pub(super) fn segments(
    scene: &mut Scene,
    (middle, radius): (Point, f32),
    (held, needed): (u32, u32),
    (ink, width): (Ink, f32),
) {
    let (held, needed) = (held.min(needed), needed.max(1));
    let start = -TAU / 4.0;
    if needed > MAX_SEGMENTS || TAU * radius < MIN_SEGMENT_LENGTH * needed as f32 {
        let end = start + TAU * held as f32 / needed as f32;
        for (from, to, ink) in [(end, start + TAU, Ink::Line), (start, end, ink)] {
            if from < to {
                scene.path(
                    vec![Seg::Arc(middle, radius, from, to)],
                    None,
                    Some((ink, width)),
                );
            }
        }
        return;
    }
    let angle = TAU / needed as f32;
    let gap = if needed == 1 {
        0.0
    } else {
        ((width + 1.5) / radius).min(angle * 0.6)
    };
    for vote in 0..needed {
        let from = start + angle * vote as f32 + gap / 2.0;
        let ink = if vote < held { ink } else { Ink::Line };
        scene.path(
            vec![Seg::Arc(middle, radius, from, from + angle - gap)],
            None,
            Some((ink, width)),
        );
    }
}

/// Badges for transient states: silent, stale, behind, slow, equivocating, suspecting, suspected.
fn badges(scene: &mut Scene, actor: &Actor, place: NodePlace, suspicions: u32, shows_faces: bool) {
    let condition = actor.status;
    let symbols = [
        (condition.silent, "–", Ink::Warn),
        (condition.stale, "↺", Ink::Warn),
        (actor.summary.behind, "«", Ink::Warn),
        (condition.slow > 0, "…", Ink::Warn),
        (condition.faces > 1 && shows_faces, "2", Ink::Bad),
        (actor.summary.suspects.is_some(), "→", Ink::Accent),
    ];
    let mut shift = 0.0;
    for (_, symbol, ink) in symbols.into_iter().filter(|(on, _, _)| *on) {
        let centre = place
            .at
            .offset(place.radius * 0.95 - shift, place.radius * 0.95);
        badge(scene, centre, symbol, ink);
        shift += 20.0;
    }
    suspicion_badge(scene, place, suspicions);
}

fn badge(scene: &mut Scene, centre: Point, symbol: &str, ink: Ink) {
    let round = polygon(16, 0.0, 1.0);
    scene.polygon(centre, 9.0, &round, Some(Ink::Raised), Some((ink, 1.75)));
    scene.bold(centre, symbol, 12.0, ink);
}

/// Draws a badge with the number of nodes that suspect it. It is amber, as they may be wrong.
fn suspicion_badge(scene: &mut Scene, place: NodePlace, suspicions: u32) {
    if suspicions == 0 {
        return;
    }
    let centre = place.at.offset(-place.radius * 0.9, -place.radius * 0.9);
    let text = format!("?{suspicions}");
    let half = 4.0 + 4.0 * text.len() as f32;
    let (w, h) = (half, 9.0);
    let corners = [(-w, -h), (w, -h), (w, h), (-w, h)];
    scene.polygon(
        centre,
        1.0,
        &corners,
        Some(Ink::Raised),
        Some((Ink::Warn, 1.75)),
    );
    scene.bold(centre, text, 12.0, Ink::Warn);
}
