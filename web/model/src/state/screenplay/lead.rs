//! The steps that lead to a figure's point: the author's notes, a written account's steps, or else
//! the page's own captions, which are chosen as a strip's are.
//!
//! A slider must answer at once, so the run is not played here. It jumps from one caption to the next.

use super::stills::{Candidate, Rank, choose, is_about_playback};
use super::{Screenplay, Shot, WORD_MS, subject};
use crate::action::Navigation;
use crate::narration::narrator::passages::PASSAGE;
use crate::narration::narrator::steps::LULL;
use crate::playback::{Approach, Command, Rest};
use crate::run::sorting::sorted_by_key;
use crate::state::features::captions::narrator;
use crate::state::features::stories;
use crate::ui::Level;
use crate::view::figure::LeadStep;
use quorumscope_engine::analysis::space_time::Arrow;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::account::{Account, Step};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::text::times::with_rounded_times;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::{World, issued_requests};
use quorumscope_explain::outcome::slices::pause;
use quorumscope_explain::outcome::story::Part;
use quorumscope_systems::Presentation;
use std::ops::Range;

/// The most steps before the point, unless an author has written more.
const MAX_STEPS: usize = 6;
/// Single events fill a story up to this many.
const MIN_STEPS: usize = 3;
/// How many steps may come before an action of the reader's.
const MAX_EARLIER: usize = 2;
/// The most captions that are looked at in one stretch of the run.
const MAX_CAPTIONS: usize = 40;
/// A written step shows the messages of this many delays: two round trips.
const DELAYS: u64 = 4;
/// The wall time in which the eye finds a step in the picture, in milliseconds.
const GLANCE_MS: u32 = 700;
/// The least wall time of a step, and of one that tells a longer passage, in milliseconds.
const STEP_MS: u32 = 2_200;
const PASSAGE_MS: u32 = 3_500;

/// The steps of an author's notes, whose words and instants stay as they are.
pub(super) fn of_notes(notes: &[Step], end: Time, scenario: &Scenario) -> Vec<LeadStep> {
    let shots = notes.iter().map(|note| Shot::of(note.at, &note.sentence));
    steps(&Vec::from_iter(shots), end, scenario)
}

/// The steps of a written account of two runs.
pub(super) fn of_twins(
    lead: &[Step],
    end: Time,
    [first, second]: [&dyn World; 2],
) -> Vec<LeadStep> {
    let shots = lead.iter().map(|step| Shot {
        at: clearest(step, first).max(clearest(step, second)),
        ..Shot::of(step.at, &step.sentence)
    });
    steps(&Vec::from_iter(shots), end, first.scenario())
}

/// The instant that shows a written step best. A message cannot be seen as it is sent, so a step
/// that sends any rests where the first to arrive is halfway.
fn clearest(step: &Step, world: &dyn World) -> Time {
    let events = &world.event_log().events;
    let since = &events[events.partition_point(|event| event.at < step.at)..];
    let mut sent = Vec::new();
    let mut arrival = step.at + world.scenario().latency.sampled_mean();
    for event in since {
        match event.kind {
            _ if event.at > step.at && sent.is_empty() => break,
            EventKind::Sent { message, .. } if event.at == step.at => {
                let is_told = match step.messages.is_empty() {
                    true => step.nodes.is_empty() || step.nodes.contains(&event.node),
                    false => step.messages.contains(&message),
                };
                sent.extend(is_told.then_some(message));
            }
            EventKind::Delivered(transit) | EventKind::Dropped(transit, _)
                if event.at > step.at && sent.contains(&transit.message) =>
            {
                arrival = event.at;
                break;
            }
            _ => {}
        }
    }
    match sent.is_empty() {
        true => step.at,
        false => Time(step.at.0.midpoint(arrival.0)),
    }
}

/// The instant that shows a demo's first passage, which follows a request until it is `over`. That
/// is its middle, unless no message travels then: in that case, halfway along the last one before.
fn under_way(over: Time, world: &dyn World) -> Time {
    let middle = Time(over.0 / 2);
    let mut arrows = world.event_log().events.iter().filter_map(Arrow::of);
    let last = arrows.rfind(|arrow| arrow.transit.sent < middle);
    match last {
        Some(arrow) if arrow.ended <= middle => Time(arrow.transit.sent.0.midpoint(arrow.ended.0)),
        _ => middle,
    }
}

/// Shots as steps, none of which reaches into the next.
fn steps(shots: &[Shot], end: Time, scenario: &Scenario) -> Vec<LeadStep> {
    let usual = scenario.latency.sampled_mean().times(DELAYS);
    let step = |(index, shot): (usize, &Shot)| {
        let next = shots.get(index + 1).map_or(end, |next| next.told).min(end);
        let from = shot.told.min(next);
        // At its own instant, the next step's events have happened.
        let last = Time(next.0.saturating_sub(1)).max(from);
        let words = shot.sentence.split_whitespace().count() as u32;
        let least = if shot.is_passage() {
            PASSAGE_MS
        } else {
            STEP_MS
        };
        let over = match shots {
            [_] => last,
            _ => shot.over.unwrap_or(from + usual),
        };
        LeadStep {
            from,
            at: shot.at.clamp(from, last),
            end: over.max(shot.at).clamp(from, last),
            ms: (GLANCE_MS + WORD_MS * words).max(least),
            sentence: shot.sentence.clone(),
            spotlight: shot.spotlight.clone(),
        }
    };
    Vec::from_iter(shots.iter().enumerate().map(step))
}

impl Shot {
    fn is_passage(&self) -> bool {
        self.topic.is_some_and(|(class, ..)| class == PASSAGE)
    }
}

impl Screenplay {
    /// The steps from `start` to a `point`. Most of them follow the action that was `added`.
    pub(super) async fn lead(
        &mut self,
        start: Time,
        point: &Shot,
        added: Option<usize>,
    ) -> Vec<LeadStep> {
        let mut shots = self.written_shots(point.at);
        let branch = added.map(|index| self.state.view.scenario.script[index].at);
        if shots.is_empty()
            || branch.is_some() && shots.iter().all(|shot| Some(shot.told) != branch)
        {
            shots = self.inferred_shots(start, point, added).await;
        }
        for shot in &mut shots {
            shot.sentence = with_rounded_times(&shot.sentence).into();
        }
        let shots = sorted_by_key(shots, |shot| shot.told.0);
        steps(&shots, point.at, &self.state.view.scenario)
    }

    /// Those of the written account. A demo's passages are captions of the page, among its beats.
    fn written_shots(&self, end: Time) -> Vec<Shot> {
        let is_demo = Presentation::of(&self.state.view.scenario).plays_whole();
        let Some(Account { lead, .. }) = self.account.as_ref().filter(|_| !is_demo) else {
            return Vec::new();
        };
        let shot = |(index, step): (usize, &Step)| {
            let mut shot = Shot::of(step.at, &self.on_stage(&step.sentence));
            shot.spotlight = subject::of_step(&self.state, step);
            if step.speed.is_some() {
                let next = lead.get(index + 1).map_or(end, |next| next.at);
                shot.topic = Some((PASSAGE, "", 0));
                shot.at = Time(step.at.0.midpoint(next.0));
                shot.over = Some(next);
            } else {
                let reader = &self.state.view.reader;
                shot.at = reader.with_world(|world| clearest(step, world));
            }
            shot
        };
        Vec::from_iter(lead.iter().enumerate().map(shot))
    }

    async fn inferred_shots(
        &mut self,
        start: Time,
        point: &Shot,
        added: Option<usize>,
    ) -> Vec<Shot> {
        let scenario = self.state.view.scenario.clone();
        let is_demo = Presentation::of(&scenario).plays_whole();
        let branch = added.map(|index| scenario.script[index].at);
        // A demo's first passages show it at work.
        let cause = match is_demo {
            true => Time::ZERO,
            false => self.cause(point.at).max(start),
        };
        let from = branch.map_or(cause, |branch| branch.min(cause));
        let mut chosen = Vec::from_iter(self.healthy(start..from));
        // Outcomes would be worked out anew at each instant.
        self.state.loading.controllers.truncate(2);
        self.shots.clear();
        if let Some(branch) = branch {
            self.skim(from..branch, added).await;
        }
        self.skim(branch.unwrap_or(from)..point.at, added).await;
        let mut all = match is_demo {
            true => self.passages(),
            false => self.distinct_candidates(),
        };
        all.retain(|(_, shot)| shot.told >= from && !point.sentence.contains(&*shot.sentence));
        if let Some(index) = added {
            let (earlier, later): (Vec<_>, Vec<_>) =
                (all.into_iter()).partition(|(_, shot)| Some(shot.told) < branch);
            choose(&mut chosen, earlier, point, MAX_EARLIER);
            chosen.extend(self.action(index, &later));
            all = later;
        }
        // Single events tell a story only where nothing else goes on.
        let is_simple = stories::told(&self.state).is_empty() && scenario.clients() <= 1;
        let (major, minor) = all.into_iter().partition(|(rank, _)| *rank <= Rank::Phase);
        choose(&mut chosen, major, point, MAX_STEPS);
        choose(
            &mut chosen,
            minor,
            point,
            if is_simple { MAX_STEPS } else { MIN_STEPS },
        );
        if chosen.is_empty() {
            let mut shots = self.shots.iter().filter(|shot| !is_about_playback(shot));
            let first = shots.find(|shot| !point.sentence.contains(&*shot.sentence));
            chosen.extend(first.cloned());
        }
        chosen
    }

    /// A strip's candidates, without those that repeat a beat or tell how a story ends.
    fn distinct_candidates(&self) -> Vec<Candidate> {
        let stories = stories::told(&self.state);
        let beats = || stories.iter().flat_map(|story| &story.beats);
        let repeats_beat = |shot: &Shot| {
            let mut reactions =
                beats().filter(|beat| matches!(beat.part, Part::Detection | Part::Recovery));
            reactions.any(|beat| beat.during.contains(&shot.told))
        };
        let is_result = |shot: &Shot| {
            let last = beats().next_back().filter(|beat| beat.part == Part::Result);
            last.is_some_and(|beat| beat.during.start == shot.told)
        };
        let mut all = self.candidates();
        all.retain(|(rank, shot)| match rank {
            Rank::Cause => true,
            Rank::Unusual | Rank::Decision | Rank::Step => !repeats_beat(shot),
            _ => !is_result(shot),
        });
        all
    }

    /// The step of an action of the reader's, which is told however often its kind has come before.
    fn action(&self, index: usize, later: &[Candidate]) -> Option<Shot> {
        let scenario = &self.state.view.scenario;
        let action = &scenario.script[index];
        // Only a beat has a title.
        let is_its_beat = |shot: &&Shot| {
            shot.told == action.at && (shot.caption != shot.sentence || shot.is_passage())
        };
        let beat = later.iter().map(|(_, shot)| shot).find(is_its_beat);
        beat.cloned().or_else(|| {
            self.state.view.reader.event_log(|log| {
                let mut events = log.events.iter();
                let event =
                    events.find(|event| event.kind == EventKind::ActionStarted(index as u32))?;
                let line = narrator(&self.state, log).narrate(event, Level::Paper)?;
                Some(Shot::of(action.at, &self.on_stage(&line.text)))
            })
        })
    }

    /// The step that shows the system before its first fault.
    fn healthy(&self, during: Range<Time>) -> Option<Shot> {
        let view = &self.state.view;
        let mut script = view.scenario.script.iter();
        if during.is_empty() || script.any(|action| action.is_failure() && action.at < during.end) {
            return None;
        }
        let (answered, failed) = view.reader.with_world(|world| {
            let ended = || {
                issued_requests(world)
                    .filter(|request| request.end().is_some_and(|end| end < during.end))
            };
            let answered = ended().filter(|request| request.response.is_some()).count();
            (answered, ended().any(|request| request.failed.is_some()))
        });
        let sentence = match (answered, failed) {
            (1.., false) => t!("At first nothing is faulty, and requests get their responses."),
            _ => t!("At first nothing is faulty."),
        };
        Some(Shot {
            at: Time(during.start.0.midpoint(during.end.0)),
            over: Some(during.end),
            ..Shot::of(during.start, sentence)
        })
    }

    /// A demo's captions. Its beats come before its passages if there is no room for all.
    fn passages(&self) -> Vec<Candidate> {
        let told = self.shots.iter().filter(|shot| !is_about_playback(shot));
        let ranked = told.map(|shot| match shot.topic {
            None if shot.caption != shot.sentence => (Rank::Reaction, shot.clone()),
            _ => (Rank::Beat, shot.clone()),
        });
        ranked.collect()
    }

    /// Adds one shot for each caption that playback would show in a stretch of the run.
    async fn skim(&mut self, during: Range<Time>, added: Option<usize>) {
        let mut now = during.start;
        for _ in 0..MAX_CAPTIONS {
            if now >= during.end {
                return;
            }
            self.state.navigate(&Navigation::PauseAt(now));
            while self.state.track.session.busy() {
                pause().await;
                self.state.continue_seek();
            }
            let rest = Rest::ahead(Approach::Unasked, added, None);
            self.state.playback.apply(Command::ExpectRest(Some(rest)));
            self.state.playback.apply(Command::Play);
            self.state.refresh();
            let Some(caption) = self.state.track.features.captions.playing() else {
                return;
            };
            let over = caption.during.end.clamp(now + Span(1), during.end);
            if !caption.is_sequel && caption.topic != LULL {
                let at = match caption.topic.0 {
                    PASSAGE if now == Time::ZERO => {
                        (self.state.view.reader).with_world(|world| under_way(over, world))
                    }
                    PASSAGE => Time(now.0.midpoint(over.0)),
                    _ => caption.clearest.clamp(now, over),
                };
                let shot = Shot {
                    at,
                    over: Some(over),
                    ..self.shot(0)
                };
                self.shots.push(shot);
            }
            now = over;
            pause().await;
        }
    }
}
