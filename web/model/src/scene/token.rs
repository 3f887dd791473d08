//! Draws in-flight messages as labels when there are few, otherwise as glyphs. Texts never overlap.

use super::lane::Lane;
use super::layout::Layout;
use super::measure::{SMALL, width};
use super::shapes::{colour, letter_offset, shape, star, style};
use super::signs::Symbol;
use super::stage_view::StageView;
use super::traffic::{flight_hue, is_visible, progress};
use super::{Ink, Scene, conflict};
use crate::geometry::{Point, Rect, rect};
use crate::run::conflict::Conflict;
use crate::run::present::Present;
use crate::ui::Target;
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::model::stage::MessageLabel;
use quorumscope_core::engine::world::InFlight;

/// If more messages than this are in flight, not counting routine ones such as heartbeats, none
/// gets a label.
const MAX_LABELS: usize = 10;
/// Routine messages, such as heartbeats, get labels only while at most this many messages are in
/// flight.
const MAX_FAINT_LABELS: usize = 5;
/// The maximum number of identical labels; further messages with that label are drawn as small
/// shapes.
const MAX_DUPLICATES: usize = 3;
/// With more messages than this their trails are faint.
const MAX_TRAILS: usize = 30;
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
}

/// Draws the trails, and returns the messages as a layer. Labels avoid `taken` and are added to it.
pub(super) fn draw(
    scene: &mut Scene,
    present: &Present,
    (layout, view): (&Layout, &StageView<'_>),
    taken: &mut Vec<Rect>,
) -> Scene {
    let labels = match layout.cards.is_empty() && layout.panel.is_none() {
        true => &[][..],
        false => &present.board.labels,
    };
    let is_faint = |index: usize| {
        labels.get(index).is_some_and(|it| it.faint) || conflict::is_aside(present, view, index)
    };
    let routine = (0..present.flights.len())
        .filter(|it| is_faint(*it))
        .count();
    let radius = match present.flights.len() - routine {
        0..=40 if labels.is_empty() => 10.0,
        0..=24 => 10.0,
        25..=100 => 7.0,
        _ => 5.5,
    };
    let mut tokens = Vec::new();
    // Non-routine messages are placed first and drawn on top.
    for faint in [false, true] {
        let labelled = match faint {
            true => labels.len() <= MAX_FAINT_LABELS,
            false => present.flights.len() - routine <= MAX_LABELS,
        };
        for (index, flight) in present.flights.iter().enumerate() {
            let label = labels.get(index);
            if is_faint(index) != faint || !is_visible(flight, view) {
                continue;
            }
            let is_contested = conflict::shown(present, view).is_some_and(Conflict::has_values);
            let hue = label.and_then(|it| it.hue).filter(|_| !is_contested);
            let hue = hue.map_or_else(|| flight_hue(present, index), |it| colour(it.0));
            let Some(mut token) = Token::new(flight, hue, present, (layout, view)) else {
                continue;
            };
            token.faint = faint;
            if let Some(label) = label.filter(|_| labelled) {
                token.place_label(label, layout, taken);
                let is_same = |other: &usize| labels[*other].text.full == label.text.full;
                let duplicates = (0..index).filter(|it| is_same(it) && is_faint(*it) == faint);
                token.label = token.label.filter(|_| duplicates.count() < MAX_DUPLICATES);
                taken.extend(token.label.map(|(bounds, _)| bounds));
            }
            tokens.push(token);
        }
    }
    place_letters(&mut tokens, radius, (present, layout), taken);
    let crowded = tokens.len() > MAX_TRAILS;
    for token in &tokens {
        token.trail(scene, view, crowded);
    }
    let mut layer = Scene::default();
    for z_order in [0, 1, 2] {
        let rank =
            |token: &&Token<'_>| 2 * u8::from(token.label.is_some()) + u8::from(token.has_letter);
        for token in tokens.iter().rev().filter(|token| rank(token) == z_order) {
            token.draw(&mut layer, present, view, radius);
        }
    }
    layer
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
        token.has_letter =
            radius >= 10.0 && !token.faint && is_free(letter, layout, taken) && !is_hidden(letter);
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
        Some(Self {
            flight,
            lane: Lane::between(layout, transit.from, transit.to)?,
            fraction: progress(flight, view),
            hue,
            shape: style(present.spec, transit.kind).1,
            faint: false,
            label: None,
            has_letter: false,
        })
    }

    fn position(&self) -> Point {
        self.lane.at(self.fraction)
    }

    /// Positions the label between the edges of the sender's and recipient's cards. On overlap,
    /// falls back to the short form, then to a glyph.
    fn place_label(&mut self, label: &'a MessageLabel, layout: &Layout, taken: &[Rect]) {
        const STEPS: u8 = 32;
        let (lane, transit) = (self.lane, self.flight.transit);
        let stage = rect(2.0, 2.0, layout.size.0 - 4.0, layout.size.1 - 4.0);
        let bounds = |content: &str, fraction: f32| {
            let size = (width(content, SMALL, !self.faint) + 14.0, LABEL_HEIGHT);
            Rect::from_center(lane.at(fraction), size).clamp_to(stage)
        };
        let ends = [transit.from, transit.to].map(|node| layout.nodes[node.index()].card);
        let free_range = |content: &str| {
            let clear = |fraction: &f32| {
                let bounds = bounds(content, *fraction).inflate(1.5);
                !ends.iter().flatten().any(|end| end.rect.intersects(bounds))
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
        let shifts: u8 = if layout.cards.is_empty() { 25 } else { 1 };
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
    fn trail(&self, scene: &mut Scene, view: &StageView<'_>, crowded: bool) {
        let (ink, still) = (Ink::Kind(self.hue), view.reduced_motion);
        let (width, alpha) = match self.faint || crowded {
            true => (1.0, 0.22),
            false => (2.0, 0.45),
        };
        let fraction = if still { 1.0 } else { self.fraction };
        let trail = scene.path(self.lane.up_to(fraction), None, Some((ink, width)));
        trail.faded(alpha);
        if self.flight.lands == Time::NEVER {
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
        let lie = transit.lie && view.viewpoint.is_none();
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
        let (centre, radius) = (self.position(), if self.faint { 4.5 } else { radius });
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
