//! Computes the run's outcome and its deciding event, and announces the result.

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

/// What replays find: an explanation, and the time of the deciding event if that was asked for.
type FoundExplanation = (Option<Rc<Explanation>>, Option<Time>);

/// The explanation of an outcome, which is worked out over several frames.
#[derive(Default)]
struct Explained {
    /// The severity and the time of the violation that it is for, if any.
    violation: Option<(u8, Time)>,
    /// Whether it is for the whole run, whose subject may be another than an early violation.
    is_final: bool,
    /// The replays, until they are done.
    work: Option<Sliced<'static, FoundExplanation>>,
    result: Option<Rc<Explanation>>,
    deciding_event: Option<Time>,
    /// Whether a view has been built since the result last changed.
    is_seen: bool,
}

/// The event that decides a run.
#[derive(Clone, Copy)]
pub(crate) struct DecidingEvent {
    pub(crate) at: Time,
    pub(crate) is_violation: bool,
}

/// The outcomes that are known or being worked out.
#[derive(Default)]
pub(crate) struct Outcomes {
    /// That at the present instant.
    present: Option<Explained>,
    /// That at the deciding event, once its search has begun.
    deciding: Option<Explained>,
    /// That of each of the runs that stand side by side, with its scenario.
    compared: Vec<(Rc<Scenario>, Explained)>,
    shown: Option<Rc<Explanation>>,
    shown_compared: [Option<Rc<Explanation>>; 3],
}

impl Outcomes {
    /// The explanation of the main run alone, if one is due.
    pub(crate) fn shown(&self) -> Option<Rc<Explanation>> {
        self.shown.clone()
    }

    /// The outcome of the main run, alone or beside others, unless replays are still to find it.
    pub(crate) fn of_stage(&self) -> Poll<Option<&outcome::Outcome>> {
        match self.shown.as_ref().or(self.shown_compared[0].as_ref()) {
            None if self.all().any(|explained| !explained.is_known()) => Poll::Pending,
            shown => Poll::Ready(shown.map(|explanation| &explanation.outcome)),
        }
    }

    /// Those of the runs that stand side by side.
    pub(crate) fn shown_compared(&self) -> [Option<Rc<Explanation>>; 3] {
        self.shown_compared.clone()
    }

    /// The deciding event, once it is found.
    pub(crate) fn deciding_event(&self) -> Option<DecidingEvent> {
        let search = self.deciding.as_ref()?;
        Some(DecidingEvent {
            at: search.deciding_event?,
            is_violation: search.result.as_ref()?.outcome.kind() == OutcomeKind::Violated,
        })
    }

    /// Whether the search for it has begun.
    pub(crate) const fn has_search(&self) -> bool {
        self.deciding.is_some()
    }

    /// Whether that search has found the event, or has ended without one.
    pub(crate) fn is_search_over(&self) -> bool {
        self.deciding.as_ref().is_some_and(Explained::is_known)
    }

    pub(crate) fn forget_search(&mut self) {
        self.deciding = None;
    }

    /// Whether any replays are unfinished.
    pub(crate) fn is_working(&self) -> bool {
        self.all().any(|it| it.work.is_some())
    }

    /// Whether the view has each verdict, even if it still lacks a next step.
    pub(crate) fn are_final(&self) -> bool {
        self.all().all(|it| it.is_seen && it.is_known())
    }

    pub(super) fn has_news(&self) -> bool {
        self.all().any(|it| !it.is_seen)
    }

    fn all(&self) -> impl Iterator<Item = &Explained> {
        let compared = self.compared.iter().map(|(_, it)| it);
        self.present.iter().chain(&self.deciding).chain(compared)
    }

    fn of_main_run(&mut self) -> impl Iterator<Item = &mut Explained> {
        self.present.iter_mut().chain(&mut self.deciding)
    }
}

/// Explains the outcome.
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
                    .for_each(|it| it.is_seen = true);
                for (_, it) in &mut state.track.features.outcomes.compared {
                    it.is_seen = true;
                }
            }
            _ => {}
        }
    }
}

/// The outcome at an instant. It comes from a run of its own, so it does not depend on how the page
/// got there.
async fn explain(scenario: Rc<Scenario>, at: Time) -> FoundExplanation {
    let outcome = outcome::explain_at(&scenario, at).await;
    (outcome.map(without_next_step), None)
}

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

    /// Does slices of the replays while `has_time` allows, and at least one. With a `scenario`, it
    /// then looks for the next step.
    fn work_on(&mut self, scenario: Option<&Rc<Scenario>>, has_time: &dyn Fn() -> bool) {
        while let Some(work) = &mut self.work {
            if let Poll::Ready((result, at)) = advance(work) {
                // The reason does not wait for the trial runs of the next step.
                self.work = match (&self.result, &result, scenario) {
                    (None, Some(it), Some(scenario)) => Some(Box::pin(add_next_step(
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

/// Whether the page needs the explanation of outcomes: to show one, or to stop at a violation.
#[must_use]
pub fn needs_outcome(state: &State) -> bool {
    let view = &state.view;
    if !view.ui.mode.abilities().has_timeline {
        return false;
    }
    // A small frame saves the download, unless a green verdict could hide an idle traitor.
    let is_wanted = !view.ui.mode.hides_bottom
        || view.ui.mode.has_sliders
        || view.ui.bottom.reason == ReasonMode::Asked
        || conflicts::may_show_conflict(state);
    follow::needs_deciding_event(state)
        || view.has_outcome() && is_wanted
        || view.comparison.is_some() && view.is_over()
}

/// Whether the outcome is explained only on request.
pub(crate) fn is_outcome_costly(state: &State) -> bool {
    verdict::is_outcome_costly(&state.track.present, state.ui.mode.has_sliders)
}

/// Announces the bound, the verdict and the reason once the run stands still. A lesson has its
/// own reply.
fn announce_result(state: &mut State) {
    let Some(explanation) = &state.track.features.outcomes.shown else {
        return state.narration.announcer.forget_result();
    };
    if !state.playback.is_playing() && !follow::may_jump(state) && state.ui.place.study.is_none() {
        let bound = announcer::spoken_bound(state);
        let outcome = &explanation.outcome;
        let title = outcome.heading(state.track.present.spec);
        let says = state.track.present.names().sentence(&outcome.text());
        let text = format!("{bound} {title}. {says}");
        state.narration.announcer.queue_result(text);
    }
}

/// The explanation of the present instant; it changes only with the gravest violation.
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
    // In consensus, every violation is the subject.
    let is_final = is_over && !state.view.has_own_reasons();
    let is_asked = ui.bottom.reason == ReasonMode::Asked;
    if track
        .features
        .outcomes
        .present
        .as_ref()
        .is_none_or(|it| it.violation != violation || it.is_final != is_final)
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

/// Side by side, works out the outcome of each run once the main one is over.
fn explain_compared(state: &mut State) {
    let own = &mut state.track.features.outcomes;
    let mut known = std::mem::take(&mut own.compared);
    own.shown_compared = Default::default();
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
        .chain(others.map(|it| (&it.scenario, &it.present)));
    for (index, (scenario, present)) in runs.enumerate() {
        // A lesson's second run stops with the first, whether or not it is over.
        let is_cut_short = index > 0 && ui.place.study.is_some() && !present.ended;
        let is_violated = state.view.has_own_reasons()
            && FirstViolation::gravest(&present.properties, &|it| it.may_lead(scenario)).is_some();
        if is_cut_short
            || is_violated
            || !present.awaited.is_empty()
            || verdict::is_outcome_costly(present, true)
        {
            continue;
        }
        let explained = match known.iter().position(|(it, _)| Rc::ptr_eq(it, scenario)) {
            Some(place) => known.swap_remove(place).1,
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

/// The run's stories; `None` while they are still to come.
fn known_stories(state: &State) -> Option<Rc<[Story]>> {
    let known = state.track.features.stories.all().cloned();
    known.or_else(|| (!stories::needs_stories(state)).then(Rc::default))
}

/// Begins the search for the deciding event, if a rest is expected.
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

/// The explanation of the deciding event, while playback rests on it.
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
    let stop = state.background_deadline();
    let scenario = Rc::clone(&state.track.scenario);
    // A read-only page offers no next step.
    let editable = (!state.ui.mode.locked).then_some(&scenario);
    for explained in state.track.features.outcomes.of_main_run() {
        explained.work_on(editable, &|| !stop.passed());
    }
    for (_, it) in &mut state.track.features.outcomes.compared {
        it.work_on(None, &|| !stop.passed());
    }
}
