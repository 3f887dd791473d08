//! Computes the run's outcome once it has one, and lets playback rest on the gravest violation.

use super::{Controller, Signal, State};
use crate::action::Navigation;
use crate::edit::next_step::next_step;
use crate::view::{Explanation, ReasonMode};
use quorumscope_core::analysis::outcome;
use std::rc::Rc;

/// An outcome replays the run at once, so a longer run gets one only on request.
const MAX_UNASKED_EVENTS: u64 = 1_000_000;

/// Explains the outcome.
pub struct Explaining;

impl Controller for Explaining {
    fn on(&self, state: &mut State, signal: Signal<'_>) {
        match signal {
            Signal::RunChanged => state.track.explanation = None,
            Signal::Advanced => state.rest_on_violation(),
            Signal::Refreshing => state.derived.explanation = state.explain_outcome(),
            _ => {}
        }
    }
}

impl State {
    /// Whether the page needs the explanation of outcomes: to show one, or to stop at a violation.
    #[must_use]
    pub fn needs_outcome(&self) -> bool {
        let view = &self.view;
        // A small frame saves the download, unless a green verdict could hide an idle traitor.
        let is_wanted = !view.ui.mode.hides_bottom
            || view.ui.mode.has_sliders
            || view.ui.bottom.reason == ReasonMode::Asked
            || self.may_show_conflict();
        view.has_outcome() && is_wanted || self.may_rest() && !view.scenario.script.is_empty()
    }

    /// Whether playback stops at a violation: only where its reason appears, and not in a frame.
    fn may_rest(&self) -> bool {
        let view = &self.view;
        let is_free = !view.ui.mode.embed && !self.player.looping && view.notes.is_empty();
        self.playback.playing && is_free && view.can_explain() && view.volunteers_reason()
    }

    /// Pauses when playback has just passed a violation than which the system has none graver.
    fn rest_on_violation(&mut self) {
        let now = self.track.session.now();
        let before = std::mem::replace(&mut self.player.last_frame_at, now);
        if !self.may_rest() || now.since(before) > self.flash_span() {
            return;
        }
        let properties = self.track.scenario.spec.promises.iter();
        let worst = properties.map(|it| it.gravity).max();
        if let Some((gravity, at)) = self.track.session.reader().with_world(outcome::violation)
            && Some(gravity) == worst
            && before < at
        {
            self.navigate(&Navigation::PauseAt(at));
            self.player.paused_by_user = false;
            self.player.last_frame_at = at;
        }
    }

    /// The explanation of the present instant; it changes only with the gravest violation.
    fn explain_outcome(&mut self) -> Option<Rc<Explanation>> {
        let (track, ui) = (&self.track, &self.ui);
        let is_visible = ui.selection.viewpoint.is_none() && !ui.mode.hides_faults;
        if !is_visible || ui.hides_future() || self.has_comparison() || track.session.busy() {
            return None;
        }
        let (reader, present) = (track.session.reader(), &track.present);
        let violation = reader.with_world(outcome::violation);
        let is_steady = track.steady_since().is_some_and(|at| present.now >= at);
        let is_asking = present
            .awaited
            .iter()
            .any(|it| it.transit.sent == present.now);
        if violation.is_none() && (!present.ended && !is_steady || is_asking) {
            return None;
        }
        if let Some((_, known)) = track.explanation.as_ref().filter(|it| it.0 == violation) {
            return known.clone();
        }
        if present.events > MAX_UNASKED_EVENTS && ui.bottom.reason != ReasonMode::Asked {
            return None;
        }
        let outcome = match violation.is_some() || present.ended {
            true => reader.with_world(outcome::of),
            // Playback ends where only repeats are left, but the outcome is that at the time limit.
            false => outcome::of(outcome::finished(&track.scenario, u64::MAX)?.as_ref()),
        };
        let explanation = outcome.map(|outcome| {
            let next = next_step(&track.scenario, outcome.kind());
            Rc::new(Explanation { outcome, next })
        });
        let has_rested = !self.playback.playing && !self.player.paused_by_user;
        if let Some(it) = explanation
            .as_ref()
            .filter(|_| has_rested && self.view.clock.playing)
        {
            self.narration
                .announcer
                .queue_user_action(it.outcome.says());
        }
        self.track.explanation = Some((violation, explanation.clone()));
        explanation
    }
}
