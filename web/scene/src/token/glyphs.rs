//! Draws the messages in flight, each as a glyph with a tail.
//!
//! The glyph has the shape of the message's kind and the colour of its value. A vote that its
//! recipient is waiting for leaves its lane at the last moment, and flies into the slot of the ring
//! that it will fill. The copies of a broadcast share one name.
//!
//! When there are too many messages to follow, they form a *crowd*. The messages to one chosen
//! server then stay glyphs, and all others become dots.

use super::{Token, is_free, label_of, sample, spread, token_hue};
use crate::geometry::{Point, Rect, at};
use crate::layout::Layout;
use crate::measure::{SMALL, width};
use crate::node::voter::{MIN_RINGED_RADIUS, followed_server, track_of};
use crate::ring::slot_count;
use crate::stage_view::StageView;
use crate::traffic::crowd::Crowd;
use crate::{Align, Ink, Mark, Scene, Seg, conflict};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::drawing::stage::{InputSource, Rings};
use quorumscope_engine::t;
use quorumscope_engine::trace::Transit;
use quorumscope_session::conflict::Look;
use quorumscope_session::present::{Present, is_drawn};
use quorumscope_session::target::Target;

/// More messages than this are a crowd, unless they are no more than one broadcast.
const MAX_GLYPHS: usize = 24;
/// A small stage has room for fewer glyphs, each of which needs this many square pixels.
const AREA_PER_GLYPH: f32 = 9_000.0;
/// Up to this many messages are never a crowd. The number is more than one round of votes among
/// four servers.
const MIN_CROWD: usize = 16;
/// Even a single broadcast is a crowd if it has more copies than this.
const MAX_BROADCAST: usize = 128;
/// The maximum number of different names between nodes with rings, which already show the votes.
const MAX_NAMES_BESIDE_RINGS: usize = 4;
/// The maximum number of different names between other nodes, where the contents of the messages
/// are often the subject.
const MAX_NAMES: usize = 10;
const MAX_RADIUS: f32 = 7.0;
/// Routine messages, such as gossip, are named only while at most this many messages are in flight.
const MAX_NAMED_ROUTINE: usize = 5;
/// The fraction of its path at which a vote turns towards its slot.
const TURN: f32 = 0.8;
/// The length of a tail, in radii of its glyph.
const TAIL: f32 = 5.5;

/// The layers of the stage that messages are drawn on.
pub(crate) struct Layers<'a> {
    /// Below the other messages: tails and dots.
    pub(crate) below: &'a mut Scene,
    /// Below the nodes: glyphs and names.
    pub(crate) messages: &'a mut Scene,
    /// Above the nodes: the votes that are landing on a ring.
    pub(crate) front: &'a mut Scene,
}

/// Draws all messages in flight. Their names avoid `taken`, and are added to it.
pub(crate) fn draw(
    layers: &mut Layers<'_>,
    present: &Present,
    layout: &Layout,
    view: &StageView<'_>,
    taken: &mut Vec<Rect>,
) {
    let (indices, mut tokens) = sort_out_crowd(layers, present, layout, view);
    let radius = glyph_radius(layout);
    if view.is_resting {
        spread(&mut tokens, radius, taken);
    }
    let rings = present.board.rings.about(view.spotlight, present);
    let conflict = conflict::shown(present, view);
    // The most important messages come first, so they are drawn last.
    for (index, token) in indices.iter().zip(&mut tokens).rev() {
        let approach = token.aim_at_slot(*index, rings, present, layout, view);
        token.draw_tail(layers.below, view, radius, approach);
        let first_mark = layers.messages.marks.len();
        let size = radius * (1.0 - 0.4 * approach);
        token.draw(layers.messages, view, size);
        let look = conflict.and_then(|conflict| *conflict.flights.get(*index)?);
        if look == Some(Look::Second) && !token.faint {
            let dot = Some(Ink::OnKind(token.hue));
            layers
                .messages
                .disc(token.position(), size * 0.26, dot, None);
        }
        // A vote that has reached its node moves to the front layer, to land on the ring. On its
        // way around the node, the vote stays behind the texts there.
        let recipient = layout.nodes[token.flight.transit.to.index()];
        if approach > 0.0 && token.position().distance(recipient.at) <= recipient.radius {
            layers
                .front
                .marks
                .extend(layers.messages.marks.drain(first_mark..));
        }
    }
    // Reserve the area of every glyph, and then name each different message once.
    let side = 2.2 * radius;
    let glyphs = tokens
        .iter()
        .map(|token| Rect::from_center(token.position(), (side, side)));
    taken.extend(glyphs);
    let max_names = if layout.has_rings {
        MAX_NAMES_BESIDE_RINGS
    } else {
        MAX_NAMES
    };
    // In a figure with rings, the name of a heartbeat would distract from the votes.
    let names_routine = tokens.len() <= MAX_NAMED_ROUTINE && !(view.is_figure && layout.has_rings);
    let mut written_names: Vec<&str> = Vec::new();
    for (index, token) in indices.iter().zip(&tokens) {
        let label = label_of(present, *index).map(|label| &label.text);
        let kind = t(present.kinds[usize::from(token.flight.transit.kind)].title);
        let forms = label.map_or([kind, ""], |text| [&*text.full, &*text.short]);
        let deserves_name = !token.faint || names_routine;
        if deserves_name && written_names.len() < max_names && !written_names.contains(&forms[0]) {
            // A later copy may have room for the full name, so only the last copy falls back to the
            // short one.
            let is_same = |other: &usize| {
                label_of(present, *other).map(|other_label| &other_label.text) == label
            };
            let is_last = indices.iter().rfind(|other| is_same(other)) == Some(index);
            let mut texts = forms.into_iter().take(1 + usize::from(is_last));
            if texts.any(|text| token.write_name(layers.messages, text, radius, layout, taken)) {
                written_names.push(forms[0]);
            }
        }
    }
}

/// Returns the radius of a glyph, which shrinks with the nodes.
fn glyph_radius(layout: &Layout) -> f32 {
    let Some(node) = layout.nodes.first().filter(|node| node.card.is_none()) else {
        return MAX_RADIUS;
    };
    // The radius of a node with rings includes the rings.
    let share = if layout.has_rings { 0.3 } else { 0.5 };
    (node.radius * share).clamp(3.0, MAX_RADIUS)
}

/// Draws the messages that are only dots. Returns the indices and the tokens of the others, the
/// most important first.
fn sort_out_crowd<'a>(
    layers: &mut Layers<'_>,
    present: &'a Present,
    layout: &Layout,
    view: &StageView<'_>,
) -> (Vec<usize>, Vec<Token<'a>>) {
    let flights = &present.flights;
    let is_faint = |index: usize| {
        let is_routine = label_of(present, index).is_some_and(|label| label.faint);
        let is_aside = conflict::is_aside(present, view, index);
        view.is_faint(&flights[index].transit, is_routine || is_aside)
    };
    let (shown, stride) = sample(present, view);
    let total_count = shown.len() * stride;
    let notable_count = shown.iter().filter(|index| !is_faint(**index)).count() * stride;
    let glyph_capacity = (layout.size.0 * layout.size.1 / AREA_PER_GLYPH) as usize;
    let max_glyphs = glyph_capacity.clamp(MIN_CROWD, MAX_GLYPHS);
    // A broadcast to all servers is not a crowd, up to `MAX_BROADCAST` copies.
    let max_glyphs = present.servers().clamp(max_glyphs, MAX_BROADCAST);
    // Follow a server only if it has rings, which its messages can be seen to fill.
    let follows = layout.has_rings && present.servers() <= MAX_BROADCAST;
    let followed = followed_server(present, view).filter(|_| follows);
    let conflict = conflict::shown(present, view);
    let mut crowd = Crowd::new(total_count, view.reduced_motion && !view.is_resting);
    let mut indices = Vec::new();
    let mut tokens = Vec::new();
    // Notable messages are a crowd only if they alone are too many. Faint ones are a crowd as soon
    // as all messages together are.
    for (faint, count) in [(false, notable_count), (true, total_count)] {
        for &index in shown.iter().filter(|index| is_faint(**index) == faint) {
            let hue = token_hue(present, conflict, index);
            let Some(mut token) = Token::new(&flights[index], hue, present, layout, view) else {
                continue;
            };
            token.faint = faint;
            let transit = &flights[index].transit;
            let is_followed = !faint && followed == Some(transit.to);
            if count <= max_glyphs || is_followed || view.focus.is_copy(transit) {
                token.fraction = token.lane.inset(token.fraction, 4.0);
                indices.push(index);
                tokens.push(token);
                continue;
            }
            let look = conflict.and_then(|conflict| *conflict.flights.get(index)?);
            let head = token.join(&mut crowd, view, look);
            if stride == 1 {
                let target = Target::Message(transit.message, transit.to);
                layers.messages.hit_disc(head, 12.0, target);
            }
        }
    }
    crowd.draw(layers.below);
    // The dots are only a sample, but the followed server gets every vote that fills its ring.
    let sampled = indices.len();
    let left_out = flights.iter().enumerate().filter(|(index, flight)| {
        let is_followed = stride > 1 && followed == Some(flight.transit.to);
        is_followed && !is_drawn(&flight.transit, stride) && !is_faint(*index)
    });
    for (index, flight) in left_out.take(MAX_BROADCAST) {
        // Only the sampled messages have colours, so borrow the colour of one with the same
        // content.
        let Some(&twin) = shown.iter().find(|other| {
            let other = &flights[**other].transit;
            other.kind == flight.transit.kind && other.label == flight.transit.label
        }) else {
            continue;
        };
        let hue = token_hue(present, conflict, twin);
        if !indices[..sampled].contains(&index)
            && let Some(token) = Token::new(flight, hue, present, layout, view)
        {
            indices.push(index);
            tokens.push(token);
        }
    }
    (indices, tokens)
}

/// Returns whether the message in flight with this index adds to a round of its recipient. A
/// repeated vote does not, and neither does a refusal, whose label differs in colour from the ring.
fn adds_vote(index: usize, rings: &Rings, round: usize, present: &Present) -> bool {
    let sender = present.flights[index].transit.from;
    let awaited = rings.awaited_senders.get(round);
    let label_hue = label_of(present, index).and_then(|label| label.hue);
    let hues = label_hue.zip(rings.rounds[round].hue);
    awaited.is_none_or(|senders| senders.contains(&sender))
        && hues.is_none_or(|(of_label, of_ring)| of_label == of_ring)
}

/// Returns the slot that the flight with this index will fill in a ring that is waiting for it.
fn slot_of(index: usize, rings: &Rings, round: usize, present: &Present) -> Option<u32> {
    let ring = &rings.rounds[round];
    let transit = present.flights[index].transit;
    // If the ring reserves a slot for each sender, the message goes to the slot of its sender.
    if ring.inputs.iter().any(|input| input.from.is_some()) {
        let mut inputs = ring.inputs.iter();
        let reserved = inputs.position(|input| {
            input.from == Some(transit.from) && input.source == InputSource::Awaited
        });
        return reserved.map(|slot| slot as u32);
    }
    let takes_a_slot = |other: &Transit| {
        if other.kind == transit.kind {
            return other.label == transit.label;
        }
        ring.counts_kind(present.kinds[usize::from(other.kind)].name) && ring.awaits(other.label)
    };
    // Skip the slots that earlier votes will fill. The flights are in the order of their arrival,
    // unless they are too many to be sorted.
    let earlier = present.flights[..index].iter().enumerate();
    let earlier = earlier.filter(|(position, other)| {
        other.transit.to == transit.to
            && other.lost.is_none()
            && takes_a_slot(&other.transit)
            && adds_vote(*position, rings, round, present)
    });
    let slot = ring.held + earlier.count() as u32;
    (slot < ring.needed).then_some(slot)
}

/// Returns the vector of length 1 from one point towards another.
fn direction(from: Point, to: Point) -> Point {
    let length = from.distance(to).max(0.001);
    at((to.x - from.x) / length, (to.y - from.y) / length)
}

impl Token<'_> {
    /// Moves a vote that is about to arrive towards its slot. Returns how far it has turned, from 0
    /// for a message that stays on its link to 1 for a vote that is in its slot.
    fn aim_at_slot(
        &mut self,
        index: usize,
        rings: &[Rings],
        present: &Present,
        layout: &Layout,
        view: &StageView<'_>,
    ) -> f32 {
        let transit = self.flight.transit;
        let recipient = &present.actors[transit.to.index()];
        let is_arriving = self.flight.lost.is_none() && !self.flight.waits;
        let shows_rings = recipient.status.up && recipient.status.honest && view.knows(transit.to);
        if self.fraction <= TURN || !is_arriving || !shows_rings || view.is_resting {
            return 0.0;
        }
        let Some(recipient_rings) = rings.get(transit.to.index()) else {
            return 0.0;
        };
        let rounds = &recipient_rings.rounds;
        let kind = present.kinds[usize::from(transit.kind)].name;
        let awaiting_round = rounds.iter().enumerate().position(|(round, ring)| {
            ring.counts_kind(kind)
                && ring.awaits(transit.label)
                && adds_vote(index, recipient_rings, round, present)
        });
        let Some(round) = awaiting_round else {
            return 0.0;
        };
        let Some(slot) = slot_of(index, recipient_rings, round, present) else {
            return 0.0;
        };
        let place = layout.nodes[transit.to.index()];
        if place.radius < MIN_RINGED_RADIUS {
            return 0.0;
        }
        let track = track_of(place, recipient.client, rounds, round);
        let goal = direction(place.at, track.slot(slot, slot_count(&rounds[round])));
        let on_link = self.lane.at(self.fraction);
        let start = direction(place.at, on_link);
        // The vote goes around the node, by way of the direction halfway between its link and its
        // slot. The small rotation chooses a side if those two are opposite.
        let sum = at(
            start.x + goal.x + start.y * 0.01,
            start.y + goal.y - start.x * 0.01,
        );
        let halfway = direction(at(0.0, 0.0), sum);
        // The vote reaches its slot at 96% of its path, just before it arrives.
        let approach = ((self.fraction - TURN) / (0.96 - TURN)).min(1.0);
        let curve = start
            .lerp(halfway, approach)
            .lerp(halfway.lerp(goal, approach), approach);
        let heading = direction(at(0.0, 0.0), curve);
        let distance = on_link.distance(place.at) * (1.0 - approach) + track.radius * approach;
        self.landing = Some(place.at.offset(heading.x * distance, heading.y * distance));
        approach
    }

    /// Draws the tail, which shows the direction of travel. A message that does not move gets its
    /// path instead.
    fn draw_tail(&self, scene: &mut Scene, view: &StageView<'_>, radius: f32, approach: f32) {
        if view.reduced_motion || self.flight.arrives_at == Time::NEVER {
            return self.draw_path(scene, view);
        }
        let head = self.position();
        let length = self.lane.at(0.0).distance(self.lane.at(1.0)).max(1.0);
        // The tail shrinks to nothing as a vote approaches its slot.
        let tip_fraction = (self.fraction - TAIL * radius * (1.0 - approach) / length).max(0.0);
        let tip = self.lane.at(tip_fraction).lerp(head, approach);
        let heading = direction(tip, head);
        let half_width = radius * if self.faint { 0.25 } else { 0.5 };
        let outline = vec![
            Seg::Move(tip),
            Seg::Line(head.offset(-heading.y * half_width, heading.x * half_width)),
            Seg::Line(head.offset(heading.y * half_width, -heading.x * half_width)),
            Seg::Close,
        ];
        let tail = scene.path(outline, Some(Ink::Kind(self.hue)), None);
        tail.faded(if self.faint { 0.25 } else { 0.6 });
    }

    /// Writes a name beside the glyph, off its path. Returns `false` if there is no room.
    fn write_name(
        &self,
        scene: &mut Scene,
        text: &str,
        radius: f32,
        layout: &Layout,
        taken: &mut Vec<Rect>,
    ) -> bool {
        let size = (width(text, SMALL, !self.faint) + 2.0, SMALL + 3.0);
        let sideways = radius * 1.3 + 2.0 + size.0 / 2.0;
        let upwards = radius * 1.3 + 2.0 + size.1 / 2.0;
        let heading = direction(self.lane.at(0.0), self.lane.at(1.0));
        let mut shifts = vec![
            (0.0, -upwards),
            (0.0, upwards),
            (sideways, 0.0),
            (-sideways, 0.0),
        ];
        // Beside a nearly vertical lane, try left and right first.
        if heading.y.abs() > 0.8 {
            shifts.rotate_left(2);
        }
        // Next to a node, the name fits only if it reaches away from that node.
        for x in [size.0 / 2.0, -size.0 / 2.0] {
            shifts.extend([(x, -upwards), (x, upwards)]);
        }
        // Between cards that are close together, the name may have to move towards the middle of
        // the path.
        let tries: u8 = if layout.has_rings { 1 } else { 5 };
        let middle = self.lane.at(0.5);
        let anchors = (0..tries).map(|step| self.position().lerp(middle, f32::from(step) / 4.0));
        let mut areas = anchors.flat_map(|anchor| {
            let centres = shifts.iter().map(move |(x, y)| anchor.offset(*x, *y));
            centres.map(|centre| Rect::from_center(centre, size))
        });
        let Some(area) = areas.find(|area| !text.is_empty() && is_free(*area, layout, taken))
        else {
            return false;
        };
        scene.marks.push(Mark::Text {
            at: area.center(),
            text: text.into(),
            size: SMALL,
            ink: if self.faint { Ink::Muted } else { Ink::Ink },
            bold: !self.faint,
            align: Align::Middle,
            halo: true,
        });
        let transit = self.flight.transit;
        scene.hit_rect(area, Target::Message(transit.message, transit.to));
        taken.push(area);
        true
    }
}
