//! Computes the run's outcome and its deciding event, and lets playback rest on the gravest violation.

use super::narration::announcer::Announcer;
use super::track::{Explained, Found};
use super::{Controller, SLICE_MS, Signal, State};
use crate::action::Navigation;
use crate::edit::next_step::next_step;
use crate::view::{Explanation, ReasonMode};
use quorumscope_core::analysis::outcome;
use quorumscope_core::analysis::outcome::slices::advance;
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::scenario::Scenario;
use std::rc::Rc;
use std::task::Poll;

/// An outcome replays the run, so a longer run gets one only on request.
const MAX_UNASKED_EVENTS: u64 = 1_000_000;

/// Explains the outcome.
pub struct Explaining;

impl Controller for Explaining {
    fn on(&self, state: &mut State, signal: Signal<'_>) {
        match signal {
            Signal::RunChanged => state.track.explanation = None,
            Signal::Advanced => {
                state.rest_on_violation();
                state.continue_explaining();
            }
            Signal::Refreshing => {
                state.seek_deciding_event();
                state.derived.explanation =
                    state.explain_rest().or_else(|| state.explain_outcome());
                state.explanations().for_each(|it| it.is_seen = true);
            }
            _ => {}
        }
    }
}

/// The outcome at an instant. It comes from a run of its own, so it does not depend on how the page
/// got there.
async fn explain(scenario: Rc<Scenario>, at: Time) -> Found {
    let outcome = outcome::explain_at(&scenario, at).await;
    (outcome.map(without_next_step), None)
}

async fn find_deciding_event(scenario: Rc<Scenario>, action: Option<usize>) -> Found {
    let found = outcome::deciding_event(&scenario, action).await;
    let (at, outcome) = found.unzip();
    (outcome.map(without_next_step), at)
}

fn without_next_step(outcome: outcome::Outcome) -> Rc<Explanation> {
    Rc::new(Explanation {
        outcome,
        next: None,
    })
}

async fn add_next_step(
    scenario: Rc<Scenario>,
    outcome: outcome::Outcome,
    at: Option<Time>,
) -> Found {
    let next = next_step(&scenario, &outcome).await;
    (Some(Rc::new(Explanation { outcome, next })), at)
}

impl Explained {
    /// Its result, which is read out the first time if it should be.
    fn tell(&mut self, announcer: &mut Announcer) -> Option<Rc<Explanation>> {
        let result = self.result.clone()?;
        if std::mem::take(&mut self.announces) {
            announcer.queue_user_action(result.outcome.says());
        }
        Some(result)
    }

    /// Does slices of the replays while `has_time` allows, and at least one.
    fn work_on(&mut self, scenario: &Rc<Scenario>, has_time: &dyn Fn() -> bool) {
        while let Some(work) = &mut self.work {
            if let Poll::Ready((result, at)) = advance(work) {
                // The reason does not wait for the trial runs of the next step.
                self.work = match (&self.result, &result) {
                    (None, Some(it)) => Some(Box::pin(add_next_step(
                        Rc::clone(scenario),
                        it.outcome.clone(),
                        at,
                    ))),
                    _ => None,
                };
                (self.result, self.deciding_event, self.is_seen) = (result, at, false);
            } else if !has_time() {
                break;
            }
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
        self.track.rest.is_some()
            || view.has_outcome() && is_wanted
            || self.may_rest() && !view.scenario.script.is_empty()
    }

    /// Whether playback stops at a violation: only where its reason appears, and not in a frame.
    fn may_rest(&self) -> bool {
        let view = &self.view;
        let is_free = !view.ui.mode.embed && !self.player.looping && view.notes.is_empty();
        self.playback.playing
            && self.rest_ahead().is_none()
            && is_free
            && view.can_explain()
            && view.has_own_reasons()
            && view.volunteers_reason()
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
            self.rest_here();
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
        let is_over = present.ended || is_steady;
        let is_asked = ui.bottom.reason == ReasonMode::Asked;
        if track
            .explanation
            .as_ref()
            .is_none_or(|it| it.violation != violation)
        {
            // One step of a user's program can take longer than a frame.
            let is_costly = present.events > MAX_UNASKED_EVENTS
                || present.spec.is_programmable() && !ui.mode.has_sliders;
            let is_shown = is_over && ui.place.study.is_none() || ui.mode.has_sliders;
            let is_unwanted = !is_shown && !self.view.has_own_reasons();
            if !is_asked && (is_costly || is_unwanted) {
                return None;
            }
            // Playback ends where only repeats are left, but the outcome is that at the time limit.
            let at = if is_over { Time::NEVER } else { present.now };
            let has_rested = !self.playback.playing && !self.player.paused_by_user;
            self.track.explanation = Some(Explained {
                violation,
                work: Some(Box::pin(explain(Rc::clone(&track.scenario), at))),
                announces: has_rested && self.view.clock.playing,
                ..Explained::default()
            });
            self.continue_explaining();
        }
        self.track
            .explanation
            .as_mut()?
            .tell(&mut self.narration.announcer)
    }

    /// Begins the search for the deciding event, if a rest is expected.
    fn seek_deciding_event(&mut self) {
        if let Some(rest) = &mut self.track.rest {
            rest.search.get_or_insert_with(|| Explained {
                work: Some(Box::pin(find_deciding_event(
                    Rc::clone(&self.track.scenario),
                    rest.action,
                ))),
                announces: true,
                ..Explained::default()
            });
        }
    }

    /// The explanation of the deciding event, while playback rests on it.
    fn explain_rest(&mut self) -> Option<Rc<Explanation>> {
        let is_shown = self.is_resting() && self.view.can_explain();
        let rest = self.track.rest.as_mut().filter(|_| is_shown)?;
        rest.search.as_mut()?.tell(&mut self.narration.announcer)
    }

    fn explanations(&mut self) -> impl Iterator<Item = &mut Explained> {
        let search = self.track.rest.as_mut().and_then(|it| it.search.as_mut());
        self.track.explanation.iter_mut().chain(search)
    }

    /// Gives the replays their share of a frame.
    fn continue_explaining(&mut self) {
        let (stop, scenario) = (self.deadline(SLICE_MS), Rc::clone(&self.track.scenario));
        self.explanations()
            .for_each(|it| it.work_on(&scenario, &|| !stop.passed()));
    }
}
