//! The captions that tell a failure's story. Between its beats, the ordinary steps are told.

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

/// The class of a beat's topic.
const BEAT: &str = "beat:";

/// The topic of the ordinary steps for which a long story has no time.
pub(crate) const SHORTCUT: Topic = (BEAT, "shortcut", 0);
/// The wall time after which a story tells only its beats, and what each of those takes, in
/// milliseconds.
const STORY_MS: f64 = 25_000.0;
const BEAT_MS: f64 = 3_000.0;
/// For how long a preset plays before it may skip to its first fault, in milliseconds.
const PRELUDE_MS: f64 = 6_000.0;

/// The beats that captions tell. A traitor's attack is told by the phases, so its story begins with
/// the wait for its first timeout.
fn beats(story: &Story) -> &[Beat] {
    match story
        .beats
        .iter()
        .position(|beat| beat.part == BeatRole::Detection)
    {
        _ if !story.is_attack => &story.beats,
        Some(first) => &story.beats[(first - 1).max(1)..],
        None => &[],
    }
}

/// Where an instant lies among the stories of a run.
pub(crate) struct StoryPosition<'a> {
    /// The story that has begun last, and its beat that has.
    latest: Option<(&'a Story, &'a Beat)>,
    /// When the next beat begins, and whether it is of that story.
    next: (Time, bool),
    /// Whether any story has begun.
    has_begun: bool,
    now: Time,
}

impl<'a> StoryPosition<'a> {
    pub(crate) fn of(stories: &'a [Story], now: Time) -> Self {
        let (begun, later) =
            stories.split_at(stories.partition_point(|story| story.start() <= now));
        let own = begun.last().map_or(&[][..], beats);
        let (told, untold) = own.split_at(own.partition_point(|it| it.during.start <= now));
        let mut next = untold.iter().chain(later.iter().flat_map(beats));
        Self {
            latest: begun.last().zip(told.last()),
            next: (
                next.next().map_or(Time::NEVER, |it| it.during.start),
                !untold.is_empty(),
            ),
            has_begun: !begun.is_empty(),
            now,
        }
    }

    /// The beat that the stage shows.
    fn beat(&self) -> Option<&'a Beat> {
        Some(self.latest?.1).filter(|it| it.during.contains(&self.now))
    }

    /// The same, unless the phases of an attack may go on meanwhile.
    pub(crate) fn main_beat(&self) -> Option<&'a Beat> {
        let is_attack = self.latest.is_some_and(|it| it.0.is_attack);
        self.beat()
            .filter(|it| !is_attack || it.part != BeatRole::Wait)
    }

    /// Whether the story under way has time only for its beats, after this much playback.
    pub(crate) fn is_overlong(&self, played_ms: f64) -> bool {
        let (next, goes_on) = self.next;
        let beats = self.latest.iter().flat_map(|(story, _)| &story.beats);
        let later = beats.filter(|beat| beat.during.start > next);
        goes_on && played_ms + BEAT_MS * later.count() as f64 > STORY_MS
    }

    /// Whether the run has been seen working, and its first fault would come late at this speed.
    pub(crate) fn is_fault_far(&self, played_ms: f64, speed: f64) -> bool {
        let left_ms = self.next.0.since(self.now).0 as f64 / speed;
        !self.has_begun && self.next.0 < Time::NEVER && played_ms > PRELUDE_MS && left_ms > BEAT_MS
    }

    /// The caption that leads straight to the next beat, in place of a `step` that `is_late`. The
    /// `previous` caption is never cut short.
    pub(crate) fn shortcut(
        &self,
        step: &Caption,
        previous: &Caption,
        is_late: bool,
    ) -> Option<Caption> {
        let (next, _) = self.next;
        let is_due = if previous.during.contains(&self.now) {
            previous.topic == SHORTCUT
        } else {
            is_late && step.line.beat.is_none() && step.during.end < next
        };
        is_due.then(|| skipping(step.line.last.0, self.now, next))
    }

    /// The caption during playback. `ordinary` gives that of the present step.
    pub(crate) fn caption(&self, present: &Present, ordinary: impl FnOnce() -> Caption) -> Caption {
        let (next, goes_on) = self.next;
        if let Some(beat) = self.main_beat() {
            return caption(beat, present);
        }
        let mut step = ordinary();
        step.during.end = step.during.end.min(next);
        step.clearest = step.clearest.min(Time(next.0 - 1));
        let Some((story, beat)) = self.latest else {
            return step;
        };
        if self.beat().is_some() {
            let has_phase = step.topic.0 == present.spec.name;
            let mut wait = caption(beat, present);
            (wait.during.start, wait.during.end) = (step.during.start, step.during.end);
            return if has_phase { step } else { wait };
        }
        // Without phases, the steps would be those of clients that the fault does not concern.
        let is_crowded = present.membership.clients() > 1
            && !registry::system(present.spec.name).has_message_phases();
        let goes_to_beat = story.end() > next;
        // What a timeout sets off is told by its own words, and by the next beat.
        let is_set_off = beat.part == BeatRole::Detection && goes_to_beat;
        // Other requests would distract from the nodes that a traitor has deceived.
        let is_aside = story.has_dissent && beat.part != BeatRole::Wait;
        let is_straight = is_crowded || is_set_off || is_aside;
        let is_old = step.line.at <= beat.during.start
            || step.topic == LULL && step.during.start <= beat.during.end;
        if goes_on && (is_straight || is_old) {
            let end = if is_straight { next } else { step.during.end };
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

/// The caption that leads from a `place`, which is the latest event and the present instant, straight
/// to the instant `end`.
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

/// A beat as a line of narration.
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
    // Each beat is news, however often its words have come before.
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
