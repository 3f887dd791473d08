//! Explains the outcome of the run on the stage, finds its deciding event, and announces the
//! result.
//!
//! An explanation needs replays of the run, which are done in slices over several frames. Three
//! kinds are tracked: the outcome at the current instant, the outcome at the *deciding event*, on
//! which playback rests, and the outcome of each run in a comparison.
//!
//! An explanation of the main run arrives in two parts. The reason is shown first, and further
//! trial runs then look for a next step to suggest.

use super::{conflicts, stories};
use crate::edit::next_step::next_step;
use crate::state::follow;
use crate::state::narration::announcer;
use crate::state::{Controller, Signal, State, settings};
use crate::view::{Explanation, ReasonMode};
use quorumscope_engine::analysis::situation::FirstViolation;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::replay::slices::{Sliced, advance};
use quorumscope_engine::scenario::Scenario;
use quorumscope_explain::outcome::story::Story;
use quorumscope_explain::outcome::{self, OutcomeKind};
use quorumscope_session::verdict;
use quorumscope_session::visibility::Fact;
use quorumscope_systems::Presentation;
use std::rc::Rc;
use std::task::Poll;

/// The result of the replays: an explanation, and the time of the deciding event if that was
/// requested.
type FoundExplanation = (Option<Rc<Explanation>>, Option<Time>);

/// The explanation of an outcome, which is worked out over several frames.
#[derive(Default)]
struct Explained {
    /// The severity and the time of the violation that is explained, if any.
    violation: Option<(u8, Time)>,
    /// Whether the explanation covers the whole run, whose subject may differ from an early
    /// violation.
    is_final: bool,
    /// The replays, until they are done.
    work: Option<Sliced<'static, FoundExplanation>>,
    result: Option<Rc<Explanation>>,
    deciding_event: Option<Time>,
    /// Whether a view has been built since the result last changed.
    is_seen: bool,
}

/// The event that decides a run's outcome.
#[derive(Clone, Copy)]
pub(crate) struct DecidingEvent {
    pub(crate) at: Time,
    pub(crate) is_violation: bool,
}

/// The outcomes that are known or being worked out.
#[derive(Default)]
pub(crate) struct Outcomes {
    /// The outcome at the current instant.
    present: Option<Explained>,
    /// The outcome at the deciding event, once the search for that event has begun.
    deciding: Option<Explained>,
    /// The outcome of each run that is shown side by side, with the run's scenario.
    compared: Vec<(Rc<Scenario>, Explained)>,
    shown: Option<Rc<Explanation>>,
    shown_compared: [Option<Rc<Explanation>>; 3],
}

impl Outcomes {
    /// Returns the explanation of the main run when it is shown alone, if one is due.
    pub(crate) fn shown(&self) -> Option<Rc<Explanation>> {
        self.shown.clone()
    }

    /// Returns the outcome of the main run, whether it is alone or beside others. The result is
    /// pending while replays are still looking for the outcome.
    pub(crate) fn of_stage(&self) -> Poll<Option<&outcome::Outcome>> {
        match self.shown.as_ref().or(self.shown_compared[0].as_ref()) {
            None if self.all().any(|explained| !explained.is_known()) => Poll::Pending,
            shown => Poll::Ready(shown.map(|explanation| &explanation.outcome)),
        }
    }

    /// Returns the explanations of the runs that are shown side by side.
    pub(crate) fn shown_compared(&self) -> [Option<Rc<Explanation>>; 3] {
        self.shown_compared.clone()
    }

    /// Returns the deciding event, once it has been found.
    pub(crate) fn deciding_event(&self) -> Option<DecidingEvent> {
        let search = self.deciding.as_ref()?;
        Some(DecidingEvent {
            at: search.deciding_event?,
            is_violation: search.result.as_ref()?.outcome.kind() == OutcomeKind::Violated,
        })
    }

    /// Returns whether the search for the deciding event has begun.
    pub(crate) const fn has_search(&self) -> bool {
        self.deciding.is_some()
    }

    /// Returns whether the search has found the deciding event, or has ended without one.
    pub(crate) fn is_search_over(&self) -> bool {
        self.deciding.as_ref().is_some_and(Explained::is_known)
    }

    pub(crate) fn forget_search(&mut self) {
        self.deciding = None;
    }

    /// Returns whether any replays are unfinished.
    pub(crate) fn is_working(&self) -> bool {
        self.all().any(|explained| explained.work.is_some())
    }

    /// Returns whether the view has every verdict, even if it still lacks a next step.
    pub(crate) fn are_final(&self) -> bool {
        self.all()
            .all(|explained| explained.is_seen && explained.is_known())
    }

    pub(super) fn has_news(&self) -> bool {
        self.all().any(|explained| !explained.is_seen)
    }

    fn all(&self) -> impl Iterator<Item = &Explained> {
        let compared = self.compared.iter().map(|(_, explained)| explained);
        self.present.iter().chain(&self.deciding).chain(compared)
    }

    fn of_main_run(&mut self) -> impl Iterator<Item = &mut Explained> {
        self.present.iter_mut().chain(&mut self.deciding)
    }
}

/// The controller that explains the outcome.
pub struct Explaining;

impl Controller for Explaining {
    fn on(&self, state: &mut State, signal: Signal<'_>) {
        match signal {
            Signal::RunChanged => state.track.features.outcomes.present = None,
            Signal::Advanced if !state.paints_first && !settings::is_searching(state) => {
                continue_explaining(state);
                follow::settle_rest(state);
            }
            Signal::Refreshing => {
                seek_deciding_event(state);
                state.track.features.outcomes.shown =
                    explain_rest(state).or_else(|| explain_outcome(state));
                explain_compared(state);
                announce_result(state);
                state
                    .track
                    .features
                    .outcomes
                    .of_main_run()
                    .for_each(|explained| explained.is_seen = true);
                for (_, explained) in &mut state.track.features.outcomes.compared {
                    explained.is_seen = true;
                }
            }
            _ => {}
        }
    }
}

/// Explains the outcome at an instant. The explanation comes from a separate run, so it does not
/// depend on how the page got there.
async fn explain(scenario: Rc<Scenario>, at: Time) -> FoundExplanation {
    let outcome = outcome::explain_at(&scenario, at).await;
    (outcome.map(without_next_step), None)
}

/// Finds the event on which playback should rest, and explains the outcome there.
async fn find_deciding_event(
    scenario: Rc<Scenario>,
    action: Option<usize>,
    stories: Rc<[Story]>,
) -> FoundExplanation {
    let found = if Presentation::of(&scenario).plays_whole() {
        outcome::concluding_event(&scenario, action, &stories).await
    } else {
        outcome::deciding_event(&scenario, action, &stories).await
    };
    let (at, outcome) = found.unzip();
    (outcome.map(without_next_step), at)
}

fn without_next_step(outcome: outcome::Outcome) -> Rc<Explanation> {
    Rc::new(Explanation {
        outcome,
        next: None,
    })
}

/// Completes an explanation with a suggestion of what to try next.
async fn add_next_step(
    scenario: Rc<Scenario>,
    outcome: outcome::Outcome,
    at: Option<Time>,
) -> FoundExplanation {
    let next = next_step(&scenario, &outcome).await;
    (Some(Rc::new(Explanation { outcome, next })), at)
}

impl Explained {
    const fn is_known(&self) -> bool {
        self.result.is_some() || self.work.is_none()
    }

    /// Does at least one slice of the replays, and more while `has_time` allows. If `scenario` is
    /// given, then goes on to look for a next step.
    fn work_on(&mut self, scenario: Option<&Rc<Scenario>>, has_time: &dyn Fn() -> bool) {
        while let Some(work) = &mut self.work {
            if let Poll::Ready((result, at)) = advance(work) {
                // Publish the reason now, without waiting for the trial runs of the next step.
                self.work = match (&self.result, &result, scenario) {
                    (None, Some(explanation), Some(scenario)) => Some(Box::pin(add_next_step(
                        Rc::clone(scenario),
                        explanation.outcome.clone(),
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

/// Returns whether the page needs the code that explains outcomes, either to show an outcome or to
/// stop at a violation.
#[must_use]
pub fn needs_outcome(state: &State) -> bool {
    let view = &state.view;
    if !view.ui.mode.abilities().has_timeline {
        return false;
    }
    // A small frame avoids the download, unless a green verdict could hide an idle traitor.
    let is_wanted = !view.ui.mode.hides_bottom
        || view.ui.mode.has_sliders
        || view.ui.bottom.reason == ReasonMode::Asked
        || conflicts::may_show_conflict(state);
    follow::needs_deciding_event(state)
        || view.has_outcome() && is_wanted
        || view.comparison.is_some() && view.is_over()
}

/// Returns whether the outcome is so costly to explain that this is done only on request.
pub(crate) fn is_outcome_costly(state: &State) -> bool {
    verdict::is_outcome_costly(&state.track.present, state.ui.mode.has_sliders)
}

/// Announces the bound, the verdict and the reason to screen readers, once the run stands still. A
/// lesson has its own reply instead.
fn announce_result(state: &mut State) {
    let Some(explanation) = &state.track.features.outcomes.shown else {
        return state.narration.announcer.forget_result();
    };
    if !state.playback.is_playing() && !follow::may_jump(state) && state.ui.place.study.is_none() {
        let bound = announcer::spoken_bound(state);
        let outcome = &explanation.outcome;
        let title = outcome.heading(state.track.present.spec);
        let reason = state.track.present.names().sentence(&outcome.text());
        let text = format!("{bound} {title}. {reason}");
        state.narration.announcer.queue_result(text);
    }
}

/// Returns the explanation of the current instant, and starts the replays for it if necessary. The
/// explanation changes only when the gravest violation does.
fn explain_outcome(state: &mut State) -> Option<Rc<Explanation>> {
    let track = &state.track;
    let ui = &state.ui;
    if !ui.allows(Fact::Outcome)
        || !ui.mode.abilities().has_timeline
        || state.has_comparison()
        || track.session.busy()
        || settings::is_searching(state)
    {
        return None;
    }
    let reader = track.session.reader();
    let present = &track.present;
    let violation = reader.with_world(outcome::violation);
    let is_steady = track.steady_since().is_some_and(|at| present.now >= at);
    let is_over = present.ended || is_steady;
    let at = verdict::outcome_instant(present, violation.is_some(), is_over)?;
    // In a consensus system, every violation is the subject of the outcome, so the end of the run
    // needs no new explanation.
    let is_final = is_over && !state.view.has_own_reasons();
    let is_asked = ui.bottom.reason == ReasonMode::Asked;
    if track
        .features
        .outcomes
        .present
        .as_ref()
        .is_none_or(|explained| explained.violation != violation || explained.is_final != is_final)
    {
        let is_shown = is_over && ui.place.study.is_none() || ui.mode.has_sliders;
        let is_unwanted = !is_shown && !state.view.has_own_reasons();
        if !is_asked && (is_outcome_costly(state) || is_unwanted) {
            return None;
        }
        state.track.features.outcomes.present = Some(Explained {
            violation,
            is_final,
            work: Some(Box::pin(explain(Rc::clone(&track.scenario), at))),
            ..Explained::default()
        });
        continue_explaining(state);
    }
    state
        .track
        .features
        .outcomes
        .present
        .as_ref()?
        .result
        .clone()
}

/// Works out the outcome of each run in a comparison, once the main run is over.
fn explain_compared(state: &mut State) {
    let outcomes = &mut state.track.features.outcomes;
    let mut earlier = std::mem::take(&mut outcomes.compared);
    outcomes.shown_compared = Default::default();
    let track = &state.track;
    let ui = &state.ui;
    let is_over = track.present.ended
        || track
            .steady_since()
            .is_some_and(|at| track.present.now >= at);
    let is_hidden = !ui.allows(Fact::Outcome);
    if state.compared.second().is_none() || !is_over || is_hidden || is_outcome_costly(state) {
        return;
    }
    let others = state.compared.iter();
    let runs = std::iter::once((&state.track.scenario, &state.track.present))
        .chain(others.map(|run| (&run.scenario, &run.present)));
    for (index, (scenario, present)) in runs.enumerate() {
        // A lesson's second run stops with the first, whether or not it is over.
        let is_cut_short = index > 0 && ui.place.study.is_some() && !present.ended;
        let is_violated = state.view.has_own_reasons()
            && FirstViolation::gravest(&present.properties, &|violation| {
                violation.may_lead(scenario)
            })
            .is_some();
        if is_cut_short
            || is_violated
            || !present.awaited.is_empty()
            || verdict::is_outcome_costly(present, true)
        {
            continue;
        }
        // Reuse the explanation that is already known or under way for this scenario.
        let explained = match earlier
            .iter()
            .position(|(known_scenario, _)| Rc::ptr_eq(known_scenario, scenario))
        {
            Some(position) => earlier.swap_remove(position).1,
            None => Explained {
                work: Some(Box::pin(explain(Rc::clone(scenario), Time::NEVER))),
                ..Explained::default()
            },
        };
        state.track.features.outcomes.shown_compared[index].clone_from(&explained.result);
        state
            .track
            .features
            .outcomes
            .compared
            .push((Rc::clone(scenario), explained));
    }
}

/// Returns the run's stories, or `None` while they are still being computed.
fn known_stories(state: &State) -> Option<Rc<[Story]>> {
    let known = state.track.features.stories.all().cloned();
    known.or_else(|| (!stories::needs_stories(state)).then(Rc::default))
}

/// Starts the search for the deciding event, if playback is expected to rest there.
fn seek_deciding_event(state: &mut State) {
    if follow::needs_deciding_event(state)
        && let Some(rest) = state.playback.rest()
        && let Some(stories) = known_stories(state)
    {
        state
            .track
            .features
            .outcomes
            .deciding
            .get_or_insert_with(|| Explained {
                work: Some(Box::pin(find_deciding_event(
                    Rc::clone(&state.track.scenario),
                    rest.action(),
                    stories,
                ))),
                ..Explained::default()
            });
    }
}

/// Returns the explanation of the deciding event, while playback rests on that event.
fn explain_rest(state: &State) -> Option<Rc<Explanation>> {
    let is_shown = follow::is_resting(state) && state.view.can_explain();
    if !is_shown {
        return None;
    }
    state
        .track
        .features
        .outcomes
        .deciding
        .as_ref()?
        .result
        .clone()
}

/// Gives the replays their share of a frame.
fn continue_explaining(state: &mut State) {
    let deadline = state.background_deadline();
    let scenario = Rc::clone(&state.track.scenario);
    // A read-only page offers no next step.
    let for_next_step = (!state.ui.mode.locked).then_some(&scenario);
    for explained in state.track.features.outcomes.of_main_run() {
        explained.work_on(for_next_step, &|| !deadline.passed());
    }
    for (_, explained) in &mut state.track.features.outcomes.compared {
        explained.work_on(None, &|| !deadline.passed());
    }
}
