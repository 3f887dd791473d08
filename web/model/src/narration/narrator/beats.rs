//! Chooses the captions that tell the story of a failure during playback.
//!
//! A story follows one failure through several "beats", such as the fault, the wait, the detection
//! and the recovery. During a beat, the caption is the beat's sentence. Between beats, the captions
//! describe the protocol's ordinary steps, unless those would distract from the story.
//!
//! A story should not take too long to watch. When it does, or when the first fault is far off, a
//! "shortcut" caption skips straight to the next beat.

use super::steps::{Caption, LULL};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::registry;
use quorumscope_engine::t;
use quorumscope_engine::trace::EventId;
use quorumscope_explain::narrator::Topic;
use quorumscope_explain::narrator::{Line, Tone};
use quorumscope_explain::outcome::story::{Beat, BeatRole, Story};
use quorumscope_session::playback::Tempo;
use quorumscope_session::present::Present;

/// The class in the topic of a beat's caption.
const BEAT: &str = "beat:";

/// The topic of the caption that skips the ordinary steps of a long story.
pub(crate) const SHORTCUT: Topic = (BEAT, "shortcut", 0);
/// The wall time after which a story shows only its beats, in milliseconds. `BEAT_MS` is the wall
/// time of one beat.
const STORY_MS: f64 = 25_000.0;
const BEAT_MS: f64 = 3_000.0;
/// How long a preset plays before it may skip to its first fault, in milliseconds.
const PRELUDE_MS: f64 = 6_000.0;

/// Returns the beats of a story that get captions. The phase captions already describe a traitor's
/// attack, so the story of an attack begins with the wait for its first timeout.
fn beats(story: &Story) -> &[Beat] {
    match story
        .beats
        .iter()
        .position(|beat| beat.part == BeatRole::Detection)
    {
        _ if !story.is_attack => &story.beats,
        // Start at the beat before the detection, but never at the story's first beat.
        Some(detection) => &story.beats[(detection - 1).max(1)..],
        None => &[],
    }
}

/// Where an instant lies among the stories of a run.
pub(crate) struct StoryPosition<'a> {
    /// The story that began most recently, and that story's most recent beat.
    latest: Option<(&'a Story, &'a Beat)>,
    /// When the next beat begins, and whether it belongs to the same story as `latest`.
    next: (Time, bool),
    /// Whether any story has begun.
    has_begun: bool,
    now: Time,
}

impl<'a> StoryPosition<'a> {
    pub(crate) fn of(stories: &'a [Story], now: Time) -> Self {
        let (begun, later) =
            stories.split_at(stories.partition_point(|story| story.start() <= now));
        let current_beats = begun.last().map_or(&[][..], beats);
        let (past_beats, future_beats) =
            current_beats.split_at(current_beats.partition_point(|beat| beat.during.start <= now));
        let mut upcoming = future_beats.iter().chain(later.iter().flat_map(beats));
        Self {
            latest: begun.last().zip(past_beats.last()),
            next: (
                upcoming
                    .next()
                    .map_or(Time::NEVER, |beat| beat.during.start),
                !future_beats.is_empty(),
            ),
            has_begun: !begun.is_empty(),
            now,
        }
    }

    /// Returns the beat that is in progress, if any.
    fn beat(&self) -> Option<&'a Beat> {
        Some(self.latest?.1).filter(|beat| beat.during.contains(&self.now))
    }

    /// Returns the beat that is in progress, unless it is the wait in an attack, during which the
    /// protocol's phases may go on.
    pub(crate) fn main_beat(&self) -> Option<&'a Beat> {
        let is_attack = self.latest.is_some_and(|latest| latest.0.is_attack);
        self.beat()
            .filter(|beat| !is_attack || beat.part != BeatRole::Wait)
    }

    /// Returns whether the current story has time left only for its beats, after `played_ms` of
    /// playback.
    pub(crate) fn is_overlong(&self, played_ms: f64) -> bool {
        let (next_beat_at, story_continues) = self.next;
        let beats = self.latest.iter().flat_map(|(story, _)| &story.beats);
        let later_beats = beats.filter(|beat| beat.during.start > next_beat_at);
        story_continues && played_ms + BEAT_MS * later_beats.count() as f64 > STORY_MS
    }

    /// Returns whether the run has played long enough to be seen working, and its first fault is
    /// still far off at this `speed`.
    pub(crate) fn is_fault_far(&self, played_ms: f64, speed: f64) -> bool {
        let left_ms = self.next.0.since(self.now).0 as f64 / speed;
        !self.has_begun && self.next.0 < Time::NEVER && played_ms > PRELUDE_MS && left_ms > BEAT_MS
    }

    /// Returns a caption that skips to the next beat, to be shown instead of `step` if playback
    /// `is_late`. The `previous` caption is never cut short.
    pub(crate) fn shortcut(
        &self,
        step: &Caption,
        previous: &Caption,
        is_late: bool,
    ) -> Option<Caption> {
        let (next_beat_at, _) = self.next;
        // While the previous caption lasts, only a shortcut that has already begun continues.
        let is_due = if previous.during.contains(&self.now) {
            previous.topic == SHORTCUT
        } else {
            is_late && step.line.beat.is_none() && step.during.end < next_beat_at
        };
        is_due.then(|| skipping(step.line.last.0, self.now, next_beat_at))
    }

    /// Returns the caption during playback: a beat's caption, or else the caption of the present
    /// step, which `ordinary` supplies.
    pub(crate) fn caption(&self, present: &Present, ordinary: impl FnOnce() -> Caption) -> Caption {
        let (next_beat_at, story_continues) = self.next;
        if let Some(beat) = self.main_beat() {
            return caption(beat, present);
        }
        // An ordinary step ends no later than the start of the next beat.
        let mut step = ordinary();
        step.during.end = step.during.end.min(next_beat_at);
        step.clearest = step.clearest.min(Time(next_beat_at.0 - 1));
        let Some((story, beat)) = self.latest else {
            return step;
        };
        // During the wait in an attack, a phase's caption takes precedence over the beat.
        if self.beat().is_some() {
            let has_phase = step.topic.0 == present.spec.name;
            let mut wait = caption(beat, present);
            (wait.during.start, wait.during.end) = (step.during.start, step.during.end);
            return if has_phase { step } else { wait };
        }
        // Without phases, the steps would be those of clients that the fault does not concern.
        let is_crowded = present.membership.clients() > 1
            && !registry::system(present.spec.name).has_message_phases();
        let goes_to_beat = story.end() > next_beat_at;
        // The timeout's own caption and the next beat already say what the timeout sets off.
        let follows_timeout = beat.part == BeatRole::Detection && goes_to_beat;
        // Other requests would distract from the nodes that a traitor has deceived.
        let distracts_from_dissent = story.has_dissent && beat.part != BeatRole::Wait;
        let skips_steps = is_crowded || follows_timeout || distracts_from_dissent;
        let is_step_outdated = step.line.at <= beat.during.start
            || step.topic == LULL && step.during.start <= beat.during.end;
        // Keep the previous beat on the screen instead of a step that distracts or is out of date.
        if story_continues && (skips_steps || is_step_outdated) {
            let end = if skips_steps {
                next_beat_at
            } else {
                step.during.end
            };
            return Caption {
                during: beat.during.end..end,
                tempo: Tempo::Wait,
                is_sequel: true,
                ..caption(beat, present)
            };
        }
        step.during.start = step.during.start.max(beat.during.end);
        step
    }
}

/// Returns the "Skipping ahead" caption, which lasts from `now` to `end`.
pub(crate) fn skipping(last_event: EventId, now: Time, end: Time) -> Caption {
    Caption {
        line: Line::summary((last_event, now), Tone::Step, t!("Skipping ahead.").into()),
        topic: SHORTCUT,
        during: now..end,
        clearest: now,
        tempo: Tempo::Wait,
        is_sequel: true,
    }
}

/// Converts a beat into a line of narration.
pub(crate) fn line(beat: &Beat, present: &Present) -> Line {
    let tone = match beat.part {
        BeatRole::Fault | BeatRole::Return => Tone::Action,
        BeatRole::Wait | BeatRole::Detection => Tone::Timer,
        BeatRole::NoRecovery => Tone::Lost,
        BeatRole::Violation => Tone::Violation,
        _ => Tone::Good,
    };
    let place = (present.events.saturating_sub(1), beat.during.start);
    Line {
        nodes: beat.nodes.clone(),
        beat: Some(beat.part),
        ..Line::summary(place, tone, beat.sentence.clone())
    }
}

fn caption(beat: &Beat, present: &Present) -> Caption {
    let during = beat.during.clone();
    // The start time makes each beat a new topic, even if its words have been shown before.
    let topic: Topic = (BEAT, beat.part.title(), during.start.0);
    Caption {
        line: line(beat, present),
        topic,
        clearest: during.start + Span(during.end.since(during.start).0 / 2),
        during,
        tempo: if beat.part == BeatRole::Wait {
            Tempo::Wait
        } else {
            Tempo::Beat
        },
        is_sequel: false,
    }
}
