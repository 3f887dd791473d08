//! Chooses the caption below the stage, and makes playback wait until a new caption has been read.
//!
//! During playback, the caption is the first of these that exists: a step of the run's account or a
//! passage of a demo; a *beat* of a failure's story (the fault, the wait, the detection or the
//! recovery); or the current step of the protocol. A paused run gets a full sentence instead. The
//! outcome, or a lesson's answer, replaces any of these.
//!
//! Each caption has a *topic*. A new topic holds playback for its reading time. A topic that has
//! already been read gets less time, or is skipped.

use super::closing::{self, Closing};
use super::{accounts, clicker, no_effect, stories};
use crate::narration::answer::{measured, proved};
use crate::narration::narrator::beats::{self, StoryPosition};
use crate::narration::narrator::passages::{self, PASSAGE, WORD_MS};
use crate::narration::narrator::steps::{Caption, LULL, SKIP, Steps, Viewer};
use crate::narration::narrator::written;
use crate::state::{Controller, Signal, State, follow};
use crate::ui::Part;
use quorumscope_course::lesson::Task;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::trace::event_log::EventLog;
use quorumscope_engine::trace::{Event, event_index};
use quorumscope_explain::account::passages::Passages;
use quorumscope_explain::narrator::Level;
use quorumscope_explain::narrator::caption::{Violation, fallback, most_severe, violations};
use quorumscope_explain::narrator::story::NarratedLog;
use quorumscope_explain::narrator::{Line, Narrator, Tone};
use quorumscope_explain::outcome::{Outcome, story};
use quorumscope_session::names::Names;
use quorumscope_session::playback::{PlaybackCommand, Rest, Tempo, Wait};
use quorumscope_session::visibility::Fact;
use quorumscope_systems::Presentation;
use std::rc::Rc;
use std::task::Poll;

/// The number of recent narration lines that are candidates for the caption of a paused run.
const RECENT_LINES: usize = 8;
/// The minimum wall time of a phase's caption, in milliseconds. It is short because the phase bar
/// shows the same information.
const GLIMPSE_MS: f64 = 350.0;
/// The minimum time before a caption may be replaced by one that was said before, in milliseconds
/// of playback.
const DWELL_MS: f64 = 800.0;

/// The minimum wall time of a beat, in milliseconds. The viewer needs this time to find the beat's
/// node.
const BEAT_MS: f64 = 1_500.0;
/// The maximum wall time for which a beat that has been read stays until the next beat, in
/// milliseconds.
const SEQUEL_MS: f64 = 700.0;

/// How long playback holds when a phase closes its first ring of votes, in milliseconds.
const CLOSED_RING_MS: f64 = 600.0;

/// The controller that chooses the caption.
pub struct Captions;

impl Controller for Captions {
    fn on(&self, state: &mut State, signal: Signal<'_>) {
        match signal {
            Signal::Painting if state.playback.is_playing() => {
                let shown = state.track.features.captions.playing.as_ref();
                let now = state.track.session.now();
                if shown.is_none_or(|caption| !caption.during.contains(&now)) {
                    // Force a render, so that the caption and the phase change in the same frame as
                    // the stage.
                    state.rendered_at = f64::NEG_INFINITY;
                }
            }
            Signal::Advanced if state.track.features.account.is_working() => {
                accounts::work(state);
                if !state.track.features.account.is_working() {
                    state.rendered_at = f64::NEG_INFINITY;
                }
            }
            Signal::Refreshing => {
                // Start on the account now. In a small run, a fault's first caption then already
                // comes from the account.
                if !state.track.features.account.is_working() {
                    accounts::work(state);
                }
                state.track.features.captions.violations = update_caption(state).into();
                state.track.features.captions.warning = no_effect::script_warning(state);
                state.track.features.captions.answer = answer_line(state);
                state.track.features.captions.stop = clicker::line(state);
                state.track.features.captions.closing =
                    closing::closing_caption(state, paused_beat(state).is_some());
            }
            _ => {}
        }
    }
}

/// The candidates for a run's caption, and what has been shown so far.
#[derive(Default)]
pub(crate) struct Captioner {
    steps: Steps,
    /// The passages of a demo, keyed by the number of stories and the visitor's added action at the
    /// time they were built.
    passages: Option<((usize, Option<usize>), Passages)>,
    playing: Option<Caption>,
    paused: Option<Line>,
    /// The ending of the account, which replaces the caption once the run is over.
    closing: Option<Closing>,
    /// The answer to a lesson's step, which also replaces the caption. Its times stay as exact as
    /// those in the step's text.
    answer: Option<Line>,
    /// The step at which the clicker has stopped, which also replaces the caption.
    stop: Option<Line>,
    warning: Option<Rc<str>>,
    violations: Rc<[Violation]>,
    /// The number of violations that have been announced to screen readers.
    announced: usize,
    /// The number of phases of the first request that had closed a ring in the previous frame.
    closed_phases: usize,
    /// The number of closed phases on which playback has already held.
    held_phases: usize,
}

impl Captioner {
    /// Returns the text below the stage. `outcome` is pending while the page is still working out
    /// the run's outcome.
    pub(crate) fn shown(
        &self,
        names: Names<'_>,
        outcome: Poll<Option<&Outcome>>,
    ) -> Option<Rc<Line>> {
        if let Some(answer) = &self.answer {
            return Some(Rc::new(names.line_with_exact_times(answer)));
        }
        let closing = self
            .closing
            .as_ref()
            .and_then(|closing| closing.line(outcome));
        let replacement = self.stop.as_ref().or(closing.as_ref());
        Some(Rc::new(names.line(replacement.or(self.line())?)))
    }

    /// Returns why the script action at the current instant has no effect, if it has none.
    pub(crate) fn warning(&self, names: Names<'_>) -> Option<Rc<str>> {
        Some(names.sentence(self.warning.as_ref()?).into())
    }

    /// Returns the first violation of each property so far.
    pub(crate) fn violations(&self) -> Rc<[Violation]> {
        Rc::clone(&self.violations)
    }

    /// Returns the violations that have occurred since the last call.
    pub(crate) fn take_new_violations(&mut self) -> &[Violation] {
        let announced = std::mem::replace(&mut self.announced, self.violations.len());
        self.violations.get(announced..).unwrap_or_default()
    }

    /// Returns the topic of the caption that playback is showing.
    #[cfg(test)]
    pub(crate) fn topic(&self) -> Option<quorumscope_explain::narrator::Topic> {
        Some(self.playing.as_ref()?.topic)
    }

    /// Returns whether a passage of a demo sets the speed. A passage skips nothing, however fast it
    /// plays.
    pub(crate) fn is_in_passage(&self) -> bool {
        self.playing
            .as_ref()
            .is_some_and(|caption| caption.topic.0 == PASSAGE)
    }

    /// Returns the ordinary caption of the current instant.
    fn line(&self) -> Option<&Line> {
        let playing = self.playing.as_ref().map(|caption| &caption.line);
        playing.or(self.paused.as_ref())
    }

    /// Returns the time of the script action that the caption reports, if any.
    pub(crate) fn action_time(&self) -> Option<Time> {
        let line = self.line()?;
        (line.tone == Tone::Action).then_some(line.at)
    }
}

/// Chooses the caption, and returns the violations so far.
fn update_caption(state: &mut State) -> Vec<Violation> {
    let viewer = Viewer {
        visibility: state.ui.visibility(),
        dwell: Span((DWELL_MS * state.playback.speed()) as u64),
    };
    // Take the captioner out of the state, so that it can change while the rest of the state is
    // read.
    let mut captioner = std::mem::take(&mut state.track.features.captions);
    let previous = captioner.playing.take();
    let (mut passage, passage_ms) = passage(state, &mut captioner).unzip();
    let violations_so_far = state.track.session.reader().with_world(|world| {
        let narrator = narrator(state, world.event_log());
        let mut violations_so_far = violations(&narrator);
        if !viewer.visibility.allows(Fact::OtherNodes) {
            violations_so_far.clear();
        }
        // A written passage has precedence. Otherwise a playing run gets a beat or a step, and a
        // paused run gets a full sentence.
        if passage.is_some() {
            captioner.playing = passage.take();
        } else if state.playback.is_playing() {
            let present = &*state.track.present;
            let phases = &state.track.marks.phases;
            captioner.steps.yield_to(stories::shown_stories(state));
            let position = StoryPosition::of(stories::shown_stories(state), present.now);
            let caption = position.caption(present, || {
                let mut caption = captioner
                    .steps
                    .caption(narrator, world, present, phases, viewer);
                let has_reason =
                    explains_phases(state) && caption.add_reason(narrator, phases, present);
                if has_reason && !is_repeat(state, &caption) {
                    // Slow the messages down so that they travel for as long as the two sentences
                    // take to read.
                    caption.tempo = Tempo::Wait;
                }
                if skips(state, &caption, previous.as_ref()) {
                    captioner.steps.skip(present, phases)
                } else {
                    caption
                }
            });
            let shortcut = previous
                .as_ref()
                .and_then(|previous| shortcut(state, &position, &caption, previous));
            captioner.playing = Some(shortcut.unwrap_or(caption));
        } else {
            captioner.paused = full_caption(state, narrator, viewer, &violations_so_far);
        }
        violations_so_far
    });
    state.track.features.captions = captioner;
    wait_for_caption(state, previous.as_ref(), passage_ms);
    keep_deadline(state, previous.as_ref());
    violations_so_far
}

/// Skips to the deciding event, instead of showing a new caption that could not be read before
/// playback's deadline.
fn keep_deadline(state: &mut State, previous: Option<&Caption>) {
    let Some(rest_at) = follow::rest_ahead(state) else {
        return;
    };
    let shown = state.track.features.captions.playing.as_ref().zip(previous);
    if shown.is_none_or(|(caption, previous)| !caption.line.reads_as(&previous.line)) {
        state.playback.apply(PlaybackCommand::KeepDeadline(rest_at));
    }
    if state.playback.is_skipping() && state.playback.is_playing() {
        let present = &state.track.present;
        let last_event = present.events.saturating_sub(1);
        state.track.features.captions.playing =
            Some(beats::skipping(last_event, present.now, rest_at));
        state.playback.apply(PlaybackCommand::WaitFor(None));
    }
}

/// Returns whether the captions say why each phase is needed.
///
/// The captions of a run with faults are about the faults instead. A visitor who has moved a
/// setting is waiting for its result, and gets no explanations either.
fn explains_phases(state: &State) -> bool {
    !story::is_possible(&state.track.scenario) && !state.playback.has_deadline()
}

/// Returns the written caption of a playing run and its remaining wall time in milliseconds. The
/// caption is a step of the account, or otherwise a passage of a demo.
fn passage(state: &State, captioner: &mut Captioner) -> Option<(Caption, f64)> {
    let State { track, ui, .. } = state;
    let stories = stories::shown_stories(state);
    let may_tell =
        state.playback.is_playing() && ui.allows(Fact::Outcome) && ui.place.study.is_none();
    if let Some(account) = accounts::shown_account(state)
        && may_tell
    {
        let delay = track.scenario.latency.sampled_mean();
        return written::caption(account, stories, &track.present, delay);
    }
    let declared_steps = Presentation::of(&track.scenario).account?.steps;
    if !may_tell || !track.session.is_end_known() {
        return None;
    }
    let added_action = state.playback.rest().and_then(Rest::action);
    // Build the passages again only if the number of stories or the added action has changed.
    let cache_key = (stories.len(), added_action);
    captioner
        .passages
        .take_if(|(cached_key, _)| *cached_key != cache_key);
    let timeline_end = state.timeline().end();
    let end = follow::rest_ahead(state).map_or(timeline_end, |rest| rest.min(timeline_end));
    track.session.reader().with_world(|world| {
        let (_, passages) = captioner.passages.get_or_insert_with(|| {
            (
                cache_key,
                Passages::of(declared_steps, world, stories, added_action),
            )
        });
        passages::caption(passages, world, &track.present, end)
    })
}

/// Returns a caption that skips to the next beat, if playback is taking too long.
///
/// This happens in a story that has grown long. It also happens before a preset's first fault,
/// during repeated steps or the single steps of several clients.
fn shortcut(
    state: &State,
    position: &StoryPosition<'_>,
    step: &Caption,
    previous: &Caption,
) -> Option<Caption> {
    let rest = state
        .playback
        .rest()
        .filter(|_| !state.playback.is_speed_chosen())?;
    let is_late = if rest.is_awaited() {
        position.is_overlong(rest.played_ms())
    } else {
        let is_phase = step.topic.0 == state.track.present.spec.name;
        let is_one_of_many = state.track.scenario.clients() > 1 && !is_phase;
        state.track.preset.is_some()
            && (is_repeat(state, step) || is_one_of_many)
            && position.is_fault_far(rest.played_ms(), state.playback.speed())
    };
    position.shortcut(step, previous, is_late)
}

/// Returns whether a caption says nothing new, because it is a filler or its topic has been read.
fn is_repeat(state: &State, caption: &Caption) -> bool {
    matches!(caption.topic, LULL | SKIP) || state.narration.awaited_topics.contains(&caption.topic)
}

/// Returns whether playback hurries past `caption`. A caption that is still being read stays.
fn skips(state: &State, caption: &Caption, previous: Option<&Caption>) -> bool {
    let now = state.track.session.now();
    let is_being_read = state.playback.wait().is_some_and(|wait| wait.ms > 0.0);
    match previous.filter(|shown| shown.during.contains(&now)) {
        Some(shown) if shown.topic != SKIP => false,
        Some(_) if is_being_read => true,
        _ => {
            state.playback.has_skip_speed()
                && is_repeat(state, caption)
                && caption.line.tone != Tone::Action
        }
    }
}

/// Makes playback wait until a new caption has been read, and keeps a repeated caption from
/// flickering.
fn wait_for_caption(state: &mut State, previous: Option<&Caption>, passage_ms: Option<f64>) {
    // Captions do not set the pace if the user has chosen a speed, an author's note is shown, or
    // playback is heading for a lesson's answer.
    let is_paced_otherwise = state.playback.is_speed_chosen()
        || state.track.has_goal
        || state.narration.notes.cursor.shown().is_some()
        || state.ui.mode.hidden.contains(&Part::Caption)
        || state
            .lesson_limits()
            .is_some_and(|limits| limits.halt.is_some());
    let wait = state.playback.wait();
    let hold_ms = if has_closed_a_ring(state) {
        CLOSED_RING_MS
    } else {
        wait.map_or(0.0, |wait| wait.hold_ms)
    };
    let caption = match &state.track.features.captions.playing {
        Some(caption) if !is_paced_otherwise => caption,
        _ => return state.playback.apply(PlaybackCommand::WaitFor(None)),
    };
    let previous = previous.zip(wait);
    // A topic counts as read only if its caption stayed until the last word.
    if let Some((shown, wait)) = previous
        && !shown.line.reads_as(&caption.line)
        && wait.ms < WORD_MS
        && !is_repeat(state, shown)
    {
        state.narration.awaited_topics.push(shown.topic);
    }
    let ms = wait_ms(state, caption, previous);
    state.playback.apply(PlaybackCommand::WaitFor(Some(Wait {
        at: caption.clearest,
        end: caption.during.end,
        ms: passage_ms.unwrap_or(ms),
        tempo: caption.tempo,
        hold_ms,
    })));
}

/// Returns whether a phase of the first request has closed its first ring since the last call, on a
/// page that shows the phases. Later requests repeat the picture, so they play without a hold.
fn has_closed_a_ring(state: &mut State) -> bool {
    let present = &state.track.present;
    let closed = present
        .board
        .rings
        .closed_for_first_request(present.servers());
    let captioner = &mut state.track.features.captions;
    let closed_before = std::mem::replace(&mut captioner.closed_phases, closed);
    // Like the wait for a caption, the hold applies only the first time that the viewer sees a
    // phase close.
    if closed <= closed_before.max(captioner.held_phases) || !state.playback.is_playing() {
        return false;
    }
    captioner.held_phases = closed;
    state.ui.allows(Fact::GlobalState) && !state.ui.mode.hidden.contains(&Part::Phases)
}

/// Returns the wall time that `caption` still needs, in milliseconds. `previous` is the caption of
/// the last update, with what is left of its wait.
fn wait_ms(state: &State, caption: &Caption, previous: Option<(&Caption, Wait)>) -> f64 {
    // The title of a beat is taken in at a glance, so it does not count as a word.
    let words = caption.line.words() - usize::from(caption.line.beat.is_some());
    let reading_ms = WORD_MS * words as f64;
    let is_same = |shown: &Caption| {
        shown.line.reads_as(&caption.line) && shown.is_sequel == caption.is_sequel
    };
    // `natural_ms` is how long the caption would stay if playback did not wait.
    let remaining = caption.during.end.since(state.track.session.now());
    let natural_ms = remaining.0 as f64 / state.playback.speed();
    match previous {
        // The same caption continues, and so does its wait.
        Some((shown, wait))
            if is_same(shown)
                && (caption.tempo != Tempo::Wait || shown.during.end == caption.during.end) =>
        {
            wait.ms
        }
        _ if caption.is_sequel => natural_ms.min(SEQUEL_MS),
        Some((shown, _)) if is_same(shown) => natural_ms.min(SEQUEL_MS),
        _ if matches!(caption.tempo, Tempo::Wait | Tempo::Beat) => reading_ms.max(BEAT_MS),
        _ if !is_repeat(state, caption) => DWELL_MS.max(reading_ms),
        // A caption that was said before gets only a glimpse, or half its reading time.
        _ if caption.topic == LULL || caption.topic.0 == state.track.present.spec.name => {
            GLIMPSE_MS
        }
        _ => DWELL_MS.max(reading_ms / 2.0),
    }
}

/// Returns the full sentence for a paused run.
///
/// In order of preference, the sentence describes the user's action or single step, a violation at
/// this instant, the current beat, the point of a run beyond its bound, or the latest event.
fn full_caption(
    state: &State,
    narrator: Narrator<'_>,
    viewer: Viewer,
    violated: &[Violation],
) -> Option<Line> {
    let present = &state.track.present;
    let level = state.ui.level();
    let event_count = present.events as usize;
    let shown = |event: &Event| viewer.visibility.shows_once_past(event);
    let story = |level| NarratedLog::new(narrator, level, &shown);
    let step_at = |level| most_important(story(level).step(event_count));
    // The chosen level of detail may have no words for the event of a single step, so fall back to
    // the most detailed level.
    let step = || step_at(level).or_else(|| step_at(Level::Paper));
    let mut recent = story(level).newest(event_count, RECENT_LINES);
    recent.extend(fallback(
        narrator,
        level,
        &shown,
        event_count,
        recent.last(),
    ));
    // Collect the candidates. The chain below picks the first that exists.
    let injected_at = state.edits.injected_at.filter(|at| present.now <= *at);
    let is_injected = |line: &&Line| line.tone == Tone::Action && Some(line.at) == injected_at;
    let violation = most_severe(violated).filter(|violation| violation.line.at == present.now);
    let beat = paused_beat(state);
    let beyond_bound = accounts::beyond_bound(state);
    let injected = recent.iter().rfind(is_injected).cloned();
    injected
        .filter(|_| beat.is_none())
        .or_else(|| state.playback.has_stepped().then(step)?)
        .or_else(|| {
            let mut line = violation?.line.clone();
            // If the account's steps have led to this violation, end on the account's point.
            if let Some(account) = accounts::shown_account(state)
                .filter(|shown_account| shown_account.point.at == present.now)
            {
                let tone = line.tone;
                let point = written::point(account, present);
                return Some(Line { tone, ..point });
            }
            let cause = beyond_bound.filter(|account| account.point.at == present.now);
            line.why = (cause.map(|account| account.point.sentence.clone())).or(line.why);
            Some(line)
        })
        .or(beat)
        .or_else(|| {
            let account = beyond_bound.filter(|_| follow::is_resting(state))?;
            Some(written::point(account, present))
        })
        .or_else(|| recent.pop())
}

/// Returns the part of the account, or otherwise the beat, at which the paused run stands.
///
/// Returns `None` after a single step, which gets the sentence of its event. The same applies in a
/// lesson, whose text may refer to that sentence.
fn paused_beat(state: &State) -> Option<Line> {
    let present = &state.track.present;
    if state.playback.has_stepped() || state.ui.place.study.is_some() {
        return None;
    }
    let stories = stories::shown_stories(state);
    let account_line = accounts::shown_account(state).and_then(|account| {
        if follow::is_resting(state) || present.now == account.point.at {
            Some(written::point(account, present))
        } else {
            written::line(account, stories, present)
        }
    });
    let beat = || StoryPosition::of(stories, present.now).main_beat();
    account_line.or_else(|| Some(beats::line(beat()?, present)))
}

pub(in crate::state) fn narrator<'a>(state: &'a State, log: &'a EventLog) -> Narrator<'a> {
    let track = &state.track;
    Narrator {
        scenario: &track.visible_scenario,
        properties: &track.present.properties,
        event_log: Some(log),
        no_effect_actions: &track.present.no_effect_actions,
        repeats: track.marks.repeats.repeated(),
    }
}

/// Returns the answer of a lesson's step as a caption, at the instant where the run stops to show
/// it.
///
/// The latest event at that instant is often arbitrary, and would make a poor caption. A violation
/// at that instant keeps its own caption.
fn answer_line(state: &State) -> Option<Line> {
    let study = state.ui.place.study.as_ref()?;
    let outcome = study.explained_outcome()?;
    let step = study.step()?;
    let stop_at = study.rests_at()?;
    let present = &state.track.present;
    let is_at_stop = state.has_reached(stop_at) && present.now <= stop_at;
    if !is_at_stop || state.playback.is_playing() || state.playback.has_stepped() {
        return None;
    }
    if let Some(ruling) = &outcome.ruling {
        return Some(proved(ruling, present));
    }
    let mut violations = state.track.features.captions.violations.iter();
    if violations.any(|violation| violation.line.at == present.now) {
        return None;
    }
    // If the learner had to select an event, that event is the answer.
    let selected = outcome.evidence.filter(|event| {
        matches!(step.task, Task::Point(_)) && (event.run, event.at) == (0, present.now)
    });
    let narrated = selected.and_then(|selected| {
        state.track.session.reader().event_log(|log| {
            let event = log.events.get(event_index(&log.events, selected.event))?;
            narrator(state, log).narrate(event, Level::Paper)
        })
    });
    narrated.or_else(|| measured(&outcome.exhibits, step.beside().is_some(), present))
}

/// Joins the narration lines that report violations into one line. If there are none, returns the
/// last line.
fn most_important(lines: Vec<Line>) -> Option<Line> {
    let last_line = lines.last().cloned()?;
    let mut violation_lines = lines
        .into_iter()
        .filter(|line| line.tone == Tone::Violation);
    let Some(mut joined) = violation_lines.next() else {
        return Some(last_line);
    };
    for line in violation_lines {
        joined.text.push(' ');
        joined.text.push_str(&line.text);
        joined.args.extend(line.args);
        joined.last = line.last;
    }
    Some(joined)
}
