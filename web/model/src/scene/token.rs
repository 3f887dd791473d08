//! Draws in-flight messages as labels, as glyphs or as a crowd, by their number. Texts never overlap.

pub(super) mod glyphs;

use super::lane::Lane;
use super::layout::Layout;
use super::measure::{SMALL, width};
use super::shapes::{colour, letter_offset, shape, star, style};
use super::signs::Symbol;
use super::stage_view::StageView;
use super::traffic::crowd::{Crowd, Style};
use super::traffic::{flight_hue, is_visible, progress};
use super::{Ink, Scene, conflict};
use crate::geometry::{Point, Rect, rect};
use crate::run::conflict::{Conflict, Look};
use crate::run::present::{Present, is_drawn};
use crate::ui::Target;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::About;
use quorumscope_engine::model::stage::MessageLabel;
use quorumscope_engine::world::InFlight;

/// If more messages than this are in flight, not counting routine ones such as heartbeats, none
/// gets a label.
const MAX_LABELS: usize = 10;
/// Routine messages, such as heartbeats, get labels only while at most this many messages are in
/// flight.
const MAX_FAINT_LABELS: usize = 5;
/// The most glyphs between cards or in an illustration, and between small nodes.
const MAX_GLYPHS: [usize; 2] = [24, 12];
/// The most identical labels. Between small nodes, or with more messages than nodes, it is one.
const MAX_DUPLICATES: usize = 3;
/// The radius of a glyph that has room for its letter.
const RADIUS: f32 = 10.0;
const LABEL_HEIGHT: f32 = 18.0;

/// An in-flight message and its position.
struct Token<'a> {
    flight: &'a InFlight,
    lane: Lane,
    /// The fraction of the path travelled.
    fraction: f32,
    hue: u8,
    /// The shape of its kind.
    shape: u8,
    faint: bool,
    /// The label's bounds and text, if it fits.
    label: Option<(Rect, &'a str)>,
    /// Whether the glyph's letter can be drawn without overlap.
    has_letter: bool,
    /// Where a vote is after it has left its lane for its slot in a ring.
    landing: Option<Point>,
}

/// Draws the trails and the crowd, and returns the glyphs and labels as a layer. Labels avoid
/// `taken` and are added to it.
pub(super) fn draw(
    scene: &mut Scene,
    present: &Present,
    (layout, view): (&Layout, &StageView<'_>),
    taken: &mut Vec<Rect>,
) -> Scene {
    let flights = &present.flights;
    let label = |index: usize| label_of(present, index);
    let is_faint = |index: usize| {
        let is_routine = label(index).is_some_and(|label| label.faint);
        let is_aside = conflict::is_aside(present, view, index);
        view.is_faint(&flights[index].transit, is_routine || is_aside)
    };
    let (shown, stride) = sample(present, view);
    let all = shown.len() * stride;
    let notable = shown.iter().filter(|it| !is_faint(**it)).count() * stride;
    let is_small = layout.cards.is_empty() && layout.panel.is_none();
    let max_glyphs = MAX_GLYPHS[usize::from(is_small)];
    let is_tight = is_small || notable > layout.nodes.len();
    let max_duplicates = if is_tight { 1 } else { MAX_DUPLICATES };
    let radius = if is_small && notable > 4 { 6.0 } else { RADIUS };
    let conflict = conflict::shown(present, view);
    let hue = |index: usize| token_hue(present, conflict, index);
    // Two small nodes that tell each other different things have room for one label, which would
    // hide the other message.
    let is_contradicted = |index: usize| {
        let mut others = shown
            .iter()
            .filter(|other| cross(&flights[index], &flights[**other]));
        is_small && others.any(|&other| !is_faint(other) && hue(other) != hue(index))
    };
    let size = if notable > max_glyphs {
        notable.max(all / 2)
    } else {
        all
    };
    let mut crowd = Crowd::new(size, layout.nodes.len(), view.reduced_motion);
    let (mut tokens, mut layer, mut said) = (Vec::new(), Scene::default(), Vec::new());
    // Notable messages are placed first and drawn on top.
    for (faint, count, max_labels) in [(false, notable, MAX_LABELS), (true, all, MAX_FAINT_LABELS)]
    {
        for &index in shown.iter().filter(|it| is_faint(**it) == faint) {
            let Some(mut token) = Token::new(&flights[index], hue(index), present, (layout, view))
            else {
                continue;
            };
            token.faint = faint;
            let transit = &flights[index].transit;
            if count > max_glyphs && !view.focus.is_copy(transit) {
                let look = conflict.and_then(|it| *it.flights.get(index)?);
                let head = token.join(&mut crowd, view, look);
                if stride == 1 {
                    layer.hit_disc(head, 12.0, Target::Message(transit.message, transit.to));
                }
                continue;
            }
            let has_rival = count <= max_labels && is_contradicted(index);
            if has_rival && view.is_resting && !token.flight.waits {
                // At rest both would lie in the middle, so each stays in its sender's half.
                token.fraction *= 0.6;
            }
            token.fraction = token.lane.inset(token.fraction, radius / 2.0);
            if let Some(label) = label(index).filter(|_| count <= max_labels && !has_rival) {
                let text = label.text.full.as_str();
                if said.iter().filter(|it| **it == text).count() < max_duplicates {
                    token.place_label(label, layout, taken);
                    taken.extend(token.label.map(|(bounds, _)| bounds));
                    said.extend((token.label.is_some() || !is_tight).then_some(text));
                }
            }
            tokens.push(token);
        }
    }
    draw_trails(scene, &mut tokens, (view, radius), taken);
    crowd.draw(scene);
    place_letters(&mut tokens, radius, (present, layout), taken);
    draw_tokens(&mut layer, &tokens, (present, view), radius);
    layer
}

/// Draws the trails, once the glyphs have their places.
fn draw_trails(
    scene: &mut Scene,
    tokens: &mut [Token<'_>],
    (view, radius): (&StageView<'_>, f32),
    taken: &[Rect],
) {
    if view.is_resting {
        spread(tokens, radius, taken);
    }
    tokens.iter().for_each(|token| token.trail(scene, view));
}

/// Moves each glyph along its lane to the nearest place that is clear of texts and other glyphs.
fn spread(tokens: &mut [Token<'_>], radius: f32, taken: &[Rect]) {
    let mut taken = taken.to_vec();
    // The place of a message that is lost or held says where that happens.
    let is_moving = |flight: &InFlight| flight.lost.is_none() && flight.arrives_at != Time::NEVER;
    for token in tokens.iter_mut().filter(|token| token.label.is_none()) {
        let side = if token.faint { 9.0 } else { 1.8 * radius };
        let area = |fraction| Rect::from_center(token.lane.at(fraction), (side, side));
        let shifts = (0..16_i8).map(|step| f32::from(if step % 2 == 0 { -step } else { step }));
        let mut places = shifts.map(|shift| token.fraction + 0.03 * shift);
        let free = places.find(|place| {
            (0.1..0.9).contains(place) && !taken.iter().any(|other| other.intersects(area(*place)))
        });
        let fraction = free.filter(|_| is_moving(token.flight));
        taken.push(area(fraction.unwrap_or(token.fraction)));
        token.fraction = fraction.unwrap_or(token.fraction);
    }
}

/// The system's label for the message at an index, if it labels them all.
fn label_of(present: &Present, index: usize) -> Option<&MessageLabel> {
    let labels = &present.board.labels;
    labels
        .get(index)
        .filter(|_| labels.len() == present.flights.len())
}

/// The colour of the message at an index. The values of a conflict come before its label's colour.
fn token_hue(present: &Present, conflict: Option<&Conflict>, index: usize) -> u8 {
    let own = label_of(present, index).and_then(|label| label.hue);
    let own = own.filter(|_| !conflict.is_some_and(Conflict::has_values));
    own.map_or_else(|| flight_hue(present, index), |hue| colour(hue.0))
}

/// Whether two nodes have sent each other these messages at one instant.
fn cross(one: &InFlight, other: &InFlight) -> bool {
    let (own, back) = (&one.transit, &other.transit);
    (back.to, back.from, back.sent) == (own.from, own.to, own.sent)
}

/// The indices of the messages to draw, and how many messages each stands for.
fn sample(present: &Present, view: &StageView<'_>) -> (Vec<usize>, usize) {
    let stride = view.viewpoint.map_or(present.drawing_stride(), |_| 1);
    let shown = present.flights.iter().enumerate().filter(|(_, it)| {
        is_visible(it, view) && (is_drawn(&it.transit, stride) || view.focus.is_copy(&it.transit))
    });
    // A view change repeats the votes for older requests on the same lanes. The caption names the
    // newest, so that comes first, and is drawn on top.
    let number = |flight: &InFlight| {
        let is_vote = present.kinds[usize::from(flight.transit.kind)].about == About::Number;
        (is_vote && present.spec.numbers_requests).then_some(flight.transit.label.sequence)
    };
    let newest = present.flights.iter().map(number).max().flatten();
    let (mut first, mut older) = (Vec::new(), Vec::new());
    for (index, flight) in shown {
        match number(flight).is_some_and(|own| Some(own) < newest) {
            true => older.push(index),
            false => first.push(index),
        }
    }
    first.append(&mut older);
    (first, stride)
}

/// Draws labels above letters, and letters above bare glyphs.
fn draw_tokens(
    layer: &mut Scene,
    tokens: &[Token<'_>],
    (present, view): (&Present, &StageView<'_>),
    radius: f32,
) {
    for z_order in [0, 1, 2] {
        let rank =
            |token: &&Token<'_>| 2 * u8::from(token.label.is_some()) + u8::from(token.has_letter);
        for token in tokens.iter().rev().filter(|token| rank(token) == z_order) {
            token.draw(layer, present, view, radius);
        }
    }
}

/// Gives the glyphs their letters where those are free, and adds the glyphs to `taken`.
fn place_letters(
    tokens: &mut [Token<'_>],
    radius: f32,
    (present, layout): (&Present, &Layout),
    taken: &mut Vec<Rect>,
) {
    // Dots and their crowns are drawn above the messages.
    let is_hidden = |letter: Rect| {
        let mut nodes = layout.nodes.iter().zip(&present.actors);
        layout.cards.is_empty()
            && nodes.any(|(place, actor)| {
                let crown =
                    Rect::from_center(place.at.offset(0.0, -place.radius - 15.0), (26.0, 26.0));
                place.bounds().intersects(letter) || actor.summary.leads && crown.intersects(letter)
            })
    };
    for token in tokens.iter_mut().filter(|token| token.label.is_none()) {
        let letter = Rect::from_center(token.position(), (13.0, 14.0));
        token.has_letter = radius >= RADIUS
            && !token.faint
            && is_free(letter, layout, taken)
            && !is_hidden(letter);
        // The next letter keeps clear of the whole glyph.
        taken.extend(token.has_letter.then_some(letter.inflate(4.0)));
    }
    // The labels of links come later, and must not lie under a glyph without a letter either.
    let glyphs = tokens.iter().filter(|token| token.label.is_none());
    taken.extend(glyphs.map(|token| Rect::from_center(token.position(), (12.0, 12.0))));
}

/// Whether a rectangle is within the stage and overlaps nothing.
pub(super) fn is_free(bounds: Rect, layout: &Layout, taken: &[Rect]) -> bool {
    let stage = rect(0.0, 0.0, layout.size.0, layout.size.1);
    bounds.clamp_to(stage) == bounds && !taken.iter().any(|other| other.intersects(bounds))
}

impl<'a> Token<'a> {
    fn new(
        flight: &'a InFlight,
        hue: u8,
        present: &Present,
        (layout, view): (&Layout, &StageView<'_>),
    ) -> Option<Self> {
        let transit = flight.transit;
        let lane = Lane::between(layout, transit.from, transit.to)?;
        Some(Self {
            flight,
            fraction: progress(flight, (&lane, (present, layout)), view),
            lane,
            hue,
            shape: style(present.spec, transit.kind).1,
            faint: false,
            label: None,
            has_letter: false,
            landing: None,
        })
    }

    /// Adds the message to the crowd, and returns its position.
    fn join(&self, crowd: &mut Crowd, view: &StageView<'_>, look: Option<Look>) -> Point {
        let transit = &self.flight.transit;
        let style = Style {
            ink: match view.focus.is_related(transit) {
                true => Ink::Ink,
                false => Ink::Kind(self.hue),
            },
            is_faint: self.faint,
            is_lie: transit.forged && view.viewpoint.is_none(),
            is_held: self.flight.arrives_at == Time::NEVER,
        };
        let fraction = self.lane.inset(self.fraction, 4.0);
        crowd.add(self.lane, fraction, style, look == Some(Look::First))
    }

    fn position(&self) -> Point {
        self.landing.unwrap_or_else(|| self.lane.at(self.fraction))
    }

    /// Positions the label between the edges of the sender and the recipient. On overlap,
    /// falls back to the short form, then to a glyph.
    fn place_label(&mut self, label: &'a MessageLabel, layout: &Layout, taken: &[Rect]) {
        const STEPS: u8 = 32;
        let (lane, transit) = (self.lane, self.flight.transit);
        let stage = rect(2.0, 2.0, layout.size.0 - 4.0, layout.size.1 - 4.0);
        let bounds = |content: &str, fraction: f32| {
            let size = (width(content, SMALL, !self.faint) + 14.0, LABEL_HEIGHT);
            Rect::from_center(lane.at(fraction), size).clamp_to(stage)
        };
        let is_between_discs = layout.cards.is_empty() && layout.panel.is_some();
        let ends = [transit.from, transit.to].map(|node| layout.nodes[node.index()].bounds());
        let free_range = |content: &str| {
            let clear = |fraction: &f32| {
                let bounds = bounds(content, *fraction).inflate(1.5);
                is_between_discs || !ends.iter().any(|end| end.intersects(bounds))
            };
            let fractions = (0..=STEPS).map(|step| f32::from(step) / f32::from(STEPS));
            Some((fractions.clone().find(clear)?, fractions.rev().find(clear)?))
        };
        let forms = [label.text.full.as_str(), label.text.short.as_str()];
        let forms = || forms.into_iter().filter(|content| !content.is_empty());
        // Prefer the short form if the full label would have little room to move.
        let moves = |content| free_range(content).filter(|(from, to)| to - from >= 0.15);
        let chosen = forms().find_map(moves);
        let Some((from, to)) = chosen.or_else(|| forms().rev().find_map(free_range)) else {
            return;
        };
        let fraction = from + (to - from) * self.fraction;
        self.fraction = fraction;
        // Between discs, a label without room moves towards the middle.
        let shifts: u8 = if is_between_discs { 25 } else { 1 };
        for content in forms() {
            let mut place = bounds(content, fraction);
            for _ in 0..shifts {
                if is_free(place.inflate(1.0), layout, taken) {
                    self.label = Some((place, content));
                    return;
                }
                place = Rect::from_center(
                    place.center().lerp(layout.middle, 0.025),
                    (place.w, place.h),
                );
            }
        }
    }

    /// Draws the path travelled so far.
    fn trail(&self, scene: &mut Scene, view: &StageView<'_>) {
        let (ink, still) = (Ink::Kind(self.hue), view.reduced_motion);
        let (width, alpha) = match self.faint {
            true => (1.0, 0.22),
            false => (2.0, 0.45),
        };
        let fraction = if still { 1.0 } else { self.fraction };
        let trail = scene.path(self.lane.up_to(fraction), None, Some((ink, width)));
        trail.faded(alpha);
        if self.flight.arrives_at == Time::NEVER {
            trail.dashed();
        }
        if still {
            scene.path(self.lane.head(), None, Some((ink, width)));
        } else if let Some((bounds, _)) = self.label {
            // An arrowhead in front of the label shows its direction.
            let ahead = (0..=64_u8).map(|step| f32::from(step) / 64.0);
            let mut ahead = ahead.filter(|fraction| *fraction > self.fraction);
            if let Some(fraction) =
                ahead.find(|fraction| !bounds.inflate(6.0).contains(self.lane.at(*fraction)))
            {
                scene.path(self.lane.head_at(fraction), None, Some((ink, width)));
            }
        }
    }

    fn draw(&self, scene: &mut Scene, present: &Present, view: &StageView<'_>, radius: f32) {
        let (transit, ink) = (self.flight.transit, Ink::Kind(self.hue));
        let target = Target::Message(transit.message, transit.to);
        let lie = transit.forged && view.viewpoint.is_none();
        let halo = match () {
            () if view.focus.is_copy(&transit) => Some((Ink::Accent, 3.0)),
            () if view.focus.is_related(&transit) => Some((Ink::Accent, 1.5)),
            () => None,
        };
        if let Some((bounds, content)) = self.label {
            let round = bounds.h / 2.0;
            if let Some(ring) = halo.or(lie.then_some((Ink::Bad, 2.0))) {
                let ring = scene.rounded_rect(bounds.inflate(3.5), round + 3.5, None, Some(ring));
                if lie {
                    ring.dashed();
                }
            }
            let (fill, edge, text) = match self.faint {
                true => (Ink::Paper, ink, Ink::Muted),
                false => (ink, Ink::Paper, Ink::OnKind(self.hue)),
            };
            scene.rounded_rect(bounds, round, Some(fill), Some((edge, 1.0)));
            scene.plain_text(
                bounds.center().offset(0.0, 0.5),
                content,
                (SMALL, !self.faint),
                text,
            );
            scene.hit_rect(bounds.inflate(3.0), target);
            return;
        }
        let (centre, radius) = (
            self.position(),
            if self.faint { radius.min(4.5) } else { radius },
        );
        if lie {
            scene.sign(centre, Symbol::Lie);
            let edge = Some((Ink::Bad, 1.5));
            scene.polygon(
                centre,
                radius,
                &star(12, 1.5, 1.2),
                Some(Ink::BadWash),
                edge,
            );
        }
        if let Some((_, width)) = halo {
            scene.disc(centre, radius + 3.0 + width, Some(Ink::Wash), halo);
        }
        let edge = Some((Ink::Paper, 1.25));
        let glyph = scene.polygon(centre, radius, &shape(self.shape), Some(ink), edge);
        glyph.faded(if self.faint { 0.6 } else { 1.0 });
        let kind = present.kinds.get(usize::from(transit.kind));
        if let Some(kind) = kind.filter(|_| self.has_letter) {
            let offset = letter_offset(self.shape);
            let middle = centre.offset(0.0, offset * radius + 0.5);
            scene.bold(middle, kind.letter, SMALL, Ink::OnKind(self.hue));
        }
        scene.hit_disc(centre, 12.0, target);
    }
}
