//! Draws the phase bar for pictures outside the page, which cannot use the page's own bar.
//!
//! The bar lists the phases of the protocol, highlights the current one, and ends with the verdict.
//! Exported pictures and films have it below the stage. The still image of a figure has only the
//! phases, as a row of arrows above the stage.

use super::measure::{SMALL, abridged, width};
use super::ring::{self, Track};
use super::shapes::{shape, style};
use super::{Ink, Scene, Seg};
use crate::geometry::{Point, at, rect};
use crate::look::Look;
use quorumscope_engine::drawing::stage::{Hue, Ring};
use quorumscope_engine::model::protocol::Label;
use quorumscope_engine::t;
use quorumscope_explain::phases::{PhaseProgress, PhaseState};
use quorumscope_session::instant::Instant;
use quorumscope_session::present::Present;
use quorumscope_session::verdict::Verdict;
use quorumscope_session::visibility::Visibility;
use std::rc::Rc;

const ROW: f32 = 26.0;
const CHIP: f32 = 22.0;
const PADDING: f32 = 7.0;
const GAP: f32 = 3.0;
/// The room for the symbol of a kind of message.
const SYMBOL: f32 = 14.0;
/// In a bar narrower than this, the verdict has a row of its own.
const ONE_ROW_WIDTH: f32 = 700.0;
/// The room for the verdict, relative to its estimated width. The extra is needed because an SVG
/// does not condense a wide font.
const VERDICT_ROOM: f32 = 1.12;

/// The contents of the page's phase bar for one run at one instant.
#[derive(Clone, Debug)]
pub struct PhaseBar {
    /// The state of the run.
    pub present: Rc<Present>,
    /// The phases of the protocol, each with its progress.
    pub phases: Rc<[PhaseState]>,
    /// The text and the colour of the verdict, or `None` if it is withheld.
    pub verdict: Option<(String, Ink)>,
}

impl PhaseBar {
    /// Creates the bar of a run. The verdict is left out if it is empty or `visibility` withholds
    /// it, but a violation is always shown.
    #[must_use]
    pub fn new(
        present: Rc<Present>,
        phases: Rc<[PhaseState]>,
        verdict: Verdict,
        visibility: Visibility,
    ) -> Self {
        let is_shown = verdict.violation.is_some()
            || !(visibility.withholds_verdict() || verdict.text.is_empty());
        Self {
            present,
            phases,
            verdict: is_shown.then_some((verdict.text, Look::of(verdict.grade).ink)),
        }
    }

    /// Returns the bar of an instant, or `None` if the instant hides the state of the whole
    /// cluster.
    #[must_use]
    pub fn of_instant(instant: &Instant) -> Option<Self> {
        let verdict = instant.verdict.clone()?;
        let present = Rc::clone(&instant.present);
        Some(Self::new(
            present,
            Rc::clone(&instant.phases),
            verdict,
            instant.visibility,
        ))
    }

    /// Returns the height of a bar of this width, or 0 if there is no bar. The height is the same
    /// at every instant.
    #[must_use]
    pub fn height(bar: Option<&Self>, width: f32) -> f32 {
        match bar {
            None => 0.0,
            Some(_) if width < ONE_ROW_WIDTH => 2.0 * ROW,
            Some(_) => ROW,
        }
    }

    /// Draws the bar, with its top left at `corner`.
    pub fn draw(&self, scene: &mut Scene, corner: Point, full_width: f32) {
        let has_two_rows = full_width < ONE_ROW_WIDTH;
        let start = corner.offset(PADDING, GAP);
        let mut room = full_width - 2.0 * PADDING;
        // The verdict is centred on a second row, or else takes its room at the right of the
        // phases.
        if let Some((text, ink)) = &self.verdict {
            let text = abridged(text, SMALL, true, room - 2.0 * PADDING).unwrap_or_default();
            let w = (width(&text, SMALL, true) * VERDICT_ROOM + 2.0 * PADDING).min(room);
            let mut chip = rect(start.x + (room - w) / 2.0, start.y, w, CHIP);
            if has_two_rows {
                chip.y += ROW;
            } else if !self.phases.is_empty() {
                chip.x = start.x + room - w;
                room -= w + GAP;
            }
            scene.rounded_rect(chip, CHIP, Some(Ink::Raised), Some((*ink, 1.0)));
            scene.bold(chip.center(), text, SMALL, *ink);
        }
        let shown_phases = self.fitting(room);
        let spare_width = if has_two_rows {
            room - self.row_width(&shown_phases)
        } else {
            0.0
        };
        let mut corner = start.offset(spare_width / 2.0, 0.0);
        for (state, title) in shown_phases {
            self.draw_phase(scene, corner, state, title);
            corner.x += self.phase_width(state, title) + GAP;
        }
    }

    /// Draws the phases alone, as the row of arrows that the page has above its stage. If room is
    /// short, the symbols are dropped first, and then all phases but the current one.
    #[must_use]
    pub fn arrows(&self, full_width: f32) -> Scene {
        const MARGIN: f32 = 8.0;
        const TIP: f32 = 8.0;
        const TEXT: f32 = 12.0;
        let top = 6.0;
        let middle = 18.0;
        let bottom = 30.0;
        let length = |state: &PhaseState, symbol_width: f32| {
            let symbols = state.kinds(self.present.kinds).count() as f32;
            TIP + GAP + symbols * symbol_width + width(t(state.phase.title), TEXT, false)
        };
        let fits = |symbol_width: f32| {
            let total: f32 = self
                .phases
                .iter()
                .map(|state| length(state, symbol_width))
                .sum();
            total <= full_width - 2.0 * MARGIN
        };
        let symbol_width = if fits(SYMBOL) { SYMBOL } else { 0.0 };
        let is_shown = |state: &&PhaseState| fits(0.0) || state.progress == PhaseProgress::Current;
        let mut scene = Scene::default();
        let mut left = MARGIN;
        for (index, state) in self.phases.iter().filter(is_shown).enumerate() {
            let (fill, _, ink) = inks(state.progress);
            let right = left + length(state, symbol_width) - GAP;
            // Every arrow but the first has a notch for the tip of the previous one.
            let notch = if index == 0 { 0.0 } else { TIP };
            let corners = [
                at(right, top),
                at(right + TIP, middle),
                at(right, bottom),
                at(left, bottom),
                at(left + notch, middle),
            ];
            let mut outline = vec![Seg::Move(at(left, top))];
            outline.extend(corners.map(Seg::Line));
            scene.path(outline, Some(fill), None);
            let mut x = left + TIP + GAP;
            for (kind, _) in state
                .kinds(self.present.kinds)
                .filter(|_| symbol_width > 0.0)
            {
                self.draw_symbol(&mut scene, at(x, middle), kind, state);
                x += SYMBOL;
            }
            let title = t(state.phase.title);
            let centre = at(x + width(title, TEXT, false) / 2.0, middle);
            scene.plain_text(centre, title, TEXT, false, ink);
            left = right + GAP;
        }
        scene
    }

    /// Returns the phases that fit in `room`, with their titles. If room is short, all phases but
    /// the current one lose their titles, and then are dropped.
    fn fitting(&self, room: f32) -> Vec<(&PhaseState, &'static str)> {
        let mut phases = Vec::from_iter(
            self.phases
                .iter()
                .map(|phase| (phase, t(phase.phase.title))),
        );
        if self.row_width(&phases) > room {
            for (_, title) in phases
                .iter_mut()
                .filter(|entry| entry.0.progress != PhaseProgress::Current)
            {
                *title = "";
            }
        }
        if self.row_width(&phases) > room {
            phases.retain(|(_, title)| !title.is_empty());
        }
        phases
    }

    fn row_width(&self, phases: &[(&PhaseState, &str)]) -> f32 {
        phases
            .iter()
            .map(|(state, title)| self.phase_width(state, title) + GAP)
            .sum()
    }

    fn phase_width(&self, state: &PhaseState, title: &str) -> f32 {
        let symbols = state.kinds(self.present.kinds).count() as f32;
        symbols * SYMBOL + width(title, SMALL, true) + GAP + 2.0 * PADDING
    }

    /// Draws the symbol of a kind of message, where `left` is the middle of its left edge. The
    /// first symbol of a round of votes stands in a ring like those of the nodes, which closes once
    /// the phase is over.
    fn draw_symbol(&self, scene: &mut Scene, left: Point, kind: u8, state: &PhaseState) {
        let (hue, form) = style(self.present.spec, kind);
        let centre = left.offset(5.5, 0.0);
        let mut radius = 5.5;
        let first_kind = state.kinds(self.present.kinds).next();
        let first_kind = first_kind.filter(|(index, _)| *index == kind);
        if let Some((_, kind)) = first_kind
            && self.present.board.rings.has_ring(state.phase)
        {
            let ring = Ring::new(kind, Label::default(), 3);
            let ring = ring.with_votes(3, state.progress == PhaseProgress::Done);
            let track = Track {
                centre,
                radius: 6.0,
                width: 1.6,
            };
            scene.disc(centre, 7.5, Some(Ink::Raised), None);
            ring::draw(scene, &ring, track, Hue(hue), false);
            radius = 3.6;
        }
        let edge = Some((Ink::Raised, 1.0));
        scene.polygon(centre, radius, &shape(form), Some(Ink::Kind(hue)), edge);
    }

    /// Draws one phase as a chip, with the symbols of its messages and its title.
    fn draw_phase(&self, scene: &mut Scene, corner: Point, state: &PhaseState, title: &str) {
        let (fill, edge, ink) = inks(state.progress);
        let chip = rect(corner.x, corner.y, self.phase_width(state, title), CHIP);
        scene.rounded_rect(chip, 4.0, Some(fill), Some((edge, 1.0)));
        let (mut x, y) = (chip.x + PADDING, chip.center().y);
        for (kind, _) in state.kinds(self.present.kinds) {
            self.draw_symbol(scene, at(x, y), kind, state);
            x += SYMBOL;
        }
        if !title.is_empty() {
            let middle = at(x + GAP + width(title, SMALL, true) / 2.0, y);
            scene.plain_text(
                middle,
                title,
                SMALL,
                state.progress == PhaseProgress::Current,
                ink,
            );
        }
    }
}

/// Returns the colours of a phase's fill, edge and text.
const fn inks(progress: PhaseProgress) -> (Ink, Ink, Ink) {
    match progress {
        PhaseProgress::Ahead => (Ink::Raised, Ink::Line, Ink::Muted),
        PhaseProgress::Current => (Ink::Accent, Ink::Accent, Ink::Paper),
        PhaseProgress::Done => (Ink::Wash, Ink::Line, Ink::Ink),
    }
}
