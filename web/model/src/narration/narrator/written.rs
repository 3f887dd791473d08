//! Shows the steps of an account as captions.
//!
//! An account explains a whole run in a few steps, each with a sentence, and ends with its "point",
//! where playback pauses. Each step's caption stays until the next step begins. This module finds
//! the step for an instant, and decides how much wall time the step gets, so that its sentence can
//! be read.

use super::beats;
use super::passages::{PASSAGE, WORD_MS};
use super::steps::Caption;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::account::{Account, AccountStep};
use quorumscope_explain::narrator::{Line, Tone};
use quorumscope_explain::outcome::story::{Beat, BeatRole, Story};
use quorumscope_session::playback::Tempo;
use quorumscope_session::present::Present;
use std::ops::Range;

/// The name in the topic of an account's captions.
pub(crate) const WRITTEN: &str = "written";
/// The wall time for each message delay of a step after the first, in milliseconds. `MAX_SEQUEL_MS`
/// is the most for all of them together.
const DELAY_MS: f64 = 500.0;
const MAX_SEQUEL_MS: f64 = 2_000.0;
/// The least wall time in which a step's own messages travel, in milliseconds.
const MIN_FLIGHT_MS: f64 = 1_500.0;

/// Returns the account's step at `now`, and the span in which that step is shown. Steps at the same
/// instant get one microsecond each.
fn step_at(account: &Account, now: Time) -> Option<(&AccountStep, Range<Time>)> {
    let mut from = account.lead.first()?.at;
    for (index, step) in account.lead.iter().enumerate() {
        let next = account.lead.get(index + 1).unwrap_or(&account.point);
        let during = from..next.at.max(Time(from.0 + 1));
        if during.contains(&now) {
            return Some((step, during));
        }
        from = during.end;
    }
    None
}

/// Converts a step into a line of narration. The line takes its title from the first beat of a
/// failure that begins `during` the step, or else from the wait in which the step lies.
fn line_of(step: &AccountStep, during: &Range<Time>, stories: &[Story], present: &Present) -> Line {
    let failures = stories.iter().filter(|story| !story.is_attack);
    let mut failure_beats = failures.flat_map(|story| &story.beats);
    let is_new = |beat: &&Beat| match beat.part {
        BeatRole::Wait => false,
        // A step must not announce a script action that has not happened yet.
        BeatRole::Fault | BeatRole::Return => beat.during.start == step.at,
        _ => during.contains(&beat.during.start),
    };
    let is_wait = |beat: &&Beat| beat.part == BeatRole::Wait && beat.during.contains(&step.at);
    let place = (present.events.saturating_sub(1), step.at);
    let titled_line = match failure_beats
        .clone()
        .find(is_new)
        .or_else(|| failure_beats.find(is_wait))
    {
        Some(beat) => beats::line(beat, present),
        None => Line::summary(place, Tone::Step, String::new()),
    };
    Line {
        text: step.sentence.clone(),
        nodes: step.nodes.clone(),
        ..titled_line
    }
}

/// Returns the line for a paused run, if the present lies within a step.
pub(crate) fn line(account: &Account, stories: &[Story], present: &Present) -> Option<Line> {
    let (step, during) = step_at(account, present.now)?;
    Some(line_of(step, &during, stories, present))
}

/// Returns the line of the account's conclusion, which is shown where playback pauses by itself.
pub(crate) fn point(account: &Account, present: &Present) -> Line {
    let place = (present.events.saturating_sub(1), account.point.at);
    Line {
        beat: Some(BeatRole::Result),
        ..Line::summary(place, Tone::Good, account.point.sentence.clone())
    }
}

/// Returns the caption during playback, and the wall time in milliseconds that is left for it.
///
/// The messages that a step names travel for one `delay` while the caption is read. The rest of the
/// step passes quickly.
pub(crate) fn caption(
    account: &Account,
    stories: &[Story],
    present: &Present,
    delay: Span,
) -> Option<(Caption, f64)> {
    let (step, step_span) = step_at(account, present.now)?;
    let line = line_of(step, &step_span, stories, present);
    let arrival = if step.messages.is_empty() || delay == Span::ZERO {
        step_span.end
    } else {
        (step_span.start + delay).min(step_span.end)
    };
    let delays_after_arrival = step_span.end.since(arrival).0 as f64 / delay.0.max(1) as f64;
    let sequel_ms = (DELAY_MS * delays_after_arrival).min(MAX_SEQUEL_MS);
    let reading_ms = WORD_MS * step.sentence.split_whitespace().count() as f64;
    let (during, ms) = if present.now < arrival {
        (
            step_span.start..arrival,
            (reading_ms - sequel_ms).max(MIN_FLIGHT_MS),
        )
    } else {
        (arrival..step_span.end, sequel_ms)
    };
    let remaining_share =
        during.end.since(present.now).0 as f64 / during.end.since(during.start).0 as f64;
    let caption = Caption {
        line,
        topic: (PASSAGE, WRITTEN, step_span.start.0),
        clearest: during.start,
        during,
        tempo: Tempo::Wait,
        is_sequel: false,
    };
    Some((caption, ms * remaining_share))
}
